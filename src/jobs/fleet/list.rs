//! `kk sites`: which releases sites have.

use serde::Serialize;

use super::{KnownSites, days};
use crate::digest::Digest;
use crate::fleet::holding::{ByDigest, Holding, Product};
use crate::fleet::{ReleaseRecord, SiteRecord};
use crate::trust::receipt::DeliveryState;

/// A release at a site, or a site with no known releases.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Row {
    pub site: String,
    /// `platform`, or the name of an application; `None` if unknown.
    pub product: Option<String>,
    /// The name of the release's directory in the records.
    pub release: Option<String>,
    pub digest: Option<Digest>,
    pub result: Option<DeliveryState>,
    /// When it was delivered, in seconds since 1970.
    pub since: Option<u32>,
    /// Days since it was exported.
    pub age: Option<i64>,
    /// The number of newer releases of the same application or platform.
    pub behind: Option<usize>,
    /// Days since the last receipt for it.
    pub receipt: Option<i64>,
    /// A receipt is overdue.
    pub overdue: bool,
}

impl Row {
    fn unknown(site: &SiteRecord) -> Self {
        let site = site.name.clone();
        let (product, release, digest, result) = (None, None, None, None);
        Self {
            site,
            product,
            release,
            digest,
            result,
            since: None,
            age: None,
            behind: None,
            receipt: None,
            overdue: true,
        }
    }
}

/// A row for each release of each site.
pub fn rows(known: &KnownSites) -> Vec<Row> {
    let releases = ByDigest::of(&known.releases);
    let mut rows = Vec::new();
    for site in &known.sites {
        let holdings = site.holdings(&releases);
        if holdings.is_empty() {
            rows.push(Row::unknown(site));
        }
        rows.extend(holdings.iter().map(|holding| row(site, holding, known)));
    }
    rows
}

fn row(site: &SiteRecord, holding: &Holding<'_>, known: &KnownSites) -> Row {
    let newer = |release: &ReleaseRecord| newer(release, &known.releases).count();
    let receipt = days(holding.as_of, known.now);
    Row {
        site: site.name.clone(),
        product: name(&holding.product),
        release: holding.release.map(|release| release.label.clone()),
        digest: Some(holding.digest),
        result: Some(holding.result),
        since: Some(holding.since),
        age: holding.release.map(|release| days(release.note.exported, known.now)),
        behind: holding.release.map(newer),
        receipt: Some(receipt),
        overdue: is_overdue(site, receipt),
    }
}

/// Whether a receipt of this age in days is too old to rely on.
pub fn is_overdue(site: &SiteRecord, days: i64) -> bool {
    days > i64::from(site.file.receipt_days)
}

pub fn name(product: &Product) -> Option<String> {
    match product {
        Product::Platform => Some("platform".to_owned()),
        Product::Application(name) => Some(name.clone()),
        Product::Unknown(_) => None,
    }
}

/// Later releases of the same platform or application, the oldest first.
pub fn newer<'a>(release: &'a ReleaseRecord, all: &'a [ReleaseRecord]) -> impl Iterator<Item = &'a ReleaseRecord> {
    let note = &release.note;
    all.iter().filter(move |other| {
        let same = other.note.name == note.name && other.note.application == note.application;
        same && other.note.exported > note.exported
    })
}
