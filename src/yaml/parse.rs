//! Parses text into trees, enforcing size limits before a tree is built.

use std::collections::{HashMap, HashSet};

use granit_parser::{ErrorKind, Event, Marker, Parser, ScalarStyle, ScanError, Span, StructureStyle, Tag};

use super::node::{KeyValue, Mapping, NodeContent, Position, Scalar, YamlNode};
use super::signs::{OddText, odd};

/// The largest file that is read, in bytes.
pub const MAX_BYTES: usize = 4 << 20;
/// Maximum number of values in a file, including those that aliases repeat.
const MAX_NODES: usize = 100_000;
/// Maximum nesting depth.
const MAX_DEPTH: usize = 64;

/// An error in the YAML syntax itself.
pub struct YamlFault {
    pub at: Position,
    pub message: String,
    pub hint: Option<String>,
}

impl YamlFault {
    fn new(at: Position, message: impl Into<String>) -> Self {
        Self { at, message: message.into(), hint: None }
    }

    fn hint(mut self, hint: impl Into<String>) -> Self {
        self.hint = Some(hint.into());
        self
    }

    /// Adds the hint for a text that starts with a YAML indicator character.
    fn unquoted(self, sign: char) -> Self {
        self.hint(format!("text that begins with {sign} needs quotes around it"))
    }
}

/// The trees of a file's documents, and any recoverable errors.
pub struct YamlStream {
    pub documents: Vec<YamlNode>,
    pub faults: Vec<YamlFault>,
}

/// Checks only the syntax: duplicate keys and any tags are allowed.
pub fn check(text: &str) -> Result<(), YamlFault> {
    let lines: Vec<&str> = text.lines().collect();
    for event in Parser::new_from_str_with_options(text, granit_parser::options! {}) {
        event.map_err(|error| syntax(&error, &lines))?;
    }
    Ok(())
}

/// Parses all documents of a text. Fails only on an unrecoverable error.
pub fn parse(text: &str) -> Result<YamlStream, YamlFault> {
    read(text, false)
}

/// Parses a YAML text in which the last of two duplicate keys wins, as in Helm and kubectl.
pub fn parse_leniently(text: &str) -> Result<YamlStream, YamlFault> {
    read(text, true)
}

fn read(text: &str, last_counts: bool) -> Result<YamlStream, YamlFault> {
    let mut options = granit_parser::options! { flow_nesting_limit: MAX_DEPTH, block_nesting_limit: MAX_DEPTH };
    options.set_emit_comments(false);
    options.emit_anchor_events = true;
    let mut builder = Builder { lines: text.lines().collect(), last_counts, ..Builder::default() };
    for event in Parser::new_from_str_with_options(text, options) {
        let (event, span) = event.map_err(|error| syntax(&error, &builder.lines))?;
        builder.take(event, &span)?;
    }
    Ok(YamlStream { documents: builder.documents, faults: builder.faults })
}

/// Builds trees from events, without recursion.
#[derive(Default)]
struct Builder<'t> {
    /// The lines of the file.
    lines: Vec<&'t str>,
    /// Whether the last of two duplicate keys wins. Otherwise a duplicate is an error.
    last_counts: bool,
    documents: Vec<YamlNode>,
    faults: Vec<YamlFault>,
    /// The collections that are open, outermost first.
    open: Vec<OpenCollection>,
    /// Finished nodes that have an anchor, by the parser's anchor ID.
    anchors: HashMap<usize, YamlNode>,
    /// The position of each anchor in the document.
    places: HashMap<usize, Position>,
    /// The anchors that an alias has referenced.
    repeated: HashSet<usize>,
    nodes: usize,
}

/// A collection that has not ended yet.
struct OpenCollection {
    at: Position,
    anchor: usize,
    kind: OpenKind,
}

enum OpenKind {
    Sequence(Vec<YamlNode>),
    Mapping(OpenMapping),
}

/// A mapping that has not ended yet.
struct OpenMapping {
    mapping: Mapping,
    /// The key whose value comes next.
    key: Option<MappingKey>,
    /// The keys so far, and their lines.
    seen: HashMap<String, usize>,
    /// The values of `<<` keys.
    merged: Vec<YamlNode>,
}

enum MappingKey {
    Text(String, Position),
    /// The merge key `<<`.
    Merge,
    /// An invalid key. Its value is dropped.
    Faulty,
}

