//! The manual inside the binary: the guides, concepts and reference pages of `docs`, in English and Chinese. Pure.

mod examples;
mod render;

use std::cmp::Reverse;

use include_dir::{Dir, include_dir};
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::language::Language;

pub use examples::{CommandPage, Examples};
pub use render::{html, text};

static ENGLISH: [Dir<'_>; 3] = [
    include_dir!("$CARGO_MANIFEST_DIR/docs/guide"),
    include_dir!("$CARGO_MANIFEST_DIR/docs/concepts"),
    include_dir!("$CARGO_MANIFEST_DIR/docs/reference"),
];
static CHINESE: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/docs/zh");

/// This page repeats `--help`, and would match nearly every search.
const NOT_SEARCHED: &str = "cli";

/// A page, or a section of it with its subsections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The name of the page's file, without the extension.
    pub topic: &'static str,
    /// Empty for the whole page.
    pub anchor: String,
    pub heading: String,
    pub markdown: &'static str,
    /// The beginning of `markdown`, up to the next heading.
    own: &'static str,
}

impl Section {
    /// Returns the argument for `kk docs`: `etcd` or `etcd#status`.
    pub fn name(&self) -> String {
        if self.anchor.is_empty() { self.topic.to_owned() } else { format!("{}#{}", self.topic, self.anchor) }
    }
}

fn files(directory: &Dir<'static>) -> impl Iterator<Item = (&'static str, &'static str)> {
    directory.files().filter_map(|file| Some((file.path().file_stem()?.to_str()?, file.contents_utf8()?)))
}

fn topics() -> impl Iterator<Item = &'static str> {
    ENGLISH.iter().flat_map(files).map(|(topic, _)| topic)
}

/// The page first, then its sections. A page without a translation is in English.
fn sections(topic: &str, language: Language) -> Vec<Section> {
    let translated = files(&CHINESE).filter(|_| language == Language::Chinese);
    let mut pages = translated.chain(ENGLISH.iter().flat_map(files));
    let Some((topic, markdown)) = pages.find(|(name, _)| *name == topic) else { return Vec::new() };
    let (mut headings, mut in_heading) = (Vec::new(), false);
    for (event, range) in render::parser(markdown).into_offset_iter() {
        match (event, headings.last_mut()) {
            (Event::Start(Tag::Heading { level, .. }), _) => {
                headings.push((range.start, level, String::new()));
                in_heading = true;
            }
            (Event::End(TagEnd::Heading(_)), _) => in_heading = false,
            (Event::Text(text) | Event::Code(text), Some((_, _, heading))) if in_heading => heading.push_str(&text),
            _ => {}
        }
    }
    let section = |(index, (start, level, heading)): (usize, &(usize, _, String))| {
        let later = &headings[index + 1..];
        let until = |next: Option<&(usize, _, String)>| &markdown[*start..next.map_or(markdown.len(), |next| next.0)];
        Section {
            topic,
            anchor: if index == 0 { String::new() } else { anchor(heading) },
            heading: heading.clone(),
            markdown: until(later.iter().find(|next| next.1 <= *level)),
            own: until(later.first()),
        }
    };
    headings.iter().enumerate().map(section).collect()
}

/// Builds the anchor as GitHub does, so that the links in the pages work here too.
fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|one| one.is_alphanumeric() || [' ', '-', '_'].contains(one));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

/// All pages: the guides, then the concepts, then the reference.
pub fn pages(language: Language) -> Vec<Section> {
    topics().filter_map(|topic| sections(topic, language).into_iter().next()).collect()
}

/// The page or section with this [name](Section::name). An English anchor also finds the same section of a translation.
pub fn find(name: &str, language: Language) -> Option<Section> {
    let (topic, anchor) = name.split_once('#').unwrap_or((name, ""));
    let (own, english) = (sections(topic, language), sections(topic, Language::English));
    if let Some(found) = own.iter().find(|section| section.anchor == anchor) {
        return Some(found.clone());
    }
    let index = english.iter().position(|section| section.anchor == anchor)?;
    if own.len() == english.len() { own } else { english }.into_iter().nth(index)
}

/// The sections that have all words of `query`, the best first.
pub fn search(query: &str, language: Language) -> Vec<Section> {
    let query = query.to_lowercase();
    let words: Vec<&str> = query.split_whitespace().collect();
    let mut found = Vec::new();
    for topic in topics().filter(|topic| *topic != NOT_SEARCHED && !words.is_empty()) {
        for section in sections(topic, language) {
            let (heading, text) = (section.heading.to_lowercase(), section.own.to_lowercase());
            if words.iter().all(|word| text.contains(word) || topic.contains(word)) {
                let in_title = words.iter().filter(|word| heading.contains(**word) || topic.contains(**word)).count();
                let in_text: usize = words.iter().map(|word| text.matches(word).count()).sum();
                found.push((Reverse((heading == query, in_title, in_text)), section));
            }
        }
    }
    found.sort_by_key(|(rank, _)| *rank);
    found.into_iter().map(|(_, section)| section).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::Language::{Chinese, English};

    #[test]
    fn operators_find_recovery_ports_and_exit_codes() {
        for (language, query, name) in [
            (English, "etcd recovery", "etcd#disaster-recovery"),
            (English, "Ports", "create-cluster#ports"),
            (English, "exit codes", "exit-codes"),
            (Chinese, "etcd 灾难恢复", "etcd#灾难恢复"),
            (Chinese, "端口", "create-cluster#端口"),
            (Chinese, "退出码", "exit-codes"),
        ] {
            assert_eq!(search(query, language)[0].name(), name, "{query}");
        }
        assert_eq!(search(" ", English), []);
    }

    #[test]
    fn a_section_ends_at_the_next_heading_of_its_level() {
        let ports = find("create-cluster#ports", English).unwrap().markdown;
        assert!(ports.starts_with("## Ports") && ports.contains("6443") && !ports.contains("## Roles"), "{ports}");
        assert_eq!(find("etcd#disaster-recovery", Chinese).unwrap().heading, "灾难恢复");
        assert_eq!(find("etcd#nothing", English).or(find("../guide/etcd", English)), None);
    }

    #[test]
    fn each_topic_has_one_page_in_each_language() {
        let names: std::collections::BTreeSet<&str> = topics().collect();
        assert_eq!((pages(English).len(), pages(Chinese).len()), (names.len(), names.len()));
        assert!(files(&CHINESE).all(|(topic, _)| names.contains(topic)));
    }

    #[test]
    fn the_translation_has_the_same_exit_codes() {
        let codes = |language| {
            let rows = find("exit-codes", language).unwrap().markdown.lines();
            rows.filter_map(|row| row.split('|').nth(1)?.trim().parse::<u8>().ok()).collect::<Vec<_>>()
        };
        assert!(codes(English).contains(&130));
        assert_eq!(codes(Chinese), codes(English));
    }
}
