//! Plans of a whole installation, without a host.

pub mod create;
pub use create::outline;
mod endpoint;
mod etcd;
mod harbor;
mod init;
pub mod live;
mod registry;
mod released;
mod renew;
mod rotate;
mod runtime;
mod settings;
mod suffice;

use std::collections::BTreeMap;

use secrecy::{ExposeSecret, SecretString};

use crate::bundle::inventory::{Component, Entry, Inventory};
use crate::cluster::{Cluster, ClusterFile, ContainerManager, NetworkPlugin, filled};
use crate::digest::{Blake3, Digest};
use crate::install::certs::{KeyStore, Keys};
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::{Account, EtcdState, HarborSecrets, HostFindings, Inputs, NodeState, RegistryAccounts};
use crate::oci::{Image, ImagePlatform};
use crate::plan::{PartFinding, Plan, Preview, StepPlace, Survey, Task};

/// Three control planes with etcd, one worker, one registry.
const CLUSTER: &str = r#"
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
metadata: {name: sample}
spec:
  hosts:
    - {name: node1, address: 192.0.2.11}
    - {name: node2, address: 192.0.2.12}
    - {name: node3, address: 192.0.2.13}
    - {name: node4, address: 192.0.2.14, labels: {disk: ssd}}
    - {name: node5, address: 192.0.2.15}
  roleGroups: {etcd: [node1, node2, node3], control-plane: [node1, node2, node3], worker: [node4], registry: [node5]}
  controlPlaneEndpoint: {internalLoadbalancer: haproxy}
  kubernetes: {version: v1.35.4}
  network: {plugin: flannel}
"#;

pub fn cluster() -> Cluster {
    let file: ClusterFile = serde_saphyr::from_str(CLUSTER).expect("the sample is a cluster file");
    let file = filled(file);
    Cluster { name: file.metadata.name, spec: file.spec, path: "cluster.yaml".into() }
}

pub fn inventory() -> Inventory {
    let component = |name: &str, version: &str| Component {
        name: name.into(),
        version: version.into(),
        arch: "amd64".into(),
        source: format!("https://example.org/{name}"),
        entry: Entry {
            path: format!("files/{name}/{version}/amd64/{name}"),
            size: 1,
            sha256: Digest::of(name.as_bytes()),
            blake3: Blake3(String::new()),
            absent: false,
        },
    };
    let image = |reference: &str| {
        let manifest = Digest::of(reference.as_bytes());
        let platform = ImagePlatform { platform: "linux/amd64".into(), manifest, blobs: Vec::new() };
        Image::new(reference, manifest, "application/vnd.oci.image.manifest.v1+json", vec![platform])
    };
    Inventory {
        format: 1,
        name: "sample".into(),
        release: None,
        base: None,
        arches: vec!["amd64".into()],
        components: vec![
            component("cni", "v1.9.1"),
            component("containerd", "v2.2.9"),
            component("crictl", "v1.36.0"),
            component("docker-registry", "v3.1.2"),
            component("etcd", "v3.6.15"),
            component("kubeadm", "v1.35.4"),
            component("kubectl", "v1.35.4"),
            component("kubelet", "v1.35.4"),
            component("runc", "v1.4.3"),
        ],
        images: [
            "docker.io/library/haproxy:2.6.12",
            "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1",
            "ghcr.io/flannel-io/flannel:v0.28.4",
            "registry.k8s.io/coredns/coredns:v1.13.1",
            "registry.k8s.io/kube-apiserver:v1.35.4",
            "registry.k8s.io/kube-controller-manager:v1.35.4",
            "registry.k8s.io/kube-proxy:v1.35.4",
            "registry.k8s.io/kube-scheduler:v1.35.4",
            "registry.k8s.io/pause:3.10.1",
        ]
        .map(image)
        .to_vec(),
        blobs: Vec::new(),
        charts: Vec::new(),
        packages: Vec::new(),
        kubernetes: Vec::new(),
        files: Vec::new(),
    }
}

/// Stores nothing, so every test run has its own keys.
struct Forgetful;

impl KeyStore for Forgetful {
    fn load(&self, _name: &str) -> std::io::Result<Option<String>> {
        Ok(None)
    }

    fn save(&self, _name: &str, _text: &SecretString) -> std::io::Result<()> {
        Ok(())
    }

    fn remove(&self, _name: &str) -> std::io::Result<()> {
        Ok(())
    }
}

