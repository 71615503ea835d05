//! `kk sites export`: one delta for each group of sites that have the same release.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::Serialize;

use super::KnownSites;
use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fleet::holding::{ByDigest, Product};
use crate::fleet::{Records, ReleaseRecord};
use crate::jobs::artifact::export::{self, ExportSubject};
use crate::trust::receipt::DeliveryState;

/// The options of `kk sites export`.
pub struct SitesExportOptions {
    /// As for one export; output and base are set for each group.
    pub export: export::ExportOptions,
    /// Where the bundles are written.
    pub folder: PathBuf,
    /// The file name extension: `tar.gz`.
    pub ending: String,
    /// Only these sites. A site without any release gets a full bundle.
    pub sites: Vec<String>,
}

/// Sites that get the same bundle.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SiteGroup {
    pub sites: Vec<String>,
    /// The release that they have; `None` if unknown.
    pub base: Option<String>,
    /// `None` if they already have the new release.
    pub path: Option<PathBuf>,
    /// The bundle size in bytes.
    pub size: u64,
}

/// Exports a bundle for each group, the one with the oldest release first.
pub async fn run(records: &Records, options: &SitesExportOptions, events: &Events) -> Result<Vec<SiteGroup>, JobError> {
    let known = KnownSites::read(records, events)?;
    let subject = ExportSubject::of(&options.export.inputs.manifest)?;
    let groups = groups(&known, &subject, &options.sites)?;
    disk::make_folders(&options.folder, FileAccess::Readable)
        .map_err(|source| JobError::internal(format!("{} cannot be made", options.folder.display()), source))?;
    let mut done = Vec::new();
    for (base, sites) in groups {
        let base = known.releases.iter().find(|release| Some(release.note.digest) == base);
        done.push(one(records, options, &subject, base, sites, events).await?);
    }
    Ok(done)
}

async fn one(
    records: &Records,
    options: &SitesExportOptions,
    subject: &ExportSubject,
    base: Option<&ReleaseRecord>,
    sites: BTreeSet<String>,
    events: &Events,
) -> Result<SiteGroup, JobError> {
    let sites = Vec::from_iter(sites);
    let label = base.map(|release| release.label.clone());
    let names = sites.join(", ");
    let message = match &label {
        Some(label) => format!("Exporting a delta to {label} for {names}."),
        None => format!("Exporting a full bundle for {names}."),
    };
    events.emit(Event::Note { message });
    let suffix = label.as_deref().map_or_else(|| "full".to_owned(), |label| format!("from-{label}"));
    let path = options.folder.join(format!("{}-{suffix}.{}", subject.title(), options.ending));
    let export = export::ExportOptions {
        output: path.clone(),
        base: base.map(ReleaseRecord::inventory).into_iter().collect(),
        records: Some(records.root().to_owned()),
        ..options.export.clone()
    };
    let summary = export::run(&export, events).await?;
    if summary.whole.is_some() && summary.whole == base.map(|release| release.note.digest) {
        // The bundle contains nothing new for these sites.
        std::fs::remove_file(&path)
            .map_err(|source| JobError::internal(format!("{} cannot be removed", path.display()), source))?;
        return Ok(SiteGroup { sites, base: label, path: None, size: 0 });
    }
    Ok(SiteGroup { sites, base: label, path: Some(path), size: summary.size })
}

type Groups = Vec<(Option<Digest>, BTreeSet<String>)>;

/// Groups the sites by their release of this platform or application.
fn groups(known: &KnownSites, subject: &ExportSubject, only: &[String]) -> Result<Groups, JobError> {
    if let Some(name) = only.iter().find(|name| known.sites.iter().all(|site| site.name != **name)) {
        return Err(
            JobError::new(Kind::Usage, format!("there is no site {name} on record")).hint("kk sites lists them")
        );
    }
    let releases = ByDigest::of(&known.releases);
    let mut groups: BTreeMap<Option<Digest>, BTreeSet<String>> = BTreeMap::new();
    for site in &known.sites {
        let is_named = only.contains(&site.name);
        if !only.is_empty() && !is_named {
            continue;
        }
        let is_wanted = |product: &Product, release: Option<&ReleaseRecord>| match &subject.application {
            Some(name) => release.map_or(*product == Product::Application(name.clone()), |release| {
                release.note.application.as_ref() == Some(name)
            }),
            None => *product == Product::Platform,
        };
        // An imported release is also at the site, and is the newest, so the delta needs only what that lacks.
        let own = site.holdings(&releases).into_iter().filter(|one| is_wanted(&one.product, one.release));
        let mut latest: BTreeMap<Product, Option<Digest>> = BTreeMap::new();
        for holding in own.filter(|one| one.release.is_some() || one.result != DeliveryState::Imported) {
            latest.insert(holding.product, holding.release.map(|release| release.note.digest));
        }
        let bases: Vec<Option<Digest>> = latest.into_values().collect();
        let bases = if bases.is_empty() && is_named { vec![None] } else { bases };
        for base in bases {
            groups.entry(base).or_default().insert(site.name.clone());
        }
    }
    if groups.is_empty() {
        let message = format!("no site on record has {}", subject.name);
        return Err(JobError::new(Kind::Usage, message)
            .hint("--site NAME exports a full bundle for a site that has nothing yet"));
    }
    let age =
        |digest: &Option<Digest>| digest.and_then(|digest| releases.get(&digest)).map(|release| release.note.exported);
    let mut groups = Vec::from_iter(groups);
    groups.sort_by_key(|(digest, _)| age(digest));
    Ok(groups)
}
