//! Times as people write them in an Application: `90s`, `10m`, `2h`.

use std::time::Duration;

/// How long a backup, a restore or a migration may take, unless the vendor names a time.
pub const MIGRATION: Duration = Duration::from_secs(3600);
/// The same for services to become ready.
pub const START: Duration = Duration::from_secs(600);
/// The same for the page of the check.
pub const CHECK: Duration = Duration::from_secs(120);

/// Reads one; `None` where the text is none.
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

/// Reads a time; gives `default` where the text says nothing. What is no time was refused when the file was read.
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
