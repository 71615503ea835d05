//! Drift: changes on hosts since `kk` configured them. Pure: selects the parts of a plan to compare, and describes the differences.

use std::collections::BTreeMap;

use super::status::{StatusLine, UnknownCheck};
use super::survey::{PartFinding, StepPlace, Survey};
use super::{Order, Plan, Stage, Task};
use crate::host::{Part, Step};

/// Extracts the parts of a plan that can be compared with hosts: files, lines, directories, links, binaries, archives and units. Each host
/// gets a single step, so one round trip checks all of it.
///
/// Commands are compared only if they read a document with the desired state, such as a kubelet's settings. Other commands change
/// Kubernetes state, which the other status checks cover.
pub fn managed(plan: &Plan) -> BTreeMap<String, Plan> {
    let mut parts: BTreeMap<&str, Vec<&Part>> = BTreeMap::new();
    for task in plan.stages.iter().flat_map(|stage| &stage.tasks) {
        if let Task::Host { host, steps } = task {
            let compared = |part: &&Part| !matches!(part, Part::Command(command) if command.input.is_none());
            let lying = steps.iter().flat_map(|step| &step.parts).filter(compared);
            parts.entry(host).or_default().extend(lying);
        }
    }
    let whole = |host: &str, parts: Vec<&Part>| {
        let step = Step::new("status/drift", "Compare what kk manages", once(parts));
        let stage = Stage {
            name: "drift".into(),
            title: step.title.clone(),
            after: Vec::new(),
            order: Order::Parallel,
            tasks: vec![Task::Host { host: host.to_owned(), steps: vec![step] }],
        };
        Plan { cluster: plan.cluster.clone(), stages: vec![stage] }
    };
    parts.into_iter().map(|(host, parts)| (host.to_owned(), whole(host, parts))).collect()
}

/// Deduplicates parts, because several steps manage the same directory. Keeps the last, which takes precedence.
fn once(parts: Vec<&Part>) -> Vec<Part> {
    let last: BTreeMap<String, usize> =
        parts.iter().enumerate().map(|(index, part)| (part.describe(), index)).collect();
    let keep = |(index, part): (usize, &Part)| (last.get(&part.describe()) == Some(&index)).then(|| part.clone());
    parts.into_iter().enumerate().filter_map(keep).collect()
}

/// Returns the result of a host's part of [`managed`]: a line per difference, or one line saying that there is none. Also returns the parts
/// whose check got no response.
pub fn lines(host: &str, plan: &Plan, survey: &Survey) -> (Vec<StatusLine>, Vec<UnknownCheck>) {
    let steps = plan.stages.iter().flat_map(|stage| &stage.tasks).filter_map(|task| match task {
        Task::Host { host: whose, steps } if whose == host => steps.first(),
        _ => None,
    });
    let findings = survey.steps.get(&StepPlace { stage: 0, task: 0, step: 0 }).map(Vec::as_slice).unwrap_or_default();
    let (unknown, compared): (Vec<_>, Vec<_>) = steps
        .flat_map(|step| step.parts.iter().zip(findings))
        .partition(|(_, finding)| **finding == PartFinding::Unknown);
    let unknown = unknown.into_iter().map(|(part, _)| UnknownCheck {
        concern: "drift",
        hosts: vec![host.to_owned()],
        reason: format!("the check of \"{}\" got no answer", part.describe()),
    });
    let line =
        |subject: String, well: bool, detail: String| StatusLine { host: host.to_owned(), subject, well, detail };
    let differing: Vec<StatusLine> = compared
        .iter()
        .filter(|(_, finding)| **finding != PartFinding::Holds)
        .map(|(part, finding)| line(part.describe(), false, difference(part, finding)))
        .collect();
    if differing.is_empty() {
        let detail = format!("{} files, directories, links and units are unchanged", compared.len());
        return (vec![line(String::new(), true, detail)], unknown.collect());
    }
    (differing, unknown.collect())
}

