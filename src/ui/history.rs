//! Runs of a site, as a table and one by one.

use time::UtcOffset;

use super::table;
use crate::jobs::history::JournalCheck;
use crate::language::message;
use crate::quantity::on_clock;
use crate::run::chain::{ChainFault, ChainProblem, VerifiedJournals};
use crate::run::history::{PastRun, RunEnd};
use crate::{printable, quantity, say};

/// A line for each run, with times in this zone.
pub fn history(runs: &[PastRun], zone: UtcOffset) -> String {
    if runs.is_empty() {
        return say!("There are no runs for this site yet.");
    }
    let rows = runs.iter().map(|run| {
        [
            run.number.to_string(),
            or_dash(&on_clock(&run.started, zone)),
            or_dash(&run.command),
            run.bundle.as_deref().map_or_else(|| "-".into(), short),
            outcome(run),
            run.changed.to_string(),
            run.held.to_string(),
            run.seconds.map_or_else(|| "-".into(), quantity::seconds),
        ]
    });
    let headers = ["run", "when", "command", "bundle", "outcome", "changed", "unchanged", "took"];
    table(&headers, rows).trim_end().to_owned()
}

/// Shows the result of verifying the journals, with one line for each break in the hash chain.
pub fn history_check(check: &JournalCheck) -> String {
    let VerifiedJournals { runs, head, without_digests, faults, .. } = &check.journals;
    let mut text = Vec::new();
    for ChainFault { run, line, problem } in faults {
        text.push(match problem {
            ChainProblem::RunBefore => {
                say!("run {run}: the run before it is missing, was changed, or has lost its end", run)
            }
            ChainProblem::LineBefore => {
                let before = line - 1;
                say!("run {run}: line {before} was changed, or lines behind it are missing", run, before)
            }
            ChainProblem::NoDigest => {
                say!("run {run}: line {line} has no digest: another program or an older kk wrote it", run, line)
            }
        });
    }
    for known in &check.receipts {
        let receipt = printable::value(&known.receipt);
        text.push(match known.fits {
            Some(true) => {
                say!("{receipt}: the journals have all that it saw", receipt)
            }
            Some(false) => say!("{receipt}: the journals were changed since, or it is of another site", receipt),
            None => say!("{receipt}: it is of an earlier kk, and says nothing of the journals", receipt),
        });
    }
    if let (Some(first), Some(last)) = (without_digests.first(), without_digests.last()) {
        text.push(say!(
            "runs {first} to {last}: an earlier kk wrote no digests, so changes to them cannot be detected",
            first,
            last
        ));
    }
    let head = head.map_or_else(|| "-".to_owned(), |head| head.to_string());
    let checked = runs.saturating_sub(without_digests.len());
    if faults.is_empty() && checked > 0 {
        text.push(say!("runs verified as unmodified: {checked}", checked));
    }
    text.push(say!("last line  {head}", head));
    text.join("\n")
}

/// One run: what each host did, step by step.
pub fn run_shown(run: &PastRun, zone: UtcOffset) -> String {
    let (number, command, began, end) =
        (run.number, or_dash(&run.command), or_dash(&on_clock(&run.started, zone)), outcome(run));
    let took = run.seconds.map(quantity::seconds);
    let took = took.map(|took| say!(" after {took}", took)).unwrap_or_default();
    let mut out =
        say!("run {number}  {command}\nbegan   {began}\nended   {end}{took}\n", number, command, began, end, took);
    out += &format!("kk      {}\n", or_dash(&run.kk));
    if let Some(bundle) = &run.bundle {
        let bundle = printable::value(bundle);
        out += &say!("bundle  {bundle}\n", bundle);
    }
    for (host, steps) in &run.hosts {
        out += &format!("\n{}\n", printable::value(host));
        let rows = steps.iter().map(|step| match &step.failed {
            None => {
                let (changed, held) = (step.changed, step.held);
                [
                    on_clock(&step.time, zone),
                    step.step.clone(),
                    say!("{changed} changed", changed),
                    say!("{held} unchanged", held),
                    quantity::seconds(step.seconds),
                ]
            }
            Some(_) => [on_clock(&step.time, zone), step.step.clone(), say!("FAILED"), String::new(), String::new()],
        });
        let text = table(&["ended", "step", "", "", "took"], rows);
        text.trim_end().lines().for_each(|line| out += &format!("  {}\n", line.trim_end()));
        for step in steps.iter().filter(|step| !step.parts.is_empty()) {
            let parts: Vec<String> = step.parts.iter().map(|part| printable::value(part)).collect();
            out += &format!("  {}: {}\n", printable::value(&step.step), parts.join(", "));
        }
        for reason in steps.iter().filter_map(|step| step.failed.as_deref()) {
            out += &format!("  {}\n", printable::message(&message(reason)).replace('\n', "\n  "));
        }
    }
    out.trim_end().to_owned()
}

