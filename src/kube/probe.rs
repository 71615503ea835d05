//! Runs a [`ClusterProbe`]: a DaemonSet and a Service in `kube-system`, for a few seconds.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::kubectl::Deadline;
use super::objects::{Object, items};
use super::{Kubectl, diagnose};
use crate::host::{Machine, Script};
use crate::install::release::{HelmHome, Tools};
use crate::ledger::Failure;
use crate::printable;
use crate::probe::{Check, ClusterProbe, IMAGE, Outcome, Outcomes, PORT, Request};

const NAME: &str = "kk-probe";
const NAMESPACE: &str = "kube-system";
/// The label that distinguishes this run's pods from those of a killed run.
const RUN: &str = "kk.dev/probe";
/// How long pods may take to start.
const START: Duration = Duration::from_secs(240);
/// How long a pod's error is tolerated. The kubelet retries after ten seconds.
const RETRY: Duration = Duration::from_secs(25);
/// A failing check takes half a minute, so the probe stops after this many failures.
const MOST_FAILURES: usize = 4;

/// Probes all nodes that are not skipped. If the probe cannot run, its outcome is unknown.
pub async fn run(
    probe: &ClusterProbe,
    hosts: &BTreeMap<String, Arc<dyn Machine>>,
    left_out: impl Fn(&str) -> bool,
) -> Outcomes {
    let unknown = |reason: &str| Outcome::Unknown(reason.to_owned());
    let without = probe.without_image.iter().map(|node| (node.clone(), unknown("the bundle has no probe image")));
    let mut outcomes = Outcomes(without.collect());
    let nodes: Vec<&str> = probe.nodes.iter().map(String::as_str).filter(|node| !left_out(node)).collect();
    let mut reason = "no control plane answers".to_owned();
    for machine in probe.control_planes.iter().filter(|_| !nodes.is_empty()).filter_map(|host| hosts.get(host)) {
        let kubectl = Kubectl::new(machine.clone(), Tools::on_control_plane(HelmHome::Platform), NAMESPACE);
        let result = on_cluster(&kubectl, probe, &nodes, &mut outcomes).await;
        // The next probe replaces any leftovers.
        let _ = kubectl
            .call(&["delete", "daemonset,service", NAME, "--ignore-not-found", "--cascade=foreground", "--timeout=20s"])
            .await;
        reason =
            result.as_ref().map_or_else(|failure| failure.message.clone(), |()| "other nodes failed first".to_owned());
        if result.err().is_none_or(|failure| failure.certain) {
            break;
        }
    }
    for node in nodes {
        outcomes.0.entry(node.to_owned()).or_insert_with(|| unknown(&reason));
    }
    outcomes
}

async fn on_cluster(
    kubectl: &Kubectl,
    probe: &ClusterProbe,
    nodes: &[&str],
    outcomes: &mut Outcomes,
) -> Result<(), Failure> {
    let rows =
        r#"jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}"#;
    let states = kubectl.call(&["get", "nodes", "--output", rows]).await?;
    let ready: std::collections::BTreeSet<&str> =
        states.lines().filter_map(|line| line.strip_suffix(" True")).collect();
    let (nodes, not_ready): (Vec<&str>, Vec<&str>) = nodes.iter().partition(|node| ready.contains(**node));
    outcomes
        .0
        .extend(not_ready.into_iter().map(|node| (node.to_owned(), Outcome::Unknown("the node is not ready".into()))));
    if nodes.is_empty() {
        return Ok(());
    }
    let run = time::OffsetDateTime::now_utc().unix_timestamp_nanos().to_string();
    let service = create(kubectl, &nodes, &run).await?;
    let pods = started(kubectl, &nodes, &run, outcomes).await?;
    let name = format!("{NAME}.{NAMESPACE}.svc.{}.", probe.dns_domain);
    let ring = pods.iter().zip(pods.iter().cycle().skip(1));
    let checks: Vec<_> = ring.map(|(pod, peer)| check(kubectl, pod, peer, service, &name)).collect();
    let (mut checks, mut failures) = (futures::stream::iter(checks).buffer_unordered(MOST_FAILURES), 0);
    while failures < MOST_FAILURES
        && let Some((node, outcome)) = checks.next().await
    {
        failures += usize::from(matches!(outcome, Outcome::Failed { .. }));
        outcomes.0.insert(node, outcome);
    }
    Ok(())
}

