//! Go build information: the toolchain and the modules that the linker records in a binary, as `go version -m` prints them.
//!
//! The block is in a writable segment, aligned to 16 bytes. The binary is read as a stream, so its size does not matter.

use std::io::{self, Read};

use elf::abi::{EI_NIDENT, PF_W, PT_LOAD};
use elf::endian::AnyEndian;
use elf::file::{FileHeader, parse_ident};
use elf::segment::SegmentTable;

use super::package::{Family, Findings, MOST_PACKAGES, Package, text};

pub const ELF_MAGIC: &[u8] = b"\x7fELF";
const MAGIC: &[u8] = b"\xff Go buildinf:";
const HEADER: usize = 32;
/// Flag of Go 1.18 and later: the strings follow the header.
const INLINE: u8 = 2;
/// Length of the markers around the module list.
const MARKER: usize = 16;
/// Program headers and notes are expected within this many bytes.
const HEAD: u64 = 16 << 10;
const CHUNK: u64 = 64 << 10;
const LARGEST_INFO: u64 = 4 << 20;

/// Why the modules of a binary are unknown.
#[derive(Debug, thiserror::Error)]
enum GoError {
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    #[error("the binary is packed with UPX")]
    Packed,
    #[error("the Go build information is missing or older than Go 1.18")]
    Unsupported,
    #[error("the Go build information is invalid or larger than 4 MiB")]
    Invalid,
    #[error("the binary was built without Go modules")]
    NoModules,
}

/// Reads the modules of an ELF file. Returns `None` if it is not a Go binary.
pub fn read(binary: &mut dyn Read) -> Option<Findings> {
    match build_info(binary) {
        Ok(info) => info.map(|(toolchain, modules)| findings(&toolchain, &modules)),
        Err(error) => Some(Findings::failed(Family::Golang, &error)),
    }
}

/// Returns the toolchain version and the module list.
fn build_info(binary: &mut dyn Read) -> Result<Option<(String, String)>, GoError> {
    let mut head = Vec::new();
    binary.take(HEAD).read_to_end(&mut head)?;
    let has = |within: usize, marker: &[u8]| head.windows(marker.len()).take(within).any(|bytes| bytes == marker);
    if has(1024, b"UPX!") {
        return Err(GoError::Packed);
    }
    // patchelf may have moved the program headers to the end.
    let (start, end) = writable_range(&head).unwrap_or((0, u64::MAX));
    let mut stream = head.as_slice().chain(binary);
    let mut position = io::copy(&mut stream.by_ref().take(start - start % 16), &mut io::sink())?;
    let mut chunk = Vec::new();
    while position < end {
        chunk.clear();
        if stream.by_ref().take(CHUNK).read_to_end(&mut chunk)? == 0 {
            break;
        }
        // The pointer size distinguishes the header from a copy of the magic in a binary that itself reads build information.
        let is_header = |block: &[u8]| block.starts_with(MAGIC) && matches!(block.get(MAGIC.len()), Some(4 | 8));
        if let Some(index) = chunk.chunks(16).position(is_header) {
            return decode(&mut chunk[index * 16..].chain(stream)).map(Some);
        }
        position += CHUNK;
    }
    // Type and name of the ELF note with Go's build ID.
    if has(4096, b"\x04\0\0\0Go\0\0") { Err(GoError::Unsupported) } else { Ok(None) }
}

/// Returns the file offsets that enclose all writable segments.
fn writable_range(head: &[u8]) -> Option<(u64, u64)> {
    let ident = parse_ident::<AnyEndian>(head.get(..EI_NIDENT)?).ok()?;
    let header = FileHeader::parse_tail(ident, head.get(EI_NIDENT..)?).ok()?;
    let size = usize::from(header.e_phnum) * usize::from(header.e_phentsize);
    let table = head.get(usize::try_from(header.e_phoff).ok()?..)?.get(..size)?;
    let segments = SegmentTable::new(header.endianness, header.class, table);
    let writable = segments.iter().filter(|segment| segment.p_type == PT_LOAD && segment.p_flags & PF_W != 0);
    let ranges = writable.map(|segment| (segment.p_offset, segment.p_offset.saturating_add(segment.p_filesz)));
    Some(ranges.reduce(|all, next| (all.0.min(next.0), all.1.max(next.1))).unwrap_or_default())
}

fn decode(block: &mut dyn Read) -> Result<(String, String), GoError> {
    let mut header = [0; HEADER];
    block.read_exact(&mut header)?;
    if header[MAGIC.len() + 1] & INLINE == 0 {
        return Err(GoError::Unsupported);
    }
    let (toolchain, modules) = (string(block)?, string(block)?);
    let modules = modules.get(MARKER..modules.len().saturating_sub(MARKER)).unwrap_or_default();
    Ok((text(&toolchain), String::from_utf8_lossy(modules).into_owned()))
}

/// Reads a string that is prefixed with its length as a varint.
fn string(block: &mut dyn Read) -> Result<Vec<u8>, GoError> {
    let mut length = 0;
    for shift in [0, 7, 14, 21] {
        let mut byte = [0];
        block.read_exact(&mut byte)?;
        length |= u64::from(byte[0] & 0x7f) << shift;
        if byte[0] < 0x80 && length <= LARGEST_INFO {
            let mut bytes = Vec::new();
            let complete = block.take(length).read_to_end(&mut bytes)? as u64 == length;
            return if complete { Ok(bytes) } else { Err(GoError::Invalid) };
        }
    }
    Err(GoError::Invalid)
}

