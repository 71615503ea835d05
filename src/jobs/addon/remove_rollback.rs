//! `kk addon remove` and `kk addon rollback`: one release of a cluster goes, or is again what it was before.

use std::path::PathBuf;

use super::{look, named, unknown};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::host::Step;
use crate::install::release::{self, HelmRelease};
use crate::plan;
use crate::run::{Command, RunSummary};
use crate::site::hosts_claim::who_answers;
use crate::site::{ChangeOptions, Site};

/// What a command about one release was asked to do.
pub struct AddonOptions {
    pub cluster_file: PathBuf,
    pub name: String,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct AddonOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run.
    pub text: String,
}

/// Finds the release, asks the question of `decide`, and takes its step on the control plane that told of it. Then `told` has a remark.
async fn change_one(
    command: Command,
    options: AddonOptions,
    events: Events,
    decide: impl FnOnce(&HelmRelease) -> Result<(Step, String), JobError>,
    told: impl FnOnce(&Cluster, &str) -> Option<Event>,
) -> Result<AddonOutcome, JobError> {
    let (cluster, change) = (files::cluster(&options.cluster_file)?, &options.change);
    let site = Site::of_cluster(&cluster)?;
    let lock = site.lock(command)?;
    let connected = who_answers(&cluster, site, lock, change, &events).await?;
    let (lead, releases) = look(&cluster, &connected.hosts).await?;
    let (step, question) = decide(&find(releases, &options.name)?)?;
    let plan = plan::on_control_plane(&cluster, &lead, step);
    let changes = connected.would_change(&plan);
    if let Some(text) = change.shown(command, &cluster, &[&plan], None, changes).await? {
        return Ok(AddonOutcome { run: None, text });
    }
    change.agree(&question)?;
    let run = connected.run(command).execute(&plan).await?;
    told(&cluster, &options.name).into_iter().for_each(|event| events.emit(event));
    Ok(AddonOutcome { run: Some(run), text: String::new() })
}

/// Finds it, asks, removes it.
pub async fn remove(options: AddonOptions, events: Events) -> Result<AddonOutcome, JobError> {
    let decide = |found: &release::HelmRelease| {
        let question = format!(
            "This removes {} from the namespace {}, with all its objects. PersistentVolumeClaims that a StatefulSet \
             made stay, with their data, and so do Namespaces and CustomResourceDefinitions.\nRemove it?",
            found.name, found.namespace
        );
        Ok((release::removed(found), question))
    };
    change_one(Command::AddonRemove, options, events, decide, |cluster, name| {
        let message = format!(
            "The cluster file still names {name}: the next kk create cluster installs it again. Remove it from the \
             file too."
        );
        named(cluster).iter().any(|one| one == name).then_some(Event::Warning { message })
    })
    .await
}

/// Back to this revision; to the one before the newest where none is named.
pub async fn rollback(options: AddonOptions, revision: Option<u32>, events: Events) -> Result<AddonOutcome, JobError> {
    let decide = |found: &release::HelmRelease| {
        let revision = revision.unwrap_or(found.revision.saturating_sub(1));
        if revision == 0 || revision >= found.revision {
            let message = format!("{} is at revision {} and has no earlier revision", found.name, found.revision);
            return Err(JobError::new(Kind::File, message));
        }
        let question = format!("Roll {} back from revision {} to {revision}?", found.name, found.revision);
        Ok((release::rolled_back(found, revision), question))
    };
    change_one(Command::AddonRollback, options, events, decide, |_, name| {
        let message = format!(
            "The next kk create cluster again installs {name} as in the cluster file and its bundle. Change the file \
             to keep this revision."
        );
        Some(Event::Note { message })
    })
    .await
}

/// A release that somebody names: `shop`, or `team-a/shop` where several namespaces have one of that name.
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
