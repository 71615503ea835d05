//! What every installation goes through, however far it goes: the bundle and the hosts before its plan, the yes and the
//! run after it.

mod replaced;
mod settings;

use std::collections::{BTreeMap, HashSet};
use std::path::PathBuf;
use std::sync::Arc;

pub(super) use settings::refuse_fixed;

use super::addon::addon_files::AddonFiles;
use super::addon::chart_images::Programs;
use super::addon::releases::releases;
use super::addon::{chart_images, presets, registry_charts};
use super::bundle::acceptance::{AcceptedBundle, Demand};
use super::bundle::supplies::{BundleStore, supplies};
use super::bundle::{default_bundle, delta_content, missing_content, open_bundle, packages, scripts};
use super::registry::{push, reach};
use crate::bundle::{Bundle, ExpectedContent, Inventory, Verified};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::install::concern::ConcernHosts;
use crate::install::concerns::services;
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::registry::harbor;
use crate::install::release::Release;
use crate::install::{HostFindings, Inputs, InstallError, NodeState, concerns};
use crate::plan::{InstallExtent, OperatorWork, Plan, Preview, Scripts, Task};
use crate::run::{Command, ContentSource, RunSummary, SiteLock};
use crate::site::hosts_claim::this_machine;
use crate::site::{AllowedHosts, ChangeOptions, Claim, Connected, FailedHosts, Site, facts, supplied_certificates};
use crate::trust::receipt::DeliveryState;

/// What the command was asked to do.
pub struct InstallationOptions {
    pub cluster_file: PathBuf,
    /// What is to be in that file, where it is not written yet.
    pub draft: Option<String>,
    /// The bundle, or the parts of one; see [`open_bundle::open_bundle`]. Where it is empty, [`default_bundle::find`] finds one.
    pub bundle: Vec<PathBuf>,
    pub push_images: bool,
    /// Take a bundle of a lower release than the site has.
    pub allow_downgrade: bool,
    /// Install packages of the operating system that hosts lack.
    pub with_packages: bool,
    /// Go on without workers that fail.
    pub skip_failed_hosts: bool,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct InstallationOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run, or what stands now.
    pub text: String,
    /// Hosts that were left out, with why; see [`super::site::skipped_hosts::verdict`].
    pub left_out: BTreeMap<String, String>,
}

/// The cluster file and the bundle that it is to be made from, proven; no host was asked yet.
pub(super) struct OpenedInstallation {
    extent: InstallExtent,
    pub cluster: Cluster,
    /// Where the bundle lies.
    bundle_paths: Vec<PathBuf>,
    pub bundle: Arc<Bundle<Verified>>,
    approval: AcceptedBundle,
}

impl OpenedInstallation {
    /// Reads the one, verifies the other.
    pub async fn of(extent: InstallExtent, options: &InstallationOptions, events: &Events) -> Result<Self, JobError> {
        let mut cluster = match &options.draft {
            Some(text) => files::drafted(&options.cluster_file, text)?,
            None => files::cluster_to_install(&options.cluster_file)?,
        };
        files::refuse_unsupported(&cluster)?;
        for noted in concerns::passed_over(&cluster) {
            events.emit(Event::Note { message: noted.to_string() });
        }
        refuse_no_hosts(extent, &cluster)?;
        if matches!(extent, InstallExtent::Registry | InstallExtent::Cluster) {
            supplied_certificates::refuse_unfit(&cluster)?;
        }
        // Of an application, the version that runs says what is older.
        let any_release = options.allow_downgrade || extent == InstallExtent::Application;
        let demand = Demand::of_site(&cluster, any_release, events)?;
        let bundle_paths = match options.bundle.is_empty() {
            true => default_bundle::find(&cluster, events)?,
            false => options.bundle.clone(),
        };
        let (bundle, approval) = open_bundle::demanded_bundle(&cluster, &bundle_paths, demand, events).await?;
        if matches!(extent, InstallExtent::Registry | InstallExtent::Cluster)
            && harbor::lacks_java(&cluster, bundle.inventory())
        {
            let java = harbor::JAVA;
            let message = format!("The bundle has no image {java}, so Trivy cannot scan images with Java programs.");
            events.emit(Event::Warning { message });
        }
        if extent == InstallExtent::Cluster {
            files::settle_version(&mut cluster, bundle.inventory())?;
            let open = |path: &str| BundleStore(bundle.clone()).open(path);
            presets::complete(&mut cluster, bundle.inventory(), &open)?;
            let programs = Programs::of(&approval, &options.cluster_file);
            chart_images::refuse_missing(&cluster, bundle.inventory(), programs, &open, events).await?;
        }
        Ok(Self { extent, cluster, bundle_paths, bundle, approval })
    }

