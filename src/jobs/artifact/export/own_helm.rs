//! Helm for the exporting machine, if the bundle targets other architectures. Without it, charts cannot be rendered and their images are
//! guessed.

use std::collections::BTreeSet;

use super::prepare;
use super::prepare::{ExportInputs, PreparedExport};
use super::wanted::WantedComponent;
use super::wanted::WantedContent;
use crate::bundle::Inventory;
use crate::error::JobError;
use crate::event::silent;
use crate::host::local::own_arch;
use crate::jobs::addon::chart_images::Programs;
use crate::manifest::lock::ChecksumSource;

/// Fetches the bundle's helm version for this machine's architecture. `None` if the bundle already has it, or has no helm.
pub(super) async fn fetch(
    prepared: &PreparedExport,
    inputs: &ExportInputs,
    inventory: &Inventory,
) -> Result<Option<Programs>, JobError> {
    let arch = own_arch();
    let versions: BTreeSet<&str> = inventory.versions("helm").into_iter().collect();
    let Some(version) = versions.last().filter(|_| inventory.component("helm", arch).is_none()) else {
        return Ok(None);
    };
    let catalog = prepare::read_catalog(inputs)?;
    // There is no helm for this architecture, so chart images are guessed, with a warning.
    let Ok(location) = catalog.locate("helm", version, arch) else { return Ok(None) };
    let helm = WantedComponent {
        name: "helm".into(),
        version: (*version).to_owned(),
        arch: arch.to_owned(),
        location,
        local: None,
    };
    let resolution = prepared.resolve_all(&WantedContent::only(helm), prepared.previous.as_ref()).await?;
    // This download is not part of the export's progress.
    let silent = silent();
    let lock = prepared.interrupt.race(prepared.fetcher(&silent).fetch(resolution)).await?.lock;
    let Some(locked) = lock.components.first() else { return Ok(None) };
    if locked.checksum_source != ChecksumSource::Upstream {
        return Ok(None);
    }
    let found = prepared.cache.find(&locked.sha256).map_err(super::network)?;
    Ok(found.map(|helm| Programs::Fetched(Box::new(move || helm.open()))))
}
