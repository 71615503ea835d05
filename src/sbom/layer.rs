//! Scans one image layer, or one file of a bundle, for packages.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Write};

use serde::{Deserialize, Serialize};

use super::archive::{self, TarEntry, TarEntryKind};
use super::package::{DatabaseError, Family, Findings, Package};
use super::release::OsRelease;
use super::{apk, dpkg, go, java, release, rpm, scripts, zip};

/// Incremented whenever a scan finds more than before. Results of other revisions do not count as complete.
pub const REVISION: u32 = 4;

/// Maximum decompressed size of a layer, in bytes.
pub const LARGEST_LAYER: u64 = 64 << 30;

/// Maximum size of a package database, in bytes.
const LARGEST_DATABASE: u64 = 512 << 20;

/// Maximum size of a `status.d` file or an os-release, in bytes.
const LARGEST_NOTE: u64 = 1 << 20;

/// Log2 of the maximum zstd window size in bytes. `zstd -19` needs 8 MiB.
const ZSTD_WINDOW: u32 = 25;

/// Maximum number of packages and relevant files kept per layer, which bounds memory use.
const HEAVIEST: usize = 60_000;

/// Where distroless images keep one file per Debian package.
const NOTES: &str = "var/lib/dpkg/status.d";

/// The prefix of files that mark a removal (image specification, layer.md, "Whiteouts").
const WHITEOUT: &str = ".wh.";

/// The file that marks a directory as hiding all its content in lower layers.
const OPAQUE: &str = ".wh..wh..opq";

/// The kind of file at a known path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum KnownPath {
    Release,
    Dpkg,
    DpkgNote,
    Apk,
    Rpm,
    Java,
    Python,
    Node,
    /// Has packages of this type in a format that is not supported.
    Unread(Family, &'static str),
    /// Shows that there are packages of a type that `kk` does not catalog.
    Other(&'static str),
}

const BERKELEY: KnownPath =
    KnownPath::Unread(Family::Rpm, "a database of rpm in Berkeley DB's format, which is not read");
const NDB: KnownPath = KnownPath::Unread(Family::Rpm, "a database of rpm in the format ndb, which is not read");
const JOURNAL: KnownPath = KnownPath::Unread(Family::Rpm, "a journal of rpm's database, whose changes are not read");

/// Files that are recognized by their path suffix.
const SUFFIXES: [(&str, KnownPath); 7] = [
    (".egg", KnownPath::Unread(Family::Pypi, "zipped eggs are not read")),
    (".asar", KnownPath::Unread(Family::Npm, "asar archives are not read")),
    (".gemspec", KnownPath::Other("gem")),
    (".deps.json", KnownPath::Other("nuget")),
    ("/composer/installed.json", KnownPath::Other("composer")),
    ("/conda-meta/history", KnownPath::Other("conda")),
    ("/Meta/package.rds", KnownPath::Other("cran")),
];

/// Files at fixed paths. Newer releases of Alpine and of rpm distributions keep theirs below usr.
const PLACES: [(&str, KnownPath); 15] = [
    ("etc/os-release", KnownPath::Release),
    ("usr/lib/os-release", KnownPath::Release),
    ("var/lib/dpkg/status", KnownPath::Dpkg),
    ("lib/apk/db/installed", KnownPath::Apk),
    ("usr/lib/apk/db/installed", KnownPath::Apk),
    ("var/lib/rpm/rpmdb.sqlite", KnownPath::Rpm),
    ("usr/lib/sysimage/rpm/rpmdb.sqlite", KnownPath::Rpm),
    ("usr/share/rpm/rpmdb.sqlite", KnownPath::Rpm),
    ("var/lib/rpm/rpmdb.sqlite-wal", JOURNAL),
    ("usr/lib/sysimage/rpm/rpmdb.sqlite-wal", JOURNAL),
    ("usr/share/rpm/rpmdb.sqlite-wal", JOURNAL),
    ("var/lib/rpm/Packages", BERKELEY),
    ("usr/lib/sysimage/rpm/Packages", BERKELEY),
    ("var/lib/rpm/Packages.db", NDB),
    ("usr/lib/sysimage/rpm/Packages.db", NDB),
];

fn place(path: &str) -> Option<KnownPath> {
    if let Some((folder, name)) = path.rsplit_once('/')
        && folder == NOTES
    {
        // Next to each package's file is one with the checksums of its files.
        return (!name.ends_with(".md5sums")).then_some(KnownPath::DpkgNote);
    }
    let listed = PLACES.iter().find(|(own, _)| *own == path).map(|(_, place)| *place);
    let has = |place: KnownPath, is: fn(&str) -> bool| is(path).then_some(place);
    listed
        .or_else(|| SUFFIXES.iter().find(|(suffix, _)| path.ends_with(suffix)).map(|(_, place)| *place))
        .or_else(|| has(KnownPath::Java, java::is_archive))
        .or_else(|| has(KnownPath::Python, scripts::is_python))
        .or_else(|| has(KnownPath::Node, scripts::is_node))
}

/// Whether a known path equals this one, or is below it.
fn matters_below(path: &str) -> bool {
    let below = |own: &str| own == path || own.strip_prefix(path).is_some_and(|rest| rest.starts_with('/'));
    PLACES.iter().any(|(own, _)| below(own)) || below(NOTES) || place(path).is_some()
}

/// What was found at a path.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum LayerFile {
    Release(OsRelease),
    /// Sorted.
    Packages(Vec<Package>),
    /// Packages of one type, with possible gaps.
    Findings(Findings),
    /// Shows that there are packages of this type, which `kk` does not catalog.
    Other(String),
    /// Why the file was not read. It may have packages of any type.
    Unread(String),
    /// A file without information, which hides one in a lower layer.
    Nothing,
}