    /// Opens the bundle of an application for a cluster that `kk` did not install.
    pub async fn on_other_cluster(
        cluster: Cluster,
        demand: Demand,
        options: &InstallationOptions,
        events: &Events,
    ) -> Result<Self, JobError> {
        let (bundle, approval) = open_bundle::demanded_bundle(&cluster, &options.bundle, demand, events).await?;
        Ok(Self { extent: InstallExtent::Application, cluster, bundle_paths: options.bundle.clone(), bundle, approval })
    }

    /// Connects to the site's hosts, and has them for this run alone.
    pub async fn connect(
        self,
        command: Command,
        whose: AllowedHosts,
        options: &InstallationOptions,
        events: &Events,
    ) -> Result<Installation, JobError> {
        let Self { extent, cluster, bundle_paths, bundle, approval } = self;
        let site = Site::open(&cluster)?;
        let lock = site.lock(command)?;
        let (bundle, lacking) = delta_content::at_site(bundle, None, events).await?;
        let connected = match cluster.is_of_kubeconfig() {
            true => this_machine(&cluster, site, lock, &options.change, events),
            false => claimed(extent, &cluster, (site, lock), whose, options, events).await?,
        };
        Ok(Installation { command, extent, cluster, connected, bundle_paths, bundle, live: None, approval, lacking })
    }
}

/// The hosts that such an installation works on, for this run alone.
async fn claimed(
    extent: InstallExtent,
    cluster: &Cluster,
    (site, lock): (Site, SiteLock),
    whose: AllowedHosts,
    options: &InstallationOptions,
    events: &Events,
) -> Result<Connected, JobError> {
    let mut left_out = match extent {
        InstallExtent::Application => FailedHosts::any_host(cluster),
        InstallExtent::Os | InstallExtent::Registry | InstallExtent::Cluster => {
            FailedHosts::of(cluster, options.skip_failed_hosts)
        }
    };
    let (change, looked_at) = (&options.change, looked_at(extent, cluster, &site));
    let hosts = site.connect_without(cluster, &looked_at, &change.connect, &mut left_out, events).await?;
    let claim = Claim { cluster, change, whose, left_out };
    let mut connected = claim.take(site, lock, hosts, events).await?;
    if extent == InstallExtent::Application {
        connected.left_out.skip_no_more();
    }
    Ok(connected)
}

/// An installation that is yet to be planned: the bundle is proven, the hosts were looked at.
pub(super) struct Installation {
    command: Command,
    extent: InstallExtent,
    pub cluster: Cluster,
    pub connected: Connected,
    bundle_paths: Vec<PathBuf>,
    pub bundle: Arc<Bundle<Verified>>,
    /// What the cluster says of its settings, once it was asked; `None` where it does not run yet, or does not answer.
    live: Option<LiveCluster>,
    approval: AcceptedBundle,
    /// What a delta bundle leaves out and nobody here holds.
    lacking: Vec<ExpectedContent>,
}

