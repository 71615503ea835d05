//! A read-only registry over blobs that are on this side, such as those of a bundle.
//!
//! Speaks the pull and content discovery parts of the distribution specification, version 1.1.
//!
//! - [`shelf`]: what is on offer, by name and digest.
//! - [`route`]: what a request asks for; [`range`]: which bytes of it; [`page`]: which part of a list.
//! - [`answer`](mod@answer): the answer to a request, as data. All up to here is pure.
//! - [`admission`]: who is served, who waits, who is sent away.
//! - [`listen`]: connections; [`body`]: blobs on their way, in bounded memory; [`tls`]: the server's certificate.

pub(crate) mod admission;
pub(crate) mod answer;
mod body;
pub mod listen;
pub(crate) mod page;
mod patient;
pub(crate) mod range;
pub(crate) mod route;
pub(crate) mod shelf;
pub(crate) mod tls;

pub use admission::ServerLimits;
pub use listen::{RegistryServer, Served};
pub use shelf::Shelf;
