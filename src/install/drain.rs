//! Drains nodes, permanently or temporarily. kk annotates the nodes that it cordons temporarily, so that it never uncordons a node that an
//! administrator cordoned.

use std::fmt;
use std::time::Duration;

use super::kubernetes::KUBECTL;
use super::shell::{self, patiently};
use crate::host::part::Part;
use crate::host::{Step, quote};

/// How long to retry while a starting API server rejects requests.
const PATIENCE: Duration = Duration::from_secs(60);
const MOVE_DNS: &str = include_str!("drain_dns.sh");
/// The annotation on nodes that are currently cordoned by kk.
pub const MARK: &str = "kk.dev/cordoned-for";

/// The reason for a drain. The node is uncordoned once it reports this state.
#[derive(Clone, Copy, Debug)]
pub enum Goal<'a> {
    /// A Kubernetes version: `v1.36.3`.
    Release(&'a str),
    /// A container runtime, as nodes report it: `containerd`.
    Runtime(&'a str),
}

impl Goal<'_> {
    /// Returns the node field that reports the goal, and a shell pattern for its expected value.
    fn said(self) -> (&'static str, String) {
        match self {
            Self::Release(version) => ("{.status.nodeInfo.kubeletVersion}", version.to_owned()),
            Self::Runtime(name) => ("{.status.nodeInfo.containerRuntimeVersion}", format!("{name}://*")),
        }
    }
}

/// Cordons a node and evicts its pods, respecting PodDisruptionBudgets. With `force`, pods without a controller are deleted.
pub fn drain(node: &str, limit: Duration, force: bool) -> Step {
    let word = quote(node);
    let exists = format!("node=$({KUBECTL} get node {word} --ignore-not-found -o name)");
    let cordon = Part::command(
        format!("Cordon {node}"),
        format!(
            "{exists}\n[ -z \"$node\" ] || [ \"$({KUBECTL} get node {word} -o 'jsonpath={{.spec.unschedulable}}')\" = true ]"
        ),
        format!("{KUBECTL} cordon {word} >/dev/null"),
    );
    let script = |call: &str| {
        format!(
            "{}{}kk_pods() {{ {}; }}\n{MOVE_DNS}{}{call}",
            shell::values(&[
                ("node", node),
                ("seconds", &limit.as_secs().to_string()),
                ("force", if force { "--force" } else { "" }),
                ("once", &drained(node)),
            ]),
            shell::function("kubectl", KUBECTL),
            pods(node),
            include_str!("drain.sh")
        )
    };
    let title = format!("Drain {node} within {} s", limit.as_secs());
    let empty = Part::command(title, script("kk_is_drained"), script("kk_move_dns\nkk_drain"))
        .within(limit + Duration::from_secs(180))
        .settling(Duration::from_secs(30));
    Step::new("nodes/drain", format!("Drain node {node}"), vec![cordon, empty])
}

/// The marker file that exists on the host running kubectl while a node is drained and cordoned.
fn drained(node: &str) -> String {
    format!("/run/kk/drained-{node}")
}

/// Drains a node unless it has already reached the goal.
pub fn drain_for(node: &str, goal: Goal, limit: Duration, force: bool) -> Step {
    let (said, pattern) = goal.said();
    let done = format!("case $({}) in {pattern}) exit 0 ;; esac", field(node, said));
    let mut step = drain(node, limit, force);
    for part in &mut step.parts {
        if let Part::Command(command) = part {
            command.check = format!("{done}\n{}", command.check);
        }
    }
    if let Some(Part::Command(cordon)) = step.parts.first_mut() {
        // Set both in one patch. An annotation on a schedulable node would later make kk mistake an administrator's cordon for its own.
        cordon.apply = patch(node, "\"upgrade\"", "true");
    }
    for part in &mut step.parts {
        if let Part::Command(command) = part {
            command.apply = patiently(&command.apply);
            command.settle = command.settle.max(PATIENCE);
        }
    }
    step.id = "upgrade/drain".into();
    step.about(node)
}

/// Cordons a node that is skipped. Kubernetes reports a dead host as Ready for almost a minute, and kubeadm refuses to start if its test
/// pod is scheduled there.
pub fn cordon_left_out(node: &str) -> Step {
    let found = format!(
        "{KUBECTL} get node {} --ignore-not-found -o 'jsonpath={{.metadata.name}} {{.spec.unschedulable}}' || echo '?'",
        quote(node)
    );
    let part = Part::command(
        format!("Cordon {node}"),
        format!("case $({found}) in '' | *' true') ;; *) exit 1 ;; esac"),
        patiently(&patch(node, "\"upgrade\"", "true")),
    );
    Step::new("upgrade/set-aside", format!("Cordon {node}"), vec![part.settling(PATIENCE)]).about(node)
}

