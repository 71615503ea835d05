//! The plans that return to a committed deployment: a rollback, and a restore. Both copy the current data before they replace it.

use std::sync::Arc;

use super::{Draft, Refusal, claims_of, refuse_skipped, refuse_unmigrated, resume, secret_changes};
use crate::application::Back;
use crate::ledger::{
    Action, Backup, BackupPart, Deployment, Goal, Ledger, Observed, Pending, Plan, Purpose, Role, Version, is_before,
};

/// What happens to the data.
enum DataStep {
    Keep,
    Restore(Arc<Backup>),
    /// `backRun`, after a copy of these parts.
    Revert(Vec<BackupPart>),
}

/// Plans the rollback of the unfinished change, or else of the last deployment.
pub fn rollback(ledger: &Ledger, observed: &Observed) -> Result<Plan, Refusal> {
    let (subject, target) = match (&ledger.pending, &ledger.candidate, ledger.deployments.as_slice()) {
        (Some(Pending::RemoveData), ..) => return Err(Refusal::Removing),
        (_, Some(candidate), committed) => (candidate, committed.last()),
        (Some(Pending::Restore { started: false, .. }), None, _) => return resume(ledger),
        (Some(Pending::Restore { copy, .. }), None, [.., current]) => {
            let copy = copy.as_ref().and_then(|id| ledger.backup(id)).ok_or(Refusal::Restoring)?;
            refuse_uncovered(ledger, copy)?;
            return return_to(ledger, observed, Goal::Rollback, Some(current), DataStep::Restore(copy.clone()), false);
        }
        _ if ledger.removed => return Err(Refusal::NotDeployed),
        (_, None, [.., target, subject]) => (subject, Some(target)),
        (_, None, [only]) => return Err(Refusal::FirstVersion { version: only.version.name().to_owned() }),
        (_, None, []) => return Err(Refusal::NotDeployed),
    };
    let data = undo_migration(ledger, subject, target)?;
    // After a removal, a failed deployment returns to being removed.
    return_to(ledger, observed, Goal::Rollback, target.filter(|_| !ledger.removed), data, false)
}

/// Plans the restore of a backup under the last committed deployment. Older data is migrated afterwards.
pub fn restore(ledger: &Ledger, observed: &Observed, backup: &Arc<Backup>) -> Result<Plan, Refusal> {
    if ledger.pending == Some(Pending::RemoveData) {
        return Err(Refusal::Removing);
    }
    if !backup.data.damaged.is_empty() {
        return Err(Refusal::DamagedBackup);
    }
    refuse_uncovered(ledger, backup)?;
    let data = DataStep::Restore(backup.clone());
    let current = ledger.current().filter(|_| !ledger.removed).ok_or(Refusal::NotDeployed);
    let refusal = match current.and_then(|current| Ok((current, needs_migration(ledger, backup, &current.version)?))) {
        Ok((current, migrates)) => return return_to(ledger, observed, Goal::Restore, Some(current), data, migrates),
        Err(refusal) => refusal,
    };
    let Some(candidate) = ledger.candidate.as_ref().filter(|_| ledger.stores.is_some()) else { return Err(refusal) };
    if backup.has_store() {
        needs_migration(ledger, backup, &candidate.version)?;
    }
    let mut draft = Draft::new(ledger);
    replace_data(&mut draft, observed, Goal::RestoreData, data);
    draft.push(Action::Commit);
    Ok(draft.finish(Goal::RestoreData, None))
}

