//! Stores releases in the records: inventory, packages and date.

use std::io::Read;

use super::failed;
use crate::bundle::{Bundle, Inventory, Verified};
use crate::error::{JobError, Kind};
use crate::fleet::release::{self, BILL, INVENTORY, LAYERS, ReleaseNote};
use crate::fleet::{Records, ReleaseRecord};
use crate::sbom::Scans;
use crate::yaml;

/// The maximum size of an application file in bytes.
const LARGEST_APPLICATION: u64 = 1 << 20;

/// Records a release with its bill of materials and export time, and returns whether it is new. `layers` is the scan results of layers that
/// no earlier release has.
pub fn keep(
    records: &Records,
    inventory: &Inventory,
    application_version: Option<&str>,
    bill: &[u8],
    layers: Option<&Scans>,
    exported: i64,
) -> Result<(ReleaseRecord, bool), JobError> {
    let invalid = |source| JobError::internal("the inventory cannot be written", source);
    let json = inventory.whole().to_json().map_err(invalid)?;
    let note = ReleaseNote::of(inventory, application_version, exported);
    let note = note.ok_or_else(|| JobError::new(Kind::Internal, "the inventory cannot be written"))?;
    let layers = layers.map(serde_json::to_vec).transpose().map_err(invalid)?;
    let mut files = vec![(INVENTORY, json.as_slice()), (BILL, bill)];
    files.extend(layers.as_ref().map(|layers| (LAYERS, layers.as_slice())));
    records.keep_release(&note, &files).map_err(failed)
}

/// The version of the application in a bundle, if it has one.
pub fn application_version(bundle: &Bundle<Verified>) -> Option<String> {
    let name = release::application_of(bundle.inventory())?;
    let entry = bundle.open_entry(&format!("files/{}/{name}/application.yaml", crate::application::PLACE)).ok()?;
    let mut text = String::new();
    entry.take(LARGEST_APPLICATION).read_to_string(&mut text).ok()?;
    Some(yaml::open(&text)?.pointer("/spec/version")?.as_str()?.to_owned())
}
