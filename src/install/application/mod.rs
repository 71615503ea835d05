//! What an application needs from a cluster, and the steps on hosts that serve it. [`crate::kube`] changes the application itself.

mod facts;
mod needs;
pub mod schedule;
mod version;
mod volumes;

use super::release::{self, HelmHome, Tools};
use super::{Inputs, InstallError};
use crate::cluster::Host;
use crate::host::Step;
use crate::host::part::{Directory, Part};

pub use facts::{ClusterState, state_script};
pub use needs::{doubts, fits, troubles};
pub use version::{store_pod, version};
pub use volumes::Resized;

/// A script that prints the namespaces of all applications, one a line.
pub fn all(tools: &Tools) -> String {
    format!("{}{}", tools.functions(), include_str!("all.sh"))
}

/// The release of an application's stores.
pub fn stores(name: &str) -> String {
    format!("{name}-stores")
}

/// The release of a chart.
pub fn of_chart(name: &str, chart: &str) -> String {
    format!("{name}-{chart}")
}

/// Helm for applications, on a control plane.
pub fn helm(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let folder = Directory { path: HelmHome::Applications.folder().into(), mode: 0o700, owner: "root".into() };
    let parts = vec![Part::Directory(folder), release::helm(inputs, host, HelmHome::Applications)?];
    Ok(Step::new("application/helm", "Install Helm for applications", parts))
}
