//! Streams data to and from a script with little buffering.

use std::io::{self, Read, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use bytes::{Bytes, BytesMut};
use tokio::sync::mpsc;

/// The number of chunks buffered for a slow reader or writer.
pub(super) const WAITING: usize = 16;
/// Maximum output before the marker. More than this cannot be login shell noise.
const LARGEST_NOISE: usize = 64 << 10;

/// Shell code that runs the script in the first line of its input, and leaves the remaining input to that script. One line, without quotes
/// that login shells would parse differently.
pub(super) const READ_SCRIPT: &str = r#"IFS= read -r s; eval "$(printf %s "$s" | base64 -d)""#;

/// The line for [`READ_SCRIPT`].
pub(super) fn script_line(script: &str, marker: &str) -> Vec<u8> {
    let script = format!("LC_ALL=C; export LC_ALL; cd /; echo {marker}; echo {marker} >&2\n{script}");
    (BASE64.encode(script) + "\n").into_bytes()
}

/// Reads `first` and then `source` on a blocking thread, until the receiver is dropped.
pub(super) fn chunks_of(first: Vec<u8>, mut source: Box<dyn Read + Send>) -> mpsc::Receiver<io::Result<Bytes>> {
    let (sender, receiver) = mpsc::channel(4);
    tokio::task::spawn_blocking(move || {
        let mut next = Ok(Bytes::from(first));
        loop {
            let failed = next.is_err();
            if sender.blocking_send(next).is_err() || failed {
                return;
            }
            let mut chunk = Vec::with_capacity(256 << 10);
            next = match source.by_ref().take(256 << 10).read_to_end(&mut chunk) {
                Ok(0) => return,
                read => read.map(|_| Bytes::from(chunk)),
            };
        }
    });
    receiver
}

/// Passes the output after the marker line to `take`. Blocks.
pub(super) fn drain(
    mut chunks: mpsc::Receiver<Bytes>,
    marker: &str,
    mut take: impl FnMut(&[u8]) -> io::Result<()>,
) -> io::Result<()> {
    let (line, mut noise) = ([marker.as_bytes(), b"\n"].concat(), BytesMut::new());
    while let Some(chunk) = chunks.blocking_recv() {
        noise.extend_from_slice(&chunk);
        if let Some(at) = noise.windows(line.len()).position(|window| window == line) {
            take(&noise[at + line.len()..])?;
            break;
        }
        if noise.len() > LARGEST_NOISE {
            return Err(io::Error::other("the login shell prints too much"));
        }
    }
    while let Some(chunk) = chunks.blocking_recv() {
        take(&chunk)?;
    }
    Ok(())
}

/// A reader or writer that is lent to a stream, and used again afterwards.
pub struct Shared<T>(Arc<Mutex<T>>);

impl<T> Shared<T> {
    pub fn new(inner: T) -> Self {
        Self(Arc::new(Mutex::new(inner)))
    }

    pub fn lock(&self) -> MutexGuard<'_, T> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T: Write> Write for Shared<T> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.lock().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.lock().flush()
    }
}

impl<T: Read> Read for Shared<T> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.lock().read(bytes)
    }
}