/// Whether a version must migrate the data of a backup before it can use it.
pub fn needs_migration(ledger: &Ledger, backup: &Backup, version: &Version) -> Result<bool, Refusal> {
    let (data, name) = (&backup.data, || version.name().to_owned());
    if !backup.has_store() {
        let readable = ledger.data.readers.contains(&version.schema);
        return if readable { Ok(false) } else { Err(Refusal::Unreadable { version: name() }) };
    }
    if data.readers.contains(&version.schema) {
        return Ok(false);
    }
    if let Some(newest) = data.newest().filter(|newest| newest.is_newer_than(version)) {
        return Err(Refusal::NewerData { version: name(), found: newest.application.clone() });
    }
    if let Some(found) = &backup.version {
        // Without a migration of its own, a version may still have changed the data.
        if version.level().is_none() && is_before(version.name(), found) {
            return Err(Refusal::NewerData { version: name(), found: found.clone() });
        }
        refuse_skipped(version, found)?;
    }
    match version.back() {
        Some(_) => Ok(true),
        None => refuse_unmigrated(version, data, false).map(|()| false),
    }
}

fn refuse_uncovered(ledger: &Ledger, backup: &Backup) -> Result<(), Refusal> {
    let uncovered = ledger.data.damaged.iter().find(|key| backup.parts().all(|part| part.key() != **key));
    uncovered.map_or(Ok(()), |part| Err(Refusal::NotCovered { part: part.clone() }))
}

/// Decides how to make the data usable by `target`. Without a target, returns it to its state before `subject`.
fn undo_migration(ledger: &Ledger, subject: &Deployment, target: Option<&Deployment>) -> Result<DataStep, Refusal> {
    let (version, migration) = (subject.version.name().to_owned(), subject.migration.as_ref());
    let migration = match target.map(|target| &target.version) {
        Some(target) if ledger.data.is_readable_by(target) => return Ok(DataStep::Keep),
        Some(target) => {
            let usable = migration.filter(|one| one.back != Back::Compatible && one.before.is_readable_by(target));
            usable.ok_or_else(|| match ledger.data.damaged.is_empty() {
                true => Refusal::Unreadable { version: target.name().to_owned() },
                false => Refusal::Restoring,
            })?
        }
        // Data that an earlier release of kk left behind, without a record of its version.
        None if ledger.removed && ledger.data.damaged.is_empty() && migration.is_none() => return Ok(DataStep::Keep),
        None => {
            let undoable = migration.filter(|one| ledger.removed && one.before.exists && one.back == Back::Restore);
            undoable.ok_or_else(|| Refusal::FirstVersion { version: version.clone() })?
        }
    };
    match migration.back {
        Back::Restore => {
            let backup = subject.backup.as_ref().and_then(|id| ledger.backup(id));
            let mut backup = Backup::clone(backup.ok_or(Refusal::BackupGone { version })?);
            // A store that the migration's version dropped was not migrated.
            backup.files.retain(|file| match &file.part {
                BackupPart::Dump(dump) => !dump.restore.is_empty() && subject.version.engines.contains_key(&dump.store),
                BackupPart::Files { .. } => true,
            });
            refuse_uncovered(ledger, &backup)?;
            Ok(DataStep::Restore(Arc::new(backup)))
        }
        Back::Command if !ledger.data.damaged.is_empty() => Err(Refusal::Restoring),
        Back::Command if ledger.data.newest().is_some_and(|newest| newest.schema == migration.schema) => {
            Ok(DataStep::Revert(subject.version.dumps.iter().cloned().map(BackupPart::Dump).collect()))
        }
        Back::Command | Back::Compatible | Back::Never => Err(Refusal::NoRollback { version }),
    }
}

