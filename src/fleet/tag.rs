//! Image tags as versions. A suffix such as `-alpine` is a variant, and `15` may be any 15.x.y.

use super::range::{RangePart, VersionRange};
use super::version::VersionOrder;

/// Stands for the last patch release of a floating tag.
const HIGHEST: &str = "999999999";

/// Whether an image with this tag has one of these versions. Returns `None` if the tag does not decide it.
pub fn is_in(tag: &str, range: &VersionRange) -> Option<bool> {
    let is_tag = |part: &RangePart| matches!(part, RangePart::Exactly(own) | RangePart::Beginning(own) if own == tag);
    if range.is_all() || range.parts.iter().any(is_tag) {
        return Some(true);
    }
    let version = version_of(tag)?;
    let holds = |version: &str| range.holds(version, VersionOrder::Semantic);
    let mut candidates = vec![version.to_owned()];
    let is_floating = version.split('.').count() < 3;
    if is_floating {
        candidates.push(format!("{version}.{HIGHEST}"));
    }
    for named in range.versions() {
        let bound = version_of(named).unwrap_or(named);
        if is_floating && bound.starts_with(&format!("{version}.")) {
            candidates.extend([bound.to_owned(), format!("{bound}.1")]);
        }
    }
    let inside = candidates.iter().filter(|version| holds(version)).count();
    // The query may name another variant of the same version, or a tag such as "latest".
    let may_be_alias = |part: &RangePart| match part {
        RangePart::Exactly(own) | RangePart::Beginning(own) => {
            version_of(own).is_none_or(|own| own.split('.').zip(version.split('.')).all(|(one, other)| one == other))
        }
        RangePart::Between { .. } => false,
    };
    match inside {
        0 if !range.parts.iter().any(may_be_alias) => Some(false),
        inside if inside == candidates.len() => Some(true),
        _ => None,
    }
}

/// Returns the version in a tag, without `v` and variant. A commit ID or a date is not a version.
fn version_of(tag: &str) -> Option<&str> {
    let tag = tag.strip_prefix('v').unwrap_or(tag);
    let (numbers, suffix) = tag.split_once(['-', '_', '+']).unwrap_or((tag, ""));
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let is_version = numbers.split('.').all(is_number) && (numbers.contains('.') || numbers.len() < 5);
    let is_prerelease = ["alpha", "beta", "rc"].iter().any(|word| suffix.starts_with(word));
    is_version.then_some(if is_prerelease { tag } else { numbers })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tag_decides_only_if_all_its_versions_agree() {
        for (tag, range, expected) in [
            ("1.25.3-alpine", ">=1.25.3,<1.25.4", Some(true)),
            ("1.25.3-alpine", "<1.25.3", Some(false)),
            ("1.25.3-alpine", "1.25", Some(true)),
            ("1.25.3-alpine", "1.27", Some(false)),
            ("1.25.3-alpine", "1.25.3-perl", None),
            ("v2.0.0-rc1", "<2.0.0", Some(true)),
            ("15", ">=15.0,<15.5", None),
            ("15", ">15.1,<15.2", None),
            ("15", "15.4", None),
            ("15", ">=15,<16", Some(true)),
            ("15", "<15", Some(false)),
            ("15.4", ">=15.0,<15.5", Some(true)),
            ("latest", "<7.2.4", None),
            ("latest", "latest", Some(true)),
            ("latest", "", Some(true)),
            ("20240101", "<7.2.4", None),
            ("3f2a1bc", "<2", None),
        ] {
            assert_eq!(is_in(tag, &VersionRange::parse(range).unwrap()), expected, "{tag} {range}");
        }
    }
}
