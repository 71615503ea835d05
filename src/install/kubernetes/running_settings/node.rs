//! Node labels and taints. Those from the cluster file are recorded on the node, so that they can be removed when they leave the file.
//! Those set by others are kept.

use std::collections::BTreeMap;

use serde_json::{Map, json};

use super::live::LiveNode;
use crate::cluster::{Cluster, Host, Role};
use crate::host::part::file_changes::FileChange;
use crate::host::part::{Content, Part};
use crate::host::{Step, quote};
use crate::install::Inputs;
use crate::install::kubernetes::KUBECTL;

/// The node annotation that lists the labels and taints set by kk.
const MARKS: &str = "kk.dev/marks";
/// kubeadm labels only control planes.
const WORKER: &str = "label:node-role.kubernetes.io/worker";
/// kubeadm's taint that keeps pods off a control plane that is not a worker.
const CONTROL_PLANE: &str = "taint:node-role.kubernetes.io/control-plane:NoSchedule";

/// Labels and taints: `label:KEY` or `taint:KEY:EFFECT`, and the value.
#[derive(Debug, Default, PartialEq)]
struct LabelsAndTaints(BTreeMap<String, String>);

impl LabelsAndTaints {
    /// Returns those that the cluster file specifies for a node.
    fn of(cluster: &Cluster, host: &Host) -> Self {
        let is = |role| cluster.has_role(&host.name, role);
        let labels = host.labels.iter().map(|(key, value)| (format!("label:{key}"), value.clone()));
        let mut marks: BTreeMap<String, String> = labels.collect();
        if is(Role::Worker) {
            marks.insert(WORKER.into(), String::new());
        } else if is(Role::ControlPlane) {
            marks.insert(CONTROL_PLANE.into(), String::new());
        }
        Self(marks)
    }

    /// Returns those that a node currently has.
    fn found(node: &LiveNode) -> Self {
        let labels = node.labels.iter().map(|(key, value)| (format!("label:{key}"), value.clone()));
        let taints = node.taints.iter().map(|taint| {
            let field = |name: &str| taint[name].as_str().unwrap_or_default();
            (format!("taint:{}:{}", field("key"), field("effect")), field("value").to_owned())
        });
        Self(labels.chain(taints).collect())
    }

    /// Returns the value of the annotation.
    fn noted(&self) -> String {
        self.0.keys().map(String::as_str).collect::<Vec<_>>().join(",")
    }

    /// Returns those on the node that kk set and that are no longer wanted.
    fn left<'a>(&self, found: &'a Self, noted: &str) -> Vec<(&'a String, &'a String)> {
        let is_ours = |name: &str| name == WORKER || name == CONTROL_PLANE || noted.split(',').any(|one| one == name);
        found.0.iter().filter(|(name, _)| is_ours(name) && !self.0.contains_key(*name)).collect()
    }
}

/// Applies the cluster file's labels and taints to the nodes; `None` if they already match.
pub fn mark(inputs: &Inputs) -> Option<Step> {
    let (mut lines, mut now, mut then) = (String::new(), String::new(), String::new());
    for host in inputs.cluster.nodes() {
        let wanted = LabelsAndTaints::of(inputs.cluster, host);
        let node = inputs.live.and_then(|live| live.nodes.get(&host.name));
        let found = node.map(LabelsAndTaints::found).unwrap_or_default();
        let noted = node.map(|node| node.marks.as_str()).unwrap_or_default();
        let left = wanted.left(&found, noted);
        let missing: Vec<_> = wanted.0.iter().filter(|(name, value)| found.0.get(*name) != Some(value)).collect();
        if node.is_some() && missing.is_empty() && left.is_empty() && noted == wanted.noted() {
            continue;
        }
        lines.push_str(&line(host, &wanted, &left));
        let told = |marks: &[(&String, &String)]| -> String {
            marks.iter().map(|(name, value)| format!("{}: {name}={value}\n", host.name)).collect()
        };
        let former = missing.iter().filter_map(|(name, _)| found.0.get_key_value(*name));
        now.push_str(&told(&former.chain(left.iter().copied()).collect::<Vec<_>>()));
        then.push_str(&told(&missing));
    }
    if lines.is_empty() {
        return None;
    }
    let script = |call: &str| format!("kk_kubectl={}\n{}\n{call}", quote(KUBECTL), include_str!("node.sh"));
    let part = Part::command("Label and taint nodes", script("kk_check"), script("kk_apply"))
        .reading(Content::Plain(lines))
        .showing((now != then).then_some(FileChange { now: Some(now), then }));
    Some(Step::new("nodes/marks", "Label and taint nodes", vec![part]))
}

/// Formats a node as an input line for the script.
fn line(host: &Host, wanted: &LabelsAndTaints, left: &[(&String, &String)]) -> String {
    let mut labels = Map::new();
    let mut taints = Vec::new();
    let marks = wanted.0.iter().map(|(name, value)| (name, Some(value)));
    for (name, value) in marks.chain(left.iter().map(|(name, _)| (*name, None))) {
        let taint = name.strip_prefix("taint:").and_then(|taint| taint.split_once(':'));
        match (name.strip_prefix("label:"), taint) {
            (Some(key), _) => drop(labels.insert(key.to_owned(), value.cloned().into())),
            (_, Some((key, effect))) => taints.push(match value {
                Some(value) => format!("{key}={value}:{effect}"),
                None => format!("{key}:{effect}-"),
            }),
            _ => {}
        }
    }
    let must = wanted.0.iter().map(|(name, value)| format!("{name}={value}"));
    let must: Vec<String> = must.chain([format!("marks:{}", wanted.noted())]).collect();
    // No field may be empty, because the shell would skip it.
    let gone: Vec<&str> = left.iter().map(|(name, _)| name.as_str()).chain(["-"]).collect();
    let patch = json!({ "metadata": { "labels": labels, "annotations": { MARKS: wanted.noted() } } });
    format!("{}\t{}\t{}\t{patch}\t{}\n", host.name, must.join(" "), gone.join(" "), taints.join(" "))
}
