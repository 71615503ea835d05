//! Tests each check on hosts that are healthy except for one thing.

mod existing;
mod hardened;
mod machine;

use std::collections::BTreeMap;

use super::*;
use crate::cluster::{ClusterSpec, LoadBalancer, NetworkPlugin, RoleGroups};
use crate::host::Clearing;
use crate::host::facts::{DataFolder, Feature, InterfaceAddress, Listener, Mount, Neighbour, Os, Swap, UnitFact};
use crate::plan::InstallExtent;

const GIB: u64 = 1 << 30;

fn cluster() -> Cluster {
    let host = |name: &str, last: u8| Host {
        name: name.into(),
        address: format!("10.0.0.{last}"),
        internal_address: format!("10.0.0.{last}"),
        ..Host::default()
    };
    let mut spec = ClusterSpec {
        hosts: vec![host("master", 1), host("worker", 2), host("store", 3)],
        role_groups: RoleGroups(BTreeMap::from([
            ("control-plane".into(), vec!["master".into()]),
            ("etcd".into(), vec!["master".into()]),
            ("worker".into(), vec!["worker".into()]),
            ("registry".into(), vec!["store".into()]),
        ])),
        ..ClusterSpec::default()
    };
    spec.kubernetes.version = "v1.35.4".into();
    spec.network.plugin = NetworkPlugin::Flannel;
    spec.control_plane_endpoint.internal_loadbalancer = LoadBalancer::Haproxy;
    spec.registry.private_registry = "registry.local".into();
    Cluster { name: "test".into(), spec, path: "cluster.yaml".into() }
}

fn healthy(host: &Host) -> Facts {
    let every = commands::EVERYWHERE.iter().chain(commands::NODES).chain(commands::LATER);
    Facts {
        arch: "amd64".into(),
        system: "Linux".into(),
        kernel: "6.1.0-26-amd64".into(),
        hostname: "srv".into(),
        os: Os { id: "debian".into(), version: "12".into(), name: "Debian GNU/Linux 12 (bookworm)".into() },
        machine_id: format!("id-of-{}", host.name),
        cpus: 2,
        memory: 4 * GIB,
        mounts: vec![
            Mount { path: "/".into(), size: 40 * GIB, free: 30 * GIB },
            Mount { path: "/data".into(), size: 100 * GIB, free: 90 * GIB },
        ],
        listening: vec![Listener { address: "0.0.0.0".into(), port: 22, process: Some("sshd".into()) }],
        addresses: vec![
            InterfaceAddress { interface: "lo".into(), address: "127.0.0.1".into() },
            InterfaceAddress { interface: "eth0".into(), address: host.internal_address.clone() },
        ],
        default_interface: Some("eth0".into()),
        cgroup: 2,
        controllers: ["cpu", "cpuset", "memory", "pids"].map(String::from).into(),
        features: ["overlay", "bridge-netfilter", "vxlan", "iptables-nat"]
            .map(|name| (name.to_string(), Feature::Present))
            .into(),
        commands: every.map(|tool| tool.0.to_string()).collect(),
        systemd: Some("running".into()),
        clock_ahead: Some(0.02),
        ..Facts::default()
    }
}

fn needs() -> PreflightNeeds {
    let node = BTreeMap::from([("/usr/local".to_string(), GIB), ("/var/lib/containerd".to_string(), 2 * GIB)]);
    let bytes = BTreeMap::from([
        ("master".to_string(), node.clone()),
        ("worker".to_string(), node),
        ("store".to_string(), BTreeMap::from([("/mnt/registry".to_string(), 4 * GIB)])),
    ]);
    let largest = BTreeMap::from([("worker".to_string(), 100 << 20)]);
    PreflightNeeds { arches: vec!["amd64".into()], bytes, largest, ..PreflightNeeds::default() }
}

/// Returns the findings after applying these changes to the cluster file and to healthy hosts.
fn found(change: impl FnOnce(&mut Cluster, &mut BTreeMap<String, Facts>)) -> String {
    let mut cluster = cluster();
    let mut facts = cluster.spec.hosts.iter().map(|host| (host.name.clone(), healthy(host))).collect();
    change(&mut cluster, &mut facts);
    check(&cluster, &facts, &needs()).iter().map(|finding| format!("{:?}: {finding}\n", finding.severity)).collect()
}

