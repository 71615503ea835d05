//! The address of the private registry.

use std::net::IpAddr;

use crate::cluster::{Cluster, Host};

/// The HTTPS port, used if a registry's name has no port.
pub const HTTPS: u16 = 443;

/// The address of the private registry: the name used in image references, and the cluster hosts that run it.
#[derive(Clone, Debug)]
pub struct RegistryAddress<'a> {
    /// The host name or address without a port; an IPv6 address includes its brackets.
    pub name: String,
    pub port: u16,
    /// In cluster file order; empty for an external registry.
    pub hosts: Vec<&'a Host>,
    /// The virtual IP shared by its hosts, if any.
    moves: Option<&'a str>,
}

impl<'a> RegistryAddress<'a> {
    /// Returns `None` if the cluster file has no registry.
    pub fn of(cluster: &'a Cluster) -> Option<Self> {
        let written = cluster.registry_name()?;
        let port = written.rsplit_once(':').and_then(|(name, port)| Some((name, port.parse().ok()?)));
        let (name, port) = port.map_or((written.clone(), HTTPS), |(name, port)| (name.to_owned(), port));
        let moves = Some(cluster.spec.registry.virtual_address.as_str()).filter(|address| !address.is_empty());
        Some(Self { name, port, hosts: cluster.registry_hosts(), moves })
    }

    /// Whether hosts of the cluster run it.
    pub fn is_ours(&self) -> bool {
        !self.hosts.is_empty()
    }

    /// Returns the address that the name resolves to on cluster hosts; `None` for an external registry, which DNS resolves.
    pub fn leads_to(&self) -> Option<&'a str> {
        let first = self.hosts.first()?;
        Some(self.moves.unwrap_or_else(|| first.internal_ipv4()))
    }

    /// The address of its first host as the operator's machine reaches it.
    pub fn for_operator(&self) -> Option<IpAddr> {
        self.hosts.first()?.address.parse().ok()
    }
}

/// Returns the port on which nodes pull from the registry that kk installs. Harbor has access control and needs no second port.
pub fn port_for_nodes(cluster: &Cluster) -> u16 {
    match cluster.spec.registry.kind.is_harbor() {
        true => RegistryAddress::of(cluster).map_or(HTTPS, |address| address.port),
        false => cluster.spec.registry.pull.port,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn the_name_says_which_port() {
        let mut cluster = cluster();
        for (written, name, port) in [
            ("reg.local", "reg.local", 443),
            ("reg.local:5000", "reg.local", 5000),
            ("[2001:db8::1]:5000", "[2001:db8::1]", 5000),
            ("[2001:db8::1]", "[2001:db8::1]", 443),
        ] {
            cluster.spec.registry.private_registry = written.into();
            let address = RegistryAddress::of(&cluster).unwrap();
            assert_eq!((address.name.as_str(), address.port), (name, port), "{written}");
        }
    }
}
