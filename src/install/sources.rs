//! Looks up bundle entries by name.

use super::{Inputs, InstallError};
use crate::bundle::Inventory;
use crate::bundle::inventory::{Component, Entry};
use crate::cluster::Host;
use crate::host::part::BundleFile;
use crate::oci::reference;
use crate::version;

impl Inputs<'_> {
    /// The bundle's component of this name for this host's architecture.
    pub fn component(&self, name: &str, host: &Host) -> Result<&Component, InstallError> {
        let arch = &self.found(host)?.arch;
        let found = match kubernetes_version(name, &self.cluster.spec.kubernetes.version) {
            Some(version) => self.inventory.component_at(name, version, arch),
            None => self.inventory.component(name, arch),
        };
        found.ok_or_else(|| InstallError::MissingComponent { component: name.into(), arch: arch.clone() })
    }

    /// Returns the bundle file of a component for a host.
    pub fn source(&self, name: &str, host: &Host) -> Result<BundleFile, InstallError> {
        Ok(source_of(self.component(name, host)?))
    }

    /// The interface of the host that has its internal address.
    pub fn interface(&self, host: &Host) -> Result<&str, InstallError> {
        let found = self.found(host)?.interface.as_deref();
        found.ok_or_else(|| InstallError::UnknownInterface {
            host: host.name.clone(),
            address: host.internal_ipv4().to_owned(),
        })
    }

    /// Returns the bundle's image from a repository that has one tag per Kubernetes release, such as `registry.k8s.io/pause`.
    pub fn image_of_release(&self, repository: &str) -> Result<&str, InstallError> {
        image_of_release(self.inventory, repository, &self.cluster.spec.kubernetes.version)
            .ok_or_else(|| InstallError::MissingImage { reference: format!("{repository}:…") })
    }

    /// Returns the bundle's image in this repository, such as `ghcr.io/flannel-io/flannel`; the highest if there are several.
    pub fn image_in(&self, repository: &str) -> Result<&str, InstallError> {
        image_in(self.inventory, repository)
            .ok_or_else(|| InstallError::MissingImage { reference: format!("{repository}:…") })
    }
}

/// Returns the bundle's image in this repository; the highest version if there are several.
pub fn image_in<'a>(inventory: &'a Inventory, repository: &str) -> Option<&'a str> {
    let tag = |reference: &'a str| {
        let (name, tag, digest) = reference::split(reference);
        tag.or(digest).filter(|_| name == repository)
    };
    let all = inventory.images.iter().map(|image| image.reference.as_str());
    let all = all.filter_map(|reference| Some((tag(reference)?, reference)));
    all.reduce(|best, next| if version::is_before(next.0, best.0) { best } else { next })
        .map(|(_, reference)| reference)
}

/// Returns the image from a repository that has one tag per Kubernetes release. A bundle for a multi-version upgrade contains one for each
/// release, and its inventory records which.
pub fn image_of_release<'a>(inventory: &'a Inventory, repository: &str, kubernetes: &str) -> Option<&'a str> {
    let of_repository = |image: &String| reference::split(image).0 == repository;
    let named = match inventory.release_of(kubernetes) {
        Some(release) => release.images.iter().find(|image| of_repository(image)).cloned(),
        None => of_earlier_export(kubernetes).find(of_repository),
    };
    let image = named.and_then(|image| inventory.image(&image));
    image.map(|image| image.reference.as_str()).or_else(|| image_in(inventory, repository))
}

/// The Kubernetes minor version, sandbox image tag and CoreDNS tag in the earliest exports, whose inventories do not record this mapping.
/// The table is complete, because later exports record it.
const OF_EARLIER_EXPORTS: [(&str, &str, &str); 6] = [
    ("1.31", "3.10", "v1.11.3"),
    ("1.32", "3.10", "v1.11.3"),
    ("1.33", "3.10", "v1.12.0"),
    ("1.34", "3.10.1", "v1.12.1"),
    ("1.35", "3.10.1", "v1.13.1"),
    ("1.36", "3.10.2", "v1.14.2"),
];

fn of_earlier_export(kubernetes: &str) -> impl Iterator<Item = String> {
    let fits = |row: &&(&str, &str, &str)| !version::is_before(kubernetes, row.0);
    OF_EARLIER_EXPORTS.iter().rfind(fits).into_iter().flat_map(|(_, pause, coredns)| {
        [format!("registry.k8s.io/pause:{pause}"), format!("registry.k8s.io/coredns/coredns:{coredns}")]
    })
}

/// Kubernetes binaries must match the cluster file's version; everything else uses the bundle's version.
fn kubernetes_version<'a>(component: &str, version: &'a str) -> Option<&'a str> {
    (matches!(component, "kubeadm" | "kubelet" | "kubectl") && !version.is_empty()).then_some(version)
}

/// Returns the bundle file of a component.
pub(super) fn source_of(component: &Component) -> BundleFile {
    source_of_entry(&component.entry)
}

/// Returns the bundle file of an entry.
pub fn source_of_entry(entry: &Entry) -> BundleFile {
    BundleFile { path: entry.path.clone(), sha256: entry.sha256, size: entry.size }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bundle::inventory::KubernetesNeeds;
    use crate::plan::tests::inventory;

    const PAUSE: &str = "registry.k8s.io/pause";

    /// An upgrade bundle with two releases, each with its own sandbox image.
    fn two_releases(recorded: bool) -> Inventory {
        let mut inventory = inventory();
        let mut image = inventory.images[0].clone();
        inventory.images.retain(|image| !image.reference.starts_with(PAUSE));
        for tag in ["3.10", "3.10.1", "3.99"] {
            image.reference = format!("{PAUSE}:{tag}");
            inventory.images.push(image.clone());
        }
        // Deliberately differs from the built-in catalog.
        let release = |version: &str, tag: &str| KubernetesNeeds {
            version: version.into(),
            images: vec![format!("{PAUSE}:{tag}")],
        };
        if recorded {
            inventory.kubernetes = vec![release("v1.34.4", "3.10"), release("v1.35.4", "3.99")];
        }
        inventory
    }

    #[test]
    fn the_inventory_says_what_goes_with_a_release() {
        let inventory = two_releases(true);
        assert_eq!(image_of_release(&inventory, PAUSE, "v1.34.4"), Some("registry.k8s.io/pause:3.10"));
        assert_eq!(image_of_release(&inventory, PAUSE, "v1.35.4"), Some("registry.k8s.io/pause:3.99"));
    }

    #[test]
    fn a_bundle_without_the_record_is_read_as_ever() {
        let inventory = two_releases(false);
        assert_eq!(image_of_release(&inventory, PAUSE, "v1.33.13"), Some("registry.k8s.io/pause:3.10"));
        assert_eq!(image_of_release(&inventory, PAUSE, "v1.35.4"), Some("registry.k8s.io/pause:3.10.1"));
        // For an unknown release, the highest tag is used.
        assert_eq!(image_of_release(&inventory, PAUSE, "v1.30.1"), Some("registry.k8s.io/pause:3.99"));
    }
}
