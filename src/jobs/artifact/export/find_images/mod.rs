//! `kk manifest find-images`: finds the images that charts and objects use, and can add them to a manifest.

mod application;
mod given_paths;
mod outcome;
mod published;
mod rendering;

use std::collections::BTreeMap;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use super::assemble::Assembled;
use super::manifest_source::ManifestSource;
use super::prepare;
use super::prepare::{ExportInputs, PreparedExport};
use crate::disk::FileAccess;
use crate::error::{JobError, Kind};
use crate::event::{Events, phase, silent};
use crate::files;
use crate::jobs::addon::chart_images::Renderer;
use crate::jobs::addon::named_images::NamedImages;
use crate::jobs::addon::presets;
use crate::jobs::artifact::check;
use crate::manifest::insert::{self, EntryGroup, ManifestSection};
use crate::printable;
use given_paths::{GivenPaths, LocalChart};
pub use outcome::{FindImagesOutcome, FoundImage, ImageListing, Namer};
pub use published::MissingChart;
use rendering::RenderingSetup;

/// The number of parallel downloads.
const CONCURRENCY: usize = 8;

/// The options of `kk manifest find-images`.
#[derive(Clone, Debug, Default)]
pub struct FindImagesOptions {
    /// Charts, files of objects, directories with them, and `-` for standard input.
    pub paths: Vec<PathBuf>,
    /// A manifest whose charts and addons are searched.
    pub manifest: Option<PathBuf>,
    /// A cluster file whose addons are searched, with their values.
    pub cluster_file: Option<PathBuf>,
    /// Add the missing entries to the manifest.
    pub write: bool,
    /// The unparsed mirror rules.
    pub mirrors: Vec<String>,
}

/// Fetches missing charts, renders all of them, and lists their images.
pub async fn run(options: &FindImagesOptions, events: &Events) -> Result<FindImagesOutcome, JobError> {
    let source = options.manifest.as_deref().map(ManifestSource::read).transpose()?;
    let mut cluster = options.cluster_file.as_deref().map(files::cluster).transpose()?;
    let given = GivenPaths::read(&options.paths)?;
    let inputs = ExportInputs {
        manifest: options.manifest.clone().unwrap_or_default(),
        concurrency: CONCURRENCY,
        mirrors: options.mirrors.clone(),
        update_lock: false,
        catalog: None,
        executables: BTreeMap::new(),
        cache: None,
    };
    let catalog = prepare::read_catalog(&inputs)?;
    let charts = match (&mut cluster, &source) {
        (Some(cluster), Some(source)) => published::settle(cluster, source, &options.mirrors).await?,
        _ => Vec::new(),
    };
    let part = RenderingSetup::of(source.as_ref(), cluster, &catalog);
    let mut found = match part.is_empty() && given.charts.is_empty() {
        true => NamedImages::default(),
        false => render(part, source.as_ref(), &inputs, &given.charts, (events, events)).await?,
    };
    for file in &given.objects {
        found.objects(&file.path, "", &file.text);
    }
    for list in given.lists {
        found.add(&list.path, list.images);
    }
    for (path, reason) in given.unread {
        found.fault(reason, &path);
    }
    found.warn(events);
    let mut outcome = FindImagesOutcome { charts, ..FindImagesOutcome::of(found, source.as_ref(), &catalog) };
    if let (true, Some(path), Some(source)) = (options.write, &options.manifest, &source) {
        write(path, source, &mut outcome)?;
    }
    Ok(outcome)
}

/// Returns the images of an Application's charts, for an export.
pub(super) async fn of_application(
    source: &ManifestSource,
    inputs: &ExportInputs,
    events: &Events,
) -> Result<FindImagesOutcome, JobError> {
    let catalog = prepare::read_catalog(inputs)?;
    let part = RenderingSetup::of(Some(source), None, &catalog);
    // The export reports its own downloads.
    let mut found = render(part, Some(source), inputs, &[], (&silent(), events)).await?;
    found.warn(events);
    Ok(FindImagesOutcome::of(found, Some(source), &catalog))
}

/// Renders with the helm that a bundle would contain, using the export cache.
async fn render(
    part: RenderingSetup,
    manifest: Option<&ManifestSource>,
    inputs: &ExportInputs,
    charts: &[LocalChart],
    (downloads, events): (&Events, &Events),
) -> Result<NamedImages, JobError> {
    let RenderingSetup { source, mut cluster } = part;
    let prepared = PreparedExport::with(source, inputs, &[], None, downloads).await?;
    let resolution = prepared.resolve(prepared.previous.as_ref()).await?;
    let lock = prepared.fetch(resolution, None).await?.lock;
    let PreparedExport { source, wanted, cache, .. } = &prepared;
    let assembled = Assembled::of(&source.manifest, wanted, &lock, cache.clone(), None)?;
    let open = |path: &str| assembled.open(path);
    presets::complete(&mut cluster, &assembled.inventory, &open)?;
    let programs = check::downloaded(&assembled.inventory, &lock);
    let mut renderer = Renderer::new(&cluster, &assembled.inventory, programs, &open, events);
    let rendering = async {
        let unrendered = |reason: &str| format!("it cannot be rendered with its default values: {reason}");
        match manifest.and_then(|manifest| manifest.application.as_ref()) {
            Some(file) => application::search(&mut renderer, file, &source.folder).await?,
            None => {
                for (because, reason) in renderer.everything().await? {
                    renderer.found.fault(unrendered(&reason), &because);
                }
            }
        }
        for LocalChart { path, name, bytes } in charts {
            if let Some(reason) = renderer.with_defaults(path, name, bytes).await? {
                renderer.found.fault(unrendered(&reason), path);
            }
        }
        if let Some(error) = renderer.failed.take() {
            let reason = printable::chain(&error);
            renderer.found.fault(format!("helm cannot be run here: {reason}"), "all charts");
        }
        Ok(())
    };
    prepared.interrupt.race(phase("render-charts", "Render charts", events, rendering)).await?;
    Ok(renderer.found)
}

/// Adds the missing entries to the manifest, except for guesses.
fn write(path: &Path, source: &ManifestSource, outcome: &mut FindImagesOutcome) -> Result<(), JobError> {
    let charts: Vec<EntryGroup> = outcome.charts.iter().map(MissingChart::group).collect();
    let mut text = source.text.clone();
    for (list, groups) in [(ManifestSection::Images, outcome.missing()), (ManifestSection::Charts, charts)] {
        if groups.is_empty() {
            continue;
        }
        text = insert::with_entries(&text, list, &groups).map_err(|error| {
            let lines = groups.iter().flat_map(|group| &group.entries).map(|entry| format!("- {entry}"));
            JobError::new(Kind::File, format!("nothing can be added to {}", path.display()))
                .because(error)
                .details(lines)
                .hint("add these lines to the list yourself")
        })?;
    }
    if text == source.text {
        return Ok(());
    }
    // A manifest may contain registry passwords.
    let mode = path.metadata().map_or(0o600, |found| found.permissions().mode());
    let access = if mode & 0o077 == 0 { FileAccess::Private } else { FileAccess::Readable };
    files::write_whole(path, text.as_bytes(), access)?;
    outcome.added();
    Ok(())
}
