//! Queries the settings of a running cluster before planning.

use std::time::{Duration, Instant};

use super::Connected;
use crate::cluster::Cluster;
use crate::event::Event;
use crate::host::facts::Facts;
use crate::host::{Machine, Script};
use crate::install::kubernetes::running_settings::{self, LiveCluster};

/// Timeout for a control plane's response.
const PATIENCE: Duration = Duration::from_secs(90);
/// How long control planes are polled, because the API server needs a while after the hosts start.
pub const SETTLING: Duration = Duration::from_secs(60);

/// Returns the settings from the first control plane whose API server responds within this time. `None` if none is a node yet, or none
/// responds.
pub async fn look(cluster: &Cluster, connected: &Connected, settling: Duration) -> Option<LiveCluster> {
    let Connected { hosts, facts, events, .. } = connected;
    let begun = Instant::now();
    loop {
        if let Some(live) = ask(cluster, |host| Some((hosts.get(host)?.as_ref(), facts.get(host)?))).await? {
            return Some(live.with_hosts(facts));
        }
        if begun.elapsed() >= settling {
            return None;
        }
        events.emit(Event::Note { message: "Waiting for an API server to answer.".into() });
        tokio::time::sleep(Duration::from_secs(5)).await;
    }
}

/// Returns the response of the first control plane that responds. `None` if none is a node yet.
pub async fn ask<'a>(
    cluster: &Cluster,
    host: impl Fn(&str) -> Option<(&'a dyn Machine, &'a Facts)>,
) -> Option<Option<LiveCluster>> {
    let mut any = false;
    for control_plane in cluster.control_planes() {
        let Some((machine, facts)) = host(&control_plane.name) else { continue };
        if !facts.joined || !facts.admin_conf {
            continue;
        }
        any = true;
        let answer = machine.run(&Script::calling(&running_settings::script(cluster, control_plane), PATIENCE)).await;
        let answer = answer.ok().filter(|answer| answer.status == 0);
        if let Some(live) = answer.and_then(|answer| running_settings::parse(&answer.stdout)) {
            return Some(Some(live));
        }
    }
    any.then_some(None)
}
