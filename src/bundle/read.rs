//! Opens a bundle: its inventory first, its content once it is verified.

use std::collections::HashMap;
use std::fmt;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Deserialize;

use super::archive_format::{ArchiveFormat, START};
use super::content::{self, CheckedReader, ContentHolder, ExpectedContent};
use super::entry::{EntryLocation, EntryReader, PartReader};
use super::fault::{BadObject, EntryFault};
use super::foreign::{self, ForeignFile};
use super::head::{self, FrontError, MAX_INVENTORY};
use super::inventory::{FORMAT, Inventory, blob_path};
use super::inventory_fault::InventoryError;
use super::layout::{self, Member};
use super::medium::{FileMedium, Medium};
use super::parts::{self, Cut, Incomplete, PartSet, PartsMedium};
use super::verify::VerifyDepth;
use crate::digest::Digest;
use crate::disk;
use crate::event::Events;

/// State of a bundle of which only the inventory has been read.
pub struct Unverified(());

/// State of a bundle that was fully verified ([`Bundle::verify`]) or whose entries are verified while they are read
/// ([`Bundle::prove_while_reading`]). Every reader fails on bytes that do not match the inventory.
#[derive(Clone)]
pub struct Verified {
    pub(super) places: Arc<EntryLocations>,
    /// The sources for content that a delta bundle omits, in lookup order.
    pub(super) holders: Vec<Arc<dyn ContentHolder>>,
}

/// The location of every entry.
pub(super) struct EntryLocations {
    pub(super) by_path: HashMap<String, usize>,
    pub(super) by_digest: HashMap<Digest, usize>,
    pub(super) places: Vec<EntryLocation>,
}

/// A bundle that is open for reading. Cheap to clone once verified; clones can read concurrently.
#[derive(Clone)]
pub struct Bundle<State> {
    pub(super) shared: Arc<OpenedBundle>,
    pub(super) state: State,
}

/// The shared state of an open bundle.
pub(super) struct OpenedBundle {
    pub(super) path: PathBuf,
    pub(super) medium: Arc<dyn Medium>,
    pub(super) format: ArchiveFormat,
    pub(super) inventory: Inventory,
    /// The bytes of `bundle.json`.
    pub(super) json: Vec<u8>,
    pub(super) signature: Option<Vec<u8>>,
    /// The entries after the front.
    pub(super) members: Vec<Member>,
    /// Offset of the first of these entries.
    pub(super) start: u64,
}

