//! Operator views of an application: its pods, their logs, and its addresses.

use std::io::{self, Write};
use std::time::Duration;

use futures::future::try_join_all;
use serde::Serialize;
use serde_json::Value;

use super::diagnose::{state, warnings};
use super::objects::{Object, items};
use super::{Application, Snapshot};
use crate::host::Script;
use crate::ledger::{Failure, Ledger, Role};
use crate::printable;
use crate::redact::Redactor;

/// Longer log lines are truncated. In bytes.
const LONGEST_LINE: usize = 64 << 10;
/// SSH servers allow ten sessions on a connection by default.
pub const MOST_FOLLOWED: usize = 8;

/// A pod of an application.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PodStatus {
    pub service: String,
    /// `None` for pods that Kubernetes has not created.
    pub name: Option<String>,
    pub node: Option<String>,
    pub ready: bool,
    /// `Running`, `CrashLoopBackOff`.
    pub state: String,
    pub restarts: u64,
    /// Why it is not ready.
    pub reason: Option<String>,
}

/// Which lines of logs are read.
#[derive(Clone, Debug, Default)]
pub struct LogOptions {
    /// Number of lines per container.
    pub tail: u32,
    pub since: Option<Duration>,
    /// Read the logs from before each container's last restart.
    pub previous: bool,
    pub follow: bool,
}

/// Receives one log line.
pub type LineSink = fn(&str);

/// Forwards complete lines, with secrets redacted.
struct Lines {
    line: Vec<u8>,
    redactor: Redactor,
    sink: LineSink,
}

impl Lines {
    fn end_line(&mut self) {
        (self.sink)(&self.redactor.clean(&String::from_utf8_lossy(&std::mem::take(&mut self.line))));
    }
}

impl Write for Lines {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            let text = piece.strip_suffix(b"\n").unwrap_or(piece);
            self.line.extend(text.iter().take(LONGEST_LINE - self.line.len()));
            if text.len() < piece.len() {
                self.end_line();
            }
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Drop for Lines {
    fn drop(&mut self) {
        if !self.line.is_empty() {
            self.end_line();
        }
    }
}

impl Snapshot {
    /// Returns the names and roles of an application's workloads. CronJobs cannot be restarted, and are included only with `scheduled`.
    pub fn services(&self, ledger: &Ledger, scheduled: bool) -> Vec<(&str, Role)> {
        let owned = self.owned(ledger).into_iter().filter(|(workload, _)| scheduled || workload.kind != "CronJob");
        owned.map(|(workload, role)| (workload.name(), role)).collect()
    }

    /// The pods of a workload, or of a CronJob's Jobs.
    fn pods_of<'a>(&'a self, workload: &'a Object) -> impl Iterator<Item = &'a Object> {
        let job = |pod: &Object| self.find("Job", pod.owner("Job")?);
        self.of_kind("Pod")
            .filter(move |pod| workload.controls(pod) || job(pod).is_some_and(|job| workload.controls(job)))
    }

    /// The pods of these services that have a log.
    pub fn started_pods(&self, ledger: &Ledger, services: &[String], previous: bool) -> Vec<String> {
        let workloads =
            self.owned(ledger).into_iter().filter(|(one, _)| services.iter().any(|name| name == one.name()));
        let has_log = |pod: &&Object| {
            let has_started = |status: &Value| status["state"].get("waiting").is_none();
            statuses(pod)
                .any(|status| status["lastState"].get("terminated").is_some() || (!previous && has_started(status)))
        };
        workloads
            .flat_map(|(workload, _)| self.pods_of(workload))
            .filter(has_log)
            .map(|pod| pod.name().to_owned())
            .collect()
    }
}

fn statuses(pod: &Object) -> impl Iterator<Item = &Value> {
    items(&pod.status["initContainerStatuses"]).iter().chain(items(&pod.status["containerStatuses"]))
}

/// Returns why the pod is not ready, according to its own status.
fn own_reason(pod: &Object) -> Option<String> {
    let unscheduled =
        items(&pod.status["conditions"]).iter().find(|one| one["type"] == "PodScheduled" && one["status"] == "False");
    let crashed = statuses(pod).filter(|status| status["state"].get("running").is_none()).find_map(|status| {
        let ended = status["state"].get("terminated").or(status["lastState"].get("terminated"))?;
        let reason = ended["reason"].as_str().unwrap_or("Error");
        (status["ready"] != true).then(|| format!("{reason}, exit code {}", ended["exitCode"]))
    });
    let waiting = statuses(pod).find_map(|status| status["state"]["waiting"]["message"].as_str());
    crashed.or(waiting.or(unscheduled.and_then(|one| one["message"].as_str())).map(str::to_owned))
}

/// `shop.example`, `https://shop.example/admin`, `:30080`, `:31700/udp`.
fn addresses_of(object: &Object) -> Vec<String> {
    let hosts = items(&object.spec["rules"]).iter().filter_map(|rule| Some((rule["host"].as_str()?, rule)));
    let pages = hosts.flat_map(|(host, rule)| {
        let secure = items(&object.spec["tls"]).iter().any(|tls| items(&tls["hosts"]).iter().any(|one| one == host));
        let paths = items(&rule["http"]["paths"]).iter().map(|one| one["path"].as_str().unwrap_or_default());
        paths.map(move |path| format!("{}{host}{}", if secure { "https://" } else { "" }, path.trim_end_matches('/')))
    });
    let ports = items(&object.spec["ports"]).iter().filter_map(|port| {
        Some(format!(":{}{}", port["nodePort"].as_u64()?, if port["protocol"] == "UDP" { "/udp" } else { "" }))
    });
    pages.chain(ports).map(|address| printable::value(&address)).collect()
}

impl Application {
    /// Where the services and charts of the application are reached from outside the cluster.
    pub async fn addresses(&self, ledger: &Ledger) -> Result<Vec<String>, Failure> {
        let objects: Vec<Object> = self.kubectl.list(&["ingresses,services"]).await?;
        let own =
            objects.iter().filter(|one| one.release().is_some_and(|release| ledger.releases.contains_key(release)));
        Ok(own.flat_map(addresses_of).collect())
    }

