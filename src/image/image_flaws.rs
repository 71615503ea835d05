//! Finds missing or damaged parts of images in a registry by requesting every manifest and blob, as a pull does.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use futures::stream::{StreamExt, TryStreamExt};
use reqwest::Method;
use reqwest::header::{CONTENT_LENGTH, HeaderValue, RANGE};
use serde::Serialize;

use crate::digest::{Digest, Hasher};
use crate::oci::Image;

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::RegistryError;
use super::manifest::{self, DocumentContent};
use super::pull::{fetch_blob, fetch_manifest, head_manifest};
use super::push::ImagePush;
use super::transport::Call;

/// A part of an image that a node cannot pull correctly.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Flaw {
    /// The digest of the index, manifest, configuration or layer. If the image's name does not resolve, this is the image's own digest,
    /// even in registries that store a reduced index under that name.
    pub digest: Digest,
    pub kind: FlawKind,
}

/// What is wrong with the part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum FlawKind {
    /// The registry does not have it.
    Missing,
    /// The content has changed.
    Damaged,
    /// The name points to another image.
    Replaced,
}

/// Cached results of blob checks. Most layers are shared between images, and a registry stores each once.
type CheckedBlobs = Mutex<BTreeMap<Digest, Option<FlawKind>>>;

/// Options for checking images.
#[derive(Clone, Copy)]
pub struct FlawSearch<'a> {
    pub client: &'a RegistryClient,
    /// Returns the expected size of a blob in bytes, if known.
    pub size: &'a (dyn Fn(&Digest) -> Option<u64> + Send + Sync),
    /// Read every byte and compare digests. Otherwise only existence and size are checked.
    pub read: bool,
    /// The number of images checked in parallel.
    pub concurrency: usize,
}

