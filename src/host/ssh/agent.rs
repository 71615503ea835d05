//! The keys of an SSH agent, which signs with them without revealing them.

use std::path::{Path, PathBuf};

use russh::keys::agent::AgentIdentity;
use russh::keys::agent::client::AgentClient;
use russh::keys::ssh_key::public::KeyData;
use russh::keys::{PublicKey, load_public_key};

/// The keys of an agent; empty if there is no agent.
#[derive(Default)]
pub(super) struct Agent {
    socket: PathBuf,
    identities: Vec<AgentIdentity>,
    /// Why the agent cannot be used.
    pub trouble: Option<String>,
}

/// An agent key, with the socket for signing requests.
#[derive(Clone)]
pub(super) struct AgentKey {
    pub identity: Box<AgentIdentity>,
    pub socket: PathBuf,
}

impl Agent {
    pub async fn of(socket: Option<&Path>) -> Self {
        let Some(socket) = socket else { return Self::default() };
        let asked = async { AgentClient::connect_uds(socket).await?.request_identities().await };
        let (identities, trouble) = match asked.await {
            Ok(identities) => (identities, None),
            Err(error) => (Vec::new(), Some(format!("the SSH agent (not usable: {error})"))),
        };
        Self { socket: socket.to_owned(), identities, trouble }
    }

    /// Removes and returns the keys that match a file: either the file is the public key, or the public key is next to it. This is how
    /// users select one of many keys, or a key with a passphrase.
    pub fn keys_of(&mut self, file: &Path) -> Vec<AgentKey> {
        let mut beside = file.as_os_str().to_owned();
        beside.push(".pub");
        let halves = [file, Path::new(&beside)].map(load_public_key);
        let halves: Vec<PublicKey> = halves.into_iter().flatten().collect();
        let is_named = |identity: &AgentIdentity| halves.iter().any(|half| half.key_data() == key_data(identity));
        let (named, others) = std::mem::take(&mut self.identities).into_iter().partition(is_named);
        self.identities = others;
        self.with_socket(named)
    }

    /// Returns up to `most` of the remaining keys, in the agent's order.
    pub fn others(self, most: usize) -> Vec<AgentKey> {
        let first = self.identities.iter().take(most).cloned().collect();
        self.with_socket(first)
    }

    fn with_socket(&self, identities: Vec<AgentIdentity>) -> Vec<AgentKey> {
        let key = |identity| AgentKey { identity: Box::new(identity), socket: self.socket.clone() };
        identities.into_iter().map(key).collect()
    }
}

fn key_data(identity: &AgentIdentity) -> &KeyData {
    match identity {
        AgentIdentity::PublicKey { key, .. } => key.key_data(),
        AgentIdentity::Certificate { certificate, .. } => certificate.public_key(),
    }
}