/// The result of scanning a layer. Depends only on the layer's bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LayerScan {
    /// See [`REVISION`]. Earlier releases of `kk` did not record it.
    #[serde(default)]
    pub revision: u32,
    /// Paths at and below which lower layers are hidden.
    pub hidden: BTreeSet<String>,
    /// Directories whose content in lower layers is hidden.
    pub emptied: BTreeSet<String>,
    /// By path.
    pub found: BTreeMap<String, LayerFile>,
    /// Why the layer was not read to its end.
    pub unread: Option<String>,
}

impl Default for LayerScan {
    fn default() -> Self {
        Self {
            revision: REVISION,
            hidden: BTreeSet::new(),
            emptied: BTreeSet::new(),
            found: BTreeMap::new(),
            unread: None,
        }
    }
}

/// Scans a layer of this media type.
pub fn scan(layer: impl Read, media_type: &str) -> LayerScan {
    let mut gathering = Gathering::default();
    let result = decompressed(layer, media_type)
        .and_then(|tar| walk(tar, &mut |entry, content| gathering.entry(entry, content)));
    gathering.finish(result)
}

/// Scans a file of a bundle: a binary, a Java archive, or a tar archive of them. The content alone decides which.
pub fn scan_file(file: impl Read) -> LayerScan {
    let mut gathering = Gathering::default();
    let result = gather_file(file, &mut gathering);
    gathering.finish(result)
}

fn gather_file(file: impl Read, gathering: &mut Gathering) -> Result<(), String> {
    let (head, file) = peek(file, 4).map_err(|error| error.to_string())?;
    let media_type = match head.as_slice() {
        [0x1f, 0x8b, ..] => ".layer.gzip",
        [0x28, 0xb5, 0x2f, 0xfd] => ".layer.zstd",
        _ => ".layer.tar",
    };
    let (head, file) = peek(decompressed(file, media_type)?, 512).map_err(|error| error.to_string())?;
    let mut visit = |entry: &TarEntry, content: &mut dyn BufRead| match peek(content, 512) {
        Ok((head, content)) => match packed(&entry.path, &head) {
            Some(found) => gathering.put(&entry.path, found),
            None => gathering.entry(entry, &mut BufReader::new(content)),
        },
        Err(error) => gathering.put(&entry.path, LayerFile::Unread(error.to_string())),
    };
    if is_tar(&head) {
        return walk(file, &mut visit);
    }
    let content = BoundedReader { source: file, left: LARGEST_LAYER };
    visit(&TarEntry { path: ".".into(), kind: TarEntryKind::File }, &mut BufReader::new(content));
    Ok(())
}

fn is_tar(head: &[u8]) -> bool {
    head.get(257..262) == Some(b"ustar")
}

