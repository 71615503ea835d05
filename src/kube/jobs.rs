//! The Job of a migration, or of its `backRun`.

use std::sync::Arc;

use serde_json::{Value, json};

use super::kubectl::Deadline;
use super::objects::Object;
use super::{Application, Snapshot, data_limit};
use crate::application::objects::{ApplicationObjects, COMPONENT};
use crate::ledger::{Failure, Ledger, Version};

/// The label of these Jobs.
pub const MIGRATION: &str = "kk.dev/migration";

/// Whether a pod belongs to a migration, even after its Job was deleted.
pub fn is_migration_pod(pod: &Object) -> bool {
    pod.label(COMPONENT) == Some("migrate") && pod.label("job-name").is_some()
}

pub fn has_failed(job: &Object) -> bool {
    job.has_condition("Failed") || job.has_condition("FailureTarget")
}

impl Application {
    pub(super) fn job_object(&self, version: &Version, name: &str, reverts: bool) -> Option<Value> {
        let (record, files) = (&version.record, Default::default());
        let known = record.known(self.name());
        let objects = ApplicationObjects {
            name: self.name(),
            record,
            known: &known,
            files: &files,
            cluster: &self.delivery.cluster,
        };
        let mut job = objects.migration(record.application.migrate.as_ref()?, name, reverts);
        job["metadata"]["labels"][MIGRATION] = json!("yes");
        Some(job)
    }

    /// Runs the Job that the ledger names. `adopt`: the Job already exists.
    pub(super) async fn run_job(&self, version: &Arc<Version>, ledger: &Ledger, adopt: bool) -> Result<(), Failure> {
        let gone = || Failure::new("the Job no longer exists");
        let job = ledger.job.as_ref().ok_or_else(gone)?;
        if !adopt {
            self.kubectl
                .create(&self.job_object(version, &job.name, job.reverts).ok_or_else(gone)?.to_string())
                .await?;
        }
        let limit = data_limit(Some(version));
        let mut deadline = Deadline::after(limit);
        loop {
            let waited = deadline.wait().await;
            let snapshot = Snapshot::take(&self.kubectl).await?;
            let found = snapshot.find("Job", &job.name).ok_or_else(gone)?;
            let has_pod = snapshot.of_kind("Pod").any(|pod| found.controls(pod));
            let message = if found.has_condition("Complete") {
                return Ok(());
            } else if has_failed(found) {
                format!("the Job {} has failed", job.name)
            } else if !has_pod && super::diagnose::warnings(&self.kubectl).await?.contains_key(&found.reference()) {
                format!("the cluster refuses the pod of the Job {}", job.name)
            } else if !waited {
                format!("the Job {} has not finished within {} s", job.name, limit.as_secs())
            } else {
                continue;
            };
            let failure = Failure::new(message).details(self.diagnose(&snapshot, &[found], true).await);
            if !has_failed(found) {
                // There may be no rollback, and the Job must not keep running unobserved.
                self.stop(ledger, None).await?;
            }
            return Err(failure);
        }
    }
}
