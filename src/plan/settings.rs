//! Stages that apply the cluster file's settings to a running cluster.

use super::Order;
use super::stages::{StageId, Stages};
use crate::cluster::{Host, Role};
use crate::install::kubernetes::running_settings;
use crate::install::{Inputs, InstallError};

/// Updates control planes one at a time, then kubelets, then the records from which new hosts are configured. New hosts wait for the
/// returned stages. kube-proxy follows. Components that already have the cluster file's settings get no stage.
pub(super) fn settings(stages: &mut Stages, inputs: &Inputs, init: StageId) -> Result<[StageId; 2], InstallError> {
    let Some(live) = inputs.live else { return Ok([StageId::default(); 2]) };
    let cluster = inputs.cluster;
    let lead = inputs.first_control_plane()?;
    let wanted = running_settings::wanted(inputs, live)?;
    let standing = cluster.control_planes().into_iter().filter(|host| inputs.is_node(host));
    let control_planes = stages
        .stage("control-planes", "Update the settings of control planes")
        .after(&[init])
        .order(Order::OneByOne)
        .try_each(standing, |host| running_settings::control_plane(cluster, host, &wanted.cluster).map(Some))?;
    let dns = stages
        .stage("dns-service", "Give CoreDNS the address that kubelets name")
        .after(&[init])
        .on(&lead.name, running_settings::dns_service(cluster, live));
    let first = stages
        .stage("first-kubelets", "Update the settings of the first kubelets")
        .after(&[control_planes, dns])
        .order(Order::OneByOne)
        .try_each(first_kubelets(inputs), |host| running_settings::kubelet(inputs, host, &wanted.kubelet))?;
    let others = cluster.nodes().into_iter().filter(|host| first_kubelets(inputs).all(|one| one.name != host.name));
    let kubelets = stages
        .stage("kubelets", "Update the settings of kubelets")
        .after(&[first])
        .try_each(others, |host| running_settings::kubelet(inputs, host, &wanted.kubelet))?;
    let records = stages
        .stage("configuration", "Save kubeadm's configuration")
        .after(&[control_planes, first, kubelets])
        .on(&lead.name, running_settings::records(live, &wanted.cluster, Some(&wanted.kubelet))?);
    let kube_proxy = stages
        .stage("kube-proxy", "Update the settings of kube-proxy")
        .after(&[records])
        .on(&lead.name, running_settings::kube_proxy(live, &wanted.kube_proxy)?);
    stages
        .stage("ipvs", "Remove the rules of kube-proxy's previous mode")
        .after(&[kube_proxy])
        .each(cluster.nodes(), |host| running_settings::without_ipvs(inputs, host));
    Ok([control_planes, records])
}

/// Returns the kubelets that get new settings one at a time: those of control planes, and one worker's. If they become Ready, the others
/// follow in parallel.
fn first_kubelets<'a>(inputs: &Inputs<'a>) -> impl Iterator<Item = &'a Host> {
    let cluster = inputs.cluster;
    let worker = cluster.nodes().into_iter().find(|host| !cluster.has_role(&host.name, Role::ControlPlane));
    cluster.control_planes().into_iter().chain(worker)
}
