//! The Application kind: a product that a vendor delivers to run on a cluster. It defines services, data stores, data migration and
//! rollback, and site settings. Pure.

pub(crate) mod answers;
pub(crate) mod binary;
mod carried;
pub(crate) mod compose;
pub(crate) mod duration;
mod file;
pub(crate) mod fill;
mod kind;
pub(crate) mod monitoring;
pub(crate) mod objects;
mod record;
#[cfg(test)]
pub(crate) mod sample;
mod service;
mod validate;
pub(crate) mod variants;

pub use carried::{LARGEST_FILE, PLACE, carried, place};
pub use file::{read, read_for_export};
pub use kind::*;
pub use record::VersionRecord;
pub use service::*;
pub use validate::invalid_values;
