//! Chinese errors, hints, warnings and findings, loaded from `manifests/text/messages.zh.yaml`.
//!
//! Messages are created in English for journals, logs and JSON, and translated for display. [`message`] finds the template that a formatted
//! message came from, and inserts its values into the Chinese text. Names, paths and command output stay unchanged. A message without a
//! translation stays English.

mod template;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap};
use std::fmt::Display;
use std::sync::OnceLock;

use aho_corasick::AhoCorasick;
use serde::Deserialize;

use super::Language;
use template::{MessageTemplate, are_names};

const TEXT: &str = include_str!("../../../manifests/text/messages.zh.yaml");
/// Maximum nesting depth of messages.
const DEEPEST: usize = 6;
/// Longer lines are not translated.
const LONGEST: usize = 8 << 10;
/// Maximum number of positions at which a line is split.
const MOST_PARTS: usize = 8;

/// English templates and their Chinese texts.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct MessageCatalogue {
    /// Messages that appear literally in the code.
    messages: BTreeMap<String, String>,
    /// Whole messages that the code assembles from pieces.
    composed: BTreeMap<String, String>,
    /// Titles of the actions on hosts, as shown in plans.
    parts: BTreeMap<String, String>,
    /// Headings and cells of tables.
    words: BTreeMap<String, String>,
    /// The templates of [`crate::say!`].
    texts: BTreeMap<String, String>,
}

/// The catalogue, indexed for searching.
struct Messages {
    whole: HashMap<String, String>,
    /// English and Chinese templates, those with the most literal text first.
    templates: Vec<(MessageTemplate, MessageTemplate)>,
    /// Finds the templates whose longest literal occurs in a text.
    signs: AhoCorasick,
    words: BTreeMap<String, String>,
    texts: BTreeMap<String, String>,
}

/// Fills the translation of a template of [`crate::say!`]. Returns `None` for English.
pub fn translated(language: Language, template: &str, values: &[(&str, &dyn Display)]) -> Option<String> {
    let value = |name: &str| values.iter().find(|(known, _)| *known == name).map(|(_, value)| value.to_string());
    let translation = MessageTemplate::new(texts_in(language)?.texts.get(template)?);
    Some(translation.fill(|name, _| value(name).unwrap_or_default()))
}

/// Translates a formatted message into the current language. Each line, and each cause in an error chain, is translated separately.
pub fn message(text: &str) -> Cow<'_, str> {
    message_in(Language::spoken(), text)
}

/// Translates a table heading or cell into the current language.
pub fn word(text: &str) -> Cow<'_, str> {
    word_in(Language::spoken(), text)
}

/// Like [`word`], for a page, whose language may differ from the terminal's.
pub fn word_in(language: Language, text: &str) -> Cow<'_, str> {
    match texts_in(language).and_then(|messages| messages.words.get(text)) {
        Some(word) => Cow::Borrowed(word),
        None => message_in(language, text),
    }
}

/// Like [`message`], for the given language.
pub fn message_in(language: Language, text: &str) -> Cow<'_, str> {
    texts_in(language).and_then(|messages| messages.lines(text, 0)).map_or(Cow::Borrowed(text), Cow::Owned)
}

fn texts_in(language: Language) -> Option<&'static Messages> {
    static READ: OnceLock<Option<Messages>> = OnceLock::new();
    match language {
        Language::English => None,
        Language::Chinese => READ.get_or_init(|| Messages::new(MessageCatalogue::built_in().ok()?)).as_ref(),
    }
}

/// The translation of a title, if the section `messages` has one. Templates of parts, such as "Pull {reference}", match too much.
pub(super) fn own_title(language: Language, title: &str) -> Option<String> {
    static READ: OnceLock<Option<Messages>> = OnceLock::new();
    let read = || {
        let all = MessageCatalogue::built_in().ok()?;
        Messages::new(MessageCatalogue { composed: BTreeMap::new(), parts: BTreeMap::new(), ..all })
    };
    match language {
        Language::English => None,
        Language::Chinese => READ.get_or_init(read).as_ref()?.sentence(title, 0),
    }
}

impl MessageCatalogue {
    fn built_in() -> Result<Self, serde_saphyr::Error> {
        serde_saphyr::from_str(TEXT)
    }
}

