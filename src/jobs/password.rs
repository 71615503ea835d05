//! Reads passwords and passphrases that are not in the cluster file from a file, a file descriptor or a prompt. Never from the command
//! line.

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};

use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};

/// Reads an account's password from a file that contains nothing else.
pub fn of_account(file: &Path) -> Result<SecretString, JobError> {
    let text = disk::read_secret(file, DocumentKind::Password)
        .map_err(|source| JobError::new(Kind::File, format!("cannot read {}", file.display())).because(source))?;
    Ok(SecretString::from(text.expose_secret().trim_end_matches(['\r', '\n']).to_owned()))
}

/// Prompts the user. Returns `None` if prompting is not possible.
pub type AskPassphrase = dyn Fn(&str) -> Option<SecretString> + Send + Sync;

/// Where a passphrase comes from.
#[derive(Clone)]
pub struct Passphrase {
    /// A file with the passphrase on its first line; `/dev/fd/N` for a descriptor.
    pub file: Option<PathBuf>,
    /// Called if there is no file.
    pub ask: Arc<AskPassphrase>,
}

impl fmt::Debug for Passphrase {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Passphrase").field("file", &self.file).finish_non_exhaustive()
    }
}

impl Passphrase {
    /// Returns the passphrase, or `None` if neither a file nor the prompt provides one.
    pub fn get(&self, question: &str) -> Result<Option<SecretString>, JobError> {
        let Some(path) = &self.file else { return Ok((self.ask)(question)) };
        let text = disk::read_secret(path, DocumentKind::Passphrase).map_err(|source| {
            JobError::new(Kind::File, format!("the passphrase in {} cannot be read", path.display())).because(source)
        })?;
        Ok(Some(SecretString::from(text.expose_secret().lines().next().unwrap_or_default().to_owned())))
    }
}
