//! Firewall rules: the cluster's hosts, pods and Services may reach a host on every port; all other clients only on its public ports.

use std::collections::BTreeSet;

use crate::cluster::{Cluster, FirewallMode, Host, Role};
use crate::host::Facts;
use crate::host::facts::InterfaceAddress;
use crate::host::part::file_changes::FileChange;
use crate::host::part::{Content, Part};
use crate::install::registry::{RegistryAddress, port_for_nodes};
use crate::install::{kubernetes, service_route, shell};

/// Exists on hosts whose rules `kk` maintains.
const MARK: &str = "/var/lib/kk/firewall";
/// If the sources of zones overlap, firewalld uses the zone whose name sorts first.
const ZONE_FILE: &str = "/etc/firewalld/zones/00-kk.xml";
const SERVICE_FILE: &str = "/etc/firewalld/services/kk.xml";
const NODE_PORTS: &str = "30000-32767";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Firewall {
    Firewalld,
    Ufw,
    /// `nftables.service` with a chain that drops by default. An accept in another table does not override that, so `kk` cannot open it.
    Nftables,
}

impl Firewall {
    pub fn name(self) -> &'static str {
        match self {
            Self::Firewalld => "firewalld",
            Self::Ufw => "ufw",
            Self::Nftables => "nftables",
        }
    }
}

/// How `kk` handles a firewall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    Open,
    Disable,
    Leave,
}

/// The firewalls of one host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HostFirewall {
    pub active: Vec<Firewall>,
    /// The host is in use, and `kk` has never added rules to it.
    inherited: bool,
    /// Sources of the site's own zones. firewalld refuses a source that is in two zones.
    foreign_sources: BTreeSet<String>,
    /// The interfaces that have an address from the cluster file.
    interfaces: BTreeSet<String>,
}

impl HostFirewall {
    pub fn of(cluster: &Cluster, facts: &Facts) -> Self {
        let runs = |unit| facts.unit(unit).is_some_and(|unit| unit.active);
        let firewalld = runs("firewalld.service");
        let active = [
            (Firewall::Firewalld, firewalld),
            (Firewall::Ufw, facts.ufw),
            (Firewall::Nftables, runs("nftables.service") && facts.nftables_drops && !firewalld && !facts.ufw),
        ];
        let active: Vec<Firewall> = active.into_iter().filter_map(|(firewall, on)| on.then_some(firewall)).collect();
        let is_named = |found: &&InterfaceAddress| {
            cluster.spec.hosts.iter().any(|host| host.address == found.address || host.internal_ipv4() == found.address)
        };
        let in_use = facts.joined || facts.kk_units.iter().any(|unit| unit != service_route::UNIT);
        let interfaces = facts.addresses.iter().filter(|_| firewalld).filter(is_named);
        Self {
            active,
            inherited: in_use && !facts.firewall_managed,
            foreign_sources: facts
                .firewall_sources
                .iter()
                .map(|source| source.trim_end_matches("/32").into())
                .collect(),
            interfaces: interfaces.map(|found| found.interface.clone()).collect(),
        }
    }

    pub fn handling(&self, cluster: &Cluster, firewall: Firewall) -> Handling {
        let system = &cluster.spec.system;
        match (system.firewall, firewall) {
            (FirewallMode::Disable, _) => Handling::Disable,
            (FirewallMode::Unchanged, _) | (_, Firewall::Nftables) => Handling::Leave,
            (FirewallMode::Auto, _) if self.inherited || system.skip_configure_os => Handling::Leave,
            (FirewallMode::Auto | FirewallMode::Configure, _) => Handling::Open,
        }
    }

    pub fn parts(&self, cluster: &Cluster, host: &Host) -> Vec<Part> {
        let of = |firewall: &Firewall| match (self.handling(cluster, *firewall), firewall) {
            (Handling::Open, Firewall::Firewalld) => self.firewalld(cluster, host),
            (Handling::Open, Firewall::Ufw) => vec![Part::file(MARK, ""), ufw(cluster, host)],
            (Handling::Disable, _) => vec![disable(*firewall)],
            (Handling::Leave, _) | (Handling::Open, Firewall::Nftables) => Vec::new(),
        };
        self.active.iter().flat_map(of).collect()
    }

