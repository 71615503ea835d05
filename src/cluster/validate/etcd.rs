//! Settings of etcd.

use super::Problems;
use crate::cluster::{ClusterSpec, EtcdKind};
use crate::yaml::{Problem, YamlPath};

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let all = YamlPath::of("spec.etcd");
    let etcd = &spec.etcd;
    if etcd.kind == EtcdKind::External && etcd.external.endpoints.is_empty() {
        problems.add(all.key("external"), "etcd of type external needs spec.etcd.external.endpoints");
    }
    if etcd.kind == EtcdKind::External {
        external(spec, &all.key("external"), problems);
    }
    if etcd.kind != EtcdKind::External && !etcd.external.endpoints.is_empty() {
        let message = "spec.etcd.external is for etcd of type external";
        problems.push(Problem::new(all.key("external"), message).hint("set spec.etcd.type: external"));
    }
    problems.port(all.key("port"), etcd.port);
    problems.port(all.key("peerPort"), etcd.peer_port);
    if etcd.port == etcd.peer_port && etcd.port != 0 {
        problems.add(all.key("peerPort"), "spec.etcd.port and spec.etcd.peerPort cannot be the same");
    }
    if etcd.keep_backup_number == 0 && etcd.backup_period > 0 {
        let message = "spec.etcd.keepBackupNumber must be at least 1";
        problems.push(
            Problem::new(all.key("keepBackupNumber"), message)
                .hint("to turn off the snapshot timer, set backupPeriod: 0"),
        );
    }
    if etcd.heartbeat_interval == 0 {
        problems.add(all.key("heartbeatInterval"), "spec.etcd.heartbeatInterval must be at least 1 millisecond");
    } else if u64::from(etcd.election_timeout) < 5 * u64::from(etcd.heartbeat_interval) {
        // etcd itself refuses to start otherwise.
        let message = "spec.etcd.electionTimeout must be at least five times spec.etcd.heartbeatInterval";
        let hint = "ten times is usual";
        problems.push(Problem::new(all.key("electionTimeout"), message).hint(hint));
    } else if etcd.election_timeout > 50_000 {
        problems.add(all.key("electionTimeout"), "spec.etcd.electionTimeout must be at most 50000 milliseconds");
    }
    problems.flags(&all.key("extraArgs"), &etcd.extra_args);
}

/// Members with TLS need a certificate; members without TLS must not have one.
fn external(spec: &ClusterSpec, all: &YamlPath, problems: &mut Problems) {
    let external = &spec.etcd.external;
    for (index, endpoint) in external.endpoints.iter().enumerate() {
        if !endpoint.starts_with("https://") && !endpoint.starts_with("http://") {
            let message = format!("{endpoint:?} is not the URL of an etcd member");
            let hint = "write it as https://192.0.2.21:2379";
            problems.push(Problem::new(all.key("endpoints").index(index), message).hint(hint));
        }
    }
    let files = [("caFile", &external.ca_file), ("certFile", &external.cert_file), ("keyFile", &external.key_file)];
    let tls = external.endpoints.iter().any(|endpoint| endpoint.starts_with("https://"));
    for (key, file) in files {
        if tls && file.is_empty() {
            problems.add(all.key(key), format!("etcd with TLS needs spec.etcd.external.{key}"));
        } else if !tls && !file.is_empty() {
            problems.add(all.key(key), format!("spec.etcd.external.{key} is for endpoints that begin with https://"));
        }
    }
}
