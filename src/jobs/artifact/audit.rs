//! `kk artifact audit`: the advisories that affect a bundle, or the bundles of a site. Needs no records and no network.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::sbom;
use crate::bundle::{Bundle, Inventory, Verified};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::fleet::ReleaseNote;
use crate::fleet::database::Database;
use crate::fleet::search::Search;
use crate::fleet::verdict::{Reason, Verdict};
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::{default_bundle, open_bundle};
use crate::jobs::fleet::audit::{self, Audit, SiteAudit};
use crate::jobs::fleet::survey::{self, Unclear};
use crate::jobs::fleet::{keep, now};
use crate::sbom::{Depth, Scans};
use crate::site::Site;

/// A bundle that is ready to be searched for advisories.
struct Scanned {
    note: ReleaseNote,
    inventory: Inventory,
    sbom: Vec<u8>,
}

/// Audits the given bundle, or else all products of the site. A delta is completed from the site's store.
pub async fn run(
    paths: &[PathBuf],
    cluster_file: Option<&Path>,
    database: &Database,
    events: &Events,
) -> Result<Audit, JobError> {
    let cluster = cluster_file.map(files::cluster).transpose()?;
    let (bundles, lost) = match &cluster {
        Some(cluster) if paths.is_empty() => of_site(cluster, events).await?,
        Some(cluster) => (vec![scan(open_at_site(cluster, paths, events).await?, events).await?], Vec::new()),
        None => (
            vec![scan(open_bundle::proven_bundle(paths, open_bundle::Proof::Before, events).await?, events).await?],
            Vec::new(),
        ),
    };
    let site =
        cluster.map(|cluster| cluster.name).or_else(|| Some(bundles.first()?.note.name.clone())).unwrap_or_default();
    let advisories = &database.advisories;
    let inputs: Vec<_> = bundles.iter().map(|one| (&one.note, &one.inventory, one.sbom.as_slice())).collect();
    let notes: Vec<&ReleaseNote> = bundles.iter().map(|one| &one.note).collect();
    let answers = Search::new(advisories, &notes)
        .in_bundles(&inputs)
        .map_err(|error| JobError::internal("the SBOM cannot be made", error))?;

    let doubt =
        |doubt, release: &str, more| Unclear { site: site.clone(), doubt, release: Some(release.to_owned()), more };
    let mut unclear: Vec<Unclear> = lost.iter().map(|name| doubt(Reason::UnknownRelease.about(""), name, 0)).collect();
    unclear.extend(survey::skipped(database, &site));
    let (mut result, mut findings, mut undecided) =
        (if unclear.is_empty() { Verdict::NotAffected } else { Verdict::Unknown }, Vec::new(), Vec::new());
    for (note, answer) in notes.iter().zip(&answers) {
        let label = note.label();
        result = result.max(answer.verdict());
        findings.extend(audit::findings(advisories, &label, answer, None));
        undecided.extend(audit::undecided(advisories, &label, answer));
        unclear.extend(survey::summarize(answer).into_iter().map(|(first, more)| doubt(first, &label, more)));
    }
    Ok(Audit::new(advisories, vec![SiteAudit::new(site, result, findings, unclear)], undecided))
}

/// Scans the site's products. Also returns the names of those whose inventory is no longer available.
async fn of_site(cluster: &Cluster, events: &Events) -> Result<(Vec<Scanned>, Vec<String>), JobError> {
    let none = || {
        JobError::new(Kind::Usage, "no bundle was named, and this site has none yet")
            .hint("name the bundle from kk artifact export with -a FILE")
    };
    let site = Site::if_there(cluster)?.ok_or_else(none)?;
    let mut products: Vec<_> = site.products()?.into_iter().map(|(_, delivery)| delivery).collect();
    products.sort_by_key(|delivery| delivery.digest);
    products.dedup_by_key(|delivery| delivery.digest);
    if products.is_empty() {
        return Err(none());
    }
    let (mut inventories, mut bundles, mut lost) = (site.brought()?, Vec::new(), Vec::new());
    for delivery in products {
        match (default_bundle::locate(&site, &delivery)?, inventories.remove(&delivery.digest)) {
            (Some(paths), _) => bundles.push(scan(open_at_site(cluster, &paths, events).await?, events).await?),
            // The inventory still lists the images and binaries. Their packages count as not scanned.
            (None, Some(inventory)) => {
                let sbom = crate::sbom::document(&inventory, Some(&Scans::new()));
                bundles.push(Scanned::new(
                    inventory,
                    None,
                    sbom.map_err(|error| JobError::internal("the SBOM cannot be made", error))?,
                )?);
            }
            (None, None) => lost.push(delivery.name),
        }
    }
    Ok((bundles, lost))
}

/// Nothing is installed from the bundle, so it needs no signature.
async fn open_at_site(
    cluster: &Cluster,
    paths: &[PathBuf],
    events: &Events,
) -> Result<Arc<Bundle<Verified>>, JobError> {
    Ok(open_bundle::demanded_bundle(cluster, paths, Demand::default(), events).await?.0)
}

async fn scan(bundle: Arc<Bundle<Verified>>, events: &Events) -> Result<Scanned, JobError> {
    let events = events.clone();
    let scanning = tokio::task::spawn_blocking(move || {
        let sbom = sbom::made(&bundle, Depth::Packages, &events)?;
        Scanned::new(bundle.inventory().whole(), keep::application_version(&bundle), sbom)
    });
    scanning.await.map_err(|source| JobError::internal("the SBOM cannot be made", source))?
}

impl Scanned {
    fn new(inventory: Inventory, application_version: Option<String>, sbom: Vec<u8>) -> Result<Self, JobError> {
        let note = ReleaseNote::of(&inventory, application_version.as_deref(), now());
        Ok(Self {
            note: note.ok_or_else(|| JobError::new(Kind::Internal, "the inventory cannot be written"))?,
            inventory,
            sbom,
        })
    }
}
