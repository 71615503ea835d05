//! Generates the cluster file of a running cluster from what its API reports about hosts, roles, network and etcd.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::{Map, Value, json};

use super::from_kubekey::{self, is_of_kubekey};
use crate::apiserver::objects::{ConfigMap, NamedObject, Node};
use crate::apiserver::{ApiAccess, ApiClient, ApiError};
use crate::error::{JobError, Kind};
use crate::{cluster, say};

/// The DaemonSet of each network plugin, and the plugin's name in a cluster file.
const PLUGINS: [(&str, &str); 5] = [
    ("calico-node", "calico"),
    ("kube-flannel-ds", "flannel"),
    ("cilium", "cilium"),
    ("kube-ovn-cni", "kubeovn"),
    ("hybridnet-daemon", "hybridnet"),
];

/// The labels of control planes; the second was used before Kubernetes 1.24.
const CONTROL_PLANE: [&str; 2] = ["node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"];

/// The data read from the API.
#[derive(Default)]
struct ClusterAnswers {
    nodes: Vec<Node>,
    /// The ConfigMaps in `kube-system`, by name.
    maps: BTreeMap<String, BTreeMap<String, String>>,
    daemon_sets: Vec<String>,
    /// The cluster was installed by KubeKey.
    of_kubekey: bool,
    /// The load balancer in front of the API servers.
    balancer: Option<&'static str>,
}

/// Generates a cluster file from the cluster of a kubeconfig, with explanations for all other fields.
pub async fn text(name: &str, kubeconfig: &Path) -> Result<String, JobError> {
    super::check_name(name)?;
    let access = ApiAccess::read(kubeconfig).map_err(|error| {
        JobError::new(Kind::File, format!("the kubeconfig {} cannot be used", kubeconfig.display())).because(error)
    })?;
    let found = ask(&access).await.map_err(|error| {
        JobError::new(Kind::Network, "the settings of the cluster cannot be read").because(error).hint(
            "the user of the kubeconfig must be allowed to list nodes, daemon sets, and the config maps, services and pods of \
             kube-system",
        )
    })?;
    Ok(cluster::explained(&head(), &describe(name, &found)))
}

/// Returns the file's header comment.
fn head() -> String {
    say!(
        "\
# Written from a running cluster. Check the logins of all hosts before you use it: the API does not know them.
# A line that begins with # and no space after it is a field with its default.
#
#   kk config view -f FILE     shows this file with every default filled in
#   kk adopt -f FILE -a BUNDLE     adopts the cluster
"
    )
}

async fn ask(access: &ApiAccess) -> Result<ClusterAnswers, ApiError> {
    let client = ApiClient::new(access)?;
    let mut found = ClusterAnswers::default();
    client.list("/api/v1/nodes", |node: Node| found.nodes.push(node)).await?;
    let maps = "/api/v1/namespaces/kube-system/configmaps";
    client.list(maps, |map: ConfigMap| drop(found.maps.insert(map.metadata.name, map.data))).await?;
    client.list("/apis/apps/v1/daemonsets", |one: NamedObject| found.daemon_sets.push(one.metadata.name)).await?;
    let services = "/api/v1/namespaces/kube-system/services";
    client.list(services, |one: NamedObject| found.of_kubekey |= is_of_kubekey(&one.metadata)).await?;
    let pods = "/api/v1/namespaces/kube-system/pods";
    client
        .list(pods, |one: NamedObject| {
            found.balancer = from_kubekey::balancer(&one.metadata).or(found.balancer);
        })
        .await?;
    Ok(found)
}