fn difference(part: &Part, finding: &PartFinding) -> String {
    match (finding, part) {
        (PartFinding::Differs(Some(change)), _) => match &change.now {
            None => "is missing".into(),
            Some(now) if *now == change.then => "has another mode or owner".into(),
            Some(now) => {
                let diff = similar::TextDiff::from_lines(now.as_str(), change.then.as_str());
                let changed = diff.iter_all_changes().filter(|one| one.tag() != similar::ChangeTag::Equal);
                let (mut added, mut missing) = (0, 0);
                changed.for_each(|one| match one.tag() {
                    similar::ChangeTag::Delete => added += 1,
                    _ => missing += 1,
                });
                format!("other content; lines added: {added}, missing: {missing}")
            }
        },
        (_, Part::Directory(_)) => "is missing, or has another mode or owner".into(),
        (_, Part::Absent(_)) => "should not exist".into(),
        (_, Part::Symlink(_)) => "is missing, or points elsewhere".into(),
        (_, Part::Archive(_)) => "is not unpacked, or was changed".into(),
        (_, Part::Command(_)) => "does not hold".into(),
        (_, Part::Unit(_)) => "does not run, or has not read its configuration".into(),
        _ => "is missing, or has other content, mode or owner".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::part::file_changes::FileChange;

    fn plan() -> Plan {
        let task = |host: &str, parts| Task::Host { host: host.into(), steps: vec![Step::new("s", "S", parts)] };
        let stage = |name: &str, tasks| Stage {
            name: name.into(),
            title: name.into(),
            after: Vec::new(),
            order: Order::Parallel,
            tasks,
        };
        let os = stage(
            "os",
            vec![
                task("node1", vec![Part::directory("/etc/kk"), Part::file("/etc/kk/a", "one\ntwo\n")]),
                task("node2", vec![Part::command("Wait", "true", "true")]),
            ],
        );
        let later = vec![Part::directory("/etc/kk"), Part::service("kubelet.service", "1")];
        Plan { cluster: "sample".into(), stages: vec![os, stage("late", vec![task("node1", later)])] }
    }

    #[test]
    fn what_lies_on_a_host_is_compared_once_and_commands_are_not() {
        let managed = managed(&plan());
        let parts = |host: &str| match &managed[host].stages[0].tasks[0] {
            Task::Host { steps, .. } => steps[0].parts.iter().map(Part::describe).collect::<Vec<_>>().join(", "),
            Task::Operator(_) => String::new(),
        };
        insta::assert_snapshot!(parts("node1"), @"file /etc/kk/a, directory /etc/kk, unit kubelet.service");
        assert_eq!(parts("node2"), "");
    }

    #[test]
    fn differences_read_as_sentences() {
        let managed = managed(&plan());
        let change = |now: Option<&str>| {
            PartFinding::Differs(Some(FileChange { now: now.map(str::to_owned), then: "one\ntwo\n".to_owned() }))
        };
        let shown = |findings: [PartFinding; 3]| {
            let place = StepPlace { stage: 0, task: 0, step: 0 };
            let survey = Survey { steps: BTreeMap::from([(place, findings.to_vec())]), ..Survey::default() };
            let (lines, unknown) = lines("node1", &managed["node1"], &survey);
            let lines = lines.iter().map(|line| format!("{} {}: {}\n", line.well, line.subject, line.detail));
            lines.chain(unknown.iter().map(|one| format!("unknown: {}\n", one.reason))).collect::<String>()
        };
        let all = [
            shown([PartFinding::Holds, PartFinding::Holds, PartFinding::Holds]),
            shown([change(Some("one\n2\n3\n")), PartFinding::Differs(None), PartFinding::Differs(None)]),
            shown([PartFinding::Holds, PartFinding::Holds, PartFinding::Unknown]),
            shown([change(None), PartFinding::Holds, PartFinding::Holds]),
            shown([change(Some("one\ntwo\n")), PartFinding::Holds, PartFinding::Holds]),
        ];
        insta::assert_snapshot!(all.concat(), @r#"
        true : 3 files, directories, links and units are unchanged
        false file /etc/kk/a: other content; lines added: 2, missing: 1
        false directory /etc/kk: is missing, or has another mode or owner
        false unit kubelet.service: does not run, or has not read its configuration
        true : 2 files, directories, links and units are unchanged
        unknown: the check of "unit kubelet.service" got no answer
        false file /etc/kk/a: is missing
        false file /etc/kk/a: has another mode or owner
        "#);
    }
}
