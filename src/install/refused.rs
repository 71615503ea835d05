//! Cluster file changes that cannot be applied to a running cluster.

use std::fmt;

use serde_json::Value;

use super::concerns;
use super::fields::{ClusterField, FieldChange, MadeWith};
use super::kubernetes::running_settings::{LiveCluster, OnHost};
use crate::cluster::{Cluster, Host};

/// A change that is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedChange {
    pub path: &'static str,
    /// The host, if the value is per host.
    pub host: Option<String>,
    pub now: String,
    pub wanted: String,
    pub because: &'static str,
    pub instead: &'static str,
}

impl fmt::Display for RefusedChange {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { path, now, wanted, because, .. } = self;
        let host = self.host.as_ref().map(|host| format!("{host}: ")).unwrap_or_default();
        write!(out, "{host}{path} is {now:?} in the running cluster, but {wanted:?} in the cluster file: {because}")
    }
}

/// Returns every immutable field whose value in the cluster file differs from the running cluster.
pub fn refused(cluster: &Cluster, live: &LiveCluster) -> Vec<RefusedChange> {
    let mut refused = Vec::new();
    for ClusterField { path, change } in concerns::chosen(cluster).flat_map(|concern| concern.fields) {
        let FieldChange::Fixed(fixed) = change else { continue };
        let mut hold = |host: &Host, everywhere: bool, now: Option<String>| {
            let wanted = (fixed.wanted)(cluster, host);
            if let Some(now) = now.filter(|now| *now != wanted) {
                let host = (!everywhere).then(|| host.name.clone());
                refused.push(RefusedChange { path, host, now, wanted, because: fixed.because, instead: fixed.instead });
            }
        };
        let as_a_whole = match fixed.made_with {
            MadeWith::Record(pointer) => live.record().pointer(pointer).map(text),
            MadeWith::Cluster(find) => find(live),
            MadeWith::Host(_) | MadeWith::Settings => None,
        };
        let find = |host: &OnHost| match fixed.made_with {
            MadeWith::Host(find) => find(host),
            MadeWith::Settings => host.made_with.get(*path).cloned(),
            MadeWith::Record(_) | MadeWith::Cluster(_) => None,
        };
        if let Some(host) = cluster.spec.hosts.first() {
            hold(host, true, as_a_whole);
        }
        for host in &cluster.spec.hosts {
            hold(host, false, live.hosts.get(&host.name).and_then(find));
        }
    }
    refused
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
