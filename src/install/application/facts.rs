//! What a cluster offers an application: nodes, storage, ingress and free ports.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::Deserialize;

use super::volumes::VolumeClaim;
use crate::application::objects::ClusterFacts;
use crate::install::release::Tools;
use crate::install::shell;
use crate::printable;

/// Returns the script whose output [`ClusterState::read`] parses.
pub fn state_script(name: &str, tools: &Tools) -> String {
    format!("{}{}{}", shell::values(&[("name", name)]), tools.functions(), include_str!("facts.sh"))
}

/// The cluster state relevant to one application. A field is `None` if the account is not allowed to read it.
#[derive(Clone, Debug, Default)]
pub struct ClusterState {
    pub cluster: ClusterFacts,
    /// `v1.34.3`
    pub kubernetes: String,
    /// The nodes that are ready and not cordoned.
    pub nodes: Option<Vec<Node>>,
    /// Names of the Helm releases in all namespaces.
    pub releases: Option<BTreeSet<String>>,
    /// Node ports, and the namespace and name of the Service that has each.
    pub ports: BTreeMap<u16, (String, String)>,
    /// False only if it is known that there is no ingress controller.
    pub has_ingress: bool,
    /// False only if it is known that there is no default StorageClass.
    pub has_default_storage: bool,
    /// Each StorageClass, and whether its volumes can grow.
    pub storage_classes: Option<BTreeMap<String, bool>>,
    /// The PersistentVolumeClaims in the application's namespace.
    pub claims: BTreeMap<String, VolumeClaim>,
    /// False only if it is known that the namespace does not exist.
    pub has_namespace: bool,
    /// Whether the namespace enforces the Pod Security level `restricted`.
    pub restricted: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    /// Only pods with a toleration run on it.
    pub tainted: bool,
    pub labels: BTreeMap<String, String>,
}

impl ClusterState {
    /// Parses the output of [`state_script`]; `None` if it is invalid.
    pub fn read(answer: &str) -> Option<Self> {
        let mut told: BTreeMap<&str, String> = BTreeMap::new();
        for line in answer.lines() {
            let (name, content) = line.split_once(' ').unwrap_or((line, ""));
            told.insert(name, String::from_utf8(BASE64.decode(content.trim()).ok()?).ok()?);
        }
        let of = |name: &str| told.get(name).map(String::as_str);
        let version: ServerVersion = serde_json::from_str(of("version")?).ok()?;
        let mut ports = BTreeMap::new();
        for line in of("ports")?.lines() {
            let mut words = line.split_ascii_whitespace();
            let (Some(namespace), Some(name)) = (words.next(), words.next()) else { continue };
            let taken = words.filter_map(|port| port.parse().ok()).filter(|port| *port != 0);
            ports.extend(taken.map(|port| (port, (namespace.to_owned(), name.to_owned()))));
        }
        Some(Self {
            kubernetes: printable::value(&version.git_version),
            cluster: ClusterFacts {
                kubernetes: version.numbers(),
                ingress_class: of("ingress").and_then(ingress_class),
            },
            nodes: of("nodes").map(|lines| lines.lines().filter_map(node).collect()),
            releases: of("releases").map(|lines| lines.lines().map(str::to_owned).collect()),
            ports,
            has_ingress: of("ingress").is_none_or(|lines| !lines.trim().is_empty()),
            has_default_storage: of("storage").is_none_or(|lines| lines.lines().any(|line| line.ends_with(" true"))),
            storage_classes: of("storage").map(|lines| lines.lines().filter_map(storage_class).collect()),
            claims: of("claims")?.lines().filter_map(claim).collect(),
            has_namespace: of("namespace").is_none_or(|line| !line.trim().is_empty()),
            restricted: of("namespace").is_some_and(|line| line.ends_with(" restricted")),
        })
    }
}

fn words<const N: usize>(line: &str) -> Option<[&str; N]> {
    line.split(' ').collect::<Vec<_>>().try_into().ok()
}

