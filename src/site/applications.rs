//! A local copy of the ledgers' bundle records, for commands that do not connect. `applications.json` has the bundles of each deployed
//! application, the running one last. `application-images.json` has every bundle whose images a rollback or a kept volume can need.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;

use secrecy::SecretString;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Delivery, Site, store};
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::ledger::{BundleId, Deployment, Ledger};
use crate::trust::receipt::DeliveryState;

const FILE: &str = "applications.json";
const IMAGES: &str = "application-images.json";
/// Records the registries that nodes mirror only for applications, so that nodes added later do too.
const REGISTRIES: &str = "application-registries.json";
/// The directory with the files and charts of deployed versions, for `kk app set`.
const SOURCES: &str = "application-sources";

fn source_file(name: &str, bundle: &Digest) -> String {
    format!("{SOURCES}/{name}.{}.json", bundle.hex())
}

impl Site {
    /// Stores the inventory of a bundle that is about to be deployed.
    pub fn keep_application_inventory(&self, inventory: &Inventory) -> Result<(), JobError> {
        let (delivery, json) = self.delivery(inventory, None, DeliveryState::Imported, &[])?;
        self.keep_brought(&json, &delivery.digest)
    }

    pub fn application_registries(&self) -> Result<Vec<String>, JobError> {
        self.read(REGISTRIES)
    }

    pub fn add_application_registries(&self, registries: Vec<String>) -> Result<(), JobError> {
        if registries.is_empty() {
            return Ok(());
        }
        let all: BTreeSet<String> = self.application_registries()?.into_iter().chain(registries).collect();
        self.write(REGISTRIES, &all)
    }

    /// Stores the files that a deployment takes from a bundle.
    pub fn keep_application_source(
        &self,
        name: &str,
        bundle: &Digest,
        source: &impl Serialize,
    ) -> Result<(), JobError> {
        let directory = self.folder.join(SOURCES);
        store::private_folder(&directory)
            .map_err(|source| JobError::internal(format!("cannot write {}", directory.display()), source))?;
        self.write(&source_file(name, bundle), source)
    }

    /// `None` if this machine has not deployed that bundle.
    pub fn application_source<T: DeserializeOwned>(&self, name: &str, bundle: &Digest) -> Result<Option<T>, JobError> {
        let path = self.folder.join(source_file(name, bundle));
        match disk::read(&path, DocumentKind::Chart) {
            Ok(bytes) => Ok(serde_json::from_slice(&bytes).ok()),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(source) => Err(JobError::internal(format!("cannot read {}", path.display()), source)),
        }
    }

    /// Deletes an application's sources, except those of these bundles. A leftover file only takes space.
    fn prune_sources(&self, name: &str, needed: Option<&BTreeSet<Digest>>) {
        let needed: Vec<_> =
            needed.into_iter().flatten().map(|bundle| self.folder.join(source_file(name, bundle))).collect();
        for entry in std::fs::read_dir(self.folder.join(SOURCES)).into_iter().flatten().flatten() {
            if entry.file_name().to_string_lossy().split('.').next() == Some(name) && !needed.contains(&entry.path()) {
                let _ = std::fs::remove_file(entry.path());
            }
        }
    }

    /// Records the bundles of a ledger. `ledger` is `None` after the application was deleted with its data.
    pub fn record_application(&self, name: &str, ledger: Option<&Ledger>) -> Result<(), JobError> {
        let (mut known, mut images) = (self.applications()?, self.read::<BTreeMap<String, BTreeSet<Digest>>>(IMAGES)?);
        let earlier = known
            .remove(name)
            .unwrap_or_default()
            .into_iter()
            .map(|one| one.digest)
            .chain(images.remove(name).unwrap_or_default());
        if let Some(ledger) = ledger {
            let mut needed: BTreeSet<Digest> =
                ledger.versions().filter_map(|one| Some(one.bundle.as_ref()?.digest)).collect();
            // If a version's bundle is unknown, it may be any of the recorded ones.
            needed.extend(earlier.filter(|_| ledger.versions().any(|version| version.bundle.is_none())));
            images.insert(name.to_owned(), needed);
            known.extend(delivery_of(ledger).map(|running| (name.to_owned(), vec![running])));
        }
        self.prune_sources(name, images.get(name));
        self.write(IMAGES, &images)?;
        self.write(FILE, &known)
    }

