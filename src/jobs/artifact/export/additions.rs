//! The files that a bundle contains in addition to the downloaded content.

use std::path::Path;

use super::assemble::Assembled;
use super::manifest_source::ManifestSource;
use super::{ExportOptions, network, one_line};
use crate::error::JobError;
use crate::event::{Event, Events};
use crate::fetch::{Cache, exports, staging};
use crate::jobs::artifact::sign::Signer;
use crate::manifest::Lock;
use crate::yaml;

/// Adds the manifest and the lock, so that a site can see what was requested and have the bundle rebuilt.
pub(super) fn manifest_and_lock(
    assembled: &mut Assembled,
    source: &ManifestSource,
    lock: &Lock,
) -> Result<(), JobError> {
    let lock = lock.to_json().map_err(|error| JobError::internal("the lock cannot be written", error))?;
    assembled.add_file("manifest.yaml", carried_manifest(source)?.as_bytes())?;
    assembled.add_file("manifest.lock", &lock)
}

/// Stores the inventory for later exports. It is the only file that an export without a cache leaves, and is skipped if there is no
/// directory for it. Also removes what an earlier export without a cache left next to the output.
pub(super) fn record(
    assembled: &Assembled,
    options: &ExportOptions,
    output: &Path,
    events: &Events,
) -> Result<(), JobError> {
    staging::remove(output).map_err(network)?;
    if !options.no_cache {
        exports::record(assembled.cache.root(), &assembled.inventory).map_err(network)?;
        return Ok(());
    }
    let Some(root) = options.inputs.cache.clone().or_else(Cache::default_root) else { return Ok(()) };
    if let Err(error) = exports::record(&root, &assembled.inventory) {
        let message = format!("This export is not recorded here: {}.", one_line(&error));
        events.emit(Event::Warning { message });
    }
    Ok(())
}

/// Returns the manifest as written, unless it contains secrets, which must stay on the connected side.
fn carried_manifest(source: &ManifestSource) -> Result<String, JobError> {
    if source.manifest.spec.registry.auths.values().all(|auth| auth.password.is_none()) {
        return Ok(source.text.clone());
    }
    yaml::to_string(&source.manifest)
        .map_err(|error| JobError::internal("the manifest cannot be written without its secrets", error))
}

/// Returns the content of `bundle.sig`. The assembled bundle must not change afterwards.
pub(super) fn signature(assembled: &Assembled, signer: &Signer) -> Result<Vec<u8>, JobError> {
    let json = assembled.inventory.to_json();
    signer.sign(&json.map_err(|error| JobError::internal("the inventory cannot be written", error))?)
}
