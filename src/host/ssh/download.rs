//! Downloads files from a host as root.

use std::io::{self, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use tokio::sync::mpsc;

use super::exec::{ExecError, Input, tail};
use super::session::Session;
use super::upload::{STALL, stalled};
use crate::digest::{Digest, Hasher};
use crate::host::frame::frame;
use crate::host::stream::{WAITING, drain};
use crate::host::{MachineError, quote};
use crate::redact;

/// Implements [`crate::host::Machine::download`].
///
/// Like all script output, the file follows a marker on standard output. Anything that the login shell or sudo prints comes before the
/// marker.
pub(super) async fn download(
    session: &Session,
    path: &str,
    size: u64,
    sink: Box<dyn Write + Send>,
) -> Result<Digest, MachineError> {
    let failed =
        |reason: String| MachineError::Download { host: session.target().name.clone(), path: path.to_string(), reason };
    if !path.starts_with('/') || path.contains(['\0', '\n']) {
        return Err(failed("it is not an absolute path".into()));
    }
    let marker = session.marker()?;
    let (live, channel) = session.channel().await?;
    let mut input = live.root.preamble();
    input.extend_from_slice(frame(&send(path, size), &marker).as_bytes());
    let (taker, chunks) = mpsc::channel(WAITING);
    let moved = Arc::new(AtomicU64::new(0));
    let counter = moved.clone();
    let writer = tokio::task::spawn_blocking(move || write(chunks, &marker, size, sink, &counter));
    let command = live.root.command(super::session::SHELL);
    let ended = tokio::select! {
        ended = channel.exec_into(&command, Input::Held(input), Some(&taker)) => ended,
        () = stalled(&moved) => return Err(failed(format!("nothing has moved for {} s", STALL.as_secs()))),
    };
    drop(taker);
    let written = writer.await.map_err(|error| failed(error.to_string()))?;
    match (ended, written) {
        // Prefer the host's error message to a byte count mismatch.
        (Ok(finished), _) if finished.status != Some(0) => Err(failed(match tail(&finished.stderr).trim() {
            "" => format!("the command on the host exited with status {}", finished.status.unwrap_or(255)),
            said => redact::clean(said.lines().last().unwrap_or_default()),
        })),
        (Ok(_) | Err(ExecError::Unwanted), Err(error)) => Err(failed(error.to_string())),
        (Err(error), _) => Err(session.exec_failed(&live.connection, error).await),
        (Ok(_), Ok(digest)) => Ok(digest),
    }
}

/// Returns the script that sends a file. It sends nothing if the size has changed.
fn send(path: &str, size: u64) -> String {
    format!(
        "p={}\n[ -f \"$p\" ] || {{ echo 'there is no such file' >&2; exit 1; }}\nn=$(stat -L -c %s -- \"$p\") || exit 1\n\
         [ \"$n\" = {size} ] || {{ echo \"it has $n bytes, and not {size}\" >&2; exit 1; }}\nexec cat -- \"$p\"",
        quote(path)
    )
}

/// Writes the output after the marker, on a blocking thread. Stops early if more than the expected size arrives, which closes the command's
/// output.
fn write(
    chunks: mpsc::Receiver<Bytes>,
    marker: &str,
    size: u64,
    mut sink: Box<dyn Write + Send>,
    moved: &AtomicU64,
) -> io::Result<Digest> {
    let mut hasher = Hasher::new();
    drain(chunks, marker, |chunk| {
        moved.fetch_add(chunk.len() as u64, Ordering::Relaxed);
        if hasher.size() + chunk.len() as u64 > size {
            return Err(io::Error::other(format!("received more than the {size} bytes that were announced")));
        }
        hasher.update(chunk);
        sink.write_all(chunk)
    })?;
    sink.flush()?;
    match hasher.finish() {
        measured if measured.size == size => Ok(measured.sha256),
        measured => Err(io::Error::other(format!("{} of {size} bytes arrived", measured.size))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fed(chunks: &[&'static [u8]], size: u64) -> io::Result<Digest> {
        let (sender, receiver) = mpsc::channel(chunks.len().max(1));
        for chunk in chunks {
            sender.try_send(Bytes::from_static(chunk)).unwrap();
        }
        drop(sender);
        write(receiver, "mark", size, Box::new(io::sink()), &AtomicU64::new(0))
    }

    #[test]
    fn the_marker_may_be_cut_anywhere() {
        for chunks in [&[b"noise\nmark\nbytes".as_slice()][..], &[b"noise\nma", b"rk", b"\n", b"by", b"tes"]] {
            assert_eq!(fed(chunks, 5).unwrap(), Digest::of(b"bytes"));
        }
        assert_eq!(fed(&[b"mark\n\n"], 1).unwrap(), Digest::of(b"\n"));
    }

    #[test]
    fn no_byte_more_or_less_than_announced() {
        let told = [fed(&[b"mark\n1234"], 5), fed(&[b"mark\n1234", b"56"], 5), fed(&[b"no mark"], 5)]
            .map(|result| result.unwrap_err().to_string());
        insta::assert_snapshot!(told.join("\n"), @r"
        4 of 5 bytes arrived
        received more than the 5 bytes that were announced
        0 of 5 bytes arrived
        ");
    }
}
