//! The planners: from a ledger and a goal to a list of actions, or to the reason why there is none.

mod deploy;
mod rollback;

use std::sync::Arc;

pub use deploy::{DeployOptions, deploy};
pub use rollback::{needs_migration, restore, rollback};

use super::{Action, BackupPart, Goal, Installed, Ledger, Observed, Pending, Plan, Purpose, Role, Version};

/// Why a goal cannot be reached safely. Nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    #[error("the change to {version} has not finished")]
    Unfinished { version: String },
    #[error("a restore has not finished, and the data is incomplete")]
    Restoring,
    #[error("its removal with --data has not finished")]
    Removing,
    #[error("it is not deployed")]
    NotDeployed,
    #[error("{version} is an older delivery than {deployed}")]
    Older { version: String, deployed: String },
    #[error("{version} follows {needed} or a later version, and the data is of {found}: install {needed} first")]
    Skipped { version: String, needed: String, found: String },
    #[error("{version} needs data version {needed} and has no migration, and the data is at version {found}")]
    NoMigration { version: String, needed: u32, found: u32 },
    #[error("the data is of {found}, which is newer than {version}")]
    NewerData { version: String, found: String },
    #[error("the migration to {found} has not finished, and {version} has no migration")]
    HalfMigrated { version: String, found: String },
    #[error("a store was initialized with another value of {setting}, and the vendor provides no command to change it")]
    SecretChanged { setting: String },
    #[error("{version} is the first version at this site")]
    FirstVersion { version: String },
    #[error("the migration of {version} cannot be rolled back")]
    NoRollback { version: String },
    #[error("{version} is not known to work with the current data")]
    Unreadable { version: String },
    #[error("the backup from before the migration to {version} no longer exists")]
    BackupGone { version: String },
    #[error("the backup was taken of incomplete data, after an interrupted restore")]
    DamagedBackup,
    #[error("the data of {part} is incomplete, and the backup does not contain it")]
    NotCovered { part: String },
    #[error("the unfinished change needs this backup for its rollback")]
    BackupInUse,
}

/// Plans a backup of these parts: to the backup volumes, or outside the cluster if `purpose` is [`Purpose::Archive`].
pub fn backup(ledger: &Ledger, parts: Vec<BackupPart>, purpose: Purpose, stop: bool) -> Result<Plan, Refusal> {
    let version = ledger.running().ok_or(Refusal::NotDeployed)?.version.clone();
    if !ledger.data.damaged.is_empty() {
        return Err(Refusal::Restoring);
    }
    // Services that a killed backup left stopped are started by the next one.
    let stop = stop || ledger.pending == Some(Pending::Backup);
    if stop && (ledger.candidate.is_some() || ledger.pending.as_ref().is_some_and(|one| *one != Pending::Backup)) {
        return Err(unfinished(ledger));
    }
    let mut draft = Draft::new(ledger);
    let recorded = stop || purpose != Purpose::Archive;
    draft.push_if(recorded, Action::Begin);
    draft.push_if(stop, Action::Stop { claims: claims_of(&parts) });
    match purpose {
        Purpose::Archive => draft.push(Action::Export(parts)),
        _ => draft.back_up(purpose, parts, true),
    }
    draft.push_if(stop, Action::StartStores { of: None });
    draft.push_if(stop, Action::Start);
    draft.push_if(recorded, Action::Commit);
    Ok(draft.finish(Goal::Backup, Some(version)))
}

/// Plans the deletion of a backup from the backup volumes.
pub fn delete_backup(ledger: &Ledger, backup: &Arc<super::Backup>) -> Result<Plan, Refusal> {
    let migrated = ledger.candidate.as_ref().filter(|candidate| candidate.migration.is_some());
    let id = Some(&backup.id);
    if migrated.is_some_and(|candidate| candidate.backup.as_ref() == id)
        || matches!(&ledger.pending, Some(Pending::Restore { copy, .. }) if copy.as_ref() == id)
    {
        return Err(Refusal::BackupInUse);
    }
    let mut draft = Draft::new(ledger);
    draft.push(Action::DeleteBackup(backup.clone()));
    Ok(draft.finish(Goal::DeleteBackup, None))
}

