//! The plan of a deployment: dry run, record, stop, back up, change stores, migrate, change services, check, commit.

use std::sync::Arc;

use super::{
    Draft, Refusal, refuse_skipped, refuse_unmigrated, refuse_while_damaged, rollback, secret_changes, unfinished,
};
use crate::application::Back;
use crate::ledger::{
    Action, Backup, BackupPart, Dump, Goal, KEPT, Ledger, Observed, Plan, Purpose, ReleaseDigest, Role, Version,
};

/// What the operator has allowed.
#[derive(Clone, Debug, Default)]
pub struct DeployOptions {
    pub allow_downgrade: bool,
    pub skip_backup: bool,
    /// Secret settings whose new value the store already has.
    pub applied_secrets: Vec<String>,
}

/// Plans the deployment of a version. It continues an unfinished deployment of the same version.
pub fn deploy(
    ledger: &Ledger,
    observed: &Observed,
    version: &Arc<Version>,
    options: &DeployOptions,
) -> Result<Plan, Refusal> {
    refuse_while_damaged(ledger)?;
    let candidate = ledger.candidate.as_ref();
    // A change that cannot be rolled back can only be finished, so any version may replace it.
    if candidate.is_some_and(|one| one.version.name() != version.name()) && rollback(ledger, observed).is_ok() {
        return Err(unfinished(ledger));
    }
    refuse_unfit_data(ledger, version, options)?;
    let secrets = secret_changes(ledger, version, &options.applied_secrets)?;
    let migrates = needs_migration(ledger, version);
    let keeps_stores = !options.allow_downgrade && has_older_engine(ledger, version);
    let changes_stores =
        if keeps_stores { ledger.stores_are_changing() } else { differs(ledger, Role::Store, &version.stores) };
    let mut draft = Draft::new(ledger);
    if !(migrates || changes_stores || !secrets.is_empty() || is_new(ledger, version)) {
        draft.push_if(!version.stores.is_empty(), Action::StartStores { of: None });
        draft.push(Action::Start);
        draft.push_if(version.record.application.check.is_some(), Action::Check);
        return Ok(draft.finish(Goal::Deploy, Some(version.clone())));
    }

    let started = candidate.and_then(|candidate| candidate.migration.as_ref());
    let adopt = migrates
        && !changes_stores
        && secrets.is_empty()
        && observed.job_alive
        && ledger.job.as_ref().is_some_and(|job| !job.reverts)
        && started.is_some_and(|started| started.schema == version.schema);
    let backups = match ledger.data.exists && !options.skip_backup && !adopt {
        true => Backups::choose(ledger, observed, version, migrates, changes_stores),
        false => Backups::default(),
    };
    let back = rollback_rule(ledger, version, &backups);
    let previous_runs_on = back == Back::Compatible
        && candidate.is_none_or(|candidate| candidate.version.schema == version.schema)
        && ledger.current().is_some_and(|current| ledger.data.is_readable_by(&current.version));
    let stops = ledger.data.exists
        && !adopt
        && ((migrates && !previous_runs_on)
            || (ledger.changes_engine(version) && !keeps_stores)
            || !secrets.is_empty());

    // A rollback returns to the backup of the first attempt, so this one may be the only copy of what was written since.
    let purpose = if started.is_some() && stops { Purpose::SafetyCopy } else { Purpose::PreUpgrade };

    draft.actions.extend([Action::Validate, Action::Begin, Action::CreateSecrets]);
    if !backups.early.is_empty() && !observed.stores_ready {
        draft.revive_stores();
        draft.push(Action::StartStores { of: None });
    }
    draft.push_if(stops, Action::Stop { claims: Vec::new() });
    draft.push_if(!stops && !adopt && ledger.job.is_some(), Action::StopJobs);
    draft.back_up(purpose, backups.early.clone(), true);
    // A store's readiness probe may log in with the new password, so a running store gets it first.
    let (early_secrets, late_secrets) =
        if observed.stores_ready { (secrets, Vec::new()) } else { (Vec::new(), secrets) };
    draft.actions.extend(early_secrets);
    match keeps_stores {
        true => draft.revive_stores(),
        false => install(&mut draft, Role::Store, &version.stores),
    }
    draft.push(Action::StartStores { of: (!keeps_stores).then(|| version.clone()) });
    draft.actions.extend(late_secrets);
    draft.back_up(purpose, backups.late.clone(), true);
    draft.push_if(migrates, Action::Migrate { back, adopt });
    install(&mut draft, Role::Service, &version.services);
    draft.push(Action::Start);
    draft.push_if(version.record.application.check.is_some(), Action::Check);
    draft.push(Action::Commit);
    if backups.last().is_some() && purpose == Purpose::PreUpgrade {
        draft.actions.extend(expired(ledger).cloned().map(Action::DeleteBackup));
    }
    draft.push(Action::Prune);
    Ok(Plan { keeps_stores, ..draft.finish(Goal::Deploy, Some(version.clone())) })
}

