//! Java archives and the archives inside them. A package is identified by its `pom.properties`, or else by file name and manifest.

use std::collections::BTreeSet;
use std::io::{self, Read};

use tempfile::SpooledTempFile;

use super::package::{Family, Findings, MOST_PACKAGES, Package, text};
use super::zip;

const EXTENSIONS: [&str; 11] = ["jar", "war", "ear", "par", "sar", "nar", "kar", "rar", "hpi", "jpi", "lpkg"];

const LARGEST: u64 = 2 << 30;
const DEEPEST: usize = 8;
const MOST_ENTRIES: u64 = 2_000_000;
/// Nested content may be this many times the size of the outermost archive, plus [`ALLOWANCE`].
const EXPANSION: u64 = 20;
const ALLOWANCE: u64 = 16 << 20;
/// Maximum number of bytes read from a manifest or a `pom.properties`.
const LARGEST_METADATA: u64 = 1 << 20;
const MOST_NAMESPACES: usize = 1000;
/// Larger archives go to a temporary file.
const IN_MEMORY: usize = 2 << 20;

/// Why an archive was not read completely.
#[derive(Debug, thiserror::Error)]
enum JavaError {
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    #[error("the archive is larger than 2 GiB")]
    TooLarge,
    #[error("archives are nested more than {DEEPEST} levels deep")]
    TooDeep,
    #[error("nested archives expand to more than {EXPANSION} times the size of the file")]
    Bomb,
    #[error("the archive has too many entries, packages or namespaces")]
    TooMany,
}

/// Whether a path has the extension of a Java archive.
pub fn is_archive(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, own)| EXTENSIONS.iter().any(|known| own.eq_ignore_ascii_case(known)))
}

/// Lists the packages in the archive at `path`.
pub fn read(path: &str, content: &mut dyn Read) -> Findings {
    let mut walk = Walk { findings: Findings::new(Family::Maven), bytes_left: 0, entries_left: MOST_ENTRIES };
    let result = spool(content, LARGEST).and_then(|spooled| {
        let (file, size) = spooled.ok_or(JavaError::TooLarge)?;
        walk.bytes_left = (size * EXPANSION + ALLOWANCE).min(2 * LARGEST);
        if size == 0 { Ok(()) } else { walk.archive(path, file, 1) }
    });
    let mut findings = walk.findings;
    findings.unread = result.err().map(|error| error.to_string()).or(findings.unread);
    findings.packages.sort();
    findings.packages.dedup();
    findings
}

/// Copies a stream for random access. Returns `None` if it is longer than `limit`.
fn spool(content: &mut dyn Read, limit: u64) -> Result<Option<(SpooledTempFile, u64)>, JavaError> {
    let mut file = SpooledTempFile::new(IN_MEMORY);
    let size = io::copy(&mut content.take(limit + 1), &mut file)?;
    Ok((size <= limit).then_some((file, size)))
}

/// The results and the remaining budget of one outermost archive.
struct Walk {
    findings: Findings,
    bytes_left: u64,
    entries_left: u64,
}

/// What one archive contains, without its nested archives.
#[derive(Default)]
struct Archive {
    poms: Vec<Package>,
    manifest: String,
    namespaces: BTreeSet<String>,
}

impl Walk {
    fn archive(&mut self, path: &str, file: SpooledTempFile, depth: usize) -> Result<(), JavaError> {
        if depth > DEEPEST {
            return Err(JavaError::TooDeep);
        }
        let mut archive = Archive::default();
        let result = zip::walk(file, &mut |name, open| match self.entry(&mut archive, name, open, depth) {
            // One damaged entry does not hide the others.
            Err(error @ JavaError::Io(_)) => {
                self.findings.unread.get_or_insert_with(|| format!("{}: {error}", text(name.as_bytes())));
                Ok(())
            }
            other => other,
        });
        archive.identify(path, &mut self.findings);
        result
    }

    fn entry(
        &mut self,
        archive: &mut Archive,
        name: &str,
        open: &zip::OpenEntry<'_>,
        depth: usize,
    ) -> Result<(), JavaError> {
        self.entries_left = self.entries_left.checked_sub(1).ok_or(JavaError::TooMany)?;
        let namespaces = archive.namespaces.len() + self.findings.unidentified.len();
        if namespaces > MOST_NAMESPACES || archive.poms.len() + self.findings.packages.len() > MOST_PACKAGES {
            return Err(JavaError::TooMany);
        }
        if name.ends_with(".class") {
            archive.namespaces.extend(namespace(name));
        } else if name.ends_with("/pom.properties") && name.contains("META-INF/maven/") {
            archive.poms.extend(pom(&self.metadata(open)?));
        } else if name.eq_ignore_ascii_case("META-INF/MANIFEST.MF") {
            // A line that starts with a space continues the previous one.
            archive.manifest = self.metadata(open)?.replace("\r\n", "\n").replace("\n ", "");
        } else if is_archive(name) || name.ends_with(".zip") {
            let (file, size) =
                self.charged(open, self.bytes_left, |content, limit| spool(content, limit))??.ok_or(JavaError::Bomb)?;
            if size > 0 {
                self.archive(name, file, depth + 1)?;
            }
        }
        Ok(())
    }

