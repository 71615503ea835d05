//! Image signatures: verifies all required signatures before packing, and ensures that cosign finds them in any registry.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use serde::Deserialize;
use serde_json::json;

use super::assemble::Assembled;
use super::manifest_source::ManifestSource;
use super::own_program::{INDEX, digest_of, document};
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::image::cosign::{self, CosignKey};
use crate::image::manifest::{self, DocumentContent, LARGEST_DOCUMENT};
use crate::image::referrer::Referrer;
use crate::manifest::Lock;
use crate::manifest::lock::LockedImage;
use crate::oci::{Artifact, Image, reference};

/// Images that must be signed by one of these keys.
pub(super) struct Required {
    /// The prefix of their names.
    prefix: String,
    /// The key files, as written in the manifest.
    files: String,
    keys: Vec<CosignKey>,
}

/// Loads the keys that the manifest requires.
pub(super) fn required(source: &ManifestSource) -> Result<Vec<Required>, JobError> {
    let read = |file: &String| {
        let path = source.folder.join(file);
        let unusable = || JobError::new(Kind::File, format!("the public key {} cannot be used", path.display()));
        let pem = disk::read_text(&path, DocumentKind::Certificates).map_err(|error| unusable().because(error))?;
        CosignKey::read(&pem).map_err(|error| unusable().because(error))
    };
    let all = source.manifest.spec.signatures.iter().flat_map(|signatures| &signatures.required);
    all.map(|one| {
        let keys = one.key_files.iter().map(read).collect::<Result<_, _>>()?;
        Ok(Required { prefix: one.prefix.clone(), files: one.key_files.join(", "), keys })
    })
    .collect()
}

/// Rejects images that are not signed by one of the keys that the manifest lists for them.
pub(super) fn check(required: &[Required], lock: &Lock, assembled: &Assembled) -> Result<(), JobError> {
    let mut unsigned = Vec::new();
    for Required { prefix, files, keys } in required {
        // An image may have a second name in the bundle.
        let names = |image: &Image| {
            let of_it = assembled.inventory.images.iter().filter(|one| one.digest == image.digest);
            of_it.map(|one| &one.reference).any(|name| name.starts_with(prefix))
        };
        let images = lock.images.iter().filter(|one| one.attached.is_some() && names(&one.image));
        let images: Vec<&LockedImage> = images.collect();
        if images.is_empty() {
            let message = format!("spec.signatures.required: no image has a name that begins with {prefix:?}");
            return Err(JobError::new(Kind::File, message).hint("write full names, such as docker.io/library/nginx"));
        }
        let is_signed = |one: &LockedImage| is_whole(&one.image, assembled) && is_signed(one, keys, lock, assembled);
        let missing = images.into_iter().filter(|one| !is_signed(one)).map(|one| &one.image);
        unsigned.extend(missing.map(|image| format!("{} ({}): {files}", image.reference, image.digest)));
    }
    if unsigned.is_empty() {
        return Ok(());
    }
    let message = "images have no signature by the keys that the manifest names; no bundle was written";
    Err(JobError::new(Kind::Bundle, message)
        .details(unsigned)
        .hint("cosign sign --key KEY NAME@DIGEST signs an image; then run the same command again"))
}

/// Whether all bundled platforms are reachable from the signed digest. The lock lists both, but can be edited.
fn is_whole(image: &Image, assembled: &Assembled) -> bool {
    let (mut known, mut left) = (BTreeSet::from([image.digest]), vec![image.digest]);
    while let Some(digest) = left.pop() {
        let Some(Ok(DocumentContent::Index(index))) = read(assembled, &digest).map(|bytes| manifest::read(&bytes, ""))
        else {
            continue;
        };
        let named = index.entries.iter().map(|entry| entry.descriptor.digest);
        left.extend(named.filter(|digest| image.is_document(digest) && known.insert(*digest)));
    }
    image.platforms.iter().all(|platform| known.contains(&platform.manifest))
}

