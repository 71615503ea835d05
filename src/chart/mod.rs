//! Helm charts: archives that are read with care, directories that become archives, repositories of them, and the images
//! that they ask for.

pub mod archive;
pub mod confined;
pub mod documents;
mod downloads;
pub mod folder;
pub mod helm;
mod ignore;
pub mod images;
mod references;
pub mod repository;
pub mod schema;
pub mod values;

pub use archive::{ChartContents, ChartError, ChartMetadata};
pub use helm::{Helm, HelmError, RenderOptions};
pub use images::NamedImage;
