//! `kk report`: a printable acceptance report to sign on site. Runs probe pods, and changes nothing else.

mod collect;
pub mod model;
#[cfg(test)]
pub(super) mod tests;

use std::path::{Path, PathBuf};

use minijinja::context;
use minijinja::value::Serde;
use time::macros::format_description;
use time::{OffsetDateTime, UtcOffset};

use super::artifact::sign::Signing;
use super::{key, status};
use crate::cluster::{Cluster, Language};
use crate::disk::FileAccess;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::html::Page;
use crate::install::report::PAGE;
use crate::plan::status::ClusterStatus;
use crate::site::{ConnectOptions, Site};
use crate::trust::{Namespace, SigningKey};
use crate::{files, quantity};
use model::AcceptanceReport;

pub struct ReportOptions {
    pub cluster_file: PathBuf,
    pub output: ReportOutput,
    pub language: Language,
    /// Signs the page. The signature is written next to it.
    pub signing: Option<Signing>,
    pub connect: ConnectOptions,
}

/// Where the page is written.
pub enum ReportOutput {
    /// In the current directory, named after the cluster and the time.
    Named,
    File(PathBuf),
    /// Write no page.
    None,
}

pub struct ReportOutcome {
    pub report: AcceptanceReport,
    /// The page, and its signature if there is one.
    pub written: Vec<PathBuf>,
    status: ClusterStatus,
}

impl ReportOutcome {
    /// Fails in the same cases as `kk status`.
    pub fn verdict(&self) -> Result<(), JobError> {
        status::verdict(&self.status)
    }
}

/// Collects the current report for this cluster.
pub async fn look(cluster: &Cluster, connect: &ConnectOptions, events: &Events) -> Result<AcceptanceReport, JobError> {
    let site = Site::of_cluster(cluster)?;
    let found = collect::collect(cluster, &site, connect, false, events).await?;
    Ok(model::report(cluster, &found))
}

/// Inspects the cluster and writes the page, even if checks fail.
pub async fn run(options: &ReportOptions, events: &Events) -> Result<ReportOutcome, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let path = match &options.output {
        ReportOutput::Named => Some(name(&cluster.name)),
        ReportOutput::File(path) => Some(path.clone()),
        ReportOutput::None => None,
    };
    let path = path.map(|path| files::look_at_output(&path)).transpose()?.map(|output| output.path);
    let key = options.signing.as_ref().map(|one| key::signing_key(&one.key, &one.passphrase)).transpose()?;
    let site = Site::of_cluster(&cluster)?;
    let template = site.templates()?.source(PAGE).unwrap_or_default();
    let looking = collect::collect(&cluster, &site, &options.connect, true, events);
    let found = status::checking(events, looking).await?;
    let report = model::report(&cluster, &found);
    let mut written = Vec::new();
    if let Some(path) = path {
        let page = page(&template, &report, options.language, quantity::machine_zone()).map_err(|source| {
            JobError::new(Kind::File, format!("the template {PAGE} cannot be rendered")).because(source)
        })?;
        written = write(&path, page.as_bytes(), key.as_ref())?;
    }
    Ok(ReportOutcome { report, written, status: found.status })
}

fn page(
    template: &str,
    report: &AcceptanceReport,
    language: Language,
    zone: UtcOffset,
) -> Result<String, minijinja::Error> {
    Page::Report(template).render(context! { report => Serde(report) }, language, zone)
}

fn name(cluster: &str) -> PathBuf {
    let now = OffsetDateTime::now_utc();
    let stamp = now.format(format_description!("[year][month][day]-[hour][minute][second]")).unwrap_or_default();
    PathBuf::from(format!("report-{cluster}-{stamp}.html"))
}

/// Writes the page, and its signature to the same path plus `.sig`.
fn write(path: &Path, page: &[u8], key: Option<&SigningKey>) -> Result<Vec<PathBuf>, JobError> {
    files::write_whole(path, page, FileAccess::Private)?;
    let Some(key) = key else { return Ok(vec![path.to_owned()]) };
    let signature = key.sign(Namespace::Report, page);
    let signature = signature.map_err(|source| JobError::internal("the key cannot sign", source))?;
    let beside = key::beside(path, ".sig");
    files::write_whole(&beside, signature.armored().as_bytes(), FileAccess::Private)?;
    Ok(vec![path.to_owned(), beside])
}
