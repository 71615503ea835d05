//! A root of its own in which scripts that are meant for hosts are run for real: see `make.sh`.
//!
//! Whoever adds a check makes scripts with [`scripts_of`], gives them to [`run`], and looks at what was [`Seen`].

use std::collections::BTreeSet;
use std::fs;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use kk::host::part::file_changes::look_script;
use kk::host::part::script::{RecordPaths, ResultMarker, apply_script};
use kk::host::part::{Content, File, GuardedCommand, Part};
use kk::host::{Script, Step};
use regex::Regex;
use secrecy::ExposeSecret;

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
    static PATIENCE: LazyLock<Regex> = LazyLock::new(|| Regex::new("kk_patience=[0-9]+").unwrap());
    let mut scripts = Vec::new();
    for (host, step) in steps {
        for part in &step.parts {
            if !is_new(known, &identity(&step.id, part)) {
                continue;
            }
            let part = match part {
                Part::Command(command) => Part::Command(GuardedCommand {
                    check: format!("(\n{}\n) || :\nfalse", command.check),
                    apply: PATIENCE.replace_all(&command.apply, "kk_patience=0").into_owned(),
                    timeout: std::time::Duration::from_secs(5),
                    settle: std::time::Duration::ZERO,
                    ..command.clone()
                }),
                part => part.clone(),
            };
            let name = format!("{host}, {}, {}", step.id, part.describe());
            // What a timer runs there later.
            if let Part::File(File { content: Content::Plain(text), mode: 0o755, .. }) = &part
                && is_new(known, &for_any_host(text))
            {
                scripts.push(Named { name: name.clone(), text: text.clone() });
            }
            let one = Step::new(step.id.clone(), "", vec![part]);
            for text in [
                apply_script(&one, &[0], &places, &ResultMarker::random()),
                look_script(&one, &[0], &places, &ResultMarker::random()),
            ] {
                let text = without_marker(text);
                if is_new(known, &for_any_host(&text)) {
                    scripts.push(Named { name: name.clone(), text });
                }
            }
        }
    }
    scripts
}

/// Adds a text to those that are known. They are long and begin alike, so only their digests are kept and compared.
fn is_new(known: &mut BTreeSet<String>, text: &str) -> bool {
    known.insert(blake3::hash(text.as_bytes()).to_string())
}

/// Everything that the scripts of a part depend on. Most plans have the same parts, and making their scripts takes longer than running
/// the few that differ.
fn identity(step: &str, part: &Part) -> String {
    match part {
        Part::File(File { path, content, mode, owner }) => {
            format!("{step}\0{path}\0{mode}\0{owner}\0{}", text_of(content))
        }
        Part::Command(GuardedCommand { title, check, apply, input, change, waits, timeout: _, settle: _ }) => {
            format!("{step}\0{title}\0{check}\0{apply}\0{:?}\0{change:?}\0{waits:?}", input.as_ref().map(text_of))
        }
        other => format!("{step}\0{other:?}"),
    }
}

pub fn text_of(content: &Content) -> &str {
    match content {
        Content::Plain(text) => text,
        Content::Secret(text) => text.expose_secret(),
    }
}

/// Scripts that only ask.
pub fn asking(name: &str, script: &str, known: &mut BTreeSet<String>) -> Option<Named> {
    let text = Script::calling(script, std::time::Duration::from_secs(1)).expose().to_owned();
    is_new(known, &for_any_host(&text)).then(|| Named { name: name.to_owned(), text })
}

/// The same for all hosts of the sample: what differs in their names and addresses alone is run once.
fn for_any_host(text: &str) -> String {
    static HOST: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"(node|192\.0\.2\.1)[1-4]").unwrap());
    HOST.replace_all(text, "$1").into_owned()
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
