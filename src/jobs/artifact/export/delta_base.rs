//! The base of a delta bundle: content that the receiving site already has, and that the delta omits.

use std::collections::HashMap;
use std::io::Read;
use std::path::{Path, PathBuf};

use crate::bundle::{ExpectedContent, Inventory, inventory};
use crate::digest::{Digest, Measured};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fetch::{Cached, exports};
use crate::jobs::bundle::open_bundle;
use crate::quantity;
use crate::trust::receipt;

/// A bundle that the site has.
pub(super) struct DeltaBase {
    name: String,
    release: Option<u64>,
    /// The digest of its complete inventory.
    digest: Digest,
    /// The contents that are worth omitting.
    held: HashMap<Digest, ExpectedContent>,
}

/// Reads the inventory of the base, if one was given: from a bundle, from an inventory file, or, for a receipt, from the export records in
/// the cache at `root`.
pub(super) fn read(paths: &[PathBuf], root: &Path) -> Result<Option<DeltaBase>, JobError> {
    let inventory = match paths {
        [] => return Ok(None),
        [path] if path.is_file() => match of_text(path, root)? {
            Some(inventory) => inventory,
            None => open_bundle::open_bundle(paths)?.inventory().clone(),
        },
        paths => open_bundle::open_bundle(paths)?.inventory().clone(),
    };
    let unfit = |error: String| JobError::new(Kind::File, format!("the base cannot be used: {error}"));
    inventory.check().map_err(|error| unfit(error.to_string()))?;
    let digest = inventory.whole_digest().ok_or_else(|| unfit("its inventory cannot be written".into()))?;
    let contents = inventory.contents().into_iter().filter(|content| content.size > inventory::ALWAYS_CARRIED);
    let held = contents.map(|content| (content.sha256, content)).collect();
    Ok(Some(DeltaBase { name: inventory.name, release: inventory.release, digest, held }))
}

/// Returns the inventory that a text file contains or refers to; `None` if it is neither an inventory nor a receipt.
fn of_text(path: &Path, root: &Path) -> Result<Option<Inventory>, JobError> {
    let unread = |source| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(source);
    let mut start = [0u8; 16];
    let count = disk::open(path).and_then(|mut file| file.read(&mut start)).map_err(unread)?;
    let text = start.get(..count).unwrap_or_default();
    if !text.iter().all(|byte| byte.is_ascii_graphic() || byte.is_ascii_whitespace())
        || text.starts_with(b"bundle.json")
    {
        return Ok(None);
    }
    let text = disk::read_text(path, DocumentKind::Inventory).map_err(unread)?;
    if text.trim_start().starts_with('{') {
        let inventory = serde_json::from_str(&text);
        let inventory = inventory.map_err(|error| {
            JobError::new(Kind::File, format!("{} is not the inventory of a bundle", path.display())).because(error)
        })?;
        return Ok(Some(inventory));
    }
    of_receipt(path, &text, root).map(Some)
}

fn of_receipt(path: &Path, text: &str, root: &Path) -> Result<Inventory, JobError> {
    let signed = receipt::read(text).map_err(|error| {
        JobError::new(Kind::File, format!("{} is not a bundle, an inventory or a receipt", path.display()))
            .because(error)
    })?;
    let digest = signed.receipt.digest;
    let found = exports::find(root, &digest).map_err(super::network)?;
    found.ok_or_else(|| {
        let message = format!("the receipt names the bundle {digest}, which was not exported from this machine");
        JobError::new(Kind::File, message)
            .hint("name the bundle itself with --base, or its inventory: kk artifact inspect --output json")
    })
}

impl DeltaBase {
    /// Rejects a release number that sites with this base would reject. Each delivery of an application needs a higher number.
    pub fn refuse_release(&self, name: &str, release: Option<u64>, is_application: bool) -> Result<(), JobError> {
        let Some(then) = self.release.filter(|_| self.name == name) else { return Ok(()) };
        let rises = release.is_some_and(|now| now > then || (now == then && !is_application));
        if rises {
            return Ok(());
        }
        let now = release.map_or("no release number".to_owned(), |now| format!("release {now}"));
        let message =
            format!("{name} has {now}, and its base is release {then}: sites that have the base would refuse it");
        Err(JobError::new(Kind::File, message).hint(format!("write release: {} into the file", then.saturating_add(1))))
    }

    /// Returns the base's content with this digest, as if it were cached.
    pub fn find(&self, digest: &Digest) -> Option<Cached> {
        self.held.get(digest).map(cached)
    }

    /// Returns all contents of the base.
    pub fn contents(&self) -> HashMap<Digest, Cached> {
        self.held.iter().map(|(digest, content)| (*digest, cached(content))).collect()
    }

    /// Marks the contents of the base as absent in the inventory.
    pub fn leave_out(&self, inventory: &mut Inventory, events: &Events) {
        let base = inventory::Base { name: self.name.clone(), digest: self.digest };
        inventory.leave_out(base, |digest, size| self.held.get(digest).is_some_and(|content| content.size == size));
        let bytes = inventory.absent().iter().fold(0u64, |sum, content| sum.saturating_add(content.size));
        let message = format!("This delta omits {}: {} has them.", quantity::bytes(bytes), self.name);
        events.emit(Event::Note { message });
    }
}

fn cached(content: &ExpectedContent) -> Cached {
    let (sha256, blake3, size) = (content.sha256, content.blake3.clone(), content.size);
    // This is never read: the base's contents are omitted before the bundle is written.
    Cached::elsewhere(Measured { sha256, blake3, size })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delivery_has_a_higher_number_than_its_base() {
        let base = |release| DeltaBase { name: "shop".into(), release, digest: Digest::of(b"x"), held: HashMap::new() };
        let told = |then, name: &str, now, is_application| {
            base(then).refuse_release(name, now, is_application).err().map(|error| error.to_string())
        };
        assert_eq!(told(Some(3), "shop", Some(4), true), None);
        assert_eq!(
            told(Some(3), "shop", Some(3), true).unwrap(),
            "shop has release 3, and its base is release 3: sites that have the base would refuse it"
        );
        assert!(told(Some(3), "shop", None, false).unwrap().starts_with("shop has no release number"));
        assert!(told(Some(3), "shop", Some(2), false).is_some());
        // A platform may be exported again with the same release number.
        assert_eq!(told(Some(3), "shop", Some(3), false), None);
        assert_eq!([told(None, "shop", None, true), told(Some(3), "platform", None, true)], [None, None]);
    }
}
