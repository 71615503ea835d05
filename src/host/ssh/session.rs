//! A host over SSH, as the executor sees it.

use std::sync::Arc;
use std::time::{Duration, Instant};

use ring::rand::{SecureRandom, SystemRandom};
use tokio::sync::Mutex;

use super::connection::Connection;
use super::exec::{Channel, ExecError, Finished, Input, tail};
use super::known_hosts::KnownHosts;
use super::sudo::{Root, explain};
use super::target::SshOptions;
use super::target::SshTarget;
use crate::host::frame::{after_marker, frame};
use crate::host::{MachineError, PortStream, ScriptOutput};
use crate::redact;

/// The shell that runs scripts. Its arguments contain nothing from the script.
pub(super) const SHELL: &str = "/bin/sh -s";

/// The longest that sudo takes if its host name lookup hits an unresponsive DNS server.
const SLOWEST_SUDO: Duration = Duration::from_secs(90);

/// One host over SSH. When the connection is lost, the call that needed it fails and the next one connects again.
pub struct Session {
    target: SshTarget,
    known_hosts: Arc<KnownHosts>,
    options: SshOptions,
    current: Mutex<Option<Arc<LoggedIn>>>,
}

/// An authenticated connection, and how to become root on it.
pub(super) struct LoggedIn {
    pub connection: Connection,
    pub root: Root,
}

impl Session {
    /// Connects, checks the host key, logs in, and finds out how to become root.
    pub async fn connect(
        target: &SshTarget,
        known_hosts: &Arc<KnownHosts>,
        options: &SshOptions,
    ) -> Result<Self, MachineError> {
        let session = Self {
            target: target.clone(),
            known_hosts: known_hosts.clone(),
            options: options.clone(),
            current: Mutex::new(None),
        };
        session.connected().await?;
        Ok(session)
    }

    /// Returns the connection, reconnecting if there is none or it has closed.
    pub(super) async fn connected(&self) -> Result<Arc<LoggedIn>, MachineError> {
        let mut current = self.current.lock().await;
        if let Some(live) = current.as_ref().filter(|live| !live.connection.is_closed()) {
            return Ok(live.clone());
        }
        *current = None;
        let begun = Instant::now();
        let connection = self.options.jumps.logged_in(&self.target, &self.known_hosts, self.options.lent()).await;
        let connection = connection.inspect_err(|error| log::debug!("{}", error.chain()))?;
        let root = tokio::time::timeout(SLOWEST_SUDO, self.probe_root(&connection))
            .await
            .unwrap_or_else(|_| Err(self.slow_sudo()))?;
        let SshTarget { name, user, .. } = &self.target;
        log::debug!("{name}: logged in as {user}, root {}, {:.3} s", root.way(), begun.elapsed().as_secs_f64());
        let live = Arc::new(LoggedIn { connection, root });
        *current = Some(live.clone());
        Ok(live)
    }

    /// Checks whether a root shell is available without a password, or else with the configured one.
    async fn probe_root(&self, connection: &Connection) -> Result<Root, MachineError> {
        if self.target.user == "root" {
            return Ok(Root::Already);
        }
        let first = self.try_root(connection, Root::Sudo).await?;
        let (status, stderr) = match (first, &self.target.password) {
            (Ok(root), _) => return Ok(root),
            (Err((127, stderr)), _) => (127, stderr),
            (Err(_), Some(password)) => {
                match self.try_root(connection, Root::SudoWithPassword(password.clone())).await? {
                    Ok(root) => return Ok(root),
                    Err(refusal) => refusal,
                }
            }
            (Err(refusal), None) => refusal,
        };
        Err(self.sudo(status, &stderr))
    }

    /// Runs an empty script. Standard input ends after the password, so that a wrong password is tried only once and no script is read as a
    /// password.
    async fn try_root(&self, connection: &Connection, root: Root) -> Result<Result<Root, (u32, String)>, MachineError> {
        let channel = match connection.channel().await {
            Ok(channel) => channel,
            Err(error) => return Err(self.no_channel(connection, error).await),
        };
        let finished = match channel.exec(&root.command(SHELL), Input::Once(root.preamble())).await {
            Ok(finished) => finished,
            Err(error) => return Err(self.exec_failed(connection, error).await),
        };
        Ok(match finished.status {
            Some(0) => Ok(root),
            status => Err((status.unwrap_or(255), tail(&finished.stderr))),
        })
    }

    /// Opens a channel. A connection that turns out to be dead before anything was sent is replaced once.
    pub(super) async fn channel(&self) -> Result<(Arc<LoggedIn>, Channel), MachineError> {
        let live = self.connected().await?;
        match live.connection.channel().await {
            Ok(channel) => Ok((live, channel)),
            Err(_) if live.connection.is_closed() => {
                let live = self.connected().await?;
                match live.connection.channel().await {
                    Ok(channel) => Ok((live, channel)),
                    Err(error) => Err(self.no_channel(&live.connection, error).await),
                }
            }
            Err(error) => Err(self.no_channel(&live.connection, error).await),
        }
    }

