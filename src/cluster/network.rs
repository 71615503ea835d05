//! The network plugin and the address ranges.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Calico, FlannelBackend, Hybridnet, Kubeovn, NetworkPlugin, Switch};

/// The network plugin and the address ranges.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Network {
    /// `calico`, `flannel`, `cilium`, `kubeovn`, `hybridnet` or `none`. kk installs Calico, flannel, Cilium, or none.
    pub plugin: NetworkPlugin,
    /// Range of the addresses of pods.
    #[serde(rename = "kubePodsCIDR")]
    pub kube_pods_cidr: String,
    /// Range of the addresses of services.
    #[serde(rename = "kubeServiceCIDR")]
    pub kube_service_cidr: String,
    /// Several networks for a pod, with Multus.
    #[serde(rename = "multusCNI")]
    pub multus_cni: Switch,
    pub flannel: Flannel,
    pub calico: Calico,
    pub kubeovn: Kubeovn,
    pub hybridnet: Hybridnet,
}

impl NetworkPlugin {
    /// Whether an addon provides the network, so that nodes become Ready only after it is installed.
    pub const fn is_addon(self) -> bool {
        matches!(self, Self::None | Self::Cilium)
    }
}

impl Network {
    /// Returns the IPv4 pod CIDR and, for a dual-stack cluster, the IPv6 one.
    pub fn pods(&self) -> (&str, Option<&str>) {
        match self.kube_pods_cidr.split_once(',') {
            Some((first, second)) => (first.trim(), Some(second.trim())),
            None => (self.kube_pods_cidr.trim(), None),
        }
    }

    /// Whether pods and services have addresses of both families.
    pub fn is_dual_stack(&self) -> bool {
        self.pods().1.is_some()
    }
}

impl Default for Network {
    fn default() -> Self {
        Self {
            plugin: NetworkPlugin::Calico,
            kube_pods_cidr: "10.233.64.0/18".into(),
            kube_service_cidr: "10.233.0.0/18".into(),
            multus_cni: Switch::default(),
            flannel: Flannel::default(),
            calico: Calico::default(),
            kubeovn: Kubeovn::default(),
            hybridnet: Hybridnet::default(),
        }
    }
}

/// Settings of flannel.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Flannel {
    /// `vxlan`, `host-gw` or another backend of flannel.
    pub backend_mode: FlannelBackend,
    /// Send packets directly to nodes on the same network.
    pub direct_routing: bool,
}
