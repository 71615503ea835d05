//! One total for a whole export: what is downloaded, read for the bill of materials, and written.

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

/// Stands between the phases, each of which knows its own bytes, and who shows them.
pub(super) struct ExportProgress {
    title: String,
    begun: Instant,
    sum: Arc<ProgressSum>,
}

impl ExportProgress {
    /// Begins the phase that holds all others.
    pub fn begin(output: &Path, events: &Events) -> Self {
        let title = format!("Export {}", output.display());
        events.emit(Event::PhaseStarted { name: "export".into(), title: title.clone() });
        let sum = Arc::new(ProgressSum { events: events.clone(), state: Mutex::default() });
        Self { title, begun: Instant::now(), sum }
    }

    /// What the phases report to.
    pub fn events(&self) -> Events {
        self.sum.clone()
    }

    /// The bytes that the phases will move, in their order.
    pub fn expect(&self, parts: Vec<u64>) {
        self.sum.state.lock().unwrap_or_else(PoisonError::into_inner).to_come = parts.into();
    }

    /// All is done.
    pub fn end(self) {
        let seconds = self.begun.elapsed().as_secs_f64();
        self.sum.events.emit(Event::PhaseDone { name: "export".into(), title: self.title, seconds });
    }
}

/// Bytes to download, to read for packages in images, and to write, as far as sizes are known. So many are downloaded to their
/// places in the bundle: `in_place`.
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
    /// What each later phase was expected to move.
    to_come: VecDeque<u64>,
    /// Expected of the phases that began.
    total: u64,
    /// Of the present phase: what was expected, what it says itself, and how much of the latter moved.
    expected: u64,
    own: u64,
    moved: u64,
    /// Of `expected`, what was told.
    told: u64,
}

impl ExportProgressState {
    /// Another phase begins, which knows its bytes exactly; gives what is left of the one before.
    fn next(&mut self, own: u64) -> u64 {
        let rest = self.expected - self.told;
        let expected = self.to_come.pop_front().unwrap_or(own);
        self.total = self.total.saturating_add(expected);
        (self.expected, self.own, self.moved, self.told) = (expected, own, 0, 0);
        rest
    }

    /// Bytes of the present phase moved; gives as large a share of what was expected.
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
        // Before anything is expected, what is asked of registries moves a little.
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
