//! The plans of `kk etcd backup` and `kk etcd restore`.

use super::stages::Stages;
use super::{Order, Plan};
use crate::cluster::{Cluster, Host, Role};
use crate::install::etcd::{self, Restore, SnapshotName};
use crate::install::nodes;

/// Plans a snapshot with this name on one host.
pub fn snapshot_etcd(cluster: &Cluster, host: &str, name: &SnapshotName) -> Plan {
    let mut stages = Stages::default();
    stages.stage("snapshot", "Take a snapshot of etcd").on(host, [etcd::snapshot(cluster, name)]);
    stages.plan(cluster)
}

/// Recreates every member from a snapshot.
///
/// Nothing stops before every member's host has verified the snapshot. API servers stop first and start last, because a running one would
/// serve cached data that etcd no longer has.
pub fn restore_etcd(cluster: &Cluster, restore: &Restore) -> Plan {
    let members = || cluster.etcd_hosts();
    let control_planes = || cluster.control_planes();
    let is_worker = |host: &&Host| !cluster.has_role(&host.name, Role::ControlPlane);
    let mut stages = Stages::default();
    let snapshot =
        stages.stage("snapshot", "Upload the snapshot and verify it").each(members(), |_| [etcd::upload(restore)]);
    let api_stopped = stages
        .stage("stop-api", "Stop the control plane")
        .after(&[snapshot])
        .each(control_planes(), |_| [etcd::stop_api(restore)]);
    let etcd_stopped =
        stages.stage("stop-etcd", "Stop etcd").after(&[api_stopped]).each(members(), |_| [etcd::stop_members(restore)]);
    let data = stages
        .stage("data", "Restore the snapshot")
        .after(&[etcd_stopped])
        .each(members(), |host| [etcd::put_back(cluster, host, restore)]);
    let etcd = stages
        .stage("etcd", "Start etcd")
        .after(&[data])
        .order(Order::Together)
        .each(members(), |_| [etcd::start_members(cluster, restore)]);
    let api = stages
        .stage("api", "Start the control plane")
        .after(&[etcd])
        .each(control_planes(), |_| [etcd::start_api(restore)]);
    let kubelets = stages
        .stage("kubelets", "Restart kubelets")
        .after(&[api])
        .each(cluster.nodes().into_iter().filter(is_worker), |_| [etcd::wake_kubelet(restore)]);
    stages
        .stage("ready", "Wait for the cluster")
        .after(&[api, kubelets])
        .each(control_planes().into_iter().take(1), |_| [etcd::reported(cluster), nodes::all_ready(cluster)]);
    stages.plan(cluster)
}
