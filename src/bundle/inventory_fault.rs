//! Inventory errors.

use std::fmt;

use super::inventory::FORMAT;
use crate::digest::Digest;

/// Maximum number of entries in a bundle.
pub const MAX_ENTRIES: usize = 200_000;

/// One error in an inventory.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum InventoryFault {
    #[error("format {found} is unknown to this kk, which reads format {FORMAT}")]
    Format { found: u32 },
    #[error("it lists {count} entries; at most {MAX_ENTRIES} are allowed")]
    TooMany { count: usize },
    #[error("the path {path:?} is not allowed: {reason}")]
    Path { path: String, reason: &'static str },
    #[error("the path {path:?} is listed twice")]
    Twice { path: String },
    #[error("the path {path:?} is a file and also a directory of other files")]
    FileAndDirectory { path: String },
    #[error("{path:?}: {size} bytes are more than any entry may have")]
    Size { path: String, size: u64 },
    #[error("{path:?}: its blake3 digest is not 64 lower-case hex digits")]
    Blake3 { path: String },
    #[error("the list of {list} is not sorted, or repeats an item, at {item:?}")]
    Order { list: &'static str, item: String },
    #[error("the {what} {name:?} is not allowed: {reason}")]
    Name { what: &'static str, name: String, reason: String },
    #[error("entries are marked absent, but no base is named")]
    NoBase,
    #[error("image {image:?} needs {digest}, which is not among the blobs")]
    MissingBlob { image: String, digest: Digest },
    #[error("image {image:?} is {digest}, and not {named} as its name says")]
    OtherDigest { image: String, named: Digest, digest: Digest },
    #[error("Kubernetes {version:?} needs {image:?}, which is not an image by name and tag")]
    ReleaseImage { version: String, image: String },
}

/// All errors in an inventory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InventoryError {
    pub faults: Vec<InventoryFault>,
}

/// Maximum number of errors that a message lists.
const SHOWN: usize = 10;

impl fmt::Display for InventoryError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("the inventory contradicts itself")?;
        for fault in self.faults.iter().take(SHOWN) {
            write!(formatter, "\n  {fault}")?;
        }
        if self.faults.len() > SHOWN {
            write!(formatter, "\n  and {} more", self.faults.len() - SHOWN)?;
        }
        Ok(())
    }
}

impl std::error::Error for InventoryError {}
