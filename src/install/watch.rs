//! Finds the first broken component while a step waits, so that a crash loop ends the wait with that component's own error. No I/O.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::Value;

use super::kubernetes::KUBECTL;
use super::shell;
use crate::host::{Watch, quote};
use crate::{printable, redact};

/// The third restart of a container by the kubelet, or of the kubelet by systemd, comes after about 30 s.
const CRASHES: u32 = 3;
/// Only crashes within this time count: a reboot or a busy host causes some too.
const WINDOW: Duration = Duration::from_secs(45);
/// The number of consecutive polls in which a pull must fail.
const FAILED_PULLS: u32 = 6;

/// Each layer depends on the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Layer {
    Runtime,
    Kubelet,
    ControlPlane,
    Proxy,
    Network,
    Dns,
}

/// The prefixes of pod names.
const PODS: [(&str, &str, Layer); 4] = [
    ("kube-system/kube-proxy-", "kube-proxy", Layer::Proxy),
    ("kube-system/calico-node-", "calico-node", Layer::Network),
    ("kube-flannel/", "flannel", Layer::Network),
    ("kube-system/coredns-", "CoreDNS", Layer::Dns),
];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    Unit,
    /// The ID of a static pod's newest container.
    Container(String),
    /// `namespace/name`
    Pod(String),
}

/// The state of a component at one poll.
#[derive(Clone, Debug)]
pub struct Component {
    layer: Layer,
    name: String,
    source: Source,
    pub node: String,
    restarts: u32,
    runs: bool,
    cannot_pull: bool,
}

/// The script whose output [`Watcher::look`] reads.
pub fn script(watch: Watch) -> String {
    let pods = match watch {
        Watch::Node => "",
        Watch::Cluster => {
            "kk_pods -n kube-system -l 'k8s-app in (kube-proxy,calico-node,kube-dns)'\nkk_pods -n kube-flannel\n"
        }
    };
    format!("{}{}kk_node\n{pods}", shell::function("kubectl", KUBECTL), include_str!("watch.sh"))
}

/// Compares successive polls of one host.
#[derive(Default)]
pub struct Watcher {
    /// The restart counts over time, by component.
    restarts: BTreeMap<String, Vec<(Duration, u32)>>,
    /// The number of polls with a failing pull, by component.
    pulls: BTreeMap<String, u32>,
}

impl Watcher {
    /// Returns the component at fault, once one is certainly broken. `now` is the time since the watch began.
    pub fn look(&mut self, now: Duration, host: &str, output: &str, left_out: &str) -> Option<Component> {
        let (mut suspects, mut broken) = (Vec::new(), false);
        let all = output.lines().flat_map(|line| parse(host, line).unwrap_or_default());
        for one in all.filter(|one| left_out.split(' ').all(|node| node != one.node)) {
            let key = if let Source::Pod(pod) = &one.source { pod } else { &one.name };
            let (history, pulls) =
                (self.restarts.entry(key.clone()).or_default(), self.pulls.entry(key.clone()).or_default());
            history.retain(|(time, _)| now.saturating_sub(*time) <= WINDOW);
            history.push((now, one.restarts));
            *pulls = if one.cannot_pull { *pulls + 1 } else { 0 };
            let crashes = one.restarts - history.iter().map(|(_, restarts)| *restarts).min().unwrap_or_default();
            if !one.runs && (crashes > 0 || one.cannot_pull) {
                // A network plugin crashes until kube-proxy has written its rules, which takes minutes on a slow host. Leave that case to
                // the step's timeout.
                let loops = crashes >= 2 && one.restarts >= CRASHES && one.layer != Layer::Network;
                broken |= loops || *pulls >= FAILED_PULLS;
                suspects.push(one);
            }
        }
        suspects.into_iter().min_by_key(|one| one.layer).filter(|_| broken)
    }
}

fn parse(host: &str, line: &str) -> Option<Vec<Component>> {
    let local = |layer, name: &str, source, restarts, runs| {
        let (name, node) = (printable::value(name), host.to_owned());
        Component { layer, name, source, node, restarts, runs, cannot_pull: false }
    };
    match line.split_once(' ')? {
        ("unit", rest) => {
            let [name, restarts, state] = rest.split_whitespace().collect::<Vec<_>>()[..] else { return None };
            let layer = if name == "kubelet" { Layer::Kubelet } else { Layer::Runtime };
            Some(vec![local(layer, name, Source::Unit, restarts.parse().ok()?, state == "running")])
        }
        ("containers", rest) => {
            let listed: Value = serde_json::from_str(rest).ok()?;
            // crictl lists the newest first.
            let mut newest = BTreeMap::new();
            for one in listed["containers"].as_array()? {
                let (name, id) = (one["metadata"]["name"].as_str()?, one["id"].as_str()?.to_owned());
                let restarts = u32::try_from(one["metadata"]["attempt"].as_u64().unwrap_or_default()).ok()?;
                let runs = one["state"] != "CONTAINER_EXITED";
                newest
                    .entry(name)
                    .or_insert_with(|| local(Layer::ControlPlane, name, Source::Container(id), restarts, runs));
            }
            Some(newest.into_values().collect())
        }
        ("pod", rest) => {
            let [pod, node, ready, restarts, waiting] = rest.split('|').collect::<Vec<_>>()[..] else { return None };
            let (_, name, layer) = PODS.iter().find(|(prefix, ..)| pod.starts_with(prefix))?;
            let restarts = restarts.split(' ').filter_map(|count| count.parse().ok()).max().unwrap_or_default();
            let found = local(*layer, name, Source::Pod(pod.to_owned()), restarts, ready == "True");
            Some(vec![Component { node: printable::value(node), cannot_pull: waiting.contains("ImagePull"), ..found }])
        }
        _ => None,
    }
}

