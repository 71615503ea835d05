//! Compares the hosts with what `kk` last installed, by rebuilding the installation plan without running it.

use std::collections::BTreeMap;

use futures::StreamExt;

use super::{Hosts, NewKeys, Site, facts, leases, live};
use crate::bundle::Inventory;
use crate::cluster::{Cluster, Host};
use crate::error::JobError;
use crate::files;
use crate::host::facts::Facts;
use crate::host::part::script::RecordPaths;
use crate::install::certs::Renew;
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::{HostFindings, kubernetes};
use crate::plan::status::{StatusLine, UnknownCheck};
use crate::plan::{self, Plan, drift};
use crate::run::{ConcurrencyLimits, survey};

/// The subject of a status line about a host with a new address.
pub const ADDRESS: &str = "address";

/// Returns the differences by host and part. Skips hosts without a session, and adds checks without a response to `unknown`. Changes
/// nothing, on hosts or locally.
pub async fn look(
    cluster: &Cluster,
    site: &Site,
    sessions: &Hosts,
    concurrency: usize,
    unknown: &mut Vec<UnknownCheck>,
) -> Vec<StatusLine> {
    let inventory = match site.installed() {
        Ok(Some(inventory)) => inventory,
        Ok(None) => {
            let detail = "not compared: nothing is recorded yet; kk create cluster records what it installs";
            return vec![line("*", true, detail)];
        }
        Err(error) => return vec![line("*", false, error.to_string())],
    };
    let (facts, failures) = leases::ask(sessions, "").await;
    let mut lines: Vec<StatusLine> =
        failures.iter().map(|(host, error)| line(host, false, format!("cannot be checked: {error}"))).collect();
    let moved = moved(cluster, &facts);
    if !moved.is_empty() {
        // Nearly all other differences would follow from the new address.
        lines.extend(moved);
        return lines;
    }
    let live = live::ask(cluster, |host| Some((sessions.get(host)?.as_ref(), facts.get(host)?))).await;
    let live = live.flatten().map(|live| live.with_hosts(&facts));
    let plan = match expected(cluster, site, &inventory, &facts, live.as_ref()) {
        Ok(plan) => plan,
        Err(error) => {
            lines.push(line("*", false, format!("the cluster file has settings that are not installed: {error}")));
            return lines;
        }
    };
    let mut managed = drift::managed(&plan);
    managed.retain(|host, _| facts.contains_key(host));
    let compared = managed.iter().map(|(host, plan)| compare(host, plan, sessions));
    for (differing, unanswered) in futures::stream::iter(compared).buffered(concurrency).collect::<Vec<_>>().await {
        lines.extend(differing);
        unknown.extend(unanswered);
    }
    lines
}

/// Reports nodes whose host address differs from the one that Kubernetes knows.
fn moved(cluster: &Cluster, facts: &BTreeMap<String, Facts>) -> Vec<StatusLine> {
    let former = |host: &Host| kubernetes::former_address(host, facts.get(&host.name)?);
    let nodes = cluster.nodes().into_iter().filter_map(|host| Some((host, former(host)?)));
    let told = |(host, former): (&Host, String)| StatusLine {
        subject: ADDRESS.to_owned(),
        ..line(
            &host.name,
            false,
            format!("Kubernetes knows the host at {former}, but the cluster file has {}", host.internal_ipv4()),
        )
    };
    nodes.map(told).collect()
}

fn line(host: &str, well: bool, detail: impl Into<String>) -> StatusLine {
    StatusLine { host: host.to_owned(), subject: String::new(), well, detail: detail.into() }
}

/// Returns the plan that would install the running cluster, given the current state of its hosts.
fn expected(
    cluster: &Cluster,
    site: &Site,
    inventory: &Inventory,
    facts: &BTreeMap<String, Facts>,
    live: Option<&LiveCluster>,
) -> Result<Plan, JobError> {
    let mut cluster = cluster.clone();
    files::settle_version(&mut cluster, inventory)?;
    if let Some(live) = live {
        live.settle(&mut cluster);
    }
    let hosts = cluster.spec.hosts.iter().map(|host| {
        let found = facts.get(&host.name).map(|facts| HostFindings::of(&cluster, facts));
        (host.name.clone(), found.unwrap_or_else(|| facts::unseen(inventory)))
    });
    let hosts: BTreeMap<String, HostFindings> = hosts.collect();
    let materials = site.materials_with(&cluster, site.renewed_keys(&cluster, &Renew::default(), NewKeys::Forget)?)?;
    let plan = materials.with_inputs(&cluster, inventory, &hosts, live, |inputs| plan::create(inputs, false))?;
    plan.map_err(|source| JobError::internal(source.to_string(), source))
}

async fn compare(host: &str, plan: &Plan, sessions: &Hosts) -> (Vec<StatusLine>, Vec<UnknownCheck>) {
    match survey(plan, sessions, &RecordPaths::default(), ConcurrencyLimits::default()).await {
        Ok(survey) => drift::lines(host, plan, &survey),
        Err(error) => {
            let details = error.details().join("; ");
            (vec![line(host, false, format!("cannot be compared: {error}: {details}"))], Vec::new())
        }
    }
}
