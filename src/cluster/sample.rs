//! Generates the sample cluster file that a site starts from.

use serde_json::{Value, json};

use super::ClusterFile;
use super::validate::API_VERSION;
use crate::{say, yaml};

/// The comment above the fields.
fn head() -> String {
    say!( "\
# A cluster with three control planes that also run etcd, a worker, and the registry that all of them pull from.
# Replace names, addresses, users and keys with yours. A line that begins with # and no space after it is a field
# with its default: remove the # to change it. kk create cluster refuses the fields that kk does not support, and names them.
#
#   kk config view -f FILE     shows this file with every default filled in
#   kk create cluster -f FILE -a BUNDLE     installs it
")
}

/// Returns an annotated cluster file. Without a version, the bundle's version is installed.
pub fn sample(name: &str, version: Option<&str>) -> String {
    let host = |number: usize| {
        json!({
            "name": format!("node{number}"),
            "address": format!("192.168.0.{}", number + 10),
            "internalAddress": format!("192.168.0.{}", number + 10),
            "user": "root",
            "privateKeyPath": "~/.ssh/id_rsa",
        })
    };
    let mut kubernetes = json!({ "clusterName": "cluster.local" });
    if let Some(version) = version {
        kubernetes["version"] = version.into();
    }
    let sample = json!({
        "apiVersion": API_VERSION,
        "kind": "Cluster",
        "metadata": { "name": name },
        "spec": {
            "hosts": (1..=5).map(host).collect::<Vec<_>>(),
            "roleGroups": {
                "etcd": ["node1", "node2", "node3"],
                "control-plane": ["node1", "node2", "node3"],
                "worker": ["node4"],
                "registry": ["node5"],
            },
            "controlPlaneEndpoint": {
                "internalLoadbalancer": "haproxy",
                "domain": "lb.kubesphere.local",
                "address": "",
                "port": 6443,
            },
            "kubernetes": kubernetes,
            "network": {
                "plugin": "calico",
                "kubePodsCIDR": "10.233.64.0/18",
                "kubeServiceCIDR": "10.233.0.0/18",
            },
            "registry": { "type": "registry", "privateRegistry": "dockerhub.kubekey.local" },
        },
    });
    explained(&head(), &sample)
}

/// Renders a cluster file with the comment `head`, the fields in `file`, and an explanation of every other field.
pub fn explained(head: &str, file: &Value) -> String {
    let schema = Value::from(schemars::schema_for!(ClusterFile));
    format!("{head}\n{}", yaml::annotated(&schema, file))
}
