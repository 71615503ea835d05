//! Python and Node.js packages. They are unpacked in an image, each with a metadata file that has its name and version.

use std::io::{self, BufRead, Read};

use serde::Deserialize;

use super::lines;
use super::package::{DatabaseError, Family, Package, text};

/// Maximum size of a metadata file, in bytes.
const LARGEST: u64 = 4 << 20;

/// Whether a path is the metadata file of an installed Python package (PyPA, "Core metadata specifications").
pub fn is_python(path: &str) -> bool {
    let ends = |file: &str, folder: &str| {
        path.strip_suffix(file).and_then(|rest| rest.rsplit('/').next()).is_some_and(|name| name.ends_with(folder))
    };
    // distutils writes the .egg-info as a file.
    ends("/METADATA", ".dist-info")
        || ends("/PKG-INFO", ".egg-info")
        || ends("/PKG-INFO", "EGG-INFO")
        || path.ends_with(".egg-info")
}

/// Whether a path is a `package.json`. Applications and tools such as Yarn are installed outside `node_modules`.
pub fn is_node(path: &str) -> bool {
    path.rsplit('/').next() == Some("package.json")
}

/// Whether a `package.json` is that of an installed dependency, and not of a subdirectory or an application.
fn is_dependency(path: &str) -> bool {
    let Some(directory) = path.strip_suffix("/package.json") else { return false };
    let package =
        directory.rsplit_once("node_modules/").filter(|(before, _)| before.is_empty() || before.ends_with('/'));
    package.is_some_and(|(_, name)| name.matches('/').count() == usize::from(name.starts_with('@')))
}

pub fn read_python(content: &mut dyn BufRead) -> Result<Vec<Package>, DatabaseError> {
    let mut package = Package::unknown(Family::Pypi);
    let mut in_header = true;
    lines::each(io::BufReader::new(content.take(LARGEST)), |line| {
        // The description follows the first empty line.
        in_header &= !line.is_empty();
        match line {
            [b'N', b'a', b'm', b'e', b':', value @ ..] if in_header => package.name = text(value),
            [b'V', b'e', b'r', b's', b'i', b'o', b'n', b':', value @ ..] if in_header => package.version = text(value),
            _ => {}
        }
        Ok::<(), DatabaseError>(())
    })?;
    if package.is_known() { Ok(vec![package]) } else { Err(DatabaseError::Shape { what: "it names no package" }) }
}

#[derive(Deserialize)]
struct PackageNote {
    name: Option<String>,
    version: Option<String>,
}

/// An invalid file is an error only for a dependency: elsewhere it is usually a template or a test fixture.
pub fn read_node(path: &str, content: &mut dyn BufRead) -> Result<Vec<Package>, DatabaseError> {
    let mut bytes = Vec::new();
    content.take(LARGEST).read_to_end(&mut bytes)?;
    let note = match serde_json::from_slice::<PackageNote>(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(&bytes)) {
        Ok(note) if note.version.is_some() || is_dependency(path) => note,
        Err(_) if is_dependency(path) => return Err(DatabaseError::Shape { what: "it names no package" }),
        _ => return Ok(Vec::new()),
    };
    let name = text(note.name.unwrap_or_default().as_bytes());
    let (group, name) = match name.split_once('/') {
        Some((scope, name)) if scope.starts_with('@') => (scope.to_owned(), name.to_owned()),
        _ => (String::new(), name),
    };
    let version = text(note.version.unwrap_or_default().as_bytes());
    let package = Package { name, group, version, ..Package::unknown(Family::Npm) };
    Ok(Some(package).filter(Package::is_known).into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_of_packages_are_told_from_other_files() {
        for path in [
            "usr/lib/python3/dist-packages/requests-2.28.1.dist-info/METADATA",
            "x/six.egg-info/PKG-INFO",
            "x/PyYAML-5.3.egg-info",
        ] {
            assert!(is_python(path), "{path}");
        }
        for path in ["METADATA", "a/METADATA", "a.dist-info/METADATA.txt", "a.dist-info/x/METADATA"] {
            assert!(!is_python(path), "{path}");
        }
        for path in [
            "app/node_modules/lodash/package.json",
            "node_modules/@angular/core/package.json",
            "a/node_modules/b/node_modules/c/package.json",
        ] {
            assert!(is_dependency(path), "{path}");
        }
        for path in [
            "app/package.json",
            "node_modules/lodash/test/package.json",
            "old_node_modules/a/package.json",
            "node_modules/package.json",
        ] {
            assert!(!is_dependency(path), "{path}");
        }
    }

    #[test]
    fn names_and_versions_are_read() {
        let told = |packages: Vec<Package>| {
            packages.into_iter().map(|one| [one.group, one.name, one.version].join(" ")).collect::<Vec<_>>()
        };
        let note = "Metadata-Version: 2.1\nName: requests\nVersion: 2.28.1\n\nName: not this\n";
        assert_eq!(told(read_python(&mut note.as_bytes()).unwrap()), [" requests 2.28.1"]);
        assert_eq!(
            told(read_node("package.json", &mut &br#"{"name": "@angular/core", "version": "1.0.0"}"#[..]).unwrap()),
            ["@angular core 1.0.0"]
        );
        for note in ["{", "[]", r#"{"name": "x"}"#] {
            assert_eq!(told(read_node("package.json", &mut note.as_bytes()).unwrap()), [""; 0], "{note}");
        }
        assert!(read_node("node_modules/a/package.json", &mut &b"{"[..]).is_err());
    }
}