    fn firewalld(&self, cluster: &Cluster, host: &Host) -> Vec<Part> {
        let mut sources = sources(cluster);
        sources.retain(|source| !self.foreign_sources.contains(source));
        let ports = public_ports(cluster, host);
        let zone: String = sources.iter().map(|source| format!("  <source address=\"{source}\"/>\n")).collect();
        let service: String = ports
            .iter()
            .map(|(port, protocol)| format!("  <port protocol=\"{protocol}\" port=\"{port}\"/>\n"))
            .collect();
        let rules = sources.iter().map(|source| format!("source {source}\n"));
        let rules: String =
            rules.chain(ports.iter().map(|(port, protocol)| format!("port {port}/{protocol}\n"))).collect();
        let interfaces = Vec::from_iter(self.interfaces.iter().map(String::as_str)).join(" ");
        let script = format!("{}{}", shell::values(&[("interfaces", &interfaces)]), include_str!("firewalld.sh"));
        vec![
            Part::file(MARK, ""),
            Part::file(ZONE_FILE, format!("<zone target=\"ACCEPT\">\n  <short>kk</short>\n{zone}</zone>\n")),
            Part::file(SERVICE_FILE, format!("<service>\n  <short>kk</short>\n{service}</service>\n")),
            open(Firewall::Firewalld, &script, rules),
        ]
    }
}

fn ufw(cluster: &Cluster, host: &Host) -> Part {
    let pods = ranges(&cluster.spec.network.kube_pods_cidr).filter(|_| cluster.has_node(&host.name));
    let routed = pods.flat_map(|range| ["from", "to"].map(|direction| format!("route allow {direction} {range}\n")));
    let ports = public_ports(cluster, host).into_iter();
    let ports = ports.map(|(port, protocol)| format!("allow {}/{protocol}\n", port.replace('-', ":")));
    let rules = sources(cluster).into_iter().map(|source| format!("allow from {source}\n")).chain(routed).chain(ports);
    open(Firewall::Ufw, include_str!("ufw.sh"), rules.collect())
}

fn open(firewall: Firewall, script: &str, rules: String) -> Part {
    let firewall = firewall.name();
    Part::command(
        format!("Add the cluster's rules to {firewall}"),
        format!("{script}kk_is_open"),
        format!("{script}kk_open"),
    )
    .reading(Content::Plain(rules.clone()))
    .showing(Some(FileChange { now: Some(String::new()), then: rules }))
}

fn disable(firewall: Firewall) -> Part {
    let name = firewall.name();
    let (check, apply) = match firewall {
        Firewall::Ufw => ("! grep -qi '^ENABLED=yes' /etc/ufw/ufw.conf".to_owned(), "ufw disable".to_owned()),
        _ => (format!("! systemctl is-active --quiet {name}"), format!("systemctl disable --now {name}")),
    };
    Part::command(format!("Disable the firewall {name}"), check, apply)
}

/// Removes the rules that `kk` has added, and no others.
pub fn remove() -> Part {
    let script = |call: &str| {
        let files = shell::values(&[("mark", MARK), ("zone_file", ZONE_FILE), ("service_file", SERVICE_FILE)]);
        format!("{files}{}{}{call}", include_str!("ufw.sh"), include_str!("remove_rules.sh"))
    };
    Part::command("Remove the cluster's firewall rules", script("kk_are_removed"), script("kk_remove"))
}

fn ranges(both: &str) -> impl Iterator<Item = String> {
    // Normalize to the form that the firewalls print.
    both.split(',').filter_map(|range| Some(range.trim().parse::<ipnet::IpNet>().ok()?.trunc().to_string()))
}

/// The addresses and ranges that are trusted.
fn sources(cluster: &Cluster) -> Vec<String> {
    let addresses = cluster.spec.hosts.iter().flat_map(|host| [Some(host.internal_ipv4()), host.internal_ipv6()]);
    let addresses = addresses.filter_map(|address| Some(address?.parse::<std::net::IpAddr>().ok()?.to_string()));
    let network = &cluster.spec.network;
    addresses.chain(ranges(&network.kube_pods_cidr)).chain(ranges(&network.kube_service_cidr)).collect()
}

