//! Simulates the live settings of a running cluster from a cluster file.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{nothing, with_live};
use crate::cluster::{Cluster, Implied, RegistryKind, Role};
use crate::host::facts::KubeletSettings;
use crate::install::concerns;
use crate::install::kubernetes::running_settings::{LiveCluster, OnHost, wanted};

/// The defaults that kubeadm v1.35.4 writes.
const DEFAULTS: &str = include_str!("../../../tests/fixtures/kubeadm-defaults-v1.35.4.yaml");

/// Returns the live settings of a cluster created from this file, for the hosts that are nodes.
pub fn made_from(cluster: &Cluster, is_node: impl Fn(&str) -> bool) -> LiveCluster {
    let defaults: Vec<Value> = serde_saphyr::from_multiple(DEFAULTS).unwrap();
    let kind = |document: Value| (document["kind"].as_str().unwrap().to_owned(), document);
    let blank = LiveCluster { defaults: defaults.into_iter().map(kind).collect(), ..LiveCluster::default() };
    let mut documents = with_live(cluster, nothing, None, |inputs| wanted(inputs, &blank).unwrap());
    documents.cluster["kubernetesVersion"] = cluster.spec.kubernetes.version.clone().into();
    let text = |document: &Value| serde_saphyr::to_string(document).unwrap();
    let kubelet = text(&documents.kubelet);
    let maps = [
        ("kubeadm-config", "ClusterConfiguration", text(&documents.cluster)),
        ("kubelet-config", "kubelet", kubelet.clone()),
        ("kube-proxy", "config.conf", text(&documents.kube_proxy)),
    ];
    let maps = maps.map(|(name, key, text)| {
        let map = crate::install::kubernetes::running_settings::LiveConfigMap {
            version: "7".into(),
            data: BTreeMap::from([(key.to_owned(), text)]),
            ..Default::default()
        };
        (name.to_owned(), map)
    });
    let flannel = json!({ "Backend": { "Type": cluster.spec.network.flannel.backend_mode } });
    let releases = Implied::of(&cluster.spec).into_iter().map(|one| one.name().to_owned()).collect();
    let mut live = LiveCluster { maps: maps.into(), flannel: Some(flannel), releases, ..blank };
    for host in cluster.spec.hosts.iter().filter(|host| is_node(&host.name)) {
        let node = cluster.nodes().iter().any(|node| node.name == host.name);
        let flags = format!("KUBELET_KUBEADM_ARGS=\"--node-ip={}\"\n", host.internal_ipv4());
        let kubelet = KubeletSettings { config: kubelet.clone(), flags, ..KubeletSettings::default() };
        let data = concerns::on(cluster, host).filter_map(|concern| concern.data);
        let mut made_with: BTreeMap<String, String> =
            data.map(|data| (data.field.to_owned(), (data.path)(cluster).to_owned())).collect();
        if node {
            let runtime = cluster.spec.kubernetes.container_manager.name();
            made_with.insert("spec.kubernetes.containerManager".into(), runtime.into());
        }
        if cluster.has_role(&host.name, Role::Etcd) {
            made_with.insert("spec.etcd.port".into(), cluster.spec.etcd.port.to_string());
            made_with.insert("spec.etcd.peerPort".into(), cluster.spec.etcd.peer_port.to_string());
        }
        if cluster.has_role(&host.name, Role::Registry) {
            let kind = if cluster.spec.registry.kind == RegistryKind::Harbor { "harbor" } else { "registry" };
            made_with.insert("spec.registry.type".into(), kind.into());
        }
        let on_host = OnHost {
            kubelet: if node { kubelet } else { KubeletSettings::default() },
            node: node.then(|| host.name.clone()),
            resolved: false,
            network: node,
            made_with,
        };
        live.hosts.insert(host.name.clone(), on_host);
        if node {
            live.nodes.insert(host.name.clone(), marked(cluster, host));
        }
    }
    live
}

/// A node with the labels and taints that kk has given to it.
fn marked(cluster: &Cluster, host: &crate::cluster::Host) -> crate::install::kubernetes::running_settings::LiveNode {
    let mut labels = host.labels.clone();
    let mut marks: Vec<String> = labels.keys().map(|key| format!("label:{key}")).collect();
    let mut taints = Vec::new();
    if cluster.has_role(&host.name, Role::Worker) {
        labels.insert("node-role.kubernetes.io/worker".into(), String::new());
        marks.push("label:node-role.kubernetes.io/worker".into());
    } else {
        taints.push(json!({ "key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule" }));
        marks.push("taint:node-role.kubernetes.io/control-plane:NoSchedule".into());
    }
    // A label that kk did not set.
    labels.insert("kubernetes.io/hostname".into(), host.name.clone());
    crate::install::kubernetes::running_settings::LiveNode { labels, taints, marks: marks.join(",") }
}
