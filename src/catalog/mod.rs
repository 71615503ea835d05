//! The catalog of versions, download URLs and compatibility. Used only on the connected side: inside the air gap, the bundle's inventory is
//! authoritative, including for the requirements of a release.

mod checksum;
mod source;

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::digest::Digest;
use crate::oci::reference;
use crate::version;

pub use checksum::find_checksum;
pub use source::{DownloadSource, PublishedComponent};

/// The built-in catalog: `manifests/catalog.yaml` in the source tree.
const BUILT_IN: &str = include_str!("../../manifests/catalog.yaml");

/// The components by name, and their default versions for each Kubernetes minor version.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Catalog {
    /// Location of image copies → repository → the name that nodes pull.
    #[serde(default)]
    copies: BTreeMap<String, BTreeMap<String, String>>,
    components: BTreeMap<String, PublishedComponent>,
    #[serde(default)]
    defaults: Vec<Defaults>,
    /// Value of `KKZONE` → mirror rules.
    #[serde(default)]
    pub zones: BTreeMap<String, Vec<String>>,
    /// The options for a manifest.
    #[serde(default)]
    pub choices: Choices,
}

/// The options for a new manifest, keyed by their names in cluster files.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Choices {
    pub loadbalancers: BTreeMap<String, CatalogChoice>,
    pub networks: BTreeMap<String, CatalogChoice>,
    pub runtimes: BTreeMap<String, CatalogChoice>,
    pub registries: BTreeMap<String, CatalogChoice>,
}

/// The content that one option adds.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct CatalogChoice {
    /// Component name → version.
    pub versions: BTreeMap<String, String>,
    pub images: Vec<String>,
    /// Addons by name.
    pub addons: Vec<String>,
}

/// The defaults for a Kubernetes minor version, and for later ones up to the next entry.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Defaults {
    /// `1.35`
    pub kubernetes: String,
    /// The checked patch release of this minor version, which upgrades go through: `v1.35.4`.
    #[serde(default)]
    pub release: Option<String>,
    /// Component name → version.
    pub versions: BTreeMap<String, String>,
    /// The images that kubeadm of this minor version needs, in addition to [`RELEASE_IMAGES`].
    #[serde(default)]
    pub images: Vec<String>,
}

/// The images that have the version of Kubernetes as their tag.
pub const RELEASE_IMAGES: [&str; 4] = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"];

impl Defaults {
    /// Returns all images that kubeadm of this release needs.
    pub fn images_of(&self, kubernetes: &str) -> Vec<String> {
        let own = RELEASE_IMAGES.iter().map(|image| format!("registry.k8s.io/{image}:{kubernetes}"));
        own.chain(self.images.iter().cloned()).collect()
    }
}

/// The download location of one file, for one version and architecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Location {
    /// The version in the URL: the requested one, or the target of its alias.
    pub version: String,
    pub url: String,
    /// The last segment of the URL.
    pub file_name: String,
    /// The URL of the published SHA-256.
    pub checksum_url: Option<String>,
    /// The SHA-256, if the catalog has it.
    pub digest: Option<Digest>,
}

/// An error from loading or querying the catalog.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CatalogError {
    #[error("the catalog is not usable: {reason}")]
    Unreadable { reason: String },
    #[error("no component is called \"{name}\"{}", did_you_mean(.close))]
    UnknownComponent { name: String, close: Option<String> },
    #[error("{name} is published for {published}, not for {arch}")]
    UnknownArch { name: String, arch: String, published: String },
    #[error("\"{version}\" cannot be a version of {name}")]
    Version { name: String, version: String },
}

fn did_you_mean(close: &Option<String>) -> String {
    close.as_ref().map(|name| format!("; did you mean \"{name}\"?")).unwrap_or_default()
}

impl Catalog {
    /// Maps a copy of an image, as named in KubeKey manifests, to the name that nodes pull: `docker.io/kubesphere/pause:3.10` becomes
    /// `registry.k8s.io/pause:3.10`.
    pub fn original(&self, image: &str) -> Option<String> {
        let (name, Some(tag), None) = reference::split(image) else { return None };
        let (place, repository) = name.rsplit_once('/')?;
        let original = self.copies.get(place)?.get(repository)?;
        // The original CoreDNS tags have a `v` prefix; those of the copies do not.
        let v = if repository == "coredns" && !tag.starts_with('v') { "v" } else { "" };
        Some(format!("{original}:{v}{tag}"))
    }

    /// Returns the built-in catalog.
    pub fn built_in() -> Result<Self, CatalogError> {
        Self::parse(BUILT_IN)
    }