/// Recognizes nested archives that a bundle file has for later installation and that are not unpacked here, such as Harbor's images.
fn packed(path: &str, head: &[u8]) -> Option<LayerFile> {
    const COMPRESSED: [&[u8]; 5] = [b"\x1f\x8b", b"\x28\xb5\x2f\xfd", b"\xfd7zXZ", b"BZh", b"7z\xbc\xaf"];
    let host_package = |family| Some(LayerFile::Findings(Findings::failed(family, &"packages for hosts are not read")));
    let is_archive = path == "." || path.contains(".tar") || path.ends_with(".tgz") || path.contains("blobs/");
    if head.starts_with(b"!<arch>\ndebian") {
        host_package(Family::Deb)
    } else if head.starts_with(b"\xed\xab\xee\xdb") {
        host_package(Family::Rpm)
    } else if is_tar(head) || is_archive && COMPRESSED.iter().any(|magic| head.starts_with(magic)) {
        Some(LayerFile::Unread("this archive is not unpacked".into()))
    } else {
        None
    }
}

/// Returns the first bytes of a stream, and the whole stream.
fn peek<R: Read>(mut source: R, count: u64) -> io::Result<(Vec<u8>, impl Read + use<R>)> {
    let mut head = Vec::new();
    source.by_ref().take(count).read_to_end(&mut head)?;
    Ok((head.clone(), io::Cursor::new(head).chain(source)))
}

fn walk(tar: impl Read, visit: &mut dyn FnMut(&TarEntry, &mut dyn BufRead)) -> Result<(), String> {
    archive::walk(BoundedReader { source: tar, left: LARGEST_LAYER }, visit).map_err(|error| error.to_string())
}

/// The suffix of a layer's media type names its compression (image specification, layer.md; Docker's schema 2).
fn decompressed<'a>(layer: impl Read + 'a, media_type: &str) -> Result<Box<dyn Read + 'a>, String> {
    let is_layer = media_type.contains(".layer.") || media_type.contains(".rootfs.");
    let kind = media_type.rsplit(['.', '+']).next().unwrap_or_default();
    let layer = BufReader::with_capacity(128 << 10, layer);
    match kind {
        "gzip" if is_layer => Ok(Box::new(flate2::bufread::MultiGzDecoder::new(layer))),
        "zstd" if is_layer => {
            let mut decoder = zstd::stream::read::Decoder::with_buffer(layer).map_err(|error| error.to_string())?;
            decoder.window_log_max(ZSTD_WINDOW).map_err(|error| error.to_string())?;
            Ok(Box::new(decoder))
        }
        "tar" if is_layer => Ok(Box::new(layer)),
        _ => Err(format!("its media type {media_type} is not that of a layer that is read")),
    }
}

/// A reader that fails after a maximum number of bytes.
struct BoundedReader<R> {
    source: R,
    left: u64,
}

impl<R: Read> Read for BoundedReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.source.read(buffer)?;
        self.left = self
            .left
            .checked_sub(count as u64)
            .ok_or_else(|| io::Error::other(format!("it decompresses to more than {LARGEST_LAYER} bytes")))?;
        Ok(count)
    }
}

/// Collects the findings of a walk.
#[derive(Default)]
struct Gathering {
    scan: LayerScan,
    weight: usize,
}

impl Gathering {
    fn finish(mut self, result: Result<(), String>) -> LayerScan {
        self.scan.unread = result.err().or(self.scan.unread);
        self.scan
    }

    fn entry(&mut self, entry: &TarEntry, content: &mut dyn BufRead) {
        let (folder, name) = entry.path.rsplit_once('/').unwrap_or(("", &entry.path));
        if name == OPAQUE {
            // Packages of programming languages may have been anywhere below it.
            self.grow(1);
            if self.weight <= HEAVIEST {
                self.scan.emptied.insert(folder.to_owned());
            }
            return;
        }
        if let Some(removed) = name.strip_prefix(WHITEOUT) {
            let path = if folder.is_empty() { removed.to_owned() } else { format!("{folder}/{removed}") };
            self.hide(path);
            return;
        }
        match (place(&entry.path), &entry.kind) {
            (_, TarEntryKind::Folder) => {}
            (Some(place), TarEntryKind::File) => {
                let found = read(place, &entry.path, content).unwrap_or_else(|error| match place.family() {
                    Some(family) => LayerFile::Findings(Findings::failed(family, &error)),
                    None => LayerFile::Unread(error.to_string()),
                });
                self.put(&entry.path, found);
            }
            (Some(_), TarEntryKind::HardLink(target)) => {
                let found = self.scan.found.get(target).cloned();
                self.put(
                    &entry.path,
                    found.unwrap_or_else(|| LayerFile::Unread("it is a link to another file".into())),
                );
            }
            // A symbolic link points to another known path, or to nothing relevant.
            (Some(_), TarEntryKind::Other) => self.put(&entry.path, LayerFile::Nothing),
            (None, kind) => {
                let found = match kind {
                    TarEntryKind::File => by_content(&entry.path, content),
                    TarEntryKind::HardLink(target) => self.scan.found.get(target).cloned(),
                    _ => None,
                };
                match found {
                    Some(found) => self.put(&entry.path, found),
                    None if matters_below(&entry.path) => self.hide(entry.path.clone()),
                    None => {}
                }
            }
        }
    }

