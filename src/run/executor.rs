//! The resources of a run: hosts, bundle content, the journal, and limits.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use tokio::sync::Semaphore;

use super::{ContentSource, Journal, Leases, OperatorActions, SkipPolicy, StopSignal};
use crate::event::Events;
use crate::host::Machine;
use crate::host::part::script::RecordPaths;

#[derive(Clone, Copy, Debug)]
pub struct ConcurrencyLimits {
    /// Maximum number of hosts worked on in parallel.
    pub hosts: usize,
    /// Maximum number of parallel uploads across all hosts.
    pub uploads: usize,
}

impl Default for ConcurrencyLimits {
    fn default() -> Self {
        Self { hosts: 10, uploads: 4 }
    }
}

/// Everything needed to execute a plan.
pub struct Executor {
    pub(super) machines: BTreeMap<String, Arc<dyn Machine>>,
    pub(super) store: Arc<dyn ContentSource>,
    pub(super) operator: Arc<dyn OperatorActions>,
    pub(super) journal: Journal,
    pub(super) events: Events,
    pub(super) stop: StopSignal,
    pub(super) places: RecordPaths,
    pub(super) program: Option<PathBuf>,
    pub(super) skip_policy: SkipPolicy,
    pub(super) hosts: Semaphore,
    pub(super) uploads: Semaphore,
}

impl Executor {
    /// Creates an executor for these hosts, with files from this bundle.
    pub fn new(
        machines: BTreeMap<String, Arc<dyn Machine>>,
        store: Arc<dyn ContentSource>,
        operator: Arc<dyn OperatorActions>,
        journal: Journal,
        events: Events,
    ) -> Self {
        let limits = ConcurrencyLimits::default();
        Self {
            machines,
            store,
            operator,
            journal,
            events,
            stop: StopSignal::new(),
            places: RecordPaths::default(),
            program: None,
            skip_policy: SkipPolicy::default(),
            hosts: Semaphore::new(limits.hosts),
            uploads: Semaphore::new(limits.uploads),
        }
    }

    /// Overrides the default limits. Each is at least one.
    pub fn limits(mut self, limits: ConcurrencyLimits) -> Self {
        self.hosts = Semaphore::new(limits.hosts.clamp(1, Semaphore::MAX_PERMITS));
        self.uploads = Semaphore::new(limits.uploads.clamp(1, Semaphore::MAX_PERMITS));
        self
    }

    /// Sets the signal that stops the run.
    pub fn stop(mut self, stop: StopSignal) -> Self {
        self.stop = stop;
        self
    }

    /// Overrides the paths of the records on the hosts.
    pub fn places(mut self, places: RecordPaths) -> Self {
        self.places = places;
        self
    }

    /// Refuses to change a host whose lease no longer belongs to this run.
    pub fn held_by(mut self, leases: &Leases) -> Self {
        leases.id().clone_into(&mut self.places.lease);
        self
    }

    /// Enables peer-to-peer transfer of files that several hosts need. `program` is the `kk` binary that hosts run for it. The store's
    /// content then travels between hosts unencrypted.
    pub fn peers(mut self, program: PathBuf) -> Self {
        self.program = Some(program);
        self
    }

    /// Skips these hosts if they fail.
    pub fn skipping(mut self, skip_policy: SkipPolicy) -> Self {
        self.skip_policy = skip_policy;
        self
    }
}
