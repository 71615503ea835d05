//! What becomes of a field of the cluster file that is changed after the cluster was made. Each concern has a row for each of its
//! fields; what a row refuses is refused by it ([`super::refused`]), and the reference is made of them.

use super::kubernetes::running_settings::{LiveCluster, OnHost};
use crate::cluster::{Cluster, Host};

/// A field, by its address in the cluster file.
#[derive(Clone, Copy, Debug)]
pub struct ClusterField {
    pub path: &'static str,
    pub change: FieldChange,
}

/// What a change of a field does to a running cluster.
#[derive(Clone, Copy, Debug)]
pub enum FieldChange {
    /// It takes effect: how.
    Followed(&'static str),
    /// It is refused.
    Fixed(Fixed),
    /// Nothing that runs depends on it: whom it is for.
    Elsewhere(&'static str),
}

/// A field that keeps its value.
#[derive(Clone, Copy, Debug)]
pub struct Fixed {
    pub because: &'static str,
    /// What can be done instead.
    pub instead: &'static str,
    /// Where the value is that the cluster was made with.
    pub made_with: MadeWith,
    /// What the cluster file says.
    pub wanted: fn(&Cluster, &Host) -> String,
}

/// Where a value is found that a cluster was made with.
#[derive(Clone, Copy, Debug)]
pub enum MadeWith {
    /// In kubeadm's ClusterConfiguration, by a JSON pointer.
    Record(&'static str),
    /// In the cluster, as a whole.
    Cluster(fn(&LiveCluster) -> Option<String>),
    /// On each host.
    Host(fn(&OnHost) -> Option<String>),
    /// In the settings of a program on each host: see [`crate::host::Facts::made_with`].
    Settings,
}

/// What can be done where a cluster keeps a setting permanently.
pub const AGAIN: &str = "create a new cluster with kk create cluster, and move the workloads";
/// The same for a host.
pub const NODE_AGAIN: &str = "remove the host with kk delete node, then add it again with kk add nodes";
/// The same for an address.
pub const MOVE: &str = "change the address on the host and in the cluster file, then run kk move";
/// The same for a directory.
pub const MOUNT: &str = "stop the program, copy the data to the new disk, and mount that disk at the old path";

/// The field takes effect.
pub const fn followed(path: &'static str, how: &'static str) -> ClusterField {
    ClusterField { path, change: FieldChange::Followed(how) }
}

/// The field is for somebody else than the running cluster.
pub const fn elsewhere(path: &'static str, whom: &'static str) -> ClusterField {
    ClusterField { path, change: FieldChange::Elsewhere(whom) }
}

/// The field keeps its value. `reason`: why, and what can be done instead.
pub const fn fixed(
    path: &'static str,
    reason: (&'static str, &'static str),
    made_with: MadeWith,
    wanted: fn(&Cluster, &Host) -> String,
) -> ClusterField {
    let (because, instead) = reason;
    ClusterField { path, change: FieldChange::Fixed(Fixed { because, instead, made_with, wanted }) }
}
