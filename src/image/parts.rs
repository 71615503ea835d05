//! Reads the documents of an image to be pushed from the local source.

use std::io::{self, Read};

use bytes::Bytes;

use crate::digest::Digest;
use crate::oci::Image;

use super::error::RegistryError;
use super::manifest::{self, Descriptor, DocumentContent, IndexEntry, LARGEST_DOCUMENT};

/// A local source of image blobs.
pub trait ImageSource: Send + Sync {
    /// Opens an index, manifest, config or layer for reading from the start.
    fn open(&self, digest: &Digest) -> io::Result<Box<dyn Read + Send>>;
}

/// An index or manifest, read from the source.
pub(super) struct SourceDocument {
    pub digest: Digest,
    pub media_type: String,
    pub bytes: Bytes,
    pub content: DocumentContent,
}

/// Reads the index, if any, and all bundled documents of the image. The top-level document, which is pushed last, comes first. Manifests
/// follow, then nested indexes, each after the documents it lists.
pub(super) fn read_parts(source: &dyn ImageSource, image: &Image) -> Result<Vec<SourceDocument>, RegistryError> {
    let mut parts = vec![read_part(source, image, &image.digest, &image.media_type)?];
    let mut left: Vec<Digest> = image.documents().skip(1).copied().collect();
    while !left.is_empty() {
        // A document without its own media type takes it from its parent index, so the parent is read first.
        let named = left.iter().position(|digest| named_type(&parts, digest).is_some()).unwrap_or_default();
        let digest = left.swap_remove(named);
        if !parts.iter().any(|part| part.digest == digest) {
            let media_type = named_type(&parts, &digest).unwrap_or_default();
            parts.push(read_part(source, image, &digest, &media_type)?);
        }
    }
    let mut rest = parts.split_off(1);
    rest.sort_by_key(|part| part.digest);
    let (mut indexes, manifests): (Vec<SourceDocument>, Vec<SourceDocument>) =
        rest.into_iter().partition(|part| matches!(part.content, DocumentContent::Index(_)));
    parts.extend(manifests);
    while !indexes.is_empty() {
        let free = indexes.iter().position(|one| !indexes.iter().any(|other| names(one, &other.digest)));
        parts.push(indexes.remove(free.unwrap_or_default()));
    }
    Ok(parts)
}

/// Returns the media type that an already parsed index gives for a document.
fn named_type(parts: &[SourceDocument], digest: &Digest) -> Option<String> {
    let entries = parts.iter().filter_map(|part| match &part.content {
        DocumentContent::Index(index) => Some(&index.entries),
        DocumentContent::Image(_) => None,
    });
    let entry = entries.flatten().find(|entry| entry.descriptor.digest == *digest)?;
    Some(entry.descriptor.media_type.clone())
}

fn names(part: &SourceDocument, digest: &Digest) -> bool {
    matches!(&part.content, DocumentContent::Index(index) if index.entries.iter().any(|one| one.descriptor.digest == *digest))
}

fn read_part(
    source: &dyn ImageSource,
    image: &Image,
    digest: &Digest,
    media_type: &str,
) -> Result<SourceDocument, RegistryError> {
    let unreadable = |source| RegistryError::Source { image: image.reference.clone(), digest: *digest, source };
    let wrong = |source| RegistryError::Manifest { image: image.reference.clone(), source };
    let mut bytes = Vec::new();
    let mut reader = source.open(digest).map_err(unreadable)?.take(LARGEST_DOCUMENT + 1);
    reader.read_to_end(&mut bytes).map_err(unreadable)?;
    if Digest::of(&bytes) != *digest {
        return Err(unreadable(io::Error::new(io::ErrorKind::InvalidData, "its bytes have another digest")));
    }
    let content = manifest::read(&bytes, media_type).map_err(wrong)?;
    let media_type = match &content {
        DocumentContent::Index(index) => index.media_type.clone(),
        DocumentContent::Image(image) => image.media_type.clone(),
    };
    Ok(SourceDocument { digest: *digest, media_type, bytes: bytes.into(), content })
}

pub(super) fn unique_blobs(parts: &[SourceDocument]) -> Vec<Descriptor> {
    let mut blobs: Vec<Descriptor> = Vec::new();
    for part in parts {
        if let DocumentContent::Image(image) = &part.content {
            for blob in image.blobs() {
                if !blobs.iter().any(|known| known.digest == blob.digest) {
                    blobs.push(blob.clone());
                }
            }
        }
    }
    blobs
}

/// Returns the platform or digest of each index entry that is not in the bundle. A registry that validates indexes rejects such an image
/// unchanged.
pub fn not_carried(source: &dyn ImageSource, image: &Image) -> Result<Vec<String>, RegistryError> {
    Ok(lacking(&read_parts(source, image)?))
}

pub(super) fn lacking(parts: &[SourceDocument]) -> Vec<String> {
    let indexes = parts.iter().filter_map(|part| match &part.content {
        DocumentContent::Index(index) => Some(&index.entries),
        DocumentContent::Image(_) => None,
    });
    let absent = |entry: &&IndexEntry| !parts.iter().any(|part| part.digest == entry.descriptor.digest);
    let mut names: Vec<String> = indexes.flatten().filter(absent).map(name).collect();
    names.sort();
    names.dedup();
    names
}

fn name(entry: &IndexEntry) -> String {
    match &entry.platform {
        Some(platform) if platform.is_attestation() => "attestations".to_owned(),
        Some(platform) => platform.to_string(),
        None => entry.descriptor.digest.to_string(),
    }
}

/// Returns a replacement for the index, for registries that require all listed platforms: the manifest if only one is bundled, else an
/// index of the bundled ones. `None` if nothing is missing.
pub(super) fn reduce(parts: &[SourceDocument]) -> Option<Reduced> {
    if lacking(parts).is_empty() {
        return None;
    }
    let manifests: Vec<&SourceDocument> =
        parts.iter().filter(|part| matches!(part.content, DocumentContent::Image(_))).collect();
    if let [only] = manifests.as_slice() {
        return Some(Reduced { digest: only.digest, media_type: only.media_type.clone(), bytes: only.bytes.clone() });
    }
    let top = parts.first()?;
    let mut document: serde_json::Value = serde_json::from_slice(&top.bytes).ok()?;
    let mut entries: Vec<serde_json::Value> = Vec::new();
    for part in parts.iter().filter(|part| matches!(part.content, DocumentContent::Index(_))) {
        let index: serde_json::Value = serde_json::from_slice(&part.bytes).ok()?;
        for entry in index.get("manifests")?.as_array()? {
            let digest = entry.get("digest").and_then(|digest| digest.as_str()).and_then(|digest| digest.parse().ok());
            let carried = digest.is_some_and(|digest: Digest| manifests.iter().any(|part| part.digest == digest));
            if carried && !entries.contains(entry) {
                entries.push(entry.clone());
            }
        }
    }
    *document.get_mut("manifests")? = entries.into();
    let bytes: Bytes = serde_json::to_vec(&document).ok()?.into();
    Some(Reduced { digest: Digest::of(&bytes), media_type: top.media_type.clone(), bytes })
}

pub(super) struct Reduced {
    pub digest: Digest,
    pub media_type: String,
    pub bytes: Bytes,
}
