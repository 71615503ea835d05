//! `kk addon remove` and `kk addon rollback`.

use std::path::Path;

use super::{look, named, unknown};
use crate::change::{Driver, Halt, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::host::Step;
use crate::install::release::{self, HelmRelease};
use crate::run::Command;
use crate::site::Site;
use crate::{files, plan};

/// Finds a release, asks for confirmation, and runs the step that `decide` builds for it.
async fn change_release(
    driver: &Driver,
    command: Command,
    cluster: &Cluster,
    name: &str,
    decide: impl FnOnce(&HelmRelease) -> Result<(Step, String), JobError>,
) -> Result<(), Halt> {
    let reach = Reach::AnyOf(cluster.spec.hosts.iter().collect());
    let connected = driver.connect(command, cluster, Site::of_cluster(cluster)?, reach).await?;
    let (lead, releases) = look(cluster, &connected.hosts).await?;
    let (step, question) = decide(&find(releases, name)?)?;
    let plan = plan::on_control_plane(cluster, &lead, step);
    driver.run(&connected, Proposal::new([&plan], Question::Required(question))).await
}

pub async fn remove(driver: &Driver, cluster_file: &Path, name: &str) -> Result<(), Halt> {
    let cluster = files::cluster(cluster_file)?;
    let decide = |found: &HelmRelease| {
        let question = format!(
            "This removes {} from the namespace {}, with all its objects. PersistentVolumeClaims that a StatefulSet \
             made stay, with their data, and so do Namespaces and CustomResourceDefinitions.\nRemove it?",
            found.name, found.namespace
        );
        Ok((release::removed(found), question))
    };
    change_release(driver, Command::AddonRemove, &cluster, name, decide).await?;
    if named(&cluster).iter().any(|one| one == name) {
        let message = format!(
            "The cluster file still names {name}: the next kk create cluster installs it again. Remove it from the \
             file too."
        );
        driver.events.emit(Event::Warning { message });
    }
    Ok(())
}

/// Rolls back to `revision`, or else to the previous one.
pub async fn rollback(driver: &Driver, cluster_file: &Path, name: &str, revision: Option<u32>) -> Result<(), Halt> {
    let decide = |found: &HelmRelease| {
        let revision = revision.unwrap_or(found.revision.saturating_sub(1));
        if revision == 0 || revision >= found.revision {
            let message = format!("{} is at revision {} and has no earlier revision", found.name, found.revision);
            return Err(JobError::new(Kind::File, message));
        }
        let question = format!("Roll {} back from revision {} to {revision}?", found.name, found.revision);
        Ok((release::rolled_back(found, revision), question))
    };
    change_release(driver, Command::AddonRollback, &files::cluster(cluster_file)?, name, decide).await?;
    let message = format!(
        "The next kk create cluster again installs {name} as in the cluster file and its bundle. Change the file \
         to keep this revision."
    );
    driver.events.emit(Event::Note { message });
    Ok(())
}

/// Finds a release by name: `shop`, or `team-a/shop` if several namespaces have a release with that name.
fn find(releases: Vec<HelmRelease>, name: &str) -> Result<HelmRelease, JobError> {
    let known: Vec<String> = releases.iter().map(|one| one.name.clone()).collect();
    let whole = |one: &HelmRelease| format!("{}/{}", one.namespace, one.name);
    let mut found: Vec<HelmRelease> =
        releases.into_iter().filter(|one| one.name == name || whole(one) == name).collect();
    if found.len() > 1 {
        let names: Vec<String> = found.iter().map(whole).collect();
        return Err(JobError::new(Kind::Usage, format!("several namespaces have a release {name}"))
            .hint(format!("name one of them: {}", names.join(", "))));
    }
    found.pop().ok_or_else(|| unknown(name, &known))
}
