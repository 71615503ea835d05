//! A bundle on small media: cut into parts that are read where they are, in any order, without joining them.
//!
//! - [`header`]: what a part says about itself; [`cut`]: where a bundle is cut, and the names of its parts.
//! - [`find`](mod@find): the bundles that files and directories hold; [`medium`]: the parts of one read as one file.
//! - [`write`](mod@write): makes a part, [`join`](mod@join) makes one file of them again.
//!
//! A part's digests say which part a medium has damaged. What a bundle holds is proven as ever, by its inventory.

pub(crate) mod cut;
pub(crate) mod damage;
pub mod find;
pub(crate) mod header;
pub(crate) mod join;
pub(crate) mod medium;
pub(crate) mod write;

pub use cut::{Cut, CutError};
pub use damage::{Incomplete, size_text};
pub use find::{BundleLocation, FindError, FoundParts, PartSet, find};
pub use header::{PartHeader, PartsHeader};
pub use join::{JoinError, join};
pub use medium::PartsMedium;
pub use write::{PartWriteError, write};
