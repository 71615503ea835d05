//! An application's requirements on a cluster, and its supporting steps on hosts. [`crate::kube`] changes the application itself.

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

/// Returns a script that prints the namespaces of all applications, one per line.
pub fn all(tools: &Tools) -> String {
    format!("{}{}", tools.functions(), include_str!("all.sh"))
}

/// Returns the release name for an application's stores.
pub fn stores(name: &str) -> String {
    format!("{name}-stores")
}

/// Returns the release name for a chart.
pub fn of_chart(name: &str, chart: &str) -> String {
    format!("{name}-{chart}")
}

/// Installs Helm for applications on a control plane.
pub fn helm(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let folder = Directory { path: HelmHome::Applications.folder().into(), mode: 0o700, owner: "root".into() };
    let parts = vec![Part::Directory(folder), release::helm(inputs, host, HelmHome::Applications)?];
    Ok(Step::new("application/helm", "Install Helm for applications", parts))
}
