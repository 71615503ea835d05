//! `kk upgrade`: upgrades a cluster's Kubernetes, one minor version at a time.

mod findings;
mod hop;
pub mod path;
mod texts;

use std::time::Duration;

use super::installation::{self, Installation, OpenedInstallation};
use super::registry::reach;
use crate::change::{AllowedHosts, Driver, Halt, Later, Proposal};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::install::{Inputs, release as addons};
use crate::plan::upgrade::{self, IgnorableCheck, KubernetesRelease, UpgradeHop};
use crate::plan::{self, InstallExtent, Preview};
use crate::run::Command;
use crate::site::FailedHosts;
use crate::site::summary::ClusterSummary;
use crate::trust::receipt::DeliveryState;
use findings::UpgradeFindings;
use hop::{HopPlans, RunningHop};

pub struct UpgradeOptions {
    pub installation: installation::InstallationOptions,
    /// Number of workers drained at a time. With `--skip-failed-hosts`, also the number that may fail.
    pub max_unavailable: usize,
    /// Timeout for draining a node.
    pub drain: Duration,
    /// Also delete pods that no controller recreates.
    pub force: bool,
    /// Checks to skip.
    pub ignore: Vec<IgnorableCheck>,
}

/// Checks the cluster, and upgrades it one minor release at a time.
pub async fn run(driver: &Driver, options: &UpgradeOptions) -> Result<ClusterSummary, Halt> {
    let opened = OpenedInstallation::of(InstallExtent::Cluster, &options.installation, &driver.events).await?;
    let mut installation = opened.connect(driver, Command::Upgrade, AllowedHosts::Own).await?;
    let found = UpgradeFindings::gather(&installation).await;
    installation.ask_for_settings().await;
    let hops = found.hops(&installation.cluster, installation.bundle.inventory())?;
    for hop in &hops {
        installation.refuse_missing(&at(&installation.cluster, hop))?;
    }
    installation.check_hosts()?;
    found.refuse(&installation, &hops, &options.ignore)?;

    let releases = installation.releases().await?;
    let plans = plans(options, &releases, &installation, &hops, found.etcd_through())?;
    if let Some(HopPlans { images, .. }) = plans.first() {
        reach::refuse_silent(images, false).await?;
        installation.refuse_lacking(images).await?;
    }
    let all = plans.iter().flat_map(|plans| [&plans.images, &plans.upgrade]);
    let proposal = Proposal::new(all, texts::question(&installation.cluster, &found, &hops))
        .later(Later::Recovery)
        .bundle(installation.bundle.digest())
        .preview(would_change(&installation, &hops, &plans));
    let mut approval = driver.approve(&installation.connected, proposal).await?;
    installation.accept()?;
    for (number, hop) in hops.iter().enumerate() {
        let (images, upgrade) = (approval.next_plan()?, approval.next_plan()?);
        let cluster = &at(&installation.cluster, hop);
        let running =
            RunningHop { cluster, installation: &mut installation, approval: &approval, most: options.max_unavailable };
        running.run(images, upgrade).await?;
        refuse_further(&installation.connected.left_out, hop, hops.get(number + 1))?;
    }
    installation.delivered(DeliveryState::Upgraded)?;
    Ok(ClusterSummary::of(&installation.cluster, &installation.connected).await)
}

/// A skipped kubelet may lag by only one hop. Further hops must wait until it has caught up.
fn refuse_further(
    left_out: &FailedHosts,
    reached: &KubernetesRelease,
    next: Option<&KubernetesRelease>,
) -> Result<(), JobError> {
    let (Some(next), false) = (next, left_out.names().is_empty()) else { return Ok(()) };
    let message = format!("the cluster runs {reached}, but some hosts were left out; {next} must wait for them");
    Err(JobError::new(Kind::Host, message)
        .details(left_out.names())
        .hint("repair them, or remove them with kk delete node; then run the same kk upgrade again"))
}

/// Returns the cluster definition at this release.
fn at(cluster: &Cluster, release: &KubernetesRelease) -> Cluster {
    let mut there = cluster.clone();
    there.spec.kubernetes.version = release.to_string();
    there
}

/// Plans each hop. Only the first upgrades etcd, through the versions in `etcd_through` to the bundle's.
fn plans(
    options: &UpgradeOptions,
    releases: &[addons::Release],
    installation: &Installation,
    hops: &[KubernetesRelease],
    etcd_through: &[String],
) -> Result<Vec<HopPlans>, JobError> {
    let (found, left_out) = (installation.found(), installation.connected.left_out.names());
    let materials = installation.connected.site.materials(&installation.cluster)?;
    let through = std::iter::once(etcd_through).chain(std::iter::repeat(&[] as &[String]));
    let plans = hops.iter().zip(through).map(|(hop, etcd_through)| {
        // The bundle's addons are built for its final release.
        let is_last = hops.last() == Some(hop);
        let make = |inputs: &Inputs| {
            let hop = UpgradeHop {
                inputs,
                live: installation.live(),
                etcd_through,
                push_images: options.installation.push_images,
                max_unavailable: options.max_unavailable,
                drain: options.drain,
                force: options.force,
            };
            let mut plan = upgrade::hop(&hop)?;
            if is_last {
                plan::release(&mut plan, inputs, releases)?;
            }
            Ok(HopPlans { images: upgrade::place(&hop)?, upgrade: plan })
        };
        let there = at(&installation.cluster, hop);
        let made = materials.with_inputs(&there, installation.bundle.inventory(), &found, None, make)?;
        let mut plans = made.map_err(installation::no_plan)?;
        plans.images.without(&left_out);
        plans.upgrade.without(&left_out);
        Ok(plans)
    });
    plans.collect()
}

/// Shows what the first hop would change. Later hops depend on its result, so they are only listed.
async fn would_change(
    installation: &Installation,
    hops: &[KubernetesRelease],
    plans: &[HopPlans],
) -> Result<Preview, JobError> {
    let mut preview = Preview::default();
    if let (Some(hop), Some(HopPlans { images, upgrade })) = (hops.first(), plans.first()) {
        let placed = installation.would_change(images).await?;
        preview = preview.then(&format!("To {hop}, without disruption"), placed);
        let gone = installation.would_change(upgrade).await?;
        preview = preview.then(&format!("Then, after a snapshot of etcd, to {hop}"), gone);
    }
    for hop in hops.iter().skip(1) {
        preview = preview.then(&format!("Then the same for {hop}"), Preview::default());
    }
    Ok(preview)
}