/// Builds the cluster file. No I/O.
fn describe(name: &str, found: &ClusterAnswers) -> Value {
    let document = |map: &str, key: &str| -> Value {
        let text = found.maps.get(map).and_then(|map| map.get(key));
        text.and_then(|text| serde_saphyr::from_str::<Map<String, Value>>(text).ok())
            .map(Value::Object)
            .unwrap_or_default()
    };
    let record = document("kubeadm-config", "ClusterConfiguration");
    let proxy = document("kube-proxy", "config.conf");
    let control_planes = names(found, is_control_plane);
    let workers = names(found, |node| {
        !is_control_plane(node) || !node.spec.taints.iter().any(|taint| taint.effect == "NoSchedule")
    });
    let mut kubernetes = json!({
        "clusterName": record["clusterName"].as_str().unwrap_or("kubernetes"),
        "dnsDomain": record["networking"]["dnsDomain"].as_str().unwrap_or("cluster.local"),
        // After adoption kk renews the certificates, regardless of what renewed them before.
        "autoRenewCerts": true,
    });
    // During an upgrade, the control planes have the newer version.
    let version =
        found.nodes.iter().filter(|node| is_control_plane(node)).map(|node| &node.status.node_info.kubelet_version);
    kubernetes["version"] = version.max().cloned().into();
    if let Some(mode) = proxy["mode"].as_str().filter(|mode| !mode.is_empty()) {
        kubernetes["proxyMode"] = mode.into();
    }
    if found.nodes.iter().any(|node| node.status.node_info.container_runtime_version.starts_with("docker://")) {
        kubernetes["containerManager"] = "docker".into();
    }
    let plugin = PLUGINS.iter().find(|(pods, _)| found.daemon_sets.iter().any(|set| set == pods));
    let pods = record["networking"]["podSubnet"].as_str().or_else(|| proxy["clusterCIDR"].as_str());
    let mut file = json!({
        "apiVersion": "kubekey.kubesphere.io/v1alpha2",
        "kind": "Cluster",
        "metadata": { "name": name },
        "spec": {
            "hosts": found.nodes.iter().map(host).collect::<Vec<_>>(),
            "roleGroups": { "etcd": control_planes, "control-plane": control_planes, "worker": workers, "registry": [] },
            "controlPlaneEndpoint": endpoint(&record, found),
            "kubernetes": kubernetes,
            "etcd": etcd(&record),
            "network": {
                "plugin": plugin.map_or("none", |(_, plugin)| plugin),
                "kubePodsCIDR": pods.unwrap_or("10.244.0.0/16"),
                "kubeServiceCIDR": record["networking"]["serviceSubnet"].as_str().unwrap_or("10.96.0.0/12"),
            },
        },
    });
    let coredns = found.maps.get("coredns").filter(|_| found.of_kubekey);
    if let Some(dns) = coredns.and_then(|map| from_kubekey::dns(map, found.maps.get("nodelocaldns"))) {
        file["spec"]["dns"] = dns;
    }
    file
}

fn is_control_plane(node: &Node) -> bool {
    CONTROL_PLANE.iter().any(|label| node.metadata.labels.contains_key(*label))
}

fn names(found: &ClusterAnswers, which: impl Fn(&Node) -> bool) -> Vec<&str> {
    found.nodes.iter().filter(|node| which(node)).map(|node| node.metadata.name.as_str()).collect()
}

fn host(node: &Node) -> Value {
    let address = address(node);
    json!({ "name": node.metadata.name, "address": address, "internalAddress": address, "user": "root", "privateKeyPath": "~/.ssh/id_rsa" })
}

fn address(node: &Node) -> &str {
    let internal = node.status.addresses.iter().find(|address| address.kind == "InternalIP");
    internal.map_or("", |address| &address.address)
}

/// Returns the endpoint used in the cluster's kubeconfigs. Its name already resolves on the hosts, by DNS or otherwise, and that is left
/// unchanged.
fn endpoint(record: &Value, found: &ClusterAnswers) -> Value {
    let first = found.nodes.iter().find(|node| is_control_plane(node)).map_or("", address);
    let endpoint = record["controlPlaneEndpoint"].as_str().filter(|endpoint| !endpoint.is_empty()).unwrap_or(first);
    let (name, port) = endpoint.rsplit_once(':').unwrap_or((endpoint, "6443"));
    let port = port.parse::<u16>().unwrap_or(6443);
    if found.of_kubekey {
        let own: Vec<&str> = found.nodes.iter().filter(|node| is_control_plane(node)).map(address).collect();
        return from_kubekey::endpoint(record, (name, port), found.balancer, &own);
    }
    json!({ "domain": name, "port": port, "externalDNS": true, "address": "" })
}

