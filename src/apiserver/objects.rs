//! The subset of Kubernetes object fields that `kk` reads (Kubernetes API reference, `core/v1`).

use std::collections::BTreeMap;

use serde::Deserialize;

/// A page of a list.
#[derive(Debug, Deserialize)]
#[serde(bound = "T: serde::de::DeserializeOwned")]
pub struct ListPage<T> {
    #[serde(default)]
    pub metadata: ListMetadata,
    pub items: Vec<T>,
}

/// `metadata` of a list.
#[derive(Debug, Default, Deserialize)]
pub struct ListMetadata {
    /// The token for the next page; empty on the last page.
    #[serde(rename = "continue", default)]
    pub continue_token: String,
}

/// `metadata` of an object.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct ObjectMetadata {
    pub name: String,
    pub labels: BTreeMap<String, String>,
    pub annotations: BTreeMap<String, String>,
}

/// Any object, reduced to its metadata.
#[derive(Debug, Deserialize)]
pub struct NamedObject {
    #[serde(default)]
    pub metadata: ObjectMetadata,
}

#[derive(Debug, Deserialize)]
pub struct ConfigMap {
    #[serde(default)]
    pub metadata: ObjectMetadata,
    #[serde(default)]
    pub data: BTreeMap<String, String>,
}

/// A node, reduced to the fields that describe it.
#[derive(Debug, Deserialize)]
pub struct Node {
    #[serde(default)]
    pub metadata: ObjectMetadata,
    #[serde(default)]
    pub spec: NodeSpec,
    #[serde(default)]
    pub status: NodeStatus,
}

/// `spec` of a node.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct NodeSpec {
    pub taints: Vec<Taint>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Taint {
    /// `NoSchedule`, `PreferNoSchedule`, `NoExecute`
    pub effect: String,
}

/// `status` of a node.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct NodeStatus {
    pub node_info: NodeInfo,
    pub addresses: Vec<NodeAddress>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct NodeAddress {
    /// `InternalIP`, `ExternalIP`, `Hostname`
    #[serde(rename = "type")]
    pub kind: String,
    pub address: String,
}

/// `status.nodeInfo` of a node.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct NodeInfo {
    /// Uses Go's architecture names.
    pub architecture: String,
    /// `Debian GNU/Linux 12 (bookworm)`: PRETTY_NAME of os-release.
    pub os_image: String,
    /// `v1.35.4`, `v1.35.4+k3s1`
    pub kubelet_version: String,
    /// `containerd://2.2.9`
    pub container_runtime_version: String,
}

/// A Deployment, StatefulSet, DaemonSet or CronJob, reduced to the fields that describe its pods.
#[derive(Debug, Deserialize)]
pub struct Workload {
    #[serde(default)]
    spec: WorkloadSpec,
    #[serde(default)]
    status: WorkloadStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct WorkloadSpec {
    replicas: Option<u32>,
    template: Pod,
    /// CronJob only.
    job_template: Option<Box<Workload>>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct WorkloadStatus {
    /// DaemonSet only: the number of nodes that should run its pod.
    desired_number_scheduled: Option<u32>,
}

impl Workload {
    /// Returns the pod template if the workload runs no pod now: it has no replicas or nodes, or waits for its schedule.
    pub fn sleeping(self) -> Option<Pod> {
        if let Some(job) = self.spec.job_template {
            return Some(job.spec.template);
        }
        let sleeps = self.spec.replicas == Some(0) || self.status.desired_number_scheduled == Some(0);
        sleeps.then_some(self.spec.template)
    }
}

/// A pod, reduced to the fields needed to list its images.
#[derive(Debug, Default, Deserialize)]
pub struct Pod {
    #[serde(default)]
    pub spec: PodSpec,
}

/// `spec` of a pod.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct PodSpec {
    pub containers: Vec<Container>,
    pub init_containers: Vec<Container>,
    pub ephemeral_containers: Vec<Container>,
    /// Labels that a node must have to run the pod.
    pub node_selector: BTreeMap<String, String>,
}

/// A container of any kind.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Container {
    pub image: String,
}

impl Pod {
    /// Returns the node architecture that the pod selects, if any.
    pub fn arch(&self) -> Option<String> {
        let selector = &self.spec.node_selector;
        // The second is the older name of the same label.
        let arch = selector.get("kubernetes.io/arch").or_else(|| selector.get("beta.kubernetes.io/arch"));
        arch.cloned()
    }

    /// The images of all its containers.
    pub fn images(self) -> impl Iterator<Item = String> {
        let PodSpec { containers, init_containers, ephemeral_containers, .. } = self.spec;
        let all = containers.into_iter().chain(init_containers).chain(ephemeral_containers);
        all.map(|container| container.image)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn workloads_without_pods_name_their_images() {
        let template = json!({ "spec": { "containers": [{ "name": "a", "image": "quay.io/x/a:1" }] } });
        let images = |object: serde_json::Value| {
            let workload: Workload = serde_json::from_value(object).unwrap();
            workload.sleeping().map(|pod| pod.images().collect::<Vec<_>>())
        };
        let there = Some(vec!["quay.io/x/a:1".to_owned()]);
        for (sleeping, object) in [
            (true, json!({ "spec": { "replicas": 0, "template": template } })),
            (false, json!({ "spec": { "replicas": 2, "template": template } })),
            (true, json!({ "spec": { "template": template }, "status": { "desiredNumberScheduled": 0 } })),
            (false, json!({ "spec": { "template": template }, "status": { "desiredNumberScheduled": 3 } })),
            (true, json!({ "spec": { "suspend": true, "jobTemplate": { "spec": { "template": template } } } })),
        ] {
            assert_eq!(images(object.clone()), there.clone().filter(|_| sleeping), "{object}");
        }
    }
}
