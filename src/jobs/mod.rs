//! What `kk` does. Jobs lie under the words of their commands: `kk create cluster` is `create::cluster`. Each reads as a table of
//! contents. These modules hold what they share:
//!
//! - [`other_cluster`]: clusters that `kk` did not install, known by a kubeconfig.
//! - [`installation`]: what every verb goes through that installs from a bundle.
//! - `bundle`: the bundle that a command works from, found, opened, proven and accepted.
//! - [`addon`] and [`registry`]: besides their verbs, the way of addons to releases, and work in the private registry.
//! - [`password`]: passwords and passphrases from outside.

pub(crate) mod addon;
pub(crate) mod adopt;
pub(crate) mod app;
pub(crate) mod artifact;
mod bundle;
pub(crate) mod cache;
pub(crate) mod certs;
pub mod config;
pub mod create;
pub(crate) mod cri;
pub(crate) mod delete;
pub(crate) mod etcd;
pub(crate) mod fleet;
pub(crate) mod history;
pub(crate) mod host;
pub(crate) mod init;
pub(crate) mod installation;
pub(crate) mod key;
pub(crate) mod kubeconfig;
pub(crate) mod lease;
pub(crate) mod move_cluster;
pub(crate) mod other_cluster;
pub(crate) mod password;
pub(crate) mod plugin;
pub(crate) mod precheck;
pub(crate) mod receipt;
pub(crate) mod registry;
pub(crate) mod registry_proxy;
pub(crate) mod relay;
pub(crate) mod report;
pub(crate) mod status;
pub(crate) mod support_bundle;
pub(crate) mod upgrade;
pub(crate) mod web_ui;

/// Joins host names: `node1, node2`.
fn names(hosts: &[&crate::cluster::Host]) -> String {
    hosts.iter().map(|host| host.name.as_str()).collect::<Vec<_>>().join(", ")
}