impl Installation {
    /// Verifies, connects, looks.
    pub async fn begin(
        command: Command,
        extent: InstallExtent,
        options: &InstallationOptions,
        events: &Events,
    ) -> Result<Self, JobError> {
        let opened = OpenedInstallation::of(extent, options, events).await?;
        missing_content::refuse(extent, &opened.cluster, opened.bundle.inventory(), &BTreeMap::new())?;
        let mut installation = opened.connect(command, AllowedHosts::OwnAndChecked, options, events).await?;
        facts::data_folders(extent, &installation.cluster, &mut installation.connected).await?;
        if extent == InstallExtent::Cluster {
            facts::virtual_address(&installation.cluster, &mut installation.connected).await;
        }
        installation.refuse_missing(&installation.cluster)?;
        let Self { cluster, bundle, connected, .. } = &mut installation;
        packages::choose(extent, cluster, bundle, options.with_packages, connected).await?;
        Ok(installation)
    }

    /// Refuses a bundle that does not suffice for such a cluster on these hosts.
    pub fn refuse_missing(&self, cluster: &Cluster) -> Result<(), JobError> {
        missing_content::refuse(self.extent, cluster, self.bundle.inventory(), &self.connected.facts)
    }

    /// The checks of the hosts before any is changed.
    pub fn check_hosts(&mut self) -> Result<(), JobError> {
        facts::preflight(self.extent, &self.cluster, self.bundle.inventory(), &mut self.connected)
    }

    /// The checks of the hosts. Also fails if a cluster or a registry stands and its CAs are not on this machine: new ones would be made.
    pub fn preflight(&mut self) -> Result<(), JobError> {
        self.check_hosts()?;
        let Connected { facts, .. } = &self.connected;
        // Of a host that was left out nothing is known; it may be as bare as the others.
        let joined = facts.values().any(|facts| HostFindings::of(&self.cluster, facts).node == NodeState::Joined);
        let own = self.connected.facts_within(self.extent, &self.cluster);
        let units =
            services(ConcernHosts::Registry).into_iter().map(|name| format!("{name}.service")).collect::<Vec<_>>();
        let serves = || own.values().any(|facts| units.iter().any(|unit| facts.kk_units.contains(unit)));
        if joined || (self.extent == InstallExtent::Registry && serves()) {
            // Hosts believe in the authorities of the site that made them. Without it, new ones would be made here.
            Site::of_cluster(&self.cluster)?;
        }
        Ok(())
    }

    /// What was found on all hosts; those that were left out are taken for members.
    pub fn found(&self) -> BTreeMap<String, HostFindings> {
        facts::all_found(&self.cluster, self.bundle.inventory(), &self.connected)
    }

    /// The release of etcd that the bundle brings.
    pub fn etcd_version(&self) -> Option<&str> {
        self.bundle.inventory().versions("etcd").last().copied()
    }

    /// What is made of the cluster file, the bundle, the hosts and the keys of the site: a plan.
    pub fn with_inputs<T>(&self, make: impl FnOnce(&Inputs) -> Result<T, InstallError>) -> Result<T, JobError> {
        let materials = self.connected.site.materials(&self.cluster)?;
        materials
            .with_inputs(&self.cluster, self.bundle.inventory(), &self.found(), self.live.as_ref(), make)?
            .map_err(no_plan)
    }

    /// The addons of the cluster file, from the bundle and from beside the file.
    pub async fn releases(&self) -> Result<Vec<Release>, JobError> {
        let charts = registry_charts::fetch(&self.cluster, &self.connected).await?;
        let pages = match self.cluster.spec.monitoring.enabled {
            true => Some(self.connected.site.pages(&self.cluster)?),
            false => None,
        };
        let open = |path: &str| BundleStore(self.bundle.clone()).open(path);
        let files = AddonFiles::of(&self.cluster, self.bundle.inventory(), &open, pages.as_ref());
        releases(&self.cluster, &files.with(charts))
    }

    /// The scripts of the cluster file, with their files.
    pub fn scripts(&self) -> Result<Scripts, JobError> {
        scripts::scripts(&self.cluster, self.bundle.inventory())
    }

