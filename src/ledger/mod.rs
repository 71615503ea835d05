//! What `kk` knows about one application and its data, and the state machine that changes it. Pure.
//!
//! The [`Ledger`] is stored in the cluster, outside any Helm release. A function of [`plan`] turns it into a list of [`Action`]s. A [`Run`]
//! records each action before it performs it, so after a kill the ledger says what may have happened, and the next plan starts from that.
//! Nothing about data is inferred from Helm revisions or file names. The tests in `model` check the invariants of docs/concepts/ledger.md.

mod action;
mod backup;
#[cfg(test)]
mod model;
pub mod plan;
mod run;
mod transition;
mod version;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use action::{Action, Goal, Outcome, Plan};
pub use backup::{Backup, BackupFile, BackupPart, Dump, Purpose};
pub use run::{Failure, Run, Target};
pub use version::{BundleId, DataVersion, ReleaseDigest, Version, is_before};

use crate::application::Back;

/// How many rollbacks in a row are possible, and how many pre-upgrade backups are kept.
pub const KEPT: usize = 3;

/// The recorded state of an application.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Ledger {
    /// Committed deployments, oldest first. A rollback returns to the one before the last.
    pub deployments: Vec<Deployment>,
    /// A deployment that is being installed or rolled back.
    pub candidate: Option<Deployment>,
    /// The change that has begun and is not committed.
    pub pending: Option<Pending>,
    /// The releases are uninstalled, and the data is kept.
    pub removed: bool,
    pub data: Data,
    /// The stores as they were when they were last ready.
    pub stores: Option<Stores>,
    /// Versions whose stores may have been installed since.
    pub tried_stores: Vec<Arc<Version>>,
    /// For each store, the image or chart that last ran on its volume.
    pub engines: BTreeMap<String, String>,
    /// For each secret setting, the value that the stores accept.
    pub credentials: BTreeMap<String, Credential>,
    /// Every Helm release that `kk` has installed for the application. `kk` touches no other release.
    pub releases: BTreeMap<String, OwnedRelease>,
    /// The application's PersistentVolumeClaims, by name.
    pub volumes: BTreeMap<String, Volume>,
    /// A migration Job that may still exist.
    pub job: Option<Job>,
    /// Backups on the application's backup volumes, oldest first.
    pub backups: Vec<Arc<Backup>>,
    /// Oldest first.
    pub attempts: Vec<Attempt>,
}

/// A version on the cluster.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Deployment {
    pub version: Arc<Version>,
    /// When it was last committed, in seconds since 1970.
    pub since: Option<i64>,
    /// The Helm revisions of its services.
    pub services: BTreeMap<String, Installed>,
    /// `None` if an earlier release of `kk` did not record them.
    pub stores: Option<Stores>,
    /// The ID of the last backup before its migration.
    pub backup: Option<String>,
    /// Set before its migration starts.
    pub migration: Option<Migration>,
}

/// A migration that has started.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Migration {
    pub schema: String,
    /// The rollback rule at this site, which can be stricter than the vendor's.
    pub back: Back,
    pub before: Data,
    pub finished: bool,
}

/// An uncommitted change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Pending {
    Deploy,
    Rollback,
    Restore {
        /// The ID of the safety copy that undoes it.
        copy: Option<String>,
        /// Whether data may have been overwritten.
        started: bool,
    },
    /// Services are stopped for a backup.
    Backup,
    Remove,
    RemoveData,
}

/// The state of the data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Data {
    /// Whether a service has ever been able to write.
    pub exists: bool,
    /// `None` if unknown.
    pub version: Option<DataVersion>,
    /// The version that was deployed when the restored backup was taken, until another one has worked on the data.
    pub restored_from: Option<String>,
    /// The target of a migration that has not finished.
    pub migrating_to: Option<DataVersion>,
    /// The [`Version::schema`] of each version that is known to work with it.
    pub readers: BTreeSet<String>,
    /// The [`BackupPart::key`] of each part whose restore has not finished.
    pub damaged: BTreeSet<String>,
}

impl Data {
    pub fn is_readable_by(&self, version: &Version) -> bool {
        self.damaged.is_empty() && self.readers.contains(&version.schema)
    }

    /// Returns the newest version whose migration may have written to the data.
    pub fn newest(&self) -> Option<&DataVersion> {
        self.migrating_to.as_ref().or(self.version.as_ref())
    }
}

/// The store releases of a version.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Stores {
    pub version: Arc<Version>,
    pub releases: BTreeMap<String, Installed>,
}

/// A value of a secret setting, named by the oldest Secret that contains it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Credential {
    pub secret: String,
    /// Set once a change has started: the store may have this value instead.
    pub changing_to: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnedRelease {
    pub role: Role,
    pub state: ReleaseState,
}

/// What a release contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Role {
    Store,
    Service,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ReleaseState {
    /// A change has started, or another client has changed it.
    Unknown,
    Installed(Installed),
    Uninstalled,
}

/// A Helm revision, and the digest of the chart and values that it was made from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Installed {
    pub digest: String,
    pub revision: u32,
}

/// The fields needed to recreate a PersistentVolumeClaim.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Volume {
    pub size: String,
    pub storage_class: Option<String>,
    pub access_modes: Vec<String>,
    pub labels: BTreeMap<String, String>,
    /// The release that contains it, or whose pods mount it.
    pub release: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub name: String,
    /// Whether it runs `backRun`.
    pub reverts: bool,
}

