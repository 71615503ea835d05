//! Reads files that the user names, and small internal files of `kk`.
//!
//! Only regular files, or symlinks to them, are read. A planted FIFO would block `kk` forever, and a device has no end. Open descriptors
//! are an exception, because only the caller can pass one: `/dev/stdin` and a shell's `<(command)` may be pipes, which are read with a
//! timeout.

use std::fs::{File, OpenOptions};
use std::io::{self, Read};
use std::os::unix::fs::{FileTypeExt, MetadataExt, OpenOptionsExt};
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::{OFlags, StatVfsMountFlags, fstatvfs};
use secrecy::SecretString;

use super::leftover::kind;
use super::{DocumentKind, certificate, decode};
use crate::quantity;

/// Timeout for reading a document from a pipe.
const PATIENCE: Duration = Duration::from_secs(120);

/// Why a file cannot be read completely. Always wrapped in an [`io::Error`]; the caller adds the path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileReadError {
    #[error("it is {0} and not a plain file")]
    Kind(&'static str),
    #[error("it has {}, and {} has at most {}", quantity::bytes(*.size), .what.name(), quantity::bytes(.what.limit()))]
    Large { size: u64, what: DocumentKind },
    #[error("it goes on after {}, and {} ends there", quantity::bytes(.what.limit()), .what.name())]
    Endless { what: DocumentKind },
    #[error("it did not finish within {} seconds", PATIENCE.as_secs())]
    Slow,
}

impl From<FileReadError> for io::Error {
    fn from(error: FileReadError) -> Self {
        let kind = match error {
            FileReadError::Kind(_) => io::ErrorKind::InvalidInput,
            FileReadError::Large { .. } | FileReadError::Endless { .. } => io::ErrorKind::FileTooLarge,
            FileReadError::Slow => io::ErrorKind::TimedOut,
        };
        Self::new(kind, error)
    }
}

/// A secret file that other users can read. It is still used, because scripts write such files with the default umask.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{path} contains {}, but others may read it (mode {mode:04o}): run chmod 600 on it", .what.name())]
pub struct ExposedSecret {
    path: String,
    mode: u32,
    what: DocumentKind,
}

static EXPOSED: Mutex<Vec<ExposedSecret>> = Mutex::new(Vec::new());

/// Returns the secret files read so far that other users can read, without duplicates.
pub fn exposed_secrets() -> Vec<ExposedSecret> {
    EXPOSED.lock().unwrap_or_else(PoisonError::into_inner).clone()
}

/// Opens a regular file of any size for reading.
pub fn open(path: &Path) -> io::Result<File> {
    // Check before opening: opening a device can have side effects.
    refuse_other(path.metadata()?.file_type())?;
    let file = open_at_once(path)?;
    refuse_other(file.metadata()?.file_type())?;
    Ok(file)
}

/// Reads a whole document. `/dev/null` reads as empty, because scripts use it for "no file".
pub fn read(path: &Path, what: DocumentKind) -> io::Result<Vec<u8>> {
    if path == Path::new("/dev/null") {
        return Ok(Vec::new());
    }
    let file = match is_descriptor(path) {
        false => open(path)?,
        true => {
            let file = open_at_once(path)?;
            let found = file.metadata()?.file_type();
            if found.is_fifo() {
                return drain(file, what, PATIENCE);
            }
            refuse_other(found)?;
            file
        }
    };
    let bytes = read_whole(&mut &file, what)?;
    // A public key given by mistake is reported by the key parser.
    if what.is_secret() && !(what == DocumentKind::PrivateKey && is_public_key(&bytes)) {
        remember_exposed(path, &file, what)?;
    }
    Ok(bytes)
}

/// Whether a file is the `.pub` of a key.
fn is_public_key(bytes: &[u8]) -> bool {
    bytes.starts_with(b"ssh-") || bytes.starts_with(b"ecdsa-") || bytes.starts_with(b"sk-")
}

