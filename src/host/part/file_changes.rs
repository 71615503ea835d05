//! Reads the current content of small files for dry-run diffs. Only for files whose content a plan may show.

use std::fmt::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::script::{RecordPaths, ResultMarker, results, wrap};
use super::{Content, Part};
use crate::host::QuotedWord;
use crate::host::Step;

/// Larger files are not shown.
const LARGEST: u64 = 256 << 10;

/// The current and desired content of a part's file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileChange {
    /// `None` if the file does not exist yet.
    pub now: Option<String>,
    pub then: String,
}

const SHELL: &str = r#"
kk_show() { kk_say "$1" "$2" "$(base64 | tr -d '\n')"; }
kk_look() {
  if [ ! -f "$2" ]; then kk_say "$1" missing; return; fi
  [ "$(stat -L -c %s -- "$2")" -le kk_largest ] && kk_show "$1" now <"$2"
}
"#;

/// Returns a script that prints the files of these parts. Skips secret files and other kinds of parts.
pub fn look_script(step: &Step, indices: &[usize], places: &RecordPaths, marker: &ResultMarker) -> String {
    wrap(&step.parts, places, marker, 0, |body| {
        body.push_str(&SHELL.replace("kk_largest", &LARGEST.to_string()));
        for &index in indices {
            match step.parts.get(index) {
                Some(Part::File(part)) if matches!(part.content, Content::Plain(_)) => {
                    let _ = writeln!(body, "kk_look {index} {}", QuotedWord(&part.path));
                }
                Some(Part::Block(part)) => {
                    let _ = writeln!(body, "kk_look {index} {}", QuotedWord(&part.path));
                    part.render(body);
                    let _ = writeln!(body, " | kk_show {index} then");
                }
                _ => {}
            }
        }
        body.push_str("return 0");
    })
}

/// Parses the output of [`look_script`], by part index.
pub fn read_look(step: &Step, marker: &ResultMarker, stdout: &str) -> Vec<(usize, FileChange)> {
    let decode = |text: &str| Some(String::from_utf8_lossy(&STANDARD.decode(text).ok()?).into_owned());
    let mut changes: Vec<(usize, FileChange)> = Vec::new();
    for (index, words) in results(marker, stdout) {
        let then = match step.parts.get(index) {
            Some(Part::File(part)) => part.content.expose().to_owned(),
            Some(Part::Block(_)) => String::new(),
            _ => continue,
        };
        match words.as_slice() {
            ["missing"] => changes.push((index, FileChange { now: None, then })),
            ["now", text] => changes.extend(decode(text).map(|now| (index, FileChange { now: Some(now), then }))),
            ["then", text] => {
                if let (Some((_, change)), Some(then)) =
                    (changes.iter_mut().find(|(known, _)| *known == index), decode(text))
                {
                    change.then = then;
                }
            }
            _ => {}
        }
    }
    changes
}
