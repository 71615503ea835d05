//! What `kk` does. Jobs lie under the words of their commands: `kk create cluster` is `create::cluster`. Each reads as a table of
//! contents. These modules hold what they share:
//!
//! - [`other_cluster`]: clusters that `kk` did not install, known by a kubeconfig.
//! - [`installation`]: what every verb goes through that installs from a bundle.
//! - [`site`]: the site's directory, the sessions to its hosts, and the run of a plan on them.
//! - `bundle`: the bundle that a command works from, found, opened, proven and accepted.
//! - [`addon`] and [`registry`]: besides their verbs, the way of addons to releases, and work in the private registry.
//! - [`password`]: passwords and passphrases from outside.
//! - `files`: the cluster file, and files that the user names; `registry_tls`: certificates for registries; `html`: pages.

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
mod error;
pub mod etcd;
mod files;
pub mod history;
pub mod host;
mod html;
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
mod registry_tls;
pub mod relay;
pub mod report;
pub mod site;
pub mod site_page;
pub mod sites;
pub mod status;
pub mod support_bundle;
pub mod upgrade;

pub use error::{JobError, Kind};
