//! `kk artifact images export`: images of one platform as the tar that `docker load` reads.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, BufWriter, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use serde_json::json;

use super::choose::choose;
use crate::bundle::{Bundle, Verified};
use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::image::manifest::{self, DocumentContent, LARGEST_DOCUMENT};
use crate::jobs::bundle::open_bundle;
use crate::oci::{Image, Platform, Reference, platform};

/// The options of `kk artifact images export`.
pub struct ImagesExportOptions {
    /// The bundle, or the parts of one; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    /// The tar to write.
    pub output: PathBuf,
    /// Replace an existing output.
    pub overwrite: bool,
    /// Reference patterns; empty selects all images.
    pub images: Vec<String>,
    /// `linux/amd64`; optional if the bundle has only one architecture.
    pub platform: Option<String>,
}

/// The result of `kk artifact images export`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Exported {
    pub path: PathBuf,
    /// The size of the tar in bytes.
    pub size: u64,
    pub images: usize,
    pub platform: String,
}

/// Verifies the bundle and writes the tar through a temporary file.
pub async fn run(options: ImagesExportOptions, events: Events) -> Result<Exported, JobError> {
    let options = ImagesExportOptions { output: files::refuse_output(&options.output, options.overwrite)?, ..options };
    let bundle = open_bundle::proven_bundle(&options.bundle, open_bundle::Proof::Before, &events).await?;
    let written = tokio::task::spawn_blocking(move || write(&bundle, &options, &events)).await;
    written.map_err(|source| JobError::internal("the export was cut off", source))?
}

fn write(bundle: &Arc<Bundle<Verified>>, options: &ImagesExportOptions, events: &Events) -> Result<Exported, JobError> {
    let inventory = bundle.inventory();
    let platform = wanted_platform(options.platform.as_deref(), &inventory.arches)?;
    let mut found: BTreeMap<(Digest, Vec<Digest>), Vec<String>> = BTreeMap::new();
    let (mut missing, mut left_out) = (Vec::new(), Vec::new());
    for image in choose(inventory, &options.images)? {
        match of_platform(image, &platform) {
            Some(manifest) => {
                let parts = read_manifest(bundle, image, &manifest)?;
                found.entry(parts).or_default().extend(tag(image));
            }
            // The image was bundled for other architectures, or is a chart or another artifact.
            None if options.images.is_empty() && (!image.arches.is_empty() || image.platforms.is_empty()) => {
                left_out.push(image.reference.as_str());
            }
            None => missing.push(format!("{} is not there for {platform}", image.reference)),
        }
    }
    if !missing.is_empty() {
        return Err(JobError::new(Kind::Bundle, format!("not every image is there for {platform}")).details(missing));
    }
    if !left_out.is_empty() {
        let message = format!("Not for {platform}, and left out: {}.", left_out.join(", "));
        events.emit(Event::Note { message });
    }
    let mut images: Vec<LoadImage> =
        found.into_iter().map(|((config, layers), tags)| LoadImage { tags, config, layers }).collect();
    images.sort_by(|one, other| one.tags.cmp(&other.tags));
    let blobs: BTreeSet<&Digest> = images.iter().flat_map(|one| one.layers.iter().chain([&one.config])).collect();
    let size = blobs
        .into_iter()
        .filter_map(|digest| inventory.blob(digest))
        .fold(0u64, |sum, one| sum.saturating_add(one.size));
    files::refuse_full(&options.output, "the images have", size, "choose another path with -o")?;
    let open = |digest: &Digest| -> io::Result<(u64, Box<dyn Read + Send>)> {
        let blob = bundle.inventory().blob(digest).ok_or_else(|| io::Error::from(io::ErrorKind::NotFound))?;
        let reader = bundle.open_blob(digest).map_err(io::Error::other)?;
        Ok((blob.size, Box::new(reader)))
    };
    let size = write_beside(&options.output, |file| write_tar(file, &images, &open))
        .map_err(|source| JobError::internal(format!("{} cannot be written", options.output.display()), source))?;
    Ok(Exported { path: options.output.clone(), size, images: images.len(), platform: platform.to_string() })
}

fn wanted_platform(asked: Option<&str>, arches: &[String]) -> Result<Platform, JobError> {
    let text = match (asked, arches) {
        (Some(asked), _) => asked,
        (None, [only]) => only,
        (None, several) => {
            return Err(JobError::new(Kind::Usage, "a tar for docker load holds images of one platform")
                .hint(format!("choose one with --platform: the bundle has {}", several.join(", "))));
        }
    };
    text.parse().map_err(|error| JobError::new(Kind::Usage, "the platform cannot be read").because(error))
}

