//! `kk registry backup` and `kk registry restore`: images and settings, into a directory of the registry's host and back.

use std::path::PathBuf;

use time::OffsetDateTime;

use super::check::address;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::language::Language;
use crate::plan;
use crate::run::{Command, RunSummary};
use crate::site::{ChangeOptions, Claim, Site};

/// Where the copy goes to, or comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CopyDirection {
    BackUp,
    Restore,
}

/// What the command was asked to do.
pub struct RegistryBackupOptions {
    pub cluster_file: PathBuf,
    pub way: CopyDirection,
    /// On the registry's host.
    pub folder: String,
    /// The host, where several have the registry; `None`: the first.
    pub host: Option<String>,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct RegistryBackupOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run.
    pub text: String,
    /// Where the copy is: `node5:/backup`.
    pub place: String,
}

impl CopyDirection {
    pub fn command(self) -> Command {
        match self {
            Self::BackUp => Command::RegistryBackup,
            Self::Restore => Command::RegistryRestore,
        }
    }
}

/// Finds the host, asks before anything is replaced, copies.
pub async fn run(options: RegistryBackupOptions, events: Events) -> Result<RegistryBackupOutcome, JobError> {
    let RegistryBackupOptions { cluster_file, way, folder, host, change } = options;
    let cluster = files::cluster(&cluster_file)?;
    let host = registry_host(&cluster, host.as_deref())?;
    if !folder.starts_with('/') {
        return Err(JobError::new(Kind::Usage, format!("{folder} is not an absolute path on {}", host.name)));
    }
    let place = format!("{}:{folder}", host.name);
    let site = Site::of_cluster(&cluster)?;
    let lock = site.lock(way.command())?;
    let (hosts, unreached) = site.reach(&cluster, &[host], &change.connect).await?;
    if let Some(error) = unreached.into_values().next() {
        return Err(JobError::new(Kind::Host, format!("{} cannot be reached", host.name)).details([error.chain()]));
    }
    let connected = Claim::of(&cluster, &change).take(site, lock, hosts, &events).await?;
    let name = OffsetDateTime::now_utc().unix_timestamp().to_string();
    let plan = match way {
        CopyDirection::BackUp => plan::registry::back_up(&cluster, host, &folder, &name),
        CopyDirection::Restore => plan::registry::restore(&cluster, host, &folder, &name),
    };
    let changes = connected.would_change(&plan);
    if let Some(text) = change.shown(way.command(), &cluster, &[&plan], None, changes).await? {
        return Ok(RegistryBackupOutcome { run: None, text, place });
    }
    if way == CopyDirection::Restore {
        change.agree(&warning(&place, host))?;
    }
    let run = connected.run(way.command()).execute(&plan).await?;
    Ok(RegistryBackupOutcome { run: Some(run), text: String::new(), place })
}

/// The host that is named, or the first one.
fn registry_host<'a>(cluster: &'a Cluster, name: Option<&str>) -> Result<&'a Host, JobError> {
    let hosts = address(cluster)?.hosts;
    let Some(first) = hosts.first() else {
        return Err(JobError::new(Kind::File, "kk backs up only registries that it installed")
            .hint("back up this registry with its own tools"));
    };
    let Some(name) = name else { return Ok(first) };
    hosts.iter().copied().find(|host| host.name == name).ok_or_else(|| {
        let names: Vec<&str> = hosts.iter().map(|host| host.name.as_str()).collect();
        JobError::new(Kind::Usage, format!("{name} has no registry"))
            .hint(format!("hosts with the registry: {}", names.join(", ")))
    })
}

/// What will be lost.
fn warning(place: &str, host: &Host) -> String {
    let name = &host.name;
    match Language::spoken() {
        Language::English => format!(
            "This replaces the registry on {name} by the backup in {place}.\nImages, projects and accounts that came after the \
             backup are lost. The registry is stopped meanwhile. Restore it?"
        ),
        Language::Chinese => format!(
            "将用 {place} 中的备份替换 {name} 上的镜像仓库。\n备份之后新增的镜像、项目和账号都会丢失。恢复期间镜像仓库停止服务。确定恢复吗？"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn the_first_host_is_taken_unless_one_is_named() {
        let mut cluster = cluster();
        let role = cluster.spec.role_groups.0.get_mut("registry").unwrap();
        role.push("node4".into());
        let name = |wanted| registry_host(&cluster, wanted).map(|host| host.name.clone());
        assert_eq!((name(None).unwrap(), name(Some("node4")).unwrap()), ("node5".into(), "node4".into()));
        assert_eq!(name(Some("node1")).unwrap_err().kind, Kind::Usage);
        cluster.spec.role_groups.0.remove("registry");
        assert_eq!(registry_host(&cluster, None).unwrap_err().kind, Kind::File);
    }
}
