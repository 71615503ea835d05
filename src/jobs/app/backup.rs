//! `kk app backup`: backs up the stores and volumes of an application, and reports what it omits.

use std::path::PathBuf;

use age::pq::Recipient;
use time::OffsetDateTime;

use super::backups::BackupRow;
use super::change::{Change, planned, refused};
use super::destination::{Destination, Settings};
use super::reached::{Opened, ReachedCluster};
use super::{refuse_name, schedule};
use crate::backup::Upload;
use crate::backup::archive::{ExposedSecret, Header};
use crate::backup::directory::{self, FileUpload};
use crate::change::{Driver, Halt, Later, Proposal, Question};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::jobs::other_cluster::WhichCluster;
use crate::kube::volumes::{Coverage, coverage};
use crate::kube::{Application, ArchiveEntry, Export, FailedBackup};
use crate::ledger::{AttemptState, Backup, BackupFile, BackupPart, Goal, Purpose, Run, Target, plan};
use crate::run::Command;
use crate::site::Connected;

/// The maximum number of off-cluster backups kept in the log.
const LOGGED: usize = 500;

pub struct AppBackupOptions {
    pub cluster: WhichCluster,
    pub name: String,
    /// A file or directory on this machine.
    pub to: Option<PathBuf>,
    /// A file with the fields of `spec.backups`.
    pub settings: Option<PathBuf>,
    pub stop: bool,
}

/// The destination of this run.
enum Place {
    Volumes,
    File(PathBuf),
    Destination(Destination, u32),
}

/// Takes one backup: to the given file or destination, or else to the application's backup volumes.
pub async fn run(driver: &Driver, options: AppBackupOptions) -> Result<BackupRow, Halt> {
    let AppBackupOptions { cluster: which, name, to, settings, stop } = options;
    refuse_name(&name)?;
    let cluster = which.read()?;
    let settings = Settings::of(&cluster, settings.as_deref())?;
    if let Some(path) = to.as_ref().filter(|path| !path.is_dir())
        && files::look_at_output(path)?.is_there
    {
        return Err(JobError::new(Kind::Declined, format!("{} exists already", path.display()))
            .hint("name a new file, or a directory")
            .into());
    }
    let reached = match &which {
        WhichCluster::File(_) if to.is_some() && !stop => ReachedCluster::to_read(driver, cluster).await?,
        _ => ReachedCluster::to_change(driver, &which, Command::AppBackup).await?,
    };
    let mut opened = reached.open(&name).await?;
    let place = match (to, &settings) {
        (Some(path), _) => Place::File(path),
        (None, None) => Place::Volumes,
        (None, Some(settings)) if settings.local => {
            Place::Destination(settings.destination(&reached.connected.hosts, &name)?, settings.backups.keep)
        }
        (None, Some(_)) if stop => {
            return Err(JobError::new(Kind::Usage, "--stop does not apply to the backups of the cluster file")
                .hint("set spec.backups.stop, or add --to FILE")
                .into());
        }
        (None, Some(settings)) => {
            let entry = schedule::install_and_run(driver, &reached, &mut opened.application, settings).await?;
            warn_left_out(&entry.left_out, &driver.events);
            return Ok(BackupRow::of_archive(&entry));
        }
    };
    let scheduled = matches!(place, Place::Destination(..));
    let stop = stop || (scheduled && settings.as_ref().is_some_and(|settings| settings.backups.stop));
    let (kubectl, mut stored) = (opened.application.kubectl.clone(), opened.application.stored.clone());
    let result = take(driver, &reached, opened, place, settings.as_ref(), stop).await;
    if let Err(Halt::Failed(error)) = &result
        && scheduled
        && driver.may_change()
    {
        let (time, reason) = (OffsetDateTime::now_utc().unix_timestamp(), crate::printable::chain(error));
        let failure = FailedBackup { time, reason, details: error.details.clone() };
        // If this fails too, kk status still reports the backup as late.
        let _ = stored.update_archives(&kubectl, |log| log.failure = Some(failure)).await;
    }
    result
}

