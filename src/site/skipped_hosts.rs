//! Hosts that a command does without: workers where the user allows it (`--skip-failed-hosts`), and any host that is down where a command
//! needs one control plane alone.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::{Cluster, Role};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::run::SkipPolicy;

/// Who may be left out, and who has been.
#[derive(Debug, Default)]
pub struct FailedHosts {
    may: BTreeSet<String>,
    /// Host → why.
    hosts: BTreeMap<String, String>,
}

impl FailedHosts {
    /// Hosts that are workers and nothing else, if leaving out is allowed; the cluster stands without them.
    pub fn of(cluster: &Cluster, allowed: bool) -> Self {
        let needed = |name: &str| {
            [Role::ControlPlane, Role::Etcd, Role::Registry].iter().any(|role| cluster.has_role(name, *role))
        };
        let workers = cluster.workers().into_iter().map(|host| host.name.clone());
        Self { may: workers.filter(|name| allowed && !needed(name)).collect(), hosts: BTreeMap::new() }
    }

    /// Any host may be skipped: for what one control plane does for all, such as bringing an application back at night.
    pub fn any_host(cluster: &Cluster) -> Self {
        Self { may: cluster.spec.hosts.iter().map(|host| host.name.clone()).collect(), hosts: BTreeMap::new() }
    }

    /// From now on no further host is skipped: those that answer have to do their part.
    pub fn skip_no_more(&mut self) {
        self.may.clear();
    }

    /// Whether the command can do without this host.
    pub fn may_skip(&self, host: &str) -> bool {
        self.may.contains(host)
    }

    /// Goes on without a host, and says so.
    pub fn skip(&mut self, host: &str, why: &str, events: &Events) {
        events.emit(Event::Warning { message: format!("{host} is left out: {why}") });
        self.hosts.insert(host.to_owned(), why.to_owned());
    }

    /// Adds those that a run has skipped, which has said so.
    pub fn add_failed(&mut self, hosts: &BTreeMap<String, String>) {
        self.hosts.extend(hosts.clone());
    }

    /// Who has been left out.
    pub fn names(&self) -> BTreeSet<String> {
        self.hosts.keys().cloned().collect()
    }

    /// What a run of a plan is told of them. At most so many more may fail; `None`: all that may.
    pub fn skip_policy(&self, most: Option<usize>) -> SkipPolicy {
        SkipPolicy { may_fail: self.may.clone(), most, absent: self.names() }
    }

    /// Host → why.
    pub fn reasons(&self) -> BTreeMap<String, String> {
        self.hosts.clone()
    }
}

/// What a command ends with that has left hosts out: an error that lists them.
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
