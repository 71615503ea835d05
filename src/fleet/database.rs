//! Advisories from a file, a directory tree, or a ZIP or tar archive, such as OSV's `all.zip`.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use aho_corasick::AhoCorasick;

use super::advisory::{self, Advisory, AdvisoryError, Severity};
use crate::disk::{self, DocumentKind};
use crate::sbom::archive::{self, ArchiveError, TarEntryKind};
use crate::sbom::zip;
use crate::{printable, yaml};

const DEEPEST: usize = 16;
const MOST_FILES: usize = 2_000_000;
/// Approximate memory limit for the advisories, in bytes.
const HEAVIEST: usize = 1 << 30;
/// An archive may expand to this many times its size, plus the size of one document.
const EXPANSION: u64 = 200;
/// Maximum number of skipped files to list.
const MOST_SKIPPED: usize = 20;

/// Why advisories cannot be loaded.
#[derive(Debug, thiserror::Error)]
pub enum DatabaseError {
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    #[error(transparent)]
    Tar(#[from] ArchiveError),
    #[error(transparent)]
    Advisory(#[from] AdvisoryError),
    #[error("it is a link, or it is nested more than {DEEPEST} directories deep")]
    NotFollowed,
    #[error("the advisory is larger than 64 MiB")]
    TooLarge,
    #[error("the archive expands to more than {EXPANSION} times its size")]
    Bomb,
    #[error("there are more than {MOST_FILES} files or 1 GiB of advisories")]
    TooMany,
}

/// Loaded advisories.
#[derive(Debug, Default)]
pub struct Database {
    pub advisories: Vec<Advisory>,
    /// The first files that cannot be used, each as `path: reason`. Any of them may affect a site.
    pub skipped: Vec<String>,
}

/// Whether a path is a directory or archive of documents, rather than a single document.
pub fn is_collection(path: &Path) -> bool {
    path.is_dir() || is_archive(&path.to_string_lossy())
}

fn is_archive(name: &str) -> bool {
    [".zip", ".tar", ".tar.gz", ".tgz"].iter().any(|extension| name.ends_with(extension))
}

fn is_yaml(name: &str) -> bool {
    name.ends_with(".yaml") || name.ends_with(".yml")
}

fn is_document(name: &str) -> bool {
    let is_hidden = name.split('/').any(|part| part.starts_with('.') && part.len() > 2);
    !is_hidden && (name.to_ascii_lowercase().ends_with(".json") || is_yaml(name))
}

impl Database {
    /// Loads all advisories at these paths. Withdrawn ones are left out.
    pub fn load(paths: &[PathBuf]) -> Result<Self, (PathBuf, DatabaseError)> {
        let mut database = Loader::run(paths, None)?;
        database.advisories.retain(|advisory| !advisory.is_withdrawn);
        database.link();
        Ok(database)
    }

    /// Loads the advisories about one ID: those that name it, and those that name one of its aliases.
    pub fn look_up(paths: &[PathBuf], id: &str) -> Result<Self, (PathBuf, DatabaseError)> {
        let id = id.to_ascii_uppercase();
        let mut ids = BTreeSet::from([id.clone()]);
        let mut database = Loader::run(paths, Some(&ids))?;
        // Records name their CVE directly. Its aliases are not followed: old records list all CVEs that they fix as aliases.
        let is_same = |advisory: &&Advisory| {
            advisory.aliases.iter().chain([&advisory.id]).any(|own| own.eq_ignore_ascii_case(&id))
        };
        let same = database.advisories.iter().filter(is_same).filter(|_| !id.starts_with("CVE-"));
        ids.extend(
            same.flat_map(|advisory| advisory.aliases.iter().chain([&advisory.id])).map(|own| own.to_ascii_uppercase()),
        );
        if ids.len() > 1 {
            database = Loader::run(paths, Some(&ids))?;
        }
        if database.advisories.iter().any(|advisory| !advisory.is_withdrawn) {
            database.advisories.retain(|advisory| !advisory.is_withdrawn);
        }
        database.advisories.iter_mut().for_each(|advisory| advisory.vulnerability.clone_from(&id));
        database.link();
        Ok(database)
    }

    /// Loads one document.
    pub fn of_file(path: &Path) -> Result<Self, DatabaseError> {
        let advisories = parse(&path.to_string_lossy(), &disk::read(path, DocumentKind::Advisory)?)?;
        let mut database = Self { advisories, skipped: Vec::new() };
        database.link();
        Ok(database)
    }

    /// Merges information between records about the same vulnerability, and removes duplicates.
    fn link(&mut self) {
        let mut severities: HashMap<String, Severity> = HashMap::new();
        let mut with_packages: HashSet<String> = HashSet::new();
        for advisory in &self.advisories {
            let highest = severities.entry(advisory.vulnerability.clone()).or_default();
            *highest = advisory.severity.max(*highest);
            with_packages.extend((!advisory.claims.is_empty()).then(|| advisory.vulnerability.clone()));
        }
        // The record of a CVE often has only commits, and the records of the ecosystems have the packages.
        let is_redundant = |one: &Advisory| {
            one.claims.is_empty() && one.unusable.is_none() && with_packages.contains(&one.vulnerability)
        };
        self.advisories.retain(|advisory| !is_redundant(advisory));
        for advisory in &mut self.advisories {
            if advisory.severity == Severity::Unrated {
                advisory.severity = severities.get(&advisory.vulnerability).copied().unwrap_or_default();
            }
            if advisory.is_withdrawn {
                (advisory.claims, advisory.unusable) = (Vec::new(), Some("the advisory was withdrawn".into()));
            } else if advisory.claims.is_empty() {
                advisory.unusable.get_or_insert_with(|| "it names no package".into());
            }
        }
        self.advisories.sort_by(|one, other| one.id.cmp(&other.id));
        self.advisories.dedup();
    }
}

fn parse(name: &str, bytes: &[u8]) -> Result<Vec<Advisory>, AdvisoryError> {
    if !is_yaml(name) {
        return advisory::read(bytes);
    }
    let text = std::str::from_utf8(bytes).ok().filter(|_| bytes.len() as u64 <= DocumentKind::Manifest.limit());
    advisory::read(&serde_json::to_vec(&text.and_then(yaml::open).ok_or(AdvisoryError::Foreign)?)?)
}

struct Loader<'a> {
    database: Database,
    /// The IDs to load, in upper case. Other advisories are skipped.
    ids: Option<&'a BTreeSet<String>>,
    /// Finds the documents that are worth parsing.
    filter: Option<AhoCorasick>,
    files: usize,
    weight: usize,
}

impl<'a> Loader<'a> {
    fn run(paths: &[PathBuf], ids: Option<&'a BTreeSet<String>>) -> Result<Database, (PathBuf, DatabaseError)> {
        let filter = ids.and_then(|ids| AhoCorasick::builder().ascii_case_insensitive(true).build(ids).ok());
        let mut loader = Self { database: Database::default(), ids, filter, files: 0, weight: 0 };
        for path in paths {
            loader.path(path, 0).map_err(|error| (path.clone(), error))?;
        }
        Ok(loader.database)
    }

