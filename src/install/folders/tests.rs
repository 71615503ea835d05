//! Runs the removal steps for real in a scratch root, surrounded by foreign data and mounts.

use std::process::Command;

use super::*;
use crate::host::Step;
use crate::host::part::script::{PartOutcome, RecordPaths, ResultMarker, apply_script, read_apply};
use crate::install::etcd::DATA as ETCD;
use crate::install::registry::distribution::DATA as REGISTRY;
use crate::install::remove;
use crate::install::runtime::containerd::DATA as CONTAINERD;
use crate::plan::tests::cluster;

const SCRATCH: &str = include_str!("scratch.sh");
const SHELLS: [&str; 2] = ["dash", "bash --posix"];
/// The file that a command injected through a name would create.
const CANARY: &str = "canary";

/// Runs a script after a setup; returns its output and the files that exist afterwards.
fn in_scratch(shell: &str, setup: &str, script: &str) -> (String, Vec<String>) {
    let (folder, texts) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    std::fs::write(texts.path().join("setup"), setup).unwrap();
    std::fs::write(texts.path().join("script"), script).unwrap();
    let mut unshare = Command::new("unshare");
    unshare.args(["--mount", "--propagation", "private", "--uts", "--ipc", "--net", "--pid", "--fork"]);
    // Without root privileges, mounting needs a user namespace.
    if !std::fs::metadata("/proc/self").is_ok_and(|own| std::os::unix::fs::MetadataExt::uid(&own) == 0) {
        unshare.arg("--map-root-user");
    }
    let output = unshare.args(["sh", "-c", SCRATCH, "scratch"]).args([folder.path(), texts.path()]).arg(shell).output();
    let output = output.unwrap();
    let (stdout, stderr) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success(), "{stdout}\n{stderr}");
    let (said, files) = stdout.split_once("status 0\n").unwrap_or_else(|| panic!("{stdout}\n{stderr}"));
    (said.to_owned(), files.lines().map(str::to_owned).collect())
}

/// No-op stubs for the host commands that stop services.
const PROGRAMS: &str = "mkdir -p /fake\nfor each in systemctl crictl pgrep pkill iptables-save nft flock; do\n\
                        printf '#!/bin/sh\\nexit 0\\n' >/fake/$each; chmod +x /fake/$each; done\n\
                        printf '#!/bin/sh\\nexit 1\\n' >/fake/pgrep\n";

fn applied(step: &Step) -> (String, ResultMarker) {
    let marker = ResultMarker::random();
    let places =
        RecordPaths { path: "/fake:/usr/local/sbin:/usr/bin:/usr/sbin:/bin:/sbin".into(), ..RecordPaths::default() };
    (apply_script(step, &(0..step.parts.len()).collect::<Vec<_>>(), &places, &marker), marker)
}

/// Runs the steps in order and asserts that every part is satisfied afterwards.
fn run(shell: &str, setup: &str, steps: &[Step]) -> Vec<String> {
    let scripts: Vec<(String, ResultMarker)> = steps.iter().map(applied).collect();
    let script: String = scripts.iter().map(|(text, _)| format!("{shell} -s <<'KK_STEP'\n{text}KK_STEP\n")).collect();
    let (said, files) = in_scratch(shell, &format!("{PROGRAMS}{setup}"), &script);
    for (step, (_, marker)) in steps.iter().zip(&scripts) {
        let outcomes = read_apply(step, marker, &said);
        assert_eq!(outcomes.len(), step.parts.len(), "{said}");
        assert!(!outcomes.iter().any(|(_, outcome)| matches!(outcome, PartOutcome::Failed(_))), "{said}");
    }
    assert!(!files.iter().any(|file| file == CANARY), "a command in a name was run: {files:?}");
    files
}

fn below(files: &[String], folder: &str) -> Vec<String> {
    files.iter().filter(|file| file.starts_with(folder)).cloned().collect()
}

fn with_folder(folder: &str) -> Cluster {
    let mut cluster = cluster();
    cluster.spec.etcd.data_dir = format!("{folder}/etcd");
    cluster.spec.registry.registry_data_dir = format!("{folder}/registry");
    cluster.spec.registry.containerd_data_dir = format!("{folder}/containerd");
    cluster
}

fn marks(cluster: &Cluster) -> Step {
    let all = [&ETCD, &REGISTRY, &CONTAINERD];
    Step::new("test/mark", "Mark", all.map(|data| marked(cluster, data)).into())
}

/// Sets up installed services whose configuration refers to their directories.
fn installed(cluster: &Cluster) -> String {
    let of = |data: &ProgramFolder| {
        let (file, folder) = (data.settings, quote((data.path)(cluster)));
        let name = data.name;
        format!(
            "mkdir -p {0}\nprintf '%s\\n' {folder} >{file}\n: >/var/lib/kk/archives/{name}.names\n",
            &file[..file.rfind('/').unwrap()]
        )
    };
    format!("mkdir -p /var/lib/kk/archives\n{}", [&ETCD, &REGISTRY, &CONTAINERD].map(of).concat())
}

