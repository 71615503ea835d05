//! Files that users mistake for bundles.

use std::fs;
use std::io::Write;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::super::foreign::ForeignFile;
use super::super::{ArchiveFormat, Bundle, OpenError, sample};
use super::write_sample;

fn told(path: &Path) -> ForeignFile {
    match Bundle::open(path) {
        Err(OpenError::Foreign { foreign, .. }) => foreign,
        other => panic!("{}: {other:?}", path.display()),
    }
}

fn gzipped(bytes: &[u8]) -> Vec<u8> {
    let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(bytes).unwrap();
    packed.finish().unwrap()
}

fn archive(paths: &[&str]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for path in paths {
        let mut header = tar::Header::new_gnu();
        header.set_size(2);
        archive.append_data(&mut header, path, &b"{}"[..]).unwrap();
    }
    archive.into_inner().unwrap()
}

#[test]
fn people_are_told_which_file_they_took() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("x");
    let tell = |bytes: &[u8]| {
        fs::write(&path, bytes).unwrap();
        told(&path)
    };
    assert_eq!(tell(b"\n<!DOCTYPE html><html><title>Sign in</title>"), ForeignFile::WebPage);
    assert_eq!(tell(b"\xfd7zXZ\0 and more"), ForeignFile::Compressed("xz"));
    assert_eq!(tell(&archive(&["./blobs/x", "./bundle.json"])), ForeignFile::Repacked);
    assert_eq!(tell(&gzipped(&archive(&["kube/v1.23.10/amd64/kubelet"]))), ForeignFile::KubeKey);
    assert_eq!(tell(&archive(&["blobs/sha256/00", "index.json"])), ForeignFile::Images);
    for format in ArchiveFormat::ALL {
        let (bundle, _) = write_sample(&sample::sample(), &folder, format);
        let bytes = fs::read(&bundle).unwrap();
        assert_eq!(tell(&gzipped(&bytes)), ForeignFile::Recompressed(ArchiveFormat::TarGz), "{format}");
        assert_eq!(
            tell(&zstd::encode_all(bytes.as_slice(), 1).unwrap()),
            ForeignFile::Recompressed(ArchiveFormat::TarZst)
        );
    }
    fs::write(&path, archive(&["notes.txt"])).unwrap();
    assert!(matches!(Bundle::open(&path), Err(OpenError::NotABundle { .. })));
}

#[test]
fn a_file_that_ends_early_is_known_without_reading_it() {
    let folder = tempfile::tempdir().unwrap();
    for format in ArchiveFormat::ALL {
        let (path, _) = write_sample(&sample::sample(), &folder, format);
        let whole = fs::read(&path).unwrap();
        assert_eq!(Bundle::open(&path).unwrap().cut_off(), None);
        for missing in [1, 600, 1500] {
            fs::write(&path, &whole[..whole.len() - missing]).unwrap();
            let cut = Bundle::open(&path).unwrap().cut_off().unwrap();
            assert_eq!(cut.size, (whole.len() - missing) as u64);
            assert!((1..=missing as u64).contains(&cut.missing), "{format}: {cut:?}");
            assert_eq!(cut.exactly, cut.missing == missing as u64, "{format}: {cut:?}");
        }
    }
}
