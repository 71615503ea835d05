//! `kk app backups`: lists the backups of an application, and deletes one.

use std::path::Path;

use serde::Serialize;

use super::change::{planned, propose_and_run, refused};
use super::destination::{Destination, Settings};
use super::list::timestamp;
use super::reached::{Opened, ReachedCluster, Seen};
use super::{AppLookOptions, not_there, refuse_name};
use crate::change::{Driver, Halt, Proposal, Question};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::jobs::other_cluster::WhichCluster;
use crate::kube::ArchiveEntry;
use crate::ledger::{Backup, BackupPart, Purpose, plan};
use crate::run::Command;
use crate::{backup, printable, say};

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BackupRow {
    pub id: String,
    pub taken: String,
    /// The version whose data it contains.
    pub version: Option<String>,
    pub purpose: Purpose,
    pub location: String,
    /// Whether the file was found at its location; `None` if kk has not checked.
    pub found: Option<bool>,
    pub size: Option<u64>,
    /// The digest of each of its files.
    pub sha256: Vec<Digest>,
    pub covers: Vec<String>,
    pub left_out: Vec<String>,
}

impl BackupRow {
    pub(super) fn of_volumes(backup: &Backup) -> Self {
        Self {
            id: printable::value(&backup.id),
            taken: timestamp(backup.taken),
            version: backup.version.as_deref().map(printable::value),
            purpose: backup.purpose,
            location: backup.parts().map(|part| format!("pvc/{}", part.backup_claim())).collect::<Vec<_>>().join(", "),
            found: None,
            size: backup.files.iter().map(|file| file.size).try_fold(0, |sum: u64, size| sum.checked_add(size?)),
            sha256: backup.files.iter().filter_map(|file| file.sha256).collect(),
            covers: backup.parts().map(BackupPart::key).collect(),
            left_out: Vec::new(),
        }
    }

    pub(super) fn of_archive(entry: &ArchiveEntry) -> Self {
        Self {
            id: printable::value(&entry.id),
            taken: timestamp(entry.taken),
            version: entry.version.as_deref().map(printable::value),
            purpose: Purpose::Archive,
            location: printable::message(&entry.location),
            found: None,
            size: Some(entry.size),
            sha256: vec![entry.sha256],
            covers: entry.covers.clone(),
            left_out: entry.left_out.clone(),
        }
    }
}

/// Lists backups, newest first: those in the ledger, and those at the destination, which a new cluster does not know.
pub async fn list(
    options: &AppLookOptions,
    name: &str,
    settings: Option<&Path>,
    events: &Events,
) -> Result<Vec<BackupRow>, JobError> {
    refuse_name(name)?;
    let seen = Seen::by(&options.cluster, &options.connect).await?;
    let (application, ledger) = seen.api().load(name, events).await?;
    let settings = Settings::of(&seen.cluster, settings)?;
    if ledger.is_none() && settings.is_none() {
        return Err(not_there(name));
    }
    let listed = async {
        let Some(settings) = &settings else { return Ok(None) };
        let destination = settings.destination(&seen.hosts, name)?;
        Ok::<_, JobError>(Some((destination.list().await?, destination)))
    };
    let listed = listed.await.unwrap_or_else(|error| {
        events.emit(Event::Warning { message: printable::chain(&error) });
        None
    });
    let backups = ledger.iter().flat_map(|ledger| &ledger.backups).filter(|backup| backup.complete);
    let mut rows: Vec<BackupRow> = backups.map(|backup| BackupRow::of_volumes(backup)).collect();
    let entries = &application.stored.archives.entries;
    for entry in entries {
        let stored = listed.as_ref().filter(|_| entry.at_destination).map(|(stored, _)| stored);
        let found = stored.map(|stored| stored.iter().any(|one| one.id == entry.id && one.size == entry.size));
        rows.push(BackupRow { found, ..BackupRow::of_archive(entry) });
    }
    if let Some((stored, destination)) = listed {
        let unknown = stored.into_iter().filter(|one| entries.iter().all(|entry| entry.id != one.id));
        rows.extend(unknown.map(|one| BackupRow {
            taken: backup::taken(&one.id).map(timestamp).unwrap_or_default(),
            version: None,
            purpose: Purpose::Archive,
            location: destination.location(&one.id),
            found: Some(true),
            size: Some(one.size),
            sha256: Vec::new(),
            covers: Vec::new(),
            left_out: Vec::new(),
            id: one.id,
        }));
    }
    rows.sort_by(|one, other| (&other.taken, &other.id).cmp(&(&one.taken, &one.id)));
    Ok(rows)
}

/// Asks for confirmation, then deletes one backup from the backup volumes or the destination.
pub async fn delete(
    driver: &Driver,
    which: &WhichCluster,
    name: &str,
    id: &str,
    settings: Option<&Path>,
) -> Result<(), Halt> {
    refuse_name(name)?;
    driver.require_signature(&which.read()?)?;
    let reached = ReachedCluster::to_change(driver, which, Command::AppBackup).await?;
    let Opened { mut application, mut ledger, exists, .. } = reached.api().open(name, &driver.events).await?;
    let question = say!("Delete it?");
    if let Some(backup) = ledger.backup(id).cloned() {
        reached.connected.site.add_bundles(name, &mut ledger)?;
        let refusal = |refusal| refused(format!("the backup {id} cannot be deleted"), name, &ledger, &refusal);
        let plan = plan::delete_backup(&ledger, &backup).map_err(refusal)?;
        let needed_by = ledger
            .deployments
            .iter()
            .find(|one| one.backup.as_deref() == Some(id))
            .map(|one| one.version.name().to_owned());
        let summary = |language| {
            let warning = |version: &String| say!(in language, "A rollback from {version} can then no longer restore the data.\n", version);
            say!(in language, "This deletes the backup {id} of {name} permanently.\n", id, name)
                + &needed_by.as_ref().map(warning).unwrap_or_default()
        };
        return propose_and_run(driver, &reached, planned(&reached, application, ledger, plan), summary, question)
            .await;
    }
    let settings = Settings::of(&reached.cluster, settings)?.ok_or_else(|| unknown(name, id))?;
    let destination = settings.destination(&reached.connected.hosts, name)?;
    if destination.list().await?.iter().all(|backup| backup.id != id) {
        return Err(unknown(name, id).into());
    }
    let location = destination.location(id);
    let summary = |language| say!(in language, "This deletes {location} permanently.\n", location);
    driver
        .approve(&reached.connected, Proposal::new([], Question::Required(question)).about(name).summary(summary))
        .await?;
    delete_at(&destination, id.to_owned()).await?;
    if exists {
        application
            .stored
            .update_archives(&application.kubectl, |log| log.entries.retain(|entry| entry.id != id))
            .await?;
    }
    Ok(())
}

/// Deletes a backup at the destination and returns its former location.
pub(super) async fn delete_at(destination: &Destination, id: String) -> Result<String, JobError> {
    let (location, destination) = (destination.location(&id), destination.clone());
    let deleted =
        tokio::task::spawn_blocking(move || destination.delete(&id)).await.map_err(std::io::Error::from).flatten();
    deleted.map_err(|source| {
        JobError::new(Kind::Host, format!("the backup {location} cannot be deleted")).because(source)
    })?;
    Ok(location)
}

pub(super) fn unknown(name: &str, id: &str) -> JobError {
    JobError::new(Kind::File, format!("{name} has no backup {id:?}"))
        .hint(format!("kk app backups {name} lists the backups"))
}