/// One run of a plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Attempt {
    pub number: u32,
    pub id: String,
    pub goal: Goal,
    /// The version that runs if it succeeds.
    pub version: String,
    /// In seconds since 1970.
    pub started: i64,
    /// The [`Action::name`] of the last action that it began.
    pub step: String,
    pub state: AttemptState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum AttemptState {
    /// If this is the last attempt, it may also have been killed.
    Running,
    Done,
    Failed,
    Interrupted,
}

/// The cluster's state right before planning.
#[derive(Clone, Debug, Default)]
pub struct Observed {
    /// The newest revision of each release in the namespace.
    pub releases: BTreeMap<String, HelmRevision>,
    /// Whether every store has all its pods, up to date and ready.
    pub stores_ready: bool,
    /// Whether [`Ledger::job`] is running or has succeeded.
    pub job_alive: bool,
    pub volumes: BTreeMap<String, Volume>,
    /// Claims that are missing, or bound to a node that is no longer in the cluster.
    pub lost_claims: BTreeSet<String>,
    /// The [`BackupPart::key`] of the data that was on them.
    pub lost_parts: BTreeSet<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HelmRevision {
    pub revision: u32,
    pub status: HelmStatus,
    /// The digest of its chart and values. Needed only for a store whose state is [`ReleaseState::Unknown`].
    pub digest: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HelmStatus {
    Deployed,
    Uninstalled,
    /// Failed or pending.
    Other,
}

impl Ledger {
    /// Returns the last committed deployment, even after a removal.
    pub fn current(&self) -> Option<&Deployment> {
        self.deployments.last()
    }

    /// The deployment that `kk app list` and receipts name: the last one that passed its check and was not replaced since.
    pub fn running(&self) -> Option<&Deployment> {
        let reopened = self.candidate.as_ref().filter(|candidate| candidate.since.is_some());
        reopened.or(self.current()).filter(|_| !self.removed)
    }

    /// Returns the backup with this ID if it is complete.
    pub fn backup(&self, id: &str) -> Option<&Arc<Backup>> {
        self.backups.iter().find(|backup| backup.id == id && backup.complete)
    }

    /// The releases of a role that may have objects in the cluster.
    pub fn releases_of(&self, role: Role) -> impl Iterator<Item = (&String, &ReleaseState)> {
        let present = self.releases.iter().filter(move |(_, release)| release.role == role);
        present.map(|(name, release)| (name, &release.state)).filter(|(_, state)| **state != ReleaseState::Uninstalled)
    }

    /// Every version that a rollback can return to or must undo, newest first.
    pub fn versions(&self) -> impl Iterator<Item = &Arc<Version>> {
        let deployments = self.candidate.iter().chain(self.deployments.iter().rev());
        deployments.map(|one| &one.version).chain(self.stores.iter().map(|stores| &stores.version))
    }

    /// The Helm revisions that a rollback can need.
    pub fn needed_revisions(&self) -> BTreeSet<(&str, u32)> {
        let deployments = || self.deployments.iter().chain(&self.candidate);
        let stores = deployments().flat_map(|one| &one.stores).chain(&self.stores).map(|stores| &stores.releases);
        let all = deployments().map(|one| &one.services).chain(stores).flatten();
        all.map(|(name, installed)| (name.as_str(), installed.revision)).collect()
    }

    /// Returns the newest version known to have brought the data up to date. `upgradesFrom` is compared with it.
    pub fn data_origin(&self) -> Option<&str> {
        let current = self.current().map(|current| &current.version);
        let usable = current.is_some_and(|current| self.data.is_readable_by(current));
        if let Some(origin) = self.data.restored_from.as_deref().filter(|_| !usable) {
            return Some(origin);
        }
        let migrated = self.data.version.as_ref().or(self.data.newest()).filter(|_| !usable);
        let found = current.map(|current| current.name()).into_iter().chain(migrated.map(|one| &*one.application));
        found.reduce(|one, other| if is_before(one, other) { other } else { one })
    }

    fn has_installed(&self, release: &str, digest: &str) -> bool {
        let state = self.releases.get(release).map(|release| &release.state);
        matches!(state, Some(ReleaseState::Installed(installed)) if installed.digest == digest)
    }

    fn installed(&self, role: Role) -> BTreeMap<String, Installed> {
        let installed = self.releases_of(role).filter_map(|(name, state)| match state {
            ReleaseState::Installed(installed) => Some((name.clone(), installed.clone())),
            ReleaseState::Unknown | ReleaseState::Uninstalled => None,
        });
        installed.collect()
    }

    /// Whether the store releases differ from those that were last ready.
    fn stores_are_changing(&self) -> bool {
        let Some(stores) = &self.stores else { return self.releases_of(Role::Store).next().is_some() };
        self.releases_of(Role::Store).count() != stores.releases.len()
            || stores.releases.iter().any(|(name, installed)| !self.has_installed(name, &installed.digest))
    }

    /// Whether a version would start a different image on a volume than the one that last ran there.
    fn changes_engine(&self, version: &Version) -> bool {
        version.engines.iter().any(|(store, engine)| self.engines.get(store).is_some_and(|last| last != engine))
    }
}
