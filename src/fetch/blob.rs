//! Downloads image blobs from a registry into the cache.

use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use super::intake::{IntakeStop, blocking, intake};
use super::{Cache, Cached, FetchError};
use crate::digest::Digest;
use crate::disk;
use crate::event::{Event, Events};
use crate::image::pull::{fetch_blob, fetch_manifest};
use crate::image::{RegistryClient, RegistryError};

/// Maximum number of download starts per blob: the leftover of an earlier download may be damaged.
const BEGINNINGS: u32 = 2;

/// Why a blob could not be fetched.
#[derive(Debug, thiserror::Error)]
pub enum BlobError {
    #[error(transparent)]
    Registry(#[from] RegistryError),
    #[error(transparent)]
    Cache(#[from] FetchError),
    #[error("registry {host} sent wrong data for {expected} of {repository}: its digest is {actual}")]
    Digest { host: String, repository: String, expected: Digest, actual: Digest },
}

impl Cache {
    /// Fetches an index or manifest, unless it is cached.
    pub async fn document(
        &self,
        client: &RegistryClient,
        repository: &str,
        digest: &Digest,
    ) -> Result<Cached, BlobError> {
        if let Some(cached) = self.find(digest)? {
            return Ok(cached);
        }
        let document = fetch_manifest(client, repository, &digest.to_string(), Some(digest)).await?;
        Ok(self.insert(&document.bytes)?)
    }

    /// Fetches a config or layer, unless it is cached. Resumes an interrupted download.
    pub async fn blob_from(
        self: &Arc<Self>,
        client: &RegistryClient,
        repository: &str,
        digest: &Digest,
        size: u64,
        events: &Events,
    ) -> Result<Cached, BlobError> {
        let _flight = self.flight(&digest.hex()).await;
        if let Some(cached) = self.find(digest)? {
            return Ok(cached);
        }
        let mut beginnings = BEGINNINGS;
        loop {
            let (owner, key) = (self.clone(), digest.hex());
            let part = blocking(move || {
                let mut part = owner.part(&key, true)?;
                if part.len() > size {
                    part.restart()?;
                }
                Ok(part)
            })
            .await?;
            if !part.is_empty() {
                events.emit(Event::BytesMoved { bytes: part.len() });
            }
            let stream = fetch_blob(client, repository, *digest, size, part.len());
            let part = intake(part, stream, size, events).await.map_err(|broken| match broken.why {
                IntakeStop::Source(error) => BlobError::Registry(error),
                IntakeStop::Disk(error) => BlobError::Cache(error),
                IntakeStop::TooLong => {
                    let url = format!("{}/{repository}@{digest}", client.host());
                    FetchError::TooLong { url, limit: size }.into()
                }
            })?;
            let owner = self.clone();
            let cached = blocking(move || owner.complete(part)).await?;
            let actual = cached.measured.sha256;
            if actual == *digest {
                return Ok(cached);
            }
            self.evict(&actual)?;
            beginnings -= 1;
            if beginnings == 0 {
                let (host, repository) = (client.host().to_owned(), repository.to_owned());
                return Err(BlobError::Digest { host, repository, expected: *digest, actual });
            }
        }
    }

    /// Copies a local file into the cache.
    pub async fn copy_in(self: &Arc<Self>, path: &Path) -> Result<Cached, FetchError> {
        let key = Digest::of(path.as_os_str().as_encoded_bytes()).hex();
        let _flight = self.flight(&key).await;
        let (owner, path) = (self.clone(), path.to_owned());
        blocking(move || {
            let mut part = owner.part(&key, true)?;
            part.restart()?;
            let mut file = disk::open(&path).map_err(FetchError::local(&path))?;
            let mut buffer = vec![0; 1 << 20];
            loop {
                match file.read(&mut buffer).map_err(FetchError::local(&path))? {
                    0 => return owner.complete(part),
                    count => part.append(&buffer[..count])?,
                }
            }
        })
        .await
    }
}
