//! `kk artifact export`: from a manifest to a bundle. The way of an export, and where its parts are:
//!
//! 1. [`prepare`] reads the manifest ([`manifest_source`]) and opens the cache; [`wanted`] says what the manifest asks for: components,
//!    [`images`], [`files`]. [`application_check`] refuses an Application that no site could deploy.
//! 2. [`resolve`] finds each of them: what the lock says, else [`charts`] and [`registries`]. [`unavailable`] tells what cannot be had.
//! 3. [`fetch`] brings them into the cache; [`delta_base`] knows what the receiving site has.
//! 4. [`assemble`] makes the inventory, with [`signatures`] and what `kk` adds of its own: [`additions`], [`own_program`],
//!    [`bill_of_materials`].
//! 5. [`pack`] writes the bundle, and [`records`] keeps the release for `kk sites`.
//!
//! [`lock`], [`forecast`] (`--dry-run`), [`pins`] and [`find_images`] go a part of this way.

mod additions;
mod application_check;
mod assemble;
mod bill_of_materials;
mod charts;
mod delta_base;
mod fetch;
mod files;
pub mod find_images;
mod forecast;
mod images;
mod in_place;
mod interrupt;
pub mod lock;
mod manifest_source;
mod own_helm;
mod own_program;
mod own_program_fit;
mod pack;
pub mod pins;
mod prepare;
mod progress;
mod records;
mod registries;
mod resolve;
mod signatures;
mod unavailable;
mod wanted;

use std::path::{Path, PathBuf};
use std::time::Instant;

use serde::Serialize;

use super::check;
use super::sign::{Signer, Signing};
use crate::bundle::WrittenBundle;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{self, Event, Events, phase};
use crate::fetch::staging;
use crate::fleet::Records;
use crate::manifest::Lock;
use crate::sbom::Depth;
use assemble::Assembled;
pub use forecast::{FetchNeed, Forecast};
use in_place::{PlacedBundle, Placement};
use pack::PackError;
use prepare::BundleOutput;
pub use prepare::ExportInputs;
use prepare::PreparedExport;
use progress::ExportProgress;

/// The options of `kk artifact export`.
#[derive(Clone, Debug)]
pub struct ExportOptions {
    pub inputs: ExportInputs,
    pub output: PathBuf,
    /// Replace an output that exists.
    pub overwrite: bool,
    /// What the receiving site already has: a bundle or its parts, an inventory, or a receipt. Only the difference is exported.
    pub base: Vec<PathBuf>,
    /// The bundle must suffice for this cluster file.
    pub cluster_file: Option<PathBuf>,
    /// Do not render the charts of an Application.
    pub skip_chart_check: bool,
    /// Keep only the bundle, and use no more disk space than it needs.
    pub no_cache: bool,
    /// Sync the bundle to its medium before returning.
    pub sync: bool,
    /// The key that signs the bundle.
    pub signing: Option<Signing>,
    /// The level of detail of the bill of materials; `None` omits it.
    pub sbom: Option<Depth>,
    /// The `kk sites` records directory that stores the release. Defaults to the manifest's directory, if that has records.
    pub records: Option<PathBuf>,
}

/// The name and version of a manifest, known before anything is resolved.
pub struct ExportSubject {
    pub name: String,
    pub application: Option<String>,
    /// The application or Kubernetes version; empty if the manifest has neither.
    pub version: String,
}

impl ExportSubject {
    /// Reads a manifest or an Application.
    pub fn of(manifest: &Path) -> Result<Self, JobError> {
        let source = manifest_source::ManifestSource::read(manifest)?;
        let name = source.manifest.metadata.name.clone();
        let kubernetes =
            || source.manifest.spec.kubernetes_distributions.first().map(|one| one.version.clone()).unwrap_or_default();
        let version =
            source.application.as_ref().map_or_else(kubernetes, |application| application.spec.version.clone());
        Ok(Self { application: source.application.map(|application| application.metadata.name), name, version })
    }

