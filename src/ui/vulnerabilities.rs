//! The results of `kk sites find`, `kk sites audit` and `kk artifact audit`.

use std::collections::{BTreeMap, BTreeSet};

use super::notice::Notice;
use super::table;
use crate::fleet::release::day;
use crate::fleet::search::Match;
use crate::fleet::verdict::{Reason, Tally, Verdict};
use crate::jobs::fleet::audit::{Audit, Finding};
use crate::jobs::fleet::find::{Found, Hit};
use crate::jobs::fleet::survey::Unclear;
use crate::language::{Language, word};
use crate::trust::receipt::DeliveryState;
use crate::{printable, say};

/// A cell of an audit names at most this many packages or places.
const MOST_NAMED: usize = 3;

/// One row for each image of each affected site; then the unknown sites, the others, and the counts.
pub fn found_at_sites(found: &Found) -> String {
    let rows = found.hits.iter().flat_map(rows);
    let hits = (!found.hits.is_empty())
        .then(|| table(&["site", "release", "image or file", "found", "as of", "fixed in"], rows));
    let results = found.results.iter().map(|(site, result)| (site.as_str(), *result));
    let doubts = || found.unclear.iter();
    paragraphs([
        hits.unwrap_or_default(),
        unknown(doubts()),
        hints(doubts()),
        not_affected(results),
        summary(&found.tally),
    ])
}

pub fn audit_of_sites(audit: &Audit) -> String {
    let mut rows =
        audit.results.iter().flat_map(|site| site.findings.iter().map(|finding| (&site.site, finding))).peekable();
    let row = |(site, finding): (&String, &std::sync::Arc<Finding>)| {
        let [severity, advisory, release, package, place] = cells(finding);
        [site.clone(), severity, advisory, release, package, place, finding.fixed.clone().unwrap_or_else(|| "-".into())]
    };
    let headers = ["site", "severity", "advisory", "release", "found", "image or file", "fixed in"];
    let findings = if rows.peek().is_some() { table(&headers, rows.map(row)) } else { String::new() };
    let doubts = || audit.results.iter().flat_map(|site| &site.unclear);
    let results = audit.results.iter().map(|site| (site.site.as_str(), site.result));
    let (count, summary) = (audit.advisories, summary(&audit.tally));
    let summary = say!("Advisories checked: {count}. {summary}", count, summary);
    paragraphs([findings, unknown(doubts()), hints(doubts()), not_affected(results), summary])
}

pub fn audit_of_bundles(audit: &Audit) -> String {
    let findings = || audit.results.iter().flat_map(|site| &site.findings);
    let headers = ["severity", "advisory", "release", "found", "image or file"];
    let rows = findings().next().map(|_| table(&headers, findings().map(|finding| cells(finding))));
    let affecting: BTreeSet<&String> = findings().map(|finding| &finding.advisory.id).collect();
    let undecided: BTreeSet<&String> =
        audit.undecided.iter().flat_map(|one| &one.advisories).filter(|id| !affecting.contains(id)).collect();
    let (count, affecting, undecided) = (audit.advisories, affecting.len(), undecided.len());
    let summary = match audit.results.iter().map(|site| site.result).max() {
        Some(Verdict::Affected) => {
            say!("Affected by {affecting} of {count} advisories; unknown for {undecided}", affecting, count, undecided)
        }
        Some(Verdict::NotAffected) => say!("Not affected by any of {count} advisories", count),
        _ => say!("Unknown: none of {count} advisories matches, but not everything was checked", count),
    };
    paragraphs([rows.unwrap_or_default(), unknown(audit.results.iter().flat_map(|site| &site.unclear)), summary])
}

/// Texts for sites, each under a line with its contact.
pub fn notices(notices: &[Notice], tally: &Tally) -> String {
    let text = |notice: &Notice| {
        let contact =
            if notice.contact.is_empty() { String::new() } else { format!(" ({})", printable::value(&notice.contact)) };
        format!("==== {}{contact} ====\n\n{}", printable::value(&notice.site), printable::page(&notice.text))
    };
    let end = match notices.is_empty() {
        true => say!("No site needs an advisory."),
        false => "====".to_owned(),
    };
    paragraphs(notices.iter().map(text).chain([format!("{end}\n{}", summary(tally))]))
}

