//! The three formats of a bundle: a plain tar, and a tar in gzip members or zstd frames.

use std::fmt;
use std::path::{Path, PathBuf};

/// The encoding of a bundle's tar. Chosen by the file name when writing, and detected from the first bytes when reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ArchiveFormat {
    /// `.tar`: nothing is compressed.
    Tar,
    /// `.tar.gz`, `.tgz`: one or more gzip members (RFC 1952) per entry.
    TarGz,
    /// `.tar.zst`: one or more Zstandard frames (RFC 8878) per entry.
    TarZst,
}

/// A file name without a known extension.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{} has no known format: end its name with .tar, .tar.gz, .tgz or .tar.zst", path.display())]
pub struct ArchiveFormatError {
    pub path: PathBuf,
}

/// How many of a file's first bytes [`ArchiveFormat::of_start`] needs.
pub(super) const START: usize = 262;

impl ArchiveFormat {
    /// All formats, in the order in which messages list them.
    pub const ALL: [Self; 3] = [Self::Tar, Self::TarGz, Self::TarZst];

    /// Returns the format for the extension of a file name.
    pub fn of_name(path: &Path) -> Result<Self, ArchiveFormatError> {
        let name = path.file_name().map(|name| name.to_string_lossy().to_ascii_lowercase()).unwrap_or_default();
        let ends = |ending: &str| name.len() > ending.len() && name.ends_with(ending);
        if ends(".tar") {
            Ok(Self::Tar)
        } else if ends(".tar.gz") || ends(".tgz") {
            Ok(Self::TarGz)
        } else if ends(".tar.zst") {
            Ok(Self::TarZst)
        } else {
            Err(ArchiveFormatError { path: path.to_owned() })
        }
    }

    /// Detects the format from the first bytes of a file, regardless of its name.
    pub fn of_start(start: &[u8]) -> Option<Self> {
        if start.starts_with(&[0x1f, 0x8b]) {
            Some(Self::TarGz)
        } else if start.starts_with(&[0x28, 0xb5, 0x2f, 0xfd]) {
            Some(Self::TarZst)
        } else if start.get(257..262) == Some(b"ustar") {
            Some(Self::Tar)
        } else {
            None
        }
    }

    /// Returns the file extension of this format.
    pub fn ending(self) -> &'static str {
        match self {
            Self::Tar => ".tar",
            Self::TarGz => ".tar.gz",
            Self::TarZst => ".tar.zst",
        }
    }
}

impl fmt::Display for ArchiveFormat {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.ending()[1..])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_decides() {
        let of = |name: &str| ArchiveFormat::of_name(Path::new(name));
        assert_eq!(of("a/site.tar"), Ok(ArchiveFormat::Tar));
        assert_eq!(of("site.tar.gz"), Ok(ArchiveFormat::TarGz));
        assert_eq!(of("SITE.TGZ"), Ok(ArchiveFormat::TarGz));
        assert_eq!(of("site.tar.zst"), Ok(ArchiveFormat::TarZst));
        for name in ["site", "site.zip", ".tar", "site.gz", "site.tar.xz", ""] {
            assert!(of(name).is_err(), "{name}");
        }
    }

    #[test]
    fn the_error_says_what_to_do() {
        let error = ArchiveFormat::of_name(Path::new("out/site.zip")).unwrap_err();
        insta::assert_snapshot!(error, @"out/site.zip has no known format: end its name with .tar, .tar.gz, .tgz or .tar.zst");
    }
}
