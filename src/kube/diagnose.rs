//! Says why a workload or Job fails: its pods, their last warning, and their last log lines.

use std::collections::BTreeMap;

use serde_json::Value;

use super::objects::{Object, items};
use super::{Application, Kubectl, Snapshot};
use crate::host::Script;
use crate::ledger::{Failure, Ledger, Role};
use crate::printable;

const MOST_PODS: usize = 4;
const LOG_LINES: usize = 12;
const LONGEST_LINE: usize = 300;

/// `Pending`, `CrashLoopBackOff`, `Error, exit code 1`.
pub(super) fn state(pod: &Object) -> String {
    let statuses = items(&pod.status["initContainerStatuses"]).iter().chain(items(&pod.status["containerStatuses"]));
    let of_container = |status: &Value| {
        let ended = &status["state"]["terminated"];
        let failed = ended["exitCode"].as_i64().filter(|code| *code != 0);
        let failed = failed.map(|code| format!("{}, exit code {code}", ended["reason"].as_str().unwrap_or("Error")));
        failed.or(status["state"]["waiting"]["reason"].as_str().map(str::to_owned))
    };
    let own = pod.status["reason"].as_str().map(str::to_owned);
    let phase = || pod.status["phase"].as_str().unwrap_or("Unknown").to_owned();
    printable::value(&own.or_else(|| statuses.filter_map(of_container).next()).unwrap_or_else(phase))
}

/// The last warning about each object, by `kind/name`.
pub(super) async fn warnings(kubectl: &Kubectl) -> Result<BTreeMap<String, String>, Failure> {
    let mut events: Vec<Value> = kubectl.list(&["events", "--field-selector", "type=Warning"]).await?;
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    // These follow the event that says why the pull failed.
    events.retain(|event| !["Error: ErrImagePull", "Error: ImagePullBackOff"].contains(&&*text(&event["message"])));
    events.sort_by_key(|event| text(&event["lastTimestamp"]).max(text(&event["eventTime"])));
    let warning = |event: &Value| {
        let (kind, name) =
            (text(&event["involvedObject"]["kind"]).to_lowercase(), text(&event["involvedObject"]["name"]));
        // Events about creating a Deployment's pods belong to its ReplicaSet.
        let object = match name.rsplit_once('-').filter(|_| kind == "replicaset") {
            Some((deployment, _)) => format!("deployment/{deployment}"),
            None => format!("{kind}/{name}"),
        };
        (object, format!("{}: {}", text(&event["reason"]), text(&event["message"])))
    };
    Ok(events.iter().map(warning).collect())
}

impl Application {
    /// Describes the pods of these workloads that are not ready. With `all`, also the ready ones.
    pub(super) async fn diagnose(&self, snapshot: &Snapshot, workloads: &[&Object], all: bool) -> Vec<String> {
        let (warnings, mut lines, mut shown) = (warnings(&self.kubectl).await.unwrap_or_default(), Vec::new(), 0);
        let event = |object: &str| {
            let line = self.clean(warnings.get(object)?).into_iter().next()?;
            Some(format!("event of {}: {line}", printable::value(object)))
        };
        for workload in workloads {
            let pods =
                snapshot.of_kind("Pod").filter(|pod| workload.controls(pod) && (all || !pod.has_condition("Ready")));
            let pods: Vec<&Object> = pods.filter(|pod| pod.is_live() || workload.kind == "Job").take(2).collect();
            lines.extend(event(&workload.reference()).filter(|_| pods.is_empty()));
            for pod in pods.into_iter().take(MOST_PODS - shown) {
                let (name, state) = (printable::value(pod.name()), state(pod));
                lines.push(match pod.has_condition("Ready") || !pod.is_live() {
                    true => format!("pod {name} has the status {state}"),
                    false => format!("pod {name} is not ready: {state}"),
                });
                lines.extend(event(&pod.reference()));
                lines.extend(pod.named_claims().filter_map(|claim| {
                    let claim = snapshot
                        .find("PersistentVolumeClaim", claim)
                        .filter(|claim| claim.status["phase"] != "Bound")?;
                    event(&claim.reference())
                }));
                lines.extend(self.log(pod).await);
                shown += 1;
            }
        }
        lines
    }

    /// Adds the diagnosis of the workloads of a role that are not ready.
    pub(super) async fn explain(&self, failure: Failure, ledger: &Ledger, role: Role) -> Failure {
        let Ok(snapshot) = Snapshot::take(&self.kubectl).await else { return failure };
        let mut workloads = snapshot.of_role(ledger, role);
        workloads.retain(|workload| !workload.is_rolled_out());
        workloads.extend(
            snapshot
                .of_kind("Job")
                .filter(|job| job.annotation("helm.sh/hook").is_some() && !job.has_condition("Complete")),
        );
        failure.details(self.diagnose(&snapshot, &workloads, false).await)
    }

    async fn log(&self, pod: &Object) -> Vec<String> {
        let tail = format!("--tail={LOG_LINES}");
        let command = self.kubectl.command([
            "logs",
            pod.name(),
            "--all-containers",
            "--ignore-errors",
            &tail,
            "--limit-bytes=65536",
        ]);
        let ended = self.kubectl.machine.run(&Script::calling(&command, std::time::Duration::from_secs(60))).await;
        ended.ok().filter(|ended| ended.status == 0).map(|ended| self.quoted(&ended.stdout)).unwrap_or_default()
    }

    /// Returns the last lines of a command's output, for quoting in an error.
    pub(super) fn quoted(&self, text: &str) -> Vec<String> {
        let lines = self.clean(text);
        lines[lines.len().saturating_sub(LOG_LINES)..].iter().map(|line| format!("  | {line}")).collect()
    }

    /// Removes the application's secrets and control characters.
    pub(super) fn clean(&self, text: &str) -> Vec<String> {
        let text = self.secrets.redactor().clean(text);
        let lines = text.lines().filter(|line| !line.trim().is_empty() && !line.starts_with("kk-"));
        lines.map(|line| printable::message(&line.chars().take(LONGEST_LINE).collect::<String>())).collect()
    }
}
