//! `kk app deploy`: brings an application to the version of a bundle, with its data.

use std::path::PathBuf;
use std::time::Duration;

use super::approval::approved;
use super::bundled::Bundled;
use super::change::{Change, refused};
use super::prepared::{Place, PreparedVersion};
use super::reached::{Api, Opened, demand};
use super::registry::{self, Images};
use super::{AppOutcome, charts, refuse_name, restore, settings, summary};
use crate::backup::archive::Header;
use crate::cluster::Cluster;
use crate::event::{Event, Events};
use crate::host::Script;
use crate::install::application::{self, ClusterState};
use crate::install::release::{HelmHome, Tools};
use crate::jobs::bundle::supplies::supplies;
use crate::jobs::installation::{self, Installation, OpenedInstallation};
use crate::jobs::other_cluster::{self, ClientPrograms, WhichCluster};
use crate::jobs::site::AllowedHosts;
use crate::jobs::{JobError, Kind};
use crate::kube::Kubectl;
use crate::language::Language;
use crate::ledger::plan::{DeployOptions, deploy};
use crate::ledger::{Action, BundleId, Ledger, Run, Version};
use crate::plan::InstallExtent;
use crate::plan::application::{Supply, change};
use crate::run::Command;
use crate::say;

pub struct AppDeployOptions {
    pub cluster: WhichCluster,
    /// Keys of which one must have signed the bundle, where no cluster file names them.
    pub keys: Vec<PathBuf>,
    /// For a cluster that `kk` did not install.
    pub registry: registry::AppRegistryOptions,
    pub install: installation::InstallationOptions,
    /// The application's name at the site; `None`: the vendor's.
    pub name: Option<String>,
    /// The file with the site's answers; `None`: beside the cluster file.
    pub settings: Option<PathBuf>,
    pub allowed: DeployOptions,
}

