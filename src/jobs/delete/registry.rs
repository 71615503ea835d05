//! `kk delete registry`: the hosts of role registry are without it.

use std::path::PathBuf;

use super::leaving;
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::language::Language;
use crate::plan;
use crate::run::{Command, RunSummary};
use crate::site::{ChangeOptions, Claim, Site};

const COMMAND: Command = Command::DeleteRegistry;

/// What the command was asked to do.
pub struct DeleteRegistryOptions {
    pub cluster_file: PathBuf,
    /// Its images, accounts and settings too.
    pub with_data: bool,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct DeleteRegistryOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run.
    pub text: String,
}

/// Says what will go, asks, removes.
pub async fn run(options: DeleteRegistryOptions, events: Events) -> Result<DeleteRegistryOutcome, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let registry_hosts = cluster.registry_hosts();
    if registry_hosts.is_empty() {
        return Err(JobError::new(
            Kind::File,
            format!("{} has no host with the role registry", cluster.path.display()),
        ));
    }
    let change = &options.change;
    if change.intent.changes_hosts() {
        change.agree(&warning(&cluster, options.with_data))?;
    }
    let site = Site::open(&cluster)?;
    let lock = site.lock(COMMAND)?;
    // The other hosts have no share in it.
    let (hosts, unreached) = site.reach(&cluster, &registry_hosts, &change.connect).await?;
    if let Some(error) = unreached.into_values().next() {
        return Err(JobError::new(Kind::Host, "the registry's host cannot be reached").details([error.chain()]));
    }
    let connected = Claim::of(&cluster, change).take(site, lock, hosts, &events).await?;
    let plan = plan::remove_registry(&cluster, options.with_data);
    let changes = connected.would_change(&plan);
    if let Some(text) = change.shown(COMMAND, &cluster, &[&plan], None, changes).await? {
        return Ok(DeleteRegistryOutcome { run: None, text });
    }
    let run = connected.run(COMMAND).execute(&plan).await?;
    if options.with_data {
        leaving::tell_remains(&cluster, &registry_hosts, true, &connected.hosts, &events).await;
    }
    Ok(DeleteRegistryOutcome { run: Some(run), text: String::new() })
}

/// What will be lost, by name.
fn warning(cluster: &Cluster, with_data: bool) -> String {
    let names: Vec<&str> = cluster.registry_hosts().iter().map(|host| host.name.as_str()).collect();
    let names = names.join(", ");
    let data = &cluster.spec.registry.registry_data_dir;
    if Language::spoken() == Language::Chinese {
        let images = match with_data {
            true => format!("全部镜像都会删除，包括其他人推送的：{data}。"),
            false => format!("镜像保留在 {data}，执行 kk init registry 后可以继续使用。"),
        };
        return format!(
            "将删除 {names} 上的镜像仓库。\n{images}\n重新安装镜像仓库之前，节点无法拉取镜像。确定删除吗？"
        );
    }
    let mut text = format!("This removes the registry on {names}.\n");
    text.push_str(&match with_data {
        true => format!("All its images are deleted, also those that others pushed: {data}.\n"),
        false => format!("Its images stay in {data}; kk init registry uses them again.\n"),
    });
    text.push_str("Nodes cannot pull images until there is a registry again. Delete it?");
    text
}
