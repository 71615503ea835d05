//! Writes a bundle in one pass and a fixed order. The output does not depend on the number of cores.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::slice;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex};

use super::archive_format::ArchiveFormat;
use super::compressed_blob::CompressedBlob;
use super::frame::{self, CHUNK, Packer, StoredWriter};
use super::header::{END, PathTooLong};
use super::inventory::Inventory;
use super::inventory_fault::InventoryError;
use super::layout::{self, Member, MemberKind};
use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::event::{Event, Events};

/// The result of writing a bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenBundle {
    /// Bytes of the file.
    pub size: u64,
    /// Digest of `bundle.json`, and so of the whole bundle; see [`super::Bundle::digest`].
    pub digest: Digest,
}

/// An error while writing a bundle. The partial output is removed.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    #[error("the bundle {} cannot be written: {source}", path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("the bundle was not begun: {source}")]
    Inventory { source: InventoryError },
    #[error("the bundle's inventory cannot be written: {source}")]
    Json { source: serde_json::Error },
    #[error("{entry} cannot be put into the bundle: {source}")]
    Open { entry: String, source: io::Error },
    #[error("{entry} has {found} bytes where the inventory says {expected}; its source changed since it was measured")]
    Size { entry: String, expected: u64, found: u64 },
    #[error("{entry} has blake3 {found} where the inventory says {expected}; its source changed since it was measured")]
    Content { entry: String, expected: String, found: String },
    #[error(transparent)]
    PathTooLong(#[from] PathTooLong),
}

/// Opens the content of a blob, component or file by [`Member::sha256`] or [`Member::path`].
pub type OpenContent<'a> = dyn Fn(&Member) -> io::Result<Box<dyn Read + Send>> + 'a;

/// Supplies the content for a bundle.
pub trait ContentSupply {
    /// Opens the content of an entry.
    fn open(&self, member: &Member) -> io::Result<Box<dyn Read + Send>>;

    /// Returns the frames of a compressed entry, if they were prepared in advance.
    fn frames(&self, _member: &Member) -> io::Result<Option<CompressedBlob>> {
        Ok(None)
    }

    /// Returns the position of the content, if the output file already has it.
    fn in_place(&self, _member: &Member) -> Option<InPlace> {
        None
    }

    /// Returns the watcher that deletes content at its source once it is written. With a watcher, a partial output file is kept, because it
    /// has the only copy.
    fn watch(&self) -> Option<&dyn WriteWatcher> {
        None
    }
}

/// Content that is already in the output file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InPlace {
    /// Offset of the first byte.
    pub offset: u64,
    /// Whether this run computed the digest while writing the content.
    pub is_proven: bool,
}

/// Receives write progress.
pub trait WriteWatcher: Sync {
    /// The file has the first `run` bytes of the entry's header, content and padding, and everything before it.
    fn written(&self, member: &Member, run: u64);
}

struct Opener<'a>(&'a OpenContent<'a>);

impl ContentSupply for Opener<'_> {
    fn open(&self, member: &Member) -> io::Result<Box<dyn Read + Send>> {
        (self.0)(member)
    }
}

/// Writes the bundle for this inventory to `path` via `<path>.part`. Like `cp` and `tar`, does not wait for the data to reach the medium;
/// [`flush`] does.
///
/// Checks the size and BLAKE3 digest of every entry while writing, so the bundle always matches its inventory. One digest is enough,
/// because both were computed together. Memory is bounded: at most two dozen 1 MiB chunks are in flight.
pub fn write(
    path: &Path,
    format: ArchiveFormat,
    inventory: &Inventory,
    open: &OpenContent<'_>,
    events: &Events,
) -> Result<WrittenBundle, WriteError> {
    write_signed(path, format, inventory, None, open, events)
}

/// Like [`write`](fn@write), but adds a signature over [`Inventory::to_json`] as `bundle.sig`.
pub fn write_signed(
    path: &Path,
    format: ArchiveFormat,
    inventory: &Inventory,
    signature: Option<&[u8]>,
    open: &OpenContent<'_>,
    events: &Events,
) -> Result<WrittenBundle, WriteError> {
    write_supplied(path, format, inventory, signature, &Opener(open), events)
}