impl Component {
    pub fn describe(&self) -> String {
        let Self { name, node, .. } = self;
        match self.cannot_pull {
            true => format!("{name} on {node} cannot pull its image"),
            false => format!("{name} on {node} keeps crashing"),
        }
    }

    /// Returns a command that prints the component's last log messages.
    pub fn log(&self) -> String {
        match &self.source {
            Source::Unit => format!(
                "journalctl --no-pager --output cat --lines 400 {}",
                quote(&format!("_SYSTEMD_UNIT={}.service", self.name))
            ),
            Source::Container(id) => format!("crictl logs --tail 400 -- {}", quote(id)),
            Source::Pod(pod) => {
                let (namespace, name) = pod.split_once('/').unwrap_or_default();
                let (kubectl, pod) = (format!("{KUBECTL} -n {}", quote(namespace)), quote(&format!("pod/{name}")));
                match self.cannot_pull {
                    true => format!("{kubectl} get {pod} -o 'jsonpath={{..state.waiting.message}}'"),
                    false => format!("{kubectl} logs {pod} --all-containers --ignore-errors --tail 400"),
                }
            }
        }
    }

    pub fn hint(&self) -> String {
        match self.cannot_pull {
            true => "Check the registry with kk registry status, and that nodes may connect to it.".into(),
            false => format!("For its whole log, run this on the host of the failed step: {}", self.log()),
        }
    }
}

/// Returns the last errors of a log, or else its tail. Indented lines are stack traces and usage texts.
pub fn last_errors(log: &str) -> String {
    let lines: Vec<&str> = log.lines().filter(|line| line.starts_with(|first: char| !first.is_whitespace())).collect();
    let is_error = |line: &&str| {
        let is_klog =
            line.strip_prefix(['E', 'F']).is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit()));
        is_klog || ["error", "fatal", "panic"].iter().any(|word| line.to_lowercase().contains(word))
    };
    let errors: Vec<&str> = lines.iter().copied().filter(is_error).collect();
    let mut shown: Vec<String> =
        if errors.is_empty() { lines } else { errors }.iter().map(|line| line.chars().take(600).collect()).collect();
    shown.dedup();
    printable::message(&redact::clean(&shown[shown.len().saturating_sub(3)..].join("\n")))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the blamed component at each poll, 20 s apart.
    fn blamed(looks: &[impl AsRef<str>]) -> Vec<String> {
        let mut watcher = Watcher::default();
        let found = (0..)
            .zip(looks)
            .map(|(index, look)| watcher.look(Duration::from_secs(20 * index), "node1", look.as_ref(), "node9"));
        found.map(|found| found.map(|one| one.describe()).unwrap_or_default()).collect()
    }

    #[test]
    fn a_crash_loop_counts_only_if_it_goes_on() {
        let kubelet =
            |restarts: [u32; 3], state| blamed(&restarts.map(|count| format!("unit kubelet {count} {state} ")));
        assert_eq!(kubelet([1, 2, 3], "auto-restart"), ["", "", "kubelet on node1 keeps crashing"]);
        assert_eq!(kubelet([50, 51, 51], "auto-restart"), ["", "", ""], "one crash after a reboot");
        assert_eq!(
            blamed(&[1, 1, 2, 2, 2, 3].map(|count| format!("unit kubelet {count} auto-restart"))).concat(),
            "",
            "slow crashes"
        );
        assert_eq!(kubelet([1, 2, 3], "running"), ["", "", ""]);
        assert_eq!(
            kubelet([50, 0, 3], "auto-restart")[2],
            "kubelet on node1 keeps crashing",
            "systemd resets the count"
        );
    }

    #[test]
    fn the_component_that_others_depend_on_is_blamed() {
        let second = |dns: u32, flannel: u32, proxy: u32, node: &str| {
            let pods =
                [("kube-system/coredns-a", dns), ("kube-flannel/a", flannel), ("kube-system/kube-proxy-b", proxy)];
            let look =
                |times| pods.map(|(pod, count)| format!("pod {pod}|{node}|False|0 {}|", count * times)).join("\n");
            blamed(&[look(0), look(1)]).remove(1)
        };
        assert_eq!(second(3, 3, 1, "node2"), "kube-proxy on node2 keeps crashing");
        assert_eq!(second(3, 0, 0, "node2"), "CoreDNS on node2 keeps crashing");
        assert_eq!(second(0, 3, 0, "node2"), "", "kube-proxy may only be slow");
        assert_eq!(second(3, 3, 3, "node9"), "", "the run does without that node");
    }

    #[test]
    fn static_pods_and_pulls_are_watched() {
        let api = |attempt| {
            format!(
                r#"containers {{"containers":[{{"id":"b","state":"CONTAINER_EXITED","metadata":{{"name":"kube-apiserver","attempt":{attempt}}}}}]}}"#
            )
        };
        assert_eq!(blamed(&[api(0), api(3)])[1], "kube-apiserver on node1 keeps crashing");
        let pulls = blamed(&["pod kube-system/coredns-a|node2|False|0|ImagePullBackOff"; 6]);
        assert_eq!(pulls[4..], ["", "CoreDNS on node2 cannot pull its image"]);
    }

    #[test]
    fn the_error_is_found_above_a_usage_text() {
        let log = "I1226 starting\nE1226 10:00:00 run.go:72] unknown flag: --x\nUsage:\n  kubelet [flags]\n      --fail-swap-on  error\n";
        assert_eq!(last_errors(log), "E1226 10:00:00 run.go:72] unknown flag: --x");
        assert_eq!(last_errors("a\nb\nc\nd"), "b\nc\nd");
    }
}
