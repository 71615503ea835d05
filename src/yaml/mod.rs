//! Reads the YAML files that users write, and reports where and why one is invalid.
//!
//! A file is checked in stages, and the errors of all stages that can run are reported together: its syntax, the schema of its kind
//! (unknown keys, wrong types, missing keys), and the kind's own rules (such as a role that names an unknown host). Every error has file,
//! line and column. No error shows the surrounding text, which may be a password.

mod annotate;
mod conform;
mod diagnostic;
mod document;
mod field;
mod node;
mod parse;
mod path;
mod scalar;
mod signs;
mod write;

pub use annotate::annotated;
pub use diagnostic::doubts;
pub use diagnostic::{Diagnostic, Diagnostics, LoadError};
pub use document::{ParsedFile, check_syntax, open, parse, read};
pub use field::{FieldChoice, Unknown, YamlField, field};
pub use node::Position;
pub use path::{Problem, Segment, YamlPath};
pub use write::to_string;

pub(crate) use path::nearest;