async fn take(
    driver: &Driver,
    reached: &ReachedCluster,
    opened: Opened,
    place: Place,
    settings: Option<&Settings>,
    stop: bool,
) -> Result<BackupRow, Halt> {
    let Opened { application, ledger, snapshot, .. } = opened;
    let (name, connected) = (application.name().to_owned(), &reached.connected);
    let refusal = |refusal| refused(format!("{name} cannot be backed up"), &name, &ledger, &refusal);
    if let Some(attempt) =
        ledger.attempts.last().filter(|last| last.state == AttemptState::Running && last.goal != Goal::Backup)
    {
        return Err(refusal(plan::Refusal::Unfinished { version: attempt.version.clone() }).into());
    }
    let running = ledger.running().ok_or_else(|| refusal(plan::Refusal::NotDeployed))?;
    let Coverage { parts, left_out } = coverage(&name, &snapshot, &ledger, &running.version, stop);
    if parts.is_empty() {
        return Err(JobError::new(Kind::Preflight, format!("a backup of {name} would contain no data"))
            .details(left_out)
            .into());
    }
    warn_left_out(&left_out, &connected.events);
    let purpose = if matches!(place, Place::Volumes) { Purpose::Manual } else { Purpose::Archive };
    let plan = plan::backup(&ledger, parts.clone(), purpose, stop).map_err(refusal)?;
    let (mut run, plan) = planned(reached, application, ledger, plan);
    let mut approval =
        driver.approve(connected, Proposal::new([&plan], Question::None).about(&name).later(Later::Recovery)).await?;
    let id = run.id.clone();
    let location = match &place {
        Place::Volumes => String::new(),
        Place::File(path) => {
            let path = if path.is_dir() { directory::path(path, &format!("{name}-{id}")) } else { path.clone() };
            let location = std::path::absolute(&path).unwrap_or(path.clone()).display().to_string();
            let create = move || FileUpload::create(&path).map(|file| Box::new(file) as Box<dyn Upload>);
            run.target.export = Some(Export {
                create: Box::new(create),
                recipient: recipient(connected, settings)?,
                header: header(&run, &parts, &left_out).await?,
            });
            location
        }
        Place::Destination(destination, _) => {
            let (location, destination, id) = (destination.location(&id), destination.clone(), id.clone());
            let create = Box::new(move || destination.create(&id));
            run.target.export = Some(Export {
                create,
                recipient: recipient(connected, settings)?,
                header: header(&run, &parts, &left_out).await?,
            });
            location
        }
    };
    let version = run.plan.version.as_ref().map(|version| version.name().to_owned());
    let (taken, change) = (run.target.now(), Change::new(&reached.cluster, connected, run));
    change.execute(approval.next_plan()?, &approval).await?;

    let mut run = change.run().await;
    let Some((size, sha256)) = run.target.exported else {
        let message = "This backup is on the same node as the data, and is lost with it. Use --to FILE or spec.backups for a copy elsewhere.";
        connected.events.emit(Event::Warning { message: message.to_owned() });
        let backup =
            run.ledger.backup(&id).ok_or_else(|| JobError::new(Kind::Internal, "the ledger has no such backup"))?;
        return Ok(BackupRow { left_out, ..BackupRow::of_volumes(backup) });
    };
    let (covers, at_destination) =
        (parts.iter().map(BackupPart::key).collect(), matches!(place, Place::Destination(..)));
    let entry = ArchiveEntry { id, taken, version, location, at_destination, size, sha256, covers, left_out };
    let Application { kubectl, stored, .. } = &mut run.target;
    stored
        .update_archives(kubectl, |log| {
            log.entries.drain(..log.entries.len().saturating_sub(LOGGED));
            log.entries.push(entry.clone());
            log.failure = log.failure.take().filter(|_| !at_destination);
        })
        .await?;
    if let Place::Destination(destination, keep) = place {
        let kept = apply_retention(destination, keep, &entry.id, &connected.events).await?;
        stored
            .update_archives(kubectl, |log| log.entries.retain(|one| !one.at_destination || kept.contains(&one.id)))
            .await?;
    }
    Ok(BackupRow::of_archive(&entry))
}

fn warn_left_out(left_out: &[String], events: &Events) {
    left_out.iter().for_each(|reason| events.emit(Event::Warning { message: format!("Not in the backup: {reason}") }));
}

/// The key that backups are encrypted to.
pub(super) fn recipient(connected: &Connected, settings: Option<&Settings>) -> Result<Recipient, JobError> {
    let named = settings.and_then(|settings| settings.backups.recipient.parse().ok());
    named.map_or_else(|| connected.site.backup_recipient(&connected.events), Ok)
}

async fn header(run: &Run<Application>, parts: &[BackupPart], left_out: &[String]) -> Result<Header, JobError> {
    let (Run { target: application, ledger, .. }, version) = (run, run.plan.version.clone().unwrap_or_default());
    let record = &version.record;
    let secrets = application
        .secrets
        .0
        .get(&record.secret)
        .ok_or_else(|| JobError::new(Kind::Host, format!("the Secret {} no longer exists", record.secret)))?;
    let chart_secrets =
        if record.application.charts.is_empty() { Vec::new() } else { application.chart_secrets(ledger).await? };
    Ok(Header {
        format: Header::FORMAT,
        name: application.name().to_owned(),
        product: record.product.clone(),
        bundle: version.bundle.clone(),
        backup: Backup {
            id: run.id.clone(),
            purpose: Purpose::Archive,
            taken: application.now(),
            complete: true,
            version: ledger.data_origin().map(str::to_owned),
            data: ledger.data.clone(),
            files: parts.iter().map(|part| BackupFile { part: part.clone(), size: None, sha256: None }).collect(),
        },
        answers: record.answers.clone(),
        secrets: secrets.iter().map(|(name, value)| (name.clone(), ExposedSecret(value.clone()))).collect(),
        chart_secrets: chart_secrets.into_iter().map(ExposedSecret).collect(),
        left_out: left_out.to_vec(),
    })
}

/// Deletes the oldest backups beyond `keep`, never the one that was just taken. Returns the IDs that are left.
async fn apply_retention(
    destination: Destination,
    keep: u32,
    new: &str,
    events: &Events,
) -> Result<Vec<String>, JobError> {
    let mut ids: Vec<String> =
        destination.list().await?.into_iter().map(|backup| backup.id).filter(|id| id != new).collect();
    for id in ids.drain(..ids.len().saturating_sub(keep.saturating_sub(1) as usize)).collect::<Vec<_>>() {
        let location = super::backups::delete_at(&destination, id).await?;
        events.emit(Event::Note { message: format!("deleted the expired backup {location}") });
    }
    ids.push(new.to_owned());
    Ok(ids)
}
