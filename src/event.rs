//! Progress events. Lower modules report through a [`Sink`]; only [`crate::ui`] decides how events are displayed.

use std::sync::Arc;
use std::time::Instant;

use serde::Serialize;

/// An event during a job. Serialised as one JSON object per line with `--output json`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(serde::Deserialize))]
#[serde(tag = "event", rename_all = "kebab-case")]
pub enum Event {
    /// A phase of the job started: "Pull images", "Verify the bundle". The stable name is the key for translated titles.
    PhaseStarted {
        #[serde(skip_serializing)]
        name: String,
        title: String,
    },
    /// A phase of the job ended.
    PhaseDone {
        #[serde(skip_serializing)]
        name: String,
        title: String,
        seconds: f64,
    },
    /// How many bytes the current phase will move in all. May be sent again when more is known.
    BytesTotal { total: u64 },
    /// The bytes that later phases of the job will read and write on the operator's machine. This work is faster than any network transfer.
    BytesLater { bytes: u64 },
    /// Bytes moved since the last such event.
    BytesMoved { bytes: u64 },
    /// One item of a phase is done, such as an image or a download.
    ItemDone { title: String, detail: String },
    /// A host began a step.
    StepStarted { host: String, step: String, title: String },
    /// A host completed a step. `changed` counts the parts that needed a change.
    StepDone { host: String, step: String, changed: usize, seconds: f64 },
    /// A host's step failed; the error itself is returned by the run.
    StepFailed { host: String, step: String, reason: String },
    /// Something the user should know, but need not act on immediately.
    Warning { message: String },
    /// An informational message.
    Note { message: String },
}

/// Receives events, from any thread.
pub trait Sink: Send + Sync {
    fn emit(&self, event: Event);
}

/// The sink that jobs pass to lower modules.
pub type Events = Arc<dyn Sink>;

/// Drops every event. For tests and for calls that show no progress.
pub struct Silent;

impl Sink for Silent {
    fn emit(&self, _event: Event) {}
}

/// A sink that drops every event.
pub fn silent() -> Events {
    Arc::new(Silent)
}

/// Runs a phase of a job and reports its start and end. A failed phase reports no end.
pub async fn phase<T, E>(
    name: &str,
    title: &str,
    events: &Events,
    work: impl Future<Output = Result<T, E>>,
) -> Result<T, E> {
    let started = Instant::now();
    events.emit(Event::PhaseStarted { name: name.to_owned(), title: title.to_owned() });
    let result = work.await?;
    let seconds = started.elapsed().as_secs_f64();
    events.emit(Event::PhaseDone { name: name.to_owned(), title: title.to_owned(), seconds });
    Ok(result)
}
