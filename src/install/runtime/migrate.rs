//! Migrates a node from Docker to containerd. Docker's data is deleted, and pods are recreated.

use std::time::Duration;

use super::docker::{self, DATA, DOCKER, SERVICES};
use crate::cluster::{Cluster, ContainerManager, Host};
use crate::host::part::{Absent, Part};
use crate::host::{Step, quote};
use crate::install::kubernetes::KUBECTL;
use crate::install::shell::patiently;
use crate::install::{Inputs, InstallError, folders, kubernetes};

/// The files that configure the kubelet's runtime endpoint, before and since kubeadm 1.34.
const TOLD: &str =
    "/var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml";

const SOCKET: &str = ContainerManager::Containerd.socket();
const DOCKERS: &str = ContainerManager::Docker.socket();

/// The annotation by which kubeadm finds the runtime of a node.
const ANNOTATION: &str = "kubeadm.alpha.kubernetes.io/cri-socket";

/// Stops the kubelet and the pods, and removes Docker with its data.
pub fn leave_docker(cluster: &Cluster) -> Step {
    let script = |call: &str| format!("kk_socket={DOCKERS}\n{}{call}", include_str!("leave_docker.sh"));
    let mut parts = vec![
        Part::command("Stop the kubelet and the pods in Docker", script("kk_has_left"), script("kk_leave"))
            .settling(Duration::from_secs(60)),
    ];
    parts.extend(SERVICES.iter().rev().map(|name| Part::stopped(format!("{name}.service"))));
    parts.extend([docker::no_client(), docker::no_mounts(), folders::emptied(cluster, &DATA)]);
    // Remove last the directory that shows that the host had Docker.
    let paths = DOCKER.leaves.paths.iter().rev();
    parts.extend(paths.map(|path| Part::Absent(Absent { path: (*path).into() })));
    Step::new("runtime/leave-docker", "Remove Docker", parts)
}

/// Points the kubelet at containerd and starts it.
pub fn kubelet(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let others = "unix://(/var)?/run/(cri-dockerd|dockershim)\\.sock";
    let led = Part::command(
        "Lead the kubelet to containerd",
        format!("! grep -qsE '{others}' {TOLD}"),
        format!("for file in {TOLD}; do [ ! -e \"$file\" ] || sed -i -E 's#{others}#{}#' \"$file\"; done", SOCKET),
    );
    let runs = Part::service("kubelet.service", kubernetes::kubelet_version(inputs, host)?);
    Ok(Step::new("runtime/kubelet", "Start the kubelet with containerd", vec![led, runs]))
}

/// Annotates the node so that kubeadm uses containerd.
pub fn recorded(node: &str) -> Step {
    let (word, annotation) = (quote(node), ANNOTATION.replace('.', "\\."));
    let part = Part::command(
        format!("Record the runtime of {node}"),
        format!(
            "case $({KUBECTL} get node {word} -o 'jsonpath={{.metadata.annotations.{annotation}}}' || echo '?') in \
             '' | {}) ;; *) exit 1 ;; esac",
            SOCKET
        ),
        patiently(&format!("{KUBECTL} annotate --overwrite node {word} {ANNOTATION}={} >/dev/null", SOCKET)),
    );
    Step::new("runtime/recorded", format!("Record the runtime of {node}"), vec![part]).about(node)
}
