//! Checks an existing file at a path that `kk` is about to write: it may be left by an interrupted run, or planted by another user.

use std::fs::{File, FileType, Metadata, OpenOptions};
use std::io;
use std::os::unix::fs::{FileTypeExt, MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use rustix::fs::OFlags;

/// Why `kk` refuses to write to an existing file. Always wrapped in an [`io::Error`].
#[derive(Debug, thiserror::Error)]
#[error("{} {trouble}; kk does not write to it: remove it, or choose another path", path.display())]
pub struct RefusedLeftover {
    pub path: PathBuf,
    pub trouble: LeftoverTrouble,
}

/// The reason for the refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LeftoverTrouble {
    #[error("is {0} and not a plain file")]
    Kind(&'static str),
    #[error("is {0} and not a directory")]
    NoFolder(&'static str),
    #[error("belongs to the user with the number {0}")]
    Owner(u32),
    #[error("has {0} names (hard links)")]
    Links(u64),
    #[error("can be written by every user")]
    Writable,
}

/// Uses `PermissionDenied`, as the kernel does for a file that may not be opened.
fn refused(path: &Path, trouble: LeftoverTrouble) -> io::Error {
    io::Error::new(io::ErrorKind::PermissionDenied, RefusedLeftover { path: path.to_owned(), trouble })
}

/// Returns the name of a file type for messages.
pub(super) fn kind(kind: FileType) -> &'static str {
    match kind {
        kind if kind.is_symlink() => "a symbolic link",
        kind if kind.is_dir() => "a directory",
        kind if kind.is_fifo() => "a FIFO",
        kind if kind.is_socket() => "a socket",
        kind if kind.is_block_device() || kind.is_char_device() => "a device",
        _ => "a plain file",
    }
}

/// Opens a file from an earlier run for reading and writing.
///
/// Fails with `NotFound` if there is none, and with [`RefusedLeftover`] if it may belong to another user.
pub fn open_own(path: &Path) -> io::Result<File> {
    // Check before opening: opening a device can have side effects.
    check_leftover(path, &path.symlink_metadata()?)?;
    // In case the file was replaced in the meantime, do not follow a symlink or block on a FIFO.
    let flags = OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::NOCTTY;
    let file = OpenOptions::new().read(true).write(true).custom_flags(flags.bits().cast_signed()).open(path)?;
    check_leftover(path, &file.metadata()?)?;
    Ok(file)
}

/// Rejects a file that `kk` cannot have left there.
pub(super) fn check_leftover(path: &Path, found: &Metadata) -> io::Result<()> {
    if !found.is_file() {
        return Err(refused(path, LeftoverTrouble::Kind(kind(found.file_type()))));
    }
    check_marks(path, FileIdentity { owner: found.uid(), mode: found.mode(), links: found.nlink() })
}

/// Rejects a directory, or a symlink to one, that another user may have planted.
pub(super) fn check_folder(path: &Path, found: &Metadata) -> io::Result<()> {
    if !(found.is_dir() || found.is_symlink() && path.is_dir()) {
        return Err(refused(path, LeftoverTrouble::NoFolder(kind(found.file_type()))));
    }
    // Check only the owner: each subdirectory adds a hard link, and the caller sets the mode.
    check_marks(path, FileIdentity { owner: found.uid(), mode: 0, links: 1 })
}

/// Rejects a symlink that another user may have planted.
pub(super) fn check_link(path: &Path, found: &Metadata) -> io::Result<()> {
    check_marks(path, FileIdentity { owner: found.uid(), mode: 0, links: 1 })
}

fn check_marks(path: &Path, found: FileIdentity) -> io::Result<()> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new(".")).metadata()?;
    let folder = FileIdentity { owner: folder.uid(), mode: folder.mode(), links: 1 };
    trouble(&found, &folder, rustix::process::geteuid().as_raw()).map_or(Ok(()), |trouble| Err(refused(path, trouble)))
}

/// The metadata that shows who controls a file.
struct FileIdentity {
    owner: u32,
    mode: u32,
    links: u64,
}

/// Returns why a regular file in this directory may not have been left by user `me`.
///
/// Files of the directory's owner are accepted, because that user can put any file there at any time. This lets root work in a user's
/// directory. The file mode is ignored in a directory where anyone can replace any file, such as a FAT drive or a share.
fn trouble(found: &FileIdentity, folder: &FileIdentity, me: u32) -> Option<LeftoverTrouble> {
    const WRITABLE: u32 = 0o002;
    const STICKY: u32 = 0o1000;
    let everybodys = folder.mode & WRITABLE != 0 && folder.mode & STICKY == 0;
    if found.owner != me && found.owner != folder.owner {
        return Some(LeftoverTrouble::Owner(found.owner));
    }
    if found.links != 1 {
        return Some(LeftoverTrouble::Links(found.links));
    }
    (found.mode & WRITABLE != 0 && !everybodys).then_some(LeftoverTrouble::Writable)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_kk_may_have_left_is_taken() {
        let file = |owner, mode, links| FileIdentity { owner, mode, links };
        let (home, tmp, stick) = (file(1000, 0o755, 1), file(0, 0o1777, 1), file(0, 0o777, 1));
        assert_eq!(trouble(&file(1000, 0o600, 1), &home, 1000), None);
        assert_eq!(trouble(&file(1000, 0o664, 1), &tmp, 1000), None);
        assert_eq!(trouble(&file(1001, 0o644, 1), &tmp, 1000), Some(LeftoverTrouble::Owner(1001)));
        assert_eq!(trouble(&file(1001, 0o644, 1), &tmp, 0), Some(LeftoverTrouble::Owner(1001)));
        // A hard link of root's file in /tmp.
        assert_eq!(trouble(&file(0, 0o644, 2), &tmp, 1000), Some(LeftoverTrouble::Links(2)));
        assert_eq!(trouble(&file(1000, 0o666, 1), &tmp, 1000), Some(LeftoverTrouble::Writable));
        // sudo in a user's directory, and a USB drive where all files have the same owner and mode.
        assert_eq!(trouble(&file(1000, 0o644, 1), &home, 0), None);
        assert_eq!(trouble(&file(0, 0o777, 1), &stick, 1000), None);
    }
}
