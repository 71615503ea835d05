//! Verifies that a cluster works for pods. One pod on each node checks the next node, a Service, DNS and the API server, so the cost is
//! linear. [`agent`] runs in those pods, and `kube::probe` creates them. This module is pure.

pub mod agent;

use std::collections::BTreeMap;
use std::net::IpAddr;

use serde::{Deserialize, Serialize};

/// An alias of kk's own image, present only in bundles whose `kk` has the agent. The tag is the version of [`Request`] and [`Answer`].
pub const IMAGE: &str = "kk.local/probe:1";
/// The port on which the agent echoes TCP and UDP.
pub const PORT: u16 = 8080;

/// What to probe.
#[derive(Clone, Debug)]
pub struct ClusterProbe {
    /// The nodes for whose architecture the bundle has the image.
    pub nodes: Vec<String>,
    /// All other nodes.
    pub without_image: Vec<String>,
    /// The hosts that have kubectl, in the order in which they are tried.
    pub control_planes: Vec<String>,
    pub dns_domain: String,
    /// The tunnel for pod traffic between nodes, such as `UDP 8472`; `None` with native routing.
    pub transport: Option<String>,
    /// A failure is only a warning.
    pub ignored: bool,
}

/// In the order in which they depend on each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Check {
    Pull,
    Start,
    /// The API server reaches the kubelet.
    Exec,
    Pod,
    FullSize,
    Service,
    Api,
    Dns,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Request {
    /// The addresses of the pod on the next node.
    pub peer: Vec<IpAddr>,
    pub service: IpAddr,
    /// The name of that Service.
    pub name: String,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Answer {
    pub failed: BTreeMap<Check, String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// `peer` is the node itself if there is no other.
    Passed {
        peer: String,
    },
    Failed {
        check: Check,
        peer: String,
        error: String,
    },
    /// With the reason.
    Unknown(String),
}

impl Outcome {
    /// The first check that an agent reports as failed.
    pub fn of(answer: Answer, peer: &str) -> Self {
        let peer = peer.to_owned();
        match answer.failed.into_iter().next() {
            Some((check, error)) => Self::Failed { check, peer, error: crate::printable::value(&error) },
            None => Self::Passed { peer },
        }
    }

    /// Describes this node's outcome in one sentence.
    pub fn describe(&self, node: &str) -> String {
        match self {
            Self::Passed { peer } if peer == node => {
                "a pod pulled its image, and reached a Service, DNS and the API server".into()
            }
            Self::Passed { peer } => {
                format!("a pod pulled its image, and reached a pod on {peer}, a Service, DNS and the API server")
            }
            Self::Unknown(reason) => reason.clone(),
            Self::Failed { check, peer, error } => match check {
                Check::Pull => format!("{node} cannot pull from the registry: {error}"),
                Check::Start => format!("a pod on {node} does not start: {error}"),
                Check::Exec => format!("the API server cannot reach the kubelet on {node}: {error}"),
                Check::Pod => format!("a pod on {node} cannot reach a pod on {peer}: {error}"),
                Check::FullSize => format!("a pod on {node} reaches a pod on {peer} only with small packets: {error}"),
                Check::Service => format!("a pod on {node} cannot reach a Service: {error}"),
                Check::Api => format!("a pod on {node} cannot reach the API server: {error}"),
                Check::Dns => format!("a pod on {node} cannot resolve the name of a Service: {error}"),
            },
        }
    }
}

/// Node → what its pod found.
#[derive(Debug, Default)]
pub struct Outcomes(pub BTreeMap<String, Outcome>);

impl Outcomes {
    /// Returns the earliest check that failed, with a line for each node on which it did. Later failures are its consequences.
    pub fn first_failure(&self) -> Option<(Check, BTreeMap<&str, String>)> {
        let check = |outcome: &Outcome| match outcome {
            Outcome::Failed { check, .. } => Some(*check),
            Outcome::Passed { .. } | Outcome::Unknown(_) => None,
        };
        let first = self.0.values().filter_map(check).min()?;
        let failed = self.0.iter().filter(|(_, outcome)| check(outcome) == Some(first));
        Some((first, failed.map(|(node, outcome)| (node.as_str(), outcome.describe(node))).collect()))
    }

    /// Reason → the nodes that were not checked for that reason.
    pub fn unknown(&self) -> BTreeMap<&str, Vec<String>> {
        let mut unknown: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for (node, outcome) in &self.0 {
            if let Outcome::Unknown(reason) = outcome {
                unknown.entry(reason).or_default().push(node.clone());
            }
        }
        unknown
    }
}

impl ClusterProbe {
    /// The likely cause of a failed check.
    pub fn hint(&self, check: Check) -> String {
        match (check, &self.transport) {
            (Check::Pull, _) => "Check the registry with kk registry status, and that nodes may connect to it.".into(),
            (Check::Start, _) => "Check the network plugin and the container runtime on that node.".into(),
            (Check::Exec, _) => "A firewall probably blocks TCP 10250 from the control planes to that node.".into(),
            (Check::Pod, Some(transport)) => {
                format!("A firewall on or between these nodes probably blocks {transport}, or does not forward packets of pods.")
            }
            (Check::Pod, None) => "The network between these nodes probably does not route the addresses of pods.".into(),
            (Check::FullSize, _) => {
                "The network between these nodes probably has a smaller MTU than their interfaces. Lower the MTU of the interfaces, \
                 and reboot the nodes."
                    .into()
            }
            (Check::Service, _) => "Check kube-proxy on that node, and that net.bridge.bridge-nf-call-iptables is 1.".into(),
            (Check::Api, _) => "A firewall on the control planes probably blocks the API server's port for pods.".into(),
            (Check::Dns, _) => "Check CoreDNS: kubectl -n kube-system logs -l k8s-app=kube-dns".into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_broken_thing_is_named() {
        let outcome = |failed: &[Check], peer| {
            Outcome::of(Answer { failed: failed.iter().map(|check| (*check, "timed out".into())).collect() }, peer)
        };
        let outcomes = Outcomes(BTreeMap::from([
            ("node1".into(), outcome(&[Check::Dns], "node2")),
            ("node2".into(), outcome(&[Check::Dns, Check::FullSize, Check::Pod], "node3")),
            ("node3".into(), outcome(&[], "node1")),
            ("node4".into(), Outcome::Unknown("the node is not ready".into())),
        ]));
        let line = "a pod on node2 cannot reach a pod on node3: timed out".to_owned();
        assert_eq!(outcomes.first_failure(), Some((Check::Pod, [("node2", line)].into())));
        assert_eq!(outcomes.unknown(), [("the node is not ready", vec!["node4".to_owned()])].into());
    }
}
