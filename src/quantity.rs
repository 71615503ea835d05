//! Human-readable sizes and times.

use std::process::Command;
use std::time::Duration;

use time::format_description::well_known::Rfc3339;
use time::macros::format_description;
use time::{OffsetDateTime, PrimitiveDateTime, UtcOffset};

/// `1.2 GiB`; whole bytes below a KiB.
pub fn bytes(count: u64) -> String {
    const UNITS: [&str; 4] = ["KiB", "MiB", "GiB", "TiB"];
    if count < 1024 {
        return format!("{count} B");
    }
    let mut value = count as f64 / 1024.0;
    let mut unit = UNITS[0];
    for next in &UNITS[1..] {
        // 1023.95 would be shown as 1024.0.
        if value < 1023.95 {
            break;
        }
        value /= 1024.0;
        unit = next;
    }
    format!("{value:.1} {unit}")
}

/// `0.4 s`, `1 min 05 s`, `2 h 03 min`.
pub fn seconds(value: f64) -> String {
    if value < 59.95 {
        return format!("{value:.1} s");
    }
    let whole = value.round() as u64;
    match whole / 3600 {
        0 => format!("{} min {:02} s", whole / 60, whole % 60),
        hours => format!("{hours} h {:02} min", whole % 3600 / 60),
    }
}

/// Parses a size such as `700M`, `4G`, `4GiB` or `4096`. K, M and G are powers of 1024; KB, MB and GB are powers of 1000.
pub fn parse_bytes(text: &str) -> Result<u64, String> {
    let digits = text.find(|char: char| !char.is_ascii_digit()).unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let factor = match unit.trim().to_ascii_uppercase().as_str() {
        "" | "B" => Some(1),
        "K" | "KIB" => Some(1 << 10),
        "M" | "MIB" => Some(1 << 20),
        "G" | "GIB" => Some(1 << 30),
        "KB" => Some(1_000),
        "MB" => Some(1_000_000),
        "GB" => Some(1_000_000_000),
        _ => None,
    };
    let count = number.parse::<u64>().ok().zip(factor).and_then(|(number, factor)| number.checked_mul(factor));
    count.ok_or_else(|| "write a number of bytes, or one with K, M or G: 700M, 4G".into())
}

/// Parses a Kubernetes size ("Quantity" in its API reference): an integer with a suffix, such as `20Gi`.
pub fn parse_quantity(text: &str) -> Option<u64> {
    let digits = text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len());
    let (number, suffix) = text.split_at(digits);
    let unit = match suffix {
        "" => 1,
        "k" => 1000,
        "M" => 1000 * 1000,
        "G" => 1000 * 1000 * 1000,
        "T" => 1000 * 1000 * 1000 * 1000,
        "Ki" => 1 << 10,
        "Mi" => 1 << 20,
        "Gi" => 1 << 30,
        "Ti" => 1 << 40,
        _ => return None,
    };
    number.parse::<u64>().ok()?.checked_mul(unit)
}

/// Parses any non-negative Kubernetes quantity: `1.5Gi`, `500m`, `1e9`.
pub fn parse_amount(text: &str) -> Option<f64> {
    let number = text.trim_end_matches(|last: char| last.is_ascii_alphabetic());
    let power = |letter: &str| ["K", "M", "G", "T", "P", "E"].into_iter().zip(1..).find(|(one, _)| *one == letter);
    let factor = match &text[number.len()..] {
        "" => 1.0,
        "m" => 0.001,
        "k" => 1000.0,
        "K" => return None,
        suffix => match suffix.strip_suffix('i') {
            Some(letter) => 1024f64.powi(power(letter)?.1),
            None => 1000f64.powi(power(suffix)?.1),
        },
    };
    number.parse::<f64>().ok().map(|number| number * factor).filter(|amount| amount.is_finite() && *amount >= 0.0)
}

