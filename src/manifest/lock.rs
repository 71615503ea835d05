//! The lock file: a resolved manifest, with a digest for every tag, and a SHA-256 and size for every download.
//!
//! It is stored next to the manifest (`manifest.yaml` → `manifest.lock`), belongs in version control with it, and is included in the
//! bundle. As long as it matches the manifest, an export produces the same bundle, byte for byte.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use crate::digest::Digest;
use crate::oci::Image;

/// The lock format version that this `kk` writes.
pub const FORMAT: u32 = 1;

/// A resolved manifest. All lists are sorted and free of duplicates; see [`Lock::new`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Lock {
    /// Lock format; see [`FORMAT`].
    pub format: u32,
    pub components: Vec<LockedComponent>,
    pub files: Vec<LockedFile>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub charts: Vec<LockedChart>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub packages: Vec<LockedPackages>,
    pub images: Vec<LockedImage>,
    /// Every blob of every image once: indexes, manifests, configs and layers.
    pub blobs: Vec<LockedBlob>,
}

/// A component for one architecture.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LockedComponent {
    pub name: String,
    /// As in the manifest.
    pub version: String,
    pub arch: String,
    /// The upstream URL, even if it was downloaded from a mirror.
    pub url: String,
    pub sha256: Digest,
    /// Bytes.
    pub size: u64,
    pub checksum_source: ChecksumSource,
}

/// A file that is included unchanged.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LockedFile {
    /// Name below `files/` in the bundle.
    pub name: String,
    /// URL, or path relative to the manifest.
    pub source: String,
    pub sha256: Digest,
    /// Bytes.
    pub size: u64,
    pub checksum_source: ChecksumSource,
}

/// A Helm chart, as an archive.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LockedChart {
    pub name: String,
    pub version: String,
    /// As in the manifest: the repository, or the path relative to the manifest.
    pub source: String,
    /// URL of the archive, if the repository's index has one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub url: String,
    pub sha256: Digest,
    /// Bytes.
    pub size: u64,
    pub checksum_source: ChecksumSource,
}

/// Packages of one operating system for one architecture.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LockedPackages {
    /// `ID` of os-release.
    pub id: String,
    /// `VERSION_ID` of os-release.
    pub version: String,
    pub arch: String,
    /// URL, or path relative to the manifest.
    pub source: String,
    pub sha256: Digest,
    /// Bytes.
    pub size: u64,
    pub checksum_source: ChecksumSource,
}

/// Where the digest came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ChecksumSource {
    /// The project's own checksum file, or the manifest.
    Upstream,
    /// No published checksum: the digest is that of the first download.
    Downloaded,
}

/// An image and its attachments.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LockedImage {
    #[serde(flatten)]
    pub image: Image,
    /// Signatures and similar artifacts stored next to it in its registry, as separate images. `None` if they were not requested.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attached: Option<Vec<String>>,
}

/// One blob of the images.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LockedBlob {
    pub digest: Digest,
    /// Bytes.
    pub size: u64,
    pub media_type: String,
}

/// A lock that cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum LockFileError {
    #[error("it is not a lock file")]
    Form(#[source] serde_json::Error),
    #[error("it has format {found}, but this kk supports format {FORMAT}: it was written by a later kk")]
    Format { found: u32 },
    #[error("image {reference} names blob {digest}, which the lock does not list")]
    Blob { reference: String, digest: Digest },
}

impl Lock {
    /// Sorts the lists and removes duplicates.
    pub fn new(
        mut components: Vec<LockedComponent>,
        mut files: Vec<LockedFile>,
        mut images: Vec<LockedImage>,
        mut blobs: Vec<LockedBlob>,
    ) -> Self {
        components.sort();
        components.dedup();
        files.sort();
        files.dedup();
        images.iter_mut().for_each(|one| one.image.sort());
        images.sort();
        images.dedup();
        // Two images may give the same blob different media types; keep one.
        blobs.sort();
        blobs.dedup_by(|one, other| one.digest == other.digest);
        let (charts, packages) = (Vec::new(), Vec::new());
        Self { format: FORMAT, components, files, charts, packages, images, blobs }
    }

    /// Adds charts and packages, sorted and deduplicated.
    pub fn with(mut self, charts: Vec<LockedChart>, packages: Vec<LockedPackages>) -> Self {
        (self.charts, self.packages) = (charts, packages);
        self.charts.sort();
        self.charts.dedup();
        self.packages.sort();
        self.packages.dedup();
        self
    }

    /// Reads a lock file.
    pub fn parse(bytes: &[u8]) -> Result<Self, LockFileError> {
        #[derive(Deserialize)]
        struct Head {
            format: u32,
        }
        let head: Head = serde_json::from_slice(bytes).map_err(LockFileError::Form)?;
        if head.format != FORMAT {
            return Err(LockFileError::Format { found: head.format });
        }
        let lock: Self = serde_json::from_slice(bytes).map_err(LockFileError::Form)?;
        let known: BTreeSet<&Digest> = lock.blobs.iter().map(|blob| &blob.digest).collect();
        for LockedImage { image, .. } in &lock.images {
            if let Some(digest) = image.digests().find(|digest| !known.contains(digest)) {
                return Err(LockFileError::Blob { reference: image.reference.clone(), digest: *digest });
            }
        }
        Ok(Self::new(lock.components, lock.files, lock.images, lock.blobs).with(lock.charts, lock.packages))
    }