impl Messages {
    fn new(catalogue: MessageCatalogue) -> Option<Self> {
        let (mut whole, mut templates) = (HashMap::new(), Vec::new());
        for (english, chinese) in [&catalogue.messages, &catalogue.composed, &catalogue.parts].into_iter().flatten() {
            let (english, chinese) = (MessageTemplate::new(english), MessageTemplate::new(chinese));
            match english.whole() {
                Some(text) => drop(whole.insert(text.to_owned(), chinese.fill(|_, _| String::new()))),
                None => templates.push((english, chinese)),
            }
        }
        templates.sort_by_key(|(english, _)| std::cmp::Reverse((english.letters, english.sign().map_or(0, str::len))));
        let signs = AhoCorasick::new(templates.iter().filter_map(|(english, _)| english.sign())).ok()?;
        // Each template has exactly one pattern, so their indices match.
        let MessageCatalogue { words, texts, .. } = catalogue;
        (signs.patterns_len() == templates.len()).then_some(Self { whole, templates, signs, words, texts })
    }

    /// Translates a text line by line. Like the methods below, returns `None` if nothing has a translation.
    fn lines(&self, text: &str, depth: usize) -> Option<String> {
        if !text.contains('\n') {
            return self.line(text, depth);
        }
        if let Some(chinese) = self.sentence(text, depth) {
            return Some(chinese);
        }
        let mut changed = false;
        let mut line = |line: &str| {
            let own = line.trim_start();
            // Quoted command output is not translated.
            let chinese = if own.starts_with("| ") { None } else { self.line(own, depth) };
            changed |= chinese.is_some();
            format!("{}{}", &line[..line.len() - own.len()], chinese.as_deref().unwrap_or(own))
        };
        let lines: Vec<String> = text.split('\n').map(&mut line).collect();
        changed.then(|| lines.join("\n"))
    }

    /// Translates one message, or several separated by colons or semicolons.
    fn line(&self, text: &str, depth: usize) -> Option<String> {
        if depth > DEEPEST || text.len() > LONGEST || text.is_empty() {
            return None;
        }
        // `swap is on [swap]`: the name of a check is not translated.
        if let Some((head, check)) = text.strip_suffix(']').and_then(|text| text.rsplit_once(" ["))
            && check.bytes().all(|letter| letter.is_ascii_lowercase() || letter == b'-')
        {
            return Some(format!("{} [{check}]", self.line(head, depth + 1)?));
        }
        if let Some(chinese) = self.sentence(text, depth).or_else(|| self.about(text, depth)) {
            return Some(chinese);
        }
        for between in [": ", "; "] {
            for (at, _) in text.match_indices(between).take(MOST_PARTS) {
                let (head, tail) = (&text[..at], &text[at + between.len()..]);
                let names = between == ": " && are_names(head);
                let begun = if names { None } else { self.sentence(head, depth) };
                if !names && begun.is_none() && self.sentence(tail, depth).is_none() {
                    continue;
                }
                let ended = self.line(tail, depth + 1);
                if begun.is_some() || ended.is_some() {
                    let (head, tail) = (begun.as_deref().unwrap_or(head), ended.as_deref().unwrap_or(tail));
                    let between = if begun.is_none() {
                        between
                    } else if between == ": " {
                        "："
                    } else {
                        "；"
                    };
                    return Some(format!("{head}{between}{tail}"));
                }
            }
        }
        None
    }

    /// Translates a message that starts with a name or ends with a remark: `/etc/hosts cannot be read`, `line 3 is missing`, `image nginx
    /// (addon shop)`.
    fn about(&self, text: &str, depth: usize) -> Option<String> {
        if let Some((head, remark)) = text.strip_suffix(')').and_then(|text| text.rsplit_once(" (")) {
            let (head, remark) =
                (self.line(head, depth + 1)?, self.line(remark, depth + 1).unwrap_or(remark.to_owned()));
            return Some(format!("{head}（{remark}）"));
        }
        let (name, said) = text.split_once(' ')?;
        if name == "line" {
            let (number, said) = said.split_once(' ')?;
            number.parse::<usize>().ok()?;
            return Some(format!("第 {number} 行{}", self.sentence(said, depth)?));
        }
        let is_name = name.contains(|letter: char| "/.:[_-\"".contains(letter) || letter.is_ascii_digit());
        is_name.then(|| self.sentence(said, depth)).flatten().map(|said| format!("{name} {said}"))
    }

    fn sentence(&self, text: &str, depth: usize) -> Option<String> {
        if let Some(chinese) = self.whole.get(text) {
            return Some(chinese.clone());
        }
        let mut near: Vec<usize> =
            self.signs.find_overlapping_iter(text).map(|found| found.pattern().as_usize()).collect();
        near.sort_unstable();
        near.dedup();
        near.into_iter().find_map(|at| {
            let (english, chinese) = self.templates.get(at)?;
            let values = english.values(text)?;
            Some(chinese.fill(|name, kept| {
                let value = values.iter().find(|(known, _)| *known == name).map_or("", |(_, value)| *value);
                let told = if kept { None } else { self.lines(value, depth + 1) };
                told.unwrap_or_else(|| value.to_owned())
            }))
        })
    }
}
