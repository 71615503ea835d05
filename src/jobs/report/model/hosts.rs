//! The hosts of the cluster file, by role.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::cluster::{self, Cluster};
use crate::host::Facts;
use crate::install::node_info::NodeVersions;
use crate::plan::status::ClusterStatus;

/// Hosts that have the same roles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HostGroup {
    pub roles: Vec<String>,
    pub hosts: Vec<ReportedHost>,
}

/// One host. Unknown values are `None`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReportedHost {
    pub name: String,
    pub addresses: Vec<String>,
    /// `Debian GNU/Linux 12 (bookworm)`
    pub system: Option<String>,
    pub kernel: Option<String>,
    pub arch: Option<String>,
    pub kubelet: Option<String>,
    pub runtime: Option<String>,
    /// Why the host could not be inspected.
    pub problem: Option<String>,
}

pub(super) fn groups(
    cluster: &Cluster,
    status: &ClusterStatus,
    facts: &BTreeMap<String, Facts>,
    nodes: &BTreeMap<String, NodeVersions>,
) -> Vec<HostGroup> {
    let reached = status.concerns.iter().filter(|concern| concern.name == "hosts").flat_map(|concern| &concern.lines);
    let problems: BTreeMap<&str, &str> =
        reached.filter(|line| !line.well).map(|line| (line.host.as_str(), line.detail.as_str())).collect();
    let mut groups: Vec<HostGroup> = Vec::new();
    for host in &cluster.spec.hosts {
        let roles: Vec<String> = cluster.roles_of(&host.name).into_iter().map(str::to_owned).collect();
        let problem = problems.get(host.name.as_str()).map(|problem| (*problem).to_owned());
        let shown = shown(host, facts.get(&host.name), nodes.get(&host.name), problem);
        match groups.iter_mut().find(|group| group.roles == roles) {
            Some(group) => group.hosts.push(shown),
            None => groups.push(HostGroup { roles, hosts: vec![shown] }),
        }
    }
    groups
}

fn shown(
    host: &cluster::Host,
    facts: Option<&Facts>,
    node: Option<&NodeVersions>,
    problem: Option<String>,
) -> ReportedHost {
    let told = |text: Option<&String>| text.filter(|text| !text.is_empty()).cloned();
    let mut addresses = vec![host.address.clone(), host.internal_address.clone()];
    addresses.retain(|address| !address.is_empty());
    addresses.dedup();
    ReportedHost {
        name: host.name.clone(),
        addresses,
        system: told(facts.map(|facts| &facts.os.name)),
        kernel: told(facts.map(|facts| &facts.kernel)),
        arch: told(facts.map(|facts| &facts.arch)),
        kubelet: told(node.map(|node| &node.kubelet)).or_else(|| told(facts.and_then(|facts| facts.kubelet.as_ref()))),
        runtime: told(node.map(|node| &node.runtime)),
        problem,
    }
}
