//! Streams a blob to a client in chunks, as fast as the client reads, in bounded memory.

use std::io::{self, Read};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::{Bytes, BytesMut};
use futures::stream::{self, Stream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::digest::Digest;

/// The storage of the served blobs.
pub trait BlobSource: Send + Sync {
    /// Opens a blob at this offset. A reader opened at offset 0 fails, at the latest at the end, if the content does not match the digest.
    fn open(&self, digest: &Digest, from: u64) -> io::Result<Box<dyn Read + Send>>;

    /// Returns the bytes of memory that such a reader uses.
    fn reader_memory(&self, digest: &Digest) -> u64;
}

/// The chunk size in bytes.
const PIECE: usize = 128 << 10;

/// The memory a body uses besides its reader: one chunk read ahead, plus the connection's buffers.
const PIECES: u64 = 3 * PIECE as u64;

/// The unit in which body memory is allocated.
const UNIT: u64 = 64 << 10;

/// The number of bodies waiting for memory, across all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct WaitingBodies(Arc<AtomicUsize>);

impl WaitingBodies {
    pub fn is_any(&self) -> bool {
        self.0.load(Ordering::Relaxed) > 0
    }

    fn one(&self) -> WaitingBody<'_> {
        self.0.fetch_add(1, Ordering::Relaxed);
        WaitingBody(self)
    }
}

/// Counts as one waiting body until dropped.
struct WaitingBody<'a>(&'a WaitingBodies);

impl Drop for WaitingBody<'_> {
    fn drop(&mut self) {
        self.0.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// The memory budget shared by all bodies; a client waits until enough is free.
pub(super) struct BodyMemory {
    permits: Arc<Semaphore>,
    units: u32,
    waiting: WaitingBodies,
}

impl BodyMemory {
    pub fn new(bytes: u64, waiting: WaitingBodies) -> Self {
        let units = u32::try_from(bytes / UNIT).unwrap_or(u32::MAX).max(1);
        Self { permits: Arc::new(Semaphore::new(units as usize)), units, waiting }
    }

    /// Reserves memory for one body. Never returns `None`, because the semaphore is never closed.
    async fn take(&self, bytes: u64) -> Option<OwnedSemaphorePermit> {
        let units = u32::try_from(bytes.div_ceil(UNIT)).unwrap_or(u32::MAX).clamp(1, self.units);
        let _one = self.waiting.one();
        self.permits.clone().acquire_many_owned(units).await.ok()
    }
}

/// The state of a body that is being sent.
struct Sending {
    reader: Box<dyn Read + Send>,
    left: u64,
    _memory: [Option<OwnedSemaphorePermit>; 2],
}

/// Streams exactly `length` bytes of a blob from offset `from`, or fails. `memory` is the client's budget and the global one.
pub(super) async fn open(
    source: Arc<dyn BlobSource>,
    memory: [&BodyMemory; 2],
    digest: Digest,
    from: u64,
    length: u64,
) -> io::Result<impl Stream<Item = io::Result<Bytes>> + Send + 'static> {
    let bytes = source.reader_memory(&digest) + PIECES.min(length);
    let memory = [memory[0].take(bytes).await, memory[1].take(bytes).await];
    let opened = tokio::task::spawn_blocking(move || source.open(&digest, from)).await;
    let reader = opened.map_err(io::Error::other)??;
    let sending = Sending { reader, left: length, _memory: memory };
    Ok(stream::try_unfold(sending, |sending| async move {
        if sending.left == 0 {
            return Ok(None);
        }
        // Allocate on the thread that frees the buffer: allocators retain memory that is freed on another thread.
        let piece = BytesMut::zeroed(usize::try_from(sending.left).unwrap_or(usize::MAX).min(PIECE));
        let read = tokio::task::spawn_blocking(move || next(sending, piece)).await;
        read.map_err(io::Error::other)?.map(Some)
    }))
}

/// Reads the next chunk. The last chunk is returned only after the reader reports EOF, which is when the digest is verified. So a client
/// never receives a complete corrupt blob.
fn next(mut sending: Sending, mut piece: BytesMut) -> io::Result<(Bytes, Sending)> {
    sending.reader.read_exact(&mut piece)?;
    sending.left -= piece.len() as u64;
    if sending.left == 0 {
        let _ = sending.reader.read(&mut [0u8; 1])?;
    }
    Ok((piece.freeze(), sending))
}

#[cfg(test)]
mod tests {
    use futures::TryStreamExt;

    use super::*;

    /// A blob of sevens that can fail verification at its end.
    struct Sevens {
        wrong: bool,
    }

    impl BlobSource for Sevens {
        fn open(&self, _: &Digest, from: u64) -> io::Result<Box<dyn Read + Send>> {
            let end: Box<dyn Read + Send> = if self.wrong { Box::new(Broken) } else { Box::new(io::empty()) };
            Ok(Box::new(io::repeat(7).take((1 << 20) - from).chain(end)))
        }

        fn reader_memory(&self, _: &Digest) -> u64 {
            0
        }
    }

    struct Broken;

    impl Read for Broken {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            Err(io::Error::other("not the blob"))
        }
    }

    async fn sent(wrong: bool, from: u64, length: u64) -> (u64, bool) {
        let memory = BodyMemory::new(2 << 20, WaitingBodies::default());
        let stream = open(Arc::new(Sevens { wrong }), [&memory, &memory], Digest::of(b""), from, length).await.unwrap();
        let mut stream = std::pin::pin!(stream);
        let mut bytes = 0;
        loop {
            match stream.try_next().await {
                Ok(Some(piece)) => bytes += piece.len() as u64,
                Ok(None) => return (bytes, true),
                Err(_) => return (bytes, false),
            }
        }
    }

    #[tokio::test]
    async fn a_wrong_blob_never_arrives_whole() {
        assert_eq!(sent(false, 0, 1 << 20).await, (1 << 20, true));
        assert_eq!(sent(false, 5, 300_000).await, (300_000, true));
        assert_eq!(sent(false, 0, 0).await, (0, true));
        let (bytes, whole) = sent(true, 0, 1 << 20).await;
        assert!(!whole && bytes < 1 << 20, "{bytes}");
    }

    #[tokio::test]
    async fn bodies_wait_for_memory() {
        let waiting = WaitingBodies::default();
        let [memory, own] = [5, 8].map(|pieces| BodyMemory::new(pieces * PIECE as u64, waiting.clone()));
        let source: Arc<dyn BlobSource> = Arc::new(Sevens { wrong: false });
        let body = || open(source.clone(), [&own, &memory], Digest::of(b""), 0, 1 << 20);
        let first = body().await.unwrap();
        let mut second = std::pin::pin!(body());
        assert!(futures::poll!(second.as_mut()).is_pending(), "there is memory for one body");
        assert!(waiting.is_any());
        drop(first);
        assert!(second.await.is_ok());
        assert!(!waiting.is_any());
    }
}
