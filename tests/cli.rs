//! What `kk` says: the help of every command, and how typical mistakes are answered.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use clap::CommandFactory;

/// A directory in which commands are run, with what they need.
struct Desk {
    folder: tempfile::TempDir,
}

impl Desk {
    fn new() -> Self {
        Self { folder: tempfile::tempdir().unwrap() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn write(&self, name: &str, text: impl AsRef<[u8]>) {
        fs::write(self.path(name), text).unwrap();
    }

    /// A cluster file of one host that is fit for an installation.
    fn cluster(&self) {
        self.write(
            "cluster.yaml",
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {name: sample}\nspec:\n  \
             hosts: [{name: node1, address: 192.0.2.11, user: root, password: hunter2}]\n  \
             roleGroups: {etcd: [node1], control-plane: [node1], worker: [node1], registry: [node1]}\n  \
             kubernetes: {version: v1.35.4}\n  network: {plugin: flannel}\n",
        );
    }

    /// A bundle of one small file.
    fn bundle(&self) {
        self.write("notes.txt", "carried as it is\n".repeat(1000));
        self.write(
            "small.yaml",
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: small}\n\
             spec: {files: [{name: notes.txt, localPath: notes.txt}]}\n",
        );
        let told = self.run("kk artifact export -m small.yaml -o bundle.tar");
        assert!(told.contains("exit status 0"), "{told}");
    }

    /// Runs a command and tells the story: exit status, standard output, standard error.
    fn run(&self, command: &str) -> String {
        self.run_with(&[], command)
    }

    /// The same with variables of the environment.
    fn run_with(&self, variables: &[(&str, &str)], command: &str) -> String {
        let output = Command::new(env!("CARGO_BIN_EXE_kk"))
            .args(command.split(' ').skip(1))
            .current_dir(&self.folder)
            .env_clear()
            .env("HOME", self.folder.path())
            .envs(variables.iter().copied())
            .output()
            .unwrap();
        let mut story = format!("$ {command}\n");
        for (name, bytes) in [("standard output", output.stdout), ("standard error", output.stderr)] {
            if !bytes.is_empty() {
                story.push_str(&format!("-- {name}\n{}", undigested(&untimed(&String::from_utf8(bytes).unwrap()))));
            }
        }
        story.push_str(&format!("-- {}\n", output.status.to_string().replace(':', "")));
        let place = |path: &Path| path.display().to_string();
        story
            .replace(&place(&self.folder.path().canonicalize().unwrap()), "FOLDER")
            .replace(&place(self.folder.path()), "FOLDER")
    }
}

/// The text with every digest made the same: those of a bundle change with its format.
fn undigested(text: &str) -> String {
    text.split_inclusive(|letter: char| !letter.is_ascii_hexdigit())
        .map(|run| {
            let digits = run.trim_end_matches(|letter: char| !letter.is_ascii_hexdigit());
            if digits.len() == 64 { run.replace(digits, "DIGEST") } else { run.to_owned() }
        })
        .collect()
}

/// The text with every moment made the same.
fn undated(text: &str) -> String {
    let is_moment = |words: &[&str]| {
        let numbers = |word: &str, between| word.split(between).all(|part| part.parse::<u32>().is_ok());
        words[0].matches('-').count() == 2 && numbers(words[0], '-') && numbers(words[1], ':')
    };
    let words: Vec<&str> = text.split(' ').collect();
    let mut kept: Vec<&str> = words.clone();
    for at in 0..words.len().saturating_sub(1) {
        if is_moment(&words[at..at + 2]) {
            (kept[at], kept[at + 1]) = ("DAY", "TIME");
        }
    }
    kept.join(" ")
}

/// The text with every duration made the same.
fn untimed(text: &str) -> String {
    let mut out = String::new();
    for line in text.split_inclusive('\n') {
        let words: Vec<&str> = line.split(' ').collect();
        let mut kept: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        for at in 1..words.len() {
            let number = words[at - 1].trim_start_matches('(');
            let unit = words[at].trim_end().trim_end_matches([')', ',', '.']);
            if ["s", "ms"].contains(&unit) && number.parse::<f64>().is_ok() {
                kept[at - 1] = words[at - 1].replace(number, "T");
                kept[at] = words[at].replace("ms", "s");
            }
        }
        out.push_str(&kept.join(" "));
    }
    out
}

#[test]
fn help_of_every_command() {
    let desk = Desk::new();
    let mut root = kk::cli::Cli::command();
    root.build();
    let mut commands = vec!["kk".to_owned()];
    collect(&root, "kk", &mut commands);
    for command in commands {
        insta::assert_snapshot!(format!("help of {command}").replace(' ', "_"), desk.run(&format!("{command} --help")));
    }
}

#[test]
fn a_new_cluster_file_is_explained_in_chinese() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cluster.yaml");
    let status = std::process::Command::new(env!("CARGO_BIN_EXE_kk"))
        .args(["create", "config", "-f"])
        .arg(&file)
        .env("KK_LANG", "zh")
        .output()
        .unwrap()
        .status;
    assert!(status.success());
    let text = std::fs::read_to_string(&file).unwrap();
    let prose = text.lines().filter_map(|line| line.trim_start().trim_start_matches('#').strip_prefix(' '));
    let english: Vec<&str> = prose.filter(|line| line.ends_with('.') && line.is_ascii()).collect();
    assert!(text.contains("# 节点名称。") && english.is_empty(), "{english:#?}");
}

