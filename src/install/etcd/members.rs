//! Which hosts are etcd members, and how membership is recorded on them.

use crate::cluster::Host;
use crate::host::part::{Absent, Part};
use crate::install::{EtcdState, Inputs};

/// A member's configuration file.
pub const CONFIG: &str = "/etc/etcd/etcd.yaml";

/// Written once a host is a member and all members were healthy. A host without this file joins the hosts that have it; if none has it, all
/// bootstrap together.
const MEMBER: &str = "/var/lib/kk/etcd/member";

/// The existing etcd members among the hosts with role etcd, without those that have yet to join.
pub struct Members<'a> {
    pub known: Vec<&'a Host>,
    pub joining: Vec<&'a Host>,
    /// Whether all known members are running.
    pub all_run: bool,
}

impl Members<'_> {
    /// Whether the host is a member already.
    pub fn is_known(&self, host: &Host) -> bool {
        self.known.iter().any(|known| known.name == host.name)
    }
}

/// Returns the existing members; `None` if etcd has not been created yet.
///
/// A host that was started but not recorded as a member is still joining. But if no host is recorded and a node exists, etcd was complete
/// before kk recorded it.
pub fn of<'a>(inputs: &Inputs<'a>) -> Option<Members<'a>> {
    let cluster = inputs.cluster;
    let stands = cluster.control_planes().iter().any(|host| inputs.is_node(host));
    let state = |host: &Host| inputs.hosts.get(&host.name).map(|found| found.etcd);
    let remembered = cluster.etcd_hosts().into_iter().any(|host| state(host) == Some(EtcdState::Member));
    let is_member = |host: &&Host| match state(host) {
        Some(EtcdState::Member) => true,
        Some(EtcdState::Started) => stands && !remembered,
        Some(EtcdState::Absent) | None => false,
    };
    let (known, mut joining): (Vec<&Host>, Vec<&Host>) = cluster.etcd_hosts().into_iter().partition(is_member);
    // etcd allows one learner at a time, so a host that has begun to join finishes first, regardless of its position in the cluster file. A
    // host that timed out or lost power was not seen to start, but may be running by now.
    let begun =
        |host: &&Host| inputs.hosts.get(&host.name).is_some_and(|it| it.etcd == EtcdState::Started || it.etcd_runs);
    joining.sort_by_key(|host| !begun(host));
    let all_run = known.iter().all(|host| inputs.hosts.get(&host.name).is_some_and(|found| found.etcd_runs));
    (!known.is_empty()).then_some(Members { known, joining, all_run })
}

/// Records on the host that it is a member. From then on its configuration refers to an existing cluster, so that a member that lost its
/// data does not bootstrap a new one.
pub fn recorded() -> Part {
    Part::command(
        "Record that the host is an etcd member",
        format!("[ -s {MEMBER} ] && ! grep -q '^initial-cluster-state: new' {CONFIG}"),
        format!(
            "sed -i 's/^initial-cluster-state: new.*/initial-cluster-state: existing/' {CONFIG}\n\
             mkdir -p /var/lib/kk/etcd\ndate -u +%FT%TZ > {MEMBER}"
        ),
    )
}

/// Deletes the membership record when etcd is removed from the host.
pub fn forgotten() -> Part {
    Part::Absent(Absent { path: "/var/lib/kk/etcd".into() })
}
