//! Checks that a condition is true on every node, except those that a run skips.

use std::time::Duration;

use super::KUBECTL;
use crate::cluster::Cluster;
use crate::host::part::Part;
use crate::install::shell;

/// Checks that all `count` nodes, except skipped ones, have `word` after their name in the output of `rows`.
pub fn here(count: usize, rows: &str, word: &str) -> String {
    format!(
        "# shellcheck disable=SC2086  # names between blanks\nset -- $KK_LEFT_OUT\n\
         found=$({rows} 2>/dev/null | awk -v out=\" $KK_LEFT_OUT \" '$2 == \"{word}\" && !index(out, \" \" $1 \" \") && !seen[$1]++' | wc -l)\n\
         [ \"$found\" -ge $(({count} - $#)) ]"
    )
}

/// kubectl's messages for a completed rollout of a Deployment or DaemonSet, a StatefulSet, and a partitioned StatefulSet (kubectl,
/// pkg/polymorphichelpers/rollout_status.go).
const ROLLED_OUT: &str = "-e 'successfully rolled out' -e 'rolling update complete' -e 'roll out complete'";

/// Returns a check that the workload named by these kubectl arguments is rolled out now. kubectl polls once without waiting: on a busy
/// host, a one-second wait could expire before the first poll and report a running workload as not running. Without waiting, kubectl exits
/// with 0 in any state, so its output is matched.
pub fn rolled_out(what: &str) -> String {
    format!("{KUBECTL} rollout status {what} --watch=false --timeout 20s 2>/dev/null | grep -q {ROLLED_OUT}")
}

/// The timeout for pods to start.
const PATIENCE: Duration = Duration::from_secs(300);

/// Waits until a DaemonSet is rolled out. If hosts are skipped, the rollout never completes, and one of their pods may block the others. A
/// ready pod on every other node is then enough, and a later run that includes those hosts does the rest. `pods` is the kubectl arguments
/// that select its pods in the namespace.
pub fn daemon_runs(what: &str, cluster: &Cluster, namespace: &str, name: &str, pods: &str) -> Part {
    let rows = "NODE:.spec.nodeName,READY:.status.containerStatuses[0].ready";
    let listed = format!("{KUBECTL} -n {namespace} get pods {pods} --no-headers -o 'custom-columns={rows}'");
    let check = format!(
        "if [ -z \"$KK_LEFT_OUT\" ]; then\n\
         {}\nexit\nfi\n{}",
        rolled_out(&format!("-n {namespace} daemonset/{name}")),
        here(cluster.nodes().len(), &listed, "true")
    );
    pods_run(format!("Wait until {what} runs on every node"), check, &format!("-n {namespace} {pods}"))
}

/// Waits until CoreDNS is rolled out. If hosts are skipped, a new pod may be pending on one of them, so an available replica is enough.
pub fn coredns_runs() -> Part {
    let deployment = "-n kube-system get deployment/coredns -o 'jsonpath={.status.availableReplicas}'";
    let check = format!(
        "if [ -z \"$KK_LEFT_OUT\" ]; then\n\
         {}\nexit\nfi\n\
         [ \"$({KUBECTL} {deployment} 2>/dev/null)\" -ge 1 ]",
        rolled_out("-n kube-system deployment/coredns"),
    );
    pods_run("Wait until CoreDNS runs".into(), check, "-n kube-system -l k8s-app=kube-dns")
}

/// Waits for pods that a controller recreates when they are deleted. `pods` is the kubectl arguments that select them.
///
/// The kubelet's back-off for crashing containers and failed pulls grows to five minutes. So such pods are deleted first, in case the cause
/// has been fixed.
fn pods_run(title: String, check: String, pods: &str) -> Part {
    Part::wait_after(pods_script(pods, "kk_without_pause"), title, check, pods_script(pods, "kk_why_not"), PATIENCE)
}

/// Returns a script that calls a function of `pods.sh` for these pods.
pub fn pods_script(pods: &str, call: &str) -> String {
    format!(
        "{}kk_pods() {{ kk_kubectl get pods {pods} --no-headers \"$@\"; }}\nkk_namespaced() {{ kk_kubectl {} \"$@\"; }}\n{}{call}",
        shell::function("kubectl", KUBECTL),
        pods.split(" -l ").next().unwrap_or(pods),
        include_str!("pods.sh"),
    )
}