fn on<'a>(facts: &'a mut BTreeMap<String, Facts>, host: &str) -> &'a mut Facts {
    facts.get_mut(host).unwrap()
}

fn listen(port: u16, process: Option<&str>) -> Listener {
    Listener { address: "*".into(), port, process: process.map(String::from) }
}

fn unit(name: &str, active: bool) -> UnitFact {
    UnitFact { name: name.into(), active, path: format!("/lib/systemd/system/{name}") }
}

#[test]
fn nothing_is_found_on_healthy_hosts() {
    assert_eq!(found(|_, _| {}), "");
}

#[test]
fn every_finding_is_of_a_check_in_the_table() {
    let mut names: Vec<&str> = CHECKS.iter().map(|(name, _)| *name).collect();
    let sorted = {
        let mut sorted = names.clone();
        sorted.sort_unstable();
        sorted
    };
    assert_eq!(names, sorted);
    names.dedup();
    assert_eq!(names.len(), CHECKS.len());
    let sources = [
        include_str!("../clearing.rs"),
        include_str!("../clocks.rs"),
        include_str!("../commands.rs"),
        include_str!("../endpoint.rs"),
        include_str!("../etcd.rs"),
        include_str!("../existing.rs"),
        include_str!("../folders.rs"),
        include_str!("../identity.rs"),
        include_str!("../kernel.rs"),
        include_str!("../latency.rs"),
        include_str!("../machine.rs"),
        include_str!("../platform.rs"),
        include_str!("../ports.rs"),
        include_str!("../security.rs"),
        include_str!("../space.rs"),
        include_str!("../../../install/network/mod.rs"),
    ]
    .concat();
    for name in names {
        assert!(sources.contains(&format!("\"{name}\"")), "{name} is no check's");
    }
}

#[test]
fn the_virtual_address() {
    let found = found(|cluster, facts| {
        cluster.spec.control_plane_endpoint.internal_loadbalancer = LoadBalancer::Keepalived;
        cluster.spec.control_plane_endpoint.address = "10.0.0.100".into();
        on(facts, "master").neighbour = Some(Neighbour::Machine("02:42:c6:12:06:0b".into()));
    });
    insta::assert_snapshot!(found, @"Error: master: the virtual IP 10.0.0.100 is in use by another machine (02:42:c6:12:06:0b) [endpoint]");
}

#[test]
fn what_hosts_share_is_one_line() {
    let finding = |host: Option<&str>, message: &str| Finding {
        host: host.map(str::to_owned),
        check: "swap",
        severity: Severity::Warning,
        message: message.into(),
        hint: None,
    };
    let all = [finding(Some("node1"), "swap is on"), finding(None, "odd"), finding(Some("node2"), "swap is on")];
    assert_eq!(lines(&all), ["node1, node2: swap is on [swap]", "odd [swap]"]);
}

#[test]
fn ignored_checks() {
    insta::assert_snapshot!(found(|cluster, facts| {
        cluster.spec.preflight.ignore = vec!["memory".into(), "swop".into(), "everything".into()];
        on(facts, "master").memory = GIB;
        on(facts, "worker").cgroup = 1;
    }), @r#"
    Error: spec.preflight.ignore names the check "swop", which does not exist [ignore]
    Error: spec.preflight.ignore names the check "everything", which does not exist [ignore]
    Error: worker: the host uses cgroup v1, which the kubelet of v1.35 refuses [cgroups]
    Warning: master: a control plane needs 1700 MiB of memory, and the host has 1024 MiB [memory]
    "#);
    let mut cluster = cluster();
    cluster.spec.preflight.ignore = vec!["swop".into()];
    let findings = check(&cluster, &BTreeMap::new(), &needs());
    assert_eq!(findings[0].hint.as_deref(), Some("did you mean \"swap\"?"));
}

#[test]
fn members_of_etcd() {
    let two = |cluster: &mut Cluster| {
        cluster.spec.role_groups.0.insert("etcd".into(), vec!["master".into(), "worker".into()])
    };
    insta::assert_snapshot!(found(|cluster, _| {
        two(cluster);
    }), @"Error: etcd has 2 members, and must have an odd number of them [etcd-members]");
    insta::assert_snapshot!(found(|cluster, facts| {
        two(cluster);
        on(facts, "worker").etcd_member = true;
    }), @"Warning: etcd has 2 members, which tolerate no more failures than 1 [etcd-members]");
}
