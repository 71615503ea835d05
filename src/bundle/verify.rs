//! Verifies that every byte of a bundle is what the writer would have written for its inventory.

use std::collections::HashMap;
use std::fmt;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use super::entry::{EntryLocation, EntryReader};
use super::fault::{BadObject, EntryFault};
use super::frame::{self, CHUNK, FrameStream};
use super::header::{BLOCK, END};
use super::layout::Member;
use super::medium::{DamagedPart, Window};
use super::read::{Bundle, EntryLocations, OpenedBundle, Unverified, Verified};
use super::uses::UsesOfBlobs;
use crate::event::{Event, Events};

/// Which digests are checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerifyDepth {
    /// BLAKE3, at the speed of the medium.
    Blake3,
    /// SHA-256 too: several times slower where the CPU has no instructions for it.
    Sha256,
}

/// A bundle that does not match its inventory.
#[derive(Debug)]
pub struct VerifyError {
    /// The bundle.
    pub path: PathBuf,
    /// Every bad entry, in the bundle's order.
    pub bad: Vec<BadObject>,
    /// The damaged parts, for a bundle in parts.
    pub parts: Vec<DamagedPart>,
}

/// Maximum number of bad entries that a message lists.
const SHOWN: usize = 20;

impl fmt::Display for VerifyError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let entries = if self.bad.len() == 1 { "entry is" } else { "entries are" };
        write!(formatter, "the bundle {} is damaged: {} {entries} bad", self.path.display(), self.bad.len())?;
        let lines = self.lines();
        for line in lines.iter().take(SHOWN) {
            write!(formatter, "\n  {line}")?;
        }
        if lines.len() > SHOWN {
            write!(formatter, "\n  and {} more", lines.len() - SHOWN)?;
        }
        for part in &self.parts {
            write!(formatter, "\n{part}")?;
        }
        if !self.parts.is_empty() {
            return Ok(());
        }
        formatter.write_str("\nCopy the bundle again; if it is still damaged, export it again")
    }
}

impl std::error::Error for VerifyError {}

impl VerifyError {
    /// Returns a line for each bad entry. Entries that are only unreachable because of earlier damage are counted instead.
    pub fn lines(&self) -> Vec<String> {
        let is_behind = |bad: &&BadObject| matches!(bad.fault, EntryFault::OutOfReach);
        let behind = self.bad.iter().filter(is_behind).count();
        let own = self.bad.iter().filter(|bad| !is_behind(bad)).map(ToString::to_string);
        let behind = (behind > 0).then(|| format!("{behind} entries behind it, which cannot be found for that"));
        own.chain(behind).collect()
    }
}

/// A truncated bundle file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TruncatedBundle {
    /// Bytes present.
    pub size: u64,
    /// Bytes missing.
    pub missing: u64,
    /// If false, `missing` is a lower bound: only the file itself records the length of packed entries.
    pub exactly: bool,
}

/// More threads do not make a medium faster, and each one keeps a chunk in memory.
const MAX_THREADS: usize = 16;

/// Below this size, reading finishes before another thread would start.
const WORTH_A_THREAD: u64 = 1 << 20;

impl Bundle<Unverified> {
    /// Reads the file once on all cores and checks every byte. Reports all bad entries together.
    pub fn verify(self, depth: VerifyDepth, events: &Events) -> Result<Bundle<Verified>, VerifyError> {
        self.verify_into(depth, events, &|_, _| ())
    }

    /// Checks whether the file is shorter than the inventory requires. Reads only a few bytes of packed entries.
    pub fn cut_off(&self) -> Option<TruncatedBundle> {
        let (shared, size) = (&self.shared, self.shared.medium.size());
        let (places, broken) = shared.find();
        if broken.is_some_and(|fault| !matches!(fault, EntryFault::Truncated { .. })) {
            return None;
        }
        let mut end = places.last().map_or(shared.start, |place| place.end);
        let behind = shared.members.iter().skip(places.len());
        let (stored, packed): (Vec<_>, Vec<_>) = behind.partition(|member| member.is_stored(shared.format));
        let lengths = stored.into_iter().map(|member| member.length()).chain([END.len() as u64]);
        for length in lengths {
            end = end.saturating_add(frame::stored_length(shared.format, length));
        }
        let exactly = packed.is_empty();
        match end.saturating_sub(size) {
            0 if exactly => None,
            missing => Some(TruncatedBundle { size, missing: missing.max(1), exactly }),
        }
    }

