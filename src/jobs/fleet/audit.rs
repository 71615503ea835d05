//! `kk sites audit`: every advisory that affects each site, the most severe first.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;

use super::find::Named;
use super::survey::{Survey, Unclear};
use crate::digest::Digest;
use crate::fleet::advisory::Advisory;
use crate::fleet::search::{Answer, Match};
use crate::fleet::verdict::{Doubt, Tally, Verdict};

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Audit {
    /// How many advisories were checked.
    pub advisories: usize,
    pub results: Vec<SiteAudit>,
    /// The advisories with an undecided result for each release. Sites show only a summary of this.
    pub undecided: Vec<Undecided>,
    #[serde(flatten)]
    pub tally: Tally,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SiteAudit {
    pub site: String,
    pub result: Verdict,
    /// Shared among the sites that have the release.
    pub findings: Vec<Arc<Finding>>,
    pub unclear: Vec<Unclear>,
}

/// An advisory that affects a release.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Finding {
    #[serde(flatten)]
    pub advisory: Named,
    pub release: String,
    pub found: Vec<Match>,
    /// The newest release of the product, if it is known not to be affected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fixed: Option<String>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Undecided {
    pub release: String,
    #[serde(flatten)]
    pub doubt: Doubt,
    pub advisories: Vec<String>,
}

pub fn audit(survey: &Survey<'_>) -> Audit {
    let advisories = &survey.database.advisories;
    let mut by_release: BTreeMap<Digest, Vec<Arc<Finding>>> = BTreeMap::new();
    let (mut results, mut all_undecided) = (Vec::new(), Vec::new());
    for site in &survey.sites {
        let mut all = Vec::new();
        for (holding, release) in survey.held(site) {
            let own = by_release.entry(holding.digest).or_insert_with(|| {
                let (label, answer) = (&release.record.label, &release.answer);
                all_undecided.extend(undecided(advisories, label, answer));
                findings(
                    advisories,
                    label,
                    answer,
                    survey.newest(release).map(|one| (one.record.label.as_str(), &one.answer)),
                )
            });
            all.extend(own.iter().cloned());
        }
        results.push(SiteAudit::new(site.record.name.clone(), survey.verdict(site), all, survey.unclear(site)));
    }
    Audit::new(advisories, results, all_undecided)
}

impl Audit {
    pub fn new(advisories: &[Advisory], results: Vec<SiteAudit>, undecided: Vec<Undecided>) -> Self {
        Self {
            advisories: advisories.len(),
            tally: Tally::of(results.iter().map(|site| site.result)),
            results,
            undecided,
        }
    }
}

impl SiteAudit {
    pub fn new(site: String, result: Verdict, mut findings: Vec<Arc<Finding>>, unclear: Vec<Unclear>) -> Self {
        findings.sort_by_key(|finding| Reverse(finding.advisory.severity));
        Self { site, result, findings, unclear }
    }
}

/// Lists the advisories that affect a release. `newest` is the label and search result of its product's newest release.
pub fn findings(
    advisories: &[Advisory],
    release: &str,
    answer: &Answer,
    newest: Option<(&str, &Answer)>,
) -> Vec<Arc<Finding>> {
    let finding = |(index, matches): (&usize, &std::collections::BTreeSet<Match>)| {
        let fixed = newest.filter(|(_, answer)| answer.verdicts.get(*index) == Some(&Verdict::NotAffected));
        Some(Arc::new(Finding {
            advisory: Named::of(advisories.get(*index)?),
            release: release.to_owned(),
            found: matches.iter().cloned().collect(),
            fixed: fixed.map(|(label, _)| label.to_owned()),
        }))
    };
    answer.matches.iter().filter_map(finding).collect()
}

pub fn undecided(advisories: &[Advisory], release: &str, answer: &Answer) -> Vec<Undecided> {
    let entry = |(doubt, indices): (&Doubt, &Vec<usize>)| Undecided {
        release: release.to_owned(),
        doubt: doubt.clone(),
        advisories: indices.iter().filter_map(|index| advisories.get(*index)).map(Advisory::title).collect(),
    };
    answer.doubts.iter().map(entry).collect()
}
