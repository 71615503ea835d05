//! The notice that informs a site of a vulnerability, in the site's language. Pure.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::Language;
use crate::fleet::SiteRecord;
use crate::fleet::release::day;
use crate::fleet::verdict::Verdict;
use crate::jobs::fleet::KnownSites;
use crate::jobs::fleet::find::{Found, Hit, Named};
use crate::jobs::fleet::survey::Unclear;
use crate::trust::receipt::DeliveryState;
use crate::{quantity, say};

/// A text for one site.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Notice {
    pub site: String,
    pub contact: String,
    /// Affected or unknown.
    pub result: Verdict,
    pub text: String,
}

/// Maximum number of advisories listed for a site whose result is unknown.
const MOST_NAMED: usize = 20;

/// Writes a text for each site that is affected or unknown.
pub fn notices_of(found: &Found, known: &KnownSites) -> Vec<Notice> {
    let mut sites: BTreeMap<&str, (Vec<&Hit>, Vec<&Unclear>)> = BTreeMap::new();
    found.hits.iter().for_each(|hit| sites.entry(&hit.site).or_default().0.push(hit));
    found.unclear.iter().for_each(|one| sites.entry(&one.site).or_default().1.push(one));
    let notice = |site: &SiteRecord| {
        let (hits, unclear) = sites.get(site.name.as_str())?;
        let text = affected(&site.name, hits, &found.advisories, site.file.language);
        let result = if hits.is_empty() { Verdict::Unknown } else { Verdict::Affected };
        let text = text + &unknown(result, unclear, site.file.language);
        Some(Notice { site: site.name.clone(), contact: site.file.contact.clone(), result, text })
    };
    known.sites.iter().filter_map(notice).collect()
}

/// Lists the advisories that affect these releases; without any, those that were searched for.
fn concerned(hits: &[&Hit], advisories: &[Named], language: Language) -> String {
    let affecting: BTreeSet<&String> = hits.iter().flat_map(|hit| &hit.advisories).collect();
    let concerned = advisories.iter().filter(|named| hits.is_empty() || affecting.contains(&named.id));
    let line = |named: &Named| match named.summary.is_empty() {
        true => format!("{}\n", named.id),
        false => say!(in language, "{id}: {summary}\n", id = named.id, summary = named.summary),
    };
    concerned.take(if hits.is_empty() { MOST_NAMED } else { usize::MAX }).map(line).collect()
}

/// Lists the packages, each with the images and files that contain it.
fn packages(hit: &Hit, language: Language) -> String {
    let mut packages: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for one in &hit.found {
        packages.entry(one.package()).or_default().extend(one.place());
    }
    let line = |(package, places): (String, Vec<&str>)| match places.is_empty() {
        true => format!("  - {package}\n"),
        false => say!(in language, "  - {package} in {places}\n", package, places = places.join(", ")),
    };
    packages.into_iter().map(line).collect()
}

fn unknown(result: Verdict, unclear: &[&Unclear], language: Language) -> String {
    if unclear.is_empty() {
        return String::new();
    }
    let heading = match result {
        Verdict::Affected => say!(in language, "Other parts of this site may be affected too:"),
        _ => say!(in language, "We cannot tell yet whether this site is affected:"),
    };
    let reasons: String = unclear.iter().map(|one| format!("  - {}\n", one.describe(language))).collect();
    let mut text = format!("\n{heading}\n{reasons}");
    if unclear.iter().any(|one| one.doubt.reason.needs_receipts()) {
        text += &say!(in language, "Please send us the output of kk receipt --all.\n");
    }
    text
}

fn affected(site: &str, hits: &[&Hit], advisories: &[Named], language: Language) -> String {
    let mut text = say!(in language, "Security advisory for the site {site}\n\n", site);
    text += &concerned(hits, advisories, language);
    for hit in hits {
        let (release, date) = (&hit.release, day(hit.as_of));
        text += &match hit.result {
            DeliveryState::Imported => {
                say!(in language, "\nAs of {date}, this site has imported, but not installed, {release}. It contains:\n", date, release)
            }
            _ => say!(in language, "\nAs of {date}, this site runs {release}. It contains:\n", date, release),
        };
        text += &packages(hit, language);
        text += &match hit.fixed.as_ref().map(|fix| (&fix.release, fix.delta.map(quantity::bytes))) {
            Some((fix, Some(size))) => {
                say!(in language, "It is fixed in {fix}. Please upgrade. The delta has about {size}.\n", fix, size)
            }
            Some((fix, None)) => say!(in language, "It is fixed in {fix}. Please upgrade.\n", fix),
            None => say!(in language, "No release is known to fix it yet. You will hear from us.\n"),
        };
        if hit.uncertain {
            text += &say!(in language, "Our information is old. Please send a new receipt (kk receipt), also if you have upgraded since.\n");
        }
    }
    text
}
