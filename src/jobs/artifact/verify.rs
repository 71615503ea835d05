//! `kk artifact verify`: verifies every byte of a bundle or, with `--parts`, of the parts on one medium.

use std::path::PathBuf;

use serde::Serialize;

use crate::bundle::VerifyDepth;
use crate::bundle::medium::DamagedPart;
use crate::bundle::parts::{self, BundleLocation, PartSet};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::open_bundle::{self, GatheredBundles};
use crate::trust::Accepted;

/// What was checked.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckedBundle {
    pub path: PathBuf,
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    pub components: usize,
    pub images: usize,
    pub blobs: usize,
    /// Whether the bundle has a signature by any key.
    pub signed: bool,
    /// The fingerprint and name of the trusted signing key; absent if no signature was required.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signer: Option<String>,
    /// The chain of keys from a trusted one to the signer, trusted key first; empty if the signer is trusted directly.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub endorsed_by: Vec<String>,
}

/// Reads the whole bundle once and reports every bad entry. If `keys` files are given, first checks that one of those keys signed it.
pub fn run(
    paths: &[PathBuf],
    keys: &[PathBuf],
    depth: VerifyDepth,
    events: &Events,
) -> Result<CheckedBundle, JobError> {
    let GatheredBundles { bundle, accepted, .. } = open_bundle::open(paths, &Demand::of_key_files(keys)?, events)?;
    let inventory = bundle.inventory();
    let checked = CheckedBundle {
        path: bundle.path().to_owned(),
        digest: bundle.digest(),
        components: inventory.components.len(),
        images: inventory.images.len(),
        blobs: inventory.blobs.len(),
        signed: bundle.signature().is_some(),
        signer: accepted.as_ref().map(|accepted| accepted.signer.to_string()),
        endorsed_by: accepted.iter().flat_map(Accepted::vouchers).map(|key| key.to_string()).collect(),
    };
    bundle.verify(depth, events).map_err(|error| open_bundle::damaged(&error))?;
    Ok(checked)
}

/// What was checked.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckedParts {
    /// Name of the bundle's file.
    pub name: String,
    /// How many parts the bundle has.
    pub count: u32,
    /// The numbers of the parts that are present and intact.
    pub whole: Vec<u32>,
    /// The numbers of the missing parts.
    pub missing: Vec<u32>,
}

/// Reads every copy of every present part once, and verifies it against the checksums in its own header.
pub fn parts_on_medium(paths: &[PathBuf], depth: VerifyDepth, events: &Events) -> Result<CheckedParts, JobError> {
    let parts = match open_bundle::sources(paths, events)?.as_slice() {
        [BundleLocation::Parts(parts)] => parts.clone(),
        [BundleLocation::File(path)] => {
            let message = format!("{} is not a part of a bundle", path.display());
            return Err(JobError::new(Kind::Usage, message).hint("check a bundle in one piece without --parts"));
        }
        _ => return Err(JobError::new(Kind::Usage, "name the parts of one bundle with -a")),
    };
    let damaged = damaged_parts(&parts, depth, events);
    if !damaged.is_empty() {
        let message = format!("parts of {} are damaged", parts.set.name);
        return Err(JobError::new(Kind::Bundle, message).details(damaged.iter().map(ToString::to_string)));
    }
    let count = parts.set.cut.count();
    let (whole, missing) = (1..=count).partition(|number| parts.parts.contains_key(number));
    Ok(CheckedParts { name: parts.set.name, count, whole, missing })
}

fn damaged_parts(parts: &PartSet, depth: VerifyDepth, events: &Events) -> Vec<DamagedPart> {
    let mut damaged = parts.damaged.clone();
    let copies = || parts.parts.values().flatten();
    events.emit(Event::BytesTotal { total: copies().map(|(_, header)| header.length()).sum() });
    for (path, header) in copies() {
        let how = match parts::medium::is_whole(path, header, depth, events) {
            Ok(true) => continue,
            Ok(false) => String::new(),
            Err(error) => error.to_string(),
        };
        damaged.push(DamagedPart { index: header.index, count: parts.set.cut.count(), path: path.clone(), how });
    }
    damaged.sort_by(|one, other| (one.index, &one.path).cmp(&(other.index, &other.path)));
    damaged
}
