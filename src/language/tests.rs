//! Tests language selection, and that the catalogue covers every named item.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use super::Language::{self, Chinese, English};
use super::catalogue::HelpTexts;

fn of(variables: &[(&str, &str)]) -> Language {
    Language::of(|name| variables.iter().find(|(known, _)| *known == name).map(|(_, value)| (*value).to_owned()))
}

#[test]
fn kk_lang_decides_and_the_locale_where_it_is_not_set() {
    let cases: [(&[(&str, &str)], Language); 8] = [
        (&[], English),
        (&[("LANG", "zh_CN.UTF-8")], Chinese),
        (&[("LANG", "zh_CN")], Chinese),
        (&[("LANG", "zh_CN.utf8"), ("LC_MESSAGES", "en_US.UTF-8")], English),
        (&[("LANG", "en_US.UTF-8"), ("LC_ALL", "zh_CN.UTF-8")], Chinese),
        (&[("LANG", "zh_CN.UTF-8"), ("LC_ALL", "")], Chinese),
        (&[("LANG", "zh_CN.UTF-8"), ("KK_LANG", "en")], English),
        (&[("LANG", "C"), ("KK_LANG", "zh")], Chinese),
    ];
    for (variables, language) in cases {
        assert_eq!(of(variables), language, "{variables:?}");
    }
}

#[test]
fn chinese_is_written_where_it_can_be_shown() {
    assert_eq!(of(&[("LANG", "zh_CN.GB18030")]), English);
    assert_eq!(of(&[("LANG", "zh_CN.UTF-8"), ("TERM", "linux")]), English);
    assert_eq!(of(&[("LANG", "zh_CN.UTF-8"), ("TERM", "linux"), ("KK_LANG", "zh")]), Chinese);
}

/// Steps whose English title names their target host. They run on a different host, so that name must stay visible.
const ENGLISH: [&str; 6] =
    ["nodes/delete", "nodes/drain", "upgrade/back", "upgrade/put-back", "upgrade/set-aside", "upgrade/settled"];

#[test]
fn every_phase_and_step_has_a_chinese_text_and_no_text_is_left_over() {
    let catalogue = HelpTexts::built_in().unwrap();
    let mut source = String::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), &mut source);
    let mut faults = Vec::new();
    let kinds: [(&str, &[&str], &BTreeMap<String, String>); 2] = [
        ("phases", &["stage(", "phase(", "race(", "PhaseStarted { name: "], &catalogue.phases),
        ("steps", &["Step::new("], &catalogue.steps),
    ];
    for (what, calls, texts) in kinds {
        let names = calls.iter().flat_map(|call| first_arguments(&source, call)).collect::<BTreeSet<_>>();
        assert!(names.len() > 20, "the {what} were not found: {names:?}");
        let lacking = names.iter().filter(|name| !texts.contains_key(*name) && !ENGLISH.contains(&name.as_str()));
        faults.extend(lacking.map(|name| format!("missing: {what}.{name}")));
        // The steps of operators are named after their stage.
        let is_used = |key: &str| {
            let tail = key.rsplit('/').next().unwrap_or(key);
            [format!("\"{key}"), format!("\"{tail}\""), format!("/{tail}\"")].iter().any(|text| source.contains(text))
        };
        let gone = texts.keys().filter(|key| !is_used(key.trim_end_matches('*')));
        faults.extend(gone.map(|name| format!("superfluous: {what}.{name}")));
    }
    assert!(faults.is_empty(), "manifests/text/zh.yaml does not fit the code:\n{}", faults.join("\n"));
}

/// Returns the literal first arguments of these calls; `etcd-*` for `format!("etcd-{version}")`.
fn first_arguments(source: &str, call: &str) -> Vec<String> {
    let literal = |(at, _): (usize, &str)| {
        let rest = source[at + call.len()..].trim_start();
        let rest = rest.strip_prefix("format!(").unwrap_or(rest).strip_prefix('"')?;
        let name = rest.split('"').next()?;
        Some(name.split_once('{').map_or_else(|| name.to_owned(), |(begin, _)| format!("{begin}*")))
    };
    source.match_indices(call).filter_map(literal).filter(|name| !name.is_empty()).collect()
}

/// Collects all non-test code.
fn collect(folder: &Path, source: &mut String) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let is_test = path.file_stem().is_some_and(|name| name == "tests");
        if path.is_dir() && !is_test {
            collect(&path, source);
        } else if path.extension().is_some_and(|end| end == "rs") && !is_test {
            let text = fs::read_to_string(path).unwrap();
            source.push_str(text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default());
        }
    }
}

#[test]
fn stages_that_share_a_name_keep_their_own_titles() {
    let title = |name, title| super::catalogue::phase_in(Chinese, name, title);
    assert_eq!(title("backup", "Back up the data of store/db"), "备份 store/db 的数据");
    assert_eq!(title("backup", "Back up the registry"), "备份镜像仓库");
    assert_eq!(title("images", "Pull images"), "镜像");
}
