//! Draining a node: permanently, or for a while, after which it takes pods again. What kk has cordoned for a while bears a mark, so that a
//! node which somebody else has cordoned stays so.

use std::fmt;
use std::time::Duration;

use super::kubernetes::KUBECTL;
use super::shell::{self, patiently};
use crate::host::part::Part;
use crate::host::{Step, quote};

/// How long an API server that begins may refuse what it is asked.
const PATIENCE: Duration = Duration::from_secs(60);
const MOVE_DNS: &str = include_str!("drain_dns.sh");
/// An annotation of nodes that kk has cordoned, as long as they are.
pub const MARK: &str = "kk.dev/cordoned-for";

/// What a node is emptied for. It takes pods again once it says that it has it.
#[derive(Clone, Copy, Debug)]
pub enum Goal<'a> {
    /// A release of Kubernetes: `v1.36.3`.
    Release(&'a str),
    /// A container runtime, as nodes name it: `containerd`.
    Runtime(&'a str),
}

impl Goal<'_> {
    /// Where a node says what it has, and a pattern of the shell for it.
    fn said(self) -> (&'static str, String) {
        match self {
            Self::Release(version) => ("{.status.nodeInfo.kubeletVersion}", version.to_owned()),
            Self::Runtime(name) => ("{.status.nodeInfo.containerRuntimeVersion}", format!("{name}://*")),
        }
    }
}

/// Empties a node: it takes no more pods, and those that it has move elsewhere, as far as their budgets of disruption let
/// them. `force`: pods that nothing starts again elsewhere are deleted.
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

/// There on the host that the cluster is worked on from while a node is emptied and takes no pods.
fn drained(node: &str) -> String {
    format!("/run/kk/drained-{node}")
}

/// Empties a node, unless it has what it would be emptied for.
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
        // Both at once: a mark on a node that takes pods would later be taken for one on a node that somebody else has
        // cordoned.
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

/// A node that is left out takes no pods. Kubernetes takes a host that has just died for ready, for most of a minute, and kubeadm
/// does not begin where the pod that it tries out is sent there.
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

/// The node has what it was emptied for and is ready, and it takes pods again if it was kk that kept them away.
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

/// A node that was emptied for nothing takes pods again, and so does one that is ready with this release. One that has the
/// release and is not ready is left alone.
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

/// A pod a line: its namespace, its name, the kind of what made it, its phase, and whether it may run on a node that takes no
/// more pods (Kubernetes, "Taints and Tolerations": no key or no effect stands for all).
const POD: &str = "{{range .items}}{{.metadata.namespace}} {{.metadata.name}} \
    {{with .metadata.ownerReferences}}{{(index . 0).kind}}{{else}}<none>{{end}} {{.status.phase}}\
    {{range .spec.tolerations}}{{if and (or (not .key) (eq .key \"node.kubernetes.io/unschedulable\")) \
    (or (not .effect) (eq .effect \"NoSchedule\"))}} comes-back{{end}}{{end}}{{\"\\n\"}}{{end}}";

/// A command that lists the pods on a node; [`read_pods`] reads what it prints.
pub fn pods(node: &str) -> String {
    format!("{KUBECTL} get pods --all-namespaces --field-selector spec.nodeName={} -o go-template='{POD}'", quote(node))
}

/// A pod on a node, as far as emptying the node depends on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodOnNode {
    pub namespace: String,
    pub name: String,
    /// Kind of what made it; `None` where nobody would make it again.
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

/// Reads the lines of [`pods`]; a line that is none is passed over.
pub fn read_pods(text: &str) -> Vec<PodOnNode> {
    let pod = |line: &str| {
        let mut words = line.split_ascii_whitespace().map(str::to_owned);
        let (namespace, name, owner) = (words.next()?, words.next()?, words.next()?);
        let owner = Some(owner).filter(|owner| owner != "<none>");
        Some(PodOnNode { namespace, name, owner, phase: words.next().unwrap_or_default() })
    };
    text.lines().filter_map(pod).collect()
}

/// Sets kk's mark of a node and whether it takes no pods, at once; both as JSON.
fn patch(node: &str, mark: &str, unschedulable: &str) -> String {
    let node = quote(node);
    format!(
        "{KUBECTL} patch node {node} -p '{{\"metadata\":{{\"annotations\":{{\"{MARK}\":{mark}}}}},\"spec\":{{\"unschedulable\":{unschedulable}}}}}' >/dev/null"
    )
}

/// A question whose failure is no empty answer: the check fails then.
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

    /// What is asked of the API before node4 is drained, where CoreDNS has these pods at one look after the other.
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
