//! The bundle's files other than components and images, and their sources: operating system packages, charts, and plain files, including
//! those of addons and applications.

use std::collections::BTreeSet;
use std::path::Path;

use super::manifest_source::ManifestSource;
use super::one_line;
use super::unavailable::ExportFinding;
use super::wanted::WantedComponent;
use crate::application::fill::{NAME, PULL_SECRET, REGISTRY, SECRETS, named};
use crate::application::{self, ApplicationFile};
use crate::bundle::inventory_check::path_trouble;
use crate::chart::{ChartContents, folder};
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::error::JobError;
use crate::manifest::lock::ChecksumSource;
use crate::oci::Reference;
use crate::preset::{self, Preset, PresetChart};
use crate::yaml::{self, nearest};

/// One file of the bundle, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CarriedFile {
    pub what: CarriedKind,
    pub origin: FileOrigin,
    /// The checksum from the manifest.
    pub checksum: Option<Digest>,
}

/// The kind of a file, which determines its path in the bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CarriedKind {
    File { name: String },
    Packages { id: String, version: String, arch: String },
    Chart { name: String, version: String },
}

/// The source of a file, as given in the manifest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum FileOrigin {
    Url(String),
    /// Relative to the manifest; a chart may be a directory.
    Path(String),
    /// A chart in the indexed repository at this URL.
    Repository(String),
    /// A chart in a registry, under `oci://host/path`.
    Registry(String),
    /// Built into `kk`.
    Own(Vec<u8>),
}

impl CarriedKind {
    /// Returns the path in the bundle.
    pub fn path(&self) -> String {
        match self {
            Self::File { name } => format!("files/{name}"),
            Self::Packages { id, version, arch } => format!("packages/{id}-{version}-{arch}.tar"),
            Self::Chart { name, version } => format!("charts/{name}-{version}.tgz"),
        }
    }

    /// For messages.
    pub fn title(&self) -> String {
        match self {
            Self::File { name } => name.clone(),
            Self::Packages { id, version, arch } => format!("packages of {id} {version} for {arch}"),
            Self::Chart { name, version } => format!("chart {name} {version}"),
        }
    }
}

impl FileOrigin {
    /// Returns the origin as written in the lock and the inventory.
    pub fn text(&self) -> &str {
        match self {
            Self::Url(text) | Self::Path(text) | Self::Repository(text) | Self::Registry(text) => text,
            Self::Own(_) => "kk",
        }
    }

    fn of(url: &str, path: &str) -> Self {
        if url.is_empty() { Self::Path(path.to_owned()) } else { Self::Url(url.to_owned()) }
    }

    /// Returns the origin of a chart from its `repo`.
    pub fn published(repo: &str) -> Self {
        match repo.starts_with("oci://") {
            true => Self::Registry(repo.to_owned()),
            false => Self::Repository(repo.to_owned()),
        }
    }
}

/// The resolved location of a file's bytes.
#[derive(Clone, Debug)]
pub(super) enum FileLocation {
    Url(String),
    /// Relative to the manifest.
    Path(String),
    /// Already in memory.
    Own(Vec<u8>),
    /// A blob of a registry.
    Blob {
        reference: Reference,
        digest: Digest,
        size: u64,
    },
}

/// A file's entry in the lock.
pub(super) struct Locked {
    /// The download URL, for a chart from an indexed repository.
    pub url: String,
    pub sha256: Digest,
    /// Bytes.
    pub size: u64,
    pub source: ChecksumSource,
}

/// The result of locating a file, or why it is unavailable.
pub(super) type LocatedFile<T> = Result<T, ExportFinding>;

/// Returns all such files in a manifest. Names and sources were validated when it was loaded.
pub(super) fn of(
    source: &ManifestSource,
    of_addons: Vec<CarriedFile>,
    components: &[WantedComponent],
    mistakes: &mut Vec<String>,
) -> Vec<CarriedFile> {
    let digest = |text: &str| Digest::from_hex(text.strip_prefix("sha256:").unwrap_or(text)).ok();
    let spec = &source.manifest.spec;
    let mut carried = Vec::new();
    for file in &spec.files {
        if components.iter().any(|one| file.name.split('/').next() == Some(one.name.as_str())) {
            mistakes
                .push(format!("the file \"{}\" would be among the files of the component with that name", file.name));
        }
        let (what, origin) =
            (CarriedKind::File { name: file.name.clone() }, FileOrigin::of(&file.url, &file.local_path));
        carried.push(CarriedFile { what, origin, checksum: digest(&file.checksum) });
    }
    for system in &spec.operating_systems {
        let Some(iso) = &system.repository.iso else { continue };
        // Existing manifests leave both fields empty if there are no packages.
        if iso.url.is_empty() && iso.local_path.is_empty() {
            continue;
        }
        let (id, version, arch) = (system.id.clone(), system.version.clone(), arch_of(&system.arch));
        let (what, origin) = (CarriedKind::Packages { id, version, arch }, FileOrigin::of(&iso.url, &iso.local_path));
        carried.push(CarriedFile { what, origin, checksum: digest(&iso.checksum) });
    }
    for chart in &spec.charts {
        let origin = if chart.path.is_empty() {
            FileOrigin::published(&chart.repo)
        } else {
            FileOrigin::Path(chart.path.clone())
        };
        let what = CarriedKind::Chart { name: chart.name.clone(), version: chart.version.clone() };
        carried.push(CarriedFile { what, origin, checksum: digest(&chart.checksum) });
    }
    carried.extend(of_addons);
    let mut paths = BTreeSet::new();
    for one in &carried {
        if let FileOrigin::Path(path) = &one.origin
            && let Err(reason) = of_this_machine(&source.folder.join(path), &one.what)
        {
            mistakes.push(format!("{}: {reason}", one.what.title()));
        }
        // Report an invalid path before anything is downloaded, because the bundle could not be written.
        if let Some(reason) = path_trouble(&one.what.path()) {
            mistakes.push(format!("{:?} cannot be a path in a bundle: {reason}", one.what.path()));
        }
        if !paths.insert(one.what.path()) {
            mistakes.push(format!("{} is listed twice", one.what.title()));
        }
    }
    for path in &paths {
        let folders = path.match_indices('/').map(|(at, _)| &path[..at]);
        mistakes.extend(
            folders.filter(|folder| paths.contains(*folder)).map(|folder| {
                format!("{folder:?} is the path of a file, and a directory of {path:?}: it cannot be both")
            }),
        );
    }
    carried
}

