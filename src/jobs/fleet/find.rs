//! `kk sites find`: which sites are affected by a package, an image, a file or an advisory.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::list::name;
use super::survey::{Searched, Survey, Unclear};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::fleet::ReleaseRecord;
use crate::fleet::advisory::{Advisory, Severity};
use crate::fleet::search::Match;
use crate::fleet::verdict::{Tally, Verdict};
use crate::trust::receipt::DeliveryState;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Found {
    /// Empty if a package was named.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub advisories: Vec<Named>,
    pub hits: Vec<Hit>,
    /// Also listed for an affected site, if another of its releases is unknown.
    pub unclear: Vec<Unclear>,
    #[serde(flatten)]
    pub tally: Tally,
    /// The result of every site, by name.
    pub results: BTreeMap<String, Verdict>,
}

/// An advisory as shown in results.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Named {
    pub id: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub summary: String,
    pub severity: Severity,
}

impl Named {
    pub fn of(advisory: &Advisory) -> Self {
        Self { id: advisory.title(), summary: advisory.summary.clone(), severity: advisory.severity }
    }
}

/// An affected release at a site.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Hit {
    pub site: String,
    /// `platform`, or the name of an application.
    pub product: String,
    pub release: String,
    /// An imported release is at the site, but is not running.
    pub result: DeliveryState,
    /// Until when the site is known to have this release, in seconds since 1970.
    pub as_of: i64,
    /// The receipt is so old that the site may have another release by now.
    pub uncertain: bool,
    /// The advisories that affect it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub advisories: Vec<String>,
    pub found: Vec<Match>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fixed: Option<Fix>,
}

/// The newest release of the product, if it is known not to be affected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Fix {
    pub release: String,
    pub version: String,
    /// An upper bound for the size of the delta, in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delta: Option<u64>,
}

/// Combines all advisories of a survey into one result.
pub fn found(survey: &Survey<'_>) -> Found {
    let advisories = &survey.database.advisories;
    let (mut hits, mut unclear, mut results) = (Vec::new(), Vec::new(), BTreeMap::new());
    let mut fixes: BTreeMap<Digest, Option<Fix>> = BTreeMap::new();
    for site in &survey.sites {
        let first = hits.len();
        for (holding, release) in survey.held(site).filter(|(_, release)| release.verdict == Verdict::Affected) {
            let matches = &release.answer.matches;
            let affecting = matches.keys().filter_map(|index| advisories.get(*index)).filter(|one| !one.id.is_empty());
            hits.push(Hit {
                site: site.record.name.clone(),
                product: name(&holding.product).unwrap_or_default(),
                release: release.record.label.clone(),
                result: holding.result,
                as_of: holding.as_of,
                uncertain: survey.is_overdue(site, holding),
                advisories: affecting.map(Advisory::title).collect(),
                found: matches.values().flatten().collect::<BTreeSet<_>>().into_iter().cloned().collect(),
                fixed: fixes.entry(holding.digest).or_insert_with(|| fix(survey, release)).clone(),
            });
        }
        let is_hit = |one: &Unclear| hits[first..].iter().any(|hit| Some(&hit.release) == one.release.as_ref());
        unclear.extend(survey.unclear(site).into_iter().filter(|one| !is_hit(one)));
        results.insert(site.record.name.clone(), survey.verdict(site));
    }
    let advisories = advisories.iter().filter(|one| !one.id.is_empty()).map(Named::of).collect();
    Found { advisories, hits, unclear, tally: Tally::of(results.values().copied()), results }
}

fn fix(survey: &Survey<'_>, release: &Searched<'_>) -> Option<Fix> {
    let is_clean =
        |newest: &&Searched<'_>| newest.verdict == Verdict::NotAffected && survey.database.skipped.is_empty();
    let newest = survey.newest(release).filter(is_clean)?.record;
    Some(Fix {
        release: newest.label.clone(),
        version: newest.note.version.clone(),
        delta: delta(release.record, newest),
    })
}

/// Returns the size in bytes of the content of `new` that `old` lacks.
fn delta(old: &ReleaseRecord, new: &ReleaseRecord) -> Option<u64> {
    let (old, new) = (old.read_inventory().ok()?, new.read_inventory().ok()?);
    let held: BTreeSet<Digest> = old.contents().into_iter().map(|content| content.sha256).collect();
    let lacking = new.contents().into_iter().filter(|content| !held.contains(&content.sha256));
    Some(lacking.fold(0, |sum, content| content.size.saturating_add(sum)))
}

/// Turns a result into the error that `--exit-code` asks for.
pub fn require_not_affected(tally: &Tally) -> Result<(), JobError> {
    let Tally { sites, affected, unknown, .. } = tally;
    match (affected, unknown) {
        (0, 0) => Ok(()),
        (0, _) => Err(JobError::new(Kind::Undecided, format!("the result is unknown for {unknown} of {sites} sites"))),
        _ => Err(JobError::new(Kind::Affected, format!("{affected} of {sites} sites are affected"))),
    }
}
