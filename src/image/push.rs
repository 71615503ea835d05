//! Pushes images to a registry directly from their source, without uploading anything twice.

use std::collections::{HashMap, HashSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use futures::stream::{StreamExt, TryStreamExt};
use reqwest::Method;
use reqwest::header::{CONTENT_TYPE, HeaderValue};
use tokio::sync::Semaphore;

use crate::digest::Digest;
use crate::event::{Event, Events};
use crate::oci::{Image, RegistryPath};

pub use super::parts::{ImageSource, not_carried};

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::{RegistryError, RegistryReason};
use super::in_flight::InFlightLimit;
use super::manifest::{Descriptor, DocumentContent, DocumentError};
use super::parts::{SourceDocument, lacking, read_parts, reduce, unique_blobs};
use super::pull::{announced_digest, head_manifest};
use super::transport::{Call, CallBody};
use super::upload::{self, UploadError, UploadGate};

/// The result of a push.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pushed {
    /// Whether anything was missing from the registry.
    pub changed: bool,
    /// Bytes of blobs that were sent.
    pub bytes: u64,
    /// The registry rejects indexes with missing platforms, so it has only the bundled ones, and the tag's digest differs from the source.
    pub reduced: bool,
}

/// An image and its destination.
#[derive(Clone, Debug)]
pub struct ImagePush<'a> {
    pub image: &'a Image,
    /// The repository's name in the registry.
    pub repository: String,
    /// `None` for an image that is named by digest alone.
    pub tag: Option<String>,
}

impl<'a> ImagePush<'a> {
    /// Creates a push of the image to this registry path.
    pub fn to(image: &'a Image, place: &RegistryPath) -> Self {
        Self { image, repository: place.repository().to_owned(), tag: place.tag().map(str::to_owned) }
    }

    pub(super) fn target(&self) -> String {
        self.tag.clone().unwrap_or_else(|| self.image.digest.to_string())
    }

    /// Whether pods reference the image by digest, so that the digest must not change.
    pub(super) fn is_pinned(&self) -> bool {
        self.tag.is_none() || self.image.reference.contains('@')
    }
}

/// Pushes images to one registry in parallel. Shared blobs are uploaded once.
pub struct Pusher {
    client: RegistryClient,
    concurrency: usize,
    permits: Semaphore,
    room: Arc<InFlightLimit>,
    flights: Mutex<HashMap<Digest, Arc<BlobPush>>>,
    events: Events,
    told_of_reduction: AtomicBool,
    every_blob: bool,
    /// Images found missing from the registry, by repository and tag or digest.
    lacking: Mutex<HashSet<(String, String)>>,
}

/// The maximum number of repositories checked for a blob before it is uploaded. Widely shared blobs have more candidates.
const MOST_ASKED: usize = 3;

/// Smaller blobs, such as configs, are as fast to upload as to search for.
const LEAST_SOUGHT: u64 = 64 << 10;

/// The push state of one blob. The lock is held during work on the blob, so that the work happens once.
#[derive(Default)]
struct BlobPush {
    /// A repository that has the blob.
    home: tokio::sync::Mutex<Option<String>>,
    /// Repositories that need the blob and may have it from an earlier run.
    candidates: Mutex<Vec<String>>,
    /// Bytes reported as progress, whether uploaded or already present.
    reported: AtomicU64,
}

impl Pusher {
    /// `concurrency` limits parallel blob checks and uploads across all images.
    pub fn new(client: RegistryClient, concurrency: usize, events: Events) -> Self {
        let concurrency = concurrency.clamp(1, 64);
        let permits = Semaphore::new(concurrency);
        let room = Arc::default();
        let told_of_reduction = AtomicBool::new(false);
        let (flights, lacking, every_blob) = (Mutex::default(), Mutex::default(), false);
        Self { client, concurrency, permits, room, flights, events, told_of_reduction, every_blob, lacking }
    }

