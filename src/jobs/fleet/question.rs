//! The user's query: a package, an advisory ID, or advisory files.

use std::path::{Path, PathBuf};

use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fleet::advisory::Advisory;
use crate::fleet::claim::Claim;
use crate::fleet::database::{self, Database, DatabaseError};

/// Prefixes of advisory IDs that are also recognized in lower case.
const PREFIXES: [&str; 10] = ["cve", "ghsa", "go", "pysec", "rustsec", "dsa", "dla", "usn", "rhsa", "osv"];

/// Parses the argument of `kk sites find`. An ID is looked up in `sources`.
pub fn read(text: &str, sources: &[PathBuf], events: &Events) -> Result<Database, JobError> {
    let (path, text) = (Path::new(text), text.trim());
    // A directory may happen to have the name of a package.
    if path.is_file() || path.is_dir() && text.ends_with('/') {
        return if database::is_collection(path) { load(&[path.to_owned()], events) } else { of_file(path) };
    }
    if text.ends_with(".json") && !text.starts_with("pkg:") {
        return Err(JobError::new(Kind::File, format!("there is no file {text}")));
    }
    if is_id(text) {
        return look_up(text, sources, events);
    }
    let claims = Claim::parse(text)
        .map_err(|error| JobError::new(Kind::Usage, format!("invalid query {text:?}")).because(error))?;
    Ok(Database { advisories: vec![Advisory { claims, ..Advisory::default() }], skipped: Vec::new() })
}

/// Loads all advisories in these directories, archives and files. Fails if there are none.
pub fn load(sources: &[PathBuf], events: &Events) -> Result<Database, JobError> {
    let database = load_any(sources, events)?;
    if database.advisories.is_empty() {
        return Err(JobError::new(Kind::File, "no advisories were found").hint(HINT));
    }
    Ok(database)
}

/// Like [`load`], but allows an empty result.
pub(super) fn load_any(sources: &[PathBuf], events: &Events) -> Result<Database, JobError> {
    Database::load(sources).map_err(unusable).inspect(|database| warn_skipped(database, events))
}

const HINT: &str = "put OSV records into advisories/, or name a directory or an archive of them with --advisories";

fn look_up(id: &str, sources: &[PathBuf], events: &Events) -> Result<Database, JobError> {
    let database = Database::look_up(sources, id).map_err(unusable)?;
    warn_skipped(&database, events);
    if database.advisories.is_empty() {
        return Err(JobError::new(Kind::File, format!("no advisory has the ID or the alias {id}")).hint(HINT));
    }
    Ok(database)
}

fn of_file(path: &Path) -> Result<Database, JobError> {
    let database = Database::of_file(path).map_err(|error| unusable((path.to_owned(), error)))?;
    if database.advisories.iter().any(|advisory| !advisory.claims.is_empty() || advisory.is_withdrawn) {
        return Ok(database);
    }
    let reasons = database.advisories.iter().filter_map(|one| Some(format!("{}: {}", one.id, one.unusable.as_ref()?)));
    Err(JobError::new(Kind::File, format!("{} has no advisory that can be used", path.display()))
        .details(reasons.take(10)))
}

fn unusable((path, error): (PathBuf, DatabaseError)) -> JobError {
    JobError::new(Kind::File, format!("{} has no advisory that can be used", path.display())).because(error)
}

fn warn_skipped(database: &Database, events: &Events) {
    for file in &database.skipped {
        events.emit(Event::Warning { message: format!("an advisory file was skipped: {file}") });
    }
}

/// Whether the text has the form of an advisory ID, such as `CVE-2024-0727`, `GHSA-jfh8-c2jp-5v3q` or `RHSA-2024:4546`.
fn is_id(text: &str) -> bool {
    let Some((prefix, rest)) = text.split_once('-').filter(|_| !text.contains(['@', '/', '.'])) else { return false };
    let has_number = rest.split('-').any(|part| part.starts_with(|first: char| first.is_ascii_digit()));
    let is_known = PREFIXES.iter().any(|known| prefix.eq_ignore_ascii_case(known));
    prefix.eq_ignore_ascii_case("ghsa")
        || has_number && (is_known || prefix.bytes().all(|byte| byte.is_ascii_uppercase()))
}