/// Reads a document from an open file, starting at its current position.
pub fn read_whole(file: &mut &File, what: DocumentKind) -> io::Result<Vec<u8>> {
    let size = file.metadata()?.len();
    if size > what.limit() {
        return Err(FileReadError::Large { size, what }.into());
    }
    let mut bytes = Vec::new();
    if Read::take(file, what.limit() + 1).read_to_end(&mut bytes)? as u64 > what.limit() {
        return Err(FileReadError::Endless { what }.into());
    }
    Ok(bytes)
}

/// Reads a text document. Converts a DER certificate to PEM.
pub fn read_text(path: &Path, what: DocumentKind) -> io::Result<String> {
    let bytes = read(path, what)?;
    if what == DocumentKind::Certificates
        && let Some(pem) = certificate::pem(&bytes)
    {
        return Ok(pem);
    }
    decode(bytes).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
}

/// Reads a secret.
pub fn read_secret(path: &Path, what: DocumentKind) -> io::Result<SecretString> {
    read_text(path, what).map(SecretString::from)
}

/// Opens without blocking on a FIFO that has no writer.
fn open_at_once(path: &Path) -> io::Result<File> {
    let flags = OFlags::NONBLOCK | OFlags::NOCTTY;
    OpenOptions::new().read(true).custom_flags(flags.bits().cast_signed()).open(path)
}

fn refuse_other(found: std::fs::FileType) -> io::Result<()> {
    if found.is_file() { Ok(()) } else { Err(FileReadError::Kind(kind(found)).into()) }
}

/// Whether a path names an open descriptor of this process: standard input, or what a shell opened for it.
fn is_descriptor(path: &Path) -> bool {
    let Some(text) = path.to_str() else { return false };
    let number = text.strip_prefix("/dev/fd/").or_else(|| text.strip_prefix("/proc/self/fd/"));
    text == "/dev/stdin" || number.is_some_and(|number| number.parse::<u16>().is_ok())
}

/// Records a secret file that others can read. Like `ssh`, checks only the user's own files, because the user cannot change other modes.
/// Also skips read-only mounts, such as the secrets that Kubernetes mounts into a pod.
fn remember_exposed(path: &Path, file: &File, what: DocumentKind) -> io::Result<()> {
    let found = file.metadata()?;
    let mode = found.mode() & 0o7777;
    let mine = found.uid() == rustix::process::geteuid().as_raw();
    if mode & 0o077 == 0 || !mine || fstatvfs(file)?.f_flag.contains(StatVfsMountFlags::RDONLY) {
        return Ok(());
    }
    let secret = ExposedSecret { path: path.display().to_string(), mode, what };
    let mut exposed = EXPOSED.lock().unwrap_or_else(PoisonError::into_inner);
    if !exposed.contains(&secret) {
        exposed.push(secret);
    }
    Ok(())
}

