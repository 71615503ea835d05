//! The probe of a cluster as a step of a run.

use super::error::StepFailure;
use super::executor::Executor;
use super::skipped_hosts::SkippedHosts;
use crate::event::Event;
use crate::image::error::few;
use crate::kube;
use crate::probe::ClusterProbe;

pub(super) const TITLE: &str = "Check the pod network";

impl Executor {
    pub(super) async fn probe(
        &self,
        step: &str,
        probe: &ClusterProbe,
        left_out: &SkippedHosts,
    ) -> Result<(), StepFailure> {
        let outcomes = kube::probe::run(probe, &self.machines, |node| left_out.holds(node)).await;
        let Some((check, lines)) = outcomes.first_failure() else {
            for (reason, nodes) in outcomes.unknown() {
                let message = format!("The pod network was not checked on {}: {reason}", few(&nodes));
                self.events.emit(Event::Note { message });
            }
            return Ok(());
        };
        if probe.ignored {
            lines.into_values().for_each(|message| self.events.emit(Event::Warning { message }));
            return Ok(());
        }
        let node = lines.keys().next().copied();
        let mut failure = StepFailure::new(node, step, TITLE, Vec::from_iter(lines.into_values()).join("\n"));
        failure.hints.push(probe.hint(check));
        Err(failure)
    }
}