fn module(path: &str, version: &str) -> Package {
    let version = if version == "(devel)" { "" } else { version };
    Package { name: text(path.as_bytes()), version: text(version.as_bytes()), ..Package::unknown(Family::Golang) }
}

fn findings(toolchain: &str, modules: &str) -> Findings {
    // Experiments follow the version: "go1.22.1 X:boringcrypto".
    let toolchain = toolchain.split(' ').next().unwrap_or_default();
    let mut packages: Vec<Package> = Vec::new();
    for line in modules.lines() {
        let mut fields = line.split('\t');
        let (kind, path, version) =
            (fields.next(), fields.next().unwrap_or_default(), fields.next().unwrap_or_default());
        match kind {
            Some("path") if path.starts_with("cmd/") => packages.push(module("toolchain", toolchain)),
            // Without a tag, the pseudo-version of the main module says nothing about its release.
            Some("mod") if version.starts_with("v0.0.0-") => packages.push(module(path, "")),
            Some("mod" | "dep") => packages.push(module(path, version)),
            Some("=>") => replace(&mut packages, path, version),
            _ => {}
        }
        if packages.len() > MOST_PACKAGES {
            return Findings::failed(Family::Golang, &GoError::Invalid);
        }
    }
    let unread = packages.is_empty().then(|| GoError::NoModules.to_string());
    if unread.is_some() {
        // The main package is all that is known.
        packages.extend(modules.lines().find_map(|line| line.strip_prefix("path\t")).map(|path| module(path, "")));
    }
    packages.push(module("stdlib", toolchain));
    packages.retain(|package| !package.name.is_empty());
    Findings { packages, unread, ..Findings::new(Family::Golang) }
}

/// Applies a `replace` directive to the last module.
fn replace(packages: &mut Vec<Package>, path: &str, version: &str) {
    let Some(original) = packages.last_mut() else { return };
    if path.starts_with(['.', '/']) {
        // A directory has no version. Repositories with several modules require each other's release, or a placeholder.
        if original.version.starts_with("v0.0.0") {
            original.version.clear();
        }
    } else if original.name == path {
        *original = module(path, version);
    } else {
        // A fork may have the vulnerabilities of any version of the original.
        original.version.clear();
        packages.push(module(path, version));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sbom::tests::binary;

    fn listed(bytes: &[u8]) -> (Vec<String>, Option<String>) {
        let findings = read(&mut &*bytes).unwrap();
        (findings.packages.iter().map(|one| format!("{}@{}", one.name, one.version)).collect(), findings.unread)
    }

    #[test]
    fn modules_and_their_replacements_are_listed() {
        let modules = "path\texample.com/api/cmd\nmod\texample.com/api\t(devel)\t\ndep\tgolang.org/x/net\tv0.17.0\th1:x\n\
                       dep\texample.com/a\tv1.0.0\n=>\texample.com/a\tv1.1.0\t\ndep\texample.com/b\tv1.0.0\n=>\texample.com/fork\tv2.0.0\t\n\
                       dep\texample.com/c\tv0.0.0\n=>\t./c\t(devel)\t\n";
        let expected = [
            "example.com/api@",
            "golang.org/x/net@v0.17.0",
            "example.com/a@v1.1.0",
            "example.com/b@",
            "example.com/fork@v2.0.0",
            "example.com/c@",
            "stdlib@go1.22.1",
        ];
        // The second block straddles two chunks.
        for padding in [0, CHUNK as usize - 16] {
            let (packages, unread) = listed(&binary("go1.22.1 X:boringcrypto", modules, padding));
            assert_eq!((packages, unread), (expected.map(String::from).to_vec(), None));
        }
    }

    #[test]
    fn a_binary_that_hides_its_modules_is_reported() {
        let whole = binary("go1.22.1", "mod\texample.com/api\tv1.0.0\n", 0);
        let changed = |at: usize, bytes: &[u8]| {
            let mut copy = whole.clone();
            copy[at..at + bytes.len()].copy_from_slice(bytes);
            copy
        };
        for (bytes, reason) in [
            (binary("go1.19.8", "path\texample.com/api\n", 0), "without Go modules"),
            (changed(128 + 15, &[0]), "older than Go 1.18"),
            (changed(120, b"UPX!"), "UPX"),
            (changed(128 + HEADER, &[0xff; 4]), "larger than 4 MiB"),
            (whole[..whole.len() - 1].to_vec(), "invalid"),
        ] {
            assert!(listed(&bytes).1.is_some_and(|unread| unread.contains(reason)), "{reason}");
        }
        assert_eq!(listed(&changed(35, &[1])), listed(&whole), "the program headers are out of reach");
        assert_eq!(
            listed(&binary("go1.19.8", "path\texample.com/api\n", 0)).0,
            ["example.com/api@", "stdlib@go1.19.8"]
        );
        assert_eq!(read(&mut changed(128, b"C").as_slice()), None);
    }
}