/// Adds the actions up to and including the change of the data.
fn replace_data(draft: &mut Draft<'_>, observed: &Observed, goal: Goal, data: DataStep) {
    let ledger = draft.ledger;
    let reopens = goal == Goal::Rollback && ledger.candidate.is_none() && !undoes_restore(ledger);
    let parts: Vec<BackupPart> = match &data {
        DataStep::Keep => {
            draft.push(Action::Begin);
            draft.push_if(ledger.job.is_some(), Action::StopJobs);
            return draft.push_if(reopens, Action::Reopen);
        }
        DataStep::Revert(_) if observed.job_alive && ledger.job.as_ref().is_some_and(|job| job.reverts) => {
            return draft.actions.extend([Action::Begin, Action::Revert { adopt: true }]);
        }
        DataStep::Revert(parts) => parts.clone(),
        DataStep::Restore(backup) => {
            draft.push(Action::Verify(backup.clone()));
            backup.parts().cloned().collect()
        }
    };
    let (damaged, stop) = (&ledger.data.damaged, Action::Stop { claims: claims_of(&parts) });
    let is_damaged = |part: &BackupPart| damaged.contains(&part.key());
    let lost = |part: &BackupPart| goal != Goal::Rollback && observed.lost_parts.contains(&part.key());
    draft.push(Action::Begin);
    if goal != Goal::Rollback && !observed.lost_claims.is_empty() {
        let claims = observed.lost_claims.iter().cloned().collect();
        let parts = parts.iter().filter(|part| lost(part)).map(BackupPart::key).collect();
        draft.actions.extend([Action::Stop { claims: Vec::new() }, Action::ReplaceVolumes { claims, parts }]);
    }
    if ledger.stores_are_changing() {
        draft.revive_stores();
    }
    let damaged_dump = parts.iter().any(|part| matches!(part, BackupPart::Dump(_)) && is_damaged(part));
    draft.push_if(damaged_dump, Action::RestartStores);
    // A store may never become ready on files that are half restored.
    let damaged_store =
        parts.iter().any(|part| matches!(part, BackupPart::Files { store: true, .. }) && is_damaged(part));
    draft.push_if(!damaged_store, Action::StartStores { of: None });
    draft.push(stop);
    let (broken, intact) = parts.iter().filter(|part| !lost(part)).cloned().partition(is_damaged);
    draft.back_up(Purpose::SafetyCopy, intact, true);
    draft.back_up(Purpose::SafetyCopy, broken, false);
    draft.push_if(reopens, Action::Reopen);
    match data {
        DataStep::Restore(backup) => draft.push(Action::Restore(backup)),
        DataStep::Revert(_) | DataStep::Keep => draft.push(Action::Revert { adopt: false }),
    }
}

fn undoes_restore(ledger: &Ledger) -> bool {
    matches!(ledger.pending, Some(Pending::Restore { .. }))
}

/// Brings data, stores and services to a committed deployment; without one, uninstalls everything.
fn return_to(
    ledger: &Ledger,
    observed: &Observed,
    goal: Goal,
    target: Option<&Deployment>,
    data: DataStep,
    migrates: bool,
) -> Result<Plan, Refusal> {
    let mut draft = Draft::new(ledger);
    let stores_run = observed.stores_ready || !matches!(data, DataStep::Keep);
    replace_data(&mut draft, observed, goal, data);
    let Some(target) = target else {
        draft.uninstall_all();
        draft.push(Action::Commit);
        return Ok(draft.finish(goal, None));
    };
    let secrets = secret_changes(ledger, &target.version, &[])?;
    let (early_secrets, late_secrets) = if stores_run { (secrets, Vec::new()) } else { (Vec::new(), secrets) };
    draft.actions.extend(early_secrets);
    // An older image must not start on files that a newer one has run on.
    let own = target.stores.as_ref().filter(|stores| !ledger.changes_engine(&stores.version));
    match own {
        Some(stores) => draft.roll_back(Role::Store, &stores.releases, &stores.version),
        None => draft.revive_stores(),
    }
    draft.push(Action::StartStores { of: own.map(|stores| stores.version.clone()) });
    draft.actions.extend(late_secrets);
    draft.push_if(migrates, Action::Migrate { back: Back::Never, adopt: false });
    draft.roll_back(Role::Service, &target.services, &target.version);
    draft.push(Action::Start);
    draft.push_if(target.version.record.application.check.is_some(), Action::Check);
    draft.actions.extend([Action::Commit, Action::Prune]);
    let keeps_stores = own.is_none() && ledger.changes_engine(&target.version);
    Ok(Plan { keeps_stores, ..draft.finish(goal, Some(target.version.clone())) })
}
