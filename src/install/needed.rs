//! Images that a cluster asks for, by the names by which it asks for them.

use super::kubernetes::KUBECTL;
use super::sources::{image_in, image_of_release};
use crate::bundle::Inventory;

/// One image that nodes ask for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Needed {
    /// The repository, as in `registry.k8s.io/pause`.
    pub repository: String,
    /// Exactly this tag, or whatever the bundle holds where kubeadm takes it from the configuration that we write.
    pub tag: Option<String>,
    /// Where no tag is named: the release of Kubernetes that has one of its own.
    pub release: Option<String>,
    /// Why it is asked for.
    pub because: &'static str,
    /// Whether the host asks for it as soon as it starts. Otherwise its pods may come to be on any node.
    pub at_start: bool,
}

impl Needed {
    /// Whatever tag the bundle holds.
    pub fn any(repository: &str, because: &'static str) -> Self {
        Self { repository: repository.into(), tag: None, release: None, because, at_start: true }
    }

    /// This tag and no other.
    pub fn tagged(repository: &str, tag: &str, because: &'static str) -> Self {
        Self { tag: Some(tag.to_owned()), ..Self::any(repository, because) }
    }

    /// The tag that goes with a release of Kubernetes.
    pub fn of_release(repository: &str, release: &str, because: &'static str) -> Self {
        Self { release: Some(release.to_owned()), ..Self::any(repository, because) }
    }

    /// The bundle's image that serves this need.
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

/// A command that prints the images which workloads name, one a line. Old revisions of a Deployment are not among them.
pub fn by_workloads() -> String {
    const WORKLOADS: &str =
        "pods,replicationcontrollers,deployments.apps,daemonsets.apps,statefulsets.apps,jobs.batch,cronjobs.batch";
    format!("images=$({KUBECTL} get {WORKLOADS} -A -o 'jsonpath={{..image}}') && printf '%s\\n' $images | sort -u")
}
