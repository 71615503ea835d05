//! The bill of materials that is included in a bundle.

use std::io::{self, Read};
use std::path::PathBuf;

use super::assemble::Assembled;
use super::interrupt::Interrupt;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::fetch::Cache;
use crate::sbom::{self, Depth, MissingContent, Scanner};

/// Adds the bill of materials for the assembled and sorted contents, if one is requested.
pub(super) async fn add(
    mut assembled: Assembled,
    depth: Option<Depth>,
    interrupt: &Interrupt,
    events: &Events,
) -> Result<Assembled, JobError> {
    let Some(depth) = depth else { return Ok(assembled) };
    let (interrupt, events) = (interrupt.clone(), events.clone());
    let making = tokio::task::spawn_blocking(move || {
        let bytes = bytes(&assembled, depth, &interrupt, &events)?;
        assembled.add_file(sbom::PATH, &bytes)?;
        assembled.sort();
        Ok(assembled)
    });
    making.await.map_err(|error| JobError::internal("the SBOM cannot be made", error))?
}

/// Returns the directory for cached layer scan results.
pub(super) fn layers(cache: &Cache) -> PathBuf {
    cache.root().join("layers")
}

fn bytes(assembled: &Assembled, depth: Depth, interrupt: &Interrupt, events: &Events) -> Result<Vec<u8>, JobError> {
    let open = |digest: &Digest| -> io::Result<Box<dyn Read + Send>> {
        if interrupt.is_set() {
            return Err(io::Error::other("interrupted"));
        }
        // Look up by digest: content of the base was not fetched, but may still be in the cache.
        let cached = assembled.cache.find(digest).map_err(io::Error::other)?;
        let cached = cached.ok_or_else(|| io::Error::new(io::ErrorKind::NotFound, digest.to_string()))?;
        cached.open()
    };
    let scans = match depth {
        Depth::Images => None,
        Depth::Packages => {
            let scanner = Scanner {
                open: &open,
                kept: Some(layers(&assembled.cache)),
                missing: MissingContent::FailForLayers,
                events,
            };
            match scanner.scan(&assembled.inventory) {
                Ok(scans) => Some(scans),
                Err(_) if interrupt.is_set() => return Err(Interrupt::error()),
                Err(error) if error.kind() == io::ErrorKind::NotFound && assembled.has_base() => {
                    return Err(left_out(&error));
                }
                Err(error) => return Err(JobError::internal("the layers of images cannot be read", error)),
            }
        }
    };
    sbom::document(&assembled.inventory, scans.as_ref())
        .map_err(|error| JobError::internal("the SBOM cannot be written", error))
}

/// The error for unavailable layers. Without their packages, the bill of materials would differ from that of the full bundle.
fn left_out(error: &io::Error) -> JobError {
    JobError::new(
        Kind::Usage,
        format!("the packages in layer {error} cannot be listed: the base has it, and the cache has not"),
    )
    .hint("--sbom images needs no layers; or export once without --base, so that the cache knows them.")
}
