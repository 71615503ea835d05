//! What a report says, put together from what was found. Pure.

mod certificates;
mod checks;
mod delivery;
mod hosts;
mod runs;

use std::collections::BTreeMap;

use serde::Serialize;

use crate::bundle::Inventory;
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::host::Facts;
use crate::install::node_info::NodeVersions;
use crate::plan::expiry::Expiry;
use crate::plan::status::ClusterStatus;
use crate::plan::status::UnknownCheck;
use crate::quantity;
use crate::run::history::PastRun;
use crate::site::Delivery;

pub use certificates::ReportedCertificate;
pub use checks::ConcernChecks;
pub use delivery::{DeliveredBundle, ReportedReceipt};
pub use hosts::HostGroup;
pub use runs::{RunLine, Runs};

/// The concern of `kk status` that compares hosts with the cluster file.
const DRIFT: &str = "drift";

/// What was found, before it is put together.
pub struct ReportSources {
    /// In seconds since 1970.
    pub made: i64,
    /// `ann@laptop`
    pub made_by: String,
    pub status: ClusterStatus,
    pub expiry: Expiry,
    /// By host.
    pub facts: BTreeMap<String, Facts>,
    /// By node.
    pub nodes: BTreeMap<String, NodeVersions>,
    /// The bundle that the hosts run.
    pub delivery: Option<Delivery>,
    pub receipt: Option<ReportedReceipt>,
    /// What is in this bundle.
    pub inventory: Option<Inventory>,
    pub runs: Vec<PastRun>,
    /// Digest of the last line of the journals.
    pub journal: Option<Digest>,
}

/// What an acceptance report says.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AcceptanceReport {
    pub cluster: String,
    pub made: String,
    pub made_by: String,
    /// Version of kk.
    pub kk: String,
    /// Every check passed.
    pub passed: bool,
    /// How many checks there were, those of `differences` included.
    pub checked: usize,
    pub failed: usize,
    /// `None` where no delivery is recorded.
    pub delivery: Option<DeliveredBundle>,
    pub hosts: Vec<HostGroup>,
    pub checks: Vec<ConcernChecks>,
    /// Checks without a result.
    pub unknown: Vec<UnknownCheck>,
    /// Those that end first come first.
    pub certificates: Vec<ReportedCertificate>,
    pub runs: Runs,
    /// Hosts compared with the cluster file; `None` where no host could be compared.
    pub differences: Option<ConcernChecks>,
}

/// Puts the report together.
pub fn report(cluster: &Cluster, found: &ReportSources) -> AcceptanceReport {
    let lines = || found.status.concerns.iter().flat_map(|concern| &concern.lines);
    let (checked, failed) = (lines().count(), lines().filter(|line| !line.well).count());
    let (drift, checks): (Vec<ConcernChecks>, Vec<ConcernChecks>) =
        found.status.concerns.iter().map(checks::check).partition(|check| check.name == DRIFT);
    let (receipt, inventory) = (found.receipt.as_ref(), found.inventory.as_ref());
    AcceptanceReport {
        cluster: cluster.name.clone(),
        made: quantity::moment(found.made),
        made_by: found.made_by.clone(),
        kk: env!("CARGO_PKG_VERSION").into(),
        passed: found.status.well,
        checked,
        failed,
        delivery: found.delivery.as_ref().map(|delivery| delivery::delivered(delivery, receipt, inventory)),
        hosts: hosts::groups(cluster, &found.status, &found.facts, &found.nodes),
        checks,
        unknown: found.status.unknown.clone(),
        certificates: certificates::certificates(&found.expiry),
        runs: runs::runs(&found.runs, found.journal),
        differences: drift.into_iter().next(),
    }
}
