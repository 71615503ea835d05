//! Version ranges: `2.14`, `>=2.0,<2.15`, and the ranges in advisories.

use std::cmp::Ordering;

use super::version::{ANY_EPOCH, VersionOrder, epoch};

/// Maximum length of a range in an advisory, in bytes.
const LONGEST: usize = 4096;

/// Versions of a package.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VersionRange {
    /// A version matches if it is in one of these parts.
    pub parts: Vec<RangePart>,
    /// These versions never match.
    pub except: Vec<String>,
}

/// One part of a range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RangePart {
    Exactly(String),
    /// A prefix: `2.14` also matches `2.14.1` and `2.14-3`, but not `2.140`.
    Beginning(String),
    /// `None` means unbounded on that side.
    Between {
        low: Option<Limit>,
        high: Option<Limit>,
    },
}

/// A bound of a range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Limit {
    pub version: String,
    /// Whether this version itself is in the range.
    pub included: bool,
}

/// An invalid version range.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VersionRangeError {
    #[error("{0:?} has no version behind its sign")]
    NoVersion(String),
    #[error("invalid range {0:?}: write a version, or limits such as >=2.0,<2.15")]
    Malformed(String),
}

impl VersionRange {
    /// Every version.
    pub fn all() -> Self {
        Self { parts: vec![RangePart::Between { low: None, high: None }], except: Vec::new() }
    }

    /// This version and no other.
    pub fn exactly(version: &str) -> Self {
        Self { parts: vec![RangePart::Exactly(version.to_owned())], except: Vec::new() }
    }

    pub fn is_all(&self) -> bool {
        self.except.is_empty() && self.parts.contains(&RangePart::Between { low: None, high: None })
    }

    /// Returns every version that the range names.
    pub fn versions(&self) -> impl Iterator<Item = &str> {
        let named = self.parts.iter().flat_map(|part| match part {
            RangePart::Exactly(version) | RangePart::Beginning(version) => [Some(version), None],
            RangePart::Between { low, high } => [low, high].map(|limit| limit.as_ref().map(|limit| &limit.version)),
        });
        named.flatten().chain(&self.except).map(String::as_str)
    }

    /// Parses a range in a VEX document: a `vers:` URI, or only its constraints.
    pub fn of_advisory(text: &str, order: VersionOrder) -> Result<Self, VersionRangeError> {
        match text.trim() {
            text if text.len() > LONGEST => Err(VersionRangeError::Malformed(crate::printable::value(text))),
            text if text.starts_with("vers:") => Self::parse(text),
            text => Self::of_vers(&text.replace(',', "|"), order),
        }
    }

    /// Parses a range from the user: a version, which also matches as a prefix, or comma-separated bounds that must all apply.
    pub fn parse(text: &str) -> Result<Self, VersionRangeError> {
        let text = text.trim();
        if text.is_empty() || text == "*" {
            return Ok(Self::all());
        }
        if let Some((kind, constraints)) = text.strip_prefix("vers:").and_then(|rest| rest.split_once('/')) {
            return Self::of_vers(constraints, VersionOrder::of(kind));
        }
        let mut range = Self::default();
        let (mut low, mut high) = (None, None);
        for word in text.split(',') {
            let (sign, version) = signed(word)?;
            let limit = |version| Limit { version, included: sign.ends_with('=') };
            let before = match sign {
                "" => {
                    range.parts.push(RangePart::Beginning(version));
                    None
                }
                "=" => {
                    range.parts.push(RangePart::Exactly(version));
                    None
                }
                "!=" => {
                    range.except.push(version);
                    None
                }
                ">" | ">=" => low.replace(limit(version)),
                _ => high.replace(limit(version)),
            };
            if before.is_some() {
                return Err(VersionRangeError::Malformed(text.to_owned()));
            }
        }
        if low.is_some() || high.is_some() || range.parts.is_empty() {
            range.parts.push(RangePart::Between { low, high });
        }
        Ok(range)
    }

    /// Parses the constraints after the type in a `vers:` URI ("VErsion Range Specifier").
    fn of_vers(constraints: &str, order: VersionOrder) -> Result<Self, VersionRangeError> {
        let mut range = Self::default();
        let mut limits: Vec<(bool, Limit)> = Vec::new();
        for word in constraints.split('|').filter(|word| !word.trim().is_empty()) {
            if word.trim() == "*" {
                return Ok(Self::all());
            }
            let (sign, version) = signed(word)?;
            let included = sign.ends_with('=');
            match sign {
                "" | "=" => range.parts.push(RangePart::Exactly(version)),
                "!=" => range.except.push(version),
                sign => limits.push((sign.starts_with('>'), Limit { version, included })),
            }
        }
        let limits = order.sorted(limits, |(_, limit)| &limit.version);
        let limits = limits.ok_or_else(|| VersionRangeError::Malformed(constraints.to_owned()))?;
        let mut low = None;
        for (is_low, limit) in limits {
            match is_low {
                // The second of two consecutive lower bounds is redundant.
                true => drop(low.get_or_insert(limit)),
                false => range.parts.push(RangePart::Between { low: low.take(), high: Some(limit) }),
            }
        }
        if low.is_some() || range.parts.is_empty() {
            range.parts.push(RangePart::Between { low, high: None });
        }
        Ok(range)
    }

    /// Whether a version is in the range, using the ordering of its package manager.
    pub fn holds(&self, version: &str, order: VersionOrder) -> bool {
        let is = |other: &String| order.compare(&order.as_in(version, other), other).is_eq();
        !self.except.iter().any(is) && self.parts.iter().any(|part| part.holds(version, order))
    }
}