fn paragraphs(all: impl IntoIterator<Item = String>) -> String {
    let all: Vec<String> = all.into_iter().filter(|one| !one.is_empty()).collect();
    all.iter().map(|one| one.trim_end()).collect::<Vec<_>>().join("\n\n")
}

fn summary(tally: &Tally) -> String {
    let Tally { sites, affected, not_affected, unknown } = tally;
    say!(
        "{affected} of {sites} sites affected, {not_affected} not affected, {unknown} unknown",
        affected,
        sites,
        not_affected,
        unknown
    )
}

fn rows(hit: &Hit) -> Vec<[String; 6]> {
    let mut places: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for one in &hit.found {
        places.entry(one.place().unwrap_or("-")).or_default().push(one.package());
    }
    let date = day(hit.as_of);
    let date = if hit.uncertain { format!("{date} ({})", word("uncertain")) } else { date };
    let release = match hit.result {
        DeliveryState::Imported => format!("{} ({})", hit.release, word("imported")),
        _ => hit.release.clone(),
    };
    let fixed = hit.fixed.as_ref().map_or_else(|| "-".to_owned(), |fix| fix.release.clone());
    let row = |(place, packages): (&str, Vec<String>)| {
        [hit.site.clone(), release.clone(), place.to_owned(), packages.join(", "), date.clone(), fixed.clone()]
    };
    places.into_iter().map(row).collect()
}

fn cells(finding: &Finding) -> [String; 5] {
    let list = |all: BTreeSet<String>| {
        let more = all.len().checked_sub(MOST_NAMED).filter(|more| *more > 0).map(|more| format!("+{more}"));
        all.into_iter().take(MOST_NAMED).chain(more).collect::<Vec<_>>().join(", ")
    };
    [
        word(finding.advisory.severity.as_str()).into_owned(),
        finding.advisory.id.clone(),
        finding.release.clone(),
        list(finding.found.iter().map(Match::package).collect()),
        list(finding.found.iter().map(|one| one.place().unwrap_or("-").to_owned()).collect()),
    ]
}

/// One line for each reason, with the sites that it applies to.
fn unknown<'a>(doubts: impl Iterator<Item = &'a Unclear>) -> String {
    let mut groups: BTreeMap<_, (&Unclear, Vec<String>)> = BTreeMap::new();
    for one in doubts {
        groups.entry((&one.doubt, &one.release)).or_insert((one, Vec::new())).1.push(printable::value(&one.site));
    }
    let line = |(first, sites): (&Unclear, Vec<String>)| {
        let (sites, reason) = (sites.join(", "), first.describe(Language::spoken()));
        say!("Unknown: {sites}: {reason}\n", sites, reason)
    };
    groups.into_values().map(line).collect()
}

fn not_affected<'a>(results: impl Iterator<Item = (&'a str, Verdict)>) -> String {
    let sites: Vec<String> =
        results.filter(|(_, result)| *result == Verdict::NotAffected).map(|(site, _)| printable::value(site)).collect();
    let sites = sites.join(", ");
    if sites.is_empty() { sites } else { say!("Not affected: {sites}", sites) }
}

/// What the vendor can do about unknown results.
fn hints<'a>(doubts: impl Iterator<Item = &'a Unclear>) -> String {
    let hint = |(reason, has_detail): (Reason, bool)| match (reason, has_detail) {
        _ if reason.needs_receipts() => Some(say!("Ask these sites for the output of kk receipt --all.\n")),
        (Reason::UnknownRelease, _) | (Reason::UnknownPackages, false) => {
            Some(say!("kk sites take BUNDLE records a release with its packages.\n"))
        }
        (Reason::TypeNotCataloged, _) => Some(say!(
            "Put a CycloneDX SBOM from Syft or Trivy for each image beside sbom.cdx.json, as NAME.cdx.json.\n"
        )),
        (Reason::UnknownName, _) => Some(say!(
            "Check the spelling, or name the package type with a package URL, such as pkg:maven/GROUP/NAME.\n"
        )),
        _ => None,
    };
    let reasons: BTreeSet<(Reason, bool)> =
        doubts.map(|one| (one.doubt.reason, !one.doubt.detail.is_empty())).collect();
    reasons.into_iter().filter_map(hint).collect::<BTreeSet<_>>().into_iter().collect()
}
