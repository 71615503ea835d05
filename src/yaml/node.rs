//! A YAML document as a tree in which every node has its position.
//!
//! Nothing here is `Debug`, because a tree contains passwords.

use super::signs::OddText;
use super::{Segment, YamlPath};

/// Line and column in a file, both from 1; columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub line: usize,
    pub column: usize,
}

/// A value with its position.
#[derive(Clone)]
pub struct YamlNode {
    pub at: Position,
    pub content: NodeContent,
}

#[derive(Clone)]
pub enum NodeContent {
    Scalar(Scalar),
    Sequence(Vec<YamlNode>),
    Mapping(Mapping),
}

/// A single value, as text.
#[derive(Clone)]
pub struct Scalar {
    pub text: String,
    /// Written without quotes and not as a block, so that it may be a number, a boolean or null.
    pub plain: bool,
    /// Its suspicious character, if any, unless that is written as an escape.
    pub odd: Option<OddText>,
    /// The scalar is plain and ends at a `#` that does not look like a comment: `Qwer #1234`.
    pub is_cut: bool,
    /// The scalar is double-quoted, and a backslash has produced a control character: `"CORP\tom"`.
    pub has_escaped_control: bool,
}

/// Keys and values in the order of the file.
#[derive(Clone)]
pub struct Mapping {
    pub entries: Vec<KeyValue>,
    /// Written as `{a: b}`.
    pub flow: bool,
}

/// A key and its value.
#[derive(Clone)]
pub struct KeyValue {
    pub key: String,
    pub key_at: Position,
    pub value: YamlNode,
    /// The value is empty, and a comment starts in its place: `password: #s3cret`.
    pub is_comment: bool,
}

impl Mapping {
    /// The entry of a key.
    pub fn entry(&self, key: &str) -> Option<&KeyValue> {
        self.entries.iter().find(|entry| entry.key == key)
    }
}

impl Scalar {
    /// Whether this is one of YAML's spellings of null (YAML 1.2, section 10.3.2).
    pub fn is_null(&self) -> bool {
        self.plain && matches!(self.text.as_str(), "" | "~" | "null" | "Null" | "NULL")
    }
}

impl YamlNode {
    /// Whether the value is left empty or says `null`.
    pub fn is_null(&self) -> bool {
        matches!(&self.content, NodeContent::Scalar(scalar) if scalar.is_null())
    }

    /// The text of the scalar under a key of this mapping.
    pub fn text_of(&self, key: &str) -> Option<&str> {
        match &self.content {
            NodeContent::Mapping(mapping) => match &mapping.entry(key)?.value.content {
                NodeContent::Scalar(scalar) if !scalar.is_null() => Some(&scalar.text),
                _ => None,
            },
            _ => None,
        }
    }

    /// Returns the position of a path's value or, if that is missing, of the nearest enclosing value.
    ///
    /// A mapping or list has the position of its key, because that is where users look for it.
    pub fn locate(&self, path: &YamlPath) -> Position {
        let (mut node, mut at) = (self, self.at);
        for segment in &path.0 {
            let next = match (&node.content, segment) {
                (NodeContent::Mapping(mapping), Segment::Key(key)) => mapping.entry(key).map(|entry| {
                    let scalar = matches!(entry.value.content, NodeContent::Scalar(_)) && !entry.value.is_null();
                    (&entry.value, if scalar { entry.value.at } else { entry.key_at })
                }),
                (NodeContent::Sequence(items), Segment::Index(index)) => items.get(*index).map(|item| (item, item.at)),
                _ => None,
            };
            match next {
                Some(next) => (node, at) = next,
                None => return at,
            }
        }
        at
    }

    /// Returns the position of a path's last key.
    pub fn key_at(&self, path: &YamlPath) -> Option<Position> {
        let (last, around) = path.0.split_last()?;
        let node = around.iter().try_fold(self, Self::step)?;
        match (&node.content, last) {
            (NodeContent::Mapping(mapping), Segment::Key(key)) => mapping.entry(key).map(|entry| entry.key_at),
            _ => None,
        }
    }

    /// Returns the text of the scalar at a path.
    pub fn text(&self, path: &YamlPath) -> Option<&str> {
        match &path.0.iter().try_fold(self, Self::step)?.content {
            NodeContent::Scalar(scalar) => Some(&scalar.text),
            _ => None,
        }
    }

    fn step<'n>(&'n self, segment: &Segment) -> Option<&'n Self> {
        match (&self.content, segment) {
            (NodeContent::Mapping(mapping), Segment::Key(key)) => mapping.entry(key).map(|entry| &entry.value),
            (NodeContent::Sequence(items), Segment::Index(index)) => items.get(*index),
            _ => None,
        }
    }

    /// Whether a path has a non-null value.
    pub fn has(&self, path: &YamlPath) -> bool {
        path.0.iter().try_fold(self, Self::step).is_some_and(|node| !node.is_null())
    }

    /// How many nodes the tree has, this one included.
    pub fn count(&self) -> usize {
        match &self.content {
            NodeContent::Scalar(_) => 1,
            NodeContent::Sequence(items) => 1 + items.iter().map(YamlNode::count).sum::<usize>(),
            NodeContent::Mapping(mapping) => 1 + mapping.entries.iter().map(|entry| entry.value.count()).sum::<usize>(),
        }
    }

    /// How many levels the tree has; a scalar has one.
    pub fn height(&self) -> usize {
        match &self.content {
            NodeContent::Scalar(_) => 1,
            NodeContent::Sequence(items) => 1 + items.iter().map(YamlNode::height).max().unwrap_or(0),
            NodeContent::Mapping(mapping) => {
                1 + mapping.entries.iter().map(|entry| entry.value.height()).max().unwrap_or(0)
            }
        }
    }
}
