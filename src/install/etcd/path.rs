//! The intermediate etcd releases needed to upgrade to the bundle's release. No I/O.

use semver::Version;

/// For each etcd 3 minor version, the lowest patch that can safely upgrade to the next minor, according to etcd's upgrade guides for 3.6
/// and 3.7. Before 3.5.26, removed or promoted members may reappear in their old state in 3.6. Before 3.5.32, etcdutl does not detect all
/// data that 3.6 rejects.
const LEAVE_FROM: &[(u64, u64)] = &[(5, 32), (6, 11)];

/// The lowest patch accepted if the preferred one is unavailable. Sites have bundles of earlier releases that contain it.
const MAY_LEAVE_FROM: &[(u64, u64)] = &[(5, 26)];

/// The first minor version that rejects v2 API data.
const WITHOUT_V2: u64 = 6;

/// Why there is no upgrade path.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoPath {
    #[error("etcd {running} runs, but the bundle has {target}: etcd cannot be downgraded to an earlier minor")]
    Downgrade { running: Version, target: Version },
    #[error("etcd {running} runs, and {target} is safe only from 3.{minor}.{patch} on, which the bundle does not have")]
    TooOld { running: Version, target: Version, minor: u64, patch: u64 },
    #[error(
        "members of etcd {lowest} run beside members of {highest}: {highest} is safe only when no member runs the \
         older release"
    )]
    Apart { lowest: Version, highest: Version },
    #[error("the etcd release on {host} is not known")]
    Unknown { host: String },
    #[error("etcd {running} runs, and the bundle has {target}, but no 3.{minor} for the step between them")]
    Skipped { running: Version, target: Version, minor: u64 },
}

impl NoPath {
    /// What to do next.
    pub fn hint(&self) -> String {
        let carry = |version: String| {
            format!(
                "name {version} or a later one of that minor as spec.components.etcd.via of the manifest and export again; \
                 kk upgrade plan writes such a manifest"
            )
        };
        match self {
            Self::Downgrade { running, .. } => format!("use a bundle with etcd v{running} or later"),
            Self::TooOld { minor, patch, .. } => carry(format!("v3.{minor}.{patch}")),
            Self::Apart { lowest, .. } => {
                format!("remove the members of {lowest} with kk delete node, one by one, and add them again")
            }
            Self::Unknown { host } => format!("check etcd on {host} with kk etcd status"),
            Self::Skipped { minor, .. } => carry(format!("v3.{minor}.{}", leave_from(*minor))),
        }
    }
}

/// Returns, in order, the bundled releases that all members must run before `target`.
///
/// `running` lists the members' current versions, without unknown ones. The `v` prefix is optional. Anything that is not an etcd 3 version
/// is ignored.
pub fn through(running: &[&str], target: &str, carried: &[&str]) -> Result<Vec<String>, NoPath> {
    let mut members: Vec<Version> = running.iter().filter_map(|text| read(text)).collect();
    members.sort();
    let (Some(lowest), Some(highest), Some(target)) = (members.first(), members.last(), read(target)) else {
        return Ok(Vec::new());
    };
    let (running, target_minor, newest) = (lowest.clone(), target.minor, highest.clone());
    if highest.minor > target_minor {
        return Err(NoPath::Downgrade { running: highest.clone(), target });
    }
    let best = |minor: u64, patch: u64| {
        let of_minor = carried.iter().filter_map(|text| Some((read(text)?, *text)));
        of_minor.filter(|(version, _)| version.minor == minor && version.patch >= patch).max()
    };
    let mut way = Vec::new();
    let mut at = lowest.clone();
    while at.minor < target_minor {
        let (minor, patch, least) = (at.minor, leave_from(at.minor), may_leave_from(at.minor));
        if at.patch < patch {
            match best(minor, patch).or_else(|| best(minor, least.max(at.patch + 1))) {
                Some((version, text)) => {
                    way.push(text.to_owned());
                    at = version;
                }
                None if at.patch >= least => {}
                None => {
                    return Err(NoPath::TooOld { running: running.clone(), target: target.clone(), minor, patch });
                }
            }
        }
        let minor = at.minor + 1;
        if minor == target_minor {
            break;
        }
        let (version, text) = best(minor, 0).ok_or_else(|| NoPath::Skipped {
            running: running.clone(),
            target: target.clone(),
            minor,
        })?;
        way.push(text.to_owned());
        at = version;
    }
    match way.is_empty() || newest.minor == running.minor {
        true => Ok(way),
        // An intermediate release would downgrade the newer members.
        false => Err(NoPath::Apart { lowest: running, highest: newest }),
    }
}

/// Given the etcd releases of all Kubernetes versions in an upgrade, lowest first, returns those that the bundle needs besides the last.
pub fn to_carry(all: &[&str]) -> Vec<String> {
    let Some((target, before)) = all.split_last() else { return Vec::new() };
    // Assume the worst case: the oldest minor version at patch 0.
    let Some(oldest) = before.iter().filter_map(|text| read(text)).min() else { return Vec::new() };
    let oldest = format!("{}.{}.0", oldest.major, oldest.minor);
    through(&[&oldest], target, before).unwrap_or_default()
}

/// Whether two releases differ in minor version, which only an upgrade may change.
pub fn is_other_minor(one: &str, other: &str) -> bool {
    matches!((read(one), read(other)), (Some(one), Some(other)) if one.minor != other.minor)
}

/// Whether the running release accepts data that the target release would reject.
pub fn leaves_v2(running: &str, target: &str) -> bool {
    matches!((read(running), read(target)), (Some(one), Some(other)) if one.minor < WITHOUT_V2 && other.minor >= WITHOUT_V2)
}

