//! The container runtime. Each runtime that `kk` installs has a file in this directory and a line in [`of`].

pub mod containerd;
pub mod docker;
pub mod migrate;
mod mirrors;

pub use mirrors::{mirrors, mirrors_for, unmirrored};

use serde_json::Value;

use super::concern::{Concern, ConcernHosts, NOTHING};
use super::fields::{ClusterField, MadeWith, fixed};
use super::unsupported::Refusals;
use super::{Inputs, InstallError, docker as harbors_docker};
use crate::cluster::{Cluster, ContainerManager, Host};
use crate::host::part::Part;
use crate::host::{Step, quote};

/// All runtime components that `kk` installs.
pub const ALL: [&Concern; 2] = [&containerd::CONTAINERD, &docker::DOCKER];

/// Returns the components of a runtime in installation order; empty if `kk` does not install it.
pub fn of(manager: ContainerManager) -> &'static [&'static Concern] {
    match manager {
        ContainerManager::Containerd => &[&containerd::CONTAINERD],
        // Docker runs its containers in containerd.
        ContainerManager::Docker => &[&containerd::CONTAINERD, &docker::DOCKER],
        ContainerManager::Crio | ContainerManager::Isula => &[],
    }
}

/// Whether containers use the systemd cgroup driver, like the kubelet.
fn has_systemd_cgroups(cluster: &Cluster) -> bool {
    cluster.spec.kubernetes.kubelet_configuration.get("cgroupDriver").and_then(Value::as_str) != Some("cgroupfs")
}

const FIELDS: &[ClusterField] = &[fixed(
    "spec.kubernetes.containerManager",
    ("a node keeps its containers in its runtime", "move the nodes to containerd, one by one, with kk cri migrate"),
    MadeWith::Settings,
    |cluster, _| cluster.spec.kubernetes.container_manager.name().to_owned(),
)];

/// What all runtimes have in common.
pub const RUNTIME: Concern = Concern {
    name: "runtime",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: FIELDS,
    support: |_, _| {
        let asked = "crictl version; crictl info; crictl pods; crictl ps -a; crictl images; crictl stats";
        vec![("containers.txt", asked.into())]
    },
    ..NOTHING
};

/// Installs the cluster file's runtime on a host.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Vec<Step>, InstallError> {
    let parts = of(inputs.cluster.spec.kubernetes.container_manager);
    parts.iter().filter_map(|part| (part.install)(inputs, host).transpose()).collect()
}

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let (kubernetes, registry) = (&cluster.spec.kubernetes, &cluster.spec.registry);
    if of(kubernetes.container_manager).is_empty() {
        let installed = ContainerManager::ALL.iter().filter(|manager| !of(**manager).is_empty());
        let installed: Vec<&str> = installed.map(|manager| manager.name()).collect();
        found.choice("spec.kubernetes.containerManager", kubernetes.container_manager.name(), &installed);
    }
    let (endpoint, socket) = (kubernetes.container_runtime_endpoint.as_str(), kubernetes.container_manager.socket());
    // KubeKey writes /var/run, which is a symlink to /run.
    let plain = endpoint.trim_start_matches("unix://").trim_start_matches("/var");
    found.when(
        !endpoint.is_empty() && plain != socket.trim_start_matches("unix://"),
        "spec.kubernetes.containerRuntimeEndpoint",
        &format!("the runtime that kk installs is at {socket}. Remove the field."),
    );
    found.when(
        kubernetes.kata.enabled == Some(true),
        "spec.kubernetes.kata",
        "kk does not install Kata Containers yet.",
    );
    let harbor = harbors_docker::of(cluster).is_some();
    found.when(
        !harbor && !registry.bridge_ip.is_empty(),
        "spec.registry.bridgeIP",
        "only the Docker for Harbor has a bridge: containers of pods use the network plugin. Remove the field.",
    );
    found.when(
        !harbor && kubernetes.container_manager != ContainerManager::Docker && !registry.docker_data_dir.is_empty(),
        "spec.registry.dockerDataDir",
        "kk installs Docker only for Harbor, and where containerManager is docker. Remove the field.",
    );
    found.when(
        !registry.data_root.is_empty(),
        "spec.registry.dataRoot",
        "set this directory with registry.containerdDataDir.",
    );
}

const PULL: &str = include_str!("pull.sh");

/// Pulls images on a host before the kubelet needs them.
pub fn pull(references: &[String]) -> Step {
    let parts = references
        .iter()
        .map(|reference| {
            let word = quote(reference);
            Part::command(
                format!("Pull {reference}"),
                format!("crictl inspecti -q {word} >/dev/null 2>&1"),
                format!("{PULL}kk_pull {word}"),
            )
        })
        .collect();
    Step::new("images/pull", "Pull images from the private registry", parts)
}
