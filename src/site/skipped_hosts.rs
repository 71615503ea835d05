//! Hosts that a command skips: workers if the user allows it (`--skip-failed-hosts`), and any host that is down if the command needs only
//! one control plane.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::{Cluster, Role};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::run::SkipPolicy;

/// The hosts that may be skipped, and those that have been.
#[derive(Debug, Default)]
pub struct FailedHosts {
    may: BTreeSet<String>,
    /// Host → reason.
    hosts: BTreeMap<String, String>,
}

impl FailedHosts {
    /// If `allowed`, hosts that are only workers may be skipped, because the cluster runs without them.
    pub fn of(cluster: &Cluster, allowed: bool) -> Self {
        let needed = |name: &str| {
            [Role::ControlPlane, Role::Etcd, Role::Registry].iter().any(|role| cluster.has_role(name, *role))
        };
        let workers = cluster.workers().into_iter().map(|host| host.name.clone());
        Self { may: workers.filter(|name| allowed && !needed(name)).collect(), hosts: BTreeMap::new() }
    }

    /// Any host may be skipped. For work that needs only one control plane, such as restoring an application at night.
    pub fn any_host(cluster: &Cluster) -> Self {
        Self { may: cluster.spec.hosts.iter().map(|host| host.name.clone()).collect(), hosts: BTreeMap::new() }
    }

    /// Forbids skipping further hosts: those that respond must do their part.
    pub fn skip_no_more(&mut self) {
        self.may.clear();
    }

    pub fn may_skip(&self, host: &str) -> bool {
        self.may.contains(host)
    }

    /// Skips a host, with a warning.
    pub fn skip(&mut self, host: &str, why: &str, events: &Events) {
        events.emit(Event::Warning { message: format!("{host} is left out: {why}") });
        self.hosts.insert(host.to_owned(), why.to_owned());
    }

    /// Adds the hosts that a run has skipped and already reported.
    pub fn add_failed(&mut self, hosts: &BTreeMap<String, String>) {
        self.hosts.extend(hosts.clone());
    }

    /// Returns the names of the skipped hosts.
    pub fn names(&self) -> BTreeSet<String> {
        self.hosts.keys().cloned().collect()
    }

    /// Returns the policy for running a plan. At most `most` more hosts may fail; `None` allows all that may be skipped.
    pub fn skip_policy(&self, most: Option<usize>) -> SkipPolicy {
        SkipPolicy { may_fail: self.may.clone(), most, absent: self.names() }
    }

    /// Host → reason.
    pub fn reasons(&self) -> BTreeMap<String, String> {
        self.hosts.clone()
    }
}

/// Returns an error that lists the skipped hosts, if there are any.
pub fn verdict(left_out: &BTreeMap<String, String>) -> Result<(), JobError> {
    if left_out.is_empty() {
        return Ok(());
    }
    let hosts = if left_out.len() == 1 { "host was" } else { "hosts were" };
    Err(JobError::new(Kind::Host, format!("{} {hosts} left out; all others are done", left_out.len()))
        .details(left_out.iter().map(|(host, why)| {
            let named = why.starts_with(&format!("{host}: "));
            if named { why.clone() } else { format!("{host}: {why}") }
        }))
        .hint("remove the cause, then run the same command again: it continues with these hosts"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::event::silent;
    use crate::plan::tests::cluster;

    #[test]
    fn only_workers_may_be_left_out_and_only_where_that_is_allowed() {
        let cluster = cluster();
        let may = |allowed| FailedHosts::of(&cluster, allowed).may;
        assert_eq!(may(true), BTreeSet::from(["node4".to_owned()]));
        assert_eq!(may(false), BTreeSet::new());
    }

    #[test]
    fn who_is_down_is_left_out_and_who_answers_is_not() {
        let mut left_out = FailedHosts::any_host(&cluster());
        assert!(left_out.may_skip("node1"));
        left_out.skip("node2", "cannot connect", &silent());
        left_out.skip_no_more();
        assert!(!left_out.may_skip("node1") && left_out.skip_policy(None).may_fail.is_empty());
        assert_eq!(left_out.names(), BTreeSet::from(["node2".to_owned()]));
    }

    #[test]
    fn who_was_left_out_is_listed() {
        let mut left_out = FailedHosts::of(&cluster(), true);
        assert!(verdict(&BTreeMap::new()).is_ok());
        left_out.skip("node4", "cannot connect", &silent());
        left_out.add_failed(&BTreeMap::from([("node6".into(), "node6: \"Pull images\" failed".into())]));
        assert!(left_out.skip_policy(None).absent.contains("node4"));
        let error = verdict(&left_out.reasons()).unwrap_err();
        assert_eq!(error.to_string(), "2 hosts were left out; all others are done");
        assert_eq!(error.details, ["node4: cannot connect", "node6: \"Pull images\" failed"]);
    }
}
