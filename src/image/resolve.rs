//! Resolves an image reference to the current digests of its manifests and blobs.

use crate::digest::Digest;
use crate::oci::platform::{self, Platform};
use crate::oci::{Artifact, Image, ImagePlatform, Reference};

use super::client::RegistryClient;
use super::error::RegistryError;
use super::index_search::{IndexSearch, Leaf, Nested};
use super::manifest::{self, Descriptor, DocumentContent, ImageManifest, Index, RawDocument};
use super::pull::fetch_manifest;

/// Which platforms of an image to select. A non-image artifact has no platform and is always selected whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlatformSelection {
    /// These platforms; each must exist.
    Platforms(Vec<Platform>),
    /// Every entry of the index.
    All,
}

/// An image as a registry has it now: every digest and size, and the bytes of its index and manifests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolvedImage {
    /// The image, under the requested name.
    pub image: Image,
    /// The index, if any, then the manifests, with their original bytes.
    pub documents: Vec<RawDocument>,
    /// The configs and layers of all manifests, deduplicated, in order of appearance.
    pub blobs: Vec<Descriptor>,
    /// The blobs that need not be in the registry, each with its URL.
    pub foreign: Vec<(Digest, String)>,
}

impl ResolvedImage {
    fn start(reference: String, mut top: RawDocument, media_type: &str) -> Self {
        top.media_type = media_type.to_owned();
        let image = Image::new(reference, top.digest, media_type, Vec::new());
        Self { image, documents: vec![top], blobs: Vec::new(), foreign: Vec::new() }
    }

    fn add(&mut self, platform: Option<Platform>, document: RawDocument, content: &ImageManifest) {
        let (manifest, blobs) = (document.digest, content.blobs().map(|blob| blob.digest).collect());
        match platform.map(|platform| (platform.to_string(), platform.is_attestation())) {
            // Container runtimes use the first manifest that matches a platform. Windows images have one per Windows release.
            Some((platform, _)) if self.image.platforms.iter().any(|one| one.platform == platform) => {
                let artifact_type = content.config.media_type.clone();
                self.add_artifact(Artifact { manifest, artifact_type, blobs });
            }
            Some((platform, false)) => self.image.platforms.push(ImagePlatform { platform, manifest, blobs }),
            _ => self.add_artifact(Artifact { manifest, artifact_type: content.kind().to_owned(), blobs }),
        }
        for blob in content.blobs() {
            if !self.blobs.iter().any(|known| known.digest == blob.digest) {
                self.blobs.push(blob.clone());
            }
        }
        self.foreign.extend(content.foreign.iter().cloned());
        self.add_document(document, &content.media_type);
    }

    fn add_artifact(&mut self, artifact: Artifact) {
        if !self.image.artifacts.iter().any(|known| known.manifest == artifact.manifest) {
            self.image.artifacts.push(artifact);
        }
    }

    fn add_document(&mut self, document: RawDocument, media_type: &str) {
        if !self.documents.iter().any(|known| known.digest == document.digest) {
            self.documents.push(RawDocument { media_type: media_type.to_owned(), ..document });
        }
    }
}

/// Resolves a reference and reads its index and the selected manifests.
///
/// `repository` is the name in this client's registry; with a mirror, it differs from the one in the reference.
pub async fn resolve(
    client: &RegistryClient,
    repository: &str,
    reference: &Reference,
    wanted: &PlatformSelection,
) -> Result<ResolvedImage, RegistryError> {
    let image = reference.to_string();
    let top = fetch_manifest(client, repository, &reference.target(), reference.digest()).await?;
    let search = IndexSearch { client, repository, image: &image };
    let mut found = match manifest::read(&top.bytes, &top.media_type).map_err(|source| search.wrong(source))? {
        DocumentContent::Index(index) => of_index(&search, top, &index, wanted).await?,
        DocumentContent::Image(content) => {
            let platform = search.platform(&content).await?;
            if let (Some(platform), PlatformSelection::Platforms(asked)) = (&platform, wanted) {
                let offers = [Some(platform.clone())];
                platform::choose(asked, &offers).map_err(|missing| missing_platform(&image, &missing, &offers))?;
            }
            let mut found = ResolvedImage::start(image.clone(), top.clone(), &content.media_type);
            found.add(platform, top, &content);
            found
        }
    };
    found.image.sort();
    Ok(found)
}

async fn of_index(
    search: &IndexSearch<'_>,
    top: RawDocument,
    index: &Index,
    wanted: &PlatformSelection,
) -> Result<ResolvedImage, RegistryError> {
    let (chosen, nested) = choose(search, index, wanted).await?;
    let mut found = ResolvedImage::start(search.image.to_owned(), top, &index.media_type);
    // Keep the indexes that lead to the selected manifests, which would be unreachable without them.
    let mut on_the_way = vec![false; nested.len()];
    for leaf in &chosen {
        let mut parent = leaf.parent;
        while let Some(position) = parent.filter(|position| !on_the_way[*position]) {
            on_the_way[position] = true;
            parent = nested[position].parent;
        }
    }
    for (platform, document, content) in search.read_all(chosen).await? {
        found.add(platform, document, &content);
    }
    for (Nested { document, media_type, .. }, _) in nested.into_iter().zip(on_the_way).filter(|(_, needed)| *needed) {
        let (manifest, artifact_type) = (document.digest, media_type.clone());
        found.add_artifact(Artifact { manifest, artifact_type, blobs: Vec::new() });
        found.add_document(document, &media_type);
    }
    Ok(found)
}

/// Selects manifests from an index. Most indexes specify every platform, so no further reads are needed.
async fn choose(
    search: &IndexSearch<'_>,
    index: &Index,
    wanted: &PlatformSelection,
) -> Result<(Vec<Leaf>, Vec<Nested>), RegistryError> {
    let asked = match wanted {
        PlatformSelection::All => return search.leaves(index, true).await,
        PlatformSelection::Platforms(asked) => asked,
    };
    let direct: Vec<Option<Platform>> = index.entries.iter().map(|entry| entry.platform.clone()).collect();
    if let Ok(chosen) = platform::choose(asked, &direct) {
        let chosen = chosen.into_iter().filter_map(|position| index.entries.get(position));
        return Ok((chosen.map(|entry| Leaf::unread(entry, None)).collect(), Vec::new()));
    }
    let (leaves, nested) = search.leaves(index, false).await?;
    let offers: Vec<Option<Platform>> = leaves.iter().map(|leaf| leaf.platform.clone()).collect();
    let runs = offers.iter().flatten().any(|platform| !platform.is_attestation());
    if !runs && !leaves.is_empty() {
        // An index of artifacts has no platforms to select by.
        return Ok((leaves, nested));
    }
    let chosen =
        platform::choose(asked, &offers).map_err(|missing| missing_platform(search.image, &missing, &offers))?;
    let mut leaves: Vec<Option<Leaf>> = leaves.into_iter().map(Some).collect();
    Ok((chosen.into_iter().filter_map(|position| leaves.get_mut(position)?.take()).collect(), nested))
}

fn missing_platform(image: &str, missing: &[Platform], offers: &[Option<Platform>]) -> RegistryError {
    let offers = offers.iter().flatten().filter(|offer| !offer.is_attestation());
    RegistryError::MissingPlatform {
        image: image.to_string(),
        missing: missing.iter().map(Platform::to_string).collect(),
        available: offers.map(Platform::to_string).collect(),
    }
}
