//! Nodes whose host addresses differ from those that kubeadm configured.

use std::time::Duration;

use super::{kubeadm, running_settings};
use crate::cluster::{Host, Role};
use crate::host::Step;
use crate::host::facts::Facts;
use crate::host::part::Part;
use crate::install::{Inputs, InstallError, endpoint, etcd, shell};

/// Returns the node's address in Kubernetes if it differs from the one in the cluster file.
pub fn former_address(host: &Host, facts: &Facts) -> Option<String> {
    let on_host =
        running_settings::OnHost { kubelet: facts.kubelet_settings.clone(), ..running_settings::OnHost::default() };
    let known = on_host.flag("node-ip").filter(|_| facts.joined)?;
    let first = known.split(',').next()?.to_owned();
    (!first.is_empty() && first != host.internal_ipv4()).then_some(first)
}

/// Updates the node's kubelet, API server and kubeconfigs to the addresses in the cluster file. Needs no working API.
pub fn moved(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let cluster = inputs.cluster;
    let script = |call: &str| {
        let values = shell::values(&[
            ("address", host.internal_ipv4()),
            ("node_ip", &kubeadm::node_ip(cluster, host)),
            ("port", &kubeadm::bind_port(cluster).to_string()),
            ("etcd", &etcd::endpoints(cluster).join(",")),
        ]);
        format!("{values}{}\n{call}", include_str!("moved.sh"))
    };
    let mut parts = Vec::new();
    if cluster.has_role(&host.name, Role::ControlPlane) {
        parts.push(running_settings::names(cluster, host, &kubeadm::cluster(inputs)?)?);
    }
    let files = Part::command(
        "Give Kubernetes the host's new addresses",
        script("kk_has_addresses"),
        script("kk_give_addresses"),
    );
    // A kubelet does not replace a static pod until it has fetched its Node from the API. If it goes through the load balancer, that pod
    // must already be correct when the kubelet starts.
    parts.extend(endpoint::files(inputs, host)?);
    parts.push(files.within(Duration::from_secs(600)).settling(Duration::from_secs(120)));
    Ok(Step::new("kubernetes/moved", "Give Kubernetes the host's new addresses", parts))
}
