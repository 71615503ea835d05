//! The SBOM of a bundle, with the packages inside its images and binaries.
//!
//! - [`layer`]: scans one image layer or one file of a bundle; [`archive`] walks a tar, [`zip`] a ZIP archive.
//! - [`dpkg`], [`apk`], [`rpm`]: package databases; [`release`]: the name of the operating system.
//! - [`go`], [`java`], [`scripts`]: language packages; [`modules`]: the Go modules of the platform's components.
//! - [`image`]: stacks layers as a runtime does. [`scan`]: scans many layers in parallel, with a cache.
//! - [`document`]: writes CycloneDX; [`coverage`]: what it says about its own gaps; [`purl`]: package URLs.
//!
//! Layers are hostile: sizes, counts, strings and nesting are bounded.

pub mod apk;
pub(crate) mod archive;
pub(crate) mod coverage;
pub mod document;
pub mod dpkg;
pub(crate) mod go;
pub(crate) mod image;
pub(crate) mod java;
pub mod layer;
mod lines;
pub(crate) mod modules;
pub(crate) mod package;
pub(crate) mod purl;
pub mod release;
pub mod rpm;
pub(crate) mod scan;
pub(crate) mod scripts;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod zip;

pub use document::document;
pub use image::{ImagePackages, stack};
pub use layer::LayerScan;
pub use package::{Family, Package};
pub use scan::{MissingContent, Scanner, Scans};

/// The path of the SBOM in a bundle.
pub const PATH: &str = "sbom.cdx.json";

/// The level of detail of an SBOM.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Depth {
    /// What the inventory lists.
    #[default]
    Images,
    /// The packages inside images as well: every layer is decompressed.
    Packages,
}
