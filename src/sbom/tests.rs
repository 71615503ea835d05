//! Sample binaries and archives, and the scan of a bundle's own files.

use std::io::Write;

use rawzip::CompressionMethod;

use super::{Family, layer, stack};

/// An ELF file with one writable segment, which has the build information after `padding` bytes.
pub(crate) fn binary(toolchain: &str, modules: &str, padding: usize) -> Vec<u8> {
    let mut bytes = b"\x7fELF\x02\x01\x01".to_vec();
    bytes.resize(128 + padding, 0);
    (bytes[32], bytes[54], bytes[56]) = (64, 56, 1);
    (bytes[64], bytes[68], bytes[72], bytes[99]) = (1, 6, 128, 1);
    bytes.extend(b"\xff Go buildinf:\x08\x02".iter().chain(&[0; 16]));
    for string in [toolchain.to_owned(), format!("{0}{modules}{0}", "#".repeat(16))] {
        bytes.extend([string.len() as u8 | 0x80, (string.len() >> 7) as u8]);
        bytes.extend(string.bytes());
    }
    bytes
}

/// An archive with these files, deflated.
pub(crate) fn archive(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut archive = rawzip::ZipArchiveWriter::new(&mut bytes);
    for (path, content) in files {
        let file = archive.new_file(*path);
        if content.is_empty() {
            let (mut entry, config) = file.start().unwrap();
            let (_, descriptor) = config.wrap(&mut entry).finish().unwrap();
            entry.finish(descriptor).unwrap();
            continue;
        }
        let (mut entry, config) = file.compression_method(CompressionMethod::DEFLATE).start().unwrap();
        let mut writer = config.wrap(flate2::write::DeflateEncoder::new(&mut entry, flate2::Compression::default()));
        writer.write_all(content).unwrap();
        let (encoder, descriptor) = writer.finish().unwrap();
        encoder.finish().unwrap();
        entry.finish(descriptor).unwrap();
    }
    archive.finish().unwrap();
    bytes
}

#[test]
fn the_binaries_in_a_component_are_read_and_its_inner_archives_are_reported() {
    let tarball = |files: &[(&str, &[u8])]| {
        let mut tar = tar::Builder::new(flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast()));
        for (path, content) in files {
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            tar.append_data(&mut header, path, *content).unwrap();
        }
        tar.into_inner().unwrap().finish().unwrap()
    };
    let scanned = |file: &[u8]| {
        let found = stack([(String::new(), &layer::scan_file(file))].into_iter());
        (found.packages.len(), found.cataloged().count())
    };
    let (helm, all) = (binary("go1.22.1", "mod\thelm.sh/helm/v3\tv3.14.0\n", 0), Family::ALL.len());
    assert_eq!(scanned(&helm), (2, all));
    assert_eq!(scanned(&tarball(&[("linux-amd64/helm", &helm)])), (2, all));
    assert_eq!(scanned(&tarball(&[("harbor/images.tar.gz", &tarball(&[]))])), (0, 0));
    assert_eq!(scanned(&tarball(&[("socat.deb", b"!<arch>\ndebian-binary")])), (0, all - 1));
}
