//! The keys of an SSH agent, which signs with them and gives none away.

use std::path::{Path, PathBuf};

use russh::keys::agent::AgentIdentity;
use russh::keys::agent::client::AgentClient;
use russh::keys::ssh_key::public::KeyData;
use russh::keys::{PublicKey, load_public_key};

/// What an agent holds; nothing where there is none.
#[derive(Default)]
pub(super) struct Agent {
    socket: PathBuf,
    identities: Vec<AgentIdentity>,
    /// Why it cannot be used.
    pub trouble: Option<String>,
}

/// One of its keys, and where it is asked to sign.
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

    /// Takes out the keys that a file is for: its public half is the file itself, or is beside it. So people choose among many keys, and
    /// so they name one that has a passphrase.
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

    /// The first of the keys that are left, in the order of the agent.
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
