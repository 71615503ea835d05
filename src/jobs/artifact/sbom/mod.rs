//! `kk artifact sbom`: the contents of a bundle and of its images, as a machine-readable document or an HTML page.

mod bill;
#[cfg(test)]
pub(in crate::jobs) mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use minijinja::context;
use minijinja::value::Serde;
use time::{OffsetDateTime, UtcOffset};

use crate::bundle::{Bundle, Verified};
use crate::digest::Digest;
use crate::disk::FileAccess;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::html::Page;
use crate::jobs::bundle::open_bundle;
use crate::language::Language;
use crate::sbom::{self, Depth, MissingContent, Scanner};

/// The maximum size of a bill of materials in bytes.
const LARGEST: u64 = 1 << 30;

/// The maximum size in bytes of a bill of materials that is rendered as a page. Browsers fail well below it.
const LARGEST_PAGED: usize = 256 << 20;

/// The output format of the bill of materials.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BillFormat {
    /// CycloneDX, in JSON.
    Document,
    /// A printable HTML page in the user's language.
    Page,
}

impl BillFormat {
    /// Returns the format that a file name implies.
    pub fn of_name(path: &Path) -> Self {
        match path.extension().is_some_and(|end| end.eq_ignore_ascii_case("html") || end.eq_ignore_ascii_case("htm")) {
            true => Self::Page,
            false => Self::Document,
        }
    }
}

/// Returns the bundle's bill of materials or, if `recompute` gives a depth, generates a new one.
pub async fn run(
    paths: &[PathBuf],
    recompute: Option<Depth>,
    form: BillFormat,
    events: &Events,
) -> Result<Vec<u8>, JobError> {
    let bundle = open_bundle::proven_bundle(paths, open_bundle::Proof::Before, events).await?;
    let events = events.clone();
    let making = tokio::task::spawn_blocking(move || {
        let document = match recompute {
            Some(depth) => made(&bundle, depth, &events),
            None => carried(&bundle),
        }?;
        match form {
            BillFormat::Document => Ok(document),
            BillFormat::Page => paged(&bundle, &document),
        }
    });
    making.await.map_err(|source| JobError::internal("the SBOM cannot be made", source))?
}

/// Writes the document to a file.
pub fn write(path: &Path, document: &[u8]) -> Result<(), JobError> {
    files::write_whole(path, document, FileAccess::Readable)
}

fn page(bill: &bill::BillPage, language: Language) -> Result<String, minijinja::Error> {
    Page::Sbom.render(context! { bill => Serde(bill) }, language, UtcOffset::UTC)
}

fn paged(bundle: &Bundle<Verified>, document: &[u8]) -> Result<Vec<u8>, JobError> {
    if document.len() > LARGEST_PAGED {
        let message = format!("the SBOM has more than {} MiB, too much for a page", LARGEST_PAGED >> 20);
        return Err(JobError::new(Kind::Bundle, message).hint("-o FILE.json writes it as JSON"));
    }
    let now = OffsetDateTime::now_utc().unix_timestamp();
    let bill = bill::BillPage::of(document, bundle.inventory(), &bundle.digest(), now)
        .map_err(|error| JobError::new(Kind::Bundle, "the SBOM of the bundle cannot be read").because(error))?;
    let page = page(&bill, Language::spoken());
    page.map(String::into_bytes).map_err(|error| JobError::internal("the page cannot be rendered", error))
}

fn carried(bundle: &Bundle<Verified>) -> Result<Vec<u8>, JobError> {
    let hint = "--recompute makes one from the bundle's content.";
    if !bundle.inventory().files.iter().any(|file| file.entry.path == sbom::PATH) {
        let message = format!("the bundle {} has no SBOM", bundle.path().display());
        return Err(JobError::new(Kind::Bundle, message).hint(hint));
    }
    let mut bytes = Vec::new();
    let read = bundle.open_entry(sbom::PATH).map_err(io::Error::other);
    read.and_then(|entry| entry.take(LARGEST).read_to_end(&mut bytes)).map_err(|error| unread(&error))?;
    Ok(bytes)
}

/// Generates an SBOM from the content of a bundle. Content that a delta omits and nothing else provides is reported as unread.
pub fn made(bundle: &Bundle<Verified>, depth: Depth, events: &Events) -> Result<Vec<u8>, JobError> {
    let inventory = bundle.inventory();
    let files: BTreeMap<Digest, &str> = inventory.entries().map(|entry| (entry.sha256, entry.path.as_str())).collect();
    let absent = inventory.entries().filter(|entry| entry.absent).map(|entry| entry.sha256);
    let absent: BTreeSet<Digest> =
        absent.chain(inventory.blobs.iter().filter(|blob| blob.absent).map(|blob| blob.digest)).collect();
    let open = |digest: &Digest| -> io::Result<Box<dyn Read + Send>> {
        let opened = match files.get(digest) {
            Some(path) => bundle.open_entry(path),
            None => bundle.open_blob(digest),
        };
        match opened {
            Ok(content) => Ok(Box::new(content)),
            Err(error) if absent.contains(digest) => Err(io::Error::new(io::ErrorKind::NotFound, error)),
            Err(error) => Err(io::Error::other(error)),
        }
    };
    let scans = match depth {
        Depth::Images => None,
        Depth::Packages => {
            let title = "Read the packages of images".to_owned();
            let started = std::time::Instant::now();
            events.emit(Event::PhaseStarted { name: "read-packages".into(), title: title.clone() });
            let scanner = Scanner { open: &open, kept: None, missing: MissingContent::Skip, events };
            let scans = scanner.scan(bundle.inventory()).map_err(|error| unread(&error))?;
            events.emit(Event::PhaseDone {
                name: "read-packages".into(),
                title,
                seconds: started.elapsed().as_secs_f64(),
            });
            Some(scans)
        }
    };
    sbom::document(bundle.inventory(), scans.as_ref())
        .map_err(|error| JobError::internal("the SBOM cannot be written", error))
}

fn unread(error: &io::Error) -> JobError {
    JobError::new(Kind::Bundle, format!("the bundle cannot be read: {error}"))
}
