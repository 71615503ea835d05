//! Addons: the subcommands of `kk addon` ([`apply`], [`change`], [`list`]), and the conversion of an addon to a release.
//!
//! [`presets`] completes addons that a bundle knows by name. [`addon_files`] reads their files, also from the private registry
//! ([`registry_charts`]), and [`releases`] turns them into releases. [`chart_images`] finds the images that they use.

pub(super) mod addon_files;
pub mod apply;
pub(super) mod chart_images;
pub mod list;
pub(super) mod named_images;
pub(super) mod presets;
pub(super) mod registry_charts;
pub(super) mod releases;
pub mod remove_rollback;

use std::time::Duration;

use crate::cluster::{Cluster, Implied};
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::install::release::{self, HelmRelease, Release};
use crate::site::Hosts;

/// The timeout for listing the releases on a control plane.
const PATIENCE: Duration = Duration::from_secs(60);

/// Returns the control plane that responded, and the cluster's releases.
async fn look(cluster: &Cluster, hosts: &Hosts) -> Result<(String, Vec<HelmRelease>), JobError> {
    let (mut said, mut without_helm) = (Vec::new(), None);
    for host in cluster.control_planes() {
        let Some(machine) = hosts.get(&host.name) else { continue };
        match machine.run(&Script::calling(&release::list(), PATIENCE)).await {
            Ok(output) if output.status == 0 && output.stdout.trim().is_empty() => {
                without_helm.get_or_insert_with(|| host.name.clone());
            }
            Ok(output) if output.status == 0 => match release::listed(&output.stdout) {
                Some(releases) => return Ok((host.name.clone(), releases)),
                None => said.push(format!("{}: its list of releases cannot be read", host.name)),
            },
            Ok(output) => said.push(format!("{}: {}", host.name, output.complaint())),
            Err(error) => said.push(format!("{}: {error}", host.name)),
        }
    }
    if let Some(host) = without_helm.filter(|_| said.is_empty()) {
        return Ok((host, Vec::new()));
    }
    Err(JobError::new(Kind::Host, "the releases of the cluster cannot be listed on any control plane")
        .details(said)
        .hint("kk status shows whether the API answers"))
}

/// Returns the names of the cluster file's addons, including those implied by monitoring and logging.
fn named(cluster: &Cluster) -> Vec<String> {
    let implied: Vec<&str> = Implied::of(&cluster.spec).into_iter().map(Implied::name).collect();
    let others = cluster.spec.addons.iter().map(|addon| addon.name.as_str()).filter(|name| !implied.contains(name));
    implied.iter().copied().chain(others).map(str::to_owned).collect()
}

/// Returns the releases of the named addons, or all if none is named.
fn chosen(releases: Vec<Release>, names: &[String]) -> Result<Vec<Release>, JobError> {
    let known: Vec<String> = releases.iter().map(|one| one.name.clone()).collect();
    if let Some(name) = names.iter().find(|name| !known.contains(name)) {
        return Err(unknown(name, &known).hint("name it in spec.addons of the cluster file first"));
    }
    Ok(releases.into_iter().filter(|one| names.is_empty() || names.contains(&one.name)).collect())
}

fn unknown(name: &str, known: &[String]) -> JobError {
    let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
    JobError::new(Kind::File, format!("there is no release {name}; there are: {known}"))
}
