//! Removing a host from its cluster: the safety checks, and the plan of `kk delete node`.

mod guard;
mod steps;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use secrecy::SecretString;

use crate::cluster::Cluster;
use crate::install::drain::PodOnNode;
use crate::install::etcd::membership::EtcdMember;
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::os::firewall::HostFirewall;
use crate::install::templates::Templates;

pub use guard::{LeaveRefusal, may_leave, may_leave_now, warnings};
pub use steps::leave;

/// The inputs for removing a host.
pub struct Leaving<'a> {
    /// The cluster as in the file, including the host.
    pub cluster: &'a Cluster,
    pub name: &'a str,
    /// The host is permanently gone, so nothing runs on it.
    pub gone: bool,
    /// Also delete pods that no controller recreates.
    pub force: bool,
    /// Timeout for draining the node.
    pub drain: Duration,
    /// The remaining control plane from which the removal is run.
    pub lead: &'a str,
    /// The members that etcd reports.
    pub etcd: Option<&'a EtcdView>,
    /// The cluster's live settings; `None` if its API server does not respond.
    pub live: Option<&'a LiveCluster>,
    /// The pods on the node.
    pub pods: &'a [PodOnNode],
    /// The firewalls of the reachable hosts.
    pub firewalls: BTreeMap<String, HostFirewall>,
    pub templates: &'a Templates,
    /// The operator's kubeconfig for the remaining cluster.
    pub kubeconfig: Option<(PathBuf, SecretString)>,
}

/// etcd as one of its members sees it.
#[derive(Clone, Debug)]
pub struct EtcdView {
    /// The remaining host that was queried.
    pub via: String,
    pub members: Vec<EtcdMember>,
}