    /// Of what a delta bundle leaves out, refuses what neither this site nor the registry of this plan holds.
    pub async fn refuse_lacking(&self, plan: &Plan) -> Result<(), JobError> {
        let (inventory, lacking) = (self.bundle.inventory(), self.lacking.clone());
        let Connected { hosts, events, .. } = &self.connected;
        let mut lacking = push::not_in_registry(plan, &self.bundle, lacking, hosts, events).await;
        if self.extent != InstallExtent::Cluster {
            keep_used(plan, inventory, &mut lacking);
        }
        if self.extent == InstallExtent::Application && !lacking.is_empty() {
            // Hosts have Helm from the version before.
            let held = self.connected.survey(plan).await?.held(plan);
            lacking.retain(|content| !held.contains(&content.sha256));
        }
        delta_content::refuse_lacking(inventory, &lacking)
    }

    /// What a plan would change, as the hosts and the registry are now; nothing is changed.
    pub async fn would_change(&self, plan: &Plan) -> Result<Preview, JobError> {
        let mut survey = self.connected.survey(plan).await?;
        survey.operator.extend(push::lacking_images(plan, &self.bundle, &self.connected.hosts).await);
        Ok(Preview::new(plan, &survey))
    }

    /// Keeps on record that the bundle was accepted, before it is put to use.
    pub fn accept(&self) -> Result<(), JobError> {
        self.approval.record(&self.connected.site)
    }

    /// By whom the bundle is signed, where that was demanded.
    pub fn signer(&self) -> Option<String> {
        self.approval.signer()
    }

    /// Keeps on record what came of the bundle.
    pub fn delivered(&self, result: DeliveryState) -> Result<(), JobError> {
        let signer = self.approval.signer();
        self.connected.site.delivered(self.bundle.inventory(), signer, result, &self.bundle_paths).map(drop)
    }

    async fn run(&mut self, plan: &Plan) -> Result<RunSummary, JobError> {
        let supplies = supplies(&self.bundle, &self.connected);
        let run = self.connected.run(self.command).with(supplies).execute(plan).await?;
        self.connected.left_out.add_failed(&run.left_out);
        Ok(run)
    }

    /// Shows the plan and stops there, or asks and runs it. The text of what stands after a run is the caller's to add.
    pub async fn carry_out(
        &mut self,
        mut plan: Plan,
        question: &str,
        change: &ChangeOptions,
    ) -> Result<InstallationOutcome, JobError> {
        if let Some(text) = self.approve(&mut plan, ("", ""), question, change).await? {
            return Ok(InstallationOutcome { run: None, text, left_out: self.connected.left_out.reasons() });
        }
        let run = self.run(&plan).await?;
        if self.extent == InstallExtent::Cluster && self.command != Command::AddonApply {
            // A part of an installation is no delivery that a receipt could attest.
            self.delivered(DeliveryState::Installed)?;
        }
        Ok(InstallationOutcome { run: Some(run), text: String::new(), left_out: self.connected.left_out.reasons() })
    }

    /// Returns the plan's text if it is only to be shown, and `None` once it may run. The text begins with `about`: in English, and in
    /// the operator's language.
    pub async fn approve(
        &mut self,
        plan: &mut Plan,
        about: (&str, &str),
        question: &str,
        change: &ChangeOptions,
    ) -> Result<Option<String>, JobError> {
        plan.without(&self.connected.left_out.names());
        reach::refuse_silent(plan, self.cluster.is_of_kubeconfig()).await?;
        self.refuse_lacking(plan).await?;
        let changes = async {
            let mut preview = self.would_change(plan).await?;
            if !about.0.is_empty() {
                (preview.text, preview.spoken) =
                    (format!("{}\n{}", about.0, preview.text), format!("{}\n{}", about.1, preview.spoken));
            }
            Ok(preview)
        };
        // `kk plan` makes plans for both.
        let planned = if self.command == Command::Apply { Command::CreateCluster } else { self.command };
        let shown = change.shown(planned, &self.cluster, &[plan], Some(self.bundle.digest()), changes).await?;
        if shown.is_none() {
            change.agree(question)?;
            self.accept()?;
        }
        Ok(shown)
    }
}