    /// With `every_blob`, images count as missing even if their manifests exist. Each blob is then checked, because the registry's storage
    /// may have lost it.
    pub fn asking_for(mut self, every_blob: bool) -> Self {
        self.every_blob = every_blob;
        self
    }

    /// Returns the positions of the images that are missing or differ in the registry. Read-only.
    pub async fn missing(
        &self,
        source: &dyn ImageSource,
        wanted: &[ImagePush<'_>],
    ) -> Result<Vec<usize>, RegistryError> {
        // Collect first: inside a stream, the compiler cannot prove that futures from a borrowing closure are `Send`.
        let checks: Vec<_> =
            wanted.iter().enumerate().map(|(position, wanted)| self.find(source, position, wanted)).collect();
        let found: Vec<(usize, bool)> =
            futures::stream::iter(checks).buffer_unordered(self.concurrency).try_collect().await?;
        let mut missing: Vec<usize> =
            found.into_iter().filter(|(_, there)| !there).map(|(position, _)| position).collect();
        missing.sort_unstable();
        Ok(missing)
    }

    /// Pushes an image: blobs first, then the platform manifests, then the index. A concurrent pull gets either the old image or the new
    /// one.
    pub async fn push_image(&self, source: &dyn ImageSource, wanted: &ImagePush<'_>) -> Result<Pushed, RegistryError> {
        let parts = read_parts(source, wanted.image)?;
        let place = (wanted.repository.clone(), wanted.target());
        let is_lacking = self.lacking.lock().unwrap_or_else(PoisonError::into_inner).remove(&place);
        if !is_lacking && self.is_there(wanted, &parts).await? {
            self.report_found(&parts);
            return Ok(Pushed::default());
        }
        let mut blobs = unique_blobs(&parts);
        // Largest first, so that no large upload runs alone at the end.
        blobs.sort_by_key(|blob| std::cmp::Reverse(blob.size));
        let sends: Vec<_> = blobs.iter().map(|blob| self.push_blob(source, wanted, blob)).collect();
        let sent: Vec<u64> = futures::stream::iter(sends).buffer_unordered(self.concurrency).try_collect().await?;
        let sent = sent.iter().sum();
        let reduced = self.push_parts(wanted, &parts).await?;
        Ok(Pushed { changed: true, bytes: sent, reduced })
    }

    /// Returns the blobs that exist in one of their candidate repositories. They can be mounted from there, so a delta bundle may omit
    /// them. Read-only.
    pub async fn find_blobs(&self, candidates: &[(Digest, Vec<String>)]) -> Result<HashSet<Digest>, RegistryError> {
        let searches: Vec<_> =
            candidates.iter().map(|(digest, repositories)| self.find_blob(digest, repositories)).collect();
        let found: Vec<Option<Digest>> =
            futures::stream::iter(searches).buffer_unordered(self.concurrency).try_collect().await?;
        Ok(found.into_iter().flatten().collect())
    }

    async fn find_blob(&self, digest: &Digest, repositories: &[String]) -> Result<Option<Digest>, RegistryError> {
        for repository in repositories {
            if upload::has_blob(&self.client, repository, digest).await? {
                *self.flight(digest).home.lock().await = Some(repository.clone());
                return Ok(Some(*digest));
            }
        }
        Ok(None)
    }

    async fn find(
        &self,
        source: &dyn ImageSource,
        position: usize,
        wanted: &ImagePush<'_>,
    ) -> Result<(usize, bool), RegistryError> {
        let parts = read_parts(source, wanted.image)?;
        let there = self.is_there(wanted, &parts).await?;
        if !there {
            let place = (wanted.repository.clone(), wanted.target());
            self.lacking.lock().unwrap_or_else(PoisonError::into_inner).insert(place);
        }
        for blob in unique_blobs(&parts) {
            let flight = self.flight(&blob.digest);
            let mut candidates = flight.candidates.lock().unwrap_or_else(PoisonError::into_inner);
            if there {
                // This repository is known to have the blob, so check it first.
                candidates.insert(0, wanted.repository.clone());
            } else {
                candidates.push(wanted.repository.clone());
            }
        }
        Ok((position, there))
    }

    /// Whether the registry has the image: the tag with a matching digest, and every bundled platform.
    async fn is_there(&self, wanted: &ImagePush<'_>, parts: &[SourceDocument]) -> Result<bool, RegistryError> {
        if self.every_blob {
            return Ok(false);
        }
        let scope = TokenScope::push(&wanted.repository);
        let Some(found) = head_manifest(&self.client, &wanted.repository, &wanted.target(), &scope).await? else {
            return Ok(false);
        };
        let reduced = if wanted.is_pinned() { None } else { reduce(parts).map(|reduced| reduced.digest) };
        if found != wanted.image.digest && Some(found) != reduced {
            return Ok(false);
        }
        // The index may exist from an earlier bundle that had fewer of its platforms.
        for part in
            parts.iter().filter(|part| part.digest != found && matches!(part.content, DocumentContent::Image(_)))
        {
            let target = part.digest.to_string();
            if head_manifest(&self.client, &wanted.repository, &target, &scope).await?.is_none() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Ensures that a repository has a blob. Returns the number of bytes uploaded.
    async fn push_blob(
        &self,
        source: &dyn ImageSource,
        wanted: &ImagePush<'_>,
        blob: &Descriptor,
    ) -> Result<u64, RegistryError> {
        let flight = self.flight(&blob.digest);
        let mut home = flight.home.lock().await;
        let Ok(_permit) = self.permits.acquire().await else { return Ok(0) };
        let (client, repository, digest) = (&self.client, wanted.repository.as_str(), &blob.digest);
        let there = home.as_deref() == Some(repository) || upload::has_blob(client, repository, digest).await?;
        if !there && home.is_none() && blob.size >= LEAST_SOUGHT {
            *home = self.find_home(&flight, repository, digest).await?;
        }
        let mounted = match home.as_deref() {
            Some(from) if !there => upload::mount(client, repository, digest, from).await,
            _ => false,
        };
        let sent = if there || mounted {
            0
        } else {
            let passage = Arc::new(self.room.enter(blob.size).await);
            let watch: UploadGate = {
                let (flight, events) = (flight.clone(), self.events.clone());
                Arc::new(move |bytes| {
                    let (passage, flight, events) = (passage.clone(), flight.clone(), events.clone());
                    Box::pin(async move {
                        passage.send(bytes).await;
                        flight.report(bytes, &events);
                    })
                })
            };
            let open = || source.open(digest);
            upload::upload(client, repository, digest, blob.size, &open, &watch).await.map_err(
                |error| match error {
                    UploadError::Registry(error) => error,
                    UploadError::Source(source) => {
                        RegistryError::Source { image: wanted.image.reference.clone(), digest: *digest, source }
                    }
                },
            )?;
            blob.size
        };
        flight.report(blob.size, &self.events);
        *home = Some(repository.to_string());
        Ok(sent)
    }

    /// Finds another repository that has this blob from an earlier run, so that it can be mounted.
    async fn find_home(
        &self,
        flight: &BlobPush,
        repository: &str,
        digest: &Digest,
    ) -> Result<Option<String>, RegistryError> {
        let mut candidates = flight.candidates.lock().unwrap_or_else(PoisonError::into_inner).clone();
        candidates.retain(|candidate| candidate != repository);
        candidates.dedup();
        for candidate in candidates.into_iter().take(MOST_ASKED) {
            if upload::has_blob(&self.client, &candidate, digest).await? {
                return Ok(Some(candidate));
            }
        }
        Ok(None)
    }

    fn flight(&self, digest: &Digest) -> Arc<BlobPush> {
        let mut flights = self.flights.lock().unwrap_or_else(PoisonError::into_inner);
        flights.entry(*digest).or_default().clone()
    }

    fn report_found(&self, parts: &[SourceDocument]) {
        for blob in unique_blobs(parts) {
            self.flight(&blob.digest).report(blob.size, &self.events);
        }
    }

    /// Pushes the platform manifests by digest, then the top-level one by name. Returns whether the index was reduced.
    async fn push_parts(&self, wanted: &ImagePush<'_>, parts: &[SourceDocument]) -> Result<bool, RegistryError> {
        let Some((top, rest)) = parts.split_first() else { return Ok(false) };
        let target = wanted.target();
        let mut refused = None;
        for part in rest.iter().chain([top]) {
            let by_digest = part.digest.to_string();
            let place = if part.digest == top.digest { &target } else { &by_digest };
            match self.put_manifest(wanted, place, &part.media_type, &part.bytes, &part.digest).await {
                Ok(()) => {}
                // The registry would reject the parent indexes too.
                Err(error) if matches!(part.content, DocumentContent::Index(_)) => {
                    refused = Some(error);
                    break;
                }
                Err(error) => return Err(error),
            }
        }
        let Some(refused) = refused else { return Ok(false) };
        let Some(said) = refusal_of_index(&refused) else { return Err(refused) };
        let Some(reduced) = reduce(parts) else { return Err(refused) };
        if wanted.is_pinned() {
            let (host, image) = (self.client.host().to_string(), wanted.image.reference.clone());
            return Err(RegistryError::SparseIndex { host, image, lacking: lacking(parts), said });
        }
        self.put_manifest(wanted, &target, &reduced.media_type, &reduced.bytes, &reduced.digest).await?;
        if !self.told_of_reduction.swap(true, Ordering::Relaxed) {
            let message = format!(
                "Registry {} rejects an index with missing platforms. Its images get only the platforms in the bundle, \
                 so their digests differ from the source. Nodes pull them as usual.",
                self.client.host()
            );
            self.events.emit(Event::Note { message });
        }
        Ok(true)
    }

    async fn put_manifest(
        &self,
        wanted: &ImagePush<'_>,
        target: &str,
        media_type: &str,
        bytes: &Bytes,
        digest: &Digest,
    ) -> Result<(), RegistryError> {
        let repository = &wanted.repository;
        let subject = self.client.subject(repository, format!("writing manifest {target}"));
        let url = self.client.transport().url(&format!("{repository}/manifests/{target}"))?;
        let media_type = HeaderValue::from_str(media_type).map_err(|_| RegistryError::Manifest {
            image: wanted.image.reference.clone(),
            source: DocumentError::MediaType { media_type: media_type.chars().take(200).collect() },
        })?;
        let mut call = Call::new(Method::PUT, url, subject.clone()).header(CONTENT_TYPE, media_type);
        call.body = CallBody::Bytes(bytes.clone());
        let response = self.client.call(&call, &TokenScope::push(repository)).await?;
        match announced_digest(&response) {
            Some(found) if found != *digest => {
                Err(RegistryError::Digest { subject: Box::new(subject), expected: *digest, found })
            }
            _ => Ok(()),
        }
    }
}

impl BlobPush {
    /// Reports only new progress, so that a blob counts once however often it is uploaded or found.
    fn report(&self, bytes: u64, events: &Events) {
        let before = self.reported.fetch_max(bytes, Ordering::Relaxed);
        if bytes > before {
            events.emit(Event::BytesMoved { bytes: bytes - before });
        }
    }
}

/// Returns the registry's reason if it rejected an index for missing platforms; `None` for any other error.
fn refusal_of_index(error: &RegistryError) -> Option<Box<RegistryReason>> {
    match error {
        RegistryError::Refused { said, .. } | RegistryError::NotFound { said, .. } => Some(said.clone()),
        _ => None,
    }
}
