//! `kk support-bundle`: collects logs, state and configuration of all hosts into one archive, without secrets. Changes nothing.

mod archive;

use std::path::PathBuf;
use std::time::Instant;

use futures::StreamExt;
use secrecy::SecretString;

use super::config::view;
use super::{receipt, status};
use crate::cluster::{Cluster, Host};
use crate::disk::{self, DocumentKind};
use crate::error::JobError;
use crate::event::Events;
use crate::files;
use crate::host::Script;
use crate::install::support;
use crate::plan::status::ClusterStatus;
use crate::redact::Redactor;
use crate::site::{ConnectOptions, Hosts, Site, reason};
use crate::trust::SigningKey;
use crate::trust::support::RECEIPTS;
use archive::{Packed, SupportArchive, SupportFile};

/// Maximum number of site journals included. The newest are kept.
const JOURNALS: usize = 30;

pub struct SupportBundleOptions {
    pub cluster_file: PathBuf,
    /// Path of the archive. Defaults to a timestamped name in the current directory.
    pub output: Option<PathBuf>,
    pub connect: ConnectOptions,
}

#[derive(Debug)]
pub struct SupportBundleOutcome {
    pub path: PathBuf,
    pub files: usize,
    pub bytes: u64,
    /// Hosts that could not be reached, and why.
    pub missing: Vec<String>,
}

/// Collects from every reachable host. Anything unavailable is noted in the archive and does not fail the command.
pub async fn run(options: &SupportBundleOptions, events: &Events) -> Result<SupportBundleOutcome, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let path = options.output.clone().unwrap_or_else(|| archive::name(&cluster.name));
    let path = files::look_at_output(&path)?.path;
    let site = Site::open(&cluster)?;
    let redactor = Redactor::new(secrets(&cluster, &site));
    let (sessions, unreachable) = site.reach_all(&cluster, &options.connect, events).await?;
    let missing: Vec<String> =
        unreachable.iter().map(|(host, error)| format!("{host}: {}", reason(host, error))).collect();
    let key = signer(&cluster, &site, events)?;
    let receipts = key.as_ref().map(|key| receipts(&cluster, &site, key)).transpose()?;
    let archive = SupportArchive::begin(&path, &cluster.name, redactor, key);
    if let Some(receipts) = receipts {
        archive.add(SupportFile::new(RECEIPTS, receipts)).await;
    }
    let told = cluster.spec.hosts.iter().map(|host| ask(&cluster, host, &sessions, &archive));
    futures::stream::iter(told).buffer_unordered(options.connect.concurrency).collect::<()>().await;
    let status = status::look_at(&cluster, &site, &sessions, &unreachable, &options.connect).await;
    for entry in site_entries(options, &site, &status) {
        archive.add(entry).await;
    }
    if !missing.is_empty() {
        archive.add(SupportFile::new("unreachable.txt", missing.join("\n") + "\n")).await;
    }
    let Packed { files, bytes } = archive.finish().await?;
    Ok(SupportBundleOutcome { path, files, bytes, missing })
}

/// Returns the site's receipt key, generating it on first use. `None` if the site has no delivery to sign for.
fn signer(cluster: &Cluster, site: &Site, events: &Events) -> Result<Option<SigningKey>, JobError> {
    if site.deliveries()?.is_empty() && site.newest_of_applications()?.is_empty() {
        return site.kept_receipt_key();
    }
    receipt::key(cluster, site, events).map(Some)
}

/// Returns the site's receipts, one per line, for `kk sites take`.
fn receipts(cluster: &Cluster, site: &Site, key: &SigningKey) -> Result<String, JobError> {
    let receipts = site.all_receipts(&cluster.name, key)?;
    Ok(receipts.iter().map(|receipt| receipt.compact() + "\n").collect())
}

/// Collects one host's files sequentially, so an unhealthy host is not overloaded. It cannot block the others indefinitely.
async fn ask(cluster: &Cluster, host: &Host, sessions: &Hosts, archive: &SupportArchive) {
    let Some(machine) = sessions.get(&host.name) else { return };
    let end = Instant::now() + support::HOST_LIMIT;
    for piece in support::pieces(cluster, host) {
        let left = end.saturating_duration_since(Instant::now());
        let text = match left.is_zero() {
            true => format!("(skipped: the host needed more than {} s for the rest)\n", support::HOST_LIMIT.as_secs()),
            false => match machine.run(&Script::calling(&piece.script, support::LIMIT.min(left))).await {
                Ok(output) => output.stdout,
                Err(error) => format!("(not available: {})\n", reason(&host.name, &error)),
            },
        };
        archive.add(SupportFile::new(format!("hosts/{}/{}", host.name, piece.path), text)).await;
    }
}

/// Returns the operator-side files: the cluster file as kk parsed it, the cluster status, and the run history.
fn site_entries(options: &SupportBundleOptions, site: &Site, status: &ClusterStatus) -> Vec<SupportFile> {
    let mut entries = vec![SupportFile::new("kk.txt", format!("kk {}\n", env!("CARGO_PKG_VERSION")))];
    let said =
        |outcome: Result<String, JobError>| outcome.unwrap_or_else(|error| format!("(not available: {error})\n"));
    entries.push(SupportFile::new("site/cluster.yaml", said(view::run(&options.cluster_file).map(|shown| shown.text))));
    let status = serde_json::to_string_pretty(status)
        .map_err(|source| JobError::internal("the status cannot be written", source));
    entries.push(SupportFile::new("site/status.json", said(status)));
    let mut journals: Vec<PathBuf> = std::fs::read_dir(site.journal())
        .map(|folder| folder.filter_map(|entry| Some(entry.ok()?.path())).collect())
        .unwrap_or_default();
    journals.sort();
    for path in journals.iter().rev().take(JOURNALS) {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if let Ok(text) = disk::read_text(path, DocumentKind::Journal) {
            entries.push(SupportFile::new(format!("site/journal/{name}"), text));
        }
    }
    entries
}

/// Returns all secrets known on the operator's side, for redaction.
pub(super) fn secrets(cluster: &Cluster, site: &Site) -> Vec<SecretString> {
    let hosts = cluster.spec.hosts.iter();
    let mut secrets: Vec<SecretString> = hosts
        .flat_map(|host| [&host.password, &host.private_key, &host.private_key_passphrase])
        .flatten()
        .cloned()
        .collect();
    let registry = &cluster.spec.registry;
    secrets.extend(registry.auths.values().filter_map(|auth| auth.password.clone()));
    secrets.extend(registry.pull.password.clone());
    // A site with nothing installed has no password yet, and must not get one as a side effect.
    if Site::of_cluster(cluster).is_ok()
        && let Ok(accounts) = site.registry_accounts(cluster)
    {
        for login in [accounts.operator, accounts.nodes] {
            secrets.extend([login.password, login.htpasswd]);
        }
    }
    secrets
}
