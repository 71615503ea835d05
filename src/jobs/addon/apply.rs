//! `kk addon apply`: addons alone, as `kk create cluster` installs them at its end; and `kk addon diff`, which shows what it would change.

use std::time::Duration;

use super::chosen;
use crate::cluster::Implied;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::host::Script;
use crate::install::monitoring::CONSOLE;
use crate::install::release::{Release, differences};
use crate::install::{HostFindings, NodeState};
use crate::jobs::installation::Installation;
pub use crate::jobs::installation::{InstallationOptions, InstallationOutcome};
use crate::plan::{self, InstallExtent};
use crate::printable;
use crate::run::Command;
use crate::site::summary;

/// Verifies, checks, asks; then pushes the images of the bundle and installs these addons, all where none is named.
pub async fn run(
    options: InstallationOptions,
    names: &[String],
    events: Events,
) -> Result<InstallationOutcome, JobError> {
    let mut installation = Installation::begin(Command::AddonApply, InstallExtent::Cluster, &options, &events).await?;
    let found = installation.found();
    let stands = |found: &HostFindings| found.node == NodeState::Joined;
    if !found.values().any(stands) {
        let message = format!("cluster {} does not exist yet; no host was changed", installation.cluster.name);
        return Err(JobError::new(Kind::Preflight, message)
            .hint("create it with kk create cluster, which also installs its addons"));
    }
    installation.ask_for_settings().await;
    let releases = chosen(installation.releases().await?, names)?;
    let question = question(&releases.iter().map(|one| one.name.as_str()).collect::<Vec<_>>());
    let plan = installation.with_inputs(|inputs| plan::addons(inputs, options.push_images, &releases))?;
    let mut outcome = installation.carry_out(plan, &question, &options.change).await?;
    let has_pages = |one: &Release| [Implied::Monitoring.name(), CONSOLE].contains(&one.name.as_str());
    if outcome.run.is_some() && releases.iter().any(has_pages) {
        outcome.text = summary::pages(&installation.cluster, &installation.connected.site);
    }
    Ok(outcome)
}

fn question(names: &[&str]) -> String {
    format!("Install or upgrade {}?", names.join(", "))
}

/// How long the API may take to go through all objects of an addon.
const PATIENCE: Duration = Duration::from_secs(300);

/// The differences of each addon that has some.
pub async fn diff(options: InstallationOptions, names: &[String], events: Events) -> Result<String, JobError> {
    let installation = Installation::begin(Command::AddonApply, InstallExtent::Cluster, &options, &events).await?;
    let lead = installation.with_inputs(|inputs| inputs.first_control_plane().map(|host| host.name.clone()))?;
    let machine = installation.connected.hosts.get(&lead).cloned();
    let machine = machine.ok_or_else(|| JobError::new(Kind::Host, format!("{lead} is not connected")))?;
    let mut text = String::new();
    for release in chosen(installation.releases().await?, names)? {
        let failed = || JobError::new(Kind::Host, format!("{lead} cannot show what {} would change", release.name));
        let output = machine.run(&Script::calling(&differences(&release), PATIENCE)).await;
        let output = output.map_err(|error| failed().because(error))?;
        if output.status != 0 {
            return Err(failed().details([output.complaint()]));
        }
        if !output.stdout.trim().is_empty() {
            text.push_str(&format!("addon {}\n{}\n", release.name, printable::page(output.stdout.trim_end())));
        }
    }
    Ok(text)
}
