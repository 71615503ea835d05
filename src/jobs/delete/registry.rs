//! `kk delete registry`: removes the registry, and keeps the cluster.

use std::path::Path;

use super::leaving;
use crate::change::{Driver, Halt, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::jobs::names;
use crate::run::Command;
use crate::site::Site;
use crate::{files, plan, say};

/// Removes the registry. `with_data`: also its images, accounts and settings.
pub async fn run(driver: &Driver, cluster_file: &Path, with_data: bool) -> Result<(), Halt> {
    let cluster = files::cluster(cluster_file)?;
    let hosts = cluster.registry_hosts();
    if hosts.is_empty() {
        return Err(JobError::new(
            Kind::File,
            format!("{} has no host with the role registry", cluster.path.display()),
        )
        .into());
    }
    let question = driver.ask_first(question(&cluster, with_data))?;
    let connected =
        driver.connect(Command::DeleteRegistry, &cluster, Site::open(&cluster)?, Reach::Only(hosts.clone())).await?;
    let plan = plan::remove_registry(&cluster, with_data);
    driver.run(&connected, Proposal::new([&plan], question)).await?;
    if with_data {
        leaving::tell_remains(&cluster, &hosts, true, &connected.hosts, &driver.events).await;
    }
    Ok(())
}

fn question(cluster: &Cluster, with_data: bool) -> Question {
    let data = &cluster.spec.registry.registry_data_dir;
    let images = match with_data {
        true => say!("All its images are deleted, also those that others pushed: {data}.", data),
        false => say!("Its images stay in {data}; kk init registry uses them again.", data),
    };
    Question::Required(say!(
        "This removes the registry on {hosts}.\n{images}\nNodes cannot pull images until there is a registry again. Delete it?",
        images,
        hosts = names(&cluster.registry_hosts())
    ))
}
