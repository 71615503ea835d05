//! When the steps of a run started and ended across all hosts, and which were on the critical path. Pure.

use std::collections::BTreeMap;

use serde::Serialize;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::history::PastRun;

/// Journals have a resolution of one second.
const CLOCK: f64 = 1.0;

/// The steps of one run, in the order in which they began.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Timeline {
    pub run: u32,
    /// Seconds until the end of the last step.
    pub seconds: f64,
    pub steps: Vec<StepTime>,
}

/// One step on all its hosts. Times are seconds since the run began.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StepTime {
    pub step: String,
    pub hosts: usize,
    pub began: f64,
    pub ended: f64,
    /// Whether the step is on the critical path, as far as the journal shows.
    pub decisive: bool,
}

/// One step on one host.
struct Stretch<'a> {
    step: &'a str,
    began: f64,
    ended: f64,
}

impl Timeline {
    /// `None` if the journal has no start time.
    pub fn of(run: &PastRun) -> Option<Self> {
        let began = OffsetDateTime::parse(&run.started, &Rfc3339).ok()?;
        let since = |time: &str| Some((OffsetDateTime::parse(time, &Rfc3339).ok()? - began).as_seconds_f64());
        let steps = run.hosts.values().flatten().filter(|step| step.failed.is_none());
        let stretches: Vec<Stretch> = steps
            .filter_map(|one| {
                let ended = since(&one.time).filter(|ended| *ended >= 0.0)?;
                Some(Stretch { step: &one.step, began: (ended - one.seconds.max(0.0)).max(0.0), ended })
            })
            .collect();
        let decisive = decisive(&stretches);
        let mut rows: BTreeMap<&str, StepTime> = BTreeMap::new();
        for (at, one) in stretches.iter().enumerate() {
            let row = rows.entry(one.step).or_insert_with(|| StepTime {
                step: one.step.to_owned(),
                hosts: 0,
                began: one.began,
                ended: one.ended,
                decisive: false,
            });
            row.hosts += 1;
            row.began = row.began.min(one.began);
            row.ended = row.ended.max(one.ended);
            row.decisive |= decisive.contains(&at);
        }
        let mut steps: Vec<StepTime> = rows.into_values().collect();
        steps.sort_by(|one, other| one.began.total_cmp(&other.began).then(one.ended.total_cmp(&other.ended)));
        let seconds = steps.iter().map(|step| step.ended).fold(0.0, f64::max);
        Some(Self { run: run.number, seconds, steps })
    }
}

/// Finds the critical path backwards from the end of the run: each step's predecessor is the last one that ended before it started.
fn decisive(all: &[Stretch]) -> Vec<usize> {
    let mut by_end: Vec<usize> = (0..all.len()).collect();
    by_end.sort_by(|one, other| all[*one].ended.total_cmp(&all[*other].ended));
    let mut way: Vec<usize> = Vec::new();
    while let Some(at) = by_end.pop() {
        let follows = way.last().is_none_or(|next| all[at].ended <= all[*next].began + CLOCK);
        if follows {
            way.push(at);
        }
    }
    way
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::history::read;

    fn run(steps: &[(&str, &str, &str, f64)]) -> PastRun {
        let mut text = String::from(
            r#"{"time":"2026-11-25T20:00:00Z","record":"run-started","command":"create cluster","kk":"0.1.0"}"#,
        );
        for (host, step, time, seconds) in steps {
            text += &format!(
                "\n{{\"time\":\"2026-11-25T20:{time}Z\",\"record\":\"step-done\",\"host\":\"{host}\",\"step\":\"{step}\",\"changed\":1,\"held\":0,\"seconds\":{seconds}}}"
            );
        }
        read(7, &text)
    }

    #[test]
    fn the_steps_that_a_run_waited_for_are_named() {
        let steps = [
            ("node1", "os", "00:04", 4.0),
            ("node2", "os", "00:02", 2.0),
            ("node1", "images", "00:10", 6.0),
            ("node1", "etcd", "00:07", 3.0),
            ("node1", "init", "00:20", 10.0),
        ];
        let timeline = Timeline::of(&run(&steps)).unwrap();
        let rows: Vec<_> = timeline
            .steps
            .iter()
            .map(|one| (one.step.as_str(), one.hosts, one.began, one.ended, one.decisive))
            .collect();
        assert_eq!(
            rows,
            [
                ("os", 2, 0.0, 4.0, true),
                ("etcd", 1, 4.0, 7.0, false),
                ("images", 1, 4.0, 10.0, true),
                ("init", 1, 10.0, 20.0, true)
            ]
        );
        assert_eq!((timeline.run, timeline.seconds), (7, 20.0));
    }

    #[test]
    fn a_journal_that_tells_no_times_has_no_timeline() {
        assert_eq!(Timeline::of(&read(1, "")), None);
        // A clock that was set back during the run.
        let timeline =
            Timeline::of(&run(&[("node1", "os", "00:00", 1e300), ("node1", "x", "00:00", f64::MIN_POSITIVE)]));
        assert_eq!(timeline.unwrap().seconds, 0.0);
    }
}