/// The ports or ranges that clients outside the cluster connect to, with their protocols.
fn public_ports(cluster: &Cluster, host: &Host) -> BTreeSet<(String, &'static str)> {
    let mut ports = BTreeSet::new();
    if cluster.has_node(&host.name) {
        // On workers, the endpoint's port is that of the load balancer.
        let api = [kubernetes::bind_port(cluster), cluster.spec.control_plane_endpoint.port];
        ports.extend(api.map(|port| (port.to_string(), "tcp")));
        let mut arguments = cluster.spec.kubernetes.apiserver_args.iter().rev();
        let range = arguments.find_map(|one| one.trim_start_matches('-').strip_prefix("service-node-port-range="));
        let range = range.and_then(|range| range.split_once('-'));
        let range = range
            .and_then(|(first, last)| Some(format!("{}-{}", first.parse::<u16>().ok()?, last.parse::<u16>().ok()?)));
        ports.extend(["tcp", "udp"].map(|protocol| (range.clone().unwrap_or_else(|| NODE_PORTS.to_owned()), protocol)));
    }
    if let Some(registry) = RegistryAddress::of(cluster).filter(|_| cluster.has_role(&host.name, Role::Registry)) {
        // `kk status` and `kk registry check` connect to the port that nodes pull from.
        ports.extend([registry.port, port_for_nodes(cluster)].map(|port| (port.to_string(), "tcp")));
    }
    ports
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::facts::parse;
    use crate::plan::tests::cluster;

    const FIREWALLD: &str = "unit=Id=firewalld.service\nunit=LoadState=loaded\nunit=ActiveState=active\n";

    fn rules(cluster: &Cluster, host: &Host, facts: &str) -> String {
        match HostFirewall::of(cluster, &parse(facts)).parts(cluster, host).pop() {
            Some(Part::Command(command)) => command.change.map_or(command.title, |change| change.then),
            _ => String::new(),
        }
    }

    #[test]
    fn a_host_in_use_is_changed_only_when_asked() {
        let mut cluster = cluster();
        let mut changed = |mode, facts: &str| {
            cluster.spec.system.firewall = mode;
            !rules(&cluster, &cluster.spec.hosts[0], &format!("{facts}\nufw=enabled")).is_empty()
        };
        assert!(changed(FirewallMode::Auto, "kk=yes"), "an interrupted first run");
        assert!(!changed(FirewallMode::Auto, "joined=yes") && !changed(FirewallMode::Auto, "kk-unit=registry.service"));
        assert!(changed(FirewallMode::Auto, "joined=yes\nfirewall-managed=yes"));
        assert!(changed(FirewallMode::Configure, "joined=yes") && changed(FirewallMode::Disable, "joined=yes"));
        assert!(!changed(FirewallMode::Unchanged, ""));
    }

    #[test]
    fn each_role_has_its_rules() {
        let mut cluster = cluster();
        cluster.spec.kubernetes.apiserver_args = vec!["service-node-port-range=20000-32767".into()];
        let trusted = format!("firewall-source={}\n{FIREWALLD}", cluster.spec.network.kube_pods_cidr);
        insta::assert_snapshot!(rules(&cluster, cluster.nodes()[0], "ufw=enabled"), @r"
        allow from 192.0.2.11
        allow from 192.0.2.12
        allow from 192.0.2.13
        allow from 192.0.2.14
        allow from 192.0.2.15
        allow from 10.233.64.0/18
        allow from 10.233.0.0/18
        route allow from 10.233.64.0/18
        route allow to 10.233.64.0/18
        allow 20000:32767/tcp
        allow 20000:32767/udp
        allow 6443/tcp
        ");
        insta::assert_snapshot!(rules(&cluster, cluster.registry_hosts()[0], &trusted), @r"
        source 192.0.2.11
        source 192.0.2.12
        source 192.0.2.13
        source 192.0.2.14
        source 192.0.2.15
        source 10.233.0.0/18
        port 443/tcp
        port 5002/tcp
        ");
    }
}