/// On a terminal of 80 columns, in which a Chinese character takes two.
#[test]
fn help_in_chinese() {
    let desk = Desk::new();
    let run = |command: &str| desk.run_with(&[("KK_LANG", "zh"), ("COLUMNS", "80")], command);
    let mut told = String::new();
    for command in ["kk --help", "kk create cluster --help", "kk cache prune -h", "kk artifact sbom --help"] {
        told.push_str(&format!("{}\n", run(command)));
    }
    insta::assert_snapshot!(told);
    assert!(run("kk help create cluster").contains("裸机") && run("kk version").contains("kk "), "commands still work");
}

/// Progress, the question before a change, and what is said around the English messages of errors.
#[test]
fn progress_questions_and_errors_in_chinese() {
    let desk = Desk::new();
    desk.cluster();
    desk.bundle();
    let mut told = String::new();
    for command in [
        "kk create cluster -f cluster.yaml -a bundle.tar",
        "kk delete cluster -f cluster.yaml",
        "kk create cluster -f nothing.yaml -a bundle.tar",
        "kk artefact",
        "kk create cluster --filname cluster.yaml",
        "kk create cluster",
        "kk status -f cluster.yaml --output yaml",
        "kk create cluster -f cluster.yaml --dry-run --plan plan.json",
    ] {
        told.push_str(&format!("{}\n", desk.run_with(&[("LANG", "zh_CN.UTF-8")], command)));
    }
    insta::assert_snapshot!(told);
}

fn collect(command: &clap::Command, name: &str, found: &mut Vec<String>) {
    for child in command.get_subcommands().filter(|child| child.get_name() != "help") {
        let name = format!("{name} {}", child.get_name());
        found.push(name.clone());
        collect(child, &name, found);
    }
}

/// A command that was renamed has to be renamed in the lock and the journal of sites too.
#[test]
fn commands_are_typed_as_the_journal_names_them() {
    let root = kk::cli::Cli::command();
    for command in kk::run::Command::ALL {
        let found = command.as_str().split(' ').try_fold(&root, |parent, word| parent.find_subcommand(word));
        assert!(found.is_some(), "there is no kk {command}");
    }
}

#[test]
fn a_command_line_that_is_wrong() {
    let desk = Desk::new();
    let mut told = String::new();
    for command in [
        "kk",
        "kk artefact",
        "kk create cluster --filname cluster.yaml",
        "kk create cluster -f cluster.yaml",
        "kk init registry -f cluster.yaml",
        "kk artifact export -m manifest.yaml -o bundle.zip",
        "kk artifact export -m manifest.yaml -o bundle.tar --mirror nowhere",
        "kk create config --name a/b",
        "kk config template haproxy",
    ] {
        told.push_str(&format!("{}\n", desk.run(command)));
    }
    insta::assert_snapshot!(told);
}

