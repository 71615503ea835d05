//! The file in which a site answers the questions of an application: `shop.settings.yaml` beside the cluster file.

use std::path::{Path, PathBuf};

use secrecy::ExposeSecret;

use crate::application::Setting;
use crate::application::answers::{self, Answers, GivenAnswer, GivenAnswers};
use crate::backup::archive::Header;
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::event::{Event, Events};
use crate::jobs::{JobError, Kind, files};
use crate::yaml::{LoadError, nearest};

/// Where the answers for an application are, where nobody names another place.
pub fn place(cluster: &Cluster, name: &str) -> PathBuf {
    cluster.path.parent().unwrap_or(Path::new("")).join(format!("{name}.settings.yaml"))
}

/// The file's text; `None` where there is none.
pub fn text(path: &Path) -> Result<Option<String>, JobError> {
    match disk::read_text(path, DocumentKind::Values) {
        Ok(text) => Ok(Some(text)),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error)),
    }
}

/// The answers that the file gives; none where there is no file.
pub fn given(path: &Path, settings: &[Setting]) -> Result<GivenAnswers, JobError> {
    let Some(text) = text(path)? else { return Ok(GivenAnswers::new()) };
    answers::parse(&path.display().to_string(), &text, settings)
        .map_err(|diagnostics| files::faulty(LoadError::Faulty { path: path.to_owned(), diagnostics }))
}

/// Answers to questions that the application does not ask: of an earlier version, or misspelt.
pub fn unasked(path: &Path, given: &GivenAnswers, settings: &[Setting]) -> Vec<String> {
    let known = || settings.iter().map(|setting| setting.name.as_str());
    let unasked = given.keys().filter(|name| known().all(|known| known != name.as_str()));
    let told = unasked.map(|name| match nearest(name, known()) {
        Some(near) => format!("{}: the application has no setting {name}. Did you mean {near}?", path.display()),
        None => format!("{}: the application has no setting {name} any more.", path.display()),
    });
    told.collect()
}

/// All answers, with those that files have. A `backup` answers what the file does not.
///
/// # Errors
/// A question has no answer yet, or a file cannot be read.
pub fn complete(
    path: &Path,
    settings: &[Setting],
    backup: Option<&Header>,
    events: &Events,
) -> Result<Answers, JobError> {
    let mut given = given(path, settings)?;
    unasked(path, &given, settings).into_iter().for_each(|message| events.emit(Event::Warning { message }));
    for setting in settings {
        let plain = backup.and_then(|backup| backup.answers.get(&setting.name)).filter(|_| !setting.secret).cloned();
        let secret = backup.and_then(|backup| backup.secrets.get(&setting.name)).filter(|_| setting.secret);
        let saved = plain
            .filter(|text| answers::unfit(setting, text).is_none())
            .or(secret.map(|secret| secret.0.expose_secret().to_owned()));
        if let Some(saved) = saved {
            given.entry(setting.name.clone()).or_insert(GivenAnswer::Text(saved));
        }
    }
    let unanswered = answers::unanswered(settings, &given);
    if !unanswered.is_empty() {
        let questions = unanswered.iter().map(|one| format!("{}: {}", one.name, answers::question(one)));
        let message =
            format!("{} does not answer all questions of the application; nothing was changed", path.display());
        return Err(JobError::new(Kind::File, message)
            .details(questions)
            .hint("kk app config asks these questions, and writes the file"));
    }
    let folder = path.parent().unwrap_or(Path::new(""));
    let open = |file: &str| {
        let path = folder.join(file);
        disk::read_text(&path, DocumentKind::Password)
            .map_err(|error| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error))
    };
    answers::complete(settings, &given, open)
}
