//! The settings of a running cluster, brought to what the cluster file says.
//!
//! The objects in which kubeadm keeps them are read before a plan is made ([`LiveCluster`]). What differs is made pure: documents are
//! edited here, and written back as they were read, so that nobody's change is overwritten. Programs get new settings one host
//! after the other; where one does not run well with them, it gets the former ones back, and the run ends. The cluster's own
//! records follow last, as hosts that join later are configured from them.

mod control_plane;
mod document;
mod kube_proxy;
mod kubelet;
mod live;
mod node;
mod objects;

use serde_json::{Value, json};

use super::{KUBECTL, kubeadm, service_address};
use crate::cluster::Cluster;
use crate::host::Step;
use crate::host::part::{Content, Part};
use crate::install::{Inputs, InstallError, etcd, shell};

pub use control_plane::{names, run as control_plane};
pub use kube_proxy::{run as kube_proxy, without_ipvs};
pub use kubelet::{RESOLVED, run as kubelet};
pub use live::{LiveCluster, LiveConfigMap, LiveNode, OnHost, parse, script};
pub use node::mark;

/// What a running cluster's documents are to say.
#[derive(Clone, Debug)]
pub struct WantedSettings {
    /// kubeadm's ClusterConfiguration.
    pub cluster: Value,
    pub kubelet: Value,
    pub kube_proxy: Value,
}

/// The documents as the cluster file wants them. Releases are left to upgrades.
pub fn wanted(inputs: &Inputs, live: &LiveCluster) -> Result<WantedSettings, InstallError> {
    let mut cluster = kubeadm::cluster(inputs)?;
    if let Some(cluster) = cluster.as_object_mut() {
        cluster.retain(|key, _| key != "kubernetesVersion" && key != "dns");
    }
    let default = |kind: &str| live.defaults.get(kind).cloned().unwrap_or_default();
    let dns = json!({
        "clusterDNS": dns_address(&inputs.cluster.spec.network.kube_service_cidr).into_iter().collect::<Vec<_>>(),
        "clusterDomain": kubeadm::dns_domain(inputs.cluster),
    });
    let kubelet = document::with(&default("KubeletConfiguration"), &dns);
    let mut cluster = document::with(&live.record(), &cluster);
    // Of a cluster that was taken over; kubeadm takes one of both.
    if let Some(etcd) = cluster.get_mut("etcd").and_then(Value::as_object_mut) {
        etcd.remove("local");
    }
    let kube_proxy = kubeadm::kube_proxy(inputs.cluster, live.read(live::KUBE_PROXY).as_ref());
    Ok(WantedSettings {
        cluster,
        kubelet: document::with(&kubelet, &kubeadm::kubelet(inputs)),
        kube_proxy: document::with(&default("KubeProxyConfiguration"), &kube_proxy),
    })
}

/// The cluster's ClusterConfiguration with the members of etcd and the names of hosts that there are, and all else as it is.
pub fn with_hosts(cluster: &Cluster, live: &LiveCluster) -> Value {
    let hosts = json!({
        "etcd": { "external": { "endpoints": etcd::endpoints(cluster) } },
        "apiServer": { "certSANs": kubeadm::names(cluster) },
    });
    document::with(&live.record(), &hosts)
}

/// kubeadm's records say so too, from which hosts that join later are configured; nothing where they do.
pub fn records(live: &LiveCluster, cluster: &Value, kubelet: Option<&Value>) -> Result<Option<Step>, InstallError> {
    let mut parts: Vec<Part> = live::CLUSTER.write(live, cluster)?.into_iter().collect();
    if let Some(kubelet) = kubelet {
        parts.extend(live::KUBELET.write(live, kubelet)?);
    }
    let title = "Save kubeadm's configuration of the cluster";
    Ok((!parts.is_empty()).then(|| Step::new("kubernetes/cluster-configuration", title, parts)))
}

/// CoreDNS answers at the address that kubelets give to pods. KubeKey has given it another one, and has removed the Service that kubeadm makes.
/// Pods that run go on with the former address. `None` where kubelets name the usual one already.
pub fn dns_service(cluster: &Cluster, live: &LiveCluster) -> Option<Step> {
    let address = dns_address(&cluster.spec.network.kube_service_cidr)?;
    if live.read(live::KUBELET)?["clusterDNS"] == json!([address]) {
        return None;
    }
    let port = |name: &str, port: u16, protocol: &str| json!({ "name": name, "port": port, "protocol": protocol });
    // As kubeadm has it (app/phases/addons/dns).
    let service = json!({
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {
            "name": "kube-dns",
            "namespace": "kube-system",
            "labels": {
                "k8s-app": "kube-dns", "kubernetes.io/cluster-service": "true", "kubernetes.io/name": "CoreDNS",
            },
            "annotations": { "prometheus.io/port": "9153", "prometheus.io/scrape": "true" },
        },
        "spec": {
            "clusterIP": address,
            "selector": { "k8s-app": "kube-dns" },
            "ports": [port("dns", 53, "UDP"), port("dns-tcp", 53, "TCP"), port("metrics", 9153, "TCP")],
        },
    });
    let values = shell::values(&[("address", &address), ("kubectl", KUBECTL)]);
    let script = |call: &str| format!("{values}{}\n{call}", include_str!("dns_service.sh"));
    let part = Part::command("Create the Service kube-dns", script("kk_serves"), script("kk_serve"))
        .reading(Content::Plain(service.to_string()));
    Some(Step::new("kubernetes/dns-service", "Give CoreDNS the address that kubelets name", vec![part]))
}

/// The address of DNS in the cluster.
fn dns_address(range: &str) -> Option<String> {
    service_address(range.split(',').next()?.trim().parse().ok()?, 10)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn coredns_gets_the_address_that_kubelets_are_to_name() {
        let cluster = crate::plan::tests::cluster();
        let usual = dns_address(&cluster.spec.network.kube_service_cidr).unwrap();
        let step = |address: &str| {
            let data = BTreeMap::from([("kubelet".to_owned(), format!("clusterDNS: [{address}]\n"))]);
            let map = LiveConfigMap { data, ..LiveConfigMap::default() };
            let maps = BTreeMap::from([("kubelet-config".to_owned(), map)]);
            dns_service(&cluster, &LiveCluster { maps, ..LiveCluster::default() })
        };
        assert!(step(&usual).is_none());
        // As KubeKey's nodes have it, with a cache of their own.
        let step = step("169.254.25.10").unwrap();
        let [Part::Command(command)] = step.parts.as_slice() else { panic!("one command") };
        assert!(command.input.as_ref().unwrap().expose().contains(&format!("\"clusterIP\":\"{usual}\"")));
    }
}