    /// Asks this host's jump host to connect to another port of this host.
    pub(super) async fn detour_to(&self, port: u16) -> Result<Option<Box<dyn PortStream>>, MachineError> {
        if self.target.via.is_empty() {
            return Ok(None);
        }
        let target = SshTarget { port, ..self.target.clone() };
        let forward = self.options.jumps.forward(&target, &self.known_hosts, self.options.lent()).await?;
        Ok(Some(Box::new(forward)))
    }

    /// Runs a script as root or as the login user, and terminates it after `limit`. Time spent waiting for other scripts of the session
    /// does not count.
    pub(super) async fn script_within(
        &self,
        text: &str,
        as_root: bool,
        limit: Duration,
    ) -> Result<ScriptOutput, MachineError> {
        let (live, channel) = self.channel().await?;
        tokio::time::timeout(limit, self.script(&live, channel, text, as_root))
            .await
            .unwrap_or_else(|_| Err(MachineError::Timeout { host: self.target.name.clone(), after: limit }))
    }

    async fn script(
        &self,
        live: &LoggedIn,
        channel: Channel,
        text: &str,
        as_root: bool,
    ) -> Result<ScriptOutput, MachineError> {
        let marker = self.marker()?;
        let root = match as_root {
            true => live.root.clone(),
            false => Root::Already,
        };
        let mut input = root.preamble();
        input.extend_from_slice(frame(text, &marker).as_bytes());
        let finished = match channel.exec(&root.command(SHELL), Input::Held(input)).await {
            Ok(finished) => finished,
            Err(error) => return Err(self.exec_failed(&live.connection, error).await),
        };
        self.output(finished, &marker, &root)
    }

    fn output(&self, finished: Finished, marker: &str, root: &Root) -> Result<ScriptOutput, MachineError> {
        let Some(stdout) = after_marker(&finished.stdout, marker) else {
            let stderr = tail(&finished.stderr);
            return Err(match root {
                Root::Already => self.failure(format!(
                    "the login shell of {} did not run a script: {}",
                    self.target.user,
                    redact::clean(stderr.trim())
                )),
                Root::Sudo | Root::SudoWithPassword(_) => self.sudo(finished.status.unwrap_or(255), &stderr),
            });
        };
        let Some(status) = finished.status else {
            return Err(self.failure(format!(
                "the script was killed by the signal {}; the kernel does that when memory runs out",
                finished.signal.unwrap_or_default()
            )));
        };
        let stderr = tail(after_marker(&finished.stderr, marker).unwrap_or(&finished.stderr));
        Ok(ScriptOutput {
            status: i32::try_from(status).unwrap_or(i32::MAX),
            stdout: String::from_utf8_lossy(stdout).into_owned(),
            stderr,
        })
    }

    /// Returns a random marker that no other output contains.
    pub(super) fn marker(&self) -> Result<String, MachineError> {
        let mut bytes = [0; 12];
        SystemRandom::new()
            .fill(&mut bytes)
            .map_err(|_| self.failure("this machine provides no random numbers".into()))?;
        Ok(bytes.iter().fold(String::from("kk-begin-"), |text, byte| format!("{text}{byte:02x}")))
    }

    pub(super) fn target(&self) -> &SshTarget {
        &self.target
    }

    pub(super) fn failure(&self, message: String) -> MachineError {
        MachineError::Output { host: self.target.name.clone(), message }
    }

    fn sudo(&self, status: u32, stderr: &str) -> MachineError {
        let refusal = explain(status, stderr, &self.target.user, self.target.password.is_some());
        MachineError::Sudo { host: self.target.name.clone(), message: refusal.message, hint: refusal.hint }
    }

    fn slow_sudo(&self) -> MachineError {
        MachineError::Sudo {
            host: self.target.name.clone(),
            message: format!("sudo did not answer within {} s", SLOWEST_SUDO.as_secs()),
            hint: Some(
                "sudo often waits for an unreachable name server; add a line with 127.0.1.1 and the host's name to its \
                 /etc/hosts."
                    .into(),
            ),
        }
    }

    async fn no_channel(&self, connection: &Connection, error: russh::Error) -> MachineError {
        match connection.is_closed() {
            true => self.lost(connection).await,
            false => self.failure(format!("the SSH server refuses another session: {error}")),
        }
    }

    pub(super) async fn exec_failed(&self, connection: &Connection, error: ExecError) -> MachineError {
        match error {
            ExecError::Gone => self.lost(connection).await,
            error => self.failure(error.to_string()),
        }
    }

    async fn lost(&self, connection: &Connection) -> MachineError {
        MachineError::Lost { host: self.target.name.clone(), reason: connection.end().await }
    }
}
