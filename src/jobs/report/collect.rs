//! Collects a report's data from the hosts and the site directory. Changes nothing.

use std::collections::BTreeMap;
use std::time::Duration;

use time::OffsetDateTime;

use super::model::{ReportSources, ReportedReceipt};
use crate::cluster::Cluster;
use crate::error::JobError;
use crate::event::Events;
use crate::host::{Facts, Script};
use crate::install::node_info::{self, NodeVersions};
use crate::jobs::{status, support_bundle};
use crate::plan::expiry::Expiry;
use crate::plan::status::ClusterStatus;
use crate::redact::Redactor;
use crate::run::{history, who};
use crate::site::{ConnectOptions, Delivery, Hosts, Site, leases};
use crate::trust::receipt::DeliveryState;

/// Timeout for listing nodes on a control plane.
const LIMIT: Duration = Duration::from_secs(60);

/// Inspects the reachable hosts and reads the site's records.
pub async fn collect(
    cluster: &Cluster,
    site: &Site,
    connect: &ConnectOptions,
    probe: bool,
    events: &Events,
) -> Result<ReportSources, JobError> {
    // Run the steps that can fail permanently before querying the hosts.
    let delivery = site.deliveries()?.into_iter().rev().find(|one| one.result != DeliveryState::Imported);
    let receipt = delivery.as_ref().map(|delivery| receipt(cluster, site, delivery)).transpose()?.flatten();
    let inventory = site.installed()?;
    let runs = history::list(&site.journal())
        .map_err(|source| JobError::internal("the site's journals cannot be read", source))?;
    let journal = site.journal_head()?;
    let redactor = Redactor::new(support_bundle::secrets(cluster, site));

    let (sessions, unreachable) = site.reach_all(cluster, connect, events).await?;
    let (mut status, mut expiry) = status::look_closely(cluster, site, &sessions, &unreachable, connect).await;
    if probe {
        status.add_probe(&status::probe(cluster, site, &sessions).await?);
    }
    let (mut facts, _) = leases::ask(&sessions, "").await;
    let mut nodes = nodes(cluster, &sessions).await;
    clean(&redactor, &mut status, &mut expiry, &mut facts, &mut nodes);
    let made = OffsetDateTime::now_utc().unix_timestamp();
    Ok(ReportSources {
        made,
        made_by: who(),
        status,
        expiry,
        facts,
        nodes,
        delivery,
        receipt,
        inventory,
        runs,
        journal,
    })
}

/// Returns the receipt for this delivery if the site has a receipt key. Never generates one.
fn receipt(cluster: &Cluster, site: &Site, delivery: &Delivery) -> Result<Option<ReportedReceipt>, JobError> {
    let Some(key) = site.kept_receipt_key()? else { return Ok(None) };
    let signed = site.sign_receipt(&cluster.name, delivery, None, &key)?;
    Ok(Some(ReportedReceipt {
        lines: signed.lines().lines().map(str::to_owned).collect(),
        key: key.public().to_string(),
    }))
}

/// Returns the node versions from the first control plane that responds.
async fn nodes(cluster: &Cluster, sessions: &Hosts) -> BTreeMap<String, NodeVersions> {
    let script = Script::calling(&node_info::script(), LIMIT);
    for machine in cluster.control_planes().into_iter().filter_map(|host| sessions.get(&host.name)) {
        if let Ok(output) = machine.run(&script).await
            && output.status == 0
        {
            return node_info::parse(&output.stdout);
        }
    }
    BTreeMap::new()
}

/// Redacts secrets from all host output, because the report is shared.
fn clean(
    redactor: &Redactor,
    status: &mut ClusterStatus,
    expiry: &mut Expiry,
    facts: &mut BTreeMap<String, Facts>,
    nodes: &mut BTreeMap<String, NodeVersions>,
) {
    let lines = status.concerns.iter_mut().flat_map(|concern| &mut concern.lines);
    let mut said: Vec<&mut String> = lines.flat_map(|line| [&mut line.subject, &mut line.detail]).collect();
    said.extend(status.unknown.iter_mut().map(|check| &mut check.reason));
    said.extend(expiry.certificates.iter_mut().filter_map(|row| row.problem.as_mut()));
    for facts in facts.values_mut() {
        said.extend([&mut facts.os.name, &mut facts.kernel, &mut facts.arch]);
        said.extend(facts.kubelet.as_mut());
    }
    said.extend(nodes.values_mut().flat_map(|node| [&mut node.kubelet, &mut node.runtime]));
    for text in said {
        *text = redactor.clean(text);
    }
}
