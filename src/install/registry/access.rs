//! How the operator and the nodes connect to the private registry.

use super::{RegistryAddress, harbor};
use crate::cluster::{Cluster, Host, RegistryAuth};
use crate::image::registry::RegistryAccess;
use crate::image::{AllowedHost, Egress};
use crate::install::RegistryAccounts;
use crate::install::certs::Keys;

/// The registry on one of its hosts, or the site's external registry.
#[derive(Clone, Debug)]
pub struct Instance {
    pub access: RegistryAccess,
    /// The cluster host and port, for connections through its SSH session; `None` for an external registry.
    pub runs_on: Option<(String, u16)>,
}

impl Instance {
    /// Returns the cluster host that this instance runs on.
    pub fn host(&self) -> Option<&str> {
        self.runs_on.as_ref().map(|(host, _)| host.as_str())
    }
}

/// Returns every registry instance that the operator's machine pushes to; all contain the same images. Instances that share storage count
/// as one.
pub fn instances(cluster: &Cluster, accounts: &RegistryAccounts, keys: &Keys) -> Vec<Instance> {
    let port = RegistryAddress::of(cluster).map_or(super::HTTPS, |address| address.port);
    let mut all = on_each_host(cluster, for_operator(cluster, accounts, keys), port);
    if harbor::share_data(cluster) {
        all.truncate(1);
    }
    all
}

/// Returns the registry on each of its hosts with an account that has full access: Harbor's administrator, or else the operator's.
pub fn administered(cluster: &Cluster, accounts: &RegistryAccounts, keys: &Keys) -> Vec<Instance> {
    let mut all = instances(cluster, accounts, keys);
    if let Some(secrets) = &accounts.harbor {
        for instance in &mut all {
            instance.access.username = Some(harbor::ADMIN.into());
            instance.access.password = Some(secrets.admin.clone());
        }
    }
    all
}

/// Returns the registry on each of its hosts, with the access that nodes use to pull.
pub fn instances_for_nodes(cluster: &Cluster, accounts: &RegistryAccounts, keys: &Keys) -> Vec<Instance> {
    on_each_host(cluster, for_nodes(cluster, accounts, keys), super::port_for_nodes(cluster))
}

fn on_each_host(cluster: &Cluster, access: Option<RegistryAccess>, port: u16) -> Vec<Instance> {
    let Some(access) = access else { return Vec::new() };
    let hosts = cluster.registry_hosts();
    if hosts.is_empty() {
        return vec![Instance { access, runs_on: None }];
    }
    let on = |host: &&Host| Instance {
        access: RegistryAccess { address: host.address.parse().ok(), ..access.clone() },
        runs_on: Some((host.name.clone(), port)),
    };
    hosts.iter().map(on).collect()
}

/// Returns the operator's access to the registry (the first instance, if there are several); `None` if the cluster file has no registry.
pub fn for_operator(cluster: &Cluster, accounts: &RegistryAccounts, keys: &Keys) -> Option<RegistryAccess> {
    let address = RegistryAddress::of(cluster)?;
    let host = cluster.registry_name()?;
    let auth = cluster.spec.registry.auths.get(&host).cloned().unwrap_or_default();
    let mut access = RegistryAccess {
        address: address.for_operator(),
        plain_http: auth.plain_http || cluster.spec.registry.plain_http || is_insecure(cluster, &address, &host),
        skip_tls_verify: auth.skip_tls_verify,
        egress: egress(cluster, &host, &auth),
        host,
        ..RegistryAccess::default()
    };
    if address.is_ours() {
        access.username = Some(accounts.operator.username.clone());
        access.password = Some(accounts.operator.password.clone());
        access.ca_pem = Some(keys.registry_trust());
    } else {
        access.username = (!auth.username.is_empty()).then_some(auth.username);
        access.password = auth.password;
        let tls = keys.registries.get(&access.host).cloned().unwrap_or_default();
        (access.ca_pem, access.identity) = (tls.ca_pem, tls.identity);
    }
    Some(access)
}

/// KubeKey files mark a private registry without TLS this way. The registry that kk installs always has TLS.
fn is_insecure(cluster: &Cluster, address: &RegistryAddress, host: &String) -> bool {
    !address.is_ours() && cluster.spec.registry.insecure_registries.contains(host)
}

/// Returns the nodes' access to the registry; `None` if the cluster file has none. An external registry has no separate port for nodes, and
/// its administrator must make their account pull-only.
pub fn for_nodes(cluster: &Cluster, accounts: &RegistryAccounts, keys: &Keys) -> Option<RegistryAccess> {
    let mut access = for_operator(cluster, accounts, keys)?;
    let (address, pull) = (RegistryAddress::of(cluster)?, &cluster.spec.registry.pull);
    if address.is_ours() {
        access.host = format!("{}:{}", address.name, super::port_for_nodes(cluster));
        access.username = Some(accounts.nodes.username.clone());
        access.password = Some(accounts.nodes.password.clone());
    } else if !pull.username.is_empty() {
        access.username = Some(pull.username.clone());
        access.password = pull.password.clone();
    }
    Some(access)
}

/// The registry may redirect to the cluster's own hosts, and to those that the cluster file allows.
fn egress(cluster: &Cluster, host: &str, auth: &RegistryAuth) -> Egress {
    let own = cluster.spec.hosts.iter().flat_map(|host| {
        let addresses = std::iter::once(host.address.as_str()).chain(host.internal_address.split(','));
        let addresses: Vec<AllowedHost> =
            addresses.map(str::trim).filter(|name| !name.is_empty()).map(AllowedHost::named).collect();
        let address = host.address.parse().ok();
        addresses
            .into_iter()
            .chain(address.map(|address| AllowedHost { name: host.name.clone(), address: Some(address) }))
    });
    let allowed = own.chain(auth.allowed_hosts.iter().map(AllowedHost::named)).collect();
    Egress::Inside { allowed, setting: format!("in spec.registry.auths.\"{host}\".allowedHosts of the cluster file") }
}
