//! Submits the pods of a version to the API server as a dry run. Quotas and Pod Security refuse pods, not their workloads, so without
//! this a refusal would show only as a timeout, with the services stopped.

use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};

use super::kubectl::{Deadline, is_status};
use super::objects::{Object, items};
use super::{Application, helm};
use crate::event::Event;
use crate::host::Script;
use crate::install::application::stores;
use crate::install::release::{Release, rendered};
use crate::ledger::{Failure, Ledger, Plan, Version};
use crate::printable;

/// Returns a pod for a workload, without references to objects that do not exist yet.
fn pod_of(object: &Value) -> Option<Value> {
    let workload = Object::deserialize(object).ok()?;
    let mut spec = Some(workload.pod_spec().clone()).filter(|spec| spec["containers"].is_array())?;
    let mut volumes = items(&spec["volumes"]).to_vec();
    volumes.extend(
        items(&workload.spec["volumeClaimTemplates"])
            .iter()
            .map(|claim| json!({ "name": claim["metadata"]["name"], "emptyDir": {} })),
    );
    spec["volumes"] = json!(volumes);
    spec.as_object_mut()?.retain(|key, _| {
        !["serviceAccountName", "serviceAccount", "priorityClassName", "runtimeClassName"].contains(&&**key)
    });
    let metadata = json!({ "name": format!("{}-dry-run", workload.name()) });
    Some(json!({ "apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec }))
}

/// The reasons in kubectl's output that would also stop the real pods.
fn refusals(output: &str, of_chart: bool) -> Vec<String> {
    // The pods that are replaced still count against the quota. A chart's pods may have rights through their own ServiceAccount.
    let is_final = |line: &&str| match of_chart {
        true => ["violates PodSecurity", "must specify", "usage per"].iter().any(|sign| line.contains(sign)),
        false => !line.contains("exceeded quota"),
    };
    let lines = output.lines().filter(|line| !line.starts_with("Warning:")).filter(is_final);
    lines
        .map(|line| line.split_once("\"STDIN\": ").map_or(line, |(_, reason)| reason).replace("-dry-run", ""))
        .collect()
}

impl Application {
    pub(super) async fn validate_once(
        &mut self,
        version: &Version,
        plan: &Plan,
        ledger: &Ledger,
    ) -> Result<(), Failure> {
        if self.validated {
            return Ok(());
        }
        let metadata = json!({ "name": self.name(), "labels": { "name": self.name() } });
        if self.kubectl.get::<Value>(&["namespace", self.name()]).await?.is_none() {
            self.kubectl
                .create(&json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": metadata }).to_string())
                .await?;
        }
        self.validate(version, plan, ledger).await
    }

    /// Runs the dry run. Requires the namespace to exist, and changes nothing.
    pub async fn validate(&mut self, version: &Version, plan: &Plan, ledger: &Ledger) -> Result<(), Failure> {
        // Kubernetes creates the default ServiceAccount shortly after the namespace, and refuses pods until then.
        let mut deadline = Deadline::after(Duration::from_secs(30));
        while self.kubectl.get::<Value>(&["serviceaccount", "default"]).await?.is_none() && deadline.wait().await {}
        let new: Vec<&String> =
            self.delivery.releases.keys().filter(|name| !ledger.releases.contains_key(*name)).collect();
        let revisions = if new.is_empty() { helm::Revisions::new() } else { helm::revisions(&self.kubectl).await? };
        for release in new {
            helm::refuse_foreign(&self.kubectl, &revisions, release).await?;
        }
        let job = self.job_object(version, "migrate", false).filter(|_| plan.migration().is_some());
        let mut own: Vec<Value> = self.delivery.objects.iter().chain(&job).filter_map(pod_of).collect();
        let schedules = self.delivery.objects.iter().filter(|object| object["kind"] == "CronJob").cloned();
        own.extend(schedules.map(|mut object| {
            object["metadata"] =
                json!({ "name": format!("{}-dry-run", object["metadata"]["name"].as_str().unwrap_or_default()) });
            object
        }));
        // Strict validation also rejects a misspelled field in a patch, at the cost of fetching the API schema.
        let strict = version.record.application.parts().any(|(_, service)| !service.patch.is_empty());
        let mut reasons = self.submit(own, false, strict).await?;
        let of_charts = self.objects_of_charts().await?;
        if self.delivery.lacks_ingress && of_charts.iter().any(|object| object["kind"] == "Ingress") {
            let message = "A chart has an Ingress, and the cluster has no ingress controller.".to_owned();
            self.events.emit(Event::Warning { message });
        }
        reasons.extend(self.submit(of_charts.iter().filter_map(pod_of).collect(), true, false).await?);
        self.validated = reasons.is_empty();
        if reasons.is_empty() {
            return Ok(());
        }
        let hint = match reasons.concat() {
            all if all.contains("must specify") => {
                "the vendor sets resources for these pods, or the site adds a LimitRange with defaults"
            }
            all if all.contains("PodSecurity") => {
                "the vendor sets user for these pods, or the site lowers the Pod Security level of the namespace"
            }
            _ => "ask the vendor, or the administrator of the cluster",
        };
        Err(Failure::new("the cluster refuses pods of this version")
            .details(reasons.iter().map(|line| printable::message(line)))
            .hint(hint))
    }

    async fn submit(&self, objects: Vec<Value>, of_chart: bool, strict: bool) -> Result<Vec<String>, Failure> {
        if objects.is_empty() {
            return Ok(Vec::new());
        }
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": objects }).to_string();
        match self
            .kubectl
            .run(&self.kubectl.command_with(
                [
                    "create",
                    "--dry-run=server",
                    if strict { "--validate=strict" } else { "--validate=false" },
                    "--filename",
                    "-",
                ],
                &list,
            ))
            .await
        {
            Err(failure) if failure.certain && !is_status(&failure, "AlreadyExists") => {
                Ok(refusals(&failure.message, of_chart))
            }
            Err(failure) if !failure.certain => Err(failure),
            _ => Ok(Vec::new()),
        }
    }

    async fn objects_of_charts(&self) -> Result<Vec<Value>, Failure> {
        let (name, mut objects) = (self.name(), Vec::new());
        for release in self.delivery.releases.values().filter(|one| one.name != name && one.name != stores(name)) {
            objects.extend(self.rendered(release).await?);
        }
        Ok(objects)
    }

    /// The objects of a chart; none, with a warning, if it renders only against the cluster.
    pub(super) async fn rendered(&self, release: &Release) -> Result<Vec<Value>, Failure> {
        let script = Script::calling(&rendered(release, &self.delivery.kubernetes), Duration::from_secs(120));
        let (name, ended) = (&release.name, self.kubectl.machine.run(&script).await?);
        if ended.status != 0 {
            let message =
                format!("The pods of {name} cannot be checked in advance: {}", printable::message(&ended.complaint()));
            self.events.emit(Event::Warning { message });
        }
        Ok(ended.stdout.split("\n---\n").filter_map(|text| serde_yaml::from_str(text).ok()).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_quota_is_no_refusal_and_a_missing_request_is_one() {
        let output = "Warning: would violate PodSecurity \"restricted:latest\"\n\
            Error from server (Forbidden): error when creating \"STDIN\": pods \"web-dry-run\" is forbidden: exceeded quota: q\n\
            Error from server (Forbidden): error when creating \"STDIN\": pods \"migrate-dry-run\" is forbidden: failed quota: q: must specify requests.cpu\n\
            Error from server (Forbidden): error when creating \"STDIN\": pods \"db-dry-run\" is forbidden: no security context constraint";
        let missing = "pods \"migrate\" is forbidden: failed quota: q: must specify requests.cpu";
        assert_eq!(refusals(output, true), [missing]);
        assert_eq!(refusals(output, false).len(), 2);
    }
}
