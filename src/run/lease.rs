//! Leases give a run exclusive access to the hosts that it changes, even against runs from a copy of the site directory.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures::StreamExt;
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::task::JoinHandle;

use crate::event::{Event, Events};
use crate::host::lease::{self, HeldLease, Lease, LeaseAction, LeaseHolder, RENEWAL};
use crate::host::part::script::RecordPaths;
use crate::host::{Machine, Script};

/// Timeout for a host's response.
const PATIENCE: Duration = Duration::from_secs(20);
/// Timeout for releasing the leases, so that unreachable hosts do not delay the end of a run.
const LONGEST_END: Duration = Duration::from_secs(10);
/// Number of hosts queried in parallel.
const AT_ONCE: usize = 50;
/// A lease younger than this many seconds may belong to a run that started at the same moment.
const SAME_MOMENT: u64 = 10;

type Machines = BTreeMap<String, Arc<dyn Machine>>;

/// The leases of one run. They are renewed once [`Leases::renew`] is called, and released on drop.
pub struct Leases {
    hosts: Machines,
    /// `None` for a read-only run.
    holder: Option<Arc<LeaseHolder>>,
    places: Arc<RecordPaths>,
    changes: Arc<AtomicBool>,
    renewal: Option<JoinHandle<()>>,
}

impl Leases {
    /// For a run that may change these hosts. The leases are acquired once [`Leases::script`] has succeeded on each.
    pub fn on(hosts: &Machines, holder: &LeaseHolder) -> Self {
        let mut leases = Self::none(hosts);
        leases.holder = Some(Arc::new(holder.clone()));
        leases
    }

    /// For a run that takes no leases: it changes nothing, or nothing that other runs depend on.
    pub fn none(hosts: &Machines) -> Self {
        Self { hosts: hosts.clone(), holder: None, places: Arc::default(), changes: Arc::default(), renewal: None }
    }

    /// Overrides the paths of the leases on the hosts.
    pub fn places(mut self, places: RecordPaths) -> Self {
        self.places = Arc::new(places);
        self
    }

    /// Whether the run needs exclusive access to the hosts.
    pub fn wanted(&self) -> bool {
        self.holder.is_some()
    }

    /// The hosts of the run.
    pub fn hosts(&self) -> &Machines {
        &self.hosts
    }

    /// Returns a script that acquires the host's lease, or only reads it. Another script may be appended.
    pub fn script(&self) -> String {
        match &self.holder {
            Some(holder) => lease::script(LeaseAction::Take, holder, &self.places.run),
            None => lease::script(LeaseAction::Look, &LeaseHolder::default(), &self.places.run),
        }
    }

    /// Returns the ID that scripts check for in a host's lease before changing the host; empty if there is none.
    pub(crate) fn id(&self) -> &str {
        self.holder.as_ref().map_or("", |holder| &holder.id)
    }

    /// Decides what to do about hosts leased by other runs. Two runs that start at the same moment may each get some hosts. Both then agree
    /// on which one waits until the other has released its leases.
    pub fn meet(&self, others: &[&HeldLease]) -> LeaseConflicts {
        let waits = |held: &&HeldLease| held.age < SAME_MOMENT && self.id() < held.id.as_str();
        match others {
            [] => LeaseConflicts::Alone,
            others if others.iter().all(waits) => LeaseConflicts::Wait,
            _ => LeaseConflicts::Refused,
        }
    }

    /// Keeps only the wanted hosts, because the others do not respond.
    pub fn keep(&mut self, wanted: impl Fn(&str) -> bool) {
        self.hosts.retain(|host, _| wanted(host));
    }

