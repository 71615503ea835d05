//! Resolves the manifest: from the lock where possible, otherwise from the network.

mod images;
mod saved;

use std::collections::BTreeMap;
use std::path::Path;

use futures::StreamExt;

use super::charts::{self, Charts};
use super::delta_base::DeltaBase;
use super::files::{CarriedFile, CarriedKind, FileLocation, FileOrigin, LocatedFile, Locked};
use super::one_line;
use super::registries::Registries;
use super::unavailable::{ExportFinding, report};
use super::wanted::{WantedComponent, WantedContent, override_line};
use crate::catalog::find_checksum;
use crate::chart::folder;
use crate::digest::Digest;
use crate::disk;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fetch::{Cache, DownloadClient, Expected};
use crate::manifest::Lock;
use crate::manifest::lock::{ChecksumSource, LockedBlob, LockedImage};
use crate::oci::Reference;
use crate::printable;

/// The resolved manifest: what to fetch, as far as it is known in advance.
#[derive(Debug, Default)]
pub(super) struct Resolution {
    pub components: Vec<ResolvedComponent>,
    pub files: Vec<ResolvedFile>,
    pub images: Vec<LockedImage>,
    /// Each blob once, however many images share it.
    pub blobs: Vec<ResolvedBlob>,
}

#[derive(Debug)]
pub(super) struct ResolvedComponent {
    pub wanted: WantedComponent,
    pub expected: Expected,
    /// The size announced by a server, used only for progress.
    pub estimate: Option<u64>,
    pub source: ChecksumSource,
    /// The expected digest and size come from the lock.
    pub locked: bool,
}

#[derive(Debug)]
pub(super) struct ResolvedFile {
    pub carried: CarriedFile,
    pub place: FileLocation,
    pub expected: Expected,
    /// The size announced by a server, or the current size of the local file.
    pub estimate: Option<u64>,
    pub source: ChecksumSource,
    pub locked: bool,
}

#[derive(Clone, Debug)]
pub(super) struct ResolvedBlob {
    pub blob: LockedBlob,
    /// An index or a manifest.
    pub document: bool,
    /// An image that contains the blob.
    pub reference: Reference,
    /// The blob comes from the lock rather than from the registry.
    pub locked: bool,
}

/// Resolves items from upstream and from the lock.
pub(super) struct Resolver<'a> {
    pub client: &'a DownloadClient,
    pub registries: &'a Registries,
    pub cache: &'a Cache,
    pub previous: Option<&'a Lock>,
    pub lock_path: &'a Path,
    pub charts: &'a Charts,
    /// The images that `spec.addonImages` can replace.
    pub of_addons: &'a [String],
    /// Paths in the manifest are relative to this.
    pub folder: &'a Path,
    pub is_application: bool,
    /// The contents of the base are not requested.
    pub base: Option<&'a DeltaBase>,
    pub concurrency: usize,
    pub events: &'a Events,
}

