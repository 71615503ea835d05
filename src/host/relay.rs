//! Exposes a port of a host behind a jump host as a local Unix socket, for clients that cannot connect any other way.

use std::fs::Permissions;
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tokio::net::UnixListener;
use tokio::task::{JoinHandle, JoinSet};

use super::{Machine, MachineError};

/// Maximum number of open connections. Others wait to be accepted.
const MOST: usize = 64;

/// The copy buffer size in bytes.
const PIECE: usize = 64 << 10;

/// An error while creating the relay socket.
#[derive(Debug, thiserror::Error)]
pub enum RelaySocketError {
    #[error("no socket can be made for connections to {host}: {source}")]
    Socket { host: String, source: io::Error },
    #[error(transparent)]
    Machine(#[from] MachineError),
}

/// A relay socket in a private directory. The relay stops on drop.
pub struct RelaySocket {
    socket: PathBuf,
    task: JoinHandle<()>,
    /// Removed when dropped.
    _folder: tempfile::TempDir,
}

impl RelaySocket {
    /// Starts a relay if the host is reachable only through a jump host, and returns `None` otherwise. First checks that the port accepts
    /// connections.
    pub async fn open(machine: Arc<dyn Machine>, port: u16) -> Result<Option<Self>, RelaySocketError> {
        if machine.detour(port).await?.is_none() {
            return Ok(None);
        }
        let failed = |source| RelaySocketError::Socket { host: machine.name().to_owned(), source };
        let folder = tempfile::Builder::new()
            .prefix("kk-relay-")
            .permissions(Permissions::from_mode(0o700))
            .tempdir()
            .map_err(failed)?;
        let socket = folder.path().join("socket");
        let listener = UnixListener::bind(&socket).map_err(failed)?;
        let task = tokio::spawn(serve(listener, machine.clone(), port));
        Ok(Some(Self { socket, task, _folder: folder }))
    }

    /// Path of the socket.
    pub fn socket(&self) -> &Path {
        &self.socket
    }
}

impl Drop for RelaySocket {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(listener: UnixListener, machine: Arc<dyn Machine>, port: u16) {
    let mut open = JoinSet::new();
    // Stop if accepting fails. Clients then get an error from the operating system.
    while let Ok((mut client, _)) = listener.accept().await {
        while open.try_join_next().is_some() {}
        if open.len() >= MOST {
            open.join_next().await;
        }
        let machine = machine.clone();
        open.spawn(async move {
            // If the route is gone, the client sees a closed connection and applies its own retry policy.
            if let Ok(Some(mut server)) = machine.detour(port).await {
                let _ = tokio::io::copy_bidirectional_with_sizes(&mut client, &mut server, PIECE, PIECE).await;
            }
        });
    }
}
