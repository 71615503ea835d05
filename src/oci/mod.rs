//! Images as data: references, registry locations, the parts of an image, and its platforms. Pure.

pub(crate) mod image;
pub(crate) mod platform;
pub(crate) mod reference;

pub use image::{Artifact, Image, ImagePlatform};
pub use platform::Platform;
pub use reference::{Reference, RegistryPath};
