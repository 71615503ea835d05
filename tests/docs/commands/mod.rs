//! Every command that a page shows: a `kk` that parses and is run somewhere, a script that is there, or a program that
//! readers have.

mod line;
mod usage;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use clap::Parser;

use self::usage::Commands;
use super::pages::{self, checkout};
use super::results;

/// Where a command that needs no cluster is run.
enum Run {
    /// By this test, in a directory with a bundle.
    Here,
    /// By this file of the integration tests, which holds the command as it is shown.
    Test(&'static str),
}

/// The `kk` commands of the pages that need no cluster, in an order in which they can be run. All others must be in the record of an
/// end-to-end case, or be declared in [`UNTESTED`].
const KK: &[(&str, Run)] = &[
    ("kk create manifest --with-kubernetes v1.35.4 --with-registry -f manifest.yaml", Run::Here),
    ("kk docs", Run::Here),
    ("kk docs etcd", Run::Here),
    ("kk docs etcd recovery", Run::Here),
    ("kk docs etcd 灾难恢复", Run::Test("cli.rs")),
    ("kk create application", Run::Test("export/applications.rs")),
    ("kk create application --from compose.yaml", Run::Test("export/applications.rs")),
    (
        "kk create manifest --with-kubernetes v1.35.4 --with-registry --with-addons monitoring,logging -f manifest.yaml",
        Run::Here,
    ),
    ("kk create cluster -a kubekey-artifact.tar.gz", Run::Test("export/this_machine.rs")),
    ("kk artifact export -m manifest.yaml -f cluster.yaml -o kubekey-artifact.tar.gz", Run::Test("export/carried.rs")),
    ("kk manifest find-images -m manifest.yaml -f cluster.yaml --write", Run::Test("export/find_images.rs")),
    ("kk artifact check-pins", Run::Test("export/pins.rs")),
    ("kk manifest find-images charts/shop deploy", Run::Test("export/find_images.rs")),
    ("kk artifact verify -a kubekey-artifact.tar.gz", Run::Here),
    ("kk artifact inspect -a kubekey-artifact.tar.gz", Run::Here),
    ("kk artifact convert -a kubekey-artifact.tar.gz", Run::Test("export/convert.rs")),
    ("kk artifact export -m manifest-converted.yaml -o bundle.tar.gz", Run::Test("export/convert.rs")),
    ("kk artifact sbom -a kubekey-artifact.tar.gz -o sbom.cdx.json", Run::Here),
    ("kk artifact sbom -a kubekey-artifact.tar.gz -o sbom.html", Run::Here),
    ("kk artifact diff kubekey-artifact.tar.gz next.tar.gz", Run::Here),
    ("kk artifact split -a kubekey-artifact.tar.gz --size 4G -o usb", Run::Here),
    ("kk artifact verify -a usb", Run::Here),
    ("kk artifact split -a kubekey-artifact.tar.gz --size 4G --only 1 -o usb", Run::Here),
    ("kk artifact verify --parts -a usb", Run::Here),
    ("kk artifact join -a usb -o joined.tar.gz", Run::Here),
    ("kk artifact images list -a kubekey-artifact.tar.gz 'registry.k8s.io/*'", Run::Test("serve/guide.rs")),
    ("kk artifact serve -a kubekey-artifact.tar.gz", Run::Test("serve/guide.rs")),
    (
        "kk artifact serve -a kubekey-artifact.tar.gz --listen 198.51.100.7:5000 --tls-cert serve.crt --tls-key serve.key",
        Run::Test("serve/guide.rs"),
    ),
    (
        "kk artifact images push -a kubekey-artifact.tar.gz --to registry.example.org/mirror --dry-run",
        Run::Test("serve/guide.rs"),
    ),
    (
        "kk artifact images push -a kubekey-artifact.tar.gz --to registry.example.org/mirror",
        Run::Test("serve/guide.rs"),
    ),
    ("kk artifact images push -a kubekey-artifact.tar.gz -f cluster.yaml", Run::Test("serve/guide.rs")),
    (
        "kk artifact images export -a kubekey-artifact.tar.gz --platform linux/amd64 -o images.tar",
        Run::Test("serve/guide.rs"),
    ),
    ("kk addon catalogue", Run::Here),
    ("kk version --show-supported-k8s", Run::Here),
    ("kk manifest lock -m manifest.yaml", Run::Test("export/foresight.rs")),
    ("kk cache path", Run::Here),
    ("kk cache list", Run::Here),
    ("kk cache prune --older-than 30d --yes", Run::Here),
    ("kk create config -f cluster.yaml", Run::Here),
    ("kk artifact import -f cluster.yaml -a kubekey-artifact.tar.gz", Run::Here),
    ("kk artifact import -f cluster.yaml -a delta.tar.gz", Run::Here),
    ("kk artifact store list -f cluster.yaml", Run::Here),
    ("kk config view -f cluster.yaml", Run::Here),
    ("kk completion bash > kk.bash", Run::Here),
    ("kk man man1", Run::Here),
    ("kk explain spec.network.calico", Run::Here),
    ("kk explain manifest.spec.components --recursive", Run::Here),
    ("kk config schema cluster > cluster.schema.json", Run::Here),
    ("kk config schema manifest > manifest.schema.json", Run::Here),
    ("kk precheck -f cluster.yaml", Run::Test("ssh/precheck.rs")),
    ("kk plugin list", Run::Here),
    ("kk config template haproxy.cfg > haproxy.cfg", Run::Here),
    ("kk upgrade plan --from v1.35.4 --to v1.36.3 --with-registry -m manifest-upgrade.yaml", Run::Here),
    ("kk history -f cluster.yaml", Run::Here),
    ("kk key generate -o release-key", Run::Test("trust.rs")),
    ("kk artifact sign -a kubekey-artifact.tar.gz --key release-key", Run::Test("trust.rs")),
    ("kk artifact verify -a kubekey-artifact.tar.gz --key release-key.pub", Run::Test("trust.rs")),
    ("kk key list -f cluster.yaml", Run::Test("trust.rs")),
    ("kk key generate -o next-key", Run::Test("trust.rs")),
    ("kk key endorse --key release-key next-key.pub", Run::Test("trust.rs")),
    ("kk receipt -f cluster.yaml", Run::Test("trust.rs")),
    ("kk receipt check receipt.txt --key east-1.pub", Run::Test("trust.rs")),
    ("kk sites add east-1 --key east-1.pub", Run::Test("sites.rs")),
    ("kk sites take kubekey-artifact.tar.gz", Run::Test("sites.rs")),
    ("kk sites take receipt.txt", Run::Test("sites.rs")),
    ("kk sites", Run::Test("sites.rs")),
    ("kk receipt -f cluster.yaml --all", Run::Test("sites.rs")),
    ("kk sites find CVE-2021-44228", Run::Test("sites.rs")),
    ("kk sites audit", Run::Test("sites.rs")),
    ("kk artifact audit -a kubekey-artifact.tar.gz --advisories advisories", Run::Test("sites.rs")),
    ("kk artifact audit -f cluster.yaml --advisories advisories", Run::Test("sites.rs")),
    ("kk sites find advisory.json --advisory", Run::Test("sites.rs")),
    ("kk sites export -m manifest.yaml -o deltas", Run::Test("sites.rs")),
    ("kk sites -o sites.html", Run::Test("sites.rs")),
    ("kk history -f cluster.yaml --verify --receipt receipt.txt", Run::Test("sites.rs")),
];

const UNTESTED: &str = "tests/docs/commands/untested.txt";

/// Other programs that pages show.
const OTHERS: &[&str] = &[
    "age",
    "cargo",
    "cat",
    "cd",
    "ctr",
    "docker",
    "export",
    "for",
    "kubectl",
    "rustup",
    "sha256sum",
    "skopeo",
    "ssh-keygen",
    "sudo",
    "tar",
    "umask",
];

#[test]
fn every_command_is_valid() {
    let mut wrong = Vec::new();
    for (place, command) in commands() {
        let words = line::words(&command);
        match words.first().map(String::as_str) {
            Some("kk") => {
                if let Err(error) = kk::cli::Cli::try_parse_from(&words) {
                    wrong.push(format!("{place}: {command}\n{error}"));
                }
            }
            Some(script) if script.starts_with("./scripts/") || script.starts_with("./tests/") => {
                if !checkout().join(script).is_file() {
                    wrong.push(format!("{place}: there is no {script}"));
                }
            }
            Some(program) if OTHERS.contains(&program) => {}
            _ => wrong.push(format!("{place}: what program is this? {command}")),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_kk_command_is_run_or_declared_untested() {
    let shown: BTreeSet<String> =
        commands().into_iter().map(|(_, command)| command).filter(|command| command.starts_with("kk ")).collect();
    let mut wrong = Vec::new();
    for (command, run) in KK {
        if !shown.contains(*command) {
            wrong.push(format!("no page shows this any more: {command}"));
        }
        if let Run::Test(file) = run
            && !fs::read_to_string(checkout().join("tests").join(file)).unwrap().contains(&format!("\"{command}\""))
        {
            wrong.push(format!("tests/{file} should run this: {command}"));
        }
    }

    let definitions = Commands::new();
    let recorded: Vec<_> =
        results::recorded("kk").iter().map(|(_, ran)| definitions.usage(&line::words(ran))).collect();
    let not_run: BTreeSet<&str> = shown
        .iter()
        .map(String::as_str)
        .filter(|command| !KK.iter().any(|(known, _)| known == command))
        .filter(|command| {
            let usage = definitions.usage(&line::words(command)[1..]);
            !recorded.iter().any(|ran| ran.covers(&usage))
        })
        .collect();

    let path = checkout().join(UNTESTED);
    let text = fs::read_to_string(&path).unwrap();
    let (kept, outdated): (Vec<_>, Vec<_>) =
        text.lines().partition(|line| line.starts_with('#') || not_run.contains(line));
    if std::env::var_os("KK_WRITE_DOCS").is_some() {
        fs::write(&path, kept.join("\n") + "\n").unwrap();
    } else {
        wrong.extend(outdated.iter().map(|command| format!("remove this from {UNTESTED}: {command}")));
    }
    for command in not_run.iter().filter(|command| !kept.contains(command)) {
        wrong.push(format!(
            "no test runs this; add it to a case, and record that with scripts/test all CASE: {command}"
        ));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn commands_that_need_no_hosts_run() {
    let folder = tempfile::tempdir().unwrap();
    prepare(folder.path());
    for (command, _) in KK.iter().filter(|(_, run)| matches!(run, Run::Here)) {
        if command.starts_with("kk create manifest") && command.ends_with("-f manifest.yaml") {
            let _ = fs::remove_file(folder.path().join("manifest.yaml"));
        }
        run(folder.path(), command);
    }
}

/// What the pages take for given: a bundle. Cluster file and manifest are written by commands of the pages.
fn prepare(folder: &Path) {
    let text = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: sample}\n\
                spec: {files: [{name: notes.txt, localPath: notes.txt}]}\n";
    fs::write(folder.join("notes.txt"), "carried as it is\n").unwrap();
    fs::write(folder.join("small.yaml"), text).unwrap();
    run(folder, "kk artifact export -m small.yaml -o kubekey-artifact.tar.gz");
    fs::create_dir(folder.join("usb")).unwrap();
    run(folder, "kk artifact export -m small.yaml --base kubekey-artifact.tar.gz -o delta.tar.gz");
    fs::copy(folder.join("kubekey-artifact.tar.gz"), folder.join("next.tar.gz")).unwrap();
}

fn run(folder: &Path, command: &str) {
    let output = Command::new(env!("CARGO_BIN_EXE_kk"))
        .args(&line::words(command)[1..])
        .current_dir(folder)
        .env("KK_CACHE", folder.join("cache"))
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command}: {}\n{text}", output.status);
}

/// Every command of every page, with its place: lines of `sh` blocks, and what follows `$` in `console` blocks.
fn commands() -> Vec<(String, String)> {
    let mut found = Vec::new();
    for page in pages::all() {
        for block in page.blocks() {
            let console = match block.language.as_str() {
                "sh" => false,
                "console" => true,
                _ => continue,
            };
            let text = block.text.replace("\\\n", " ");
            for text in text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')) {
                let command = if console { text.strip_prefix("$ ") } else { Some(text) };
                let place = format!("{}:{}", page.path.display(), block.line);
                found.extend(command.map(|command| (place, line::tidy(command))));
            }
        }
    }
    found
}
