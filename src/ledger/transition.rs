//! How actions change the ledger. Each is recorded twice: as possibly done before it runs, and as done afterwards.

use std::sync::Arc;

use super::{
    Action, Attempt, AttemptState, Backup, BackupFile, Credential, Data, Deployment, Goal, HelmStatus, Installed, Job,
    KEPT, Ledger, Migration, Observed, Outcome, OwnedRelease, Pending, Plan, Purpose, ReleaseDigest, ReleaseState,
    Role, Stores, Version,
};
use crate::application::Back;

/// How many attempts the history keeps.
const HISTORY: usize = 100;

/// The attempt that an action belongs to.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub plan: &'a Plan,
    pub id: &'a str,
    /// In seconds since 1970.
    pub now: i64,
}

impl Ledger {
    /// Records what happened outside a run: changes by other clients, and stores that became ready after a run had ended.
    pub fn reconcile(&mut self, observed: &Observed) {
        for (name, release) in &mut self.releases {
            let newest = observed.releases.get(name).filter(|newest| newest.status == HelmStatus::Deployed);
            if let ReleaseState::Installed(installed) = &release.state
                && newest.is_none_or(|newest| newest.revision != installed.revision)
            {
                release.state = ReleaseState::Unknown;
            }
        }
        self.volumes.extend(observed.volumes.clone());
        let started = |version: &&Arc<Version>| observed.stores_ready && self.changes_engine(version);
        let Some(version) = self.applied_stores(observed).filter(started).cloned() else { return };
        // The new image may have converted the files, so the old one must not start on them again.
        for (name, release) in self.releases.iter_mut().filter(|(_, release)| release.role == Role::Store) {
            if let (ReleaseState::Unknown, Some(newest)) = (&release.state, observed.releases.get(name)) {
                release.state = ReleaseState::Installed(Installed { digest: String::new(), revision: newest.revision });
            }
        }
        self.record_stores(&version);
    }

    /// The version whose stores are installed in place of those that were last ready.
    pub(super) fn applied_stores(&self, observed: &Observed) -> Option<&Arc<Version>> {
        let is_applied = |release: &ReleaseDigest| {
            let before = self.stores.as_ref().and_then(|stores| stores.releases.get(&release.name));
            let newest = observed.releases.get(&release.name).filter(|newest| newest.status != HelmStatus::Uninstalled);
            before.is_none_or(|before| before.digest != release.digest)
                && (newest.is_some_and(|newest| newest.digest.as_ref() == Some(&release.digest))
                    || self.has_installed(&release.name, &release.digest))
        };
        self.tried_stores.iter().rev().find(|version| version.stores.iter().any(is_applied))
    }

    /// Records that an action may happen.
    pub(super) fn before(&mut self, action: &Action, context: Context<'_>) {
        let version = context.plan.version.as_ref();
        match action {
            Action::Begin => self.begin(context),
            Action::BackUp { purpose, parts, .. } => {
                let earlier = self.backups.iter().filter(|backup| backup.id.starts_with(context.id)).count();
                let file = |part: &super::BackupPart| BackupFile { part: part.clone(), size: None, sha256: None };
                self.backups.push(Arc::new(Backup {
                    id: if earlier == 0 { context.id.to_owned() } else { format!("{}-{}", context.id, earlier + 1) },
                    purpose: *purpose,
                    taken: context.now,
                    complete: false,
                    version: self.data_origin().map(str::to_owned),
                    data: self.data.clone(),
                    files: parts.iter().map(file).collect(),
                }));
            }
            Action::DeleteBackup(deleted) => {
                let backups = self.backups.iter_mut().filter(|backup| backup.id == deleted.id);
                backups.for_each(|backup| Arc::make_mut(backup).complete = false);
            }
            Action::Reopen if self.candidate.is_none() => self.candidate = self.deployments.pop(),
            Action::ReplaceVolumes { claims, parts } => {
                self.backups.retain(|backup| !backup.parts().any(|part| claims.contains(&part.backup_claim())));
                self.damage(parts.iter().cloned());
            }
            Action::Restore(backup) => self.damage(backup.parts().map(super::BackupPart::key)),
            Action::ChangeSecret { setting, from, to, .. } => {
                self.credentials
                    .insert(setting.clone(), Credential { secret: from.clone(), changing_to: Some(to.clone()) });
            }
            Action::Install(release, role) => {
                self.set_release(&release.name, *role, ReleaseState::Unknown);
                match (role, version) {
                    (Role::Store, Some(version)) => self.try_stores(version),
                    (Role::Service, Some(version)) => self.admit(version),
                    (_, None) => {}
                }
            }
            Action::RollBack(name, _, role) => self.set_release(name, *role, ReleaseState::Unknown),
            Action::Uninstall(name) => {
                self.releases.entry(name.clone()).and_modify(|release| release.state = ReleaseState::Unknown);
            }
            Action::Migrate { back, adopt: false } => {
                self.job = Some(Job { name: format!("migrate-{}", context.id), reverts: false });
                version.into_iter().for_each(|version| self.start_migration(version, *back, context.plan.goal));
            }
            Action::Revert { adopt: false } => {
                self.job = Some(Job { name: format!("revert-{}", context.id), reverts: true });
                self.data.migrating_to = self.data.newest().cloned();
                self.data.readers.clear();
                self.set_migrated(false);
            }
            Action::Start => version.into_iter().for_each(|version| self.admit(version)),
            _ => {}
        }
    }

