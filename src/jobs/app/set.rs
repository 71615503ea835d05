//! `kk app set`: deploys the running version again with other settings. Needs no bundle.

use std::collections::BTreeMap;
use std::path::PathBuf;

use super::approval::approved;
use super::change::{carry_out, stages};
use super::deployment::{self, Request};
use super::reached::ReachedCluster;
use super::settings::{self, Fallback};
use super::source::Source;
use super::{AppChangeOptions, AppOutcome, not_there, refuse_name};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::ledger::plan::DeployOptions;
use crate::ledger::{Run, Version};
use crate::run::Command;
use crate::say;
use crate::site::{NewKeys, Site};

pub struct AppSetOptions {
    pub application: AppChangeOptions,
    /// Setting → value, or the path of its file.
    pub values: BTreeMap<String, String>,
    /// The file with the site's answers; `None`: beside the cluster file.
    pub settings: Option<PathBuf>,
    pub allowed: DeployOptions,
}

/// Plans, asks, and deploys. The settings file gets the new values once they run.
pub async fn run(options: AppSetOptions, events: Events) -> Result<AppOutcome, JobError> {
    let AppSetOptions { application: AppChangeOptions { cluster: which, name, change }, values, settings, allowed } =
        options;
    refuse_name(&name)?;
    let cluster = which.read()?;
    approved(&cluster, &change.intent)?;
    let path = settings.unwrap_or_else(|| settings::place(&cluster, &name));
    let reached = ReachedCluster::to_change(&which, cluster, Command::AppSet, &change, &events).await?;
    let (site, mut opened) = (&reached.connected.site, reached.open(&name).await?);
    site.add_bundles(&name, &mut opened.ledger)?;
    let running = opened.ledger.running().ok_or_else(|| not_there(&name))?.version.clone();
    let source = source(site, &name, &running)?;
    let spec = &source.bundled.spec;
    let text = settings::with_values(&path, spec, &values)?;
    let answers =
        settings::complete(&path, text.as_deref(), spec, Fallback::Running(&running.record.answers), &events)?;
    let request = Request {
        source: &source,
        bundle: running.bundle.clone(),
        settings: &answers,
        allowed: &allowed,
        backup: None,
        pull: None,
        site,
        new_keys: NewKeys::of(&change.intent),
        events: &events,
    };
    let planned = deployment::plan(&mut opened, request).await?;
    let shown = (stages(&reached, &name, &planned.plan), planned.spoken, say!("Apply the settings?"));
    let run = Run::new(opened.application, opened.ledger, planned.plan);
    let outcome = carry_out(&reached, Command::AppSet, &change, shown, run).await?;
    if let Some(text) = text.filter(|_| outcome.run.is_some() && !values.is_empty()) {
        settings::write(&path, &text)?;
    }
    Ok(outcome)
}

fn source(site: &Site, name: &str, version: &Version) -> Result<Source, JobError> {
    let kept =
        version.bundle.as_ref().map(|bundle| site.application_source(name, &bundle.digest)).transpose()?.flatten();
    kept.or_else(|| Source::of_record(version)).ok_or_else(|| {
        let message = format!("this machine does not have the files and charts of {name} {}", version.name());
        JobError::new(Kind::File, message)
            .hint("run kk app deploy once with its bundle: that keeps them in the .kk directory")
    })
}
