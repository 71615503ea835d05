//! ISO images with a package repository, as KubeKey publishes them. They are read without mounting, which many kernels do not support.
//!
//! The format is ECMA-119. Long names come from Rock Ridge (IEEE P1282, entry NM), in the system use area of a directory record (IEEE
//! P1281).

use std::collections::BTreeSet;
use std::io::{self, Read, Seek, SeekFrom, Write};

use super::{PackageSet, PackagesError, RepositoryFile, RepositoryFiles, write};

/// Sector size in bytes.
const SECTOR: u64 = 2048;

/// The volume descriptors begin in this sector (ECMA-119, 8.1); there are few.
const DESCRIPTORS: std::ops::Range<u64> = 16..48;

/// Limits on directory depth, file count and the size of one directory's records, far above those of real repositories.
const DEEPEST: usize = 16;
const MOST_FILES: usize = 200_000;
const LARGEST_FOLDER: u32 = 64 << 20;

/// A contiguous range of bytes in the image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct ImageExtent {
    sector: u32,
    length: u32,
}

impl ImageExtent {
    fn start(self) -> u64 {
        u64::from(self.sector) * SECTOR
    }
}

/// Whether the data starts like an ISO image.
pub fn is_iso(image: &mut (impl Read + Seek)) -> io::Result<bool> {
    let mut descriptor = [0; 6];
    image.seek(SeekFrom::Start(DESCRIPTORS.start * SECTOR))?;
    let read = image.read_exact(&mut descriptor);
    image.rewind()?;
    match read {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => Ok(false),
        other => other.map(|()| &descriptor[1..] == b"CD001"),
    }
}

/// Writes the files of an image as a set. Fails if the image is damaged or its files are not a repository.
pub fn from_iso(image: &mut (impl Read + Seek), out: impl Write) -> Result<PackageSet, PackagesError> {
    let mut files = Vec::new();
    let root = root(image)?;
    Walk { image, seen: BTreeSet::new(), files: &mut files }.folder(root, "", 0)?;
    files.sort();
    let members =
        files.iter().map(|(path, extent)| RepositoryFile { path: path.clone(), size: extent.length.into() }).collect();
    write(out, members, &mut InImage { image, files })
}

/// The files of an image, sorted by their paths.
struct InImage<'a, R> {
    image: &'a mut R,
    files: Vec<(String, ImageExtent)>,
}

impl<R: Read + Seek> RepositoryFiles for InImage<'_, R> {
    fn open(&mut self, member: &RepositoryFile) -> io::Result<Box<dyn Read + '_>> {
        let found = self.files.binary_search_by(|(path, _)| path.cmp(&member.path)).ok();
        let found = found.and_then(|at| self.files.get(at)).ok_or_else(|| io::Error::from(io::ErrorKind::NotFound))?;
        self.image.seek(SeekFrom::Start(found.1.start()))?;
        Ok(Box::new(&mut *self.image))
    }
}

/// Reads the root directory from the primary volume descriptor (ECMA-119, 8.4).
fn root(image: &mut (impl Read + Seek)) -> Result<ImageExtent, PackagesError> {
    for sector in DESCRIPTORS {
        let descriptor = bytes(image, ImageExtent { sector: sector as u32, length: SECTOR as u32 })?;
        match descriptor.get(..6) {
            Some(b"\x01CD001") => return extent(descriptor.get(156..).unwrap_or_default()).ok_or(PackagesError::Iso),
            Some(&[kind, b'C', b'D', b'0', b'0', b'1']) if kind != 255 => {}
            _ => break,
        }
    }
    Err(PackagesError::Iso)
}

fn bytes(image: &mut (impl Read + Seek), extent: ImageExtent) -> Result<Vec<u8>, PackagesError> {
    if extent.length > LARGEST_FOLDER {
        return Err(PackagesError::Iso);
    }
    image.seek(SeekFrom::Start(extent.start()))?;
    let mut bytes = Vec::new();
    image.by_ref().take(extent.length.into()).read_to_end(&mut bytes)?;
    if bytes.len() as u64 != u64::from(extent.length) {
        return Err(PackagesError::Iso);
    }
    Ok(bytes)
}

struct Walk<'a, R> {
    image: &'a mut R,
    /// Directories already visited, because a damaged image may contain a cycle.
    seen: BTreeSet<ImageExtent>,
    files: &'a mut Vec<(String, ImageExtent)>,
}

