//! Joins the search results of releases with the receipts of sites. `find`, `audit` and the page are views of this.

use std::collections::{BTreeMap, HashMap};

use serde::Serialize;

use super::list::{is_overdue, newer};
use super::{KnownSites, days, warn};
use crate::digest::Digest;
use crate::event::Events;
use crate::fleet::database::Database;
use crate::fleet::holding::{ByDigest, Holding};
use crate::fleet::search::{Answer, Search};
use crate::fleet::verdict::{Doubt, Reason, Tally, Verdict};
use crate::fleet::{ReleaseRecord, SiteRecord};
use crate::language::Language;
use crate::printable;

/// One reason why the result of a site is, or would be, unknown.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Unclear {
    pub site: String,
    #[serde(flatten)]
    pub doubt: Doubt,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<String>,
    /// The number of further details with the same reason.
    #[serde(skip_serializing_if = "is_zero")]
    pub more: usize,
}

impl Unclear {
    /// Returns the reason, prefixed with the release that it concerns.
    pub fn describe(&self, language: Language) -> String {
        let release = self.release.as_deref().map(|release| format!("{}: ", printable::value(release)));
        release.unwrap_or_default() + &self.doubt.describe(self.more, language)
    }
}

fn is_zero(count: &usize) -> bool {
    *count == 0
}

/// A release that was searched.
pub struct Searched<'a> {
    pub record: &'a ReleaseRecord,
    pub answer: Answer,
    pub verdict: Verdict,
    /// The newest release of the same product, if it is a different one.
    newest: Option<Digest>,
    summary: Vec<(Doubt, usize)>,
}

/// A site with its releases.
pub struct SurveyedSite<'a> {
    pub record: &'a SiteRecord,
    pub holdings: Vec<Holding<'a>>,
    /// These apply to every advisory.
    pub doubts: Vec<Unclear>,
}

pub struct Survey<'a> {
    pub database: &'a Database,
    pub sites: Vec<SurveyedSite<'a>>,
    pub releases: BTreeMap<Digest, Searched<'a>>,
    now: i64,
}

/// Returns the first doubt for each reason, and the number of the others.
pub fn summarize(answer: &Answer) -> Vec<(Doubt, usize)> {
    let mut summary: Vec<(Doubt, usize)> = Vec::new();
    for doubt in answer.doubts.keys() {
        match summary.last_mut() {
            Some((first, more)) if first.reason == doubt.reason => *more += 1,
            _ => summary.push((doubt.clone(), 0)),
        }
    }
    summary
}

/// Returns the uncertainty that skipped advisory files cause for a site.
pub fn skipped(database: &Database, site: &str) -> Option<Unclear> {
    let doubt = Reason::UnusableAdvisory.about(database.skipped.first()?);
    Some(Unclear { site: site.to_owned(), doubt, release: None, more: database.skipped.len() - 1 })
}

impl<'a> Survey<'a> {
    /// Searches each release that a site has, and the newest release of its product.
    pub fn of(known: &'a KnownSites, database: &'a Database, events: &Events) -> Self {
        let by_digest = ByDigest::of(&known.releases);
        let sites: Vec<SurveyedSite<'a>> =
            known.sites.iter().map(|site| survey_site(site, &by_digest, database, known.now)).collect();
        let held = sites.iter().flat_map(|site| &site.holdings).filter_map(|holding| holding.release);
        let mut wanted: BTreeMap<Digest, &ReleaseRecord> = held.map(|release| (release.note.digest, release)).collect();
        let newest = |release: &'a ReleaseRecord| newer(release, &known.releases).last();
        let fixes: Vec<&ReleaseRecord> = wanted.values().copied().filter_map(newest).collect();
        wanted.extend(fixes.into_iter().map(|release| (release.note.digest, release)));
        let records: Vec<&ReleaseRecord> = wanted.into_values().collect();
        let products: Vec<_> = known.releases.iter().map(|release| &release.note).collect();
        let answers = Search::new(&database.advisories, &products).in_records(&records);
        let searched = |(record, mut answer): (&'a ReleaseRecord, Answer)| {
            answer.errors.drain(..).for_each(|error| warn(error, events));
            let (verdict, summary, newest) =
                (answer.verdict(), summarize(&answer), newest(record).map(|one| one.note.digest));
            (record.note.digest, Searched { record, answer, verdict, newest, summary })
        };
        Self { database, sites, releases: records.into_iter().zip(answers).map(searched).collect(), now: known.now }
    }

