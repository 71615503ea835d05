//! A root of its own in which scripts that are meant for hosts are run for real: see `make.sh`.
//!
//! Whoever adds a check makes scripts with [`scripts_of`], gives them to [`run`], and looks at what was [`Seen`].

use std::collections::BTreeSet;
use std::fs;
use std::process::{Command, Stdio};

use kk::host::part::file_changes::look_script;
use kk::host::part::script::{RecordPaths, ResultMarker, apply_script};
use kk::host::part::{Content, File, GuardedCommand, Part};
use kk::host::{Script, Step};

/// The shells that hosts have as their `sh`.
pub const SHELLS: [&str; 2] = ["dash", "bash"];

/// A script, and what it is for.
pub struct Named {
    pub name: String,
    pub text: String,
}

/// What came of running scripts.
#[derive(Debug)]
pub struct Seen {
    /// A line for each time that the command `canary` was run: by which script, and with which words.
    pub canaries: Vec<String>,
    /// What happened to files of others (`kept`, and all whose name begins with `others`), line by line.
    pub moved: Vec<String>,
    /// Scripts that did not end in time, or that a signal ended.
    pub long: Vec<String>,
}

impl Seen {
    /// Insists that nothing of others was touched and nothing foreign ran.
    #[track_caller]
    pub fn assert_harmless(&self) {
        assert!(self.canaries.is_empty() && self.moved.is_empty() && self.long.is_empty(), "{self:#?}");
    }
}

/// Runs scripts one after the other in one root, under this shell. `setup` is run there before, as root, with the real
/// `/usr/bin/mount`.
///
/// # Panics
/// Where no root can be made that is apart from this machine: the test has not shown anything then.
pub fn run(shell: &str, setup: &str, scripts: &[Named]) -> Seen {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    for name in ["in", "out", "root"] {
        fs::create_dir(path(name)).unwrap();
    }
    fs::write(path("in/setup.sh"), format!("{setup}\n:\n")).unwrap();
    for (number, script) in scripts.iter().enumerate() {
        fs::write(path("in").join(format!("{number:05}.sh")), &script.text).unwrap();
    }
    let kinds = ["mnt", "pid", "net", "uts", "ipc"];
    let outside = kinds.map(|kind| fs::read_link(format!("/proc/self/ns/{kind}")).unwrap().display().to_string());
    let make = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/hostile/ground/make.sh");
    let output = Command::new("unshare")
        .args(["--mount", "--pid", "--net", "--uts", "--ipc", "--fork", "--kill-child", "sh", make])
        .arg(folder.path())
        .args([shell, &outside.join(" ")])
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let told = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.success() && path("out/ended").exists(),
        "scripts cannot be run apart from this machine, which takes root and namespaces of its own: {told}"
    );
    let lines = |name: &str| -> Vec<String> {
        fs::read_to_string(path("out").join(name)).unwrap_or_default().lines().map(str::to_owned).collect()
    };
    let named = |line: String| match line.get(..5).and_then(|number| number.parse::<usize>().ok()) {
        Some(number) => format!("{}: {line}", scripts[number].name),
        None => line,
    };
    let (before, after) = (lines("before"), lines("after"));
    assert!(!before.is_empty(), "there are no files of others");
    let gone = before.iter().filter(|line| !after.contains(line)).map(|line| format!("- {line}"));
    let new = after.iter().filter(|line| !before.contains(line)).map(|line| format!("+ {line}"));
    Seen {
        canaries: lines("ran").into_iter().map(named).collect(),
        moved: gone.chain(new).collect(),
        long: lines("long").into_iter().map(named).collect(),
    }
}

/// The scripts that make these steps hold, one for each part, so that one that fails keeps no other from being run. Those that
/// are in `known` already are left out.
///
/// Of commands both texts are run: the check first, whose answer does not count, and then what makes it hold. Nobody waits.
pub fn scripts_of(steps: &[(String, Step)], known: &mut BTreeSet<String>) -> Vec<Named> {
    let places = RecordPaths::default();
    let patience = regex::Regex::new("kk_patience=[0-9]+").unwrap();
    let mut scripts = Vec::new();
    for (host, step) in steps {
        for part in &step.parts {
            let part = match part {
                Part::Command(command) if is_repeated(&step.id, command, known) => continue,
                Part::Command(command) => Part::Command(GuardedCommand {
                    check: format!("(\n{}\n) || :\nfalse", command.check),
                    apply: patience.replace_all(&command.apply, "kk_patience=0").into_owned(),
                    timeout: std::time::Duration::from_secs(5),
                    settle: std::time::Duration::ZERO,
                    ..command.clone()
                }),
                part => part.clone(),
            };
            let name = format!("{host}, {}, {}", step.id, part.describe());
            // What a timer runs there later.
            if let Part::File(File { content: Content::Plain(text), mode: 0o755, .. }) = &part
                && known.insert(for_any_host(text))
            {
                scripts.push(Named { name: name.clone(), text: text.clone() });
            }
            let one = Step::new(step.id.clone(), "", vec![part]);
            for text in [
                apply_script(&one, &[0], &places, &ResultMarker::random()),
                look_script(&one, &[0], &places, &ResultMarker::random()),
            ] {
                let text = without_marker(text);
                if known.insert(for_any_host(&text)) {
                    scripts.push(Named { name: name.clone(), text });
                }
            }
        }
    }
    scripts
}

/// Most plans have the same commands, and to make their scripts takes longer than to run the few that differ.
fn is_repeated(step: &str, command: &GuardedCommand, known: &mut BTreeSet<String>) -> bool {
    let GuardedCommand { title, check, apply, input: None, change: None, waits: None, .. } = command else {
        return false;
    };
    !known.insert([check, apply, title, step].join("\0"))
}

/// Scripts that only ask.
pub fn asking(name: &str, script: &str, known: &mut BTreeSet<String>) -> Option<Named> {
    let text = Script::calling(script, std::time::Duration::from_secs(1)).expose().to_owned();
    known.insert(for_any_host(&text)).then(|| Named { name: name.to_owned(), text })
}

/// The same for all hosts of the sample: what differs in their names and addresses alone is run once.
fn for_any_host(text: &str) -> String {
    let named = |text: String, number: u8| {
        text.replace(&format!("node{number}"), "node").replace(&format!("192.0.2.1{number}"), "192.0.2.1")
    };
    (1..=4).fold(text.to_owned(), named)
}

/// The random word of a script is always another one.
fn without_marker(text: String) -> String {
    let marker = text.split_once("kk_marker=").and_then(|(_, rest)| rest.split_whitespace().next());
    match marker.map(str::to_owned) {
        Some(marker) => text.replace(&marker, "kk-marker"),
        None => text,
    }
}

/// The texts of commands and scripts that this shell cannot read, with what it says.
pub fn unreadable(shell: &str, steps: &[(String, Step)]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let mut texts = BTreeSet::new();
    for part in steps.iter().flat_map(|(_, step)| &step.parts) {
        match part {
            Part::Command(command) => texts.extend([command.check.as_str(), command.apply.as_str()]),
            Part::File(File { content: Content::Plain(text), mode: 0o755, .. }) => {
                texts.insert(text);
            }
            _ => {}
        }
    }
    for (number, text) in texts.iter().enumerate() {
        fs::write(folder.path().join(format!("{number}.sh")), text).unwrap();
    }
    let all = format!("for file in *.sh; do {shell} -n \"$file\" 2>&1 || head -n 5 \"$file\"; done");
    let output = Command::new(shell).args(["-c", &all]).current_dir(&folder).output().unwrap();
    String::from_utf8_lossy(&output.stdout).into_owned()
}
