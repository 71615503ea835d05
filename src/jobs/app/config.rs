//! `kk app config`: prompts for the application settings that the site has not set, and writes them to its settings file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::bundled::Bundled;
use super::reached::demand;
use super::{refuse_name, settings};
use crate::application::Setting;
use crate::application::answers::{self, default_of, must_be_answered, unfit};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::jobs::bundle::open_bundle;
use crate::jobs::other_cluster::WhichCluster;
use crate::{language, say};

/// Prompts the user with a question and the default for an empty line. Returns `None` if there is no input.
pub type AskAnswer = Box<dyn Fn(&str, Option<&str>) -> Option<String>>;

/// The options of `kk app config`.
pub struct AppConfigOptions {
    pub cluster: WhichCluster,
    /// The bundle must be signed by one of these keys; used if no cluster file lists keys.
    pub keys: Vec<PathBuf>,
    pub bundle: Vec<PathBuf>,
    pub name: Option<String>,
    pub settings: Option<PathBuf>,
    pub ask: AskAnswer,
}

/// The result of `kk app config`.
pub struct AppConfigOutcome {
    pub path: PathBuf,
    /// Settings that were not in the file before.
    pub new: usize,
    /// Settings that still need a value.
    pub unanswered: Vec<String>,
}

/// Reads the bundle and the existing file, prompts, and adds the new values. Existing values are kept.
pub async fn run(options: &AppConfigOptions, events: &Events) -> Result<AppConfigOutcome, JobError> {
    let cluster = options.cluster.read()?;
    let demand = demand(&options.cluster, &cluster, &options.keys, events)?;
    if options.bundle.is_empty() {
        return Err(JobError::new(Kind::Usage, "name the bundle with the application: -a FILE"));
    }
    let (bundle, _) = open_bundle::demanded_bundle(&cluster, &options.bundle, demand, events).await?;
    let bundled = Bundled::of(&bundle)?;
    let name = options.name.clone().unwrap_or_else(|| bundled.name.clone());
    refuse_name(&name)?;
    let path = options.settings.clone().unwrap_or_else(|| settings::place(&cluster, &name));
    let (all, text) = (&bundled.spec.site_settings(), settings::text(&path)?);
    let given = settings::given(&path, text.as_deref(), all)?;
    settings::unasked(&path, &given, all).into_iter().for_each(|message| events.emit(Event::Warning { message }));
    let has_line =
        |one: &&Setting| text.iter().any(|text| text.lines().any(|line| line.starts_with(&format!("#{}:", one.name))));
    // Do not prompt for passwords that kk generates. A line, written once, explains how to override each.
    let is_new = |one: &&Setting| !given.contains_key(&one.name) && (must_be_answered(one) || !has_line(one));
    let new: Vec<&Setting> = all.iter().filter(is_new).collect();
    let mut answered = BTreeMap::new();
    let folder = path.parent().unwrap_or(Path::new(""));
    for setting in new.iter().filter(|one| one.file || !one.secret) {
        answered.extend(answer(setting, folder, &options.ask).map(|text| (setting.name.clone(), text)));
    }
    let unanswered = new.iter().filter(|one| must_be_answered(one) && !answered.contains_key(&one.name));
    let unanswered = unanswered.map(|one| one.name.clone()).collect();
    if !new.is_empty() {
        let version = &bundled.spec.version;
        let head = || say!("# Answers of this site for {name} {version}\n", name, version);
        // A setting that was left unset earlier is in the file as a comment.
        let before: String = text
            .unwrap_or_else(head)
            .lines()
            .filter(|line| !is_open(line, &new))
            .map(|line| format!("{line}\n"))
            .collect();
        let whole = before + &answers::lines(&new, &answered);
        settings::write(&path, &whole)?;
    }
    Ok(AppConfigOutcome { path, new: new.len(), unanswered })
}

/// Prompts until the value is valid. Empty input selects the default, if there is one.
fn answer(setting: &Setting, folder: &Path, ask: &AskAnswer) -> Option<String> {
    let mut question = answers::question(setting).to_owned();
    if !setting.choices.is_empty() {
        question += &format!(" ({})", setting.choices.join(", "));
    }
    if setting.file {
        question += &say!(" [name of the file]");
    }
    let default = default_of(setting);
    loop {
        let text = ask(&question, default.as_deref())?;
        let text = if text.is_empty() { default.clone()? } else { text };
        let trouble = match setting.file {
            true if folder.join(&text).is_file() => None,
            true => Some(say!("there is no file {text}", text)),
            false => unfit(setting, &text)
                .map(|reason| language::message(&format!("the value of {} {reason}", setting.name)).into_owned()),
        };
        match trouble {
            None => return Some(text),
            Some(trouble) => question = trouble,
        }
    }
}

/// Whether a line is the comment that `kk` writes for an unset setting.
fn is_open(line: &str, settings: &[&Setting]) -> bool {
    let name = line.strip_prefix('#').and_then(|rest| rest.split_once(':')).map(|(name, _)| name);
    name.is_some_and(|name| settings.iter().any(|one| one.name == name))
        || settings.iter().any(|one| line == format!("# {}", answers::question(one)))
}