    /// Completes a ledger that was derived from an earlier release of `kk`, which recorded bundles only here.
    pub fn add_bundles(&self, name: &str, ledger: &mut Ledger) -> Result<(), JobError> {
        let known = self.applications()?.remove(name).unwrap_or_default();
        // That release did not record rollbacks, so without release numbers the last bundle is certain only if there is no other.
        let bundle = |deployment: &Deployment| {
            let release = deployment.version.record.application.release;
            let found =
                known.iter().rev().find(|one| one.release == release && (release.is_some() || known.len() == 1))?;
            Some(BundleId { name: found.name.clone(), digest: found.digest, signer: found.signer.clone() })
        };
        for deployment in ledger.deployments.iter_mut().filter(|one| one.version.bundle.is_none()) {
            let found = bundle(deployment);
            Arc::make_mut(&mut deployment.version).bundle = found;
        }
        Ok(())
    }

    /// Digests of the bundles whose images applications need.
    pub(super) fn used_by_applications(&self) -> Result<BTreeSet<Digest>, JobError> {
        let deployed = self.applications()?.into_values().flatten().map(|one| one.digest);
        Ok(deployed.chain(self.read::<BTreeMap<String, BTreeSet<Digest>>>(IMAGES)?.into_values().flatten()).collect())
    }

    /// The newest bundle of an application.
    pub fn newest_of_application(&self, name: &str) -> Result<Option<Delivery>, JobError> {
        Ok(self.applications()?.remove(name).and_then(|mut all| all.pop()))
    }

    /// The newest bundle of each application.
    pub fn newest_of_applications(&self) -> Result<BTreeMap<String, Delivery>, JobError> {
        let newest = self.applications()?.into_iter().filter_map(|(name, mut all)| Some((name, all.pop()?)));
        Ok(newest.collect())
    }

    fn applications(&self) -> Result<BTreeMap<String, Vec<Delivery>>, JobError> {
        self.read(FILE)
    }

    fn read<T: DeserializeOwned + Default>(&self, file: &str) -> Result<T, JobError> {
        let path = self.folder.join(file);
        let text = match disk::read_text(&path, DocumentKind::Note) {
            Ok(text) => text,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(T::default()),
            Err(source) => return Err(JobError::internal(format!("cannot read {}", path.display()), source)),
        };
        serde_json::from_str(&text).map_err(|source| {
            JobError::new(Kind::File, format!("{} is damaged", path.display()))
                .because(source)
                .hint("move it away; the next kk app deploy creates a new one")
        })
    }

    fn write(&self, file: &str, content: &impl Serialize) -> Result<(), JobError> {
        let path = self.folder.join(file);
        let text = serde_json::to_string_pretty(content)
            .map_err(|source| JobError::internal("the site's applications cannot be written", source))?;
        store::write_private(&path, &SecretString::from(text + "\n"))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))
    }
}

/// Returns the running version as a delivery, for a receipt. A rollback counts as a delivery, with its own time.
fn delivery_of(ledger: &Ledger) -> Option<Delivery> {
    let running = ledger.running()?;
    let BundleId { name, digest, signer } = running.version.bundle.clone()?;
    let first = ledger.attempts.iter().all(|attempt| attempt.version == running.version.name());
    Some(Delivery {
        name,
        digest,
        release: running.version.record.application.release,
        signer,
        paths: Vec::new(),
        seconds: u32::try_from(running.since?).ok()?,
        result: if first { DeliveryState::Installed } else { DeliveryState::Upgraded },
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ledger::Version;

    #[test]
    fn the_record_follows_rollbacks_and_removals() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cluster.yaml");
        std::fs::write(&path, crate::cluster::sample("east-1", Some("v1.35.4"))).unwrap();
        let site = Site::open(&crate::cluster::load(&path).unwrap()).unwrap();
        let digest = |release: u8| Digest::of(&[release]);
        let deployment = |release: u8| {
            let bundle = Some(BundleId { name: "shop".into(), digest: digest(release), signer: None });
            let version = Arc::new(Version { bundle, ..Version::default() });
            Deployment {
                version,
                since: Some(release.into()),
                services: BTreeMap::new(),
                stores: None,
                backup: None,
                migration: None,
            }
        };
        let recorded = |ledger: Option<&Ledger>| {
            site.record_application("shop", ledger).unwrap();
            (site.newest_of_application("shop").unwrap().map(|one| one.digest), site.in_use().unwrap())
        };
        let mut ledger = Ledger { deployments: vec![deployment(1), deployment(2)], ..Ledger::default() };
        assert_eq!(recorded(Some(&ledger)), (Some(digest(2)), [1, 2].map(digest).into()));
        ledger.deployments.pop();
        assert_eq!(recorded(Some(&ledger)), (Some(digest(1)), [digest(1)].into()));
        ledger.removed = true;
        assert_eq!(recorded(Some(&ledger)), (None, [digest(1)].into()), "the kept volume needs the image of its store");
        assert_eq!(recorded(None), (None, BTreeSet::new()));
    }
}
