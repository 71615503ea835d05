//! Every script that goes to a host, those that are put together from pieces included, passes shellcheck.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use kk::host::part::{Content, File, Part};

use super::every_field::{inventory, sample};
use super::fields::load;
use super::plans::{Kept, all_steps, questions};

/// What shellcheck says of how scripts are written, and not of faults:
/// - SC2016: texts for awk, jsonpath and Go templates are in single quotes, as they must be.
/// - SC2154, SC2034, SC2317: what a script gets from outside is set by whoever runs it, and of a file of functions not all are
///   called in each script.
/// - SC2015: `a && b || c` is meant as it is read, from left to right.
/// - SC2043: a loop over a list that may have one item.
/// - SC2174: `mkdir -p -m` is for the last directory alone, and those above are there.
const PASSED_OVER: &str = "SC2016,SC2154,SC2034,SC2317,SC2015,SC2043,SC2174";

/// Each text once, by what it is for.
fn scripts() -> BTreeMap<String, String> {
    let cluster = load(&sample()).expect("the sample is a cluster file");
    let inventory = serde_json::from_value(inventory()).unwrap();
    let steps = all_steps(&cluster, &inventory, &Kept::default()).expect("plans can be made");
    let mut scripts: BTreeMap<String, String> = BTreeMap::new();
    let mut add = |text: &str, name: String| {
        scripts.entry(text.to_owned()).or_insert(name);
    };
    for (_, step) in &steps {
        for part in &step.parts {
            let name = |what: &str| format!("{}: {what}: {}", step.id, part.describe());
            match part {
                Part::Command(command) => {
                    add(&command.check, name("check"));
                    add(&command.apply, name("apply"));
                }
                Part::File(File { content: Content::Plain(text), mode: 0o755, .. }) => add(text, name("file")),
                _ => {}
            }
        }
    }
    questions(&cluster).into_iter().for_each(|(name, text)| add(&text, name));
    scripts
}

#[test]
fn every_script_for_hosts_passes_shellcheck() {
    let (folder, scripts) = (tempfile::tempdir().unwrap(), scripts());
    assert!(scripts.len() > 100, "{}", scripts.len());
    let names: Vec<&String> = scripts.values().collect();
    for (number, text) in scripts.keys().enumerate() {
        fs::write(folder.path().join(format!("{number}.sh")), text).unwrap();
    }
    // Several at once: shellcheck uses one CPU.
    let all = format!(
        "ls | xargs -P 2 -n 40 shellcheck --norc -s sh -f gcc -S info -e {PASSED_OVER} | sort -t: -k1,1n -k2,2n; test -x \"$(command -v shellcheck)\""
    );
    let output = Command::new("sh").args(["-c", &all]).current_dir(&folder).output().unwrap();
    assert!(output.status.success(), "shellcheck is not installed: {}", String::from_utf8_lossy(&output.stderr));
    let told: Vec<String> = String::from_utf8_lossy(&output.stdout)
        .lines()
        .map(|line| {
            let (number, rest) = line.split_once(".sh:").unwrap_or((line, ""));
            let number: usize = number.parse().unwrap_or_default();
            let place = rest.split(':').next().and_then(|place| place.parse::<usize>().ok()).unwrap_or(1);
            let text = scripts.keys().nth(number).and_then(|text| text.lines().nth(place - 1)).unwrap_or_default();
            format!("{}\n  {rest}\n  {text}", names[number])
        })
        .collect();
    assert!(told.is_empty(), "{}", told.join("\n"));
}
