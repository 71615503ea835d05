//! The workloads, pods and claims of a namespace, and what can be read from them. Pure, except for [`Snapshot::take`].

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use super::Kubectl;
use crate::ledger::{Failure, Ledger, Role};

pub const RELEASE: &str = "meta.helm.sh/release-name";

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Object {
    pub kind: String,
    pub metadata: Metadata,
    pub spec: Value,
    pub status: Value,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Metadata {
    pub name: String,
    pub generation: u64,
    pub labels: BTreeMap<String, String>,
    pub annotations: BTreeMap<String, String>,
    pub owner_references: Vec<Value>,
    pub creation_timestamp: String,
    pub deletion_timestamp: Option<String>,
}

/// Returns the items of an array, or an empty slice for any other value.
pub fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

impl Object {
    pub fn name(&self) -> &str {
        &self.metadata.name
    }

    /// `statefulset/db`
    pub fn reference(&self) -> String {
        format!("{}/{}", self.kind.to_lowercase(), self.name())
    }

    pub fn label(&self, key: &str) -> Option<&str> {
        self.metadata.labels.get(key).map(String::as_str)
    }

    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.metadata.annotations.get(key).map(String::as_str)
    }

    pub fn release(&self) -> Option<&str> {
        self.annotation(RELEASE)
    }

    /// The name of its owner of this kind.
    pub fn owner(&self, kind: &str) -> Option<&str> {
        self.metadata.owner_references.iter().find(|owner| owner["kind"] == kind)?["name"].as_str()
    }

    pub fn has_condition(&self, name: &str) -> bool {
        items(&self.status["conditions"]).iter().any(|one| one["type"] == name && one["status"] == "True")
    }

    /// Whether a pod can still run a process. An evicted one cannot.
    pub fn is_live(&self) -> bool {
        !matches!(self.status["phase"].as_str(), Some("Succeeded" | "Failed"))
    }

    /// The pod spec of a pod or a workload.
    pub fn pod_spec(&self) -> &Value {
        match self.kind.as_str() {
            "Pod" => &self.spec,
            "CronJob" => &self.spec["jobTemplate"]["spec"]["template"]["spec"],
            _ => &self.spec["template"]["spec"],
        }
    }

    /// The claims that its pod spec names.
    pub fn named_claims(&self) -> impl Iterator<Item = &str> {
        items(&self.pod_spec()["volumes"])
            .iter()
            .filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str())
    }

    /// Whether its pods mount a claim.
    pub fn mounts(&self, claim: &str) -> bool {
        let of_template = |template: &Value| {
            let prefix = format!("{}-{}-", template["metadata"]["name"].as_str().unwrap_or_default(), self.name());
            claim.strip_prefix(&prefix).is_some_and(|ordinal| ordinal.parse::<u32>().is_ok())
        };
        self.named_claims().any(|named| named == claim)
            || items(&self.spec["volumeClaimTemplates"]).iter().any(of_template)
    }

    /// Whether a pod belongs to this Deployment, StatefulSet, DaemonSet or Job.
    pub fn controls(&self, pod: &Object) -> bool {
        match self.kind.as_str() {
            // The name of a ReplicaSet is that of its Deployment and a hash.
            "Deployment" => {
                pod.owner("ReplicaSet").and_then(|set| set.rsplit_once('-')).map(|(name, _)| name) == Some(self.name())
            }
            kind => pod.owner(kind) == Some(self.name()),
        }
    }

    pub fn count(&self, status: &str) -> u64 {
        self.status[status].as_u64().unwrap_or_default()
    }

    /// The pods that a workload should have, and those that are ready.
    pub fn pods(&self) -> (u64, u64) {
        match self.kind.as_str() {
            "DaemonSet" => (self.count("desiredNumberScheduled"), self.count("numberReady")),
            "CronJob" => (0, 0),
            _ => (self.spec["replicas"].as_u64().unwrap_or(1), self.count("readyReplicas")),
        }
    }

    /// Whether its controller has seen the current spec.
    pub fn is_observed(&self) -> bool {
        self.count("observedGeneration") >= self.metadata.generation
    }

    /// The first ordinal of a StatefulSet that a rollout replaces; `None` if it replaces no pod by itself.
    pub fn partition(&self) -> Option<u64> {
        let strategy = &self.spec["updateStrategy"];
        (strategy["type"] != "OnDelete").then(|| strategy["rollingUpdate"]["partition"].as_u64().unwrap_or_default())
    }

    /// Whether a workload has all its pods, up to date and ready.
    pub fn is_rolled_out(&self) -> bool {
        let (wanted, ready) = self.pods();
        let updated = match self.kind.as_str() {
            "CronJob" => return true,
            "DaemonSet" => self.partition().is_none() || self.count("updatedNumberScheduled") >= wanted,
            "StatefulSet" => {
                self.partition().is_none_or(|first| self.count("updatedReplicas") >= wanted.saturating_sub(first))
            }
            _ => {
                self.spec["paused"] == true
                    || (self.count("updatedReplicas") >= wanted && self.count("replicas") <= wanted)
            }
        };
        self.is_observed() && updated && ready >= wanted
    }
}

#[derive(Clone, Debug, Default)]
pub struct Snapshot(pub(super) Vec<Object>);

