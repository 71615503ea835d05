//! Chinese texts for items with a stable name, loaded from `manifests/text/zh.yaml`.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use serde::Deserialize;

use super::{Language, message_in};

const TEXT: &str = include_str!("../../manifests/text/zh.yaml");

/// All texts, keyed by the item that they belong to rather than by English wording.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HelpTexts {
    pub headings: ClapHeadings,
    /// Texts of arguments shared by several commands, by argument ID.
    pub arguments: BTreeMap<String, String>,
    /// Command → its texts. The root command is "kk"; subcommands omit that prefix: "create cluster".
    pub commands: BTreeMap<String, CommandTexts>,
    /// Job phases and plan stages. A key that ends with * matches all names with that prefix.
    pub phases: BTreeMap<String, String>,
    /// Steps on hosts, by ID, with the same wildcard rule.
    pub steps: BTreeMap<String, String>,
}

/// clap's built-in texts.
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
    /// The description of `--help` if `-h` shows the same text.
    pub help_alone: String,
    /// The description of `-h`.
    pub help: String,
    /// The description of `--help`.
    pub help_in_full: String,
    pub help_of_commands: String,
    /// Headings of the command groups in the top-level help.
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
    /// Texts of arguments that are specific to this command, or have a different meaning in it.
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

/// Returns the title of a job phase or plan stage in the current language.
pub fn phase(name: &str, title: &str) -> String {
    phase_in(Language::spoken(), name, title)
}

/// Like [`phase`], for the given language.
pub fn phase_in(language: Language, name: &str, title: &str) -> String {
    title_in(language, title, |catalogue| named(&catalogue.phases, name))
}

/// Like [`phase`], for a step on a host.
pub fn step(id: &str, title: &str) -> String {
    step_in(Language::spoken(), id, title)
}

/// Like [`step`], for the given language.
pub fn step_in(language: Language, id: &str, title: &str) -> String {
    title_in(language, title, |catalogue| named(&catalogue.steps, id))
}

/// A title's own translation comes first: stages of different commands share names, such as `backup`.
fn title_in(language: Language, title: &str, by_name: impl FnOnce(&HelpTexts) -> Option<String>) -> String {
    super::messages::own_title(language, title)
        .or_else(|| texts_in(language).and_then(by_name))
        .unwrap_or_else(|| message_in(language, title).into_owned())
}

/// Returns the catalogue of a language. Loaded once, and never for English.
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
