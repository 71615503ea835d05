//! Joins all hosts except the first control plane.

use secrecy::{ExposeSecret, SecretString};

use super::init::{keys, kubeadm_command};
use super::{KUBECTL, kubeadm};
use crate::cluster::{Host, Role};
use crate::host::part::{Absent, Part};
use crate::host::{Step, Watch, quote};
use crate::install::{Inputs, InstallError, NodeState, config};

const CONFIG: &str = "/etc/kubernetes/kk-join.yaml";

/// kubeadm copies the CA to a worker early, and fails if it already exists. It does not create the static pod directory, which the kubelet
/// then polls for every second; a load balancer that arrives with the directory is noticed up to 20 seconds later.
const AS_WORKER: &str = "rm -f /etc/kubernetes/pki/ca.crt\nmkdir -p -m 755 /etc/kubernetes/manifests\n";

/// `kubeadm join`, as a control plane or as a worker.
pub fn join(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let control_plane = inputs.cluster.has_role(&host.name, Role::ControlPlane);
    let mut parts = if control_plane { keys(inputs) } else { vec![Part::directory("/etc/kubernetes")] };
    let clean = if control_plane { "" } else { AS_WORKER };
    if inputs.found(host)?.node == NodeState::Joined {
        // A run that was killed after the host had joined may have left the token.
        parts.push(Part::Absent(Absent { path: CONFIG.into() }));
    } else {
        let document =
            kubeadm::join(inputs, host, inputs.first_control_plane()?, inputs.bootstrap_token.expose_secret());
        parts.push(Part::secret_file(CONFIG, SecretString::from(config::yaml_stream("kk-join.yaml", &[document])?)));
    }
    parts.push(kubeadm_command(
        inputs,
        host,
        if control_plane { "Join as a control plane" } else { "Join as a worker" },
        &format!("{clean}kubeadm join --config {CONFIG}\nrm -f {CONFIG}"),
    )?);
    Ok(Step::new("kubernetes/join", "Join the cluster", parts).watching(Watch::Node))
}

/// Deletes the Node objects of hosts that joined only partly in an earlier run, so that they can rejoin under the same names.
pub fn forget_half_joined(inputs: &Inputs) -> Option<Step> {
    let first = inputs.first_control_plane().ok()?;
    let parts: Vec<Part> = inputs
        .cluster
        .nodes()
        .into_iter()
        .filter(|host| host.name != first.name)
        .filter(|host| inputs.hosts.get(&host.name).is_some_and(|found| found.node == NodeState::Partial))
        .map(|host| {
            let name = quote(&host.name);
            Part::command(
                format!("Remove the half-joined node {}", host.name),
                // A failed query does not mean that the node is gone.
                format!("node=$({KUBECTL} get node {name} --ignore-not-found -o name) && [ -z \"$node\" ]"),
                format!("{KUBECTL} delete node {name} --ignore-not-found"),
            )
        })
        .collect();
    (!parts.is_empty()).then(|| Step::new("kubernetes/forget", "Remove half-joined nodes", parts))
}