/// Parses a line with: name, Ready, cordoned, taint effects, labels as JSON.
fn node(line: &str) -> Option<Node> {
    let [_, ready, cordoned, effects, labels] = line.splitn(5, '|').collect::<Vec<_>>().try_into().ok()?;
    let tainted = effects.split(' ').any(|effect| ["NoSchedule", "NoExecute"].contains(&effect));
    (ready == "True" && cordoned != "true")
        .then(|| Node { tainted, labels: serde_json::from_str(labels).unwrap_or_default() })
}

/// Parses a line with: name, whether volumes can be expanded, whether it is the default.
fn storage_class(line: &str) -> Option<(String, bool)> {
    let [name, grows, _] = words(line)?;
    Some((name.to_owned(), grows == "true"))
}

/// Parses a line with: name, StorageClass, size.
fn claim(line: &str) -> Option<(String, VolumeClaim)> {
    let [name, storage_class, size] = words(line)?;
    let text = printable::value;
    Some((text(name), VolumeClaim { storage_class: text(storage_class), size: text(size) }))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ServerVersion {
    major: String,
    minor: String,
    git_version: String,
}

impl ServerVersion {
    /// Cloud providers report versions such as `34+`.
    fn numbers(&self) -> (u64, u64) {
        let number =
            |text: &str| text.trim_end_matches(|last: char| !last.is_ascii_digit()).parse().unwrap_or_default();
        (number(&self.major), number(&self.minor))
    }
}

/// Returns the class to set in Ingress objects; `None` if the cluster has a default class.
fn ingress_class(lines: &str) -> Option<String> {
    let mut classes = lines.lines().map(|line| line.split_once(' ').unwrap_or((line, "")));
    let first = classes.clone().next()?;
    (!classes.any(|(_, default)| default == "true")).then(|| first.0.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The script's output, without the lines that are `hidden` from the account.
    fn answer(hidden: &[&str]) -> String {
        let all = [
            ("version", r#"{"major":"1","minor":"34+","gitVersion":"v1.34.3"}"#),
            ("nodes", "node1|True||PreferNoSchedule|{\"zone\":\"a\"}\nnode2|False|||\nnode3|True|true||\n"),
            ("ingress", "haproxy \n"),
            ("storage", "fast true \nlocal-path  true\n"),
            ("claims", "data-db-0 fast 8Gi\n"),
            ("ports", "shop gateway 30080\ndefault kubernetes\n"),
            ("releases", "shop\nlocal-path\n"),
            ("namespace", "shop restricted"),
        ];
        let shown = all.into_iter().filter(|(name, _)| !hidden.contains(name));
        shown.map(|(name, text)| format!("{name} {}\n", BASE64.encode(text))).collect()
    }

    #[test]
    fn the_output_is_read() {
        let state = ClusterState::read(&answer(&[])).unwrap();
        let node = Node { tainted: false, labels: [("zone".into(), "a".into())].into() };
        assert_eq!((state.nodes, state.cluster.kubernetes), (Some(vec![node]), (1, 34)));
        assert_eq!(state.storage_classes, Some([("fast".to_owned(), true), ("local-path".to_owned(), false)].into()));
        assert_eq!(state.claims["data-db-0"].size, "8Gi");
        assert_eq!(state.cluster.ingress_class.as_deref(), Some("haproxy"));
        assert_eq!(state.ports[&30080], ("shop".to_owned(), "gateway".to_owned()));
        assert!(state.releases.unwrap().contains("local-path"));
        assert!(state.has_default_storage && state.has_ingress && state.has_namespace && state.restricted);
        assert_eq!(ingress_class("a \nb true\n"), None);
    }

    #[test]
    fn an_account_may_see_only_one_namespace() {
        let state = ClusterState::read(&answer(&["nodes", "ingress", "storage", "releases"])).unwrap();
        assert_eq!((state.nodes, state.storage_classes, state.releases), (None, None, None));
        assert!(state.has_ingress && state.has_default_storage);
    }

    #[test]
    fn invalid_output_is_refused() {
        for text in ["", "version x", "\u{1b}[2J", &answer(&["claims"])] {
            assert!(ClusterState::read(text).is_none(), "{text:?}");
        }
    }
}