/// Why a bundle cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("the bundle {} cannot be read: {source}", path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{} is not a bundle of kk: its first entry should be bundle.json, but there is {found}", path.display())]
    NotABundle { path: PathBuf, found: String },
    #[error("{} is not a tar, a tar.gz or a tar.zst, and so not a bundle of kk", path.display())]
    NotATar { path: PathBuf },
    #[error("the bundle {} is damaged: {object}. Copy it again", path.display())]
    Damaged { path: PathBuf, object: Box<BadObject> },
    #[error("the bundle {} is damaged: {entry} does not have the checksum in bundle.sha256. Copy it again", path.display())]
    Checksum { path: PathBuf, entry: &'static str },
    #[error("{entry} of the bundle {} claims {size} bytes; at most {most} are allowed", path.display())]
    TooLarge { path: PathBuf, entry: &'static str, size: u64, most: u64 },
    #[error("the bundle {} has format {found}, this kk reads format {FORMAT}: use the kk that came with the bundle", path.display())]
    Format { path: PathBuf, found: u64 },
    #[error("bundle.json of the bundle {} cannot be read: {source}. If a newer kk wrote it, use the kk that came with \
             the bundle", path.display())]
    Json { path: PathBuf, source: serde_json::Error },
    #[error("bundle.json of the bundle {} is not written as kk writes it", path.display())]
    NotCanonical { path: PathBuf },
    #[error("bundle.json of the bundle {} is refused: {source}", path.display())]
    Inventory { path: PathBuf, source: InventoryError },
    #[error("the bundle {} is refused: {source}", path.display())]
    Signature { path: PathBuf, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("{} {foreign}", path.display())]
    Foreign { path: PathBuf, foreign: ForeignFile },
    #[error(transparent)]
    Parts(#[from] Incomplete),
    #[error("the parts of {} do not contain the bundle that their headers describe; export and split it again", path.display())]
    OtherBundle { path: PathBuf },
}

/// Accepts or rejects a bundle, given the bytes of `bundle.json` and `bundle.sig`. Called before either is parsed.
pub type SignatureCheck<'a> = dyn Fn(&[u8], Option<&[u8]>) -> Result<(), Box<dyn std::error::Error + Send + Sync>> + 'a;

/// Why an entry of a verified bundle cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum EntryError {
    #[error("the bundle {} does not contain {entry}", bundle.display())]
    Absent { bundle: PathBuf, entry: String },
    #[error("{entry} is not in the delta bundle {} itself, and no other bundle or store that was named has it", bundle.display())]
    NotHeld { bundle: PathBuf, entry: String },
    #[error("{entry}, which the delta bundle {} leaves out, cannot be read from {holder}: {source}", bundle.display())]
    Unreadable { bundle: PathBuf, entry: String, holder: String, source: io::Error },
    #[error("the bundle {} changed since it was verified: {object}", bundle.display())]
    Bad { bundle: PathBuf, object: Box<BadObject> },
}

/// The only field that all format versions share.
#[derive(Deserialize)]
struct AnyFormat {
    format: u64,
}

impl Bundle<Unverified> {
    /// Opens a bundle file. Reads only its first entries. Detects the format from the content, not from the name.
    pub fn open(path: &Path) -> Result<Self, OpenError> {
        Self::open_checked(path, &|_, _| Ok(()))
    }

    /// Like [`Bundle::open`], but checks the signature first.
    pub fn open_checked(path: &Path, check: &SignatureCheck<'_>) -> Result<Self, OpenError> {
        let io = |source| OpenError::Io { path: path.to_owned(), source };
        let mut start = Vec::new();
        disk::open(path).map_err(io)?.take(START as u64).read_to_end(&mut start).map_err(io)?;
        let opened = match ArchiveFormat::of_start(&start) {
            Some(format) => {
                Self::open_medium_checked(path, Arc::new(FileMedium::open(path).map_err(io)?), format, check)
            }
            None => Err(OpenError::NotATar { path: path.to_owned() }),
        };
        opened.map_err(|error| match error {
            OpenError::NotABundle { .. } | OpenError::NotATar { .. } => match foreign::recognize(path) {
                Some(foreign) => OpenError::Foreign { path: path.to_owned(), foreign },
                None => error,
            },
            error => error,
        })
    }

    /// Opens a bundle from its parts. Messages use the bundle's file name as its path. If a part with the first entries is damaged, reads a
    /// good copy or reports that part.
    pub fn open_parts(found: PartSet, check: &SignatureCheck<'_>) -> Result<Self, OpenError> {
        /// The first entries end before this offset.
        const FRONT: u64 = 2 * MAX_INVENTORY;
        let path = PathBuf::from(&found.set.name);
        let medium = Arc::new(PartsMedium::new(found)?);
        let set = medium.set();
        let mut opened = Self::open_medium_checked(&path, medium.clone(), set.format, check);
        if !matches!(opened, Ok(_) | Err(OpenError::Signature { .. })) {
            let rechecked = medium.recheck(std::slice::from_ref(&(0..FRONT)));
            if !rechecked.damaged.is_empty() {
                let (count, size) = (set.cut.count(), set.cut.size());
                let (name, missing, damaged) = (set.name.clone(), Vec::new(), rechecked.damaged);
                return Err(Incomplete { name, count, missing, damaged, size }.into());
            }
            if rechecked.replaced {
                opened = Self::open_medium_checked(&path, medium.clone(), set.format, check);
            }
        }
        let bundle = opened?;
        if bundle.set(&set.name, set.cut) != *set {
            return Err(OpenError::OtherBundle { path });
        }
        Ok(bundle)
    }

    /// Opens a bundle on any medium. `path` names it in messages.
    pub fn open_medium(path: &Path, medium: Arc<dyn Medium>, format: ArchiveFormat) -> Result<Self, OpenError> {
        Self::open_medium_checked(path, medium, format, &|_, _| Ok(()))
    }

    /// Like [`Bundle::open_medium`], but checks the signature first.
    pub fn open_medium_checked(
        path: &Path,
        medium: Arc<dyn Medium>,
        format: ArchiveFormat,
        check: &SignatureCheck<'_>,
    ) -> Result<Self, OpenError> {
        let refused = |error| refusal(path, error);
        let (bytes, after) = head::inventory(&medium, format).map_err(refused)?;
        // A later format may differ in everything except the inventory's position, so check the format number first. But a corrupted number
        // must be reported as a checksum error, and a forged one as a signature error.
        let other = || {
            let format = serde_json::from_slice::<AnyFormat>(&bytes).ok().map(|any| any.format)?;
            (format != u64::from(FORMAT)).then(|| OpenError::Format { path: path.to_owned(), found: format })
        };
        let rest =
            head::rest(&medium, format, &bytes, after).map_err(|error| other().unwrap_or_else(|| refused(error)))?;
        if let Some(entry) = rest.damaged {
            return Err(OpenError::Checksum { path: path.to_owned(), entry });
        }
        check(&bytes, rest.signature.as_deref())
            .map_err(|source| OpenError::Signature { path: path.to_owned(), source })?;
        if let Some(error) = other() {
            return Err(error);
        }
        let json = |source| OpenError::Json { path: path.to_owned(), source };
        let inventory: Inventory = serde_json::from_slice(&bytes).map_err(json)?;
        inventory.check().map_err(|source| OpenError::Inventory { path: path.to_owned(), source })?;
        if inventory.to_json().map_err(json)? != bytes {
            return Err(OpenError::NotCanonical { path: path.to_owned() });
        }
        let shared = OpenedBundle {
            path: path.to_owned(),
            medium,
            format,
            members: layout::body(&inventory),
            inventory,
            json: bytes,
            signature: rest.signature,
            start: rest.end,
        };
        Ok(Self { shared: Arc::new(shared), state: Unverified(()) })
    }
}

fn refusal(path: &Path, error: FrontError) -> OpenError {
    let path = path.to_owned();
    match error {
        FrontError::NotABundle { found } => OpenError::NotABundle { path, found },
        FrontError::TooLarge { path: entry, size, most } => OpenError::TooLarge { path, entry, size, most },
        FrontError::Damaged { path: entry, fault } => OpenError::Damaged {
            path,
            object: Box::new(BadObject { path: entry.into(), belongs_to: Vec::new(), fault }),
        },
    }
}

impl<State> fmt::Debug for Bundle<State> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.shared.inventory.name;
        formatter.debug_struct("Bundle").field("path", &self.shared.path).field("name", name).finish_non_exhaustive()
    }
}

