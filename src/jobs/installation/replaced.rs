//! Detects etcd members whose hosts were reinstalled, for example after a disk failure, with the same name and address.
//!
//! etcd expects such a member to have its data, and does not treat the new host as a different member.

use std::time::Duration;

use super::Installation;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::install::EtcdState;
use crate::install::etcd::membership::{self, EtcdMember};

/// The timeout for querying a member about the others.
const PATIENCE: Duration = Duration::from_secs(30);

impl Installation {
    /// Rejects hosts that etcd lists as members but that have no etcd installation.
    pub async fn refuse_replaced_members(&self) -> Result<(), JobError> {
        let found = self.found();
        let state = |host: &Host| found.get(&host.name).map(|found| found.etcd);
        let (members, bare): (Vec<&Host>, Vec<&Host>) =
            self.cluster.etcd_hosts().into_iter().partition(|host| state(host) != Some(EtcdState::Absent));
        if bare.is_empty() {
            return Ok(());
        }
        let script = Script::calling(&membership::look(&self.cluster), PATIENCE);
        for member in members {
            let Some(machine) = self.connected.hosts.get(&member.name) else { continue };
            let answer = machine.run(&script).await.ok();
            if let Some(known) = answer.and_then(|answer| membership::parse(&answer.stdout)) {
                return refuse(&replaced(&self.cluster, &bare, &known));
            }
        }
        Ok(())
    }
}

/// Returns those of the hosts that are full members. A joining host is a learner or has no name yet.
fn replaced<'a>(cluster: &Cluster, bare: &[&'a Host], known: &[EtcdMember]) -> Vec<&'a str> {
    let is_member =
        |host: &&&Host| known.iter().any(|one| !one.name.is_empty() && !one.learner && one.is(cluster, &host.name));
    bare.iter().filter(is_member).map(|host| host.name.as_str()).collect()
}

fn refuse(replaced: &[&str]) -> Result<(), JobError> {
    let Some(first) = replaced.first() else { return Ok(()) };
    let names = replaced.join(", ");
    let message = format!("etcd has members on hosts that were reinstalled: {names}; no host was changed");
    Err(JobError::new(Kind::Preflight, message).hint(format!(
        "remove the old member with `kk delete node {first} --gone`, then add the new host with `kk add nodes`"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn a_member_without_data_is_no_newcomer() {
        let cluster = cluster();
        let member = |name: &str, last: u8, learner| EtcdMember {
            name: name.into(),
            peer_urls: vec![format!("https://192.0.2.{last}:2380")],
            learner,
            healthy: false,
        };
        let bare: Vec<&Host> = ["node2", "node3"].iter().filter_map(|name| cluster.host(name)).collect();
        let known = [member("node1", 11, false), member("node2", 12, false)];
        assert_eq!(replaced(&cluster, &bare, &known), ["node2"]);
        // An interrupted run has added them to the member list.
        let joining = [member("node1", 11, false), member("", 12, true), member("node3", 13, true)];
        assert!(replaced(&cluster, &bare, &joining).is_empty());
        let error = refuse(&["node2"]).unwrap_err();
        assert_eq!(error.exit_code(), 5);
    }
}