/// Verifies the bundle, plans, asks, and runs the plan. With a `backup`, a new application gets its settings and secrets.
pub async fn run(options: &AppDeployOptions, backup: Option<&Header>, events: Events) -> Result<AppOutcome, JobError> {
    if options.install.bundle.is_empty() {
        return Err(JobError::new(Kind::Usage, "name the bundle with the application: -a FILE"));
    }
    let opened = open(options, &events).await?;
    let mut bundled = Bundled::of(&opened.bundle)?;
    let name = options.name.clone().unwrap_or_else(|| bundled.name.clone());
    refuse_name(&name)?;
    let path = options.settings.clone().unwrap_or_else(|| settings::place(&opened.cluster, &name));
    let answers = settings::complete(&path, &bundled.spec.settings, backup, &events)?;
    let push = options.install.push_images;
    let images = match &options.cluster {
        WhichCluster::File(_) => refuse_no_registry(&opened.cluster, push).map(|()| Images::default())?,
        WhichCluster::Kubeconfig(_) => options.registry.images(opened.bundle.inventory(), push, &events)?,
    };
    bundled.spec = images.name(bundled.spec)?;
    let approver = approved(&opened.cluster, &options.install.change.intent)?;
    let mut installation = opened.connect(Command::AppDeploy, AllowedHosts::Own, &options.install, &events).await?;
    let tools = tools(&options.cluster, &installation)?;
    let api = Api { cluster: &installation.cluster, hosts: &installation.connected.hosts, tools: &tools };
    let Opened { mut application, mut ledger, observed, .. } = api.open(&name, &events).await?;
    installation.connected.site.add_bundles(&name, &mut ledger)?;
    let state = cluster_state(&application.kubectl).await?;

    let inventory = installation.bundle.inventory();
    let bundle = inventory.whole_digest().map(|digest| BundleId {
        name: inventory.name.clone(),
        digest,
        signer: installation.signer(),
    });
    let place = Place {
        name: &name,
        tools: &tools,
        registry: &images.prefix,
        state: &state,
        secrets: &application.secrets,
        ledger: &ledger,
    };
    let PreparedVersion { version, mut delivery } = PreparedVersion::of(&bundled, bundle, &answers, place)?;
    if let Some(backup) = backup {
        delivery.secrets.extend(restore::seed(backup, &name, &version)?);
    }
    let refusal = |refusal| refused(format!("{name} {} cannot be deployed", version.name()), &name, &ledger, &refusal);
    let actions = deploy(&ledger, &observed, &version, &options.allowed).map_err(refusal)?;
    refuse_troubles(&name, &version, &ledger, &state, &events)?;
    let of_vendor = delivery.releases.values().filter(|one| one.name != name && one.name != application::stores(&name));
    let of_vendor: Vec<_> = of_vendor.filter(|_| !images.prefix.is_empty()).cloned().collect();
    let machine = application.kubectl.machine.clone();
    charts::refuse_other_registries(&of_vendor, &state.kubernetes, &images.prefix, machine.as_ref(), &events).await?;
    delivery.pull = images.account;
    application.delivery = delivery;
    let changes = actions.actions.iter().any(|action| matches!(action, Action::Begin));
    // Charts are rendered with the Helm of the bundle, which a first deployment has yet to install.
    if changes && state.has_namespace && (ledger.current().is_some() || bundled.spec.charts.is_empty()) {
        let kind = |failure: &crate::ledger::Failure| if failure.certain { Kind::Preflight } else { Kind::Host };
        application
            .validate(&version, &actions, &ledger)
            .await
            .map_err(|failure| JobError { kind: kind(&failure), ..failure.into() })?;
    }

    let supply = match &options.cluster {
        WhichCluster::File(_) => installation.with_inputs(|inputs| Supply::of(inputs, push))?,
        WhichCluster::Kubeconfig(_) => Supply::from_registry(images.push),
    };
    let mut plan = change(&installation.cluster, &name, supply, &actions);
    let notes = bundled.texts.get(&bundled.spec.notes).map(String::as_str);
    let about = |language| summary::deployment(language, &name, &ledger, &actions, notes);
    let (english, spoken) = (about(Language::English), about(Language::spoken()));
    let question = format!("{spoken}\n{}", say!("Deploy it?", "确定部署吗？"));
    if let Some(text) = installation.approve(&mut plan, (&english, &spoken), &question, &options.install.change).await?
    {
        return Ok(AppOutcome { run: None, text });
    }
    let Installation { cluster, connected, bundle, .. } = &installation;
    connected.site.keep_application_inventory(bundle.inventory())?;
    if !changes {
        // The registry's credentials are no part of a version.
        application.let_pods_pull().await?;
    }
    let about = match &approver {
        Some(key) => format!("{name} {}, approved by {key}", version.name()),
        None => format!("{name} {}", version.name()),
    };
    let unscheduled = cluster.spec.backups.is_set() && application.stored.archives.schedule.is_none();
    let change = Change::new(cluster, connected, Run::new(application, ledger, actions));
    let run = change.execute(Command::AppDeploy.about(about), supplies(bundle, connected), &plan).await?;
    if unscheduled && backup.is_none() && application::schedule::period(&cluster.spec.backups).is_some() {
        events.emit(Event::Warning {
            message: format!("{name} has no scheduled backups yet: run kk app backup {name}."),
        });
    }
    Ok(AppOutcome { run: Some(run), text: String::new() })
}

/// The cluster, and the verified bundle.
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

async fn cluster_state(kubectl: &Kubectl) -> Result<ClusterState, JobError> {
    let script =
        Script::calling(&application::state_script(&kubectl.namespace, &kubectl.tools), Duration::from_secs(120));
    let unknown = || JobError::new(Kind::Host, "the nodes, storage and ports of the cluster cannot be read");
    let output = kubectl.machine.run(&script).await.map_err(|source| unknown().because(source))?;
    ClusterState::read(&output.stdout)
        .filter(|_| output.status == 0)
        .ok_or_else(|| unknown().details([output.complaint()]))
}

/// Nodes get images from the site's registry alone.
fn refuse_no_registry(cluster: &Cluster, push: bool) -> Result<(), JobError> {
    if !push || cluster.registry_name().is_some() {
        return Ok(());
    }
    let message = format!("{} names no registry for the images of the application", cluster.path.display());
    Err(JobError::new(Kind::File, message)
        .hint("name one in spec.registry.privateRegistry, or add --skip-push-images if every node has the images"))
}

fn refuse_troubles(
    name: &str,
    version: &Version,
    ledger: &Ledger,
    state: &ClusterState,
    events: &Events,
) -> Result<(), JobError> {
    let (record, previous) = (&version.record, ledger.current().map(|current| &current.version.record));
    let troubles = application::troubles(name, record, &record.known(name), previous, state);
    if troubles.is_empty() {
        application::unchecked(record, state).into_iter().for_each(|message| events.emit(Event::Warning { message }));
        return Ok(());
    }
    let version = version.name();
    let message = format!("{name} {version} cannot run on this cluster; nothing was changed");
    Err(JobError::new(Kind::Preflight, message).details(troubles))
}
