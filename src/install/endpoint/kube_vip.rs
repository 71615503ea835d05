//! kube-vip: a virtual IP in front of the API servers, announced by ARP from the control plane that has the lease.
//!
//! It starts only once its host is a control plane, and uses the local API server. So it does not need kubeadm's bootstrap credentials
//! (`super-admin.conf`, Kubernetes 1.29 and later).

use serde_json::{Value, json};

use super::static_pod::StaticPod;
use super::virtual_address::runs_on;
use crate::cluster::{Host, KubevipMode};
use crate::host::Step;
use crate::install::concern::{Concern, ConcernHosts, NOTHING};
use crate::install::kubernetes::bind_port;
use crate::install::needed::Needed;
use crate::install::templates::embedded;
use crate::install::{Inputs, InstallError};

pub(super) const POD: StaticPod =
    StaticPod { name: "kube-vip", image: "ghcr.io/kube-vip/kube-vip", folder: "/etc/kubekey/kube-vip" };

pub const KUBE_VIP: Concern = Concern {
    name: "endpoint/kube-vip",
    scope: ConcernHosts::Nodes,
    refuses: |cluster, found| {
        found.when(
            cluster.spec.control_plane_endpoint.kubevip.mode == KubevipMode::Bgp,
            "spec.controlPlaneEndpoint.kubevip.mode",
            "the file has no field for the BGP routers. Use ARP, or a load balancer of the site.",
        );
    },
    images: |cluster, host| {
        let image = runs_on(cluster, host).then(|| Needed::any(POD.image, "internalLoadbalancer: kube-vip"));
        image.into_iter().collect()
    },
    install,
    templates: embedded!["kube-vip.yaml"],
    ..NOTHING
};

fn install(inputs: &Inputs, host: &Host) -> Result<Option<Step>, InstallError> {
    if !runs_on(inputs.cluster, host) {
        return Ok(None);
    }
    let values = json!({
        "address": inputs.cluster.spec.control_plane_endpoint.address,
        "port": bind_port(inputs.cluster).to_string(),
        "interface": inputs.interface(host)?,
    });
    let Value::Object(values) = values else { return Ok(None) };
    Ok(Some(Step::new("endpoint/kube-vip", "Install kube-vip", POD.runs(inputs, Vec::new(), values)?)))
}
