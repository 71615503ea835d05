//! The diagnostics collected from a host for remote support. Read-only, and never reads keys, kubeconfigs or Kubernetes Secrets.

use std::time::Duration;

use super::concerns;
use crate::cluster::{Cluster, Host};

/// One file of the archive, and the commands that print it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SupportOutput {
    /// The path relative to the host's directory.
    pub path: String,
    pub script: String,
}

/// The timeout for one output.
pub const LIMIT: Duration = Duration::from_secs(90);

/// The timeout for all outputs of a host, so that a host where every command hangs does not delay the archive.
pub const HOST_LIMIT: Duration = Duration::from_secs(300);

/// Commands that print more than this many bytes are terminated.
const LARGEST: usize = 64 << 20;

/// The number of bytes kept from the end of an output, where logs are newest. Below the output limit of a session.
const KEPT: usize = 2 << 20;

/// The number of log lines to collect.
const LINES: usize = 5000;

/// Returns all outputs to collect from a host, according to its roles.
pub fn pieces(cluster: &Cluster, host: &Host) -> Vec<SupportOutput> {
    let mut pieces = Vec::new();
    for concern in concerns::on(cluster, host) {
        pieces.extend(concern.services.iter().map(|service| log(service)));
        pieces.extend((concern.support)(cluster, host).into_iter().map(|(path, commands)| piece(path, &commands)));
    }
    pieces
}

/// Collects a service's status, configuration and log.
fn log(service: &str) -> SupportOutput {
    piece(
        format!("logs/{service}.log"),
        &format!(
            "systemctl status --no-pager --full {service}.service; systemctl cat {service}.service; \
             journalctl --no-pager -o short-iso -n {LINES} -u {service}.service"
        ),
    )
}

/// Error messages are part of the output, and a failing command does not stop the others.
fn piece(path: impl Into<String>, commands: &str) -> SupportOutput {
    SupportOutput { path: path.into(), script: bounded(commands, LIMIT.as_secs() - 10) }
}

/// Wraps commands to return the tail of their stdout and stderr, whether they exit or hit the time or size limit.
///
/// `timeout` kills the whole process group, so that no process keeps the pipe open.
fn bounded(commands: &str, seconds: u64) -> String {
    let commands = crate::host::quote(commands);
    format!(
        "timeout -k 2 {seconds} /bin/sh -c {commands} 2>&1 </dev/null | head -c {LARGEST} | tail -c {KEPT}\nexit 0\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::local::LocalShell;
    use crate::host::{Machine, Script};

    #[tokio::test]
    async fn commands_that_never_end_are_ended_and_their_words_kept() {
        let host = LocalShell::new("node1");
        let run = async |commands: &str, seconds| {
            let script = Script::new(bounded(commands, seconds), Duration::from_secs(100));
            host.run(&script).await.unwrap().stdout
        };
        assert_eq!(run("echo \"it's\" >&2; sleep 600", 1).await, "it's\n");
        assert_eq!(run("(while :; do sleep 1; done) & echo begun; wait", 1).await, "begun\n");
        // This timeout is longer than the script's, so only the size limit can stop the command in time.
        let endless = run("yes >&2", 600).await;
        assert!(endless.len() == KEPT && endless.ends_with("y\n"), "{}", endless.len());
    }

    use crate::cluster::{ClusterFile, filled};

    fn cluster() -> Cluster {
        let file: ClusterFile = serde_saphyr::from_str(
            "{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Cluster, metadata: {name: sample}, spec: {hosts: [\
             {name: node1, address: 192.0.2.11}, {name: node4, address: 192.0.2.14}, {name: node5, address: 192.0.2.15}], \
             roleGroups: {etcd: [node1], control-plane: [node1], worker: [node4], registry: [node5]}}}",
        )
        .unwrap();
        let file = filled(file);
        Cluster { name: file.metadata.name, spec: file.spec, path: "cluster.yaml".into() }
    }

    #[test]
    fn hosts_tell_what_their_roles_have() {
        let cluster = cluster();
        let tells = |host: &str, path: &str| {
            pieces(&cluster, cluster.host(host).unwrap()).iter().any(|piece| piece.path == path)
        };
        assert!(tells("node1", "etcd.txt") && tells("node1", "cluster.txt"));
        assert!(tells("node4", "logs/kubelet.log") && !tells("node4", "cluster.txt"));
        assert!(tells("node5", "logs/registry.log") && tells("node5", "logs/registry-pull.log"));
        assert!(!tells("node5", "logs/kubelet.log"));
    }

    #[test]
    fn what_is_a_secret_as_a_whole_is_not_read() {
        let cluster = cluster();
        for host in &cluster.spec.hosts {
            for piece in pieces(&cluster, host) {
                for secret in ["cat /etc/kubernetes/pki", "cat /etc/kubernetes/admin.conf", "get secret", "htpasswd"] {
                    assert!(!piece.script.contains(secret), "{}: {secret}", piece.path);
                }
            }
        }
    }
}
