//! kubeadm's configuration (kubeadm.k8s.io/v1beta4), as plain documents.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::{audit, checks};
use crate::cluster::{Cluster, ContainerManager, Host, Kubernetes, ProxyMode, Role};
use crate::install::{Inputs, InstallError, config, etcd};
use crate::oci::reference;
use crate::version;

pub(super) const API: &str = "kubeadm.k8s.io/v1beta4";

/// InitConfiguration of the first control plane.
pub fn init(inputs: &Inputs, host: &Host) -> Value {
    json!({
        "apiVersion": API,
        "kind": "InitConfiguration",
        "localAPIEndpoint": { "advertiseAddress": host.internal_ipv4(), "bindPort": bind_port(inputs.cluster) },
        "nodeRegistration": node_registration(inputs, host),
    })
}

/// JoinConfiguration of any other host. Contains the token, so it is a secret.
pub fn join(inputs: &Inputs, host: &Host, first: &Host, token: &str) -> Value {
    let mut document = json!({
        "apiVersion": API,
        "kind": "JoinConfiguration",
        "nodeRegistration": node_registration(inputs, host),
        "discovery": {
            "bootstrapToken": {
                "apiServerEndpoint": format!("{}:{}", first.internal_ipv4(), bind_port(inputs.cluster)),
                "token": token,
                "caCertHashes": inputs.keys.discovery_hash().into_iter().collect::<Vec<_>>(),
            },
        },
    });
    if inputs.cluster.has_role(&host.name, Role::ControlPlane) {
        document["controlPlane"] = json!({
            "localAPIEndpoint": { "advertiseAddress": host.internal_ipv4(), "bindPort": bind_port(inputs.cluster) },
        });
    }
    document
}

/// Returns the API servers' own port. Only an external endpoint can use a different one.
pub fn bind_port(cluster: &Cluster) -> u16 {
    let endpoint = &cluster.spec.control_plane_endpoint;
    let elsewhere = !endpoint.address.is_empty() && !endpoint.internal_loadbalancer.is_virtual();
    if elsewhere || endpoint.external_dns { 6443 } else { endpoint.port }
}

fn node_registration(inputs: &Inputs, host: &Host) -> Value {
    let mut registration = json!({
        "name": host.name,
        "criSocket": inputs.cluster.spec.kubernetes.container_manager.socket(),
        "imagePullPolicy": "IfNotPresent",
        "ignorePreflightErrors": checks::ignored(inputs, host),
        "kubeletExtraArgs": kubelet_args(inputs.cluster, host),
    });
    if inputs.cluster.has_role(&host.name, Role::ControlPlane) && inputs.cluster.has_role(&host.name, Role::Worker) {
        registration["taints"] = json!([]);
    }
    registration
}

/// Returns the kubelet flags for this host, in kubeadm's format.
pub(super) fn kubelet_args(cluster: &Cluster, host: &Host) -> Value {
    config::extra_args(&cluster.spec.kubernetes.kubelet_args, &[("node-ip", node_ip(cluster, host))])
}

/// Returns the node's IP addresses, comma-separated in a dual-stack cluster.
pub fn node_ip(cluster: &Cluster, host: &Host) -> String {
    let ipv6 = host.internal_ipv6().filter(|_| cluster.spec.network.is_dual_stack());
    std::iter::once(host.internal_ipv4()).chain(ipv6).collect::<Vec<_>>().join(",")
}

/// Returns the prefix length of each node's pod range. The controller manager allows at most 16 bits between the cluster's pod range and a
/// node's.
fn node_masks(cluster: &Cluster) -> Vec<(&'static str, String)> {
    let mask = cluster.spec.kubernetes.node_cidr_mask_size.to_string();
    let ipv6 = cluster.spec.network.pods().1.and_then(|range| range.parse::<ipnet::Ipv6Net>().ok());
    match ipv6.map(|range| range.prefix_len()) {
        None => vec![("node-cidr-mask-size", mask)],
        Some(prefix) => {
            let ipv6 = cluster.spec.kubernetes.node_cidr_mask_size_ipv6.clamp(prefix, prefix.saturating_add(16));
            vec![("node-cidr-mask-size-ipv4", mask), ("node-cidr-mask-size-ipv6", ipv6.to_string())]
        }
    }
}

