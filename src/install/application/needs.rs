//! Checks, before any change, whether an application version can run on a cluster. No I/O.

use semver::{Version, VersionReq};

use super::ClusterState;
use super::volumes::Resized;
use crate::application::fill::KnownSettings;
use crate::application::{Service, Spread, VersionRecord, invalid_values};

/// Returns one sentence per blocking problem. `name` is the application's name at the site.
pub fn troubles(
    name: &str,
    record: &VersionRecord,
    known: &KnownSettings,
    previous: Option<&VersionRecord>,
    state: &ClusterState,
) -> Vec<String> {
    let spec = &record.application;
    let invalid = invalid_values(spec, known).into_iter();
    let mut troubles: Vec<String> = invalid.map(|problem| format!("{}: {}", problem.path, problem.message)).collect();
    let needs = &spec.needs;
    if !needs.kubernetes.is_empty() && !fits(&needs.kubernetes, &state.kubernetes) {
        troubles.push(format!("it needs Kubernetes {}, and the cluster has {}", needs.kubernetes, state.kubernetes));
    }
    let is_missing = |addon: &&String| state.releases.as_ref().is_some_and(|all| !all.contains(*addon));
    for addon in needs.addons.iter().filter(is_missing) {
        troubles.push(format!("it needs the addon {addon}, which is not installed"));
    }
    let nodes = needs.hosts.unwrap_or_default() as usize;
    if let Some(there) = state.nodes.as_ref().map(Vec::len).filter(|there| *there < nodes) {
        troubles.push(format!("it needs {nodes} ready, schedulable nodes, and the cluster has {there}"));
    }
    if let Some(runs) = previous {
        troubles.extend(Resized::between(name, runs, record).iter().filter_map(|one| one.obstacle(state)));
    }
    let is_unknown = |class: &str| state.storage_classes.as_ref().is_some_and(|all| !all.contains_key(class));
    let wanted = spec.parts().filter(|(_, one)| known.is_wanted(&one.when));
    for (service, one) in wanted {
        troubles.extend(network(name, service, one, known, state));
        troubles.extend(placement(service, one, known, state));
        let class = one.data.as_ref().map(|data| known.plainly(&data.storage_class));
        match class.as_deref() {
            Some("") if !state.has_default_storage => {
                troubles.push(format!("{service} keeps data, and the cluster has no default StorageClass"));
            }
            Some(class) if !class.is_empty() && is_unknown(class) => {
                troubles
                    .push(format!("{service} keeps data in the StorageClass {class}, which the cluster does not have"));
            }
            _ => {}
        }
    }
    troubles.sort();
    troubles.dedup();
    troubles
}

/// Finds node ports that are already taken, and addresses that lack an ingress controller.
fn network(name: &str, service: &str, one: &Service, known: &KnownSettings, state: &ClusterState) -> Vec<String> {
    let mut troubles = Vec::new();
    for port in one.all_ports() {
        let number = known.word(&port.node_port).parse::<u16>().unwrap_or_default();
        let is_own = |owner: &str| owner.strip_prefix(service).is_some_and(|rest| ["", "-nodes"].contains(&rest));
        if let Some((namespace, owner)) =
            state.ports.get(&number).filter(|(namespace, owner)| namespace != name || !is_own(owner))
        {
            troubles.push(format!(
                "port {number} of the nodes, for {service}, belongs to the Service {owner} in the namespace {namespace}"
            ));
        }
    }
    troubles.extend(unserved(service, one, known, state).filter(|_| !has_fallback(one, known)));
    troubles
}

fn unserved(service: &str, one: &Service, known: &KnownSettings, state: &ClusterState) -> Option<String> {
    let address = one.all_ports().iter().map(|port| known.word(&port.address)).find(|address| !address.is_empty());
    let address = address.filter(|_| !state.has_ingress)?;
    Some(format!("{service} has the address {address}, and the cluster has no ingress controller"))
}

/// A single port with both an address and a node port can be deployed without an ingress controller.
fn has_fallback(one: &Service, known: &KnownSettings) -> bool {
    !known.word(&one.node_port).is_empty()
}

/// Checks that enough nodes can run the pods. A patch may allow them on tainted nodes.
fn placement(service: &str, one: &Service, known: &KnownSettings, state: &ClusterState) -> Option<String> {
    let (labels, replicas) = (one.node_labels(known), one.replicas(known) as usize);
    let needed = if one.spread == Some(Spread::SeparateHosts) { replicas } else { replicas.min(labels.len()).min(1) };
    let nodes = state.nodes.as_ref()?.iter().filter(|node| !node.tainted || !one.patch.is_empty());
    let found = nodes.filter(|node| labels.iter().all(|(key, value)| node.labels.get(key) == Some(value))).count();
    let labels = labels.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(", ");
    (found < needed).then(|| match labels.is_empty() {
        true => format!("{service} needs {needed} ready nodes, one for each pod, and the cluster has {found}"),
        false => format!("{service} needs {needed} ready nodes with the labels {labels}, and the cluster has {found}"),
    })
}

