//! Computes the releases that a cluster passes through during an upgrade. Pure.

use std::collections::BTreeMap;

use super::KubernetesRelease;

/// Maximum number of minor versions that a kubelet may lag behind its API server (Kubernetes, "Version Skew Policy").
const SKEW: u32 = 3;

/// The running versions, by host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunningVersions {
    pub api_servers: BTreeMap<String, KubernetesRelease>,
    pub kubelets: BTreeMap<String, KubernetesRelease>,
}

/// Why there is no upgrade path to the requested release.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoUpgradePath {
    #[error("no control plane reports the release of its API server")]
    Unknown,
    #[error("{host} runs {version}, which is newer than {target}: Kubernetes cannot be downgraded")]
    Downgrade { host: String, version: KubernetesRelease, target: KubernetesRelease },
    #[error("the bundle does not contain Kubernetes 1.{minor}, which is needed between {from} and {target}")]
    Missing { minor: u32, from: KubernetesRelease, target: KubernetesRelease },
    #[error("the bundle does not contain Kubernetes {version}")]
    Absent { version: KubernetesRelease },
    #[error("the API servers are more than one minor apart, {lowest} on {host} and {highest} elsewhere")]
    Apart { host: String, lowest: KubernetesRelease, highest: KubernetesRelease },
    #[error("{host} runs kubelet {version}, which is too old for an API server of {hop}")]
    Skew { host: String, version: KubernetesRelease, hop: KubernetesRelease },
}

impl NoUpgradePath {
    /// What to do next.
    pub fn hint(&self) -> String {
        match self {
            Self::Unknown => "kk status shows the state of the hosts; kk create cluster completes an interrupted \
                              installation"
                .into(),
            Self::Downgrade { .. } => {
                "set spec.kubernetes.version to the running release or a newer one; only etcd snapshots hold the \
                 earlier state"
                    .into()
            }
            Self::Missing { from, target, .. } => format!(
                "on the connected side, kk upgrade plan --from {from} --to {target} writes a manifest with all of them"
            ),
            Self::Absent { .. } => "use a bundle with this release, or set spec.kubernetes.version to the release of \
                                    the bundle"
                .into(),
            Self::Apart { .. } => "first upgrade the older ones manually to the next minor version".into(),
            Self::Skew { host, .. } => {
                format!("remove {host} with kk delete node and add it again, or upgrade its kubelet first")
            }
        }
    }
}

