//! The server: serves the files of one directory, by digest, to clients that know the token.

use std::fs::File;
use std::io::{self, BufReader, Write};
use std::net::{IpAddr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::PeerToken;
use super::message::{NOT_FOUND, asked, found, read_head};
use crate::disk;

/// Further concurrent connections are closed without a response. The run that started the server sends it fewer clients than this.
const MOST_CONNECTIONS: usize = 8;
/// Timeout for a client's request head.
const SLOWEST_HEAD: Duration = Duration::from_secs(10);
/// Write timeout: a client that reads nothing for this long is gone.
const STALL: Duration = Duration::from_secs(60);
/// Poll interval for new connections. The listener polls, because only its idle timeout ends it.
const LOOK: Duration = Duration::from_millis(20);

/// What is served, and where.
pub struct Serve {
    /// Contains files named by their digests, 64 hex digits.
    pub folder: PathBuf,
    pub listen: IpAddr,
    pub token: PeerToken,
    /// The server exits after being idle for this long.
    pub idle: Duration,
}

/// Serves on a port that the system chooses, until the idle timeout. Calls `told` with the address.
pub fn serve(options: Serve, told: impl FnOnce(SocketAddr) -> io::Result<()>) -> io::Result<()> {
    let listener = TcpListener::bind((options.listen, 0))?;
    listener.set_nonblocking(true)?;
    told(listener.local_addr()?)?;
    let options = Arc::new(options);
    // The reference count tracks the open connections.
    let open = Arc::new(());
    let mut latest = Instant::now();
    while latest.elapsed() < options.idle {
        let stream = match listener.accept() {
            Ok((stream, _)) => stream,
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {
                if Arc::strong_count(&open) > 1 {
                    latest = Instant::now();
                }
                std::thread::sleep(LOOK);
                continue;
            }
            // A connection that closed before it was accepted, or a temporary lack of file descriptors.
            Err(_) => {
                std::thread::sleep(LOOK);
                continue;
            }
        };
        if Arc::strong_count(&open) > MOST_CONNECTIONS {
            continue;
        }
        latest = Instant::now();
        let (options, open) = (options.clone(), open.clone());
        std::thread::Builder::new().spawn(move || {
            // The client notices an incomplete file, and the server's output on a host is never read.
            let _ = answer(stream, &options.folder, &options.token);
            drop(open);
        })?;
    }
    Ok(())
}

fn answer(stream: TcpStream, folder: &Path, token: &PeerToken) -> io::Result<()> {
    stream.set_nonblocking(false)?;
    stream.set_read_timeout(Some(SLOWEST_HEAD))?;
    stream.set_write_timeout(Some(STALL))?;
    let head = read_head(&mut BufReader::new(&stream), Instant::now() + SLOWEST_HEAD)?;
    let file = wanted(&head, folder, token);
    let mut stream = stream;
    match file {
        Some((mut file, size)) => {
            stream.write_all(found(size).as_bytes())?;
            // The kernel copies directly from file to socket.
            io::copy(&mut file, &mut stream).map(drop)
        }
        None => stream.write_all(NOT_FOUND.as_bytes()),
    }
}

fn wanted(head: &[u8], folder: &Path, token: &PeerToken) -> Option<(File, u64)> {
    let digest = asked(head, token)?;
    let file = disk::open(&folder.join(digest.hex())).ok()?;
    let size = file.metadata().ok()?.len();
    Some((file, size))
}
