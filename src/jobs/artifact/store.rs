//! `kk artifact store`: lists and prunes the bundles in a site's store.

use std::time::UNIX_EPOCH;

use serde::Serialize;

use super::import::{self, TargetStore};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::run::Command;
use crate::site::{Site, lock_store};

/// A bundle in the store.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct KeptBundle {
    pub name: String,
    /// The digest of the complete inventory.
    pub digest: Digest,
    pub components: usize,
    pub images: usize,
    /// The size of its contents in bytes. Shared contents count for each bundle.
    pub size: u64,
    /// When it was imported last, in seconds since 1970.
    pub imported: u64,
}

/// What was removed.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Removed {
    pub bundles: Vec<KeptBundle>,
    pub contents: usize,
    /// The size of the removed contents in bytes.
    pub bytes: u64,
}

/// Lists the bundles in a store, most recently imported last.
pub fn list(place: &TargetStore) -> Result<Vec<KeptBundle>, JobError> {
    let store = import::open(&import::store_of(place)?.0)?;
    let kept = store.kept().map_err(import::unusable)?;
    let seconds = |time: std::time::SystemTime| time.duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
    Ok(kept
        .into_iter()
        .map(|kept| KeptBundle {
            name: kept.inventory.name.clone(),
            digest: kept.digest,
            components: kept.inventory.components.len(),
            images: kept.inventory.images.len(),
            size: kept.inventory.contents().iter().fold(0, |sum, content| sum.saturating_add(content.size)),
            imported: seconds(kept.imported),
        })
        .collect())
}

/// Keeps the newest bundles, and removes the others with all content that no kept bundle needs. The bundles that a site's hosts run now and
/// ran before are always kept, because they are needed to add, repair and roll back hosts.
pub fn prune(place: &TargetStore, keep: usize, confirm: &dyn Fn(&str) -> bool) -> Result<Removed, JobError> {
    let (root, site) = import::store_of(place)?;
    let site = site.or_else(|| Site::of_store(&root));
    let store = import::open(&root)?;
    let _site = site.as_ref().map(|site| site.lock(Command::ArtifactStorePrune)).transpose()?;
    let _lock = lock_store(store.root(), Command::ArtifactStorePrune)?;
    let mut bundles = list(place)?;
    bundles.truncate(bundles.len().saturating_sub(keep));
    let in_use = site.as_ref().map(Site::in_use).transpose()?.unwrap_or_default();
    bundles.retain(|one| !in_use.contains(&one.digest));
    let names: Vec<String> = bundles.iter().map(|one| format!("{} ({})", one.name, one.digest)).collect();
    let question = match names.as_slice() {
        [] => "Remove the content that no bundle in the store needs?".to_owned(),
        names => format!("Remove {} from the store?", names.join(", ")),
    };
    if !confirm(&question) {
        return Err(JobError::new(Kind::Declined, "nothing was removed"));
    }
    let digests: Vec<Digest> = bundles.iter().map(|one| one.digest).collect();
    let pruned = store.prune(&digests).map_err(import::unusable)?;
    Ok(Removed { bundles, contents: pruned.contents, bytes: pruned.bytes })
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use super::*;
    use crate::bundle::Inventory;
    use crate::bundle::inventory::FORMAT;
    use crate::bundle::store::Store;
    use crate::files;
    use crate::trust::receipt::DeliveryState;

    fn inventory(name: &str) -> Inventory {
        serde_json::from_value(serde_json::json!({
            "format": FORMAT, "name": name, "arches": [], "components": [], "images": [], "blobs": [], "files": [],
        }))
        .unwrap()
    }

    /// Imports these bundles into the site's store, one minute apart.
    fn import(store: &Store, names: &[&str]) {
        let start = std::time::SystemTime::now() - std::time::Duration::from_secs(3600);
        for (minute, name) in names.iter().enumerate() {
            let digest = store.keep(&inventory(name)).unwrap();
            let file =
                fs::File::options().write(true).open(store.root().join(format!("bundles/{}.json", digest.hex())));
            file.unwrap().set_modified(start + std::time::Duration::from_secs(60 * minute as u64)).unwrap();
        }
    }

    fn left(place: &TargetStore) -> Vec<String> {
        list(place).unwrap().into_iter().map(|one| one.name).collect()
    }

    fn site_in(folder: &Path) -> (TargetStore, Site) {
        let file = folder.join("cluster.yaml");
        fs::write(&file, crate::cluster::sample("east-1", Some("v1.35.4"))).unwrap();
        let site = Site::open(&files::cluster(&file).unwrap()).unwrap();
        (TargetStore::Site(file), site)
    }

    #[test]
    fn what_runs_and_what_ran_before_is_never_removed() {
        let folder = tempfile::tempdir().unwrap();
        let (place, site) = site_in(folder.path());
        let store = Store::make(&site.bundle_store()).unwrap();
        import(&store, &["first", "second", "third", "fourth", "fifth", "sixth"]);
        for (name, result) in [
            ("first", DeliveryState::Installed),
            ("second", DeliveryState::Upgraded),
            ("third", DeliveryState::Upgraded),
            // Adding hosts from the same bundle leaves the second as the previous one.
            ("third", DeliveryState::Installed),
            ("fifth", DeliveryState::Imported),
        ] {
            site.delivered(&inventory(name), None, result, &[]).unwrap();
        }
        // Address the store both by the cluster file and by its directory.
        prune(&place, 1, &|question| question.contains("first") && !question.contains("second")).unwrap();
        assert_eq!(left(&place), ["second", "third", "sixth"]);
        let by_folder = TargetStore::Folder(site.bundle_store());
        assert!(prune(&by_folder, 0, &|_| true).unwrap().bundles.iter().all(|one| one.name == "sixth"));
        assert_eq!(left(&place), ["second", "third"]);
    }

    #[test]
    fn the_bundle_of_a_run_that_was_cut_off_stays() {
        let folder = tempfile::tempdir().unwrap();
        let (place, site) = site_in(folder.path());
        let store = Store::make(&site.bundle_store()).unwrap();
        import(&store, &["old", "half", "new"]);
        let digest = inventory("half").whole_digest().unwrap();
        crate::run::Journal::begin(site.folder(), Command::Upgrade, Some(digest.to_string())).unwrap();
        prune(&place, 1, &|_| true).unwrap();
        assert_eq!(left(&place), ["half", "new"]);
    }

    #[test]
    fn a_record_that_cannot_be_read_removes_nothing() {
        let folder = tempfile::tempdir().unwrap();
        let (place, site) = site_in(folder.path());
        import(&Store::make(&site.bundle_store()).unwrap(), &["old", "new"]);
        fs::write(site.folder().join("deliveries.json"), "{").unwrap();
        assert!(prune(&place, 1, &|_| true).is_err());
        assert_eq!(left(&place), ["old", "new"]);
    }
}
