//! `kk registry backup` and `kk registry restore`: copy images and settings to and from a directory on the registry host.

use std::path::Path;

use time::OffsetDateTime;

use super::check::address;
use crate::change::{Driver, Halt, Proposal, Question, Reach};
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::run::Command;
use crate::site::Site;
use crate::{files, plan, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CopyDirection {
    BackUp,
    Restore,
}

/// Copies the registry of `host`, or of its first host, to or from a directory there.
pub async fn run(
    driver: &Driver,
    cluster_file: &Path,
    direction: CopyDirection,
    directory: &str,
    host: Option<&str>,
) -> Result<(), Halt> {
    let cluster = files::cluster(cluster_file)?;
    let host = registry_host(&cluster, host)?;
    if !directory.starts_with('/') {
        return Err(JobError::new(Kind::Usage, format!("{directory} is not an absolute path on {}", host.name)).into());
    }
    let (name, place) = (&host.name, format!("{}:{directory}", host.name));
    let (command, question) = match direction {
        CopyDirection::BackUp => (Command::RegistryBackup, Question::None),
        CopyDirection::Restore => {
            let question = say!(
                "This replaces the registry on {name} by the backup in {place}.\nImages, projects and accounts that came after the \
                 backup are lost. The registry is stopped meanwhile. Restore it?",
                name,
                place
            );
            (Command::RegistryRestore, Question::Required(question))
        }
    };
    let connected = driver.connect(command, &cluster, Site::of_cluster(&cluster)?, Reach::Only(vec![host])).await?;
    let plan_at = |time: &str| match direction {
        CopyDirection::BackUp => plan::registry::back_up(&cluster, host, directory, time),
        CopyDirection::Restore => plan::registry::restore(&cluster, host, directory, time),
    };
    let plan = plan_at(&OffsetDateTime::now_utc().unix_timestamp().to_string());
    driver.run(&connected, Proposal::new([&plan], question).compared_as(plan_at("TIME"))).await?;
    driver.events.emit(Event::Note { message: format!("The backup is in {place}.") });
    Ok(())
}

/// Returns the named registry host, or the first one.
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
