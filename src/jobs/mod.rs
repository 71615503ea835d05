//! What `kk` does. Jobs lie under the words of their commands: `kk create cluster` is `create::cluster`. Each reads as a table of
//! contents. These modules hold what they share:
//!
//! - [`other_cluster`]: clusters that `kk` did not install, known by a kubeconfig.
//! - [`installation`]: what every verb goes through that installs from a bundle.
//! - `bundle`: the bundle that a command works from, found, opened, proven and accepted.
//! - [`addon`] and [`registry`]: besides their verbs, the way of addons to releases, and work in the private registry.
//! - [`password`]: passwords and passphrases from outside.

pub mod addon;
pub mod adopt;
pub mod app;
pub mod artifact;
mod bundle;
pub mod cache;
pub mod certs;
pub mod config;
pub mod create;
pub mod cri;
pub mod delete;
pub mod etcd;
pub mod fleet;
pub mod history;
pub mod host;
pub mod init;
pub mod installation;
pub mod key;
pub mod kubeconfig;
pub mod lease;
pub mod move_cluster;
pub mod other_cluster;
pub mod password;
pub mod plugin;
pub mod precheck;
pub mod receipt;
pub mod registry;
pub mod registry_proxy;
pub mod relay;
pub mod report;
pub mod status;
pub mod support_bundle;
pub mod upgrade;
pub mod web_ui;

/// `node1, node2`
fn names(hosts: &[&crate::cluster::Host]) -> String {
    hosts.iter().map(|host| host.name.as_str()).collect::<Vec<_>>().join(", ")
}
