//! The marked blocks that `kk` writes into `/etc/hosts` on each host. The rest of the file is unchanged.

use crate::cluster::Cluster;
use crate::host::part::{FileBlock, Part};
use crate::install::registry::RegistryAddress;

/// Returns the entries for all hosts and the registry, so that nothing depends on the site's DNS. Nodes reach each other by address, so if
/// OS configuration is skipped, only the registry is listed.
pub fn all(cluster: &Cluster) -> Part {
    let spec = &cluster.spec;
    let mut lines = String::new();
    for host in spec.hosts.iter().filter(|_| !spec.system.skip_configure_os) {
        let (address, name) = (host.internal_ipv4(), &host.name);
        lines.push_str(&format!("{address} {name}.{} {name}\n", spec.kubernetes.cluster_name));
    }
    if let Some(address) = RegistryAddress::of(cluster)
        && let Some(leads_to) = address.leads_to()
    {
        lines.push_str(&format!("{leads_to} {}\n", address.name));
    }
    for line in spec.dns.node_etc_hosts.lines().filter(|line| !line.trim().is_empty()) {
        lines.push_str(line.trim());
        lines.push('\n');
    }
    Part::Block(FileBlock { path: "/etc/hosts".into(), marker: "hosts".into(), content: lines.into() })
}

/// Returns the entry for the API endpoint's name; `None` if the site's DNS resolves it.
pub fn endpoint(cluster: &Cluster, address: &str) -> Option<Part> {
    let endpoint = &cluster.spec.control_plane_endpoint;
    (!endpoint.external_dns).then(|| {
        Part::Block(FileBlock {
            path: "/etc/hosts".into(),
            marker: "endpoint".into(),
            content: format!("{address} {}\n", endpoint.domain).into(),
        })
    })
}
