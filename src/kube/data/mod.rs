//! Moves data between stores, volumes and backups. A transfer counts only if both ends report success and the same number of bytes.

mod shell;

use std::io::{self, Read, Write};
use std::sync::Arc;
use std::time::Duration;

use age::pq::{Identity, Recipient};

pub(super) use shell::{HELPER, exec};
use shell::{Report, Shell};

use super::{Application, Snapshot, data_limit};
use crate::backup::Upload;
use crate::backup::archive::{ArchiveError, Header, Reader, Writer};
use crate::digest::Digest;
use crate::host::{Script, Shared};
use crate::ledger::{Backup, BackupFile, BackupPart, Failure, Ledger, Plan, Purpose};
use crate::{printable, quantity};

/// A short `migrate.within` does not limit a restore or a scheduled backup, whose data has grown since the vendor chose it.
const LEAST_LIMIT: Duration = Duration::from_secs(6 * 3600);

/// Opens a backup file. Blocking.
pub type Opener = Arc<dyn Fn() -> io::Result<Box<dyn Read + Send>> + Send + Sync>;

/// A backup outside the cluster.
#[derive(Clone)]
pub struct ArchiveSource {
    pub open: Opener,
    pub keys: Arc<Vec<Identity>>,
    /// Sizes of the parts, known once the whole archive has been read.
    pub sizes: Option<Vec<u64>>,
}

impl ArchiveSource {
    pub async fn reader(&self) -> Result<(Header, Reader), ArchiveError> {
        let Self { open, keys, .. } = self.clone();
        let opened = tokio::task::spawn_blocking(move || Reader::open(open().map_err(ArchiveError::Io)?, &keys));
        opened.await.map_err(|error| ArchiveError::Io(error.into()))?
    }

    /// Reads the whole archive, at most once.
    pub async fn verify(&mut self) -> Result<(), ArchiveError> {
        if self.sizes.is_none() {
            let (header, reader) = self.reader().await?;
            let verified = tokio::task::spawn_blocking(move || reader.verify(header.backup.files.len()));
            self.sizes = Some(verified.await.map_err(|error| ArchiveError::Io(error.into()))??);
        }
        Ok(())
    }
}

/// A backup that is to be written outside the cluster.
pub struct Export {
    /// Blocking.
    pub create: Box<dyn FnOnce() -> io::Result<Box<dyn Upload>> + Send + Sync>,
    pub recipient: Recipient,
    pub header: Header,
}

/// The size and checksum of a backup file.
pub type Exported = (u64, Digest);

async fn blocking<T: Send + 'static>(work: impl FnOnce() -> io::Result<T> + Send + 'static) -> Result<T, Failure> {
    let done = tokio::task::spawn_blocking(work).await.map_err(io::Error::from).flatten();
    done.map_err(|error| Failure::new(format!("the backup cannot be written: {}", printable::chain(&error))))
}

fn unreadable(error: ArchiveError) -> Failure {
    Failure::new(format!("the backup cannot be read: {}", printable::chain(&error)))
}

fn file_name(id: &str, part: &BackupPart) -> String {
    match part {
        BackupPart::Dump(_) => id.to_owned(),
        BackupPart::Files { .. } => format!("{id}.tar"),
    }
}

/// Returns the `pod.sh` functions that produce and consume a part.
fn commands(part: &BackupPart) -> (Vec<String>, Vec<String>) {
    let call =
        |function: &str, command: &[String]| [function.to_owned()].into_iter().chain(command.iter().cloned()).collect();
    match part {
        BackupPart::Dump(dump) => (call("kk_send", &dump.run), call("kk_receive", &dump.restore)),
        BackupPart::Files { .. } => (call("kk_send", &["kk_pack".into()]), call("kk_receive", &["kk_unpack".into()])),
    }
}

fn words<const N: usize>(words: [&str; N]) -> Vec<String> {
    words.map(str::to_owned).into()
}

