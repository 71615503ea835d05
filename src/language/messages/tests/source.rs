//! Finds the user-facing strings in the source code.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use regex::Regex;

/// Files whose strings are not messages.
const PASSED_OVER: &[&str] = &[
    // Their texts are in other sections.
    "src/language",
    "src/ui",
    // Files that `kk` writes.
    "src/install/certs/pkcs8.rs",
    "src/install/monitoring/alerts.rs",
    "src/jobs/create/manifest/draft.rs",
    "src/jobs/support_bundle/mod.rs",
    // Machine-readable strings.
    "src/jobs/web_ui/model.rs",
    "src/jobs/web_ui/next.rs",
    "src/bundle/frame",
    "src/debug_log.rs",
    "src/host/part",
    "src/image/serve/answer.rs",
    "src/image/serve/shelf.rs",
    "src/peer/message.rs",
    "src/peer/script.rs",
    "src/redact",
    "src/run/command.rs",
    // Sources of the generated reference.
    "src/cluster/kubekey.rs",
    "src/error.rs",
    // Tests.
    "src/bundle/sample.rs",
    "src/cluster/sample.rs",
    "src/ledger/model",
    "src/run/scale.rs",
];

/// Matches the code before a string that is not a message: titles (translated by name), fragments (complete only in the section
/// `composed`), command results, and machine-readable text.
const NO_MESSAGE: &str = r#"(?x)(
    (stage|phase|race|Step::new|followed|elsewhere|draft\.image)\(\s?(format!\()?"[^"]*"\)?,
  | title(:|\s=)(\sif\s[^"]*)?
  | (debug|info|println|say|format_description)!\(
  | say!\(\s?in\s[^,]*,
  | (must_use|ignore|bound|asked|settings)\s= | names:
  | Part::(command|wait)\( | Part::(command|wait)\([^;]*",
  | \(\s?"[a-z-]+\.(txt|log|yaml)",
  | write\w*!\([^"]*,
  | (write_str|push_str|print_line|starts_with|strip_prefix|contains|find|replace|replacen|begin|draft\.image)\( | \+=
  | has\(&\[[^\]]*
)\s?&?$"#;

/// Matches shell commands for hosts.
const COMMAND: &str = r"[$\\]|\n[a-z{]|'%s|/bin/sh|(^| )-[a-z-]+ .* -|^(flock|rm|env) ";

/// Matches a sentence in `src/install`, which is full of commands and titles.
const SENTENCE: &str = r"^([^\n]*\.|[a-z{`][^/$|<>\n]* [^/$|<>\n]* [^/$|<>\n]*)$";

/// Templates with so few letters cannot be distinguished from other texts.
pub const FEW: usize = 5;

/// Every template, with the file that it is first found in.
pub fn templates() -> BTreeMap<String, String> {
    let mut files = Vec::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), PASSED_OVER, &mut files);
    files.sort();
    let rules = Rules::new();
    let mut found = BTreeMap::new();
    for (file, code) in files {
        for template in rules.templates(&file, &code) {
            found.entry(template).or_insert_with(|| file.clone());
        }
    }
    found
}

/// Every template of `say!`.
pub fn said() -> BTreeSet<String> {
    let mut files = Vec::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"), &["src/language"], &mut files);
    let call = Regex::new(r#"(?s)say!\(\s*(?:in [^,]+,\s*)?"((?:[^"\\]|\\.)*)""#).unwrap();
    files.iter().flat_map(|(_, code)| call.captures_iter(code)).map(|found| unescaped(&found[1])).collect()
}

struct Rules {
    token: Regex,
    no_message: Regex,
    command: Regex,
    sentence: Regex,
    format: Regex,
    names: Regex,
    constant: Regex,
}

impl Rules {
    fn new() -> Self {
        let regex = |text: &str| Regex::new(text).unwrap();
        Self {
            // Skips comments and character literals; the first group is a string.
            token: regex(r##"(?s)//[^\n]*|r"[^"]*"|r#".*?"#|"((?:[^"\\]|\\.)*)"|'(?:[^'\\\n]|\\[^'\n]+)'|'\\''"##),
            no_message: regex(NO_MESSAGE),
            command: regex(COMMAND),
            sentence: regex(SENTENCE),
            format: regex(r"format!\(\s?$"),
            names: regex(r"(?s)pub const CHECKS.*?\n\];"),
            constant: regex(r"const [A-Z_]+: &str = ?$"),
        }
    }

    fn templates(&self, file: &str, code: &str) -> Vec<String> {
        let code = self.names.replace(code, "");
        let text = |found: regex::Captures| {
            let text = unescaped(found.get(1)?.as_str());
            let at = found.get(0)?.start();
            let before = code[..at].split_whitespace().rev().take(40).collect::<Vec<_>>();
            let before = before.into_iter().rev().collect::<Vec<_>>().join(" ");
            let before = if code[..at].ends_with(char::is_whitespace) { before + " " } else { before };
            let is_error = before.trim_end().ends_with("#[error(");
            let is_format = is_error || self.format.is_match(&before);
            let text = if is_format { text } else { text.replace('{', "{{").replace('}', "}}") };
            (is_error || self.is_message(file, &before, &text)).then_some(text)
        };
        let letters = |text: &String| super::MessageTemplate::new(text).letters >= FEW;
        self.token.captures_iter(&code).filter_map(text).filter(letters).collect()
    }

    fn is_message(&self, file: &str, before: &str, text: &str) -> bool {
        let called = self.format.replace(before, "");
        let commands = ["src/install/", "src/host/", "src/peer/"].iter().any(|folder| file.starts_with(folder));
        let is_command = commands && self.command.is_match(text) && !text.contains('`') && !text.starts_with('-');
        let is_install = file.starts_with("src/install/");
        let is_sentence = !is_install
            || self.sentence.is_match(text) && !self.constant.is_match(before)
            || before
                .rsplit("Port::new(")
                .next()
                .is_some_and(|after| after.len() < 30 && before.contains("Port::new("));
        text.trim().contains(' ') && !self.no_message.is_match(&called) && !is_command && is_sentence
    }
}

/// Unescapes a string literal.
fn unescaped(literal: &str) -> String {
    let mut out = String::new();
    let mut rest = literal;
    while let Some((text, escape)) = rest.split_once('\\') {
        out.push_str(text);
        let letter = escape.chars().next().unwrap_or_default();
        rest = &escape[letter.len_utf8()..];
        match letter {
            // Line continuation.
            '\n' => rest = rest.trim_start(),
            'n' => out.push('\n'),
            't' => out.push('\t'),
            letter => out.push(letter),
        }
    }
    out + rest
}

/// Collects all non-test code.
pub fn collect(folder: &Path, except: &[&str], files: &mut Vec<(String, String)>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).unwrap().to_str().unwrap().to_owned();
        if path.file_stem().is_some_and(|stem| stem == "tests") || except.iter().any(|over| name.starts_with(over)) {
            continue;
        }
        if path.is_dir() {
            collect(&path, except, files);
        } else if name.ends_with(".rs") {
            let text = fs::read_to_string(path).unwrap();
            files.push((name, text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().to_owned()));
        }
    }
}
