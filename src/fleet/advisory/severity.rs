//! The severity of a vulnerability, from a rating or a CVSS vector.

use serde::Serialize;

/// Ordered from the least to the most urgent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Severity {
    #[default]
    Unrated,
    Low,
    Medium,
    High,
    Critical,
}

impl Severity {
    /// Returns the highest of these ratings and CVSS 3 or 4 vectors.
    pub(super) fn highest<'a>(ratings: impl IntoIterator<Item = &'a str>) -> Self {
        ratings.into_iter().map(Self::parse).max().unwrap_or_default()
    }

    fn parse(rating: &str) -> Self {
        let word = rating.parse::<cvss::Cvss>().map_or(rating, |vector| vector.severity().as_str());
        match word.to_ascii_lowercase().as_str() {
            "critical" => Self::Critical,
            "high" | "important" => Self::High,
            "medium" | "moderate" => Self::Medium,
            "low" | "negligible" | "none" | "info" => Self::Low,
            _ => Self::Unrated,
        }
    }

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Unrated => "unrated",
            Self::Low => "low",
            Self::Medium => "medium",
            Self::High => "high",
            Self::Critical => "critical",
        }
    }
}
