use std::fs;

use tempfile::TempDir;

use super::super::write::write_signed;
use super::super::{ArchiveFormat, Bundle, OpenError, SignError, VerifyDepth, sample, sign};
use crate::event::silent;

/// Writes the sample to `name`, signed or not.
fn written(folder: &TempDir, name: &str, signature: Option<&[u8]>) -> std::path::PathBuf {
    let sample = sample::sample();
    let path = folder.path().join(name);
    let format = ArchiveFormat::of_name(&path).unwrap();
    write_signed(&path, format, &sample.inventory, signature, &|member| sample.open(member), &silent()).unwrap();
    path
}

#[test]
fn signing_later_gives_the_bytes_of_signing_at_once() {
    let folder = TempDir::new().unwrap();
    for format in ArchiveFormat::ALL {
        let name = |start: &str| format!("{start}{}", format.ending());
        let (first, second) = (b"signature".as_slice(), b"another signature\n".repeat(40));
        let at_once = fs::read(written(&folder, &name("once"), Some(first))).unwrap();
        let unsigned = written(&folder, &name("later"), None);
        let before = fs::read(&unsigned).unwrap();

        // Sign to another path. The source stays unchanged.
        let beside = folder.path().join(name("beside"));
        let size = sign(&Bundle::open(&unsigned).unwrap(), first, &beside, &silent()).unwrap();
        assert_eq!(size, at_once.len() as u64);
        assert!(fs::read(&beside).unwrap() == at_once, "{format}");
        assert!(fs::read(&unsigned).unwrap() == before, "{format}");

        // Sign in place, and replace an existing signature.
        sign(&Bundle::open(&unsigned).unwrap(), &second, &unsigned, &silent()).unwrap();
        let signed = Bundle::open(&unsigned).unwrap();
        assert_eq!(signed.signature(), Some(second.as_slice()));
        signed.verify(VerifyDepth::Sha256, &silent()).unwrap();
        sign(&Bundle::open(&unsigned).unwrap(), first, &unsigned, &silent()).unwrap();
        assert!(fs::read(&unsigned).unwrap() == at_once, "{format}");
    }
    let left = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name());
    assert!(left.into_iter().all(|name| !name.to_string_lossy().ends_with(".part")));
}

#[test]
fn no_signature_is_larger_than_a_reader_takes() {
    let folder = TempDir::new().unwrap();
    let path = written(&folder, "x.tar", None);
    let bundle = Bundle::open(&path).unwrap();
    assert!(matches!(sign(&bundle, &vec![b'x'; (64 << 10) + 1], &path, &silent()), Err(SignError::TooLarge { .. })));
    let path = written(&folder, "y.tar", Some(&vec![b'x'; (64 << 10) + 1]));
    assert!(matches!(Bundle::open(&path), Err(OpenError::TooLarge { entry: "bundle.sig", .. })));
}

#[test]
fn the_signature_is_asked_before_the_inventory_is_read() {
    let folder = TempDir::new().unwrap();
    let path = written(&folder, "x.tar", None);
    // An inventory of another format, which would be rejected with a different message.
    let json = b"{\"format\": 2}\n";
    let mut bytes = Vec::new();
    for member in super::super::layout::front(json, None) {
        let super::super::layout::MemberKind::Derived(content) = &member.kind else { unreachable!() };
        bytes.extend(member.header().unwrap());
        bytes.extend(content);
        bytes.resize(bytes.len().div_ceil(512) * 512, 0);
    }
    fs::write(&path, bytes).unwrap();
    assert!(matches!(Bundle::open(&path), Err(OpenError::Format { found: 2, .. })));
    let refused = Bundle::open_checked(&path, &|read, signature| {
        assert_eq!((read, signature), (json.as_slice(), None));
        Err("not by us".into())
    });
    assert!(matches!(refused, Err(OpenError::Signature { .. })));
}

/// A bundle damaged before or after it is opened stays unchanged, and no signed output is written.
#[test]
fn what_is_damaged_is_never_signed() {
    let folder = TempDir::new().unwrap();
    for format in ArchiveFormat::ALL {
        let path = written(&folder, &format!("x{}", format.ending()), None);
        let output = folder.path().join(format!("signed{}", format.ending()));
        let whole = fs::read(&path).unwrap();
        let bundle = Bundle::open(&path).unwrap();
        let behind_the_front = bundle.shared.start as usize;
        for at in [behind_the_front + 600, whole.len() / 2, whole.len() - 700] {
            let mut bytes = whole.clone();
            bytes[at] ^= 1;
            // Overwrite in place, so that the open bundle keeps the same file and a valid inventory.
            fs::write(&path, &bytes).unwrap();
            for output in [&output, &path] {
                let opened_before = sign(&bundle, b"signature", output, &silent());
                assert!(matches!(opened_before, Err(SignError::Damaged(_))), "{format} {at} {opened_before:?}");
            }
            assert!(fs::read(&path).unwrap() == bytes && !output.exists(), "{format} {at}");
        }
        fs::write(&path, &whole).unwrap();
        sign(&bundle, b"signature", &output, &silent()).unwrap();
    }
    let left = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name());
    assert!(left.into_iter().all(|name| !name.to_string_lossy().ends_with(".part")));
}
