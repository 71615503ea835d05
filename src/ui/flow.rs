//! Transfer progress: bytes done and total, rate, and remaining time.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use crate::{quantity, say};

/// The window for the rate: long enough to be steady, short enough to follow a changing link.
const WINDOW: Duration = Duration::from_secs(20);

/// After this long without progress, the remaining time is not estimated, because hosts are busy with something else.
const STILL: Duration = Duration::from_secs(15);

/// The assumed disk throughput in bytes per second, until it is measured.
const DISK: f64 = (200 << 20) as f64;

/// The transfer progress of one job.
#[derive(Clone, Debug, Default)]
pub struct Flow {
    /// Total bytes of the phases so far; 0 if unknown.
    pub total: u64,
    /// Bytes of later phases, which move them on this machine's disks.
    pub later: u64,
    pub moved: u64,
    /// Samples of time and bytes moved, about one per second, oldest first.
    marks: VecDeque<(Instant, u64)>,
    since: Option<Instant>,
    /// When bytes last moved.
    last: Option<Instant>,
}

impl Flow {
    /// Records transferred bytes.
    pub fn add(&mut self, bytes: u64, now: Instant) {
        self.since.get_or_insert(now);
        self.last = Some(now);
        let last = self.marks.back().map(|(at, _)| *at);
        if last.is_none_or(|last| now.duration_since(last) >= Duration::from_secs(1)) {
            self.marks.push_back((now, self.moved));
        }
        // Keep the last sample before the window, because the rate is measured from it.
        while self.marks.get(1).is_some_and(|(at, _)| now.duration_since(*at) >= WINDOW) {
            self.marks.pop_front();
        }
        self.moved = self.moved.saturating_add(bytes);
    }

    /// When the first bytes moved.
    pub fn since(&self) -> Option<Instant> {
        self.since
    }

    /// Whether bytes are still to come.
    pub fn is_under_way(&self) -> bool {
        self.moved > 0 && self.total.saturating_add(self.later) > self.moved
    }

    /// Returns the recent rate in bytes per second.
    fn rate(&self, now: Instant) -> f64 {
        let Some((at, moved)) = self.marks.front() else { return 0.0 };
        (self.moved - moved) as f64 / now.duration_since(*at).as_secs_f64().max(0.001)
    }

    /// `1.0 GiB of 3.0 GiB, 102.4 MiB/s, 20.0 s left`
    pub fn describe(&self, now: Instant) -> String {
        let rate = self.rate(now);
        let mut text = quantity::bytes(self.moved);
        if self.total > 0 {
            let total = quantity::bytes(self.total.saturating_add(self.later));
            text.push_str(&say!(" of {total}", total));
        }
        if self.last.is_some_and(|last| now.duration_since(last) > STILL) {
            return text;
        }
        text.push_str(&format!(", {}/s", quantity::bytes(rate as u64)));
        if self.total > self.moved && rate >= 1.0 {
            let left = (self.total - self.moved) as f64 / rate + self.later as f64 / DISK;
            let left = quantity::seconds(left);
            text.push_str(&say!(", {left} left", left));
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rate_follows_the_link() {
        let begin = Instant::now();
        let at = |seconds: u64| begin + Duration::from_secs(seconds);
        let mut flow = Flow { total: 1 << 30, ..Flow::default() };
        for second in 0..60 {
            flow.add(10 << 20, at(second));
        }
        assert!(
            flow.describe(at(60)).ends_with("600.0 MiB of 1.0 GiB, 10.0 MiB/s, 42.4 s left"),
            "{}",
            flow.describe(at(60))
        );
        for second in 60..90 {
            flow.add(1 << 20, at(second));
        }
        assert_eq!(flow.describe(at(90)), "630.0 MiB of 1.0 GiB, 1.0 MiB/s, 6 min 34 s left");
        flow.later = 2 << 30;
        assert_eq!(flow.describe(at(90)), "630.0 MiB of 3.0 GiB, 1.0 MiB/s, 6 min 44 s left");
        assert_eq!(flow.describe(at(120)), "630.0 MiB of 3.0 GiB");
    }
}
