//! What a bundle lacks that a cluster file needs.

use std::collections::BTreeMap;
use std::path::Path;

use crate::bundle::Inventory;
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::host::facts::Facts;
use crate::plan::InstallExtent;
use crate::plan::suffice::{self, Missing};

/// Rejects an insufficient bundle, listing everything it lacks. Uses the cluster file until the hosts have been inspected, and their facts
/// afterwards.
pub fn refuse(
    extent: InstallExtent,
    cluster: &Cluster,
    inventory: &Inventory,
    facts: &BTreeMap<String, Facts>,
) -> Result<(), JobError> {
    let fallback = inventory.arches.first().cloned().unwrap_or_default();
    let arch_of = |host: &str| {
        let declared = cluster.host(host).and_then(|host| host.arch.clone());
        facts.get(host).map(|facts| facts.arch.clone()).or(declared).unwrap_or_else(|| fallback.clone())
    };
    verdict(&cluster.path, &suffice::missing(extent, cluster, inventory, arch_of))
}

/// Fails with the list of missing content, if there is any.
pub fn verdict(cluster_file: &Path, missing: &[Missing]) -> Result<(), JobError> {
    let things = match missing.len() {
        0 => return Ok(()),
        1 => "1 thing".to_owned(),
        several => format!("{several} things"),
    };
    let message = format!("the bundle lacks {things} that {} needs", cluster_file.display());
    Err(JobError::new(Kind::Bundle, message)
        .details(missing.iter().map(line))
        .hint("add them to the manifest, export again on the connected side, and bring the new bundle to the site"))
}

/// Formats a missing item and why it is needed.
pub fn line(missing: &Missing) -> String {
    format!("{} ({})", missing.what, missing.because)
}
