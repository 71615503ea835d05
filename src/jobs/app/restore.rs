//! `kk app restore`: takes a safety copy, then replaces an application's data with a backup. With a bundle, it first deploys the
//! application with the backup's settings and secrets, so that an empty cluster needs nothing else.

use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use super::backups::unknown;
use super::change::{planned, propose_and_run, refused};
use super::deploy::{self, AppDeployOptions};
use super::destination::Settings;
use super::reached::{Opened, ReachedCluster, Seen};
use super::refuse_name;
use crate::backup::archive::{ArchiveError, Header};
use crate::change::{Driver, Halt};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events, phase};
use crate::kube::{Application, ArchiveSource, volumes};
use crate::ledger::{Backup, BackupPart, Ledger, Purpose, Version, plan};
use crate::plan::summary;
use crate::run::Command;
use crate::site::read_backup_keys;
use crate::{disk, printable, say};

pub struct AppRestoreOptions {
    /// The application that was backed up.
    pub name: String,
    /// An ID, `latest`, or a file.
    pub backup: String,
    pub key: Option<PathBuf>,
    /// A file with the fields of `spec.backups`.
    pub settings: Option<PathBuf>,
    /// `deploy.name` is the application to restore into. The bundle may be empty.
    pub deploy: AppDeployOptions,
}

/// An off-cluster backup that has been read completely.
struct Archive {
    source: ArchiveSource,
    header: Header,
}

/// Verifies the backup, deploys the application if it does not exist, asks for confirmation, and restores.
pub async fn run(driver: &Driver, options: &AppRestoreOptions) -> Result<(), Halt> {
    let AppDeployOptions { cluster: which, install, .. } = &options.deploy;
    let (name, events) = (options.deploy.name.as_deref().unwrap_or(&options.name), &driver.events);
    [name, &options.name].into_iter().try_for_each(refuse_name)?;
    driver.require_signature(&which.read()?)?;
    let seen = Seen::by(which, &driver.connect).await?;
    let archive = find_archive(&seen, options, events).await?;
    let is_deployed = match (&archive, install.bundle.is_empty()) {
        (_, true) => true,
        _ => seen.api().load(name, events).await?.1.is_some_and(|ledger| ledger.running().is_some()),
    };
    if !is_deployed {
        if driver.is_reviewed() {
            let message =
                "This plan covers the deployment. Once that has run, the same command plans the restore.".to_owned();
            events.emit(Event::Warning { message });
        }
        deploy::run(driver, &options.deploy, archive.as_ref().map(|archive| &archive.header)).await?;
        if driver.is_reviewed() {
            // Exit code 0 would imply that the data was restored.
            return Err(
                JobError::new(Kind::Declined, format!("{name} is deployed, and its data is not restored yet")).into()
            );
        }
    }
    let reached = ReachedCluster::to_change(driver, which, Command::AppRestore).await?;
    let Opened { mut application, mut ledger, exists, mut observed, snapshot } =
        reached.api().open(name, events).await?;
    if !exists || (ledger.removed && ledger.candidate.is_none()) {
        return Err(JobError::new(
            Kind::Preflight,
            format!("{name} is not deployed on this cluster; nothing was changed"),
        )
        .hint("add -a BUNDLE to deploy it first")
        .into());
    }
    reached.connected.site.add_bundles(name, &mut ledger)?;
    volumes::find_lost(&application.kubectl, &snapshot, &ledger, &mut observed).await?;
    let backup = match archive {
        Some(Archive { source, header }) => {
            application.source = Some(source);
            warn_about(&header, &application, &ledger, events);
            Arc::new(adapt(&header, name, &ledger)?)
        }
        None => ledger.backup(&options.backup).cloned().ok_or_else(|| unknown(name, &options.backup))?,
    };
    refuse_unrestorable(&backup, &observed.lost_claims)?;
    let refusal = |refusal| refused(format!("the backup {} cannot be restored", backup.id), name, &ledger, &refusal);
    let plan = plan::restore(&ledger, &observed, &backup).map_err(refusal)?;
    let summary = |language| summary::return_to(language, name, &ledger, &plan);
    propose_and_run(
        driver,
        &reached,
        planned(&reached, application, ledger.clone(), plan.clone()),
        summary,
        say!("Restore it?"),
    )
    .await
}