    /// Records that an action has succeeded.
    pub(super) fn after(&mut self, action: &Action, outcome: Outcome, context: Context<'_>) {
        let goal = context.plan.goal;
        match (action, outcome) {
            (Action::StopJobs | Action::Stop { .. }, _) => self.job = None,
            (Action::StartStores { of: Some(version) }, _) => self.record_stores(version),
            (Action::BackUp { required, .. }, Outcome::Written(files)) => self.record_backup(files, *required),
            (Action::DeleteBackup(deleted), _) => self.backups.retain(|backup| backup.id != deleted.id),
            (Action::Restore(backup), _) if backup.has_store() => {
                self.replace_data(Data { restored_from: backup.version.clone(), ..backup.data.clone() }, goal);
            }
            (Action::Restore(_), _) => self.data.damaged.clear(),
            (Action::ChangeSecret { setting, to, .. }, _) => {
                self.credentials.insert(setting.clone(), Credential { secret: to.clone(), changing_to: None });
            }
            (Action::Install(release, role), Outcome::Revision(revision)) => {
                let installed = Installed { digest: release.digest.clone(), revision };
                self.set_release(&release.name, *role, ReleaseState::Installed(installed));
            }
            (Action::RollBack(name, to, role), Outcome::Revision(revision)) => {
                self.set_release(name, *role, ReleaseState::Installed(Installed { revision, ..to.clone() }));
            }
            (Action::Uninstall(name), _) => {
                self.releases.entry(name.clone()).and_modify(|release| release.state = ReleaseState::Uninstalled);
            }
            (Action::Migrate { .. }, _) => {
                self.job = None;
                (self.data.version, self.data.restored_from) = (self.data.migrating_to.take(), None);
                self.data.readers.extend(self.data.version.iter().map(|version| version.schema.clone()));
                self.set_migrated(goal == Goal::Deploy);
            }
            (Action::Revert { .. }, _) => {
                self.job = None;
                let migration = self.candidate.as_ref().and_then(|candidate| candidate.migration.as_ref());
                if let Some(before) = migration.map(|migration| migration.before.clone()) {
                    self.replace_data(before, goal);
                }
            }
            (Action::Start, Outcome::Started { volumes, .. }) => self.volumes.extend(volumes),
            (Action::Commit, _) => self.commit(context),
            _ => {}
        }
    }

    /// Returns the attempt with this ID if it has not ended.
    pub(super) fn open_attempt(&mut self, id: &str) -> Option<&mut Attempt> {
        self.attempts.last_mut().filter(|attempt| attempt.id == id && attempt.state == AttemptState::Running)
    }

    fn begin(&mut self, Context { plan, id, now }: Context<'_>) {
        let number = self.attempts.last().map_or(1, |last| last.number.saturating_add(1));
        let killed = self.attempts.iter_mut().filter(|attempt| attempt.state == AttemptState::Running);
        killed.for_each(|attempt| attempt.state = AttemptState::Interrupted);
        // Nightly backups must not push deployments out of the history.
        self.attempts.retain(|attempt| !matches!(attempt.goal, Goal::Backup | Goal::Resume));
        self.attempts.drain(..self.attempts.len().saturating_sub(HISTORY - 1));
        let version = plan.version.as_ref().or(self.current().map(|current| &current.version));
        self.attempts.push(Attempt {
            number,
            id: id.to_owned(),
            goal: plan.goal,
            version: version.map(|version| version.name().to_owned()).unwrap_or_default(),
            started: now,
            step: String::new(),
            state: AttemptState::Running,
        });
        let restoring = self.pending.clone().filter(|pending| matches!(pending, Pending::Restore { .. }));
        self.pending = match plan.goal {
            Goal::Deploy => Some(Pending::Deploy),
            // Without a candidate, the rollback undoes the restore.
            Goal::Rollback => restoring.filter(|_| self.candidate.is_none()).or(Some(Pending::Rollback)),
            Goal::Restore | Goal::RestoreData => restoring.or(Some(Pending::Restore { copy: None, started: false })),
            Goal::Backup if plan.stops_services() => Some(Pending::Backup),
            Goal::Backup | Goal::DeleteBackup | Goal::Resume => self.pending.take(),
            Goal::Remove => Some(Pending::Remove),
            Goal::RemoveData => Some(Pending::RemoveData),
        };
        self.removed |= matches!(plan.goal, Goal::Remove | Goal::RemoveData);
        if let (Goal::Deploy, Some(version)) = (plan.goal, &plan.version) {
            // What an unfinished deployment did to the data is undone together with this one.
            let (backup, migration) = self.candidate.take().map(|old| (old.backup, old.migration)).unwrap_or_default();
            let (version, services) = (version.clone(), Default::default());
            self.candidate = Some(Deployment { version, since: None, services, stores: None, backup, migration });
        }
    }

