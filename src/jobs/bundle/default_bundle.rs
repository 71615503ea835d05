//! The default bundle for a command that is given none: one that the site used before, if it still exists.

use std::io;
use std::path::PathBuf;

use super::{delta_content, open_bundle};
use crate::bundle::store::Store;
use crate::bundle::{ArchiveFormat, ContentHolder, ExpectedContent, Inventory, Member, inventory, write};
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events, silent};
use crate::quantity;
use crate::site::{Delivery, Site};

/// Finds the site's newest bundle with the cluster file's release, or else its newest bundle. The choice is reported, and the bundle is
/// later verified like any other. Fails if the site never had a bundle, or none exists any more.
pub fn find(cluster: &Cluster, events: &Events) -> Result<Vec<PathBuf>, JobError> {
    let hint = "name the bundle from kk artifact export with -a FILE";
    let none = || JobError::new(Kind::Usage, "no bundle was named, and this site has none yet").hint(hint);
    let site = Site::if_there(cluster)?.ok_or_else(none)?;
    let store = delta_content::store(&site.bundle_store())?;
    let mut deliveries = site.deliveries()?;
    deliveries.reverse();
    // The sort is stable, so the newest stays first among equals.
    deliveries.sort_by_cached_key(|one| !brings(&site, store.as_ref(), one, &cluster.spec.kubernetes.version));
    let wanted = deliveries.first().ok_or_else(none)?;
    let about = format!("{} of {}", wanted.name, quantity::moment(wanted.seconds.into()));
    let place = wanted.paths.iter().map(|path| path.display().to_string()).collect::<Vec<_>>().join(", ");
    if is_there(wanted) {
        let message = format!("No bundle was named: using {about} at {place}.");
        events.emit(Event::Note { message });
        return Ok(wanted.paths.clone());
    }
    // A store keeps a bundle's contents, but not its signature.
    let signed = !cluster.spec.artifact.trusted_keys.is_empty();
    let store = store.filter(|_| !signed);
    if let Some((store, inventory)) = store.and_then(|store| kept(&store, &wanted.digest).map(|one| (store, one))) {
        let message = format!("No bundle was named: using {about} in the site's store.");
        events.emit(Event::Note { message });
        return from_store(&store, inventory, &wanted.digest).map(|path| vec![path]);
    }
    let was = if place.is_empty() { String::new() } else { format!(" It was at {place}.") };
    let error = JobError::new(Kind::Usage, format!("no bundle was named, and {about} is no longer at this site"))
        .details([format!("Its digest is {}.{was}", wanted.digest)])
        .hint(hint);
    // If signatures are required, only the original file will do.
    Err(if signed { error } else { error.hint("kk artifact import keeps a bundle in the site's store") })
}

/// Finds the bundle of a delivery at its original path, or in the site's store. A bundle from the store has no signature.
pub fn locate(site: &Site, delivery: &Delivery) -> Result<Option<Vec<PathBuf>>, JobError> {
    if is_there(delivery) {
        return Ok(Some(delivery.paths.clone()));
    }
    let Some(store) = delta_content::store(&site.bundle_store())? else { return Ok(None) };
    let path = kept(&store, &delivery.digest).map(|inventory| from_store(&store, inventory, &delivery.digest));
    Ok(path.transpose()?.map(|path| vec![path]))
}

/// Whether a bundle is known to contain this Kubernetes release.
fn brings(site: &Site, store: Option<&Store>, delivery: &Delivery, version: &str) -> bool {
    let has = |inventory: &Inventory| inventory.versions("kubeadm").contains(&version);
    let brought = site.brought().ok().and_then(|mut all| all.remove(&delivery.digest));
    brought.or_else(|| kept(store?, &delivery.digest)).is_some_and(|inventory| has(&inventory))
}

/// Whether the same bundle is still at its original path.
fn is_there(delivery: &Delivery) -> bool {
    let found = || open_bundle::open_bundle(&delivery.paths).ok()?.inventory().whole_digest();
    !delivery.paths.is_empty() && delivery.paths.iter().all(|path| path.exists()) && found() == Some(delivery.digest)
}

fn kept(store: &Store, digest: &Digest) -> Option<Inventory> {
    store.kept().ok()?.into_iter().find(|one| one.digest == *digest).map(|one| one.inventory)
}

/// Writes a small bundle that omits everything in the store, which then completes it like a delta.
fn from_store(store: &Store, mut inventory: Inventory, digest: &Digest) -> Result<PathBuf, JobError> {
    let base = inventory::Base { name: inventory.name.clone(), digest: *digest };
    inventory.leave_out(base, |_, _| true);
    let open = |member: &Member| {
        let lacks = || io::Error::new(io::ErrorKind::NotFound, format!("the store lacks {}", member.path));
        let content: ExpectedContent = member.content().ok_or_else(lacks)?;
        ContentHolder::open(store, &content, 0)?.ok_or_else(lacks)
    };
    let path = store.front(digest);
    write(&path, ArchiveFormat::Tar, &inventory, &open, &silent())
        .map_err(|source| JobError::new(Kind::Bundle, "the site's store cannot be used").because(source))?;
    Ok(path)
}