/// The domain of Services.
pub fn dns_domain(cluster: &Cluster) -> &str {
    let kubernetes = &cluster.spec.kubernetes;
    kubernetes.dns_domain.as_deref().unwrap_or("cluster.local")
}

/// With this flag, an API server closes open watches two seconds after the last other request. Without it, the server waits for them,
/// serves no requests, and is killed by the kubelet after 30 seconds (`RunWithContext` of k8s.io/apiserver).
const PROMPT_STOP: (&str, &str) = ("shutdown-send-retry-after", "true");

/// cri-dockerd gives the kubelet a URL without a scheme for `kubectl exec`. For WebSocket requests, the kubelet assumes HTTPS and fails
/// (Mirantis/cri-dockerd, issue 569). Since Kubernetes 1.36, this feature gate makes API servers use WebSockets to kubelets. From 1.38 it
/// cannot be disabled (KEP 4006), and an API server exits if it is.
const WEBSOCKETS: &str = "ExtendWebSocketsToKubelet";

fn api_server_gates(kubernetes: &Kubernetes) -> BTreeMap<String, bool> {
    let mut gates = kubernetes.feature_gates.clone();
    let version = kubernetes.version.as_str();
    let may_be_off = !version::is_before(version, "1.36") && version::is_before(version, "1.38");
    if kubernetes.container_manager == ContainerManager::Docker && may_be_off {
        gates.entry(WEBSOCKETS.to_owned()).or_insert(false);
    }
    gates
}

fn gates_flag(gates: &BTreeMap<String, bool>) -> Vec<(&'static str, String)> {
    let gates: Vec<String> = gates.iter().map(|(gate, enabled)| format!("{gate}={enabled}")).collect();
    if gates.is_empty() { Vec::new() } else { vec![("feature-gates", gates.join(","))] }
}

/// ClusterConfiguration.
pub fn cluster(inputs: &Inputs) -> Result<Value, InstallError> {
    let spec = &inputs.cluster.spec;
    let kubernetes = &spec.kubernetes;
    let endpoint = &spec.control_plane_endpoint;
    let gates = gates_flag(&kubernetes.feature_gates);
    let mut manager = gates.clone();
    manager.extend(node_masks(inputs.cluster));
    let coredns = inputs.image_of_release("registry.k8s.io/coredns/coredns")?;
    let coredns_tag = reference::split(coredns).1.unwrap_or_default();
    let prompt_stop = vec![(PROMPT_STOP.0, PROMPT_STOP.1.to_owned())];
    let api_server = [gates_flag(&api_server_gates(kubernetes)), prompt_stop, audit::args(inputs)?].concat();
    let mut configuration = json!({
        "apiVersion": API,
        "kind": "ClusterConfiguration",
        "clusterName": kubernetes.cluster_name,
        "kubernetesVersion": kubernetes.version,
        "controlPlaneEndpoint": format!("{}:{}", endpoint.domain, endpoint.port),
        "imageRepository": "registry.k8s.io",
        "certificatesDir": "/etc/kubernetes/pki",
        "encryptionAlgorithm": "ECDSA-P256",
        "networking": {
            "dnsDomain": dns_domain(inputs.cluster),
            "podSubnet": spec.network.kube_pods_cidr,
            "serviceSubnet": spec.network.kube_service_cidr,
        },
        "etcd": {
            "external": {
                "endpoints": etcd::endpoints(inputs.cluster),
                "caFile": "/etc/kubernetes/pki/etcd/ca.crt",
                "certFile": "/etc/kubernetes/pki/apiserver-etcd-client.crt",
                "keyFile": "/etc/kubernetes/pki/apiserver-etcd-client.key",
            },
        },
        "dns": { "imageRepository": "registry.k8s.io/coredns", "imageTag": coredns_tag },
        "apiServer": {
            "certSANs": names(inputs.cluster),
            "extraArgs": config::extra_args(&kubernetes.apiserver_args, &api_server),
        },
        "controllerManager": { "extraArgs": config::extra_args(&kubernetes.controller_manager_args, &manager) },
        "scheduler": { "extraArgs": config::extra_args(&kubernetes.scheduler_args, &gates) },
    });
    // For an external etcd without TLS, kubeadm accepts no certificates.
    if etcd::endpoints(inputs.cluster).iter().any(|endpoint| endpoint.starts_with("http://")) {
        configuration["etcd"]["external"] = json!({ "endpoints": etcd::endpoints(inputs.cluster) });
    }
    if let Some(volumes) = audit::volumes(inputs) {
        configuration["apiServer"]["extraVolumes"] = volumes;
    }
    Ok(configuration)
}

