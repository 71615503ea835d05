//! Reads the Kubernetes API over HTTPS with a kubeconfig, to list a cluster's nodes and running images.

mod client;
mod kubeconfig;
mod named;
pub mod objects;
#[cfg(test)]
mod tests;

pub use client::{ApiClient, ApiError};
pub use kubeconfig::{ApiAccess, ApiLogin, KubeconfigError};