impl<State> Bundle<State> {
    /// Returns the inventory that the bundle declares.
    pub fn inventory(&self) -> &Inventory {
        &self.shared.inventory
    }

    /// The bytes of `bundle.json`: what a signature signs.
    pub fn inventory_bytes(&self) -> &[u8] {
        &self.shared.json
    }

    /// Returns the digest of `bundle.json`. It identifies the whole bundle, because the inventory lists all content by digest.
    pub fn digest(&self) -> Digest {
        Digest::of(&self.shared.json)
    }

    /// The bytes of `bundle.sig`, unchecked.
    pub fn signature(&self) -> Option<&[u8]> {
        self.shared.signature.as_deref()
    }

    /// The file that was opened.
    pub fn path(&self) -> &Path {
        &self.shared.path
    }

    /// Returns the shared header for the parts of this bundle, given its file name and cut.
    pub fn set(&self, name: &str, cut: Cut) -> parts::PartsHeader {
        let bundle = self.digest().bytes();
        let id = parts::header::set_of(&bundle, self.signature(), self.shared.format, cut);
        parts::PartsHeader { id, bundle, format: self.shared.format, cut, name: name.to_owned() }
    }

    pub fn medium(&self) -> &dyn Medium {
        self.shared.medium.as_ref()
    }

    pub fn format(&self) -> ArchiveFormat {
        self.shared.format
    }

    /// Returns the file size in bytes.
    pub fn size(&self) -> u64 {
        self.shared.medium.size()
    }
}

impl Bundle<Verified> {
    /// The entries after the inventory, in the bundle's order.
    pub fn entries(&self) -> &[Member] {
        &self.shared.members
    }

    /// Adds sources for the content that this delta bundle omits.
    pub fn backed_by(mut self, holders: impl IntoIterator<Item = Arc<dyn ContentHolder>>) -> Self {
        self.state.holders.extend(holders);
        self
    }

    /// Opens the uncompressed content of the entry at this path, from the bundle or a holder. Any number of readers may run concurrently.
    pub fn open_entry(&self, path: &str) -> Result<ContentReader, EntryError> {
        match self.state.places.by_path.get(path) {
            Some(index) => Ok(ContentReader::Own(Box::new(self.reader(*index)?))),
            None => self
                .held(path, 0)
                .map(|(reader, content)| ContentReader::Held(Box::new(CheckedReader::new(reader, content)))),
        }
    }

