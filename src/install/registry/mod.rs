//! The private registry. Each kind that `kk` installs is a file of this directory, and a line of [`of_kind`].

mod access;
mod address;
pub(crate) mod backup;
mod certificate;
pub(crate) mod distribution;
mod existing;
pub(crate) mod harbor;
mod pull;
mod service;
pub(crate) mod virtual_address;

pub use access::{Instance, administered, for_nodes, for_operator, instances, instances_for_nodes};
pub use address::{HTTPS, RegistryAddress, port_for_nodes};
pub use certificate::{names_of_clients, supplied as supplied_certificate};
pub use pull::answers as answers_nodes;

use std::collections::{BTreeMap, BTreeSet};

use super::certs::Keys;
use super::certs::on_hosts::CertificatePath;
use super::concern::{Concern, ConcernHosts, NOTHING};
use super::fields::{AGAIN, ClusterField, MadeWith, fixed, followed};
use super::{Inputs, InstallError, docker};
use crate::cluster::{Cluster, Host, RegistryAuth, RegistryKind};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Absent, Part};
use crate::oci::{Image, RegistryPath};

/// Where hosts keep the CA of the registry's certificate.
pub const CA_ON_HOSTS: &str = "/etc/containerd/registry-ca.crt";

/// The registry of a cluster file; `None` for one that `kk` does not install.
pub fn of(cluster: &Cluster) -> Option<&'static Concern> {
    match cluster.registry_hosts().is_empty() {
        true => Some(&existing::EXISTING),
        false => Some(of_kind(cluster.spec.registry.kind)),
    }
}

/// The registry that is installed on the hosts of role `registry`.
pub fn of_kind(kind: RegistryKind) -> &'static Concern {
    match kind {
        RegistryKind::Unset | RegistryKind::Distribution => &distribution::DISTRIBUTION,
        RegistryKind::Harbor | RegistryKind::HarborHa => &harbor::HARBOR,
    }
}

/// What all registries have in common.
pub const REGISTRY: Concern = Concern {
    name: "registry",
    scope: ConcernHosts::Registry,
    fields: FIELDS,
    certificates: &[CertificatePath::authority("registry-ca", CA_ON_HOSTS)],
    ..NOTHING
};

const PULL: &str = "first the registry is changed, then the nodes";

const MIRRORS: &str = "nodes ask these mirrors for images that the private registry does not have";

const NAMES: &str = "images are pushed under these names too; existing images stay";

const FIELDS: &[ClusterField] = &[
    fixed("spec.registry.type", ("the images are in the running registry", AGAIN), MadeWith::Settings, |cluster, _| {
        kind(cluster).name().to_owned()
    }),
    followed(
        "spec.registry.privateRegistry",
        "the registry gets a certificate with the new name, then nodes pull by this name",
    ),
    followed(
        "spec.registry.auths",
        "the registry that `kk` installs gets the account and the certificate, and `kk` pushes with the account",
    ),
    followed("spec.registry.registryMirrors", MIRRORS),
    followed("spec.registry.remoteMirrors", MIRRORS),
    followed("spec.registry.insecureRegistries", "hosts pull from these registries too, over HTTP"),
    followed("spec.registry.namespaceOverride", NAMES),
    followed("spec.registry.namespaceRewrite.policy", NAMES),
    followed("spec.registry.namespaceRewrite.src", NAMES),
    followed("spec.registry.namespaceRewrite.dest", NAMES),
    followed(
        "spec.registry.virtualAddress",
        "keepalived is installed, changed or removed on registry hosts, and `/etc/hosts` is updated",
    ),
    followed("spec.registry.pull.port", PULL),
    followed("spec.registry.pull.username", PULL),
    followed("spec.registry.pull.password", PULL),
];

/// The registry that is installed, whatever the cluster file calls it: Harbor is the same on one host and on two.
fn kind(cluster: &Cluster) -> RegistryKind {
    match cluster.spec.registry.kind.is_harbor() {
        true => RegistryKind::Harbor,
        false => RegistryKind::Distribution,
    }
}

/// The new certificate is shown by the registry that runs.
pub fn renewed(cluster: &Cluster, keys: &Keys) -> Result<Vec<Part>, InstallError> {
    match cluster.spec.registry.kind.is_harbor() {
        true => harbor::renewed(cluster, keys),
        false => distribution::renewed(cluster, keys),
    }
}

