//! Checks that the actions on hosts have Chinese titles, because plans and errors show them.

use std::collections::BTreeSet;
use std::path::Path;

use regex::Regex;

use super::*;

/// Titles whose values are part of the sentence. Each complete sentence has its own translation.
const WHOLE: [&str; 2] = ["Restart pods {which} workloads, a few at a time", "Wait until pods {which} workloads run"];

#[test]
fn every_part_of_a_step_has_a_chinese_text() {
    let titles = titles(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/install"));
    assert!(titles.len() > 100, "the titles were not found: {titles:?}");
    let messages = messages();
    // Replace the placeholders with a name.
    let place = Regex::new(r"\{[^}]*\}").unwrap();
    let lacks = |title: &&String| messages.lines(&place.replace_all(title, "x1"), 0).is_none();
    let missing: Vec<_> = titles.iter().filter(lacks).filter(|title| !WHOLE.contains(&title.as_str())).collect();
    assert!(missing.is_empty(), "manifests/text/messages.zh.yaml lacks these in its section `parts`: {missing:#?}");
}

/// Collects the titles of commands and waits from the code in this directory.
fn titles(folder: &Path) -> BTreeSet<String> {
    let call = Regex::new(r#"Part::(?:command|wait)\(\s*(?:format!\(\s*)?"((?:[^"\\]|\\.)*)""#).unwrap();
    let mut files = Vec::new();
    source::collect(folder, &[], &mut files);
    let titles =
        |(_, code): &(String, String)| call.captures_iter(code).map(|call| call[1].to_owned()).collect::<Vec<_>>();
    files.iter().flat_map(titles).collect()
}
