//! Every change goes through one driver: the same flags, and no plan runs without an approval.

use std::path::{Path, PathBuf};
use std::process::Command;

use clap::CommandFactory;
use kk::run::Command as Changing;

/// Commands that lock a site without running a plan on its cluster.
const WITHOUT_A_PLAN: [Changing; 3] = [Changing::ArtifactImport, Changing::ArtifactStorePrune, Changing::LeaseBreak];

#[test]
fn every_changing_command_has_the_same_flags_for_its_plan() {
    let mut kk = kk::cli::Cli::command();
    kk.build();
    let flags = |name: &str| {
        let command = name.split(' ').fold(&kk, |command, word| command.find_subcommand(word).unwrap());
        ["dry-run", "save-plan", "plan", "yes"].map(|long| {
            let flag = command.get_arguments().find(|flag| flag.get_long() == Some(long));
            let flag = flag.unwrap_or_else(|| panic!("kk {name} lacks --{long}"));
            let conflicts = command.get_arg_conflicts_with(flag).into_iter().map(ToString::to_string);
            (flag.to_string(), flag.get_short(), flag.get_help().cloned(), conflicts.collect::<Vec<_>>())
        })
    };
    let expected = flags("create cluster");
    assert_eq!(expected[2].3, ["--dry-run", "--save-plan <FILE>"]);
    for command in Changing::ALL.into_iter().filter(|command| !WITHOUT_A_PLAN.contains(command)) {
        assert_eq!(flags(command.as_str()), expected, "kk {command}");
    }
}

#[test]
fn an_unapproved_plan_does_not_compile() {
    let approved = "let proposal = Proposal::new([plan], Question::None);
                    driver.approve(connected, proposal).await?.next_plan()?.execute(connected).await?;";
    assert_eq!(errors_of(approved), "");
    let forged = [
        ("plan.execute(connected).await?;", "E0599"),
        ("Proposal::new([plan], Question::None).execute(connected).await?;", "E0599"),
        ("ApprovedPlan::new(driver, connected.command.into(), plan).execute(connected).await?;", "E0624"),
    ];
    for (code, error) in forged {
        let errors = errors_of(code);
        assert!(errors.contains(error), "{code}\n{errors}");
    }
}

/// What rustc says about a job with this body.
fn errors_of(body: &str) -> String {
    let directory = tempfile::tempdir().unwrap();
    let source = format!(
        "use kk::change::*;
         pub async fn job(driver: &Driver, connected: &kk::site::Connected, plan: &kk::plan::Plan) -> Result<(), Halt> {{
             {body}
             Ok(())
         }}"
    );
    std::fs::write(directory.path().join("job.rs"), source).unwrap();
    // target/[TRIPLE/]PROFILE/deps
    let deps = std::env::current_exe().unwrap().parent().unwrap().to_owned();
    let (profile, above) = (deps.parent().unwrap(), deps.ancestors().nth(2).unwrap());
    let mut rustc = Command::new("rustc");
    rustc.args(["--edition=2024", "--crate-type=lib", "--emit=metadata", "-Awarnings", "--out-dir"]);
    rustc.args([directory.path(), &directory.path().join("job.rs")]);
    rustc.arg(format!("--extern=kk={}", library(&deps).display())).arg("-L").arg(&deps);
    if let Some(triple) = above.file_name().filter(|name| name.to_string_lossy().contains("-linux-")) {
        let macros = above.with_file_name(profile.file_name().unwrap()).join("deps");
        rustc.arg("--target").arg(triple).arg("-L").arg(macros);
    }
    String::from_utf8_lossy(&rustc.output().unwrap().stderr).into_owned()
}

/// The latest build of the library.
fn library(deps: &Path) -> PathBuf {
    let files = deps.read_dir().unwrap().map(|entry| entry.unwrap().path());
    let is_library = |name: &str| name.starts_with("libkk-") && name.ends_with(".rlib");
    let libraries = files.filter(|path| is_library(&path.file_name().unwrap().to_string_lossy()));
    libraries.max_by_key(|path| path.metadata().unwrap().modified().unwrap()).unwrap()
}

#[test]
fn no_snapshot_is_planned_if_no_etcd_member_answers() {
    let directory = tempfile::tempdir().unwrap();
    let cluster = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {name: sample}\nspec:\n  \
                   hosts: [{name: node1, address: 127.0.0.1, port: 1, internalAddress: 192.0.2.11, user: root, password: unused}]\n  \
                   roleGroups: {etcd: [node1], control-plane: [node1], worker: [node1]}\n";
    std::fs::write(directory.path().join("cluster.yaml"), cluster).unwrap();
    let error = crate::common::command::fails(&directory, &["etcd", "backup", "-f", "cluster.yaml", "--dry-run"]);
    assert!(error.contains("no etcd member is healthy"), "{error}");
}
