//! Helm charts: safe reading of archives, packing of directories, repositories, and image discovery.

pub(crate) mod archive;
pub(crate) mod confined;
pub(crate) mod documents;
mod downloads;
pub mod folder;
pub(crate) mod helm;
mod ignore;
pub mod images;
mod references;
pub(crate) mod repository;
pub(crate) mod schema;
pub(crate) mod values;

pub use archive::{ChartContents, ChartError, ChartMetadata};
pub use helm::{Helm, HelmError, RenderOptions};
pub use images::NamedImage;
