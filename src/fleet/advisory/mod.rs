//! Parses advisories from OSV, CSAF, CycloneDX and OpenVEX documents into claims about packages. Pure.
//!
//! A part that cannot be matched is never dropped: it marks the advisory as [`unusable`](Advisory::unusable) for reporting "not affected".

mod csaf;
mod cyclonedx;
mod openvex;
mod osv;
mod severity;
#[cfg(test)]
mod tests;

use std::collections::{HashMap, HashSet};

use serde::Deserialize;
use serde::de::IgnoredAny;
pub use severity::Severity;

use super::claim::{Claim, Status, Subject};
use super::range::{RangePart, VersionRange, VersionRangeError};
use crate::printable;

/// Maximum number of JSON values in a document. An array of this many minimal values stays below a few hundred MiB.
const MOST_VALUES: usize = 1_000_000;
/// Maximum number of product references in a VEX document.
const MOST_REFERENCES: usize = 100_000;
/// Maximum number of unaffected versions inside an affected range. Any more count as affected.
const MOST_EXCEPTIONS: usize = 16;
/// Maximum length in bytes of a product's name, version or package URL.
const LONGEST_IDENTIFIER: usize = 1024;

/// A vulnerability and the packages that have it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Advisory {
    /// Empty for a package that the user named.
    pub id: String,
    /// Other IDs of the same vulnerability.
    pub aliases: Vec<String>,
    /// IDs of the vulnerabilities that a distribution's advisory fixes.
    pub upstream: Vec<String>,
    /// The ID that all records about this vulnerability share, usually its CVE.
    pub vulnerability: String,
    pub summary: String,
    pub severity: Severity,
    pub is_withdrawn: bool,
    pub claims: Vec<Claim>,
    /// The first part that cannot be matched against packages, and why.
    pub unusable: Option<String>,
}