    fn reader(&self, index: usize) -> Result<EntryReader, EntryError> {
        let member = &self.shared.members[index];
        let place = self.state.places.places[index];
        EntryReader::new(self.shared.medium.clone(), self.shared.format, member, place, VerifyDepth::Blake3)
            .map_err(|fault| self.bad(index, fault))
    }

    /// Opens an entry at offset `from` without reading the earlier bytes. The content digest cannot verify a part; see [`PartReader`].
    pub fn open_entry_at(&self, path: &str, from: u64) -> Result<Box<dyn Read + Send>, EntryError> {
        match self.state.places.by_path.get(path) {
            Some(index) => Ok(Box::new(self.reader_at(*index, from)?)),
            None => self.held(path, from).map(|(reader, _)| reader),
        }
    }

    fn reader_at(&self, index: usize, from: u64) -> Result<PartReader, EntryError> {
        let reader = self.reader(index)?;
        reader.part(from).map_err(|fault| self.bad(index, fault))
    }

    fn bad(&self, index: usize, fault: EntryFault) -> EntryError {
        let path = self.shared.members.get(index).map(|member| member.path.clone()).unwrap_or_default();
        let object = Box::new(BadObject { path, belongs_to: Vec::new(), fault });
        EntryError::Bad { bundle: self.shared.path.clone(), object }
    }

    /// Estimates the memory of a reader for this entry in bytes.
    pub fn reader_memory(&self, path: &str) -> u64 {
        let index = self.state.places.by_path.get(path);
        match index.and_then(|index| self.shared.members.get(*index)) {
            Some(member) => EntryReader::memory(member, self.shared.format),
            None => 0,
        }
    }

    /// Opens content that the inventory lists but the bundle omits, at offset `from` and without verifying it.
    fn held(&self, path: &str, from: u64) -> Result<(Box<dyn Read + Send>, ExpectedContent), EntryError> {
        let (bundle, entry) = (self.shared.path.clone(), path.to_owned());
        let Some(content) = self.shared.inventory.content(path) else {
            return Err(EntryError::Absent { bundle, entry });
        };
        // The bundle may have the same content under another path.
        if let Some(index) = self.state.places.by_digest.get(&content.sha256) {
            return Ok((Box::new(self.reader_at(*index, from)?), content));
        }
        for holder in &self.state.holders {
            match holder.open(&content, from) {
                Ok(Some(reader)) => return Ok((reader, content)),
                Ok(None) => {}
                Err(source) => return Err(EntryError::Unreadable { bundle, entry, holder: holder.name(), source }),
            }
        }
        Err(EntryError::NotHeld { bundle, entry })
    }

    /// Returns the content that this delta bundle omits and no holder has intact. Empty for a full bundle. Reads the store's copies once.
    pub fn not_held(&self, events: &Events) -> Vec<ExpectedContent> {
        let absent = self.shared.inventory.absent();
        content::not_held(absent, &self.state.holders, events)
    }

    /// Opens the blob with this digest: an index, manifest, config or layer.
    pub fn open_blob(&self, digest: &Digest) -> Result<ContentReader, EntryError> {
        self.open_entry(&blob_path(digest))
    }

    /// Opens a blob at offset `from`; see [`Bundle::open_entry_at`].
    pub fn open_blob_at(&self, digest: &Digest, from: u64) -> Result<Box<dyn Read + Send>, EntryError> {
        self.open_entry_at(&blob_path(digest), from)
    }
}

/// The content of one entry, checked while it is read.
pub enum ContentReader {
    /// From the bundle itself.
    Own(Box<EntryReader>),
    /// From a holder of omitted content.
    Held(Box<CheckedReader<Box<dyn Read + Send>>>),
}

impl Read for ContentReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self {
            Self::Own(reader) => reader.read(buffer),
            Self::Held(reader) => reader.read(buffer),
        }
    }
}

impl ContentHolder for Bundle<Verified> {
    fn open(&self, content: &ExpectedContent, from: u64) -> io::Result<Option<Box<dyn Read + Send>>> {
        let Some(index) = self.state.places.by_digest.get(&content.sha256) else { return Ok(None) };
        Ok(Some(match from {
            0 => Box::new(self.reader(*index).map_err(io::Error::other)?),
            from => Box::new(self.reader_at(*index, from).map_err(io::Error::other)?),
        }))
    }

    fn holds(&self, content: &ExpectedContent) -> bool {
        self.state.places.by_digest.contains_key(&content.sha256)
    }

    fn name(&self) -> String {
        format!("the bundle {}", self.shared.path.display())
    }
}
