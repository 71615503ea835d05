//! What every job on the connected side starts from: the manifest, what it asks for, whom to ask, the cache and the output.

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

/// What a job on the connected side is told.
#[derive(Clone, Debug)]
pub struct ExportInputs {
    pub manifest: PathBuf,
    /// Downloads at once.
    pub concurrency: usize,
    /// Texts of mirror rules; see [`MirrorRules`].
    pub mirrors: Vec<String>,
    /// Resolve everything again, whatever the lock says.
    pub update_lock: bool,
    /// In place of the built-in catalog.
    pub catalog: Option<PathBuf>,
    /// Executables of `kk` to carry, by architecture.
    pub executables: BTreeMap<String, PathBuf>,
    /// In place of the user's cache directory.
    pub cache: Option<PathBuf>,
}

/// Everything that is needed to ask and to fetch.
pub(super) struct PreparedExport {
    pub source: ManifestSource,
    pub wanted: WantedContent,
    pub cache: Arc<Cache>,
    pub lock_path: PathBuf,
    /// The lock beside the manifest, unless it is to be recreated.
    pub previous: Option<Lock>,
    /// What the receiving site has.
    pub base: Option<DeltaBase>,
    /// The images that must be signed, with the keys for them.
    pub required: Vec<Required>,
    registries: Registries,
    client: DownloadClient,
    concurrency: usize,
    /// What is fetched takes the form that it has in a bundle of this format.
    staged: Option<ArchiveFormat>,
    pub interrupt: Interrupt,
    pub events: Events,
}

impl PreparedExport {
    /// Reads what there is; `output` is the bundle that is to be written, if one is. Ends with Ctrl-C from now on.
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

    /// Starts from a manifest that was read, or from a part of one; else as [`Self::of`].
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

    /// What is to be fetched, as far as this lock says, and upstream for the rest.
    pub async fn resolve(&self, lock: Option<&Lock>) -> Result<Resolution, JobError> {
        self.resolve_all(&self.wanted, lock).await
    }

    /// What is to be fetched of `wanted`, which may be something else than the manifest asks for.
    pub async fn resolve_all(&self, wanted: &WantedContent, lock: Option<&Lock>) -> Result<Resolution, JobError> {
        // Indexes of chart repositories are long, and let go when all is resolved.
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

    /// All of a resolution into the cache, large contents into a bundle that is there.
    pub async fn fetch(&self, resolution: Resolution, placed: Option<&PlacedBundle>) -> Result<Fetched, JobError> {
        let fetcher = Fetcher { placed, ..self.fetcher(&self.events) };
        self.race("download", "Download components and images", fetcher.fetch(resolution)).await
    }

    /// The lock of a resolution; of its bytes, only those come that nothing else tells the digest and size of.
    pub async fn lock(&self, resolution: Resolution) -> Result<Lock, JobError> {
        self.race("find-digests", "Read digests and sizes", self.fetcher(&self.events).lock(resolution)).await
    }

    /// A phase that Ctrl-C ends.
    async fn race<T>(
        &self,
        name: &str,
        title: &str,
        work: impl Future<Output = Result<T, JobError>>,
    ) -> Result<T, JobError> {
        self.interrupt.race(phase(name, title, &self.events, work)).await
    }

    /// Fetches what resolutions name.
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

/// The bundle that is to be written.
#[derive(Clone, Debug)]
pub(super) struct BundleOutput {
    pub path: PathBuf,
    pub format: ArchiveFormat,
    /// There is no cache: what is fetched is beside the output, as it will be in the bundle, until it is packed.
    pub staged: bool,
}

/// Where the bundle is written to; it does not replace another file unasked.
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

/// A cluster file for which no bundle would do is refused before anything is downloaded.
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

/// The user's rules, and below them those of the zone that `KKZONE` names.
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

/// The directory in which downloads are kept, and the record of what was exported.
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
