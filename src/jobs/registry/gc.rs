//! `kk registry gc`: removes unused images of older deliveries.

use std::path::Path;

use super::check::address;
use super::reach::open_tunnel;
use super::tasks::network;
use super::unneeded::{self, Candidates};
use crate::change::{Driver, Halt, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::image::RegistryClient;
use crate::install::needed;
use crate::install::registry::{self, Instance};
use crate::jobs::bundle::supplies::without_bundle;
use crate::plan::registry::Cleaning;
use crate::run::Command;
use crate::site::{Connected, Site};
use crate::{files, plan};

/// Timeout for listing workloads.
const PATIENCE: std::time::Duration = std::time::Duration::from_secs(120);

/// Removes the images that are no longer needed, and frees their space.
pub async fn run(driver: &Driver, cluster_file: &Path) -> Result<(), Halt> {
    let cluster = files::cluster(cluster_file)?;
    if !address(&cluster)?.is_ours() {
        return Err(JobError::new(Kind::File, "kk cleans up only registries that it installed")
            .hint("clean up this registry with its own tools")
            .into());
    }
    let connected = driver.connect(Command::RegistryGc, &cluster, Site::of_cluster(&cluster)?, Reach::All).await?;
    let site = &connected.site;
    let (brought, in_use) = (site.brought()?, site.in_use()?);
    let known: Vec<_> = brought.iter().map(|(digest, inventory)| (inventory, in_use.contains(digest))).collect();
    let candidates = unneeded::candidates(&cluster, &known, &named(&cluster, &connected).await?);
    let mut cleanings = Vec::new();
    for instance in registry::administered(&cluster, &site.registry_accounts(&cluster)?, &site.keys(&cluster)?) {
        cleanings.push(look(instance, &candidates, &connected).await?);
    }
    let question = question(&cleanings).map_or(Question::None, Question::Required);
    let plan = plan::registry::collect(&cluster, cleanings);
    let mut approval = driver.approve(&connected, Proposal::new([&plan], question)).await?;
    approval.next_plan()?.with(without_bundle(&connected)).execute(&connected).await?;
    Ok(site.forget_brought(&in_use)?)
}

/// Finds the unneeded images in one host's registry.
async fn look(mut instance: Instance, candidates: &Candidates, connected: &Connected) -> Result<Cleaning, JobError> {
    let (access, mut unneeded) = (instance.access.clone(), Vec::new());
    let failed = |error| network("cannot check the images of the registry", error);
    let _relay = open_tunnel(&mut instance.access, instance.runs_on.as_ref(), &connected.hosts)
        .await
        .map_err(|error| failed(error.into()))?;
    let client = RegistryClient::new(&instance.access).map_err(|error| failed(error.into()))?;
    for (repository, delivered) in candidates {
        let held = client.held(repository).await.map_err(|error| failed(error.into()))?;
        unneeded.extend(unneeded::unneeded(repository, delivered, &held));
    }
    // The tunnel is reopened when the plan runs.
    Ok(Cleaning { instance: Instance { access, ..instance }, unneeded })
}

/// Returns the images that the cluster's workloads reference. Empty if no cluster is installed.
async fn named(cluster: &Cluster, connected: &Connected) -> Result<Vec<String>, JobError> {
    let Connected { hosts, facts, .. } = connected;
    let is_node = |name: &str| facts.get(name).is_some_and(|facts| facts.joined && facts.admin_conf);
    let mut said =
        connected.site.kubeconfig().is_file().then(|| "no control plane is a node of the cluster".to_owned());
    for host in cluster.control_planes().into_iter().filter(|host| is_node(&host.name)) {
        let Some(machine) = hosts.get(&host.name) else { continue };
        match machine.run(&Script::calling(&needed::by_workloads(), PATIENCE)).await {
            Ok(output) if output.status == 0 => {
                return Ok(output.stdout.lines().map(str::to_owned).collect());
            }
            Ok(output) => said = Some(format!("{}: {}", host.name, output.complaint())),
            Err(error) => said = Some(format!("{}: {error}", host.name)),
        }
    }
    match said {
        None => Ok(Vec::new()),
        Some(said) => Err(JobError::new(
            Kind::Host,
            "the running images cannot be listed on any control plane; nothing was removed",
        )
        .details([said])
        .hint("kk status shows whether the API answers")),
    }
}

/// Returns the confirmation prompt, or `None` if there is nothing to remove.
fn question(cleanings: &[Cleaning]) -> Option<String> {
    let mut names: Vec<&str> =
        cleanings.iter().flat_map(|one| &one.unneeded).flat_map(|one| &one.names).map(String::as_str).collect();
    names.sort_unstable();
    names.dedup();
    let registry = cleanings.first().map(|one| one.instance.access.host.as_str()).unwrap_or_default();
    (!names.is_empty()).then(|| {
        let list = names.join("\n  ");
        format!(
            "{} unused images of older deliveries are removed from {registry}:\n  {list}\nRemove them?",
            names.len()
        )
    })
}
