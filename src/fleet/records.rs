//! Reads and adds to the records directory with `sites/` and `releases/`. Its content is untrusted, because it may come from a pull
//! request: symlinks are not followed, and reads are limited.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::parallel;
use super::release::{self, ReleaseNote, ReleaseRecord};
use super::site::{self, Filed, SiteFile, SiteRecord};
use super::verdict::{Doubt, Reason};
use crate::bundle::Inventory;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::sbom::Scans;
use crate::trust::receipt;
use crate::trust::{self, Namespace};
use crate::yaml::{self, LoadError};

const SITES: &str = "sites";
const RELEASES: &str = "releases";
const ADVISORIES: &str = "advisories";

/// Maximum number of receipts to read per site. The newest are chosen by file name.
const MOST_RECEIPTS: usize = 1000;

/// The records of a vendor.
#[derive(Clone, Debug)]
pub struct Records {
    root: PathBuf,
}

/// Why a file in the records cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum RecordsError {
    #[error("{} cannot be read", path.display())]
    Read { path: PathBuf, source: io::Error },
    #[error("{} cannot be written", path.display())]
    Write { path: PathBuf, source: io::Error },
    #[error("{} is a link, and is not followed", path.display())]
    Link { path: PathBuf },
    #[error(transparent)]
    File(#[from] LoadError),
    #[error("{} is not valid", path.display())]
    Json { path: PathBuf, source: serde_json::Error },
    #[error("{} contains no key that can be trusted", path.display())]
    Key { path: PathBuf, source: trust::KeyListError },
    #[error("{} is not a receipt", path.display())]
    Receipt { path: PathBuf, source: receipt::ReceiptError },
}

impl RecordsError {
    /// Returns the error as the reason for an unknown result.
    pub fn doubt(&self) -> Doubt {
        Reason::InvalidRecord.about(self.to_string())
    }
}

/// The records that were read, and the errors for the rest, so that one bad file does not hide the good ones.
#[derive(Debug)]
pub struct Read<T> {
    pub found: Vec<T>,
    pub faults: Vec<RecordsError>,
}

impl Records {
    /// Returns the records at this directory, which need not exist.
    pub fn at(root: impl Into<PathBuf>) -> Self {
        Self { root: root.into() }
    }

