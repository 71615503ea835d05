//! Messages of an upgrade: what it is about to do, and which version each host runs.

use std::collections::BTreeMap;

use super::findings::UpgradeFindings;
use crate::change::Question;
use crate::cluster::Cluster;
use crate::install::upgrade_facts::UpgradeFacts;
use crate::plan::upgrade::KubernetesRelease;
use crate::say;

/// Returns the confirmation prompt, with a full description of the upgrade.
pub(super) fn question(cluster: &Cluster, findings: &UpgradeFindings, hops: &[KubernetesRelease]) -> Question {
    let from = findings.running.api_servers.values().min().map_or_else(String::new, ToString::to_string);
    let way: Vec<&str> = [from.as_str()].into_iter().chain(hops.iter().map(KubernetesRelease::as_str)).collect();
    Question::Required(say!(
        "This upgrades cluster {name}: {releases}\n  before each release, images are placed on all nodes and a snapshot of etcd is \
         fetched\n  control planes are upgraded one by one, then workers in batches; each node is drained first\nUpgrade it?",
        name = cluster.name,
        releases = way.join(" -> ")
    ))
}

/// Which release each host runs, one line each.
pub(super) fn state_of_hosts(cluster: &Cluster, facts: &BTreeMap<String, UpgradeFacts>) -> Vec<String> {
    let nodes: Vec<_> = facts.values().flat_map(|facts| &facts.nodes).collect();
    let line = |host: &str| {
        let Some(facts) = facts.get(host) else { return format!("{host}: does not answer") };
        let mut parts = Vec::new();
        parts.extend(facts.api_server.as_ref().map(|version| format!("API server {version}")));
        parts.extend(facts.kubelet.as_ref().map(|version| format!("kubelet {version}")));
        match nodes.iter().find(|node| node.name == host) {
            Some(node) if node.ready => parts.push("ready".into()),
            Some(_) => parts.push("not ready".into()),
            None => {}
        }
        parts.extend(nodes.iter().find(|node| node.name == host && node.cordoned).map(|node| match node.by_kk {
            true => "cordoned until kk upgrade continues".to_owned(),
            false => "cordoned".to_owned(),
        }));
        format!("{host}: {}", parts.join(", "))
    };
    let mut lines = vec!["present state:".to_owned()];
    lines.extend(cluster.nodes().iter().map(|host| line(&host.name)));
    lines
}
