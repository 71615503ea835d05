//! Checks for existing software that would conflict with kk.

use super::{Finding, HostUnderCheck, Severity};
use crate::install::{concerns, kubernetes};

/// Units of other Kubernetes distributions.
const CLUSTERS: &[(&str, &str)] = &[
    ("k3s.service", "k3s"),
    ("k3s-agent.service", "k3s"),
    ("rke2-server.service", "RKE2"),
    ("rke2-agent.service", "RKE2"),
    ("k0scontroller.service", "k0s"),
    ("k0sworker.service", "k0s"),
    ("snap.microk8s.daemon-kubelite.service", "MicroK8s"),
];
/// Units of container runtimes.
const RUNTIMES: &[(&str, &str)] =
    &[("docker.service", "Docker"), ("containerd.service", "containerd"), ("crio.service", "CRI-O")];

const UNDO: &str = "Remove the host from that cluster first (`kubectl drain`, `kubectl delete node`, and on the host \
                    `kubeadm reset`), or choose another host.";

const MOVED: &str =
    "If the hosts have new addresses, run `kk move -f CLUSTER.yaml`. It keeps all data. Do not reset any host.";

/// Detects a node of a cluster that kk did not create. Everything else found on it belongs to that cluster.
pub(super) fn of_others(look: &HostUnderCheck) -> Option<Finding> {
    let server = look.facts.cluster.as_ref().filter(|_| !look.facts.kk && look.is_node())?;
    let message = format!("it is a node of the cluster at {server}, which kk did not create");
    Some(look.error("cluster", message, format!("To keep that cluster, adopt it with kk adopt. {UNDO}")))
}

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    if look.is_node() {
        cluster(look, findings);
        runtime(look, findings);
    }
    if look.runs_etcd() {
        etcd(look, findings);
    }
    docker(look, findings);
}

fn cluster(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let facts = look.facts;
    let mut names: Vec<&str> =
        CLUSTERS.iter().filter(|(unit, _)| facts.unit(unit).is_some()).map(|(_, name)| *name).collect();
    names.dedup();
    for name in names {
        findings.push(look.error(
            "cluster",
            format!("{name} is installed there"),
            format!("Uninstall {name}, or choose another host."),
        ));
    }
    let former = kubernetes::former_address(look.host, facts).filter(|_| is_recorded(look));
    match (&facts.cluster, facts.kk) {
        (Some(_), true) if former.is_some() => {
            let address = look.host.internal_ipv4();
            let former = former.unwrap_or_default();
            let message = format!("Kubernetes knows the host at {former}, but the cluster file has {address}");
            findings.push(look.error("cluster", message, MOVED));
        }
        (Some(server), true) if !is_ours(look, server) => findings.push(match is_recorded(look) {
            true => look.error(
                "cluster",
                format!(
                    "it is a node of this cluster, but asks the API server at {server}, and no host of the cluster file \
                     has that address"
                ),
                MOVED,
            ),
            false => look.error("cluster", format!("it is a node of another cluster, at {server}"), UNDO),
        }),
        (None, false) if facts.kubelet_conf || facts.admin_conf => findings.push(look.error(
            "cluster",
            "/etc/kubernetes contains the credentials of a cluster that kk did not create",
            "Run `kubeadm reset` on the host if that cluster is gone.",
        )),
        (None, false) if facts.unit("kubelet.service").is_some() => findings.push(look.finding(
            "cluster",
            match facts.unit("kubelet.service").is_some_and(|unit| unit.active) {
                true => Severity::Error,
                false => Severity::Warning,
            },
            "a kubelet is installed there, but not by kk",
            "Remove the packages kubelet and kubeadm from the host.",
        )),
        _ => {}
    }
    let roles = [facts.admin_conf, look.is_control_plane()].map(|is| if is { "a control plane" } else { "a worker" });
    if facts.kk && facts.joined && facts.kubelet_conf && roles[0] != roles[1] {
        findings.push(look.error(
            "cluster",
            format!("it has joined as {}, and the cluster file names it as {}", roles[0], roles[1]),
            "A node cannot change its kind: remove it with kk delete node, then add it again with kk add nodes.",
        ));
    }
    if !facts.kk && !facts.cni.is_empty() {
        findings.push(look.warning(
            "cni",
            format!("/etc/cni/net.d contains {}, and the runtime uses the first file by name", facts.cni.join(", ")),
            "Remove the files of an earlier installation there.",
        ));
    }
}

/// Whether kk's record on the host says that it belongs to this cluster. Hosts of other sites are rejected earlier.
fn is_recorded(look: &HostUnderCheck) -> bool {
    look.facts.belongs.cluster.as_ref() == Some(&look.cluster.name)
}

/// Whether the kubelet's API server is the one of this cluster file: its endpoint, or one of its control planes.
fn is_ours(look: &HostUnderCheck, server: &str) -> bool {
    let address = server.trim_start_matches("https://").trim_end_matches('/');
    let address = address.rsplit_once(':').map_or(address, |(address, _)| address).trim_matches(['[', ']']);
    let endpoint = &look.cluster.spec.control_plane_endpoint;
    address == endpoint.domain
        || address == endpoint.address
        || address == "127.0.0.1"
        || look.cluster.spec.hosts.iter().any(|host| {
            host.address == address || host.internal_address.split(',').any(|internal| internal.trim() == address)
        })
}

fn runtime(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    // Of these runtimes, only containerd has the same unit name when kk installs it.
    for (unit, name) in RUNTIMES {
        let Some(found) = look.facts.unit(unit) else { continue };
        if look.facts.kk && *name == "containerd" || look.facts.docker_adopted && *name == "Docker" {
            continue;
        }
        let active = found.active && !look.facts.kk;
        findings.push(look.finding(
            "runtime",
            if active { Severity::Error } else { Severity::Warning },
            match found.active {
                true => format!("{name} runs there ({}), but kk did not install it", found.path),
                false => format!("{name} is installed there ({}), but not by kk", found.path),
            },
            format!(
                "Remove {name} from the host. kk installs its own containerd at the usual paths, and does not adopt \
                 existing containers."
            ),
        ));
    }
}

/// A Harbor host gets Docker from the bundle, and so does a node that uses Docker as its runtime.
fn docker(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let Some(found) = look.facts.unit("docker.service") else { return };
    let wanted = concerns::on(look.cluster, look.host).any(|concern| concern.components.contains(&"docker"));
    match (look.facts.docker_adopted, wanted) {
        (false, true) => findings.push(look.error(
            "runtime",
            format!("Docker is installed there ({}), but not by kk", found.path),
            "kk installs its own Docker: remove this one from the host, or choose another host.",
        )),
        // The registry does not yet have the images that containerd would pull.
        (true, false) if found.active => findings.push(look.error(
            "runtime",
            "it still runs the Docker that it was adopted with",
            "Run kk apply first, with containerManager: docker in the cluster file.",
        )),
        _ => {}
    }
}

fn etcd(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let facts = look.facts;
    if facts.kk {
        return;
    }
    if let Some(unit) = facts.unit("etcd.service").filter(|unit| unit.active) {
        findings.push(look.error(
            "etcd",
            format!("etcd runs there ({}), but kk did not install it", unit.path),
            "Stop and remove it, or set etcd.type to external to use it.",
        ));
    } else if facts.etcd_data && look.cluster.spec.etcd.data_dir == "/var/lib/etcd" {
        findings.push(look.error(
            "etcd",
            "/var/lib/etcd contains data of an etcd that kk did not install",
            "Move it away if you no longer need it, or set etcd.dataDir to another directory.",
        ));
    }
}
