//! Identifies a file that is not a `kk` bundle, so that the error can say what it is.

use std::fmt;
use std::io::{self, Read};
use std::path::Path;

use flate2::read::MultiGzDecoder;

use super::archive_format::ArchiveFormat;
use super::header::{self, BLOCK, TarHeader};
use super::layout::INVENTORY;
use crate::disk;

/// Maximum number of bytes to unpack when inspecting an archive.
const MOST: u64 = 64 << 20;

/// Maximum number of entries to inspect.
const ENTRIES: usize = 64;

/// Top-level names in KubeKey artifacts.
const KUBEKEY: [&str; 10] =
    ["kubekey", "images", "kube", "repository", "helm", "cni", "etcd", "docker", "containerd", "registry"];

/// The type of a file that is not a bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForeignFile {
    /// A page that a portal sent instead of the download.
    WebPage,
    /// A compression format that bundles do not use, with the command that decompresses it.
    Compressed(&'static str),
    /// A bundle that another tool compressed again.
    Recompressed(ArchiveFormat),
    /// The files of a bundle, packed again.
    Repacked,
    KubeKey,
    /// The output of `docker save` or a similar tool.
    Images,
}

impl fmt::Display for ForeignFile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::WebPage => "is a web page: a login page or an error was saved in place of the file",
            Self::Compressed(_) => "was compressed by another program, in a format that kk cannot read",
            Self::Recompressed(_) => "is a bundle that another program compressed again, which moved its entries",
            Self::Repacked => "contains the files of a bundle, packed again by another program",
            Self::KubeKey => "is an artifact of KubeKey, which kk cannot read",
            Self::Images => "contains images from docker save, and is not a bundle",
        })
    }
}

impl ForeignFile {
    /// Returns a hint for the user.
    pub fn hint(self) -> String {
        match self {
            Self::WebPage => "Download the file again; log in at the portal first.".into(),
            Self::Compressed(program) => format!("Decompress it with {program} -d, and name the result with -a."),
            Self::Recompressed(ArchiveFormat::TarZst) => {
                "Decompress it with zstd -d, and name the result with -a.".into()
            }
            Self::Recompressed(_) => "Decompress it with gzip -d, and name the result with -a.".into(),
            Self::Repacked => "Use the original file from kk artifact export.".into(),
            Self::KubeKey => "Make a bundle from its manifest with kk artifact export -m FILE.".into(),
            Self::Images => "Name the images in a manifest, and export that: kk artifact export -m FILE".into(),
        }
    }
}

/// Identifies a file that is not a bundle. Returns `None` if its type is unknown.
pub(super) fn recognize(path: &Path) -> Option<ForeignFile> {
    let mut start = Vec::new();
    disk::open(path).ok()?.take(BLOCK).read_to_end(&mut start).ok()?;
    let text = String::from_utf8_lossy(&start).trim_start_matches('\u{feff}').trim_start().to_ascii_lowercase();
    if text.starts_with("<!doctype html") || text.starts_with("<html") {
        return Some(ForeignFile::WebPage);
    }
    let compressed: [(&[u8], &str); 4] =
        [(b"\xfd7zXZ\0", "xz"), (b"BZh", "bzip2"), (b"\x04\x22\x4d\x18", "lz4"), (b"LZIP", "lzip")];
    if let Some((_, program)) = compressed.iter().find(|(magic, _)| start.starts_with(magic)) {
        return Some(ForeignFile::Compressed(program));
    }
    let format = ArchiveFormat::of_start(&start)?;
    let unpacked = || -> io::Result<Box<dyn Read>> {
        let file = disk::open(path)?;
        Ok(match format {
            ArchiveFormat::Tar => Box::new(file.take(MOST)),
            ArchiveFormat::TarGz => Box::new(MultiGzDecoder::new(file).take(MOST)),
            ArchiveFormat::TarZst => Box::new(zstd::Decoder::new(file)?.take(MOST)),
        })
    };
    let mut first: TarHeader = [0; BLOCK as usize];
    unpacked().ok()?.read_exact(&mut first).ok()?;
    // Look for the exact header that only kk writes, or for the first bytes of a compressed bundle.
    let size = header::declared_size(&first).unwrap_or_default();
    let is_ours = header::header(INVENTORY, size, 0o644).is_ok_and(|ours| ours == first);
    if format != ArchiveFormat::Tar
        && (is_ours || matches!(ArchiveFormat::of_start(&first), Some(ArchiveFormat::TarGz | ArchiveFormat::TarZst)))
    {
        return Some(ForeignFile::Recompressed(format));
    }
    of_paths(&paths(unpacked().ok()?))
}

/// Returns the first paths of an archive, as far as it is readable.
fn paths(archive: impl Read) -> Vec<String> {
    let mut archive = tar::Archive::new(archive);
    let Ok(entries) = archive.entries() else { return Vec::new() };
    let path = |entry: tar::Entry<'_, _>| String::from_utf8_lossy(&entry.path_bytes()).into_owned();
    entries.take(ENTRIES).map_while(|entry| entry.ok().map(path)).collect()
}

fn of_paths(paths: &[String]) -> Option<ForeignFile> {
    let paths: Vec<&str> = paths.iter().map(|path| path.trim_start_matches("./")).collect();
    let top = |path: &&str| path.split('/').next().unwrap_or_default().to_owned();
    if paths.contains(&INVENTORY) {
        return Some(ForeignFile::Repacked);
    }
    if ["manifest.json", "index.json", "oci-layout", "repositories"].iter().any(|name| paths.contains(name)) {
        return Some(ForeignFile::Images);
    }
    paths.iter().map(top).any(|top| KUBEKEY.contains(&top.as_str())).then_some(ForeignFile::KubeKey)
}