/// Returns one sentence per warning: non-blocking problems, and state that the account may not read.
pub fn doubts(record: &VersionRecord, known: &KnownSettings, state: &ClusterState) -> Vec<String> {
    let (spec, needs) = (&record.application, &record.application.needs);
    let mut unchecked: Vec<String> =
        spec.wanted(known).filter_map(|(service, one)| unserved(service, one, known, state)).collect();
    if let Some(nodes) = needs.hosts.filter(|_| state.nodes.is_none()) {
        unchecked.push(format!(
            "The application needs {nodes} nodes that are ready, and the account of the kubeconfig may not see nodes."
        ));
    }
    if !needs.addons.is_empty() && state.releases.is_none() {
        let addons = needs.addons.join(", ");
        unchecked.push(format!(
            "The application needs {addons}, and the account of the kubeconfig may not see what is installed in other namespaces."
        ));
    }
    unchecked
}

/// Whether a Kubernetes version meets the requirement. Ignores suffixes added by cloud providers.
pub fn fits(needed: &str, version: &str) -> bool {
    let plain = version.trim_start_matches('v').split(['-', '+']).next().unwrap_or_default();
    let (Ok(needed), Ok(version)) = (VersionReq::parse(needed), Version::parse(plain)) else { return true };
    needed.matches(&version)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::application::{ApplicationNeeds, sample};

    fn state() -> ClusterState {
        let cluster = sample::sample().cluster;
        ClusterState {
            kubernetes: "v1.34.3".into(),
            cluster,
            has_default_storage: true,
            has_ingress: true,
            releases: Some(Default::default()),
            ..ClusterState::default()
        }
    }

    fn told(change: impl FnOnce(&mut VersionRecord, &mut ClusterState)) -> String {
        let sample = sample::sample();
        let (mut record, mut state) = (VersionRecord { application: sample.spec, ..VersionRecord::default() }, state());
        change(&mut record, &mut state);
        troubles("shop", &record, &sample.known, None, &state).join("\n")
    }

    #[test]
    fn what_is_in_the_way_is_told_before_anything_changes() {
        assert_eq!(told(|_, _| ()), "");
        assert_eq!(
            told(|_, state| state.kubernetes = "v1.32.1+k3s1".into()),
            "it needs Kubernetes >=1.33, and the cluster has v1.32.1+k3s1"
        );
        assert_eq!(
            told(|_, state| state.has_ingress = false),
            "gateway has the address shop.example, and the cluster has no ingress controller"
        );
        assert!(told(|_, state| state.has_default_storage = false).contains("db keeps data"));
        let taken = told(|record, state| {
            record.application.services.get_mut("gateway").unwrap().node_port = "30080".into();
            state.ports.insert(30080, ("web".into(), "site".into()));
        });
        assert_eq!(taken, "port 30080 of the nodes, for gateway, belongs to the Service site in the namespace web");
        assert!(told(|record, _| record.application.needs.addons.push("x".into())).contains("needs the addon x"));
        let placed = |nodes: usize, zone: &str| {
            told(|record, state| {
                let gateway = record.application.services.get_mut("gateway").unwrap();
                (gateway.spread, gateway.node_selector) =
                    (Some(Spread::SeparateHosts), [("zone".into(), zone.into())].into());
                state.nodes = Some(vec![
                    super::super::facts::Node {
                        tainted: false,
                        labels: [("zone".into(), "a".into())].into()
                    };
                    nodes
                ]);
            })
        };
        assert_eq!(placed(2, "a"), "");
        assert_eq!(placed(1, ""), "gateway needs 2 ready nodes, one for each pod, and the cluster has 1");
        assert_eq!(placed(2, "b"), "gateway needs 2 ready nodes with the labels zone=b, and the cluster has 0");
        let unseen = told(|record, state| {
            record.application.needs =
                ApplicationNeeds { addons: vec!["x".into()], hosts: Some(3), ..ApplicationNeeds::default() };
            (state.releases, state.nodes) = (None, None);
            assert_eq!(doubts(record, &sample::sample().known, state).len(), 2);
        });
        assert_eq!(unseen, "", "what nobody may see is no reason to refuse");
    }
}