/// Returns the plan for hosts in these states. etcd runs on the hosts where kubeadm has started.
fn planned(node: impl Fn(&str) -> NodeState) -> super::Plan {
    planned_for(&cluster(), |host| HostFindings {
        arch: "amd64".into(),
        node: node(host),
        etcd: if node(host) == NodeState::Absent { EtcdState::Absent } else { EtcdState::Member },
        etcd_runs: node(host) != NodeState::Absent,
        interface: Some("eth0".into()),
        ..HostFindings::default()
    })
}

/// Returns the plan for this cluster, given these host findings.
fn planned_for(cluster: &Cluster, found: impl Fn(&str) -> HostFindings) -> super::Plan {
    with_found(cluster, found, |inputs| super::create(inputs, true).expect("a plan can be made"))
}

/// Returns the sample with `count` hosts. All beyond the first five are workers.
pub fn many(count: usize) -> Cluster {
    let mut cluster = cluster();
    let worker = cluster.spec.hosts[3].clone();
    for number in cluster.spec.hosts.len()..count {
        let mut host = worker.clone();
        host.name = format!("worker{number}");
        // The documentation ranges have fewer than a thousand addresses.
        host.address = format!("198.18.{}.{}", number / 250, number % 250 + 1);
        host.internal_address.clone_from(&host.address);
        cluster.spec.role_groups.0.entry("worker".into()).or_default().push(host.name.clone());
        cluster.spec.hosts.push(host);
    }
    cluster
}

#[test]
fn many_nodes_keep_the_order_of_their_roles() {
    let mut cluster = many(40);
    let workers = cluster.spec.role_groups.0.get_mut("worker").unwrap();
    workers.push("node2".into());
    workers.reverse();
    let mut wanted = ["node1", "node2", "node3"].map(String::from).to_vec();
    wanted.extend(workers[1..].iter().cloned());
    assert_eq!(cluster.nodes().iter().map(|node| node.name.clone()).collect::<Vec<_>>(), wanted);
    for host in &cluster.spec.hosts {
        assert_eq!(cluster.has_node(&host.name), host.name != "node5", "{}", host.name);
    }
}

/// Returns the plan for bare hosts.
pub fn bare(cluster: &Cluster) -> super::Plan {
    planned_for(cluster, nothing)
}

/// Returns the findings of a bare host.
pub fn nothing(_: &str) -> HostFindings {
    HostFindings {
        arch: "amd64".into(),
        node: NodeState::Absent,
        etcd: EtcdState::Absent,
        etcd_runs: false,
        interface: Some("eth0".into()),
        ..HostFindings::default()
    }
}

/// Returns the partial plans for bare hosts: operating systems, the registry, and the registry with its images.
pub fn beginnings(cluster: &Cluster) -> [super::Plan; 3] {
    with_found(cluster, nothing, |inputs| {
        [super::init_os(inputs), super::init_registry(inputs, false), super::init_registry(inputs, true)]
            .map(|plan| plan.expect("a plan can be made"))
    })
}

/// Calls `then` with the inputs for a cluster whose hosts are all nodes.
pub fn with_inputs<T>(cluster: &Cluster, then: impl FnOnce(&Inputs) -> T) -> T {
    let found = |_: &str| HostFindings {
        arch: "amd64".into(),
        node: NodeState::Joined,
        etcd: EtcdState::Member,
        etcd_runs: true,
        interface: Some("eth0".into()),
        ..HostFindings::default()
    };
    with_found(cluster, found, then)
}

/// Returns the registry accounts, with the file's passwords or fixed ones.
fn accounts(cluster: &Cluster) -> RegistryAccounts {
    let registry = &cluster.spec.registry;
    let auth = cluster.registry_name().and_then(|name| registry.auths.get(&name).cloned()).unwrap_or_default();
    let account = |username: &str, usual: &str, password: &Option<SecretString>, other: &str| {
        let password = password.as_ref().map_or(other, |password| password.expose_secret());
        login(if username.is_empty() { usual } else { username }, password)
    };
    let harbor = registry.kind.is_harbor().then(|| HarborSecrets {
        admin: SecretString::from("HushAdmin1".to_owned()),
        admin_before: None,
        admin_file: "/site/pki/harbor-admin.password".into(),
        database: SecretString::from("HushDatabase1".to_owned()),
    });
    RegistryAccounts {
        harbor,
        operator: account(&auth.username, "admin", &auth.password, "hush-hush"),
        nodes: account(&registry.pull.username, "nodes", &registry.pull.password, "hush-nodes"),
    }
}

fn login(username: &str, password: &str) -> Account {
    Account {
        username: username.into(),
        password: SecretString::from(password.to_owned()),
        htpasswd: SecretString::from(format!("{username}:hushed")),
    }
}