impl Application {
    /// Writes the backup that the ledger has just recorded to the backup volumes.
    pub(super) async fn back_up(
        &self,
        parts: &[BackupPart],
        plan: &Plan,
        ledger: &Ledger,
    ) -> Result<Vec<BackupFile>, Failure> {
        let backup = ledger.backups.last().ok_or_else(|| Failure::new("the ledger has no such backup"))?;
        // A rollback copies the data before it restores it, so there must be space for that as well.
        let twice =
            backup.purpose == Purpose::PreUpgrade && plan.migration() == Some(crate::application::Back::Restore);
        let limit = data_limit(plan.version.as_ref()).max(crate::application::duration::MIGRATION);
        let mut files = Vec::new();
        for part in parts {
            let (data, volume) = self.shells(part, ledger, true).await?;
            let written =
                self.write(part, (&data, &volume), &file_name(&backup.id, part), (twice, limit), ledger).await;
            self.close([data, volume]).await;
            files.push(written?);
        }
        Ok(files)
    }

    async fn write(
        &self,
        part: &BackupPart,
        (data, volume): (&Shell, &Shell),
        file: &str,
        (twice, limit): (bool, Duration),
        ledger: &Ledger,
    ) -> Result<BackupFile, Failure> {
        let needed = self.estimate(part, data, ledger).await?.to_string();
        let pipeline =
            data.pipe(&self.kubectl, commands(part).0, volume, words(["kk_receive", "kk_write", file, &needed]));
        let report = self.run_in_pods(&pipeline, None, Box::new(io::sink()), limit).await?;
        let size = report.number("size").filter(|size| report.is_complete(*size) && *size > 0);
        let full = report.text.contains("No space left")
            || size.zip(report.number("free")).is_some_and(|(size, free)| twice && free * 1024 < size);
        if let Some((size, sha256)) = size.zip(report.digest()).filter(|_| !full) {
            return Ok(BackupFile { part: part.clone(), size: Some(size), sha256: Some(sha256) });
        }
        let remove = volume.command(&self.kubectl, words(["rm", "-f", &format!("/kk-backups/{file}")]), false);
        let _ = self.run_in_pods(&remove, None, Box::new(io::sink()), limit).await;
        if !full {
            return Err(self.failed("the backup", part, &report).await);
        }
        let name = self.name();
        Err(Failure::new(format!("the backup volume {} is full", part.backup_claim()))
            .details(self.quoted(&report.text))
            .hint(format!("kk app backups {name} lists the backups, and deletes one with --delete ID")))
    }

    /// Returns the minimum size of a backup in KiB. A dump is assumed to be at least a quarter of the size of the database's files.
    async fn estimate(&self, part: &BackupPart, data: &Shell, ledger: &Ledger) -> Result<u64, Failure> {
        let (path, divisor) = match part {
            BackupPart::Files { .. } => (Some("/kk-volume"), 1),
            BackupPart::Dump(dump) => {
                let store =
                    ledger.stores.as_ref().and_then(|stores| stores.version.record.application.stores.get(&dump.store));
                (
                    store
                        .and_then(|store| store.data.as_ref())
                        .map(|data| data.path.as_str())
                        .filter(|path| !path.is_empty()),
                    4,
                )
            }
        };
        let Some(path) = path else { return Ok(0) };
        let report = self
            .run_in_pods(
                &data.command(&self.kubectl, words(["kk_used", path]), false),
                None,
                Box::new(io::sink()),
                LEAST_LIMIT,
            )
            .await?;
        Ok(report.number("used").unwrap_or_default() / divisor)
    }

    pub(super) async fn verify(&mut self, backup: &Backup, ledger: &Ledger) -> Result<(), Failure> {
        if let Some(source) = self.source.as_mut().filter(|_| backup.purpose == Purpose::Archive) {
            return source.verify().await.map_err(unreadable);
        }
        for file in &backup.files {
            let volume = self.backup_shell(&file.part, ledger, &Snapshot::take(&self.kubectl).await?).await?;
            let measure =
                volume.command(&self.kubectl, words(["kk_measure", &file_name(&backup.id, &file.part)]), false);
            let report = self.run_in_pods(&measure, None, Box::new(io::sink()), LEAST_LIMIT).await;
            self.close([volume]).await;
            let report = report?;
            let Some((size, sha256)) = report.number("size").zip(report.digest()) else {
                return Err(self.failed("reading the backup", &file.part, &report).await);
            };
            if size == 0
                || file.size.is_some_and(|recorded| recorded != size)
                || file.sha256.is_some_and(|recorded| recorded != sha256)
            {
                let (id, size, recorded) =
                    (&backup.id, quantity::bytes(size), quantity::bytes(file.size.unwrap_or_default()));
                return Err(Failure::new(format!(
                    "the backup {id} is truncated or altered: its checksum differs, and it has {size} of {recorded}"
                )));
            }
        }
        Ok(())
    }