    /// Returns the site's holdings whose releases are in the records.
    pub fn held<'s>(&'s self, site: &'s SurveyedSite<'a>) -> impl Iterator<Item = (&'s Holding<'a>, &'s Searched<'a>)> {
        site.holdings.iter().filter_map(|holding| Some((holding, self.releases.get(&holding.digest)?)))
    }

    pub fn is_overdue(&self, site: &SurveyedSite<'_>, holding: &Holding<'_>) -> bool {
        is_overdue(site.record, days(holding.as_of, self.now))
    }

    /// Returns the result of a site for all advisories together.
    pub fn verdict(&self, site: &SurveyedSite<'a>) -> Verdict {
        self.held(site).map(|(_, release)| release.verdict).fold(site.least_verdict(), Verdict::max)
    }

    /// Returns the doubts about a site and its releases.
    pub fn unclear(&self, site: &SurveyedSite<'a>) -> Vec<Unclear> {
        let mut all = site.doubts.clone();
        for (_, release) in self.held(site) {
            all.extend(release.summary.iter().map(|(doubt, more)| Unclear {
                site: site.record.name.clone(),
                doubt: doubt.clone(),
                release: Some(release.record.label.clone()),
                more: *more,
            }));
        }
        all.sort();
        all.dedup();
        all
    }

    /// Returns the newest release of the same product.
    pub fn newest(&self, release: &Searched<'_>) -> Option<&Searched<'a>> {
        self.releases.get(&release.newest?)
    }

    /// Counts the sites for each advisory.
    pub fn tallies(&self) -> Vec<Tally> {
        // Sites with the same releases have the same results.
        let mut groups: HashMap<(bool, Vec<Digest>), usize> = HashMap::new();
        for site in &self.sites {
            *groups
                .entry((site.doubts.is_empty(), self.held(site).map(|(holding, _)| holding.digest).collect()))
                .or_default() += 1;
        }
        let mut tallies = vec![Tally::default(); self.database.advisories.len()];
        for ((is_certain, digests), sites) in groups {
            let mut verdicts = vec![if is_certain { Verdict::NotAffected } else { Verdict::Unknown }; tallies.len()];
            for release in digests.iter().filter_map(|digest| self.releases.get(digest)) {
                verdicts.iter_mut().zip(&release.answer.verdicts).for_each(|(all, own)| *all = (*all).max(*own));
            }
            tallies.iter_mut().zip(verdicts).for_each(|(tally, verdict)| tally.add(verdict, sites));
        }
        tallies
    }
}

impl SurveyedSite<'_> {
    fn least_verdict(&self) -> Verdict {
        if self.doubts.is_empty() { Verdict::NotAffected } else { Verdict::Unknown }
    }
}

fn survey_site<'a>(site: &'a SiteRecord, releases: &ByDigest<'a>, database: &Database, now: i64) -> SurveyedSite<'a> {
    let holdings = site.holdings(releases);
    let unclear = |doubt, release: Option<&ReleaseRecord>| Unclear {
        site: site.name.clone(),
        doubt,
        release: release.map(|release| release.label.clone()),
        more: 0,
    };
    let mut doubts: Vec<Unclear> =
        site.doubts(&holdings, releases).into_iter().map(|doubt| unclear(doubt, None)).collect();
    for holding in &holdings {
        if holding.release.is_none() {
            doubts.push(unclear(Reason::UnknownRelease.about(""), None));
        } else if is_overdue(site, days(holding.as_of, now)) {
            doubts.push(unclear(Reason::OldReceipt.about(""), holding.release));
        }
    }
    doubts.extend(skipped(database, &site.name));
    SurveyedSite { record: site, holdings, doubts }
}
