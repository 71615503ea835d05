//! Creates files.

use std::fs::{self, File, OpenOptions, Permissions};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};

use rustix::fs::Mode;

use super::leftover::{check_leftover, open_own};

/// Who may read a new file or directory. Only the owner may ever write to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileAccess {
    /// Only the owner: for secrets and information about a site.
    Private,
    /// Everyone that the umask allows.
    Readable,
    /// Only the owner, who may also execute it.
    Program,
}

impl FileAccess {
    fn mode(self) -> u32 {
        match self {
            Self::Private => 0o600,
            Self::Readable => 0o644,
            Self::Program => 0o700,
        }
    }
}

/// Adjusts the umask so that owners keep full access and nobody else can write. This module sets modes explicitly; the umask is for files
/// that libraries and helm create for `kk`.
///
/// Call this before other threads start.
pub fn settle_umask() {
    let given = rustix::process::umask(Mode::from_raw_mode(0o022));
    rustix::process::umask(given & Mode::from_raw_mode(0o077) | Mode::from_raw_mode(0o022));
}

/// Creates a file for reading and writing. Fails with `AlreadyExists` if the name exists, even as a dangling symlink.
pub fn create_new(path: &Path, access: FileAccess) -> io::Result<File> {
    // `create_new` is O_CREAT with O_EXCL, which does not follow symlinks.
    let file = OpenOptions::new().read(true).write(true).create_new(true).mode(access.mode()).open(path)?;
    keep_for_owner(&file, access)?;
    Ok(file)
}

/// Creates a file, replacing the leftover of an interrupted run. The file is locked while it is open, so a second run with the same output
/// fails with `ResourceBusy` instead of replacing it.
pub fn create(path: &Path, access: FileAccess) -> io::Result<File> {
    let busy = || io::Error::new(io::ErrorKind::ResourceBusy, "another kk is writing it");
    // Some file systems have no locks. The path must still refer to the file that was locked.
    let is_taken = |file: &File| {
        let same = |named: fs::Metadata| file.metadata().is_ok_and(|own| own.ino() == named.ino());
        matches!(file.try_lock(), Err(fs::TryLockError::WouldBlock)) || !path.symlink_metadata().is_ok_and(same)
    };
    let leftover = open_own(path).ok();
    if leftover.as_ref().is_some_and(is_taken) {
        return Err(busy());
    }
    if leftover.is_some() || open_own(path).is_err() {
        clear(path)?;
    }
    match create_new(path, access) {
        Ok(file) if !is_taken(&file) => Ok(file),
        Err(error) if error.kind() != io::ErrorKind::AlreadyExists => Err(error),
        _ => Err(busy()),
    }
}

/// Removes the leftover of an interrupted run, if any.
pub fn clear(path: &Path) -> io::Result<()> {
    match path.symlink_metadata() {
        Ok(found) => {
            check_leftover(path, &found)?;
            // Removes the directory entry, never the target of a symlink.
            fs::remove_file(path)
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
    }
}

/// Opens the file of an earlier run without truncating it, or creates it. The file is open for reading and writing at offset 0.
pub fn resume(path: &Path, access: FileAccess) -> io::Result<File> {
    match create_new(path, access) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            let file = open_own(path)?;
            let mode = file.metadata()?.permissions().mode() & 0o7777;
            if mode & !access.mode() != 0 {
                // Best effort: an older kk may have created the file, or the file system may not support modes.
                let _ = file.set_permissions(Permissions::from_mode(mode & access.mode()));
            }
            Ok(file)
        }
        created => created,
    }
}

/// Writes a small file atomically via `<path>.new`.
pub fn replace(path: &Path, bytes: &[u8], access: FileAccess) -> io::Result<()> {
    write_beside(path, bytes, access, |_| Ok(()))
}

/// Like [`replace`], but also syncs to disk.
pub fn replace_synced(path: &Path, bytes: &[u8], access: FileAccess) -> io::Result<()> {
    write_beside(path, bytes, access, File::sync_all)
}

