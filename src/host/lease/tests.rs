use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use super::*;

fn holder(id: &str) -> LeaseHolder {
    LeaseHolder {
        id: id.into(),
        name: format!("{id}@it's $(here)"),
        command: "create cluster".into(),
        since: "2026-02-03T04:05:06Z".into(),
    }
}

fn started(shell: &str, run: &Path, action: LeaseAction, id: &str) -> std::process::Child {
    let mut child = Command::new(shell)
        .arg("-s")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("the shell is needed");
    let text = script(action, &holder(id), run.to_str().unwrap());
    child.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
    child
}

fn done(shell: &str, run: &Path, action: LeaseAction, id: &str) -> Lease {
    let output = started(shell, run, action, id).wait_with_output().unwrap();
    parse(&String::from_utf8(output.stdout).unwrap()).unwrap()
}

/// Moves the last renewal of the lease back by this many seconds.
fn wait(run: &Path, seconds: u64) {
    let file = run.join("lease");
    let text = std::fs::read_to_string(&file).unwrap();
    let uptime = std::fs::read_to_string("/proc/uptime").unwrap();
    let now: u64 = uptime.split('.').next().unwrap().parse().unwrap();
    let lines = text.lines().map(|line| match line.split_once('=') {
        Some((key @ ("taken" | "renewed"), _)) => format!("{key}={}\n", now.checked_sub(seconds).unwrap()),
        _ => format!("{line}\n"),
    });
    std::fs::write(&file, lines.collect::<String>()).unwrap();
}

fn each_shell(test: impl Fn(&str, &Path)) {
    for shell in ["dash", "bash"] {
        let folder = tempfile::tempdir().unwrap();
        test(shell, &folder.path().join("kk"));
    }
}

#[test]
fn a_second_holder_is_told_who_the_first_is() {
    each_shell(|shell, run| {
        assert_eq!(done(shell, run, LeaseAction::Look, "ann"), Lease::Free);
        assert!(!run.exists(), "a look leaves nothing");
        assert_eq!(done(shell, run, LeaseAction::Take, "ann"), Lease::Own);
        let Lease::Held(held) = done(shell, run, LeaseAction::Take, "bob") else {
            panic!("{shell}: it has two holders")
        };
        assert_eq!(held.to_string(), "ann@it's $(here) runs \"kk create cluster\" since 2026-02-03T04:05:06Z");
        assert!(held.age < 5 && held.quiet < 5 && !held.is_killed(), "{held:?}");
        assert_eq!(
            done(shell, run, LeaseAction::Take, "ann"),
            Lease::Own,
            "a second run of the same directory goes on"
        );
        assert!(
            matches!(done(shell, run, LeaseAction::End, "bob"), Lease::Held(_)),
            "it is not another one's to give back"
        );
        assert_eq!(done(shell, run, LeaseAction::End, "ann"), Lease::Free);
        assert_eq!(done(shell, run, LeaseAction::Take, "bob"), Lease::Own);
    });
}

#[test]
fn of_many_at_the_same_moment_one_has_it() {
    each_shell(|shell, run| {
        let names: Vec<String> = (0..12).map(|number| format!("operator{number}")).collect();
        let all: Vec<_> = names.iter().map(|name| started(shell, run, LeaseAction::Take, name)).collect();
        let ends = all.into_iter().map(|one| one.wait_with_output().unwrap().stdout);
        let ends: Vec<Lease> = ends.map(|text| parse(&String::from_utf8(text).unwrap()).unwrap()).collect();
        assert_eq!(ends.iter().filter(|end| **end == Lease::Own).count(), 1, "{shell}: {ends:?}");
    });
}

#[test]
fn the_lease_of_a_killed_run_is_broken_by_somebody_and_not_by_itself() {
    each_shell(|shell, run| {
        done(shell, run, LeaseAction::Take, "ann");
        done(shell, run, LeaseAction::Renew { changes: true }, "ann");
        assert!(matches!(done(shell, run, LeaseAction::Break, "ann"), Lease::Held(_)), "its run is at work");
        wait(run, KILLED.as_secs());
        let Lease::Held(held) = done(shell, run, LeaseAction::Take, "bob") else { panic!("{shell}: taken unasked") };
        assert!(held.is_killed(), "{held:?}");
        assert!(matches!(done(shell, run, LeaseAction::Break, "carl"), Lease::Held(_)), "that is another one's");
        assert_eq!(done(shell, run, LeaseAction::Break, "ann"), Lease::Free);
        assert_eq!(
            done(shell, run, LeaseAction::Renew { changes: true }, "ann"),
            Lease::Free,
            "it learns that it has lost it"
        );
        assert_eq!(done(shell, run, LeaseAction::Take, "bob"), Lease::Own);
    });
}

#[test]
fn who_ended_before_changing_anything_bars_nobody_for_long() {
    each_shell(|shell, run| {
        done(shell, run, LeaseAction::Take, "ann");
        assert!(matches!(done(shell, run, LeaseAction::Take, "bob"), Lease::Held(_)));
        wait(run, KILLED.as_secs());
        assert_eq!(done(shell, run, LeaseAction::Take, "bob"), Lease::Own);
        // The mark that a killed run made changes persists in later runs.
        done(shell, run, LeaseAction::Renew { changes: true }, "bob");
        done(shell, run, LeaseAction::Take, "bob");
        wait(run, KILLED.as_secs());
        assert!(matches!(done(shell, run, LeaseAction::Take, "ann"), Lease::Held(_)));
    });
}

#[test]
fn a_restart_of_the_host_frees_it_until_the_run_renews_it() {
    each_shell(|shell, run| {
        done(shell, run, LeaseAction::Take, "ann");
        std::fs::remove_dir_all(run).unwrap();
        assert_eq!(done(shell, run, LeaseAction::Renew { changes: true }, "ann"), Lease::Own);
        assert!(matches!(done(shell, run, LeaseAction::Take, "bob"), Lease::Held(_)));
        // If the directory survives a reboot, the host's uptime is less than the lease records.
        let file = run.join("lease");
        let text = std::fs::read_to_string(&file).unwrap();
        std::fs::write(&file, text.replace("renewed=", "renewed=99")).unwrap();
        let Lease::Held(held) = done(shell, run, LeaseAction::Look, "bob") else { panic!() };
        assert!(held.is_killed(), "{held:?}");
    });
}

#[test]
fn what_a_host_says_is_bounded_and_without_control_characters() {
    let long = "x".repeat(5000);
    let text = format!("lease=held\nlease.holder=a\u{1b}[2J{long}\nlease.age=many\nlease.quiet=-1\n");
    let Some(Lease::Held(held)) = parse(&text) else { panic!() };
    assert!(held.holder.len() <= 200 && !held.holder.contains('\u{1b}'));
    assert_eq!((held.age, held.quiet), (0, 0));
    assert_eq!(parse("lease=mine\n"), None);
    assert_eq!(parse(""), None);
}
