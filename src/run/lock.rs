//! The site lock: only one `kk` at a time works on a site.

use std::fs::{File, TryLockError};
use std::io::{self, Read, Seek, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::Command;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::host::lease;
use crate::host::part::script::random_word;

/// Locks the site until it is dropped or the process ends for any reason.
#[derive(Debug)]
pub struct SiteLock {
    file: File,
    holder: lease::LeaseHolder,
}

impl Drop for SiteLock {
    /// A child process that another thread is spawning shares all open files until it calls exec. Only closing the file would leave the
    /// lock held until then.
    fn drop(&mut self) {
        // If unlocking fails, closing the file follows anyway.
        let _ = self.file.unlock();
    }
}

/// Why the site could not be locked.
#[derive(Debug, thiserror::Error)]
pub enum SiteLockError {
    #[error("another kk is running for this site: {holder}")]
    Held {
        /// The holder's user, start time and command.
        holder: String,
    },
    #[error("cannot lock {}", path.display())]
    File {
        path: PathBuf,
        #[source]
        source: io::Error,
    },
}

#[derive(Serialize, Deserialize)]
struct LockHolder {
    command: String,
    pid: u32,
    user: String,
    since: String,
    /// Identifies the site directory on hosts. Stored with this file's inode number, so that a copy of the directory gets its own ID.
    #[serde(default)]
    id: String,
    #[serde(default)]
    file: u64,
}

impl SiteLock {
    /// Locks the site in this directory, creating the directory if needed. `command` is shown to others that try to lock it meanwhile.
    pub fn take(site: &Path, command: Command) -> Result<Self, SiteLockError> {
        let path = site.join("lock");
        let refuse = |source| SiteLockError::File { path: path.clone(), source };
        disk::make_folders(site, FileAccess::Private).map_err(refuse)?;
        let mut file = disk::resume(&path, FileAccess::Private).map_err(refuse)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                return Err(SiteLockError::Held {
                    holder: read(&mut file).map_or_else(unknown, |holder| told(&holder)),
                });
            }
            Err(TryLockError::Error(source)) => return Err(refuse(source)),
        }
        let number = file.metadata().map_err(refuse)?.ino();
        let before = read(&mut file).filter(|holder| holder.file == number && !holder.id.is_empty());
        let holder = LockHolder {
            command: command.to_string(),
            pid: std::process::id(),
            user: user(),
            since: super::journal::now(),
            id: before.map_or_else(|| format!("{:016x}{:016x}", random_word(), random_word()), |before| before.id),
            file: number,
        };
        // Overwrite, then truncate, so that the directory keeps its ID if kk is killed in between.
        let text = serde_json::to_string(&holder).map_err(|error| refuse(error.into()))? + "\n";
        file.rewind().map_err(refuse)?;
        file.write_all(text.as_bytes()).map_err(refuse)?;
        file.set_len(text.len() as u64).map_err(refuse)?;
        Ok(Self {
            file,
            holder: lease::LeaseHolder { id: holder.id, name: who(), command: holder.command, since: holder.since },
        })
    }

    /// Returns the lock's holder, for the leases on the hosts.
    pub fn holder(&self) -> &lease::LeaseHolder {
        &self.holder
    }
}

/// Returns the user and machine of this process: `ann@laptop`.
pub fn who() -> String {
    let user = Some(user()).filter(|user| !user.is_empty());
    format!("{}@{}", user.as_deref().unwrap_or("somebody"), machine())
}

/// Returns the invoking user, even under sudo. Timers and containers have no variable for it.
fn user() -> String {
    let named = |name: &&str| std::env::var(name).ok().filter(|user| !user.is_empty());
    ["SUDO_USER", "USER", "LOGNAME"].iter().find_map(named).or_else(of_system).unwrap_or_default()
}

/// Returns the system's name for this process's user ID.
fn of_system() -> Option<String> {
    let own = std::fs::metadata("/proc/self").ok()?.uid().to_string();
    let users = disk::read_text(Path::new("/etc/passwd"), DocumentKind::Note).ok()?;
    users.lines().find_map(|line| {
        let mut fields = line.split(':');
        let (name, id) = (fields.next()?, fields.nth(1)?);
        (id == own).then(|| name.to_owned())
    })
}

fn machine() -> String {
    let name = disk::read_text(Path::new("/proc/sys/kernel/hostname"), DocumentKind::Note).unwrap_or_default();
    if name.trim().is_empty() { "an unnamed machine".into() } else { name.trim().to_owned() }
}

fn read(file: &mut File) -> Option<LockHolder> {
    let mut text = String::new();
    file.take(4096).read_to_string(&mut text).ok()?;
    serde_json::Deserializer::from_str(&text).into_iter().next()?.ok()
}

fn told(holder: &LockHolder) -> String {
    let user = if holder.user.is_empty() { String::new() } else { format!(" of {}", holder.user) };
    format!("process {}{user} runs \"{}\" since {}", holder.pid, holder.command, holder.since)
}

fn unknown() -> String {
    "it has not written its name yet".into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_second_is_told_who_the_first_is() {
        let site = tempfile::tempdir().unwrap();
        let folder = site.path().join(".kk/sample");
        let first = SiteLock::take(&folder, Command::CreateCluster).unwrap();
        let message = SiteLock::take(&folder, Command::DeleteCluster).unwrap_err().to_string();
        assert!(message.contains(&std::process::id().to_string()), "{message}");
        assert!(message.contains("runs \"create cluster\" since 20"), "{message}");
        drop(first);
        SiteLock::take(&folder, Command::DeleteCluster).unwrap();
    }

    #[test]
    fn whoever_has_no_variable_is_known_to_the_system() {
        let name = std::process::Command::new("id").arg("-un").output().unwrap().stdout;
        assert_eq!(of_system().unwrap(), String::from_utf8(name).unwrap().trim());
    }

    #[test]
    fn a_copy_of_the_folder_has_a_name_of_its_own() {
        let site = tempfile::tempdir().unwrap();
        let [folder, copy] = ["site", "copy"].map(|name| site.path().join(name));
        let id = |folder: &Path| SiteLock::take(folder, Command::Upgrade).unwrap().holder().id.clone();
        let first = id(&folder);
        assert_eq!(first.len(), 32);
        std::fs::create_dir(&copy).unwrap();
        std::fs::copy(folder.join("lock"), copy.join("lock")).unwrap();
        assert_ne!(id(&copy), first);
        assert_eq!(id(&folder), first, "a second run is known by the same name");
        // Simulates a kk that was killed while writing a shorter text.
        let text = std::fs::read_to_string(folder.join("lock")).unwrap();
        std::fs::write(folder.join("lock"), text + "06Z\"}\n").unwrap();
        assert_eq!(id(&folder), first);
    }

    #[test]
    fn nothing_is_written_through_links_of_others() {
        let site = tempfile::tempdir().unwrap();
        let other = site.path().join("other");
        let [soft, hard] = ["soft", "hard"].map(|name| site.path().join(name));
        for folder in [&soft, &hard] {
            std::fs::create_dir(folder).unwrap();
        }
        std::fs::write(&other, "mine").unwrap();
        std::os::unix::fs::symlink(&other, soft.join("lock")).unwrap();
        std::fs::hard_link(&other, hard.join("lock")).unwrap();
        for folder in [&soft, &hard] {
            assert!(matches!(SiteLock::take(folder, Command::Upgrade), Err(SiteLockError::File { .. })));
        }
        assert_eq!(std::fs::read_to_string(&other).unwrap(), "mine");
    }
}
