//! What all commands that install from a bundle share: they verify the bundle, check the hosts, and record the delivery.

mod replaced;
mod settings;

use std::collections::{BTreeMap, HashSet};
use std::path::PathBuf;
use std::sync::Arc;

use super::addon::addon_files::AddonFiles;
use super::addon::chart_images::{self, Programs};
use super::addon::releases::releases;
use super::addon::{presets, registry_charts};
use super::bundle::acceptance::{AcceptedBundle, Demand};
use super::bundle::supplies::{BundleStore, supplies};
use super::bundle::{default_bundle, delta_content, missing_content, open_bundle, packages, scripts};
use super::registry::{push, reach};
use crate::bundle::{Bundle, ExpectedContent, Inventory, Verified};
use crate::change::{AllowedHosts, Approval, ApprovedPlan, Driver, Halt, Later, Proposal, Question, Reach};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::install::concern::ConcernHosts;
use crate::install::concerns::{self, services};
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::registry::harbor;
use crate::install::release::Release;
use crate::install::{HostFindings, Inputs, InstallError, NodeState};
use crate::plan::{InstallExtent, OperatorWork, Plan, Preview, Scripts, Task};
use crate::run::{Command, ContentSource, RunSummary};
use crate::site::{Connected, Site, facts, supplied_certificates};
use crate::trust::receipt::DeliveryState;

pub(super) use settings::refuse_fixed;

/// The options of a command that installs from a bundle.
pub struct InstallationOptions {
    pub cluster_file: PathBuf,
    /// The text of the cluster file, if it is not written yet.
    pub draft: Option<String>,
    /// The bundle, or the parts of one; see [`open_bundle::open_bundle`]. If empty, [`default_bundle::find`] finds one.
    pub bundle: Vec<PathBuf>,
    pub push_images: bool,
    /// Accept a bundle with a lower release number than the site's.
    pub allow_downgrade: bool,
    /// Install the operating system packages that hosts lack.
    pub with_packages: bool,
}

/// The cluster file and its verified bundle, before any host is contacted.
pub(super) struct OpenedInstallation {
    extent: InstallExtent,
    pub cluster: Cluster,
    /// The paths of the bundle.
    bundle_paths: Vec<PathBuf>,
    pub bundle: Arc<Bundle<Verified>>,
    approval: AcceptedBundle,
}

impl OpenedInstallation {
    /// Reads the cluster file and verifies the bundle.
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
        // For an application, the running version decides what is a downgrade.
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

    /// Locks the site, and connects to the hosts that this installation needs.
    pub async fn connect(
        self,
        driver: &Driver,
        command: Command,
        allowed: AllowedHosts,
    ) -> Result<Installation, JobError> {
        let Self { extent, cluster, bundle_paths, bundle, approval } = self;
        let locked = driver.lock(command, &cluster, Site::open(&cluster)?)?;
        let (bundle, lacking) = delta_content::at_site(bundle, None, &driver.events).await?;
        let hosts = looked_at(extent, &cluster, &locked.site);
        let reach = if extent == InstallExtent::Application { Reach::AnyOf(hosts) } else { Reach::Only(hosts) };
        let connected = locked.connect(&cluster, reach, allowed).await?;
        Ok(Installation { extent, cluster, connected, bundle_paths, bundle, live: None, approval, lacking })
    }
}

/// An installation that is ready to be planned: the bundle is verified and the hosts are inspected.
pub(super) struct Installation {
    extent: InstallExtent,
    pub cluster: Cluster,
    pub connected: Connected,
    bundle_paths: Vec<PathBuf>,
    pub bundle: Arc<Bundle<Verified>>,
    /// The cluster's settings, once queried; `None` if it does not exist yet or does not respond.
    live: Option<LiveCluster>,
    approval: AcceptedBundle,
    /// Content that a delta bundle omits and that is not available locally.
    lacking: Vec<ExpectedContent>,
}

