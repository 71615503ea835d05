//! kube-proxy on the nodes of a running cluster.

use std::time::Duration;

use serde_json::{Value, json};

use super::document;
use super::live::{KUBE_PROXY, LiveCluster};
use crate::cluster::{Host, ProxyMode};
use crate::digest::Digest;
use crate::host::part::{Content, Part};
use crate::host::{Step, quote};
use crate::install::kubernetes::{KUBECTL, kubeadm};
use crate::install::{Inputs, InstallError};

/// How long the rollout may go without progress.
const PATIENCE: Duration = Duration::from_secs(120);
/// The timeout for the whole rollout in a large cluster.
const SLOWEST: Duration = Duration::from_secs(3600);

/// Rolls out kube-proxy with these settings; `None` if it is up to date or not installed. kube-proxy removes the rules of its previous mode
/// itself, except when switching from IPVS to iptables: see [`without_ipvs`].
pub fn run(live: &LiveCluster, wanted: &Value) -> Result<Option<Step>, InstallError> {
    let (Some(map), Some(now)) = (live.maps.get(KUBE_PROXY.map), live.read(KUBE_PROXY)) else { return Ok(None) };
    let same = document::same(&now, wanted);
    let text = match (same, map.data.get(KUBE_PROXY.key)) {
        (true, Some(text)) => text.clone(),
        _ => document::text(wanted)?,
    };
    let digest = Digest::of(text.as_bytes()).hex();
    // A kube-proxy whose settings were never changed has no marks.
    if same && (live.proxy_marks.is_empty() || live.proxy_marks == format!("{digest} {digest}")) {
        return Ok(None);
    }
    let former = json!({ "data": { KUBE_PROXY.key: map.data.get(KUBE_PROXY.key) } });
    let input = format!("{}\n{former}", KUBE_PROXY.object(map, &text));
    let input = match document::content(String::new(), &[&now, wanted]) {
        Content::Secret(_) => Content::Secret(input.into()),
        Content::Plain(_) => Content::Plain(input),
    };
    let script = |call: &str| {
        let (kubectl, patience) = (quote(KUBECTL), PATIENCE.as_secs());
        format!(
            "kk_kubectl={kubectl} kk_digest={digest} kk_patience={patience}\n{}\n{call}",
            include_str!("kube_proxy.sh")
        )
    };
    let part = Part::command("Apply the cluster's settings to kube-proxy", script("kk_check"), script("kk_apply"))
        .reading(input)
        .showing(document::change(&now, wanted)?)
        .within(SLOWEST);
    Ok(Some(Step::new("kubernetes/kube-proxy", "Update the settings of kube-proxy", vec![part])))
}

/// Removes the interface that kube-proxy leaves behind when it switches from IPVS to iptables. While it has the Service addresses, the host
/// treats their packets as local. `None` if it is absent or in use.
pub fn without_ipvs(inputs: &Inputs, host: &Host) -> Option<Step> {
    let found = inputs.live?.hosts.get(&host.name)?;
    if !found.kubelet.ipvs || kubeadm::proxy_mode(inputs.cluster) == ProxyMode::Ipvs.name() {
        return None;
    }
    let part = Part::command(
        "Remove the addresses of IPVS",
        "[ ! -e /sys/class/net/kube-ipvs0 ]",
        "ip link delete kube-ipvs0",
    );
    Some(Step::new("kubernetes/ipvs", "Remove the rules of kube-proxy's previous mode", vec![part]))
}