fn is_signed(locked: &LockedImage, keys: &[CosignKey], lock: &Lock, assembled: &Assembled) -> bool {
    let attached = locked.attached.iter().flatten().filter_map(|name| lock.image(name));
    let manifests = attached.flat_map(|one| &one.image.artifacts).map(|one| &one.manifest);
    let mut manifests = manifests.filter_map(|manifest| read(assembled, manifest));
    manifests.any(|manifest| signs(&manifest, &locked.image, keys, assembled))
}

/// Whether an attachment's manifest is a signature by one of these keys.
fn signs(manifest: &[u8], image: &Image, keys: &[CosignKey], assembled: &Assembled) -> bool {
    #[derive(Deserialize)]
    struct Manifest {
        #[serde(default)]
        layers: Vec<Layer>,
    }
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Layer {
        media_type: String,
        digest: Digest,
        #[serde(default)]
        annotations: BTreeMap<String, String>,
    }
    let Ok(manifest) = serde_json::from_slice::<Manifest>(manifest) else { return false };
    manifest.layers.iter().filter(|layer| cosign::is_signature(&layer.media_type)).any(|layer| {
        let Some(content) = read(assembled, &layer.digest) else { return false };
        keys.iter().any(|key| match layer.annotations.get(cosign::ANNOTATION) {
            Some(signature) => key.signed_text(&content, signature, &image.digest),
            None => key.signed_bundle(&content, &image.digest),
        })
    })
}

/// Reads a document or signature of the bundle; `None` if it is too large or only the base has it.
fn read(assembled: &Assembled, digest: &Digest) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    assembled.source(digest)?.open().ok()?.take(LARGEST_DOCUMENT + 1).read_to_end(&mut bytes).ok()?;
    Some(bytes).filter(|bytes| bytes.len() as u64 <= LARGEST_DOCUMENT)
}

/// Lists an image's referrers under the fallback tag for registries without the referrers API (distribution specification, "Referrers Tag
/// Schema"). The destination registry may be one of those, whatever the source supports.
pub(super) fn add_lists(assembled: &mut Assembled, lock: &Lock) -> Result<(), JobError> {
    let mut known: BTreeSet<String> = lock.images.iter().map(|one| one.image.reference.clone()).collect();
    for LockedImage { image, attached } in &lock.images {
        let referrers: Vec<&String> = attached.iter().flatten().filter(|name| name.contains('@')).collect();
        let Some((repository, ..)) = referrers.first().map(|name| reference::split(name)) else { continue };
        let reference = format!("{repository}:{}", image.digest.to_string().replace(':', "-"));
        if !known.insert(reference.clone()) {
            continue;
        }
        let carried = assembled.inventory.images.iter().filter(|one| referrers.contains(&&one.reference));
        // For any kind of referrer, the list points to its top-level manifest or index, and so to everything that this references.
        let (mut entries, mut artifacts) = (BTreeMap::new(), BTreeMap::new());
        for one in carried {
            let listed = lock
                .blob(&one.digest)
                .and_then(|blob| Referrer::read(blob.digest, &blob.media_type, &read(assembled, &blob.digest)?));
            let Some((_, referrer)) = listed.filter(|(subject, _)| *subject == image.digest) else { continue };
            entries.insert(one.digest, referrer);
            let index = Artifact { manifest: one.digest, artifact_type: one.media_type.clone(), blobs: Vec::new() };
            artifacts.entry(one.digest).or_insert(index);
            artifacts.extend(one.artifacts.iter().map(|part| (part.manifest, part.clone())));
            artifacts.extend(one.platforms.iter().map(|part| {
                let (manifest, artifact_type, blobs) = (part.manifest, one.media_type.clone(), part.blobs.clone());
                (manifest, Artifact { manifest, artifact_type, blobs })
            }));
        }
        if entries.is_empty() {
            continue;
        }
        let entries: Vec<Referrer> = entries.into_values().collect();
        let index = json!({ "schemaVersion": 2, "mediaType": INDEX, "manifests": entries });
        let digest = digest_of(&document(assembled, &index, INDEX)?)?;
        let mut list = Image::new(&reference, digest, INDEX, Vec::new());
        list.artifacts = artifacts.into_values().collect();
        assembled.inventory.images.push(list);
    }
    Ok(())
}
