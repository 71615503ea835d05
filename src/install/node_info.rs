//! The kubelet and container runtime versions of the nodes, as reported by the API server.

use std::collections::BTreeMap;

use super::kubernetes::KUBECTL;
use crate::printable;

/// The line limit, above the node count of any cluster.
const MOST_NODES: usize = 10_000;

/// Versions that run on a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeVersions {
    /// `v1.35.4`
    pub kubelet: String,
    /// `containerd 2.2.0`
    pub runtime: String,
}

/// Returns a script for a control plane; [`parse`] reads its output.
pub fn script() -> String {
    let fields = ["metadata.name", "status.nodeInfo.kubeletVersion", "status.nodeInfo.containerRuntimeVersion"];
    let columns = fields.map(|field| format!("{{.{field}}}")).join(r#"{"\t"}"#);
    format!("{KUBECTL} get nodes -o 'jsonpath={{range .items[*]}}{columns}{{\"\\n\"}}{{end}}'\n")
}

/// Returns the nodes by name. The output is untrusted, so invalid lines are skipped.
pub fn parse(answer: &str) -> BTreeMap<String, NodeVersions> {
    let nodes = answer.lines().take(MOST_NODES).filter_map(|line| {
        let mut words = line.splitn(3, '\t').map(printable::value);
        let (name, kubelet, runtime) = (words.next()?, words.next()?, words.next()?);
        Some((name, NodeVersions { kubelet, runtime: runtime.replace("://", " ") }))
    });
    nodes.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_read_and_noise_is_not() {
        let nodes = parse("node1\tv1.35.4\tcontainerd://2.2.0\nnoise\nnode2\tv1.35.4\tdocker://28.0.1\n");
        assert_eq!(nodes.len(), 2);
        assert_eq!(nodes["node1"], NodeVersions { kubelet: "v1.35.4".into(), runtime: "containerd 2.2.0".into() });
        assert!(script().contains(r#"{.metadata.name}{"\t"}{.status.nodeInfo.kubeletVersion}"#), "{}", script());
    }
}
