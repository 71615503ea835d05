//! Host ownership: a cluster file may name hosts of another cluster, and a directory may belong to another site. Pure.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::host::Facts;

/// The values that identify a site.
#[derive(Clone, Debug, Default)]
pub struct SiteIdentity {
    /// The name of its cluster.
    pub cluster: String,
    /// `None` if the site directory has no keys.
    pub site: Option<String>,
    /// Digests of the site's Kubernetes and etcd CAs.
    pub authorities: BTreeSet<String>,
}

/// A host that belongs to another cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stranger {
    pub host: String,
    /// The name of that cluster, if known.
    pub cluster: Option<String>,
    /// The API server that the host's kubelet uses.
    pub server: Option<String>,
}

impl SiteIdentity {
    /// Returns the hosts that belong to another cluster. Bare hosts belong to none.
    pub fn strangers(&self, facts: &BTreeMap<String, Facts>) -> Vec<Stranger> {
        let others = facts.iter().filter(|(_, facts)| !self.owns(facts));
        others.map(|(host, facts)| Stranger::new(host, facts)).collect()
    }

    /// kk's ownership record takes precedence. Hosts installed before kk wrote one, and hosts of clusters that kk did not install, are
    /// identified by the CAs that they trust.
    fn owns(&self, facts: &Facts) -> bool {
        let belongs = &facts.belongs;
        let trusts_ours = belongs.authorities.iter().any(|authority| self.authorities.contains(authority));
        let nobodys = belongs.site.is_none() && belongs.authorities.is_empty();
        (belongs.site.is_some() && belongs.site == self.site) || trusts_ours || nobodys
    }
}

/// For a cluster whose site directory is lost: returns the hosts that cannot belong to the cluster in the file. They report another name,
/// or share neither the site nor a CA with the others.
pub fn of_another_cluster(name: &str, facts: &BTreeMap<String, Facts>) -> Vec<Stranger> {
    let (mut others, mut left): (Vec<_>, Vec<_>) = facts
        .iter()
        .filter(|(_, facts)| !marks(facts).is_empty())
        .partition(|(_, facts)| facts.belongs.cluster.as_deref().is_some_and(|cluster| cluster != name));
    let mut common = left.first().map(|(_, facts)| marks(facts)).unwrap_or_default();
    loop {
        let (near, far): (Vec<_>, Vec<_>) = left.into_iter().partition(|(_, facts)| !common.is_disjoint(&marks(facts)));
        left = far;
        if near.is_empty() {
            break;
        }
        common.extend(near.iter().flat_map(|(_, facts)| marks(facts)));
    }
    others.extend(left);
    others.into_iter().map(|(host, facts)| Stranger::new(host, facts)).collect()
}

/// Returns the identifiers that hosts of the same cluster share.
fn marks(facts: &Facts) -> BTreeSet<&str> {
    facts.belongs.authorities.iter().chain(&facts.belongs.site).map(String::as_str).collect()
}

impl Stranger {
    fn new(host: &str, facts: &Facts) -> Self {
        Self { host: host.to_owned(), cluster: facts.belongs.cluster.clone(), server: facts.cluster.clone() }
    }
}

impl fmt::Display for Stranger {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.cluster, &self.server) {
            (Some(cluster), _) => write!(out, "{} belongs to cluster {cluster}", self.host),
            (None, Some(server)) => write!(out, "{} is a node of the cluster at {server}", self.host),
            (None, None) => write!(out, "{} trusts the CAs of another cluster", self.host),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::facts::ClusterOfHost;

    fn host(cluster: &str, site: &str, authorities: &[&str]) -> Facts {
        let some = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let authorities = authorities.iter().map(|one| (*one).to_owned()).collect();
        Facts { belongs: ClusterOfHost { cluster: some(cluster), site: some(site), authorities }, ..Facts::default() }
    }

    fn all(hosts: &[Facts]) -> BTreeMap<String, Facts> {
        (1..).map(|number| format!("node{number}")).zip(hosts.iter().cloned()).collect()
    }

    fn told(strangers: &[Stranger]) -> Vec<String> {
        strangers.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn hosts_of_others_are_named() {
        let owner = SiteIdentity {
            cluster: "sample".into(),
            site: Some("ours".into()),
            authorities: BTreeSet::from(["kube".into(), "etcd".into()]),
        };
        let older = Facts { cluster: Some("https://lb:6443".into()), ..host("", "", &["elses"]) };
        let found = all(&[
            host("sample", "ours", &["kube", "etcd"]),
            // Bare, or with an operating system that an older kk has prepared.
            host("", "", &[]),
            // Installed before kk recorded ownership.
            host("", "", &["kube"]),
            // The site's keys were restored from a backup taken before their rotation.
            host("sample", "ours", &["newer"]),
            host("prod", "theirs", &["elses"]),
            // Many clusters have the same name.
            host("sample", "theirs", &[]),
            older,
            host("", "", &["elses"]),
        ]);
        assert_eq!(
            told(&owner.strangers(&found)),
            [
                "node5 belongs to cluster prod",
                "node6 belongs to cluster sample",
                "node7 is a node of the cluster at https://lb:6443",
                "node8 trusts the CAs of another cluster",
            ]
        );
        // A directory without keys owns nothing.
        assert_eq!(SiteIdentity::default().strangers(&found).len(), 7);
    }

    #[test]
    fn without_the_site_all_hosts_must_be_of_one_cluster_of_that_name() {
        let mut found = vec![
            host("sample", "lost", &["kube", "etcd"]),
            host("", "", &["etcd"]),
            host("sample", "lost", &[]),
            host("", "", &[]),
        ];
        assert_eq!(of_another_cluster("sample", &all(&found)), []);
        assert_eq!(of_another_cluster("other", &all(&found)).len(), 2);
        found.extend([host("prod", "lost", &[]), host("sample", "theirs", &["elses"]), host("", "", &["elses"])]);
        assert_eq!(
            told(&of_another_cluster("sample", &all(&found))),
            [
                "node5 belongs to cluster prod",
                "node6 belongs to cluster sample",
                "node7 trusts the CAs of another cluster",
            ]
        );
    }
}