/// Why a document has no usable advisory.
#[derive(Debug, thiserror::Error)]
pub enum AdvisoryError {
    #[error("it is not JSON: {0}")]
    Json(#[from] serde_json::Error),
    #[error("it is not an OSV, CSAF, CycloneDX VEX or OpenVEX document")]
    Foreign,
    #[error("it has more than {MOST_VALUES} values or {MOST_REFERENCES} product references")]
    TooLarge,
    #[error("{id} names no package")]
    NoPackage { id: String },
    #[error("the reference {reference} cannot be resolved")]
    Unresolved { reference: String },
    #[error(transparent)]
    Range(#[from] VersionRangeError),
}

/// The fields that tell the formats apart.
#[derive(Deserialize)]
struct Probe {
    id: Option<IgnoredAny>,
    document: Option<IgnoredAny>,
    statements: Option<IgnoredAny>,
    vulnerabilities: Option<IgnoredAny>,
    vulns: Option<IgnoredAny>,
}

/// Reads the advisories of a JSON document.
pub fn read(bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    if bytes.len() > MOST_VALUES
        && bytes.iter().filter(|byte| matches!(byte, b',' | b'[' | b'{')).nth(MOST_VALUES).is_some()
    {
        return Err(AdvisoryError::TooLarge);
    }
    let vex = |mut advisories: Vec<Advisory>| {
        advisories.iter_mut().for_each(Advisory::leave_other_versions_open);
        advisories
    };
    let mut advisories = match bytes.trim_ascii_start().first() {
        Some(b'[') => osv::read_list(bytes)?,
        _ => match serde_json::from_slice(bytes)? {
            Probe { document: Some(_), .. } => vex(csaf::read(bytes)?),
            Probe { statements: Some(_), .. } => vex(openvex::read(bytes)?),
            Probe { vulnerabilities: Some(_), .. } => vex(cyclonedx::read(bytes)?),
            Probe { vulns: Some(_), .. } => osv::read_response(bytes)?,
            Probe { id: Some(_), .. } => osv::read(bytes)?,
            _ => return Err(AdvisoryError::Foreign),
        },
    };
    for advisory in &mut advisories {
        advisory.id = printable::value(if advisory.id.is_empty() { "-" } else { &advisory.id });
        advisory.vulnerability = advisory.cve().unwrap_or(&advisory.id).to_owned();
    }
    Ok(advisories)
}

impl Advisory {
    /// Returns the CVE, if the advisory has exactly one.
    fn cve(&self) -> Option<&str> {
        let mut cves = self.ids().filter(|id| id.starts_with("CVE-"));
        let first = cves.next()?;
        cves.all(|other| other == first).then_some(first)
    }

    /// Returns all IDs of the advisory.
    pub fn ids(&self) -> impl Iterator<Item = &str> {
        [&self.id].into_iter().chain(&self.aliases).chain(&self.upstream).map(String::as_str)
    }

    /// Returns the name to show in results. Users know a vulnerability by its CVE.
    pub fn title(&self) -> String {
        let cve = self.aliases.iter().find(|alias| alias.starts_with("CVE-") && !self.id.starts_with("CVE-"));
        cve.map_or_else(|| self.id.clone(), |cve| format!("{cve} ({})", self.id))
    }

    /// Estimates the memory use in bytes.
    pub fn weight(&self) -> usize {
        let versions = |claim: &Claim| claim.versions.versions().map(|version| 100 + version.len()).sum::<usize>();
        let claims = self.claims.iter().map(|claim| 300 + claim.subject.name().len() + versions(claim));
        500 + self.summary.len() + self.ids().map(|id| 40 + id.len()).sum::<usize>() + claims.sum::<usize>()
    }

    fn mark_unusable(&mut self, part: &dyn std::fmt::Display) {
        self.unusable.get_or_insert_with(|| printable::value(&part.to_string()));
    }

    /// Completes a VEX advisory: statements about single versions of a subject leave its other versions open.
    fn leave_other_versions_open(&mut self) {
        let mut seen: HashSet<&Subject> =
            self.claims.iter().filter(|claim| is_affected_range(claim)).map(|claim| &claim.subject).collect();
        let subjects = self.claims.iter().map(|claim| &claim.subject).filter(|subject| seen.insert(subject));
        let open =
            |subject: &Subject| Claim { subject: subject.clone(), versions: VersionRange::all(), status: Status::Open };
        let open: Vec<Claim> = subjects.map(open).collect();
        self.claims.extend(open);
    }

    /// Removes single unaffected versions from the affected ranges of the same subject.
    fn subtract_unaffected_versions(&mut self) {
        let mut cleared: HashMap<Subject, Vec<String>> = HashMap::new();
        for claim in self.claims.iter().filter(|claim| claim.status == Status::NotAffected) {
            if let [RangePart::Exactly(version)] = claim.versions.parts.as_slice() {
                cleared.entry(claim.subject.clone()).or_default().push(version.clone());
            }
        }
        for claim in self.claims.iter_mut().filter(|claim| is_affected_range(claim)) {
            claim
                .versions
                .except
                .extend(cleared.get(&claim.subject).into_iter().flatten().take(MOST_EXCEPTIONS).cloned());
        }
    }

    /// Adds a statement, or records that its product cannot be resolved.
    fn add_resolved(&mut self, claims: Result<Vec<Claim>, AdvisoryError>, status: Status) -> Result<(), AdvisoryError> {
        match claims {
            Ok(claims) => self.claims.extend(claims.into_iter().map(|claim| match claim.status {
                Status::Affected => Claim { status, ..claim },
                _ => claim,
            })),
            Err(AdvisoryError::TooLarge) => return Err(AdvisoryError::TooLarge),
            Err(error) => self.mark_unusable(&error),
        }
        Ok(())
    }
}

/// How a VEX document identifies a product.
#[derive(Clone, Copy, Default)]
struct Product<'a> {
    purl: Option<&'a str>,
    name: Option<&'a str>,
    version: Option<&'a str>,
}

/// Resolves products to claims, within the limits of one document.
#[derive(Default)]
struct Resolver {
    references: usize,
}

impl Resolver {
    /// Returns `Unresolved` if nothing identifies the product.
    fn claims(&mut self, reference: &str, product: Product<'_>) -> Result<Vec<Claim>, AdvisoryError> {
        self.references += 1;
        if self.references > MOST_REFERENCES {
            return Err(AdvisoryError::TooLarge);
        }
        let Product { purl, name, version } = product;
        let unresolved = || AdvisoryError::Unresolved { reference: printable::value(reference) };
        if [purl, name, version].into_iter().flatten().any(|text| text.len() > LONGEST_IDENTIFIER) {
            return Err(unresolved());
        }
        let named = || {
            Some(vec![Claim::affected(
                Subject::Named(name.filter(|name| !name.is_empty())?.to_owned()),
                VersionRange::all(),
            )])
        };
        let mut claims = purl.and_then(|purl| Claim::parse(purl).ok()).or_else(named).ok_or_else(unresolved)?;
        if let Some(version) = version.filter(|version| !version.is_empty()) {
            claims
                .iter_mut()
                .filter(|claim| claim.versions.is_all())
                .for_each(|claim| claim.versions = VersionRange::exactly(version));
        }
        Ok(claims)
    }
}

fn is_affected_range(claim: &Claim) -> bool {
    claim.status == Status::Affected
        && claim.versions.parts.iter().any(|part| matches!(part, RangePart::Between { .. }))
}

fn first_line(text: &str) -> String {
    let line = text.lines().map(|line| line.trim().trim_start_matches('#').trim()).find(|line| !line.is_empty());
    line.unwrap_or_default().chars().take(500).collect()
}
