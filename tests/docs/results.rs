//! What `scripts/test all` has recorded: the result of each end-to-end case, and what the passing ones really ran.

use std::collections::BTreeMap;
use std::fs;

use super::pages::checkout;

/// The last result of a case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed,
    Failed,
    /// Skipped, or never run.
    Unknown,
}

/// Reads the table of `docs/test-results.md`.
pub fn outcomes() -> BTreeMap<String, Outcome> {
    let page = fs::read_to_string(checkout().join("docs/test-results.md")).unwrap();
    let rows = page.lines().filter_map(|line| line.strip_prefix("| `")?.split_once("` | "));
    rows.map(|(case, cells)| {
        let outcome = match cells.split('|').next().unwrap().trim() {
            "passed" | "partial" => Outcome::Passed,
            "failed" => Outcome::Failed,
            "skipped" | "not run" => Outcome::Unknown,
            other => panic!("docs/test-results.md: {case} has the unknown result {other:?}"),
        };
        (case.to_owned(), outcome)
    })
    .collect()
}

/// Returns the case and the value of each line of this kind (`kk`, `kubernetes`, `os`) in `tests/e2e/recorded.tsv`. A case whose last run
/// did not pass proves nothing.
pub fn recorded(kind: &str) -> Vec<(String, String)> {
    let outcomes = outcomes();
    let text = fs::read_to_string(checkout().join("tests/e2e/recorded.tsv")).unwrap();
    text.lines()
        .map(|line| line.split_once('\t').unwrap_or_else(|| panic!("tests/e2e/recorded.tsv: no tab in {line:?}")))
        .filter(|(case, _)| outcomes.get(*case) == Some(&Outcome::Passed))
        .filter_map(|(case, fact)| Some((case.to_owned(), fact.strip_prefix(kind)?.strip_prefix(' ')?.to_owned())))
        .collect()
}

#[test]
fn the_table_has_one_row_for_each_case() {
    let mut cases: Vec<String> = fs::read_dir(checkout().join("tests/e2e/cases"))
        .unwrap()
        .map(|entry| entry.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned())
        .collect();
    cases.sort();
    let rows: Vec<String> = outcomes().into_keys().collect();
    assert_eq!(rows, cases, "scripts/test all CASE adds the row of a new case to docs/test-results.md");
}
