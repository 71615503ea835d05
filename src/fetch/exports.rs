//! What was exported from this machine: the inventory of each bundle, found again by its digest. A receipt names a bundle
//! by that digest alone; the next export asks here what the site then has.
//!
//! ```text
//! exports/<hex>.json   the bytes of the whole inventory with this digest; see Inventory::whole
//! ```

use std::io;
use std::path::{Path, PathBuf};

use super::FetchError;
use super::cache::write_whole;
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};

/// The cache subdirectory for export records.
pub(super) const FOLDER: &str = "exports";

/// Records a bundle's inventory in the cache at `root`, and returns the digest that identifies it.
pub fn record(root: &Path, inventory: &Inventory) -> Result<Digest, FetchError> {
    let bytes = inventory.whole().to_json().map_err(FetchError::Inventory)?;
    let digest = Digest::of(&bytes);
    let folder = root.join(FOLDER);
    disk::own_folder(&folder, FileAccess::Readable).map_err(FetchError::disk(&folder, "cannot be created"))?;
    write_whole(&place(root, &digest), &bytes)?;
    Ok(digest)
}

/// Returns the full inventory with this digest, if its bundle was exported from here. Ignores a record that does not match its digest.
pub fn find(root: &Path, digest: &Digest) -> Result<Option<Inventory>, FetchError> {
    let path = place(root, digest);
    let bytes = match disk::read(&path, DocumentKind::Inventory) {
        Err(error) if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::FileTooLarge) => return Ok(None),
        read => read.map_err(FetchError::disk(&path, "cannot be read"))?,
    };
    if Digest::of(&bytes) != *digest {
        return Ok(None);
    }
    serde_json::from_slice(&bytes).map(Some).map_err(FetchError::Inventory)
}

fn place(root: &Path, digest: &Digest) -> PathBuf {
    root.join(FOLDER).join(format!("{}.json", digest.hex()))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn what_was_exported_is_found_by_its_digest() {
        let folder = tempfile::tempdir().unwrap();
        let inventory = Inventory::empty("site", vec!["amd64".into()]);
        let digest = record(folder.path(), &inventory).unwrap();
        assert_eq!(find(folder.path(), &digest).unwrap(), Some(inventory));
        assert_eq!(find(folder.path(), &Digest::of(b"another")).unwrap(), None);
        fs::write(place(folder.path(), &digest), "{}").unwrap();
        assert_eq!(find(folder.path(), &digest).unwrap(), None);
    }
}
