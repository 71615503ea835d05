//! Admission control: serves, queues or rejects connections so that no client can exhaust the server.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::body::{BodyMemory, WaitingBodies};
use crate::pace::LeastRate;

/// The resource limits of a server.
#[derive(Clone, Debug)]
pub struct ServerLimits {
    /// The maximum number of connections served in parallel.
    pub connections: usize,
    /// The maximum number of queued connections; further ones are closed.
    pub waiting: usize,
    /// The maximum number of served and queued connections per client. IPv6 clients are identified by their /64 network.
    pub of_one_client: usize,
    /// How long a connection stays queued before it is rejected.
    pub turn: Duration,
    /// Timeout for a TLS handshake, and for sending a rejection.
    pub handshake: Duration,
    /// Timeout for a request's headers, including the idle time before them.
    pub headers: Duration,
    /// The minimum rate at which a client must read a response.
    pub taken: LeastRate,
    /// Bytes of memory for all blobs in flight; one client gets at most half.
    pub memory: u64,
}

impl Default for ServerLimits {
    fn default() -> Self {
        Self {
            connections: 512,
            waiting: 256,
            of_one_client: 256,
            turn: Duration::from_secs(10),
            handshake: Duration::from_secs(10),
            headers: Duration::from_secs(30),
            taken: LeastRate::default(),
            memory: 64 << 20,
        }
    }
}

/// The maximum number of rejections sent in parallel; further connections are closed without a response.
const REFUSALS: usize = 32;

pub(super) struct Admission {
    pub limits: ServerLimits,
    pub memory: BodyMemory,
    /// Bodies waiting for memory. For connections waiting for a slot, see [`Admission::is_crowded`].
    pub short_of_memory: WaitingBodies,
    places: Arc<Semaphore>,
    waiting: Semaphore,
    refusals: Arc<Semaphore>,
    clients: Mutex<HashMap<IpAddr, Weak<ClientConnections>>>,
}

/// The state shared by the connections of one client.
struct ClientConnections {
    connections: Arc<Semaphore>,
    memory: BodyMemory,
}

/// An admitted connection; counts against its client's limit until dropped.
pub(super) struct AdmittedConnection {
    client: Arc<ClientConnections>,
    _connection: OwnedSemaphorePermit,
}

impl AdmittedConnection {
    /// The memory that all bodies of this client share.
    pub fn memory(&self) -> &BodyMemory {
        &self.client.memory
    }
}

impl Admission {
    pub fn new(limits: ServerLimits) -> Self {
        let short_of_memory = WaitingBodies::default();
        Self {
            memory: BodyMemory::new(limits.memory, short_of_memory.clone()),
            short_of_memory,
            places: Arc::new(Semaphore::new(limits.connections)),
            waiting: Semaphore::new(limits.waiting),
            refusals: Arc::new(Semaphore::new(REFUSALS)),
            clients: Mutex::default(),
            limits,
        }
    }

    /// Admits a connection unless its client has too many.
    pub fn arrive(&self, peer: IpAddr) -> Option<AdmittedConnection> {
        let mut clients = self.clients.lock().unwrap_or_else(PoisonError::into_inner);
        clients.retain(|_, client| client.strong_count() > 0);
        let known = clients.entry(network(peer)).or_default();
        let client = known.upgrade().unwrap_or_else(|| {
            let connections = Arc::new(Semaphore::new(self.limits.of_one_client));
            let memory = BodyMemory::new(self.limits.memory / 2, self.short_of_memory.clone());
            let client = Arc::new(ClientConnections { connections, memory });
            *known = Arc::downgrade(&client);
            client
        });
        let connection = client.connections.clone().try_acquire_owned().ok()?;
        Some(AdmittedConnection { client, _connection: connection })
    }

    /// Waits for a serving slot; returns `None` if none becomes free in time.
    pub async fn place(&self) -> Option<OwnedSemaphorePermit> {
        if let Ok(place) = self.places.clone().try_acquire_owned() {
            return Some(place);
        }
        let _waiting = self.waiting.try_acquire().ok()?;
        tokio::time::timeout(self.limits.turn, self.places.clone().acquire_owned()).await.ok()?.ok()
    }

    /// Whether connections are queued, in which case keep-alive connections should be closed.
    pub fn is_crowded(&self) -> bool {
        self.waiting.available_permits() < self.limits.waiting
    }

    /// Returns a permit to send a rejection to a client.
    pub fn refuse(&self) -> Option<OwnedSemaphorePermit> {
        self.refusals.clone().try_acquire_owned().ok()
    }
}

/// Returns the key that identifies a client. An IPv6 client controls its whole network, so the network is the key.
fn network(peer: IpAddr) -> IpAddr {
    match peer {
        IpAddr::V4(_) => peer,
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn one_client_leaves_places_to_others() {
        let limits = ServerLimits {
            connections: 3,
            waiting: 1,
            of_one_client: 2,
            turn: Duration::from_secs(2),
            ..ServerLimits::default()
        };
        let admission = Admission::new(limits);
        let address = |text: &str| text.parse::<IpAddr>().unwrap();
        let greedy = [admission.arrive(address("10.0.0.1")).unwrap(), admission.arrive(address("10.0.0.1")).unwrap()];
        assert!(admission.arrive(address("10.0.0.1")).is_none());
        assert!(admission.arrive(address("10.0.0.2")).is_some());
        drop(greedy);
        assert!(admission.arrive(address("10.0.0.1")).is_some());
        let _kept = [admission.arrive(address("fd00::1")).unwrap(), admission.arrive(address("fd00::2")).unwrap()];
        assert!(admission.arrive(address("fd00::3")).is_none(), "one network is one client");
        assert!(admission.arrive(address("fd00:0:0:1::3")).is_some());

        let places = [admission.place().await.unwrap(), admission.place().await.unwrap()];
        let last = admission.place().await.unwrap();
        assert!(!admission.is_crowded());
        {
            let mut waits = std::pin::pin!(admission.place());
            assert!(futures::poll!(waits.as_mut()).is_pending() && admission.is_crowded());
            assert!(admission.place().await.is_none(), "one may wait");
            drop(last);
            assert!(waits.await.is_some());
        }
        let _again = admission.place().await.unwrap();
        assert!(admission.place().await.is_none(), "nobody waits for ever");
        drop(places);
    }
}
