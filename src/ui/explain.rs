//! A field of a file, explained.

use serde_json::Value;

use crate::jobs::config::explain::Explained;
use crate::language::fields::meaning;
use crate::language::lines::{cells, wrap};
use crate::language::{message, word};
use crate::say;
use crate::yaml::YamlField;

/// Longest line of prose.
const WIDTH: usize = 100;

/// Describes the field with its default, its values and its subfields. With `recursive`, shows the whole tree below it.
pub fn explained(explained: &Explained, recursive: bool) -> String {
    let field = &explained.field;
    let mut out = String::new();
    head(&say!("KIND"), explained.kind, &mut out);
    if !field.path.is_empty() {
        head(&say!("FIELD"), &field.path, &mut out);
        head(&say!("TYPE"), &kind(&field.kind), &mut out);
        match (field.required, &field.default) {
            (true, _) => head(&say!("REQUIRED"), &say!("yes"), &mut out),
            (false, Some(default)) => head(&say!("DEFAULT"), &plain(default), &mut out),
            (false, None) => {}
        }
    }
    if !field.meaning.is_empty() {
        out.push('\n');
        prose(&meaning(&field.meaning), 0, &mut out);
    }
    if field.secret {
        let secret = say!("A secret: it is never shown, logged or journalled.");
        out.push_str(&format!("\n{secret}\n"));
    }
    if let Some(after) = &explained.after_change {
        let title = say!("AFTER A CHANGE IN THE FILE OF A RUNNING CLUSTER");
        out.push_str(&format!("\n{title}\n"));
        prose(&change(after), 2, &mut out);
    }
    if !field.choices.is_empty() {
        out.push_str(&format!("\n{}\n", say!("VALUES")));
        let width = field.choices.iter().map(|choice| choice.value.len()).max().unwrap_or_default();
        for choice in &field.choices {
            out.push_str(format!("  {:width$}  {}", choice.value, meaning(&choice.meaning)).trim_end());
            out.push('\n');
        }
    }
    if !field.fields.is_empty() {
        out.push_str(&format!("\n{}\n", say!("FIELDS")));
        match recursive {
            true => tree(&field.fields, 2, &mut out),
            false => field.fields.iter().for_each(|field| {
                out.push_str(&format!("  {}\n", line(field)));
                prose(&meaning(&field.meaning), 6, &mut out);
            }),
        }
    }
    out.trim_end().to_owned()
}

fn head(name: &str, value: &str, out: &mut String) {
    let space = 10usize.saturating_sub(cells(name));
    out.push_str(&format!("{name}{:space$}{value}\n", ""));
}

/// Translates a type such as `list of string` into the current language.
fn kind(english: &str) -> String {
    match (english.strip_prefix("list of "), english.strip_prefix("map of ")) {
        (Some(elements), _) => say!("list of {elements}", elements = kind(elements)),
        (_, Some(values)) => say!("map of {values}", values = kind(values)),
        _ => word(english).into_owned(),
    }
}

/// Translates the job's description of a change: `kk apply: …`, `refused: …. Instead: …` or `nothing: …`.
fn change(english: &str) -> String {
    if let Some(how) = english.strip_prefix("kk apply: ") {
        return say!("kk apply: {how}", how = meaning(how));
    }
    if let Some(whom) = english.strip_prefix("nothing: ") {
        return say!("nothing: {whom}", whom = meaning(whom));
    }
    match english.strip_prefix("refused: ").and_then(|rest| rest.split_once(". Instead: ")) {
        Some((reason, instead)) => {
            say!("refused: {reason}. Instead: {instead}", reason = message(reason), instead = message(instead))
        }
        None => english.to_owned(),
    }
}

fn tree(fields: &[YamlField], indent: usize, out: &mut String) {
    for field in fields {
        out.push_str(&format!("{:indent$}{}\n", "", line(field)));
        tree(&field.fields, indent + 2, out);
    }
}

/// `port: integer, default 6443`
fn line(field: &YamlField) -> String {
    let mut text = format!("{}: {}", field.name(), kind(&field.kind));
    match (field.required, &field.default) {
        (true, _) => text.push_str(&say!(", required")),
        (false, Some(default)) => {
            let default = plain(default);
            text.push_str(&say!(", default {default}", default));
        }
        (false, None) => {}
    }
    text
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned)
}

fn prose(text: &str, indent: usize, out: &mut String) {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for line in wrap(&text, WIDTH.saturating_sub(indent)).lines() {
        out.push_str(&format!("{:indent$}{line}\n", ""));
    }
}
