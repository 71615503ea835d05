//! Ctrl-C handling: completed downloads are kept, and partly written files are removed.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::sync::Notify;

use crate::error::{JobError, Kind};

/// Becomes set when the user interrupts the command.
#[derive(Clone)]
pub(super) struct Interrupt {
    shared: Arc<InterruptState>,
}

struct InterruptState {
    set: AtomicBool,
    told: Notify,
}

impl Interrupt {
    /// Starts watching for Ctrl-C. If no signal handler can be installed, the process simply exits, which is equally safe.
    pub fn watch() -> Self {
        let shared = Arc::new(InterruptState { set: AtomicBool::new(false), told: Notify::new() });
        let watcher = shared.clone();
        tokio::spawn(async move {
            if tokio::signal::ctrl_c().await.is_ok() {
                watcher.set.store(true, Ordering::Relaxed);
                watcher.told.notify_waiters();
            }
        });
        Self { shared }
    }

    pub fn is_set(&self) -> bool {
        self.shared.set.load(Ordering::Relaxed)
    }

    /// Runs the work, or aborts it when the user interrupts.
    pub async fn race<T>(&self, work: impl Future<Output = Result<T, JobError>>) -> Result<T, JobError> {
        let told = self.shared.told.notified();
        tokio::pin!(told);
        told.as_mut().enable();
        if self.is_set() {
            return Err(Self::error());
        }
        tokio::select! {
            result = work => result,
            () = told => Err(Self::error()),
        }
    }

    pub fn error() -> JobError {
        JobError::new(Kind::Interrupted, "the export was interrupted")
            .hint("Run the same command again: it continues with what has been downloaded.")
    }
}
