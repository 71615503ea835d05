//! The retry policy of all HTTP clients: how long to pause before the next attempt.

use std::hash::{BuildHasher, Hasher, RandomState};
use std::time::Duration;

use reqwest::header::{HeaderMap, RETRY_AFTER};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc2822;

/// Attempts in all.
pub const ATTEMPTS: u32 = 5;

const LONGEST_PAUSE: Duration = Duration::from_secs(15);

/// If a server asks for a longer pause, its answer is reported instead.
const LONGEST_ASKED_PAUSE: Duration = Duration::from_secs(120);

/// The pause after the failed attempt with this number; `None` to give up. `asked` is what the server asked for.
pub fn pause(first: Duration, attempt: u32, asked: Option<Duration>) -> Option<Duration> {
    if let Some(asked) = asked {
        return (asked <= LONGEST_ASKED_PAUSE).then_some(asked);
    }
    let doubled = first.saturating_mul(1 << attempt.saturating_sub(1).min(10)).min(LONGEST_PAUSE);
    // Jitter, so that parallel requests do not all return at once.
    let jitter = RandomState::new().build_hasher().finish() % 512;
    Some(doubled.mul_f64(0.75 + jitter as f64 / 1024.0))
}

/// `Retry-After`: seconds or a date (RFC 9110, section 10.2.3).
pub fn asked(headers: &HeaderMap) -> Option<Duration> {
    parse(headers.get(RETRY_AFTER)?.to_str().ok()?.trim(), OffsetDateTime::now_utc())
}

fn parse(text: &str, now: OffsetDateTime) -> Option<Duration> {
    if let Ok(seconds) = text.parse() {
        return Some(Duration::from_secs(seconds));
    }
    // A date in the past may come from a wrong clock, so the usual pause applies.
    Duration::try_from(OffsetDateTime::parse(text, &Rfc2822).ok()? - now).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_and_stay_bounded() {
        let first = Duration::from_millis(500);
        for (attempt, least, most) in [(1, 375, 625), (2, 750, 1250), (3, 1500, 2500), (40, 11_250, 18_750)] {
            let found = pause(first, attempt, None).unwrap().as_millis();
            assert!((least..=most).contains(&found), "{attempt}: {found}");
        }
        assert_eq!(pause(first, 1, Some(LONGEST_ASKED_PAUSE)), Some(LONGEST_ASKED_PAUSE));
        assert_eq!(pause(first, 1, Some(Duration::from_secs(3600))), None);
    }

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let now = time::macros::datetime!(1994-11-06 08:49:30 UTC);
        let (future, past) = ("Sun, 06 Nov 1994 08:49:37 GMT", "Sun, 06 Nov 1994 08:49:00 GMT");
        for (text, seconds) in [("120", Some(120)), (future, Some(7)), (past, None), ("soon", None)] {
            assert_eq!(parse(text, now), seconds.map(Duration::from_secs), "{text}");
        }
    }
}
