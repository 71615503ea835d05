//! Renders HTML pages from templates, with the texts in `manifests/text/pages.yaml`. Pure.
//!
//! Pages show data from hosts and bundles, so every value is escaped, and invisible characters are shown as code points.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use minijinja::syntax::SyntaxConfig;
use minijinja::value::{Serde, Value};
use minijinja::{
    AutoEscape, Environment, Error, ErrorKind, Output, State, UndefinedBehavior, context, escape_formatter,
};
use time::UtcOffset;

use crate::digest::Digest;
use crate::language::{Language, message_in, word_in};
use crate::{printable, quantity};

const WORDS: &str = include_str!("../../manifests/text/pages.yaml");
/// Filters the rows of a table. Pages name its digest in their Content Security Policy, so browsers run no other script.
const SCRIPT: &str = include_str!("filter.js");

/// Page → name → language → text.
type Words = BTreeMap<String, BTreeMap<String, BTreeMap<Language, String>>>;

#[derive(Clone, Copy, Debug)]
pub enum Page<'a> {
    /// The acceptance report, with its template, which a site can replace.
    Report(&'a str),
    Cluster,
    Manual,
    Sbom,
    Fleet,
}

impl<'a> Page<'a> {
    /// Returns the template and the text sections that it uses.
    fn source(self) -> (&'a str, &'static [&'static str]) {
        match self {
            Self::Report(template) => (template, &["report"]),
            Self::Cluster => (include_str!("cluster.html"), &["report", "cluster"]),
            Self::Manual => (include_str!("manual.html"), &["manual"]),
            Self::Sbom => (include_str!("sbom.html"), &["sbom"]),
            Self::Fleet => (include_str!("fleet.html"), &["fleet"]),
        }
    }

    /// Renders the page. Template filters: `said` translates messages from hosts and checks, `named` translates the subject of a check, and
    /// `clock` formats a time in `zone`.
    pub fn render(self, values: Value, language: Language, zone: UtcOffset) -> Result<String, Error> {
        let mut environment = Environment::new();
        let syntax =
            SyntaxConfig::builder().keep_trailing_newline(true).trim_blocks(true).lstrip_blocks(true).build()?;
        environment.set_syntax(syntax);
        environment.set_undefined_behavior(UndefinedBehavior::Strict);
        environment.set_auto_escape_callback(|_| AutoEscape::Html);
        environment.set_formatter(visible);
        environment.add_filter("said", move |text: String| word_in(language, &text).into_owned());
        environment.add_filter("named", move |text: String| message_in(language, &text).into_owned());
        environment.add_filter("clock", move |text: String| quantity::on_clock(&text, zone));

        let (template, sections) = self.source();
        let all: Words =
            serde_yaml::from_str(WORDS).map_err(|error| Error::new(ErrorKind::BadSerialization, error.to_string()))?;
        let words = sections.iter().filter_map(|section| all.get(*section)).flatten();
        let words: BTreeMap<_, _> = words.map(|(name, texts)| (name, texts.get(&language))).collect();
        let values = context! {
            t => Serde(words),
            language => language.name(),
            chinese => language == Language::Chinese,
            script => Value::from_safe_string(SCRIPT.to_owned()),
            script_digest => Value::from_safe_string(BASE64.encode(Digest::of(SCRIPT.as_bytes()).bytes())),
            ..values
        };
        Ok(environment.render_str(template, values)?.trim_start().to_owned())
    }
}

fn visible(out: &mut Output, state: &mut State, value: &Value) -> Result<(), Error> {
    match value.as_str() {
        Some(text) if !value.is_safe() => escape_formatter(out, state, &Value::from(printable::value(text))),
        _ => escape_formatter(out, state, value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_word_is_translated() {
        let words: Words = serde_yaml::from_str(WORDS).unwrap();
        let same = ["role-etcd", "check-etcd", "check-addons", "charts"];
        for (name, texts) in words.values().flatten().filter(|(name, _)| !same.contains(&name.as_str())) {
            assert!(
                !texts[&Language::English].is_empty() && !texts[&Language::Chinese].is_ascii(),
                "{name}: {texts:?}"
            );
        }
    }
}
