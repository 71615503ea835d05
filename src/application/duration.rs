//! Durations in an Application: `90s`, `10m`, `2h`.

use std::time::Duration;

/// Default timeout for a backup, restore or migration.
pub const MIGRATION: Duration = Duration::from_secs(3600);
/// Default timeout for services to become ready.
pub const START: Duration = Duration::from_secs(600);
/// Default timeout for the page that the check requests.
pub const CHECK: Duration = Duration::from_secs(120);

/// Parses a duration. Returns `None` if it is invalid.
pub fn parse(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at(text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len()));
    let seconds = match unit {
        "" | "s" => 1,
        "m" => 60,
        "h" => 3600,
        _ => return None,
    };
    let seconds = number.parse::<u64>().ok()?.checked_mul(seconds)?;
    (1..=7 * 24 * 3600).contains(&seconds).then(|| Duration::from_secs(seconds))
}

/// Parses a duration, or returns `default` if `text` is empty. Invalid durations were rejected when the file was read.
pub fn or(text: &str, default: Duration) -> Duration {
    parse(text).unwrap_or(default)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_have_a_unit_and_an_end() {
        let seconds = |text| parse(text).map(|time| time.as_secs());
        assert_eq!((seconds("90"), seconds("10m"), seconds("2h")), (Some(90), Some(600), Some(7200)));
        for wrong in ["", "0s", "m", "1d", "-1m", "1m30s", "9999999999h", "200h"] {
            assert_eq!(seconds(wrong), None, "{wrong}");
        }
    }
}
