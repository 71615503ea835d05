//! The note that the cache keeps next to each file.

use std::path::{Path, PathBuf};
use std::time::SystemTime;

use super::FetchError;
use super::bundles::BundlePlace;
use super::listing::entries;
use crate::bundle::ArchiveFormat;
use crate::digest::{Blake3, Digest, Measured};
use crate::disk::{self, DocumentKind};

/// The format in which content is stored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StoredFormat {
    /// Unchanged.
    #[default]
    Plain,
    /// In the frames that it will have in a bundle of this format; see [`crate::bundle::compressed_blob`].
    Compressed(ArchiveFormat),
}

/// The note of a complete file: one line with the BLAKE3 digest and size. For frames it adds the format and file length. For content in a
/// bundle it adds the offset and bundle name.
pub(super) struct WholeFileNote {
    pub measured: Measured,
    pub form: StoredFormat,
    /// Bytes of the file.
    pub length: u64,
    /// `None` if the content has its own file.
    pub place: Option<BundlePlace>,
}

impl WholeFileNote {
    /// Returns the text for the file at [`note_path`].
    pub(super) fn text(&self) -> String {
        let Measured { blake3, size, .. } = &self.measured;
        match (&self.place, self.form) {
            (Some(BundlePlace { bundle, offset }), _) => format!("{} {size} at {offset} {bundle}\n", blake3.0),
            (None, StoredFormat::Plain) => format!("{} {size}\n", blake3.0),
            (None, StoredFormat::Compressed(format)) => format!("{} {size} {format} {}\n", blake3.0, self.length),
        }
    }

    /// Parses the note of the file with this digest.
    pub(super) fn read(text: &str, digest: &Digest) -> Option<Self> {
        let mut words = text.split_whitespace();
        let (blake3, size) = (words.next()?, words.next()?.parse().ok()?);
        let plausible = blake3.len() == 64 && blake3.bytes().all(|byte| byte.is_ascii_hexdigit());
        let (form, length, place) = match (words.next(), words.next()) {
            (None, None) => (StoredFormat::Plain, size, None),
            (Some("at"), Some(offset)) => (StoredFormat::Plain, size, Some(BundlePlace::read(words.next()?, offset)?)),
            (Some(name), Some(length)) => {
                let format = ArchiveFormat::ALL.into_iter().find(|one| one.to_string() == name)?;
                (StoredFormat::Compressed(format), length.parse().ok()?, None)
            }
            _ => return None,
        };
        let measured = Measured { sha256: *digest, blake3: Blake3(blake3.to_owned()), size };
        plausible.then_some(Self { measured, form, length, place })
    }

    /// Returns the notes of all content in bundles of the cache at `root`, each with its time of last use.
    pub(super) fn in_bundles(root: &Path) -> Result<Vec<(Self, SystemTime)>, FetchError> {
        let mut found = Vec::new();
        for (path, metadata) in entries(&root.join("blobs/sha256"))? {
            let name = path.file_stem().and_then(|name| name.to_str()).unwrap_or_default();
            let Ok(digest) = Digest::from_hex(name) else { continue };
            // Skip content that has its own file, without reading its note.
            if path.extension().is_none() || path.with_extension("").exists() {
                continue;
            }
            let note = disk::read_text(&path, DocumentKind::Note).ok().and_then(|text| Self::read(&text, &digest));
            let used = metadata.modified().unwrap_or(SystemTime::UNIX_EPOCH);
            found.extend(note.filter(|note| note.place.is_some()).map(|note| (note, used)));
        }
        Ok(found)
    }
}

/// Returns the path of a file's note.
pub(super) fn note_path(blob: &Path) -> PathBuf {
    blob.with_extension("b3")
}
