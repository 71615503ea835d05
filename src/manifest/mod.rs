//! The Manifest kind: what to carry across the gap; and its lock: exactly what that is today.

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
