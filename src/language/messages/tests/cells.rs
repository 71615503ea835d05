//! Checks that table headings and cells have a Chinese text.

use std::fs;
use std::path::Path;

use regex::Regex;

use super::*;

/// Words that stay untranslated, and strings in `src/ui` that are not cells.
const KEPT: &[&str] = &[
    // Helm, Kubernetes and etcd use these names in Chinese too.
    "addon",
    "chart",
    "follower",
    "id",
    "leader",
    "learner",
    "term/index",
    // A directory and a thread.
    "/var/lib",
    "progress",
];

#[test]
fn every_cell_has_a_chinese_text() {
    let catalogue = MessageCatalogue::built_in().unwrap();
    let mut texts = Vec::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/ui"), &mut texts);
    assert!(texts.len() > 100, "the cells were not found: {texts:?}");
    let has = |text: &String| {
        let tables = [&catalogue.words, &catalogue.messages, &catalogue.composed, &catalogue.parts];
        tables.into_iter().any(|table| table.contains_key(text)) || KEPT.contains(&text.as_str())
    };
    let missing: Vec<_> = texts.iter().filter(|text| !has(text)).collect();
    assert!(missing.is_empty(), "manifests/text/messages.zh.yaml lacks these in its section `words`: {missing:#?}");
    let stale: Vec<_> = KEPT.iter().filter(|kept| !texts.iter().any(|text| text == *kept)).collect();
    assert!(stale.is_empty(), "KEPT has these for nothing: {stale:?}");
}

/// Collects the words that the code has in only one language.
fn collect(folder: &Path, texts: &mut Vec<String>) {
    let regex = |text: &str| Regex::new(text).unwrap();
    let (both, literal) =
        (regex(r#"//[^\n]*|say!\(\s*(in [^,]+,\s*)?"(?s:[^"\\]|\\.)*""#), regex(r#""((?:[^"\\]|\\.)*)""#));
    let words = regex("^(/?[a-z][a-z ,/]*[a-z]|[A-Z]{5,})$");
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let is_test = path.file_stem().is_some_and(|stem| stem == "tests");
        if path.is_dir() {
            collect(&path, texts);
        } else if path.extension().is_some_and(|end| end == "rs") && !is_test {
            let text = fs::read_to_string(path).unwrap();
            let code = both.replace_all(text.split("#[cfg(test)]").next().unwrap_or_default(), "").into_owned();
            let found =
                literal.captures_iter(&code).map(|found| found[1].to_owned()).filter(|text| words.is_match(text));
            texts.extend(found);
        }
    }
}
