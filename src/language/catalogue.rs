//! The Chinese texts of what has a stable name: data in `manifests/text/zh.yaml`.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use serde::Deserialize;

use super::{Language, message_in};

const TEXT: &str = include_str!("../../manifests/text/zh.yaml");

/// Every text by what it belongs to, and not by its English wording.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HelpTexts {
    pub headings: ClapHeadings,
    /// Texts of arguments that several commands have, by the argument's id.
    pub arguments: BTreeMap<String, String>,
    /// Command → its texts. The name of `kk` itself is "kk", that of others has no "kk": "create cluster".
    pub commands: BTreeMap<String, CommandTexts>,
    /// Parts of a job and stages of a plan. A key that ends with * has one text for all names that begin so.
    pub phases: BTreeMap<String, String>,
    /// Steps on hosts, by their ids, likewise.
    pub steps: BTreeMap<String, String>,
}

/// What clap says by itself.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClapHeadings {
    pub usage: String,
    pub commands: String,
    pub arguments: String,
    pub options: String,
    pub environment: String,
    pub default: String,
    pub values: String,
    /// What `--help` says about itself where `-h` shows as much.
    pub help_alone: String,
    /// What `-h` says about itself.
    pub help: String,
    /// What `--help` says about itself.
    pub help_in_full: String,
    pub help_of_commands: String,
    /// Above the groups of commands in the help of `kk` itself.
    pub first_delivery: String,
    pub prepare: String,
    pub install: String,
    pub operate: String,
    pub program: String,
    pub version: String,
}

/// The texts of one command.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommandTexts {
    /// The first line is what `-h` and the list of commands show; `--help` shows all.
    pub help: String,
    /// Texts of arguments that this command alone has, or means in its own way.
    #[serde(default)]
    pub arguments: BTreeMap<String, String>,
}

impl HelpTexts {
    /// The catalogue that this `kk` was built with.
    pub fn built_in() -> Result<Self, serde_saphyr::Error> {
        serde_saphyr::from_str(TEXT)
    }

    /// The text of an argument of a command.
    pub fn argument(&self, command: &str, id: &str) -> Option<&str> {
        let own = self.commands.get(command).and_then(|texts| texts.arguments.get(id));
        own.or_else(|| self.arguments.get(id)).map(String::as_str)
    }
}

/// A part of a job or a stage of a plan: its text where Chinese is spoken, and else the English title.
pub fn phase(name: &str, title: &str) -> String {
    phase_in(Language::spoken(), name, title)
}

/// The same in this language.
pub fn phase_in(language: Language, name: &str, title: &str) -> String {
    title_in(language, title, |catalogue| named(&catalogue.phases, name))
}

/// The same for a step on a host.
pub fn step(id: &str, title: &str) -> String {
    step_in(Language::spoken(), id, title)
}

/// The same in this language.
pub fn step_in(language: Language, id: &str, title: &str) -> String {
    title_in(language, title, |catalogue| named(&catalogue.steps, id))
}

/// A title's own translation comes first: stages of different commands share names, such as `backup`.
fn title_in(language: Language, title: &str, by_name: impl FnOnce(&HelpTexts) -> Option<String>) -> String {
    super::messages::own_title(language, title)
        .or_else(|| texts_in(language).and_then(by_name))
        .unwrap_or_else(|| message_in(language, title).into_owned())
}

/// The catalogue of a language. It is read once, and never for English.
fn texts_in(language: Language) -> Option<&'static HelpTexts> {
    static READ: OnceLock<Option<HelpTexts>> = OnceLock::new();
    match language {
        Language::English => None,
        Language::Chinese => READ.get_or_init(|| HelpTexts::built_in().ok()).as_ref(),
    }
}

fn named(texts: &BTreeMap<String, String>, name: &str) -> Option<String> {
    let begins = |(key, text): (&String, &String)| Some(text.replace('*', name.strip_prefix(key.strip_suffix('*')?)?));
    texts.get(name).cloned().or_else(|| texts.iter().find_map(begins))
}
