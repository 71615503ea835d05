//! What is wrong with a file, and where.

use std::collections::BTreeSet;
use std::fmt;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

/// One error in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The file as the user named it.
    pub file: String,
    /// Starts at 1.
    pub line: usize,
    /// Starts at 1; counts characters.
    pub column: usize,
    /// What is wrong; a sentence without a full stop. Never the text of a secret.
    pub message: String,
    /// What to do about it.
    pub hint: Option<String>,
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}:{}: {}", self.file, self.line, self.column, self.message)?;
        match &self.hint {
            Some(hint) => write!(formatter, "\n  hint: {hint}"),
            None => Ok(()),
        }
    }
}

/// All errors of one file, in the order of its lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnostics(pub Vec<Diagnostic>);

impl fmt::Display for Diagnostics {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, diagnostic) in self.0.iter().enumerate() {
            if index > 0 {
                formatter.write_str("\n")?;
            }
            diagnostic.fmt(formatter)?;
        }
        Ok(())
    }
}

/// Why a file could not be loaded.
#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    /// The file cannot be read.
    #[error("{} cannot be read", path.display())]
    Read {
        path: PathBuf,
        #[source]
        source: std::io::Error,
    },
    /// The file is invalid.
    #[error("{} has {}", path.display(), count(diagnostics.0.len()))]
    Faulty { path: PathBuf, diagnostics: Diagnostics },
}

impl LoadError {
    /// Returns every error of the file, human-readable. Empty if the file could not be read at all.
    pub fn details(&self) -> Vec<String> {
        match self {
            Self::Read { .. } => Vec::new(),
            Self::Faulty { diagnostics, .. } => diagnostics.0.iter().map(ToString::to_string).collect(),
        }
    }
}

fn count(errors: usize) -> String {
    match errors {
        1 => "an error".into(),
        _ => format!("{errors} errors"),
    }
}

/// Warnings about content that the author may not have intended, such as a password cut off at a `#`. Clusters run with such files, so
/// these are not errors. They are printed when the command ends.
static DOUBTS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Stores a file's warnings until the end of the command.
pub(super) fn keep_doubts(found: Diagnostics) {
    let mut doubts = DOUBTS.lock().unwrap_or_else(PoisonError::into_inner);
    doubts.extend(found.0.iter().map(ToString::to_string));
}

/// Returns the warnings of all files that were read, without duplicates.
pub fn doubts() -> Vec<String> {
    DOUBTS.lock().unwrap_or_else(PoisonError::into_inner).iter().cloned().collect()
}
