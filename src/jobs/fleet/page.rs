//! `kk sites -o sites.html`: the sites and their releases as an HTML page to view, send or print.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use minijinja::value::Serde;
use minijinja::{Error, context};
use serde::Serialize;
use time::UtcOffset;

use super::list::{self, Row};
use super::survey::{Survey, SurveyedSite};
use super::{KnownSites, question};
use crate::cluster::Language;
use crate::disk::FileAccess;
use crate::error::JobError;
use crate::event::Events;
use crate::fleet::Records;
use crate::fleet::advisory::{Advisory, Severity};
use crate::fleet::release::day;
use crate::fleet::verdict::{Tally, Verdict};
use crate::html::Page;
use crate::trust::receipt::DeliveryState;
use crate::{files, quantity};

/// The number of products that get their own column.
const COLUMNS: usize = 4;
/// The maximum number of advisories in a site's row.
const MOST_OF_SITE: usize = 10;
/// The maximum number of rows for advisories that are not confirmed to affect any site.
const MOST_UNKNOWN: usize = 100;

/// The contents of the page.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Model {
    pub made: String,
    /// Version of kk.
    pub kk: String,
    /// The platform and applications that have a column. One more column may follow for all others.
    pub products: Vec<String>,
    pub has_others: bool,
    pub sites: Vec<SiteLine>,
    pub releases: Vec<Used>,
    pub advisories: Vec<Open>,
    /// Further advisories whose only results are unknown.
    pub more_advisories: usize,
    /// How many advisories were checked.
    pub checked: usize,
    pub overdue: usize,
}

/// A site.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct SiteLine {
    pub name: String,
    pub contact: String,
    /// The releases in each column.
    pub cells: Vec<Vec<Cell>>,
    /// Days since the last receipt.
    pub receipt: Option<i64>,
    pub overdue: bool,
    pub support_until: String,
    pub has_ended: bool,
    /// `None` if there are no advisories.
    pub result: Option<Verdict>,
    /// The most severe advisories that affect the site; `more_advisories` counts the rest.
    pub advisories: Vec<String>,
    pub more_advisories: usize,
    /// Why results are unknown.
    pub reasons: Vec<String>,
}

/// A release that a site has.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Cell {
    /// The application name, shown in the column for all other products.
    pub product: String,
    /// `None` if the release is not in the records.
    pub release: Option<String>,
    /// Days since it was exported.
    pub age: Option<i64>,
    pub level: &'static str,
    pub behind: Option<usize>,
    pub imported: bool,
}

/// A release, and how many sites have it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Used {
    pub label: String,
    pub exported: String,
    pub level: &'static str,
    pub sites: usize,
}

/// An advisory that affects or may affect a site.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Open {
    pub id: String,
    pub summary: String,
    pub severity: Severity,
    pub tally: Tally,
}

/// Writes the page and returns its path.
pub fn write(
    records: &Records,
    known: &KnownSites,
    path: &Path,
    language: Language,
    events: &Events,
) -> Result<PathBuf, JobError> {
    let path = files::look_at_output(path)?.path;
    let database = question::load_any(records.advisories().as_slice(), events)?;
    let survey =
        (!database.advisories.is_empty() || !database.skipped.is_empty()).then(|| Survey::of(known, &database, events));
    let page = render(&model(known, survey.as_ref(), language), language);
    let page = page.map_err(|error| JobError::internal("the page cannot be rendered", error))?;
    files::write_whole(&path, page.as_bytes(), FileAccess::Private)?;
    Ok(path)
}

pub(super) fn render(model: &Model, language: Language) -> Result<String, Error> {
    Page::Fleet.render(context! { page => Serde(model) }, language, UtcOffset::UTC)
}

/// Returns the color class for a release's age.
fn level(age: i64) -> &'static str {
    match age {
        ..90 => "new",
        90..180 => "middle",
        180..365 => "old",
        _ => "oldest",
    }
}

