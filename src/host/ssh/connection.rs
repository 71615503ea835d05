//! One SSH connection: transport, host key, and its channels.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::future::BoxFuture;
use russh::ChannelOpenFailure;
use russh::client::{self, DisconnectReason, Handle};
use russh::keys::{PublicKey, PublicKeyOrCertificate};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::exec::Channel;
use super::failure::connect;
use super::host_key;
use super::known_hosts::{HostKeyPolicy, HostKeyVerdict, KnownHosts, KnownHostsError};
use super::target::SshTarget;
use super::transport::shake_hands;
use crate::host::{MachineError, PortStream};
use crate::printable;

/// OpenSSH allows ten sessions on a connection; hardened hosts allow fewer.
const CHANNELS: usize = 8;
/// Maximum number of refusals when opening a channel, about 25 seconds in total. A host that allows one session is busy until the current
/// script ends, and a loaded host counts that session a while longer.
const MOST_REFUSALS: u32 = 40;

/// A connection whose host key has been checked.
pub(super) struct Connection {
    handle: Arc<Handle<SshHandler>>,
    permits: Arc<Semaphore>,
    /// The current number of permits.
    limit: AtomicUsize,
    notes: Arc<Mutex<TransportNotes>>,
    /// The jump host connection that carries this one. It closes when its last user is dropped.
    jump: Option<Arc<Connection>>,
    /// The host name, for messages.
    name: String,
}

/// A stream to a target, with the jump host connection that carries it, if any.
pub(super) struct TargetStream {
    pub wire: Box<dyn PortStream>,
    pub jump: Option<Arc<Connection>>,
}

/// Connects to the port of a target. Called a second time after the user is prompted about a host key.
pub(super) trait DialTarget: Sync {
    fn dial<'a>(&'a self, target: &'a SshTarget) -> BoxFuture<'a, Result<TargetStream, MachineError>>;
}

/// Details that the transport records for error messages.
#[derive(Default)]
struct TransportNotes {
    /// The key that the server presented, and the result of the known-hosts check.
    shown: Option<(PublicKey, Result<HostKeyVerdict, KnownHostsError>)>,
    /// Why the connection ended.
    end: Option<String>,
}

/// The handler that russh calls back.
pub(super) struct SshHandler {
    known_hosts: Arc<KnownHosts>,
    address: String,
    port: u16,
    notes: Arc<Mutex<TransportNotes>>,
}

impl client::Handler for SshHandler {
    type Error = russh::Error;

    async fn check_server_key(&mut self, shown: &PublicKeyOrCertificate) -> Result<bool, Self::Error> {
        let PublicKeyOrCertificate::PublicKey { key, .. } = shown else { return Ok(false) };
        let verdict = self.known_hosts.judge(&self.address, self.port, key);
        let trusted = match &verdict {
            Ok(HostKeyVerdict::Known | HostKeyVerdict::Named | HostKeyVerdict::Moved) => true,
            Ok(HostKeyVerdict::Unknown) => matches!(self.known_hosts.policy(), HostKeyPolicy::AcceptNew),
            Ok(HostKeyVerdict::Changed(_) | HostKeyVerdict::Revoked(_)) | Err(_) => false,
        };
        if let Ok(mut notes) = self.notes.lock() {
            notes.shown = Some((key.clone(), verdict));
        }
        Ok(trusted)
    }

    async fn disconnected(&mut self, reason: DisconnectReason<Self::Error>) -> Result<(), Self::Error> {
        let (text, result) = match reason {
            DisconnectReason::ReceivedDisconnect(info) => {
                (format!("the server said: {}", printable::value(&info.message)), Ok(()))
            }
            DisconnectReason::Error(error) => {
                let text = match &error {
                    russh::Error::KeepaliveTimeout => "the host has not answered for 40 s".to_string(),
                    russh::Error::HUP | russh::Error::Disconnect => "the server closed it".to_string(),
                    error => error.to_string(),
                };
                (text, Err(error))
            }
        };
        if let Ok(mut notes) = self.notes.lock() {
            notes.end = Some(text);
        }
        result
    }
}

impl Connection {
    /// Connects and checks the host key. Prompts the user if the policy requires it.
    pub async fn open(
        target: &SshTarget,
        known_hosts: &Arc<KnownHosts>,
        dialler: &dyn DialTarget,
    ) -> Result<Self, MachineError> {
        match Self::attempt(target, known_hosts, dialler).await? {
            Attempt::Open(connection) => return Ok(connection),
            Attempt::Unknown(key) => host_key::ask(target, known_hosts, key).await?,
        }
        // A connection may time out while the user decides, so reconnect after the prompt.
        match Self::attempt(target, known_hosts, dialler).await? {
            Attempt::Open(connection) => Ok(connection),
            Attempt::Unknown(_) => Err(host_key::refused(
                target,
                format!("{} sent different host keys for two connections", target.endpoint()),
                Some("Another machine answers in the host's place, or several hosts share the address.".into()),
            )),
        }
    }