impl Resolver<'_> {
    /// Resolves everything, or reports everything that cannot be found.
    pub async fn resolve(&self, wanted: &WantedContent) -> Result<Resolution, JobError> {
        let components = self.all(wanted.components.iter().map(|one| self.component(one))).await;
        let images = self.all(wanted.images.iter().map(|one| self.image(one))).await;
        let files = self.all(wanted.carried.iter().map(|one| self.file(one))).await;
        let mut findings = Vec::new();
        let mut resolution = Resolution { components: sift(components, &mut findings), ..Resolution::default() };
        resolution.files = sift(files, &mut findings);
        let mut blobs = BTreeMap::new();
        let images = sift(images, &mut findings);
        for (image, its_blobs) in self.with_attached(images, wanted.signatures.as_ref(), &mut findings).await {
            resolution.images.push(image);
            for blob in its_blobs {
                blobs.entry(blob.blob.digest).or_insert(blob);
            }
        }
        resolution.blobs = blobs.into_values().collect();
        if findings.is_empty() {
            return Ok(resolution);
        }
        let all = wanted.components.len() + wanted.images.len() + wanted.carried.len();
        let message = format!("{} of {all} components, images and files are not available", findings.len());
        let (lines, hints) = report(findings);
        let error = JobError::new(Kind::Network, message).details(lines);
        Err(hints.into_iter().fold(error, JobError::hint))
    }

    /// Runs the futures in parallel and returns their results in order.
    async fn all<T>(&self, work: impl Iterator<Item = impl Future<Output = LocatedFile<T>>>) -> Vec<LocatedFile<T>> {
        futures::stream::iter(work).buffered(self.concurrency.max(1)).collect().await
    }

    async fn component(&self, wanted: &WantedComponent) -> LocatedFile<ResolvedComponent> {
        let locked = self.previous.and_then(|lock| lock.component(&wanted.name, &wanted.version, &wanted.arch));
        if let Some(locked) = locked.filter(|locked| locked.url == wanted.location.url) {
            let expected = Expected { sha256: Some(locked.sha256), size: Some(locked.size) };
            return Ok(ResolvedComponent {
                wanted: wanted.clone(),
                expected,
                estimate: None,
                source: locked.checksum_source,
                locked: true,
            });
        }
        if let Some(path) = &wanted.local {
            let size = size_on_disk(path).await;
            let size =
                size.map_err(|error| format!("{} {} for {}: {error}", wanted.name, wanted.version, wanted.arch))?;
            let (expected, source) = (Expected::default(), ChecksumSource::Downloaded);
            return Ok(ResolvedComponent {
                wanted: wanted.clone(),
                expected,
                estimate: Some(size),
                source,
                locked: false,
            });
        }
        let named = |error: crate::fetch::FetchError| {
            let finding =
                ExportFinding::of_server(&format!("{} {} for {}", wanted.name, wanted.version, wanted.arch), &error);
            let line = match wanted.name.as_str() {
                name @ ("helm" | "kubectl") if self.is_application => format!("spec.{name}: VERSION"),
                name => override_line(name),
            };
            if error.is_absent() { finding.overridden_by(&line) } else { finding }
        };
        let (probe, checksum) = tokio::join!(self.client.probe(&wanted.location.url), self.checksum(wanted));
        let (probe, sha256) = (probe.map_err(named)?, self.trusted(wanted, checksum?)?);
        if let (None, Some(url)) = (sha256, &wanted.location.checksum_url) {
            let message = format!(
                "{} {} for {} has no checksum file at {url}: using the digest of the download.",
                wanted.name, wanted.version, wanted.arch
            );
            self.events.emit(Event::Warning { message });
        }
        let source = if sha256.is_some() { ChecksumSource::Upstream } else { ChecksumSource::Downloaded };
        let expected = Expected { sha256, size: None };
        Ok(ResolvedComponent { wanted: wanted.clone(), expected, estimate: probe.size, source, locked: false })
    }

    /// The catalog's digest is authoritative. Only a mirror chosen by the user may serve another build.
    fn trusted(&self, wanted: &WantedComponent, served: Option<Digest>) -> LocatedFile<Option<Digest>> {
        let users_mirror = self.client.mirrors().is_users_choice(&wanted.location.url);
        let (Some(known), Some(served)) = (wanted.location.digest, served) else {
            return Ok(served.or(wanted.location.digest.filter(|_| !users_mirror)));
        };
        let WantedComponent { name, version, arch, .. } = wanted;
        let message =
            format!("{name} {version} for {arch} is not the published build: its digest is {served}, not {known}.");
        match users_mirror {
            _ if known == served => {}
            true => self.events.emit(Event::Warning { message }),
            false => return Err(ExportFinding::told(message)),
        }
        Ok(Some(served))
    }

    /// Returns the published digest; `None` if the catalog has no checksum file or the project published none.
    async fn checksum(&self, wanted: &WantedComponent) -> LocatedFile<Option<Digest>> {
        let Some(url) = &wanted.location.checksum_url else { return Ok(None) };
        let named = format!("{} {} for {}", wanted.name, wanted.version, wanted.arch);
        match self.client.text(url).await {
            Ok(text) => match find_checksum(&text, &wanted.location.file_name) {
                Some(digest) => Ok(Some(digest)),
                None => {
                    let file = &wanted.location.file_name;
                    Err(format!("{named}: {url} is a checksum file without one for {file}").into())
                }
            },
            Err(error) if error.is_absent() => Ok(None),
            Err(error) => Err(ExportFinding::of_server(&named, &error)),
        }
    }

    async fn file(&self, carried: &CarriedFile) -> LocatedFile<ResolvedFile> {
        // The user may change a local file at any time.
        let locked =
            self.locked(carried).filter(|_| !matches!(carried.origin, FileOrigin::Path(_) | FileOrigin::Own(_)));
        let (place, published) = match (&carried.origin, &carried.what, &locked) {
            (FileOrigin::Url(url), ..) => (FileLocation::Url(url.clone()), None),
            (FileOrigin::Path(path), ..) => (FileLocation::Path(path.clone()), None),
            (FileOrigin::Own(bytes), ..) => (FileLocation::Own(bytes.clone()), None),
            (_, _, Some(Locked { url, .. })) if !url.is_empty() => (FileLocation::Url(url.clone()), None),
            (FileOrigin::Repository(address), CarriedKind::Chart { name, version }, _) => {
                self.charts.in_repository(self.client, address, name, version).await?
            }
            (FileOrigin::Registry(address), CarriedKind::Chart { name, version }, _) => {
                charts::in_registry(self.registries, address, name, version, locked.as_ref()).await?
            }
            (origin, ..) => {
                let source = printable::address(origin.text());
                return Err(format!("{}: only charts are available from {source}", carried.what.title()).into());
            }
        };
        let (sha256, size, source, is_locked) = match (carried.checksum, &locked, published) {
            (Some(digest), locked, _) => {
                let size = locked.as_ref().filter(|locked| locked.sha256 == digest).map(|locked| locked.size);
                (Some(digest), size, ChecksumSource::Upstream, false)
            }
            (None, Some(locked), _) => (Some(locked.sha256), Some(locked.size), locked.source, true),
            (None, None, Some(digest)) => (Some(digest), None, ChecksumSource::Upstream, false),
            (None, None, None) => (None, None, ChecksumSource::Downloaded, false),
        };
        let expected = Expected { sha256, size };
        let estimate = self.estimate(&carried.what.title(), &place, &expected).await?;
        Ok(ResolvedFile { carried: carried.clone(), place, expected, estimate, source, locked: is_locked })
    }

    /// Determines the size of a file if it is not known yet. This also detects a missing file before the download starts.
    async fn estimate(&self, title: &str, place: &FileLocation, expected: &Expected) -> LocatedFile<Option<u64>> {
        let here = |digest: &Digest| {
            self.base.is_some_and(|base| base.find(digest).is_some()) || matches!(self.cache.find(digest), Ok(Some(_)))
        };
        match place {
            FileLocation::Path(path) => {
                let size = size_on_disk(&self.folder.join(path)).await;
                Ok(Some(size.map_err(|error| format!("{title}: {error}"))?))
            }
            FileLocation::Own(bytes) => Ok(Some(bytes.len() as u64)),
            FileLocation::Blob { size, .. } => Ok(Some(*size)),
            FileLocation::Url(_) if expected.size.is_some() || expected.sha256.as_ref().is_some_and(here) => Ok(None),
            FileLocation::Url(url) => {
                let probe = self.client.probe(url).await;
                probe.map(|probe| probe.size).map_err(|error| ExportFinding::of_server(title, &error))
            }
        }
    }

    /// Returns a file's lock entry, if it has the same source.
    fn locked(&self, carried: &CarriedFile) -> Option<Locked> {
        let lock = self.previous?;
        let (source, locked) = match &carried.what {
            CarriedKind::File { name } => lock.file(name).map(|one| {
                (
                    &one.source,
                    Locked { url: String::new(), sha256: one.sha256, size: one.size, source: one.checksum_source },
                )
            }),
            CarriedKind::Packages { id, version, arch } => lock.packages(id, version, arch).map(|one| {
                (
                    &one.source,
                    Locked { url: String::new(), sha256: one.sha256, size: one.size, source: one.checksum_source },
                )
            }),
            CarriedKind::Chart { name, version } => lock.chart(name, version).map(|one| {
                (
                    &one.source,
                    Locked { url: one.url.clone(), sha256: one.sha256, size: one.size, source: one.checksum_source },
                )
            }),
        }?;
        (source == carried.origin.text()).then_some(locked)
    }
}

/// Returns the size of a local file in a bundle. A directory is a chart, and counts with its packed size.
async fn size_on_disk(path: &Path) -> Result<u64, String> {
    let named = |error: &dyn std::error::Error| format!("{}: {}", path.display(), one_line(error));
    let metadata = tokio::fs::metadata(path).await.map_err(|error| named(&error))?;
    if metadata.is_dir() {
        let folder = path.to_owned();
        let packing = tokio::task::spawn_blocking(move || folder::pack(&folder)).await;
        let packed = packing.map_err(|error| named(&error))?.map_err(|error| one_line(&error))?;
        return Ok(packed.len() as u64);
    }
    if !metadata.is_file() {
        return Err(format!("{} is not a file", path.display()));
    }
    // Treat an unreadable file as missing.
    disk::open(path).map_err(|error| named(&error))?;
    Ok(metadata.len())
}

fn sift<T>(found: Vec<LocatedFile<T>>, findings: &mut Vec<ExportFinding>) -> Vec<T> {
    found.into_iter().filter_map(|one| one.map_err(|finding| findings.push(finding)).ok()).collect()
}
