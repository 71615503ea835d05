//! The Manifest kind, which lists what to carry across the air gap, and its lock file, which pins the exact content.

mod file;
mod image;
pub(crate) mod insert;
mod kind;
pub(crate) mod lock;
mod validate;

pub use file::{Manifest, load, read};
pub use image::{ALL, ImageWithArches, ManifestImage};
pub use kind::*;
pub use lock::Lock;
