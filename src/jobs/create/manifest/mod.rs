//! `kk create manifest`: generates a manifest for given Kubernetes versions, or from a running cluster.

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

/// The version of the running binary, with the `v` prefix.
pub(in crate::jobs) const OWN_VERSION: &str = concat!("v", env!("CARGO_PKG_VERSION"));

/// The options of `kk create manifest`.
#[derive(Clone, Debug)]
pub struct CreateManifestOptions {
    pub name: String,
    /// The Kubernetes versions. With `kubeconfig`, they are bundled in addition to the cluster's own.
    pub kubernetes: Vec<String>,
    /// The version that a cluster is upgraded from; it is not bundled.
    pub from: Option<String>,
    pub arches: Vec<String>,
    /// `registry` or `harbor`, if a registry is to be installed from the bundle.
    pub registry: Option<String>,
    /// Comma-separated network plugins, by their cluster file names.
    pub network: String,
    /// The load balancer in front of the API servers, by its cluster file name, or `none`.
    pub load_balancer: String,
    /// Container runtime of nodes: `containerd` or `docker`.
    pub runtime: String,
    /// The addons, by the names that `kk` uses.
    pub addons: Vec<String>,
    /// The kubeconfig of the cluster whose images are to be bundled.
    pub kubeconfig: Option<PathBuf>,
}

/// The text of the manifest.
pub async fn text(options: &CreateManifestOptions, events: &Events) -> Result<String, JobError> {
    check_name(&options.name)?;
    options.kubernetes.iter().try_for_each(|version| check_version(version))?;
    if let Some(arch) = options.arches.iter().find(|arch| !["amd64", "arm64"].contains(&arch.as_str())) {
        return Err(JobError::new(Kind::Usage, format!("{arch:?} is not an architecture that kk supports"))
            .hint("supported: amd64 and arm64"));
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

/// Whether kk cannot install this release. It can still serve clusters installed by other tools.
fn is_too_old(version: &str) -> bool {
    semver::Version::parse(version.trim_start_matches('v')).is_ok_and(|version| version < OLDEST)
}
