//! Variables in a Compose file (Compose Specification, "Interpolation"), and env files.

use std::collections::BTreeMap;

/// Maximum nesting depth of defaults.
const DEEPEST: usize = 8;

/// A segment of an interpolated string.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    Text(String),
    Variable {
        name: String,
        default: Option<Vec<Piece>>,
    },
    /// `${NAME:+text}`, or invalid syntax.
    Unsupported(String),
}

pub fn pieces(text: &str) -> Vec<Piece> {
    nested(text, 0)
}

fn name_length(text: &str) -> usize {
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').unwrap_or(text.len());
    if text.starts_with(|first: char| first.is_ascii_digit()) { 0 } else { end }
}

/// Returns the position of the brace that closes one opened just before `text`.
fn closing(text: &str) -> Option<usize> {
    let mut open = 1;
    text.find(|letter| {
        open += i32::from(letter == '{') - i32::from(letter == '}');
        open == 0
    })
}

fn nested(mut text: &str, depth: usize) -> Vec<Piece> {
    let mut all = Vec::new();
    while let Some((before, rest)) = text.split_once('$') {
        all.push(Piece::Text(before.to_owned()));
        let (piece, length) = match (rest.strip_prefix('{'), name_length(rest)) {
            (Some(inside), _) => match closing(inside).filter(|_| depth < DEEPEST) {
                Some(end) => (braced(&inside[..end], depth), end + 2),
                None => (Piece::Unsupported(format!("${rest}")), rest.len()),
            },
            (None, 0) => (Piece::Text("$".into()), usize::from(rest.starts_with('$'))),
            (None, length) => (Piece::Variable { name: rest[..length].to_owned(), default: None }, length),
        };
        all.push(piece);
        text = &rest[length..];
    }
    all.push(Piece::Text(text.to_owned()));
    all
}

fn braced(inside: &str, depth: usize) -> Piece {
    let (name, modifier) = inside.split_at(name_length(inside));
    let modifier = modifier.strip_prefix(':').unwrap_or(modifier);
    let default = modifier.strip_prefix('-').map(|default| nested(default, depth + 1));
    match !name.is_empty() && (default.is_some() || modifier.is_empty() || modifier.starts_with('?')) {
        true => Piece::Variable { name: name.to_owned(), default },
        false => Piece::Unsupported(format!("${{{inside}}}")),
    }
}

/// Substitutes the values of `.env` and the defaults. Fails with the name of a variable that has neither.
pub fn resolve(pieces: &[Piece], env: &BTreeMap<String, String>) -> Result<String, String> {
    let one = |piece: &Piece| match piece {
        Piece::Text(text) => Ok(text.clone()),
        Piece::Variable { name, default } => match (env.get(name).filter(|value| !value.is_empty()), default) {
            (Some(value), _) => Ok(value.clone()),
            (None, Some(default)) => resolve(default, env),
            (None, None) => env.get(name).cloned().ok_or_else(|| format!("${{{name}}}")),
        },
        Piece::Unsupported(text) => Err(text.clone()),
    };
    pieces.iter().map(one).collect()
}

/// Parses `.env` or an `env_file`. A single-quoted value is literal, so it is returned with each `$` doubled.
pub fn env_file(text: &str) -> Vec<(String, String)> {
    let entry = |line: &str| {
        let (name, value) = line.trim().trim_start_matches("export ").split_once('=')?;
        let (name, value) = (name.trim(), value.trim());
        let quoted = |quote: char| Some(value.strip_prefix(quote)?.rsplit_once(quote)?.0);
        let plain = || value.split(" #").next().unwrap_or_default().trim_end().to_owned();
        let value =
            quoted('\'').map(|text| text.replace('$', "$$")).or(quoted('"').map(|text| text.replace("\\\"", "\"")));
        (!name.starts_with('#') && !name.is_empty()).then(|| (name.to_owned(), value.unwrap_or_else(plain)))
    };
    text.lines().filter_map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_are_read_as_compose_reads_them() {
        let env = BTreeMap::from([("SET".to_owned(), "1".to_owned())]);
        let resolved = |text| resolve(&pieces(text), &env);
        assert_eq!(resolved("$SET.${SET:?why}.${A:-${B-x}}.$$SET.$1 $").unwrap(), "1.1.x.$SET.$1 $");
        for text in ["$UNSET", "${SET:+x}", "${SET", "${}", &"${A:-".repeat(10_000)] {
            assert!(resolved(text).is_err(), "{text}");
        }
        let read = env_file("# a=b\nexport A = 1 # one\nB='$x'\nC=\"a # b\"\n");
        assert_eq!(read.iter().map(|(_, value)| value).collect::<Vec<_>>(), ["1", "$$x", "a # b"]);
    }
}
