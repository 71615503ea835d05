//! Reads one blob, reconnecting as needed.

use bytes::{Bytes, BytesMut};
use futures::stream::{BoxStream, StreamExt, TryStreamExt};
use reqwest::header::{CONTENT_RANGE, HeaderValue, RANGE};
use reqwest::{Method, Response, StatusCode};

use crate::digest::Digest;
use crate::pace::Pace;

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::{FailedAction, RegistryError};
use super::manifest::{Descriptor, DocumentError, LARGEST_DOCUMENT};
use super::retry;
use super::transport::Call;

/// Streams a blob from `offset` to its end. The caller must check the digest.
///
/// Resumes after a broken connection. If the registry cannot resume, it sends the blob again and the bytes already received are skipped.
/// The stream yields exactly `size - offset` bytes or an error.
pub fn fetch_blob(
    client: &RegistryClient,
    repository: &str,
    digest: Digest,
    size: u64,
    offset: u64,
) -> BoxStream<'static, Result<Bytes, RegistryError>> {
    let blob = Reading {
        subject: client.subject(repository, format!("reading blob {digest}")),
        client: client.clone(),
        repository: repository.to_string(),
        digest,
        size,
        position: offset,
        open: None,
        failures: 0,
        since: 0,
    };
    futures::stream::try_unfold(blob, |mut blob| async move { Ok(blob.next().await?.map(|bytes| (bytes, blob))) })
        .boxed()
}

/// Fetches a blob of at most [`LARGEST_DOCUMENT`] bytes and checks its digest.
pub async fn fetch_whole(client: &RegistryClient, repository: &str, blob: &Descriptor) -> Result<Bytes, RegistryError> {
    if blob.size > LARGEST_DOCUMENT {
        let image = format!("{repository} ({})", blob.digest);
        return Err(RegistryError::Manifest { image, source: DocumentError::TooLarge });
    }
    let stream = fetch_blob(client, repository, blob.digest, blob.size, 0);
    let bytes = stream.try_fold(BytesMut::new(), async |mut all, bytes| {
        all.extend_from_slice(&bytes);
        Ok(all)
    });
    let bytes = bytes.await?.freeze();
    let found = Digest::of(&bytes);
    if found != blob.digest {
        let subject = Box::new(client.subject(repository, format!("reading blob {}", blob.digest)));
        return Err(RegistryError::Digest { subject, expected: blob.digest, found });
    }
    Ok(bytes)
}

/// A blob that is being read.
struct Reading {
    client: RegistryClient,
    repository: String,
    subject: FailedAction,
    digest: Digest,
    size: u64,
    /// Offset of the next byte to yield.
    position: u64,
    /// The current response, and the number of its bytes to skip.
    open: Option<(Response, u64, Pace)>,
    /// Failures since the last significant progress.
    failures: u32,
    /// Bytes received since the last failure.
    since: u64,
}

impl Reading {
    async fn next(&mut self) -> Result<Option<Bytes>, RegistryError> {
        while self.position < self.size {
            let (mut response, skip, mut pace) = match self.open.take() {
                Some(open) => open,
                None => self.ask().await?,
            };
            match self.client.transport().chunk(&mut response, &mut pace, &self.subject).await {
                Ok(Some(mut bytes)) => {
                    let passed = skip.min(bytes.len() as u64);
                    let bytes = bytes.split_off(passed as usize);
                    self.open = Some((response, skip - passed, pace));
                    if bytes.len() as u64 > self.size - self.position {
                        return Err(self.protocol(format!("the blob is longer than its {} bytes", self.size)));
                    }
                    if !bytes.is_empty() {
                        self.position += bytes.len() as u64;
                        self.since += bytes.len() as u64;
                        // One byte per connection does not count as progress.
                        if self.since >= self.client.transport().patience.least {
                            self.failures = 0;
                        }
                        return Ok(Some(bytes));
                    }
                }
                Ok(None) => {
                    let short = format!("the blob ends after {} of {} bytes", self.position, self.size);
                    let subject = Box::new(self.subject.clone());
                    self.broke(RegistryError::Transport { subject, source: short.into() }).await?;
                }
                Err(error) if error.is_transient() => self.broke(error).await?,
                Err(error) => return Err(error),
            }
        }
        Ok(None)
    }

    async fn ask(&self) -> Result<(Response, u64, Pace), RegistryError> {
        let url = self.client.transport().url(&format!("{}/blobs/{}", self.repository, self.digest))?;
        let mut call = Call::new(Method::GET, url, self.subject.clone());
        if self.position > 0 {
            let range = HeaderValue::from_str(&format!("bytes={}-", self.position));
            call = call.header(RANGE, range.map_err(|error| self.protocol(error.to_string()))?);
        }
        let response = self.client.call(&call, &TokenScope::pull(&self.repository)).await?;
        let pace = self.client.transport().pace();
        match response.status() {
            StatusCode::OK => Ok((response, self.position, pace)),
            StatusCode::PARTIAL_CONTENT if begins_at(&response) == Some(self.position) => Ok((response, 0, pace)),
            status => Err(self.protocol(format!("HTTP {} with another range than asked for", status.as_u16()))),
        }
    }

    /// Waits before the next attempt, or gives up.
    async fn broke(&mut self, error: RegistryError) -> Result<(), RegistryError> {
        self.failures += 1;
        self.since = 0;
        match retry::next(&self.client.transport().patience, &error, self.failures, None) {
            Some(pause) => tokio::time::sleep(pause).await,
            None => return Err(error),
        }
        Ok(())
    }

    fn protocol(&self, reason: String) -> RegistryError {
        RegistryError::Protocol { subject: Box::new(self.subject.clone()), reason }
    }
}

/// Returns the start offset of a partial response (RFC 9110, section 14.4).
fn begins_at(response: &Response) -> Option<u64> {
    let range = response.headers().get(CONTENT_RANGE)?.to_str().ok()?;
    range.strip_prefix("bytes ")?.split_once('-')?.0.trim().parse().ok()
}
