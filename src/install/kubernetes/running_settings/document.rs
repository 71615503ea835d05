//! Configuration documents: compared the way Kubernetes reads them, and written only if they differ.

use serde_json::{Map, Value};

use crate::cluster::expose;
use crate::host::part::Content;
use crate::host::part::file_changes::FileChange;
use crate::install::{InstallError, config};

/// Returns the document with these settings merged on top.
pub fn with(base: &Value, settings: &Value) -> Value {
    let mut document = base.as_object().cloned().unwrap_or_default();
    config::merge(&mut document, settings.as_object().unwrap_or(&Map::new()));
    Value::Object(document)
}

/// Whether two documents are equivalent. Empty lists and objects count as absent, and `5m` equals `5m0s`.
pub fn same(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Object(left), Value::Object(right)) => {
            let of = |object: &Map<String, Value>, key: &String| object.get(key).cloned().unwrap_or_default();
            left.keys().chain(right.keys()).all(|key| same(&of(left, key), &of(right, key)))
        }
        (Value::Array(left), Value::Array(right)) => {
            left.len() == right.len() && left.iter().zip(right).all(|(left, right)| same(left, right))
        }
        (Value::Number(left), Value::Number(right)) => left == right || left.as_f64() == right.as_f64(),
        (Value::String(left), Value::String(right)) => {
            left == right || matches!((duration(left), duration(right)), (Some(left), Some(right)) if left == right)
        }
        _ => one == other || (says_nothing(one) && says_nothing(other)),
    }
}

fn says_nothing(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Array(items) => items.is_empty(),
        Value::Object(object) => object.values().all(says_nothing),
        _ => false,
    }
}

/// Parses a Go duration (`1h30m`, `0.5s`) into nanoseconds.
fn duration(text: &str) -> Option<i128> {
    const UNITS: [(&str, f64); 8] =
        [("ns", 1.0), ("us", 1e3), ("µs", 1e3), ("μs", 1e3), ("ms", 1e6), ("s", 1e9), ("m", 6e10), ("h", 3.6e12)];
    let mut rest = text;
    let mut sum = 0.0;
    while !rest.is_empty() {
        let digits = rest.find(|letter: char| !letter.is_ascii_digit() && letter != '.')?;
        let (number, behind) = rest.split_at(digits);
        let end = behind.find(|letter: char| letter.is_ascii_digit() || letter == '.').unwrap_or(behind.len());
        let (unit, next) = behind.split_at(end);
        sum += number.parse::<f64>().ok()? * UNITS.iter().find(|(name, _)| *name == unit)?.1;
        rest = next;
    }
    (!text.is_empty()).then_some(sum as i128)
}

/// Serializes a document with its keys in the order that Kubernetes uses.
pub fn text(document: &Value) -> Result<String, InstallError> {
    let mut document = document.clone();
    document.sort_all_objects();
    let text = config::yaml_stream("settings", &[document])?;
    Ok(text.strip_prefix("---\n").map(str::to_owned).unwrap_or(text))
}

/// Wraps text generated from these settings; it is secret if any of them is.
pub fn content(text: String, settings: &[&Value]) -> Content {
    match settings.iter().any(|settings| expose::holds_secret(settings)) {
        true => Content::Secret(text.into()),
        false => Content::Plain(text),
    }
}

/// Returns both versions of a changed document for a dry run, without secrets. `None` if only secrets differ.
pub fn change(now: &Value, then: &Value) -> Result<Option<FileChange>, InstallError> {
    let shown = |document: &Value| {
        let mut document = document.clone();
        expose::hide(&mut document);
        text(&document)
    };
    let (now, then) = (shown(now)?, shown(then)?);
    Ok((now != then).then_some(FileChange { now: Some(now), then }))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn documents_are_compared_as_kubernetes_reads_them() {
        let live = json!({"a": "5m0s", "b": {}, "c": 1, "d": null, "e": {"f": []}, "g": "0s"});
        assert!(same(&live, &json!({"c": 1.0, "a": "300s", "g": "0s", "h": []})));
        for other in [json!({"a": "5m1s"}), json!({"a": "5m0s", "c": 1, "g": "0s", "b": false}), json!({"c": 1})] {
            assert!(!same(&live, &other), "{other}");
        }
        assert!(!same(&json!("5"), &json!("5s")));
        assert!(!same(&json!(["a", "b"]), &json!(["b", "a"])));
    }

    #[test]
    fn durations_are_read_as_go_reads_them() {
        assert_eq!(duration("1h30m"), duration("5400s"));
        assert_eq!(duration("1.5ms"), Some(1_500_000));
        for text in ["", "5", "m", "5 m", "5d", "-5s", "1.2.3s"] {
            assert_eq!(duration(text), None, "{text}");
        }
    }

    #[test]
    fn a_change_is_shown_without_its_secrets() {
        let args = |secret: &str, level: &str| json!({"extraArgs": [{"name": "oidc-client-secret", "value": secret}, {"name": "v", "value": level}]});
        let change = change(&args("one", "2"), &args("two", "3")).unwrap().unwrap();
        let texts = format!("{}{}", change.now.unwrap(), change.then);
        assert!(!texts.contains("one") && !texts.contains("two") && texts.contains('3'), "{texts}");
        assert_eq!(super::change(&args("one", "2"), &args("two", "2")).unwrap(), None);
        assert!(matches!(content(String::new(), &[&args("one", "2")]), Content::Secret(_)));
    }
}
