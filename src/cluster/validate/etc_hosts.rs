//! Checks that each name in the hosts' `/etc/hosts` maps to one address.

use std::net::IpAddr;

use super::Problems;
use crate::cluster::{ClusterFile, ClusterSpec, LoadBalancer, Role, filled};
use crate::yaml::{Problem, YamlPath};

/// A name and its address.
struct HostsFileEntry {
    name: String,
    /// `None` if there is no single address: it differs by host, or the site's DNS resolves it.
    address: Option<String>,
    /// The owner of the name, for messages.
    of: String,
    path: YamlPath,
}

/// Finds names that would map to two addresses. The first would win, and the other would be unreachable.
pub fn guard(file: &ClusterFile, problems: &mut Problems) {
    let spec = filled(file.clone()).spec;
    let mut known: Vec<HostsFileEntry> = Vec::new();
    for entry in entries(&spec) {
        let other = known.iter().find(|other| other.name == entry.name);
        match other.filter(|other| other.address.is_none() || other.address != entry.address) {
            Some(other) => {
                let message = format!("{} is the name of {} and of {}", entry.name, other.of, entry.of);
                let hint = "each name has one address in /etc/hosts: give one of them another name";
                problems.push(Problem::new(entry.path, message).hint(hint));
            }
            None => known.push(entry),
        }
    }
}

fn entries(spec: &ClusterSpec) -> Vec<HostsFileEntry> {
    let mut entries = Vec::new();
    for (index, host) in spec.hosts.iter().enumerate() {
        // Duplicate host names have their own error.
        if host.internal_address.is_empty() || spec.hosts[..index].iter().any(|other| other.name == host.name) {
            continue;
        }
        for name in [host.name.clone(), format!("{}.{}", host.name, spec.kubernetes.cluster_name)] {
            let path = YamlPath::of("spec.hosts").index(index).key("name");
            let (address, of) = (Some(host.internal_ipv4().to_owned()), format!("the host {}", host.name));
            entries.push(HostsFileEntry { name, address, of, path });
        }
    }
    let first = |role: Role| {
        let name = spec.role_groups.0.get(role.name())?.first()?;
        spec.hosts.iter().find(|host| host.name == *name).map(|host| host.internal_ipv4().to_owned())
    };
    let endpoint = &spec.control_plane_endpoint;
    let registry = spec.registry.private_registry.split('/').next().unwrap_or_default();
    let registry = registry.rsplit_once(':').map_or(registry, |(name, _)| name);
    let address = first(Role::Registry);
    // The site's own registry may run on a cluster host.
    if address.is_some() || registry == endpoint.domain {
        let path = YamlPath::of("spec.registry.privateRegistry");
        entries.push(HostsFileEntry { name: registry.to_owned(), address, of: "the registry".into(), path });
    }
    if !endpoint.external_dns {
        let address = match endpoint.internal_loadbalancer {
            LoadBalancer::None if endpoint.address.is_empty() => first(Role::ControlPlane),
            LoadBalancer::None => Some(endpoint.address.clone()),
            // The address differs by host.
            LoadBalancer::Haproxy | LoadBalancer::Keepalived | LoadBalancer::KubeVip => None,
        };
        let path = YamlPath::of("spec.controlPlaneEndpoint.domain");
        entries.push(HostsFileEntry { name: endpoint.domain.clone(), address, of: "the endpoint".into(), path });
    }
    entries.extend(own_lines(&spec.dns.node_etc_hosts));
    entries
}