    /// `shop-2026.12.0`
    pub fn title(&self) -> String {
        if self.version.is_empty() { self.name.clone() } else { format!("{}-{}", self.name, self.version) }
    }
}

/// What was exported.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ExportSummary {
    pub path: PathBuf,
    /// The file size in bytes.
    pub size: u64,
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    pub components: usize,
    pub images: usize,
    pub blobs: usize,
    /// The bytes downloaded in this run.
    pub fetched: u64,
    pub seconds: f64,
    /// The release's directory in the `kk sites` records, if there are records.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<PathBuf>,
    /// The digest of the complete inventory, by which receipts identify the release.
    #[serde(skip)]
    pub whole: Option<Digest>,
}

/// Runs an export. The next run resumes an interrupted one from the cache.
pub async fn run(options: &ExportOptions, events: &Events) -> Result<ExportSummary, JobError> {
    let started = Instant::now();
    let output = prepare::find_output(options)?;
    prepare::refuse_cluster_file(options)?;
    let signer = options.signing.as_ref().map(Signer::read).transpose()?;
    application_check::refuse_missing_images(options, events).await?;
    let progress = ExportProgress::begin(&options.output, events);
    let events = &progress.events();
    let prepared = PreparedExport::of(&options.inputs, &options.base, Some(&output), events).await?;
    let resolution = prepared.resolve(prepared.previous.as_ref()).await?;
    let placement = Placement::plan(options, &output, &prepared, &resolution, signer.as_ref()).await;
    let placed = placement.and_then(|placement| placement.begin(&prepared.cache, &output.path));
    let placed = placed.as_ref();
    forecast::refuse_full(&forecast::forecast(&prepared, &resolution, &output, placed.map(|one| &one.placement))?)?;
    let records = records::find(options.records.as_ref(), &options.inputs.manifest);
    let reads_packages = records.is_some() || options.sbom == Some(Depth::Packages);
    let in_place = placed.map_or(0, |one| one.placement.to_come);
    progress.expect(progress::parts(&prepared, &resolution, reads_packages, in_place)?);
    let mut fetched = prepared.fetch(resolution, placed).await?;
    lock::write_lock(&prepared.lock_path, prepared.previous.as_ref(), &fetched.lock, events)?;

    let maker = BundleMaker {
        options,
        output: &output,
        prepared: &prepared,
        signer: signer.as_ref(),
        records: records.as_ref(),
        placed,
    };
    let mut made = maker.make(&fetched.lock).await;
    if let Err(PackError::Changed(what)) = &made {
        events.emit(Event::Warning { message: format!("{what} It is downloaded again.") });
        let resolution = prepared.resolve(Some(&fetched.lock)).await?;
        fetched.bytes += prepared.fetch(resolution, placed).await?.bytes;
        made = maker.make(&fetched.lock).await;
    }
    let MadeBundle { assembled, written, packages } = made?;
    additions::record(&assembled, options, &output.path, events)?;
    let release = match (&records, &packages) {
        (Some(records), Some(packages)) => {
            Some(records::keep(records, &assembled, &prepared.source, packages, events)?)
        }
        _ => None,
    };
    if options.sync {
        phase("flush", "Flush the bundle to its medium", events, pack::flush(&output.path)).await?;
    }
    progress.end();
    Ok(ExportSummary {
        path: output.path.clone(),
        size: written.size,
        digest: written.digest,
        components: assembled.inventory.components.len(),
        images: assembled.inventory.images.len(),
        blobs: assembled.inventory.blobs.len(),
        fetched: fetched.bytes,
        seconds: started.elapsed().as_secs_f64(),
        whole: release.as_ref().map(|release| release.note.digest),
        release: release.map(|release| release.folder),
    })
}

/// A bundle that has been written.
struct MadeBundle {
    assembled: Assembled,
    written: WrittenBundle,
    /// The package list for the records, if there are records.
    packages: Option<records::Packages>,
}

