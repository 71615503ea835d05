//! Walks a ZIP archive that may be hostile, one entry at a time.

use std::io::{self, Read, Seek};

use flate2::read::DeflateDecoder;
use rawzip::{CompressionMethod, RECOMMENDED_BUFFER_SIZE, ZipArchive};

pub const MAGIC: &[u8] = b"PK\x03\x04";

/// Opens the content of the current entry. Entries that are not opened are not decompressed.
pub type OpenEntry<'a> = dyn Fn() -> io::Result<Box<dyn Read + 'a>> + 'a;

/// Calls `visit` with the path of each file.
pub fn walk<E: From<io::Error>>(
    source: impl Read + Seek,
    visit: &mut dyn FnMut(&str, &OpenEntry<'_>) -> Result<(), E>,
) -> Result<(), E> {
    let mut buffer = vec![0; RECOMMENDED_BUFFER_SIZE];
    let archive = ZipArchive::from_seekable(source, &mut buffer).map_err(io::Error::other)?;
    let (mut entries, mut count) = (archive.entries(&mut buffer), 0);
    while let Some(record) = entries.next_entry().map_err(io::Error::other)? {
        count += 1;
        if record.is_dir() {
            continue;
        }
        let (location, method, archive) = (record.wayfinder(), record.compression_method(), &archive);
        visit(&String::from_utf8_lossy(record.file_path().as_ref()), &move || {
            let entry = archive.get_entry(location).map_err(io::Error::other)?;
            match method {
                CompressionMethod::STORE => Ok(Box::new(entry.verifying_reader(entry.reader()))),
                CompressionMethod::DEFLATE => Ok(Box::new(entry.verifying_reader(DeflateDecoder::new(entry.reader())))),
                _ => Err(io::Error::other("unsupported ZIP compression method")),
            }
        })?;
    }
    match count < archive.entries_hint() {
        true => Err(io::Error::other("the ZIP directory is truncated").into()),
        false => Ok(()),
    }
}
