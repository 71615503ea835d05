//! A step: the desired state of a host.

use super::part::Part;

/// The desired state of one host, as data. One round trip checks all parts, and a second applies those that differ.
///
/// Parts are applied in order, so a unit must come after the files that it reads.
#[derive(Clone, Debug)]
pub struct Step {
    /// Stable name such as `runtime/containerd`; the journal and `--output json` use it.
    pub id: String,
    /// A short sentence in the imperative: "Install containerd 2.2.1".
    pub title: String,
    pub parts: Vec<Part>,
    /// The host that the step concerns, if it runs on another one, such as a node that a control plane drains.
    pub about: Option<String>,
    /// Components whose crash loop ends the step early.
    pub watch: Option<Watch>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Watch {
    /// The host's container runtime, kubelet and control plane.
    Node,
    /// These, and kube-proxy, the network plugin and CoreDNS on all nodes.
    Cluster,
}

impl Step {
    pub fn new(id: impl Into<String>, title: impl Into<String>, parts: Vec<Part>) -> Self {
        Self { id: id.into(), title: title.into(), parts, about: None, watch: None }
    }

    pub fn watching(self, watch: Watch) -> Self {
        Self { watch: Some(watch), ..self }
    }

    /// Sets the host that the step concerns, regardless of where it runs.
    pub fn about(mut self, host: impl Into<String>) -> Self {
        self.about = Some(host.into());
        self
    }
}
