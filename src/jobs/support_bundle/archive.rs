//! The archive: a gzipped tar with one directory, readable only by its owner. It ends with a checksum list for `sha256sum -c`, and the
//! site's signature of that list.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use flate2::Compression;
use flate2::write::GzEncoder;
use time::OffsetDateTime;
use time::macros::format_description;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;

use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::error::JobError;
use crate::redact::Redactor;
use crate::trust::support;
use crate::trust::{Namespace, SigningKey};

/// Capacity of the write queue. Senders block while it is full.
const WAITING: usize = 8;

/// A file in the archive.
pub struct SupportFile {
    /// Relative to the archive's directory.
    path: String,
    text: String,
}

impl SupportFile {
    pub fn new(path: impl Into<String>, text: impl Into<String>) -> Self {
        Self { path: path.into(), text: text.into() }
    }
}

/// `support-<cluster>-<time>.tar.gz`
pub fn name(cluster: &str) -> PathBuf {
    let now = OffsetDateTime::now_utc();
    let stamp = now.format(format_description!("[year][month][day]-[hour][minute][second]")).unwrap_or_default();
    PathBuf::from(format!("support-{cluster}-{stamp}.tar.gz"))
}

/// An archive being written. Files are streamed into it, so only a few are in memory.
pub struct SupportArchive {
    path: PathBuf,
    redactor: Arc<Redactor>,
    entries: mpsc::Sender<SupportFile>,
    writer: JoinHandle<io::Result<Packed>>,
}

/// A summary of the finished archive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Packed {
    pub files: usize,
    pub bytes: u64,
}

impl SupportArchive {
    /// Starts writing a temporary file next to `path`. `key` is the site's key, which signs the archive.
    pub fn begin(path: &Path, cluster: &str, redactor: Redactor, key: Option<SigningKey>) -> Self {
        let (entries, waiting) = mpsc::channel(WAITING);
        let (target, folder) = (path.to_owned(), format!("support-{cluster}"));
        let writer = tokio::task::spawn_blocking(move || pack(&target, &folder, waiting, key.as_ref()));
        Self { path: path.to_owned(), redactor: Arc::new(redactor), entries, writer }
    }

    /// Redacts a file on a blocking thread, and queues it for the writer.
    pub async fn add(&self, entry: SupportFile) {
        let redactor = self.redactor.clone();
        let clean =
            tokio::task::spawn_blocking(move || SupportFile { text: redactor.clean(&entry.text), path: entry.path });
        if let Ok(entry) = clean.await {
            // If the writer has stopped, `finish` reports why.
            let _ = self.entries.send(entry).await;
        }
    }

    /// Moves the archive to its final path atomically.
    pub async fn finish(self) -> Result<Packed, JobError> {
        drop(self.entries);
        let written = self.writer.await.unwrap_or_else(|error| Err(io::Error::other(error)));
        written.map_err(|source| JobError::internal(format!("{} cannot be written", self.path.display()), source))
    }
}

fn pack(
    path: &Path,
    folder: &str,
    entries: mpsc::Receiver<SupportFile>,
    key: Option<&SigningKey>,
) -> io::Result<Packed> {
    let part = path.with_added_extension("part");
    let file = disk::create(&part, FileAccess::Private)?;
    let packed = append_all(&file, folder, entries, key).and_then(|files| {
        fs::rename(&part, path)?;
        Ok(Packed { files, bytes: file.metadata()?.len() })
    });
    packed.inspect_err(|_| {
        // Best effort: the first error is the one to report.
        let _ = fs::remove_file(&part);
    })
}

/// Returns the number of files written.
fn append_all(
    file: &File,
    folder: &str,
    mut entries: mpsc::Receiver<SupportFile>,
    key: Option<&SigningKey>,
) -> io::Result<usize> {
    let mut tar = tar::Builder::new(GzEncoder::new(io::BufWriter::new(file), Compression::default()));
    let now = u64::try_from(OffsetDateTime::now_utc().unix_timestamp()).unwrap_or_default();
    let mut append = |path: &str, text: &str| {
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64);
        header.set_mode(0o600);
        header.set_mtime(now);
        tar.append_data(&mut header, format!("{folder}/{path}"), text.as_bytes())
    };
    let (mut files, mut list) = (0, String::new());
    while let Some(entry) = entries.blocking_recv() {
        append(&entry.path, &entry.text)?;
        list += &support::line(&entry.path, &Digest::of(entry.text.as_bytes()));
        files += 1;
    }
    if let Some(key) = key {
        let signature = key.sign(Namespace::Support, list.as_bytes()).map_err(io::Error::other)?;
        append(support::LIST, &list)?;
        append(support::SIGNATURE, &signature.armored())?;
    }
    tar.into_inner()?.finish()?.flush()?;
    file.sync_all()?;
    Ok(files)
}

#[cfg(test)]
mod tests {
    use std::io::Read;
    use std::os::unix::fs::PermissionsExt;

    use flate2::read::GzDecoder;
    use secrecy::SecretString;

    use super::*;

    #[tokio::test]
    async fn an_archive_is_private_and_clean() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("support.tar.gz");
        let redactor = Redactor::new([SecretString::from("hunter2hunter2")]);
        let key = SigningKey::generate("sample").unwrap();
        let public = key.public().clone();
        let archive = SupportArchive::begin(&path, "sample", redactor, Some(key));
        archive.add(SupportFile::new("hosts/node1/system.txt", "x hunter2hunter2\n")).await;
        assert_eq!(archive.finish().await.unwrap().files, 1);
        assert_eq!(path.metadata().unwrap().permissions().mode() & 0o777, 0o600);
        let mut archive = tar::Archive::new(GzDecoder::new(std::fs::File::open(&path).unwrap()));
        let mut entry = archive.entries().unwrap().next().unwrap().unwrap();
        assert_eq!(entry.path().unwrap().to_str(), Some("support-sample/hosts/node1/system.txt"));
        let mut text = String::new();
        entry.read_to_string(&mut text).unwrap();
        assert_eq!(text, "x ********\n");
        let opened = crate::fleet::support::open(&path).unwrap();
        assert!(opened.signer.is(&public) && opened.receipts.is_empty());
    }
}