/// Plans the removal of the releases, and with `data` of everything else.
pub fn remove(ledger: &Ledger, data: bool) -> Result<Plan, Refusal> {
    if !data {
        refuse_while_damaged(ledger)?;
    }
    let mut draft = Draft::new(ledger);
    draft.push(Action::Begin);
    draft.push(Action::StopJobs);
    draft.uninstall_all();
    draft.push(if data { Action::DeleteData } else { Action::Commit });
    Ok(draft.finish(if data { Goal::RemoveData } else { Goal::Remove }, None))
}

/// Plans the automatic recovery from a failed attempt. `None` if the operator must decide.
pub(super) fn recover(ledger: &Ledger, observed: &Observed, failed: Goal) -> Option<Result<Plan, Refusal>> {
    let untouched = ledger.candidate.is_none() && observed.lost_claims.is_empty();
    match (failed, &ledger.pending) {
        (Goal::Deploy, _) => Some(rollback(ledger, observed)),
        (Goal::Restore, _) if untouched => Some(rollback(ledger, observed)),
        (Goal::Rollback, Some(Pending::Rollback)) | (Goal::Backup, Some(Pending::Backup)) if untouched => {
            Some(resume(ledger))
        }
        _ => None,
    }
}

fn resume(ledger: &Ledger) -> Result<Plan, Refusal> {
    let version = ledger.running().ok_or(Refusal::NotDeployed)?.version.clone();
    if !ledger.data.is_readable_by(&version) {
        return Err(Refusal::Unreadable { version: version.name().to_owned() });
    }
    let actions = vec![Action::Begin, Action::StartStores { of: None }, Action::Start, Action::Commit];
    Ok(Plan { goal: Goal::Resume, version: Some(version), actions, keeps_stores: false })
}

fn refuse_while_damaged(ledger: &Ledger) -> Result<(), Refusal> {
    match ledger.pending {
        Some(Pending::RemoveData) => Err(Refusal::Removing),
        Some(Pending::Restore { started: true, .. }) => Err(Refusal::Restoring),
        _ if !ledger.data.damaged.is_empty() => Err(Refusal::Restoring),
        _ => Ok(()),
    }
}

fn unfinished(ledger: &Ledger) -> Refusal {
    Refusal::Unfinished { version: ledger.versions().next().map(|one| one.name().to_owned()).unwrap_or_default() }
}

/// Refuses data of a version that `upgradesFrom` excludes.
fn refuse_skipped(version: &Version, found: &str) -> Result<(), Refusal> {
    let needed = &version.record.application.upgrades_from;
    if needed.is_empty() || found == version.name() || !super::is_before(found, needed) {
        return Ok(());
    }
    Err(Refusal::Skipped { version: version.name().to_owned(), needed: needed.clone(), found: found.to_owned() })
}

/// Refuses data that a version without a migration cannot use. `usable`: some deployed version works with it.
fn refuse_unmigrated(version: &Version, data: &super::Data, usable: bool) -> Result<(), Refusal> {
    let name = || version.name().to_owned();
    let depends_on = |target: &&super::DataVersion| target.level.is_some() && version.level() >= target.level;
    if let Some(target) = data.migrating_to.as_ref().filter(|target| !usable || depends_on(target)) {
        return Err(Refusal::HalfMigrated { version: name(), found: target.application.clone() });
    }
    match (version.level(), data.version.as_ref().and_then(|found| found.level)) {
        (Some(needed), Some(found)) if needed > found => Err(Refusal::NoMigration { version: name(), needed, found }),
        _ => Ok(()),
    }
}

fn claims_of<'a>(parts: impl IntoIterator<Item = &'a BackupPart>) -> Vec<String> {
    let claim = |part: &BackupPart| match part {
        BackupPart::Files { claim, .. } => Some(claim.clone()),
        BackupPart::Dump(_) => None,
    };
    parts.into_iter().filter_map(claim).collect()
}

