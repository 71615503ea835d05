//! Backups in a directory of the machine where `kk` runs.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use super::{SUFFIX, StoredBackup, Upload};
use crate::disk::{self, FileAccess};

/// A backup leaves this much disk space free, so that it cannot take down the host.
const RESERVE: u64 = 256 << 20;
/// Bytes written between checks of free space and flushes to disk.
const CHECK_EVERY: u64 = 64 << 20;

/// A file that is written under a temporary name.
pub struct FileUpload {
    file: File,
    part: PathBuf,
    path: PathBuf,
    unchecked: u64,
}

impl FileUpload {
    pub fn create(path: &Path) -> io::Result<Self> {
        let mut part = path.as_os_str().to_owned();
        part.push(".part");
        let file = disk::create(Path::new(&part), FileAccess::Private)?;
        Ok(Self { file, part: part.into(), path: path.to_owned(), unchecked: 0 })
    }
}

impl Write for FileUpload {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.unchecked += bytes.len() as u64;
        if self.unchecked >= CHECK_EVERY {
            self.unchecked = 0;
            if fs4::available_space(&self.part).is_ok_and(|free| free < RESERVE) {
                return Err(io::ErrorKind::StorageFull.into());
            }
            // This starts the write-back, so that the commit has little left to wait for.
            let _ = rustix::fs::fadvise(&self.file, 0, None, rustix::fs::Advice::DontNeed);
        }
        self.file.write_all(bytes).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

impl Upload for FileUpload {
    fn commit(&mut self) -> io::Result<()> {
        self.file.sync_all()?;
        fs::rename(&self.part, &self.path)?;
        disk::sync(self.path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new(".")))
    }
}

impl Drop for FileUpload {
    fn drop(&mut self) {
        // After a commit, the file no longer exists.
        let _ = fs::remove_file(&self.part);
    }
}

/// Creates the directory and deletes the leftovers of killed backups.
pub fn prepare(directory: &Path) -> io::Result<()> {
    disk::make_folders(directory, FileAccess::Private)?;
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.strip_suffix(".part").and_then(|name| StoredBackup::of_file(name, 0)).is_some() {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

pub fn list(directory: &Path) -> io::Result<Vec<StoredBackup>> {
    let entries = match fs::read_dir(directory) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let mut backups = Vec::new();
    for entry in entries {
        let entry = entry?;
        backups.extend(StoredBackup::of_file(&entry.file_name().to_string_lossy(), entry.metadata()?.len()));
    }
    Ok(backups)
}

pub fn path(directory: &Path, id: &str) -> PathBuf {
    directory.join(format!("{id}{SUFFIX}"))
}
