//! Wraps plain manifests in a chart.

use std::io;

use serde::Deserialize;
use serde_json::Value;

use crate::chart::folder::archive;

/// Why manifests cannot become a chart.
#[derive(Debug, thiserror::Error)]
pub enum PackedObjectsError {
    #[error("invalid YAML: {reason}")]
    Yaml { reason: String },
    #[error("it cannot be packed")]
    Pack(#[from] io::Error),
}

/// Builds a chart that renders these texts unchanged. CRDs go into the chart's CRD directory, because they must exist before their objects.
/// Fails if a text is invalid YAML.
pub fn packed(name: &str, texts: &[String]) -> Result<Vec<u8>, PackedObjectsError> {
    let (mut kinds, mut objects) = (String::new(), String::new());
    for text in texts {
        for document in documents(text) {
            let into = if is_kind(&document)? { &mut kinds } else { &mut objects };
            into.push_str("---\n");
            into.push_str(&document);
        }
    }
    chart(name, "description: Manifests of the cluster file, as kk has packed them\n", objects, kinds)
}

/// Builds a chart from the objects that `kk` generated for an application version.
pub fn packed_objects(name: &str, version: &str, objects: &[Value]) -> Result<Vec<u8>, PackedObjectsError> {
    // JSON is YAML.
    let objects = objects.iter().map(|object| format!("---\n{object}\n")).collect();
    chart(name, &format!("appVersion: {}\n", Value::from(version)), objects, String::new())
}

fn chart(name: &str, about: &str, objects: String, kinds: String) -> Result<Vec<u8>, PackedObjectsError> {
    let chart = format!("apiVersion: v2\nname: {name}\nversion: 1.0.0\n{about}");
    let template = "{{ .Files.Get \"objects.yaml\" }}\n".to_owned();
    let mut files = vec![("Chart.yaml", chart), ("objects.yaml", objects), ("templates/objects.yaml", template)];
    if !kinds.is_empty() {
        files.push(("crds/kinds.yaml", kinds));
    }
    Ok(archive(name, files.into_iter().map(|(path, text)| (path.to_owned(), text)))?)
}

/// Splits a text into documents, each ending in a newline. A line that starts with `---` separates them (YAML 1.2.2, 9.1.2).
fn documents(text: &str) -> Vec<String> {
    let mut documents = vec![String::new()];
    for line in text.lines() {
        let parts = line.strip_prefix("---").filter(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace));
        match (parts, documents.last_mut()) {
            // What follows on the same line belongs to the document, such as a comment.
            (Some(rest), _) => {
                documents.push(if rest.trim().is_empty() { String::new() } else { format!("{}\n", rest.trim_start()) })
            }
            (None, Some(document)) => {
                document.push_str(line);
                document.push('\n');
            }
            (None, None) => {}
        }
    }
    let says = |document: &String| {
        document
            .lines()
            .any(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#') && line.trim() != "...")
    };
    documents.retain(says);
    documents
}

#[derive(Deserialize)]
struct ObjectHead {
    #[serde(default)]
    kind: String,
}

fn is_kind(document: &str) -> Result<bool, PackedObjectsError> {
    let head: ObjectHead = serde_saphyr::from_str(document).map_err(|error| PackedObjectsError::Yaml {
        reason: error.to_string().lines().next().unwrap_or_default().to_owned(),
    })?;
    Ok(head.kind == "CustomResourceDefinition")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::io::Read;

    use super::*;

    fn files(chart: &[u8]) -> BTreeMap<String, String> {
        let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(chart));
        let entries = archive.entries().unwrap().map(Result::unwrap);
        let read = |mut entry: tar::Entry<'_, flate2::read::GzDecoder<&[u8]>>| {
            let mut text = String::new();
            entry.read_to_string(&mut text).unwrap();
            (entry.path().unwrap().display().to_string(), text)
        };
        entries.map(read).collect()
    }

    #[test]
    fn kinds_come_before_what_is_of_them() {
        let text = "# first\n---\nkind: ConfigMap\ndata: {a: \"{{ x }}\\n---x\"}\n--- # second\nkind: CustomResourceDefinition\n---\n";
        let chart = packed("sample", &[text.to_owned(), "kind: Secret".to_owned()]).unwrap();
        let files = files(&chart);
        assert_eq!(files["sample/crds/kinds.yaml"], "---\n# second\nkind: CustomResourceDefinition\n");
        let objects = &files["sample/objects.yaml"];
        assert_eq!(objects, "---\nkind: ConfigMap\ndata: {a: \"{{ x }}\\n---x\"}\n---\nkind: Secret\n");
        assert_eq!(packed("sample", &[text.to_owned()]).unwrap(), packed("sample", &[text.to_owned()]).unwrap());
        assert!(packed("sample", &["a: [".to_owned()]).is_err());
    }
}
