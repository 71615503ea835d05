//! `bundle.json`: the first entry of a bundle and the single source of truth for its content.

use serde::{Deserialize, Serialize};

use crate::digest::{Blake3, Digest};
use crate::oci::image::few;
pub use crate::oci::{Artifact, Image, ImagePlatform};

/// The bundle format version that this `kk` writes.
pub const FORMAT: u32 = 1;

/// A delta always includes content up to this size in bytes, even if the site has it: manifests, configs, notes.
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
    /// The increasing release number, if the manifest sets one. A site that requires signatures rejects a lower number than it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release: Option<u64>,
    /// The base of a delta bundle.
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
    /// The requirements of each Kubernetes release in the bundle; sorted by version. Empty in older bundles.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "few")]
    pub kubernetes: Vec<KubernetesNeeds>,
    /// The manifest, the lock and other plain files; sorted by path.
    pub files: Vec<PlainFile>,
}

/// The base bundle of a delta. It contains the entries that the delta marks as absent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Base {
    /// Name in the base's inventory.
    pub name: String,
    /// Digest of the base's full inventory; see [`Inventory::whole`].
    pub digest: Digest,
}

/// Versioned software that is installed on hosts, for one architecture.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Component {
    /// `kubeadm`, `containerd`, `etcd`, …
    pub name: String,
    /// With its `v`, as in the manifest.
    pub version: String,
    pub arch: String,
    /// The origin on the connected side.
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
    /// The origin on the connected side.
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
    /// The origin on the connected side.
    pub source: String,
    #[serde(flatten)]
    pub entry: Entry,
}

/// The requirements of a Kubernetes release. The connected side takes them from the catalog and records them for the offline side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct KubernetesNeeds {
    /// The version of the `kubeadm` component: `v1.35.4`.
    pub version: String,
    /// The images that its kubeadm pulls, by name and tag; sorted. They need not be in the bundle.
    #[serde(deserialize_with = "few")]
    pub images: Vec<String>,
}

/// A plain file in the bundle.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PlainFile {
    #[serde(flatten)]
    pub entry: Entry,
}

/// One member of the tar: its path, and the size and digest of its uncompressed content.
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
    /// Returns the path of the blob in the bundle (OCI image layout, "Blobs").
    pub fn path(&self) -> String {
        blob_path(&self.digest)
    }
}

/// Returns the path in a bundle of the blob with this digest.
pub fn blob_path(digest: &Digest) -> String {
    format!("blobs/sha256/{}", digest.hex())
}

impl Inventory {
    /// Returns an empty inventory.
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

    /// Returns the entries that are addressed by path: components, charts, packages and files.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        let components = self.components.iter().map(|one| &one.entry);
        let charts = self.charts.iter().map(|one| &one.entry);
        let packages = self.packages.iter().map(|one| &one.entry);
        components.chain(charts).chain(packages).chain(self.files.iter().map(|one| &one.entry))
    }

    /// Like [`Self::entries`], but mutable.
    pub fn entries_mut(&mut self) -> impl Iterator<Item = &mut Entry> {
        let components = self.components.iter_mut().map(|one| &mut one.entry);
        let charts = self.charts.iter_mut().map(|one| &mut one.entry);
        let packages = self.packages.iter_mut().map(|one| &mut one.entry);
        components.chain(charts).chain(packages).chain(self.files.iter_mut().map(|one| &mut one.entry))
    }

    /// Turns this into the inventory of a delta to `base`. Marks content as absent if `is_held` accepts its digest and size.
    ///
    /// Small content is always included. So are image indexes and manifests, so that a delta describes its images without the base. Configs
    /// are omitted like layers, because a registry treats both as blobs.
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

    /// Returns the inventory of the full bundle: for a delta, without the base and the `absent` flags. Two bundles with the same full
    /// inventory bring a site to the same state.
    pub fn whole(&self) -> Self {
        let mut whole = self.clone();
        whole.base = None;
        whole.blobs.iter_mut().for_each(|blob| blob.absent = false);
        whole.entries_mut().for_each(|entry| entry.absent = false);
        whole
    }

    /// Returns the component with this name and architecture. Of several versions, returns the last in list order.
    pub fn component(&self, name: &str, arch: &str) -> Option<&Component> {
        self.components.iter().rev().find(|component| component.name == name && component.arch == arch)
    }

    /// Returns the versions of a component, lowest first. Hosts get the last one unless they ask for a specific version.
    pub fn versions(&self, name: &str) -> Vec<&str> {
        let named = self.components.iter().filter(|component| component.name == name);
        let mut versions: Vec<&str> = named.map(|component| component.version.as_str()).collect();
        versions.dedup();
        versions
    }

    /// Returns the component with exactly this version.
    pub fn component_at(&self, name: &str, version: &str, arch: &str) -> Option<&Component> {
        self.components
            .iter()
            .find(|component| component.name == name && component.version == version && component.arch == arch)
    }

    /// Returns the image with this fully qualified reference.
    pub fn image(&self, reference: &str) -> Option<&Image> {
        self.images.iter().find(|image| image.reference == reference)
    }

    /// Returns the requirements of this Kubernetes release, if they are recorded.
    pub fn release_of(&self, kubernetes: &str) -> Option<&KubernetesNeeds> {
        self.kubernetes.iter().find(|release| release.version == kubernetes)
    }

    pub fn blob(&self, digest: &Digest) -> Option<&Blob> {
        self.blobs.iter().find(|blob| blob.digest == *digest)
    }
}
