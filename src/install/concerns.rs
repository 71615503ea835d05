//! All concerns of a cluster and their combined results. Only the two lists refer to individual concerns.

use std::collections::BTreeMap;

use super::certs::on_hosts::CertificatePath;
use super::concern::{Concern, ConcernHosts};
use super::folders::ProgramFolder;
use super::needed::Needed;
use super::templates::{BuiltInTemplate, Templates};
use super::unsupported::{Refusals, Unsupported};
use super::{
    InstallError, addons, connector, dns, docker, endpoint, etcd, kubernetes, monitoring, network, os, registry,
    report, runtime,
};
use crate::cluster::{Cluster, EtcdKind, Host, LoadBalancer, NetworkPlugin, RegistryKind};

/// The concerns of every cluster, regardless of its cluster file.
const ALWAYS: [&Concern; 8] = [
    &connector::CONNECTOR,
    &os::SYSTEM,
    &registry::REGISTRY,
    &runtime::RUNTIME,
    &etcd::ETCD,
    &endpoint::ENDPOINT,
    &kubernetes::KUBERNETES,
    &network::NETWORK,
];
/// The concerns of every cluster that need the pod network.
const ABOVE: [&Concern; 3] = [&dns::DNS, &monitoring::MONITORING, &addons::ADDONS];

/// Returns the concerns selected by a cluster file. Options that `kk` does not install have no concern and are rejected.
pub fn chosen(cluster: &Cluster) -> impl Iterator<Item = &'static Concern> {
    let spec = &cluster.spec;
    let choices = [
        docker::of(cluster),
        registry::of(cluster),
        registry::virtual_address::of(cluster),
        Some(etcd::of(spec.etcd.kind)),
        Some(endpoint::of(spec.control_plane_endpoint.internal_loadbalancer)),
        network::of(spec.network.plugin),
        monitoring::of(cluster),
    ];
    let runtime = runtime::of(spec.kubernetes.container_manager).iter().copied();
    ALWAYS.into_iter().chain(runtime).chain(choices.into_iter().flatten()).chain(ABOVE)
}

/// Every concern that a cluster can have.
pub fn all() -> impl Iterator<Item = &'static Concern> {
    // The other kinds are aliases of these.
    let registries = [RegistryKind::Distribution, RegistryKind::Harbor];
    ALWAYS
        .into_iter()
        .chain([&docker::DOCKER, &monitoring::HOSTS, &report::REPORT, &registry::virtual_address::VIRTUAL_ADDRESS])
        .chain(registries.into_iter().map(registry::of_kind))
        .chain(runtime::ALL)
        .chain([etcd::of(EtcdKind::Kubekey)])
        .chain(LoadBalancer::ALL.iter().map(|balancer| endpoint::of(*balancer)))
        .chain(NetworkPlugin::ALL.iter().filter_map(|plugin| network::of(*plugin)))
        .chain(ABOVE)
}

/// Returns the concerns that apply to a host.
pub fn on<'a>(cluster: &'a Cluster, host: &'a Host) -> impl Iterator<Item = &'static Concern> + 'a {
    chosen(cluster).filter(|concern| concern.scope.has(cluster, host))
}

/// Returns the unsupported settings in the file, so that a job can reject them instead of ignoring them.
pub fn unsupported(cluster: &Cluster) -> Vec<Unsupported> {
    refusals(cluster).refused
}

/// Returns the settings in the file that have no effect and are safe to ignore.
pub fn passed_over(cluster: &Cluster) -> Vec<Unsupported> {
    refusals(cluster).noted
}

fn refusals(cluster: &Cluster) -> Refusals {
    let mut found = Refusals::default();
    chosen(cluster).for_each(|concern| (concern.refuses)(cluster, &mut found));
    found
}

/// Returns the images that a host pulls at startup.
pub fn images_of(cluster: &Cluster, host: &Host) -> Vec<Needed> {
    on(cluster, host).flat_map(|concern| (concern.images)(cluster, host)).filter(|needed| needed.at_start).collect()
}

/// Returns the images of pods that may be scheduled on any node.
pub fn images_of_any(cluster: &Cluster) -> Vec<Needed> {
    let mut all = images(cluster);
    all.retain(|needed| !needed.at_start);
    all
}

/// Returns every image that the cluster needs.
pub fn images(cluster: &Cluster) -> Vec<Needed> {
    let nodes = cluster.nodes();
    let of = |host: &Host| on(cluster, host).flat_map(|concern| (concern.images)(cluster, host)).collect::<Vec<_>>();
    let mut all: Vec<Needed> = nodes.into_iter().flat_map(of).collect();
    all.sort();
    all.dedup();
    all
}

/// Returns every possible certificate path on hosts; missing files are skipped later.
pub fn certificates() -> Vec<&'static CertificatePath> {
    all().flat_map(|concern| concern.certificates).collect()
}

/// Returns the data directories of all concerns that hosts of this scope may have.
pub fn data_folders(scope: ConcernHosts) -> Vec<&'static ProgramFolder> {
    all().filter(|concern| concern.scope == scope).filter_map(|concern| concern.data).collect()
}

/// Returns the services that may run on hosts of this scope, in start order.
pub fn services(scope: ConcernHosts) -> Vec<&'static str> {
    all().filter(|concern| concern.scope == scope).flat_map(|concern| concern.services.iter().copied()).collect()
}

/// Returns the possible leftovers on hosts of this scope, from any earlier choice in the cluster file.
pub fn leaves(scope: ConcernHosts, what: impl Fn(&Concern) -> &'static [&'static str]) -> Vec<&'static str> {
    all().filter(|concern| concern.scope == scope).flat_map(|concern| what(concern).iter().copied()).collect()
}

/// Every template with its built-in text, sorted by name.
pub fn built_in_templates() -> Vec<BuiltInTemplate> {
    let mut all: Vec<BuiltInTemplate> = all().flat_map(|concern| concern.templates.iter().copied()).collect();
    all.sort_unstable();
    all
}

/// Returns the built-in templates, with those in `overrides` (name → text) replaced. Fails with the name and line if a user's template is
/// invalid.
pub fn templates(overrides: &BTreeMap<String, String>) -> Result<Templates, InstallError> {
    Templates::new(&built_in_templates(), overrides)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_file_of_the_folder_is_a_template_of_one_concern() {
        let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/templates")).unwrap();
        let files: BTreeSet<String> = files.map(|file| file.unwrap().file_name().into_string().unwrap()).collect();
        let names: Vec<&str> = built_in_templates().iter().map(|(name, _)| *name).collect();
        assert_eq!(names, files.iter().map(String::as_str).collect::<Vec<_>>());
    }

    #[test]
    fn a_broken_override_is_named() {
        let overrides = BTreeMap::from([("haproxy.cfg".to_owned(), "{{ open".to_owned())]);
        let error = templates(&overrides).err().map(|error| error.to_string());
        assert_eq!(error.as_deref(), Some("template haproxy.cfg cannot be rendered"));
    }

    #[test]
    fn a_value_that_is_missing_is_an_error_and_not_nothing() {
        let templates = templates(&BTreeMap::new()).unwrap();
        assert!(templates.render("haproxy.cfg", serde_json::json!({})).is_err());
    }

    #[test]
    fn names_are_unique() {
        let names: Vec<&str> = all().map(|concern| concern.name).filter(|name| !name.is_empty()).collect();
        assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len(), "{names:?}");
    }
}
