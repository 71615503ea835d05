//! Writes and hashes incoming bytes on a separate thread while more are being received.

use bytes::Bytes;
use futures::{Stream, StreamExt};
use tokio::sync::mpsc;

use super::FetchError;
use super::part::PartialFile;
use crate::event::{Event, Events};

/// Minimum number of bytes between progress reports.
const TELL_EVERY: u64 = 256 << 10;

/// Chunks buffered between the network and the disk. This bounds the memory per download.
const CHUNKS: usize = 4;

/// Why an intake ended before the stream did.
pub(super) enum IntakeStop<E> {
    /// The stream broke.
    Source(E),
    /// The stream exceeded the size limit.
    TooLong,
    /// The part could not be written.
    Disk(FetchError),
}

/// An intake that ended early, with the partial file unless the writer thread was lost.
pub(super) struct BrokenIntake<E> {
    pub part: Option<PartialFile>,
    pub why: IntakeStop<E>,
}

/// Appends a stream to a partial file, up to a total of `limit` bytes.
pub(super) async fn intake<E>(
    part: PartialFile,
    mut body: impl Stream<Item = Result<Bytes, E>> + Unpin,
    limit: u64,
    events: &Events,
) -> Result<PartialFile, BrokenIntake<E>> {
    let mut length = part.len();
    let mut untold = 0;
    let mut outcome = Ok(());
    let (sender, receiver) = mpsc::channel(CHUNKS);
    let writer = tokio::task::spawn_blocking(move || append_all(part, receiver));
    while let Some(chunk) = body.next().await {
        let chunk = match chunk {
            Ok(chunk) => chunk,
            Err(error) => {
                outcome = Err(IntakeStop::Source(error));
                break;
            }
        };
        let count = chunk.len() as u64;
        length = length.saturating_add(count);
        if length > limit {
            outcome = Err(IntakeStop::TooLong);
            break;
        }
        untold += count;
        if untold >= TELL_EVERY {
            events.emit(Event::BytesMoved { bytes: untold });
            untold = 0;
        }
        if sender.send(chunk).await.is_err() {
            // The writer returns its own error.
            break;
        }
    }
    drop(sender);
    if untold > 0 {
        events.emit(Event::BytesMoved { bytes: untold });
    }
    match writer.await {
        Ok((part, Ok(()))) => match outcome {
            Ok(()) => Ok(part),
            Err(why) => Err(BrokenIntake { part: Some(part), why }),
        },
        Ok((part, Err(error))) => Err(BrokenIntake { part: Some(part), why: IntakeStop::Disk(error) }),
        Err(error) => Err(BrokenIntake { part: None, why: IntakeStop::Disk(FetchError::Task(error)) }),
    }
}

fn append_all(mut part: PartialFile, mut chunks: mpsc::Receiver<Bytes>) -> (PartialFile, Result<(), FetchError>) {
    while let Some(chunk) = chunks.blocking_recv() {
        if let Err(error) = part.append(&chunk) {
            return (part, Err(error));
        }
    }
    (part, Ok(()))
}

/// Runs blocking work on a separate thread.
pub(super) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, FetchError> + Send + 'static,
) -> Result<T, FetchError> {
    tokio::task::spawn_blocking(work).await.map_err(FetchError::Task)?
}