impl<R: Read + Seek> Walk<'_, R> {
    fn folder(&mut self, folder: ImageExtent, at: &str, depth: usize) -> Result<(), PackagesError> {
        if depth > DEEPEST || !self.seen.insert(folder) {
            return Err(PackagesError::Iso);
        }
        let content = bytes(self.image, folder)?;
        // A record never crosses a sector boundary.
        for sector in content.chunks(SECTOR as usize) {
            let mut rest = sector;
            while let Some(record) = rest.first().and_then(|length| rest.get(..usize::from(*length))) {
                if record.is_empty() {
                    break;
                }
                rest = rest.get(record.len()..).unwrap_or_default();
                self.record(record, at, depth)?;
            }
        }
        Ok(())
    }

    /// A directory record (ECMA-119, 9.1).
    fn record(&mut self, record: &[u8], at: &str, depth: usize) -> Result<(), PackagesError> {
        let (extent, flags) = (extent(record).ok_or(PackagesError::Iso)?, record.get(25).copied().unwrap_or_default());
        let length = usize::from(record.get(32).copied().unwrap_or_default());
        let plain = record.get(33..33 + length).ok_or(PackagesError::Iso)?;
        // The `.` and `..` entries.
        if matches!(plain, [0] | [1] | []) {
            return Ok(());
        }
        // A name of even length is followed by a padding byte, so that the area starts at an even offset.
        let area = record.get(33 + length + (length + 1) % 2..).unwrap_or_default();
        let name = match self.long_name(area)? {
            name if !name.is_empty() => name,
            _ => plain.split(|byte| *byte == b';').next().unwrap_or_default().to_vec(),
        };
        let path = format!("{at}{}", String::from_utf8(name).map_err(|_| PackagesError::Iso)?);
        match flags & 0b1000_0010 {
            0b10 => self.folder(extent, &format!("{path}/"), depth + 1),
            0 if self.files.len() < MOST_FILES => {
                self.files.push((path, extent));
                Ok(())
            }
            // A multi-extent file is at least 4 GiB, larger than any package.
            _ => Err(PackagesError::Iso),
        }
    }

    /// Assembles the Rock Ridge name from its pieces, following continuation areas (entry CE).
    fn long_name(&mut self, area: &[u8]) -> Result<Vec<u8>, PackagesError> {
        let (mut name, mut area, mut areas) = (Vec::new(), area.to_vec(), 0);
        loop {
            let mut next = None;
            let mut rest = area.as_slice();
            while let Some(entry) = rest.get(2).and_then(|length| rest.get(..usize::from(*length).max(4))) {
                match entry {
                    // The flags mark `.` and `..`, which have no name.
                    [b'N', b'M', _, _, flags, piece @ ..] if flags & 0b110 == 0 => name.extend_from_slice(piece),
                    [b'C', b'E', ..] => next = continuation(entry),
                    [b'S', b'T', ..] => break,
                    _ => {}
                }
                rest = rest.get(entry.len()..).unwrap_or_default();
            }
            let Some((sector, offset, length)) = next else { return Ok(name) };
            areas += 1;
            let sector = bytes(self.image, ImageExtent { sector, length: SECTOR as u32 })?;
            let found = sector.get(offset..).and_then(|rest| rest.get(..length));
            area = found.filter(|_| areas < DEEPEST).ok_or(PackagesError::Iso)?.to_vec();
        }
    }
}

/// Returns the location and length of a directory record's data.
fn extent(record: &[u8]) -> Option<ImageExtent> {
    Some(ImageExtent { sector: number(record, 2)?, length: number(record, 10)? })
}

/// Returns the sector, offset and length of a continuation area (IEEE P1281, 5.1).
fn continuation(entry: &[u8]) -> Option<(u32, usize, usize)> {
    Some((number(entry, 4)?, number(entry, 12)? as usize, number(entry, 20)? as usize))
}

/// Numbers are stored twice; the first copy is little-endian.
fn number(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_le_bytes(bytes.get(at..at + 4)?.try_into().ok()?))
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::process::Command;

    use super::*;

    const LONG: &str = "pool/an-exceptionally-long-name-of-a-package-which-no-iso-image-could-hold-in-its-own-directory-records-and-which-\
                        goes-on-elsewhere-for-that-reason-as-rock-ridge-has-it-and-is-longer-than-two-hundred-letters_1.0-1_all.deb";

    /// Builds an image of these files, like genisoimage and its successor.
    fn image(files: &[(&str, &str)]) -> Vec<u8> {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("root");
        for (path, content) in files {
            let path = root.join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, content).unwrap();
        }
        let out = folder.path().join("image.iso");
        let tool = Command::new("xorriso").args(["-as", "mkisofs", "-quiet", "-r", "-o"]).arg(&out).arg(&root).status();
        assert!(tool.expect("xorriso is there").success());
        fs::read(out).unwrap()
    }

    #[test]
    fn names_and_bytes_are_those_that_were_put_in() {
        let files = [("Packages", "index"), (LONG, "long"), ("a/b/c/socat_1.7_amd64.deb", "deep"), ("empty", "")];
        let image = image(&files);
        assert!(is_iso(&mut io::Cursor::new(&image)).unwrap());
        assert!(!is_iso(&mut io::Cursor::new(b"short")).unwrap());
        let mut set = Vec::new();
        from_iso(&mut io::Cursor::new(&image), &mut set).unwrap();
        let mut archive = tar::Archive::new(&*set);
        let mut found = Vec::new();
        for entry in archive.entries().unwrap().skip(1) {
            let mut entry = entry.unwrap();
            let (path, mut text) = (entry.path().unwrap().to_str().unwrap().to_owned(), String::new());
            entry.read_to_string(&mut text).unwrap();
            found.push((path, text));
        }
        let mut wanted = files.map(|(path, text)| (path.to_owned(), text.to_owned()));
        wanted.sort();
        assert_eq!(found, wanted);
    }

    #[test]
    fn a_damaged_image_is_an_error_and_nothing_worse() {
        let mut image = image(&[("Packages", "index"), ("a/socat_1.7_amd64.deb", "deep")]);
        let used = image.len().min(64 * SECTOR as usize);
        for at in (16 * SECTOR as usize..used).step_by(7) {
            let intact = image[at];
            for value in [0, 1, 0x7f, 0xff].into_iter().filter(|value| *value != intact) {
                image[at] = value;
                let _ = from_iso(&mut io::Cursor::new(&image), io::sink());
            }
            image[at] = intact;
        }
        for length in (0..used).step_by(1500) {
            let _ = from_iso(&mut io::Cursor::new(&image[..length]), io::sink());
        }
    }
}
