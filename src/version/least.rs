//! The minimum component versions for creating a cluster. Older ones would fail late, on hosts that are already changed.

use super::{is_before, number};

/// A component that is below its minimum version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TooOld {
    /// `2.0`
    pub least: &'static str,
    /// What does not work with an older one.
    pub because: &'static str,
}

/// Component, minimum version, and what fails with an older one.
const LEAST: &[(&str, &str, &str)] = &[
    ("containerd", "2.0", "it does not read the configuration that kk writes"),
    // containerd 2 supports only version 1 of the CRI.
    ("crictl", "1.24", "it does not speak with containerd 2"),
    // `helm show crds`, `helm uninstall --wait`.
    ("helm", "3.7", "it lacks commands that kk uses"),
    ("harbor", "2.10", "its configuration has another form"),
    // `!override`
    ("docker-compose", "2.24.4", "it does not read the configuration of Harbor"),
];

/// Pairs of a Kubernetes release and the minimum etcd that kubeadm accepts from that release on (`MinExternalEtcdVersion` in
/// cmd/kubeadm/app/constants).
const ETCD: &[(&str, &str)] = &[
    ("1.31", "3.5.11"),
    ("1.31.14", "3.5.24"),
    ("1.32", "3.5.11"),
    ("1.32.10", "3.5.24"),
    ("1.33", "3.5.11"),
    ("1.33.6", "3.5.24"),
    ("1.34", "3.5.21"),
    ("1.34.2", "3.5.24"),
];

/// Checks a component against its minimum version for a Kubernetes release. An empty release means any.
pub fn too_old(component: &str, version: &str, kubernetes: &str) -> Option<TooOld> {
    let (least, because) = match component {
        "etcd" => {
            let fits = |from: &&(&str, &str)| !kubernetes.is_empty() && !is_before(kubernetes, from.0);
            (ETCD.iter().rfind(fits)?.1, "kubeadm refuses it")
        }
        _ => LEAST.iter().find(|(name, ..)| *name == component).map(|(_, least, because)| (*least, *because))?,
    };
    (number(version).is_some() && is_before(version, least)).then_some(TooOld { least, because })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_manifest_of_kubekey_names_is_found_out() {
        let least = |component, version, kubernetes| too_old(component, version, kubernetes).map(|old| old.least);
        assert_eq!(least("containerd", "v1.7.28", "v1.35.4"), Some("2.0"));
        assert_eq!(least("helm", "v3.6.3", ""), Some("3.7"));
        assert_eq!(least("docker-compose", "v2.24.3", ""), Some("2.24.4"));
        assert_eq!(
            [least("containerd", "v2.0.0", ""), least("helm", "v4.2.4", ""), least("helm", "latest", "")],
            [None; 3]
        );
        assert_eq!([least("runc", "v1.1.1", ""), least("etcd", "v3.5.13", "")], [None; 2]);
    }

    #[test]
    fn kubeadm_wants_another_etcd_with_each_release() {
        let least = |etcd, kubernetes| too_old("etcd", etcd, kubernetes).map(|old| old.least);
        assert_eq!(least("v3.5.13", "v1.33.4"), None);
        assert_eq!(least("v3.5.13", "v1.33.13"), Some("3.5.24"));
        assert_eq!(least("v3.5.26", "v1.36.3"), None);
    }
}
