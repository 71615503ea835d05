//! Large files that several hosts need cross the operator's link only once: hosts that have them serve the others.
//!
//! A host becomes a peer with its first transfer: this binary is uploaded to it, serves the host's files, and fetches those that it needs.
//! On any failure the run falls back to uploading from the operator's machine, and does not fail.

mod ledger;
mod selection;

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::{OnceCell, Semaphore, watch};
use tokio::task::JoinSet;

use self::ledger::{NextTransfer, PeerLedger};
use crate::digest::Digest;
use crate::disk;
use crate::host::Machine;
use crate::host::part::BundleFile;
use crate::host::part::script::{RecordPaths, random_word};
use crate::peer::script::{self, PeerFolder};
use crate::peer::{PeerToken, own_system};
use crate::plan::Plan;

/// Timeout for hosts to remove their served files at the end of a run.
const FAREWELL: Duration = Duration::from_secs(20);

/// Timeout for a host to report its server's port, including the wait for a session.
const ANSWER: Duration = Duration::from_secs(20);

/// The peers of one run.
pub struct Peers {
    machines: BTreeMap<String, Arc<dyn Machine>>,
    program: PathBuf,
    size: u64,
    shared: BTreeSet<Digest>,
    camp: PeerFolder,
    board: Arc<TransferBoard>,
    members: BTreeMap<String, OnceCell<Option<ServingHost>>>,
    /// Hosts that have a directory for this run.
    camps: Mutex<BTreeSet<String>>,
    /// The sessions that run the servers. Dropping this ends them.
    servers: Mutex<JoinSet<()>>,
    fetched: AtomicU64,
}

/// A host whose server responds.
struct ServingHost {
    address: SocketAddr,
    token: PeerToken,
}

/// The ledger, and notifications of its changes.
#[derive(Default)]
struct TransferBoard {
    ledger: Mutex<PeerLedger>,
    changed: watch::Sender<()>,
}

impl TransferBoard {
    fn change(&self, change: impl FnOnce(&mut PeerLedger)) {
        change(&mut locked(&self.ledger));
        self.changed.send_replace(());
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// What a host does next; see [`TransferTurn`].
pub enum TransferStep<'a> {
    /// The file was fetched from another host.
    Fetched(Digest),
    /// The operator uploads it.
    Upload(TransferTurn<'a>),
}

/// A host's turn to get a file. Others wait while it lasts. If it is dropped unfinished, the next host gets the turn.
pub struct TransferTurn<'a> {
    peers: &'a Peers,
    host: String,
    pub digest: Digest,
    from: Option<String>,
    kept: bool,
}

impl Drop for TransferTurn<'_> {
    fn drop(&mut self) {
        self.peers.board.change(|ledger| ledger.done(&self.host, &self.digest, self.from.as_deref(), self.kept));
    }
}

impl Peers {
    /// Creates the peers for a plan; `None` if they would not help.
    pub fn new(
        plan: &Plan,
        machines: &BTreeMap<String, Arc<dyn Machine>>,
        program: Option<&PathBuf>,
        places: &RecordPaths,
    ) -> Option<Self> {
        let program = program?;
        let size = std::fs::metadata(program).ok()?.len();
        let shared = selection::shared(plan, size);
        if shared.is_empty() {
            return None;
        }
        Some(Self {
            machines: machines.clone(),
            program: program.clone(),
            size,
            shared,
            // Random like a token, but not secret.
            camp: PeerFolder::new(places, &format!("{:016x}", random_word())),
            board: Arc::default(),
            members: machines.keys().map(|name| (name.clone(), OnceCell::new())).collect(),
            camps: Mutex::default(),
            servers: Mutex::default(),
            fetched: AtomicU64::new(0),
        })
    }

    /// Whether a file is transferred between peers.
    pub fn serve(&self, digest: &Digest) -> bool {
        self.shared.contains(digest)
    }

    /// Bytes that came from other hosts.
    pub fn fetched(&self) -> u64 {
        self.fetched.load(Ordering::Relaxed)
    }

