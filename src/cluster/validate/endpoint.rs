//! Validates the control plane endpoint.

use std::net::IpAddr;

use super::{Problems, roles};
use crate::cluster::{ClusterSpec, LoadBalancer, Role, names};
use crate::yaml::{Problem, YamlPath};

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let all = YamlPath::of("spec.controlPlaneEndpoint");
    let endpoint = &spec.control_plane_endpoint;
    let balancer = endpoint.internal_loadbalancer;
    problems.port(all.key("port"), endpoint.port);
    if !names::is_dns_name(&endpoint.domain) {
        problems.add(all.key("domain"), format!("{:?} cannot be the name of the endpoint", endpoint.domain));
    } else if names::is_loopback(&endpoint.domain) {
        let message = format!("{:?} is the name that every machine has for itself", endpoint.domain);
        problems.push(Problem::new(all.key("domain"), message).hint("remove domain"));
    }

    let address = all.key("address");
    if leads_nowhere(&endpoint.address) {
        let message = format!("other hosts cannot reach the API servers at {:?}", endpoint.address);
        let hint = "name the address of a load balancer, or leave address empty";
        problems.push(Problem::new(address, message).hint(hint));
    } else if !endpoint.address.is_empty() && !names::is_host(&endpoint.address) {
        problems.add(address, format!("{:?} is neither an address nor a host name", endpoint.address));
    } else if balancer == LoadBalancer::Haproxy && !endpoint.address.is_empty() {
        let message = "internalLoadbalancer: haproxy needs no address, but one is set";
        let hint = "with haproxy, every host reaches the API servers through itself; leave address empty, or leave \
                    internalLoadbalancer empty and use the load balancer at that address";
        problems.push(Problem::new(address, message).hint(hint));
    } else if balancer.is_virtual() {
        virtual_address(spec, &all, problems);
    } else if endpoint.external_dns && !endpoint.address.is_empty() {
        let message = "with externalDNS: true the site's DNS has the endpoint's address, but another one is set";
        problems.push(Problem::new(address, message).hint("leave address empty"));
    }

    let control_planes = roles::members(spec, Role::ControlPlane).len();
    let balanced = balancer != LoadBalancer::None || !endpoint.address.is_empty() || endpoint.external_dns;
    if control_planes > 1 && !balanced {
        let message = format!("{control_planes} control planes need a load balancer in front of them");
        let hint = "set internalLoadbalancer: haproxy, or address to that of a load balancer of the site";
        problems.push(Problem::new(all, message).hint(hint));
    }
}

/// Rejects an IP address as the endpoint's name.
pub fn guard(spec: &ClusterSpec, problems: &mut Problems) {
    let endpoint = &spec.control_plane_endpoint;
    if endpoint.domain.parse::<IpAddr>().is_ok() && !endpoint.external_dns && !names::is_loopback(&endpoint.domain) {
        let message = format!("{} is an IP address, and domain must be a DNS name", endpoint.domain);
        let hint = "write it into address and remove domain; if nodes of a running cluster use this address for the \
                    API, set externalDNS: true";
        problems.push(Problem::new(YamlPath::of("spec.controlPlaneEndpoint.domain"), message).hint(hint));
    }
}

/// Whether an address is loopback, unspecified or multicast. Like KubeKey, kk treats 127.0.0.1 as unset.
fn leads_nowhere(address: &str) -> bool {
    let own = |ip: IpAddr| (ip.is_loopback() && address != "127.0.0.1") || ip.is_unspecified() || ip.is_multicast();
    address.parse().map_or_else(|_| names::is_loopback(address), own)
}

/// The virtual IP must be unused, because the load balancer moves it between control planes.
fn virtual_address(spec: &ClusterSpec, all: &YamlPath, problems: &mut Problems) {
    let endpoint = &spec.control_plane_endpoint;
    let (balancer, address) = (endpoint.internal_loadbalancer, all.key("address"));
    if endpoint.address.is_empty() {
        let message = format!("internalLoadbalancer: {balancer} needs the virtual IP in address");
        problems.add(all.key("internalLoadbalancer"), message);
    } else if endpoint.address.parse::<std::net::Ipv4Addr>().is_err() {
        problems.add(address, format!("{:?} is not an IPv4 address, and {balancer} needs one", endpoint.address));
    } else if let Some(host) =
        spec.hosts.iter().find(|host| [host.internal_ipv4(), &host.address].contains(&endpoint.address.as_str()))
    {
        let message = format!("{} is the address of {} already", endpoint.address, host.name);
        let hint = "choose an unused address of the same network";
        problems.push(Problem::new(address, message).hint(hint));
    }
    if endpoint.external_dns {
        let message = format!("the site's DNS must resolve {} to {}", endpoint.domain, endpoint.address);
        let hint = "remove externalDNS: kk writes the name into /etc/hosts of all hosts";
        problems.push(Problem::new(all.key("externalDNS"), message).hint(hint));
    }
}