#[test]
fn files_that_are_not_there() {
    let desk = Desk::new();
    desk.cluster();
    let mut told = String::new();
    for command in [
        "kk config view -f nothing.yaml",
        "kk create cluster -f nothing.yaml -a bundle.tar",
        "kk init os -f nothing.yaml -a bundle.tar",
        "kk create cluster -f cluster.yaml -a nothing.tar",
        "kk delete cluster -f nothing.yaml",
        "kk etcd status -f nothing.yaml",
        "kk etcd restore nothing.db -f cluster.yaml",
        "kk artifact export -m nothing.yaml -o bundle.tar",
        "kk artifact inspect -a nothing.tar",
    ] {
        told.push_str(&format!("{}\n", desk.run(command)));
    }
    insta::assert_snapshot!(told);
}

#[test]
fn a_cluster_file_with_mistakes() {
    let desk = Desk::new();
    desk.write("cluster.yaml", include_str!("fixtures/files/cluster-faulty.yaml"));
    let told = desk.run("kk create cluster -f cluster.yaml -a bundle.tar");
    assert!(!told.contains("hunter"), "{told}");
    insta::assert_snapshot!(told);
}

#[test]
fn a_cluster_file_that_asks_for_what_cannot_be_done_yet() {
    let desk = Desk::new();
    desk.write("cluster.yaml", include_str!("fixtures/files/published-cluster.yaml"));
    insta::assert_snapshot!(desk.run("kk create cluster -f cluster.yaml -a bundle.tar"));
}

#[test]
fn the_certificate_of_a_company_is_checked_before_a_host_is_touched() {
    let desk = Desk::new();
    desk.cluster();
    desk.write("ca.pem", crate::common::server::make_certificates(desk.folder.path()));
    let text = fs::read_to_string(desk.path("cluster.yaml")).unwrap();
    let named = |name: &str| {
        let files = "{certFile: cert.pem, keyFile: key.pem, caFile: ca.pem}";
        desk.write(
            "cluster.yaml",
            format!("{text}  registry: {{privateRegistry: {name}, auths: {{{name}: {files}}}}}\n"),
        );
    };
    named("registry.example");
    for command in ["create cluster -a bundle.tar", "init registry -a bundle.tar", "precheck"] {
        let told = desk.run(&format!("kk {command} -f cluster.yaml"));
        assert!(told.contains("the certificate is not for registry.example, only for registry.test"), "{told}");
        assert!(!desk.path(".kk").exists(), "a site was made for nothing");
    }
    named("registry.test");
    let told = desk.run("kk create cluster -f cluster.yaml -a bundle.tar");
    assert!(told.contains("bundle.tar") && !told.contains("certificate"), "{told}");
    let told = desk.run("kk certs renew -f cluster.yaml --only registry");
    assert!(told.contains("kk does not renew the registry's certificate") && told.contains("exit status 2"), "{told}");
}

#[test]
fn a_registry_without_a_host() {
    let desk = Desk::new();
    desk.cluster();
    let text = fs::read_to_string(desk.path("cluster.yaml")).unwrap();
    let text = text.replace(", registry: [node1]", "");
    desk.write("cluster.yaml", text + "  registry: {privateRegistry: registry.example}\n");
    let told = desk.run("kk init registry -f cluster.yaml -a bundle.tar");
    assert!(!desk.path(".kk").exists(), "a site was made for nothing");
    insta::assert_snapshot!(told);
}