/// Like [`write_signed`], but the supply may have prepared frames and may delete content once it is written.
pub fn write_supplied(
    path: &Path,
    format: ArchiveFormat,
    inventory: &Inventory,
    signature: Option<&[u8]>,
    supply: &dyn ContentSupply,
    events: &Events,
) -> Result<WrittenBundle, WriteError> {
    inventory.check().map_err(|source| WriteError::Inventory { source })?;
    let json = inventory.to_json().map_err(|source| WriteError::Json { source })?;
    let digest = Digest::of(&json);
    let mut members = layout::front(&json, signature);
    members.extend(layout::body(inventory));
    let total = members.iter().map(Member::length).sum::<u64>() + END.len() as u64;
    events.emit(Event::BytesTotal { total });

    let part = part_of(path);
    let at_part = |source| WriteError::Io { path: part.clone(), source };
    let file = disk::create(&part, FileAccess::Readable).map_err(at_part)?;
    let result = pack_all(&file, format, &members, supply, events, &part).and_then(|size| {
        fs::rename(&part, path).map_err(|source| WriteError::Io { path: path.to_owned(), source })?;
        Ok(WrittenBundle { size, digest })
    });
    if result.is_err() && supply.watch().is_none() {
        // Best effort: the first error is the one to report.
        let _ = fs::remove_file(&part);
    }
    result
}

/// Waits until a bundle and its directory entry are on the medium.
pub fn flush(path: &Path) -> Result<(), WriteError> {
    let flushing = disk::sync(path).and_then(|()| sync_folder(path));
    flushing.map_err(|source| WriteError::Io { path: path.to_owned(), source })
}

/// Returns the temporary path for a bundle that is being written.
pub(super) fn part_of(path: &Path) -> PathBuf {
    let mut part = path.as_os_str().to_owned();
    part.push(".part");
    PathBuf::from(part)
}

/// Makes the rename durable.
pub(super) fn sync_folder(path: &Path) -> io::Result<()> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    disk::sync(folder)
}

/// A piece of the file, ready to be written.
struct FilePiece {
    bytes: Vec<u8>,
    /// The number of tar bytes that it represents.
    run: u64,
}

/// A pool of reusable buffers. The kernel would have to zero new ones.
#[derive(Default)]
struct Buffers(Mutex<Vec<Vec<u8>>>);

impl Buffers {
    /// Returns an empty buffer with capacity for a chunk or its frame.
    fn take(&self) -> Vec<u8> {
        let used = self.0.lock().ok().and_then(|mut buffers| buffers.pop());
        used.unwrap_or_else(|| Vec::with_capacity(frame::ROOM))
    }

    fn give(&self, mut buffer: Vec<u8>) {
        buffer.clear();
        if buffer.capacity() >= frame::ROOM
            && let Ok(mut buffers) = self.0.lock()
        {
            buffers.push(buffer);
        }
    }
}

/// A chunk to compress, and the channel for its frame.
struct Chunk {
    bytes: Vec<u8>,
    done: SyncSender<io::Result<FilePiece>>,
}

/// One reader cannot keep more threads busy.
pub(super) const MAX_THREADS: usize = 16;

/// Reads, compresses and writes concurrently. Pieces are queued for writing before they are compressed, so their order does not depend on
/// which thread finishes first.
fn pack_all(
    file: &File,
    format: ArchiveFormat,
    members: &[Member],
    supply: &dyn ContentSupply,
    events: &Events,
    part: &Path,
) -> Result<u64, WriteError> {
    let threads = std::thread::available_parallelism().map_or(1, |count| count.get()).min(MAX_THREADS);
    let (queue, in_order) = sync_channel::<Receiver<io::Result<FilePiece>>>(threads + 4);
    let (work, chunks) = sync_channel::<Chunk>(threads);
    let chunks = Arc::new(Mutex::new(chunks));
    let buffers = &Buffers::default();
    std::thread::scope(|scope| {
        let packers = if format == ArchiveFormat::Tar { 0 } else { threads };
        for _ in 0..packers {
            let chunks = chunks.clone();
            scope.spawn(move || compress(format, &chunks, buffers));
        }
        drop(chunks);
        let told = WriteReporter { watch: supply.watch(), members: members.iter(), run: 0 };
        let writer = scope.spawn(move || write_in_order(file, format, in_order, buffers, events, told));
        let mut feed = EntryFeeder { format, queue, work, supply, buffers };
        let fed = members.iter().try_for_each(|member| feed.entry(member)).and_then(|()| feed.end());
        drop(feed);
        let written = match writer.join() {
            Ok(written) => written,
            Err(_) => Err(io::Error::other("the writing thread failed")),
        };
        match (fed, written) {
            (Ok(()), Ok(size)) => Ok(size),
            (Err(WriteStop::Error(error)), _) => Err(error),
            (_, Err(source)) => Err(WriteError::Io { path: part.to_owned(), source }),
            (Err(WriteStop::WriterGone), Ok(_)) => {
                Err(WriteError::Io { path: part.to_owned(), source: io::Error::other("writing ended early") })
            }
        }
    })
}

