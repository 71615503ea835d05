//! Completes a `.tar` bundle whose file already has much of the content at the final offsets, so that no byte is written twice.
//!
//! In a `.tar`, the inventory determines the offset of every entry, so it is known before large content arrives. The result is
//! byte-identical to the output of [`super::write()`].

use std::collections::HashSet;
use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use super::frame::CHUNK;
use super::header::{BLOCK, END};
use super::inventory::Inventory;
use super::layout::{self, Member, MemberKind};
use super::write::{ContentSupply, InPlace, MAX_THREADS, MeasuredContent, WriteError, WrittenBundle};
use crate::digest::Digest;
use crate::event::{Event, Events};

/// The position of an entry in a `.tar`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TarPlace {
    pub path: String,
    /// Offset of the first content byte.
    pub offset: u64,
    /// Content size in bytes.
    pub size: u64,
}

/// Returns the position of every entry of this inventory, in order, and the total file size.
pub fn tar_places(inventory: &Inventory, signature: Option<&[u8]>) -> Result<(Vec<TarPlace>, u64), serde_json::Error> {
    let mut members = layout::front(&inventory.to_json()?, signature);
    members.extend(layout::body(inventory));
    let (starts, size) = starts(&members);
    let places = members.into_iter().zip(starts);
    let places = places.map(|(Member { path, size, .. }, start)| TarPlace { path, offset: start + BLOCK, size });
    Ok((places.collect(), size))
}

/// Returns the header offsets and the total file size.
fn starts(members: &[Member]) -> (Vec<u64>, u64) {
    let mut at = 0u64;
    let starts = members.iter().map(|member| {
        let start = at;
        at = at.saturating_add(member.length());
        start
    });
    let starts = starts.collect();
    (starts, at.saturating_add(END.len() as u64))
}

/// Writes the parts of the bundle that `file` is missing. `output` names the file in messages. Returns `None` and writes nothing if
/// existing content is at the wrong offset.
pub fn complete(
    file: &File,
    output: &Path,
    inventory: &Inventory,
    signature: Option<&[u8]>,
    supply: &(dyn ContentSupply + Sync),
    events: &Events,
) -> Result<Option<WrittenBundle>, WriteError> {
    inventory.check().map_err(|source| WriteError::Inventory { source })?;
    let json = inventory.to_json().map_err(|source| WriteError::Json { source })?;
    let mut members = layout::front(&json, signature);
    members.extend(layout::body(inventory));
    let (starts, size) = starts(&members);

    let of_file = |member: &Member| match member.kind {
        MemberKind::Derived(_) => None,
        _ => supply.in_place(member),
    };
    let found: Vec<Option<InPlace>> = members.iter().map(of_file).collect();
    let is_right = |place: &Option<InPlace>, start: &u64| place.as_ref().is_some_and(|one| one.offset == start + BLOCK);
    // Content that occurs twice in the bundle is in the file only once so far.
    let right: HashSet<Digest> = (members.iter().zip(&found).zip(&starts))
        .filter_map(|((member, place), start)| is_right(place, start).then_some(member.sha256))
        .collect();
    if members.iter().zip(&found).any(|(member, place)| place.is_some() && !right.contains(&member.sha256)) {
        return Ok(None);
    }

    events.emit(Event::BytesTotal { total: size });
    let filler = Filler { file, output, supply };
    let (next, stopped) = (AtomicUsize::new(0), AtomicBool::new(false));
    let work = || -> Result<(), WriteError> {
        let mut buffer = Vec::with_capacity(CHUNK);
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let (Some(member), Some(place), Some(start)) = (members.get(index), found.get(index), starts.get(index))
            else {
                return Ok(());
            };
            if stopped.load(Ordering::Relaxed) {
                return Ok(());
            }
            let place = place.as_ref().filter(|place| place.offset == start + BLOCK);
            filler.fill(member, *start, place, &mut buffer).inspect_err(|_| stopped.store(true, Ordering::Relaxed))?;
            events.emit(Event::BytesMoved { bytes: member.length() });
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, |count| count.get()).min(MAX_THREADS);
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        let ended = workers.into_iter().map(|worker| {
            worker.join().unwrap_or_else(|_| Err(filler.failed(io::Error::other("the writing thread failed"))))
        });
        ended.collect::<Vec<_>>().into_iter().collect::<Result<(), WriteError>>()
    })?;
    let end = size - END.len() as u64;
    let ended = file.write_all_at(&END, end).and_then(|()| file.set_len(size));
    ended.map_err(|source| filler.failed(source))?;
    events.emit(Event::BytesMoved { bytes: END.len() as u64 });
    Ok(Some(WrittenBundle { size, digest: Digest::of(&json) }))
}

struct Filler<'a> {
    file: &'a File,
    output: &'a Path,
    supply: &'a (dyn ContentSupply + Sync),
}

