//! The status of etcd members: the script that queries a host, and the parser for its output.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::backup::pattern;
use super::etcdctl;
use crate::cluster::Cluster;
use crate::host::quote;
use crate::install::shell;
use crate::quantity;

/// The status of etcd, with members in cluster file order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EtcdStatus {
    pub cluster: String,
    /// All members are healthy and there are no alarms.
    pub healthy: bool,
    pub members: Vec<MemberStatus>,
}

/// The status of one member, as far as it is known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MemberStatus {
    pub host: String,
    /// The member name in etcd.
    pub name: String,
    pub healthy: bool,
    /// Why it is not healthy, in a sentence without a full stop.
    pub trouble: Option<String>,
    /// Hex digits.
    pub id: Option<String>,
    pub version: Option<String>,
    pub leader: bool,
    pub learner: bool,
    /// The size of the database file in bytes; `db_size_in_use` is the part in use.
    pub db_size: Option<u64>,
    pub db_size_in_use: Option<u64>,
    pub revision: Option<u64>,
    pub raft_index: Option<u64>,
    pub raft_term: Option<u64>,
    /// `NOSPACE`, `CORRUPT`.
    pub alarms: Vec<String>,
    /// The newest snapshot in the host's own directory.
    pub last_backup: Option<SnapshotOnHost>,
}

/// A snapshot on a host.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SnapshotOnHost {
    pub file: String,
    /// When it was written: `2026-11-24 03:07:43 UTC`.
    pub time: String,
    /// Bytes.
    pub size: u64,
}

/// One host's report on its own member and on the cluster-wide state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Situation {
    pub member: MemberStatus,
    /// Member id → alarms.
    alarms: BTreeMap<u64, Vec<String>>,
    /// Member id → name.
    names: BTreeMap<u64, String>,
    id: Option<u64>,
    leader: Option<u64>,
    cluster_id: Option<u64>,
}

/// Returns a read-only script that queries the host's own member. Each output line is a key, a space and a value.
pub fn status_script(cluster: &Cluster) -> String {
    let etcdctl = format!("{} --dial-timeout 3s --command-timeout 6s", etcdctl(cluster));
    let folder = quote(cluster.spec.etcd.backup_dir.trim_end_matches('/'));
    let etcdctl = shell::function("etcdctl", &etcdctl);
    format!("set -- {folder}/{}\n{etcdctl}{}", pattern(cluster), include_str!("status.sh"))
}

// etcdctl's output: its own Go structs and those of etcd's API (etcdctl/ctlv3/command/ep_command.go, api/etcdserverpb/rpc.proto). Any field
// may be missing.