/// Fills a directory with service data and foreign content: files, an outward symlink, and mounted file systems and directories.
fn filled(folder: &str) -> Step {
    let folder = quote(folder);
    let fill = format!(
        "cd {folder}\nmkdir -p etcd/member/wal registry/docker/registry/v2 containerd/io.containerd.content.v1.content\n\
         echo x >etcd/member/wal/0\necho x >registry/docker/registry/v2/blob\necho x >containerd/io.containerd.content.v1.content/blob\n\
         ln -s /srv/theirs etcd/member/outward\necho x >etcd/notes\n\
         mkdir -p etcd/disk etcd/member/bound registry/docker/disk 'containerd/io.containerd.x/a b'\n\
         mount -t tmpfs disk etcd/disk\necho x >etcd/disk/theirs\n\
         mount --bind /srv/theirs etcd/member/bound\n\
         mount -t tmpfs disk registry/docker/disk\necho x >registry/docker/disk/theirs\n\
         mount --bind /srv/theirs 'containerd/io.containerd.x/a b'"
    );
    Step::new("test/fill", "Fill", vec![Part::command("Fill", format!("[ -e {folder}/etcd/notes ]"), fill)])
}

#[test]
fn only_what_is_kks_goes_whatever_the_folder_is_called() {
    let setup = "mkdir -p /srv/theirs /others/etcd/member\necho x >/srv/theirs/file\necho x >/others/etcd/member/x\n";
    for folder in ["/data", "/a b", "/$(touch /canary)", "/x; touch /canary", "/it's \"q\" `touch /canary`", "/*[a]?\\"]
    {
        let cluster = with_folder(folder);
        let steps = [marks(&cluster), filled(folder), remove::etcd(&cluster, true), remove::registry(&cluster, true)];
        let steps = [&steps[..], &[remove::kubernetes(&cluster)]].concat();
        let setup = format!("{setup}{}", installed(&cluster));
        for shell in SHELLS {
            let files = run(shell, &setup, &steps);
            let inside = folder.trim_start_matches('/');
            let expected = [
                "containerd/io.containerd.x/a b/file",
                "etcd/disk/theirs",
                "etcd/member/bound/file",
                "etcd/notes",
                "registry/docker/disk/theirs",
            ];
            assert_eq!(below(&files, inside), expected.map(|file| format!("{inside}/{file}")), "{shell}");
            assert_eq!(below(&files, "srv"), ["srv/theirs/file"]);
            assert_eq!(below(&files, "others"), ["others/etcd/member/x"]);
        }
    }
}

#[test]
fn a_folder_without_a_mark_stays() {
    let cluster = with_folder("/data");
    let theirs = "mkdir -p /data/etcd/member /data/registry/docker\necho x >/data/etcd/member/x\necho x >/data/registry/docker/x\n";
    // Even a forced installation does not mark the directory as kk's.
    let steps = [marks(&cluster), remove::etcd(&cluster, true), remove::registry(&cluster, true)];
    for shell in SHELLS {
        let files = run(shell, theirs, &steps);
        assert_eq!(below(&files, "data"), ["data/etcd/member/x", "data/registry/docker/x"]);
    }
    // An earlier kk set no marks; its configuration and archives show that the directory is kk's.
    let earlier = "mkdir -p /etc/etcd /var/lib/kk/archives\necho 'data-dir: /data/etcd' >/etc/etcd/etcd.yaml\n\
                   : >/var/lib/kk/archives/etcd.names\necho x >/data/etcd/notes\n";
    for shell in SHELLS {
        let files = run(shell, &format!("{theirs}{earlier}"), &steps[1..]);
        assert_eq!(below(&files, "data"), ["data/etcd/notes", "data/registry/docker/x"]);
    }
}

#[test]
fn a_folder_that_another_took_the_place_of_stays() {
    let cluster = with_folder("/data");
    let exchange =
        "mv /data/etcd /data/old\nmkdir -p /data/new/member\necho x >/data/new/member/x\nln -s new /data/etcd";
    let exchanged = Step::new("x", "x", vec![Part::command("x", "[ -d /data/new ]", exchange)]);
    for shell in SHELLS {
        let files = run(shell, "", &[marks(&cluster), exchanged.clone(), remove::etcd(&cluster, false)]);
        assert_eq!(below(&files, "data"), ["data/etcd", "data/new/member/x"]);
    }
}

#[test]
fn what_others_have_there_is_told_before_and_after() {
    let mut cluster = with_folder("/data");
    cluster.spec.etcd.data_dir = "/link/etcd".into();
    let setup =
        "mkdir -p /data/etcd /data/registry/lost+found /usr-like\nln -s /data /link\necho x >'/data/etcd/a b'\n";
    for shell in SHELLS {
        let (said, _) = in_scratch(shell, setup, &foreign_script(&cluster, &[&ETCD, &REGISTRY]));
        let folders = read(&[&ETCD, &REGISTRY], &said);
        assert_eq!(folders.iter().map(|one| one.real.as_str()).collect::<Vec<_>>(), ["/data/etcd", "/data/registry"]);
        assert_eq!(folders[0].holds, ["a b"]);
        assert!(folders[1].holds.is_empty());
        let (said, _) = in_scratch(shell, setup, &left_script(&cluster, &[&ETCD]));
        let left: Vec<_> =
            read(&[&ETCD, &REGISTRY], &said).into_iter().filter(|folder| !folder.holds.is_empty()).collect();
        assert_eq!(left.len(), 1, "{said}");
        assert_eq!(left[0].real, "/data/etcd");
    }
}
