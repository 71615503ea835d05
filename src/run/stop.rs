//! Stop requests: the first Ctrl-C lets running work finish, the second does not. One request applies to all runs of a command.

use std::io;
use std::process;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::sync::watch;

use crate::event::{Event, Events};

/// Shared between those that request a stop and those that must observe it.
#[derive(Clone, Debug)]
pub struct StopSignal {
    level: Arc<watch::Sender<u8>>,
    /// Number of requests that were already handled.
    heeded: u8,
    listens: Arc<AtomicBool>,
}

/// Exit status after Ctrl-C: 128 plus the number of SIGINT, as in shells.
const INTERRUPTED: i32 = 130;

impl StopSignal {
    /// Creates a signal that only [`StopSignal::ask`] sets.
    pub fn new() -> Self {
        Self { level: Arc::new(watch::Sender::new(0)), heeded: 0, listens: Arc::default() }
    }

    /// Makes Ctrl-C and SIGTERM request a stop instead of ending the process. A second signal still ends it if no run is active to handle
    /// it. Repeated calls install the handlers only once. Must be called inside a tokio runtime.
    pub fn heed_signals(&self, events: Events) -> io::Result<()> {
        use tokio::signal::unix::{SignalKind, signal};
        if self.listens.load(Ordering::Relaxed) {
            return Ok(());
        }
        let mut interrupt = signal(SignalKind::interrupt())?;
        let mut terminate = signal(SignalKind::terminate())?;
        self.listens.store(true, Ordering::Relaxed);
        let asked = self.clone();
        tokio::spawn(async move {
            loop {
                tokio::select! {
                    received = interrupt.recv() => if received.is_none() { return },
                    received = terminate.recv() => if received.is_none() { return },
                }
                asked.ask();
                if *asked.level.borrow() > 1 && asked.level.receiver_count() == 0 {
                    process::exit(INTERRUPTED);
                }
                events.emit(Event::Warning {
                    message: "Stopping: running steps are being finished. Press Ctrl-C again to stop immediately."
                        .into(),
                });
            }
        });
        Ok(())
    }

    /// Subscribes a run to stop requests for the lifetime of the returned receiver.
    pub(super) fn heed(&self) -> watch::Receiver<u8> {
        self.level.subscribe()
    }

    /// Requests a graceful stop. A second call requests an immediate one.
    pub fn ask(&self) {
        self.level.send_modify(|level| *level = level.saturating_add(1));
    }

    /// Returns a signal for a cleanup run, which ignores the requests so far and observes only new ones.
    pub fn fresh(&self) -> Self {
        Self { heeded: *self.level.borrow(), ..self.clone() }
    }

    /// Whether no new work should begin.
    pub fn asked(&self) -> bool {
        *self.level.borrow() > self.heeded
    }

    /// Waits until a graceful stop is requested.
    pub async fn soon(&self) {
        self.reached(1).await;
    }

    /// Waits until an immediate stop is requested.
    pub async fn at_once(&self) {
        self.reached(2).await;
    }

    async fn reached(&self, wanted: u8) {
        let wanted = wanted.saturating_add(self.heeded);
        // The sender lives as long as `self`.
        let _ = self.level.subscribe().wait_for(|level| *level >= wanted).await;
    }
}

impl Default for StopSignal {
    fn default() -> Self {
        Self::new()
    }
}
