//! Templates with `format!`-style placeholders, which can also be matched against a formatted text to recover its values.

/// A template with fewer literal letters than this is ambiguous, so its placeholders match only names and numbers, not sentences.
const TELLING: usize = 13;

/// A text with placeholders.
#[derive(Debug)]
pub struct MessageTemplate {
    pieces: Vec<TemplatePiece>,
    /// Number of letters outside placeholders.
    pub letters: usize,
}

#[derive(Debug, PartialEq)]
enum TemplatePiece {
    Text(String),
    Place {
        name: String,
        /// `{said!}`: the value is not translated, such as command output.
        kept: bool,
    },
}

impl MessageTemplate {
    /// Parses a template such as `cannot read {} of {path:?}`. An unnamed placeholder is named by its index.
    pub fn new(text: &str) -> Self {
        let (mut pieces, mut own, mut count) = (Vec::new(), String::new(), 0);
        let mut rest = text;
        while let Some(at) = rest.find(['{', '}']) {
            own.push_str(&rest[..at]);
            let (brace, after) = rest[at..].split_at(1);
            let place = after.split_once('}').filter(|_| brace == "{" && !after.starts_with('{'));
            let Some((place, after)) = place else {
                // A literal brace is doubled.
                own.push_str(brace);
                rest = after.strip_prefix(brace).unwrap_or(after);
                continue;
            };
            rest = after;
            let name = place.split(':').next().unwrap_or_default();
            let (name, kept) = name.strip_suffix('!').map_or((name, false), |name| (name, true));
            let name = if name.is_empty() { count.to_string() } else { name.to_owned() };
            count += usize::from(place.is_empty() || place.starts_with([':', '!']));
            if !own.is_empty() {
                pieces.push(TemplatePiece::Text(std::mem::take(&mut own)));
            }
            pieces.push(TemplatePiece::Place { name, kept });
        }
        own.push_str(rest);
        if !own.is_empty() {
            pieces.push(TemplatePiece::Text(own));
        }
        let texts = pieces.iter().filter_map(TemplatePiece::text);
        let letters = texts.map(|text| text.chars().filter(char::is_ascii_alphabetic).count()).sum();
        Self { pieces, letters }
    }

    /// Returns the text if it has no placeholders.
    pub fn whole(&self) -> Option<&str> {
        match self.pieces.as_slice() {
            [TemplatePiece::Text(text)] => Some(text),
            _ => None,
        }
    }

    /// Returns the longest literal. A text without it cannot match this template.
    pub fn sign(&self) -> Option<&str> {
        self.pieces.iter().filter_map(TemplatePiece::text).max_by_key(|text| text.len())
    }

    /// Returns the names of the placeholders.
    #[cfg(test)]
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.pieces.iter().filter_map(|piece| match piece {
            TemplatePiece::Place { name, .. } => Some(name.as_str()),
            TemplatePiece::Text(_) => None,
        })
    }

    /// Extracts the values from a formatted text. `None` if the text does not match this template.
    pub fn values<'a>(&'a self, text: &'a str) -> Option<Vec<(&'a str, &'a str)>> {
        let (mut rest, mut values) = (text, Vec::new());
        for (at, piece) in self.pieces.iter().enumerate() {
            let name = match piece {
                TemplatePiece::Text(own) if at == 0 => {
                    rest = rest.strip_prefix(own.as_str())?;
                    continue;
                }
                // Already consumed as the end of the previous value.
                TemplatePiece::Text(_) => continue,
                TemplatePiece::Place { name, .. } => name.as_str(),
            };
            let follows_place = at > 0 && self.pieces[at - 1].text().is_none();
            // With adjacent placeholders the boundary is ambiguous, so the first takes everything.
            let ending =
                self.pieces[at..].iter().enumerate().find_map(|(more, piece)| Some((at + more, piece.text()?)));
            let value = match ending {
                _ if follows_place => "",
                None => std::mem::take(&mut rest),
                Some((last, own)) if last + 1 == self.pieces.len() => {
                    let value = rest.strip_suffix(own)?;
                    rest = "";
                    value
                }
                Some((_, own)) => {
                    let (value, after) = rest.split_once(own)?;
                    rest = after;
                    value
                }
            };
            if !self.may_hold(at, value) || values.iter().any(|(known, other)| *known == name && *other != value) {
                return None;
            }
            values.push((name, value));
        }
        rest.is_empty().then_some(values)
    }

    /// Whether the placeholder at this index can match the value.
    fn may_hold(&self, at: usize, value: &str) -> bool {
        let before = at.checked_sub(1).and_then(|before| self.pieces[before].text()).unwrap_or_default();
        let after = self.pieces.get(at + 1).and_then(TemplatePiece::text).unwrap_or_default();
        let is_apart =
            before.ends_with(": ") || after.starts_with(": ") || before.contains('"') && after.starts_with('"');
        let is_quoted = value.len() > 1 && value.starts_with('"') && value.ends_with('"');
        let amount = value.starts_with(|first: char| first.is_ascii_digit()) && value.split(' ').count() == 2;
        // Callers add prefixes such as `node1: ` to a message.
        let is_told_of = at == 0 && value.split_once(": ").is_some_and(|(names, _)| are_names(names));
        let has_room =
            self.letters >= TELLING || is_apart || is_quoted || amount || value.is_empty() || are_names(value);
        !is_told_of && has_room && (!value.contains('\n') || self.has_lines())
    }

    fn has_lines(&self) -> bool {
        self.pieces.iter().filter_map(TemplatePiece::text).any(|text| text.contains('\n'))
    }

    /// Fills in the placeholders. Puts a space between Chinese and Latin characters, and none between Chinese ones.
    pub fn fill(&self, value: impl Fn(&str, bool) -> String) -> String {
        let mut out = String::new();
        for piece in &self.pieces {
            match piece {
                TemplatePiece::Text(own) => join(&mut out, own),
                TemplatePiece::Place { name, kept } => join(&mut out, &value(name, *kept)),
            }
        }
        out
    }
}

impl TemplatePiece {
    fn text(&self) -> Option<&str> {
        match self {
            TemplatePiece::Text(text) => Some(text),
            TemplatePiece::Place { .. } => None,
        }
    }
}

/// Whether the text is a list of names: `node1`, or `node1, node2`.
pub fn are_names(text: &str) -> bool {
    text.split(", ").all(|name| !name.is_empty() && !name.contains(char::is_whitespace))
}

fn join(out: &mut String, text: &str) {
    let (last, first) = (out.chars().next_back(), text.chars().next());
    if last.is_some_and(is_chinese) && first.is_some_and(is_latin)
        || last.is_some_and(is_latin) && first.is_some_and(is_chinese)
    {
        out.push(' ');
    }
    let inner = text.strip_prefix(' ').filter(|text| text.starts_with(is_chinese));
    if out.ends_with(' ') && first.is_some_and(is_chinese) && out.trim_end().ends_with(is_chinese) {
        out.truncate(out.trim_end().len());
    }
    match inner {
        Some(inner) if out.ends_with(is_chinese) => out.push_str(inner),
        _ => out.push_str(text),
    }
}

fn is_chinese(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

fn is_latin(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "\"'`/~-".contains(letter)
}