    /// Serializes the lock as JSON with one value per line, so that diffs are readable.
    pub fn to_json(&self) -> Result<Vec<u8>, LockFileError> {
        let mut bytes = serde_json::to_vec_pretty(self).map_err(LockFileError::Form)?;
        bytes.push(b'\n');
        Ok(bytes)
    }

    /// Returns the path of a manifest's lock file.
    pub fn path_beside(manifest: &Path) -> PathBuf {
        manifest.with_extension("lock")
    }

    pub fn component(&self, name: &str, version: &str, arch: &str) -> Option<&LockedComponent> {
        self.components.iter().find(|one| one.name == name && one.version == version && one.arch == arch)
    }

    pub fn file(&self, name: &str) -> Option<&LockedFile> {
        self.files.iter().find(|one| one.name == name)
    }

    pub fn chart(&self, name: &str, version: &str) -> Option<&LockedChart> {
        self.charts.iter().find(|one| one.name == name && one.version == version)
    }

    pub fn packages(&self, id: &str, version: &str, arch: &str) -> Option<&LockedPackages> {
        self.packages.iter().find(|one| one.id == id && one.version == version && one.arch == arch)
    }

    pub fn image(&self, reference: &str) -> Option<&LockedImage> {
        self.images.iter().find(|one| one.image.reference == reference)
    }

    pub fn blob(&self, digest: &Digest) -> Option<&LockedBlob> {
        self.blobs.binary_search_by(|one| one.digest.cmp(digest)).ok().and_then(|at| self.blobs.get(at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::oci::ImagePlatform;

    fn sample() -> Lock {
        let digest = |text: &str| Digest::of(text.as_bytes());
        let component = |name: &str, arch: &str| LockedComponent {
            name: name.into(),
            version: "v1.35.4".into(),
            arch: arch.into(),
            url: format!("https://dl.k8s.io/release/v1.35.4/bin/linux/{arch}/{name}"),
            sha256: digest(name),
            size: 7,
            checksum_source: ChecksumSource::Upstream,
        };
        let blob = |text: &str, media_type: &str| LockedBlob {
            digest: digest(text),
            size: text.len() as u64,
            media_type: media_type.into(),
        };
        let platform = ImagePlatform {
            platform: "linux/amd64".into(),
            manifest: digest("manifest"),
            blobs: vec![digest("config"), digest("layer")],
        };
        let index = "application/vnd.oci.image.index.v1+json";
        let image = Image::new("registry.k8s.io/pause:3.10.1", digest("index"), index, vec![platform]);
        let image = LockedImage { image, attached: None };
        let blobs = vec![
            blob("layer", "application/vnd.oci.image.layer.v1.tar+gzip"),
            blob("index", "application/vnd.oci.image.index.v1+json"),
            blob("config", "application/vnd.oci.image.config.v1+json"),
            blob("manifest", "application/vnd.oci.image.manifest.v1+json"),
            blob("layer", "application/vnd.docker.image.rootfs.diff.tar.gzip"),
        ];
        let components =
            vec![component("kubelet", "amd64"), component("kubeadm", "arm64"), component("kubelet", "amd64")];
        Lock::new(components, Vec::new(), vec![image.clone(), image], blobs)
    }

    #[test]
    fn a_lock_is_sorted_and_reads_back_as_it_was_written() {
        let lock = sample();
        let names: Vec<_> = lock.components.iter().map(|one| one.name.as_str()).collect();
        assert_eq!(names, ["kubeadm", "kubelet"]);
        assert_eq!(lock.images.len(), 1);
        assert_eq!(lock.blobs.len(), 4);
        let bytes = lock.to_json().unwrap();
        let read = Lock::parse(&bytes).unwrap();
        assert_eq!(read, lock);
        assert_eq!(read.to_json().unwrap(), bytes);
        assert!(read.blob(&Digest::of(b"layer")).is_some());
        assert!(read.blob(&Digest::of(b"other")).is_none());
    }

    #[test]
    fn an_image_has_the_fields_that_locks_under_version_control_have() {
        let digest = Digest::of(b"x");
        let text = format!(
            r#"{{"reference":"quay.io/x/y:1","digest":"{digest}","mediaType":"m","arches":["amd64"],"platforms":[{{"platform":"linux/amd64","manifest":"{digest}","blobs":["{digest}"]}}],"artifacts":[{{"manifest":"{digest}","artifactType":"a","blobs":[]}}],"attached":["quay.io/x/y@{digest}"]}}"#
        );
        let image: LockedImage = serde_json::from_str(&text).unwrap();
        assert_eq!(serde_json::to_string(&image).unwrap(), text);
        let misspelt = text.replace("attached", "atached");
        assert!(serde_json::from_str::<LockedImage>(&misspelt).unwrap_err().to_string().contains("atached"));
    }

    #[test]
    fn a_lock_that_cannot_be_used_says_why() {
        assert!(matches!(Lock::parse(b"kind: Manifest"), Err(LockFileError::Form(_))));
        assert!(matches!(Lock::parse(br#"{"format": 9, "new": 1}"#), Err(LockFileError::Format { found: 9 })));
        let mut lock = sample();
        lock.blobs.pop();
        assert!(matches!(Lock::parse(&lock.to_json().unwrap()), Err(LockFileError::Blob { .. })));
    }

    #[test]
    fn the_lock_has_the_name_of_its_manifest() {
        assert_eq!(Lock::path_beside(Path::new("a/manifest-v1.35.yaml")), Path::new("a/manifest-v1.35.lock"));
    }
}
