//! Checks that each address belongs to the host that the cluster file names, so that data never ends up under another host's name.

use std::time::Duration;

use futures::future::join_all;

use crate::cluster::{Cluster, Host, Role};
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::host::facts::Facts;
use crate::install::certs::on_hosts::{CertificatePath, KUBELET};
use crate::install::certs::{look_script, parse_look};
use crate::install::{concerns, etcd};
use crate::site::Connected;

const LIMIT: Duration = Duration::from_secs(60);

/// Fails if a host turns out to be another host of the cluster, or does not have its new address yet.
pub async fn refuse_mistaken(cluster: &Cluster, connected: &Connected) -> Result<(), JobError> {
    let places: Vec<&'static CertificatePath> = concerns::certificates()
        .into_iter()
        .filter(|place| place.path == KUBELET || place.path == etcd::CERTIFICATES[0])
        .collect();
    let script = Script::calling(&look_script(&places), LIMIT);
    let asked = cluster.spec.hosts.iter().filter_map(|host| {
        let (machine, script) = (connected.hosts.get(&host.name)?, &script);
        Some(async move { (host, machine.run(script).await) })
    });
    let mut wrong = Vec::new();
    for (host, answer) in join_all(asked).await {
        let Some(facts) = connected.facts.get(&host.name) else { continue };
        let seen = answer.ok().and_then(|answer| parse_look(&places, &answer.stdout).ok()).unwrap_or_default();
        let subjects = seen.files.values().filter_map(|file| Some(file.certificate.as_ref().ok()?.subject.as_str()));
        wrong.extend(mistake(cluster, host, facts, subjects));
    }
    if wrong.is_empty() {
        return Ok(());
    }
    let message = format!("{} does not match the hosts; nothing was changed", cluster.path.display());
    Err(JobError::new(Kind::Preflight, message)
        .details(wrong)
        .hint("give each host its new address first, then write the same addresses into the cluster file"))
}

/// Returns the problem with a host, if any. `subjects` come from certificates issued for that host alone.
fn mistake<'a>(
    cluster: &Cluster,
    host: &Host,
    facts: &Facts,
    subjects: impl Iterator<Item = &'a str>,
) -> Option<String> {
    let named: Vec<&str> = subjects.map(|subject| subject.strip_prefix("system:node:").unwrap_or(subject)).collect();
    // Other software often resets hostnames at boot, so a name only matters if it belongs to another host of the cluster.
    let is_others = |name: &&str| *name != host.name && cluster.host(name).is_some();
    let other = match named.is_empty() {
        true => Some(facts.hostname.as_str()).filter(is_others),
        false => named.into_iter().find(|name| *name != host.name),
    };
    if let Some(other) = other {
        return Some(format!("{}: {} is the address of the host {other}", host.name, host.address));
    }
    let address = host.internal_ipv4();
    let has = facts.addresses.iter().any(|found| found.address == address);
    let used = cluster.has_node(&host.name) || cluster.has_role(&host.name, Role::Etcd);
    (used && !has && !facts.addresses.is_empty())
        .then(|| format!("{}: no interface of the host has the address {address}", host.name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::facts::InterfaceAddress;
    use crate::plan::tests::cluster;

    #[test]
    fn a_host_is_known_by_what_was_made_for_it() {
        let cluster = cluster();
        let node1 = cluster.host("node1").unwrap();
        let told = |hostname: &str, address: &str, subjects: &[&str]| {
            let addresses = vec![InterfaceAddress { interface: "eth0".into(), address: address.into() }];
            let facts = Facts { hostname: hostname.into(), addresses, ..Facts::default() };
            mistake(&cluster, node1, &facts, subjects.iter().copied()).unwrap_or_default()
        };
        assert_eq!(told("node1", "192.0.2.11", &["system:node:node1", "node1"]), "");
        // The service that sets hostnames at boot gave this host another host's name.
        assert_eq!(told("node2", "192.0.2.11", &["node1"]), "");
        assert_eq!(told("vm-7", "192.0.2.11", &[]), "");
        let other = "node1: 192.0.2.11 is the address of the host node2";
        assert_eq!(told("node1", "192.0.2.11", &["system:node:node2"]), other);
        assert_eq!(told("node2", "192.0.2.11", &[]), other);
        assert_eq!(
            told("node1", "192.0.2.99", &["node1"]),
            "node1: no interface of the host has the address 192.0.2.11"
        );
    }
}