/// Parses the user's own lines. An IPv6 address does not conflict with an IPv4 one.
fn own_lines(text: &str) -> Vec<HostsFileEntry> {
    let mut entries: Vec<HostsFileEntry> = Vec::new();
    for line in text.lines() {
        let mut words = line.split('#').next().unwrap_or_default().split_whitespace();
        let Some(Ok(IpAddr::V4(address))) = words.next().map(str::parse) else { continue };
        for name in words.map(str::to_lowercase) {
            // Users may deliberately give one name several addresses.
            if !entries.iter().any(|entry| entry.name == name) {
                let of = format!("{address} in dns.nodeEtcHosts");
                let path = YamlPath::of("spec.dns.nodeEtcHosts");
                entries.push(HostsFileEntry { name, address: Some(address.to_string()), of, path });
            }
        }
    }
    entries
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::cluster::read_new as read;
    use crate::yaml;

    /// Returns the problems of a file with two hosts and these additional `spec` fields.
    fn said(fields: Value) -> String {
        let mut spec = json!({
            "hosts": [{ "name": "node1", "address": "192.0.2.11" }, { "name": "node2", "address": "192.0.2.12" }],
            "roleGroups": { "etcd": ["node1"], "control-plane": ["node1"], "worker": ["node2"], "registry": ["node2"] },
        });
        spec.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        let file = json!({
            "apiVersion": "kubekey.kubesphere.io/v1alpha2", "kind": "Cluster", "metadata": { "name": "x" }, "spec": spec,
        });
        let source = yaml::parse("x", file.to_string().as_bytes()).unwrap();
        let errors = read(&source).err().unwrap_or_default().0;
        errors.iter().map(|error| format!("{}\n", error.message)).collect()
    }

    #[test]
    fn a_name_leads_to_one_address() {
        for fine in [
            json!({}),
            // The same address twice.
            json!({ "controlPlaneEndpoint": { "domain": "node1" } }),
            json!({ "registry": { "privateRegistry": "node2:5000" } }),
            json!({ "dns": { "nodeEtcHosts": "192.0.2.11 lb.kubesphere.local\n2001:db8::1 node1\n192.0.2.50 ntp ntp" } }),
            // The site's DNS has one name for both.
            json!({
                "controlPlaneEndpoint": { "domain": "site.example", "externalDNS": true },
                "roleGroups": { "etcd": ["node1"], "control-plane": ["node1"] },
                "registry": { "privateRegistry": "site.example:5000" },
            }),
        ] {
            assert_eq!(said(fine.clone()), "", "{fine}");
        }
        let all: String = [
            json!({ "controlPlaneEndpoint": { "domain": "node2" } }),
            json!({ "controlPlaneEndpoint": { "domain": "node1.cluster.local", "internalLoadbalancer": "haproxy" } }),
            json!({ "controlPlaneEndpoint": { "domain": "dockerhub.kubekey.local" } }),
            json!({
                "controlPlaneEndpoint": { "domain": "site.example" },
                "roleGroups": { "etcd": ["node1"], "control-plane": ["node1"] },
                "registry": { "privateRegistry": "site.example:5000" },
            }),
            json!({ "registry": { "privateRegistry": "node1" } }),
            json!({ "dns": { "nodeEtcHosts": "192.0.2.50 dockerhub.kubekey.local" } }),
        ]
        .into_iter()
        .map(said)
        .collect();
        insta::assert_snapshot!(all, @"
        node2 is the name of the host node2 and of the endpoint
        node1.cluster.local is the name of the host node1 and of the endpoint
        dockerhub.kubekey.local is the name of the registry and of the endpoint
        site.example is the name of the registry and of the endpoint
        node1 is the name of the host node1 and of the registry
        dockerhub.kubekey.local is the name of the registry and of 192.0.2.50 in dns.nodeEtcHosts
        ");
    }

    #[test]
    fn addresses_and_names_of_each_machine_itself_are_refused() {
        let host =
            |name: &str, address: &str| json!([{ "name": name, "address": "192.0.2.11", "internalAddress": address }]);
        let roles = |name: &str| json!({ "etcd": [name], "control-plane": [name] });
        let endpoint = |key: &str, value: &str| json!({ "controlPlaneEndpoint": { key: value } });
        let all: String = [
            json!({ "hosts": host("localhost", "192.0.2.11"), "roleGroups": roles("localhost") }),
            json!({ "hosts": host("a", "127.0.0.1"), "roleGroups": roles("a") }),
            json!({ "hosts": host("a", "169.254.1.1"), "roleGroups": roles("a") }),
            endpoint("domain", "localhost"),
            endpoint("domain", "192.0.2.100"),
            endpoint("address", "127.0.0.2"),
            endpoint("address", "0.0.0.0"),
            endpoint("address", "localhost"),
            // As with KubeKey.
            endpoint("address", "127.0.0.1"),
        ]
        .into_iter()
        .map(said)
        .collect();
        insta::assert_snapshot!(all, @r#"
        "localhost" is the name that every machine has for itself
        spec.hosts[0].internalAddress must be an address by which other hosts reach this one
        spec.hosts[0].internalAddress cannot be that of a host
        "localhost" is the name that every machine has for itself
        192.0.2.100 is an IP address, and domain must be a DNS name
        other hosts cannot reach the API servers at "127.0.0.2"
        other hosts cannot reach the API servers at "0.0.0.0"
        other hosts cannot reach the API servers at "localhost"
        "#);
    }
}
