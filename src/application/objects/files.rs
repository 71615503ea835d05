//! The files that the pods of a service mount.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::ApplicationObjects;
use crate::application::fill::{FilledValue, KnownSettings, named};
use crate::application::{Service, binary};
use crate::digest::Digest;

/// The source of a mounted file's content.
pub(super) enum Content {
    /// In the ConfigMap of the service, under a key.
    Plain { key: String, text: String },
    /// The value of this secret setting.
    Answer(String),
    /// A key in the Secret of files that contain secret values.
    Hidden(String),
}

impl ApplicationObjects<'_> {
    /// Each file of a service, by its path in the pod.
    pub(super) fn mounted<'s>(&self, service: &'s Service) -> Vec<(&'s str, Content)> {
        let content = |index: usize, source: &str| {
            let plain = |text: &str| Content::Plain { key: format!("file-{index}"), text: self.known.plainly(text) };
            let text = self.files.get(source).map(String::as_str).unwrap_or_default();
            match self.known.fill(source) {
                FilledValue::Secret(name) => Content::Answer(name),
                _ if !named(source).is_empty() => plain(source),
                _ if has_secret(text, self.known) => Content::Hidden(secret_item(source)),
                _ => plain(text),
            }
        };
        service
            .files
            .iter()
            .enumerate()
            .map(|(index, (path, source))| (path.as_str(), content(index, source)))
            .collect()
    }

    pub(super) fn config_map(&self, name: &str, service: &Service) -> Option<Value> {
        let mut fields: BTreeMap<&str, serde_json::Map<String, Value>> = BTreeMap::new();
        for (_, content) in self.mounted(service) {
            let Content::Plain { key, text } = content else { continue };
            let (field, value) =
                binary::base64_of(&text).map_or(("data", text.as_str()), |bytes| ("binaryData", bytes));
            fields.entry(field).or_default().insert(key, json!(value));
        }
        (!fields.is_empty()).then(|| self.object(("v1", "ConfigMap"), &format!("{name}-files"), name, json!(fields)))
    }
}

/// Returns the key of this file in the Secret of files.
pub fn secret_item(source: &str) -> String {
    format!("file-{}", &Digest::of(source.as_bytes()).hex()[..16])
}

/// Whether a template refers to a secret setting.
pub fn has_secret(text: &str, known: &KnownSettings) -> bool {
    named(text).into_iter().any(|name| known.secret.iter().any(|secret| secret == name))
}
