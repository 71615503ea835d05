//! The client: fetches one file from one server, and verifies it while it arrives.

use std::fs::File;
use std::io::{self, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use super::PeerToken;
use super::message::{promised, read_head, request};
use crate::digest::{Digest, to_hex};
use crate::disk::{self, FileAccess};

/// Connect timeout, for packets that a firewall drops. Hosts of one site are milliseconds apart.
const SLOWEST_CONNECT: Duration = Duration::from_secs(5);
/// Read timeout: a server that sends nothing for this long has failed.
const STALL: Duration = Duration::from_secs(30);
/// Minimum rate in bytes per second. Below it, uploading from the operator's machine is better.
const SLOWEST: u64 = 1_000_000;
/// Bytes per read.
const CHUNK: usize = 1 << 20;

/// What to fetch.
pub struct Fetch {
    pub from: SocketAddr,
    pub token: PeerToken,
    pub sha256: Digest,
    pub size: u64,
    /// The destination. Receives the complete, verified file, or stays untouched.
    pub to: PathBuf,
}

/// Why a fetch failed.
#[derive(Debug, thiserror::Error)]
pub enum PeerFetchError {
    #[error("{from} does not answer: {source}")]
    Connect { from: SocketAddr, source: io::Error },
    #[error("{from} ended early: {source}")]
    Read { from: SocketAddr, source: io::Error },
    #[error("{from} says: {said}")]
    Refused { from: SocketAddr, said: String },
    #[error("{from} has {promised} bytes of it, and {wanted} are wanted")]
    Size { from: SocketAddr, promised: u64, wanted: u64 },
    #[error("{from} is slower than {} MB/s", SLOWEST / 1_000_000)]
    Slow { from: SocketAddr },
    #[error("{from} sent sha256:{got}")]
    Digest { from: SocketAddr, got: String },
    #[error("{} cannot be written: {source}", path.display())]
    Write { path: PathBuf, source: io::Error },
}

/// Returns the timeout for a file of this size.
pub fn longest(size: u64) -> Duration {
    Duration::from_secs(60 + size / SLOWEST)
}

/// Fetches a file to a temporary path next to the destination, and renames it once it is verified. Removes it on a mismatch.
pub fn fetch(wanted: &Fetch) -> Result<(), PeerFetchError> {
    let from = wanted.from;
    let until = Instant::now() + longest(wanted.size);
    let failed = |source| PeerFetchError::Connect { from, source };
    let mut stream = TcpStream::connect_timeout(&from, SLOWEST_CONNECT).map_err(failed)?;
    stream.set_read_timeout(Some(STALL)).map_err(failed)?;
    stream.set_write_timeout(Some(STALL)).map_err(failed)?;
    stream.write_all(request(&wanted.token, &wanted.sha256).as_bytes()).map_err(failed)?;
    let mut body = BufReader::new(stream);
    let head = read_head(&mut body, until).map_err(|source| PeerFetchError::Read { from, source })?;
    match promised(&head).map_err(|said| PeerFetchError::Refused { from, said })? {
        size if size == wanted.size => {}
        promised => return Err(PeerFetchError::Size { from, promised, wanted: wanted.size }),
    }
    let part = part_of(&wanted.to);
    let file = disk::create(&part, FileAccess::Private)
        .map_err(|source| PeerFetchError::Write { path: part.clone(), source })?;
    let written = receive(wanted, body.take(wanted.size), &part, file, until);
    let placed = written.and_then(|()| {
        std::fs::rename(&part, &wanted.to).map_err(|source| PeerFetchError::Write { path: wanted.to.clone(), source })
    });
    if placed.is_err() {
        // Best effort: the first error is the one to report.
        let _ = std::fs::remove_file(&part);
    }
    placed
}

fn receive(
    wanted: &Fetch,
    mut body: impl Read,
    part: &Path,
    mut file: File,
    until: Instant,
) -> Result<(), PeerFetchError> {
    let from = wanted.from;
    let failed = |source| PeerFetchError::Write { path: part.to_owned(), source };
    // Only SHA-256, which the inventory's digests use. Computing BLAKE3 as well would take 50% longer.
    let mut hash = ring::digest::Context::new(&ring::digest::SHA256);
    let mut chunk = vec![0; CHUNK];
    let mut left = wanted.size;
    while left > 0 {
        let count = match body.read(&mut chunk) {
            Ok(0) => return Err(PeerFetchError::Read { from, source: io::ErrorKind::UnexpectedEof.into() }),
            Ok(count) => count,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(source) => return Err(PeerFetchError::Read { from, source }),
        };
        let bytes = chunk.get(..count).unwrap_or_default();
        hash.update(bytes);
        file.write_all(bytes).map_err(failed)?;
        left = left.saturating_sub(count as u64);
        if Instant::now() > until {
            return Err(PeerFetchError::Slow { from });
        }
    }
    let got = to_hex(hash.finish().as_ref());
    if got != wanted.sha256.hex() {
        return Err(PeerFetchError::Digest { from, got });
    }
    Ok(())
}

fn part_of(to: &Path) -> PathBuf {
    let mut name = to.as_os_str().to_owned();
    name.push(".kk-peer");
    PathBuf::from(name)
}
