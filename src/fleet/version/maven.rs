//! Orders Java package versions as in Maven's POM reference ("Version Order Specification").

use std::cmp::Ordering;

/// A version token, delimited by dots, hyphens, and transitions between digits and letters.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Item {
    Number {
        value: u128,
        /// Preceded by a hyphen or by a transition from letters.
        hyphen: bool,
    },
    Word(String),
}

/// The known qualifiers, oldest first; the empty one is a release. All others are newer and sort alphabetically.
const WORDS: [&str; 7] = ["alpha", "beta", "milestone", "rc", "snapshot", "", "sp"];

pub(super) fn compare(one: &str, other: &str) -> Ordering {
    let (one, other) = (items(one), items(other));
    for at in 0..one.len().max(other.len()) {
        let order = match (one.get(at), other.get(at)) {
            (Some(one), Some(other)) => one.compare(other),
            (Some(one), None) => one.compare_with_nothing(),
            (None, Some(other)) => other.compare_with_nothing().reverse(),
            (None, None) => Ordering::Equal,
        };
        if order.is_ne() {
            return order;
        }
    }
    Ordering::Equal
}

impl Item {
    fn compare(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Word(one), Self::Word(other)) => rank(one).cmp(&rank(other)),
            (Self::Word(_), Self::Number { .. }) => Ordering::Less,
            (Self::Number { .. }, Self::Word(_)) => Ordering::Greater,
            // 1-1 is older than 1.1, whatever the numbers.
            (Self::Number { value: one, hyphen }, Self::Number { value: other, hyphen: theirs }) => {
                theirs.cmp(hyphen).then(one.cmp(other))
            }
        }
    }

    fn compare_with_nothing(&self) -> Ordering {
        match self {
            Self::Number { value, .. } => value.cmp(&0),
            Self::Word(word) => rank(word).cmp(&rank("")),
        }
    }

    /// Whether the token has no effect at the end of a version: 1.0 and 1-final both equal 1.
    fn is_nothing(&self) -> bool {
        self.compare_with_nothing().is_eq()
    }
}

fn rank(word: &str) -> (usize, &str) {
    WORDS.iter().position(|known| *known == word).map_or((WORDS.len(), word), |at| (at, ""))
}

fn items(version: &str) -> Vec<Item> {
    let version = version.to_ascii_lowercase();
    let mut items: Vec<Item> = Vec::new();
    let mut hyphen = false;
    for part in version.split_inclusive(['.', '-']) {
        let (part, end) = match part.strip_suffix('-') {
            Some(part) => (part, true),
            None => (part.strip_suffix('.').unwrap_or(part), false),
        };
        let runs = runs(part);
        for (at, run) in runs.iter().enumerate() {
            let hyphen = hyphen || at > 0;
            if hyphen {
                trim(&mut items);
            }
            items.push(item(run, hyphen, at + 1 < runs.len()));
        }
        hyphen = end;
    }
    trim(&mut items);
    items
}

/// Removes trailing tokens that have no effect, except the first token.
fn trim(items: &mut Vec<Item>) {
    while items.len() > 1 && items.last().is_some_and(Item::is_nothing) {
        items.pop();
    }
}

fn item(run: &str, hyphen: bool, before_digits: bool) -> Item {
    if run.is_empty() || run.bytes().all(|byte| byte.is_ascii_digit()) {
        let value = if run.is_empty() { 0 } else { run.parse().unwrap_or(u128::MAX) };
        return Item::Number { value, hyphen };
    }
    let word = match run {
        "a" if before_digits => "alpha",
        "b" if before_digits => "beta",
        "m" if before_digits => "milestone",
        "cr" => "rc",
        "ga" | "final" | "release" => "",
        word => word,
    };
    Item::Word(word.to_owned())
}

/// Splits text into runs of digits and non-digits.
fn runs(part: &str) -> Vec<&str> {
    let mut runs = Vec::new();
    let mut start = 0;
    let bytes = part.as_bytes();
    for at in 1..bytes.len() {
        if bytes[at].is_ascii_digit() != bytes[at - 1].is_ascii_digit() {
            runs.push(&part[start..at]);
            start = at;
        }
    }
    runs.push(&part[start..]);
    runs
}
