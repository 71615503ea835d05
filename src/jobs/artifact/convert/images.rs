//! The images of a KubeKey artifact, where each architecture is a separate image with an architecture suffix on its tag.

use std::collections::BTreeMap;
use std::io::Read;

use serde_json::json;

use crate::digest::Digest;
use crate::fetch::Cache;
use crate::image::manifest::{self, DocumentContent, LARGEST_DOCUMENT};
use crate::manifest::lock::{LockedBlob, LockedImage};
use crate::oci::{Image, ImagePlatform, Reference};
use crate::printable;

/// Media type of an index (image specification, "Media Types").
const INDEX: &str = "application/vnd.oci.image.index.v1+json";
/// The annotation with the image name in an index (image specification, "Pre-Defined Annotation Keys").
const NAME: &str = "org.opencontainers.image.ref.name";

/// One architecture of an image.
struct Variant {
    platform: String,
    manifest: Digest,
    media_type: String,
    size: u64,
    blobs: Vec<Digest>,
}

/// Returns the images in an index and all their blobs. Errors are one sentence.
pub(super) fn of(index: &[u8], cache: &Cache) -> Result<(Vec<LockedImage>, Vec<LockedBlob>), String> {
    let told = |error: &dyn std::error::Error| format!("images/index.json: {}", printable::chain(error));
    let index: serde_json::Value = serde_json::from_slice(index).map_err(|error| told(&error))?;
    let (mut images, mut blobs) = (BTreeMap::<String, Vec<Variant>>::new(), Vec::new());
    for entry in index["manifests"].as_array().into_iter().flatten() {
        let Some(name) = entry["annotations"][NAME].as_str() else { continue };
        let digest = entry["digest"].as_str().and_then(|text| text.parse::<Digest>().ok());
        let digest = digest.ok_or_else(|| format!("{} has no digest", printable::value(name)))?;
        let (reference, arch) = split(name);
        let reference: Reference = reference.parse().map_err(|error| told(&error))?;
        let media_type = entry["mediaType"].as_str().unwrap_or_default();
        let variant = variant(cache, digest, media_type, arch, &mut blobs)?;
        images.entry(reference.to_string()).or_default().push(variant);
    }
    let images = images.into_iter().map(|(reference, variants)| image(cache, reference, variants, &mut blobs));
    Ok((images.collect::<Result<_, _>>()?, blobs))
}

/// `docker.io/kubesphere/pause:3.10-arm64-v8` → `docker.io/kubesphere/pause:3.10` and `arm64`.
fn split(name: &str) -> (&str, &str) {
    let name_of = |ending: &'static str, arch: &'static str| Some((name.strip_suffix(ending)?, arch));
    let known = [("-amd64", "amd64"), ("-arm64", "arm64"), ("-arm64-v8", "arm64")];
    known.into_iter().find_map(|(ending, arch)| name_of(ending, arch)).unwrap_or((name, "amd64"))
}

fn variant(
    cache: &Cache,
    digest: Digest,
    media_type: &str,
    arch: &str,
    blobs: &mut Vec<LockedBlob>,
) -> Result<Variant, String> {
    let bytes = document(cache, &digest)?;
    let content = manifest::read(&bytes, media_type).map_err(|error| format!("{digest}: {error}"))?;
    let DocumentContent::Image(image) = content else {
        return Err(format!("{digest} is not the manifest of an image"));
    };
    let size = bytes.len() as u64;
    blobs.push(LockedBlob { digest, size, media_type: image.media_type.clone() });
    blobs.extend(image.blobs().map(|blob| LockedBlob {
        digest: blob.digest,
        size: blob.size,
        media_type: blob.media_type.clone(),
    }));
    let own = manifest::read_platform(&document(cache, &image.config.digest)?).ok().flatten();
    let platform = own.map_or_else(|| format!("linux/{arch}"), |platform| platform.to_string());
    let blobs = image.blobs().map(|blob| blob.digest).collect();
    Ok(Variant { platform, manifest: digest, media_type: image.media_type, size, blobs })
}

/// A single-architecture image is just its manifest. A multi-architecture image gets a new index, because the artifact does not keep the
/// original.
fn image(
    cache: &Cache,
    reference: String,
    variants: Vec<Variant>,
    blobs: &mut Vec<LockedBlob>,
) -> Result<LockedImage, String> {
    let (digest, media_type) = match &variants[..] {
        [one] => (one.manifest, one.media_type.clone()),
        several => {
            let manifests: Vec<_> = several.iter().map(entry).collect();
            let index = json!({ "schemaVersion": 2, "mediaType": INDEX, "manifests": manifests }).to_string();
            let cached = cache.insert(index.as_bytes()).map_err(|error| printable::chain(&error))?;
            let digest = cached.measured.sha256;
            blobs.push(LockedBlob { digest, size: index.len() as u64, media_type: INDEX.into() });
            (digest, INDEX.to_owned())
        }
    };
    let platforms = variants
        .into_iter()
        .map(|one| ImagePlatform { platform: one.platform, manifest: one.manifest, blobs: one.blobs })
        .collect();
    Ok(LockedImage { image: Image::new(reference, digest, media_type, platforms), attached: None })
}

fn entry(variant: &Variant) -> serde_json::Value {
    let mut words = variant.platform.split('/');
    let mut next = || words.next().unwrap_or_default();
    let mut platform = json!({ "os": next(), "architecture": next() });
    match next() {
        "" => {}
        own => platform["variant"] = own.into(),
    }
    let Variant { media_type, manifest, size, .. } = variant;
    json!({ "mediaType": media_type, "digest": manifest, "size": size, "platform": platform })
}

fn document(cache: &Cache, digest: &Digest) -> Result<Vec<u8>, String> {
    let cached = cache.find(digest).map_err(|error| printable::chain(&error))?;
    let cached = cached.ok_or_else(|| format!("{digest} is missing"))?;
    let mut bytes = Vec::new();
    let content = cached.open().map_err(|error| format!("{digest}: {error}"))?;
    content.take(LARGEST_DOCUMENT).read_to_end(&mut bytes).map_err(|error| format!("{digest}: {error}"))?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_architecture_stands_behind_the_tag() {
        assert_eq!(split("docker.io/kubesphere/pause:3.10-arm64-v8"), ("docker.io/kubesphere/pause:3.10", "arm64"));
        assert_eq!(split("quay.io/calico/cni:v3.28-amd64"), ("quay.io/calico/cni:v3.28", "amd64"));
        assert_eq!(split("docker.io/library/web:1"), ("docker.io/library/web:1", "amd64"));
    }
}