impl Snapshot {
    pub async fn take(kubectl: &Kubectl) -> Result<Self, Failure> {
        kubectl.list(&["deployments,statefulsets,daemonsets,cronjobs,jobs,pods,persistentvolumeclaims"]).await.map(Self)
    }

    pub(super) fn of_kind<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a Object> {
        self.0.iter().filter(move |object| object.kind == kind)
    }

    pub(super) fn find(&self, kind: &str, name: &str) -> Option<&Object> {
        self.0.iter().find(|object| object.kind == kind && object.name() == name)
    }

    /// Whether a claim exists and is not being deleted.
    pub fn has_claim(&self, name: &str) -> bool {
        self.claims().any(|claim| claim.name() == name && claim.metadata.deletion_timestamp.is_none())
    }

    pub(super) fn claims(&self) -> impl Iterator<Item = &Object> {
        self.of_kind("PersistentVolumeClaim")
    }

    pub(super) fn live_pods(&self) -> impl Iterator<Item = &Object> {
        self.of_kind("Pod").filter(|pod| pod.is_live())
    }

    pub(super) fn workloads(&self) -> impl Iterator<Item = &Object> {
        self.0.iter().filter(|object| matches!(&*object.kind, "Deployment" | "StatefulSet" | "DaemonSet" | "CronJob"))
    }

    /// The workloads of the releases that the ledger owns, with the role of each.
    pub(super) fn owned<'a>(&'a self, ledger: &Ledger) -> Vec<(&'a Object, Role)> {
        let owned = |workload: &'a Object| Some((workload, ledger.releases.get(workload.release()?)?.role));
        self.workloads().filter_map(owned).collect()
    }

    pub(super) fn of_role(&self, ledger: &Ledger, role: Role) -> Vec<&Object> {
        self.owned(ledger).into_iter().filter(|(_, its)| *its == role).map(|(workload, _)| workload).collect()
    }

    /// Pods of a StatefulSet that block its rollout: Kubernetes never replaces one that is not ready (kubernetes/kubernetes#67250).
    pub(super) fn stuck_pods<'a>(&'a self, set: &'a Object) -> impl Iterator<Item = &'a Object> {
        let rolls = set.kind == "StatefulSet" && set.is_observed() && set.partition() == Some(0);
        let current = set.status["updateRevision"].as_str().filter(|_| rolls);
        self.of_kind("Pod").filter(move |pod| {
            set.controls(pod)
                && current.zip(pod.label("controller-revision-hash")).is_some_and(|(current, its)| current != its)
                && !pod.has_condition("Ready")
                && pod.metadata.deletion_timestamp.is_none()
        })
    }
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::json;

    use super::*;

    pub fn object(kind: &str, metadata: Value, spec: Value, status: Value) -> Object {
        serde_json::from_value(json!({ "kind": kind, "metadata": metadata, "spec": spec, "status": status })).unwrap()
    }

    pub fn pod(name: &str, (kind, owner): (&str, &str), labels: Value, status: Value) -> Object {
        let metadata = json!({ "name": name, "labels": labels, "ownerReferences": [{ "kind": kind, "name": owner }] });
        object("Pod", metadata, json!({}), status)
    }

    #[test]
    fn a_rollout_is_not_done_while_an_old_pod_is_the_ready_one() {
        let deployment = |status| object("Deployment", json!({ "generation": 2 }), json!({ "replicas": 1 }), status);
        let done = |generation: u64, all: u64| {
            deployment(
                json!({ "observedGeneration": generation, "replicas": all, "updatedReplicas": 1, "readyReplicas": 1 }),
            )
            .is_rolled_out()
        };
        assert_eq!([done(2, 1), done(2, 2), done(1, 1)], [true, false, false]);
    }

    #[test]
    fn only_an_outdated_pod_that_is_not_ready_is_stuck() {
        let set = object("StatefulSet", json!({ "name": "db" }), json!({}), json!({ "updateRevision": "new" }));
        let pod = |name, revision: &str, ready: &str| {
            let status = json!({ "conditions": [{ "type": "Ready", "status": ready }] });
            pod(name, ("StatefulSet", "db"), json!({ "controller-revision-hash": revision }), status)
        };
        let snapshot =
            Snapshot(vec![pod("db-0", "old", "False"), pod("db-1", "old", "True"), pod("db-2", "new", "False")]);
        assert_eq!(snapshot.stuck_pods(&set).map(Object::name).collect::<Vec<_>>(), ["db-0"]);
    }

    #[test]
    fn claims_and_pods_belong_to_the_workload_with_exactly_their_name() {
        let templates = json!({ "volumeClaimTemplates": [{ "metadata": { "name": "data" } }] });
        let set = object("StatefulSet", json!({ "name": "db" }), templates, json!({}));
        assert_eq!(["data-db-0", "data-db-two-0", "db-backups"].map(|claim| set.mounts(claim)), [true, false, false]);
        let web = object("Deployment", json!({ "name": "web" }), json!({}), json!({}));
        let of = |set| web.controls(&pod("pod", ("ReplicaSet", set), json!({}), json!({})));
        assert_eq!([of("web-5d8f"), of("web-admin-5d8f")], [true, false]);
    }
}