    fn path(&mut self, path: &Path, depth: usize) -> Result<(), DatabaseError> {
        let name = path.to_string_lossy();
        if depth > DEEPEST || depth > 0 && path.is_symlink() {
            return Err(DatabaseError::NotFollowed);
        }
        if !path.is_dir() {
            return if is_archive(&name) {
                self.archive(path)
            } else {
                self.document(&name, &disk::read(path, DocumentKind::Advisory)?)
            };
        }
        let mut entries = fs::read_dir(path)?.take(MOST_FILES + 1).collect::<io::Result<Vec<_>>>()?;
        entries.sort_by_cached_key(fs::DirEntry::file_name);
        for entry in entries {
            let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
            self.count(0)?;
            if !name.starts_with('.') && (is_document(&name) || is_archive(&name) || path.is_dir()) {
                let result = self.path(&path, depth + 1);
                self.skip_failed(&path.to_string_lossy(), result)?;
            }
        }
        Ok(())
    }

    fn archive(&mut self, path: &Path) -> Result<(), DatabaseError> {
        let (file, limit) = (disk::open(path)?, DocumentKind::Advisory.limit());
        let most = file.metadata()?.len().saturating_mul(EXPANSION).saturating_add(limit);
        let mut bytes_left = most;
        let mut member = |name: &str, content: io::Result<&mut dyn Read>| {
            self.count(0)?;
            let (name, mut bytes) = (format!("{}: {name}", path.display()), Vec::new());
            let read = content.and_then(|content| content.take(limit + 1).read_to_end(&mut bytes));
            bytes_left = bytes_left.checked_sub(bytes.len() as u64).ok_or(DatabaseError::Bomb)?;
            let result = match read {
                Ok(size) if size as u64 > limit => Err(DatabaseError::TooLarge),
                Ok(_) => self.document(&name, &bytes),
                Err(error) => Err(error.into()),
            };
            self.skip_failed(&name, result)
        };
        // A nested archive is not unpacked: it fails to parse, and is reported.
        let is_wanted = |name: &str| is_document(name) || is_archive(name);
        let extension = path.extension().unwrap_or_default();
        if extension == "zip" {
            return zip::walk(file, &mut |name, open| match is_wanted(name).then(open) {
                Some(Ok(mut content)) => member(name, Ok(&mut content)),
                Some(Err(error)) => member(name, Err(error)),
                None => Ok(()),
            });
        }
        let tar: Box<dyn Read> =
            if extension == "tar" { Box::new(file) } else { Box::new(flate2::read::MultiGzDecoder::new(file)) };
        let (mut tar, mut result) = (tar.take(most), Ok(()));
        let walked = archive::walk(&mut tar, &mut |entry, mut content| {
            if result.is_ok() && entry.kind != TarEntryKind::Folder && is_wanted(&entry.path) {
                result = member(&entry.path, Ok(&mut content));
            }
        });
        if tar.limit() == 0 { Err(DatabaseError::Bomb) } else { result.and(walked.map_err(Into::into)) }
    }

