//! Tests container runtimes, and migration between them.

use std::time::Duration;

use super::create::outline;
use super::{bare, cluster, with_inputs};
use crate::cluster::{Cluster, ContainerManager};
use crate::host::part::{Content, Part};
use crate::plan::migrate::{NodesToMigrate, migrate};
use crate::plan::{Plan, Task};

const CONTAINERD: &str = "unix:///run/containerd/containerd.sock";
const DOCKER: &str = "unix:///run/cri-dockerd.sock";

fn with(manager: ContainerManager) -> Cluster {
    let mut cluster = cluster();
    cluster.spec.kubernetes.container_manager = manager;
    cluster
}

/// The files of a plan that name a socket, each once.
fn told(plan: &Plan, socket: &str) -> Vec<String> {
    let tasks = plan.tasks().filter_map(|task| match task {
        Task::Host { steps, .. } => Some(steps),
        Task::Operator(_) => None,
    });
    let mut paths: Vec<String> = tasks
        .flatten()
        .flat_map(|step| &step.parts)
        .filter_map(|part| match part {
            Part::File(file) => match &file.content {
                Content::Plain(text) if text.contains(socket) => Some(file.path.clone()),
                _ => None,
            },
            _ => None,
        })
        .collect();
    paths.sort();
    paths.dedup();
    paths
}

#[test]
fn everybody_is_told_the_same_socket() {
    let (containerd, docker) = (bare(&with(ContainerManager::Containerd)), bare(&with(ContainerManager::Docker)));
    let files = ["/etc/crictl.yaml", "/etc/kubernetes/kk/kubeadm.yaml"];
    assert_eq!(told(&containerd, CONTAINERD), files);
    assert_eq!(told(&containerd, DOCKER), [""; 0]);
    assert_eq!(told(&docker, DOCKER), [files[0], files[1], "/etc/systemd/system/cri-docker.service"]);
}

#[test]
fn nodes_leave_docker_one_after_the_other() {
    let plan = with_inputs(&with(ContainerManager::Containerd), |inputs| {
        migrate(inputs, NodesToMigrate::Workers, Duration::from_secs(60), false).unwrap()
    });
    insta::assert_snapshot!(outline(&plan), @r"
    drain-node4: node1
    node-node4: node4 after drain-node4
    back-node4: node1 after node-node4
    ready: node1 after back-node4
    probe: operator after ready
    ");
}
