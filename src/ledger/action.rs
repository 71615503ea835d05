//! The individual actions that a change consists of.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{Backup, BackupFile, BackupPart, Installed, Purpose, ReleaseDigest, Role, Version, Volume};
use crate::application::Back;

/// What a plan is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Goal {
    Deploy,
    Rollback,
    Restore,
    /// A restore under a deployment that cannot be rolled back. The services stay stopped until it is deployed again.
    RestoreData,
    /// Starts the services again after a change that failed before it touched anything.
    Resume,
    Backup,
    DeleteBackup,
    Remove,
    RemoveData,
}

/// The actions that reach a goal from the recorded state. The same inputs give the same plan.
#[derive(Clone, Debug)]
pub struct Plan {
    pub goal: Goal,
    /// The version that runs afterwards.
    pub version: Option<Arc<Version>>,
    pub actions: Vec<Action>,
    /// The plan leaves the stores unchanged, because another image has run on their volumes.
    pub keeps_stores: bool,
}

/// One effect on the cluster or the ledger. Each can be repeated after an interruption.
#[derive(Clone, Debug)]
pub enum Action {
    /// Creates the namespace, and submits the version's pods to the API server as a dry run.
    Validate,
    /// Reads a whole backup and compares it with its checksums.
    Verify(Arc<Backup>),
    /// Records the attempt. A failure before this needs no recovery.
    Begin,
    CreateSecrets,
    /// Deletes migration Jobs and waits until their pods are gone.
    StopJobs,
    /// Like `StopJobs`, and also stops all services, and the stores that mount one of these claims.
    Stop {
        claims: Vec<String>,
    },
    /// Starts stopped stores and waits until all are ready.
    StartStores {
        /// Records them as the stores of this version.
        of: Option<Arc<Version>>,
    },
    /// Replaces the pods of stores, in which the command of an interrupted restore may still run.
    RestartStores,
    /// Replaces claims whose data is lost by empty ones.
    ReplaceVolumes {
        claims: Vec<String>,
        parts: Vec<String>,
    },
    /// Writes a backup to the backup volumes.
    BackUp {
        purpose: Purpose,
        parts: Vec<BackupPart>,
        /// False only for data that an interrupted restore has damaged, because its safety copy already exists.
        required: bool,
    },
    /// Writes an encrypted backup outside the cluster.
    Export(Vec<BackupPart>),
    /// Makes the last committed deployment the candidate, so that it can be rolled back.
    Reopen,
    Restore(Arc<Backup>),
    ChangeSecret {
        setting: String,
        /// Names of Secrets.
        from: String,
        to: String,
        /// The version whose command makes the change; `None` if the operator says that the store already has the value.
        by: Option<Arc<Version>>,
    },
    Install(ReleaseDigest, Role),
    RollBack(String, Installed, Role),
    /// Keeps the release's claims, Secrets and history.
    Uninstall(String),
    Migrate {
        back: Back,
        /// Waits for the Job of an earlier attempt instead of creating one.
        adopt: bool,
    },
    /// Runs the candidate's `backRun`.
    Revert {
        adopt: bool,
    },
    /// Starts stopped services and waits until all are ready.
    Start,
    /// Replaces the pods of these workloads and waits until they are ready. The ledger does not change.
    Restart(Vec<String>),
    /// Stores the site's certificate and registry credentials in the cluster, if nothing else changes.
    StoreSiteSecrets,
    Check,
    Commit,
    DeleteBackup(Arc<Backup>),
    /// Deletes finished Jobs, and Helm revisions that no rollback needs.
    Prune,
    /// Deletes the namespace, or everything that the application has in it, with the ledger.
    DeleteData,
}

/// What an action reports.
#[derive(Clone, Debug)]
pub enum Outcome {
    Unchanged,
    Changed,
    /// The new revision of a release.
    Revision(u32),
    Written(Vec<BackupFile>),
    Started {
        changed: bool,
        volumes: BTreeMap<String, Volume>,
    },
}

impl Action {
    /// A stable name for journals, JSON events and the ledger.
    pub fn name(&self) -> String {
        let name = match self {
            Self::Install(ReleaseDigest { name, .. }, _) | Self::RollBack(name, ..) => {
                return format!("release-{name}");
            }
            Self::Uninstall(name) => return format!("remove-{name}"),
            Self::ChangeSecret { setting, .. } => return format!("secret-{setting}"),
            Self::Validate => "validate",
            Self::Verify(_) => "verify",
            Self::Begin => "begin",
            Self::CreateSecrets => "settings",
            Self::StopJobs => "stop-jobs",
            Self::Stop { .. } => "stop",
            Self::StartStores { .. } => "stores",
            Self::RestartStores => "restart-stores",
            Self::ReplaceVolumes { .. } => "replace-volumes",
            Self::BackUp { .. } | Self::Export(_) => "backup",
            Self::Reopen => "reopen",
            Self::Restore(_) => "restore",
            Self::Migrate { .. } | Self::Revert { .. } => "migrate",
            Self::Start => "start",
            Self::Restart(_) => "restart",
            Self::StoreSiteSecrets => "site-secrets",
            Self::Check => "check",
            Self::Commit => "end",
            Self::DeleteBackup(_) => "delete-backup",
            Self::Prune => "prune",
            Self::DeleteData => "forget",
        };
        name.to_owned()
    }
}

impl Plan {
    /// Returns the rollback rule of the plan's migration.
    pub fn migration(&self) -> Option<Back> {
        self.actions.iter().find_map(|action| match action {
            Action::Migrate { back, .. } => Some(*back),
            _ => None,
        })
    }

    /// Returns the backup that the plan restores.
    pub fn restores(&self) -> Option<&Arc<Backup>> {
        self.actions.iter().find_map(|action| match action {
            Action::Restore(backup) => Some(backup),
            _ => None,
        })
    }

    /// Returns the parts that the plan backs up to the backup volumes.
    pub fn backs_up(&self) -> impl Iterator<Item = &BackupPart> {
        self.actions.iter().flat_map(|action| match action {
            Action::BackUp { parts, required: true, .. } => parts.as_slice(),
            _ => &[],
        })
    }

    pub fn stops_services(&self) -> bool {
        self.actions.iter().any(|action| matches!(action, Action::Stop { .. }))
    }
}
