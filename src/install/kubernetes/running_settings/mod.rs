//! Reconciles the settings of a running cluster with the cluster file.
//!
//! The objects in which kubeadm stores them are read before planning ([`LiveCluster`]). The differences are computed without I/O: documents
//! are edited here and written back against the version that was read, so concurrent changes are not overwritten. Services get new settings
//! one host at a time; if one becomes unhealthy, it is rolled back and the run ends. The cluster's stored configuration is updated last,
//! because hosts that join later are configured from it.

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

/// The desired documents of a running cluster.
#[derive(Clone, Debug)]
pub struct WantedSettings {
    /// kubeadm's ClusterConfiguration.
    pub cluster: Value,
    pub kubelet: Value,
    pub kube_proxy: Value,
}

/// Returns the documents that the cluster file specifies. Versions change only in upgrades.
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
    // Left over from an adopted cluster; kubeadm accepts only one of `local` and `external`.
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

/// Returns the cluster's ClusterConfiguration with only the etcd members and host names updated.
pub fn with_hosts(cluster: &Cluster, live: &LiveCluster) -> Value {
    let hosts = json!({
        "etcd": { "external": { "endpoints": etcd::endpoints(cluster) } },
        "apiServer": { "certSANs": kubeadm::names(cluster) },
    });
    document::with(&live.record(), &hosts)
}

/// Updates kubeadm's stored configuration, which is used for hosts that join later; `None` if it is up to date.
pub fn records(live: &LiveCluster, cluster: &Value, kubelet: Option<&Value>) -> Result<Option<Step>, InstallError> {
    let mut parts: Vec<Part> = live::CLUSTER.write(live, cluster)?.into_iter().collect();
    if let Some(kubelet) = kubelet {
        parts.extend(live::KUBELET.write(live, kubelet)?);
    }
    let title = "Save kubeadm's configuration of the cluster";
    Ok((!parts.is_empty()).then(|| Step::new("kubernetes/cluster-configuration", title, parts)))
}

/// Exposes CoreDNS at the address that kubelets give to pods. KubeKey used another address and removed kubeadm's Service. Running pods keep
/// the old address. `None` if the kubelets already use the standard one.
pub fn dns_service(cluster: &Cluster, live: &LiveCluster) -> Option<Step> {
    let address = dns_address(&cluster.spec.network.kube_service_cidr)?;
    if live.read(live::KUBELET)?["clusterDNS"] == json!([address]) {
        return None;
    }
    let port = |name: &str, port: u16, protocol: &str| json!({ "name": name, "port": port, "protocol": protocol });
    // The same Service as kubeadm's (app/phases/addons/dns).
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
        // The address on KubeKey nodes with a node-local DNS cache.
        let step = step("169.254.25.10").unwrap();
        let [Part::Command(command)] = step.parts.as_slice() else { panic!("one command") };
        assert!(command.input.as_ref().unwrap().expose().contains(&format!("\"clusterIP\":\"{usual}\"")));
    }
}