fn outcome(run: &PastRun) -> String {
    let failure = run.failure().map(|(host, step)| (host, &step.step));
    match (run.outcome, failure) {
        (RunEnd::Done, _) => say!("done"),
        (RunEnd::Failed, Some((host, step))) => say!("failed at {step} on {host}", step, host),
        (RunEnd::Failed, None) => say!("failed"),
        (RunEnd::Interrupted, _) => say!("interrupted"),
        (RunEnd::Unfinished, Some((host, step))) => {
            say!("unfinished, failed at {step} on {host}", step, host)
        }
        (RunEnd::Unfinished, None) => say!("unfinished"),
    }
}

fn or_dash(text: &str) -> String {
    if text.is_empty() { "-".into() } else { printable::value(text) }
}

/// `sha256:` and the first twelve digits.
fn short(digest: &str) -> String {
    digest.chars().take("sha256:".len() + 12).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::history::read;

    const DONE: &str = r#"{"time":"2026-11-25T20:00:00Z","record":"run-started","command":"create cluster","kk":"0.1.0","bundle":"sha256:aaaabbbbccccdddd"}
{"time":"2026-11-25T20:00:02Z","record":"step-done","host":"node1","step":"os/configure","changed":4,"held":1,"seconds":1.5}
{"time":"2026-11-25T20:00:03Z","record":"run-ended","outcome":"done","changed":4,"held":1,"seconds":3.0}
"#;
    const FAILED: &str = r#"{"time":"2026-11-25T21:00:00Z","record":"run-started","command":"delete node node2","kk":"0.1.0"}
{"time":"2026-11-25T21:00:09Z","record":"step-failed","host":"node1","step":"nodes/drain","reason":"node1: \"Drain node node2\" failed\nit takes too long"}
{"time":"2026-11-25T21:00:10Z","record":"run-ended","outcome":"failed","changed":0,"seconds":70.0}
"#;

    #[test]
    fn runs_are_a_table() {
        let runs = [read(1, DONE), read(2, FAILED), read(3, &FAILED[..40])];
        insta::assert_snapshot!(history(&runs, UtcOffset::UTC), @"
        RUN  WHEN                     COMMAND            BUNDLE               OUTCOME                         CHANGED  UNCHANGED  TOOK
        1    2026-11-25 20:00:00 UTC  create cluster     sha256:aaaabbbbcccc  done                            4        1          3.0 s
        2    2026-11-25 21:00:00 UTC  delete node node2  -                    failed at nodes/drain on node1  0        0          1 min 10 s
        3    -                        -                  -                    unfinished                      0        0          -
        ");
        insta::assert_snapshot!(history(&[], UtcOffset::UTC), @"There are no runs for this site yet.");
    }

    #[test]
    fn little_that_was_changed_is_named() {
        let done = DONE.replace(
            r#""changed":4,"held":1,"seconds":1.5"#,
            r#""changed":1,"held":4,"seconds":1.5,"parts":["unit chrony.service"]"#,
        );
        let text = run_shown(&read(1, &done), UtcOffset::UTC);
        assert!(text.ends_with("1.5 s\n  os/configure: unit chrony.service"), "{text}");
    }

    #[test]
    fn a_run_is_told_step_by_step() {
        insta::assert_snapshot!(run_shown(&read(1, DONE), UtcOffset::UTC), @"
        run 1  create cluster
        began   2026-11-25 20:00:00 UTC
        ended   done after 3.0 s
        kk      0.1.0
        bundle  sha256:aaaabbbbccccdddd

        node1
          ENDED                    STEP                                  TOOK
          2026-11-25 20:00:02 UTC  os/configure  4 changed  1 unchanged  1.5 s
        ");
        insta::assert_snapshot!(run_shown(&read(2, FAILED), UtcOffset::UTC), @r#"
        run 2  delete node node2
        began   2026-11-25 21:00:00 UTC
        ended   failed at nodes/drain on node1 after 1 min 10 s
        kk      0.1.0

        node1
          ENDED                    STEP                    TOOK
          2026-11-25 21:00:09 UTC  nodes/drain  FAILED
          node1: "Drain node node2" failed
          it takes too long
        "#);
    }
}