/// Returns the path of an addon's file among the bundle's files.
fn of_addon(name: &str) -> String {
    format!("addons/{name}.yaml")
}

/// Returns the files of the addons other than binaries and images: each one's installation settings and chart.
pub(super) fn of_addons(source: &ManifestSource, mistakes: &mut Vec<String>) -> Vec<CarriedFile> {
    let mut carried = Vec::new();
    for (name, Preset { chart, .. }) in &source.addons {
        let replaced = preset::replaced_images(name, &source.manifest.spec.addon_images);
        let rewrite =
            |text: &str| replaced.iter().fold(text.to_owned(), |text, (old, new)| text.replace(old, new)).into_bytes();
        let origin = match chart.repo.is_empty() {
            true => own_chart(chart, rewrite),
            false => Ok(FileOrigin::published(&chart.repo)),
        };
        match (preset::text(name).map_err(|error| error.to_string()), origin) {
            (Ok(text), Ok(origin)) => {
                let what = CarriedKind::File { name: of_addon(name) };
                carried.push(CarriedFile { what, origin: FileOrigin::Own(rewrite(text)), checksum: None });
                let what = CarriedKind::Chart { name: chart.name.clone(), version: chart.version.clone() };
                carried.push(CarriedFile { what, origin, checksum: None });
            }
            (Err(reason), _) | (_, Err(reason)) => mistakes.push(reason),
        }
    }
    carried
}

fn own_chart(chart: &PresetChart, rewrite: impl Fn(&str) -> Vec<u8>) -> Result<FileOrigin, String> {
    let mut files = preset::chart(&chart.name).ok_or_else(|| format!("kk has no chart {}", chart.name))?;
    let values = files.get("values.yaml").map(|values| rewrite(&String::from_utf8_lossy(values)));
    files.extend(values.as_deref().map(|values| ("values.yaml".to_owned(), values)));
    folder::archive(&chart.name, files).map(FileOrigin::Own).map_err(|error| format!("chart {}: {error}", chart.name))
}

/// Returns the application file for the site, without the credentials of the vendor's registries.
pub(super) fn of_application(file: &ApplicationFile) -> Result<CarriedFile, JobError> {
    let mut file = file.clone();
    file.spec = file.spec.for_sites();
    let text =
        yaml::to_string(&file).map_err(|error| JobError::internal("the application cannot be written", error))?;
    let what = CarriedKind::File { name: application::place(&file.metadata.name, "application.yaml") };
    Ok(CarriedFile { what, origin: FileOrigin::Own(text.into_bytes()), checksum: None })
}

/// Finds placeholders in the vendor's files that match no setting. They may be meant for another tool, and are left unchanged.
pub(super) fn unknown_places(source: &ManifestSource, file: &ApplicationFile) -> Vec<String> {
    let known: Vec<&str> = file
        .spec
        .settings
        .iter()
        .map(|setting| setting.name.as_str())
        .chain([NAME, SECRETS, REGISTRY, PULL_SECRET])
        .collect();
    let mut told = Vec::new();
    for path in file.spec.texts() {
        // An unreadable file is reported when it is packed.
        let Ok(text) = disk::read_text(&source.folder.join(path), DocumentKind::Material) else { continue };
        for (line, text) in text.lines().enumerate() {
            for name in named(text).into_iter().filter(|name| !known.contains(name)) {
                let place = format!("{path}:{}", line + 1);
                told.push(match nearest(name, known.iter().copied()) {
                    Some(near) => {
                        format!(
                            "{place}: {{{{ {name} }}}} is not a setting and is left unchanged. Did you mean {near}?"
                        )
                    }
                    None => format!("{place}: {{{{ {name} }}}} is not a setting and is left unchanged."),
                });
            }
        }
    }
    told
}

/// Checks that a local file is usable as this kind now, rather than after everything else was fetched.
fn of_this_machine(path: &Path, what: &CarriedKind) -> Result<(), String> {
    let shown = path.display();
    if !path.exists() {
        return Err(format!("there is no {shown}"));
    }
    let open = || disk::open(path).map_err(|error| format!("{shown} cannot be packed: {error}"));
    let CarriedKind::Chart { name, version } = what else { return open().map(drop) };
    let archive = match path.is_dir() {
        true => ChartContents::read(folder::pack(path).map_err(|error| one_line(&error))?.as_slice()),
        false => ChartContents::read(open()?),
    };
    let fits = archive.and_then(|archive| archive.is(name, version));
    fits.map_err(|error| format!("{shown} is not this chart: {}", one_line(&error)))
}

/// Returns Go's name for an architecture; manifests may use the `uname` spelling.
fn arch_of(text: &str) -> String {
    match text {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    }
    .to_owned()
}
