//! Finds all manifests of an index, including those of nested indexes.

use futures::stream::{self, StreamExt, TryStreamExt};

use super::client::RegistryClient;
use super::error::RegistryError;
use super::manifest::{
    self, Descriptor, DocumentContent, DocumentError, ImageManifest, Index, IndexEntry, LARGEST_DOCUMENT, RawDocument,
};
use super::pull::{fetch_manifest, fetch_whole};
use crate::oci::Platform;

/// The maximum nesting depth of indexes.
const DEEPEST: usize = 4;

/// The maximum number of manifests read per image.
const MOST: usize = 1024;

/// The limit on the total size of one image's documents, in bytes.
const LARGEST_SUM: u64 = 8 * LARGEST_DOCUMENT;

/// The number of documents fetched in parallel.
const AT_ONCE: usize = 8;

/// Reads documents of one image.
pub(super) struct IndexSearch<'a> {
    pub client: &'a RegistryClient,
    /// The image's repository in the client's registry.
    pub repository: &'a str,
    /// For messages.
    pub image: &'a str,
}

/// A manifest reachable from an index.
pub(super) struct Leaf {
    descriptor: Descriptor,
    /// From the index, or else from the image configuration; `None` for artifacts.
    pub platform: Option<Platform>,
    /// The manifest, if it had to be read to find the platform.
    read: Option<(RawDocument, ImageManifest)>,
    /// The position of the nested index that lists this manifest.
    pub parent: Option<usize>,
}

impl Leaf {
    pub fn unread(entry: &IndexEntry, parent: Option<usize>) -> Self {
        Self { descriptor: entry.descriptor.clone(), platform: entry.platform.clone(), read: None, parent }
    }
}

/// An index listed in another index.
pub(super) struct Nested {
    pub document: RawDocument,
    pub media_type: String,
    /// The position of the parent index; `None` if the parent is the image's top-level index.
    pub parent: Option<usize>,
}

enum LeafOrIndex {
    Leaf(Box<Leaf>),
    Index(RawDocument, Index),
}

impl IndexSearch<'_> {
    pub fn wrong(&self, source: DocumentError) -> RegistryError {
        RegistryError::Manifest { image: self.image.to_owned(), source }
    }

    /// Returns the platform from the image configuration; `None` for artifacts.
    pub async fn platform(&self, content: &ImageManifest) -> Result<Option<Platform>, RegistryError> {
        if !content.has_platform() {
            return Ok(None);
        }
        let config = fetch_whole(self.client, self.repository, &content.config).await?;
        manifest::read_platform(&config).map_err(|source| self.wrong(source))
    }

    /// Returns all manifests reachable from an index. An unknown media type is an error with `every`, and skipped otherwise.
    pub async fn leaves(&self, index: &Index, every: bool) -> Result<(Vec<Leaf>, Vec<Nested>), RegistryError> {
        let (mut leaves, mut nested) = (Vec::new(), Vec::<Nested>::new());
        let mut level: Vec<(Option<usize>, IndexEntry)> =
            index.entries.iter().map(|entry| (None, entry.clone())).collect();
        for _ in 0..DEEPEST {
            level.retain(|(_, entry)| every || entry.is_known());
            let count = leaves.len() + nested.len() + level.len();
            if count > MOST {
                return Err(self.wrong(DocumentError::TooMany { count }));
            }
            let looks: Vec<_> = level.iter().map(|(parent, entry)| self.look(*parent, entry)).collect();
            let found: Vec<LeafOrIndex> = stream::iter(looks).buffered(AT_ONCE).try_collect().await?;
            let mut next = Vec::new();
            for ((parent, _), found) in level.iter().zip(found) {
                match found {
                    LeafOrIndex::Leaf(leaf) => leaves.push(*leaf),
                    LeafOrIndex::Index(document, index) => {
                        let position = nested.len();
                        next.extend(index.entries.into_iter().map(|entry| (Some(position), entry)));
                        nested.push(Nested { document, media_type: index.media_type, parent: *parent });
                    }
                }
            }
            if next.is_empty() {
                return Ok((leaves, nested));
            }
            level = next;
        }
        Err(self.wrong(DocumentError::Depth { depth: DEEPEST }))
    }

    /// Reads only as much of an entry as is needed to classify it.
    async fn look(&self, parent: Option<usize>, entry: &IndexEntry) -> Result<LeafOrIndex, RegistryError> {
        if entry.platform.is_some() {
            return Ok(LeafOrIndex::Leaf(Box::new(Leaf::unread(entry, parent))));
        }
        let (document, content) = self.document(&entry.descriptor).await?;
        match content {
            DocumentContent::Index(index) => Ok(LeafOrIndex::Index(document, index)),
            DocumentContent::Image(content) => {
                let platform = self.platform(&content).await?;
                let read = Some((document, content));
                let leaf = Leaf { descriptor: entry.descriptor.clone(), platform, read, parent };
                Ok(LeafOrIndex::Leaf(Box::new(leaf)))
            }
        }
    }

    /// Fetches the documents of these entries, in order.
    pub async fn read_all(
        &self,
        leaves: Vec<Leaf>,
    ) -> Result<Vec<(Option<Platform>, RawDocument, ImageManifest)>, RegistryError> {
        let sum = leaves.iter().fold(0u64, |sum, leaf| sum.saturating_add(leaf.descriptor.size));
        if sum > LARGEST_SUM {
            return Err(self.wrong(DocumentError::TooLarge));
        }
        let reads: Vec<_> = leaves.into_iter().map(|leaf| self.read(leaf)).collect();
        stream::iter(reads).buffered(AT_ONCE).try_collect().await
    }

    async fn read(&self, leaf: Leaf) -> Result<(Option<Platform>, RawDocument, ImageManifest), RegistryError> {
        if let Some((document, content)) = leaf.read {
            return Ok((leaf.platform, document, content));
        }
        match self.document(&leaf.descriptor).await? {
            (document, DocumentContent::Image(content)) => Ok((leaf.platform, document, content)),
            (_, DocumentContent::Index(index)) => {
                Err(self.wrong(DocumentError::MediaType { media_type: index.media_type }))
            }
        }
    }

    /// Fetches a document listed in an index and verifies it against its descriptor.
    async fn document(&self, descriptor: &Descriptor) -> Result<(RawDocument, DocumentContent), RegistryError> {
        let digest = &descriptor.digest;
        let document = fetch_manifest(self.client, self.repository, &digest.to_string(), Some(digest)).await?;
        let found = document.bytes.len() as u64;
        if found != descriptor.size {
            return Err(self.wrong(DocumentError::Length { digest: *digest, told: descriptor.size, found }));
        }
        let content = manifest::read(&document.bytes, &descriptor.media_type).map_err(|source| self.wrong(source))?;
        Ok((document, content))
    }
}