    /// Fetches one of these files from another host, or returns the turn to upload one. Waits if another host is receiving a wanted file.
    pub async fn next<'a>(&'a self, host: &str, wanted: &[&BundleFile], uploads: &Semaphore) -> TransferStep<'a> {
        let digests: Vec<Digest> = wanted.iter().map(|source| source.sha256).collect();
        let mut changed = self.board.changed.subscribe();
        loop {
            changed.mark_unchanged();
            let next = locked(&self.board.ledger).next(host, &digests);
            let (digest, from) = match next {
                NextTransfer::Upload { digest } => {
                    return TransferStep::Upload(TransferTurn {
                        peers: self,
                        host: host.into(),
                        digest,
                        from: None,
                        kept: false,
                    });
                }
                NextTransfer::Fetch { digest, from } => (digest, from),
                NextTransfer::Wait => {
                    // Use the wait to set this host up as a peer.
                    self.member(host, uploads).await;
                    // Fails only if the sender is dropped, and `self` owns it.
                    let _ = changed.changed().await;
                    continue;
                }
            };
            let mut turn =
                TransferTurn { peers: self, host: host.into(), digest, from: Some(from.clone()), kept: false };
            let Some(source) = wanted.iter().find(|source| source.sha256 == digest) else { continue };
            match self.fetch(host, &from, source, uploads).await {
                Ok(kept) => {
                    turn.kept = kept;
                    self.fetched.fetch_add(source.size, Ordering::Relaxed);
                    return TransferStep::Fetched(digest);
                }
                Err(PeerTrouble::Between) => self.board.change(|ledger| ledger.failed(host, &from)),
                Err(PeerTrouble::Alone) => {}
            }
        }
    }

    async fn fetch(
        &self,
        host: &str,
        from: &str,
        source: &BundleFile,
        uploads: &Semaphore,
    ) -> Result<bool, PeerTrouble> {
        // If either cannot be a peer, the ledger has already excluded it.
        self.member(host, uploads).await.ok_or(PeerTrouble::Alone)?;
        let server = self.member(from, uploads).await.ok_or(PeerTrouble::Alone)?;
        let machine = self.machines.get(host).ok_or(PeerTrouble::Alone)?;
        let output = machine.run(&self.camp.fetch(source, server.address, &server.token)).await;
        match output {
            Ok(output) if output.status == 0 => Ok(script::kept(&output.stdout)),
            _ => Err(PeerTrouble::Between),
        }
    }

    /// Keeps an uploaded file for serving, and makes the host a peer, because waiting hosts will need it.
    pub async fn uploaded(&self, mut turn: TransferTurn<'_>, source: &BundleFile, uploads: &Semaphore) {
        let Some(machine) = self.machines.get(&turn.host) else { return };
        locked(&self.camps).insert(turn.host.clone());
        let kept = machine.run(&self.camp.keep(source)).await;
        turn.kept = kept.is_ok_and(|output| output.status == 0);
        if turn.kept && self.board.changed.receiver_count() > 0 {
            self.member(&turn.host, uploads).await;
        }
    }

    /// Returns the host as a peer, setting it up on first use. `None` if it cannot be one.
    async fn member(&self, host: &str, uploads: &Semaphore) -> Option<&ServingHost> {
        let joined = self.members.get(host)?.get_or_init(|| async {
            let joined = self.join(host, uploads).await;
            if joined.is_none() {
                self.board.change(|ledger| ledger.set_apart(host));
            }
            joined
        });
        joined.await.as_ref()
    }

    async fn join(&self, host: &str, uploads: &Semaphore) -> Option<ServingHost> {
        let machine = self.machines.get(host)?;
        let address = machine.peer_address()?;
        let token = PeerToken::random().ok()?;
        locked(&self.camps).insert(host.to_owned());
        let pitched = machine.run(&self.camp.pitch()).await.ok()?;
        if pitched.status != 0 || pitched.stdout.trim() != own_system() {
            return None;
        }
        {
            let _permit = uploads.acquire().await;
            let program = disk::open(&self.program).ok()?;
            machine.upload(Box::new(program), self.size, &self.camp.program()).await.ok()?;
        }
        let (serving, server, board) = (self.camp.serve(address, &token), machine.clone(), self.board.clone());
        let name = host.to_owned();
        let session = locked(&self.servers).spawn(async move {
            let _ = server.run(&serving).await;
            board.change(|ledger| ledger.set_apart(&name));
        });
        // The server occupies one session, and this needs a second. If it times out, the host allows only one session, which the run itself
        // needs.
        let asking = self.camp.port();
        let told = tokio::time::timeout(ANSWER, machine.run(&asking)).await;
        let port = told.ok().and_then(Result::ok).and_then(|output| script::port(&output.stdout));
        if port.is_none() {
            session.abort();
        }
        Some(ServingHost { address: SocketAddr::new(address, port?), token })
    }

    /// Stops the servers and removes the served files. Hosts do that themselves when a server's connection ends; those without a server
    /// have a few links to remove.
    pub async fn leave(&self) {
        locked(&self.servers).abort_all();
        let camps = locked(&self.camps).clone();
        let script = self.camp.strike();
        let machines = camps.iter().filter_map(|host| self.machines.get(host));
        let leaving = futures::future::join_all(machines.map(|machine| machine.run(&script)));
        // The next run removes any leftovers.
        let _ = tokio::time::timeout(FAREWELL, leaving).await;
    }
}

/// Why a fetch from another host failed.
enum PeerTrouble {
    /// One of the two hosts cannot be a peer.
    Alone,
    /// Both are peers, but the transfer failed.
    Between,
}
