//! Multi-line secrets: private keys, and the data of Kubernetes Secrets.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

/// Maximum lines of a private key, so that a truncated key does not hide the rest of a log.
const LONGEST_KEY: usize = 300;

/// Maximum size of a Secret: etcd accepts at most 1.5 MiB.
const LONGEST_SECRET: usize = 2 << 20;

/// `kind: Secret` as a line of YAML or JSON.
static SECRET_LINE: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r#"(?m)^(?P<lead>[ ]*(?:- )?)["']?kind["']?:[ ]*["']?Secret["']?,?[ \r]*$"#).ok());

/// `kind: Secret` inside a line, with or without escaped quotes, and the objects that contain the secret data.
static SECRET_INSIDE: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r#"\\*"kind\\*":\s?\\*"Secret\\*""#).ok());
static DATA_INSIDE: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r#"\\*"(?:data|stringData)\\*":\s?\{([^{}\n]*)\}?"#).ok());

/// Adds the lines of private keys and the values of Secrets.
pub(super) fn find(text: &str, found: &mut Vec<Range<usize>>) {
    keys(text, found);
    if !text.contains("Secret") {
        return;
    }
    if let Some(line) = &*SECRET_LINE {
        let mut done = 0;
        for captures in line.captures_iter(text) {
            if let Some(lead) = captures.name("lead").filter(|lead| lead.start() >= done) {
                done = data(text, done, lead.start(), lead.len(), found);
            }
        }
    }
    if let (Some(inside), Some(data)) = (&*SECRET_INSIDE, &*DATA_INSIDE) {
        let mut done = 0;
        for one in inside.find_iter(text) {
            if one.start() < done {
                continue;
            }
            let start = text[..one.start()].rfind('\n').map_or(0, |at| at + 1);
            done = text[one.end()..].find('\n').map_or(text.len(), |at| one.end() + at);
            let values = data.captures_iter(&text[start..done]).filter_map(|found| found.get(1));
            found.extend(values.map(|values| start + values.start()..start + values.end()));
        }
    }
}

/// Finds everything from `-----BEGIN … PRIVATE KEY-----` to the end marker, on one line or many.
fn keys(text: &str, found: &mut Vec<Range<usize>>) {
    let is_end = |line: &str| line.find("-----END ").filter(|at| line[*at..].contains("PRIVATE KEY"));
    let (mut at, mut headless_done) = (0, 0);
    while let Some(start) = text[at..].find("PRIVATE KEY").map(|found| at + found) {
        // Only the key type comes between the dashes and these words.
        let near = text.floor_char_boundary(start.saturating_sub(40)).max(at);
        let line = text[near..start].rfind('\n').map_or(near, |at| near + at + 1);
        let begin = text[line..start].rfind("-----BEGIN ").map(|begin| line + begin);
        if let Some(begin) = begin {
            let mut end = begin;
            for line in text[begin..].split_inclusive('\n').take(LONGEST_KEY) {
                if let Some(last) = is_end(line) {
                    // Include the trailing dashes.
                    let behind = &line[last + "-----END ".len()..];
                    let close = behind.find("-----").map_or(behind.trim_end().len(), |at| at + 5);
                    end += last + "-----END ".len() + close;
                    break;
                }
                end += line.len();
            }
            found.push(begin..end);
            at = end.max(start + 1);
        } else {
            if text[line..start].contains("-----END ") {
                let line = text[headless_done..start].rfind('\n').map_or(headless_done, |at| headless_done + at + 1);
                found.push(headless(&text[headless_done..], line - headless_done) + headless_done..start);
                headless_done = start;
            }
            at = start + 1;
        }
    }
}

/// Returns the start of a key whose first lines were cut off.
fn headless(text: &str, end: usize) -> usize {
    let is_key = |line: &&str| {
        let word = line.trim().rsplit(' ').next().unwrap_or_default();
        word.len() > 3 && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte))
    };
    let lines = text[..end].split_inclusive('\n').rev().take(LONGEST_KEY).take_while(is_key);
    end - lines.map(str::len).sum::<usize>()
}

/// Adds the values below `data:` and `stringData:` in the object that has a line at `at` and keys indented by `indent`. The object starts
/// after `from`. Returns its end.
fn data(text: &str, from: usize, at: usize, indent: usize, found: &mut Vec<Range<usize>>) -> usize {
    let depth = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
    let inside = |line: &&str| {
        let bare = line.trim();
        !bare.starts_with("---") && (bare.is_empty() || depth(line) >= indent)
    };
    // The object starts at a list dash, or after a line with less indentation.
    let mut start = at;
    for line in text[from..at].split_inclusive('\n').rev().take_while(inside) {
        if text[start..].starts_with(&" ".repeat(indent.saturating_sub(2))) && is_item(&text[start..], indent) {
            break;
        }
        start -= line.len();
        if at - start > LONGEST_SECRET {
            break;
        }
    }
    let mut hiding = false;
    let mut offset = start;
    for (number, line) in text[start..].split_inclusive('\n').take_while(inside).enumerate() {
        let (line_depth, end) = (depth(line), offset + line.trim_end().len());
        if number > 0 && offset > at && is_item(line, indent) || offset - start > 2 * LONGEST_SECRET {
            break;
        }
        if line_depth == indent && !line.trim().is_empty() && !line.trim().starts_with('}') {
            let key = line.trim_start_matches([' ', '-']).trim_start_matches(['"', '\'']);
            hiding = ["data", "stringData"].iter().any(|name| {
                key.strip_prefix(name).is_some_and(|rest| rest.trim_start_matches(['"', '\'']).starts_with(':'))
            });
            // `data: {password: aGk=}`
            if hiding
                && let Some(open) = line.find('{')
                && open + 1 < line.trim_end().len()
            {
                found.push(offset + open + 1..end);
            }
        } else if hiding && line_depth > indent {
            // Entry names are not secret. A line without a name continues the entry above.
            let value = line.find(": ").filter(|_| line_depth <= indent + 4).map_or(line_depth, |colon| colon + 2);
            if offset + value < end {
                found.push(offset + value..end);
            }
        }
        offset += line.len();
    }
    offset
}

/// Whether a line starts a list item whose keys have this indentation.
fn is_item(line: &str, indent: usize) -> bool {
    indent >= 2 && line.get(indent - 2..indent) == Some("- ") && line[..indent - 2].trim().is_empty()
}
