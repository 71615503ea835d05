//! Downloads one file into the cache.

use std::path::PathBuf;
use std::sync::Arc;

use reqwest::header::{CONTENT_LENGTH, CONTENT_RANGE, CONTENT_TYPE, HeaderMap, IF_RANGE, RANGE};
use reqwest::{Response, Url};

use super::body::{BodyError, ask, paced};
use super::intake::{IntakeStop, blocking, intake};
use super::part::PartialFile;
use super::record::DownloadRecord;
use super::retry::{FailedTry, refused};
use super::{Cache, Cached, DownloadClient, FetchError};
use crate::digest::Digest;
use crate::event::{Event, Events};

/// Maximum number of download starts per file: the leftover of an earlier download may have different content.
const BEGINNINGS: u32 = 2;

/// Size limit for a file of unknown size. The largest ISO images are a quarter of this.
pub(super) const LARGEST_UNKNOWN: u64 = 64 << 30;

/// What is known about a file before it is fetched.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expected {
    /// From a published checksum, or from a lock.
    pub sha256: Option<Digest>,
    /// Bytes.
    pub size: Option<u64>,
}

/// The state shared by all attempts of one download.
struct Download<'a> {
    client: &'a DownloadClient,
    cache: &'a Arc<Cache>,
    target: Url,
    /// The URL as shown in messages.
    shown: String,
    expected: &'a Expected,
    /// The key of the partial file and the record in the cache.
    key: String,
    record_path: PathBuf,
    record: DownloadRecord,
    /// The result of the last complete download, if nothing else identifies the expected content.
    last: Option<Cached>,
    /// The partial file, opened on first use.
    part: Option<PartialFile>,
    events: &'a Events,
    /// The last response had an HTML content type.
    html: bool,
    /// The number of restarts left.
    beginnings: u32,
}

/// The outcome of a successful download.
enum Arrived {
    /// All bytes are in the part.
    Whole(Box<PartialFile>),
    /// The server reports no change since the last complete download.
    Unchanged(Cached),
}

/// How to use a server's response.
enum ServerAnswer {
    /// Append the body to the partial file. The number is the total size, if the server reports it.
    Rest(Response, Option<u64>),
    /// Nothing is missing.
    Whole,
    Unchanged(Cached),
}

impl DownloadClient {
    /// Fetches a file unless it is cached. Resumes an interrupted download.
    ///
    /// The result always matches the expected digest and size, if they are known.
    pub async fn download(
        &self,
        cache: &Arc<Cache>,
        url: &str,
        expected: &Expected,
        events: &Events,
    ) -> Result<Cached, FetchError> {
        let target = self.target(url)?;
        let key = Digest::of(target.as_str().as_bytes()).hex();
        let _flight = cache.flight(&key).await;
        if let Some(cached) = expected.sha256.as_ref().map(|digest| cache.find(digest)).transpose()?.flatten() {
            return Ok(cached);
        }
        let record_path = cache.record_path(&key);
        let record = DownloadRecord::read(&record_path, target.as_str());
        let last = match (&expected.sha256, &record.sha256) {
            (None, Some(digest)) => cache.find(digest)?,
            _ => None,
        };
        let (part, html, beginnings) = (None, false, BEGINNINGS);
        let mut download = Download {
            client: self,
            cache,
            shown: self.shown(&target),
            target,
            expected,
            key,
            record_path,
            record,
            last,
            part,
            events,
            html,
            beginnings,
        };
        download.run().await
    }
}

