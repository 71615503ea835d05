//! `bundle.json`: the first entry of a bundle and the only authority on what is inside it.

use serde::{Deserialize, Serialize};

use crate::digest::{Blake3, Digest};
use crate::oci::image::few;
pub use crate::oci::{Artifact, Image, ImagePlatform};

/// The number of the bundle format that this `kk` writes.
pub const FORMAT: u32 = 1;

/// A delta carries what has no more than so many bytes, wherever it is already: manifests, configs, notes.
pub const ALWAYS_CARRIED: u64 = 4096;

/// The inventory: everything in the bundle, by digest.
///
/// All lists are sorted, so that the same lock gives the same bytes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Inventory {
    /// Bundle format; see [`FORMAT`].
    pub format: u32,
    /// `metadata.name` of the manifest.
    pub name: String,
    /// Number of the delivery, rising, where the manifest counts them: a site that requires signatures refuses a lower
    /// one than it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release: Option<u64>,
    /// Of a delta bundle: what it builds upon.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<Base>,
    /// Architectures as the Go toolchain names them: `amd64`, `arm64`.
    #[serde(deserialize_with = "few")]
    pub arches: Vec<String>,
    /// Sorted by name, version, arch.
    pub components: Vec<Component>,
    /// Sorted by reference.
    pub images: Vec<Image>,
    /// Every blob of every image once, sorted by digest: indexes, manifests, configs and layers.
    pub blobs: Vec<Blob>,
    /// Helm charts; sorted by name, then version.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub charts: Vec<Chart>,
    /// Packages of operating systems; sorted by path.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub packages: Vec<OsPackages>,
    /// What the releases of Kubernetes in it ask for; sorted by version. Bundles of older exports have none.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "few")]
    pub kubernetes: Vec<KubernetesNeeds>,
    /// The manifest, the lock, and whatever else is carried as a plain file; sorted by path.
    pub files: Vec<PlainFile>,
}

/// The bundle that a delta builds upon: what is marked absent is in that one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Base {
    /// Name in the base's inventory.
    pub name: String,
    /// Digest of the base's inventory, made whole: see [`Inventory::whole`].
    pub digest: Digest,
}

/// Something with a version that is installed on hosts, for one architecture.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Component {
    /// `kubeadm`, `containerd`, `etcd`, …
    pub name: String,
    /// With its `v`, as in the manifest.
    pub version: String,
    pub arch: String,
    /// Where it came from, on the connected side.
    pub source: String,
    #[serde(flatten)]
    pub entry: Entry,
}

/// A Helm chart, as the archive that `helm package` makes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Chart {
    /// As in its Chart.yaml.
    pub name: String,
    /// As in its Chart.yaml.
    pub version: String,
    /// Where it came from, on the connected side.
    pub source: String,
    #[serde(flatten)]
    pub entry: Entry,
}

/// Packages of one operating system for one architecture, as a tar with a package repository.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OsPackages {
    /// `ID` of os-release.
    pub id: String,
    /// `VERSION_ID` of os-release.
    pub version: String,
    pub arch: String,
    /// Where it came from, on the connected side.
    pub source: String,
    #[serde(flatten)]
    pub entry: Entry,
}

/// What a release of Kubernetes asks for. The connected side knows it from the catalog, and records it for the other one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct KubernetesNeeds {
    /// As that of the component `kubeadm`: `v1.35.4`.
    pub version: String,
    /// The images that its kubeadm pulls, by name and tag; sorted. They need not be in the bundle.
    #[serde(deserialize_with = "few")]
    pub images: Vec<String>,
}

/// A plain file that is carried along.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PlainFile {
    #[serde(flatten)]
    pub entry: Entry,
}

/// One member of the tar: its path and what its bytes must be (uncompressed).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Entry {
    /// Relative, with forward slashes.
    pub path: String,
    /// Bytes, uncompressed.
    pub size: u64,
    pub sha256: Digest,
    pub blake3: Blake3,
    /// Not in this delta bundle: the base has it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub absent: bool,
}

/// One blob of the OCI layout, at `blobs/sha256/<hex>`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Blob {
    pub digest: Digest,
    pub size: u64,
    pub blake3: Blake3,
    pub media_type: String,
    /// Not in this delta bundle: the base has it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub absent: bool,
}