fn refuse_unfit_data(ledger: &Ledger, version: &Version, options: &DeployOptions) -> Result<(), Refusal> {
    let (data, current) = (&ledger.data, ledger.current().map(|current| &current.version));
    let name = || version.name().to_owned();
    if let Some(current) = current.filter(|_| !options.allow_downgrade)
        && let Some(deployed) = current.record.application.release
        && version.record.application.release.is_none_or(|release| release < deployed)
    {
        return Err(Refusal::Older { version: name(), deployed: current.name().to_owned() });
    }
    if data.is_readable_by(version) {
        return Ok(());
    }
    let usable = current.is_some_and(|current| data.is_readable_by(current));
    let numbered = |level: Option<u32>| level.is_some() && version.level().is_some();
    let newest = data.newest().filter(|newest| newest.is_newer_than(version));
    if let Some(newest) = newest.filter(|newest| !options.allow_downgrade && (!usable || numbered(newest.level))) {
        return Err(Refusal::NewerData { version: name(), found: newest.application.clone() });
    }
    ledger.data_origin().map_or(Ok(()), |found| refuse_skipped(version, found))?;
    version.back().map_or_else(|| refuse_unmigrated(version, data, usable), |_| Ok(()))
}

/// Whether a rollback has left a newer image on the volumes than the version names.
fn has_older_engine(ledger: &Ledger, version: &Version) -> bool {
    ledger.changes_engine(version)
        && (ledger.current().is_some_and(|current| current.version.engines == version.engines)
            || ledger.stores.as_ref().is_some_and(|stores| version.is_older_than(&stores.version)))
}

/// A migration runs again after a rollback, even a compatible one: the old version has written rows since.
fn needs_migration(ledger: &Ledger, version: &Version) -> bool {
    let deployed = ledger.current().is_some_and(|current| current.version.schema == version.schema);
    let migration = ledger.candidate.as_ref().and_then(|candidate| candidate.migration.as_ref());
    let migrated = migration.is_some_and(|migration| migration.finished && migration.schema == version.schema);
    let ahead = ledger.data.newest().is_some_and(|newest| newest.is_newer_than(version));
    version.back().is_some() && !(ledger.data.is_readable_by(version) && (deployed || migrated || ahead))
}

/// Whether anything but the stores and the data differs from what is recorded.
fn is_new(ledger: &Ledger, version: &Version) -> bool {
    let digest = |version: &Version| version.bundle.as_ref().map(|bundle| bundle.digest);
    let same = |running: &Version| running.fingerprint == version.fingerprint && digest(running) == digest(version);
    ledger.pending.is_some()
        || ledger.candidate.is_some()
        || !ledger.running().is_some_and(|running| same(&running.version))
        || differs(ledger, Role::Service, &version.services)
}

fn differs(ledger: &Ledger, role: Role, wanted: &[ReleaseDigest]) -> bool {
    ledger.releases_of(role).count() != wanted.len()
        || wanted.iter().any(|release| !ledger.has_installed(&release.name, &release.digest))
}

fn install(draft: &mut Draft<'_>, role: Role, wanted: &[ReleaseDigest]) {
    draft.uninstall_others(role, |name| wanted.iter().any(|release| release.name == name));
    for release in wanted {
        draft.push_if(!draft.will_have(&release.name, role, &release.digest), Action::Install(release.clone(), role));
    }
}

