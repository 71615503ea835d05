//! What keeps a version of an application from running on a cluster: told before anything changes. Pure.

use semver::{Version, VersionReq};

use super::ClusterState;
use super::volumes::Resized;
use crate::application::fill::KnownSettings;
use crate::application::{Service, VersionRecord};

/// Everything that is in the way, a sentence each. `name` is the application's at the site.
pub fn troubles(
    name: &str,
    record: &VersionRecord,
    known: &KnownSettings,
    previous: Option<&VersionRecord>,
    state: &ClusterState,
) -> Vec<String> {
    let spec = &record.application;
    let mut troubles = Vec::new();
    let needs = &spec.needs;
    if !needs.kubernetes.is_empty() && !fits(&needs.kubernetes, &state.kubernetes) {
        troubles.push(format!("it needs Kubernetes {}, and the cluster has {}", needs.kubernetes, state.kubernetes));
    }
    let is_missing = |addon: &&String| state.releases.as_ref().is_some_and(|all| !all.contains(*addon));
    for addon in needs.addons.iter().filter(is_missing) {
        troubles.push(format!("it needs the addon {addon}, which is not installed"));
    }
    let nodes = needs.hosts.unwrap_or_default() as usize;
    if let Some(there) = state.nodes.filter(|there| *there < nodes) {
        troubles.push(format!("it needs {nodes} nodes that are ready and take pods, and the cluster has {there}"));
    }
    if let Some(runs) = previous {
        troubles.extend(Resized::between(name, runs, record).iter().filter_map(|one| one.obstacle(state)));
    }
    let is_unknown = |class: &str| state.storage_classes.as_ref().is_some_and(|all| !all.contains_key(class));
    let wanted = spec.parts().filter(|(_, one)| known.is_wanted(&one.when));
    for (service, one) in wanted {
        troubles.extend(entrance(name, service, one, known, state));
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

/// Ports of nodes that others have, and addresses without an ingress controller.
fn entrance(name: &str, service: &str, one: &Service, known: &KnownSettings, state: &ClusterState) -> Option<String> {
    let port = known.plainly(&one.node_port);
    let port = port.trim();
    if !port.is_empty() {
        let number = port.parse::<u16>().ok().filter(|port| (30000..=32767).contains(port));
        let Some(number) = number else { return Some(format!("{service}: {port:?} is no port from 30000 to 32767")) };
        let owner = state.ports.get(&number).filter(|(namespace, owner)| namespace != name || owner != service);
        return owner.map(|(namespace, owner)| {
            format!(
                "port {number} of the nodes, for {service}, belongs to the Service {owner} in the namespace {namespace}"
            )
        });
    }
    let address = known.plainly(&one.address);
    (!address.trim().is_empty() && !state.has_ingress)
        .then(|| format!("{service} has the address {address}, and the cluster has no ingress controller"))
}

/// What the account may not see and so is not checked, a sentence each.
pub fn unchecked(record: &VersionRecord, state: &ClusterState) -> Vec<String> {
    let needs = &record.application.needs;
    let mut unchecked = Vec::new();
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

/// Whether a version of Kubernetes is among those that are needed. Providers append something to it.
fn fits(needed: &str, version: &str) -> bool {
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
        let unseen = told(|record, state| {
            record.application.needs =
                ApplicationNeeds { addons: vec!["x".into()], hosts: Some(3), ..ApplicationNeeds::default() };
            (state.releases, state.nodes) = (None, None);
            assert_eq!(unchecked(record, state).len(), 2);
        });
        assert_eq!(unseen, "", "what nobody may see is no reason to refuse");
    }
}