impl Filler<'_> {
    fn failed(&self, source: io::Error) -> WriteError {
        WriteError::Io { path: self.output.to_owned(), source }
    }

    fn write(&self, bytes: &[u8], at: u64) -> Result<(), WriteError> {
        self.file.write_all_at(bytes, at).map_err(|source| self.failed(source))
    }

    /// Writes the header, the padding, and the content if it is missing. Reads and verifies content left by an earlier run.
    fn fill(
        &self,
        member: &Member,
        start: u64,
        place: Option<&InPlace>,
        buffer: &mut Vec<u8>,
    ) -> Result<(), WriteError> {
        self.write(&member.header()?, start)?;
        let mut at = start + BLOCK;
        self.write(&[0; BLOCK as usize][..member.padding() as usize], at + member.size)?;
        if let MemberKind::Derived(bytes) = &member.kind {
            return self.write(bytes, at);
        }
        if place.is_some_and(|place| place.is_proven) {
            return Ok(());
        }
        let failed = |source| WriteError::Open { entry: member.path.clone(), source };
        let mut content = MeasuredContent::new(self.supply.open(member).map_err(failed)?, member.size);
        loop {
            buffer.clear();
            content.fill(buffer).map_err(failed)?;
            if place.is_none() {
                self.write(buffer, at)?;
            }
            at += buffer.len() as u64;
            if content.is_at_end() {
                return content.finish(member);
            }
            if buffer.len() < CHUNK {
                return Err(content.too_short(member));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;
    use std::fs;
    use std::io::Read;

    use super::super::ArchiveFormat;
    use super::super::sample::{SampleBundle, sample};
    use super::*;
    use crate::event::silent;

    /// Supplies the content of a sample, partly from the file being completed.
    struct Supply<'a> {
        sample: &'a SampleBundle,
        places: HashMap<Digest, InPlace>,
    }

    impl ContentSupply for Supply<'_> {
        fn open(&self, member: &Member) -> io::Result<Box<dyn Read + Send>> {
            self.sample.open(member)
        }

        fn in_place(&self, member: &Member) -> Option<InPlace> {
            self.places.get(&member.sha256).cloned()
        }
    }

    #[test]
    fn a_bundle_that_is_completed_has_the_same_bytes() {
        let mut sample = sample();
        sample.file("big", vec![7; 3_500_321]);
        // A duplicate, whose content is in the file only once.
        sample.file("copy", vec![7; 3_500_321]);
        sample.file("other", vec![8; 1_200_000]);
        sample.inventory.sort();
        let folder = tempfile::tempdir().unwrap();
        let (whole, path) = (folder.path().join("whole.tar"), folder.path().join("part"));
        let signature = Some(&b"signature"[..]);
        let open = |member: &Member| sample.open(member);
        let (tar, inventory) = (ArchiveFormat::Tar, &sample.inventory);
        let written = super::super::write_signed(&whole, tar, inventory, signature, &open, &silent()).unwrap();
        let whole = fs::read(&whole).unwrap();

        let (places, size) = tar_places(&sample.inventory, signature).unwrap();
        assert_eq!(size, whole.len() as u64);
        for (wrong, is_proven) in [(0, true), (0, false), (512, true)] {
            let mut file = File::options().read(true).write(true).create(true).truncate(true).open(&path).unwrap();
            file.set_len(size + 4096).unwrap();
            let mut supply = Supply { sample: &sample, places: HashMap::new() };
            for name in ["big", "other"] {
                let place = places.iter().find(|place| place.path == name).unwrap();
                let entry = sample.inventory.entries().find(|entry| entry.path == name).unwrap();
                let offset = place.offset + wrong;
                file.write_all_at(&sample.content[&entry.sha256], offset).unwrap();
                supply.places.insert(entry.sha256, InPlace { offset, is_proven });
            }
            let completed = complete(&file, &path, &sample.inventory, signature, &supply, &silent()).unwrap();
            assert_eq!(completed, (wrong == 0).then(|| written.clone()));
            let mut found = Vec::new();
            file.read_to_end(&mut found).unwrap();
            assert_eq!(found == whole, wrong == 0);
        }
    }

    #[test]
    fn what_an_earlier_run_brought_is_checked() {
        let mut sample = sample();
        sample.file("big", vec![7; 3_500_321]);
        sample.inventory.sort();
        let folder = tempfile::tempdir().unwrap();
        let file = File::options().read(true).write(true).create_new(true).open(folder.path().join("x")).unwrap();
        let (places, _) = tar_places(&sample.inventory, None).unwrap();
        let offset = places.iter().find(|place| place.path == "big").unwrap().offset;
        let digest = sample.inventory.entries().find(|entry| entry.path == "big").unwrap().sha256;
        sample.content.get_mut(&digest).unwrap()[2_000_000] ^= 1;
        let supply = Supply { sample: &sample, places: [(digest, InPlace { offset, is_proven: false })].into() };
        let error = complete(&file, Path::new("x"), &sample.inventory, None, &supply, &silent()).unwrap_err();
        assert!(matches!(error, WriteError::Content { .. }), "{error}");
    }
}
