//! Checks whether a bundle suffices for a cluster file: what is needed, what of that is present, and what is unused. Pure: charts are
//! rendered elsewhere, and what they reference is added to the needs.

mod needs;
mod report;

pub use needs::{AskedImage, ClusterNeeds};
pub use report::{Missing, SufficiencyReport, report};

use super::InstallExtent;
use crate::bundle::Inventory;
use crate::cluster::Cluster;

/// Returns everything missing for an installation of this extent, sorted; empty if the bundle suffices. Does not inspect charts.
///
/// `arch_of` returns a host's architecture, declared or detected.
pub fn missing(
    extent: InstallExtent,
    cluster: &Cluster,
    inventory: &Inventory,
    arch_of: impl Fn(&str) -> String,
) -> Vec<Missing> {
    report(&ClusterNeeds::of(extent, cluster, inventory, arch_of), inventory).missing
}