    fn document(&mut self, name: &str, bytes: &[u8]) -> Result<(), DatabaseError> {
        // A truncated or empty file may have lost the ID, so parse it anyway to report the error.
        let is_whole = is_yaml(name) || bytes.trim_ascii_end().ends_with(b"}");
        if is_whole && self.filter.as_ref().is_some_and(|filter| !filter.is_match(bytes)) {
            return Ok(());
        }
        for advisory in parse(name, bytes)? {
            if self.ids.is_none_or(|ids| advisory.ids().any(|id| ids.contains(&id.to_ascii_uppercase()))) {
                self.count(advisory.weight())?;
                self.database.advisories.push(advisory);
            }
        }
        Ok(())
    }

    /// Counts a file, or the weight of an advisory.
    fn count(&mut self, weight: usize) -> Result<(), DatabaseError> {
        self.files += usize::from(weight == 0);
        self.weight += weight;
        if self.files > MOST_FILES || self.weight > HEAVIEST { Err(DatabaseError::TooMany) } else { Ok(()) }
    }

    /// Records the error of one file, so that the others are still read.
    fn skip_failed(&mut self, name: &str, result: Result<(), DatabaseError>) -> Result<(), DatabaseError> {
        match result {
            Err(DatabaseError::TooMany) => return result,
            Err(error) if self.database.skipped.len() < MOST_SKIPPED => {
                self.database.skipped.push(format!(
                    "{}: {}",
                    printable::value(name),
                    printable::value(&error.to_string())
                ));
            }
            _ => {}
        }
        Ok(())
    }
}