impl Installation {
    /// Verifies the bundle, connects, and collects the facts of the hosts.
    pub async fn begin(
        driver: &Driver,
        command: Command,
        extent: InstallExtent,
        options: &InstallationOptions,
    ) -> Result<Self, JobError> {
        let opened = OpenedInstallation::of(extent, options, &driver.events).await?;
        missing_content::refuse(extent, &opened.cluster, opened.bundle.inventory(), &BTreeMap::new())?;
        let mut installation = opened.connect(driver, command, AllowedHosts::OwnAndChecked).await?;
        facts::data_folders(extent, &installation.cluster, &mut installation.connected).await?;
        if extent == InstallExtent::Cluster {
            facts::virtual_address(&installation.cluster, &mut installation.connected).await;
        }
        installation.refuse_missing(&installation.cluster)?;
        let Self { cluster, bundle, connected, .. } = &mut installation;
        packages::choose(extent, cluster, bundle, options.with_packages, connected).await?;
        Ok(installation)
    }

    /// Rejects a bundle that is insufficient for this cluster on these hosts.
    pub fn refuse_missing(&self, cluster: &Cluster) -> Result<(), JobError> {
        missing_content::refuse(self.extent, cluster, self.bundle.inventory(), &self.connected.facts)
    }

    /// Runs the host checks before any host is changed.
    pub fn check_hosts(&mut self) -> Result<(), JobError> {
        facts::preflight(self.extent, &self.cluster, self.bundle.inventory(), &mut self.connected)
    }

    /// Runs the host checks. Also fails if a cluster or registry exists but its CAs are not on this machine, because new ones would be
    /// generated.
    pub fn preflight(&mut self) -> Result<(), JobError> {
        self.check_hosts()?;
        let Connected { facts, .. } = &self.connected;
        // Nothing is known about a skipped host; it may be as bare as the others.
        let joined = facts.values().any(|facts| HostFindings::of(&self.cluster, facts).node == NodeState::Joined);
        let own = self.connected.facts_within(self.extent, &self.cluster);
        let units =
            services(ConcernHosts::Registry).into_iter().map(|name| format!("{name}.service")).collect::<Vec<_>>();
        let serves = || own.values().any(|facts| units.iter().any(|unit| facts.kk_units.contains(unit)));
        if joined || (self.extent == InstallExtent::Registry && serves()) {
            // Hosts trust the CAs of the site that installed them. Without its directory, new CAs would be generated here.
            Site::of_cluster(&self.cluster)?;
        }
        Ok(())
    }

    /// Returns the findings for all hosts. Skipped hosts are assumed to be members.
    pub fn found(&self) -> BTreeMap<String, HostFindings> {
        facts::all_found(&self.cluster, self.bundle.inventory(), &self.connected)
    }

    /// Returns the etcd version in the bundle.
    pub fn etcd_version(&self) -> Option<&str> {
        self.bundle.inventory().versions("etcd").last().copied()
    }

    /// Calls `make`, which typically builds a plan, with the cluster file, the bundle, the hosts and the site's keys.
    pub fn with_inputs<T>(&self, make: impl FnOnce(&Inputs) -> Result<T, InstallError>) -> Result<T, JobError> {
        let materials = self.connected.site.materials(&self.cluster)?;
        materials
            .with_inputs(&self.cluster, self.bundle.inventory(), &self.found(), self.live.as_ref(), make)?
            .map_err(no_plan)
    }

    /// Returns the releases for the cluster file's addons, from the bundle and from files next to the cluster file.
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

    /// Fails if content omitted by a delta bundle is neither at this site nor in this plan's registry.
    pub async fn refuse_lacking(&self, plan: &Plan) -> Result<(), JobError> {
        let (inventory, lacking) = (self.bundle.inventory(), self.lacking.clone());
        let Connected { hosts, events, .. } = &self.connected;
        let mut lacking = push::not_in_registry(plan, &self.bundle, lacking, hosts, events).await;
        if self.extent != InstallExtent::Cluster {
            keep_used(plan, inventory, &mut lacking);
        }
        if self.extent == InstallExtent::Application && !lacking.is_empty() {
            // Hosts already have Helm from the previous version.
            let held = self.connected.survey(plan).await?.held(plan);
            lacking.retain(|content| !held.contains(&content.sha256));
        }
        delta_content::refuse_lacking(inventory, &lacking)
    }

