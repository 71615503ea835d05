//! Kubernetes itself: kubeadm's binaries and configuration, the first control plane, and joining it.

mod audit;
mod auto_renew;
mod binaries;
mod checks;
mod concern;
pub(crate) mod everywhere;
mod fields;
mod init;
mod join;
mod kubeadm;
mod kubeconfig;
mod moved;
pub mod running_settings;
mod static_pods;
pub(crate) mod upgrade;

use std::time::Duration;

use ipnet::IpNet;

use crate::cluster::{Cluster, Host};
use crate::host::Step;
use crate::host::part::Part;

pub use auto_renew::{RENEWAL, auto_renew, no_timer};
pub use binaries::{install, kubelet_version};
pub use checks::{SYSTEM, SystemVerdict, of_kernel};
pub use concern::{KUBERNETES, OLDEST};
pub use init::{etcd_client, initialise, token};
pub use join::{forget_half_joined, join};
pub use kubeadm::{KEPT, bind_port, dns_domain, node_ip, proxy_mode};
pub use kubeconfig::kubeconfig;
pub use moved::{former_address, moved};

/// Written on a host once kubeadm has succeeded there.
pub const JOINED: &str = "/var/lib/kk/kubernetes/joined";

/// The kubeconfig of the cluster's administrator, on a control plane.
pub const ADMIN_CONF: &str = "/etc/kubernetes/admin.conf";

/// kubectl as the cluster's administrator, on a control plane.
///
/// Its API cache is stored with kk's other state instead of in root's home directory.
pub const KUBECTL: &str =
    "kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /var/lib/kk/kubectl --request-timeout 20s";

/// Returns the URL of a control plane's own API server, bypassing the endpoint.
pub fn api_server_url(cluster: &Cluster, host: &Host) -> String {
    format!("https://{}:{}", host.internal_ipv4(), kubeadm::bind_port(cluster))
}

/// Returns the nth address of a Service range. As in kubeadm, the API has the first and DNS the tenth.
pub fn service_address(range: IpNet, number: u32) -> Option<String> {
    match range {
        IpNet::V4(range) => Some(std::net::Ipv4Addr::from(u32::from(range.network()).checked_add(number)?).to_string()),
        IpNet::V6(range) => {
            Some(std::net::Ipv6Addr::from(u128::from(range.network()).checked_add(number.into())?).to_string())
        }
    }
}

/// Waits until the API responds on a control plane.
pub fn answers() -> Step {
    let answers = Part::wait(
        "Wait until the API server answers",
        format!("{KUBECTL} get --raw /readyz >/dev/null 2>&1"),
        Duration::from_secs(300),
    );
    Step::new("kubernetes/api", "Wait for the API", vec![answers])
}

/// Cleans up after an interrupted kubeadm, so that it can run again. Keeps the keys and does not touch etcd.
const CLEAN: &str = "\
rm -f /var/lib/kk/kubernetes/joined /var/lib/kk/kubernetes/upgraded /var/lib/kk/kubernetes/uploaded
systemctl stop kubelet 2>/dev/null || :
for pod in $(crictl pods -q 2>/dev/null); do crictl stopp \"$pod\" >/dev/null 2>&1 || :; crictl rmp -f \"$pod\" >/dev/null 2>&1 || :; done
rm -rf --one-file-system /etc/kubernetes/manifests /etc/kubernetes/*.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/pki /var/lib/kubelet/instance-config.yaml
for file in apiserver apiserver-kubelet-client front-proxy-client; do rm -f /etc/kubernetes/pki/$file.crt /etc/kubernetes/pki/$file.key; done
";