/// The commands that give the stores the passwords of a version. `applied`: settings that the operator has changed there.
fn secret_changes(ledger: &Ledger, version: &Arc<Version>, applied: &[String]) -> Result<Vec<Action>, Refusal> {
    let mut changes = Vec::new();
    for (setting, to) in &version.credentials {
        let Some(now) = ledger.credentials.get(setting) else { continue };
        let from = match &now.changing_to {
            None if now.secret == *to => continue,
            Some(other) if now.secret == *to => other.clone(),
            _ => now.secret.clone(),
        };
        let by = match applied.contains(setting) {
            true => None,
            false => {
                let able = [version].into_iter().chain(ledger.versions()).find(|one| one.can_change(setting));
                Some(able.ok_or_else(|| Refusal::SecretChanged { setting: setting.clone() })?.clone())
            }
        };
        changes.push(Action::ChangeSecret { setting: setting.clone(), from, to: to.clone(), by });
    }
    Ok(changes)
}

/// A plan under construction.
struct Draft<'a> {
    ledger: &'a Ledger,
    actions: Vec<Action>,
}

impl<'a> Draft<'a> {
    fn new(ledger: &'a Ledger) -> Self {
        Self { ledger, actions: Vec::new() }
    }

    fn push(&mut self, action: Action) {
        self.actions.push(action);
    }

    fn push_if(&mut self, wanted: bool, action: Action) {
        self.actions.extend(wanted.then_some(action));
    }

    /// Backs up, after freeing the space of backups that were interrupted.
    fn back_up(&mut self, purpose: Purpose, parts: Vec<BackupPart>, required: bool) {
        if parts.is_empty() {
            return;
        }
        if !self.actions.iter().any(|action| matches!(action, Action::BackUp { .. })) {
            let incomplete = self.ledger.backups.iter().filter(|backup| !backup.complete);
            self.actions.extend(incomplete.cloned().map(Action::DeleteBackup));
        }
        self.push(Action::BackUp { purpose, parts, required });
    }

    /// Whether a release will have this role and digest after the actions so far.
    fn will_have(&self, release: &str, role: Role, digest: &str) -> bool {
        let planned = self.actions.iter().rev().find_map(|action| match action {
            Action::RollBack(name, to, its) if name == release => Some(*its == role && to.digest == digest),
            Action::Uninstall(name) if name == release => Some(false),
            _ => None,
        });
        let has_role = self.ledger.releases.get(release).is_some_and(|owned| owned.role == role);
        planned.unwrap_or_else(|| has_role && self.ledger.has_installed(release, digest))
    }

    /// Uninstalls the releases of a role that `wanted` rejects, and that will be present after the actions so far.
    fn uninstall_others(&mut self, role: Role, wanted: impl Fn(&str) -> bool) {
        let mut present: Vec<&String> = self.ledger.releases_of(role).map(|(name, _)| name).collect();
        for action in &self.actions {
            match action {
                Action::RollBack(name, _, its) if *its == role && !present.contains(&name) => present.push(name),
                // A later version may declare a chart to be a store.
                Action::Install(super::ReleaseDigest { name, .. }, its) | Action::RollBack(name, _, its)
                    if *its != role =>
                {
                    present.retain(|other| *other != name);
                }
                Action::Uninstall(name) => present.retain(|other| *other != name),
                _ => {}
            }
        }
        let others: Vec<String> = present.into_iter().filter(|name| !wanted(name)).cloned().collect();
        self.actions.extend(others.into_iter().map(Action::Uninstall));
    }

    fn uninstall_all(&mut self) {
        self.uninstall_others(Role::Service, |_| false);
        self.uninstall_others(Role::Store, |_| false);
    }

    /// Brings the releases of a role to these revisions. `order` is that of their installation.
    fn roll_back(&mut self, role: Role, wanted: &std::collections::BTreeMap<String, Installed>, version: &Version) {
        self.uninstall_others(role, |name| wanted.contains_key(name));
        let order = |name: &str| version.stores.iter().chain(&version.services).position(|one| one.name == name);
        let mut differing: Vec<_> =
            wanted.iter().filter(|(name, to)| !self.will_have(name, role, &to.digest)).collect();
        differing.sort_by_key(|(name, _)| order(name));
        self.actions.extend(differing.into_iter().map(|(name, to)| Action::RollBack(name.clone(), to.clone(), role)));
    }

    /// Brings back the stores that were last ready.
    fn revive_stores(&mut self) {
        if let Some(stores) = &self.ledger.stores {
            self.roll_back(Role::Store, &stores.releases, &stores.version);
        }
    }

    fn finish(self, goal: Goal, version: Option<Arc<Version>>) -> Plan {
        Plan { goal, version, actions: self.actions, keeps_stores: false }
    }
}
