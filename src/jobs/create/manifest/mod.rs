//! `kk create manifest`: what clusters of some versions need, or what a running cluster has, as a manifest.

mod closure;
mod draft;
mod from_cluster;
mod site_registry;

use std::path::PathBuf;

use super::config::{check_name, check_version};
use crate::catalog::Catalog;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::install::kubernetes::OLDEST;
use crate::preset;
pub(in crate::jobs) use draft::ManifestDraft;

/// The program that runs, with its `v`.
pub(in crate::jobs) const OWN_VERSION: &str = concat!("v", env!("CARGO_PKG_VERSION"));

/// What the command was asked to do.
#[derive(Clone, Debug)]
pub struct CreateManifestOptions {
    pub name: String,
    /// Versions of Kubernetes; with `kubeconfig` those that are to be carried besides the cluster's own.
    pub kubernetes: Vec<String>,
    /// The version that a cluster comes from which is to be upgraded; it is not carried.
    pub from: Option<String>,
    pub arches: Vec<String>,
    /// `registry` or `harbor`, where one is to be installed from the bundle.
    pub registry: Option<String>,
    /// Network plugins, by the names that cluster files have for them, apart by commas.
    pub network: String,
    /// Load balancer before the API servers, as a cluster file names it; `none` for none.
    pub load_balancer: String,
    /// Container runtime of nodes: `containerd` or `docker`.
    pub runtime: String,
    /// By the names that `kk` has for them.
    pub addons: Vec<String>,
    /// Of the cluster whose images are to be carried.
    pub kubeconfig: Option<PathBuf>,
}

/// The text of the manifest.
pub async fn text(options: &CreateManifestOptions, events: &Events) -> Result<String, JobError> {
    check_name(&options.name)?;
    options.kubernetes.iter().try_for_each(|version| check_version(version))?;
    if let Some(arch) = options.arches.iter().find(|arch| !["amd64", "arm64"].contains(&arch.as_str())) {
        return Err(JobError::new(Kind::Usage, format!("{arch:?} is not an architecture that kk supports"))
            .hint("known are amd64 and arm64"));
    }
    let catalog =
        Catalog::built_in().map_err(|source| JobError::internal("cannot read the built-in catalog", source))?;
    let mut draft = match &options.kubeconfig {
        Some(path) => from_cluster::draft(&options.name, path, &catalog, events).await?,
        None => ManifestDraft::new(&options.name),
    };
    closure::add(&mut draft, options, &catalog)?;
    preset::with_needs(options.addons.iter().map(String::as_str))
        .map_err(|error| JobError::new(Kind::Usage, error.to_string()))?;
    for name in &options.addons {
        if !draft.addons.contains(name) {
            draft.addons.push(name.clone());
        }
    }
    for version in options.kubernetes.iter().filter(|version| is_too_old(version)) {
        let message = format!("kk can pack Kubernetes {version}, but it installs v{OLDEST} and later only");
        events.emit(Event::Warning { message });
    }
    Ok(draft.to_yaml())
}

/// Such a release serves clusters that others installed.
fn is_too_old(version: &str) -> bool {
    semver::Version::parse(version.trim_start_matches('v')).is_ok_and(|version| version < OLDEST)
}
