//! Cilium: its published chart, as the first addon of the cluster.

use secrecy::SecretString;
use serde_json::json;

use crate::cluster::Cluster;
use crate::install::concern::{Concern, ConcernHosts, Leftovers, NOTHING, Port};

pub const CILIUM: Concern = Concern {
    name: "network/cilium",
    scope: ConcernHosts::Nodes,
    // Cilium, "System Requirements: Firewall Rules".
    ports: |_, _| {
        vec![
            Port::new(4240, "health checks of Cilium", "cilium-agent"),
            Port::new(9879, "health of the Cilium agent", "cilium-agent"),
        ]
    },
    support: |_, _| vec![("logs/cilium.log", "tail -n 300 /var/log/pods/kube-system_cilium*/*/*.log".into())],
    leaves: Leftovers {
        paths: &["/run/cilium", "/sys/fs/bpf/cilium", "/sys/fs/bpf/tc/globals"],
        links: &["cilium_host", "cilium_vxlan"],
        chains: &["CILIUM_", "OLD_CILIUM_"],
        ..Leftovers::NOTHING
    },
    ..NOTHING
};

/// Returns the chart values derived from the cluster file.
pub fn values(cluster: &Cluster) -> SecretString {
    let (network, endpoint) = (&cluster.spec.network, &cluster.spec.control_plane_endpoint);
    let mut values = json!({
        // Each node gets its pod range from Kubernetes, as with every other plugin.
        "ipam": { "mode": "kubernetes" },
        "ipv6": { "enabled": network.is_dual_stack() },
        // In exclusive mode, Cilium disables the configuration of other plugins, including Multus.
        "cni": { "exclusive": network.multus_cni.enabled != Some(true) },
    });
    if cluster.spec.kubernetes.disable_kube_proxy {
        // Without kube-proxy, Cilium cannot reach the API through its Service.
        values["kubeProxyReplacement"] = true.into();
        values["k8sServiceHost"] = endpoint.domain.clone().into();
        values["k8sServicePort"] = endpoint.port.into();
    }
    SecretString::from(values.to_string())
}