/// Reads a pipe to its end.
fn drain(mut pipe: File, what: DocumentKind, patience: Duration) -> io::Result<Vec<u8>> {
    let until = Instant::now() + patience;
    let (mut bytes, mut chunk) = (Vec::new(), [0; 4096]);
    loop {
        let left = until.saturating_duration_since(Instant::now());
        let left = Timespec::try_from(left).map_err(io::Error::other)?;
        match poll(&mut [PollFd::new(&pipe, PollFlags::IN)], Some(&left)) {
            Ok(0) => return Err(FileReadError::Slow.into()),
            Err(error) if error == rustix::io::Errno::INTR => continue,
            ready => ready?,
        };
        match pipe.read(&mut chunk) {
            Ok(0) => return Ok(bytes),
            Ok(count) => bytes.extend(chunk.iter().take(count)),
            Err(error) if matches!(error.kind(), io::ErrorKind::Interrupted | io::ErrorKind::WouldBlock) => {}
            Err(error) => return Err(error),
        }
        if bytes.len() as u64 > what.limit() {
            return Err(FileReadError::Endless { what }.into());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::os::fd::AsRawFd;
    use std::os::unix::fs::{PermissionsExt, symlink};

    use super::*;
    use crate::disk::{FileAccess, create_new};

    #[test]
    fn the_null_device_is_an_empty_document() {
        assert_eq!(read(Path::new("/dev/null"), DocumentKind::KnownHosts).unwrap(), b"");
        assert!(read(Path::new("/dev/zero"), DocumentKind::KnownHosts).is_err());
    }

    #[test]
    fn a_secret_that_others_may_read_is_remembered() {
        let folder = tempfile::tempdir().unwrap();
        let (path, link) = (folder.path().join("password"), folder.path().join("link"));
        let mut file = create_new(&path, FileAccess::Private).unwrap();
        file.write_all(b"hush\n").unwrap();
        symlink(&path, &link).unwrap();
        assert_eq!(read_text(&link, DocumentKind::Password).unwrap(), "hush\n");
        for mode in [0o640, 0o604, 0o644] {
            file.set_permissions(std::fs::Permissions::from_mode(mode)).unwrap();
            let told = || exposed_secrets().iter().map(ToString::to_string).collect::<Vec<_>>();
            let wanted = format!(
                "{} contains a password, but others may read it (mode {mode:04o}): run chmod 600 on it",
                link.display()
            );
            assert!(read(&link, DocumentKind::Manifest).is_ok());
            assert!(!told().contains(&wanted));
            assert_eq!(read_text(&link, DocumentKind::Password).unwrap(), "hush\n");
            assert!(told().contains(&wanted), "{:?}", told());
        }
    }

    #[test]
    fn a_document_over_its_limit_says_both_sizes() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("manifest.yaml");
        let file = create_new(&path, FileAccess::Readable).unwrap();
        file.set_len(DocumentKind::Manifest.limit()).unwrap();
        assert_eq!(read(&path, DocumentKind::Manifest).unwrap().len(), 4 << 20);
        file.set_len(5 << 20).unwrap();
        let error = read(&path, DocumentKind::Manifest).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::FileTooLarge);
        assert_eq!(error.to_string(), "it has 5.0 MiB, and a manifest has at most 4.0 MiB");
    }

    #[test]
    fn a_fifo_and_a_device_are_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("fifo");
        assert!(std::process::Command::new("mkfifo").arg(&path).status().unwrap().success());
        let error = |path: &Path| read(path, DocumentKind::Password).unwrap_err().to_string();
        assert_eq!(error(&path), "it is a FIFO and not a plain file");
        assert_eq!(error(Path::new("/dev/zero")), "it is a device and not a plain file");
        assert_eq!(error(folder.path()), "it is a directory and not a plain file");
        assert_eq!(open(&path).unwrap_err().to_string(), "it is a FIFO and not a plain file");
    }

    #[test]
    fn a_pipe_that_the_caller_opened_is_read_to_its_end() {
        let (reader, mut writer) = io::pipe().unwrap();
        let path = format!("/dev/fd/{}", reader.as_raw_fd());
        writer.write_all(b"hush\n").unwrap();
        drop(writer);
        assert_eq!(read_text(Path::new(&path), DocumentKind::Passphrase).unwrap(), "hush\n");
    }

    #[test]
    fn a_pipe_that_does_not_end_is_left() {
        let (reader, mut writer) = io::pipe().unwrap();
        let reader = File::from(std::os::fd::OwnedFd::from(reader));
        let drained = drain(reader.try_clone().unwrap(), DocumentKind::Passphrase, Duration::from_millis(50));
        assert_eq!(drained.unwrap_err().kind(), io::ErrorKind::TimedOut);
        std::thread::scope(|scope| {
            scope.spawn(move || while writer.write_all(&[0; 4096]).is_ok() {});
            let drained = drain(reader, DocumentKind::Passphrase, Duration::from_secs(60));
            assert_eq!(drained.unwrap_err().kind(), io::ErrorKind::FileTooLarge);
        });
    }
}
