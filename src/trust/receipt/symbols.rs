//! The letters of a note: Crockford's base 32 (<https://www.crockford.com/base32.html>), with two check letters per line.
//!
//! A line is a codeword of a Reed-Solomon code over GF(32) with distance 3. It always detects up to two wrong letters in a line, including
//! swapped ones, and locates a single wrong letter. The line number is part of the codeword, so swapped lines are detected too.

/// No I, L or O, which look like digits, and no U, to avoid accidental words.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Letters of data in a line: four groups of five.
pub(super) const DATA: usize = 20;

/// Check letters at a line's end.
pub(super) const CHECK: usize = 2;

/// The position of the line number in a codeword, after the check letters and before the data.
const NUMBER_AT: usize = CHECK;

/// x⁵ + x² + 1, with x a generator of the field.
const POLYNOMIAL: u8 = 0b10_0101;

/// Powers of x.
const POWERS: [u8; 31] = {
    let mut powers = [1u8; 31];
    let mut at = 1;
    while at < 31 {
        let doubled = powers[at - 1] << 1;
        powers[at] = if doubled & 0b10_0000 != 0 { doubled ^ POLYNOMIAL } else { doubled };
        at += 1;
    }
    powers
};

/// Returns the value of a letter. Accepts lower case and look-alikes.
pub(super) fn value(letter: char) -> Option<u8> {
    let letter = match letter.to_ascii_uppercase() {
        'O' => b'0',
        'I' | 'L' => b'1',
        letter => u8::try_from(letter).ok()?,
    };
    ALPHABET.iter().position(|known| *known == letter).map(|at| at as u8)
}

/// The letter of a value below 32.
pub(super) fn letter(value: u8) -> char {
    char::from(ALPHABET[usize::from(value % 32)])
}

/// Splits bytes into five-bit values, padding the last with zeros.
pub(super) fn split(bytes: &[u8]) -> Vec<u8> {
    let bit = |at: usize| bytes.get(at / 8).map_or(0, |byte| byte >> (7 - at % 8) & 1);
    (0..(bytes.len() * 8).div_ceil(5))
        .map(|index| (0..5).fold(0, |value, one| value << 1 | bit(index * 5 + one)))
        .collect()
}

/// Joins five-bit values into bytes. `None` if the leftover bits are not zero.
pub(super) fn join(values: &[u8]) -> Option<Vec<u8>> {
    let bit = |at: usize| values.get(at / 5).map_or(0, |value| value >> (4 - at % 5) & 1);
    let length = values.len() * 5 / 8;
    let clean = (length * 8..values.len() * 5).all(|at| bit(at) == 0);
    let byte = |index: usize| (0..8).fold(0, |byte, one| byte << 1 | bit(index * 8 + one));
    clean.then(|| (0..length).map(byte).collect())
}

fn log(value: u8) -> Option<usize> {
    POWERS.iter().position(|power| *power == value)
}

/// `value` times the `power`th power of x.
fn times(value: u8, power: usize) -> u8 {
    log(value).map_or(0, |log| POWERS[(log + power) % 31])
}

/// Evaluates the codeword at x and at x². Both are zero if it is intact.
fn syndromes(word: impl Iterator<Item = u8>) -> (u8, u8) {
    word.enumerate().fold((0, 0), |(one, two), (at, value)| (one ^ times(value, at), two ^ times(value, 2 * at)))
}

/// The check letters of a line.
pub(super) fn check(number: u8, data: &[u8]) -> [u8; CHECK] {
    let (one, two) = syndromes([0, 0, number].into_iter().chain(data.iter().copied()));
    // first + second·x = one and first + second·x² = two. The divisor x + x² is a power of x.
    let divisor = log(POWERS[1] ^ POWERS[2]).unwrap_or_default();
    let second = times(one ^ two, 31 - divisor);
    [one ^ times(second, 1), second]
}

/// What is wrong with a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LineFault {
    /// The line number is wrong, or the line is in another's position.
    Number,
    /// Most likely the data letter at this index, starting at 0.
    Letter(usize),
    /// Most likely one of the check letters.
    Check,
    /// More than one letter.
    Several,
}

/// Verifies a line against its check letters.
pub(super) fn examine(number: u8, data: &[u8], check: [u8; CHECK]) -> Result<(), LineFault> {
    let (one, two) = syndromes(check.into_iter().chain([number]).chain(data.iter().copied()));
    let place = match (one, two) {
        (0, 0) => return Ok(()),
        (0, _) | (_, 0) => return Err(LineFault::Several),
        (one, two) => log(two).zip(log(one)).map(|(two, one)| (two + 31 - one) % 31),
    };
    Err(match place {
        Some(NUMBER_AT) => LineFault::Number,
        Some(place) if place < NUMBER_AT => LineFault::Check,
        Some(place) if place - NUMBER_AT - 1 < data.len() => LineFault::Letter(place - NUMBER_AT - 1),
        _ => LineFault::Several,
    })
}