/// Returns `None` if the backup is on the application's backup volumes.
async fn find_archive(seen: &Seen, options: &AppRestoreOptions, events: &Events) -> Result<Option<Archive>, JobError> {
    let (name, wanted) = (&options.name, options.backup.as_str());
    let of_file = |path: PathBuf| {
        (
            path.display().to_string(),
            Arc::new(move || Ok(Box::new(disk::open(&path)?) as Box<dyn Read + Send>)) as Arc<_>,
        )
    };
    let (location, open) = if Path::new(wanted).is_file() || wanted.contains('/') {
        of_file(wanted.into())
    } else {
        let (application, ledger) = seen.api().load(name, events).await?;
        if ledger.is_some_and(|ledger| ledger.backup(wanted).is_some()) {
            if options.deploy.name.as_ref().is_some_and(|other| other != name) {
                let message = format!(
                    "the backup {wanted} is on the volumes of {name}, and cannot be restored into another application"
                );
                return Err(JobError::new(Kind::Usage, message)
                    .hint(format!("kk app backup {name} --to FILE takes one that can")));
            }
            return Ok(None);
        }
        match application.stored.archives.entries.iter().find(|entry| entry.id == wanted && !entry.at_destination) {
            Some(entry) => of_file(entry.location.clone().into()),
            None => {
                let settings =
                    Settings::of(&seen.cluster, options.settings.as_deref())?.ok_or_else(|| unknown(name, wanted))?;
                let destination = settings.destination(&seen.hosts, name)?;
                let found =
                    destination.list().await?.into_iter().rev().find(|one| wanted == "latest" || one.id == wanted);
                let id = found.ok_or_else(|| unknown(name, wanted))?.id;
                (destination.location(&id), Arc::new(move || destination.open(&id)) as crate::kube::Opener)
            }
        }
    };
    let keys = Arc::new(read_backup_keys(&options.key.clone().unwrap_or_else(|| seen.site.backup_key()))?);
    let mut source = ArchiveSource { open, keys, sizes: None };
    let unreadable = |error: ArchiveError| {
        let hint = matches!(error, ArchiveError::OtherKey)
            .then_some("name the key of the site that took the backup with --backup-key FILE");
        let error = JobError::new(Kind::File, format!("the backup {location} cannot be restored; nothing was changed"))
            .because(error);
        hint.into_iter().fold(error, JobError::hint)
    };
    let (mut header, _) = source.reader().await.map_err(unreadable)?;
    if header.name != *name {
        let message = format!(
            "{location} is a backup of the application {}, not of {name}; nothing was changed",
            printable::value(&header.name)
        );
        return Err(JobError::new(Kind::File, message));
    }
    (header.backup.id, header.backup.purpose) = (printable::value(&header.backup.id), Purpose::Archive);
    phase("verify-backup", "Verify the backup", events, source.verify()).await.map_err(unreadable)?;
    Ok(Some(Archive { source, header }))
}

/// Replaces the application's name within the name of a chart's object.
fn renamed(text: &str, header: &Header, name: &str) -> String {
    format!("-{text}-").replacen(&format!("-{}-", header.name), &format!("-{name}-"), 1).trim_matches('-').to_owned()
}

fn refuse_other_product(header: &Header, version: &Version) -> Result<(), JobError> {
    if header.product == version.record.product {
        return Ok(());
    }
    let (found, wanted) = (printable::value(&header.product), &version.record.product);
    Err(JobError::new(
        Kind::File,
        format!("the backup belongs to the product {found}, not to {wanted}; nothing was changed"),
    ))
}

