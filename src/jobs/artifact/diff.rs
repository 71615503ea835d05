//! `kk artifact diff`: what a newer bundle adds and removes.

use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::bundle::{InventoryDiff, diff::ContentChange};
use crate::digest::Digest;
use crate::error::JobError;
use crate::jobs::bundle::open_bundle;

/// What changed from one bundle to another.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Compared {
    pub old: Side,
    pub new: Side,
    #[serde(flatten)]
    pub diff: InventoryDiff,
}

/// One of the two bundles.
#[derive(Clone, Debug, Serialize)]
pub struct Side {
    /// The path as given.
    pub path: PathBuf,
    /// The name in its inventory.
    pub name: String,
    /// The digest of its inventory, which covers the whole bundle.
    pub digest: Digest,
}

impl Compared {
    /// Returns the changes grouped by kind of content, in display order.
    pub fn sections(&self) -> [(&'static str, &[ContentChange]); 5] {
        let diff = &self.diff;
        [
            ("component", &diff.components),
            ("image", &diff.images),
            ("chart", &diff.charts),
            ("packages of", &diff.packages),
            ("file", &diff.files),
        ]
    }
}

/// Compares two bundles, reading only their inventories.
pub fn run(old: &Path, new: &Path) -> Result<Compared, JobError> {
    let (before, after) = (open_bundle::open_bundle(&[old.to_owned()])?, open_bundle::open_bundle(&[new.to_owned()])?);
    Ok(Compared {
        old: Side { path: old.to_owned(), name: before.inventory().name.clone(), digest: before.digest() },
        new: Side { path: new.to_owned(), name: after.inventory().name.clone(), digest: after.digest() },
        diff: InventoryDiff::between(before.inventory(), after.inventory()),
    })
}
