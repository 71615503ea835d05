//! The CycloneDX properties in which an SBOM of `kk` records its own coverage.
//!
//! Coverage is stated positively: an SBOM that lacks a property, such as one of an earlier `kk`, claims nothing.

/// On the document: the package URL types that were searched for, separated by spaces.
pub const TYPES: &str = "kk:packages:types";
/// On the document: the number of components plus the number of their properties. A different count means that it was edited.
pub const RECORDS: &str = "kk:packages:records";
/// On an image platform or a file: the types whose packages are all listed, separated by spaces.
pub const CATALOGED: &str = "kk:packages:cataloged";
/// On an image platform or a file: `path: reason`, prefixed with `[type] ` if only that type is affected.
pub const UNREAD: &str = "kk:packages:unread";
/// On an image platform or a file: `namespace namespace: path`, for Java classes that belong to no listed package.
pub const UNIDENTIFIED: &str = "kk:packages:unidentified";
/// On an image platform or a file: a package type that is present but that `kk` does not catalog.
pub const OTHER: &str = "kk:packages:other";

/// Whether a file of a bundle may contain packages. Manifests, locks and other text cannot.
pub fn may_have_packages(path: &str) -> bool {
    ![".yaml", ".yml", ".json", ".lock", ".txt", ".md"].iter().any(|extension| path.ends_with(extension))
}
