//! Adoption of nodes that `kk` did not install: inspects what they run and brings them under its management.

mod docker;

use std::collections::BTreeMap;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use secrecy::SecretString;

use super::certs::{Adopted, Pair};
use super::kubernetes::JOINED;
use super::{Inputs, InstallError, etcd, folders, registry, runtime, shell};
use crate::cluster::{Cluster, ContainerManager, Host};
use crate::host::Step;
use crate::host::part::Part;
use crate::printable;
use docker::AdoptedDocker;

/// A reason why a host cannot be adopted.
#[derive(Debug)]
pub struct Obstacle {
    pub what: String,
    pub hint: &'static str,
}

/// The hint for a node whose runtime `kk` cannot take over.
fn to_containerd() -> &'static str {
    "move the node to containerd first: drain it, and let its kubelet use containerd's socket"
}

/// The inspected state of a node to adopt.
#[derive(Default)]
pub struct AdoptedNode {
    /// The kubelet version, with the `v` prefix.
    pub kubelet: String,
    /// The socket of its container runtime: `unix:///run/containerd/containerd.sock`.
    runtime: String,
    docker: AdoptedDocker,
    /// The etcd version without the `v` prefix, if etcd runs on the node.
    pub etcd: Option<String>,
    /// The data directory of etcd.
    pub etcd_data: String,
    keys: BTreeMap<String, String>,
}

/// Returns the script that inspects a node; [`parse`] reads its output. With `keys`, it also prints the CA keys of a control plane, so the
/// output contains secrets.
pub fn look_script(keys: bool) -> String {
    let keys = if keys { "yes" } else { "" };
    format!("{}{}", shell::values(&[("keys", keys)]), include_str!("look.sh"))
}

/// Parses the script's output.
pub fn parse(answer: &str) -> AdoptedNode {
    let mut seen = AdoptedNode::default();
    let mut etcd = (false, String::new());
    for (key, value) in answer.lines().filter_map(|line| line.split_once('=')) {
        if let Some(key) = key.strip_prefix("docker-") {
            seen.docker.read(key, value);
            continue;
        }
        match key {
            "kubelet" => seen.kubelet = printable::value(value),
            "runtime" => seen.runtime = printable::value(value),
            "etcd" => etcd.0 = true,
            "etcd-version" => etcd.1 = printable::value(value),
            "etcd-data" => seen.etcd_data = printable::value(value),
            _ => {
                let text = STANDARD.decode(value).ok().and_then(|bytes| String::from_utf8(bytes).ok());
                seen.keys.extend(text.map(|text| (key.to_owned(), text)));
            }
        }
    }
    seen.etcd = etcd.0.then_some(etcd.1);
    seen
}

impl AdoptedNode {
    /// Returns the reasons why the cluster file's runtime cannot replace the node's. `docker` is the version in the bundle.
    pub fn obstacles_of_runtime(&self, cluster: &Cluster, docker: Option<&str>) -> Vec<Obstacle> {
        let is_docker = self.runtime.contains("cri-dockerd");
        let is_containerd = self.runtime.is_empty() || self.runtime.contains("containerd");
        let wants_docker = cluster.spec.kubernetes.container_manager == ContainerManager::Docker;
        let (what, hint) = match (is_docker, is_containerd, wants_docker) {
            (true, _, true) => return self.docker.obstacles(cluster, docker.unwrap_or_default()),
            (false, true, false) => return Vec::new(),
            // This happens with a KubeKey file that specifies no runtime.
            (true, _, false) => (
                "its container runtime is Docker".into(),
                "set spec.kubernetes.containerManager to docker. After the adoption, kk cri migrate moves nodes to containerd",
            ),
            (false, true, true) => {
                ("its container runtime is containerd".into(), "set spec.kubernetes.containerManager to containerd")
            }
            (false, false, _) => (format!("its container runtime is at {}", self.runtime), to_containerd()),
        };
        vec![Obstacle { what, hint }]
    }

