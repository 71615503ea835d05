//! The records that an export writes for `kk sites`: the release's inventory, and the packages in its images.

use std::io::{self, Read};
use std::path::{Path, PathBuf};

use super::assemble::Assembled;
use super::interrupt::Interrupt;
use super::{bill_of_materials, manifest_source};
use crate::digest::Digest;
use crate::error::JobError;
use crate::event::{Event, Events};
use crate::fleet::records::layers;
use crate::fleet::{Records, ReleaseRecord};
use crate::jobs::fleet::{keep, now};
use crate::sbom::{self, MissingContent, Scanner, Scans};

/// The packages of a release, and the scan results of its new layers.
pub(super) struct Packages {
    bill: Vec<u8>,
    layers: Scans,
}

/// Returns the given records, or else those next to the manifest.
pub(super) fn find(named: Option<&PathBuf>, manifest: &Path) -> Option<Records> {
    let beside = manifest.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    named.map(Records::at).or_else(|| Records::are_in(beside).then(|| Records::at(beside)))
}

/// Lists the packages in all layers: the local ones and, for a delta, those from an earlier release.
pub(super) async fn packages(
    records: &Records,
    assembled: Assembled,
    interrupt: &Interrupt,
    events: &Events,
) -> Result<(Assembled, Packages), JobError> {
    let (records, interrupt, events) = (records.clone(), interrupt.clone(), events.clone());
    let reading = tokio::task::spawn_blocking(move || {
        let releases =
            records.releases().map_err(|error| JobError::internal("the records of sites cannot be read", error))?;
        let known = layers(&releases.found);
        let found = scan(&assembled, &interrupt, &events)?;
        let new: Scans = found
            .iter()
            .filter(|(digest, _)| known.get(digest).is_none_or(|scan| scan.revision != sbom::layer::REVISION))
            .map(|(digest, scan)| (*digest, scan.clone()))
            .collect();
        let mut all = known;
        all.extend(found);
        let bill = sbom::document(&assembled.inventory, Some(&all));
        let bill = bill.map_err(|error| JobError::internal("the SBOM cannot be written", error))?;
        Ok((assembled, Packages { bill, layers: new }))
    });
    reading.await.map_err(|error| JobError::internal("the SBOM cannot be made", error))?
}

/// Returns the scan results of layers that are available locally or were scanned before.
fn scan(assembled: &Assembled, interrupt: &Interrupt, events: &Events) -> Result<Scans, JobError> {
    let open = |digest: &Digest| -> io::Result<Box<dyn Read + Send>> {
        if interrupt.is_set() {
            return Err(io::Error::other("interrupted"));
        }
        let cached = assembled.cache.find(digest).map_err(io::Error::other)?;
        cached.ok_or_else(|| io::Error::new(io::ErrorKind::NotFound, digest.to_string()))?.open()
    };
    let kept = Some(bill_of_materials::layers(&assembled.cache));
    let scanner = Scanner { open: &open, kept, missing: MissingContent::Skip, events };
    scanner.scan(&assembled.inventory).map_err(|error| match interrupt.is_set() {
        true => Interrupt::error(),
        false => JobError::internal("the layers of images cannot be read", error),
    })
}

/// Records the exported release.
pub(super) fn keep(
    records: &Records,
    assembled: &Assembled,
    source: &manifest_source::ManifestSource,
    packages: &Packages,
    events: &Events,
) -> Result<ReleaseRecord, JobError> {
    let version = source.application.as_ref().map(|application| application.spec.version.as_str());
    let (release, _) =
        keep::keep(records, &assembled.inventory, version, &packages.bill, Some(&packages.layers), now())?;
    let message = format!("kk sites knows this release as {}: {}", release.label, release.folder.display());
    events.emit(Event::Note { message });
    Ok(release)
}
