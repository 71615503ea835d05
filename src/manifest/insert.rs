//! Adds images and charts to the text of a manifest, preserving comments, order and quoting.
//!
//! The insertion point comes from the parser's positions. The result is then verified: it must parse as the old manifest plus exactly these
//! entries.

use serde_json::Value;

use crate::printable;
use crate::yaml::{self, ParsedFile, Position, YamlPath};

/// Related list entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryGroup {
    /// Their purpose, written as a comment above them if the layout allows it.
    pub about: String,
    /// References of images, or charts as `{name: web, version: 1.2.3}`.
    pub entries: Vec<String>,
}

/// A list of a manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ManifestSection {
    Images,
    Charts,
}

impl ManifestSection {
    /// Its key in `spec`.
    const fn key(self) -> &'static str {
        match self {
            Self::Images => "images",
            Self::Charts => "charts",
        }
    }
}

/// Why the entries could not be added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InsertError {
    #[error("it cannot be read")]
    Unreadable,
    #[error("its spec.{0} is written in a form that kk cannot edit")]
    Form(&'static str),
}

/// Returns the manifest text with entries added: at the end of a block list, or at the start of a flow list. Fails if no insertion point is
/// found.
pub fn with_entries(text: &str, list: ManifestSection, groups: &[EntryGroup]) -> Result<String, InsertError> {
    let source = yaml::parse("manifest", text.as_bytes()).map_err(|_| InsertError::Unreadable)?;
    let before = serde_saphyr::from_str::<Value>(text).map_err(|_| InsertError::Unreadable)?;
    let editor = Editor::new(text, list.key(), groups);
    let proven = |after: &String| is_proven(&before, after, list.key(), groups);
    editor.candidates(&source).into_iter().find(proven).ok_or(InsertError::Form(list.key()))
}

/// Whether `after` parses as the original manifest plus these entries.
fn is_proven(before: &Value, after: &str, key: &str, groups: &[EntryGroup]) -> bool {
    let Ok(mut after) = serde_saphyr::from_str::<Value>(after) else { return false };
    let mut before = before.clone();
    let mut expected = take(&mut before, key);
    let new = groups.iter().flat_map(|group| &group.entries).map(|entry| serde_saphyr::from_str(&written(entry)));
    let Ok(new) = new.collect::<Result<Vec<Value>, _>>() else { return false };
    expected.extend(new);
    let found = take(&mut after, key);
    before == after && found.len() == expected.len() && expected.iter().all(|entry| found.contains(entry))
}

fn take(manifest: &mut Value, key: &str) -> Vec<Value> {
    let list = manifest.get_mut("spec").and_then(Value::as_object_mut).and_then(|spec| spec.shift_remove(key));
    match list {
        Some(Value::Array(entries)) => entries,
        _ => Vec::new(),
    }
}

struct Editor<'t> {
    /// Including their line breaks.
    lines: Vec<&'t str>,
    /// The file's line ending.
    end: &'static str,
    /// The list's key in `spec`.
    key: &'static str,
    groups: &'t [EntryGroup],
}

impl<'t> Editor<'t> {
    fn new(text: &'t str, key: &'static str, groups: &'t [EntryGroup]) -> Self {
        let end = if text.contains("\r\n") { "\r\n" } else { "\n" };
        Self { lines: text.split_inclusive('\n').collect(), end, key, groups }
    }

    /// Returns one candidate text for each possible insertion point.
    fn candidates(&self, source: &ParsedFile) -> Vec<String> {
        let (spec, list) = (YamlPath::of("spec"), YamlPath::of("spec").key(self.key));
        let last = (0..).take_while(|index| source.has(&list.index(*index))).last();
        if let Some(item) = last.and_then(|last| source.locate(&list.index(last))) {
            return self.after_item(item).into_iter().chain(self.in_brackets(source.locate(&list), self.key)).collect();
        }
        let listed = source.locate(&list).filter(|at| self.rest(*at, self.key).is_some());
        match listed {
            // An empty list, or a key without a value.
            Some(at) => self.below_key(at).into_iter().chain(self.in_brackets(Some(at), self.key)).collect(),
            None => {
                let at = source.locate(&spec);
                at.and_then(|at| self.new_key(at)).into_iter().chain(self.in_braces(at)).collect()
            }
        }
    }

    /// Appends the entries to a block list.
    fn after_item(&self, item: Position) -> Option<String> {
        let first = item.line.checked_sub(1)?;
        let dash = (0..=first)
            .rev()
            .find(|line| self.lines.get(*line).is_some_and(|line| line.trim_start().starts_with('-')))?;
        let indent = indentation(self.lines.get(dash)?);
        Some(self.with_lines(self.end_of(first, indent), &self.items(indent)))
    }