    async fn attempt(
        target: &SshTarget,
        known_hosts: &Arc<KnownHosts>,
        dialler: &dyn DialTarget,
    ) -> Result<Attempt, MachineError> {
        let recorded = known_hosts
            .algorithms(&target.address, target.port)
            .map_err(|error| host_key::refused(target, error.to_string(), None))?;
        let notes = Arc::new(Mutex::new(TransportNotes::default()));
        let client = SshHandler {
            known_hosts: known_hosts.clone(),
            address: target.address.clone(),
            port: target.port,
            notes: notes.clone(),
        };
        let dialled = dialler.dial(target).await?;
        let opened = shake_hands(target, dialled.wire, &recorded, client).await;
        let open = |handle| Self::new(target, handle, notes.clone(), dialled.jump.clone());
        let shown = notes.lock().ok().and_then(|mut notes| notes.shown.take());
        match (opened, shown) {
            (opened, Some((key, Ok(HostKeyVerdict::Unknown)))) => match (known_hosts.policy(), opened) {
                (HostKeyPolicy::AcceptNew, Ok(handle)) => {
                    host_key::learn(target, known_hosts, key).await?;
                    Ok(Attempt::Open(open(handle)))
                }
                (HostKeyPolicy::AcceptNew, Err(failure)) => Err(connect(target, failure)),
                (HostKeyPolicy::Ask(_) | HostKeyPolicy::Refuse, _) => Ok(Attempt::Unknown(key)),
            },
            (Ok(handle), Some((key, Ok(HostKeyVerdict::Named | HostKeyVerdict::Moved)))) => {
                host_key::learn(target, known_hosts, key).await?;
                Ok(Attempt::Open(open(handle)))
            }
            (_, Some((key, Ok(HostKeyVerdict::Changed(place))))) => Err(host_key::changed(target, &key, &place)),
            (_, Some((key, Ok(HostKeyVerdict::Revoked(place))))) => Err(host_key::revoked(target, &key, &place)),
            (_, Some((_, Err(error)))) => Err(host_key::refused(target, error.to_string(), None)),
            (Ok(handle), _) => Ok(Attempt::Open(open(handle))),
            (Err(failure), _) => Err(connect(target, failure)),
        }
    }

    fn new(
        target: &SshTarget,
        handle: Handle<SshHandler>,
        notes: Arc<Mutex<TransportNotes>>,
        jump: Option<Arc<Connection>>,
    ) -> Self {
        Self {
            handle: Arc::new(handle),
            permits: Arc::new(Semaphore::new(CHANNELS)),
            limit: AtomicUsize::new(CHANNELS),
            notes,
            jump,
            name: target.name.clone(),
        }
    }

    /// Returns the handle for logging in; `None` once channels have been opened.
    pub fn handle_mut(&mut self) -> Option<&mut Handle<SshHandler>> {
        Arc::get_mut(&mut self.handle)
    }

    /// Returns the handle for anything other than command channels.
    pub fn handle(&self) -> &Handle<SshHandler> {
        &self.handle
    }

    /// Whether the transport has ended.
    pub fn is_closed(&self) -> bool {
        self.handle.is_closed()
    }

    /// Returns why the connection ended, as far as it is known. It also ends if its jump host connection does.
    pub async fn end(&self) -> String {
        let mut text = self.own_end().await;
        let mut jump = self.jump.as_ref();
        while let Some(connection) = jump.filter(|connection| connection.is_closed()) {
            text = format!("the connection to the jump host {}: {}", connection.name, connection.own_end().await);
            jump = connection.jump.as_ref();
        }
        text
    }

    async fn own_end(&self) -> String {
        // The reason is recorded just after the channels see the disconnect.
        for _ in 0..20 {
            if let Some(end) = self.notes.lock().ok().and_then(|notes| notes.end.clone()) {
                return end;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        "the server closed it".to_string()
    }

    /// Opens a channel. Waits while the host's session limit is reached.
    pub async fn channel(&self) -> Result<Channel, russh::Error> {
        let mut refusals = 0;
        loop {
            let permit = self.permits.clone().acquire_owned().await.map_err(|_| russh::Error::Disconnect)?;
            let permit = match self.open_session(permit).await {
                Ok(channel) => return Ok(channel),
                Err((
                    russh::Error::ChannelOpenFailure(
                        ChannelOpenFailure::ConnectFailed | ChannelOpenFailure::ResourceShortage,
                    ),
                    Some(permit),
                )) if refusals < MOST_REFUSALS => permit,
                Err((error, _)) => return Err(error),
            };
            refusals += 1;
            // A session that just ended may still be counted. If refusals continue, the host has a lower MaxSessions, so reduce the limit.
            tokio::time::sleep(Duration::from_millis(20 << refusals.min(5))).await;
            let fewer = |limit: usize| (limit > 1).then(|| limit - 1);
            if refusals > 1 && self.limit.fetch_update(Ordering::AcqRel, Ordering::Acquire, fewer).is_ok() {
                permit.forget();
            }
        }
    }

    /// Opens a session in a separate task, so that it is still closed if the caller is cancelled before the server responds. A leaked
    /// session would block a host that allows only one.
    async fn open_session(
        &self,
        permit: OwnedSemaphorePermit,
    ) -> Result<Channel, (russh::Error, Option<OwnedSemaphorePermit>)> {
        let handle = self.handle.clone();
        let opening = tokio::spawn(async move {
            match handle.channel_open_session().await {
                Ok(channel) => Ok(Channel::new(channel, permit)),
                Err(error) => Err((error, Some(permit))),
            }
        });
        opening.await.unwrap_or(Err((russh::Error::Disconnect, None)))
    }
}

enum Attempt {
    Open(Connection),
    Unknown(PublicKey),
}