#[derive(Deserialize)]
struct Endpoint {
    #[serde(rename = "Status")]
    status: EndpointStatus,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct EndpointStatus {
    header: EtcdHeader,
    version: String,
    db_size: Option<u64>,
    db_size_in_use: Option<u64>,
    leader: u64,
    raft_index: Option<u64>,
    raft_term: Option<u64>,
    errors: Vec<String>,
    is_learner: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct EtcdHeader {
    cluster_id: u64,
    member_id: u64,
    revision: Option<u64>,
}

#[derive(Deserialize)]
struct EndpointHealth {
    health: bool,
    #[serde(default)]
    error: String,
}

#[derive(Deserialize)]
struct MemberList {
    #[serde(default)]
    members: Vec<NamedMember>,
}

#[derive(Deserialize)]
struct NamedMember {
    #[serde(rename = "ID")]
    id: u64,
    #[serde(default)]
    name: String,
}

#[derive(Deserialize)]
struct AlarmList {
    #[serde(default)]
    alarms: Vec<Alarm>,
}

#[derive(Deserialize)]
struct Alarm {
    #[serde(default, rename = "memberID")]
    member: u64,
    #[serde(default)]
    alarm: u64,
}

/// Parses the output of [`status_script`] on this host.
pub fn read_member(host: &str, stdout: &str) -> Situation {
    let value = |key: &str| {
        stdout.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(' ')).unwrap_or_default().trim()
    };
    let mut member = MemberStatus {
        host: host.to_owned(),
        name: host.to_owned(),
        last_backup: read_backup(value("backup")),
        ..MemberStatus::default()
    };
    let mut situation = Situation::default();
    let status = serde_json::from_str::<Vec<Endpoint>>(value("status")).ok().and_then(|list| list.into_iter().next());
    let health =
        serde_json::from_str::<Vec<EndpointHealth>>(value("health")).ok().and_then(|list| list.into_iter().next());
    let errors = match &status {
        Some(Endpoint { status }) => {
            let id = status.header.member_id;
            situation.id = Some(id);
            situation.leader = Some(status.leader);
            situation.cluster_id = Some(status.header.cluster_id);
            member.id = Some(format!("{id:x}"));
            member.version = Some(status.version.clone());
            member.leader = status.leader == id && id != 0;
            member.learner = status.is_learner;
            member.db_size = status.db_size;
            member.db_size_in_use = status.db_size_in_use;
            member.revision = status.header.revision;
            member.raft_index = status.raft_index;
            member.raft_term = status.raft_term;
            status.errors.join("; ")
        }
        None => String::new(),
    };
    member.trouble = match (value("installed"), value("unit"), &status, health) {
        ("", ..) => Some("etcd is not installed here".to_owned()),
        (_, unit, None, _) if unit != "active" && value("enabled") != "enabled" => {
            Some(format!("etcd.service is {} and not enabled", or(unit, "not there")))
        }
        (_, unit, None, _) if unit != "active" => Some(format!("etcd.service is {}", or(unit, "not there"))),
        (_, _, None, _) => Some("etcd runs but does not answer".to_owned()),
        (_, _, Some(endpoint), _) if endpoint.status.leader == 0 => Some("it has no leader".to_owned()),
        (.., Some(EndpointHealth { health: true, .. })) if errors.is_empty() => None,
        (.., Some(EndpointHealth { health: true, .. })) => Some(errors),
        (.., Some(EndpointHealth { error, .. })) => Some(or(&error, "it cannot commit").to_owned()),
        (.., None) => Some("its health cannot be read".to_owned()),
    };
    member.healthy = member.trouble.is_none();
    if let Ok(list) = serde_json::from_str::<MemberList>(value("members")) {
        situation.names = list.members.into_iter().map(|named| (named.id, named.name)).collect();
    }
    if let Ok(list) = serde_json::from_str::<AlarmList>(value("alarms")) {
        for alarm in list.alarms {
            situation.alarms.entry(alarm.member).or_default().push(alarm_name(alarm.alarm));
        }
    }
    situation.member = member;
    situation
}

/// `rpc.proto`, `AlarmType`.
fn alarm_name(alarm: u64) -> String {
    match alarm {
        1 => "NOSPACE".into(),
        2 => "CORRUPT".into(),
        other => format!("alarm {other}"),
    }
}

fn or<'a>(text: &'a str, otherwise: &'a str) -> &'a str {
    if text.is_empty() { otherwise } else { text }
}

/// Parses a line with: seconds since 1970, size in bytes, path.
fn read_backup(line: &str) -> Option<SnapshotOnHost> {
    let mut words = line.splitn(3, ' ');
    let (time, size, file) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?, words.next()?);
    Some(SnapshotOnHost { file: file.to_owned(), time: quantity::moment(time), size })
}

/// Combines the reports of all hosts: names, alarms, and whether the members belong to one cluster.
pub fn report(cluster: &Cluster, situations: Vec<Situation>) -> EtcdStatus {
    let mut names = BTreeMap::new();
    let mut alarms: BTreeMap<u64, Vec<String>> = BTreeMap::new();
    for situation in &situations {
        names.extend(situation.names.clone());
        // All members share the same alarms, but a lagging member may know fewer.
        for (member, list) in &situation.alarms {
            let known = alarms.entry(*member).or_default();
            for alarm in list {
                if !known.contains(alarm) {
                    known.push(alarm.clone());
                }
            }
        }
    }
    let foremost = situations.iter().find(|one| one.member.healthy).and_then(|one| one.cluster_id);
    let members: Vec<MemberStatus> = situations
        .into_iter()
        .map(|situation| {
            let mut member = situation.member;
            if let Some(id) = situation.id {
                if let Some(name) = names.get(&id).filter(|name| !name.is_empty()) {
                    member.name = name.clone();
                }
                member.alarms = alarms.get(&id).cloned().unwrap_or_default();
            }
            let stranger = foremost.is_some() && situation.cluster_id.is_some() && situation.cluster_id != foremost;
            if stranger {
                member.trouble = Some("it belongs to another etcd cluster than the first healthy member".into());
            } else if !member.alarms.is_empty() && member.trouble.is_none() {
                member.trouble = Some(format!("alarm {}", member.alarms.join(", ")));
            }
            member.healthy = member.trouble.is_none();
            member
        })
        .collect();
    let healthy = !members.is_empty() && members.iter().all(|member| member.healthy);
    EtcdStatus { cluster: cluster.name.clone(), healthy, members }
}

impl Situation {
    /// The status of a host that could not be queried.
    pub fn unseen(host: &str, why: String) -> Self {
        let member = MemberStatus {
            host: host.to_owned(),
            name: host.to_owned(),
            trouble: Some(why),
            ..MemberStatus::default()
        };
        Self { member, ..Self::default() }
    }
}

#[cfg(test)]
mod tests;
