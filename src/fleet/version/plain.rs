//! Orders versions of an unknown scheme: numbers compare numerically, and `1.0-rc1` is older than `1.0`.

use std::cmp::Ordering;

/// Words that mark a prerelease.
const BEFORE: [&str; 8] = ["alpha", "beta", "dev", "milestone", "pre", "preview", "rc", "snapshot"];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum PlainPart {
    Before(String),
    End,
    Word(String),
    Number(u128),
}

pub(super) fn compare(one: &str, other: &str) -> Ordering {
    let (one, other) = (parts(one), parts(other));
    let part = |parts: &[PlainPart], at: usize| parts.get(at).cloned().unwrap_or(PlainPart::End);
    let compared = (0..one.len().max(other.len())).map(|at| part(&one, at).cmp(&part(&other, at)));
    compared.into_iter().find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
}

fn parts(version: &str) -> Vec<PlainPart> {
    let version = version.to_lowercase();
    let version = version
        .strip_prefix('v')
        .filter(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit()))
        .unwrap_or(&version);
    let mut parts = Vec::new();
    for piece in version.split(|letter: char| !letter.is_alphanumeric()).filter(|piece| !piece.is_empty()) {
        let mut rest = piece;
        while let Some(first) = rest.chars().next() {
            let is_digit = first.is_ascii_digit();
            let end = rest.find(|letter: char| letter.is_ascii_digit() != is_digit).unwrap_or(rest.len());
            let (run, after) = rest.split_at(end);
            rest = after;
            parts.push(match is_digit {
                true => PlainPart::Number(run.parse().unwrap_or(u128::MAX)),
                false if BEFORE.contains(&run) => PlainPart::Before(run.to_owned()),
                false => PlainPart::Word(run.to_owned()),
            });
        }
    }
    parts
}