    /// Returns the pods of the services and stores, plus an entry for each workload with missing pods.
    pub async fn pods(&self, snapshot: &Snapshot, ledger: &Ledger) -> Result<Vec<PodStatus>, Failure> {
        let (warnings, mut all) = (warnings(&self.kubectl).await?, Vec::new());
        let clean = |text: String| self.clean(&text).join(" ");
        for (workload, _) in snapshot.owned(ledger).into_iter().filter(|(one, _)| one.kind != "CronJob") {
            let service = printable::value(workload.name());
            let pods: Vec<&Object> = snapshot.pods_of(workload).filter(|pod| pod.is_live()).collect();
            for pod in &pods {
                let ready = pod.has_condition("Ready");
                let claim =
                    || pod.named_claims().find_map(|claim| warnings.get(&format!("persistentvolumeclaim/{claim}")));
                let reason = || own_reason(pod).or_else(|| warnings.get(&pod.reference()).or_else(claim).cloned());
                all.push(PodStatus {
                    service: service.clone(),
                    name: Some(printable::value(pod.name())),
                    node: pod.spec["nodeName"].as_str().map(printable::value),
                    ready,
                    state: if pod.metadata.deletion_timestamp.is_some() {
                        "Terminating".to_owned()
                    } else {
                        state(pod)
                    },
                    restarts: statuses(pod).filter_map(|status| status["restartCount"].as_u64()).sum(),
                    reason: (!ready).then(reason).flatten().map(clean),
                });
            }
            if (pods.len() as u64) < workload.pods().0 {
                let (state, reason) = ("Missing".to_owned(), warnings.get(&workload.reference()).cloned().map(clean));
                all.push(PodStatus { service, name: None, node: None, ready: false, state, restarts: 0, reason });
            }
        }
        Ok(all)
    }

    /// Streams the logs of these pods, each line prefixed with its pod and container.
    pub async fn logs(&self, pods: &[String], options: &LogOptions, sink: LineSink) -> Result<(), Failure> {
        let mut flags =
            ["--all-containers", "--prefix", "--ignore-errors", "--request-timeout=0"].map(str::to_owned).to_vec();
        flags.push(format!("--tail={}", options.tail));
        flags.extend(options.since.map(|since| format!("--since={}s", since.as_secs())));
        flags.extend(
            [(options.previous, "--previous"), (options.follow, "--follow")]
                .iter()
                .filter(|one| one.0)
                .map(|one| one.1.to_owned()),
        );
        let read = async |pod: &String| {
            let command = self.kubectl.command(["logs".to_owned(), format!("pod/{pod}")].iter().chain(&flags));
            let script = Script::calling(&command, Duration::from_secs(if options.follow { 7 * 86_400 } else { 600 }));
            let lines = Lines { line: Vec::new(), redactor: self.secrets.redactor(), sink };
            let ended = self.kubectl.machine.stream(&script, None, Box::new(lines)).await?;
            let failure = || Failure::new(format!("the log of {} cannot be read", printable::value(pod)));
            if ended.status == 0 { Ok(()) } else { Err(failure().details(self.quoted(&ended.stderr))) }
        };
        for batch in pods.chunks(if options.follow { MOST_FOLLOWED } else { 1 }) {
            try_join_all(batch.iter().map(&read)).await?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::objects::tests::object;
    use super::*;

    #[test]
    fn addresses_are_read_from_the_objects_of_any_chart() {
        let rule = |host: &str, path: &str| json!({ "host": host, "http": { "paths": [{ "path": path }] } });
        let ingress = json!({ "tls": [{ "hosts": ["a.example"] }], "rules": [rule("a.example", "/admin"), rule("b.example", "/")] });
        let service = json!({ "ports": [{ "port": 80 }, { "nodePort": 31700, "protocol": "UDP" }] });
        let all = [ingress, service].map(|spec| addresses_of(&object("", json!({}), spec, json!({}))));
        assert_eq!(all.concat(), ["https://a.example/admin", "b.example", ":31700/udp"]);
    }

    #[test]
    fn a_crash_loop_is_explained_by_its_last_exit() {
        let status = json!({
            "state": { "waiting": { "message": "back-off 10s" } },
            "lastState": { "terminated": { "reason": "OOMKilled", "exitCode": 137 } },
        });
        let pod = object("Pod", json!({}), json!({}), json!({ "containerStatuses": [status] }));
        assert_eq!(own_reason(&pod).unwrap(), "OOMKilled, exit code 137");
    }
}