/// Returns all names and addresses by which clients may reach an API server.
pub(super) fn names(cluster: &Cluster) -> Vec<String> {
    let endpoint = &cluster.spec.control_plane_endpoint;
    let mut names = vec!["localhost".to_owned(), "127.0.0.1".to_owned(), endpoint.domain.clone()];
    names.extend((!endpoint.address.is_empty()).then(|| endpoint.address.clone()));
    for host in cluster.nodes() {
        names.extend([host.name.clone(), host.internal_ipv4().to_owned(), host.address.clone()]);
        names.extend(host.internal_ipv6().map(str::to_owned));
    }
    names.extend(cluster.spec.kubernetes.apiserver_cert_extra_sans.iter().cloned());
    let mut seen = std::collections::BTreeSet::new();
    names.retain(|name| !name.is_empty() && seen.insert(name.clone()));
    names
}

/// The resources that kubelets reserve for their host, by KubeletConfiguration key.
///
/// `systemReserved`: memory for kubelet, containerd, etcd and sshd, which pods cannot take. `evictionHard`: the kubelet's default
/// thresholds, which it drops as soon as one is set, plus one for PIDs, which has no default. All nodes share these settings, so the
/// amounts suit the smallest.
pub const KEPT: [(&str, &[(&str, &str)]); 2] = [
    ("systemReserved", &[("memory", "250Mi")]),
    (
        "evictionHard",
        &[
            ("memory.available", "100Mi"),
            ("nodefs.available", "10%"),
            ("nodefs.inodesFree", "5%"),
            ("imagefs.available", "15%"),
            ("imagefs.inodesFree", "5%"),
            ("pid.available", "10%"),
        ],
    ),
];

/// KubeletConfiguration, with the user's settings on top.
pub fn kubelet(inputs: &Inputs) -> Value {
    let kubernetes = &inputs.cluster.spec.kubernetes;
    let mut base = json!({
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "cgroupDriver": "systemd",
        "maxPods": kubernetes.max_pods,
        "podPidsLimit": kubernetes.pod_pids_limit,
        "rotateCertificates": true,
        "featureGates": kubernetes.feature_gates,
    });
    // The limits only make sense together, so a user who sets one replaces all of them.
    for (key, kept) in KEPT.iter().filter(|(key, _)| !kubernetes.kubelet_configuration.contains_key(*key)) {
        base[*key] = kept.iter().map(|(name, amount)| ((*name).to_owned(), Value::from(*amount))).collect();
    }
    over(base, &kubernetes.kubelet_configuration)
}

/// Returns the proxy mode; kube-proxy's own configuration takes precedence.
pub fn proxy_mode(cluster: &Cluster) -> &str {
    let kubernetes = &cluster.spec.kubernetes;
    let told = kubernetes.kube_proxy_configuration.get("mode").and_then(Value::as_str);
    told.unwrap_or(kubernetes.proxy_mode.name())
}

