//! The bundle of a command that names none: one that the site had before, if it is still there.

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

/// Where the newest bundle lies that this site had and that brings the release of the cluster file; where none does, the newest of
/// all. It is told, and proven like any other afterwards.
///
/// # Errors
/// The site had none, or none of them is there any more.
pub fn find(cluster: &Cluster, events: &Events) -> Result<Vec<PathBuf>, JobError> {
    let hint = "name the bundle from kk artifact export with -a FILE";
    let none = || JobError::new(Kind::Usage, "no bundle was named, and this site has none yet").hint(hint);
    let site = Site::if_there(cluster)?.ok_or_else(none)?;
    let store = delta_content::store(&site.bundle_store())?;
    let mut deliveries = site.deliveries()?;
    deliveries.reverse();
    // A sort that keeps the order: the newest stays first among equals.
    deliveries.sort_by_cached_key(|one| !brings(&site, store.as_ref(), one, &cluster.spec.kubernetes.version));
    let wanted = deliveries.first().ok_or_else(none)?;
    let about = format!("{} of {}", wanted.name, quantity::moment(wanted.seconds.into()));
    let place = wanted.paths.iter().map(|path| path.display().to_string()).collect::<Vec<_>>().join(", ");
    if is_there(wanted) {
        let message = format!("No bundle was named: using {about} at {place}.");
        events.emit(Event::Note { message });
        return Ok(wanted.paths.clone());
    }
    // A store has what a bundle held, and not the signature over it.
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
    // Where signatures are demanded, only the file itself will do.
    Err(if signed { error } else { error.hint("kk artifact import keeps a bundle in the site's store") })
}

/// Finds the bundle of a delivery where it was, or in the site's store. From the store it has no signature.
pub fn locate(site: &Site, delivery: &Delivery) -> Result<Option<Vec<PathBuf>>, JobError> {
    if is_there(delivery) {
        return Ok(Some(delivery.paths.clone()));
    }
    let Some(store) = delta_content::store(&site.bundle_store())? else { return Ok(None) };
    let path = kept(&store, &delivery.digest).map(|inventory| from_store(&store, inventory, &delivery.digest));
    Ok(path.transpose()?.map(|path| vec![path]))
}

/// Whether a bundle is known to bring this release of Kubernetes.
fn brings(site: &Site, store: Option<&Store>, delivery: &Delivery, version: &str) -> bool {
    let has = |inventory: &Inventory| inventory.versions("kubeadm").contains(&version);
    let brought = site.brought().ok().and_then(|mut all| all.remove(&delivery.digest));
    brought.or_else(|| kept(store?, &delivery.digest)).is_some_and(|inventory| has(&inventory))
}

/// Whether the very bundle still lies where it lay.
fn is_there(delivery: &Delivery) -> bool {
    let found = || open_bundle::open_bundle(&delivery.paths).ok()?.inventory().whole_digest();
    !delivery.paths.is_empty() && delivery.paths.iter().all(|path| path.exists()) && found() == Some(delivery.digest)
}

fn kept(store: &Store, digest: &Digest) -> Option<Inventory> {
    store.kept().ok()?.into_iter().find(|one| one.digest == *digest).map(|one| one.inventory)
}

/// A bundle that leaves out all that the store holds: a small file, which the store completes as it does a delta.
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
