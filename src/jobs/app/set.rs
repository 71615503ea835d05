//! `kk app set`: deploys the running version again with other settings. Needs no bundle.

use std::collections::BTreeMap;
use std::path::PathBuf;

use super::change::{planned, propose_and_run};
use super::deployment::{self, Request};
use super::reached::ReachedCluster;
use super::settings::{self, Fallback};
use super::source::Source;
use super::{not_there, refuse_name};
use crate::change::{Driver, Halt};
use crate::error::{JobError, Kind};
use crate::jobs::other_cluster::WhichCluster;
use crate::ledger::Version;
use crate::ledger::plan::DeployOptions;
use crate::run::Command;
use crate::say;
use crate::site::Site;

pub struct AppSetOptions {
    /// The value, or the path of its file, for each setting.
    pub values: BTreeMap<String, String>,
    /// The site's settings file; by default, next to the cluster file.
    pub settings: Option<PathBuf>,
    pub allowed: DeployOptions,
}

/// Plans, asks for confirmation, and deploys. The new values are written to the settings file once they are deployed.
pub async fn run(driver: &Driver, which: &WhichCluster, name: &str, options: AppSetOptions) -> Result<(), Halt> {
    refuse_name(name)?;
    let (AppSetOptions { values, settings, allowed }, events) = (options, &driver.events);
    let reached = ReachedCluster::to_change(driver, which, Command::AppSet).await?;
    let (site, mut opened) = (&reached.connected.site, reached.open(name).await?);
    let path = settings.unwrap_or_else(|| settings::place(&reached.cluster, name));
    let running = opened.ledger.running().ok_or_else(|| not_there(name))?.version.clone();
    let source = source(site, name, &running)?;
    let spec = &source.bundled.spec;
    let text = settings::with_values(&path, spec, &values)?;
    let answers = settings::complete(&path, text.as_deref(), spec, Fallback::Running(&running.record.answers), events)?;
    let request = Request {
        source: &source,
        bundle: running.bundle.clone(),
        settings: &answers,
        allowed: &allowed,
        backup: None,
        pull: None,
        site,
        new_keys: driver.new_keys(),
        events,
    };
    let deployment = deployment::plan(&mut opened, request).await?;
    let change = planned(&reached, opened.application, opened.ledger, deployment.plan.clone());
    propose_and_run(driver, &reached, change, |language| deployment.summary(language), say!("Apply the settings?"))
        .await?;
    if let Some(text) = text.filter(|_| !values.is_empty()) {
        settings::write(&path, &text)?;
    }
    Ok(())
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
