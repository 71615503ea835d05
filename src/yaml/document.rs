//! A parsed file: its documents, and their conversion to structs.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::path::Path as FilePath;
use std::sync::{Arc, Mutex, PoisonError};

use schemars::JsonSchema;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::conform::{SchemaProblem, conform};
use super::diagnostic::keep_doubts;
use super::node::{Position, YamlNode};
use super::parse::{self, MAX_BYTES, YamlFault};
use super::signs::{self, ForeignSign, foreign};
use super::{Diagnostic, Diagnostics, LoadError, Problem};
use crate::disk::{self, DocumentKind};

/// Returns the schema of `T`. Generating it takes longer than reading a file, so each is generated once.
fn schema_of<T: JsonSchema>() -> Arc<Value> {
    static SCHEMAS: Mutex<BTreeMap<Cow<'static, str>, Arc<Value>>> = Mutex::new(BTreeMap::new());
    let mut schemas = SCHEMAS.lock().unwrap_or_else(PoisonError::into_inner);
    schemas.entry(T::schema_id()).or_insert_with(|| Arc::new(schemars::schema_for!(T).into())).clone()
}

/// A file's documents as trees, with any recoverable YAML errors.
pub struct ParsedFile {
    /// The file as the user named it.
    file: String,
    documents: Vec<YamlNode>,
    faults: Vec<YamlFault>,
    /// Look-alike characters that explain errors on their lines.
    foreign: Vec<ForeignSign>,
}

/// Reads a user's file.
pub fn read(path: &FilePath, what: DocumentKind) -> Result<ParsedFile, LoadError> {
    let bytes = disk::read(path, what).map_err(|source| LoadError::Read { path: path.to_owned(), source })?;
    let faulty = |diagnostics| LoadError::Faulty { path: path.to_owned(), diagnostics };
    parse(&path.display().to_string(), &bytes).map_err(faulty)
}

/// Reads the bytes of a file; `file` is its name in errors.
pub fn parse(file: &str, bytes: &[u8]) -> Result<ParsedFile, Diagnostics> {
    let refuse = |fault: YamlFault| Diagnostics(vec![diagnostic(file, fault)]);
    let start = Position { line: 1, column: 1 };
    if bytes.len() > MAX_BYTES {
        let message = format!("the file is longer than {} MiB", MAX_BYTES >> 20);
        return Err(refuse(YamlFault { at: start, message, hint: None }));
    }
    let text = disk::decode(bytes.to_vec()).map_err(|error| {
        let before = String::from_utf8_lossy(&bytes[..valid_up_to(bytes)]).into_owned();
        let at = Position {
            line: before.matches('\n').count() + 1,
            column: before.rsplit('\n').next().unwrap_or_default().chars().count() + 1,
        };
        refuse(YamlFault { at, message: error.to_string(), hint: None })
    })?;
    let foreign = foreign(&text);
    let stream = parse::parse(&text).map_err(|fault| {
        // An error in one line may only be detected in the next.
        let lines = fault.at.line.saturating_sub(1)..=fault.at.line;
        refuse(signs::explaining(&foreign, lines).map_or(fault, ForeignSign::fault))
    })?;
    // An empty document between two separators is not an error.
    let documents: Vec<YamlNode> = stream.documents.into_iter().filter(|document| !document.is_null()).collect();
    if documents.is_empty() {
        return Err(refuse(YamlFault { at: start, message: "the file is empty".into(), hint: None }));
    }
    Ok(ParsedFile { file: file.to_owned(), documents, faults: stream.faults, foreign })
}

/// Checks only the YAML syntax, for a file that another tool reads.
pub fn check_syntax(file: &str, text: &str) -> Result<(), Diagnostics> {
    parse::check(text).map_err(|fault| Diagnostics(vec![diagnostic(file, fault)]))
}

/// Parses the first document as Kubernetes' own reader does: with duplicate keys, the last wins. `None` if it is empty or invalid.
pub fn open(text: &str) -> Option<Value> {
    let document = parse::parse_leniently(text).ok()?.documents.into_iter().next()?;
    (!document.is_null()).then(|| conform(&document, &Value::Bool(true)).value)
}

/// Returns the length of the valid UTF-8 prefix.
fn valid_up_to(bytes: &[u8]) -> usize {
    std::str::from_utf8(bytes).map_or_else(|error| error.valid_up_to(), str::len)
}

impl ParsedFile {
    /// The `kind` of the first document.
    pub fn kind(&self) -> Option<&str> {
        self.documents.first().and_then(|document| document.text_of("kind"))
    }

