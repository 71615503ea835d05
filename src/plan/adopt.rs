//! The plan of `kk adopt`, which takes over a cluster that `kk` did not install.

use super::stages::Stages;
use super::{Order, Plan};
use crate::install::{Inputs, InstallError, adopt, etcd};

/// Takes over etcd members one by one, each healthy before the next, then marks the nodes. Nothing else changes: `kk apply` shows and fixes
/// differences from the cluster file.
pub fn adopt(inputs: &Inputs) -> Result<Plan, InstallError> {
    let cluster = inputs.cluster;
    let mut stages = Stages::in_sequence();
    stages
        .stage("etcd-install", "Install etcd")
        .try_each(cluster.etcd_hosts(), |host| etcd::install(inputs, host).map(Some))?;
    stages
        .stage("etcd", "Move etcd to a service of kk")
        .order(Order::OneByOne)
        .try_each(cluster.etcd_hosts(), |host| adopt::etcd_member(inputs, host))?;
    let registries = cluster.registry_hosts().into_iter().filter(|_| !cluster.spec.registry.kind.is_harbor());
    stages.stage("registry", "Adopt the registry").each(registries, |_| [adopt::registry(cluster)]);
    stages.stage("nodes", "Adopt the nodes").each(cluster.nodes(), |_| [adopt::node(cluster)]);
    Ok(stages.plan(cluster))
}
