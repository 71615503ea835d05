//! Watches a host's components while a step runs there.

use std::time::{Duration, Instant};

use super::error::StepFailure;
use crate::host::{Machine, Script, Step};
use crate::install::watch::{Watcher, last_errors, script};

const PAUSE: Duration = Duration::from_secs(5);
const LIMIT: Duration = Duration::from_secs(60);

/// Returns only when a component is broken. A check without a response proves nothing, and the step has its own timeout.
pub(super) async fn broken_component(machine: &dyn Machine, step: &Step, left_out: &str) -> StepFailure {
    let Some(watch) = step.watch else { return std::future::pending().await };
    let (look, mut watcher) = (Script::calling(&script(watch), LIMIT), Watcher::default());
    let begin = Instant::now();
    loop {
        tokio::time::sleep(PAUSE).await;
        let Ok(output) = machine.run(&look).await else { continue };
        let Some(broken) = watcher.look(begin.elapsed(), machine.name(), &output.stdout, left_out) else { continue };
        let mut failure = StepFailure::new(Some(machine.name()), &step.id, &step.title, broken.describe());
        let log = machine.run(&Script::calling(&format!("{} 2>&1", broken.log()), LIMIT)).await;
        failure.output = log.map(|log| last_errors(&log.stdout)).unwrap_or_default();
        failure.hints.push(broken.hint());
        return failure;
    }
}