/// Builds the contents of the page.
pub(super) fn model(known: &KnownSites, survey: Option<&Survey<'_>>, language: Language) -> Model {
    let rows = list::rows(known);
    let (products, has_others) = products(&rows);
    let mut by_site: BTreeMap<&str, Vec<&Row>> = BTreeMap::new();
    rows.iter().for_each(|row| by_site.entry(&row.site).or_default().push(row));
    let today = day(known.now);
    let line = |(index, site): (usize, &crate::fleet::SiteRecord)| {
        let surveyed = survey.and_then(|survey| Some((survey, survey.sites.get(index)?)));
        let affecting = surveyed.map(|(survey, site)| affecting(survey, site)).unwrap_or_default();
        let unclear = surveyed.map(|(survey, site)| survey.unclear(site)).unwrap_or_default();
        let rows = by_site.get(site.name.as_str()).map(Vec::as_slice).unwrap_or_default();
        let column = |wanted: Option<&String>| {
            rows.iter()
                .filter(|row| row.digest.is_some())
                .filter(|row| match wanted {
                    Some(wanted) => row.product.as_ref() == Some(wanted),
                    None => !row.product.as_ref().is_some_and(|product| products.contains(product)),
                })
                .map(|row| cell(row))
                .collect::<Vec<Cell>>()
        };
        let others = has_others.then(|| column(None));
        let until = site.file.support_until.trim();
        SiteLine {
            name: site.name.clone(),
            contact: site.file.contact.clone(),
            cells: products.iter().map(|product| column(Some(product))).chain(others).collect(),
            receipt: rows.iter().filter_map(|row| row.receipt).min(),
            overdue: rows.iter().any(|row| row.overdue),
            support_until: until.to_owned(),
            has_ended: !until.is_empty() && until < today.as_str(),
            result: surveyed.map(|(survey, site)| survey.verdict(site)),
            advisories: affecting.iter().take(MOST_OF_SITE).map(|advisory| advisory.title()).collect(),
            more_advisories: affecting.len().saturating_sub(MOST_OF_SITE),
            reasons: unclear.iter().map(|one| one.describe(language)).collect(),
        }
    };
    let mut sites: Vec<SiteLine> = known.sites.iter().enumerate().map(line).collect();
    // Sites that need attention come first.
    sites.sort_by_key(|site| !(site.overdue || site.has_ended));
    let used = |label: &str| {
        rows.iter()
            .filter(|row| row.release.as_deref() == Some(label))
            .map(|row| &row.site)
            .collect::<BTreeSet<_>>()
            .len()
    };
    let release = |release: &crate::fleet::ReleaseRecord| Used {
        label: release.label.clone(),
        exported: day(release.note.exported),
        level: level(super::days(release.note.exported, known.now)),
        sites: used(&release.label),
    };
    let mut advisories = survey.map(open).unwrap_or_default();
    let shown = advisories.iter().filter(|one| one.tally.affected > 0).count() + MOST_UNKNOWN;
    let more_advisories = advisories.len().saturating_sub(shown);
    advisories.truncate(shown);
    Model {
        made: quantity::moment(known.now),
        kk: env!("CARGO_PKG_VERSION").into(),
        overdue: sites.iter().filter(|site| site.overdue).count(),
        products,
        has_others,
        sites,
        releases: known.releases.iter().rev().map(release).filter(|release| release.sites > 0).collect(),
        advisories,
        more_advisories,
        checked: survey.map_or(0, |survey| survey.database.advisories.len()),
    }
}

/// Returns the products that most sites have, the platform first, and whether there are others.
fn products(rows: &[Row]) -> (Vec<String>, bool) {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for row in rows.iter().filter(|row| row.digest.is_some()) {
        *counts.entry(row.product.as_deref().unwrap_or_default()).or_default() += 1;
    }
    let has_unknown = counts.remove("").is_some();
    let mut products = Vec::from_iter(counts);
    products.sort_by_key(|(name, count)| (*name != "platform", std::cmp::Reverse(*count)));
    let has_others = has_unknown || products.len() > COLUMNS;
    (products.into_iter().take(COLUMNS).map(|(name, _)| name.to_owned()).collect(), has_others)
}

fn cell(row: &Row) -> Cell {
    Cell {
        product: row.product.clone().unwrap_or_default(),
        release: row.release.clone(),
        age: row.age,
        level: row.age.map_or("unknown", level),
        behind: row.behind,
        imported: row.result == Some(DeliveryState::Imported),
    }
}

/// Returns the advisories that affect a site, the most severe first.
fn affecting<'a>(survey: &Survey<'a>, site: &SurveyedSite<'a>) -> Vec<&'a Advisory> {
    let indices: BTreeSet<usize> =
        survey.held(site).flat_map(|(_, release)| release.answer.matches.keys().copied()).collect();
    let mut advisories: Vec<&Advisory> =
        indices.into_iter().filter_map(|index| survey.database.advisories.get(index)).collect();
    advisories.sort_by_key(|advisory| std::cmp::Reverse(advisory.severity));
    advisories
}

/// Returns the advisories that affect a site, then those that may, each by severity.
fn open(survey: &Survey<'_>) -> Vec<Open> {
    let all =
        survey.database.advisories.iter().zip(survey.tallies()).filter(|(_, tally)| tally.not_affected < tally.sites);
    let row = |(one, tally): (&Advisory, Tally)| Open {
        id: one.title(),
        summary: one.summary.clone(),
        severity: one.severity,
        tally,
    };
    let mut open: Vec<Open> = all.map(row).collect();
    open.sort_by_key(|one| (one.tally.affected == 0, std::cmp::Reverse(one.severity)));
    open
}