impl Download<'_> {
    async fn run(&mut self) -> Result<Cached, FetchError> {
        let retry = self.client.retry.clone();
        loop {
            let part = match retry.run(async || self.attempt().await).await? {
                Arrived::Whole(part) => part,
                Arrived::Unchanged(last) => return Ok(last),
            };
            let owner = self.cache.clone();
            let cached = blocking(move || owner.complete(*part)).await?;
            let actual = cached.measured.sha256;
            let Some(expected) = self.expected.sha256.filter(|expected| *expected != actual) else {
                self.record.sha256 = Some(actual);
                self.record.write(&self.record_path)?;
                return Ok(cached);
            };
            self.cache.evict(&actual)?;
            self.beginnings = self.beginnings.saturating_sub(1);
            if self.beginnings == 0 {
                return Err(FetchError::Digest { url: self.shown.clone(), expected, actual, html: self.html });
            }
        }
    }

    /// Makes one request. Keeps the received bytes even if it fails.
    async fn attempt(&mut self) -> Result<Arrived, FailedTry> {
        let mut part = match self.part.take() {
            Some(part) => part,
            None => self.open_part().await?,
        };
        let (answer, announced) = match self.ask(&mut part).await {
            Ok(ServerAnswer::Rest(answer, announced)) => (answer, announced),
            Ok(ServerAnswer::Whole) => return Ok(Arrived::Whole(Box::new(part))),
            Ok(ServerAnswer::Unchanged(last)) => return Ok(Arrived::Unchanged(last)),
            Err(miss) => {
                self.part = Some(part);
                return Err(miss);
            }
        };
        let before = part.len();
        let part = self.receive(answer, part).await?;
        match self.expected.size.or(announced) {
            Some(expected) if expected != part.len() => {
                let error = FetchError::Size { url: self.shown.clone(), expected, actual: part.len() };
                let progressed = part.len().saturating_sub(before) >= self.client.retry.least;
                self.part = Some(part);
                Err(FailedTry { progressed, ..FailedTry::passing(error) })
            }
            _ => Ok(Arrived::Whole(Box::new(part))),
        }
    }

    async fn open_part(&self) -> Result<PartialFile, FetchError> {
        let (owner, key, checked_later) = (self.cache.clone(), self.key.clone(), self.expected.sha256.is_some());
        let part = blocking(move || owner.part(&key, checked_later)).await?;
        if !part.is_empty() {
            self.events.emit(Event::BytesMoved { bytes: part.len() });
        }
        Ok(part)
    }

    /// Requests the missing bytes.
    async fn ask(&mut self, part: &mut PartialFile) -> Result<ServerAnswer, FailedTry> {
        let known = self.expected.sha256.is_some();
        let resumable = known || self.record.if_range().is_some();
        // Without a digest, a complete partial file may be from an earlier version of the file.
        let useless = self.expected.size.is_some_and(|size| part.len() > size || (part.len() == size && !known));
        if !part.is_empty() && (useless || !resumable) {
            part.restart()?;
        }
        if known && self.expected.size == Some(part.len()) {
            return Ok(ServerAnswer::Whole);
        }
        let mut request = self.client.http.get(self.target.clone());
        if !part.is_empty() {
            request = request.header(RANGE, format!("bytes={}-", part.len()));
            if let Some(validator) = self.record.if_range() {
                request = request.header(IF_RANGE, validator);
            }
        } else if let (Some(_), Some((name, value))) = (&self.last, self.record.if_changed()) {
            request = request.header(name, value);
        }
        let answer = ask(request, &self.shown).await?;
        let (status, headers) = (answer.status(), answer.headers());
        match (status.as_u16(), &self.last) {
            (304, Some(last)) => return Ok(ServerAnswer::Unchanged(last.clone())),
            (206, _) if range_start(headers) == Some(part.len()) => {}
            (206 | 416, _) => {
                let actual = part.len();
                part.restart()?;
                self.beginnings = self.beginnings.saturating_sub(1);
                // The server has no more bytes to send, so this is a different file and not a broken transfer.
                if let (0, Some(expected)) = (self.beginnings, self.expected.size) {
                    return Err(FetchError::Size { url: self.shown.clone(), expected, actual }.into());
                }
                let again = self.beginnings > 0;
                return Err(FailedTry { again, ..refused(&self.shown, status, headers) });
            }
            (200, _) => {
                if !part.is_empty() {
                    part.restart()?;
                }
                self.record = DownloadRecord::from_headers(self.target.as_str(), headers);
                self.record.write(&self.record_path)?;
            }
            _ => return Err(refused(&self.shown, status, headers)),
        }
        self.html = header(headers, CONTENT_TYPE.as_str()).is_some_and(|kind| kind.starts_with("text/html"));
        if self.html && self.expected.sha256.is_none() {
            return Err(FetchError::Html { url: self.shown.clone() }.into());
        }
        let rest: Option<u64> = header(headers, CONTENT_LENGTH.as_str()).and_then(|text| text.parse().ok());
        let announced = rest.and_then(|rest| rest.checked_add(part.len()));
        if self.expected.size.is_none() && announced.is_some_and(|size| size > LARGEST_UNKNOWN) {
            return Err(FetchError::TooLong { url: self.shown.clone(), limit: LARGEST_UNKNOWN }.into());
        }
        Ok(ServerAnswer::Rest(answer, announced))
    }

    /// Appends the response body to the partial file.
    async fn receive(&mut self, answer: Response, part: PartialFile) -> Result<PartialFile, FailedTry> {
        let before = part.len();
        let limit = self.expected.size.unwrap_or(LARGEST_UNKNOWN);
        let body = paced(answer, self.client.retry.rate());
        let broken = match intake(part, body, limit, self.events).await {
            Ok(part) => return Ok(part),
            Err(broken) => broken,
        };
        let bytes = broken.part.as_ref().map_or(0, PartialFile::len);
        self.part = broken.part;
        let url = self.shown.clone();
        Err(match broken.why {
            IntakeStop::Source(broke) => {
                let error = match broke {
                    BodyError::Network(error) => {
                        FetchError::Interrupted { url, bytes, source: error.without_url().into() }
                    }
                    BodyError::Slow(slow) => FetchError::Slow { url, slow },
                };
                let progressed = bytes.saturating_sub(before) >= self.client.retry.least;
                FailedTry { progressed, ..FailedTry::passing(error) }
            }
            IntakeStop::TooLong => FetchError::TooLong { url, limit }.into(),
            IntakeStop::Disk(error) => error.into(),
        })
    }
}

fn header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// `bytes 42-1233/1234` (RFC 9110, section 14.4).
fn range_start(headers: &HeaderMap) -> Option<u64> {
    let (start, _) = header(headers, CONTENT_RANGE.as_str())?.strip_prefix("bytes ")?.split_once('-')?;
    start.parse().ok()
}
