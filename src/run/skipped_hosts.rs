//! Hosts that a run skips: workers, if the user has allowed it.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::error::StepFailure;
use crate::host::part::script::RecordPaths;

/// Which hosts a run may skip, and which it skips from the start.
#[derive(Clone, Debug, Default)]
pub struct SkipPolicy {
    /// Hosts whose failure does not stop the run.
    pub may_fail: BTreeSet<String>,
    /// How many of them may fail before the run stops. `None` means all.
    pub most: Option<usize>,
    /// Cluster hosts that were skipped earlier, so the plan has no work for them. Nothing waits for them.
    pub absent: BTreeSet<String>,
}

/// The hosts that one run has skipped so far.
pub(super) struct SkippedHosts {
    policy: SkipPolicy,
    failed: Mutex<BTreeMap<String, String>>,
}

impl SkippedHosts {
    pub fn new(policy: SkipPolicy) -> Self {
        Self { policy, failed: Mutex::default() }
    }

    /// Whether the run now skips this host.
    pub fn holds(&self, host: &str) -> bool {
        self.policy.absent.contains(host) || self.failed().contains_key(host)
    }

    /// Skips a failed host. Returns the failure if the run cannot continue without the host.
    pub fn take(&self, host: &str, failure: Box<StepFailure>) -> Result<(), Box<StepFailure>> {
        let mut failed = self.failed();
        let enough = self.policy.most.is_some_and(|most| failed.len() >= most && !failed.contains_key(host));
        if !self.policy.may_fail.contains(host) || enough {
            return Err(failure);
        }
        failed.entry(host.to_owned()).or_insert_with(|| failure.to_string());
        Ok(())
    }

    /// Returns the failed hosts, by name, with the reason.
    pub fn reasons(&self) -> BTreeMap<String, String> {
        self.failed().clone()
    }

    /// Returns record paths that tell scripts which hosts are skipped.
    pub fn places<'a>(&self, places: &'a RecordPaths) -> Cow<'a, RecordPaths> {
        let failed = self.failed();
        if self.policy.absent.is_empty() && failed.is_empty() {
            return Cow::Borrowed(places);
        }
        let names: BTreeSet<&str> = self.policy.absent.iter().chain(failed.keys()).map(String::as_str).collect();
        Cow::Owned(RecordPaths { left_out: Vec::from_iter(names).join(" "), ..places.clone() })
    }

    fn failed(&self) -> MutexGuard<'_, BTreeMap<String, String>> {
        self.failed.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