    /// Renews the leases in the background until this is dropped.
    pub fn renew(&mut self, events: &Events) {
        let Some(holder) = self.holder.clone().filter(|_| self.renewal.is_none()) else { return };
        let (hosts, places) = (self.hosts.clone(), self.places.clone());
        let (changes, events) = (self.changes.clone(), events.clone());
        self.renewal = Some(tokio::spawn(async move {
            let mut lost = BTreeSet::new();
            loop {
                tokio::time::sleep(RENEWAL).await;
                let action = LeaseAction::Renew { changes: changes.load(Ordering::Relaxed) };
                for (host, lease) in ask(&hosts, action, &holder, &places).await {
                    if matches!(lease, Lease::Free | Lease::Held(_)) && lost.insert(host.clone()) {
                        let now = if let Lease::Held(held) = lease { format!(": {held}") } else { String::new() };
                        let message = format!(
                            "this run no longer holds the lease on {host}, and changes nothing more there{now}"
                        );
                        events.emit(Event::Warning { message });
                    }
                }
            }
        }));
    }

    /// Marks the leases as changing hosts, so that if this run is killed, no other run takes over unknowingly.
    pub async fn change(&self) {
        if let Some(holder) = self.holder.as_ref().filter(|_| !self.changes.swap(true, Ordering::Relaxed)) {
            // An unreachable host fails in its first step.
            ask(&self.hosts, LeaseAction::Renew { changes: true }, holder, &self.places).await;
        }
    }
}

/// The decision about the leases of other runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseConflicts {
    /// There are none.
    Alone,
    /// They are about to be released.
    Wait,
    Refused,
}

impl Drop for Leases {
    fn drop(&mut self) {
        if let Some(renewal) = self.renewal.take() {
            renewal.abort();
        }
        let (Some(holder), Ok(runtime)) = (self.holder.take(), Handle::try_current()) else { return };
        let (hosts, places) = (std::mem::take(&mut self.hosts), self.places.clone());
        let end = async move {
            // Hosts that miss the release see that the lease is no longer renewed.
            let _ = tokio::time::timeout(LONGEST_END, ask(&hosts, LeaseAction::End, &holder, &places)).await;
        };
        // The process may exit right after this.
        match runtime.runtime_flavor() {
            RuntimeFlavor::MultiThread => tokio::task::block_in_place(|| runtime.block_on(end)),
            _ => drop(runtime.spawn(end)),
        }
    }
}

/// Applies the action to every host's lease. Hosts that do not respond are missing from the result.
pub async fn ask(
    hosts: &Machines,
    action: LeaseAction,
    holder: &LeaseHolder,
    places: &RecordPaths,
) -> Vec<(String, Lease)> {
    let text = lease::script(action, holder, &places.run);
    let hosts: Vec<(String, Arc<dyn Machine>)> =
        hosts.iter().map(|(host, machine)| (host.clone(), machine.clone())).collect();
    let asked = hosts.into_iter().map(|(host, machine)| {
        let script = Script::calling(&text, PATIENCE);
        async move {
            // The timeout includes reconnecting, so that the other hosts do not wait for one that is down.
            let output = tokio::time::timeout(PATIENCE, machine.run(&script)).await.ok()?.ok()?;
            Some((host, lease::parse(&output.stdout)?))
        }
    });
    let asked: Vec<_> = asked.collect();
    futures::stream::iter(asked).buffer_unordered(AT_ONCE).filter_map(std::future::ready).collect().await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_two_who_begin_at_once_one_waits_and_the_other_gives_way() {
        let leases = |id: &str| Leases::on(&Machines::new(), &LeaseHolder { id: id.into(), ..LeaseHolder::default() });
        let held = |id: &str, age| HeldLease { id: id.into(), age, ..HeldLease::default() };
        let (ann, bob) = (leases("a"), leases("b"));
        assert_eq!(ann.meet(&[]), LeaseConflicts::Alone);
        assert_eq!(ann.meet(&[&held("b", 0)]), LeaseConflicts::Wait);
        assert_eq!(bob.meet(&[&held("a", 0)]), LeaseConflicts::Refused);
        // A run that has been active for a while does not release its leases.
        assert_eq!(ann.meet(&[&held("b", 0), &held("c", 100)]), LeaseConflicts::Refused);
    }
}
