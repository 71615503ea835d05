//! The private registry. Each kind that `kk` installs has a file in this directory and a line in [`of_kind`].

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

/// Returns the registry concern for a cluster file; `None` for a kind that `kk` does not install.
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

/// Returns the canonical kind of the installed registry: Harbor is the same on one host and on two.
fn kind(cluster: &Cluster) -> RegistryKind {
    match cluster.spec.registry.kind.is_harbor() {
        true => RegistryKind::Harbor,
        false => RegistryKind::Distribution,
    }
}

/// Makes the running registry use the new certificate.
pub fn renewed(cluster: &Cluster, keys: &Keys) -> Result<Vec<Part>, InstallError> {
    match cluster.spec.registry.kind.is_harbor() {
        true => harbor::renewed(cluster, keys),
        false => distribution::renewed(cluster, keys),
    }
}

/// Lets the registry accept these blobs again: deletes the damaged ones from its storage and drops all of them from its cache. Harbor uses
/// the same storage layout (distribution, `storage/paths.go`).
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

/// Returns a command that prints the total and free bytes of the disk that stores the images.
pub fn disk(cluster: &Cluster) -> String {
    let data = crate::host::quote((distribution::DATA.path)(cluster));
    format!("df -B1 --output=size,avail -- {data} | tail -n 1")
}

/// Returns the step that runs garbage collection on the registry's host; `None` if it is triggered through the registry's API.
pub fn collected(cluster: &Cluster) -> Option<Step> {
    (!cluster.spec.registry.kind.is_harbor()).then(|| distribution::collected(cluster))
}

/// Installs the registry and its dependencies on a host.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Vec<Step>, InstallError> {
    let cluster = inputs.cluster;
    let address = virtual_address::of(cluster);
    let concerns = docker::of(cluster).into_iter().chain(of(cluster)).chain(address);
    let mut steps: Vec<Step> =
        concerns.filter_map(|concern| (concern.install)(inputs, host).transpose()).collect::<Result<_, _>>()?;
    // A single host never had a virtual IP.
    if address.is_none() && cluster.registry_hosts().len() > 1 {
        steps.push(virtual_address::gone());
    }
    Ok(steps)
}

/// Whether `certsPath` refers to no user-supplied files. KubeKey's files set it to the directory of the certificates that KubeKey
/// generated.
pub fn is_generated(name: &str, auth: &RegistryAuth) -> bool {
    ["", &format!("/etc/docker/certs.d/{name}")].contains(&auth.certs_path.as_str())
}

/// A bundle image and one of its paths in the registry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlacedImage {
    /// Its reference in the bundle.
    pub image: String,
    pub place: RegistryPath,
}

/// Returns the path of a bundle image in the registry. The source registry's name becomes the first path component, so that images with the
/// same name from two registries stay separate.
///
/// `registry.k8s.io/pause:3.10.1` → `registry.k8s.io/pause:3.10.1`, `reg.example:5000/web:1` → `reg.example-5000/web:1`. If the source is
/// the private registry itself, as in KubeKey's manifests, its name is dropped.
fn repository(registry: &str, reference: &str) -> String {
    match reference.split_once('/') {
        Some((host, rest)) if host == registry => rest.to_owned(),
        Some((host, rest)) => format!("{}/{rest}", folder(host)),
        None => reference.to_owned(),
    }
}

/// Returns all paths of an image in the cluster's registry: [`repository`], plus any from the cluster file. They are under the path suffix
/// of the registry's name, if it has one. Fails if the cluster file gives the image an invalid name.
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

/// Returns every image with each of its paths. Fails if two images have the same path, or if a name is invalid.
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

/// Two images that map to the same path.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NameClash {
    pub place: String,
    pub one: String,
    pub other: String,
}

/// Deduplicates images by path, since several names of one image may map to the same path. Fails with all paths shared by different images.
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

/// Converts a source registry's name to a valid repository path component. Harbor's project names allow no consecutive separators.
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
