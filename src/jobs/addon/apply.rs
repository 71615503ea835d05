//! `kk addon apply` installs only the addons, as `kk create cluster` does at its end. `kk addon diff` shows what it would change.

use std::time::Duration;

use super::chosen;
use crate::change::{Driver, Halt};
use crate::cluster::Implied;
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::install::monitoring::CONSOLE;
use crate::install::release::{Release, differences};
use crate::install::{HostFindings, NodeState};
use crate::jobs::installation::{Installation, InstallationOptions};
use crate::plan::{self, InstallExtent};
use crate::run::Command;
use crate::site::summary::WebPages;

/// Verifies, checks and asks for confirmation. Then pushes the bundle's images and installs the named addons, or all if none is named.
pub async fn run(driver: &Driver, options: &InstallationOptions, names: &[String]) -> Result<Option<WebPages>, Halt> {
    let mut installation = Installation::begin(driver, Command::AddonApply, InstallExtent::Cluster, options).await?;
    let found = installation.found();
    let stands = |found: &HostFindings| found.node == NodeState::Joined;
    if !found.values().any(stands) {
        let message = format!("cluster {} does not exist yet; no host was changed", installation.cluster.name);
        return Err(JobError::new(Kind::Preflight, message)
            .hint("create it with kk create cluster, which also installs its addons")
            .into());
    }
    installation.ask_for_settings().await;
    let releases = chosen(installation.releases().await?, names)?;
    let question =
        format!("Install or upgrade {}?", releases.iter().map(|one| one.name.as_str()).collect::<Vec<_>>().join(", "));
    let mut plan = installation.with_inputs(|inputs| plan::addons(inputs, options.push_images, &releases))?;
    installation.install(driver, &mut plan, question).await?;
    let has_pages = |one: &Release| [Implied::Monitoring.name(), CONSOLE].contains(&one.name.as_str());
    Ok(WebPages::of(&installation.cluster, &installation.connected.site).filter(|_| releases.iter().any(has_pages)))
}

/// The timeout for the API to process all objects of an addon.
const PATIENCE: Duration = Duration::from_secs(300);

/// Returns the name and the differences of each addon that would change.
pub async fn diff(
    driver: &Driver,
    options: &InstallationOptions,
    names: &[String],
) -> Result<Vec<(String, String)>, Halt> {
    let installation = Installation::begin(driver, Command::AddonApply, InstallExtent::Cluster, options).await?;
    let lead = installation.with_inputs(|inputs| inputs.first_control_plane().map(|host| host.name.clone()))?;
    let machine = installation.connected.hosts.get(&lead).cloned();
    let machine = machine.ok_or_else(|| JobError::new(Kind::Host, format!("{lead} is not connected")))?;
    let mut found = Vec::new();
    for release in chosen(installation.releases().await?, names)? {
        let failed = || JobError::new(Kind::Host, format!("{lead} cannot show what {} would change", release.name));
        let output = machine.run(&Script::calling(&differences(&release), PATIENCE)).await;
        let output = output.map_err(|error| failed().because(error))?;
        if output.status != 0 {
            return Err(failed().details([output.complaint()]).into());
        }
        if !output.stdout.trim().is_empty() {
            found.push((release.name, output.stdout));
        }
    }
    Ok(found)
}
