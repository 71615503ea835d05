//! `kk create application`: an annotated sample, or an Application made from a Compose file.

use std::fmt::Write;
use std::path::Path;

use crate::application::compose::{self, Converted, Leftover, Neighbor};
use crate::application::{self, ApplicationFile};
use crate::cluster::Metadata;
use crate::cluster::validate::API_VERSION;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::{language, printable, yaml};

const SAMPLE: &str = include_str!("../../../manifests/samples/new-application.yaml");
/// The maximum number of entries read from a directory next to the Compose file.
const MOST_ENTRIES: usize = 1000;

pub fn sample(name: Option<&str>) -> String {
    SAMPLE.replacen("{name: shop}", &format!("{{name: {}}}", compose::dns_name(name.unwrap_or("shop"))), 1)
}

/// Returns the text of the Application for `output`. Remaining manual steps are listed at its top and emitted as events.
pub fn from_compose(path: &Path, name: Option<&str>, output: &Path, events: &Events) -> Result<String, JobError> {
    let failed = || JobError::new(Kind::File, format!("the Compose file {} cannot be read", path.display()));
    let text = disk::read_text(path, DocumentKind::Objects).map_err(|error| failed().because(error))?;
    let directory = directory_of(path);
    let Converted { name: project, spec, mut leftovers } =
        compose::convert(&text, &|relative| neighbor(&directory.join(relative)))
            .map_err(|error| failed().because(error))?;
    if !spec.texts().is_empty() && directory != directory_of(output) {
        let reason = format!("their paths are relative: move the Application to {}", directory.display());
        leftovers.push(Leftover { key: "files".into(), reason, open: true });
    }
    let project = project.or_else(|| Some(directory.file_name()?.to_string_lossy().into_owned()));
    let metadata =
        Metadata { name: compose::dns_name(name.or(project.as_deref()).unwrap_or_default()), ..Metadata::default() };
    let file = ApplicationFile { api_version: API_VERSION.into(), kind: "Application".into(), metadata, spec };
    let body =
        yaml::to_string(&file).map_err(|error| JobError::internal("the application cannot be written", error))?;
    let invalid = yaml::parse("", body.as_bytes()).and_then(|parsed| application::read_for_export(&parsed)).err();
    let invalid = invalid.into_iter().flat_map(|errors| errors.0);
    leftovers.extend(invalid.map(|error| Leftover { key: "spec".into(), reason: error.message, open: true }));
    leftovers.sort_by_key(|leftover| !leftover.open);
    let mut text = String::new();
    for Leftover { key, reason, open } in leftovers {
        let message = format!("{key}: {reason}");
        let _ =
            writeln!(text, "# {}{}", if open { "To do: " } else { "" }, printable::value(&language::message(&message)));
        events.emit(if open { Event::Warning { message } } else { Event::Note { message } });
    }
    // The type serializes these even when empty, because deployed versions are compared by that text.
    Ok(text + &body.replacen("\n  needs: {}", "", 1).replacen("\n  charts: []", "", 1))
}

fn directory_of(file: &Path) -> std::path::PathBuf {
    let absolute = std::path::absolute(file).unwrap_or_else(|_| file.to_owned());
    let directory = absolute.parent().unwrap_or(&absolute);
    directory.canonicalize().unwrap_or_else(|_| directory.to_owned())
}

fn neighbor(path: &Path) -> Neighbor {
    if path.is_file() {
        return Neighbor::File(disk::read_text(path, DocumentKind::Values).unwrap_or_default());
    }
    if !path.is_dir() {
        return Neighbor::Nothing;
    }
    let (mut files, mut directories, mut seen) = (Vec::new(), vec![path.to_owned()], 0);
    while let Some(directory) = directories.pop() {
        for entry in std::fs::read_dir(directory).into_iter().flatten().flatten().take(MOST_ENTRIES - seen) {
            seen += 1;
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                directories.push(entry.path());
            } else if !entry.file_name().to_string_lossy().starts_with(".git") {
                files.extend(entry.path().strip_prefix(path).map(|file| file.to_string_lossy().into_owned()));
            }
        }
    }
    files.sort();
    Neighbor::Directory(files)
}
