//! Hosts in the cluster file that are not part of the cluster yet.

use std::collections::BTreeMap;

use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::install::{EtcdState, HostFindings, NodeState};
use crate::run::Command;
use crate::say;

/// The installing commands. They do the same work, but ask different confirmation questions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InstallVerb {
    CreateCluster,
    /// For a cluster whose file has changed.
    Apply,
    /// For an existing cluster whose file lists new hosts.
    AddNodes,
}

impl InstallVerb {
    /// Returns the corresponding command.
    pub fn command(self) -> Command {
        match self {
            Self::CreateCluster => Command::CreateCluster,
            Self::Apply => Command::Apply,
            Self::AddNodes => Command::AddNodes,
        }
    }
}

/// Builds the confirmation prompt shown before any change. Refuses to add nodes if there is no cluster.
pub fn question(
    verb: InstallVerb,
    cluster: &Cluster,
    found: &BTreeMap<String, HostFindings>,
    events: &Events,
) -> Result<String, JobError> {
    let (name, hosts) = (&cluster.name, cluster.spec.hosts.len());
    let state = |host: &Host| found.get(&host.name);
    let joined = |host: &Host| state(host).is_some_and(|found| found.node == NodeState::Joined);
    let stands = cluster.control_planes().into_iter().any(joined);
    let alone = hosts == 1 && cluster.spec.hosts.iter().all(Host::is_local);
    if !stands && alone && verb != InstallVerb::AddNodes {
        return Ok(say!("Install cluster {name} on this machine?", name));
    }
    if !stands {
        return match verb {
            InstallVerb::CreateCluster | InstallVerb::Apply => {
                Ok(say!("Install cluster {name} on {hosts} hosts?", name, hosts))
            }
            InstallVerb::AddNodes => {
                let message =
                    format!("cluster {name} does not exist yet, so no nodes can be added; no host was changed");
                Err(JobError::new(Kind::Preflight, message)
                    .hint("create it with kk create cluster, which installs all hosts of the file"))
            }
        };
    }
    // A new etcd would be empty, and the cluster's objects would be lost with the old one.
    let members = cluster.etcd_hosts();
    if !members.is_empty() && members.iter().all(|host| state(host).is_none_or(|found| found.etcd == EtcdState::Absent))
    {
        let message = format!("no host of role etcd is a member of the etcd of cluster {name}; no host was changed");
        return Err(JobError::new(Kind::Preflight, message)
            .hint("keep the present members in spec.roleGroups.etcd, add the new ones, then delete the old ones"));
    }
    let is_new = |host: &&Host| {
        let node = cluster.has_node(&host.name);
        let member = cluster.etcd_hosts().iter().any(|member| member.name == host.name);
        (node && !joined(host)) || (member && state(host).is_none_or(|found| found.etcd == EtcdState::Absent))
    };
    let new: Vec<String> = cluster.spec.hosts.iter().filter(is_new).map(|host| describe(cluster, host)).collect();
    if new.is_empty() {
        return Ok(say!("Every host is already in cluster {name}. Update all {hosts} hosts?", name, hosts));
    }
    let new = new.join(", ");
    if verb != InstallVerb::AddNodes {
        events.emit(Event::Note { message: format!("Not in the cluster yet: {new}") });
    }
    Ok(say!("Add {new} to cluster {name}?", new, name))
}

fn describe(cluster: &Cluster, host: &Host) -> String {
    format!("{} ({})", host.name, cluster.roles_of(&host.name).join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::event::silent;
    use crate::plan::tests::cluster;

    fn ask(verb: InstallVerb, bare: &[&str]) -> Result<String, String> {
        let cluster = cluster();
        let found = cluster.spec.hosts.iter().map(|host| {
            let is_bare = bare.contains(&host.name.as_str());
            let found = HostFindings {
                arch: "amd64".into(),
                node: if is_bare { NodeState::Absent } else { NodeState::Joined },
                etcd: if is_bare { EtcdState::Absent } else { EtcdState::Member },
                etcd_runs: !is_bare,
                ..HostFindings::default()
            };
            (host.name.clone(), found)
        });
        question(verb, &cluster, &found.collect(), &silent()).map_err(|error| error.to_string())
    }

    #[test]
    fn who_is_new_is_asked_about() {
        assert_eq!(
            ask(InstallVerb::AddNodes, &["node1"]).unwrap(),
            "Add node1 (control-plane, etcd) to cluster sample?"
        );
        assert_eq!(ask(InstallVerb::CreateCluster, &["node4"]).unwrap(), "Add node4 (worker) to cluster sample?");
        let all = ["node1", "node2", "node3", "node4", "node5"];
        assert_eq!(ask(InstallVerb::CreateCluster, &all).unwrap(), "Install cluster sample on 5 hosts?");
        assert_eq!(
            ask(InstallVerb::AddNodes, &all).unwrap_err(),
            "cluster sample does not exist yet, so no nodes can be added; no host was changed"
        );
        assert!(ask(InstallVerb::AddNodes, &[]).unwrap().starts_with("Every host is already in cluster sample."));
    }
}
