//! Kubernetes upgrades: the upgrade path, its obstacles, and the plans of each hop.

mod guard;
mod hops;
mod release;
mod stages;
#[cfg(test)]
mod tests;

use std::time::Duration;

use crate::install::Inputs;
use crate::install::kubernetes::running_settings::LiveCluster;

pub use guard::{ClusterToUpgrade, IgnorableCheck, UpgradeObstacle, findings, not_ready_yet};
pub use hops::{NoUpgradePath, RunningVersions, hops};
pub use release::KubernetesRelease;
pub use stages::{hop, place, put_back, set_aside};

/// One hop of an upgrade: `inputs.cluster` names its release.
pub struct UpgradeHop<'a> {
    pub inputs: &'a Inputs<'a>,
    /// The cluster's live settings, which the upgrade would otherwise overwrite.
    pub live: Option<&'a LiveCluster>,
    /// Intermediate etcd versions that all members go through, in order, before the bundle's; see [`crate::install::etcd::path`].
    pub etcd_through: &'a [String],
    /// Push the bundle's images to the registry.
    pub push_images: bool,
    /// Number of workers drained at a time; at least one.
    pub max_unavailable: usize,
    /// Timeout for draining a node.
    pub drain: Duration,
    /// Also delete pods that no controller recreates.
    pub force: bool,
}
