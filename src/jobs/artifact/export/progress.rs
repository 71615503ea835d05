//! A single progress total for an export: the bytes downloaded, read for the bill of materials, and written.

use std::collections::{BTreeSet, VecDeque};
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use super::bill_of_materials;
use super::fetch::{FetchItem, items};
use super::prepare::PreparedExport;
use super::resolve::Resolution;
use crate::error::JobError;
use crate::event::{Event, Events, Sink, silent};
use crate::sbom::coverage::may_have_packages;
use crate::sbom::scan::is_kept;

/// Combines the byte counts of the phases into one total for the progress display.
pub(super) struct ExportProgress {
    title: String,
    begun: Instant,
    sum: Arc<ProgressSum>,
}

impl ExportProgress {
    /// Starts the phase that encloses all others.
    pub fn begin(output: &Path, events: &Events) -> Self {
        let title = format!("Export {}", output.display());
        events.emit(Event::PhaseStarted { name: "export".into(), title: title.clone() });
        let sum = Arc::new(ProgressSum { events: events.clone(), state: Mutex::default() });
        Self { title, begun: Instant::now(), sum }
    }

    /// Returns the event sink for the phases.
    pub fn events(&self) -> Events {
        self.sum.clone()
    }

    /// Sets the expected byte counts of the phases, in order.
    pub fn expect(&self, parts: Vec<u64>) {
        self.sum.state.lock().unwrap_or_else(PoisonError::into_inner).to_come = parts.into();
    }

    /// Ends the enclosing phase.
    pub fn end(self) {
        let seconds = self.begun.elapsed().as_secs_f64();
        self.sum.events.emit(Event::PhaseDone { name: "export".into(), title: self.title, seconds });
    }
}

/// Returns the known byte counts to download, to scan for packages in images, and to write. `in_place` is the number of bytes downloaded
/// directly into the bundle.
pub(super) fn parts(
    prepared: &PreparedExport,
    resolution: &Resolution,
    reads_packages: bool,
    in_place: u64,
) -> Result<Vec<u64>, JobError> {
    let silent = silent();
    let fetcher = prepared.fetcher(&silent);
    let items = items(resolution);
    let mut parts = vec![fetcher.missing(&items)?.into_iter().fold(0, u64::saturating_add)];
    let mut seen = BTreeSet::new();
    let mut packed = 0u64;
    let mut layers = 0u64;
    let kept = bill_of_materials::layers(&prepared.cache);
    for item in &items {
        if item.expected().sha256.is_some_and(|digest| !seen.insert(digest)) {
            continue;
        }
        let size = item.size().unwrap_or_default();
        if fetcher.in_base(item).is_none() {
            packed = packed.saturating_add(size);
        }
        let is_scanned = match item {
            FetchItem::Blob(one) => !one.document,
            _ => may_have_packages(&item.path()) && !item.path().starts_with("charts/"),
        };
        if is_scanned && !item.expected().sha256.is_some_and(|digest| is_kept(&kept, &digest)) {
            layers = layers.saturating_add(size);
        }
    }
    if reads_packages {
        parts.push(layers);
    }
    parts.push(packed.saturating_sub(in_place));
    Ok(parts)
}

struct ProgressSum {
    events: Events,
    state: Mutex<ExportProgressState>,
}

#[derive(Default)]
struct ExportProgressState {
    /// The expected bytes of each later phase.
    to_come: VecDeque<u64>,
    /// The expected bytes of the phases that have started.
    total: u64,
    /// For the current phase: the expected bytes, the total it reports itself, and its progress against that total.
    expected: u64,
    own: u64,
    moved: u64,
    /// The part of `expected` that has been reported.
    told: u64,
}

impl ExportProgressState {
    /// Starts the next phase with its exact byte count. Returns the unreported remainder of the previous one.
    fn next(&mut self, own: u64) -> u64 {
        let rest = self.expected - self.told;
        let expected = self.to_come.pop_front().unwrap_or(own);
        self.total = self.total.saturating_add(expected);
        (self.expected, self.own, self.moved, self.told) = (expected, own, 0, 0);
        rest
    }

    /// Records progress in the current phase, and returns the proportional share of the expected bytes.
    fn advance(&mut self, bytes: u64) -> u64 {
        self.moved = self.moved.saturating_add(bytes).min(self.own);
        let share = u128::from(self.moved) * u128::from(self.expected) / u128::from(self.own.max(1));
        let now = u64::try_from(share).unwrap_or(u64::MAX).clamp(self.told, self.expected);
        let step = now - self.told;
        self.told = now;
        step
    }
}

impl Sink for ProgressSum {
    fn emit(&self, event: Event) {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        match event {
            Event::BytesTotal { total } => {
                let bytes = state.next(total);
                self.events.emit(Event::BytesTotal { total: state.total });
                self.events.emit(Event::BytesLater { bytes: state.to_come.iter().sum() });
                self.events.emit(Event::BytesMoved { bytes });
            }
            Event::BytesMoved { bytes } => {
                let bytes = state.advance(bytes);
                if bytes > 0 {
                    self.events.emit(Event::BytesMoved { bytes });
                }
            }
            event => self.events.emit(event),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Default)]
    struct Shown(Mutex<(u64, u64, u64, Vec<u64>)>);

    impl Sink for Shown {
        fn emit(&self, event: Event) {
            let mut shown = self.0.lock().unwrap();
            match event {
                Event::BytesTotal { total } => shown.0 = total,
                Event::BytesLater { bytes } => {
                    shown.1 = bytes;
                    let whole = shown.0 + bytes;
                    shown.3.push(whole);
                }
                Event::BytesMoved { bytes } => shown.2 += bytes,
                _ => {}
            }
        }
    }

    #[test]
    fn the_total_stays_and_is_reached() {
        let shown = Arc::new(Shown::default());
        let whole = ExportProgress::begin(Path::new("b.tar"), &(shown.clone() as Events));
        let events = whole.events();
        // Registry queries move a few bytes before any totals are set.
        events.emit(Event::BytesMoved { bytes: 7 });
        whole.expect(vec![1000, 300, 2000]);
        for (own, moved) in [(1000, 900), (0, 0), (2048, 4096)] {
            events.emit(Event::BytesTotal { total: own });
            (0..moved / 10).for_each(|_| events.emit(Event::BytesMoved { bytes: 10 }));
        }
        whole.end();
        let shown = shown.0.lock().unwrap();
        assert_eq!((shown.0, shown.1, shown.2), (3300, 0, 3300));
        assert_eq!(shown.3, [3300, 3300, 3300]);
    }
}
