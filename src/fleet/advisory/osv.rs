//! OSV records (OpenSSF, "Open Source Vulnerability format").

use serde::Deserialize;
use serde_json::Value;

use super::{Advisory, AdvisoryError, Severity, first_line};
use crate::fleet::claim::{Claim, Status, Subject};
use crate::fleet::range::{Limit, RangePart, VersionRange};
use crate::fleet::system::System;
use crate::fleet::version::{VersionOrder, epoch};

/// OSV ecosystem, package URL type, and what separates the namespace from the name.
const ECOSYSTEMS: [(&str, &str, Option<char>); 14] = [
    ("Maven", "maven", Some(':')),
    ("npm", "npm", Some('/')),
    ("Go", "golang", Some('/')),
    ("Packagist", "composer", Some('/')),
    ("SwiftURL", "swift", Some('/')),
    ("PyPI", "pypi", None),
    ("crates.io", "cargo", None),
    ("NuGet", "nuget", None),
    ("RubyGems", "gem", None),
    ("Hex", "hex", None),
    ("Pub", "pub", None),
    ("CRAN", "cran", None),
    ("Hackage", "hackage", None),
    ("ConanCenter", "conan", None),
];

#[derive(Deserialize)]
struct Record {
    id: String,
    aliases: Option<Vec<String>>,
    upstream: Option<Vec<String>>,
    related: Option<Vec<String>>,
    summary: Option<String>,
    details: Option<String>,
    withdrawn: Option<String>,
    severity: Option<Vec<Score>>,
    affected: Option<Vec<Affected>>,
    #[serde(default)]
    database_specific: Value,
}

#[derive(Deserialize)]
struct Score {
    #[serde(default)]
    score: String,
}

#[derive(Deserialize)]
struct Affected {
    package: Option<Package>,
    severity: Option<Vec<Score>>,
    ranges: Option<Vec<Range>>,
    versions: Option<Vec<String>>,
}

#[derive(Deserialize)]
struct Package {
    ecosystem: String,
    name: String,
}

#[derive(Deserialize)]
struct Range {
    #[serde(rename = "type")]
    kind: String,
    #[serde(default)]
    events: Vec<Event>,
}

#[derive(Deserialize)]
struct Event {
    introduced: Option<String>,
    fixed: Option<String>,
    last_affected: Option<String>,
}

pub(super) fn read(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    Ok(vec![serde_json::from_slice::<Record>(bytes)?.advisory()])
}

pub(super) fn read_list(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    Ok(serde_json::from_slice::<Vec<Record>>(bytes)?.into_iter().map(Record::advisory).collect())
}

/// Reads a saved response of the OSV API.
pub(super) fn read_response(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    #[derive(Deserialize)]
    struct Response {
        vulns: Vec<Record>,
    }
    Ok(serde_json::from_slice::<Response>(bytes)?.vulns.into_iter().map(Record::advisory).collect())
}

impl Record {
    fn advisory(self) -> Advisory {
        let affected = self.affected.unwrap_or_default();
        let scores = affected.iter().filter_map(|one| one.severity.as_ref()).chain(&self.severity).flatten();
        let aliases = self.aliases.unwrap_or_default();
        // Before the schema had "upstream", distributions listed the CVEs that they fix as related.
        let is_downstream = aliases.is_empty() && !self.id.starts_with("CVE-");
        let mut advisory = Advisory {
            upstream: self.upstream.or(self.related.filter(|_| is_downstream)).unwrap_or_default(),
            id: self.id,
            aliases,
            summary: first_line(&self.summary.filter(|text| !text.is_empty()).or(self.details).unwrap_or_default()),
            severity: Severity::highest(
                scores.map(|one| one.score.as_str()).chain(self.database_specific["severity"].as_str()),
            ),
            is_withdrawn: self.withdrawn.is_some(),
            ..Advisory::default()
        };
        for one in affected {
            match one.package.as_ref().filter(|package| package.ecosystem != "GIT") {
                Some(package) => one.add_to(&mut advisory, package),
                // Ignore commit ranges of the upstream repository that are listed next to the packages built from it.
                None if one.ranges.as_ref().is_some_and(|ranges| ranges.iter().all(|range| range.kind == "GIT")) => {}
                None => advisory.mark_unusable(&AdvisoryError::NoPackage { id: "affected[]".into() }),
            }
        }
        advisory
    }
}