/// Returns what [`run`] would do. Resolves references but downloads no content.
pub async fn dry_run(options: &ExportOptions, events: &Events) -> Result<Forecast, JobError> {
    let output = prepare::find_output(options)?;
    prepare::refuse_cluster_file(options)?;
    let begun = staging::folder(&output.path).exists();
    let prepared = PreparedExport::of(&options.inputs, &options.base, Some(&output), events).await?;
    let resolution = prepared.resolve(prepared.previous.as_ref()).await?;
    let placement = Placement::plan(options, &output, &prepared, &resolution, None).await;
    let forecast = forecast::forecast(&prepared, &resolution, &output, placement.as_ref())?;
    if !begun {
        staging::remove(&output.path).map_err(network)?;
    }
    Ok(forecast)
}

/// Adds the bundle's generated content, except its SBOM.
fn add_own_content(assembled: &mut Assembled, prepared: &PreparedExport, lock: &Lock) -> Result<(), JobError> {
    signatures::add_lists(assembled, lock)?;
    own_program::add_image(assembled, &prepared.wanted)?;
    additions::manifest_and_lock(assembled, &prepared.source, lock)?;
    assembled.sort();
    Ok(())
}

/// Builds the bundle from the downloads: assembles, checks, adds `kk`'s own content, signs and writes.
struct BundleMaker<'a> {
    options: &'a ExportOptions,
    output: &'a BundleOutput,
    prepared: &'a PreparedExport,
    signer: Option<&'a Signer>,
    records: Option<&'a Records>,
    placed: Option<&'a PlacedBundle>,
}

impl BundleMaker<'_> {
    async fn make(&self, lock: &Lock) -> Result<MadeBundle, PackError> {
        let Self { options, output, prepared, signer, records, placed } = *self;
        let PreparedExport { source, wanted, cache, base, required, interrupt, events, .. } = prepared;
        let mut assembled = Assembled::of(&source.manifest, wanted, lock, cache.clone(), base.as_ref())?;
        signatures::check(required, lock, &assembled)?;
        add_own_content(&mut assembled, prepared, lock)?;
        if let Some(cluster_file) = &options.cluster_file {
            let programs = match own_helm::fetch(prepared, &options.inputs, &assembled.inventory).await? {
                Some(programs) => programs,
                None => check::downloaded(&assembled.inventory, lock),
            };
            let open = |path: &str| assembled.open(path);
            let checking = check::before_packing(cluster_file, &assembled.inventory, programs, &open, events);
            phase("check-bundle", "Check that the bundle is complete", events, checking).await?;
        }
        let adding = bill_of_materials::add(assembled, options.sbom, interrupt, events);
        let mut assembled = phase("write-sbom", "Write the SBOM", events, adding).await?;
        let mut packages = None;
        if let Some(records) = records {
            // Layers already read for the bundled SBOM are not read again.
            let moving = if options.sbom == Some(Depth::Packages) { &event::silent() } else { events };
            let reading = records::packages(records, assembled, interrupt, moving);
            let (back, found) = phase("read-packages", "Read the packages of images", events, reading).await?;
            (assembled, packages) = (back, Some(found));
        }
        if let Some(base) = base {
            base.leave_out(&mut assembled.inventory, events);
        }
        let signature = signer.map(|signer| additions::signature(&assembled, signer)).transpose()?;
        let packing = pack::pack(assembled, output, signature, placed.map(|one| &one.bundle), interrupt, events);
        let (assembled, written) = phase("write-bundle", "Write the bundle", events, packing).await?;
        Ok(MadeBundle { assembled, written, packages })
    }
}

fn network(error: crate::fetch::FetchError) -> JobError {
    let kind = if matches!(error, crate::fetch::FetchError::Disk { .. }) { Kind::Internal } else { Kind::Network };
    JobError::new(kind, "the export cannot continue").because(error)
}

/// An error and its causes as one line, for lists of findings.
fn one_line(error: &dyn std::error::Error) -> String {
    let mut line = error.to_string();
    let mut cause = error.source();
    while let Some(source) = cause {
        let text = source.to_string();
        if !line.ends_with(&text) {
            line += &format!(": {text}");
        }
        cause = source.source();
    }
    line
}
