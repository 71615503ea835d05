//! Versions of Alpine's packages: `number{.number}…{letter}{_suffix{number}}…{~hash}{-r#}` (apk-package(5)).

use std::cmp::Ordering;

/// The kind of a version part. If two versions differ in kind at a position, the later variant is newer: `1.2_rc1` is older than `1.2`,
/// which is older than `1.2-r0`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ApkPartKind {
    /// `_alpha`, `_beta`, `_pre`, `_rc`
    Before,
    End,
    Build,
    SuffixNumber,
    /// `_cvs`, `_svn`, `_git`, `_hg`, `_p`
    After,
    Letter,
    Number,
}

pub(super) type ApkPart = (ApkPartKind, i128);

const BEFORE: [&str; 4] = ["alpha", "beta", "pre", "rc"];
const AFTER: [&str; 5] = ["cvs", "svn", "git", "hg", "p"];

/// Splits a version into parts. Returns `None` if it is invalid.
pub(super) fn parts(version: &str) -> Option<Vec<ApkPart>> {
    let mut parts = Vec::new();
    let mut rest = version;
    let first = digits(&mut rest)?;
    parts.push((ApkPartKind::Number, number(first)));
    while let Some(after) = rest.strip_prefix('.') {
        rest = after;
        let digits = digits(&mut rest)?;
        // A leading zero compares like a decimal fraction: 1.0 is older than 1.05, which is older than 1.1.
        let significant = digits.trim_start_matches('0');
        if significant.len() < digits.len() {
            parts.push((ApkPartKind::Number, -((digits.len() - significant.len()) as i128)));
        }
        if !significant.is_empty() {
            parts.push((ApkPartKind::Number, number(significant)));
        }
    }
    if let Some(letter) = rest.chars().next().filter(char::is_ascii_lowercase) {
        rest = &rest[1..];
        parts.push((ApkPartKind::Letter, i128::from(u32::from(letter))));
        parts.extend(digits(&mut rest).map(|digits| (ApkPartKind::Number, number(digits))));
    }
    while let Some(after) = rest.strip_prefix('_') {
        rest = after;
        parts.push(suffix(&mut rest)?);
        parts.extend(digits(&mut rest).map(|digits| (ApkPartKind::SuffixNumber, number(digits))));
    }
    if let Some(after) = rest.strip_prefix('~') {
        rest = after.trim_start_matches(|letter: char| letter.is_ascii_hexdigit());
    }
    if let Some(after) = rest.strip_prefix("-r") {
        rest = after;
        parts.push((ApkPartKind::Build, number(digits(&mut rest)?)));
    }
    rest.is_empty().then_some(parts)
}

pub(super) fn compare(one: &[ApkPart], other: &[ApkPart]) -> Ordering {
    let part = |parts: &[ApkPart], at: usize| parts.get(at).copied().unwrap_or((ApkPartKind::End, 0));
    let compared = (0..one.len().max(other.len())).map(|at| part(one, at).cmp(&part(other, at)));
    compared.into_iter().find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
}

fn suffix(rest: &mut &str) -> Option<ApkPart> {
    let named = |kind: ApkPartKind, names: &[&str]| {
        let found = names.iter().enumerate().find_map(|(at, name)| Some((at, rest.strip_prefix(name)?)));
        found.map(|(at, after)| ((kind, at as i128), after))
    };
    let (part, after) = named(ApkPartKind::Before, &BEFORE).or_else(|| named(ApkPartKind::After, &AFTER))?;
    *rest = after;
    Some(part)
}

/// Consumes and returns the leading digits, if any.
fn digits<'a>(rest: &mut &'a str) -> Option<&'a str> {
    let end = rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len());
    let (digits, after) = rest.split_at(end);
    *rest = after;
    (!digits.is_empty()).then_some(digits)
}

fn number(digits: &str) -> i128 {
    digits.parse().unwrap_or(i128::MAX)
}
