//! Downloads: resume, checksum, mirrors, cache. The connected side only.

mod blob;
mod body;
mod bundles;
pub(crate) mod cache;
mod client;
mod download;
mod error;
pub(crate) mod exports;
mod intake;
mod listing;
pub mod mirror;
mod part;
mod record;
mod retry;
pub(crate) mod staging;
mod validators;

pub use blob::BlobError;
pub use bundles::{BundlePlace, UnfinishedBundle};
pub use cache::{Cache, Cached};
pub use client::{DownloadClient, Probe};
pub use download::Expected;
pub use error::FetchError;
pub use listing::{CacheEntry, CacheLimits, CacheListing};
pub use part::PartialFile;
pub use retry::Retry;
pub use validators::StoredFormat;
