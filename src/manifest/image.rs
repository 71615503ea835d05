//! An image of a manifest: its reference alone, or with architectures of its own.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Stands among the architectures of an image for everything that its index names.
pub const ALL: &str = "all";

/// An image to carry.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(inline)]
pub enum ManifestImage {
    /// For the architectures of the bundle.
    Reference(String),
    WithArches(ImageWithArches),
}

/// An image with its own list of architectures. (kk)
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ImageWithArches {
    /// Reference of the image.
    pub name: String,
    /// Architectures of this image, instead of those of the bundle: `amd64`, `arm64`, `arm/v7`, or only `all` for
    /// everything in its index. Default: the architectures of the bundle.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub arches: Vec<String>,
    /// Instead of a registry: an archive from `docker save` or `podman save` on the exporting machine, relative to the manifest.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub local_path: String,
}

impl ManifestImage {
    /// The reference, as written.
    pub fn reference(&self) -> &str {
        match self {
            Self::Reference(reference) => reference,
            Self::WithArches(image) => &image.name,
        }
    }

    /// Returns the image's own architectures; empty if it uses the bundle's.
    pub fn arches(&self) -> &[String] {
        match self {
            Self::Reference(_) => &[],
            Self::WithArches(image) => &image.arches,
        }
    }

    /// Returns the path of the source archive; empty if the image comes from a registry.
    pub fn local_path(&self) -> &str {
        match self {
            Self::Reference(_) => "",
            Self::WithArches(image) => &image.local_path,
        }
    }
}