/// The registry takes these blobs once more: its storage has none of those that are damaged, whatever lay there under their names,
/// and it remembers none of them. Harbor has the same storage (distribution, `storage/paths.go`).
pub fn without(cluster: &Cluster, damaged: &BTreeSet<Digest>, lost: &BTreeSet<Digest>) -> Step {
    let harbor = cluster.spec.registry.kind.is_harbor();
    let storage = match harbor {
        true => format!("{}/registry", (harbor::DATA.path)(cluster)),
        false => (distribution::DATA.path)(cluster).to_owned(),
    };
    let mut parts: Vec<Part> = damaged
        .iter()
        .map(|digest| {
            let hex = digest.hex();
            Part::Absent(Absent { path: format!("{storage}/docker/registry/v2/blobs/sha256/{}/{hex}", &hex[..2]) })
        })
        .collect();
    if harbor {
        parts.push(harbor::forgotten(cluster, &(damaged | lost)));
    }
    Step::new("registry/damaged", "Remove damaged blobs", parts)
}

/// A command that prints the size of the disk with the images, and what of it is free, in bytes.
pub fn disk(cluster: &Cluster) -> String {
    let data = crate::host::quote((distribution::DATA.path)(cluster));
    format!("df -B1 --output=size,avail -- {data} | tail -n 1")
}

/// How the space of removed images becomes free on the registry's host; `None` where the registry does that itself, asked by its API.
pub fn collected(cluster: &Cluster) -> Option<Step> {
    (!cluster.spec.registry.kind.is_harbor()).then(|| distribution::collected(cluster))
}

/// The registry of the cluster file on a host, and what it runs in.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Vec<Step>, InstallError> {
    let cluster = inputs.cluster;
    let address = virtual_address::of(cluster);
    let concerns = docker::of(cluster).into_iter().chain(of(cluster)).chain(address);
    let mut steps: Vec<Step> =
        concerns.filter_map(|concern| (concern.install)(inputs, host).transpose()).collect::<Result<_, _>>()?;
    // One host alone never had one.
    if address.is_none() && cluster.registry_hosts().len() > 1 {
        steps.push(virtual_address::gone());
    }
    Ok(steps)
}

/// Whether `certsPath` names nothing of the user's: KubeKey's own files name the directory where it keeps what it generated.
pub fn is_generated(name: &str, auth: &RegistryAuth) -> bool {
    ["", &format!("/etc/docker/certs.d/{name}")].contains(&auth.certs_path.as_str())
}

/// An image of the bundle and one of its places in the registry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlacedImage {
    /// Its reference in the bundle.
    pub image: String,
    pub place: RegistryPath,
}

/// Where an image of the bundle is in the registry: the name of its source registry becomes the first directory, so
/// images of the same name from two registries stay apart.
///
/// `registry.k8s.io/pause:3.10.1` → `registry.k8s.io/pause:3.10.1`, `reg.example:5000/web:1` → `reg.example-5000/web:1`; an image whose source is the private registry's own
/// name (KubeKey's manifests name images so) loses that name.
fn repository(registry: &str, reference: &str) -> String {
    match reference.split_once('/') {
        Some((host, rest)) if host == registry => rest.to_owned(),
        Some((host, rest)) => format!("{}/{rest}", folder(host)),
        None => reference.to_owned(),
    }
}

/// All places of an image in the registry of a cluster: [`repository`], and those that the cluster file gives it besides. They are in
/// the directory that the registry's name ends with, if it has one.
///
/// # Errors
/// The cluster file gives it a name that no registry accepts.
pub fn places(cluster: &Cluster, reference: &str) -> Result<Vec<RegistryPath>, InstallError> {
    let (registry, folder) = (cluster.registry_name().unwrap_or_default(), cluster.registry_folder());
    let path = reference.split_once('/').map_or(reference, |(_, path)| path);
    let mut places: Vec<RegistryPath> = Vec::new();
    for name in std::iter::once(repository(&registry, reference)).chain(cluster.spec.registry.further_names(path)) {
        let is_there = folder.is_empty() || name.strip_prefix(folder).is_some_and(|rest| rest.starts_with('/'));
        let name = if is_there { name } else { format!("{folder}/{name}") };
        let place = name.parse().map_err(|source| InstallError::Place { image: reference.to_owned(), source })?;
        if !places.contains(&place) {
            places.push(place);
        }
    }
    Ok(places)
}

