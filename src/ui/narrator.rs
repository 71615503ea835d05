//! Events as human-readable lines. Pure: bars, colours and streams are handled elsewhere.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use super::flow::Flow;
use crate::event::Event;
use crate::language::{self, catalogue};
use crate::{printable, quantity, say};

/// Interval between byte progress lines if there is no progress bar.
const BYTES_EVERY: Duration = Duration::from_secs(10);

/// Turns events into lines; remembers what later events refer to.
#[derive(Default)]
pub struct Narrator {
    /// Titles of the running phases, outermost first.
    phases: Vec<String>,
    /// Host and step → the step's English title.
    titles: HashMap<(String, String), String>,
    bytes: Flow,
    /// When the last byte progress line was written, or was not due yet.
    told: Option<Instant>,
    /// Bytes moved at that time.
    told_bytes: u64,
}

/// The kind of a line, which determines its style.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Heading,
    Plain,
    Good,
    Warning,
    Bad,
}

/// A line and its tone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StyledLine {
    pub tone: Tone,
    pub text: String,
}

impl Narrator {
    /// Returns the line for an event, or `None` if it needs none.
    pub fn line(&mut self, event: &Event, now: Instant) -> Option<StyledLine> {
        let line = |tone, text: String| Some(StyledLine { tone, text: printable::message(&text) });
        match event {
            Event::PhaseStarted { name, title } => {
                let outermost = self.phases.is_empty();
                self.phases.push(title.clone());
                let title = catalogue::phase(name, title);
                if !outermost {
                    return None;
                }
                self.forget_bytes();
                line(Tone::Heading, format!("==> {title}"))
            }
            Event::PhaseDone { name, title, seconds } => {
                self.phases.retain(|phase| phase != title);
                if self.phases.is_empty() {
                    // Bytes that have not moved by now were already in place.
                    self.forget_bytes();
                }
                let (title, time) = (catalogue::phase(name, title), quantity::seconds(*seconds));
                line(Tone::Good, say!("{title}: done in {time}", title, time))
            }
            Event::BytesTotal { total } => {
                self.bytes.total = *total;
                None
            }
            Event::BytesLater { bytes } => {
                self.bytes.later = *bytes;
                None
            }
            Event::BytesMoved { bytes } => {
                self.bytes.add(*bytes, now);
                None
            }
            Event::ItemDone { title, detail } if detail.is_empty() => line(Tone::Plain, format!("  {title}")),
            Event::ItemDone { title, detail } => line(Tone::Plain, format!("  {title}: {detail}")),
            Event::StepStarted { host, step, title } => {
                self.titles.insert((host.clone(), step.clone()), title.clone());
                None
            }
            Event::StepDone { host, step, changed, seconds } => {
                let (title, time) = (catalogue::step(step, &self.title(host, step)), quantity::seconds(*seconds));
                let what = match changed {
                    0 => say!("no change"),
                    count => say!("{count} changed", count),
                };
                line(Tone::Plain, say!("  {host}: {title}: {what}, {time}", host, title, what, time))
            }
            Event::StepFailed { host, step, reason } => {
                let title = self.title(host, step);
                // The reason starts with host and title, because the error shows it on its own.
                let reason = reason.strip_prefix(&format!("{host}: \"{title}\" failed")).unwrap_or(reason);
                let (title, reason) = (catalogue::step(step, &title), language::message(reason));
                let reason = reason.trim_start_matches([':', ' ']);
                line(Tone::Bad, say!("  {host}: {title}: FAILED {reason}", host, title, reason))
            }
            Event::Warning { message } => {
                let message = language::message(message);
                line(Tone::Warning, say!("warning: {message}", message))
            }
            Event::Note { message } => {
                let message = language::message(message);
                line(Tone::Plain, say!("note: {message}", message))
            }
        }
    }

    /// The bytes of the outermost phase.
    pub fn bytes(&self) -> &Flow {
        &self.bytes
    }

    /// Returns a byte progress line if one is due and more bytes have moved. Hosts continue with other work after their transfers.
    pub fn bytes_line(&mut self, now: Instant) -> Option<String> {
        let since = self.bytes.since()?;
        if now.duration_since(*self.told.get_or_insert(since)) < BYTES_EVERY {
            return None;
        }
        self.told = Some(now);
        let moved = self.bytes.moved;
        (std::mem::replace(&mut self.told_bytes, moved) != moved).then(|| format!("  {}", self.bytes.describe(now)))
    }

    fn forget_bytes(&mut self) {
        (self.bytes, self.told, self.told_bytes) = (Flow::default(), None, 0);
    }

    fn title(&mut self, host: &str, step: &str) -> String {
        self.titles.remove(&(host.to_owned(), step.to_owned())).unwrap_or_else(|| step.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_is_told_in_lines() {
        let (mut narrator, begin) = (Narrator::default(), Instant::now());
        let step = |host: &str| (host.to_owned(), "os/hosts".to_owned());
        let started = |host: &str| {
            let (host, step) = step(host);
            Event::StepStarted { host, step, title: "Configure \u{1b}[2Jit".into() }
        };
        let events = [
            Event::PhaseStarted { name: "work".into(), title: "Work on 2 hosts".into() },
            Event::PhaseStarted { name: "os".into(), title: "Configure".into() },
            started("a"),
            started("b"),
            Event::StepDone { host: step("a").0, step: step("a").1, changed: 2, seconds: 0.5 },
            Event::StepFailed {
                host: step("b").0,
                step: step("b").1,
                reason: "b: \"Configure \u{1b}[2Jit\" failed at \"file /x\" (exit status 1)".into(),
            },
            Event::ItemDone { title: "registry.k8s.io/pause:3.10".into(), detail: String::new() },
            Event::Warning { message: "the clock is off".into() },
            Event::PhaseDone { name: "os".into(), title: "Configure".into(), seconds: 65.0 },
        ];
        let lines: Vec<String> =
            events.iter().filter_map(|event| narrator.line(event, begin)).map(|line| line.text).collect();
        insta::assert_snapshot!(lines.join("\n"), @r#"
        ==> Work on 2 hosts
          a: Configure \u{1b}[2Jit: 2 changed, 0.5 s
          b: Configure \u{1b}[2Jit: FAILED at "file /x" (exit status 1)
          registry.k8s.io/pause:3.10
        warning: the clock is off
        Configure: done in 1 min 05 s
        "#);
    }

    #[test]
    fn bytes_are_told_every_ten_seconds() {
        let (mut narrator, begin) = (Narrator::default(), Instant::now());
        narrator.line(&Event::BytesTotal { total: 3 << 30 }, begin);
        assert_eq!(narrator.bytes_line(begin), None);
        narrator.line(&Event::BytesMoved { bytes: 1 << 30 }, begin);
        assert_eq!(narrator.bytes_line(begin + Duration::from_secs(9)), None);
        let told = narrator.bytes_line(begin + Duration::from_secs(10)).unwrap();
        assert_eq!(told, "  1.0 GiB of 3.0 GiB, 102.4 MiB/s, 20.0 s left");
        assert_eq!(narrator.bytes_line(begin + Duration::from_secs(19)), None);
        assert_eq!(narrator.bytes_line(begin + Duration::from_secs(21)), None, "nothing has moved since");
        narrator.line(&Event::BytesMoved { bytes: 2 << 30 }, begin + Duration::from_secs(22));
        assert!(narrator.bytes_line(begin + Duration::from_secs(31)).unwrap().starts_with("  3.0 GiB of 3.0 GiB"));
        assert_eq!(narrator.bytes_line(begin + Duration::from_secs(50)), None, "all of them are there");
    }
}