/// Returns the releases from the running one to `target`, one minor version at a time. Empty if nothing is older than `target`.
///
/// `carried` are the bundle's releases; the highest patch of each minor version is used. If an earlier run was interrupted or skipped
/// hosts, its minor version is finished first: API servers must match before the next one, and kubeadm cannot skip a minor version on other
/// nodes either.
pub fn hops(
    standing: &RunningVersions,
    target: &KubernetesRelease,
    carried: &[KubernetesRelease],
) -> Result<Vec<KubernetesRelease>, NoUpgradePath> {
    let by_version = |all: &BTreeMap<String, KubernetesRelease>| {
        all.iter().map(|(host, one)| (one.clone(), host.clone())).collect::<Vec<_>>()
    };
    let (servers, kubelets) = (by_version(&standing.api_servers), by_version(&standing.kubelets));
    let (lowest, slowest) = servers.iter().min().cloned().ok_or(NoUpgradePath::Unknown)?;
    let (highest, _) = servers.iter().max().cloned().ok_or(NoUpgradePath::Unknown)?;
    if let Some((version, host)) = servers.iter().chain(&kubelets).max().filter(|(version, _)| version > target) {
        return Err(NoUpgradePath::Downgrade { host: host.clone(), version: version.clone(), target: target.clone() });
    }
    if highest.minor > lowest.minor + 1 {
        return Err(NoUpgradePath::Apart { host: slowest, lowest, highest });
    }
    let mut hops = Vec::new();
    let mut at = lowest.clone();
    let behind = kubelets.iter().any(|(version, _)| version.minor < highest.minor);
    if (highest > lowest || behind) && highest.minor < target.minor {
        // A later patch of the same minor version also finishes it, and may contain the fix.
        let finishing = carried.iter().filter(|one| one.minor == highest.minor && **one >= highest).max();
        at = finishing.cloned().unwrap_or(highest);
        hops.push(at.clone());
    }
    while at < *target {
        let next = if target.minor <= at.minor + 1 {
            target.clone()
        } else {
            let minor = at.minor + 1;
            let best = carried.iter().filter(|release| release.minor == minor).max().cloned();
            best.ok_or_else(|| NoUpgradePath::Missing { minor, from: at.clone(), target: target.clone() })?
        };
        hops.push(next.clone());
        at = next;
    }
    let oldest = kubelets.iter().min();
    if hops.is_empty() && oldest.is_some_and(|(version, _)| version < target) {
        hops.push(target.clone());
    }
    if let Some(absent) = hops.iter().find(|hop| !carried.contains(hop)) {
        return Err(NoUpgradePath::Absent { version: absent.clone() });
    }
    if let (Some(hop), Some((version, host))) = (hops.first(), oldest)
        && version.minor + SKEW < hop.minor
    {
        return Err(NoUpgradePath::Skew { host: host.clone(), version: version.clone(), hop: hop.clone() });
    }
    Ok(hops)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn release(text: &str) -> KubernetesRelease {
        KubernetesRelease::parse(text).unwrap()
    }

    fn standing(api_servers: &[&str], kubelets: &[&str]) -> RunningVersions {
        let named = |versions: &[&str]| {
            versions.iter().enumerate().map(|(at, text)| (format!("node{}", at + 1), release(text))).collect()
        };
        RunningVersions { api_servers: named(api_servers), kubelets: named(kubelets) }
    }

    fn way(api_servers: &[&str], kubelets: &[&str], target: &str, carried: &[&str]) -> Result<String, String> {
        let carried: Vec<KubernetesRelease> = carried.iter().map(|text| release(text)).collect();
        let hops = hops(&standing(api_servers, kubelets), &release(target), &carried).map_err(|no| no.to_string())?;
        Ok(hops.iter().map(KubernetesRelease::as_str).collect::<Vec<_>>().join(" "))
    }

    const ALL: [&str; 5] = ["v1.33.13", "v1.34.2", "v1.34.4", "v1.35.4", "v1.36.3"];

    #[test]
    fn no_minor_is_left_out() {
        let three = ["v1.33.13"; 3];
        assert_eq!(way(&three, &three, "v1.36.3", &ALL).unwrap(), "v1.34.4 v1.35.4 v1.36.3");
        assert_eq!(way(&["v1.35.0"], &["v1.35.0"], "v1.35.4", &ALL).unwrap(), "v1.35.4");
        assert_eq!(way(&["v1.35.4"], &["v1.35.4"], "v1.35.4", &ALL).unwrap(), "");
        assert_eq!(
            way(&three, &three, "v1.35.4", &["v1.35.4"]).unwrap_err(),
            "the bundle does not contain Kubernetes 1.34, which is needed between v1.33.13 and v1.35.4"
        );
        assert_eq!(
            way(&["v1.35.0"], &[], "v1.36.1", &ALL).unwrap_err(),
            "the bundle does not contain Kubernetes v1.36.1"
        );
    }

    #[test]
    fn what_was_begun_is_finished_first() {
        let kubelets = ["v1.34.4", "v1.33.13", "v1.33.13"];
        assert_eq!(way(&["v1.34.4", "v1.33.13", "v1.33.13"], &kubelets, "v1.35.4", &ALL).unwrap(), "v1.34.4 v1.35.4");
        // All API servers are upgraded, but one worker is not.
        assert_eq!(way(&["v1.34.4"; 3], &["v1.34.4", "v1.33.13"], "v1.34.4", &ALL).unwrap(), "v1.34.4");
        assert_eq!(way(&["v1.35.4"; 3], &["v1.35.4", "v1.34.4"], "v1.36.3", &ALL).unwrap(), "v1.35.4 v1.36.3");
        assert_eq!(way(&["v1.35.4"; 3], &["v1.35.4", "v1.35.0"], "v1.36.3", &ALL).unwrap(), "v1.36.3");
    }

    #[test]
    fn a_later_patch_mends_what_an_earlier_one_broke() {
        let kubelets = ["v1.35.4"; 3];
        assert_eq!(way(&["v1.36.2", "v1.35.4", "v1.35.4"], &kubelets, "v1.36.3", &["v1.36.3"]).unwrap(), "v1.36.3");
        let servers = ["v1.34.2", "v1.33.13", "v1.33.13"];
        let carried = ["v1.34.4", "v1.35.4"];
        assert_eq!(way(&servers, &["v1.33.13"; 3], "v1.35.4", &carried).unwrap(), "v1.34.4 v1.35.4");
        assert_eq!(
            way(&servers, &["v1.33.13"; 3], "v1.35.4", &["v1.35.4"]).unwrap_err(),
            "the bundle does not contain Kubernetes v1.34.2"
        );
    }

    #[test]
    fn there_is_no_way_back() {
        assert_eq!(
            way(&["v1.36.3", "v1.35.4"], &[], "v1.35.4", &ALL).unwrap_err(),
            "node1 runs v1.36.3, which is newer than v1.35.4: Kubernetes cannot be downgraded"
        );
        assert!(way(&["v1.35.4"], &["v1.36.3"], "v1.35.4", &ALL).unwrap_err().starts_with("node1 runs v1.36.3"));
    }

    #[test]
    fn what_is_too_far_apart_is_refused() {
        assert_eq!(way(&[], &[], "v1.35.4", &ALL).unwrap_err(), NoUpgradePath::Unknown.to_string());
        assert!(way(&["v1.33.13", "v1.35.4"], &[], "v1.36.3", &ALL).unwrap_err().contains("more than one minor apart"));
        let error = way(&["v1.35.4"], &["v1.35.4", "v1.31.0"], "v1.36.3", &ALL).unwrap_err();
        assert_eq!(error, "node2 runs kubelet v1.31.0, which is too old for an API server of v1.35.4");
    }
}
