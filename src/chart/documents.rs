//! The documents of a YAML stream, read as Helm and kubectl read them.

use std::path::Path;

use serde_json::Value;
use serde_saphyr::{DuplicateKeyPolicy, Error, options};

use super::archive::first_line;

/// A parsed YAML document.
#[derive(Debug)]
pub struct ObjectDocument {
    pub value: Value,
    /// The first duplicate key, if any. The last value wins (`sigs.k8s.io/yaml`, `Unmarshal`).
    pub repeated: Option<String>,
}

/// Parses one document. Fails with a one-line reason if the YAML is invalid.
pub fn read(text: &str) -> Result<ObjectDocument, String> {
    let reason = |error: Error| first_line(&error.to_string());
    let error = match serde_saphyr::from_str::<Value>(text) {
        Ok(value) => return Ok(ObjectDocument { value, repeated: None }),
        Err(error) => error,
    };
    let Error::DuplicateMappingKey { key, .. } = error.without_snippet() else { return Err(reason(error)) };
    let repeated = Some(key.clone().unwrap_or_default());
    let options = options! { duplicate_keys: DuplicateKeyPolicy::LastWins };
    let value = serde_saphyr::from_str_with_options::<Value>(text, options).map_err(reason)?;
    Ok(ObjectDocument { value, repeated })
}

/// Splits a stream into documents at lines that start with `---` (YAML 1.2, section 9.1.2).
pub fn split(text: &str) -> Vec<String> {
    let mut documents = vec![String::new()];
    for line in text.lines() {
        match line.strip_prefix("---") {
            Some(rest) if rest.is_empty() || rest.starts_with([' ', '\t', '\r']) => {
                documents.push(format!("{}\n", rest.trim_start()));
            }
            _ => {
                if let Some(last) = documents.last_mut() {
                    last.push_str(line);
                    last.push('\n');
                }
            }
        }
    }
    documents
}

/// Whether a document has nothing but comments.
pub fn is_blank(text: &str) -> bool {
    text.lines().all(|line| line.trim().is_empty() || line.trim_start().starts_with('#'))
}

/// Whether a directory is a kustomization (`pkg/konfig`, `RecognizedKustomizationFileNames`), whose files are not installed as they are.
pub fn is_for_kustomize(folder: &Path) -> bool {
    ["kustomization.yaml", "kustomization.yml", "Kustomization"].iter().any(|name| folder.join(name).is_file())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_last_of_two_equal_keys_counts() {
        let read = |text: &str| read(text).map(|document| (document.value, document.repeated));
        assert_eq!(read("{a: 1, b: {c: 1}}"), Ok((json!({ "a": 1, "b": { "c": 1 } }), None)));
        let twice = "metadata:\n  labels:\n    app: one\n    tier: web\n    app: two\n";
        let labels = json!({ "metadata": { "labels": { "app": "two", "tier": "web" } } });
        assert_eq!(read(twice), Ok((labels, Some("app".into()))));
        assert!(read("{{ broken").is_err());
        assert!(is_blank("# a\n\n  # b\n") && !is_blank("# a\nb: 1\n"));
    }
}
