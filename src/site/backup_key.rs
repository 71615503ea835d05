//! The key that a site's application backups are encrypted to: `backup.key`, in age format.

use std::path::{Path, PathBuf};

use age::pq::{Identity, Recipient};
use secrecy::{ExposeSecret, SecretString};

use super::{Site, store};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};

impl Site {
    pub fn backup_key(&self) -> PathBuf {
        self.folder.join("backup.key")
    }

    /// Returns the site's public key, generating the key on first use.
    pub fn backup_recipient(&self, events: &Events) -> Result<Recipient, JobError> {
        let path = self.backup_key();
        if path.exists() {
            let keys = read_backup_keys(&path)?;
            return keys.first().map(Identity::to_public).ok_or_else(|| no_key(&path));
        }
        let key = Identity::generate();
        let text = format!("#{}\n{}\n", key.to_public(), key.to_string().expose_secret());
        store::write_private(&path, &SecretString::from(text))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))?;
        let message = format!(
            "Backups are encrypted with the new key {}. Copy it to a safe place now: no backup can be restored without it.",
            path.display()
        );
        events.emit(Event::Warning { message });
        Ok(key.to_public())
    }
}

/// Reads the keys of an age identity file.
pub fn read_backup_keys(path: &Path) -> Result<Vec<Identity>, JobError> {
    let text = disk::read_secret(path, DocumentKind::PrivateKey).map_err(|source| {
        JobError::new(Kind::File, format!("the backup key {} cannot be read", path.display()))
            .because(source)
            .hint("name the key of the site that took the backup with --backup-key FILE")
    })?;
    let keys: Vec<Identity> = text.expose_secret().lines().filter_map(|line| line.trim().parse().ok()).collect();
    if keys.is_empty() { Err(no_key(path)) } else { Ok(keys) }
}

fn no_key(path: &Path) -> JobError {
    JobError::new(Kind::File, format!("{} contains no age key", path.display()))
}
