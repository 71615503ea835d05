//! `kk host serve` and `kk host fetch`: the two ends of a host-to-host file transfer.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::peer::{self, Fetch, PeerToken, Serve};
use crate::probe;

/// The server's idle timeout. The run's connection normally stops it sooner, unless the operator's machine disappears without the host
/// noticing.
const IDLE: Duration = Duration::from_secs(3600);

/// The options of `kk host serve`.
pub struct ServeOptions {
    pub folder: PathBuf,
    pub listen: IpAddr,
    /// The file that the port is written to once the server is listening.
    pub tell: PathBuf,
}

/// The options of `kk host fetch`.
pub struct FetchOptions {
    pub from: SocketAddr,
    /// 64 hex digits.
    pub sha256: String,
    pub size: u64,
    pub to: PathBuf,
}

/// Serves until the idle timeout expires.
pub fn serve(options: ServeOptions) -> Result<(), JobError> {
    let token = token()?;
    let tell = |address: SocketAddr| {
        disk::replace(&options.tell, format!("{}\n", address.port()).as_bytes(), FileAccess::Private)
    };
    let what = Serve { folder: options.folder, listen: options.listen, token, idle: IDLE };
    peer::serve(what, tell).map_err(|source| JobError::new(Kind::Host, "cannot serve").because(source))
}

/// Fetches one file.
pub fn fetch(options: FetchOptions) -> Result<(), JobError> {
    let sha256 = Digest::from_hex(&options.sha256)
        .map_err(|source| JobError::new(Kind::Usage, "--sha256 is not a valid digest").because(source))?;
    let wanted = Fetch { from: options.from, token: token()?, sha256, size: options.size, to: options.to };
    peer::fetch(&wanted).map_err(|source| JobError::new(Kind::Host, "cannot fetch").because(source))
}

fn token() -> Result<PeerToken, JobError> {
    PeerToken::read(io::stdin().lock())
        .map_err(|source| JobError::new(Kind::Usage, "no token is given").because(source))
}

/// Runs the checks of a request. Without a request, responds to the checks of other pods until it is killed.
pub fn probe(request: Option<&str>) -> Result<Option<probe::Answer>, JobError> {
    let Some(request) = request else {
        return probe::agent::serve()
            .map(|()| None)
            .map_err(|error| JobError::internal("the probe cannot listen", error));
    };
    let request = serde_json::from_str(request).map_err(|error| JobError::internal("invalid probe request", error))?;
    Ok(Some(probe::agent::check(&request)))
}
