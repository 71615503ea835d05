//! How much disk space an installation needs in each directory.

use std::collections::BTreeMap;

use crate::bundle::Inventory;
use crate::cluster::{Cluster, Host};
use crate::install::concern::FilledBy;
use crate::install::network::calico;
use crate::install::sources::image_in;
use crate::install::{concerns, os};
use crate::oci::reference;
use crate::plan::InstallExtent;

/// Size of an archive plus its unpacked content, as a multiple of the archive's size.
const UNPACKED: u64 = 4;
/// Size of an image's compressed plus unpacked layers, as a multiple of the compressed size.
const PULLED: u64 = 4;

/// The bundle's requirements for this cluster.
#[derive(Clone, Debug, Default)]
pub struct PreflightNeeds {
    /// Architectures that the bundle is for.
    pub arches: Vec<String>,
    /// Host → directory → bytes.
    pub bytes: BTreeMap<String, BTreeMap<String, u64>>,
    /// Host → size of the largest file uploaded to it. Files are uploaded one at a time.
    pub largest: BTreeMap<String, u64>,
    /// The version of containerd, unless it is the static build.
    pub dynamic_containerd: Option<String>,
    /// The version of Calico.
    pub calico: Option<String>,
}

impl PreflightNeeds {
    /// Estimates generously. If a host's architecture is not declared, the larger size counts.
    pub fn of(cluster: &Cluster, inventory: &Inventory) -> Self {
        let mut needs = Self { arches: inventory.arches.clone(), ..Self::default() };
        let containerd = inventory.arches.iter().find_map(|arch| inventory.component("containerd", arch));
        needs.dynamic_containerd =
            containerd.filter(|one| !one.entry.path.contains("-static-")).map(|one| one.version.clone());
        needs.calico = image_in(inventory, calico::NODE).and_then(|image| reference::split(image).1).map(str::to_owned);
        let registry: u64 = inventory.blobs.iter().map(|blob| blob.size).sum();
        for host in &cluster.spec.hosts {
            let mut folders: BTreeMap<String, u64> = BTreeMap::new();
            let mut largest = 0;
            let mut add = |folder: &str, bytes: u64| *folders.entry(folder.to_string()).or_default() += bytes;
            for concern in concerns::on(cluster, host) {
                for room in (concern.room)(cluster) {
                    let bytes = match room.with {
                        FilledBy::Bytes(bytes) => bytes,
                        FilledBy::PulledImages => images(cluster, inventory, host),
                        FilledBy::AllImages => registry,
                    };
                    add(&room.folder, bytes);
                }
                for name in concern.components {
                    let (staged, placed) = component(inventory, name, host);
                    largest = staged.max(largest);
                    add(os::STATE, staged);
                    add("/usr/local", placed);
                }
            }
            needs.bytes.insert(host.name.clone(), folders);
            needs.largest.insert(host.name.clone(), largest);
        }
        needs
    }

    /// Returns the needs of an installation of this extent. OS preparation takes negligible space. Registry hosts are always checked for
    /// all of the bundle's images, whenever those are pushed, because a full disk is only a warning once something is installed.
    pub fn within(extent: InstallExtent, cluster: &Cluster, inventory: &Inventory) -> Self {
        match extent {
            InstallExtent::Os | InstallExtent::Application => {
                Self { arches: inventory.arches.clone(), ..Self::default() }
            }
            InstallExtent::Registry | InstallExtent::Cluster => Self::of(cluster, inventory),
        }
    }

    /// The directories of a host and the bytes that each needs.
    pub(super) fn of_host(&self, host: &str) -> impl Iterator<Item = (&str, u64)> {
        self.bytes.get(host).into_iter().flatten().map(|(folder, bytes)| (folder.as_str(), *bytes))
    }
}

fn matches(host: &Host, arch: &str) -> bool {
    host.arch.as_deref().is_none_or(|declared| declared == arch)
}

/// Returns the size of a component as uploaded, and as installed.
fn component(inventory: &Inventory, name: &str, host: &Host) -> (u64, u64) {
    let ours = inventory.components.iter().filter(|component| component.name == name && matches(host, &component.arch));
    let Some(largest) = ours.max_by_key(|component| component.entry.size) else { return (0, 0) };
    let path = &largest.entry.path;
    let factor = if path.ends_with(".tgz") || path.ends_with(".gz") { UNPACKED } else { 1 };
    (largest.entry.size, largest.entry.size.saturating_mul(factor))
}

/// Bytes of the images that a node pulls as soon as it starts.
fn images(cluster: &Cluster, inventory: &Inventory, host: &Host) -> u64 {
    let mut bytes = 0u64;
    for needed in concerns::images_of(cluster, host) {
        let Some(image) = needed.in_bundle(inventory).and_then(|reference| inventory.image(&reference)) else {
            continue;
        };
        let platforms = image
            .platforms
            .iter()
            .filter(|platform| platform.platform.split('/').nth(1).is_none_or(|arch| matches(host, arch)));
        let largest = platforms
            .map(|platform| {
                platform.blobs.iter().filter_map(|digest| inventory.blob(digest)).map(|blob| blob.size).sum::<u64>()
            })
            .max();
        bytes = bytes.saturating_add(largest.unwrap_or(0).saturating_mul(PULLED));
    }
    bytes
}
