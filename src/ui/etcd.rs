//! The etcd status as a table, and the description of a backup.

use super::table;
use crate::install::etcd::EtcdStatus;
use crate::jobs::etcd::backup::EtcdBackupOutcome;
use crate::language::word;
use crate::quantity::bytes;
use crate::say;

/// One line for each member.
pub fn etcd_members(report: &EtcdStatus) -> String {
    let text = |value: &Option<String>| value.clone().unwrap_or_else(|| "-".into());
    let number = |value: Option<u64>| value.map_or_else(|| "-".into(), |value| value.to_string());
    let size = |value: Option<u64>| value.map_or_else(|| "-".into(), bytes);
    let rows = report.members.iter().map(|member| {
        let role = match (member.id.is_some(), member.leader, member.learner) {
            (false, ..) => "-",
            (_, true, _) => "leader",
            (_, _, true) => "learner",
            _ => "follower",
        };
        [
            member.host.clone(),
            member.name.clone(),
            text(&member.id),
            text(&member.version),
            role.to_owned(),
            size(member.db_size),
            size(member.db_size_in_use),
            format!("{}/{}", number(member.raft_term), number(member.raft_index)).replace("-/-", "-"),
            member
                .last_backup
                .as_ref()
                .map_or_else(|| "-".into(), |last| format!("{}, {}", last.time, bytes(last.size))),
            word(member.trouble.as_deref().unwrap_or("healthy")).into_owned(),
        ]
    });
    let headers =
        ["host", "name", "id", "version", "role", "size", "in use", "term/index", "last backup on host", "health"];
    table(&headers, rows).trim_end().to_owned()
}

/// Shows the backup's location and details.
pub fn etcd_backup(outcome: &EtcdBackupOutcome) -> String {
    let (about, snapshot) = (&outcome.beside, &outcome.beside.snapshot);
    let (file, on_host, size) = (outcome.file.display(), &outcome.on_host, bytes(snapshot.size));
    let (time, version, member) = (&about.time, &about.etcd_version, &about.member);
    let (revision, keys) = (snapshot.revision, snapshot.total_keys);
    let (hash, sha256) = (&snapshot.hash, snapshot.sha256.hex());
    say!(
        "snapshot     {file}\non its host  {on_host}\nof           {time}, etcd {version} on {member}\n\
         holds        revision {revision}, {keys} keys, {size}\nhash         {hash}\nsha256       {sha256}",
        file,
        on_host,
        time,
        version,
        member,
        revision,
        keys,
        size,
        hash,
        sha256
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::install::etcd::{MemberStatus, SnapshotOnHost};

    #[test]
    fn members_that_are_well_and_that_are_not() {
        let well = MemberStatus {
            host: "node1".into(),
            name: "node1".into(),
            healthy: true,
            id: Some("8e9e05c52164694d".into()),
            version: Some("3.6.15".into()),
            leader: true,
            db_size: Some(6_000_000),
            db_size_in_use: Some(4_000_000),
            raft_index: Some(5000),
            raft_term: Some(3),
            last_backup: Some(SnapshotOnHost { file: "x".into(), time: "2026-11-18 11:06:40 UTC".into(), size: 20512 }),
            ..MemberStatus::default()
        };
        let away = MemberStatus {
            host: "node2".into(),
            name: "node2".into(),
            trouble: Some("cannot connect to 192.0.2.12:22".into()),
            ..MemberStatus::default()
        };
        let report = EtcdStatus { cluster: "sample".into(), healthy: false, members: vec![well, away] };
        insta::assert_snapshot!(etcd_members(&report), @"
        HOST   NAME   ID                VERSION  ROLE    SIZE     IN USE   TERM/INDEX  LAST BACKUP ON HOST                HEALTH
        node1  node1  8e9e05c52164694d  3.6.15   leader  5.7 MiB  3.8 MiB  3/5000      2026-11-18 11:06:40 UTC, 20.0 KiB  healthy
        node2  node2  -                 -        -       -        -        -           -                                  cannot connect to 192.0.2.12:22
        ");
    }
}
