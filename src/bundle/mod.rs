//! The file that crosses the gap: layout, write, read, verify.
//!
//! - [`inventory`]: what is in a bundle, by digest; [`check`]: whether an inventory agrees with itself, its names included.
//! - [`layout`]: which entries follow from an inventory, and in which order; [`archive_format`]: tar, tar.gz or tar.zst.
//! - [`write`](mod@write): makes a bundle in one pass; [`complete`]: of a file that has much of it.
//! - [`read`]: opens one, [`verify`]: proves it, [`entry`]: reads from it, [`sign`](mod@sign): puts a signature in.
//! - [`content`]: what a delta bundle leaves out, and who holds it; [`store`]: all that a site was given.
//! - [`parts`]: a bundle on small media; [`medium`]: what a bundle is read from.
//! - [`diff`]: what changed between two inventories; [`foreign`]: files that are no bundles.
//!
//! A bundle is hostile until it is verified: [`Bundle<Unverified>`] shows its inventory and nothing else.

pub(crate) mod archive_format;
pub(crate) mod complete;
pub(crate) mod compressed_blob;
pub(crate) mod content;
pub(crate) mod diff;
pub(crate) mod entry;
pub(crate) mod fault;
pub(crate) mod foreign;
mod frame;
mod head;
mod header;
pub mod inventory;
pub mod inventory_check;
pub(crate) mod inventory_fault;
pub mod layout;
pub mod medium;
mod names;
pub mod parts;
pub(crate) mod read;
pub(crate) mod recover;
#[cfg(test)]
mod sample;
pub mod sign;
pub(crate) mod store;
#[cfg(test)]
mod tests;
mod uses;
pub(crate) mod verify;
pub mod write;

pub use archive_format::ArchiveFormat;
pub use content::{ContentHolder, ExpectedContent};
pub use diff::InventoryDiff;
pub use entry::{EntryReader, PartReader};
pub use head::read_bounded;
pub use inventory::Inventory;
pub use layout::Member;
pub use read::{Bundle, ContentReader, EntryError, OpenError, SignatureCheck, Unverified, Verified};
pub use sign::{SignError, sign};
pub use verify::VerifyDepth;
pub use verify::{TruncatedBundle, VerifyError};
pub use write::{WriteError, WrittenBundle, write, write_signed};
