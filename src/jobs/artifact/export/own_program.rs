//! `kk` itself in a bundle: as a binary, for installing inside the air gap, and as an image, for its tasks in a cluster.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::PathBuf;

use serde_json::{Value, json};
use tar::Header;

use super::assemble::Assembled;
use super::wanted::{WantedComponent, WantedContent};
use crate::bundle::inventory::Entry;
use crate::catalog::{Catalog, Location};
use crate::digest::Digest;
use crate::disk;
use crate::error::{JobError, Kind};
use crate::fetch::Cached;
use crate::host::local::own_arch;
use crate::oci::{Image, ImagePlatform};

/// The component name.
pub(super) const NAME: &str = "kk";

/// The version of the running binary, with the `v` prefix.
const OWN_VERSION: &str = concat!("v", env!("CARGO_PKG_VERSION"));

/// Selects one executable per architecture: the one given by the user, else the running one if version and architecture match, else the one
/// from the catalog.
pub(super) fn components(
    version: &str,
    arches: &[String],
    catalog: &Catalog,
    executables: &BTreeMap<String, PathBuf>,
    components: &mut Vec<WantedComponent>,
    mistakes: &mut Vec<String>,
) {
    let own_version = version == OWN_VERSION || version == env!("CARGO_PKG_VERSION");
    for arch in arches {
        let running = || (own_version && arch == own_arch()).then(|| std::env::current_exe().ok()).flatten();
        let local = executables.get(arch).cloned().or_else(running);
        if let Some(path) = &local
            && let Err(error) = disk::open(path)
        {
            mistakes.push(format!("kk {version} for {arch}: {} cannot be packed: {error}", path.display()));
        }
        let location = match &local {
            // Omit the local path, so that the same bytes produce the same lock on any machine.
            Some(_) => Location {
                version: version.to_owned(),
                url: NAME.to_owned(),
                file_name: NAME.to_owned(),
                checksum_url: None,
                digest: None,
            },
            None => match catalog.locate(NAME, version, arch) {
                Ok(location) => Location { file_name: NAME.to_owned(), ..location },
                Err(_) => {
                    mistakes.push(format!(
                        "kk {version} for {arch} is not this binary ({OWN_VERSION} for {}): specify its file with --kk \
                         {arch}=PATH",
                        own_arch()
                    ));
                    continue;
                }
            },
        };
        let (name, version, arch) = (NAME.to_owned(), version.to_owned(), arch.clone());
        components.push(WantedComponent { name, version, arch, location, local });
    }
}

/// Media types of the image specification ("Media Types").
pub(super) const INDEX: &str = "application/vnd.oci.image.index.v1+json";
const MANIFEST: &str = "application/vnd.oci.image.manifest.v1+json";
const CONFIG: &str = "application/vnd.oci.image.config.v1+json";
const LAYER: &str = "application/vnd.oci.image.layer.v1.tar";

/// Builds the image from the bundle's `kk` binaries, reproducibly.
pub(super) fn add_image(assembled: &mut Assembled, wanted: &WantedContent) -> Result<(), JobError> {
    if wanted.own_images.is_empty() {
        return Ok(());
    }
    let (mut manifests, mut platforms) = (Vec::new(), Vec::new());
    for arch in &wanted.arches {
        let layer = layer(assembled, program(assembled, wanted, arch)?)?;
        let diff_id = layer.measured.sha256;
        let layer = assembled.add_cached(layer, LAYER);
        let config = json!({
            "architecture": arch,
            "os": "linux",
            "config": { "Entrypoint": ["/kk"], "User": "65534:65534" },
            "rootfs": { "type": "layers", "diff_ids": [diff_id] },
        });
        let config = document(assembled, &config, CONFIG)?;
        let manifest = json!({ "schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": [layer] });
        let mut manifest = document(assembled, &manifest, MANIFEST)?;
        platforms.push(ImagePlatform {
            platform: format!("linux/{arch}"),
            manifest: digest_of(&manifest)?,
            blobs: vec![digest_of(&config)?, digest_of(&layer)?],
        });
        manifest["platform"] = json!({ "architecture": arch, "os": "linux" });
        manifests.push(manifest);
    }
    let index = json!({ "schemaVersion": 2, "mediaType": INDEX, "manifests": manifests });
    let digest = digest_of(&document(assembled, &index, INDEX)?)?;
    let images = wanted.own_images.iter().map(|reference| Image::new(reference, digest, INDEX, platforms.clone()));
    assembled.inventory.images.extend(images);
    Ok(())
}

/// Returns the binary's inventory entry and its bytes. For a delta bundle, they may be available only from the file given by the user.
fn program(
    assembled: &Assembled,
    wanted: &WantedContent,
    arch: &str,
) -> Result<(Entry, Box<dyn Read + Send>), JobError> {
    let lacking =
        || JobError::new(Kind::File, format!("there is no kk binary for {arch}, so its image cannot be built"));
    let component = wanted.components.iter().find(|one| one.name == NAME && one.arch == *arch);
    let component = component.ok_or_else(lacking)?;
    let path = component.path();
    let entry = assembled.inventory.entries().find(|entry| entry.path == path).cloned().ok_or_else(lacking)?;
    let content = match &component.local {
        Some(path) => disk::open(path).map(|file| Box::new(file) as Box<_>),
        None => assembled.open(&path),
    };
    Ok((entry, content.map_err(|error| lacking().because(error))?))
}

/// Writes a layer with only the binary into the cache. In memory, it would be the largest allocation of an export.
fn layer(assembled: &Assembled, (entry, program): (Entry, Box<dyn Read + Send>)) -> Result<Cached, JobError> {
    let unmade = |error| JobError::internal("the image of kk cannot be made", error);
    let mut header = Header::new_ustar();
    header.set_size(entry.size);
    header.set_mode(0o755);
    header.set_path("kk").map_err(unmade)?;
    header.set_cksum();
    // Pad to whole blocks, and end with two empty ones (POSIX, "ustar Interchange Format").
    let rest = io::repeat(0).take(entry.size.next_multiple_of(512) - entry.size + 1024);
    let mut archive = header.as_bytes().chain(program.take(entry.size)).chain(rest);
    assembled.keep(&entry.sha256.hex(), &mut archive)?.map_err(unmade)
}

/// Adds a document and returns its descriptor.
pub(super) fn document(assembled: &mut Assembled, document: &Value, media_type: &str) -> Result<Value, JobError> {
    assembled.add_blob(document.to_string().as_bytes(), media_type)
}

pub(super) fn digest_of(descriptor: &Value) -> Result<Digest, JobError> {
    serde_json::from_value(descriptor["digest"].clone())
        .map_err(|error| JobError::internal("the image of kk cannot be made", error))
}
