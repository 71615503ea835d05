//! The hosts that a run changes are its alone, whoever else has a copy of the site's directory.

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

/// How long a host may take to answer.
const PATIENCE: Duration = Duration::from_secs(20);
/// How long the end of a run may take because of hosts that do not answer.
const LONGEST_END: Duration = Duration::from_secs(10);
/// Hosts at once.
const AT_ONCE: usize = 50;
/// Whoever meets a lease that is younger may have begun at the same moment.
const SAME_MOMENT: u64 = 10;

type Machines = BTreeMap<String, Arc<dyn Machine>>;

/// The leases of one run. They are renewed from [`Leases::renew`] on, and given back when this is dropped.
pub struct Leases {
    hosts: Machines,
    /// `None` for a run that only looks.
    holder: Option<Arc<LeaseHolder>>,
    places: Arc<RecordPaths>,
    changes: Arc<AtomicBool>,
    renewal: Option<JoinHandle<()>>,
}

impl Leases {
    /// For a run that may change these hosts. They are had once [`Leases::script`] has said so on each.
    pub fn on(hosts: &Machines, holder: &LeaseHolder) -> Self {
        let mut leases = Self::none(hosts);
        leases.holder = Some(Arc::new(holder.clone()));
        leases
    }

    /// For a run that takes none: it changes nothing, or nothing that others build on.
    pub fn none(hosts: &Machines) -> Self {
        Self { hosts: hosts.clone(), holder: None, places: Arc::default(), changes: Arc::default(), renewal: None }
    }

    /// With the leases in other places of the hosts.
    pub fn places(mut self, places: RecordPaths) -> Self {
        self.places = Arc::new(places);
        self
    }

    /// Whether the run wants the hosts for itself.
    pub fn wanted(&self) -> bool {
        self.holder.is_some()
    }

    /// The hosts of the run.
    pub fn hosts(&self) -> &Machines {
        &self.hosts
    }

    /// Takes the lease of the host on which it runs, or looks at it. Another script may follow it.
    pub fn script(&self) -> String {
        match &self.holder {
            Some(holder) => lease::script(LeaseAction::Take, holder, &self.places.run),
            None => lease::script(LeaseAction::Look, &LeaseHolder::default(), &self.places.run),
        }
    }

    /// The name that scripts which change a host look for in its lease; empty where there is none.
    pub(crate) fn id(&self) -> &str {
        self.holder.as_ref().map_or("", |holder| &holder.id)
    }

    /// What to do about hosts that others hold. Of two runs that have begun at the same moment, each may have some of the
    /// hosts: one of them, the same for both, waits until the other has given back what it has.
    pub fn meet(&self, others: &[&HeldLease]) -> LeaseConflicts {
        let waits = |held: &&HeldLease| held.age < SAME_MOMENT && self.id() < held.id.as_str();
        match others {
            [] => LeaseConflicts::Alone,
            others if others.iter().all(waits) => LeaseConflicts::Wait,
            _ => LeaseConflicts::Refused,
        }
    }

    /// Goes on with some of the hosts: the others do not answer.
    pub fn keep(&mut self, wanted: impl Fn(&str) -> bool) {
        self.hosts.retain(|host, _| wanted(host));
    }

    /// Renews them from now on, until this is dropped.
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

    /// From now on the run changes hosts, so nobody takes them without knowing of it, should it be killed.
    pub async fn change(&self) {
        if let Some(holder) = self.holder.as_ref().filter(|_| !self.changes.swap(true, Ordering::Relaxed)) {
            // A host that does not answer fails in its first step.
            ask(&self.hosts, LeaseAction::Renew { changes: true }, holder, &self.places).await;
        }
    }
}

/// What comes of the leases that others have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseConflicts {
    /// There are none.
    Alone,
    /// They are about to be given back.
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
            // Hosts that do not hear of it see that it is renewed no more.
            let _ = tokio::time::timeout(LONGEST_END, ask(&hosts, LeaseAction::End, &holder, &places)).await;
        };
        // The process may end right behind this.
        match runtime.runtime_flavor() {
            RuntimeFlavor::MultiThread => tokio::task::block_in_place(|| runtime.block_on(end)),
            _ => drop(runtime.spawn(end)),
        }
    }
}

/// Does this with the lease of every host; those that do not answer are not among the answers.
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
            // Connecting again counts too: the others are not to wait for a host that is down.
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
        // One that has been at work for a while gives nothing back.
        assert_eq!(ann.meet(&[&held("b", 0), &held("c", 100)]), LeaseConflicts::Refused);
    }
}