fn compress(format: ArchiveFormat, chunks: &Mutex<Receiver<Chunk>>, buffers: &Buffers) {
    let mut packer = Packer::new(format);
    loop {
        let Ok(Ok(Chunk { bytes, done })) = chunks.lock().map(|chunks| chunks.recv()) else { return };
        let run = bytes.len() as u64;
        let mut frame = buffers.take();
        let packed = match &mut packer {
            Ok(packer) => packer.pack_into(&bytes, &mut frame),
            Err(error) => Err(io::Error::new(error.kind(), error.to_string())),
        };
        buffers.give(bytes);
        // The send fails only if the writer has failed, and that error is reported instead.
        let _ = done.send(packed.map(|()| FilePiece { bytes: frame, run }));
    }
}

fn write_in_order(
    mut file: &File,
    format: ArchiveFormat,
    pieces: Receiver<Receiver<io::Result<FilePiece>>>,
    buffers: &Buffers,
    events: &Events,
    mut told: WriteReporter<'_>,
) -> io::Result<u64> {
    let start = frame::start(format);
    file.write_all(start)?;
    let mut size = start.len() as u64;
    for piece in pieces {
        let piece = piece.recv().map_err(|_| io::Error::other("a compressing thread failed"))??;
        file.write_all(&piece.bytes)?;
        size += piece.bytes.len() as u64;
        buffers.give(piece.bytes);
        told.tell(piece.run);
        events.emit(Event::BytesMoved { bytes: piece.run });
    }
    Ok(size)
}

/// Why reading stopped.
enum WriteStop {
    Error(WriteError),
    /// The writer stopped with a more specific error.
    WriterGone,
}

impl<E: Into<WriteError>> From<E> for WriteStop {
    fn from(error: E) -> Self {
        Self::Error(error.into())
    }
}

/// Reports how much of each entry has been written.
struct WriteReporter<'a> {
    watch: Option<&'a dyn WriteWatcher>,
    /// The entries that are not yet completely written.
    members: slice::Iter<'a, Member>,
    /// Bytes written of the first of these entries.
    run: u64,
}

impl WriteReporter<'_> {
    /// Reports a piece with `run` bytes of one entry or of the end marker.
    fn tell(&mut self, run: u64) {
        let (Some(watch), Some(member)) = (self.watch, self.members.as_slice().first()) else { return };
        self.run += run;
        watch.written(member, self.run);
        if self.run >= member.length() {
            self.members.next();
            self.run = 0;
        }
    }
}

/// Splits entries into pieces and queues them.
struct EntryFeeder<'a> {
    format: ArchiveFormat,
    queue: SyncSender<Receiver<io::Result<FilePiece>>>,
    work: SyncSender<Chunk>,
    supply: &'a dyn ContentSupply,
    buffers: &'a Buffers,
}