    /// Parses a custom catalog in the format of `manifests/catalog.yaml`.
    pub fn parse(text: &str) -> Result<Self, CatalogError> {
        let catalog: Self = serde_saphyr::from_str(text)
            .map_err(|error| CatalogError::Unreadable { reason: error.to_string().trim().to_owned() })?;
        match catalog.components.iter().find(|(_, component)| component.sources.is_empty()) {
            Some((name, _)) => Err(CatalogError::Unreadable { reason: format!("{name} has no sources") }),
            None => Ok(catalog),
        }
    }

    /// The licence of a component, as its SPDX identifier.
    pub fn license(&self, component: &str) -> Option<&str> {
        self.components.get(component)?.license.as_deref()
    }

    /// Returns the download location of a component for an architecture (`amd64`, `arm64`). The `v` of the version is optional.
    pub fn locate(&self, name: &str, version: &str, arch: &str) -> Result<Location, CatalogError> {
        let component = self.components.get(name).ok_or_else(|| self.unknown(name))?;
        component.locate(name, version, arch)
    }

    /// Returns the defaults for a Kubernetes version: the entry with the highest minor version that is not above it.
    pub fn defaults(&self, kubernetes: &str) -> Option<&Defaults> {
        self.defaults
            .iter()
            .filter(|entry| !version::is_before(kubernetes, &entry.kubernetes))
            .reduce(|best, entry| if version::is_before(&best.kubernetes, &entry.kubernetes) { entry } else { best })
    }

    /// Returns the images that kubeadm of this release needs. `None` if this exact minor version has no entry, because another entry would
    /// be a guess.
    pub fn images_of(&self, kubernetes: &str) -> Option<Vec<String>> {
        let minor = |entry: &&Defaults| {
            let rest = kubernetes.trim_start_matches('v').strip_prefix(&entry.kubernetes);
            rest.is_some_and(|rest| rest.starts_with('.'))
        };
        self.defaults.iter().find(minor).map(|entry| entry.images_of(kubernetes))
    }

    /// Returns the release of each minor version that upgrades go through, lowest first.
    pub fn releases(&self) -> Vec<&str> {
        self.defaults.iter().filter_map(|entry| entry.release.as_deref()).collect()
    }

