//! Bytes transferred to hosts and by the operator's machine, as one total for the whole job.

use std::io::{self, Read};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::event::{Event, Events, Sink};

/// Tracks the bytes that a run transfers. The total starts with everything in the plan, so that it never grows, and shrinks for each item
/// that is already in place.
pub struct RunProgress {
    events: Events,
    total: AtomicU64,
}

impl RunProgress {
    /// Creates the tracker for a run that transfers at most `most` bytes.
    pub fn new(events: Events, most: u64) -> Arc<Self> {
        if most > 0 {
            events.emit(Event::BytesTotal { total: most });
        }
        Arc::new(Self { events, total: AtomicU64::new(most) })
    }

    /// Corrects the total for an item that was estimated at `before` bytes and has `now` bytes.
    pub fn settle(&self, before: u64, now: u64) {
        if before != now {
            // A decrease wraps here, and wraps back in the addition.
            let change = now.wrapping_sub(before);
            let total = self.total.fetch_add(change, Ordering::Relaxed).wrapping_add(change);
            self.events.emit(Event::BytesTotal { total });
        }
    }

    /// Wraps a reader so that it reports its progress.
    pub fn watch(self: &Arc<Self>, reader: Box<dyn Read + Send>) -> Box<dyn Read + Send> {
        Box::new(WatchedReader { reader, progress: self.clone(), untold: 0 })
    }

    /// Reports bytes that did not pass through a wrapped reader.
    pub fn moved(&self, bytes: u64) {
        self.events.emit(Event::BytesMoved { bytes });
    }

    /// Returns the event sink for work estimated at `counted` bytes. The total that it reports becomes its share of the run's total.
    pub fn part(self: &Arc<Self>, counted: u64) -> Events {
        Arc::new(ProgressShare { progress: self.clone(), counted: AtomicU64::new(counted) })
    }
}

struct ProgressShare {
    progress: Arc<RunProgress>,
    counted: AtomicU64,
}

impl Sink for ProgressShare {
    fn emit(&self, event: Event) {
        match event {
            Event::BytesTotal { total } => {
                self.progress.settle(self.counted.swap(total, Ordering::Relaxed), total);
            }
            event => self.progress.events.emit(event),
        }
    }
}

/// Progress is reported after this many bytes: often enough for a progress bar, at negligible cost.
const TELL_EVERY: u64 = 1 << 20;

struct WatchedReader {
    reader: Box<dyn Read + Send>,
    progress: Arc<RunProgress>,
    untold: u64,
}

impl WatchedReader {
    fn tell(&mut self) {
        if self.untold > 0 {
            self.progress.events.emit(Event::BytesMoved { bytes: self.untold });
            self.untold = 0;
        }
    }
}

impl Read for WatchedReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.reader.read(buffer)?;
        self.untold += count as u64;
        if count == 0 || self.untold >= TELL_EVERY {
            self.tell();
        }
        Ok(count)
    }
}

impl Drop for WatchedReader {
    fn drop(&mut self) {
        self.tell();
    }
}