fn write_beside(path: &Path, bytes: &[u8], access: FileAccess, sync: fn(&File) -> io::Result<()>) -> io::Result<()> {
    let mut new = path.as_os_str().to_owned();
    new.push(".new");
    let new = PathBuf::from(new);
    // No lock here: runs that share a cache write the same small files and must not block each other.
    let mut file = clear(&new).and_then(|()| create_new(&new, access))?;
    let written = file.write_all(bytes).and_then(|()| sync(&file)).and_then(|()| fs::rename(&new, path));
    written.inspect_err(|_| {
        // Best effort: the first error is the one to report.
        let _ = fs::remove_file(&new);
    })
}

/// Waits until a file, or the entries of a directory, are on disk.
pub fn sync(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

/// Restores the owner's permissions if the umask removed them: a file of mode 000 could not be opened again.
fn keep_for_owner(file: &File, access: FileAccess) -> io::Result<()> {
    let (mode, owners) = (file.metadata()?.permissions().mode() & 0o7777, access.mode() & 0o700);
    if mode & owners == owners {
        return Ok(());
    }
    match file.set_permissions(Permissions::from_mode(mode | owners)) {
        // We own the new file, so this means that the file system does not support modes.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        set => set,
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;
    use std::os::unix::fs::symlink;
    use std::process::Command;

    use super::*;

    #[test]
    fn a_file_that_another_run_writes_is_not_replaced() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("out.part");
        let mut first = create(&path, FileAccess::Readable).unwrap();
        first.write_all(b"first").unwrap();
        assert_eq!(create(&path, FileAccess::Readable).unwrap_err().kind(), io::ErrorKind::ResourceBusy);
        assert_eq!(fs::read(&path).unwrap(), b"first");
        first.unlock().unwrap();
        assert_eq!(create(&path, FileAccess::Readable).unwrap().metadata().unwrap().len(), 0);
    }

    /// Every way of opening a file that `kk` writes.
    const WAYS: [fn(&Path) -> io::Result<()>; 4] = [
        |path| create(path, FileAccess::Readable).and_then(|mut file| file.write_all(b"ours")),
        |path| resume(path, FileAccess::Readable).and_then(|mut file| file.write_all(b"ours")),
        |path| open_own(path).and_then(|mut file| file.write_all(b"ours")),
        |path| create_new(path, FileAccess::Readable).and_then(|mut file| file.write_all(b"ours")),
    ];

    #[test]
    fn what_somebody_else_planted_is_not_written_to() {
        let folder = tempfile::tempdir().unwrap();
        let (theirs, trap) = (folder.path().join("theirs"), folder.path().join("out.tar.part"));
        fs::write(&theirs, "precious").unwrap();
        let plant: [(&str, &dyn Fn()); 4] = [
            ("is a symbolic link", &|| symlink(&theirs, &trap).unwrap()),
            ("is a symbolic link", &|| symlink(folder.path().join("nowhere"), &trap).unwrap()),
            ("has 2 names (hard links)", &|| fs::hard_link(&theirs, &trap).unwrap()),
            ("is a FIFO", &|| assert!(Command::new("mkfifo").arg(&trap).status().unwrap().success())),
        ];
        for (what, plant) in plant {
            plant();
            for (number, way) in WAYS.into_iter().enumerate() {
                let error = way(&trap).unwrap_err();
                // The last way rejects any existing file.
                let told = error.kind() == io::ErrorKind::AlreadyExists || error.to_string().contains(what);
                assert!(told && error.to_string().contains("out.tar.part") | (number == 3), "{what}: {error}");
                assert!(trap.symlink_metadata().is_ok());
            }
            fs::remove_file(&trap).unwrap();
        }
        assert_eq!(fs::read_to_string(&theirs).unwrap(), "precious");
        assert!(!folder.path().join("nowhere").exists());
    }

    #[test]
    fn what_an_interrupted_run_left_is_continued_or_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("part");
        fs::write(&path, "half").unwrap();
        fs::set_permissions(&path, Permissions::from_mode(0o644)).unwrap();
        let mut text = String::new();
        resume(&path, FileAccess::Private).unwrap().read_to_string(&mut text).unwrap();
        assert_eq!((text.as_str(), path.metadata().unwrap().permissions().mode() & 0o7777), ("half", 0o600));
        create(&path, FileAccess::Private).unwrap();
        assert_eq!(path.metadata().unwrap().len(), 0);
        replace_synced(&path, b"whole", FileAccess::Private).unwrap();
        assert_eq!((fs::read(&path).unwrap().as_slice(), fs::read_dir(&folder).unwrap().count()), (&b"whole"[..], 1));
    }
}
