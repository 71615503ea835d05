//! `kk artifact convert`: turns a KubeKey artifact into a manifest whose content is already cached.
//!
//! The artifact's content goes into the export cache under the names that exports look up, and is recorded in the lock. Exporting the
//! manifest then downloads only what is missing.

mod images;
mod layout;

use std::collections::BTreeSet;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use flate2::read::MultiGzDecoder;
use serde::Serialize;

use crate::bundle::ArchiveFormat;
use crate::catalog::Catalog;
use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fetch::{Cache, FetchError};
use crate::files;
use crate::jobs::cache;
use crate::jobs::create::config::check_name;
use crate::jobs::create::manifest::{ManifestDraft, OWN_VERSION};
use crate::manifest::Lock;
use crate::manifest::lock::{ChecksumSource, LockedComponent};
use crate::printable;
use layout::{ArchiveItem, Program};

/// The options of `kk artifact convert`.
pub struct ConvertOptions {
    pub artifact: PathBuf,
    /// The manifest to write; its lock is written next to it.
    pub manifest: PathBuf,
    pub name: String,
    pub overwrite: bool,
}

/// What was found in the artifact.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Converted {
    pub manifest: PathBuf,
    pub images: usize,
    /// The number of binaries, counted once per architecture.
    pub components: usize,
    /// Binaries that the artifact has in a form that bundles do not use; the export downloads them.
    pub missing: Vec<String>,
    /// The package ISO images that were not converted.
    pub packages: Vec<String>,
}

/// Converts the artifact in a single pass.
pub async fn run(options: &ConvertOptions, events: &Events) -> Result<Converted, JobError> {
    check_name(&options.name)?;
    let manifest = files::refuse_output(&options.manifest, options.overwrite)?;
    let cache = Cache::open(cache::path()?, events).await.map_err(|error| kept(&options.artifact, error))?;
    let catalog =
        Catalog::built_in().map_err(|source| JobError::internal("cannot read the built-in catalog", source))?;
    let mut found = ArtifactDocuments::default();
    read(&options.artifact, &cache, &mut found, events)?;
    let Some(index) = found.index.take() else {
        let message =
            format!("{} is not an artifact of KubeKey: it has no images/index.json", options.artifact.display());
        return Err(JobError::new(Kind::Bundle, message));
    };
    let mut draft = ManifestDraft::new(&options.name);
    let (images, blobs) = images::of(&index, &cache).map_err(|reason| damaged(&options.artifact, &reason))?;
    images.iter().for_each(|one| draft.image("Images of the artifact", &one.image.reference));
    let components = found.components(&catalog, &mut draft);
    let converted = Converted {
        manifest: manifest.clone(),
        images: images.len(),
        components: components.len(),
        missing: found.missing.into_iter().collect(),
        packages: found.packages,
    };
    draft.component("kk", OWN_VERSION);
    let lock = Lock::new(components, Vec::new(), images, blobs).to_json();
    let lock = lock.map_err(|error| JobError::internal("the lock cannot be written", error))?;
    files::write_whole(&Lock::path_beside(&manifest), &lock, FileAccess::Readable)?;
    files::write_whole(&manifest, draft.to_yaml().as_bytes(), FileAccess::Readable)?;
    Ok(converted)
}

/// The contents of an artifact other than its blobs.
#[derive(Default)]
struct ArtifactDocuments {
    index: Option<Vec<u8>>,
    programs: Vec<(Program, Digest, u64)>,
    missing: BTreeSet<String>,
    packages: Vec<String>,
}

