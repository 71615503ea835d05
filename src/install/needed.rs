//! The images that a cluster needs, under the names that it pulls them by.

use super::kubernetes::KUBECTL;
use super::sources::{image_in, image_of_release};
use crate::bundle::Inventory;

/// One image that nodes pull.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Needed {
    /// The repository, as in `registry.k8s.io/pause`.
    pub repository: String,
    /// The exact tag. `None` accepts the bundle's tag, which kubeadm then gets from the generated configuration.
    pub tag: Option<String>,
    /// Without a tag: the Kubernetes version that determines the tag.
    pub release: Option<String>,
    /// Why the image is needed.
    pub because: &'static str,
    /// Whether the host pulls it at startup. Otherwise its pods may be scheduled on any node.
    pub at_start: bool,
}

impl Needed {
    /// Requires the image with any tag that the bundle contains.
    pub fn any(repository: &str, because: &'static str) -> Self {
        Self { repository: repository.into(), tag: None, release: None, because, at_start: true }
    }

    /// Requires exactly this tag.
    pub fn tagged(repository: &str, tag: &str, because: &'static str) -> Self {
        Self { tag: Some(tag.to_owned()), ..Self::any(repository, because) }
    }

    /// Requires the tag that belongs to a Kubernetes version.
    pub fn of_release(repository: &str, release: &str, because: &'static str) -> Self {
        Self { release: Some(release.to_owned()), ..Self::any(repository, because) }
    }

    /// Returns the bundle's image that meets this requirement.
    pub fn in_bundle(&self, inventory: &Inventory) -> Option<String> {
        match &self.tag {
            Some(tag) => {
                let reference = format!("{}:{tag}", self.repository);
                inventory.image(&reference).map(|image| image.reference.clone())
            }
            None => match &self.release {
                Some(release) => image_of_release(inventory, &self.repository, release).map(str::to_owned),
                None => image_in(inventory, &self.repository).map(str::to_owned),
            },
        }
    }

    /// For messages: `registry.k8s.io/pause:3.10.1`, or `registry.k8s.io/pause` of any tag.
    pub fn describe(&self) -> String {
        match &self.tag {
            Some(tag) => format!("{}:{tag}", self.repository),
            None => self.repository.clone(),
        }
    }
}

/// Returns a command that prints the images used by workloads, one per line. Old Deployment revisions are not included.
pub fn by_workloads() -> String {
    const WORKLOADS: &str =
        "pods,replicationcontrollers,deployments.apps,daemonsets.apps,statefulsets.apps,jobs.batch,cronjobs.batch";
    format!("images=$({KUBECTL} get {WORKLOADS} -A -o 'jsonpath={{..image}}') && printf '%s\\n' $images | sort -u")
}
