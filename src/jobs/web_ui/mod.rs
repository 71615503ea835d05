//! `kk ui`: a cluster status page for site staff, served to a local browser or written to a file. Changes nothing on hosts.

mod gather;
mod manual;
pub mod model;
mod next;
mod serve;
#[cfg(test)]
mod tests;

use std::path::PathBuf;

use minijinja::context;
use minijinja::value::Serde;
use time::UtcOffset;

use super::status;
use crate::cluster::Language;
use crate::disk::FileAccess;
use crate::error::JobError;
use crate::event::Events;
use crate::files;
use crate::html::Page;
use crate::install::monitoring::CONSOLE_IN_CHINESE;
use crate::quantity::machine_zone;
use crate::site::ConnectOptions;
use model::SitePage;

#[cfg(test)]
pub use next::commands;
pub use serve::serve;

#[derive(Clone)]
pub struct SitePageOptions {
    pub cluster_file: PathBuf,
    pub language: Language,
    pub connect: ConnectOptions,
}

/// Inspects the cluster once.
pub async fn look(options: &SitePageOptions, events: &Events) -> Result<SitePage, JobError> {
    status::checking(events, gather::look(options, events)).await
}

/// Writes the page to a file.
pub async fn write(options: &SitePageOptions, path: PathBuf, events: &Events) -> Result<PathBuf, JobError> {
    let path = files::look_at_output(&path)?.path;
    let seen = look(options, events).await?;
    let text = page(&seen, options.language, machine_zone(), None)
        .map_err(|source| JobError::internal("the page cannot be rendered", source))?;
    files::write_whole(&path, text.as_bytes(), FileAccess::Private)?;
    Ok(path)
}

/// `refresh` is the browser's reload interval in seconds.
fn page(
    page: &SitePage,
    language: Language,
    zone: UtcOffset,
    refresh: Option<u64>,
) -> Result<String, minijinja::Error> {
    Page::Cluster.render(context! { page => Serde(page), refresh, in_chinese => CONSOLE_IN_CHINESE }, language, zone)
}