/// The error where planners refuse.
pub(super) fn no_plan(source: InstallError) -> JobError {
    JobError::new(Kind::File, "no plan can be made").because(source)
}

/// Only a registry can be left out of a cluster file.
fn refuse_no_hosts(extent: InstallExtent, cluster: &Cluster) -> Result<(), JobError> {
    if !extent.hosts(cluster).is_empty() {
        return Ok(());
    }
    let message = format!("{} has no host with the role registry; no host was touched", cluster.path.display());
    Err(JobError::new(Kind::File, message).hint("name the host that is to be the registry in spec.roleGroups.registry"))
}

/// The hosts that are reached and looked at. In a cluster that stands these are all: to which of its control planes the
/// endpoint leads depends on which are nodes.
fn looked_at<'a>(extent: InstallExtent, cluster: &'a Cluster, site: &Site) -> Vec<&'a Host> {
    if site.kubeconfig().is_file() { cluster.spec.hosts.iter().collect() } else { extent.hosts(cluster) }
}

/// Leaves of what a delta bundle lacks that which this plan would use.
fn keep_used(plan: &Plan, inventory: &Inventory, lacking: &mut Vec<ExpectedContent>) {
    let mut used: HashSet<Digest> = HashSet::new();
    for task in plan.stages.iter().flat_map(|stage| &stage.tasks) {
        match task {
            Task::Host { steps, .. } => {
                let sources = steps.iter().flat_map(|step| &step.parts).filter_map(|part| part.source());
                used.extend(sources.map(|source| source.sha256));
            }
            Task::Operator(OperatorWork::PushImages(_)) => used.extend(delta_content::blobs(inventory, lacking)),
            Task::Operator(
                OperatorWork::KeepFile { .. }
                | OperatorWork::ManageRegistry(_)
                | OperatorWork::Application(_)
                | OperatorWork::Probe(_),
            ) => {}
        }
    }
    lacking.retain(|content| used.contains(&content.sha256));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bundle::inventory::Blob;
    use crate::plan::tests::{beginnings, cluster, inventory};

    #[test]
    fn a_delta_may_lack_what_is_not_used() {
        let mut inventory = inventory();
        let layer =
            ExpectedContent { sha256: Digest::of(b"layer"), ..ExpectedContent::from(&inventory.components[0].entry) };
        inventory.blobs.push(Blob {
            digest: layer.sha256,
            size: layer.size,
            blake3: layer.blake3.clone(),
            media_type: "application/vnd.oci.image.layer.v1.tar+gzip".into(),
            absent: true,
        });
        let mut all: Vec<ExpectedContent> =
            inventory.components.iter().map(|one| ExpectedContent::from(&one.entry)).collect();
        all.push(layer);
        let registry = Digest::of(b"docker-registry");
        let left = beginnings(&cluster()).map(|plan| {
            let mut lacking = all.clone();
            keep_used(&plan, &inventory, &mut lacking);
            lacking.into_iter().map(|content| content.sha256).collect::<Vec<_>>()
        });
        assert_eq!(left, [vec![], vec![registry], vec![registry, Digest::of(b"layer")]]);
    }

    #[test]
    fn a_registry_wants_a_host() {
        let mut cluster = cluster();
        assert!(refuse_no_hosts(InstallExtent::Registry, &cluster).is_ok());
        cluster.spec.role_groups.0.remove("registry");
        assert!(refuse_no_hosts(InstallExtent::Registry, &cluster).is_err());
        assert!(refuse_no_hosts(InstallExtent::Os, &cluster).is_ok());
    }
}
