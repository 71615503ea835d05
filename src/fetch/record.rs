//! Information about a URL from earlier downloads.

use std::path::Path;

use reqwest::header::{ETAG, HeaderMap, HeaderName, HeaderValue, IF_MODIFIED_SINCE, IF_NONE_MATCH, LAST_MODIFIED};
use serde::{Deserialize, Serialize};

use super::FetchError;
use super::cache::write_whole;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};

/// The validators last seen for a URL (RFC 9110, section 8.8), and the digest of the last complete download.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct DownloadRecord {
    pub url: String,
    pub etag: Option<String>,
    pub last_modified: Option<String>,
    /// `None` while the download is in progress.
    pub sha256: Option<Digest>,
}

impl DownloadRecord {
    /// Treats an unreadable record as missing.
    pub fn read(path: &Path, url: &str) -> Self {
        let known =
            disk::read(path, DocumentKind::Note).ok().and_then(|bytes| serde_json::from_slice::<Self>(&bytes).ok());
        known.filter(|known| known.url == url).unwrap_or_else(|| Self { url: url.to_owned(), ..Self::default() })
    }

    pub fn write(&self, path: &Path) -> Result<(), FetchError> {
        write_whole(path, &serde_json::to_vec(self).unwrap_or_default())
    }

    pub fn from_headers(url: &str, headers: &HeaderMap) -> Self {
        let text = |name| headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok()).map(str::to_owned);
        Self { url: url.to_owned(), etag: text(ETAG), last_modified: text(LAST_MODIFIED), sha256: None }
    }

    /// Returns the `If-Range` value, which makes the server send the whole file if it has changed. A weak entity tag cannot be used (RFC
    /// 9110, section 13.1.5).
    pub fn if_range(&self) -> Option<&str> {
        self.etag.as_deref().filter(|etag| !etag.starts_with("W/")).or(self.last_modified.as_deref())
    }

    /// Returns the conditional header that requests the file only if it has changed.
    pub fn if_changed(&self) -> Option<(HeaderName, &str)> {
        match (&self.etag, &self.last_modified) {
            (Some(etag), _) => Some((IF_NONE_MATCH, etag)),
            (None, Some(date)) => Some((IF_MODIFIED_SINCE, date)),
            (None, None) => None,
        }
    }
}