impl Affected {
    fn add_to(&self, advisory: &mut Advisory, package: &Package) {
        let subject = package.subject().unwrap_or_else(|| {
            advisory.mark_unusable(&format!("unsupported ecosystem {}", package.ecosystem));
            Subject::Named(package.name.clone())
        });
        let order = subject.order();
        // Debian's records are exact about epochs. Users and some other records omit them.
        let exact = |version: &str| match order == VersionOrder::Deb && epoch(version).is_none() {
            true => format!("0:{version}"),
            false => version.to_owned(),
        };
        let listed = self.versions.iter().flatten().map(|version| RangePart::Exactly(exact(version)));
        let mut versions = VersionRange { parts: listed.collect(), except: Vec::new() };
        let ranges = self.ranges.as_deref().unwrap_or_default();
        let usable = || ranges.iter().filter(|range| range.kind != "GIT" && !range.events.is_empty());
        let mut is_open = !ranges.is_empty() && usable().next().is_none();
        for range in usable() {
            let parts = parts(&range.events, order, &exact);
            is_open |= parts.is_none();
            versions.parts.extend(parts.into_iter().flatten());
        }
        if is_open {
            advisory.claims.push(Claim {
                subject: subject.clone(),
                versions: VersionRange::all(),
                status: Status::Open,
            });
        } else if versions.parts.is_empty() && ranges.is_empty() {
            // A package without version information is affected in every version.
            versions = VersionRange::all();
        }
        if !versions.parts.is_empty() {
            advisory.claims.push(Claim::affected(subject, versions));
        }
    }
}

/// Turns events into intervals. Returns `None` if they cannot be ordered, or if none of them introduces the vulnerability.
fn parts(events: &[Event], order: VersionOrder, exact: &dyn Fn(&str) -> String) -> Option<Vec<RangePart>> {
    #[derive(PartialEq)]
    enum Change {
        Fixed,
        Introduced,
        LastAffected,
    }
    events.iter().find(|event| event.introduced.is_some())?;
    let is_from_start = events.iter().any(|event| event.introduced.as_deref() == Some("0"));
    // The sort is stable, so at equal versions one interval ends before the next begins.
    let mut changes: Vec<(String, Change)> = Vec::new();
    changes.extend(events.iter().filter_map(|event| Some((exact(event.fixed.as_ref()?), Change::Fixed))));
    let introduced = events.iter().filter_map(|event| event.introduced.as_ref()).filter(|version| *version != "0");
    changes.extend(introduced.map(|version| (exact(version), Change::Introduced)));
    changes
        .extend(events.iter().filter_map(|event| Some((exact(event.last_affected.as_ref()?), Change::LastAffected))));
    if !changes.iter().all(|(version, _)| order.is_comparable(version)) {
        return None;
    }
    let (mut parts, mut open, mut unused_fix) = (Vec::new(), is_from_start.then_some(None), None);
    for (version, change) in order.sorted(changes, |(version, _)| version)? {
        let limit = Limit { included: change != Change::Fixed, version };
        match (change, open.take()) {
            // Introduced and fixed in the same version.
            (Change::Introduced, None) if unused_fix.as_ref() == Some(&limit.version) => {}
            (Change::Introduced, low) => open = low.or(Some(Some(limit))),
            (_, Some(low)) => parts.push(RangePart::Between { low, high: Some(limit) }),
            (_, None) => unused_fix = Some(limit.version),
        }
    }
    parts.extend(open.map(|low| RangePart::Between { low, high: None }));
    Some(parts)
}

impl Package {
    /// Returns `None` for an unsupported ecosystem.
    fn subject(&self) -> Option<Subject> {
        if let Some((kind, system)) = System::of_ecosystem(&self.ecosystem) {
            return Some(Subject::SystemPackage { kind: kind.into(), name: self.name.clone(), system });
        }
        // A repository URL may follow the colon.
        let ecosystem = self.ecosystem.split(':').next()?;
        let (_, kind, separator) = ECOSYSTEMS.iter().find(|(own, ..)| own.eq_ignore_ascii_case(ecosystem))?;
        let (namespace, name) =
            separator.and_then(|separator| self.name.rsplit_once(separator)).unwrap_or(("", &self.name));
        Some(Subject::Package { kind: (*kind).into(), namespace: namespace.into(), name: name.into() })
    }
}