    fn put(&mut self, path: &str, found: LayerFile) {
        self.grow(match &found {
            LayerFile::Packages(list) => 1 + list.len(),
            LayerFile::Findings(findings) => 1 + findings.packages.len() + findings.unidentified.len(),
            _ => 1,
        });
        if self.weight <= HEAVIEST {
            self.scan.found.insert(path.to_owned(), found);
        }
    }

    fn hide(&mut self, path: String) {
        self.grow(1);
        if self.weight <= HEAVIEST {
            self.scan.hidden.insert(path);
        }
    }

    fn grow(&mut self, by: usize) {
        self.weight += by;
        if self.weight > HEAVIEST {
            self.scan.unread = Some(format!("it lists more than {HEAVIEST} packages and files"));
        }
    }
}

impl KnownPath {
    fn family(self) -> Option<Family> {
        match self {
            Self::Dpkg | Self::DpkgNote => Some(Family::Deb),
            Self::Apk => Some(Family::Apk),
            Self::Rpm => Some(Family::Rpm),
            Self::Java => Some(Family::Maven),
            Self::Python => Some(Family::Pypi),
            Self::Node => Some(Family::Npm),
            Self::Unread(family, _) => Some(family),
            Self::Release | Self::Other(_) => None,
        }
    }
}

/// Reads Go binaries, and Java archives under any name.
fn by_content(path: &str, content: &mut dyn BufRead) -> Option<LayerFile> {
    // A read error also ends the walk, which reports it.
    let (magic, mut content) = peek(content, 4).ok()?;
    let findings = match magic.as_slice() {
        go::ELF_MAGIC => go::read(&mut content)?,
        zip::MAGIC => Some(java::read(path, &mut content)).filter(|found| *found != Findings::new(Family::Maven))?,
        _ => return None,
    };
    Some(LayerFile::Findings(findings))
}

fn read(place: KnownPath, path: &str, content: &mut dyn BufRead) -> Result<LayerFile, DatabaseError> {
    let large = || content_too_large(LARGEST_DATABASE);
    Ok(match place {
        KnownPath::Release => release::read(content.take(LARGEST_NOTE))?.map_or(LayerFile::Nothing, LayerFile::Release),
        KnownPath::DpkgNote => LayerFile::Packages(dpkg::read(content.take(LARGEST_NOTE))?),
        KnownPath::Dpkg | KnownPath::Apk => {
            let mut content = content.take(LARGEST_DATABASE);
            let packages = if place == KnownPath::Dpkg { dpkg::read(&mut content) } else { apk::read(&mut content) }?;
            if content.limit() == 0 { large() } else { LayerFile::Packages(packages) }
        }
        KnownPath::Rpm => {
            let mut content = content.take(LARGEST_DATABASE);
            // An anonymous temporary file allows random access to the pages, and leaves nothing behind.
            let mut file = tempfile::tempfile()?;
            io::copy(&mut content, &mut file)?;
            file.flush()?;
            if content.limit() == 0 { large() } else { LayerFile::Packages(rpm::read(&file as &File)?) }
        }
        KnownPath::Java => LayerFile::Findings(java::read(path, content)),
        KnownPath::Python => LayerFile::Packages(scripts::read_python(content)?),
        KnownPath::Node => LayerFile::Packages(scripts::read_node(path, content)?),
        KnownPath::Other(kind) => LayerFile::Other(kind.into()),
        KnownPath::Unread(..) if content.fill_buf()?.is_empty() => LayerFile::Nothing,
        KnownPath::Unread(family, why) => LayerFile::Findings(Findings::failed(family, &why)),
    })
}

fn content_too_large(most: u64) -> LayerFile {
    LayerFile::Unread(format!("it has more than {most} bytes"))
}
