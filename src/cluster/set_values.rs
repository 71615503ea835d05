//! Parses chart values written as pairs such as `service.port=80`, as in KubeKey files (Helm, "The Format and Limitations of --set"). They
//! are converted to a mapping, because every user on a host can read a command line.

use serde_json::{Map, Value};

/// The highest list index that Helm accepts (`pkg/strvals`, `MaxIndex`).
const HIGHEST: usize = 65_536;

/// An invalid pair.
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
pub enum PairError {
    #[error("a pair has no =")]
    NoValue,
    #[error("{key} needs a list index between [ and ]")]
    Index { key: String },
    #[error("{key} has a value, and cannot also have nested keys")]
    Clash { key: String },
}

/// One segment of a key path.
enum ValueStep {
    Key(String),
    /// A 0-based list index.
    Index(usize),
}

/// Whether any pair sets a list element. If so, the list from the values files is needed.
pub fn has_places(pairs: &[String]) -> bool {
    pairs.iter().any(|pair| pair.split('=').next().is_some_and(|key| key.contains('[')))
}

/// Merges all pairs. `files` has the merged values files: as in Helm, setting one list element keeps the others. Errors name only keys,
/// because values may be secrets.
pub fn mapping(pairs: &[String], files: &Value) -> Result<Value, PairError> {
    let mut all = Value::Object(Map::new());
    for pair in pairs.iter().flat_map(|text| split(text, ',')).filter(|pair| !pair.trim().is_empty()) {
        let (key, value) = pair.split_once('=').ok_or(PairError::NoValue)?;
        set(&mut all, Some(files), &steps(key.trim())?, typed(value))
            .ok_or_else(|| PairError::Clash { key: key.to_owned() })?;
    }
    Ok(all)
}

/// Splits a key such as `ingress.hosts[0].host` into steps.
fn steps(key: &str) -> Result<Vec<ValueStep>, PairError> {
    let unclear = || PairError::Index { key: key.to_owned() };
    let mut steps = Vec::new();
    for part in split(key, '.') {
        let (name, places) = part.split_at(part.find('[').unwrap_or(part.len()));
        if !name.is_empty() || places.is_empty() {
            steps.push(ValueStep::Key(plain(name)));
        }
        let mut rest = places;
        while !rest.is_empty() {
            let (place, behind) = rest.strip_prefix('[').and_then(|rest| rest.split_once(']')).ok_or_else(unclear)?;
            let place = place.trim().parse().ok().filter(|place| *place <= HIGHEST).ok_or_else(unclear)?;
            steps.push(ValueStep::Index(place));
            rest = behind;
        }
    }
    Ok(steps)
}

/// Sets the value at `steps`. Returns `None` if it conflicts with an existing value.
fn set(at: &mut Value, files: Option<&Value>, steps: &[ValueStep], value: Value) -> Option<()> {
    let Some((step, rest)) = steps.split_first() else {
        *at = value;
        return Some(());
    };
    match step {
        ValueStep::Key(name) => {
            if at.is_null() {
                *at = Value::Object(Map::new());
            }
            let inner = at.as_object_mut()?.entry(name.clone()).or_insert(Value::Null);
            set(inner, files.and_then(|files| files.get(name)), rest, value)
        }
        ValueStep::Index(place) => {
            if at.is_null() {
                // This list replaces the whole list from the files, so start from a copy.
                *at = files.filter(|files| files.is_array()).cloned().unwrap_or_else(|| Value::Array(Vec::new()));
            }
            let list = at.as_array_mut()?;
            if list.len() <= *place {
                list.resize(place + 1, Value::Null);
            }
            set(list.get_mut(*place)?, None, rest, value)
        }
    }
}

/// Splits at separators that are neither escaped nor inside braces. Keeps the backslashes.
fn split(text: &str, separator: char) -> Vec<String> {
    let (mut parts, mut escaped, mut depth) = (vec![String::new()], false, 0u32);
    for letter in text.chars() {
        match letter {
            '{' if !escaped => depth += 1,
            '}' if !escaped => depth = depth.saturating_sub(1),
            _ => {}
        }
        if letter == separator && !escaped && depth == 0 {
            parts.push(String::new());
        } else if let Some(part) = parts.last_mut() {
            part.push(letter);
        }
        escaped = letter == '\\' && !escaped;
    }
    parts
}

/// Removes backslash escapes.
fn plain(text: &str) -> String {
    let mut letters = text.chars();
    let mut plain = String::with_capacity(text.len());
    while let Some(letter) = letters.next() {
        plain.push(if letter == '\\' { letters.next().unwrap_or(letter) } else { letter });
    }
    plain
}

/// Parses a value as Helm does: numbers, true, false and null are typed, and braces enclose a list.
fn typed(text: &str) -> Value {
    if let Some(list) = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
        let parts = if list.is_empty() { Vec::new() } else { split(list, ',') };
        return parts.iter().map(|part| typed(part)).collect();
    }
    match text {
        "true" => true.into(),
        "false" => false.into(),
        "null" => Value::Null,
        // A value with a leading zero stays a string, such as a file mode or a phone number.
        _ if text != "0" && text.starts_with('0') => plain(text).into(),
        _ => text.parse::<i64>().map_or_else(|_| plain(text).into(), Value::from),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn of(pairs: &[&str]) -> Result<Value, PairError> {
        mapping(&pairs.iter().map(|pair| (*pair).to_owned()).collect::<Vec<_>>(), &Value::Null)
    }

    #[test]
    fn pairs_are_read_as_helm_reads_them() {
        assert_eq!(
            of(&[
                "service.port=80,service.type=NodePort",
                "a=true",
                r"n.kubernetes\.io/role=x\,y",
                "l={1,b}",
                "m=0644"
            ]),
            Ok(json!({
                "service": { "port": 80, "type": "NodePort" }, "a": true,
                "n": { "kubernetes.io/role": "x,y" }, "l": [1, "b"], "m": "0644",
            }))
        );
        assert_eq!(of(&["a=1", "a=2"]), Ok(json!({ "a": 2 })));
        assert_eq!(of(&["secret"]), Err(PairError::NoValue));
        for key in ["a[x]", "a[0", "a[0]b", "a[99999]"] {
            assert_eq!(of(&[&format!("{key}=1")]), Err(PairError::Index { key: key.into() }));
        }
        assert_eq!(of(&["a=1", "a.b=2"]), Err(PairError::Clash { key: "a.b".into() }));
    }

    #[test]
    fn one_place_of_a_list_is_set_and_the_others_stay() {
        assert_eq!(
            of(&["ingress.hosts[0].host=shop.example.com,ingress.hosts[0].paths[1]=/b", "a[1]=x"]),
            Ok(json!({
                "ingress": { "hosts": [{ "host": "shop.example.com", "paths": [null, "/b"] }] }, "a": [null, "x"],
            }))
        );
        let files = json!({ "hosts": [{ "host": "a", "tls": true }, { "host": "b" }], "other": [1] });
        let pairs = ["hosts[0].host=c".to_owned()];
        let wanted = json!({ "hosts": [{ "host": "c", "tls": true }, { "host": "b" }] });
        assert_eq!(mapping(&pairs, &files), Ok(wanted));
        assert!(has_places(&pairs) && !has_places(&["a=[0]".to_owned()]));
    }
}
