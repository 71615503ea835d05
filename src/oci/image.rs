//! The parts of an image: its index, manifests and blobs, by digest. The same types serve the source registry, the lock, the bundle and the
//! target registry.

use std::fmt;
use std::marker::PhantomData;

use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::digest::Digest;

/// An image under the name that pods use, as stored in locks and inventories.
///
/// It starts as a `ManifestImage` (what the user wrote), then becomes a `WantedImage` (the platforms to export) and a `ResolvedImage` (with
/// all digests from its registry). Inside the air gap it becomes a `PlacedImage` (its location in the site's registry).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Image {
    /// Fully qualified, with tag or digest: `registry.k8s.io/pause:3.10.1`.
    pub reference: String,
    /// Digest of the index, or of the manifest if the registry has no index.
    pub digest: Digest,
    pub media_type: String,
    /// Its own architectures, as the manifest names them: `amd64`, or `all`. Empty if it uses the bundle's.
    #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "few")]
    pub arches: Vec<String>,
    /// The included platforms, sorted.
    pub platforms: Vec<ImagePlatform>,
    /// The included manifests that have no platform, sorted by digest.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub artifacts: Vec<Artifact>,
}

/// One platform of an image.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ImagePlatform {
    /// `linux/amd64`, `linux/arm64/v8`.
    pub platform: String,
    /// Digest of the platform's manifest.
    pub manifest: Digest,
    /// Config and layers, in the manifest's order.
    pub blobs: Vec<Digest>,
}

/// A manifest without a platform: an artifact such as a chart, an attestation, or a nested index.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Artifact {
    pub manifest: Digest,
    /// Its declared type: `application/vnd.cncf.helm.config.v1+json`.
    pub artifact_type: String,
    /// Config and layers, in the manifest's order.
    pub blobs: Vec<Digest>,
}

impl Image {
    /// An image for the architectures of the bundle.
    pub fn new(
        reference: impl Into<String>,
        digest: Digest,
        media_type: impl Into<String>,
        platforms: Vec<ImagePlatform>,
    ) -> Self {
        let (reference, media_type) = (reference.into(), media_type.into());
        Self { reference, digest, media_type, arches: Vec::new(), platforms, artifacts: Vec::new() }
    }

    /// Sorts the lists into their order in a bundle.
    pub fn sort(&mut self) {
        self.platforms.sort();
        self.artifacts.sort();
    }

    /// Returns the index entries: each manifest with its config and layers, and nested indexes, which have none.
    pub fn parts(&self) -> impl Iterator<Item = (&Digest, &[Digest])> {
        let platforms = self.platforms.iter().map(|one| (&one.manifest, one.blobs.as_slice()));
        platforms.chain(self.artifacts.iter().map(|one| (&one.manifest, one.blobs.as_slice())))
    }

    /// Returns the digests of the index and the manifests, possibly with duplicates.
    pub fn documents(&self) -> impl Iterator<Item = &Digest> {
        std::iter::once(&self.digest).chain(self.parts().map(|(manifest, _)| manifest))
    }

    /// Whether the digest is that of the index or a manifest rather than a plain blob. Registries serve the two at different URLs.
    pub fn is_document(&self, digest: &Digest) -> bool {
        self.documents().any(|document| document == digest)
    }

    /// Returns the configs and layers. Those shared between platforms appear more than once.
    pub fn blobs(&self) -> impl Iterator<Item = &Digest> {
        self.parts().flat_map(|(_, blobs)| blobs)
    }

    /// Returns the digests of all parts.
    pub fn digests(&self) -> impl Iterator<Item = &Digest> {
        self.documents().chain(self.blobs())
    }
}

/// An upper bound on architectures, on releases in a bundle, and on the images that a release needs.
const FEW: usize = 64;

/// Deserializes a list of bounded length. An item may take two bytes in the file and a dozen times that in memory, so without a limit these
/// lists could make a small inventory use a lot of memory.
pub fn few<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<Vec<T>, D::Error> {
    struct Few<T>(PhantomData<T>);
    impl<'de, T: Deserialize<'de>> Visitor<'de> for Few<T> {
        type Value = Vec<T>;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            write!(formatter, "a list of at most {FEW} items")
        }

        fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
            let mut out = Vec::new();
            while let Some(item) = list.next_element()? {
                if out.len() == FEW {
                    return Err(serde::de::Error::invalid_length(out.len() + 1, &self));
                }
                out.push(item);
            }
            Ok(out)
        }
    }
    deserializer.deserialize_seq(Few(PhantomData))
}