    /// Inserts a block list below a key that has no items yet: `images: []`.
    fn below_key(&self, key: Position) -> Option<String> {
        let at = key.line.checked_sub(1)?;
        let (line, rest) = (self.lines.get(at)?, self.rest(key, self.key)?);
        let rest =
            rest.trim_start().strip_prefix('[').map_or(Some(rest), |inner| inner.trim_start().strip_prefix(']'))?;
        let before = line.get(..key.column - 1)?;
        let key_line = format!("{before}{}:{}{}", self.key, rest.trim_end(), self.end);
        let items = self.items(indentation(line) + 2);
        Some(format!("{}{key_line}{items}{}", self.lines.get(..at)?.concat(), self.lines.get(at + 1..)?.concat()))
    }

    /// Inserts the entries at the start of a flow list.
    fn in_brackets(&self, key: Option<Position>, name: &str) -> Option<String> {
        let key = key?;
        let rest = self.rest(key, name)?;
        let inner = rest.trim_start().strip_prefix('[')?;
        self.at_opening(key, inner, &self.entries().join(", "))
    }

    /// Adds a new key at the end of `spec`.
    fn new_key(&self, spec: Position) -> Option<String> {
        let at = spec.line.checked_sub(1)?;
        let outer = indentation(self.lines.get(at)?);
        let inner = self.lines.get(at + 1..)?.iter().find(|line| says_something(line)).map(|line| indentation(line))?;
        let lines = format!("{:inner$}{}:{}{}", "", self.key, self.end, self.items(inner + 2));
        Some(self.with_lines(self.end_of(at, outer), &lines))
    }

    /// Inserts the entries into a `spec` that is a flow mapping.
    fn in_braces(&self, spec: Option<Position>) -> Option<String> {
        let spec = spec?;
        let inner = self.rest(spec, "spec")?.trim_start().strip_prefix('{')?;
        self.at_opening(spec, inner, &format!("{}: [{}]", self.key, self.entries().join(", ")))
    }

    /// Inserts `new` after an opening bracket. `inner` is the rest of that line.
    fn at_opening(&self, key: Position, inner: &str, new: &str) -> Option<String> {
        let at = key.line.checked_sub(1)?;
        let line = self.lines.get(at)?;
        let comma = match inner.trim_start() {
            "" => ",",
            rest if rest.starts_with([']', '}']) => "",
            _ => ", ",
        };
        let before = line.get(..line.len() - inner.len())?;
        Some(format!(
            "{}{before}{new}{comma}{inner}{}",
            self.lines.get(..at)?.concat(),
            self.lines.get(at + 1..)?.concat()
        ))
    }

    /// Returns the rest of the line after a key and its colon.
    fn rest(&self, key: Position, name: &str) -> Option<&'t str> {
        let line = self.lines.get(key.line.checked_sub(1)?)?;
        let start = line.char_indices().nth(key.column.checked_sub(1)?)?.0;
        let rest = line.get(start..)?.trim_start_matches(['"', '\'']).strip_prefix(name)?;
        rest.trim_start_matches(['"', '\'']).trim_start().strip_prefix(':')
    }

    /// Returns the index of the line after the block that starts at `first` and is indented deeper than `indent`.
    fn end_of(&self, first: usize, indent: usize) -> usize {
        let mut end = first + 1;
        for (at, line) in self.lines.iter().enumerate().skip(first + 1) {
            match line.trim().is_empty() {
                true => {}
                false if indentation(line) > indent => end = at + 1,
                false => break,
            }
        }
        end
    }

    fn with_lines(&self, at: usize, new: &str) -> String {
        let (before, behind) = self.lines.split_at(at.min(self.lines.len()));
        let before = before.concat();
        // The last line of a file may have no line break.
        let end = if before.ends_with('\n') { "" } else { self.end };
        format!("{before}{end}{new}{}", behind.concat())
    }

    fn items(&self, indent: usize) -> String {
        let mut lines = String::new();
        for group in self.groups {
            lines += &format!("{:indent$}# {}{}", "", printable::value(&group.about), self.end);
            for entry in &group.entries {
                lines += &format!("{:indent$}- {}{}", "", written(entry), self.end);
            }
        }
        lines
    }

    fn entries(&self) -> Vec<String> {
        self.groups.iter().flat_map(|group| &group.entries).map(|entry| written(entry)).collect()
    }
}