    /// Whether a directory has records: both subdirectories must exist.
    pub fn are_in(root: &Path) -> bool {
        root.join(SITES).is_dir() && root.join(RELEASES).is_dir()
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Returns the directory of a site, which need not exist.
    pub fn site_folder(&self, name: &str) -> PathBuf {
        self.root.join(SITES).join(name)
    }

    /// Creates the two subdirectories that identify a records directory.
    pub fn begin(&self) -> Result<(), RecordsError> {
        [SITES, RELEASES].into_iter().try_for_each(|name| make_folder(&self.root.join(name)))
    }

    /// Returns all sites, sorted by name.
    pub fn sites(&self) -> Result<Read<SiteRecord>, RecordsError> {
        let mut read = Read { found: Vec::new(), faults: Vec::new() };
        // List symlinks too, so that the site counts as unknown instead of disappearing.
        let folders = entries(&self.root.join(SITES), |entry| Ok(!entry.file_type()?.is_file()))?;
        for (site, faults) in parallel::map(&folders, |folder| read_site(folder)) {
            read.faults.extend(faults);
            read.found.push(site);
        }
        Ok(read)
    }

    /// All releases, the oldest first.
    pub fn releases(&self) -> Result<Read<ReleaseRecord>, RecordsError> {
        let mut read = Read { found: Vec::new(), faults: Vec::new() };
        for folder in folders(&self.root.join(RELEASES))? {
            match read_release(folder) {
                Ok(release) => read.found.push(release),
                Err(error) => read.faults.push(error),
            }
        }
        read.found.sort_by(|one, other| (one.note.exported, &one.label).cmp(&(other.note.exported, &other.label)));
        Ok(read)
    }

    /// The directory with advisories, if there is one.
    pub fn advisories(&self) -> Option<PathBuf> {
        Some(self.root.join(ADVISORIES)).filter(|path| path.symlink_metadata().is_ok())
    }

    /// Stores a release and returns whether it is new. An existing release keeps its directory and date.
    pub fn keep_release(
        &self,
        note: &ReleaseNote,
        files: &[(&str, &[u8])],
    ) -> Result<(ReleaseRecord, bool), RecordsError> {
        self.begin()?;
        let known = self.releases()?.found.into_iter().find(|release| release.note.digest == note.digest);
        let is_new = known.is_none();
        let release = known.unwrap_or_else(|| {
            let mut label = note.label();
            if self.root.join(RELEASES).join(&label).symlink_metadata().is_ok() {
                label = format!("{label}-{}", &note.digest.hex()[..8]);
            }
            let folder = self.root.join(RELEASES).join(&label);
            ReleaseRecord { label, note: note.clone(), folder }
        });
        make_folder(&release.folder)?;
        for (name, bytes) in files {
            write(&release.folder.join(name), bytes)?;
        }
        // Write the note last: a release exists once its note does.
        let path = release.folder.join(release::NOTE);
        let note = serde_json::to_vec_pretty(&release.note);
        let mut note = note.map_err(|source| RecordsError::Json { path: path.clone(), source })?;
        note.push(b'\n');
        write(&path, &note)?;
        Ok((release, is_new))
    }

    /// Adds a file to a site's subdirectory unless it exists. Returns its path and whether it is new.
    pub fn file(
        &self,
        site: &SiteRecord,
        folder: &str,
        name: &str,
        bytes: &[u8],
    ) -> Result<(PathBuf, bool), RecordsError> {
        let folder = site.folder.join(folder);
        make_folder(&folder)?;
        let path = folder.join(name);
        if path.symlink_metadata().is_ok() {
            return Ok((path, false));
        }
        write(&path, bytes)?;
        Ok((path, true))
    }

    /// Like [`Self::file`], for a file that may be large.
    pub fn copy(
        &self,
        site: &SiteRecord,
        folder: &str,
        name: &str,
        from: &Path,
    ) -> Result<(PathBuf, bool), RecordsError> {
        let folder = site.folder.join(folder);
        make_folder(&folder)?;
        let path = folder.join(name);
        if path.symlink_metadata().is_ok() {
            return Ok((path, false));
        }
        let part = path.with_added_extension("part");
        let failed = |source| RecordsError::Write { path: path.clone(), source };
        let mut source = disk::open(from).map_err(|source| RecordsError::Read { path: from.to_owned(), source })?;
        let mut copy = disk::create(&part, FileAccess::Private).map_err(failed)?;
        io::copy(&mut source, &mut copy).and_then(|_| fs::rename(&part, &path)).map_err(failed)?;
        Ok((path, true))
    }
}

impl ReleaseRecord {
    /// Returns the paths of the release's SBOMs.
    pub fn bills(&self) -> Result<Vec<PathBuf>, RecordsError> {
        files(&self.folder, |name| name.ends_with(release::BILL_ENDING))
    }

    /// Returns the path of the release's inventory.
    pub fn inventory(&self) -> PathBuf {
        self.folder.join(release::INVENTORY)
    }

    /// Reads the release's inventory.
    pub fn read_inventory(&self) -> Result<Inventory, RecordsError> {
        let path = self.inventory();
        let bytes = disk::read(&path, DocumentKind::Inventory);
        let bytes = bytes.map_err(|source| RecordsError::Read { path: path.clone(), source })?;
        serde_json::from_slice(&bytes).map_err(|source| RecordsError::Json { path, source })
    }
}

/// Returns the layer scans of all releases; see [`release::LAYERS`]. Ignores unusable files.
pub fn layers(releases: &[ReleaseRecord]) -> Scans {
    let read = |release: &ReleaseRecord| {
        let bytes = disk::read(&release.folder.join(release::LAYERS), DocumentKind::Bill).ok()?;
        serde_json::from_slice::<Scans>(&bytes).ok()
    };
    let mut scans: Vec<_> = releases.iter().filter_map(read).flatten().collect();
    // Of two scans of one layer the last one wins, so sort the current revision last.
    scans.sort_by_key(|(_, scan)| scan.revision == crate::sbom::layer::REVISION);
    scans.into_iter().collect()
}

/// Reads as much of a site as is valid, and returns the errors of the rest.
fn read_site(folder: &Path) -> (SiteRecord, Vec<RecordsError>) {
    let name = folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let (file, keys, receipts) = Default::default();
    let mut site = SiteRecord { name, file, keys, receipts, invalid: Vec::new(), folder: folder.to_owned() };
    let mut errors = Vec::new();
    if folder.is_symlink() {
        errors.push(RecordsError::Link { path: folder.to_owned() });
    } else {
        site.file = read_site_file(folder.join(site::FILE)).map_err(|error| errors.push(error)).unwrap_or_default();
        site.keys = read_keys(folder.join(site::KEY)).map_err(|error| errors.push(error)).unwrap_or_default();
        let paths = files(&folder.join(site::RECEIPTS), |name| name.ends_with(".txt"));
        let mut paths = paths.map_err(|error| errors.push(error)).unwrap_or_default();
        let newest = paths.split_off(paths.len().saturating_sub(MOST_RECEIPTS));
        site.receipts =
            newest.into_iter().filter_map(|path| read_receipt(path).map_err(|error| errors.push(error)).ok()).collect();
    }
    site.invalid = errors.iter().map(RecordsError::doubt).collect();
    (site, errors)
}

fn read_site_file(path: PathBuf) -> Result<SiteFile, RecordsError> {
    match yaml::read(&path, DocumentKind::Note) {
        Err(LoadError::Read { source, .. }) if source.kind() == io::ErrorKind::NotFound => Ok(SiteFile::default()),
        source => {
            let further = |_: &str| Some("a second document; site.yaml has one".to_owned());
            let checked = source?.check("Site", |_: &SiteFile| Vec::new(), further);
            Ok(checked.map_err(|diagnostics| LoadError::Faulty { path, diagnostics })?)
        }
    }
}

fn read_keys(path: PathBuf) -> Result<Vec<trust::PublicKey>, RecordsError> {
    match disk::read_text(&path, DocumentKind::PublicKeys) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
        Err(source) => Err(RecordsError::Read { path, source }),
        Ok(text) => trust::key_list(&text, Namespace::Receipt).map_err(|source| RecordsError::Key { path, source }),
    }
}