fn leave_from(minor: u64) -> u64 {
    patch_of(LEAVE_FROM, minor)
}

fn may_leave_from(minor: u64) -> u64 {
    patch_of(MAY_LEAVE_FROM, minor)
}

fn patch_of(patches: &[(u64, u64)], minor: u64) -> u64 {
    patches.iter().find(|(known, _)| *known == minor).map_or(0, |(_, patch)| *patch)
}

fn read(text: &str) -> Option<Version> {
    Version::parse(text.strip_prefix('v').unwrap_or(text)).ok().filter(|version| version.major == 3)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn way(running: &[&str], target: &str, carried: &[&str]) -> Result<String, String> {
        through(running, target, carried).map(|way| way.join(" ")).map_err(|no| no.to_string())
    }

    #[test]
    fn a_member_leaves_its_minor_from_a_patch_that_may() {
        let carried = ["v3.5.24", "v3.5.32", "v3.5.33", "v3.6.8", "v3.6.15", "v3.7.1"];
        assert_eq!(way(&["3.5.26"; 3], "v3.6.15", &carried).unwrap(), "v3.5.33");
        assert_eq!(way(&["3.5.32"; 3], "v3.6.15", &carried).unwrap(), "");
        assert_eq!(
            way(&["3.5.26"; 3], "v3.5.28", &["v3.5.28"]).unwrap(),
            "",
            "who stays on a minor needs no other patch"
        );
        assert_eq!(way(&["3.6.4"; 3], "v3.6.15", &carried).unwrap(), "");
        assert_eq!(way(&["3.6.8"; 3], "v3.7.1", &carried).unwrap(), "v3.6.15");
        assert_eq!(way(&["3.5.26"; 3], "v3.7.1", &carried).unwrap(), "v3.5.33 v3.6.15");
        assert_eq!(way(&["3.4.13"], "v3.6.15", &carried).unwrap(), "v3.5.33", "no minor is left out");
        assert_eq!(
            way(&["3.5.24"; 3], "v3.6.15", &["v3.5.24", "v3.6.15"]).unwrap_err(),
            "etcd 3.5.24 runs, and 3.6.15 is safe only from 3.5.32 on, which the bundle does not have"
        );
        // Bundles of earlier releases.
        assert_eq!(way(&["3.5.21"; 3], "v3.6.15", &["v3.5.26", "v3.6.15"]).unwrap(), "v3.5.26");
        assert_eq!(way(&["3.5.26"; 3], "v3.6.15", &["v3.6.15"]).unwrap(), "");
        assert_eq!(way(&["3.6.8"; 3], "v3.7.1", &["v3.7.1"]).unwrap(), "");
        assert_eq!(
            way(&["3.4.13"], "v3.6.15", &["v3.6.15"]).unwrap_err(),
            "etcd 3.4.13 runs, and the bundle has 3.6.15, but no 3.5 for the step between them"
        );
    }

    #[test]
    fn what_was_begun_is_gone_on_with() {
        let carried = ["v3.5.33", "v3.6.15"];
        assert_eq!(way(&["3.5.33", "3.5.24", "3.5.24"], "v3.6.15", &carried).unwrap(), "v3.5.33");
        assert_eq!(way(&["3.6.15", "3.5.33", "3.5.33"], "v3.6.15", &carried).unwrap(), "");
        assert_eq!(
            way(&["3.6.15", "3.5.24", "3.5.24"], "v3.6.15", &carried).unwrap_err(),
            "members of etcd 3.5.24 run beside members of 3.6.15: 3.6.15 is safe only when no member runs the older \
             release"
        );
    }

    #[test]
    fn an_earlier_minor_is_refused() {
        assert_eq!(
            way(&["3.6.15", "3.5.26"], "v3.5.26", &["v3.5.26"]).unwrap_err(),
            "etcd 3.6.15 runs, but the bundle has 3.5.26: etcd cannot be downgraded to an earlier minor"
        );
        assert_eq!(way(&["3.6.15"], "v3.6.8", &["v3.6.8"]).unwrap(), "");
    }

    #[test]
    fn what_is_no_version_is_left_to_others() {
        assert_eq!(way(&[], "v3.6.15", &[]).unwrap(), "");
        assert_eq!(way(&["", "unknown"], "v3.6.15", &[]).unwrap(), "");
        assert_eq!(way(&["3.5.24"], "main", &[]).unwrap(), "");
        assert!(leaves_v2("3.5.33", "v3.6.0") && leaves_v2("3.5.33", "v3.7.1"));
        assert!(!leaves_v2("3.5.26", "v3.5.33") && !leaves_v2("3.6.0", "v3.7.1") && !leaves_v2("", "v3.6.0"));
        assert!(
            is_other_minor("v3.5.26", "3.6.0") && !is_other_minor("v3.6.1", "3.6.15") && !is_other_minor("", "3.6.0")
        );
    }

    #[test]
    fn a_bundle_carries_what_the_way_needs() {
        let carry = |all: &[&str]| to_carry(all).join(" ");
        assert_eq!(carry(&["v3.5.33", "v3.6.15", "v3.6.15"]), "v3.5.33");
        assert_eq!(carry(&["v3.5.33", "v3.6.15", "v3.7.1"]), "v3.5.33 v3.6.15");
        assert_eq!(carry(&["v3.6.15", "v3.6.15"]), "");
        assert_eq!(carry(&["v3.4.13", "v3.5.33", "v3.6.15"]), "v3.5.33");
        assert_eq!(carry(&["v3.5.33", "v3.6.15", "v3.5.21"]), "", "what is not below the last is not on the way to it");
        assert_eq!(carry(&[]), "");
    }
}