/// Returns the number of leading spaces.
fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn says_something(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

/// Quotes an entry that starts with a bracket, as a registry's IPv6 address does.
fn written(entry: &str) -> String {
    if entry.starts_with('[') { format!("\"{entry}\"") } else { entry.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn groups() -> Vec<EntryGroup> {
        let group = |about: &str, images: &[&str]| EntryGroup {
            about: about.into(),
            entries: images.iter().map(|image| (*image).to_owned()).collect(),
        };
        vec![group("chart web 1.2.3", &["quay.io/x/web:1", "[::1]:5000/x:1"]), group("addon\nb", &["quay.io/x/b:1"])]
    }

    fn edited(spec: &str) -> String {
        let head = "kind: Manifest # the kind\nmetadata: {name: x}\n";
        let after = with_entries(&format!("{head}{spec}"), ManifestSection::Images, &groups());
        after.map_or_else(|error| error.to_string(), |text| text.strip_prefix(head).unwrap().to_owned())
    }

    #[test]
    fn images_follow_the_last_one() {
        insta::assert_snapshot!(edited("spec:
  images:
    # first
    - a:1
    - name: b:1 # its own
      arches:
        - amd64

    # - c:1

  release: 3 # the third
"), @r#"
        spec:
          images:
            # first
            - a:1
            - name: b:1 # its own
              arches:
                - amd64
            # chart web 1.2.3
            - quay.io/x/web:1
            - "[::1]:5000/x:1"
            # addon b
            - quay.io/x/b:1

            # - c:1

          release: 3 # the third
        "#);
        // Items at the indentation of their key, and no final line break.
        insta::assert_snapshot!(edited("spec:\n  images:\n  - a:1"), @r#"
        spec:
          images:
          - a:1
          # chart web 1.2.3
          - quay.io/x/web:1
          - "[::1]:5000/x:1"
          # addon b
          - quay.io/x/b:1
        "#);
    }

    #[test]
    fn a_list_that_is_empty_or_missing_is_made() {
        let made = |spec: &str| {
            edited(spec).replace("\"[::1]:5000/x:1\"", "…").replace("\n    - …\n    # addon b\n    - quay.io/x/b:1", "")
        };
        insta::assert_snapshot!(made("spec:\n  images: []  # none yet\n  release: 3\n"), @"
        spec:
          images:  # none yet
            # chart web 1.2.3
            - quay.io/x/web:1
          release: 3
        ");
        insta::assert_snapshot!(made("spec:\n  images:\n  release: 3\n"), @"
        spec:
          images:
            # chart web 1.2.3
            - quay.io/x/web:1
          release: 3
        ");
        insta::assert_snapshot!(made("spec:\n  # third\n  release: 3\n\n# the end\n"), @"
        spec:
          # third
          release: 3
          images:
            # chart web 1.2.3
            - quay.io/x/web:1

        # the end
        ");
    }

    #[test]
    fn charts_are_added_in_the_same_way() {
        let chart = "{name: web, version: 1.2.3, repo: \"https://charts.example.com\"}".to_owned();
        let groups = [EntryGroup { about: "addon shop".into(), entries: vec![chart] }];
        let text = with_entries("spec:\n  images: [a:1]\n", ManifestSection::Charts, &groups).unwrap();
        insta::assert_snapshot!(text, @r#"
        spec:
          images: [a:1]
          charts:
            # addon shop
            - {name: web, version: 1.2.3, repo: "https://charts.example.com"}
        "#);
    }

    #[test]
    fn brackets_stay_brackets() {
        let all = "quay.io/x/web:1, \"[::1]:5000/x:1\", quay.io/x/b:1";
        for (spec, wanted) in [
            ("spec: {arches: [amd64], images: []}\n", "spec: {arches: [amd64], images: [ALL]}\n"),
            ("spec: {arches: [amd64], images: ['a:1'] }\n", "spec: {arches: [amd64], images: [ALL, 'a:1'] }\n"),
            ("spec: {arches: [amd64]}\n", "spec: {images: [ALL], arches: [amd64]}\n"),
            ("spec:\n  images: [\n    a:1, # one\n  ]\n", "spec:\n  images: [ALL,\n    a:1, # one\n  ]\n"),
        ] {
            assert_eq!(edited(spec), wanted.replace("ALL", all));
        }
    }

    #[test]
    fn line_breaks_stay_as_they_are_and_what_is_not_understood_is_not_touched() {
        let text = edited("spec:\r\n  images:\r\n    - a:1\r\n  release: 3\r\n");
        assert!(
            text.replace("\r\n", "").chars().all(|letter| letter != '\n') && text.contains("x/b:1\r\n  release"),
            "{text:?}"
        );
        // The list is shared with another field through an alias.
        assert_eq!(edited("spec:\n  x: &a [a:1]\n  images: *a\n"), InsertError::Form("images").to_string());
        assert_eq!(edited("spec: ["), InsertError::Unreadable.to_string());
    }
}