    fn metadata(&mut self, open: &zip::OpenEntry<'_>) -> Result<String, JavaError> {
        let mut bytes = Vec::new();
        self.charged(open, LARGEST_METADATA, |content, limit| content.take(limit).read_to_end(&mut bytes))??;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    /// Reads an entry and charges the bytes to the budget, even if reading fails.
    fn charged<T>(
        &mut self,
        open: &zip::OpenEntry<'_>,
        limit: u64,
        read: impl FnOnce(&mut dyn Read, u64) -> T,
    ) -> Result<T, JavaError> {
        let mut content = open()?.take(u64::MAX);
        let result = read(&mut content, limit);
        self.bytes_left = self.bytes_left.checked_sub(u64::MAX - content.limit()).ok_or(JavaError::Bomb)?;
        Ok(result)
    }
}

impl Archive {
    /// Adds the packages of this archive, and the namespaces of classes that none of them accounts for.
    fn identify(mut self, path: &str, findings: &mut Findings) {
        let (name, version) = split_file_name(path);
        let is_named = is_archive(path) && !version.is_empty() || !self.poms.is_empty();
        // A library has one origin. Classes of several origins were merged into one archive.
        let origins: BTreeSet<Vec<&str>> = self.namespaces.iter().map(|one| one.split('.').take(2).collect()).collect();
        if !is_named || origins.len() > 1 {
            let is_known = |namespace: &str| self.poms.iter().any(|pom| overlaps(namespace, &pom.group));
            findings.unidentified.extend(self.namespaces.iter().filter(|one| !is_known(one)).cloned());
        }
        if is_archive(path) && self.poms.iter().all(|pom| pom.name != name) {
            let declared = ["Implementation-Version", "Bundle-Version", "Specification-Version"];
            let declared = declared.iter().find_map(|key| value(&self.manifest, key, ':'));
            let version = if version.is_empty() { declared.unwrap_or_default() } else { version };
            // Tomcat's catalina.jar is the bundle org.apache.tomcat-catalina, and the artifact tomcat-catalina.
            let bundle = value(&self.manifest, "Bundle-SymbolicName", ':').unwrap_or_default();
            let artifact = bundle.split(';').next().and_then(|bundle| bundle.rsplit('.').next());
            let artifact = artifact.filter(|artifact| artifact.ends_with(&format!("-{name}"))).map(str::to_owned);
            if !version.is_empty() || !self.namespaces.is_empty() {
                let package = |name| Package { name, version: version.clone(), ..Package::unknown(Family::Maven) };
                self.poms.extend(artifact.into_iter().chain([name]).filter(|name| !name.is_empty()).map(package));
            }
        }
        findings.packages.append(&mut self.poms);
    }
}

/// Whether one dotted name is the other or contains it: `org.apache.logging` and `org.apache.logging.log4j`.
pub fn overlaps(one: &str, other: &str) -> bool {
    one.split('.').zip(other.split('.')).all(|(one, other)| one.eq_ignore_ascii_case(other))
}

/// The first three levels of the Java package of a class file: `org.apache.logging`.
fn namespace(path: &str) -> Option<String> {
    let path = path.split_once("-INF/classes/").map_or(path, |(_, rest)| rest);
    let (directory, _) = path.rsplit_once('/').filter(|_| !path.starts_with("META-INF/"))?;
    let levels: Vec<&str> = directory.split('/').take(3).collect();
    Some(text(levels.join(".").replace(' ', "_").as_bytes()))
}

fn pom(properties: &str) -> Option<Package> {
    let field = |key| value(properties, key, '=');
    let (group, version) = (field("groupId").unwrap_or_default(), field("version").unwrap_or_default());
    Some(Package { name: field("artifactId")?, group, version, ..Package::unknown(Family::Maven) })
}

fn value(lines: &str, key: &str, separator: char) -> Option<String> {
    let found =
        lines.lines().find_map(|line| line.trim_start().strip_prefix(key)?.trim_start().strip_prefix(separator));
    found.map(|value| text(value.as_bytes())).filter(|value| !value.is_empty())
}

/// Splits `lib/log4j-core-2.14.1.jar` into `log4j-core` and `2.14.1`.
fn split_file_name(path: &str) -> (String, String) {
    let file = text(path.rsplit('/').next().unwrap_or_default().as_bytes());
    let stem = file.rsplit_once('.').map_or(file.as_str(), |(stem, _)| stem);
    let is_number = |at: &usize| stem[at + 1..].starts_with(|first: char| first.is_ascii_digit());
    let starts = || stem.match_indices('-').map(|(at, _)| at).filter(is_number);
    // log4j-1.2-api-2.14.1 has a number in its name; in app-1.0-20240101.1-3 the version has several parts.
    let is_last_word = |at: &usize| {
        let mut parts =
            stem[at + 1..].split('-').skip_while(|part| part.starts_with(|first: char| first.is_ascii_digit()));
        !parts.any(|part| part.starts_with(|first: char| first.is_ascii_digit()) && part.contains('.'))
    };
    match starts().find(is_last_word) {
        Some(at) => (stem[..at].to_owned(), stem[at + 1..].to_owned()),
        None => (stem.to_owned(), String::new()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sbom::tests::archive;

    const POM: (&str, &[u8]) = (
        "META-INF/maven/org.apache.logging.log4j/log4j-core/pom.properties",
        b"#Created by Maven\nversion=2.14.1\ngroupId=org.apache.logging.log4j\nartifactId=log4j-core\n",
    );
    const LOG4J: &str = "org.apache.logging.log4j:log4j-core:2.14.1";

    fn listed(path: &str, bytes: &[u8]) -> (Vec<String>, Findings) {
        let findings = read(path, &mut &*bytes);
        (findings.packages.iter().map(|one| format!("{}:{}:{}", one.group, one.name, one.version)).collect(), findings)
    }

    #[test]
    fn a_library_is_found_in_every_form_of_archive() {
        let jar = archive(&[POM]);
        let war = archive(&[("WEB-INF/lib/log4j-core.jar", &jar)]);
        let names: Vec<String> = (0..66_000).map(|number| format!("{number}.txt")).collect();
        let many: Vec<(&str, &[u8])> = names.iter().map(|name| (name.as_str(), &b""[..])).chain([POM]).collect();
        for (path, bytes) in [
            ("log4j-core-2.14.1.jar", jar.clone()),
            ("audit.hpi", war.clone()),
            ("shop.ear", archive(&[("shop.war", &war)])),
            ("executable.jar", [b"#!/bin/sh\nexit\n", war.as_slice()].concat()),
            ("zip64.jar", archive(&many)),
        ] {
            let (packages, findings) = listed(path, &bytes);
            assert_eq!((packages, findings.unread), (vec![LOG4J.to_owned()], None), "{path}");
        }
    }

    #[test]
    fn without_a_pom_the_file_name_and_the_manifest_identify_an_archive() {
        let manifest = b"Bundle-SymbolicName: org.apache.tom\r\n cat-catalina\r\nBundle-Version: 9.0.30\r\n";
        let catalina = archive(&[("META-INF/MANIFEST.MF", manifest), ("org/apache/catalina/Server.class", b"")]);
        let (packages, findings) = listed("lib/catalina.jar", &catalina);
        assert_eq!(packages, [":catalina:9.0.30", ":tomcat-catalina:9.0.30"]);
        assert_eq!(Vec::from_iter(findings.unidentified), ["org.apache.catalina"]);
        for (file, name, version) in [
            ("guava-31.1-jre.jar", "guava", "31.1-jre"),
            ("log4j-1.2-api-2.14.1.jar", "log4j-1.2-api", "2.14.1"),
            ("app-1.0-20240101.1-3.jar", "app", "1.0-20240101.1-3"),
            ("javax.inject-1.jar", "javax.inject", "1"),
        ] {
            assert_eq!(split_file_name(file), (name.to_owned(), version.to_owned()));
        }
    }

    #[test]
    fn classes_that_were_merged_without_their_pom_are_reported() {
        let classes = [("com/example/shop/Main.class", &b""[..]), ("org/apache/logging/log4j/Logger.class", b"")];
        let unidentified =
            |files: &[(&str, &[u8])]| Vec::from_iter(listed("shop-1.0.jar", &archive(files)).1.unidentified);
        assert_eq!(unidentified(&classes), ["com.example.shop", "org.apache.logging"]);
        assert_eq!(unidentified(&[classes[0], classes[1], POM]), ["com.example.shop"]);
        assert_eq!(unidentified(&classes[..1]), [""; 0]);
    }

    #[test]
    fn bombs_deep_nesting_and_damage_are_reported() {
        let nested = |levels: usize| (1..levels).fold(archive(&[POM]), |inner, _| archive(&[("inner.jar", &inner)]));
        assert_eq!(listed("a.jar", &nested(DEEPEST)).0, [LOG4J]);
        for (bytes, reason) in [
            (nested(DEEPEST + 1), "nested more than 8"),
            (archive(&[("zeros.jar", &vec![0; 20 << 20])]), "expand to more than 20 times"),
            (b"not a ZIP archive".to_vec(), "cannot be read"),
        ] {
            assert!(listed("a.jar", &bytes).1.unread.is_some_and(|unread| unread.contains(reason)), "{reason}");
        }
        let (packages, findings) = listed("a.war", &archive(&[("lib/broken-1.0.jar", b"x"), POM]));
        assert_eq!(packages, [":broken:1.0", LOG4J]);
        assert!(findings.unread.is_some_and(|unread| unread.starts_with("lib/broken-1.0.jar: ")));
    }
}