/// The manifest of an image for this platform.
fn of_platform(image: &Image, wanted: &Platform) -> Option<Digest> {
    let offers: Vec<Option<Platform>> = image.platforms.iter().map(|one| one.platform.parse().ok()).collect();
    let chosen = platform::choose(std::slice::from_ref(wanted), &offers).ok()?;
    Some(image.platforms.get(*chosen.first()?)?.manifest)
}

/// Config and layers of a manifest.
fn read_manifest(bundle: &Bundle<Verified>, image: &Image, digest: &Digest) -> Result<(Digest, Vec<Digest>), JobError> {
    let unreadable = || JobError::new(Kind::Bundle, format!("the manifest of {} cannot be read", image.reference));
    let reader = bundle.open_blob(digest).map_err(|error| unreadable().because(error))?;
    let mut bytes = Vec::new();
    reader.take(LARGEST_DOCUMENT + 1).read_to_end(&mut bytes).map_err(|error| unreadable().because(error))?;
    match manifest::read(&bytes, "").map_err(|error| unreadable().because(error))? {
        DocumentContent::Image(read) => {
            Ok((read.config.digest, read.layers.iter().map(|layer| layer.digest).collect()))
        }
        DocumentContent::Index(_) => Err(unreadable()),
    }
}

/// The name and tag under which an image is loaded.
fn tag(image: &Image) -> Option<String> {
    let reference: Reference = image.reference.parse().ok()?;
    Some(format!("{}:{}", reference.name(), reference.tag()?))
}

/// Writes `<path>.part` and renames it when it is complete. Returns its size.
fn write_beside(path: &Path, write: impl FnOnce(&mut BufWriter<File>) -> io::Result<()>) -> io::Result<u64> {
    let mut part = path.as_os_str().to_owned();
    part.push(".part");
    let part = PathBuf::from(part);
    let file = disk::create(&part, FileAccess::Readable)?;
    let written = || {
        let mut file = BufWriter::with_capacity(1 << 20, file);
        write(&mut file)?;
        file.flush()?;
        let file = file.into_inner().map_err(io::IntoInnerError::into_error)?;
        file.sync_all()?;
        fs::rename(&part, path)?;
        Ok(file.metadata()?.len())
    };
    written().inspect_err(|_| {
        // Best effort: the first error is the one to report.
        let _ = fs::remove_file(&part);
    })
}

/// One image of the tar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadImage {
    /// Tagged names; empty for an image referenced only by digest.
    pub tags: Vec<String>,
    pub config: Digest,
    /// Base layer first, unmodified: Docker and containerd also read compressed layers.
    pub layers: Vec<Digest>,
}

/// Opens a blob, and returns its size and content.
pub type OpenBlob<'a> = dyn Fn(&Digest) -> io::Result<(u64, Box<dyn Read + Send>)> + 'a;

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct TarManifestItem<'a> {
    config: String,
    repo_tags: &'a [String],
    layers: Vec<String>,
}

/// Returns a blob's path in the tar, in the layout that Docker uses since version 25.
fn blob_place(digest: &Digest) -> String {
    format!("blobs/sha256/{}", digest.hex())
}

/// Writes the tar that `docker load` reads (Docker's image specification v1.2, "Combined Image JSON + Filesystem Changeset Format"):
/// `manifest.json`, then configurations and layers by digest, each once. The output is reproducible.
pub fn write_tar(out: impl Write, images: &[LoadImage], open: &OpenBlob<'_>) -> io::Result<()> {
    let items = images.iter().map(|image| TarManifestItem {
        config: blob_place(&image.config),
        repo_tags: &image.tags,
        layers: image.layers.iter().map(blob_place).collect(),
    });
    let manifest = json!(items.collect::<Vec<_>>()).to_string().into_bytes();
    let mut tar = tar::Builder::new(out);
    append_entry(&mut tar, "manifest.json", manifest.len() as u64, manifest.as_slice())?;
    let blobs: BTreeSet<&Digest> =
        images.iter().flat_map(|one| std::iter::once(&one.config).chain(&one.layers)).collect();
    for digest in blobs {
        let (size, content) = open(digest)?;
        append_entry(&mut tar, &blob_place(digest), size, content)?;
    }
    tar.into_inner()?.flush()
}

fn append_entry(tar: &mut tar::Builder<impl Write>, path: &str, size: u64, content: impl Read) -> io::Result<()> {
    let mut header = tar::Header::new_gnu();
    header.set_size(size);
    header.set_mode(0o644);
    header.set_mtime(0);
    tar.append_data(&mut header, path, content)
}