impl RangePart {
    fn holds(&self, version: &str, order: VersionOrder) -> bool {
        match self {
            Self::Exactly(one) => order.compare(&order.as_in(version, one), one).is_eq(),
            Self::Beginning(start) => {
                begins(version, start) || order.compare(&order.as_in(version, start), start).is_eq()
            }
            Self::Between { low, high } => {
                let above = low.as_ref().is_none_or(|low| low.allows(version, order, Ordering::Greater));
                above && high.as_ref().is_none_or(|high| high.allows(version, order, Ordering::Less))
            }
        }
    }
}

impl Limit {
    fn allows(&self, version: &str, order: VersionOrder, side: Ordering) -> bool {
        let version = &*order.as_in(version, &self.version);
        let compared = order.compare(version, &self.version);
        // <=3.0.11 includes all builds of 3.0.11.
        let is_build = || order.compare(order.without_build(version), &self.version).is_eq();
        compared == side || self.included && (compared.is_eq() || is_build())
    }
}

/// Whether `start` is a prefix of a version that does not end in the middle of a number.
fn begins(version: &str, start: &str) -> bool {
    let version = version.trim_start_matches(ANY_EPOCH);
    let version = if epoch(start).is_none() { epoch(version).map_or(version, |(_, rest)| rest) } else { version };
    let version = if start.starts_with('v') { version } else { version.strip_prefix('v').unwrap_or(version) };
    let Some(rest) = version.strip_prefix(start) else { return false };
    let (last, next) = (start.chars().next_back(), rest.chars().next());
    match (last, next) {
        (_, None) => true,
        (Some(last), Some(next)) => {
            !(last.is_ascii_digit() && next.is_ascii_digit() || last.is_alphabetic() && next.is_alphabetic())
        }
        (None, _) => false,
    }
}

/// Splits a constraint such as `>= 2.0` into operator and version.
fn signed(word: &str) -> Result<(&'static str, String), VersionRangeError> {
    let word = word.trim();
    let found =
        [">=", "<=", "!=", "==", ">", "<", "="].into_iter().find_map(|sign| Some((sign, word.strip_prefix(sign)?)));
    let (sign, version) = found.unwrap_or(("", word));
    let version = version.trim();
    if version.is_empty() {
        return Err(VersionRangeError::NoVersion(word.to_owned()));
    }
    // npm and Maven ranges would match nothing if they were parsed as versions.
    let is_foreign = version.starts_with(['^', '~', '[', '(']) || version.ends_with(".x") || version.contains('*');
    let is_limit = sign.starts_with(['<', '>']);
    if version.contains(['<', '>', '=', '|'])
        || version.contains(char::is_whitespace)
        || is_foreign
        || is_limit && !VersionOrder::Plain.is_comparable(version)
    {
        return Err(VersionRangeError::Malformed(word.to_owned()));
    }
    Ok((if sign == "==" { "=" } else { sign }, version.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn held(range: &str, versions: &[&str], order: VersionOrder) -> Vec<String> {
        let range = VersionRange::parse(range).unwrap();
        versions.iter().filter(|version| range.holds(version, order)).map(|version| (*version).to_owned()).collect()
    }

    #[test]
    fn ranges_are_read_as_people_write_them() {
        let versions = ["2.0", "2.14", "2.14.1", "2.140", "2.15.0", "2.17.1"];
        assert_eq!(held("2.14", &versions, VersionOrder::Maven), ["2.14", "2.14.1"]);
        assert_eq!(held("=2.14", &versions, VersionOrder::Maven), ["2.14"]);
        assert_eq!(held(">=2.14, <2.15", &versions, VersionOrder::Maven), ["2.14", "2.14.1"]);
        assert_eq!(held("<=2.17.1,!=2.15.0", &versions, VersionOrder::Maven), ["2.0", "2.14", "2.14.1", "2.17.1"]);
        assert_eq!(held("", &versions, VersionOrder::Maven).len(), versions.len());
        for text in ["<", ">=1,>=2", "1 2", ">=1 <2"] {
            assert!(VersionRange::parse(text).is_err(), "{text}");
        }
    }

    #[test]
    fn builds_and_epochs_that_nobody_names_are_meant() {
        let debian = ["1:3.0.9-1", "3.0.11-1~deb12u2", "3.0.12-1"];
        assert_eq!(held("<=3.0.11", &debian, VersionOrder::Deb), debian[..2]);
        assert_eq!(held("<3.0.11", &debian, VersionOrder::Deb), debian[..1]);
        assert_eq!(held("3.0.9", &debian, VersionOrder::Deb), debian[..1]);
        assert_eq!(held("1.35", &["v1.35.4", "v1.36.0"], VersionOrder::Semantic), ["v1.35.4"]);
    }

    #[test]
    fn ranges_of_advisories_are_read() {
        let versions = ["1.2.3", "1.7.5", "2.0", "7.0.3", "7.1.2", "9.0"];
        let range = "vers:maven/>=1.0.0-beta1|<=1.7.5|>=7.0.0-M1|<=7.0.7|9.0|!=1.2.3";
        assert_eq!(held(range, &versions, VersionOrder::Maven), ["1.7.5", "7.0.3", "9.0"]);
        assert_eq!(held("vers:deb/*", &versions, VersionOrder::Deb).len(), versions.len());
        assert_eq!(
            held("vers:npm/<2.0.0|>=9.0.0", &["1.0.0", "2.0.0", "9.0.0"], VersionOrder::Semantic),
            ["1.0.0", "9.0.0"]
        );
    }
}
