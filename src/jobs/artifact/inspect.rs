//! `kk artifact inspect`: what is in a bundle.

use std::collections::{BTreeMap, HashMap};
use std::path::PathBuf;

use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::error::JobError;
use crate::jobs::bundle::open_bundle;
use crate::trust::SignatureFile;

/// A summary of a bundle's contents, for display.
#[derive(Clone, Debug)]
pub struct BundleSummary {
    pub inventory: Inventory,
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    /// The fingerprint of the claimed signing key, unverified; `None` if the bundle is unsigned.
    pub signed_by: Option<String>,
    /// The size of each image's blobs in bytes, in inventory order. Shared blobs count for each image.
    pub image_sizes: Vec<u64>,
    /// The total sizes of the components, the distinct blobs, and everything else.
    pub totals: Totals,
}

/// Uncompressed sizes in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    pub components: u64,
    pub blobs: u64,
    pub files: u64,
    pub charts: u64,
    pub packages: u64,
}

/// Summarizes a bundle, reading only its inventory.
pub fn run(paths: &[PathBuf]) -> Result<BundleSummary, JobError> {
    let bundle = open_bundle::open_bundle(paths)?;
    let signed_by = bundle.signature().map(|bytes| match SignatureFile::parse(bytes) {
        Ok(file) => file.signature.signer().fingerprint(),
        Err(_) => "an unknown signer".into(),
    });
    Ok(BundleSummary { signed_by, ..count(bundle.inventory().clone(), bundle.digest()) })
}

fn count(inventory: Inventory, digest: Digest) -> BundleSummary {
    let sizes: HashMap<Digest, u64> = inventory.blobs.iter().map(|blob| (blob.digest, blob.size)).collect();
    let image_sizes = inventory.images.iter().map(|image| {
        let own: BTreeMap<&Digest, u64> =
            image.digests().map(|digest| (digest, sizes.get(digest).copied().unwrap_or(0))).collect();
        sum(own.into_values())
    });
    let image_sizes = image_sizes.collect();
    let totals = Totals {
        components: sum(inventory.components.iter().map(|one| one.entry.size)),
        blobs: sum(inventory.blobs.iter().map(|blob| blob.size)),
        files: sum(inventory.files.iter().map(|file| file.entry.size)),
        charts: sum(inventory.charts.iter().map(|chart| chart.entry.size)),
        packages: sum(inventory.packages.iter().map(|one| one.entry.size)),
    };
    BundleSummary { inventory, digest, signed_by: None, image_sizes, totals }
}

/// Sums with saturation, because the sizes are untrusted.
fn sum(sizes: impl Iterator<Item = u64>) -> u64 {
    sizes.fold(0, u64::saturating_add)
}
