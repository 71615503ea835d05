//! The plan of `kk delete cluster`.

use super::Plan;
use super::stages::Stages;
use crate::cluster::{Cluster, Host, Role};
use crate::host::Clearing;
use crate::install::remove;

/// Undoes an installation: nodes first, then etcd, then the registry if `all` is set. Every host is marked for removal before anything is
/// deleted. Otherwise an untouched host would look like part of a cluster that has lost its other hosts.
pub fn remove(cluster: &Cluster, all: bool) -> Plan {
    let mut stages = Stages::default();
    let holds = |host: &&Host| cluster.has_node(&host.name) || cluster.has_role(&host.name, Role::Etcd);
    let begun = stages
        .stage("begin", "Record that hosts are being cleared")
        .each(cluster.spec.hosts.iter().filter(holds), |_| [remove::mark_clearing(Clearing::Cluster)]);
    stages
        .stage("kubernetes", "Remove Kubernetes")
        .after(&[begun])
        .each(cluster.nodes(), |_| [remove::kubernetes(cluster)]);
    stages.stage("etcd", "Remove etcd").after(&[begun]).each(cluster.etcd_hosts(), |_| [remove::etcd(cluster, all)]);
    if all {
        stages
            .stage("registry", "Remove the registry")
            .after(&[begun])
            .each(cluster.registry_hosts(), |_| [remove::registry(cluster, true)]);
    }
    stages
        .stage("system", "Restore settings")
        .after(&[begun])
        .each(&cluster.spec.hosts, |host| [remove::system(cluster, host, all)]);
    stages.plan(cluster)
}

/// Removes only the registry. With `data`, also its content.
pub fn remove_registry(cluster: &Cluster, data: bool) -> Plan {
    let mut stages = Stages::default();
    stages
        .stage("registry", "Remove the registry")
        .each(cluster.registry_hosts(), |_| [remove::registry(cluster, data)]);
    stages.plan(cluster)
}

#[cfg(test)]
mod tests {
    use crate::plan::tests::{cluster, outline};

    #[test]
    fn all_hosts_know_before_any_loses_something() {
        insta::assert_snapshot!(outline(&super::remove(&cluster(), true)), @"
        begin: node1 node2 node3 node4
        kubernetes: node1 node2 node3 node4 after begin
        etcd: node1 node2 node3 after begin
        registry: node5 after begin
        system: node1 node2 node3 node4 node5 after begin
        ");
    }
}