impl Blob {
    /// Where the blob is in the bundle (OCI image layout, "Blobs").
    pub fn path(&self) -> String {
        blob_path(&self.digest)
    }
}

/// Where a blob with this digest is in a bundle.
pub fn blob_path(digest: &Digest) -> String {
    format!("blobs/sha256/{}", digest.hex())
}

impl Inventory {
    /// The inventory of a bundle with nothing in it yet.
    pub fn empty(name: impl Into<String>, arches: Vec<String>) -> Self {
        Self {
            format: FORMAT,
            name: name.into(),
            release: None,
            base: None,
            arches,
            components: Vec::new(),
            images: Vec::new(),
            blobs: Vec::new(),
            charts: Vec::new(),
            packages: Vec::new(),
            kubernetes: Vec::new(),
            files: Vec::new(),
        }
    }

    /// Every entry that is found by its path: components, charts, packages and files.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        let components = self.components.iter().map(|one| &one.entry);
        let charts = self.charts.iter().map(|one| &one.entry);
        let packages = self.packages.iter().map(|one| &one.entry);
        components.chain(charts).chain(packages).chain(self.files.iter().map(|one| &one.entry))
    }

    /// Every entry that is found by its path, to be changed.
    pub fn entries_mut(&mut self) -> impl Iterator<Item = &mut Entry> {
        let components = self.components.iter_mut().map(|one| &mut one.entry);
        let charts = self.charts.iter_mut().map(|one| &mut one.entry);
        let packages = self.packages.iter_mut().map(|one| &mut one.entry);
        components.chain(charts).chain(packages).chain(self.files.iter_mut().map(|one| &mut one.entry))
    }

    /// Makes it the inventory of a delta to `base`: marks as absent what `is_held` says that a site has, by digest and size.
    ///
    /// Small contents are carried all the same, and so are indexes and manifests of images: with them a delta says by itself what its
    /// images are made of. Configs are blobs like layers to a registry, and left out like them.
    pub fn leave_out(&mut self, base: Base, is_held: impl Fn(&Digest, u64) -> bool) {
        let documents = self.documents();
        let is_absent = |digest: &Digest, size: u64| size > ALWAYS_CARRIED && is_held(digest, size);
        for blob in &mut self.blobs {
            blob.absent = !documents.contains(&blob.digest) && is_absent(&blob.digest, blob.size);
        }
        for entry in self.entries_mut() {
            entry.absent = is_absent(&entry.sha256, entry.size);
        }
        self.base = Some(base);
    }

    /// The inventory of the bundle that holds everything: of a delta, without the base and the marks of absence. Two
    /// bundles with the same whole inventory bring a site into the same state.
    pub fn whole(&self) -> Self {
        let mut whole = self.clone();
        whole.base = None;
        whole.blobs.iter_mut().for_each(|blob| blob.absent = false);
        whole.entries_mut().for_each(|entry| entry.absent = false);
        whole
    }

    /// The component of this name for this architecture. Where there are several versions, the highest in list order.
    pub fn component(&self, name: &str, arch: &str) -> Option<&Component> {
        self.components.iter().rev().find(|component| component.name == name && component.arch == arch)
    }

    /// The versions of a component, lowest first: hosts get the last, unless they ask for one by its version.
    pub fn versions(&self, name: &str) -> Vec<&str> {
        let named = self.components.iter().filter(|component| component.name == name);
        let mut versions: Vec<&str> = named.map(|component| component.version.as_str()).collect();
        versions.dedup();
        versions
    }

    /// The component of exactly this version.
    pub fn component_at(&self, name: &str, version: &str, arch: &str) -> Option<&Component> {
        self.components
            .iter()
            .find(|component| component.name == name && component.version == version && component.arch == arch)
    }

    /// The image of this fully qualified reference.
    pub fn image(&self, reference: &str) -> Option<&Image> {
        self.images.iter().find(|image| image.reference == reference)
    }

    /// What this release of Kubernetes asks for, where it is on record.
    pub fn release_of(&self, kubernetes: &str) -> Option<&KubernetesNeeds> {
        self.kubernetes.iter().find(|release| release.version == kubernetes)
    }

    /// The blob of this digest.
    pub fn blob(&self, digest: &Digest) -> Option<&Blob> {
        self.blobs.iter().find(|blob| blob.digest == *digest)
    }
}
