//! Records what the site was installed from or upgraded to: the last bundle's inventory, so that hosts can be checked without a bundle; the
//! inventories of earlier bundles, whose images are still in the registry; and the `kk` that installed it.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use secrecy::SecretString;

use super::{Site, store};
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};

const FILE: &str = "installed.json";

/// The file with the digest of the `kk` binary.
const INSTALLER: &str = "installed-by";

/// The directory with the inventories of all delivered bundles, named by digest.
const BROUGHT: &str = "brought";

impl Site {
    /// Stores the inventory that is now installed. `json` is the full inventory, and `digest` its name.
    pub(super) fn keep_installed(&self, json: &[u8], digest: &Digest) -> Result<(), JobError> {
        self.keep_brought(json, digest)?;
        self.keep_inventory(&self.folder.join(FILE), json)
    }

    /// Stores the inventory of a bundle whose images were pushed to the registry.
    pub(super) fn keep_brought(&self, json: &[u8], digest: &Digest) -> Result<(), JobError> {
        self.keep_inventory(&self.folder.join(BROUGHT).join(format!("{}.json", digest.hex())), json)
    }

    fn keep_inventory(&self, path: &Path, json: &[u8]) -> Result<(), JobError> {
        let text = SecretString::from(String::from_utf8_lossy(json).into_owned());
        let made = disk::make_folders(path.parent().unwrap_or(&self.folder), FileAccess::Private);
        made.and_then(|()| store::write_private(path, &text))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))
    }

    /// Returns the inventory that was last installed; `None` if no run has recorded one. Fails if the file is unreadable or invalid.
    pub fn installed(&self) -> Result<Option<Inventory>, JobError> {
        read(&self.folder.join(FILE))
    }

    /// Returns the inventories of the bundles whose images were pushed, by digest: those in use, and older ones until
    /// [`Site::forget_brought`].
    pub fn brought(&self) -> Result<BTreeMap<Digest, Inventory>, JobError> {
        let mut brought = BTreeMap::new();
        for (digest, path) in self.brought_files()? {
            brought.extend(read(&path)?.map(|inventory| (digest, inventory)));
        }
        Ok(brought)
    }

    /// Deletes the stored inventories, except these.
    pub fn forget_brought(&self, but: &BTreeSet<Digest>) -> Result<(), JobError> {
        for (_, path) in self.brought_files()?.into_iter().filter(|(digest, _)| !but.contains(digest)) {
            std::fs::remove_file(&path)
                .map_err(|source| JobError::internal(format!("cannot remove {}", path.display()), source))?;
        }
        Ok(())
    }

    fn brought_files(&self) -> Result<Vec<(Digest, PathBuf)>, JobError> {
        let folder = self.folder.join(BROUGHT);
        let failed = |source| JobError::internal(format!("cannot read {}", folder.display()), source);
        let entries = match std::fs::read_dir(&folder) {
            Ok(entries) => entries,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            Err(source) => return Err(failed(source)),
        };
        let mut files = Vec::new();
        for entry in entries {
            let path = entry.map_err(failed)?.path();
            let name = path
                .file_name()
                .and_then(|name| name.to_str()?.strip_suffix(".json"))
                .map(|hex| format!("sha256:{hex}"));
            files.extend(name.and_then(|name| name.parse().ok()).map(|digest| (digest, path)));
        }
        Ok(files)
    }

    /// Records that this binary installed the whole cluster.
    pub(super) fn keep_installer(&self) -> Result<(), JobError> {
        let Some(own) = own_digest() else { return Ok(()) };
        let path = self.folder.join(INSTALLER);
        store::write_private(&path, &SecretString::from(format!("{own}\n")))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))
    }

    /// Whether a different `kk` installed the cluster. A later one may write other files and run more services, so differences are then not
    /// damage. Older releases left no record.
    pub fn installed_by_another(&self) -> bool {
        let recorded = disk::read_text(&self.folder.join(INSTALLER), DocumentKind::Note).unwrap_or_default();
        own_digest().is_some_and(|own| recorded.trim() != own.to_string())
    }
}

/// Returns the digest of the running binary; `None` if the system does not expose it.
fn own_digest() -> Option<&'static Digest> {
    static OWN: OnceLock<Option<Digest>> = OnceLock::new();
    let read = || disk::open(Path::new(disk::OWN_BINARY)).and_then(Digest::of_reader).ok();
    OWN.get_or_init(read).as_ref()
}

/// `None` if the file does not exist.
fn read(path: &Path) -> Result<Option<Inventory>, JobError> {
    let damaged = || {
        JobError::new(Kind::File, format!("{} is damaged", path.display()))
            .hint("the next kk create cluster or kk upgrade writes it again")
    };
    let bytes = match disk::read(path, DocumentKind::Inventory) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(source) => return Err(JobError::internal(format!("cannot read {}", path.display()), source)),
    };
    let inventory: Inventory = serde_json::from_slice(&bytes).map_err(|source| damaged().because(source))?;
    inventory.check().map_err(|source| damaged().because(source))?;
    Ok(Some(inventory))
}