/// Waits until the node has reached the goal and is Ready, then uncordons it if kk cordoned it.
pub fn uncordon_when_ready(node: &str, goal: Goal) -> Step {
    let (said, pattern) = goal.said();
    let (Goal::Release(name) | Goal::Runtime(name)) = goal;
    let ready = Part::wait(
        format!("Wait until {node} is ready with {name}"),
        format!(
            "case $({}) in {pattern}' True') ;; *) exit 1 ;; esac",
            field(node, &format!("{said} {{.status.conditions[?(@.type==\"Ready\")].status}}"))
        ),
        Duration::from_secs(300),
    );
    Step::new("upgrade/back", format!("Uncordon {node}"), vec![ready, uncordon(node)]).about(node)
}

/// Uncordons a node that was drained but not upgraded, or that is Ready with this version. A node that has the version but is not Ready
/// stays cordoned.
pub fn uncordon_rest(node: &str, version: &str) -> Step {
    let mut part = uncordon(node);
    if let Part::Command(command) = &mut part {
        let state = field(node, "{.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type==\"Ready\")].status}");
        command.check =
            format!("case $({state}) in '{version} True') ;; '{version} '*) exit 0 ;; esac\n{}", command.check);
    }
    Step::new("upgrade/put-back", format!("Uncordon {node}"), vec![part]).about(node)
}

fn uncordon(node: &str) -> Part {
    let mark = MARK.replace('.', "\\.");
    Part::command(
        format!("Uncordon {node}"),
        format!("[ -z \"$({})\" ]", field(node, &format!("{{.metadata.annotations.{mark}}}"))),
        patiently(&format!("{}\nrm -f {}", patch(node, "null", "null"), drained(node))),
    )
    .settling(PATIENCE)
}

/// Prints one pod per line: namespace, name, owner kind, phase, and whether it tolerates a cordoned node (Kubernetes, "Taints and
/// Tolerations": an empty key or effect matches all).
const POD: &str = "{{range .items}}{{.metadata.namespace}} {{.metadata.name}} \
    {{with .metadata.ownerReferences}}{{(index . 0).kind}}{{else}}<none>{{end}} {{.status.phase}}\
    {{range .spec.tolerations}}{{if and (or (not .key) (eq .key \"node.kubernetes.io/unschedulable\")) \
    (or (not .effect) (eq .effect \"NoSchedule\"))}} comes-back{{end}}{{end}}{{\"\\n\"}}{{end}}";

/// Returns a command that lists the pods on a node; [`read_pods`] parses its output.
pub fn pods(node: &str) -> String {
    format!("{KUBECTL} get pods --all-namespaces --field-selector spec.nodeName={} -o go-template='{POD}'", quote(node))
}

/// The properties of a pod that matter for draining its node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodOnNode {
    pub namespace: String,
    pub name: String,
    /// The kind of its owner; `None` if no controller would recreate it.
    pub owner: Option<String>,
    pub phase: String,
}

impl PodOnNode {
    /// Whether it is lost permanently when it is deleted.
    pub fn is_bare(&self) -> bool {
        self.owner.is_none() && !matches!(self.phase.as_str(), "Succeeded" | "Failed")
    }
}

impl fmt::Display for PodOnNode {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "pod {}/{}", self.namespace, self.name)
    }
}

/// Parses the output of [`pods`], skipping invalid lines.
pub fn read_pods(text: &str) -> Vec<PodOnNode> {
    let pod = |line: &str| {
        let mut words = line.split_ascii_whitespace().map(str::to_owned);
        let (namespace, name, owner) = (words.next()?, words.next()?, words.next()?);
        let owner = Some(owner).filter(|owner| owner != "<none>");
        Some(PodOnNode { namespace, name, owner, phase: words.next().unwrap_or_default() })
    };
    text.lines().filter_map(pod).collect()
}

/// Sets kk's annotation and the `unschedulable` field of a node in one patch. Both values are JSON.
fn patch(node: &str, mark: &str, unschedulable: &str) -> String {
    let node = quote(node);
    format!(
        "{KUBECTL} patch node {node} -p '{{\"metadata\":{{\"annotations\":{{\"{MARK}\":{mark}}}}},\"spec\":{{\"unschedulable\":{unschedulable}}}}}' >/dev/null"
    )
}

