//! OCI images: references, pull, push, serve. Works with any registry that follows the distribution specification.
//!
//! [`client::RegistryClient`] is a client for one registry with one set of credentials; [`pull`] reads from it, [`push`] writes to it.
//! [`serve`] is a read-only registry. [`docker`] configures Docker to pull from a private registry. [`harbor`] is a client for Harbor's own
//! API.

pub(crate) mod attached;
mod auth;
pub(crate) mod blob;
pub(crate) mod client;
pub(crate) mod cosign;
pub(crate) mod docker;
pub(crate) mod egress;
pub(crate) mod error;
mod failure;
mod gate;
pub mod harbor;
pub(crate) mod holdings;
pub mod image_flaws;
mod in_flight;
mod index_search;
mod login;
pub mod manifest;
mod parts;
pub(crate) mod proxy;
pub mod pull;
pub mod push;
pub(crate) mod referrer;
pub mod registry;
pub(crate) mod remove;
pub mod resolve;
mod retry;
pub mod serve;
pub mod tls;
mod transport;
mod upload;

pub use auth::IDENTITY_TOKEN;
pub use client::RegistryClient;
pub use egress::{AllowedHost, Egress};
pub use error::RegistryError;
pub use push::{ImagePush, ImageSource, Pushed, Pusher};
pub use registry::RegistryAccess;
pub use resolve::{PlatformSelection, ResolvedImage, resolve};