    /// Previews what a plan would change, given the current state of the hosts and the registry. Read-only.
    pub async fn would_change(&self, plan: &Plan) -> Result<Preview, JobError> {
        let mut survey = self.connected.survey(plan).await?;
        survey.operator.extend(push::lacking_images(plan, &self.bundle, &self.connected.hosts).await);
        Ok(Preview::new(plan, &survey))
    }

    /// Records that the bundle was accepted, before it is used.
    pub fn accept(&self) -> Result<(), JobError> {
        self.approval.record(&self.connected.site)
    }

    /// Returns the bundle's signer, if a signature was required.
    pub fn signer(&self) -> Option<String> {
        self.approval.signer()
    }

    /// Records the result of the delivery.
    pub fn delivered(&self, result: DeliveryState) -> Result<(), JobError> {
        let signer = self.approval.signer();
        self.connected.site.delivered(self.bundle.inventory(), signer, result, &self.bundle_paths).map(drop)
    }

    /// Removes skipped hosts from the plan, checks that the registry and the bundle can serve it, and proposes it.
    pub async fn propose<'plan: 'job, 'job>(
        &'job self,
        plan: &'plan mut Plan,
        question: String,
    ) -> Result<Proposal<'plan, 'job>, JobError> {
        plan.without(&self.connected.left_out.names());
        let plan = &*plan;
        reach::refuse_silent(plan, self.cluster.is_of_kubeconfig()).await?;
        self.refuse_lacking(plan).await?;
        Ok(Proposal::new([plan], Question::Required(question))
            .bundle(self.bundle.digest())
            .preview(self.would_change(plan)))
    }

    /// Has the plan approved, runs it, and records the delivery.
    pub async fn install<'a>(
        &mut self,
        driver: &'a Driver,
        plan: &'a mut Plan,
        question: String,
    ) -> Result<Approval<'a>, Halt> {
        let later = if self.is_silent() { Later::Unknown } else { Later::None };
        let mut approval = driver.approve(&self.connected, self.propose(plan, question).await?.later(later)).await?;
        self.accept()?;
        self.execute(approval.next_plan()?).await?;
        // A partial installation is not a delivery that a receipt could attest.
        if self.extent == InstallExtent::Cluster && self.connected.command != Command::AddonApply {
            self.delivered(DeliveryState::Installed)?;
        }
        Ok(approval)
    }

    /// Runs a plan with the bundle. Hosts that fail in it are skipped from then on.
    pub async fn execute(&mut self, plan: ApprovedPlan<'_>) -> Result<RunSummary, JobError> {
        let run = plan.with(supplies(&self.bundle, &self.connected)).execute(&self.connected).await?;
        self.connected.left_out.add_failed(&run.left_out);
        Ok(run)
    }
}

/// Wraps a planning error.
pub(super) fn no_plan(source: InstallError) -> JobError {
    JobError::new(Kind::File, "no plan can be made").because(source)
}

/// Only the registry hosts are optional in a cluster file.
fn refuse_no_hosts(extent: InstallExtent, cluster: &Cluster) -> Result<(), JobError> {
    if !extent.hosts(cluster).is_empty() {
        return Ok(());
    }
    let message = format!("{} has no host with the role registry; no host was touched", cluster.path.display());
    Err(JobError::new(Kind::File, message).hint("name the host that is to be the registry in spec.roleGroups.registry"))
}

/// Returns the hosts to connect to and inspect. In an existing cluster these are all hosts, because the control plane behind the endpoint
/// depends on which hosts are nodes.
fn looked_at<'a>(extent: InstallExtent, cluster: &'a Cluster, site: &Site) -> Vec<&'a Host> {
    if site.kubeconfig().is_file() { cluster.spec.hosts.iter().collect() } else { extent.hosts(cluster) }
}

/// Reduces the content that a delta bundle lacks to what this plan would use.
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
