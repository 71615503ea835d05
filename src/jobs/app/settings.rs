//! The file with a site's settings for an application: `shop.settings.yaml` next to the cluster file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use secrecy::ExposeSecret;

use super::certificate::CertificateFiles;
use crate::application::answers::{self, Answers, CERTIFICATE, FromFile, GivenAnswer, GivenAnswers, unfit};
use crate::application::{ApplicationSpec, Setting, binary};
use crate::backup::archive::Header;
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::yaml::{LoadError, nearest};

/// Returns the default path of an application's settings file.
pub fn place(cluster: &Cluster, name: &str) -> PathBuf {
    cluster.path.parent().unwrap_or(Path::new("")).join(format!("{name}.settings.yaml"))
}

/// Reads the file; `None` if it does not exist.
pub fn text(path: &Path) -> Result<Option<String>, JobError> {
    match disk::read_text(path, DocumentKind::Values) {
        Ok(text) => Ok(Some(text)),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error)),
    }
}

/// Parses the values in the file's text; empty if there is no file.
pub fn given(path: &Path, text: Option<&str>, settings: &[Setting]) -> Result<GivenAnswers, JobError> {
    answers::parse(&path.display().to_string(), text.unwrap_or_default(), settings)
        .map_err(|diagnostics| files::faulty(LoadError::Faulty { path: path.to_owned(), diagnostics }))
}

pub fn write(path: &Path, text: &str) -> Result<(), JobError> {
    files::write_whole(path, text.as_bytes(), FileAccess::Private)
}

/// Returns the file's text with these values from the command line applied.
pub fn with_values(
    path: &Path,
    spec: &ApplicationSpec,
    values: &BTreeMap<String, String>,
) -> Result<Option<String>, JobError> {
    let (mut text, settings) = (text(path)?, spec.site_settings());
    for (name, value) in values {
        let usage = |message: String| JobError::new(Kind::Usage, message);
        let known = || settings.iter().map(|setting| setting.name.as_str()).collect::<Vec<_>>().join(", ");
        let setting = settings.iter().find(|setting| setting.name == *name);
        let setting =
            setting.ok_or_else(|| usage(format!("the application has no setting {name:?}, only {}", known())))?;
        let value = if setting.secret || setting.file {
            let file = value
                .strip_prefix('@')
                .ok_or_else(|| usage(format!("write {name}=@FILE: its value is read from a file")))?;
            std::path::absolute(file)
                .map_err(|error| usage(format!("{file} cannot be read")).because(error))?
                .display()
                .to_string()
        } else {
            unfit(setting, value)
                .map_or(Ok(value.clone()), |reason| Err(usage(format!("the value of {name} {reason}"))))?
        };
        text = Some(answers::replace(text.as_deref().unwrap_or_default(), setting, &value));
    }
    Ok(text)
}

/// Finds values for settings that the application does not have: from an earlier version, or misspelled.
pub fn unasked(path: &Path, given: &GivenAnswers, settings: &[Setting]) -> Vec<String> {
    let known = || settings.iter().map(|setting| setting.name.as_str());
    let unasked = given.keys().filter(|name| known().all(|known| known != name.as_str()));
    let told = unasked.map(|name| match nearest(name, known()) {
        Some(near) => format!("{}: the application has no setting {name}. Did you mean {near}?", path.display()),
        None => format!("{}: the application has no setting {name} any more.", path.display()),
    });
    told.collect()
}

/// The source of values that the file does not set.
#[derive(Clone, Copy)]
pub enum Fallback<'a> {
    Defaults,
    Backup(&'a Header),
    /// The values of the running version.
    Running(&'a BTreeMap<String, String>),
}

/// The site's values for an application.
pub struct SiteSettings {
    pub answers: Answers,
    /// `None` means a certificate from kk's CA.
    pub certificate: Option<CertificateFiles>,
}

/// Resolves all values, from the text of the file at `path` and the files that it refers to. Fails if a required value is missing or a file
/// cannot be read.
pub fn complete(
    path: &Path,
    text: Option<&str>,
    spec: &ApplicationSpec,
    fallback: Fallback<'_>,
    events: &Events,
) -> Result<SiteSettings, JobError> {
    let (settings, all) = (&spec.settings, spec.site_settings());
    let mut given = given(path, text, &all)?;
    unasked(path, &given, &all).into_iter().for_each(|message| events.emit(Event::Warning { message }));
    for setting in settings {
        let saved = match fallback {
            Fallback::Defaults => None,
            Fallback::Backup(backup) if setting.secret => {
                backup.secrets.get(&setting.name).map(|secret| secret.0.expose_secret())
            }
            Fallback::Backup(backup) => backup.answers.get(&setting.name).map(String::as_str),
            Fallback::Running(answers) => answers.get(&setting.name).map(String::as_str),
        };
        if let Some(saved) = saved.filter(|text| setting.secret || unfit(setting, text).is_none()) {
            given.entry(setting.name.clone()).or_insert(GivenAnswer::Text(saved.to_owned()));
        }
    }
    let mut unanswered = answers::unanswered(settings, &given);
    // The cluster has the secret files of the running version.
    unanswered.retain(|setting| !(setting.secret && matches!(fallback, Fallback::Running(_))));
    if !unanswered.is_empty() {
        let questions = unanswered.iter().map(|one| format!("{}: {}", one.name, answers::question(one)));
        let message = format!("{} lacks required settings of the application; nothing was changed", path.display());
        return Err(JobError::new(Kind::File, message)
            .details(questions)
            .hint("kk app config asks these questions, and writes the file"));
    }
    let directory = path.parent().unwrap_or(Path::new(""));
    let open = |file: &str| {
        let path = directory.join(file);
        let is_file = |one: &Setting| {
            one.file && given.get(&one.name) == Some(&GivenAnswer::File(FromFile { file: file.into() }))
        };
        let text = match settings.iter().any(is_file) {
            true => disk::read(&path, DocumentKind::Password).map(binary::text_of),
            false => disk::read_text(&path, DocumentKind::Password),
        };
        text.map_err(|error| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error))
    };
    let file = |name: &str| match given.get(name).filter(|_| !spec.https.is_empty()) {
        Some(GivenAnswer::File(from)) => Some(directory.join(&from.file)),
        _ => None,
    };
    let certificate = match CERTIFICATE.map(file) {
        [Some(certificate), Some(key)] => Some(CertificateFiles { certificate, key }),
        [None, None] => None,
        _ => return Err(JobError::new(Kind::File, format!("{} needs both tlsCertificate and tlsKey", path.display()))),
    };
    Ok(SiteSettings { answers: answers::complete(settings, &given, open)?, certificate })
}
