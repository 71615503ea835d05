//! What is carried besides components and images: packages of operating systems, charts, and plain files, those of addons and of an
//! application too; and where each is asked for.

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
    /// As the manifest has it.
    pub checksum: Option<Digest>,
}

/// What a file is, and so where it is in the bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CarriedKind {
    File { name: String },
    Packages { id: String, version: String, arch: String },
    Chart { name: String, version: String },
}

/// Where a file comes from, as the manifest says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum FileOrigin {
    Url(String),
    /// Relative to the manifest; a chart may be a directory.
    Path(String),
    /// A chart in the repository at this address, which has an index.
    Repository(String),
    /// A chart in a registry: `oci://host/path`, below which it has its name.
    Registry(String),
    /// `kk` has it in itself.
    Own(Vec<u8>),
}

impl CarriedKind {
    /// Where it is in the bundle.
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
    /// As the lock and the inventory have it.
    pub fn text(&self) -> &str {
        match self {
            Self::Url(text) | Self::Path(text) | Self::Repository(text) | Self::Registry(text) => text,
            Self::Own(_) => "kk",
        }
    }

    fn of(url: &str, path: &str) -> Self {
        if url.is_empty() { Self::Path(path.to_owned()) } else { Self::Url(url.to_owned()) }
    }

    /// Of a chart.
    pub fn published(repo: &str) -> Self {
        match repo.starts_with("oci://") {
            true => Self::Registry(repo.to_owned()),
            false => Self::Repository(repo.to_owned()),
        }
    }
}

/// Where the bytes of a file are asked for.
#[derive(Clone, Debug)]
pub(super) enum FileLocation {
    Url(String),
    /// Relative to the manifest.
    Path(String),
    /// Here already.
    Own(Vec<u8>),
    /// A blob of a registry.
    Blob {
        reference: Reference,
        digest: Digest,
        size: u64,
    },
}

/// What the lock says of a file.
pub(super) struct Locked {
    /// Of a chart in a repository with an index.
    pub url: String,
    pub sha256: Digest,
    /// Bytes.
    pub size: u64,
    pub source: ChecksumSource,
}

/// What was looked for, or why it cannot be had.
pub(super) type LocatedFile<T> = Result<T, ExportFinding>;

/// Everything of this kind that a manifest names. Names and sources were checked when it was loaded.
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
        // Existing manifests leave both empty where there is nothing to carry.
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
        // Said before anything is downloaded: a bundle cannot be written with it.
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

/// Where the file of an addon lies among the files of a bundle.
fn of_addon(name: &str) -> String {
    format!("addons/{name}.yaml")
}

/// What addons consist of besides programs and images: the file that says how each is installed, and its chart.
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

/// The file of an application, for the site: without accounts of the vendor's registries.
pub(super) fn of_application(file: &ApplicationFile) -> Result<CarriedFile, JobError> {
    let mut file = file.clone();
    file.spec = file.spec.for_sites();
    let text =
        yaml::to_string(&file).map_err(|error| JobError::internal("the application cannot be written", error))?;
    let what = CarriedKind::File { name: application::place(&file.metadata.name, "application.yaml") };
    Ok(CarriedFile { what, origin: FileOrigin::Own(text.into_bytes()), checksum: None })
}

/// Places for answers in the vendor's files that name no setting. They may belong to another program, and stay as they are.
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
        // What cannot be read is told when it is packed.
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

/// Whether a file of this machine can be carried as this: it is read now and not after everything else was fetched.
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

/// As Go names it; manifests may write it as `uname` does.
fn arch_of(text: &str) -> String {
    match text {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    }
    .to_owned()
}