    pub(super) async fn restore(&self, backup: &Backup, ledger: &Ledger) -> Result<(), Failure> {
        let archive = match self.source.as_ref().filter(|_| backup.purpose == Purpose::Archive) {
            Some(source) => Some((
                Shared::new(source.reader().await.map_err(unreadable)?.1),
                source.sizes.as_deref().unwrap_or_default(),
            )),
            None => None,
        };
        for (index, BackupFile { part, size, .. }) in backup.files.iter().enumerate() {
            let (data, volume) = self.shells(part, ledger, archive.is_none()).await?;
            let (command, input, size) = match &archive {
                Some((reader, sizes)) => {
                    reader.lock().select(index);
                    let input = Box::new(reader.clone()) as Box<dyn Read + Send>;
                    (data.command(&self.kubectl, commands(part).1, true), Some(input), sizes.get(index).copied())
                }
                None => {
                    let read = words(["kk_send", "kk_read", &file_name(&backup.id, part)]);
                    (volume.pipe(&self.kubectl, read, &data, commands(part).1), None, *size)
                }
            };
            let report = self.run_in_pods(&command, input, Box::new(io::sink()), LEAST_LIMIT).await;
            self.close([data, volume]).await;
            let report = report?;
            let complete = |size| if archive.is_some() { report.has_received(size) } else { report.is_complete(size) };
            if !size.or(report.number("sent")).is_some_and(complete) {
                return Err(self.failed("the restore", part, &report).await);
            }
        }
        Ok(())
    }

    pub(super) async fn export(&mut self, parts: &[BackupPart], ledger: &Ledger) -> Result<(), Failure> {
        let Export { create, recipient, header } =
            self.export.take().ok_or_else(|| Failure::new("the backup has no destination"))?;
        let writer = Shared::new(blocking(move || Writer::new(create()?, &recipient, &header)).await?);
        for part in parts {
            let (data, _) = self.shells(part, ledger, false).await?;
            let send = data.download(&self.kubectl, commands(part).0);
            let report = self.run_in_pods(&send, None, Box::new(writer.clone()), LEAST_LIMIT).await;
            self.close([data]).await;
            let (report, writer) = (report?, writer.clone());
            let size = blocking(move || writer.lock().end_part()).await?;
            if size == 0 || !report.has_sent(size) {
                return Err(self.failed("the backup", part, &report).await);
            }
        }
        self.stored.refuse_changed(&self.kubectl).await?;
        self.exported = Some(blocking(move || writer.lock().finish()).await?);
        Ok(())
    }

    pub(super) async fn delete_backup(&self, backup: &Backup, ledger: &Ledger) -> Result<(), Failure> {
        let snapshot = Snapshot::take(&self.kubectl).await?;
        for part in backup.parts().filter(|part| snapshot.claims().any(|claim| claim.name() == part.backup_claim())) {
            let volume = self.backup_shell(part, ledger, &snapshot).await?;
            let remove = words(["kk_send", "rm", "-f", &format!("/kk-backups/{}", file_name(&backup.id, part))]);
            let report = self
                .run_in_pods(&volume.command(&self.kubectl, remove, false), None, Box::new(io::sink()), LEAST_LIMIT)
                .await;
            self.close([volume]).await;
            let report = report?;
            if !report.has_sent(0) {
                return Err(self.failed("deleting the backup", part, &report).await);
            }
        }
        Ok(())
    }

    async fn run_in_pods(
        &self,
        command: &str,
        input: Option<Box<dyn Read + Send>>,
        output: Box<dyn Write + Send>,
        limit: Duration,
    ) -> Result<Report, Failure> {
        let ended = self.kubectl.machine.stream(&Script::calling(command, limit), input, output).await?;
        Ok(Report { text: ended.stderr })
    }

    async fn failed(&self, what: &str, part: &BackupPart, report: &Report) -> Failure {
        let key = part.key();
        let message = match report.exit_code() {
            Some(code) => format!("{what} of {key} failed with exit code {code}"),
            None if report.has_sent(0) => format!("{what} of {key} has no data"),
            None => format!("{what} of {key} is incomplete"),
        };
        self.kubectl.confirm(Failure::new(message).details(self.quoted(&report.text))).await
    }
}
