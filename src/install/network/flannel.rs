//! flannel: an overlay network, or routes between hosts of one network.

use serde_json::json;

use super::applied;
use crate::cluster::{Cluster, FlannelBackend, ProxyMode};
use crate::host::Step;
use crate::install::concern::{Concern, ConcernHosts, KernelFeature, Leftovers, NOTHING, Port};
use crate::install::fields::{AGAIN, ClusterField, MadeWith, fixed, followed};
use crate::install::kubernetes::{everywhere, proxy_mode};
use crate::install::needed::Needed;
use crate::install::templates::embedded;
use crate::install::unsupported::Refusals;
use crate::install::{Inputs, InstallError};

const IMAGE: &str = "ghcr.io/flannel-io/flannel";
const PLUGIN_IMAGE: &str = "ghcr.io/flannel-io/flannel-cni-plugin";

/// The loopback port on which flannel reports to the kubelet that it has reached the API. flannel has no default for it; this port is next
/// to those of Kubernetes components (10248 to 10259) and unused by them.
const HEALTH_PORT: u16 = 10261;

pub const FLANNEL: Concern = Concern {
    name: "network/flannel",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: FIELDS,
    images: |_, _| [IMAGE, PLUGIN_IMAGE].map(|image| Needed::any(image, "network.plugin: flannel")).into(),
    ports: |_, _| vec![Port::new(HEALTH_PORT, "flannel's health", "flanneld")],
    kernel: |cluster| {
        let vxlan = KernelFeature {
            name: "vxlan",
            module: "vxlan",
            because: "flannel's backend is vxlan",
            instead: Some("set network.flannel.backendMode to host-gw if all hosts are on one network"),
        };
        let wanted = cluster.spec.network.flannel.backend_mode == FlannelBackend::Vxlan;
        wanted.then_some(vxlan).into_iter().collect()
    },
    install: |inputs, _| apply(inputs).map(Some),
    ready: |cluster| vec![everywhere::daemon_runs("flannel", cluster, "kube-flannel", "kube-flannel-ds", "")],
    support: |_, _| vec![("logs/flannel.log", "tail -n 300 /var/log/pods/kube-flannel_*/*/*.log".into())],
    leaves: Leftovers {
        paths: &["/run/flannel"],
        links: &["flannel.1", "flannel-v6.1"],
        chains: &["FLANNEL-"],
        // flannel, pkg/trafficmngr/nftables
        tables: &["ip flannel-ipv4", "ip6 flannel-ipv6"],
        // Routes created by host-gw do not identify their creator (linux/rtnetlink.h, RTPROT_BOOT).
        routes: &["boot"],
        ..Leftovers::NOTHING
    },
    templates: embedded!["flannel.yaml"],
    ..NOTHING
};

const FIELDS: &[ClusterField] = &[
    fixed(
        "spec.network.flannel.backendMode",
        ("pods on nodes with different backends could not reach each other", AGAIN),
        MadeWith::Cluster(|live| Some(live.flannel.as_ref()?["Backend"]["Type"].as_str()?.to_owned())),
        |cluster, _| cluster.spec.network.flannel.backend_mode.to_string(),
    ),
    followed("spec.network.flannel.directRouting", "flannel pods are replaced one by one"),
];

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    found.when(
        matches!(cluster.spec.network.flannel.backend_mode, FlannelBackend::Ipsec | FlannelBackend::Extension),
        "spec.network.flannel.backendMode",
        "kk does not configure this backend of flannel yet; vxlan and host-gw are usual.",
    );
}

/// Applies flannel from a control plane.
fn apply(inputs: &Inputs) -> Result<Step, InstallError> {
    let network = &inputs.cluster.spec.network;
    let mut backend = json!({ "Type": network.flannel.backend_mode });
    if network.flannel.direct_routing {
        backend["DirectRouting"] = true.into();
    }
    let manifest = inputs.templates.render(
        "flannel.yaml",
        json!({
            "pods": network.pods().0, "pods_v6": network.pods().1,
            "nftables": proxy_mode(inputs.cluster) == ProxyMode::Nftables.name(),
            "backend": backend,
            "health_port": HEALTH_PORT,
            "image": inputs.image_in(IMAGE)?,
            "plugin_image": inputs.image_in(PLUGIN_IMAGE)?,
        }),
    )?;
    let part = applied("Apply flannel", &manifest, "-n kube-flannel daemonset/kube-flannel-ds");
    Ok(Step::new("network/flannel", "Apply the network plugin flannel", vec![part]))
}