    fn commit(&mut self, Context { plan, id, now }: Context<'_>) {
        self.open_attempt(id).into_iter().for_each(|attempt| attempt.state = AttemptState::Done);
        match plan.goal {
            Goal::Deploy => self.commit_candidate(now),
            Goal::Rollback | Goal::Restore => {
                let replaced = self.candidate.take().is_some();
                self.removed = plan.version.is_none();
                if let Some(current) = self.deployments.last_mut().filter(|_| replaced) {
                    current.since = Some(now);
                }
            }
            Goal::RestoreData => {
                self.pending = Some(Pending::Deploy);
                return;
            }
            Goal::Backup if !plan.stops_services() => return,
            Goal::Backup | Goal::DeleteBackup | Goal::Resume | Goal::Remove | Goal::RemoveData => {}
        }
        self.pending = None;
    }

    fn commit_candidate(&mut self, now: i64) {
        let Some(mut deployed) = self.candidate.take() else { return };
        (deployed.since, deployed.services) = (Some(now), self.installed(Role::Service));
        deployed.stores.clone_from(&self.stores);
        // Deploying the same version again repairs it, and a rollback still returns to the version before.
        let repairs = |current: &mut Deployment| {
            current.version.fingerprint == deployed.version.fingerprint && deployed.migration.is_none()
        };
        if let Some(repaired) = self.deployments.pop_if(repairs) {
            (deployed.backup, deployed.migration) = (repaired.backup, repaired.migration);
        }
        self.deployments.push(deployed);
        self.deployments.drain(..self.deployments.len().saturating_sub(KEPT + 1));
        self.removed = false;
    }

    fn start_migration(&mut self, version: &Version, back: Back, goal: Goal) {
        if let Some(candidate) = self.candidate.as_mut().filter(|_| goal == Goal::Deploy) {
            let before = candidate.migration.take().map_or_else(|| self.data.clone(), |earlier| earlier.before);
            candidate.migration = Some(Migration { schema: version.schema.clone(), back, before, finished: false });
        }
        // `compatible` applies only to the immediately preceding version.
        let previous = self.current().filter(|_| back == Back::Compatible).map(|one| one.version.schema.clone());
        self.data.readers.retain(|reader| Some(reader) == previous.as_ref());
        self.data.migrating_to = Some(version.data_version());
    }

    fn set_migrated(&mut self, finished: bool) {
        if let Some(migration) = self.candidate.as_mut().and_then(|candidate| candidate.migration.as_mut()) {
            migration.finished = finished;
        }
    }

    fn replace_data(&mut self, data: Data, goal: Goal) {
        self.data = Data { exists: true, ..data };
        self.set_migrated(false);
        if let Some(candidate) = self.candidate.as_mut().filter(|_| goal == Goal::Rollback) {
            candidate.migration = None;
        }
    }

    fn damage(&mut self, parts: impl Iterator<Item = String>) {
        self.data.damaged.extend(parts);
        if let Some(Pending::Restore { started, .. }) = &mut self.pending {
            *started = true;
        }
    }

    fn record_backup(&mut self, files: Vec<BackupFile>, required: bool) {
        let Some(backup) = self.backups.last_mut().map(Arc::make_mut) else { return };
        (backup.files, backup.complete) = (files, true);
        match (backup.purpose, &mut self.candidate, &mut self.pending) {
            (Purpose::PreUpgrade, Some(candidate), _) if candidate.migration.is_none() => {
                candidate.backup = Some(backup.id.clone());
            }
            (Purpose::SafetyCopy, _, Some(Pending::Restore { copy, started: false })) if required => {
                *copy = Some(backup.id.clone());
            }
            _ => {}
        }
    }

    /// Records that the services of a version may start and write.
    fn admit(&mut self, version: &Version) {
        (self.data.exists, self.data.restored_from) = (true, None);
        self.data.readers.insert(version.schema.clone());
        let data = self.data.version.get_or_insert_with(|| version.data_version());
        data.level = data.level.or(version.level());
    }

    fn try_stores(&mut self, version: &Arc<Version>) {
        self.tried_stores.retain(|tried| tried.stores != version.stores);
        self.tried_stores.drain(..self.tried_stores.len().saturating_sub(KEPT));
        self.tried_stores.push(version.clone());
        for (setting, secret) in &version.credentials {
            let credential = || Credential { secret: secret.clone(), changing_to: None };
            let known = self.credentials.entry(setting.clone()).or_insert_with(credential);
            // A store that has never started takes the new value instead.
            if known.secret != *secret {
                known.changing_to = Some(secret.clone());
            }
        }
    }

    fn record_stores(&mut self, version: &Arc<Version>) {
        self.stores = Some(Stores { version: version.clone(), releases: self.installed(Role::Store) });
        self.engines.extend(version.engines.clone());
        self.tried_stores.clear();
    }

    fn set_release(&mut self, name: &str, role: Role, state: ReleaseState) {
        self.releases.insert(name.to_owned(), OwnedRelease { role, state });
    }
}