/// Returns the address of the Service.
async fn create(kubectl: &Kubectl, nodes: &[&str], run: &str) -> Result<IpAddr, Failure> {
    let on_nodes =
        json!({ "matchExpressions": [{ "key": "kubernetes.io/hostname", "operator": "In", "values": nodes }] });
    let spec = json!({
        "affinity": { "nodeAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": { "nodeSelectorTerms": [on_nodes] } } },
        "tolerations": [{ "operator": "Exists" }],
        "automountServiceAccountToken": false,
        "terminationGracePeriodSeconds": 0,
        "securityContext": { "runAsNonRoot": true, "runAsUser": 65534, "seccompProfile": { "type": "RuntimeDefault" } },
        "containers": [{
            "name": "probe",
            "image": IMAGE,
            "imagePullPolicy": "Always",
            "args": ["host", "probe"],
            "securityContext": { "allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true, "capabilities": { "drop": ["ALL"] } },
        }],
    });
    let (metadata, labels) = (json!({ "name": NAME }), json!({ "app.kubernetes.io/name": NAME, RUN: run }));
    // Otherwise a site policy could reject the DaemonSet's pods without returning an error to kk.
    let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec });
    kubectl.run(&kubectl.command_with(["create", "--dry-run=server", "--filename", "-"], &pod.to_string())).await?;
    let set = json!({
        "selector": { "matchLabels": { "app.kubernetes.io/name": NAME } },
        "updateStrategy": { "rollingUpdate": { "maxUnavailable": "100%" } },
        "template": { "metadata": { "labels": labels }, "spec": spec },
    });
    let objects = json!({ "apiVersion": "v1", "kind": "List", "items": [
        { "apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": { "selector": labels, "ports": [{ "port": PORT }] } },
        { "apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": metadata, "spec": set },
    ] });
    let apply = [
        "apply",
        "--server-side",
        "--force-conflicts",
        "--filename",
        "-",
        "--output",
        "jsonpath={.items[0].spec.clusterIP}",
    ];
    let address = kubectl.run(&kubectl.command_with(apply, &objects.to_string())).await?;
    address.trim().parse().map_err(|_| Failure::new(format!("the Service {NAME} has no address")))
}

struct RunningPod {
    node: String,
    name: String,
    addresses: Vec<IpAddr>,
}

/// Returns the running pods in node order, and records an outcome for the other nodes.
async fn started(
    kubectl: &Kubectl,
    nodes: &[&str],
    run: &str,
    outcomes: &mut Outcomes,
) -> Result<Vec<RunningPod>, Failure> {
    let (mut deadline, selector) = (Deadline::after(START), format!("{RUN}={run}"));
    let mut only_errors_since = None;
    loop {
        let pods: Vec<Object> = kubectl.list(&["pods", "--selector", &selector]).await?;
        let pods: BTreeMap<&str, &Object> = pods.iter().filter_map(|pod| Some((node_of(pod)?, pod))).collect();
        let waiting: Vec<&str> =
            nodes.iter().copied().filter(|node| pods.get(node).copied().and_then(running).is_none()).collect();
        let only_errors = waiting.iter().all(|node| pods.get(node).copied().and_then(problem).is_some());
        only_errors_since = only_errors.then(|| only_errors_since.unwrap_or_else(Instant::now));
        if !waiting.is_empty() && only_errors_since.is_none_or(|since| since.elapsed() < RETRY) && deadline.wait().await
        {
            continue;
        }
        let events = if waiting.is_empty() { BTreeMap::new() } else { diagnose::warnings(kubectl).await? };
        for node in waiting {
            let outcome = pods.get(node).map(|pod| {
                let event = events.get(&pod.reference()).map_or("Pending", String::as_str);
                problem(pod).unwrap_or_else(|| failed(Check::Start, event))
            });
            outcomes.0.insert(node.to_owned(), outcome.unwrap_or(Outcome::Unknown("no probe pod was created".into())));
        }
        return Ok(nodes.iter().filter_map(|node| running(pods.get(node)?)).collect());
    }
}

