//! Images as data: references and places in a registry, what an image consists of, and the platforms that it runs on. Pure.

pub(crate) mod image;
pub(crate) mod platform;
pub(crate) mod reference;

pub use image::{Artifact, Image, ImagePlatform};
pub use platform::Platform;
pub use reference::{Reference, RegistryPath};
