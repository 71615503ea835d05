//! Checks that can forbid an upgrade in the cluster's current state. Pure. All findings are reported together, before anything changes.

use std::collections::{BTreeMap, BTreeSet};

use super::KubernetesRelease;
use crate::cluster::Cluster;
use crate::install::etcd::path::NoPath;
use crate::install::upgrade_facts::UpgradeFacts;

/// Checks that a user may skip by name, with `--ignore`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IgnorableCheck {
    /// Clients use API versions that the new release removes.
    RemovedApis,
    /// A PodDisruptionBudget allows no eviction.
    Budgets,
    /// A certificate has expired.
    Certificates,
}

/// A problem that blocks the upgrade.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpgradeObstacle {
    pub message: String,
    pub hint: String,
    /// The check's name, if it may be skipped.
    pub soft: Option<IgnorableCheck>,
}

/// A cluster before its upgrade: everything that is known of it.
pub struct ClusterToUpgrade<'a> {
    pub cluster: &'a Cluster,
    /// Facts by host.
    pub facts: &'a BTreeMap<String, UpgradeFacts>,
    /// The final release of the upgrade path.
    pub target: &'a KubernetesRelease,
    /// Unhealthy etcd members, each with the reason.
    pub sick_members: &'a [String],
    /// Why etcd cannot be upgraded to the bundle's version.
    pub etcd: Option<&'a NoPath>,
    /// Expired certificates, each with its location.
    pub expired: &'a [String],
    /// Hosts that the upgrade skips. Their state blocks nothing.
    pub left_out: &'a BTreeSet<String>,
}

/// Returns the obstacles, those that cannot be skipped first.
pub fn findings(state: &ClusterToUpgrade) -> Vec<UpgradeObstacle> {
    let mut findings = nodes(state);
    findings.extend(state.sick_members.iter().map(|member| {
        UpgradeObstacle {
            message: format!("etcd: {member}"),
            hint: "an upgrade restarts control planes one by one, so all etcd members must be healthy; kk etcd status \
                   shows them"
                .into(),
            soft: None,
        }
    }));
    findings.extend(state.etcd.map(|no| UpgradeObstacle { message: no.to_string(), hint: no.hint(), soft: None }));
    findings.extend(removed_apis(state));
    findings.extend(budgets(state));
    findings.extend(state.expired.iter().map(|certificate| UpgradeObstacle {
        message: format!("certificate {certificate} has expired"),
        hint: "renew it with kk certs renew".into(),
        soft: Some(IgnorableCheck::Certificates),
    }));
    findings
}

fn nodes(state: &ClusterToUpgrade) -> Vec<UpgradeObstacle> {
    let listed: Vec<_> = state.facts.values().flat_map(|facts| &facts.nodes).collect();
    let hard = |message: String, hint: &str| UpgradeObstacle { message, hint: hint.into(), soft: None };
    let finish = "kk create cluster completes an interrupted installation, and kk add nodes adds new hosts";
    if listed.is_empty() {
        return vec![hard(
            "the cluster's nodes cannot be listed on any control plane".into(),
            "kk status shows the state of the hosts",
        )];
    }
    let mut findings = Vec::new();
    for host in state.cluster.nodes().into_iter().filter(|host| !state.left_out.contains(&host.name)) {
        match listed.iter().find(|node| node.name == host.name) {
            None => findings.push(hard(format!("{} is not a node of the cluster yet", host.name), finish)),
            // An earlier run left this node half upgraded, and resuming may fix it.
            Some(node) if !node.ready && is_between(state.facts, &node.name, &node.kubelet) => {}
            Some(node) if !node.ready => findings.push(hard(
                format!("node {} is not ready", host.name),
                "repair it first, or remove it with kk delete node: the other nodes run its pods during the upgrade",
            )),
            Some(_) => {}
        }
    }
    for node in listed {
        if !state.cluster.has_node(&node.name) {
            findings.push(hard(
                format!("{} is a node of the cluster, but not in the cluster file", node.name),
                "add it to the cluster file, or remove it from the cluster: otherwise it is not upgraded",
            ));
        }
    }
    findings
}

/// Returns the nodes that are not Ready although their hosts respond, and may become Ready soon, such as after a network outage. Excludes
/// half-upgraded nodes, which only the upgrade can make Ready.
pub fn not_ready_yet(
    cluster: &Cluster,
    facts: &BTreeMap<String, UpgradeFacts>,
    left_out: &BTreeSet<String>,
) -> Vec<String> {
    let waited_for = |name: &str| !left_out.contains(name) && facts.contains_key(name) && cluster.has_node(name);
    let nodes = facts.values().flat_map(|facts| &facts.nodes);
    nodes
        .filter(|node| !node.ready && waited_for(&node.name) && !is_between(facts, &node.name, &node.kubelet))
        .map(|node| node.name.clone())
        .collect()
}

/// Whether kubeadm has upgraded the host to a release other than that of the last kubelet seen running.
fn is_between(facts: &BTreeMap<String, UpgradeFacts>, host: &str, kubelet: &str) -> bool {
    facts.get(host).and_then(|facts| facts.begun.as_deref()).is_some_and(|begun| begun != kubelet)
}

fn removed_apis(state: &ClusterToUpgrade) -> Vec<UpgradeObstacle> {
    let used = state.facts.values().flat_map(|facts| &facts.deprecated);
    let gone: BTreeSet<_> = used.filter(|used| used.removed <= state.target.minor).collect();
    gone.into_iter()
        .map(|used| UpgradeObstacle {
            message: format!("clients use {}, which Kubernetes 1.{} no longer has", used.name, used.removed),
            hint: "move these clients to a newer API version first; an API server counts requests since its start, so \
                   restart it to see whether they still use it"
                .into(),
            soft: Some(IgnorableCheck::RemovedApis),
        })
        .collect()
}

fn budgets(state: &ClusterToUpgrade) -> Vec<UpgradeObstacle> {
    let mut nodes = state.facts.values().flat_map(|facts| &facts.nodes);
    if nodes.all(|node| node.kubelet == state.target.as_str()) {
        // No node is drained.
        return Vec::new();
    }
    let budgets = state.facts.values().flat_map(|facts| &facts.budgets);
    budgets
        .filter(|budget| budget.allowed == 0 && budget.expected > 0)
        .map(|budget| UpgradeObstacle {
            message: format!(
                "PodDisruptionBudget {} allows no eviction: {} of its {} pods are healthy",
                budget.name, budget.healthy, budget.expected
            ),
            hint:
                "add a replica, repair the pods that are down, or relax the budget: a node with such a pod cannot be \
                 drained"
                    .into(),
            soft: Some(IgnorableCheck::Budgets),
        })
        .collect()
}