/// Before it is scheduled, a pod of a DaemonSet names its node only in its affinity.
fn node_of(pod: &Object) -> Option<&str> {
    let terms =
        &pod.spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"];
    pod.spec["nodeName"].as_str().or(terms[0]["matchFields"][0]["values"][0].as_str())
}

fn running(pod: &Object) -> Option<RunningPod> {
    let addresses = items(&pod.status["podIPs"]).iter().filter_map(|one| one["ip"].as_str()?.parse().ok());
    let found =
        RunningPod { node: node_of(pod)?.to_owned(), name: pod.name().to_owned(), addresses: addresses.collect() };
    Some(found).filter(|found| pod.has_condition("Ready") && !found.addresses.is_empty())
}

fn failed(check: Check, error: &str) -> Outcome {
    Outcome::Failed {
        check,
        peer: String::new(),
        error: printable::message(&error.chars().take(600).collect::<String>()),
    }
}

/// Returns why a pod is not running, or `None` if it is only slow.
fn problem(pod: &Object) -> Option<Outcome> {
    let unknown = |reason: &str| Some(Outcome::Unknown(reason.to_owned()));
    if items(&pod.status["conditions"]).iter().any(|one| one["reason"] == "Unschedulable") {
        return unknown("the node has no capacity for a probe pod");
    }
    let container = &pod.status["containerStatuses"][0];
    let (waiting, ended) = (&container["state"]["waiting"], &container["lastState"]["terminated"]);
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    match (text(&waiting["reason"]).as_str(), text(&waiting["message"])) {
        ("ErrImagePull" | "ImagePullBackOff", error) if error.contains("not found") => {
            unknown("the registry has no probe image")
        }
        ("ErrImagePull" | "ImagePullBackOff", error) => Some(failed(Check::Pull, &error)),
        ("CreateContainerError", error) => Some(failed(Check::Start, &error)),
        _ if ended["reason"] == "StartError" => Some(failed(Check::Start, &text(&ended["message"]))),
        // The binary is dynamically linked, for another architecture, or from a release without the agent.
        _ if ended.is_object() => unknown("the bundle's kk does not run as a probe"),
        _ => None,
    }
}

async fn check(
    kubectl: &Kubectl,
    pod: &RunningPod,
    peer: &RunningPod,
    service: IpAddr,
    name: &str,
) -> (String, Outcome) {
    let request = json!(Request { peer: peer.addresses.clone(), service, name: name.to_owned() }).to_string();
    let command = kubectl.command(["exec", &pod.name, "--request-timeout=90s", "--", "/kk", "host", "probe", &request]);
    let outcome = match kubectl.machine.run(&Script::calling(&command, Duration::from_secs(120))).await {
        Ok(ended) => match serde_json::from_str(&ended.stdout) {
            Ok(answer) => Outcome::of(answer, &peer.node),
            Err(_) if ended.stderr.contains("error dialing backend") => failed(Check::Exec, &ended.complaint()),
            Err(_) => Outcome::Unknown(printable::value(&ended.complaint())),
        },
        Err(error) => Outcome::Unknown(error.chain()),
    };
    (pod.node.clone(), outcome)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pod_that_cannot_prove_anything_is_no_failure_of_the_cluster() {
        let of = |container: Value| {
            let pod = Object { status: json!({ "containerStatuses": [container] }), ..Object::default() };
            problem(&pod).map(|outcome| (matches!(outcome, Outcome::Failed { .. }), outcome.describe("node1")))
        };
        let waiting = |reason, message| json!({ "state": { "waiting": { "reason": reason, "message": message } } });
        assert_eq!(of(waiting("ContainerCreating", "")), None);
        assert_eq!(
            of(waiting("ErrImagePull", "connection refused")),
            Some((true, "node1 cannot pull from the registry: connection refused".into()))
        );
        assert_eq!(
            of(waiting("ImagePullBackOff", "probe:1: not found")),
            Some((false, "the registry has no probe image".into()))
        );
        let usage_error = json!({ "lastState": { "terminated": { "exitCode": 2, "reason": "Error" } } });
        assert_eq!(of(usage_error), Some((false, "the bundle's kk does not run as a probe".into())));
    }
}