impl ArtifactDocuments {
    /// Returns the lock entries for the binaries. Adds them, and those that are missing, to the draft.
    fn components(&mut self, catalog: &Catalog, draft: &mut ManifestDraft) -> Vec<LockedComponent> {
        let mut locked = Vec::new();
        for (program, sha256, size) in std::mem::take(&mut self.programs) {
            let Program { name, version, arch, is_as_published } = program;
            // Do not write an invalid version into the manifest.
            let Ok(location) = catalog.locate(&name, &version, &arch) else { continue };
            if !draft.arches.contains(&arch) {
                draft.arches.push(arch.clone());
            }
            match name.as_str() {
                "kubeadm" => draft.distribution("kubernetes", &version),
                "kubelet" | "kubectl" => {}
                "containerd" | "docker" => {
                    let one = (name.clone(), version.clone());
                    if !draft.runtimes.contains(&one) {
                        draft.runtimes.push(one);
                    }
                }
                _ => draft.component(&name, &version),
            }
            if !is_as_published {
                self.missing.insert(format!("{name} {version}"));
                continue;
            }
            let (url, checksum_source) = (location.url, ChecksumSource::Downloaded);
            locked.push(LockedComponent { name, version, arch, url, sha256, size, checksum_source });
        }
        draft.arches.sort();
        locked
    }
}

fn read(path: &Path, cache: &Cache, found: &mut ArtifactDocuments, events: &Events) -> Result<(), JobError> {
    let unreadable = |error: io::Error| {
        JobError::new(Kind::Bundle, format!("{} cannot be read completely", path.display())).because(error)
    };
    let mut archive = tar::Archive::new(unpacked(path).map_err(unreadable)?);
    for entry in archive.entries().map_err(unreadable)? {
        let mut entry = entry.map_err(unreadable)?;
        let name = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
        if !entry.header().entry_type().is_file() {
            continue;
        }
        match layout::item(&name) {
            ArchiveItem::Blob(digest) => {
                if cache.find(&digest).map_err(|error| kept(path, error))?.is_some() {
                    continue;
                }
                let measured = keep(cache, &name, &mut entry, path)?;
                if measured.0 != digest {
                    return Err(damaged(
                        path,
                        &format!("the content of {} does not match its digest", printable::value(&name)),
                    ));
                }
            }
            ArchiveItem::Index => {
                let mut bytes = Vec::new();
                (&mut entry).take(layout::LARGEST_INDEX).read_to_end(&mut bytes).map_err(unreadable)?;
                found.index = Some(bytes);
            }
            ArchiveItem::Program(program) => {
                let title = format!("{} {} {}", program.name, program.version, program.arch);
                let (sha256, size) = keep(cache, &name, &mut entry, path)?;
                events.emit(Event::ItemDone { title, detail: crate::quantity::bytes(size) });
                found.programs.push((program, sha256, size));
            }
            ArchiveItem::Packages => found.packages.push(name),
            ArchiveItem::Other => {}
        }
    }
    Ok(())
}

/// Opens an archive as a tar stream, whatever its compression.
pub(in crate::jobs::artifact) fn unpacked(path: &Path) -> io::Result<Box<dyn Read>> {
    let mut start = Vec::new();
    disk::open(path)?.take(512).read_to_end(&mut start)?;
    let file = disk::open(path)?;
    Ok(match ArchiveFormat::of_start(&start) {
        Some(ArchiveFormat::TarGz) => Box::new(MultiGzDecoder::new(file)),
        Some(ArchiveFormat::TarZst) => Box::new(zstd::Decoder::new(file)?),
        Some(ArchiveFormat::Tar) | None => Box::new(file),
    })
}

/// Stores an entry in the cache and returns its digest and size.
fn keep(cache: &Cache, name: &str, entry: &mut impl Read, path: &Path) -> Result<(Digest, u64), JobError> {
    let copied = cache.keep(name, |part| io::copy(entry, part).map(drop)).map_err(|error| kept(path, error))?;
    let cached = copied.map_err(|error| {
        JobError::new(Kind::Bundle, format!("{} cannot be read completely", path.display())).because(error)
    })?;
    Ok((cached.measured.sha256, cached.measured.size))
}

fn kept(path: &Path, error: FetchError) -> JobError {
    JobError::new(Kind::Internal, format!("the content of {} cannot be stored", path.display())).because(error)
}

fn damaged(path: &Path, reason: &str) -> JobError {
    JobError::new(Kind::Bundle, format!("{} is damaged: {reason}", path.display()))
        .hint("compare the file with the original, and copy it again")
}