/// The backups that a deployment takes.
#[derive(Default)]
struct Backups {
    /// Taken before the stores change.
    early: Vec<BackupPart>,
    /// Taken after the stores change: new stores, and those that were not running before.
    late: Vec<BackupPart>,
}

impl Backups {
    fn choose(ledger: &Ledger, observed: &Observed, version: &Version, migrates: bool, changes_stores: bool) -> Self {
        // The new version's commands come first, because the vendor has tested the upgrade with them.
        let mut dumps: Vec<&Dump> = Vec::new();
        for dump in version.dumps.iter().chain(ledger.versions().flat_map(|known| &known.dumps)) {
            if dumps.iter().all(|known| known.store != dump.store) {
                dumps.push(dump);
            }
        }
        let of = |version: &Version| -> Vec<BackupPart> {
            let present = dumps.iter().filter(|dump| version.engines.contains_key(&dump.store));
            present.map(|dump| BackupPart::Dump((*dump).clone())).collect()
        };
        // The new image may be converting the files. The old one must not start on them, and their backup exists.
        let converting = ledger.candidate.as_ref().is_some_and(|candidate| candidate.backup.is_some())
            && ledger.applied_stores(observed).is_some_and(|applied| applied.engines == version.engines);
        let old_stores_run = observed.stores_ready || (ledger.changes_engine(version) && !converting);
        let old = ledger.stores.as_ref().filter(|_| (migrates || changes_stores) && old_stores_run);
        let early = old.map(|stores| of(&stores.version)).unwrap_or_default();
        let mut late = if migrates { of(version) } else { Vec::new() };
        if late.iter().all(|part| early.contains(part)) {
            late.clear();
        }
        Self { early, late }
    }

    /// Returns the backup that a rollback restores.
    fn last(&self) -> Option<&[BackupPart]> {
        [&self.late, &self.early].into_iter().find(|parts| !parts.is_empty()).map(Vec::as_slice)
    }
}

/// Returns the vendor's rule, or a stricter one if this site does not meet its conditions.
fn rollback_rule(ledger: &Ledger, version: &Version, backups: &Backups) -> Back {
    let candidate = ledger.candidate.as_ref();
    let started = candidate.and_then(|candidate| candidate.migration.as_ref());
    let before = started.map_or(&ledger.data, |started| &started.before);
    let deployed = ledger.current().and_then(|current| current.version.level());
    let levels =
        deployed.into_iter().chain(before.version.as_ref().and_then(|found| found.level)).min().zip(version.level());
    let own = match version.back().unwrap_or(Back::Compatible) {
        // These two rules apply only to the immediately preceding data version.
        Back::Compatible | Back::Command if levels.is_some_and(|(from, to)| to.saturating_sub(from) > 1) => {
            Back::Restore
        }
        rule => rule,
    };
    let rule = match started.map(|started| (started.schema == version.schema, started.back, own)) {
        None => own,
        Some((true, earlier, _)) | Some((false, earlier @ Back::Compatible, Back::Compatible)) => earlier,
        Some((false, Back::Restore, _) | (false, _, Back::Restore)) => Back::Restore,
        Some(_) => Back::Never,
    };
    let restorable = |part: &BackupPart| matches!(part, BackupPart::Dump(dump) if !dump.restore.is_empty());
    let has_backup = match candidate.filter(|_| started.is_some()) {
        Some(candidate) => candidate.backup.as_ref().is_some_and(|id| ledger.backup(id).is_some()),
        None => backups.last().is_some_and(|parts| parts.iter().any(restorable)),
    };
    if rule == Back::Restore && !has_backup { Back::Never } else { rule }
}

/// Pre-upgrade backups that are not among the newest once one more exists, and that no rollback needs.
fn expired(ledger: &Ledger) -> impl Iterator<Item = &Arc<Backup>> {
    let recent = ledger.deployments.iter().rev().take(KEPT - 1).chain(&ledger.candidate);
    let needed: Vec<&String> = recent.filter_map(|deployment| deployment.backup.as_ref()).collect();
    let all = ledger.backups.iter().rev().filter(|backup| backup.complete && backup.purpose == Purpose::PreUpgrade);
    all.skip(KEPT - 1).filter(move |backup| !needed.contains(&&backup.id))
}