impl Builder<'_> {
    fn take(&mut self, event: Event<'_>, span: &Span) -> Result<(), YamlFault> {
        let at = position(&span.start);
        match event {
            Event::Anchor(anchor, _) => {
                self.places.insert(anchor, at);
            }
            Event::DocumentEnd => self.end(),
            Event::Scalar(text, style, anchor, tag) => {
                self.budget(at, 1)?;
                let plain = style == ScalarStyle::Plain && !self.is_text(at, tag.as_deref());
                let odd = odd(&text, plain).filter(|odd| style != ScalarStyle::DoubleQuoted || self.is_typed(at, *odd));
                let is_cut = style == ScalarStyle::Plain && self.is_cut(&span.end);
                // A PEM key has several line breaks, and any secret may end with one.
                let inner = text.trim_end_matches('\n');
                let has_escaped_control = style == ScalarStyle::DoubleQuoted
                    && inner.contains(char::is_control)
                    && !inner.contains("-----BEGIN");
                let scalar = Scalar { text: text.into_owned(), plain, odd, is_cut, has_escaped_control };
                self.finish(YamlNode { at, content: NodeContent::Scalar(scalar) }, anchor);
            }
            Event::SequenceStart(_, anchor, tag) => {
                self.is_text(at, tag.as_deref());
                self.open(at, anchor, OpenKind::Sequence(Vec::new()))?;
            }
            Event::MappingStart(style, anchor, tag) => {
                self.is_text(at, tag.as_deref());
                let mapping = Mapping { entries: Vec::new(), flow: style == StructureStyle::Flow };
                let open = OpenMapping { mapping, key: None, seen: HashMap::new(), merged: Vec::new() };
                self.open(at, anchor, OpenKind::Mapping(open))?;
            }
            Event::SequenceEnd | Event::MappingEnd => self.close(),
            Event::Alias(anchor) => {
                self.repeated.insert(anchor);
                let Some(mut node) = self.anchors.get(&anchor).cloned() else {
                    return Err(YamlFault::new(at, "this alias is inside the value that it repeats"));
                };
                self.budget(at, node.count())?;
                self.depth(at, node.height())?;
                if matches!(node.content, NodeContent::Scalar(_)) {
                    node.at = at;
                }
                self.finish(node, 0);
            }
            _ => {}
        }
        Ok(())
    }

    /// Ends a document. An anchor without a value is really an unquoted text: `password: &s3cret` sets no password. So is an unreferenced
    /// anchor on a secret. Other unreferenced anchors are harmless.
    fn end(&mut self) {
        for (anchor, at) in std::mem::take(&mut self.places) {
            let message = match self.anchors.get(&anchor).is_none_or(YamlNode::is_null) {
                true => "this is an anchor without a value",
                false if !self.repeated.contains(&anchor) && self.is_secret(at) => {
                    "this is an anchor, and no alias repeats its value"
                }
                false => continue,
            };
            self.faults.push(YamlFault::new(at, message).unquoted('&'));
        }
        self.anchors.clear();
        self.repeated.clear();
    }

    /// Whether the value at this position is a secret, judging by its key.
    fn is_secret(&self, at: Position) -> bool {
        let line = self.lines.get(at.line.saturating_sub(1)).copied().unwrap_or_default();
        let before: String = line.chars().take(at.column.saturating_sub(1)).collect::<String>().to_lowercase();
        let key = before.rsplit([',', '{']).next().unwrap_or_default();
        ["password", "passphrase", "secret", "token"].iter().any(|word| key.contains(word))
    }

    /// Whether a comment takes the place of this key's value, as in `password: #s3cret`.
    fn is_comment(&self, key: &str, at: Position) -> bool {
        let line = self.lines.get(at.line.saturating_sub(1)).copied().unwrap_or_default();
        let behind = line.char_indices().nth(at.column - 1 + key.chars().count()).map(|(start, _)| &line[start..]);
        let value = behind.and_then(|behind| behind.trim_start_matches(['"', '\'']).trim_start().strip_prefix(':'));
        let comment = value.and_then(|value| value.trim_start().strip_prefix('#'));
        comment.is_some_and(|comment| comment.starts_with(|first: char| first.is_alphanumeric()))
    }

    /// Whether a character in a double-quoted text is written literally, not as an escape.
    fn is_typed(&self, at: Position, odd: OddText) -> bool {
        let (OddText::Quotes(sign) | OddText::Unseen(sign) | OddText::FullWidth(sign)) = odd;
        self.lines.get(at.line.saturating_sub(1)).is_some_and(|line| line.contains(sign))
    }

    /// Whether a value ends at a `#` that is probably not a comment, because people put a space after a comment's `#`.
    fn is_cut(&self, end: &Marker) -> bool {
        let line = self.lines.get(end.line().saturating_sub(1)).copied().unwrap_or_default();
        let rest = line.char_indices().nth(end.col()).map_or("", |(start, _)| &line[start..]);
        let comment = rest.trim_start().strip_prefix('#');
        comment.is_some_and(|comment| comment.starts_with(|first: char| first.is_alphanumeric()))
    }

    fn open(&mut self, at: Position, anchor: usize, kind: OpenKind) -> Result<(), YamlFault> {
        self.budget(at, 1)?;
        self.depth(at, 1)?;
        self.open.push(OpenCollection { at, anchor, kind });
        Ok(())
    }

    fn close(&mut self) {
        let Some(OpenCollection { at, anchor, kind }) = self.open.pop() else { return };
        let content = match kind {
            OpenKind::Sequence(items) => NodeContent::Sequence(items),
            OpenKind::Mapping(mut open) => {
                self.merge(&mut open);
                NodeContent::Mapping(open.mapping)
            }
        };
        self.finish(YamlNode { at, content }, anchor);
    }

    /// Adds a finished node to its enclosing collection.
    fn finish(&mut self, node: YamlNode, anchor: usize) {
        if anchor != 0 {
            self.anchors.insert(anchor, node.clone());
        }
        // Computed before the collection is modified.
        let is_comment = match self.open.last() {
            Some(OpenCollection {
                kind: OpenKind::Mapping(OpenMapping { key: Some(MappingKey::Text(key, at)), .. }),
                ..
            }) => node.is_null() && self.is_comment(key, *at),
            _ => false,
        };
        let Some(OpenCollection { kind, .. }) = self.open.last_mut() else {
            self.documents.push(node);
            return;
        };
        match kind {
            OpenKind::Sequence(items) => items.push(node),
            OpenKind::Mapping(open) => match open.key.take() {
                None => {
                    let at = node.at;
                    open.key = Some(match node.content {
                        NodeContent::Scalar(scalar) if scalar.plain && scalar.text == "<<" => MappingKey::Merge,
                        NodeContent::Scalar(scalar) => MappingKey::Text(scalar.text, at),
                        _ => {
                            self.faults.push(
                                YamlFault::new(at, "a key must be a single word or text")
                                    .hint("text in { } or [ ] needs quotes around it"),
                            );
                            MappingKey::Faulty
                        }
                    });
                }
                Some(MappingKey::Faulty) => {}
                Some(MappingKey::Merge) => open.merged.push(node),
                Some(MappingKey::Text(key, key_at)) => match open.seen.get(&key) {
                    None => {
                        open.seen.insert(key.clone(), key_at.line);
                        open.mapping.entries.push(KeyValue { key, key_at, value: node, is_comment });
                    }
                    Some(_) if self.last_counts => {
                        open.mapping.entries.retain(|entry| entry.key != key);
                        open.mapping.entries.push(KeyValue { key, key_at, value: node, is_comment });
                    }
                    Some(line) => self
                        .faults
                        .push(YamlFault::new(key_at, format!("the key {key:?} is a duplicate of line {line}"))),
                },
            },
        }
    }

    /// Adds the entries from `<<` that the mapping does not have itself (YAML 1.1, the merge key).
    fn merge(&mut self, open: &mut OpenMapping) {
        let mut sources = Vec::new();
        for node in std::mem::take(&mut open.merged) {
            match node.content {
                NodeContent::Sequence(items) => sources.extend(items),
                _ => sources.push(node),
            }
        }
        for source in sources {
            let NodeContent::Mapping(from) = source.content else {
                self.faults.push(YamlFault::new(source.at, "\"<<\" must name a mapping, or a list of mappings"));
                continue;
            };
            for entry in from.entries {
                if !open.seen.contains_key(&entry.key) {
                    open.seen.insert(entry.key.clone(), entry.key_at.line);
                    open.mapping.entries.push(entry);
                }
            }
        }
    }

    fn budget(&mut self, at: Position, nodes: usize) -> Result<(), YamlFault> {
        self.nodes += nodes;
        match self.nodes > MAX_NODES {
            true => {
                Err(YamlFault::new(at, format!("the file has more than {MAX_NODES} values, aliases counted in full")))
            }
            false => Ok(()),
        }
    }

    fn depth(&self, at: Position, more: usize) -> Result<(), YamlFault> {
        match self.open.len() + more > MAX_DEPTH {
            true => Err(YamlFault::new(at, format!("the file is nested deeper than {MAX_DEPTH} levels"))),
            false => Ok(()),
        }
    }

    /// Whether a tag forces a scalar to be a string. Tags other than YAML's own are errors.
    fn is_text(&mut self, at: Position, tag: Option<&Tag>) -> bool {
        let Some(tag) = tag else { return false };
        match tag.core_suffix() {
            Some("str") => true,
            Some(_) => false,
            None => {
                self.faults.push(YamlFault::new(at, "a value with a tag is not understood here").unquoted('!'));
                true
            }
        }
    }
}

