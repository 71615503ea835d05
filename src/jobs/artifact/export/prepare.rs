//! The common setup of jobs on the connected side: the manifest, its requested content, the clients, the cache and the output.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use super::charts::Charts;
use super::delta_base::DeltaBase;
use super::fetch::{Fetched, Fetcher};
use super::in_place::PlacedBundle;
use super::interrupt::Interrupt;
use super::manifest_source::ManifestSource;
use super::registries::Registries;
use super::resolve::{Resolution, Resolver};
use super::signatures::{self, Required};
use super::wanted::WantedContent;
use super::{ExportOptions, lock, network};
use crate::bundle::ArchiveFormat;
use crate::catalog::Catalog;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events, phase};
use crate::fetch::mirror::MirrorRules;
use crate::fetch::{Cache, DownloadClient, Retry, staging};
use crate::files;
use crate::manifest::Lock;

/// The inputs of a job on the connected side.
#[derive(Clone, Debug)]
pub struct ExportInputs {
    pub manifest: PathBuf,
    /// The number of parallel downloads.
    pub concurrency: usize,
    /// The unparsed mirror rules; see [`MirrorRules`].
    pub mirrors: Vec<String>,
    /// Resolve everything again, ignoring the lock.
    pub update_lock: bool,
    /// Overrides the built-in catalog.
    pub catalog: Option<PathBuf>,
    /// The `kk` executables to bundle, by architecture.
    pub executables: BTreeMap<String, PathBuf>,
    /// Overrides the user's cache directory.
    pub cache: Option<PathBuf>,
}

/// Everything needed to resolve and fetch.
pub(super) struct PreparedExport {
    pub source: ManifestSource,
    pub wanted: WantedContent,
    pub cache: Arc<Cache>,
    pub lock_path: PathBuf,
    /// The lock next to the manifest, unless it is being recreated.
    pub previous: Option<Lock>,
    /// The content that the receiving site already has.
    pub base: Option<DeltaBase>,
    /// The images that must be signed, with the keys for them.
    pub required: Vec<Required>,
    registries: Registries,
    client: DownloadClient,
    concurrency: usize,
    /// Store downloads in the form that they have in a bundle of this format.
    staged: Option<ArchiveFormat>,
    pub interrupt: Interrupt,
    pub events: Events,
}

impl PreparedExport {
    /// Reads the inputs; `output` is the bundle to write, if any. Starts handling Ctrl-C.
    pub async fn of(
        inputs: &ExportInputs,
        base: &[PathBuf],
        output: Option<&BundleOutput>,
        events: &Events,
    ) -> Result<Self, JobError> {
        let source = ManifestSource::read(&inputs.manifest)?;
        for (name, addon) in source.addons.iter().filter(|(_, addon)| !addon.note.is_empty()) {
            events.emit(Event::Note { message: format!("Addon {name}: {}", addon.note.trim()) });
        }
        Self::with(source, inputs, base, output, events).await
    }

    /// Like [`Self::of`], but starts from an already parsed manifest or a part of one.
    pub async fn with(
        source: ManifestSource,
        inputs: &ExportInputs,
        base: &[PathBuf],
        output: Option<&BundleOutput>,
        events: &Events,
    ) -> Result<Self, JobError> {
        let required = signatures::required(&source)?;
        let (interrupt, events) = (Interrupt::watch(), events.clone());
        let catalog = read_catalog(inputs)?;
        let wanted = WantedContent::of(&source, &catalog, &inputs.executables, &events)?;
        let mirrors = mirror_rules(&inputs.mirrors, &catalog, &events)?;
        let registries = Registries::new(&source.manifest, &source.folder, mirrors.clone(), &events)?;
        let client = DownloadClient::new(mirrors, Retry::default()).map_err(network)?;
        let cache = open_cache(inputs, output, &interrupt, &events).await?;
        let base = match base {
            [] => None,
            paths => super::delta_base::read(paths, &cache_root(inputs)?)?,
        };
        if let Some(base) = &base {
            let manifest = &source.manifest;
            base.refuse_release(&manifest.metadata.name, manifest.spec.release, source.application.is_some())?;
        }
        let lock_path = Lock::path_beside(&inputs.manifest);
        let previous = if inputs.update_lock { None } else { lock::read_lock(&lock_path)? };
        let concurrency = inputs.concurrency;
        let staged = output.filter(|output| output.staged).map(|output| output.format);
        Ok(Self {
            source,
            wanted,
            cache,
            lock_path,
            previous,
            registries,
            client,
            base,
            required,
            concurrency,
            staged,
            interrupt,
            events,
        })
    }

    /// Resolves what to fetch, from this lock where possible and from upstream otherwise.
    pub async fn resolve(&self, lock: Option<&Lock>) -> Result<Resolution, JobError> {
        self.resolve_all(&self.wanted, lock).await
    }

    /// Resolves `wanted`, which may differ from what the manifest requests.
    pub async fn resolve_all(&self, wanted: &WantedContent, lock: Option<&Lock>) -> Result<Resolution, JobError> {
        // Chart repository indexes are large, so they are dropped after resolution.
        let charts = Charts::default();
        let own = self.source.addons.iter().filter(|(_, addon)| addon.chart.repo.is_empty());
        let resolver = Resolver {
            client: &self.client,
            registries: &self.registries,
            cache: &self.cache,
            previous: lock,
            lock_path: &self.lock_path,
            charts: &charts,
            of_addons: &own.flat_map(|(_, addon)| addon.images.clone()).collect::<Vec<_>>(),
            folder: &self.source.folder,
            is_application: self.source.application.is_some(),
            base: self.base.as_ref(),
            concurrency: self.concurrency,
            events: &self.events,
        };
        self.race("resolve", "Resolve versions and tags", resolver.resolve(wanted)).await
    }

