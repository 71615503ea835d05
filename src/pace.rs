//! Minimum transfer rate: a transfer fails if the other side sends or receives too slowly.
//!
//! An idle timeout is not enough, because an occasional byte keeps a connection open forever.

use std::time::Duration;

use tokio::time::Instant;

use crate::quantity::bytes;

/// The minimum rate: `bytes` in each `window` of time spent waiting for the other side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeastRate {
    pub bytes: u64,
    pub window: Duration,
}

impl LeastRate {
    /// Bytes required in each window: about 1 KiB/s, which even a slow link shared by a dozen downloads achieves.
    pub const BYTES: u64 = 64 << 10;
    /// Total time spent waiting for the other side in one window.
    pub const WINDOW: Duration = Duration::from_secs(60);
}

impl Default for LeastRate {
    fn default() -> Self {
        Self { bytes: Self::BYTES, window: Self::WINDOW }
    }
}

/// The transfer fell below the minimum rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{} in {} s, where at least {} must move", bytes(*.moved), rate.window.as_secs(), bytes(rate.bytes))]
pub struct TooSlow {
    pub moved: u64,
    pub rate: LeastRate,
}

/// Monitors one transfer. Only time spent waiting for the other side counts, not local processing.
#[derive(Clone, Debug)]
pub struct Pace {
    rate: LeastRate,
    waited: Duration,
    moved: u64,
}

impl Pace {
    pub fn new(rate: LeastRate) -> Self {
        Self { rate, waited: Duration::ZERO, moved: 0 }
    }

    /// Waits for the other side, and fails once it is too slow.
    pub async fn wait<T>(&mut self, next: impl Future<Output = T>) -> Result<T, TooSlow> {
        let begun = Instant::now();
        let outcome = tokio::time::timeout(self.left(), next).await;
        self.waited(begun.elapsed());
        outcome.map_err(|_| self.too_slow())
    }

    /// Records transferred bytes. Starts the next window once there are enough.
    pub fn moved(&mut self, bytes: u64) {
        self.moved = self.moved.saturating_add(bytes);
        if self.moved >= self.rate.bytes {
            (self.waited, self.moved) = (Duration::ZERO, 0);
        }
    }

    /// Records time spent waiting for the other side.
    pub fn waited(&mut self, time: Duration) {
        self.waited = self.waited.saturating_add(time);
    }

    /// Returns the waiting time left in this window.
    pub fn left(&self) -> Duration {
        self.rate.window.saturating_sub(self.waited)
    }

    /// Returns the error for an expired window.
    pub fn too_slow(&self) -> TooSlow {
        TooSlow { moved: self.moved, rate: self.rate }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_byte_now_and_then_is_too_slow() {
        let mut pace = Pace::new(LeastRate { bytes: 1000, window: Duration::from_millis(200) });
        let slow = loop {
            match pace.wait(tokio::time::sleep(Duration::from_millis(10))).await {
                Ok(()) => pace.moved(1),
                Err(slow) => break slow,
            }
        };
        assert!(slow.moved <= 20, "{slow}");
    }

    #[test]
    fn enough_bytes_begin_a_new_window() {
        let mut pace = Pace::new(LeastRate::default());
        for _ in 0..1000 {
            pace.waited(Duration::from_secs(50));
            pace.moved(LeastRate::BYTES - 1);
            assert_eq!(pace.left(), Duration::from_secs(10));
            pace.moved(1);
            assert_eq!(pace.left(), LeastRate::WINDOW);
        }
        pace.waited(Duration::from_secs(70));
        pace.moved(12);
        assert_eq!(pace.left(), Duration::ZERO);
        assert_eq!(pace.too_slow().to_string(), "12 B in 60 s, where at least 64.0 KiB must move");
    }

    #[tokio::test]
    async fn the_time_of_this_side_does_not_count() {
        let mut pace = Pace::new(LeastRate { bytes: 1000, window: Duration::from_millis(100) });
        pace.wait(async {}).await.unwrap();
        tokio::time::sleep(Duration::from_millis(150)).await;
        pace.wait(async {}).await.unwrap();
        assert!(pace.left() > Duration::ZERO);
    }
}
