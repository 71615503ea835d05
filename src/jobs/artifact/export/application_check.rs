//! Rejects an Application that no site could deploy: its files are too large, or its charts use images that the bundle lacks.

use std::collections::BTreeMap;
use std::io::Write;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::Value;

use super::find_images::{self, FoundImage, ImageListing};
use super::manifest_source::ManifestSource;
use super::{ExportInputs, ExportOptions};
use crate::application::answers::Answers;
use crate::application::objects::{ApplicationObjects, ClusterFacts};
use crate::application::{ApplicationFile, LARGEST_FILE, VersionRecord, binary, variants};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::quantity;

/// The most data that Kubernetes stores in a ConfigMap or a Secret, in bytes.
const LARGEST_OBJECT: usize = 1 << 20;

/// Returns the problems with the vendor's files, one sentence each.
pub(super) fn oversized(source: &ManifestSource, file: &ApplicationFile) -> Vec<String> {
    let (mut files, mut mistakes) = (BTreeMap::new(), Vec::new());
    for path in file.spec.texts() {
        let place = source.folder.join(path);
        match place.metadata().map(|found| found.len()) {
            Ok(size) if size > LARGEST_FILE => {
                mistakes.push(format!(
                    "{path} has {}, and a file has at most 1 MiB: put it into the image",
                    quantity::bytes(size)
                ));
            }
            // A file that cannot be read is reported when it is packed.
            _ => files.extend(
                disk::read(&place, DocumentKind::Values).map(|bytes| (path.to_owned(), binary::text_of(bytes))),
            ),
        }
    }
    let texts = file.spec.charts.iter().map(|chart| &chart.values).chain([&file.spec.notes]);
    let binaries = texts.filter(|path| files.get(*path).is_some_and(|text| binary::base64_of(text).is_some()));
    mistakes.extend(binaries.map(|path| format!("{path} is not UTF-8 text")));

    let (name, mut spec) = (&file.metadata.name, file.spec.for_sites());
    spec.stores.values_mut().chain(spec.services.values_mut()).for_each(|service| service.when.clear());
    let plain = spec.settings.iter().filter_map(|setting| Some((setting.name.clone(), variants::given(setting)?)));
    let secret = spec.settings.iter().filter(|setting| setting.secret).map(|setting| (setting.name.clone(), None));
    let known = Answers { plain: plain.collect(), secret: secret.collect() }.known(name);
    let record = VersionRecord { application: spec, ..VersionRecord::default() };
    let objects =
        ApplicationObjects { name, record: &record, known: &known, files: &files, cluster: &ClusterFacts::default() };
    for (part, objects) in [("stores", objects.stores()), ("services", objects.services())] {
        let size = objects.iter().map(stored_size).chain([release_size(&objects)]).max().unwrap_or_default();
        if size > LARGEST_OBJECT {
            let size = quantity::bytes(size as u64);
            mistakes.push(format!("the files of spec.{part} need {size} in one Kubernetes object, which holds 1 MiB: put the large ones into an image"));
        }
    }
    mistakes
}

fn stored_size(object: &Value) -> usize {
    object["data"].as_object().into_iter().flatten().filter_map(|(_, text)| text.as_str()).map(str::len).sum()
}

/// Helm stores the chart in base64 and its rendered text, compresses both, and encodes that in base64.
fn release_size(objects: &[Value]) -> usize {
    let (text, mut gzip) = (Value::from(objects).to_string(), GzEncoder::new(Vec::new(), Compression::best()));
    let packed = gzip.write_all((BASE64.encode(&text) + &text).as_bytes()).and_then(|()| gzip.finish());
    packed.map_or(0, |packed| packed.len() / 3 * 4)
}

/// Renders the charts of an Application before any image is downloaded.
pub(super) async fn refuse_missing_images(options: &ExportOptions, events: &Events) -> Result<(), JobError> {
    let (source, path) = (ManifestSource::read(&options.inputs.manifest)?, options.inputs.manifest.display());
    if options.skip_chart_check || source.application.as_ref().is_none_or(|file| file.spec.charts.is_empty()) {
        return Ok(());
    }
    let directory = options.output.parent().filter(|directory| directory.is_dir()).unwrap_or(".".as_ref());
    let scratch = options.no_cache.then(|| tempfile::tempdir_in(directory)).transpose();
    let scratch =
        scratch.map_err(|error| JobError::internal(format!("cannot write {}", directory.display()), error))?;
    let cache = scratch.as_ref().map(|scratch| scratch.path().to_owned()).or(options.inputs.cache.clone());
    let found = find_images::of_application(&source, &ExportInputs { cache, ..options.inputs.clone() }, events).await?;
    let is_missing = |image: &&FoundImage| image.manifest == Some(ImageListing::Missing);
    let line = |one: &FoundImage| {
        let by = one.named_by.first().map(|by| format!("{}: {}", by.source, by.place)).unwrap_or_default();
        format!("{} ({by})", one.image)
    };
    for image in found.guesses.iter().filter(is_missing).map(line) {
        events.emit(Event::Warning { message: format!("The bundle lacks an image that a chart may need: {image}") });
    }
    let skip = "--skip-chart-check exports without this check, such as for a chart that renders only against a cluster";
    let missing: Vec<String> = found.images.iter().filter(is_missing).map(line).collect();
    if !missing.is_empty() {
        return Err(JobError::new(Kind::File, format!("the charts of {path} need images that it does not list"))
            .details(missing)
            .hint(format!("kk manifest find-images -m {path} --write adds them to spec.images")));
    }
    found.verdict().map_err(|error| error.hint(skip))
}
