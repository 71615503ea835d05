//! How changes to cluster file fields are handled after the cluster was created. Each concern has one row per field. The rows decide which
//! changes are rejected ([`super::refused`]), and the reference documentation is generated from them.

use super::kubernetes::running_settings::{LiveCluster, OnHost};
use crate::cluster::{Cluster, Host};

/// A field, identified by its path in the cluster file.
#[derive(Clone, Copy, Debug)]
pub struct ClusterField {
    pub path: &'static str,
    pub change: FieldChange,
}

/// What a change of a field does to a running cluster.
#[derive(Clone, Copy, Debug)]
pub enum FieldChange {
    /// The change takes effect; the text says how.
    Followed(&'static str),
    /// The change is rejected.
    Fixed(Fixed),
    /// Nothing in the running cluster depends on the field; the text says what uses it.
    Elsewhere(&'static str),
}

/// An immutable field.
#[derive(Clone, Copy, Debug)]
pub struct Fixed {
    pub because: &'static str,
    /// What can be done instead.
    pub instead: &'static str,
    /// Where to find the value that the cluster was created with.
    pub made_with: MadeWith,
    /// Returns the value in the cluster file.
    pub wanted: fn(&Cluster, &Host) -> String,
}

/// Where to find a value that a cluster was created with.
#[derive(Clone, Copy, Debug)]
pub enum MadeWith {
    /// In kubeadm's ClusterConfiguration, by a JSON pointer.
    Record(&'static str),
    /// In the cluster-wide state.
    Cluster(fn(&LiveCluster) -> Option<String>),
    /// On each host.
    Host(fn(&OnHost) -> Option<String>),
    /// In a service's configuration on each host: see [`crate::host::Facts::made_with`].
    Settings,
}

/// The hint for an immutable cluster setting.
pub const AGAIN: &str = "create a new cluster with kk create cluster, and move the workloads";
/// The hint for an immutable host setting.
pub const NODE_AGAIN: &str = "remove the host with kk delete node, then add it again with kk add nodes";
/// The hint for a changed address.
pub const MOVE: &str = "change the address on the host and in the cluster file, then run kk move";
/// The hint for a changed directory.
pub const MOUNT: &str = "stop the program, copy the data to the new disk, and mount that disk at the old path";

/// A field whose changes take effect.
pub const fn followed(path: &'static str, how: &'static str) -> ClusterField {
    ClusterField { path, change: FieldChange::Followed(how) }
}

/// A field that the running cluster does not use.
pub const fn elsewhere(path: &'static str, whom: &'static str) -> ClusterField {
    ClusterField { path, change: FieldChange::Elsewhere(whom) }
}

/// An immutable field. `reason` says why, and what to do instead.
pub const fn fixed(
    path: &'static str,
    reason: (&'static str, &'static str),
    made_with: MadeWith,
    wanted: fn(&Cluster, &Host) -> String,
) -> ClusterField {
    let (because, instead) = reason;
    ClusterField { path, change: FieldChange::Fixed(Fixed { because, instead, made_with, wanted }) }
}