impl FlawSearch<'_> {
    /// Returns the flaws of each image, in input order.
    pub async fn flaws(&self, wanted: &[ImagePush<'_>]) -> Result<Vec<Vec<Flaw>>, RegistryError> {
        let known = CheckedBlobs::default();
        let looks: Vec<_> = wanted.iter().map(|wanted| self.of_image(wanted, &known)).collect();
        futures::stream::iter(looks).buffered(self.concurrency.clamp(1, 64)).try_collect().await
    }

    async fn of_image(&self, wanted: &ImagePush<'_>, known: &CheckedBlobs) -> Result<Vec<Flaw>, RegistryError> {
        let (image, repository) = (wanted.image, wanted.repository.as_str());
        let mut flaws = Vec::new();
        let mut add = |digest: Digest, kind: Option<FlawKind>| flaws.extend(kind.map(|kind| Flaw { digest, kind }));
        let (of_name, reduced) = self.of_name(wanted).await?;
        add(image.digest, of_name);
        let mut seen = BTreeSet::from([image.digest]);
        for (manifest, blobs) in image.parts() {
            // A reduced index, which has only the bundled platforms, contains no nested indexes.
            if seen.insert(*manifest) && !(reduced && blobs.is_empty()) {
                add(*manifest, self.of_manifest(repository, manifest).await?);
            }
            for blob in blobs {
                if seen.insert(*blob) {
                    add(*blob, self.of_blob(repository, blob, known).await?);
                }
            }
        }
        Ok(flaws)
    }

    /// Checks that the tag points to the image, or to the reduced index (bundled platforms only) that some registries require. The flag is
    /// true for a reduced index.
    async fn of_name(&self, wanted: &ImagePush<'_>) -> Result<(Option<FlawKind>, bool), RegistryError> {
        let (repository, target) = (wanted.repository.as_str(), wanted.target());
        let Some(found) = head_manifest(self.client, repository, &target, &TokenScope::pull(repository)).await? else {
            return Ok((Some(FlawKind::Missing), false));
        };
        if found == wanted.image.digest {
            let flaw = if self.read { self.of_manifest(repository, &found).await? } else { None };
            return Ok((flaw, false));
        }
        if wanted.is_pinned() {
            return Ok((Some(FlawKind::Replaced), false));
        }
        let document = fetch_manifest(self.client, repository, &target, Some(&found)).await?;
        let content = manifest::read(&document.bytes, &document.media_type);
        let reduced = content.is_ok_and(|content| stands_in(&content, found, wanted.image));
        Ok(((!reduced).then_some(FlawKind::Replaced), reduced))
    }

    async fn of_manifest(&self, repository: &str, digest: &Digest) -> Result<Option<FlawKind>, RegistryError> {
        let target = digest.to_string();
        if !self.read {
            let found = head_manifest(self.client, repository, &target, &TokenScope::pull(repository)).await?;
            return Ok(found.is_none().then_some(FlawKind::Missing));
        }
        match fetch_manifest(self.client, repository, &target, Some(digest)).await {
            Ok(_) => Ok(None),
            Err(error) => flaw_of(error).map(Some),
        }
    }

    async fn of_blob(
        &self,
        repository: &str,
        digest: &Digest,
        known: &CheckedBlobs,
    ) -> Result<Option<FlawKind>, RegistryError> {
        let subject = self.client.subject(repository, format!("looking for blob {digest}"));
        let url = self.client.transport().url(&format!("{repository}/blobs/{digest}"))?;
        let found = match self.client.call(&Call::new(Method::HEAD, url, subject), &TokenScope::pull(repository)).await
        {
            Ok(response) => response,
            Err(error) => return flaw_of(error).map(Some),
        };
        let Some(size) = (self.size)(digest) else { return Ok(None) };
        // A redirect to external storage does not report the blob's size.
        let told = found.headers().get(CONTENT_LENGTH).filter(|_| found.status().is_success());
        let told = told.and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
        if told.is_some_and(|told| told != size) {
            return Ok(Some(FlawKind::Damaged));
        }
        if let Some(found) = known.lock().unwrap_or_else(PoisonError::into_inner).get(digest) {
            return Ok(*found);
        }
        let lost = found.status().is_success() && size > 0 && !self.begins(repository, digest).await?;
        let found = match (lost, self.read) {
            (true, _) => Some(FlawKind::Missing),
            (false, true) => self.of_bytes(repository, digest, size).await?,
            (false, false) => None,
        };
        known.lock().unwrap_or_else(PoisonError::into_inner).insert(*digest, found);
        Ok(found)
    }

    /// Whether the first byte of a blob can be read. Registries with a cache, such as Harbor, still report blobs that their storage has
    /// lost, and then return an empty body.
    async fn begins(&self, repository: &str, digest: &Digest) -> Result<bool, RegistryError> {
        let transport = self.client.transport();
        let subject = self.client.subject(repository, format!("reading blob {digest}"));
        let call = Call::new(Method::GET, transport.url(&format!("{repository}/blobs/{digest}"))?, subject.clone())
            .header(RANGE, HeaderValue::from_static("bytes=0-0"));
        let mut response = match self.client.call(&call, &TokenScope::pull(repository)).await {
            Ok(response) => response,
            Err(error) => return flaw_of(error).map(|_| false),
        };
        match transport.chunk(&mut response, &mut transport.pace(), &subject).await {
            Ok(first) => Ok(first.is_some_and(|bytes| !bytes.is_empty())),
            Err(RegistryError::Transport { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    async fn of_bytes(&self, repository: &str, digest: &Digest, size: u64) -> Result<Option<FlawKind>, RegistryError> {
        let mut hasher = Hasher::new();
        let mut bytes = fetch_blob(self.client, repository, *digest, size, 0);
        while let Some(piece) = bytes.next().await {
            match piece {
                Ok(piece) => hasher.update(&piece),
                Err(error) => return flaw_of(error).map(Some),
            }
        }
        Ok((hasher.finish().sha256 != *digest).then_some(FlawKind::Damaged))
    }
}

/// Converts an error about the requested part into a flaw. Errors about the registry itself are passed on.
fn flaw_of(error: RegistryError) -> Result<FlawKind, RegistryError> {
    match error {
        RegistryError::NotFound { .. } => Ok(FlawKind::Missing),
        RegistryError::Digest { .. } | RegistryError::Manifest { .. } => Ok(FlawKind::Damaged),
        error => Err(error),
    }
}

/// Whether this is the reduced form of the image, with only the bundled platforms; see [`super::parts`].
fn stands_in(content: &DocumentContent, digest: Digest, image: &Image) -> bool {
    match content {
        DocumentContent::Image(_) => matches!(image.platforms.as_slice(), [only] if only.manifest == digest),
        DocumentContent::Index(index) => {
            // Nested indexes are flattened into the reduced index.
            let mut manifests = image.parts().filter(|(_, blobs)| !blobs.is_empty()).map(|(manifest, _)| manifest);
            manifests.all(|manifest| index.entries.iter().any(|entry| entry.descriptor.digest == *manifest))
        }
    }
}
