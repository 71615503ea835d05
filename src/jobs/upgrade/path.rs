//! `kk upgrade plan`: the upgrade path between two releases, and a manifest with all of them. For the connected side.

use serde::Serialize;

use crate::catalog::Catalog;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::jobs::create::manifest::{self, CreateManifestOptions};
use crate::plan::upgrade::{self, KubernetesRelease, NoUpgradePath, RunningVersions};

pub struct UpgradePathOptions {
    pub from: String,
    pub to: String,
    /// Releases to go through instead of the catalog's.
    pub via: Vec<String>,
    /// Options for the manifest. Its Kubernetes releases are set to those of the path.
    pub manifest: CreateManifestOptions,
}

/// The upgrade path and its manifest.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct UpgradePath {
    pub from: String,
    /// The releases in order; the last is the target.
    pub hops: Vec<String>,
    #[serde(skip)]
    pub manifest: String,
}

/// Computes the upgrade path and renders its manifest.
pub async fn run(options: &UpgradePathOptions, events: &Events) -> Result<UpgradePath, JobError> {
    let release = |text: &str| {
        KubernetesRelease::parse(text).ok_or_else(|| {
            JobError::new(Kind::Usage, format!("{text:?} is not a release of Kubernetes"))
                .hint("releases are written as v1.36.3")
        })
    };
    let (from, to) = (release(&options.from)?, release(&options.to)?);
    let via = options.via.iter().map(|text| release(text)).collect::<Result<Vec<_>, JobError>>()?;
    let catalog =
        Catalog::built_in().map_err(|source| JobError::internal("cannot read the built-in catalog", source))?;
    let mut known: Vec<KubernetesRelease> = via.clone();
    known.push(to.clone());
    let named = |minor: u32| via.iter().any(|release| release.minor == minor);
    let of_catalog = catalog.releases().into_iter().filter_map(KubernetesRelease::parse);
    known.extend(of_catalog.filter(|release| !named(release.minor)));
    let standing = RunningVersions {
        api_servers: [("the cluster".to_owned(), from.clone())].into(),
        ..RunningVersions::default()
    };
    let hops = upgrade::hops(&standing, &to, &known).map_err(|error| {
        let message = match error {
            NoUpgradePath::Missing { minor, from, target } => {
                format!(
                    "the catalog does not contain Kubernetes 1.{minor}, which is needed between {from} and {target}"
                )
            }
            NoUpgradePath::Absent { version } => format!("the catalog does not contain Kubernetes {version}"),
            other => other.to_string(),
        };
        JobError::new(Kind::Usage, message).hint("name the release of an unknown minor with --via")
    })?;
    if hops.is_empty() {
        return Err(JobError::new(Kind::Usage, format!("a cluster of {from} needs no upgrade to {to}")));
    }
    let kubernetes: Vec<String> = hops.iter().map(ToString::to_string).collect();
    let manifest = manifest::text(
        &CreateManifestOptions {
            kubernetes: kubernetes.clone(),
            from: Some(from.to_string()),
            ..options.manifest.clone()
        },
        events,
    )
    .await?;
    Ok(UpgradePath { from: from.to_string(), hops: kubernetes, manifest })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(from: &str, to: &str, via: &[&str]) -> Result<UpgradePath, String> {
        let options = UpgradePathOptions {
            from: from.into(),
            to: to.into(),
            via: via.iter().map(|text| (*text).to_owned()).collect(),
            manifest: CreateManifestOptions {
                name: "sample".into(),
                kubernetes: Vec::new(),
                from: None,
                arches: vec!["amd64".into()],
                registry: None,
                network: "flannel".into(),
                load_balancer: "haproxy".into(),
                runtime: "containerd".into(),
                addons: vec!["monitoring".into()],
                kubeconfig: None,
            },
        };
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        runtime.block_on(run(&options, &crate::event::silent())).map_err(|error| error.to_string())
    }

    #[test]
    fn the_manifest_carries_every_hop() {
        let path = path("v1.34.2", "v1.36.3", &[]).unwrap();
        assert_eq!(path.hops, ["v1.35.12", "v1.36.3"]);
        assert!(path.manifest.ends_with("\n  addons: [monitoring]\n"), "{}", path.manifest);
        for image in ["kube-apiserver:v1.35.12", "kube-apiserver:v1.36.3", "coredns:v1.13.1", "coredns:v1.14.2"] {
            assert!(path.manifest.contains(image), "{image}");
        }
        assert!(!path.manifest.contains("v1.34.2"));
    }

    #[test]
    fn the_manifest_carries_the_etcd_that_lies_between() {
        let between = "etcd: {version: v3.6.15, via: [v3.5.33]}";
        assert!(path("v1.33.4", "v1.36.3", &[]).unwrap().manifest.contains(between));
        assert!(path("v1.33.4", "v1.34.4", &[]).unwrap().manifest.contains(between));
        assert!(!path("v1.34.2", "v1.36.3", &[]).unwrap().manifest.contains("via:"));
        let both = "etcd: {version: v3.7.1, via: [v3.5.33, v3.6.15]}";
        assert!(path("v1.33.4", "v1.37.3", &[]).unwrap().manifest.contains(both));
        assert!(!path("v1.32.1", "v1.33.4", &[]).unwrap().manifest.contains("via:"));
    }

    #[test]
    fn a_minor_may_be_gone_through_by_another_patch() {
        assert_eq!(path("v1.34.2", "v1.36.3", &["v1.35.1"]).unwrap().hops, ["v1.35.1", "v1.36.3"]);
        assert_eq!(path("v1.35.1", "v1.35.9", &[]).unwrap().hops, ["v1.35.9"]);
    }

    #[test]
    fn there_is_not_always_a_way() {
        assert!(path("v1.36.3", "v1.35.4", &[]).unwrap_err().contains("cannot be downgraded"));
        assert!(path("v1.36.3", "v1.36.3", &[]).unwrap_err().contains("needs no upgrade"));
        assert!(path("v1.20.0", "v1.36.3", &[]).unwrap_err().contains("the catalog does not contain Kubernetes 1.21"));
        assert!(path("1.35", "v1.36.3", &[]).unwrap_err().contains("is not a release"));
    }
}