/// KubeProxyConfiguration, with the user's settings on top. `running` is the one that the cluster has now.
pub fn kube_proxy(cluster: &Cluster, running: Option<&Value>) -> Value {
    let spec = &cluster.spec;
    let mut base = json!({
        "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
        "kind": "KubeProxyConfiguration",
        "clusterCIDR": spec.network.kube_pods_cidr,
        "mode": spec.kubernetes.proxy_mode,
        "iptables": { "masqueradeAll": spec.kubernetes.masquerade_all },
    });
    // Without it every node answers ARP for the addresses of Services. Clusters that already run IPVS keep their setting.
    let ipvs = ProxyMode::Ipvs.name();
    let runs_without = running.is_some_and(|now| now["mode"] == ipvs && now["ipvs"]["strictARP"] != true);
    if proxy_mode(cluster) == ipvs && !runs_without {
        base["ipvs"] = json!({ "strictARP": true });
    }
    over(base, &spec.kubernetes.kube_proxy_configuration)
}

fn over(base: Value, settings: &Map<String, Value>) -> Value {
    let mut document = base.as_object().cloned().unwrap_or_default();
    config::merge(&mut document, settings);
    Value::Object(document)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::{cluster, with_inputs};

    #[test]
    fn ipvs_gets_strict_arp_unless_the_cluster_already_runs_without_it() {
        let mut cluster = cluster();
        let strict =
            |cluster: &Cluster, running: Option<&Value>| kube_proxy(cluster, running)["ipvs"]["strictARP"] == true;
        assert!(!strict(&cluster, None));
        cluster.spec.kubernetes.proxy_mode = ProxyMode::Ipvs;
        let created = kube_proxy(&cluster, None);
        assert!(strict(&cluster, None));
        assert_eq!(kube_proxy(&cluster, Some(&created)), created, "a new cluster has no drift");
        assert!(strict(&cluster, Some(&json!({ "mode": "iptables", "ipvs": { "strictARP": false } }))));
        assert!(!strict(&cluster, Some(&json!({ "mode": "ipvs", "ipvs": { "strictARP": false } }))));
        cluster.spec.kubernetes.kube_proxy_configuration.insert("ipvs".into(), json!({ "strictARP": false }));
        assert!(!strict(&cluster, Some(&created)));
    }

    #[test]
    fn api_servers_send_docker_no_websockets() {
        let mut kubernetes = Kubernetes { version: "v1.36.3".into(), ..Kubernetes::default() };
        assert_eq!(gates_flag(&api_server_gates(&kubernetes)), []);
        kubernetes.container_manager = ContainerManager::Docker;
        let off = [("feature-gates", "ExtendWebSocketsToKubelet=false".to_owned())];
        assert_eq!(gates_flag(&api_server_gates(&kubernetes)), off);
        // An API server refuses to start with an unknown feature gate, or one that cannot be disabled.
        for version in ["v1.35.4", "v1.38.0"] {
            kubernetes.version = version.into();
            assert_eq!(gates_flag(&api_server_gates(&kubernetes)), [], "{version}");
        }
    }

    #[test]
    fn limits_that_the_user_names_are_the_only_ones() {
        let mut cluster = cluster();
        let made = with_inputs(&cluster, kubelet);
        assert_eq!(made["systemReserved"], json!({ "memory": "250Mi" }));
        assert_eq!(made["evictionHard"]["nodefs.available"], "10%");
        let own = json!({ "evictionHard": { "memory.available": "1Gi" }, "systemReserved": {} });
        cluster.spec.kubernetes.kubelet_configuration = own.as_object().cloned().unwrap();
        let made = with_inputs(&cluster, kubelet);
        assert_eq!((&made["evictionHard"], &made["systemReserved"]), (&own["evictionHard"], &json!({})));
    }
}
