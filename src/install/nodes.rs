//! Readiness checks for joined nodes, and their removal from the cluster.

use std::time::Duration;

use super::kubernetes::{KUBECTL, everywhere};
use super::{Inputs, InstallError, concerns};
use crate::cluster::Cluster;
use crate::host::part::Part;
use crate::host::{Step, Watch, quote, quote_all};

/// Waits until every node is Ready, and DNS and the network plugin are running.
pub fn ready(inputs: &Inputs) -> Result<Step, InstallError> {
    Ok(all_ready(inputs.cluster).watching(Watch::Cluster))
}

/// Waits until all nodes and all concerns of the cluster file are ready; needs no bundle.
pub fn all_ready(cluster: &Cluster) -> Step {
    let ready = concerns::chosen(cluster).flat_map(|concern| (concern.ready)(cluster));
    Step::new("nodes/ready", "Wait for the cluster", [nodes_ready(cluster)].into_iter().chain(ready).collect())
}

/// Removes a node from the cluster.
pub fn forget(node: &str) -> Step {
    let word = quote(node);
    let part = Part::command(
        format!("Delete node {node}"),
        format!("node=$({KUBECTL} get node {word} --ignore-not-found -o name) && [ -z \"$node\" ]"),
        format!("{KUBECTL} delete node {word} --ignore-not-found >/dev/null"),
    );
    Step::new("nodes/delete", format!("Remove node {node} from the cluster"), vec![part])
}

/// Waits until every kubelet reports Ready, except on skipped nodes. If `kk` installs no network plugin, a node may still lack one, which
/// an addon or the site provides later.
pub fn nodes_ready(cluster: &Cluster) -> Part {
    let names: Vec<&str> = cluster.nodes().into_iter().map(|host| host.name.as_str()).collect();
    let count = names.len();
    let condition = ".status.conditions[?(@.type==\"Ready\")]";
    let rows = format!(
        "{{range .items[*]}}{{.metadata.name}} {{{condition}.status}} {{{condition}.message}}{{\"\\n\"}}{{end}}"
    );
    let lacking =
        if cluster.spec.network.plugin.is_addon() { " | sed 's/ False .*NetworkPluginNotReady.*/ True/'" } else { "" };
    // Given a single name, kubectl prints the object instead of a list.
    let names = if count == 1 { String::new() } else { quote_all(&names) };
    let states = format!("{KUBECTL} get nodes {names} -o 'jsonpath={rows}'{lacking}");
    Part::wait_after(
        // A network plugin cannot start before kube-proxy.
        everywhere::pods_script("-n kube-system -l k8s-app=kube-proxy", "kk_without_pause"),
        format!("Wait until {count} nodes are ready"),
        everywhere::here(count, &states, "True"),
        format!("{states} | awk '$2 != \"True\"' | head -n 5"),
        Duration::from_secs(300),
    )
}
