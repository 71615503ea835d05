//! Connections to jump hosts: one to each, however many hosts are behind it.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use futures::FutureExt;
use futures::future::BoxFuture;
use russh::ChannelOpenFailure;

use super::connection::{Connection, DialTarget, TargetStream};
use super::failure::{ConnectFailure, connect};
use super::forward::Forward;
use super::known_hosts::KnownHosts;
use super::login::login;
use super::target::{LocalKeys, SshTarget};
use super::transport::tcp;
use crate::host::MachineError;

/// How long an unreachable jump host is not retried. Hundreds of hosts may be queued behind it, and each batch would otherwise wait as long
/// as the first.
const REMEMBERED: Duration = Duration::from_secs(1);

/// The originator address to report for forwarded connections. Servers only log it.
const ORIGINATOR: &str = "127.0.0.1";

/// A pool of jump host connections, shared between clones. A closed connection is reopened when the next host needs it.
#[derive(Clone, Default)]
pub struct Jumps(Arc<Mutex<BTreeMap<JumpRoute, Arc<tokio::sync::Mutex<Slot>>>>>);

/// Users, addresses and ports of a jump host and of those before it.
type JumpRoute = Vec<(String, String, u16)>;

#[derive(Default)]
struct Slot {
    connection: Option<Arc<Connection>>,
    failed: Option<(Instant, JumpFailure)>,
}

/// Opens a forward to a target in a separate task, so that it is still closed if the caller is cancelled before the jump host responds.
async fn open_forward(connection: Arc<Connection>, target: &SshTarget) -> Result<Forward, russh::Error> {
    let (address, port) = (target.address.clone(), u32::from(target.port));
    let opening = tokio::spawn(async move {
        let channel = connection.handle().channel_open_direct_tcpip(address, port, ORIGINATOR, 0).await?;
        Ok(Forward::new(channel.into_stream(), connection))
    });
    opening.await.unwrap_or(Err(russh::Error::Disconnect))
}

/// A jump host failure, reported for every host behind it.
#[derive(Clone)]
struct JumpFailure {
    message: String,
    hint: Option<String>,
}

impl fmt::Debug for Jumps {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Jumps")
    }
}

/// Connects along a target's route.
struct Dialler<'a> {
    jumps: &'a Jumps,
    known_hosts: &'a Arc<KnownHosts>,
    lent: LocalKeys<'a>,
}

impl DialTarget for Dialler<'_> {
    /// A target behind a jump host is never resolved or contacted from this machine.
    fn dial<'a>(&'a self, target: &'a SshTarget) -> BoxFuture<'a, Result<TargetStream, MachineError>> {
        async move {
            if target.via.is_empty() {
                return Ok(TargetStream { wire: Box::new(tcp(target).await?), jump: None });
            }
            let forward = self.jumps.forward(target, self.known_hosts, self.lent).await?;
            let jump = Some(forward.jump().clone());
            Ok(TargetStream { wire: Box::new(forward), jump })
        }
        .boxed()
    }
}

impl Jumps {
    /// Connects to a target along its route, checks the host key, and logs in.
    pub(super) async fn logged_in(
        &self,
        target: &SshTarget,
        known_hosts: &Arc<KnownHosts>,
        lent: LocalKeys<'_>,
    ) -> Result<Connection, MachineError> {
        let mut connection = Connection::open(target, known_hosts, &Dialler { jumps: self, known_hosts, lent }).await?;
        let handle = connection.handle_mut().ok_or_else(|| {
            failed(target, JumpFailure { message: "the connection is in use before the login".into(), hint: None })
        })?;
        login(handle, target, lent).await?;
        Ok(connection)
    }

    /// Asks the last jump host on the route to connect to the target.
    pub(super) async fn forward(
        &self,
        target: &SshTarget,
        known_hosts: &Arc<KnownHosts>,
        lent: LocalKeys<'_>,
    ) -> Result<Forward, MachineError> {
        let jump = target.via.last().map(|hop| hop.name.clone()).unwrap_or_default();
        let mut second = false;
        loop {
            let connection = self.connection(target, known_hosts, lent).await?;
            let opened = tokio::time::timeout(target.timeout, open_forward(connection.clone(), target))
                .await
                .map_err(|_| connect(target, ConnectFailure::Silent { after: target.timeout }))?;
            let failure = match opened {
                Ok(forward) => return Ok(forward),
                Err(russh::Error::ChannelOpenFailure(ChannelOpenFailure::AdministrativelyProhibited)) => {
                    ConnectFailure::NotForwarded { jump }
                }
                Err(russh::Error::ChannelOpenFailure(ChannelOpenFailure::ConnectFailed)) => {
                    ConnectFailure::BehindJump { jump }
                }
                // The connection had closed unnoticed, so retry once.
                Err(_) if connection.is_closed() && !second => {
                    second = true;
                    continue;
                }
                Err(source) => ConnectFailure::NoForward { jump, source },
            };
            return Err(connect(target, failure));
        }
    }

    /// Returns the connection to the last jump host on the route, connecting through the earlier ones recursively.
    fn connection<'a>(
        &'a self,
        target: &'a SshTarget,
        known_hosts: &'a Arc<KnownHosts>,
        lent: LocalKeys<'a>,
    ) -> BoxFuture<'a, Result<Arc<Connection>, MachineError>> {
        async move {
            let Some((last, before)) = target.via.split_last() else {
                return Err(failed(
                    target,
                    JumpFailure { message: "there is no jump host before it".into(), hint: None },
                ));
            };
            let slot = self.slot(&target.via);
            let mut slot = slot.lock().await;
            if let Some(connection) = slot.connection.as_ref().filter(|connection| !connection.is_closed()) {
                return Ok(connection.clone());
            }
            slot.connection = None;
            if let Some((at, why)) = &slot.failed
                && at.elapsed() < REMEMBERED
            {
                return Err(failed(target, why.clone()));
            }
            let hop = SshTarget { via: before.to_vec(), ..last.clone() };
            match self.logged_in(&hop, known_hosts, lent).await {
                Ok(connection) => {
                    let connection = Arc::new(connection);
                    *slot = Slot { connection: Some(connection.clone()), failed: None };
                    Ok(connection)
                }
                Err(error) => {
                    let why = JumpFailure { message: format!("through {}", error.chain()), hint: hint(&error) };
                    slot.failed = Some((Instant::now(), why.clone()));
                    Err(failed(target, why))
                }
            }
        }
        .boxed()
    }

    fn slot(&self, via: &[SshTarget]) -> Arc<tokio::sync::Mutex<Slot>> {
        let way: JumpRoute = via.iter().map(|hop| (hop.user.clone(), hop.address.clone(), hop.port)).collect();
        self.0.lock().unwrap_or_else(PoisonError::into_inner).entry(way).or_default().clone()
    }
}

fn failed(target: &SshTarget, why: JumpFailure) -> MachineError {
    MachineError::Jump { host: target.name.clone(), message: why.message, hint: why.hint }
}

/// Returns a hint for the error. The usual login hints refer to the cluster file, which need not list a jump host.
fn hint(error: &MachineError) -> Option<String> {
    match error {
        MachineError::Login { host, .. } => Some(format!(
            "For the jump host {host}, kk uses its settings in the cluster file, if it is one of the hosts. Otherwise \
             it uses User and IdentityFile of ~/.ssh/config, the usual keys and the SSH agent."
        )),
        error => error.hint().map(str::to_owned),
    }
}
