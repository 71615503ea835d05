//! Download errors.

use std::io;
use std::path::{Path, PathBuf};

use crate::digest::{Digest, DigestError};
use crate::pace::TooSlow;
use crate::printable;
use crate::quantity;

/// A download error. URLs are shown without credentials.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    #[error("{url} is not an address that can be fetched")]
    Address { url: String },
    #[error("the HTTP client cannot be set up")]
    Setup(#[source] Box<dyn std::error::Error + Send + Sync>),
    #[error("{url} answered {status}")]
    Status { url: String, status: u16 },
    #[error("{url} cannot be reached")]
    Unreachable { url: String, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("the download of {url} broke off after {}", quantity::bytes(*.bytes))]
    Interrupted { url: String, bytes: u64, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("{url} is sent too slowly: {slow}")]
    Slow { url: String, slow: TooSlow },
    #[error("{url} ended after {actual} bytes where {expected} were announced")]
    Size { url: String, expected: u64, actual: u64 },
    #[error("{url} is longer than the {} that it may have", quantity::bytes(*.limit))]
    TooLong { url: String, limit: u64 },
    #[error("{url} has the digest {actual}, not {expected}{}", if *.html { ": it is an HTML page" } else { "" })]
    Digest { url: String, expected: Digest, actual: Digest, html: bool },
    #[error("{url} is an HTML page, not the file: it may be an error page or a login page")]
    Html { url: String },
    #[error("{url} is a checksum file without an entry for {file}")]
    NoChecksum { url: String, file: String },
    #[error("{url} is not text")]
    NotText { url: String },
    #[error("{path}: {action}")]
    Disk { path: PathBuf, action: &'static str, source: io::Error },
    #[error("{path} is damaged")]
    Damaged { path: PathBuf, source: DigestError },
    #[error("an inventory cannot be kept or read back")]
    Inventory(#[source] serde_json::Error),
    #[error("{} cannot be read into the cache", .path.display())]
    Local { path: PathBuf, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("a task of the download ended early")]
    Task(#[source] tokio::task::JoinError),
}

impl FetchError {
    /// Whether the requested file does not exist.
    pub fn is_absent(&self) -> bool {
        matches!(self, Self::Status { status: 404 | 410, .. })
    }

    /// Whether a retry may succeed.
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable { .. } | Self::Interrupted { .. } | Self::Slow { .. } | Self::Size { .. } => true,
            Self::Status { status, .. } => matches!(status, 408 | 425 | 429 | 500..),
            _ => false,
        }
    }

    /// Describes a failure of the whole server, the same for all its files. Returns `None` if the error concerns one file.
    pub fn of_server(&self) -> Option<String> {
        let Self::Unreachable { url, source } = self else { return None };
        let (scheme, rest) = url.split_once("://")?;
        let end = rest.find('/').unwrap_or(rest.len());
        let proxy = rest.find(" (by way").map_or("", |at| &rest[at..]);
        let why = printable::chain(source.as_ref());
        Some(format!("{scheme}://{}{proxy} cannot be reached: {why}", rest.get(..end)?))
    }

    /// For `map_err` on file operations.
    pub(super) fn disk(path: &Path, action: &'static str) -> impl FnOnce(io::Error) -> Self {
        move |source| Self::Disk { path: path.to_owned(), action, source }
    }

    /// For `map_err` on the user's own files.
    pub fn local<E: std::error::Error + Send + Sync + 'static>(path: &Path) -> impl FnOnce(E) -> Self {
        move |source| Self::Local { path: path.to_owned(), source: source.into() }
    }
}
