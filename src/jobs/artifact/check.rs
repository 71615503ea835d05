//! `kk artifact check`: whether a bundle is sufficient for a cluster file, before it is carried across the air gap.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::bundle::Inventory;
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::host::local::own_arch;
use crate::install::registry::RegistryAddress;
use crate::jobs::addon::chart_images::{self, Programs};
use crate::jobs::addon::{addon_files, presets};
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::supplies::BundleStore;
use crate::jobs::bundle::{missing_content, open_bundle};
use crate::jobs::registry::push::{PartialImage, partial};
use crate::manifest::Lock;
use crate::manifest::lock::ChecksumSource;
use crate::plan::InstallExtent;
use crate::plan::suffice::{self, AskedImage, ClusterNeeds, SufficiencyReport};
use crate::run::ContentSource;

/// The options of `kk artifact check`.
#[derive(Clone, Debug)]
pub struct ArtifactCheckOptions {
    /// The bundle, or the parts of one; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    pub cluster_file: PathBuf,
}

/// Whether the bundle is sufficient, and why.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckedClusterFile {
    pub bundle: PathBuf,
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    pub cluster: PathBuf,
    /// The version of Kubernetes that would be installed.
    pub kubernetes: String,
    pub suffices: bool,
    /// The settings in the cluster file that `kk create cluster` rejects, one sentence each.
    pub unsupported: Vec<String>,
    /// Images referenced by the digest of an index that is only partly in the bundle, if the registry may reject them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub partial: Vec<PartialImage>,
    #[serde(flatten)]
    pub report: SufficiencyReport,
}

impl CheckedClusterFile {
    /// Fails if something is missing, or if the cluster file has unsupported settings.
    pub fn verdict(&self) -> Result<(), JobError> {
        let missing = &self.report.missing;
        files::refuse(&self.cluster, self.unsupported.clone()).map_err(|error| {
            error.details(missing.iter().map(|missing| format!("missing too: {}", missing_content::line(missing))))
        })?;
        missing_content::verdict(&self.cluster, missing)
    }
}

/// Verifies the bundle and checks it against the cluster file. An untrusted bundle is read, but none of its binaries is run.
pub async fn run(options: &ArtifactCheckOptions, events: &Events) -> Result<CheckedClusterFile, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let unsupported = files::unsupported(&cluster);
    // Checking a release older than the site's is allowed.
    let demand = Demand::of_site(&cluster, true, events)?;
    let (bundle, approval) =
        open_bundle::bundle_for(&cluster, &options.bundle, demand, open_bundle::Proof::Before, events).await?;
    let programs = Programs::of(&approval, &options.cluster_file);
    let store = BundleStore(bundle.clone());
    let open = |path: &str| store.open(path);
    // The registry that kk installs accepts partial indexes.
    let registry = RegistryAddress::of(&cluster);
    let lenient = registry.is_none_or(|address| address.is_ours()) && !cluster.spec.registry.kind.is_harbor();
    let held = held_against(cluster, bundle.inventory(), programs, &open, events).await?;
    let by_digest = bundle.inventory().images.iter().filter(|image| !lenient && held.by_digest.contains(&image.digest));
    let partial = partial(&bundle, by_digest)
        .map_err(|error| JobError::new(Kind::Bundle, "the images of the bundle cannot be read").because(error))?;
    let BundleHoldings { kubernetes, report, .. } = held;
    Ok(CheckedClusterFile {
        bundle: bundle.path().to_owned(),
        digest: bundle.digest(),
        cluster: options.cluster_file.clone(),
        kubernetes,
        suffices: report.missing.is_empty() && unsupported.is_empty(),
        unsupported,
        partial,
        report,
    })
}

/// Checks a bundle against a cluster file before it is written, and fails if it would be insufficient.
pub(super) async fn before_packing(
    cluster_file: &Path,
    inventory: &Inventory,
    programs: Programs,
    open: &addon_files::OpenEntry<'_>,
    events: &Events,
) -> Result<(), JobError> {
    let cluster = files::cluster(cluster_file)?;
    files::refuse_unsupported(&cluster)?;
    let held = held_against(cluster, inventory, programs, open, events).await?;
    missing_content::verdict(cluster_file, &held.report.missing)
}

/// Decides whether an export's helm may run: only if it matches a checksum published by the project.
pub(super) fn downloaded(inventory: &Inventory, lock: &Lock) -> Programs {
    let helm = inventory.component("helm", own_arch());
    let locked = helm.and_then(|helm| lock.component(&helm.name, &helm.version, &helm.arch));
    match locked {
        Some(locked) if locked.checksum_source != ChecksumSource::Upstream => {
            Programs::Untrusted("there is no published checksum for the downloaded helm".to_owned())
        }
        _ => Programs::Trusted,
    }
}

/// The result of checking a bundle against a cluster file.
struct BundleHoldings {
    /// The version that would be installed.
    kubernetes: String,
    report: SufficiencyReport,
    /// Images referenced by digest.
    by_digest: BTreeSet<Digest>,
}

async fn held_against(
    mut cluster: Cluster,
    inventory: &Inventory,
    programs: Programs,
    open: &addon_files::OpenEntry<'_>,
    events: &Events,
) -> Result<BundleHoldings, JobError> {
    files::settle_version(&mut cluster, inventory)?;
    presets::complete(&mut cluster, inventory, open)?;
    let arch_of = declared_arch(&cluster, inventory);
    let mut needs = ClusterNeeds::of(InstallExtent::Cluster, &cluster, inventory, arch_of);
    chart_images::add(&mut needs, &cluster, inventory, programs, open, events).await?;
    let by_digest = needs.images.iter().chain(&needs.possible).filter_map(|needed| match needed.asked {
        AskedImage::Digest(digest) => Some(digest),
        _ => None,
    });
    Ok(BundleHoldings {
        kubernetes: cluster.spec.kubernetes.version.clone(),
        report: suffice::report(&needs, inventory),
        by_digest: by_digest.collect(),
    })
}

/// Returns a host's architecture from the cluster file, defaulting to the bundle's first.
fn declared_arch<'a>(cluster: &'a Cluster, inventory: &Inventory) -> impl Fn(&str) -> String + use<'a> {
    let fallback = inventory.arches.first().cloned().unwrap_or_default();
    move |host| cluster.host(host).and_then(|host| host.arch.clone()).unwrap_or_else(|| fallback.clone())
}
