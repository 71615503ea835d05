//! Static pods: API servers and their load balancers.

use std::time::Duration;

use super::KUBECTL;
use crate::cluster::Host;
use crate::host::part::Part;
use crate::install::{endpoint, shell};

/// Waits until the kubelets run the pods in their current manifests; checked from a control plane.
///
/// A new kubelet version may derive different pods from the same manifests. It then restarts them a few seconds after becoming Ready,
/// leaving its node briefly without its load balancer or API server.
pub(super) fn run_as_read(hosts: &[&Host], patience: Duration) -> Part {
    let names: Vec<&str> = hosts.iter().map(|host| host.name.as_str()).collect();
    Part::wait("Wait until kubelets run the pods of their own files", script(&names, KUBECTL), patience)
}

fn script(nodes: &[&str], kubectl: &str) -> String {
    format!(
        "{}{}{}",
        shell::values(&[("nodes", &nodes.join(" ")), ("balancers", &endpoint::pod_names().join(" "))]),
        shell::function("kubectl", kubectl),
        include_str!("static_pods.sh")
    )
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    /// Whether node4 runs its current static pods, given what its kubelet has read and what the API reports.
    fn run(read: &str, known: &str) -> bool {
        let kubectl =
            "answer() { case $* in *proxy/pods*) printf '%s' \"$READ\" ;; *) printf '%s\\n' \"$KNOWN\" ;; esac; }\n";
        let text = format!("{kubectl}{}", script(&["node4"], "answer"));
        Command::new("sh").args(["-c", &text]).env("READ", read).env("KNOWN", known).status().unwrap().success()
    }

    #[test]
    fn a_kubelet_that_read_other_pods_has_to_start_them_first() {
        let read = r#"{"items":[{"metadata":{"annotations":{"kubernetes.io/config.hash":"ab12"}}},{"metadata":{}}]}"#;
        assert!(run(read, "ab12 haproxy-node4 True\n kube-proxy-x True"));
        assert!(!run(read, "cd34 haproxy-node4 True"), "the pod of the former kubelet");
        assert!(!run(read, " kube-proxy-x True"), "not started yet");
        assert!(!run(read, "ab12 haproxy-node4 False"));
        assert!(!run(read, "ab12 haproxy-node4 "), "pending");
        assert!(!run("{}", "ab12 haproxy-node4 True"), "the kubelet has not read its files yet");
        assert!(run("{}", " kube-proxy-x False"), "no such pods, and others are not asked for");
        assert!(run(read, "ab12 what-the-site-runs-node4 False"), "what the site runs there holds nobody up");
    }
}