    /// Reads the first document as a struct, and checks it against the struct's schema, then with `validate`. Reports all errors together,
    /// except those of `validate` that only follow from an earlier one.
    ///
    /// `others` is called with the kind of each further document, and returns an error or `None`.
    pub fn check<T: DeserializeOwned + JsonSchema>(
        &self,
        kind: &str,
        validate: impl FnOnce(&T) -> Vec<Problem>,
        others: impl Fn(&str) -> Option<String>,
    ) -> Result<T, Diagnostics> {
        let Some(root) = self.documents.first() else { return Err(Diagnostics::default()) };
        if let Some(other) = root.text_of("kind").filter(|other| *other != kind && !other.is_empty()) {
            let problem = Problem::new(super::YamlPath::of("kind"), format!("the kind must be {kind}, not {other:?}"))
                .did_you_mean(other, [kind]);
            let found = vec![SchemaProblem { at: root.locate(&problem.path), problem }];
            return Err(self.diagnostics(found));
        }
        let conformed = conform(root, &schema_of::<T>());
        let mut found = conformed.found;
        for document in self.documents.iter().skip(1) {
            let other = document.text_of("kind").unwrap_or_default();
            if let Some(message) = others(other) {
                let problem = Problem::new(super::YamlPath::default(), message);
                found.push(SchemaProblem { at: document.at, problem });
            }
        }
        // Drop serde's error, which would show the value, possibly a secret. A mismatch here is a bug in the schema.
        let Ok(value) = serde_json::from_value::<T>(conformed.value) else {
            let problem = Problem::new(super::YamlPath::default(), format!("the file is not a {kind}"));
            if found.is_empty() {
                found.push(SchemaProblem { at: root.at, problem });
            }
            return Err(self.diagnostics(found));
        };
        let first: Vec<super::YamlPath> = found.iter().map(|found| found.problem.path.clone()).collect();
        // With misplaced parts, further validation would be meaningless.
        let further = if conformed.is_misplaced { Vec::new() } else { validate(&value) };
        for problem in further {
            if !first.iter().any(|path| !path.0.is_empty() && path.touches(&problem.path)) {
                found.push(SchemaProblem { at: root.locate(&problem.path), problem });
            }
        }
        if found.is_empty() && self.faults.is_empty() {
            keep_doubts(self.diagnostics(conformed.doubts));
            return Ok(value);
        }
        found.extend(conformed.doubts);
        Err(self.diagnostics(found))
    }

    /// Returns the position of a path's value in the first document; see [`YamlNode::locate`].
    pub fn locate(&self, path: &super::YamlPath) -> Option<Position> {
        self.documents.first().map(|root| root.locate(path))
    }

    /// Returns the position of a path's key in the first document, if it exists.
    pub fn key_at(&self, path: &super::YamlPath) -> Option<Position> {
        self.documents.first()?.key_at(path)
    }

    /// The text of a single value in the first document.
    pub fn text(&self, path: &super::YamlPath) -> Option<&str> {
        self.documents.first()?.text(path)
    }

    /// Whether the first document has a value at this path.
    pub fn has(&self, path: &super::YamlPath) -> bool {
        self.documents.first().is_some_and(|root| root.has(path))
    }

    /// Returns the further documents of a kind, as untyped values.
    pub fn further(&self, kind: &str) -> Vec<Value> {
        let documents = self.documents.iter().skip(1).filter(|document| document.text_of("kind") == Some(kind));
        documents.map(|document| conform(document, &Value::Bool(true)).value).collect()
    }

    fn diagnostics(&self, found: Vec<SchemaProblem>) -> Diagnostics {
        let faults = self.faults.iter().map(|fault| {
            diagnostic(&self.file, YamlFault { at: fault.at, message: fault.message.clone(), hint: fault.hint.clone() })
        });
        let found = found.into_iter().map(|SchemaProblem { at, problem }| {
            diagnostic(&self.file, YamlFault { at, message: problem.message, hint: problem.hint })
        });
        let mut all: Vec<Diagnostic> = found.chain(faults).collect();
        let signs = all.iter().filter_map(|one| signs::explaining(&self.foreign, one.line..=one.line));
        let explained: Vec<_> =
            signs.filter(|sign| sign.in_key).map(|sign| diagnostic(&self.file, sign.fault())).collect();
        // Other errors may be consequences of a line with look-alike characters.
        if !explained.is_empty() {
            all = explained;
        }
        all.sort_by_key(|one| (one.line, one.column));
        all.dedup();
        Diagnostics(all)
    }
}

fn diagnostic(file: &str, fault: YamlFault) -> Diagnostic {
    Diagnostic {
        file: file.to_owned(),
        line: fault.at.line,
        column: fault.at.column,
        message: fault.message,
        hint: fault.hint,
    }
}
