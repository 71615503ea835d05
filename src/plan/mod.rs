//! Plans: immutable lists of stages, each made of steps on hosts. They leave no decisions to the executor.

mod adopt;
pub(crate) mod application;
mod changes;
mod create;
pub(crate) mod drift;
mod endpoint;
mod etcd;
pub(crate) mod expiry;
pub mod leave;
pub(crate) mod migrate;
mod moved;
mod operator;
pub(crate) mod ownership;
pub mod preflight;
mod preview;
pub(crate) mod registry;
mod release;
mod remove;
mod renew;
mod rotate;
mod saved_plan;
mod scripts;
mod settings;
mod stages;
pub(crate) mod status;
pub(crate) mod suffice;
pub(crate) mod summary;
mod survey;
#[cfg(test)]
pub(crate) mod tests;
pub mod upgrade;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::cluster::{Cluster, Host};
use crate::host::Step;
pub use adopt::adopt;
pub use changes::{PartChange, PlannedWork, StageChange, StepChange};
pub use create::{create, init_os, init_registry};
pub use etcd::{restore_etcd, snapshot_etcd};
pub use leave::leave;
pub use moved::moved;
pub use operator::{ApplicationAction, ManageRegistry, OperatorWork, PushImages, RegistryTask};
pub use preview::Preview;
pub use release::{addons, on_control_plane, release};
pub use remove::{remove, remove_registry};
pub use renew::renew;
pub use rotate::rotate;
pub use saved_plan::{SavedPlan, StageDigest};
pub use scripts::{Scripts, scripts_after, scripts_before};
pub use survey::{OperatorFinding, PartFinding, StepPlace, Survey, TaskPlace};

/// The complete work of a job.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Name of the cluster.
    pub cluster: String,
    pub stages: Vec<Stage>,
}

impl Plan {
    /// Returns the tasks of all stages.
    pub fn tasks(&self) -> impl Iterator<Item = &Task> {
        self.stages.iter().flat_map(|stage| &stage.tasks)
    }

    /// The hosts that have work.
    pub fn hosts(&self) -> BTreeSet<&str> {
        self.tasks().filter_map(Task::host).collect()
    }

    /// Keeps only these stages, and drops dependencies on the others.
    pub fn only(&mut self, names: &[&str]) {
        let stays = |name: &String| names.contains(&name.as_str());
        self.stages.retain(|stage| stays(&stage.name));
        self.stages.iter_mut().for_each(|stage| stage.after.retain(stays));
    }

    /// Removes the work on these hosts, and the work that other hosts do for them. Stages stay, because others may depend on them.
    pub fn without(&mut self, hosts: &BTreeSet<String>) {
        for stage in &mut self.stages {
            stage.tasks.retain(|task| task.host().is_none_or(|host| !hosts.contains(host)));
            for task in &mut stage.tasks {
                if let Task::Host { steps, .. } = task {
                    steps.retain(|step| step.about.as_ref().is_none_or(|about| !hosts.contains(about)));
                }
            }
        }
    }
}

/// A group of related tasks.
///
/// Each host runs its stages in order, independently of other hosts. The exception is `after`: a stage starts only when those stages are
/// done on all their hosts.
#[derive(Clone, Debug)]
pub struct Stage {
    /// Stable name such as `etcd`.
    pub name: String,
    /// "Start etcd".
    pub title: String,
    /// Names of the stages that must first finish on all hosts.
    pub after: Vec<String>,
    pub order: Order,
    pub tasks: Vec<Task>,
}

/// Whether a stage's tasks run in parallel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    Parallel,
    /// In parallel regardless of the concurrency limit, because the tasks wait for each other, as etcd members do.
    Together,
    OneByOne,
}

/// The work of one stage for one host, or for the machine where `kk` runs.
#[derive(Clone, Debug)]
pub enum Task {
    /// Steps on a host, in order.
    Host { host: String, steps: Vec<Step> },
    /// Work on the operator's machine.
    Operator(OperatorWork),
}

impl Task {
    /// `None` for the operator's machine.
    pub fn host(&self) -> Option<&str> {
        match self {
            Self::Host { host, .. } => Some(host),
            Self::Operator(_) => None,
        }
    }

    /// Returns the steps on a host; empty for work on the operator's machine.
    pub fn steps(&self) -> &[Step] {
        match self {
            Self::Host { steps, .. } => steps,
            Self::Operator(_) => &[],
        }
    }
}

/// How far an installation goes, starting from bare hosts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InstallExtent {
    /// Only the operating systems of all hosts. Nothing from a bundle is installed.
    Os,
    /// The hosts with the registry role, up to a running registry.
    Registry,
    /// A cluster that is ready.
    Cluster,
    /// Only workloads on an existing cluster. Its hosts are not changed.
    Application,
}

impl InstallExtent {
    /// Returns the hosts that are affected.
    pub fn hosts(self, cluster: &Cluster) -> Vec<&Host> {
        match self {
            Self::Os | Self::Cluster | Self::Application => cluster.spec.hosts.iter().collect(),
            Self::Registry => cluster.registry_hosts(),
        }
    }
}
