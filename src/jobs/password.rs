//! Where passwords and passphrases enter that no cluster file has: from a file, an open descriptor, or a person. Never
//! from a command line.

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use secrecy::{ExposeSecret, SecretString};

use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};

/// The password of an account that a file has alone.
pub fn of_account(file: &Path) -> Result<SecretString, JobError> {
    let text = disk::read_secret(file, DocumentKind::Password)
        .map_err(|source| JobError::new(Kind::File, format!("cannot read {}", file.display())).because(source))?;
    Ok(SecretString::from(text.expose_secret().trim_end_matches(['\r', '\n']).to_owned()))
}

/// Asks a person; `None` where nobody can be asked.
pub type AskPassphrase = dyn Fn(&str) -> Option<SecretString> + Send + Sync;

/// Where a passphrase comes from.
#[derive(Clone)]
pub struct Passphrase {
    /// A file whose first line it is; `/dev/fd/N` for a descriptor.
    pub file: Option<PathBuf>,
    /// Asked where there is no file.
    pub ask: Arc<AskPassphrase>,
}

impl fmt::Debug for Passphrase {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Passphrase").field("file", &self.file).finish_non_exhaustive()
    }
}

impl Passphrase {
    /// The passphrase; `None` where neither a file nor a person gives one.
    pub fn get(&self, question: &str) -> Result<Option<SecretString>, JobError> {
        let Some(path) = &self.file else { return Ok((self.ask)(question)) };
        let text = disk::read_secret(path, DocumentKind::Passphrase).map_err(|source| {
            JobError::new(Kind::File, format!("the passphrase in {} cannot be read", path.display())).because(source)
        })?;
        Ok(Some(SecretString::from(text.expose_secret().lines().next().unwrap_or_default().to_owned())))
    }
}
