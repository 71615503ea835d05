//! Limits the bytes in flight to a registry. Registries discard interrupted uploads, so these bytes must be sent again if `kk` is killed. A
//! blob is admitted if it is likely to fit; if it turns out not to, its chunks are delayed.
//!
//! A fully sent blob no longer counts, because the registry completes it without `kk`. The next blob is uploaded while the registry writes
//! to disk.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::Notify;

/// The limit on bytes in flight. A single larger blob may exceed it.
const ROOM: u64 = 60 << 20;

/// Admits blobs while the bytes in flight stay within the limit.
#[derive(Default)]
pub(super) struct InFlightLimit {
    state: Mutex<InFlightState>,
    changed: Notify,
}

#[derive(Default)]
struct InFlightState {
    entered: u64,
    /// Keyed by admission number, oldest first.
    under_way: BTreeMap<u64, BlobInFlight>,
}

struct BlobInFlight {
    size: u64,
    sent: u64,
}

impl InFlightState {
    /// Returns the blobs that are not fully sent, oldest first.
    fn unfinished(&self) -> impl Iterator<Item = (u64, &BlobInFlight)> {
        self.under_way.iter().filter(|(_, blob)| blob.sent < blob.size).map(|(number, blob)| (*number, blob))
    }

    /// A blob may start before the previous one finishes if the bytes it can send until then fit the limit.
    fn has_room_for(&self, size: u64) -> bool {
        let all: u64 = self.unfinished().map(|(_, blob)| blob.size).sum();
        let rest = self.unfinished().map(|(_, blob)| blob.size - blob.sent).max().unwrap_or(0);
        all == 0 || all.saturating_add(size.min(rest)) <= ROOM
    }

    /// Whether a blob may be sent up to this offset. The oldest blob always may, so its full size counts as sent.
    fn may_send(&self, number: u64, upto: u64) -> bool {
        let oldest = self.unfinished().next().map(|(number, _)| number);
        let others = self.unfinished().filter(|(other, _)| *other != number);
        let sent = others.map(|(other, blob)| if Some(other) == oldest { blob.size } else { blob.sent }).sum::<u64>();
        oldest == Some(number) || sent.saturating_add(upto) <= ROOM
    }
}

/// Permission to send one blob; released on drop.
pub(super) struct SendPermit {
    room: Arc<InFlightLimit>,
    number: u64,
}

impl InFlightLimit {
    fn state(&self) -> MutexGuard<'_, InFlightState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until a blob of `size` bytes may be sent.
    pub async fn enter(self: &Arc<Self>, size: u64) -> SendPermit {
        self.when(|state| {
            state.has_room_for(size).then(|| {
                state.entered += 1;
                state.under_way.insert(state.entered, BlobInFlight { size, sent: 0 });
                SendPermit { room: self.clone(), number: state.entered }
            })
        })
        .await
    }

    /// Calls `attempt` after every state change until it returns a value.
    async fn when<T>(&self, mut attempt: impl FnMut(&mut InFlightState) -> Option<T>) -> T {
        loop {
            let mut changed = std::pin::pin!(self.changed.notified());
            // Register first, so that no later change is missed.
            changed.as_mut().enable();
            if let Some(answer) = attempt(&mut self.state()) {
                return answer;
            }
            changed.await;
        }
    }
}

impl SendPermit {
    /// Waits until the blob may be sent up to this offset, and counts those bytes as sent.
    pub async fn send(&self, upto: u64) {
        self.room
            .when(|state| {
                let may = state.may_send(self.number, upto);
                if may && let Some(blob) = state.under_way.get_mut(&self.number) {
                    blob.sent = upto;
                }
                may.then_some(())
            })
            .await;
        self.room.changed.notify_waiters();
    }
}

impl Drop for SendPermit {
    fn drop(&mut self) {
        self.room.state().under_way.remove(&self.number);
        self.room.changed.notify_waiters();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn state(blobs: &[(u64, u64)]) -> InFlightState {
        let blob = |(number, (size, sent)): (usize, &(u64, u64))| {
            (number as u64, BlobInFlight { size: size * MIB, sent: sent * MIB })
        };
        InFlightState { entered: blobs.len() as u64, under_way: blobs.iter().enumerate().map(blob).collect() }
    }

    #[test]
    fn what_is_under_way_stays_within_bounds() {
        assert!(state(&[]).has_room_for(900 * MIB), "one that is larger goes by itself");
        assert!(!state(&[(900, 899)]).has_room_for(2 * MIB));
        assert!(state(&[(20, 0), (20, 0)]).has_room_for(20 * MIB));
        assert!(!state(&[(20, 0), (25, 0)]).has_room_for(21 * MIB));
        assert!(!state(&[(50, 0)]).has_room_for(50 * MIB));
        assert!(!state(&[(50, 39)]).has_room_for(50 * MIB));
        assert!(state(&[(50, 40)]).has_room_for(50 * MIB), "ten more of it are sent until the first one is done");
        assert!(
            state(&[(900, 900), (50, 50)]).has_room_for(50 * MIB),
            "the registry has them, and writes them to its disk"
        );
        assert!(!state(&[(900, 900), (50, 10)]).has_room_for(50 * MIB));
    }

    #[test]
    fn a_blob_that_came_in_early_is_held_back_until_the_one_ahead_is_done() {
        let early = state(&[(50, 40), (50, 10)]);
        assert!(early.may_send(0, 50 * MIB), "the oldest always may");
        assert!(early.may_send(1, 10 * MIB));
        assert!(!early.may_send(1, 11 * MIB));
        let three = state(&[(20, 0), (20, 15), (30, 25)]);
        assert!(three.may_send(1, 15 * MIB));
        assert!(!three.may_send(1, 16 * MIB), "20 of the oldest, 25 of the youngest");
        assert!(state(&[(900, 10)]).may_send(0, 900 * MIB));
        assert!(state(&[(900, 900), (50, 10)]).may_send(1, 50 * MIB), "it is the oldest of which more is to come");
    }

    #[tokio::test]
    async fn who_waits_is_let_in_when_the_one_ahead_is_nearly_done() {
        let room = Arc::new(InFlightLimit::default());
        let first = room.enter(50 * MIB).await;
        let waiting = tokio::spawn({
            let room = room.clone();
            async move { room.enter(50 * MIB).await }
        });
        tokio::task::yield_now().await;
        assert!(!waiting.is_finished());
        first.send(45 * MIB).await;
        let second = waiting.await.unwrap();
        let held = tokio::time::timeout(std::time::Duration::from_millis(20), second.send(11 * MIB)).await;
        assert!(held.is_err());
        first.send(50 * MIB).await;
        second.send(50 * MIB).await;
        drop((first, second));
        assert!(room.state().under_way.is_empty());
    }
}