#[test]
fn a_report_is_written_of_hosts_that_do_not_answer() {
    let desk = Desk::new();
    desk.cluster();
    let text = fs::read_to_string(desk.path("cluster.yaml")).unwrap();
    // Nothing listens on port 1.
    let here = "address: 127.0.0.1, internalAddress: 192.0.2.11, port: 1";
    desk.write("cluster.yaml", text.replace("address: 192.0.2.11", here));
    fs::create_dir_all(desk.path(".kk/sample/pki")).unwrap();
    desk.write(".kk/sample/pki/sa.key", "");
    for name in ["kubernetes-ca", "front-proxy-ca", "etcd-ca", "registry-ca"] {
        desk.write(&format!(".kk/sample/pki/{name}.key"), "");
        desk.write(&format!(".kk/sample/pki/{name}.crt"), "");
    }
    let told = desk.run("kk report -f cluster.yaml -o report.html --lang zh");
    assert!(told.contains("-- standard output\nreport.html\n") && told.ends_with("exit status 12\n"), "{told}");
    let page = fs::read_to_string(desk.path("report.html")).unwrap();
    assert!(page.contains("<h1>验收报告</h1>") && page.contains("<td>node1</td>"), "{page}");
    assert!(!page.contains("hunter2") && !told.contains("hunter2"));
    let told = desk.run("kk report -f cluster.yaml --output json");
    assert!(told.contains(r#"{"cluster":"sample","made":"#) && told.ends_with("exit status 12\n"), "{told}");
    assert!(desk.run("kk report -f cluster.yaml --output json --sign key").contains("exit status 2"));
}

#[test]
fn bundles_that_cannot_be_used() {
    let desk = Desk::new();
    desk.cluster();
    desk.bundle();
    let whole = fs::read(desk.path("bundle.tar")).unwrap();
    desk.write("cut.tar", &whole[..whole.len() - 9000]);
    let mut flipped = whole.clone();
    let at = whole.len() - 9000;
    flipped[at] ^= 1;
    desk.write("flipped.tar", flipped);
    desk.write("other.tar", "no archive");
    let mut told = String::new();
    for command in [
        "kk artifact verify -a bundle.tar",
        "kk artifact verify -a cut.tar",
        "kk artifact verify -a flipped.tar",
        "kk artifact inspect -a other.tar",
        "kk create cluster -f cluster.yaml -a flipped.tar",
        "kk create cluster -f cluster.yaml -a bundle.tar",
        "kk init registry -f cluster.yaml -a bundle.tar",
        "kk artifact export -m small.yaml -o bundle.tar",
    ] {
        told.push_str(&format!("{}\n", desk.run(command)));
    }
    assert!(!told.contains("hunter2"), "{told}");
    insta::assert_snapshot!(told);
}

#[test]
fn a_bundle_that_the_site_had_need_not_be_named() {
    let desk = Desk::new();
    desk.cluster();
    let mut told = desk.run("kk create cluster -f cluster.yaml");
    desk.bundle();
    let imported = desk.run("kk artifact import -f cluster.yaml -a bundle.tar");
    assert!(imported.contains("exit status 0"), "{imported}");
    told.push_str(&desk.run("kk create cluster -f cluster.yaml"));
    fs::remove_file(desk.path("bundle.tar")).unwrap();
    told.push_str(&desk.run("kk create cluster -f cluster.yaml"));
    let mut bundles = fs::read_dir(desk.path(".kk/sample/store/bundles")).unwrap().flatten();
    let front = bundles.find(|entry| entry.path().extension().is_some_and(|end| end == "tar")).unwrap();
    assert!(front.metadata().unwrap().len() < 15_000, "the store has the rest");
    let front = front.path().strip_prefix(desk.folder.path()).unwrap().display().to_string();
    let checked = desk.run(&format!("kk artifact check -f cluster.yaml -a {front}"));
    assert!(
        checked.contains("Find the content that the delta leaves out: done") && checked.contains("lacks 17"),
        "{checked}"
    );
    fs::remove_dir_all(desk.path(".kk/sample/store")).unwrap();
    told.push_str(&desk.run("kk create cluster -f cluster.yaml"));
    insta::assert_snapshot!(undated(&told));
}

#[test]
fn fields_are_explained() {
    let desk = Desk::new();
    let mut told = String::new();
    for command in [
        "kk explain spec.network.flannel",
        "kk explain spec.kubernetes.proxyMode",
        "kk explain spec.hosts.password",
        "kk explain spec.registry.auths --recursive",
        "kk explain manifest.spec.kubernetesDistributions",
        "kk explain spec.network.calcio",
        "kk explain proxyMode",
        "kk explain spec.zebra",
    ] {
        told.push_str(&format!("{}\n", desk.run(command)));
    }
    insta::assert_snapshot!(told);
}

#[test]
fn programs_named_as_commands_are_run() {
    use std::os::unix::fs::PermissionsExt;
    let desk = Desk::new();
    let program = desk.path("kk-hello");
    desk.write("kk-hello", "#!/bin/sh\necho \"hello $*\"\nexit 7\n");
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    let run = |arguments: &[&str]| {
        let kk =
            Command::new(env!("CARGO_BIN_EXE_kk")).args(arguments).env("PATH", desk.folder.path()).output().unwrap();
        (kk.status.code(), String::from_utf8(kk.stdout).unwrap())
    };
    assert_eq!(run(&["hello", "--who", "you"]), (Some(7), "hello --who you\n".into()));
    assert_eq!(run(&["plugin", "list"]), (Some(0), format!("{}\n", program.display())));
    assert_eq!(run(&["hallo"]).0, Some(2));
}

#[test]
fn shells_and_man_get_every_command() {
    let desk = Desk::new();
    for shell in ["bash", "zsh", "fish", "powershell"] {
        let script = desk.run(&format!("kk completion {shell}"));
        assert!(script.contains("exit status 0") && script.contains("skip-failed-hosts"), "{shell}: {script}");
    }
    let told = desk.run("kk man pages/man1");
    assert!(told.contains("exit status 0"), "{told}");
    let page = fs::read_to_string(desk.path("pages/man1/kk-create-cluster.1")).unwrap();
    assert!(page.contains(".TH kk-create-cluster 1") && page.contains("skip\\-failed\\-hosts"), "{page}");
    assert!(!desk.path("pages/man1/kk-host.1").exists(), "what is hidden has no page");
}

#[test]
fn what_deletion_would_do_is_told_and_nobody_is_no() {
    let desk = Desk::new();
    desk.cluster();
    let told = format!(
        "{}\n{}",
        desk.run("kk delete cluster -f cluster.yaml"),
        desk.run("kk delete cluster -f cluster.yaml --all")
    );
    assert!(!desk.path(".kk").exists(), "a site was made for a no");
    insta::assert_snapshot!(told);
}

#[test]
fn what_is_no_snapshot_of_etcd_is_not_restored() {
    let desk = Desk::new();
    desk.cluster();
    desk.write("text.db", "no snapshot at all, but a text");
    let mut database = vec![0; 8192];
    database[16..20].copy_from_slice(&0xED0C_DAED_u32.to_le_bytes());
    desk.write("copied.db", &database);
    database.extend([0; 32]);
    desk.write("damaged.db", &database);
    let mut told = String::new();
    for file in ["text.db", "copied.db", "damaged.db"] {
        told.push_str(&format!("{}\n", desk.run(&format!("kk etcd restore {file} -f cluster.yaml --yes"))));
    }
    assert!(!desk.path(".kk").exists(), "a site was made for a file that is none");
    insta::assert_snapshot!(told);
}

#[test]
fn files_that_kk_writes_are_files_that_kk_reads() {
    let desk = Desk::new();
    for command in [
        "kk create config -f cluster.yaml --with-kubernetes v1.35.4",
        "kk config view -f cluster.yaml",
        "kk create manifest -f manifest.yaml --with-kubernetes v1.35.4,v1.36.3 --arch amd64,arm64",
        "kk config view -f manifest.yaml",
    ] {
        let told = desk.run(command);
        assert!(told.contains("exit status 0"), "{told}");
    }
    insta::assert_snapshot!(desk.run("kk create config -f cluster.yaml"));
}

#[test]
fn secrets_of_a_file_are_not_shown() {
    let desk = Desk::new();
    desk.cluster();
    let told = desk.run("kk config view -f cluster.yaml");
    assert!(told.contains("********") && !told.contains("hunter2"), "{told}");
}

#[test]
fn the_manual_is_searched_in_chinese_and_a_miss_is_an_error() {
    let kk = |command: &str| {
        let mut kk = Command::new(env!("CARGO_BIN_EXE_kk"));
        kk.args(command.split(' ').skip(1)).env("KK_LANG", "zh").output().unwrap()
    };
    assert!(String::from_utf8(kk("kk docs etcd 灾难恢复").stdout).unwrap().contains("etcd#灾难恢复"));
    assert!(String::from_utf8(kk("kk docs 端口").stdout).unwrap().contains("TCP 6443"));
    assert_eq!(kk("kk docs xyzzy").status.code(), Some(2));
}