impl EntryFeeder<'_> {
    fn entry(&mut self, member: &Member) -> Result<(), WriteStop> {
        let header = member.header()?;
        let failed = |source| WriteError::Open { entry: member.path.clone(), source };
        let supply = self.supply;
        let derived = matches!(member.kind, MemberKind::Derived(_));
        if !derived
            && !member.is_stored(self.format)
            && let Some(frames) = supply.frames(member).map_err(failed)?
        {
            return self.frames(member, &header, frames);
        }
        let content: Box<dyn Read + Send> = match &member.kind {
            MemberKind::Derived(bytes) => Box::new(io::Cursor::new(bytes.clone())),
            _ => supply.open(member).map_err(failed)?,
        };
        let mut content = MeasuredContent::new(content, member.size);
        let mut stored = member.is_stored(self.format).then(|| StoredWriter::new(self.format, member.length()));
        let mut chunk = self.buffers.take();
        chunk.extend(header);
        loop {
            content.fill(&mut chunk).map_err(failed)?;
            if content.left == 0 {
                break;
            }
            if chunk.len() < CHUNK {
                return Err(content.too_short(member).into());
            }
            self.send(std::mem::replace(&mut chunk, self.buffers.take()), &mut stored)?;
        }
        content.finish(member)?;
        chunk.resize(chunk.len() + member.padding() as usize, 0);
        while chunk.len() > CHUNK {
            let rest = chunk.split_off(CHUNK);
            self.send(std::mem::replace(&mut chunk, rest), &mut stored)?;
        }
        self.send(chunk, &mut stored)
    }

    /// Passes prepared frames through unchanged, except the first, which must include the header.
    fn frames(&mut self, member: &Member, header: &[u8], mut frames: CompressedBlob) -> Result<(), WriteStop> {
        let failed = |source| WriteError::Open { entry: member.path.clone(), source };
        let mut left = member.length() - header.len() as u64;
        let mut chunk = header.to_vec();
        if left > 0 {
            let first = frames.frame().map_err(failed)?.ok_or_else(|| failed(io::ErrorKind::UnexpectedEof.into()))?;
            chunk.extend(frames.unpack(&first, Some(left)).map_err(failed)?);
            left = member.length() - chunk.len() as u64;
        }
        self.send(chunk, &mut None)?;
        while left > 0 {
            let bytes = frames.frame().map_err(failed)?.ok_or_else(|| failed(io::ErrorKind::UnexpectedEof.into()))?;
            let run = left.min(CHUNK as u64);
            left -= run;
            let (done, piece) = sync_channel(1);
            self.queue.send(piece).map_err(|_| WriteStop::WriterGone)?;
            done.send(Ok(FilePiece { bytes, run })).map_err(|_| WriteStop::WriterGone)?;
        }
        Ok(())
    }

    /// Writes the zero blocks that end the archive.
    fn end(&mut self) -> Result<(), WriteStop> {
        let mut stored = Some(StoredWriter::new(self.format, END.len() as u64));
        self.send(END.to_vec(), &mut stored)
    }

    fn send(&mut self, bytes: Vec<u8>, stored: &mut Option<StoredWriter>) -> Result<(), WriteStop> {
        let (done, piece) = sync_channel(1);
        self.queue.send(piece).map_err(|_| WriteStop::WriterGone)?;
        match stored {
            Some(stored) => {
                let run = bytes.len() as u64;
                let bytes = self.framed(bytes, stored);
                done.send(Ok(FilePiece { bytes, run })).map_err(|_| WriteStop::WriterGone)
            }
            None => self.work.send(Chunk { bytes, done }).map_err(|_| WriteStop::WriterGone),
        }
    }

    /// Adds the framing to these bytes of a stored run.
    fn framed(&self, bytes: Vec<u8>, stored: &mut StoredWriter) -> Vec<u8> {
        if self.format == ArchiveFormat::Tar {
            return bytes;
        }
        let mut framed = self.buffers.take();
        stored.push(&bytes, &mut framed);
        self.buffers.give(bytes);
        framed
    }
}

/// The content of one entry, counted and hashed while it is read.
pub(super) struct MeasuredContent {
    source: io::Take<Box<dyn Read + Send>>,
    left: u64,
    hasher: blake3::Hasher,
}

impl MeasuredContent {
    pub(super) fn new(source: Box<dyn Read + Send>, size: u64) -> Self {
        Self { source: source.take(size), left: size, hasher: blake3::Hasher::new() }
    }

    pub(super) fn is_at_end(&self) -> bool {
        self.left == 0
    }

    /// Fills the chunk up to [`CHUNK`] bytes, or to the content's end.
    pub(super) fn fill(&mut self, chunk: &mut Vec<u8>) -> io::Result<()> {
        let from = chunk.len();
        let room = (CHUNK.saturating_sub(from)) as u64;
        let count = self.source.by_ref().take(room).read_to_end(chunk)?;
        self.hasher.update(&chunk[from..]);
        self.left -= (count as u64).min(self.left);
        Ok(())
    }

    pub(super) fn too_short(&self, member: &Member) -> WriteError {
        WriteError::Size { entry: member.path.clone(), expected: member.size, found: member.size - self.left }
    }

    /// Checks that the source ends here and that its bytes were the expected ones.
    pub(super) fn finish(self, member: &Member) -> Result<(), WriteError> {
        let entry = || member.path.clone();
        let mut source = self.source.into_inner();
        let more = source.by_ref().take(1).read_to_end(&mut Vec::new());
        match more {
            Ok(0) => {}
            Ok(_) => return Err(WriteError::Size { entry: entry(), expected: member.size, found: member.size + 1 }),
            Err(source) => return Err(WriteError::Open { entry: entry(), source }),
        }
        let found = self.hasher.finalize().to_hex().to_string();
        if found != member.blake3.0 {
            return Err(WriteError::Content { entry: entry(), expected: member.blake3.0.clone(), found });
        }
        Ok(())
    }
}