fn read_receipt(path: PathBuf) -> Result<Filed, RecordsError> {
    if path.is_symlink() {
        return Err(RecordsError::Link { path });
    }
    let text = disk::read_text(&path, DocumentKind::Receipt);
    let text = text.map_err(|source| RecordsError::Read { path: path.clone(), source })?;
    match receipt::read(&text) {
        Ok(signed) => Ok(Filed::of(signed, &path.file_name().unwrap_or_default().to_string_lossy())),
        Err(source) => Err(RecordsError::Receipt { path, source }),
    }
}

fn read_release(folder: PathBuf) -> Result<ReleaseRecord, RecordsError> {
    let path = folder.join(release::NOTE);
    let bytes =
        disk::read(&path, DocumentKind::Note).map_err(|source| RecordsError::Read { path: path.clone(), source })?;
    let note = serde_json::from_slice(&bytes).map_err(|source| RecordsError::Json { path, source })?;
    let label = folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
    Ok(ReleaseRecord { label, note, folder })
}

/// Lists the subdirectories by name. Skips hidden ones, such as those of Git and editors.
fn folders(parent: &Path) -> Result<Vec<PathBuf>, RecordsError> {
    entries(parent, |entry| Ok(entry.file_type()?.is_dir()))
}

/// Lists the files whose names `wanted` accepts. Symlinks are included so that the caller can report them.
fn files(parent: &Path, wanted: impl Fn(&str) -> bool) -> Result<Vec<PathBuf>, RecordsError> {
    entries(parent, |entry| Ok(!entry.file_type()?.is_dir() && entry.file_name().to_str().is_some_and(&wanted)))
}

fn entries(parent: &Path, wanted: impl Fn(&fs::DirEntry) -> io::Result<bool>) -> Result<Vec<PathBuf>, RecordsError> {
    let failed = |source| RecordsError::Read { path: parent.to_owned(), source };
    let entries = match fs::read_dir(parent) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(failed)?,
    };
    let mut found = Vec::new();
    for entry in entries {
        let entry = entry.map_err(failed)?;
        let is_hidden = entry.file_name().as_encoded_bytes().starts_with(b".");
        if !is_hidden && wanted(&entry).map_err(failed)? {
            found.push(entry.path());
        }
    }
    found.sort();
    Ok(found)
}

/// Creates a directory in the records. Rejects a symlink.
fn make_folder(path: &Path) -> Result<(), RecordsError> {
    if path.symlink_metadata().is_ok_and(|found| found.is_symlink()) {
        return Err(RecordsError::Link { path: path.to_owned() });
    }
    disk::make_folders(path, FileAccess::Readable)
        .map_err(|source| RecordsError::Write { path: path.to_owned(), source })
}

fn write(path: &Path, bytes: &[u8]) -> Result<(), RecordsError> {
    disk::replace(path, bytes, FileAccess::Readable)
        .map_err(|source| RecordsError::Write { path: path.to_owned(), source })
}
