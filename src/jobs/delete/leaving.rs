//! Checks before hosts leave a cluster: the lead control plane, the state of etcd, and the pods on the node. Also reports the foreign
//! files that remain on the hosts.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::Script;
use crate::host::facts::Facts;
use crate::install::concern::ConcernHosts;
use crate::install::drain::{self, PodOnNode};
use crate::install::etcd::membership;
use crate::install::{concerns, folders};
use crate::plan::leave::{EtcdView, LeaveRefusal};
use crate::site::Hosts;

/// The timeout for a query on a host, which includes waiting for members that are down.
const PATIENCE: Duration = Duration::from_secs(60);

/// Converts a refusal into a message for the user.
pub fn refused(refusal: &LeaveRefusal) -> JobError {
    let kind = if matches!(refusal, LeaveRefusal::Unknown { .. }) { Kind::File } else { Kind::Preflight };
    JobError::new(kind, format!("{refusal}; nothing was changed"))
        .details(refusal.details().iter().cloned())
        .hint(refusal.hint())
}

/// Returns the control plane from which the cluster is managed: the first remaining one that has joined.
pub fn lead<'a>(after: &'a Cluster, facts: &BTreeMap<String, Facts>) -> Result<&'a str, JobError> {
    let is_node = |name: &str| facts.get(name).is_some_and(|facts| facts.joined && facts.admin_conf);
    let lead = after.control_planes().into_iter().find(|host| is_node(&host.name));
    lead.map(|host| host.name.as_str()).ok_or_else(|| {
        JobError::new(
            Kind::Preflight,
            "none of the remaining control planes is a node of the cluster; nothing was changed",
        )
        .hint("kk create cluster completes an interrupted installation")
    })
}

/// Returns the state of etcd from the first remaining member that responds; `None` if none does.
pub async fn etcd(after: &Cluster, hosts: &Hosts) -> Option<EtcdView> {
    let mut views = Vec::new();
    for host in after.etcd_hosts() {
        let Some(machine) = hosts.get(&host.name) else { continue };
        let answer = machine.run(&Script::calling(&membership::look(after), PATIENCE)).await;
        let members = answer.ok().and_then(|output| membership::parse(&output.stdout));
        views.extend(members.map(|members| EtcdView { via: host.name.clone(), members }));
        if !views.is_empty() {
            break;
        }
    }
    views.pop()
}

/// Lists the pods on a node through the API.
pub async fn pods(lead: &str, node: &str, hosts: &Hosts) -> Result<Vec<PodOnNode>, JobError> {
    let fail = |reason: String| {
        JobError::new(Kind::Host, format!("{lead} cannot list the pods on {node}: {reason}; nothing was changed"))
    };
    let machine = hosts.get(lead).ok_or_else(|| fail("it is not connected".into()))?;
    let script = Script::calling(&drain::pods(node), PATIENCE);
    let output = machine.run(&script).await.map_err(|error| fail(error.to_string()))?;
    match output.status {
        0 => Ok(drain::read_pods(&output.stdout)),
        status => Err(fail(format!("exit status {status}: {}", output.complaint()))),
    }
}

/// Reports what remains in the directories that kk used. `registry` means that the registry was removed too.
pub async fn tell_remains(cluster: &Cluster, gone: &[&Host], registry: bool, hosts: &Hosts, events: &Events) {
    let asked = gone.iter().filter_map(|host| {
        let machine = hosts.get(&host.name)?;
        let used = concerns::on(cluster, host).filter(|concern| registry || concern.scope != ConcernHosts::Registry);
        let data: Vec<_> = used.filter_map(|concern| concern.data).collect();
        let script = Script::calling(&folders::left_script(cluster, &data), PATIENCE);
        Some(async move { (&host.name, data, machine.run(&script).await) })
    });
    for (host, data, answer) in futures::future::join_all(asked).await {
        // The removal is complete even if the host does not respond.
        let Ok(output) = answer else { continue };
        for folder in folders::read(&data, &output.stdout).into_iter().filter(|folder| !folder.holds.is_empty()) {
            let (real, names) = (folder.real, folder.holds.join(", "));
            let message = format!("{host}: {real} is kept, because it has files that are not kk's: {names}");
            events.emit(Event::Warning { message });
        }
    }
}