    /// Verifies each entry only while it is read. For callers that can undo their work if an entry turns out to be damaged, as a registry
    /// discards an upload. Falls back to full verification if entries cannot be located.
    pub fn prove_while_reading(self, events: &Events) -> Result<Bundle<Verified>, VerifyError> {
        let (places, broken) = self.shared.find();
        let end = places.last().map_or(self.shared.start, |place| place.end);
        if broken.is_some() || self.shared.check_end(end).is_some() {
            return self.verify(VerifyDepth::Blake3, events);
        }
        Ok(Self::found(self.shared, places))
    }

    /// Like [`Bundle::verify`], but passes each entry to `take` during the read, on several threads. Bytes that `take` leaves unread are
    /// read afterwards. `take` must not expose the data until the whole bundle is verified. If a damaged part has a good copy, entries are
    /// passed twice.
    pub fn verify_into(
        self,
        depth: VerifyDepth,
        events: &Events,
        take: &TakeEntry<'_>,
    ) -> Result<Bundle<Verified>, VerifyError> {
        let shared = self.shared;
        let mut proven = shared.prove(depth, events, take);
        let mut parts = Vec::new();
        if let Err(unsound) = &proven {
            // Use the checksums of the medium's parts only now, and only for the damaged ranges.
            let rechecked = shared.medium.recheck(&unsound.ranges(shared.start));
            parts = rechecked.damaged;
            if rechecked.replaced && parts.is_empty() {
                events.emit(Event::Note { message: "A part is damaged; kk reads its other copy instead.".into() });
                proven = shared.prove(depth, events, take);
            }
        }
        let places = proven.map_err(|unsound| shared.refuse(unsound, parts))?;
        Ok(Self::found(shared, places))
    }

    fn found(shared: Arc<OpenedBundle>, places: Vec<EntryLocation>) -> Bundle<Verified> {
        let members = || shared.members.iter().enumerate();
        let by_path = HashMap::from_iter(members().map(|(index, member)| (member.path.clone(), index)));
        let by_digest = HashMap::from_iter(members().map(|(index, member)| (member.sha256, index)));
        let places = Arc::new(EntryLocations { by_path, by_digest, places });
        Bundle { shared, state: Verified { places, holders: Vec::new() } }
    }
}

/// Receives an entry while it is verified; see [`Bundle::verify_into`].
pub type TakeEntry<'a> = dyn Fn(&Member, &mut EntryReader) + Sync + 'a;

/// The errors found, and the location of every entry that could be located.
struct FaultyEntries {
    places: Vec<EntryLocation>,
    /// Bad entries by index. One past the last index means the end of the archive.
    bad: Vec<(usize, EntryFault)>,
}

impl FaultyEntries {
    /// Returns the damaged ranges of the file.
    fn ranges(&self, start: u64) -> Vec<Range<u64>> {
        // A wrong length in a frame header can put the end of the entry before the end of that header.
        const AROUND: u64 = 1024;
        let end = self.places.last().map_or(start, |place| place.end);
        let of = |index: usize| match self.places.get(index) {
            Some(place) => place.start.saturating_sub(AROUND)..place.end.saturating_add(AROUND),
            None => end.saturating_sub(AROUND)..u64::MAX,
        };
        self.bad.iter().map(|(index, _)| of(*index)).collect()
    }
}

impl OpenedBundle {
    /// Reads everything once.
    fn prove(
        &self,
        depth: VerifyDepth,
        events: &Events,
        take: &TakeEntry<'_>,
    ) -> Result<Vec<EntryLocation>, FaultyEntries> {
        events.emit(Event::BytesTotal { total: self.medium.size() });
        events.emit(Event::BytesMoved { bytes: self.start });
        let (places, broken) = self.find();
        let mut bad = self.check_all(&places, depth, events, take);
        match broken {
            Some(fault) => {
                bad.push((places.len(), fault));
                bad.extend((places.len() + 1..self.members.len()).map(|index| (index, EntryFault::OutOfReach)));
            }
            None => bad.extend(self.check_end(places.last().map_or(self.start, |place| place.end))),
        }
        if bad.is_empty() {
            return Ok(places);
        }
        bad.sort_by_key(|(index, _)| *index);
        Err(FaultyEntries { places, bad })
    }

    fn refuse(&self, unsound: FaultyEntries, parts: Vec<DamagedPart>) -> VerifyError {
        let blame = UsesOfBlobs::new(&self.inventory, &self.members);
        let bad = unsound.bad.into_iter().map(|(index, fault)| blame.bad_object(index, fault)).collect();
        VerifyError { path: self.path.clone(), bad, parts }
    }

