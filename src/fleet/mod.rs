//! A vendor's records of air-gapped sites, as plain files in a directory, and the search for vulnerable packages in them.
//!
//! ```text
//! sites/east-1/site.yaml                  contact, language, how often a receipt is expected
//! sites/east-1/receipt-key.pub            the site's key
//! sites/east-1/receipts/…                 signed statements of which releases the site has
//! sites/east-1/support/…                  support bundles
//! releases/shop-2026.12.0/release.json    name, version and date
//! releases/shop-2026.12.0/bundle.json     the inventory; its SHA-256 is the digest in receipts
//! releases/shop-2026.12.0/sbom.cdx.json   its packages; other *.cdx.json files beside it are read too
//! advisories/…                            OSV, CSAF, CycloneDX and OpenVEX files
//! ```
//!
//! - [`records`]: the directory; [`site`] and [`release`]: its entries. [`holding`]: which releases a site has, by its receipts.
//! - [`advisory`]: one file of advisories; [`database`]: many. Each advisory is a list of [`claim`]s about packages.
//! - [`range`], [`version`], [`system`] and [`tag`]: versions, distributions and image tags in one normal form.
//! - [`contents`]: what a release contains and how completely that is known; [`search`](mod@search): claims against contents.
//! - [`verdict`]: the three results, and the reasons for "unknown".
//! - [`support`]: who signed a support bundle.

pub mod advisory;
pub mod claim;
pub(crate) mod contents;
pub(crate) mod database;
pub(crate) mod holding;
pub(crate) mod parallel;
pub(crate) mod range;
mod reason;
pub(crate) mod records;
pub(crate) mod release;
pub mod search;
pub(crate) mod site;
pub(crate) mod support;
pub(crate) mod system;
pub(crate) mod tag;
pub(crate) mod verdict;
pub(crate) mod version;

pub use holding::{Holding, Product};
pub use records::{Records, RecordsError};
pub use release::{ReleaseNote, ReleaseRecord};
pub use site::{SiteFile, SiteRecord};
