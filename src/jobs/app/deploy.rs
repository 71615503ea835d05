//! `kk app deploy`: updates an application and its data to the version in a bundle.

use std::path::PathBuf;

use super::bundled::Bundled;
use super::change::Change;
use super::deployment::{self, Request};
use super::reached::{Api, Opened, demand};
use super::refuse_name;
use super::registry::{self, Images};
use super::settings::{self, Fallback};
use super::source::{Source, is_non_root};
use crate::backup::archive::Header;
use crate::change::{AllowedHosts, Driver, Halt, Later};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::install::application;
use crate::install::release::{HelmHome, Tools};
use crate::install::runtime::unmirrored;
use crate::jobs::bundle::supplies::supplies;
use crate::jobs::installation::{self, Installation, OpenedInstallation};
use crate::jobs::other_cluster::{self, ClientPrograms, WhichCluster};
use crate::ledger::plan::DeployOptions;
use crate::ledger::{BundleId, Run};
use crate::plan::InstallExtent;
use crate::plan::application::{Supply, change};
use crate::run::Command;
use crate::say;

pub struct AppDeployOptions {
    pub cluster: WhichCluster,
    /// The bundle must be signed by one of these keys; used if no cluster file lists keys.
    pub keys: Vec<PathBuf>,
    /// For a cluster that `kk` did not install.
    pub registry: registry::AppRegistryOptions,
    pub install: installation::InstallationOptions,
    /// The application's name at the site; defaults to the vendor's name.
    pub name: Option<String>,
    /// The site's settings file; by default, next to the cluster file.
    pub settings: Option<PathBuf>,
    pub allowed: DeployOptions,
}

/// Verifies the bundle, plans, asks for confirmation, and runs the plan. A new application gets its settings and secrets from `backup`, if
/// given.
pub async fn run(driver: &Driver, options: &AppDeployOptions, backup: Option<&Header>) -> Result<(), Halt> {
    let events = &driver.events;
    if options.install.bundle.is_empty() {
        return Err(JobError::new(Kind::Usage, "name the bundle with the application: -a FILE").into());
    }
    let opened = open(options, events).await?;
    let mut bundled = Bundled::of(&opened.bundle)?;
    let name = options.name.clone().unwrap_or_else(|| bundled.name.clone());
    refuse_name(&name)?;
    let path = options.settings.clone().unwrap_or_else(|| settings::place(&opened.cluster, &name));
    let fallback = backup.map_or(Fallback::Defaults, Fallback::Backup);
    let answers = settings::complete(&path, settings::text(&path)?.as_deref(), &bundled.spec, fallback, events)?;
    let push = options.install.push_images;
    let images = match &options.cluster {
        WhichCluster::File(_) => refuse_no_registry(&opened.cluster, push).map(|()| Images::default())?,
        WhichCluster::Kubeconfig(_) => options.registry.images(opened.bundle.inventory(), push, events)?,
    };
    let in_bundle = bundled.spec.own_images();
    bundled.spec = images.name(bundled.spec)?;
    let installation = opened.connect(driver, Command::AppDeploy, AllowedHosts::Own).await?;
    let tools = tools(&options.cluster, &installation)?;
    let api = Api { cluster: &installation.cluster, hosts: &installation.connected.hosts, tools: &tools };
    let (mut opened, site) = (api.open(&name, events).await?, &installation.connected.site);
    site.add_bundles(&name, &mut opened.ledger)?;

    let renamed = in_bundle.into_iter().zip(bundled.spec.own_images());
    let non_root = renamed.filter(|(image, at_site)| is_non_root(&installation.bundle, image, at_site, &opened.ledger));
    let may_have_secret = installation.cluster.is_of_kubeconfig() && opened.exists && !bundled.spec.charts.is_empty();
    let source = Source {
        non_root: non_root.map(|(_, at_site)| at_site).collect(),
        has_pull_secret: images.account.is_some() || (may_have_secret && opened.application.has_pull_secret().await?),
        registry: images.prefix,
        bundled,
    };
    let inventory = installation.bundle.inventory();
    let digest = inventory.whole_digest();
    let request = Request {
        source: &source,
        bundle: digest.map(|digest| BundleId { name: inventory.name.clone(), digest, signer: installation.signer() }),
        settings: &answers,
        allowed: &options.allowed,
        backup,
        pull: images.account,
        site,
        new_keys: driver.new_keys(),
        events,
    };
    let deployment = deployment::plan(&mut opened, request).await?;

    let unmirrored = match &options.cluster {
        WhichCluster::File(_) if push => unmirrored(&installation.cluster, inventory, site.installed()?.as_ref()),
        _ => Vec::new(),
    };
    let supply = match &options.cluster {
        WhichCluster::File(_) => installation.with_inputs(|inputs| Supply::of(inputs, push, &unmirrored))?,
        WhichCluster::Kubeconfig(_) => Supply::from_registry(images.push),
    };
    let mut plan = change(&installation.cluster, &name, supply, &deployment.plan);
    let proposal = installation.propose(&mut plan, say!("Deploy it?")).await?;
    let proposal = proposal.summary(|language| deployment.summary(language)).later(Later::Recovery);
    let mut approval = driver.approve(&installation.connected, proposal).await?;
    installation.accept()?;
    let (Installation { cluster, connected, bundle, .. }, Opened { application, ledger, .. }) = (&installation, opened);
    connected.site.keep_application_inventory(bundle.inventory())?;
    connected.site.add_application_registries(unmirrored)?;
    digest.map_or(Ok(()), |digest| connected.site.keep_application_source(&name, &digest, &source))?;
    let invocation = Command::AppDeploy.about(format!("{name} {}", source.bundled.spec.version));
    let unscheduled = cluster.spec.backups.is_set() && application.stored.archives.schedule.is_none();
    let change = Change::new(cluster, connected, Run::new(application, ledger, deployment.plan));
    change.execute(approval.next_plan()?.named(invocation).with(supplies(bundle, connected)), &approval).await?;
    if unscheduled && backup.is_none() && application::schedule::period(&cluster.spec.backups).is_some() {
        events.emit(Event::Warning {
            message: format!("{name} has no scheduled backups yet: run kk app backup {name}."),
        });
    }
    Ok(())
}

/// Opens the cluster and the verified bundle.
async fn open(options: &AppDeployOptions, events: &Events) -> Result<OpenedInstallation, JobError> {
    if let WhichCluster::File(_) = &options.cluster {
        return OpenedInstallation::of(InstallExtent::Application, &options.install, events).await;
    }
    let cluster = options.cluster.read()?;
    let demand = demand(&options.cluster, &cluster, &options.keys, events)?;
    OpenedInstallation::on_other_cluster(cluster, demand, &options.install, events).await
}

fn tools(which: &WhichCluster, installation: &Installation) -> Result<Tools, JobError> {
    let site = &installation.connected.site;
    match which {
        WhichCluster::File(_) => Ok(Tools::on_control_plane(HelmHome::Applications)),
        WhichCluster::Kubeconfig(_) => {
            ClientPrograms::bring(site, &installation.bundle)?;
            other_cluster::tools(&installation.cluster, site, &ClientPrograms::find(site)?)
        }
    }
}

/// Nodes pull images only from the site's registry.
fn refuse_no_registry(cluster: &Cluster, push: bool) -> Result<(), JobError> {
    if !push || cluster.registry_name().is_some() {
        return Ok(());
    }
    let message = format!("{} names no registry for the images of the application", cluster.path.display());
    Err(JobError::new(Kind::File, message)
        .hint("name one in spec.registry.privateRegistry, or add --skip-push-images if every node has the images"))
}