    fn unknown(&self, name: &str) -> CatalogError {
        let close = self
            .components
            .keys()
            .map(|known| (strsim::damerau_levenshtein(name, known), known))
            .min()
            .filter(|(distance, known)| *distance <= known.len() / 3)
            .map(|(_, known)| known.clone());
        CatalogError::UnknownComponent { name: name.to_owned(), close }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn images_of_kubekeys_manifests_are_known_by_their_own_names() {
        let catalog = Catalog::built_in().unwrap();
        let original = |image: &str| catalog.original(image);
        let beijing = "registry.cn-beijing.aliyuncs.com/kubesphereio";
        assert_eq!(original("docker.io/kubesphere/pause:3.10").unwrap(), "registry.k8s.io/pause:3.10");
        assert_eq!(original(&format!("{beijing}/cni:v3.31.7")).unwrap(), "quay.io/calico/cni:v3.31.7");
        assert_eq!(original("docker.io/coredns/coredns:1.12.1").unwrap(), "registry.k8s.io/coredns/coredns:v1.12.1");
        assert_eq!([original("registry.k8s.io/pause:3.10"), original("docker.io/kubesphere/pause")], [None, None]);
    }

    fn lines(asked: &[(&str, &str, &str)]) -> String {
        let catalog = Catalog::built_in().unwrap();
        let mut out = String::new();
        for (name, version, arch) in asked {
            let location = catalog.locate(name, version, arch).unwrap();
            out += &format!("{}\n  {}\n", location.url, location.checksum_url.as_deref().unwrap_or("-"));
        }
        out
    }

    #[test]
    fn the_addresses_of_a_present_release() {
        insta::assert_snapshot!(lines(&[
            ("kubeadm", "v1.35.4", "amd64"),
            ("kubelet", "v1.35.4", "arm64"),
            ("kubectl", "v1.35.4", "amd64"),
            ("etcd", "v3.6.15", "amd64"),
            ("containerd", "v2.2.9", "amd64"),
            ("runc", "v1.4.3", "arm64"),
            ("cni", "v1.9.1", "amd64"),
            ("crictl", "v1.36.0", "amd64"),
            ("helm", "v3.22.0", "amd64"),
            ("docker-registry", "v3.1.2", "amd64"),
            ("k3s", "v1.35.4+k3s1", "amd64"),
            ("k3s", "v1.35.4+k3s1", "arm64"),
            ("calicoctl", "v3.31.2", "arm64"),
            ("cri-dockerd", "0.4.0", "amd64"),
        ]), @r"
        https://dl.k8s.io/release/v1.35.4/bin/linux/amd64/kubeadm
          https://dl.k8s.io/release/v1.35.4/bin/linux/amd64/kubeadm.sha256
        https://dl.k8s.io/release/v1.35.4/bin/linux/arm64/kubelet
          https://dl.k8s.io/release/v1.35.4/bin/linux/arm64/kubelet.sha256
        https://dl.k8s.io/release/v1.35.4/bin/linux/amd64/kubectl
          https://dl.k8s.io/release/v1.35.4/bin/linux/amd64/kubectl.sha256
        https://github.com/etcd-io/etcd/releases/download/v3.6.15/etcd-v3.6.15-linux-amd64.tar.gz
          https://github.com/etcd-io/etcd/releases/download/v3.6.15/SHA256SUMS
        https://github.com/containerd/containerd/releases/download/v2.2.9/containerd-2.2.9-linux-amd64.tar.gz
          https://github.com/containerd/containerd/releases/download/v2.2.9/containerd-2.2.9-linux-amd64.tar.gz.sha256sum
        https://github.com/opencontainers/runc/releases/download/v1.4.3/runc.arm64
          https://github.com/opencontainers/runc/releases/download/v1.4.3/runc.sha256sum
        https://github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz
          https://github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz.sha256
        https://github.com/kubernetes-sigs/cri-tools/releases/download/v1.36.0/crictl-v1.36.0-linux-amd64.tar.gz
          https://github.com/kubernetes-sigs/cri-tools/releases/download/v1.36.0/crictl-v1.36.0-linux-amd64.tar.gz.sha256
        https://get.helm.sh/helm-v3.22.0-linux-amd64.tar.gz
          https://get.helm.sh/helm-v3.22.0-linux-amd64.tar.gz.sha256sum
        https://github.com/distribution/distribution/releases/download/v3.1.2/registry_3.1.2_linux_amd64.tar.gz
          https://github.com/distribution/distribution/releases/download/v3.1.2/registry_3.1.2_linux_amd64.tar.gz.sha256
        https://github.com/k3s-io/k3s/releases/download/v1.35.4%2Bk3s1/k3s
          https://github.com/k3s-io/k3s/releases/download/v1.35.4%2Bk3s1/sha256sum-amd64.txt
        https://github.com/k3s-io/k3s/releases/download/v1.35.4%2Bk3s1/k3s-arm64
          https://github.com/k3s-io/k3s/releases/download/v1.35.4%2Bk3s1/sha256sum-arm64.txt
        https://github.com/projectcalico/calico/releases/download/v3.31.2/calicoctl-linux-arm64
          https://github.com/projectcalico/calico/releases/download/v3.31.2/SHA256SUMS
        https://github.com/Mirantis/cri-dockerd/releases/download/v0.4.0/cri-dockerd-0.4.0.amd64.tgz
          -
        ");
    }

    #[test]
    fn harbor_has_installers_for_arm64_since_2_16() {
        let catalog = Catalog::built_in().unwrap();
        let file = |version, arch| catalog.locate("harbor", version, arch).map(|location| location.file_name);
        assert_eq!(file("v2.15.2", "amd64").unwrap(), "harbor-offline-installer-v2.15.2.tgz");
        assert_eq!(file("v2.16.0", "amd64").unwrap(), "harbor-offline-installer-v2.16.0-amd64.tgz");
        assert_eq!(file("v2.16.0", "arm64").unwrap(), "harbor-offline-installer-v2.16.0-arm64.tgz");
        let CatalogError::UnknownArch { published, .. } = file("v2.15.2", "arm64").unwrap_err() else { panic!() };
        assert_eq!(published, "amd64");
    }

    #[test]
    fn the_addresses_of_an_old_manifest() {
        insta::assert_snapshot!(lines(&[
            ("helm", "v3.6.3", "amd64"),
            ("cni", "v0.9.1", "arm64"),
            ("etcd", "v3.4.13", "amd64"),
            ("docker", "20.10.8", "amd64"),
            ("docker", "20.10.8", "arm64"),
            ("crictl", "v1.22.0", "amd64"),
            ("harbor", "v2.4.1", "amd64"),
            ("docker-compose", "v2.2.2", "amd64"),
            ("docker-compose", "v2.2.2", "arm64"),
            ("docker-compose", "1.29.2", "amd64"),
            ("docker-registry", "2", "amd64"),
            ("calicoctl", "v3.20.0", "amd64"),
        ]), @r"
        https://get.helm.sh/helm-v3.6.3-linux-amd64.tar.gz
          https://get.helm.sh/helm-v3.6.3-linux-amd64.tar.gz.sha256sum
        https://github.com/containernetworking/plugins/releases/download/v0.9.1/cni-plugins-linux-arm64-v0.9.1.tgz
          https://github.com/containernetworking/plugins/releases/download/v0.9.1/cni-plugins-linux-arm64-v0.9.1.tgz.sha256
        https://github.com/etcd-io/etcd/releases/download/v3.4.13/etcd-v3.4.13-linux-amd64.tar.gz
          https://github.com/etcd-io/etcd/releases/download/v3.4.13/SHA256SUMS
        https://download.docker.com/linux/static/stable/x86_64/docker-20.10.8.tgz
          -
        https://download.docker.com/linux/static/stable/aarch64/docker-20.10.8.tgz
          -
        https://github.com/kubernetes-sigs/cri-tools/releases/download/v1.22.0/crictl-v1.22.0-linux-amd64.tar.gz
          https://github.com/kubernetes-sigs/cri-tools/releases/download/v1.22.0/crictl-v1.22.0-linux-amd64.tar.gz.sha256
        https://github.com/goharbor/harbor/releases/download/v2.4.1/harbor-offline-installer-v2.4.1.tgz
          -
        https://github.com/docker/compose/releases/download/v2.2.2/docker-compose-linux-x86_64
          https://github.com/docker/compose/releases/download/v2.2.2/docker-compose-linux-x86_64.sha256
        https://github.com/docker/compose/releases/download/v2.2.2/docker-compose-linux-aarch64
          https://github.com/docker/compose/releases/download/v2.2.2/docker-compose-linux-aarch64.sha256
        https://github.com/docker/compose/releases/download/1.29.2/docker-compose-Linux-x86_64
          https://github.com/docker/compose/releases/download/1.29.2/docker-compose-Linux-x86_64.sha256
        https://github.com/distribution/distribution/releases/download/v2.8.3/registry_2.8.3_linux_amd64.tar.gz
          https://github.com/distribution/distribution/releases/download/v2.8.3/registry_2.8.3_linux_amd64.tar.gz.sha256
        https://github.com/projectcalico/calicoctl/releases/download/v3.20.0/calicoctl-linux-amd64
          -
        ");
    }

    #[test]
    fn what_is_not_known_is_said() {
        let catalog = Catalog::built_in().unwrap();
        let error = |name, version, arch| catalog.locate(name, version, arch).unwrap_err().to_string();
        assert_eq!(
            error("contianerd", "v1", "amd64"),
            "no component is called \"contianerd\"; did you mean \"containerd\"?"
        );
        assert_eq!(error("zzz", "v1", "amd64"), "no component is called \"zzz\"");
        assert_eq!(error("harbor", "v2.4.1", "arm64"), "harbor is published for amd64, not for arm64");
        assert_eq!(error("helm", "v3.6.3", "amd46"), "helm is published for amd64, arm64, not for amd46");
        assert_eq!(error("helm", "../x", "amd64"), "\"../x\" cannot be a version of helm");
        assert_eq!(error("helm", "", "amd64"), "\"\" cannot be a version of helm");
    }

    #[test]
    fn images_are_known_of_the_very_minor_only() {
        let catalog = Catalog::built_in().unwrap();
        let images = catalog.images_of("v1.35.4").unwrap();
        for image in ["kube-proxy:v1.35.4", "pause:3.10.1", "etcd:3.6.6-0", "coredns/coredns:v1.13.1"] {
            assert!(images.contains(&format!("registry.k8s.io/{image}")), "{image}: {images:?}");
        }
        assert_eq!(
            [catalog.images_of("v1.350.1"), catalog.images_of("v1.30.2"), catalog.images_of("v1.3")],
            [const { None }; 3]
        );
    }

    #[test]
    fn defaults_are_those_of_the_highest_minor_not_above() {
        let catalog = Catalog::built_in().unwrap();
        let etcd = |version| catalog.defaults(version).map(|entry| entry.kubernetes.clone());
        assert_eq!(etcd("v1.35.4").as_deref(), Some("1.35"));
        assert_eq!(etcd("v1.35.0").as_deref(), Some("1.35"));
        assert_eq!(etcd("v1.40.0").as_deref(), Some("1.37"));
        assert_eq!(etcd("v1.28.3").as_deref(), Some("1.21"));
        assert_eq!(etcd("v1.33.13").as_deref(), Some("1.33"));
        assert_eq!(etcd("v1.2.0"), None);
    }
}