/// Reads a field of a node. A failed query fails the check instead of yielding an empty value.
fn field(node: &str, path: &str) -> String {
    let node = quote(node);
    format!("{KUBECTL} get node {node} -o 'jsonpath={path}' || echo '?'")
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn mark_and_cordon_are_one_patch() {
        let limit = Duration::from_secs(60);
        let Part::Command(cordon) = &drain_for("node4", Goal::Release("v1.36.3"), limit, false).parts[0] else {
            panic!("a command")
        };
        let marked = r#"patch node 'node4' -p '{"metadata":{"annotations":{"kk.dev/cordoned-for":"upgrade"}},"spec":{"unschedulable":true}}'"#;
        assert!(cordon.apply.contains(marked), "{}", cordon.apply);
        let Part::Command(uncordon) = uncordon("node4") else { panic!("a command") };
        let unmarked = r#"patch node 'node4' -p '{"metadata":{"annotations":{"kk.dev/cordoned-for":null}},"spec":{"unschedulable":null}}'"#;
        assert!(uncordon.apply.contains(unmarked), "{}", uncordon.apply);
    }

    #[test]
    fn who_is_left_out_takes_no_pods_if_it_is_a_node() {
        let Part::Command(aside) = &cordon_left_out("node4").parts[0] else { panic!("a command") };
        let holds = |answer: &str| {
            let kubectl = format!("kubectl() {{ {answer}; }}\n");
            let check = aside.check.replace(KUBECTL, "kubectl");
            Command::new("sh").args(["-c", &(kubectl + &check)]).status().unwrap().success()
        };
        assert!(holds("printf 'node4 true'"));
        assert!(holds(":"), "it has never joined");
        assert!(!holds("printf 'node4 '"));
        assert!(!holds("return 1"), "a question that fails is no answer");
    }

    /// Returns the API calls made before node4 is drained, given the CoreDNS pods seen at each successive poll.
    fn asked_for_dns(looks: &[&str], eviction: &str) -> String {
        let folder = tempfile::tempdir().unwrap();
        for (number, pods) in looks.iter().enumerate() {
            std::fs::write(folder.path().join(format!("look{number}")), pods).unwrap();
        }
        let script = format!(
            r#"kk_node=node4
            sleep() {{ :; }}
            kk_kubectl() {{
              if [ "$1" = create ]; then cat >/dev/null; echo "$3" | cut -d/ -f7 >>asked; {eviction}; return; fi
              echo look >>asked; set -- look*; cat "$1" && rm "$1"
            }}
            {MOVE_DNS}kk_move_dns; xargs <asked"#
        );
        let output = Command::new("sh").args(["-ec", &script]).current_dir(folder.path()).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap().trim().to_owned()
    }

    #[test]
    fn coredns_is_ready_elsewhere_before_its_last_pod_goes() {
        let alone = "a node4 <none> True <none>\n";
        let [both, ending, unplaced, starting, ready, nowhere] = [
            "b node4 <none> True <none>",
            "b node4 2026-01-01T00:00:00Z True <none>",
            "c <none> <none> <none> <none>",
            "c node1 <none> False <none>",
            "c node1 <none> True <none>",
            "c <none> <none> <none> Unschedulable",
        ]
        .map(|other| format!("{alone}{other}\n"));
        let moves = [&both, &ending, &unplaced, &starting, &ready].map(String::as_str);
        assert_eq!(asked_for_dns(&moves, "true"), "look b look look look look");
        assert_eq!(asked_for_dns(&[&starting, &ready], "true"), "look look", "the drain before has evicted one");
        assert_eq!(asked_for_dns(&[&both, &nowhere], "true"), "look b look", "the only node");
        assert_eq!(asked_for_dns(&[&both], "false"), "look b", "a budget refuses");
        for nothing_to_do in [&ready, alone, ""] {
            assert_eq!(asked_for_dns(&[nothing_to_do], "true"), "look");
        }
    }

    #[test]
    fn pods_that_nobody_makes_again_are_told() {
        let pods = read_pods(
            "default      alone      <none>       Running\n\
             default      done       <none>       Succeeded\n\
             kube-system  proxy-x    DaemonSet    Running\n\
             kube-system  api-node1  Node         Running\n\
             web          web-1      ReplicaSet   Pending comes-back\nx\n",
        );
        assert_eq!(pods.len(), 5);
        let bare: Vec<String> = pods.iter().filter(|pod| pod.is_bare()).map(ToString::to_string).collect();
        assert_eq!(bare, ["pod default/alone"]);
    }
}