    /// Returns the CAs if the host has all of them, else the name of the missing file.
    pub fn authorities(&self) -> Result<Adopted, String> {
        let text = |name: &str| self.keys.get(name).cloned().ok_or_else(|| name.to_owned());
        let pair = |name: &str| {
            let (certificate, key) = (text(&format!("{name}.crt"))?, SecretString::from(text(&format!("{name}.key"))?));
            Ok::<_, String>(Pair { certificate, key })
        };
        Ok(Adopted {
            kubernetes_ca: pair("ca")?,
            front_proxy_ca: pair("front-proxy-ca")?,
            etcd_ca: pair("etcd")?,
            service_account: SecretString::from(text("sa.key")?),
        })
    }
}

/// Converts an etcd member into a service managed by kk, keeping its data, name and addresses. The other members keep the quorum meanwhile.
pub fn etcd_member(inputs: &Inputs, host: &Host) -> Result<Vec<Step>, InstallError> {
    let script = |call: &str| format!("{}{call}", include_str!("etcd.sh"));
    let ended =
        Part::command("Stop the etcd that kk did not start", script("kk_others_are_gone"), script("kk_end_others"))
            .within(Duration::from_secs(180));
    let data = folders::adopted(inputs.cluster, &etcd::DATA);
    Ok(vec![Step::new("adopt/etcd", "Move etcd to a service of kk", vec![ended, data]), etcd::start(inputs, host)?])
}

/// Marks the host as a node managed by `kk`.
pub fn node(cluster: &Cluster) -> Step {
    let known = Part::command(
        "Record that the host is a node",
        format!("[ -s {JOINED} ]"),
        format!("mkdir -p /var/lib/kk/kubernetes\ndate -u +%FT%TZ >{JOINED}"),
    );
    let mut parts = vec![folders::adopted(cluster, &runtime::containerd::DATA)];
    if cluster.spec.kubernetes.container_manager == ContainerManager::Docker {
        parts.extend(docker::prepared(cluster));
    }
    parts.push(known);
    Step::new("adopt/node", "Adopt the node", parts)
}

/// Reuses the images of a registry installed by KubeKey for kk's registry, which replaces it when the cluster file is applied.
pub fn registry(cluster: &Cluster) -> Step {
    let data = folders::adopted_of(cluster, &registry::distribution::DATA, "/etc/kubekey/registry/config.yaml");
    Step::new("adopt/registry", "Adopt the registry", vec![data])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_node_says_is_read() {
        let text = |text: &str| STANDARD.encode(text);
        let mut answer =
            "kubelet=v1.35.4\nruntime=unix:///run/containerd/containerd.sock\netcd=pod\netcd-version=3.6.6\n\
                          etcd-data=/var/lib/etcd\n"
                .to_owned();
        for name in ["ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "sa.key", "etcd.crt"] {
            answer += &format!("{name}={}\n", text(name));
        }
        let seen = parse(&answer);
        assert_eq!((seen.kubelet.as_str(), seen.etcd.as_deref()), ("v1.35.4", Some("3.6.6")));
        assert_eq!(seen.authorities().err().as_deref(), Some("etcd.key"));
        let seen = parse(&format!("{answer}etcd.key={}\n", text("etcd.key")));
        assert_eq!(seen.authorities().ok().unwrap().etcd_ca.certificate, "etcd.crt");
        assert_eq!(parse("").etcd, None);
    }

    #[test]
    fn the_cluster_file_names_the_runtime_that_nodes_have() {
        let found = |socket: &str, manager| {
            let mut cluster = crate::plan::tests::cluster();
            cluster.spec.kubernetes.container_manager = manager;
            let docker = "docker-version=24.0.9\ndocker-data=/var/lib/docker\ndocker-storage-driver=overlay2\n";
            let node = parse(&format!("runtime=unix:///var/run/{socket}.sock\n{docker}"));
            node.obstacles_of_runtime(&cluster, Some("24.0.9")).pop().map(|obstacle| obstacle.what).unwrap_or_default()
        };
        let (containerd, docker) = (ContainerManager::Containerd, ContainerManager::Docker);
        assert_eq!([found("cri-dockerd", docker), found("containerd/containerd", containerd)], [""; 2]);
        assert_eq!(found("cri-dockerd", containerd), "its container runtime is Docker");
        assert_eq!(found("containerd/containerd", docker), "its container runtime is containerd");
        assert_eq!(found("crio/crio", containerd), "its container runtime is at unix:///var/run/crio/crio.sock");
    }
}
