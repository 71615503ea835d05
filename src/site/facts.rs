//! The host facts that a job needs before planning.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::Hosts;
use super::connect::Connected;
use super::leases::{ask, settle};
use super::skipped_hosts::FailedHosts;
use crate::bundle::Inventory;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::facts::Facts;
use crate::host::part::script::RecordPaths;
use crate::host::{self, MachineError, Script, idle};
use crate::install::concern::ConcernHosts;
use crate::install::folders::{self, ProgramFolder};
use crate::install::{EtcdState, HostFindings, NodeState, concerns, endpoint};
use crate::plan::InstallExtent;
use crate::plan::preflight::{self, PreflightNeeds, Severity};
use crate::run::Leases;
use crate::say;

/// Timeout for inspecting a host's data directories.
const FOLDERS: Duration = Duration::from_secs(60);

/// Gathers facts from all hosts in one round trip each, which also acquires their leases. Unreadable hosts that may be skipped are removed
/// from `hosts`.
pub async fn of(
    hosts: &mut Hosts,
    left_out: &mut FailedHosts,
    leases: &mut Leases,
    events: &Events,
) -> Result<BTreeMap<String, Facts>, JobError> {
    let title = "Check the hosts".to_owned();
    let started = Instant::now();
    events.emit(Event::PhaseStarted { name: "look-at-hosts".into(), title: title.clone() });
    let (mut found, mut failures) = ask(hosts, &leases.script()).await;
    settle(leases, hosts, &mut found, events).await?;
    again_when_idle(hosts, &mut found, &mut failures, events).await;
    let (spared, failures): (BTreeMap<_, _>, BTreeMap<_, _>) =
        failures.into_iter().partition(|(host, _)| left_out.may_skip(host));
    for (host, error) in spared {
        left_out.skip(&host, &error.to_string(), events);
        hosts.remove(&host);
    }
    if !failures.is_empty() {
        return Err(JobError::new(Kind::Host, "the state of some hosts cannot be read; nothing was changed")
            .details(failures.values().map(ToString::to_string)));
    }
    events.emit(Event::PhaseDone { name: "look-at-hosts".into(), title, seconds: started.elapsed().as_secs_f64() });
    Ok(found)
}

/// Adds to the facts the content of the data directories that this installation would use.
pub async fn data_folders(extent: InstallExtent, cluster: &Cluster, connected: &mut Connected) -> Result<(), JobError> {
    let Connected { hosts, facts, left_out, events, .. } = connected;
    let mut failures = Vec::new();
    for (host, error) in look_into_folders(extent, cluster, hosts, facts).await {
        if left_out.may_skip(&host) {
            left_out.skip(&host, &error.to_string(), events);
            hosts.remove(&host);
            facts.remove(&host);
        } else {
            failures.push(error.to_string());
        }
    }
    if failures.is_empty() {
        return Ok(());
    }
    Err(JobError::new(Kind::Host, "the data directories of some hosts cannot be read; nothing was changed")
        .details(failures))
}

/// Adds to the control planes' facts which machine uses the endpoint's virtual IP, if no cluster host has it. A host that does not respond
/// adds nothing.
pub async fn virtual_address(cluster: &Cluster, connected: &mut Connected) {
    let Connected { hosts, facts, .. } = connected;
    let address = &cluster.spec.control_plane_endpoint.address;
    let ours = facts.values().any(|facts| facts.addresses.iter().any(|found| found.address == *address));
    let Some(script) = endpoint::neighbour_script(cluster).filter(|_| !ours) else { return };
    let script = &Script::calling(&script, FOLDERS);
    let asked = cluster.control_planes().into_iter().filter_map(|host| Some((&host.name, hosts.get(&host.name)?)));
    let asked = asked.map(|(name, machine)| async move { (name, machine.run(script).await) });
    for (host, answer) in futures::future::join_all(asked).await {
        if let (Some(facts), Ok(answer)) = (facts.get_mut(host), answer) {
            facts.neighbour = endpoint::neighbour(&answer.stdout);
        }
    }
}

/// Adds the content of the data directories to the facts, for hosts that are only inspected. Returns the hosts that did not respond.
pub async fn look_into_folders(
    extent: InstallExtent,
    cluster: &Cluster,
    hosts: &Hosts,
    facts: &mut BTreeMap<String, Facts>,
) -> Vec<(String, MachineError)> {
    let asked = cluster.spec.hosts.iter().filter_map(|host| {
        let data = used_by(extent, cluster, host);
        let machine = hosts.get(&host.name).filter(|_| !data.is_empty())?;
        let script = Script::calling(&folders::foreign_script(cluster, &data), FOLDERS);
        Some(async move { (host, machine.run(&script).await) })
    });
    let mut failures = Vec::new();
    for (host, answer) in futures::future::join_all(asked).await {
        match (answer, facts.get_mut(&host.name)) {
            (Ok(output), Some(facts)) => {
                facts.data_folders = folders::read(&used_by(extent, cluster, host), &output.stdout);
            }
            (Ok(_), None) => {}
            (Err(error), _) => failures.push((host.name.clone(), error)),
        }
    }
    failures
}

