//! A cache beside the output, for exports that keep no cache: it goes when the bundle is there.
//!
//! ```text
//! <output>.part        the bundle as far as it is written
//! <output>.part.d/     a cache of its own; what is compressed in the bundle is there in its frames already
//! <output>.part.d/packing.json   the inventory that is being written (and packing.sig, its signature): from here on, what is in the one is not in the other
//! ```
//!
//! So no byte takes room twice, and the two together are never larger than the bundle will be, but for a few MiB.

use std::fs;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use rustix::fs::{FallocateFlags, fallocate};

use super::cache::write_whole;
use super::{Cache, Cached, FetchError, StoredFormat};
use crate::bundle::ArchiveFormat;
use crate::bundle::recover::salvage;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::event::{Event, Events};

/// Holes are punched in units of this size, so that they cover whole file system blocks and are infrequent.
const HOLE: u64 = 1 << 20;

/// The suffix of the bundle file while it is being written.
const PART: &str = ".part";

/// Returns the staging directory for an output.
pub fn folder(output: &Path) -> PathBuf {
    beside(output, ".part.d")
}

/// Opens the staging cache for an output. First recovers the content that an earlier run had started to pack.
pub async fn open(output: &Path, format: ArchiveFormat, events: &Events) -> Result<Cache, FetchError> {
    let folder = folder(output);
    disk::own_folder(&folder, FileAccess::Readable).map_err(FetchError::disk(&folder, "cannot be created"))?;
    let cache = Cache::open(folder, events).await?;
    put_back(&cache, output, format, events)?;
    Ok(cache)
}

/// Records that this inventory is about to be written, and that staged content will be freed once it is written.
pub fn begin(cache: &Cache, output: &Path, inventory: &[u8], signature: Option<&[u8]>) -> Result<(), FetchError> {
    // A partial file from another export does not belong to this one.
    let part = beside(output, PART);
    disk::clear(&part).map_err(FetchError::disk(&part, "cannot be replaced"))?;
    let place = signature_place(cache);
    match signature {
        Some(signature) => write_whole(&place, signature)?,
        None => remove_file(&place)?,
    }
    write_whole(&marker(cache), inventory)
}

/// Frees the disk space of the first `count` bytes of a file, of which `before` were already freed. Returns the total freed so far.
pub fn give_up(cached: &Cached, before: u64, count: u64) -> u64 {
    let count = count / HOLE * HOLE;
    if count <= before {
        return before;
    }
    let flags = FallocateFlags::PUNCH_HOLE | FallocateFlags::KEEP_SIZE;
    let file = disk::open_own(&cached.path);
    // Without support for holes, the space stays in use until the whole file is deleted.
    let _ = file.and_then(|file| fallocate(&file, flags, before, count - before).map_err(io::Error::from));
    count
}

/// Deletes a staged file, but keeps its note.
pub fn give_up_all(cached: &Cached) {
    // If this fails, the space is freed when the staging directory is removed.
    let _ = fs::remove_file(&cached.path);
}

/// Removes the staging directory of an output.
pub fn remove(output: &Path) -> Result<(), FetchError> {
    let folder = folder(output);
    match fs::remove_dir_all(&folder) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            Err(FetchError::disk(&folder, "cannot be removed")(error))
        }
        _ => Ok(()),
    }
}

fn beside(output: &Path, ending: &str) -> PathBuf {
    let mut path = output.as_os_str().to_owned();
    path.push(ending);
    PathBuf::from(path)
}

fn marker(cache: &Cache) -> PathBuf {
    cache.root().join("packing.json")
}

fn signature_place(cache: &Cache) -> PathBuf {
    cache.root().join("packing.sig")
}

/// Moves the content of a partial bundle back into the staging cache.
pub fn put_back(cache: &Cache, output: &Path, format: ArchiveFormat, events: &Events) -> Result<(), FetchError> {
    let part = &beside(output, PART);
    let marker = marker(cache);
    let Ok(inventory) = disk::read(&marker, DocumentKind::Inventory) else { return Ok(()) };
    let signature = disk::read(&signature_place(cache), DocumentKind::Note).ok();
    let begun = match disk::open_own(part) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => None,
        opened => Some(opened.map_err(FetchError::disk(part, "cannot be opened"))?),
    };
    if let Some(file) = begun {
        let message = "An interrupted export left an incomplete bundle; its content is used again.".to_owned();
        events.emit(Event::Note { message });
        let put = &mut |digest: &Digest, stored: bool, offset: u64, bytes: &[u8]| {
            let plain = cache.note(digest).map(|note| note.form == StoredFormat::Plain);
            // Content that was staged in another format was never freed.
            if plain != Some(stored) {
                return Ok(());
            }
            let path = cache.blob(digest);
            disk::resume(&path, FileAccess::Readable)?.write_all_at(bytes, offset)
        };
        match salvage(&file, format, &inventory, signature.as_deref(), &mut |member, stored, offset, bytes| {
            put(&member.sha256, stored, offset, bytes)
        }) {
            // Content that cannot be recovered is fetched again.
            Err(error) if error.kind() == io::ErrorKind::InvalidData => {}
            other => other.map_err(FetchError::disk(part, "cannot be parsed"))?,
        }
        remove_file(part)?;
    }
    remove_file(&marker)
}

fn remove_file(path: &Path) -> Result<(), FetchError> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            Err(FetchError::disk(path, "cannot be removed")(error))
        }
        _ => Ok(()),
    }
}
