//! What a host is asked for when somebody elsewhere must understand what is wrong with it. Nothing is changed, and nothing is
//! read that is a secret as a whole: no key, no kubeconfig, no Secret of Kubernetes.

use std::time::Duration;

use super::concerns;
use crate::cluster::{Cluster, Host};

/// One file of the archive, and the commands that print it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SupportOutput {
    /// Its path below the host's directory.
    pub path: String,
    pub script: String,
}

/// How long one piece may take.
pub const LIMIT: Duration = Duration::from_secs(90);

/// How long all pieces of a host may take: one on which every command hangs does not hold the others' archive.
pub const HOST_LIMIT: Duration = Duration::from_secs(300);

/// Commands that print more than this many bytes are ended.
const LARGEST: usize = 64 << 20;

/// How much of a piece is kept, in bytes: its end, where logs are newest. Below what a session takes.
const KEPT: usize = 2 << 20;

/// How far back logs go, in lines.
const LINES: usize = 5000;

/// All that a host with its roles has to tell.
pub fn pieces(cluster: &Cluster, host: &Host) -> Vec<SupportOutput> {
    let mut pieces = Vec::new();
    for concern in concerns::on(cluster, host) {
        pieces.extend(concern.services.iter().map(|service| log(service)));
        pieces.extend((concern.support)(cluster, host).into_iter().map(|(path, commands)| piece(path, &commands)));
    }
    pieces
}

/// How a service is, how it is set up, and what it wrote.
fn log(service: &str) -> SupportOutput {
    piece(
        format!("logs/{service}.log"),
        &format!(
            "systemctl status --no-pager --full {service}.service; systemctl cat {service}.service; \
             journalctl --no-pager -o short-iso -n {LINES} -u {service}.service"
        ),
    )
}

/// What a command complains of belongs to the answer; that it fails does not end the others.
fn piece(path: impl Into<String>, commands: &str) -> SupportOutput {
    SupportOutput { path: path.into(), script: bounded(commands, LIMIT.as_secs() - 10) }
}

/// The end of all that the commands print, to standard error too, whether they end or are ended by time or by size.
///
/// `timeout` ends the whole group of processes, so that none of them keeps the pipe open.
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
        // Its own limit lies behind that of the script, so its size alone can end it in time.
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