/// Returns the canonical form in which Kubernetes reports a size: `8Gi` for `8192Mi`.
pub fn canonical_quantity(text: &str) -> Option<String> {
    let size = parse_quantity(text)?;
    let (step, units) = match text.ends_with('i') {
        true => (1024, ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"]),
        false => (1000, ["", "k", "M", "G", "T", "P", "E"]),
    };
    let mut number = size;
    let mut unit = units.iter();
    let mut last = unit.next()?;
    while number != 0 && number % step == 0 {
        let Some(next) = unit.next() else { break };
        (number, last) = (number / step, next);
    }
    Some(format!("{number}{last}"))
}

/// Reads `90m`, `12h`, `30d`, `8w`: minutes, hours, days, weeks.
pub fn parse_age(text: &str) -> Result<Duration, String> {
    let digits = text.find(|char: char| !char.is_ascii_digit()).unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let factor = match unit {
        "m" => Some(60),
        "h" => Some(3600),
        "d" => Some(86_400),
        "w" => Some(7 * 86_400),
        _ => None,
    };
    let seconds = number.parse::<u64>().ok().zip(factor).and_then(|(number, factor)| number.checked_mul(factor));
    seconds.map(Duration::from_secs).ok_or_else(|| "write a number with m, h, d or w: 30d, 12h".into())
}

/// Formats seconds since 1970 as `2026-11-24 03:07:43 UTC`. Returns the plain number if it is out of range.
pub fn moment(since: i64) -> String {
    let format = format_description!("[year]-[month]-[day] [hour]:[minute]:[second] UTC");
    let moment = OffsetDateTime::from_unix_timestamp(since).ok();
    moment.and_then(|moment| moment.format(&format).ok()).unwrap_or_else(|| since.to_string())
}

/// Converts a time to this zone: `2026-11-24 11:07:43 UTC+8`. Accepts the format of [`moment`] and RFC 3339; returns any other text
/// unchanged.
pub fn on_clock(text: &str, zone: UtcOffset) -> String {
    let format = format_description!("[year]-[month]-[day] [hour]:[minute]:[second]");
    let written = text.strip_suffix(" UTC").and_then(|text| PrimitiveDateTime::parse(text, &format).ok());
    let moment = written.map(PrimitiveDateTime::assume_utc).or_else(|| OffsetDateTime::parse(text, &Rfc3339).ok());
    let there = moment.and_then(|moment| moment.checked_to_offset(zone)?.format(&format).ok());
    let sign = if zone.is_negative() { '-' } else { '+' };
    let zone = match zone.as_hms() {
        (0, 0, _) => String::new(),
        (hours, 0, _) => format!("{sign}{}", hours.abs()),
        (hours, minutes, _) => format!("{sign}{}:{:02}", hours.abs(), minutes.abs()),
    };
    there.map_or_else(|| text.to_owned(), |there| format!("{there} UTC{zone}"))
}

/// Returns this machine's UTC offset according to `date`, or UTC if `date` is unavailable.
pub fn machine_zone() -> UtcOffset {
    let format = format_description!("[offset_hour sign:mandatory][offset_minute]");
    let output = Command::new("date").arg("+%z").output().map(|output| output.stdout).unwrap_or_default();
    UtcOffset::parse(String::from_utf8_lossy(&output).trim(), &format).unwrap_or(UtcOffset::UTC)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_read_as_people_write_them() {
        let sizes = ["4096", "700M", "4G", "4GiB", "4 gb", "1k"].map(|text| parse_bytes(text).unwrap());
        assert_eq!(sizes, [4096, 734_003_200, 4 << 30, 4 << 30, 4_000_000_000, 1024]);
        for text in ["", "G", "-1", "1.5G", "4T", "99999999999G", "1 2"] {
            assert!(parse_bytes(text).is_err(), "{text}");
        }
    }

    #[test]
    fn quantities_are_those_of_kubernetes() {
        let sizes = ["20Gi", "1G", "5"].map(|text| parse_quantity(text).unwrap());
        assert_eq!(sizes, [20 << 30, 1_000_000_000, 5]);
        assert_eq!(["1.5Gi", "Gi", "9g", "99999999999Ti"].map(parse_quantity), [None; 4]);
        let written =
            ["8192Mi", "1000Mi", "1024Ti", "10000M", "10", "0Gi"].map(|text| canonical_quantity(text).unwrap());
        assert_eq!(written, ["8Gi", "1000Mi", "1Pi", "10G", "10", "0"]);
    }

    #[test]
    fn sizes_and_times_are_readable() {
        let sizes = [0, 1023, 1024, 1_048_535, 1_288_490_189, u64::MAX].map(bytes);
        assert_eq!(sizes, ["0 B", "1023 B", "1.0 KiB", "1.0 MiB", "1.2 GiB", "16777216.0 TiB"]);
        assert_eq!(
            [0.04, 59.9, 59.99, 65.0, 7380.0].map(seconds),
            ["0.0 s", "59.9 s", "1 min 00 s", "1 min 05 s", "2 h 03 min"]
        );
    }

    #[test]
    fn ages_are_read() {
        let ages = ["90m", "12h", "30d", "8w"].map(|text| parse_age(text).unwrap().as_secs());
        assert_eq!(ages, [5400, 43_200, 2_592_000, 4_838_400]);
        for text in ["", "30", "d", "30 days", "999999999999999999w"] {
            assert!(parse_age(text).is_err(), "{text}");
        }
    }

    #[test]
    fn moments_are_readable() {
        assert_eq!(
            [0, 1_795_000_000, i64::MAX].map(moment),
            ["1970-01-01 00:00:00 UTC", "2026-11-18 11:06:40 UTC", "9223372036854775807"]
        );
    }

    #[test]
    fn clocks_say_which_zone_is_theirs() {
        let zone = |hours, minutes| UtcOffset::from_hms(hours, minutes, 0).unwrap();
        let there = |hours, minutes| on_clock("2026-11-18 11:06:40 UTC", zone(hours, minutes));
        assert_eq!(there(8, 0), "2026-11-18 19:06:40 UTC+8");
        assert_eq!(there(-3, -30), "2026-11-18 07:36:40 UTC-3:30");
        assert_eq!(there(0, 0), "2026-11-18 11:06:40 UTC");
        assert_eq!(on_clock("2026-11-18T20:00:00.5Z", zone(8, 0)), "2026-11-19 04:00:00 UTC+8");
        assert_eq!(
            ["", "-", "9223372036854775807"].map(|text| on_clock(text, zone(8, 0))),
            ["", "-", "9223372036854775807"]
        );
    }
}