/// kubeadm runs etcd as a pod on each control plane. KubeKey runs it as a service, which kubeadm treats as external.
fn etcd(record: &Value) -> Value {
    let data = record["etcd"]["local"]["dataDir"].as_str().unwrap_or("/var/lib/etcd");
    let kind = if record["etcd"]["external"].is_object() { "kubekey" } else { "kubeadm" };
    json!({ "type": kind, "dataDir": data })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::ClusterFile;

    const NODES: &str = r#"[
        {"metadata": {"name": "a", "labels": {"node-role.kubernetes.io/control-plane": ""}},
         "spec": {"taints": [{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}]},
         "status": {"nodeInfo": {"kubeletVersion": "v1.35.4"}, "addresses": [{"type": "Hostname", "address": "a"}, {"type": "InternalIP", "address": "192.0.2.11"}]}},
        {"metadata": {"name": "b"}, "status": {"nodeInfo": {"kubeletVersion": "v1.35.4"}, "addresses": [{"type": "InternalIP", "address": "192.0.2.12"}]}}
    ]"#;

    fn found(record: &str) -> ClusterAnswers {
        let data = BTreeMap::from([("ClusterConfiguration".to_owned(), record.to_owned())]);
        ClusterAnswers {
            nodes: serde_json::from_str(NODES).unwrap(),
            maps: BTreeMap::from([("kubeadm-config".to_owned(), data)]),
            daemon_sets: vec!["kube-proxy".into(), "kube-flannel-ds".into()],
            ..ClusterAnswers::default()
        }
    }

    #[test]
    fn a_cluster_of_kubeadms_is_described() {
        let record = "clusterName: site\ncontrolPlaneEndpoint: api.site.example:6443\nnetworking: {dnsDomain: cluster.local, \
                      podSubnet: 10.244.0.0/16, serviceSubnet: 10.96.0.0/12}\netcd: {local: {dataDir: /var/lib/etcd}}\n";
        let file = describe("site", &found(record));
        let spec = &file["spec"];
        assert_eq!(spec["roleGroups"], json!({"etcd": ["a"], "control-plane": ["a"], "worker": ["b"], "registry": []}));
        let endpoint = json!({"domain": "api.site.example", "port": 6443, "externalDNS": true, "address": ""});
        assert_eq!(spec["controlPlaneEndpoint"], endpoint);
        assert_eq!((&spec["etcd"]["type"], &spec["network"]["plugin"]), (&json!("kubeadm"), &json!("flannel")));
        assert_eq!(
            (&spec["hosts"][1]["address"], &spec["kubernetes"]["version"]),
            (&json!("192.0.2.12"), &json!("v1.35.4"))
        );
        serde_json::from_value::<ClusterFile>(file).unwrap();
    }

    #[test]
    fn nodes_keep_their_docker() {
        let mut found = found("");
        assert_eq!(describe("site", &found)["spec"]["kubernetes"].get("containerManager"), None);
        found.nodes[1].status.node_info.container_runtime_version = "docker://24.0.9".into();
        assert_eq!(describe("site", &found)["spec"]["kubernetes"]["containerManager"], "docker");
    }

    #[test]
    fn an_endpoint_may_be_an_address() {
        let endpoint = |record: &str| describe("site", &found(record))["spec"]["controlPlaneEndpoint"].clone();
        let address = json!({"domain": "192.0.2.11", "port": 6443, "externalDNS": true, "address": ""});
        assert_eq!(endpoint("clusterName: site\n"), address);
        assert_eq!(endpoint("controlPlaneEndpoint: 192.0.2.100:8443\n")["port"], 8443);
    }
}