/// Every image with each of its places.
///
/// # Errors
/// Two images would have one place, or one has a name that no registry accepts.
pub fn all_places(cluster: &Cluster, images: &[Image]) -> Result<Vec<PlacedImage>, InstallError> {
    let mut placed = Vec::new();
    for image in images {
        placed.extend(places(cluster, &image.reference)?.into_iter().map(|place| (image, place)));
    }
    each_once(placed).map_err(|clashes| {
        let NameClash { place, one, other } = clashes.into_iter().next().unwrap_or_default();
        InstallError::SamePlace { place, one, other }
    })
}

/// Two images that would have one place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NameClash {
    pub place: String,
    pub one: String,
    pub other: String,
}

/// Images with their places, each place once: an image may have several names that lead there.
///
/// # Errors
/// All places that different images would have.
pub fn each_once(placed: Vec<(&Image, RegistryPath)>) -> Result<Vec<PlacedImage>, Vec<NameClash>> {
    let mut taken: BTreeMap<RegistryPath, &Image> = BTreeMap::new();
    let (mut once, mut clashes) = (Vec::new(), Vec::new());
    for (image, place) in placed {
        match taken.insert(place.clone(), image) {
            Some(other) if other.digest != image.digest => {
                let (one, other) = (other.reference.clone(), image.reference.clone());
                clashes.push(NameClash { place: place.to_string(), one, other });
            }
            Some(_) => {}
            None => once.push(PlacedImage { image: image.reference.clone(), place }),
        }
    }
    if clashes.is_empty() { Ok(once) } else { Err(clashes) }
}

/// The directory of a source registry's images: its name, as a repository can have it. Of separators there is one at a time
/// in Harbor's projects.
pub fn folder(source: &str) -> String {
    let mut folder = source.replace([':', '[', ']'], "-");
    while folder.contains("--") {
        folder = folder.replace("--", "-");
    }
    folder.trim_matches('-').to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn images_lie_in_the_folder_that_the_registrys_name_ends_with() {
        let mut cluster = cluster();
        cluster.spec.registry.private_registry = "reg.local/team/platform".into();
        cluster.spec.registry.namespace_override = "mine".into();
        let names = |cluster: &Cluster, image: &str| -> Vec<String> {
            places(cluster, image).unwrap().iter().map(ToString::to_string).collect()
        };
        assert_eq!(
            names(&cluster, "docker.io/calico/cni:v3"),
            ["team/platform/docker.io/calico/cni:v3", "team/platform/mine/cni:v3"]
        );
        cluster.spec.registry.namespace_override.clear();
        assert_eq!(names(&cluster, "reg.local/team/platform/etcd:v3"), ["team/platform/etcd:v3"]);
        assert_eq!(names(&cluster, "reg.local/kubesphere/etcd:v3"), ["team/platform/kubesphere/etcd:v3"]);
    }

    #[test]
    fn a_name_that_no_registry_accepts_is_found_before_anything_is_pushed() {
        let mut cluster = cluster();
        cluster.spec.registry.namespace_override = "Mine".into();
        let error = places(&cluster, "docker.io/calico/cni:v3").unwrap_err();
        assert_eq!(
            crate::printable::chain(&error),
            "docker.io/calico/cni:v3 cannot have the name in the registry that namespaceOverride or namespaceRewrite gives it: \
             \"Mine/cni:v3\" is not an image reference: its name has upper-case letters; registries accept lower case only"
        );
    }

    #[test]
    fn images_of_two_registries_stay_apart() {
        assert_eq!(repository("reg.local", "docker.io/calico/cni:v3"), "docker.io/calico/cni:v3");
        assert_eq!(repository("reg.local", "quay.io/calico/cni:v3"), "quay.io/calico/cni:v3");
        assert_eq!(repository("reg.local", "reg.local/kubesphere/etcd:v3"), "kubesphere/etcd:v3");
        assert_eq!(repository("reg.local", "reg.example:5000/a/web:1"), "reg.example-5000/a/web:1");
        assert_eq!(repository("reg.local", "xn--bcher-kva.example/web:1"), "xn-bcher-kva.example/web:1");
    }
}