    /// Locates the entries up to the first failure, and returns that failure too.
    ///
    /// The end of a stored entry follows from its size. A packed entry is skipped using its frame lengths.
    fn find(&self) -> (Vec<EntryLocation>, Option<EntryFault>) {
        let mut places = Vec::with_capacity(self.members.len());
        let mut start = self.start;
        for member in &self.members {
            let end = if member.is_stored(self.format) {
                Ok(start.saturating_add(frame::stored_length(self.format, member.length())))
            } else {
                self.pass_over(start, member.length())
            };
            let size = self.medium.size();
            match end {
                Ok(end) if end > size => return (places, Some(EntryFault::Truncated { offset: size })),
                Ok(end) => {
                    places.push(EntryLocation { start, end });
                    start = end;
                }
                Err(fault) => return (places, Some(fault)),
            }
        }
        (places, None)
    }

    /// Returns the offset after the packed frames that start at `at` and contain a run of `length` bytes.
    fn pass_over(&self, mut at: u64, length: u64) -> Result<u64, EntryFault> {
        for _ in 0..length.div_ceil(CHUNK as u64) {
            let head_end = at + frame::head_length(self.format);
            let mut window = Window::new(self.medium.clone(), at, head_end);
            let head = window.take((head_end - at) as usize)?;
            let length = frame::frame_length(self.format, head);
            at += length.ok_or(EntryFault::Frame { offset: at, what: "frame header" })?;
        }
        Ok(at)
    }

    /// Checks the entries at these locations and returns the bad ones by index.
    fn check_all(
        &self,
        places: &[EntryLocation],
        depth: VerifyDepth,
        events: &Events,
        take: &TakeEntry<'_>,
    ) -> Vec<(usize, EntryFault)> {
        let mut order: Vec<usize> = (0..places.len()).collect();
        if depth == VerifyDepth::Sha256 {
            // This is CPU-bound, so starting with the largest entries keeps all cores busy to the end.
            order.sort_by_key(|index| std::cmp::Reverse(self.members[*index].size));
        }
        let next = AtomicUsize::new(0);
        let bad = Mutex::new(Vec::new());
        let work = || {
            let mut progress = VerifyProgress { events, bytes: 0 };
            while let Some(index) = order.get(next.fetch_add(1, Ordering::Relaxed)) {
                let result = self.check_one(*index, places[*index], depth, &mut progress, take);
                if let (Err(fault), Ok(mut bad)) = (result, bad.lock()) {
                    bad.push((*index, fault));
                }
            }
        };
        let cores = std::thread::available_parallelism().map_or(1, |count| count.get());
        let threads = cores.min(MAX_THREADS).min(1 + (self.medium.size() / WORTH_A_THREAD) as usize);
        std::thread::scope(|scope| {
            for _ in 1..threads {
                scope.spawn(work);
            }
            work();
        });
        bad.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner)
    }

    fn check_one(
        &self,
        index: usize,
        place: EntryLocation,
        depth: VerifyDepth,
        progress: &mut VerifyProgress,
        take: &TakeEntry<'_>,
    ) -> Result<(), EntryFault> {
        let mut reader = EntryReader::new(self.medium.clone(), self.format, &self.members[index], place, depth)?;
        take(&self.members[index], &mut reader);
        let mut left = place.end - place.start;
        loop {
            let count = reader.show()?.len();
            if count == 0 {
                progress.moved(left);
                return Ok(());
            }
            reader.pass(count);
            let moved = (count as u64).min(left);
            left -= moved;
            progress.moved(moved);
        }
    }

    /// Checks the end of the archive, which begins at `start`, and that nothing follows it.
    fn check_end(&self, start: u64) -> Option<(usize, EntryFault)> {
        let length = END.len() as u64;
        let end = start + frame::stored_length(self.format, length);
        let check = || {
            let mut stream = FrameStream::new(self.medium.clone(), self.format, true, length, start, end)?;
            let mut found = [0u8; BLOCK as usize];
            for _ in 0..length / BLOCK {
                stream.read_exact(&mut found)?;
                if found.iter().any(|byte| *byte != 0) {
                    return Err(EntryFault::of_header(&found, "", 0));
                }
            }
            stream.finish()?;
            match self.medium.size().saturating_sub(end) {
                0 => Ok(()),
                count => Err(EntryFault::Trailing { count }),
            }
        };
        check().err().map(|fault| (self.members.len(), fault))
    }
}

/// Reports progress at a limited rate.
struct VerifyProgress<'a> {
    events: &'a Events,
    bytes: u64,
}

impl VerifyProgress<'_> {
    fn moved(&mut self, bytes: u64) {
        self.bytes += bytes;
        if self.bytes >= CHUNK as u64 {
            self.flush();
        }
    }

    fn flush(&mut self) {
        if self.bytes > 0 {
            self.events.emit(Event::BytesMoved { bytes: std::mem::take(&mut self.bytes) });
        }
    }
}

impl Drop for VerifyProgress<'_> {
    fn drop(&mut self) {
        self.flush();
    }
}