/// Returns the data directories that this installation uses on a host.
fn used_by(extent: InstallExtent, cluster: &Cluster, host: &Host) -> Vec<&'static ProgramFolder> {
    let used = concerns::on(cluster, host).filter(|concern| match extent {
        InstallExtent::Os | InstallExtent::Application => false,
        InstallExtent::Registry => concern.scope == ConcernHosts::Registry,
        InstallExtent::Cluster => true,
    });
    used.filter_map(|concern| concern.data).collect()
}

/// Queries each busy host again once it is idle, so that plans are not built from changing facts.
async fn again_when_idle(
    hosts: &Hosts,
    found: &mut BTreeMap<String, Facts>,
    failures: &mut BTreeMap<String, MachineError>,
    events: &Events,
) {
    let busy: Vec<String> = found.iter().filter(|(_, facts)| facts.busy).map(|(host, _)| host.clone()).collect();
    if busy.is_empty() {
        return;
    }
    let message = format!("Waiting for commands of an earlier run on {}.", busy.join(", "));
    events.emit(Event::Note { message });
    let asked = busy.iter().filter_map(|host| hosts.get(host)).map(|machine| async move {
        idle::wait(machine.as_ref(), &RecordPaths::default(), idle::LIMIT).await?;
        host::facts::gather(machine.as_ref()).await
    });
    for (host, facts) in busy.iter().zip(futures::future::join_all(asked).await) {
        found.remove(host);
        match facts {
            Ok(facts) => drop(found.insert(host.clone(), facts)),
            Err(error) => drop(failures.insert(host.clone(), error)),
        }
    }
}

/// Runs the preflight checks for an installation of this extent, on the hosts with facts. Reports warnings. Errors stop the job before any
/// host is changed, except on hosts that may be skipped, which are skipped.
pub fn preflight(
    extent: InstallExtent,
    cluster: &Cluster,
    inventory: &Inventory,
    connected: &mut Connected,
) -> Result<(), JobError> {
    let needs = PreflightNeeds::within(extent, cluster, inventory);
    let facts = connected.facts_within(extent, cluster);
    let Connected { left_out, events, .. } = connected;
    let mut findings = preflight::check(cluster, &facts, &needs);
    findings.retain(|finding| match &finding.host {
        Some(host) if finding.severity == Severity::Error && left_out.may_skip(host) => {
            left_out.skip(host, &finding.to_string(), events);
            false
        }
        _ => true,
    });
    let (errors, warnings): (Vec<_>, Vec<_>) =
        findings.into_iter().partition(|finding| finding.severity == Severity::Error);
    for message in preflight::lines(&warnings) {
        events.emit(Event::Warning { message });
    }
    if errors.is_empty() {
        return Ok(());
    }
    // Hosts often share a finding, so deduplicate the hints.
    let mut hints: Vec<String> = Vec::new();
    for hint in errors.iter().filter_map(|finding| finding.hint.as_ref()) {
        if !hints.contains(hint) {
            hints.push(hint.clone());
        }
    }
    let count = errors.len();
    let message = say!("{count} checks failed; no host was changed", count);
    let mut error = JobError::new(Kind::Preflight, message).details(preflight::lines(&errors));
    error.hints = hints;
    Err(error.hint("if a check does not apply to this site, spec.preflight.ignore: [NAME] turns it into a warning"))
}

/// Returns the findings of all hosts, including those that were skipped before they could be queried.
pub fn all_found(cluster: &Cluster, inventory: &Inventory, connected: &Connected) -> BTreeMap<String, HostFindings> {
    let Connected { facts, left_out, .. } = connected;
    let unseen = left_out.names().into_iter().map(|host| (host, unseen(inventory)));
    unseen.chain(facts.iter().map(|(host, facts)| (host.clone(), HostFindings::of(cluster, facts)))).collect()
}

/// Assumes that a host that cannot be queried is a member, so that the other hosts' state does not look wrong because of it.
pub fn unseen(inventory: &Inventory) -> HostFindings {
    HostFindings {
        arch: inventory.arches.first().cloned().unwrap_or_default(),
        node: NodeState::Joined,
        etcd: EtcdState::Member,
        etcd_runs: true,
        ..HostFindings::default()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::event::silent;
    use crate::host::Machine;
    use crate::host::local::LocalShell;

    #[tokio::test]
    async fn a_worker_that_cannot_be_looked_at_may_be_left_out() {
        let hosts = || {
            let deaf = LocalShell { shell: vec!["false".into()], ..LocalShell::new("node4") };
            let all = [LocalShell::new("node1"), deaf].map(|one| (one.name.clone(), Arc::new(one) as Arc<dyn Machine>));
            Hosts::from(all)
        };
        let mut left_out = FailedHosts::of(&crate::plan::tests::cluster(), true);
        let mut some = hosts();
        let mut leases = Leases::none(&some);
        let facts = of(&mut some, &mut left_out, &mut leases, &silent()).await.unwrap();
        assert_eq!(Vec::from_iter(facts.keys()), ["node1"]);
        assert_eq!(Vec::from_iter(some.keys()), ["node1"], "nothing more is asked of it");
        assert!(left_out.reasons()["node4"].starts_with("node4: "), "{:?}", left_out.reasons());

        let error = of(&mut hosts(), &mut FailedHosts::default(), &mut leases, &silent()).await.unwrap_err();
        assert_eq!(error.to_string(), "the state of some hosts cannot be read; nothing was changed");
    }
}