    /// Fetches a resolution into the cache, and large contents directly into `placed`, if given.
    pub async fn fetch(&self, resolution: Resolution, placed: Option<&PlacedBundle>) -> Result<Fetched, JobError> {
        let fetcher = Fetcher { placed, ..self.fetcher(&self.events) };
        self.race("download", "Download components and images", fetcher.fetch(resolution)).await
    }

    /// Returns the lock for a resolution, downloading only items whose digest and size are unknown.
    pub async fn lock(&self, resolution: Resolution) -> Result<Lock, JobError> {
        self.race("find-digests", "Read digests and sizes", self.fetcher(&self.events).lock(resolution)).await
    }

    /// Runs a phase that Ctrl-C aborts.
    async fn race<T>(
        &self,
        name: &str,
        title: &str,
        work: impl Future<Output = Result<T, JobError>>,
    ) -> Result<T, JobError> {
        self.interrupt.race(phase(name, title, &self.events, work)).await
    }

    /// Returns the fetcher for resolutions.
    pub fn fetcher<'a>(&'a self, events: &'a Events) -> Fetcher<'a> {
        Fetcher {
            client: &self.client,
            registries: &self.registries,
            cache: &self.cache,
            lock_path: &self.lock_path,
            folder: &self.source.folder,
            base: self.base.as_ref(),
            concurrency: self.concurrency,
            staged: self.staged,
            placed: None,
            events,
        }
    }
}

/// The bundle to write.
#[derive(Clone, Debug)]
pub(super) struct BundleOutput {
    pub path: PathBuf,
    pub format: ArchiveFormat,
    /// There is no cache: downloads are staged next to the output, in their bundle form, until they are packed.
    pub staged: bool,
}

/// Determines the output path. An existing file is replaced only on request.
pub(super) fn find_output(options: &ExportOptions) -> Result<BundleOutput, JobError> {
    let format =
        ArchiveFormat::of_name(&options.output).map_err(|error| JobError::new(Kind::Usage, error.to_string()))?;
    let folder = options.output.parent().filter(|folder| !folder.as_os_str().is_empty());
    if let Some(folder) = folder.filter(|folder| !folder.is_dir()) {
        return Err(JobError::new(
            Kind::Usage,
            format!("{} is not a directory to write a bundle to", folder.display()),
        ));
    }
    let path = files::refuse_output(&options.output, options.overwrite)?;
    Ok(BundleOutput { path, format, staged: options.no_cache })
}

/// Rejects a cluster file that no bundle could satisfy, before anything is downloaded.
pub(super) fn refuse_cluster_file(options: &ExportOptions) -> Result<(), JobError> {
    let Some(path) = &options.cluster_file else { return Ok(()) };
    files::refuse_unsupported(&files::cluster(path)?)
}

pub(super) fn read_catalog(inputs: &ExportInputs) -> Result<Catalog, JobError> {
    let wrong = |place: String| move |error| JobError::new(Kind::File, place).because(error);
    let Some(path) = &inputs.catalog else {
        return Catalog::built_in().map_err(wrong("the built-in catalog cannot be read".into()));
    };
    let text = disk::read_text(path, DocumentKind::Catalog).map_err(|error| {
        JobError::new(Kind::File, format!("the catalog {} cannot be read", path.display())).because(error)
    })?;
    Catalog::parse(&text).map_err(wrong(format!("the catalog {} cannot be used", path.display())))
}

/// Returns the user's rules, followed by those of the zone in `KKZONE`.
fn mirror_rules(own: &[String], catalog: &Catalog, events: &Events) -> Result<MirrorRules, JobError> {
    let parse = |texts: &[String]| {
        MirrorRules::parse(texts.iter().map(String::as_str))
            .map_err(|error| JobError::new(Kind::Usage, error.to_string()))
    };
    let Some((zone, rules)) = std::env::var("KKZONE").ok().and_then(|zone| catalog.zones.get_key_value(&zone)) else {
        return parse(own);
    };
    let message = format!(
        "KKZONE={zone}: downloading through public mirrors. What has no digest in the catalog or in the lock is taken as they serve it."
    );
    events.emit(Event::Note { message });
    Ok(parse(own)?.over(parse(rules)?))
}

/// Returns the directory for cached downloads and export records.
pub(super) fn cache_root(inputs: &ExportInputs) -> Result<PathBuf, JobError> {
    inputs.cache.clone().map_or_else(crate::jobs::cache::path, Ok)
}

pub(super) async fn open_cache(
    inputs: &ExportInputs,
    output: Option<&BundleOutput>,
    interrupt: &Interrupt,
    events: &Events,
) -> Result<Arc<Cache>, JobError> {
    if let Some(BundleOutput { path, format, .. }) = output.filter(|output| output.staged) {
        let opening = async { staging::open(path, *format, events).await.map(Arc::new).map_err(network) };
        return interrupt.race(opening).await;
    }
    let root = cache_root(inputs)?;
    let opening = async { Cache::open(root, events).await.map(Arc::new).map_err(network) };
    interrupt.race(opening).await
}