/// Checks that the backup can be restored into a version, and returns the Secrets of its charts for the application `name`.
pub(super) fn seed(header: &Header, name: &str, version: &Version) -> Result<Vec<SecretString>, JobError> {
    refuse_other_product(header, version)?;
    if header.backup.has_store() {
        let refusal = |refusal| {
            refused(format!("the backup {} cannot be restored", header.backup.id), name, &Ledger::default(), &refusal)
        };
        plan::needs_migration(&Ledger::default(), &header.backup, version).map_err(refusal)?;
    }
    let secret = |text: &str| {
        let saved: Value = serde_json::from_str(text).ok()?;
        let release = renamed(saved["metadata"]["annotations"]["meta.helm.sh/release-name"].as_str()?, header, name);
        let annotations = json!({ "meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": name });
        let labels = json!({ "app.kubernetes.io/managed-by": "Helm" });
        let metadata = json!({ "name": renamed(saved["metadata"]["name"].as_str()?, header, name), "labels": labels, "annotations": annotations });
        // The file is untrusted, so it may create only Secrets.
        let object = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": saved["type"], "data": saved["data"] });
        Some(SecretString::from(object.to_string()))
    };
    Ok(header.chart_secrets.iter().filter_map(|saved| secret(saved.0.expose_secret())).collect())
}

/// Returns the backup with the commands and claims of the deployed application. Commands in the file are never run, because anyone can
/// encrypt a backup.
fn adapt(header: &Header, name: &str, ledger: &Ledger) -> Result<Backup, JobError> {
    let mut backup = header.backup.clone();
    ledger.versions().next().map_or(Ok(()), |version| refuse_other_product(header, version))?;
    for file in &mut backup.files {
        let own = match &file.part {
            BackupPart::Dump(saved) => {
                let mut dumps = ledger
                    .current()
                    .map(|current| &current.version)
                    .into_iter()
                    .chain(ledger.versions())
                    .flat_map(|version| &version.dumps);
                dumps.find(|dump| dump.store == saved.store && !dump.restore.is_empty()).cloned().map(BackupPart::Dump)
            }
            BackupPart::Files { claim, store } => {
                let claim = [claim.clone(), renamed(claim, header, name)]
                    .into_iter()
                    .find(|claim| ledger.volumes.contains_key(claim));
                claim.map(|claim| BackupPart::Files { claim, store: *store })
            }
        };
        let key = printable::value(&file.part.key());
        file.part = own.ok_or_else(|| {
            JobError::new(
                Kind::Preflight,
                format!("the backup contains {key}, and the deployed version cannot restore that; nothing was changed"),
            )
            .hint("deploy the version that the backup was taken of, with the same settings")
        })?;
    }
    Ok(backup)
}

fn refuse_unrestorable(backup: &Backup, lost: &std::collections::BTreeSet<String>) -> Result<(), JobError> {
    let id = &backup.id;
    for part in backup.parts() {
        if backup.purpose != Purpose::Archive && lost.contains(&part.backup_claim()) {
            let message = format!("the backup {id} was on the volume {}, which is lost", part.backup_claim());
            return Err(JobError::new(Kind::Preflight, message).hint("restore a backup from outside the cluster"));
        } else if matches!(part, BackupPart::Dump(dump) if dump.restore.is_empty()) {
            return Err(JobError::new(
                Kind::Preflight,
                format!("the vendor provides no command that restores {}", part.key()),
            ));
        }
    }
    Ok(())
}

/// Warns about what a restore does not bring back.
fn warn_about(header: &Header, application: &Application, ledger: &Ledger, events: &Events) {
    let warn = |message| events.emit(Event::Warning { message });
    header.left_out.iter().for_each(|reason| warn(format!("Not in the backup: {}", printable::message(reason))));
    let secret = ledger.current().map_or("", |current| &current.version.record.secret);
    for (setting, saved) in &header.secrets {
        if application.secrets.value(secret, setting).is_some_and(|now| now.expose_secret() != saved.0.expose_secret())
        {
            warn(format!(
                "The secret {} had another value when the backup was taken. The current value stays.",
                printable::value(setting)
            ));
        }
    }
}
