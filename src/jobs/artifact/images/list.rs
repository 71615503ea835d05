//! `kk artifact images list`: the images in a bundle.

use std::path::PathBuf;

use serde::Serialize;

use super::choose::choose;
use crate::digest::Digest;
use crate::error::JobError;
use crate::jobs::artifact::inspect;
use crate::oci::Artifact;

/// One image of a bundle.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedImage {
    pub reference: String,
    /// The digest of the index, or of the manifest if there is no index.
    pub digest: Digest,
    pub media_type: String,
    /// The total size of its blobs in bytes. Shared blobs count for each image.
    pub size: u64,
    pub platforms: Vec<ListedPlatform>,
    /// Its parts without a platform: artifacts, such as charts and signatures.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub artifacts: Vec<Artifact>,
}

/// One platform of an image.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedPlatform {
    /// `linux/amd64`
    pub platform: String,
    /// Digest of its manifest.
    pub manifest: Digest,
}

/// Lists the images, reading only the inventory.
pub fn run(paths: &[PathBuf], patterns: &[String]) -> Result<Vec<ListedImage>, JobError> {
    let contents = inspect::run(paths)?;
    let chosen = choose(&contents.inventory, patterns)?;
    let sizes = contents.inventory.images.iter().zip(&contents.image_sizes);
    let listed = sizes.filter(|(image, _)| chosen.iter().any(|one| one.reference == image.reference));
    let listed = listed.map(|(image, size)| ListedImage {
        reference: image.reference.clone(),
        digest: image.digest,
        media_type: image.media_type.clone(),
        size: *size,
        platforms: image
            .platforms
            .iter()
            .map(|one| ListedPlatform { platform: one.platform.clone(), manifest: one.manifest })
            .collect(),
        artifacts: image.artifacts.clone(),
    });
    Ok(listed.collect())
}