fn position(marker: &Marker) -> Position {
    Position { line: marker.line(), column: marker.col() + 1 }
}

fn syntax(error: &ScanError, lines: &[&str]) -> YamlFault {
    let at = position(error.marker());
    match error.kind() {
        ErrorKind::UnknownAnchor => YamlFault::new(at, "this alias refers to an undefined anchor").unquoted('*'),
        ErrorKind::TabNotAllowed | ErrorKind::TabInBlockIndentation => {
            YamlFault::new(at, "YAML allows no tab here").hint("indent with spaces")
        }
        ErrorKind::UndeclaredTagHandle => YamlFault::new(at, "a value with a tag is not understood here").unquoted('!'),
        ErrorKind::UnexpectedCharacter { character: sign @ ('%' | '@' | '`' | '|' | '>') } => {
            YamlFault::new(at, format!("a value cannot begin with {sign}")).unquoted(*sign)
        }
        ErrorKind::UnknownQuotedScalarEscape
        | ErrorKind::InvalidQuotedScalarHexEscape
        | ErrorKind::InvalidLowSurrogateHexEscape
        | ErrorKind::InvalidUnicodeEscape => YamlFault::new(at, "invalid escape sequence after \\ in double quotes")
            .hint("use single quotes, in which \\ is a letter like others"),
        ErrorKind::MappingValueNotAllowed => {
            YamlFault::new(at, "the value has a second colon").hint("text with \": \" in it needs quotes around it")
        }
        _ if is_cut_in_brackets(at, lines) => {
            YamlFault::new(at, "the bracket is not closed: what follows # is a comment")
                .hint("text with # in it needs quotes around it; a comment has a space after its #")
        }
        kind => {
            let fault = YamlFault::new(at, format!("this is not valid YAML: {}", error.info()));
            match (first_sign(at, lines), kind) {
                (Some('"' | '\''), _) => fault.hint("write the text in single quotes, and each ' in it twice"),
                (Some(sign), _) => fault.unquoted(sign),
                (None, ErrorKind::SimpleKeyExpected) => {
                    YamlFault::new(at, "a key needs a colon and a space behind it").hint("write key: value")
                }
                (
                    None,
                    ErrorKind::ExpectedBlockMappingKey
                    | ErrorKind::ExpectedBlockSequenceEntry
                    | ErrorKind::InvalidIndentation,
                ) => YamlFault::new(at, "this line is indented differently from those that it belongs to")
                    .hint("give keys that belong together the same indentation"),
                _ => fault,
            }
        }
    }
}

/// Whether a text in a flow collection ends at its `#`: `{password: Qwer #1234}`.
fn is_cut_in_brackets(at: Position, lines: &[&str]) -> bool {
    let line = lines.get(at.line.saturating_sub(1)).copied().unwrap_or_default();
    line.split_once(" #").is_some_and(|(before, comment)| {
        let count = |signs: [char; 2]| before.matches(signs).count();
        count(['{', '[']) > count(['}', ']']) && comment.starts_with(|first: char| first.is_alphanumeric())
    })
}

/// Returns the YAML indicator character that starts the value at this position, if any.
fn first_sign(at: Position, lines: &[&str]) -> Option<char> {
    let before: String = lines.get(at.line.saturating_sub(1))?.chars().take(at.column).collect();
    let value = match before.rsplit_once(": ") {
        Some((_, value)) => value,
        None => before.trim_start().strip_prefix("- ")?,
    };
    value.trim_start().chars().next().filter(|first| "&*!|>%@`{[\"'".contains(*first))
}
