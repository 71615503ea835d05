//! Updates the kubelet configuration that kubeadm wrote on nodes to match the cluster file.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use super::document;
use crate::cluster::Host;
use crate::host::part::Part;
use crate::host::{Step, quote, string_literal};
use crate::install::kubernetes::kubeadm;
use crate::install::{Inputs, InstallError};

/// The timeout for a node to become Ready again.
const PATIENCE: Duration = Duration::from_secs(120);
/// The prefix of the kubelet's flags file.
const VARIABLE: &str = "KUBELET_KUBEADM_ARGS=";
/// The kubelet flags that kubeadm itself sets.
const KUBEADMS: [&str; 4] =
    ["container-runtime-endpoint", "pod-infra-container-image", "register-with-taints", "hostname-override"];
/// The file where systemd-resolved lists its upstream name servers (kubeadm, componentconfigs).
pub const RESOLVED: &str = "/run/systemd/resolve/resolv.conf";

/// Updates this node's kubelet to match the cluster file; `None` if it already does. If the node does not become Ready, rolls back and
/// fails.
pub fn run(inputs: &Inputs, host: &Host, wanted: &Value) -> Result<Option<Step>, InstallError> {
    let Some(found) = inputs.live.and_then(|live| live.hosts.get(&host.name)) else { return Ok(None) };
    let files = &found.kubelet;
    let now = match serde_saphyr::from_str::<Value>(&files.config) {
        Ok(now) if now.is_object() && !files.flags.is_empty() => now,
        _ => return Ok(None),
    };
    let then = configuration(&now, wanted, found.resolved);
    let flags_now = flags(&files.flags);
    let flags_then = with_kubeadms(&flags_now, &kubeadm::kubelet_args(inputs.cluster, host));
    // Order does not matter, and kubeadm uses its own.
    let sorted = |flags: &[String]| flags.iter().cloned().collect::<BTreeSet<_>>();
    let same_flags = sorted(&flags_now) == sorted(&flags_then);
    if document::same(&now, &then) && same_flags && !files.unsettled {
        return Ok(None);
    }
    // Leave an equivalent file byte for byte unchanged.
    let config = if document::same(&now, &then) { files.config.clone() } else { document::text(&then)? };
    let text = match same_flags {
        true => format!("{}\n{config}", files.flags.trim_end()),
        false => format!("{VARIABLE}{}\n{config}", string_literal(&flags_then.join(" "))),
    };
    let shown = |flags: &[String], config: &Value| json!({ "flags": flags, "configuration": config });
    let (now, then) = (shown(&flags_now, &now), shown(&flags_then, &then));
    let script = |call: &str| {
        let (node, patience) = (quote(&host.name), PATIENCE.as_secs());
        format!("kk_node={node} kk_patience={patience}\n{}\n{call}", include_str!("kubelet.sh"))
    };
    let part = Part::command("Apply the cluster's settings to the kubelet", script("kk_check"), script("kk_apply"))
        .reading(document::content(text, &[&now, &then]))
        .showing(document::change(&now, &then)?)
        .within(2 * PATIENCE + Duration::from_secs(60));
    Ok(Some(Step::new("kubernetes/kubelet", "Update the settings of the kubelet", vec![part])))
}

/// Returns one host's configuration: the cluster's, plus what kubeadm detects per host.
fn configuration(now: &Value, wanted: &Value, resolved: bool) -> Value {
    let mut own = json!({});
    if let Some(endpoint) = now.get("containerRuntimeEndpoint") {
        own["containerRuntimeEndpoint"] = endpoint.clone();
    }
    if resolved && wanted.get("resolvConf").is_none() {
        own["resolvConf"] = RESOLVED.into();
    }
    document::with(wanted, &own)
}

/// Parses a flags file into `--name=value` strings.
pub(super) fn flags(text: &str) -> Vec<String> {
    let quoted = text.trim().strip_prefix(VARIABLE).unwrap_or_default();
    let line = serde_json::from_str::<String>(quoted).unwrap_or_else(|_| quoted.trim_matches('"').to_owned());
    line.split_ascii_whitespace().map(str::to_owned).collect()
}

/// Returns kubeadm's own flags, except overridden ones, followed by the wanted flags.
fn with_kubeadms(now: &[String], wanted: &Value) -> Vec<String> {
    let field = |argument: &Value, name: &str| argument[name].as_str().unwrap_or_default().to_owned();
    let wanted = wanted.as_array().into_iter().flatten();
    let wanted: Vec<(String, String)> =
        wanted.map(|argument| (field(argument, "name"), field(argument, "value"))).collect();
    let kept = now.iter().filter(|flag| {
        let name = flag.trim_start_matches('-').split('=').next().unwrap_or_default();
        KUBEADMS.contains(&name) && !wanted.iter().any(|(other, _)| other == name)
    });
    kept.cloned().chain(wanted.iter().map(|(name, value)| format!("--{name}={value}"))).collect()
}
