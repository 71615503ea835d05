//! Which of two versions is the older one: package managers differ in that, and each has an order of its own here.
//!
//! | type of the package URL | order |
//! |---|---|
//! | `deb` | dpkg's: the crate `debversion` |
//! | `rpm` | rpm's: the crate `rpm-version` |
//! | `pypi` | PEP 440: the crate `pep440_rs` |
//! | `npm`, `cargo`, `golang`, `generic`, `oci` | semantic versioning: the crate `semver` |
//! | `apk` | apk-package(5): [`apk`] |
//! | `maven` | the "Version Order Specification" of Maven's POM reference: [`maven`] |
//! | others, and versions that break the rules of their type | numbers as numbers: [`plain`] |

mod apk;
mod maven;
mod plain;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::cmp::Ordering;
use std::str::FromStr;

/// The prefix of a version whose epoch is not known. It compares as if it had the epoch of the other version.
pub const ANY_EPOCH: &str = "*:";

/// Maximum number of versions to sort.
const MOST_SORTED: usize = 10_000;

/// The version ordering of a package manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionOrder {
    Deb,
    Rpm,
    Apk,
    Maven,
    Python,
    Semantic,
    Plain,
}

impl VersionOrder {
    /// Returns the ordering for a package URL type.
    pub fn of(kind: &str) -> Self {
        match kind {
            "deb" => Self::Deb,
            "rpm" => Self::Rpm,
            "apk" | "alpine" => Self::Apk,
            "maven" => Self::Maven,
            "pypi" => Self::Python,
            "npm" | "cargo" | "golang" | "generic" | "oci" | "semver" | "hex" | "pub" | "swift" => Self::Semantic,
            _ => Self::Plain,
        }
    }

    /// Versions that break the rules of their type are compared number by number.
    pub fn compare(self, one: &str, other: &str) -> Ordering {
        let (one, other) = (one.trim(), other.trim());
        let compared = match self {
            Self::Deb => parsed(one, other, |text| debversion::Version::from_str(text).ok(), Ord::cmp),
            Self::Rpm => Some(rpm_version::rpm_evr_compare(one, other)),
            Self::Apk => parsed(one, other, apk::parts, |one, other| apk::compare(one, other)),
            Self::Maven => Some(maven::compare(one, other)),
            Self::Python => parsed(one, other, |text| pep440_rs::Version::from_str(text).ok(), Ord::cmp),
            Self::Semantic => parsed(one, other, semantic, semver::Version::cmp_precedence),
            Self::Plain => None,
        };
        compared.unwrap_or_else(|| plain::compare(one, other))
    }

    /// Whether versions end with a build number: `3.0.11-1~deb12u2`, `1.2.3-r0`.
    fn has_builds(self) -> bool {
        matches!(self, Self::Deb | Self::Rpm | Self::Apk)
    }

    /// Strips the build number from a version.
    pub fn without_build(self, version: &str) -> &str {
        match version.rsplit_once('-') {
            Some((upstream, _)) if self.has_builds() => upstream,
            _ => version,
        }
    }

    /// Aligns the epoch of a package's version with `limit`. Users omit epochs and write `5.2` for `1:5.2-3`.
    pub fn as_in<'a>(self, version: &'a str, limit: &str) -> Cow<'a, str> {
        match (version.strip_prefix(ANY_EPOCH), epoch(version), epoch(limit)) {
            (Some(rest), _, Some((epoch, _))) => format!("{epoch}:{rest}").into(),
            (Some(rest), ..) => rest.into(),
            (None, Some((_, rest)), None) if matches!(self, Self::Deb | Self::Rpm) => rest.into(),
            _ => version.into(),
        }
    }

    /// Whether a version can be ordered. `(devel)`, `UNKNOWN` and `${project.version}` cannot.
    pub fn is_comparable(self, version: &str) -> bool {
        let version = version.trim().trim_start_matches("go").trim_start_matches(['v', 'V']);
        version.starts_with(|first: char| first.is_ascii_digit()) || self == Self::Rpm && !version.is_empty()
    }

    /// Sorts stably by version. Returns `None` for too many versions.
    ///
    /// Valid and invalid versions together have no total order, on which `sort_by` may panic.
    pub fn sorted<T>(self, items: Vec<T>, version: impl Fn(&T) -> &str) -> Option<Vec<T>> {
        if items.len() > MOST_SORTED {
            return None;
        }
        let mut sorted: Vec<T> = Vec::with_capacity(items.len());
        for item in items {
            let index = sorted.partition_point(|other| self.compare(version(other), version(&item)).is_le());
            sorted.insert(index, item);
        }
        Some(sorted)
    }
}

/// Splits a version such as `1:5.2-3` into the epoch and the rest.
pub(super) fn epoch(version: &str) -> Option<(&str, &str)> {
    let (epoch, rest) = version.split_once(':')?;
    (!epoch.is_empty() && epoch.bytes().all(|byte| byte.is_ascii_digit())).then_some((epoch, rest))
}

/// Returns `None` if either version cannot be parsed.
fn parsed<T>(
    one: &str,
    other: &str,
    parse: impl Fn(&str) -> Option<T>,
    compare: impl Fn(&T, &T) -> Ordering,
) -> Option<Ordering> {
    Some(compare(&parse(one)?, &parse(other)?))
}

/// Also accepts `1.22`, and the versions of Go: `go1.22.1`, `go1.21rc2`.
fn semantic(version: &str) -> Option<semver::Version> {
    let version = version.split(' ').next()?.trim_start_matches("go").trim_start_matches('v');
    let (numbers, rest) =
        version.split_at(version.find(|one: char| !one.is_ascii_digit() && one != '.').unwrap_or(version.len()));
    let zeros = ".0".repeat(2usize.saturating_sub(numbers.matches('.').count()));
    let rest = match ["beta", "rc"].iter().find_map(|word| Some((word, rest.strip_prefix(word)?))) {
        Some((word, number)) => format!("-{word}.{number}"),
        None => rest.to_owned(),
    };
    semver::Version::parse(&format!("{numbers}{zeros}{rest}")).ok()
}
