//! The steps of a run as bars over time.

use super::table;
use crate::run::timeline::{StepTime, Timeline};
use crate::{printable, quantity, say};

/// Width of the whole run, in characters.
const WIDTH: f64 = 40.0;

/// A line for each step, with a bar from its start to its end.
pub fn timeline(timeline: &Timeline) -> String {
    let whole = timeline.seconds.max(1.0);
    let rows = timeline.steps.iter().map(|step| {
        let took = quantity::seconds(step.ended - step.began);
        [printable::value(&step.step), step.hosts.to_string(), took, bar(step, whole)]
    });
    let text = table(&["step", "hosts", "took", "when"], rows);
    let (run, took) = (timeline.run, quantity::seconds(timeline.seconds));
    let note = say!(
        "Run {run} took {took}. It waited for the steps with #: a shorter one of these makes it shorter.",
        run,
        took
    );
    format!("{}\n\n{note}", text.trim_end())
}

fn bar(step: &StepTime, whole: f64) -> String {
    let column = |seconds: f64| (seconds / whole * WIDTH).round().clamp(0.0, WIDTH) as usize;
    let (from, to) = (column(step.began), column(step.ended));
    let sign = if step.decisive { "#" } else { "-" };
    format!("{}{}", " ".repeat(from.min(WIDTH as usize - 1)), sign.repeat(to.saturating_sub(from).max(1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_bars() {
        let step =
            |step: &str, hosts, began, ended, decisive| StepTime { step: step.into(), hosts, began, ended, decisive };
        let steps = vec![
            step("os/configure", 5, 0.0, 10.0, true),
            step("etcd/install", 3, 10.0, 15.0, false),
            step("kubernetes/init", 1, 10.0, 40.0, true),
        ];
        insta::assert_snapshot!(timeline(&Timeline { run: 3, seconds: 40.0, steps }), @"
        STEP             HOSTS  TOOK    WHEN
        os/configure     5      10.0 s  ##########
        etcd/install     3      5.0 s             -----
        kubernetes/init  1      30.0 s            ##############################

        Run 3 took 40.0 s. It waited for the steps with #: a shorter one of these makes it shorter.
        ");
    }
}
