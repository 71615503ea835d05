//! Builds the report from the collected data. Pure.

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

/// The collected data from which the report is built.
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
    /// The inventory of that bundle.
    pub inventory: Option<Inventory>,
    pub runs: Vec<PastRun>,
    /// Digest of the last line of the journals.
    pub journal: Option<Digest>,
}

/// The content of an acceptance report.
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
    /// Number of checks, including those in `differences`.
    pub checked: usize,
    pub failed: usize,
    /// `None` if no delivery is recorded.
    pub delivery: Option<DeliveredBundle>,
    pub hosts: Vec<HostGroup>,
    pub checks: Vec<ConcernChecks>,
    /// Checks without a result.
    pub unknown: Vec<UnknownCheck>,
    /// Sorted by expiry, earliest first.
    pub certificates: Vec<ReportedCertificate>,
    pub runs: Runs,
    /// Drift of the hosts from the cluster file; `None` if no host could be compared.
    pub differences: Option<ConcernChecks>,
}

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