/// Calls `then` with the inputs for a cluster in which some hosts are already nodes, installed from the same file.
pub fn with_found<T>(cluster: &Cluster, found: impl Fn(&str) -> HostFindings, then: impl FnOnce(&Inputs) -> T) -> T {
    let runs = cluster.control_planes().into_iter().any(|host| found(&host.name).node == NodeState::Joined);
    let live = runs.then(|| live::made_from(cluster, |host| found(host).node == NodeState::Joined));
    with_live(cluster, found, live.as_ref(), then)
}

fn with_live<T>(
    cluster: &Cluster,
    found: impl Fn(&str) -> HostFindings,
    live: Option<&LiveCluster>,
    then: impl FnOnce(&Inputs) -> T,
) -> T {
    let keys = Keys::prepare(cluster, &Forgetful).expect("keys can be made");
    with_keys(cluster, found, live, &keys, then)
}

fn with_keys<T>(
    cluster: &Cluster,
    found: impl Fn(&str) -> HostFindings,
    live: Option<&LiveCluster>,
    keys: &Keys,
    then: impl FnOnce(&Inputs) -> T,
) -> T {
    let mut inventory = inventory();
    if cluster.spec.kubernetes.container_manager == ContainerManager::Docker {
        for (name, version) in [("docker", "26.1.5"), ("cri-dockerd", "v0.4.3"), ("kk", "v0.1.0")] {
            let like = inventory.components[0].clone();
            inventory.components.push(Component { name: name.into(), version: version.into(), ..like });
        }
    }
    if cluster.spec.registry.kind.is_harbor() {
        for (name, version) in [("docker", "26.1.5"), ("docker-compose", "v2.26.1"), ("harbor", "v2.15.2")] {
            let like = inventory.components[0].clone();
            inventory.components.push(Component { name: name.into(), version: version.into(), ..like });
        }
    }
    for (name, version) in [("helm", "v3.22.0"), ("node-exporter", "v1.12.1")] {
        let like = inventory.components[0].clone();
        inventory.components.push(Component { name: name.into(), version: version.into(), ..like });
    }
    for name in ["docker.io/osixia/keepalived:2.3.4", "ghcr.io/kube-vip/kube-vip:v1.2.3"] {
        let like = inventory.images[0].clone();
        inventory.images.push(Image { reference: name.into(), ..like });
    }
    if cluster.spec.network.plugin == NetworkPlugin::Calico {
        for name in ["cni", "kube-controllers", "node", "typha"] {
            let like = inventory.images[0].clone();
            inventory.images.push(Image { reference: format!("quay.io/calico/{name}:v3.31.7"), ..like });
        }
    }
    let hosts: BTreeMap<String, HostFindings> =
        cluster.spec.hosts.iter().map(|host| (host.name.clone(), found(&host.name))).collect();
    let inputs = Inputs {
        cluster,
        inventory: &inventory,
        hosts: &hosts,
        keys,
        registry: &accounts(cluster),
        bootstrap_token: &SecretString::from("abcdef.0123456789abcdef".to_owned()),
        templates: &crate::install::concerns::templates(&BTreeMap::new())
            .expect("the built-in templates are templates"),
        live,
        application_registries: &[],
    };
    then(&inputs)
}

/// Returns the findings of a host in this state, including its etcd member.
fn found(node: NodeState) -> HostFindings {
    let etcd = if node == NodeState::Absent { EtcdState::Absent } else { EtcdState::Member };
    HostFindings {
        arch: "amd64".into(),
        node,
        etcd,
        etcd_runs: node != NodeState::Absent,
        interface: Some("eth0".into()),
        ..HostFindings::default()
    }
}

/// Returns a survey in which no part of the plan is satisfied.
pub(crate) fn nothing_holds(plan: &Plan) -> Survey {
    let mut survey = Survey::default();
    for (stage, body) in plan.stages.iter().enumerate() {
        for (task, content) in body.tasks.iter().enumerate() {
            let Task::Host { steps, .. } = content else { continue };
            for (step, content) in steps.iter().enumerate() {
                let findings = vec![PartFinding::Differs(None); content.parts.len()];
                survey.steps.insert(StepPlace { stage, task, step }, findings);
            }
        }
    }
    survey
}

/// Renders the whole plan, as a dry run would if no part were satisfied.
pub(crate) fn render(plan: &Plan) -> String {
    let text = Preview::new(plan, &nothing_holds(plan)).text;
    let (headline, rest) = text.split_once('\n').unwrap();
    format!("{}\n{rest}", headline.split_once(';').unwrap().0)
}
