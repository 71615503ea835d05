//! Recognizes image references: whole, split into fields, or in the plain lists that often accompany a release.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::images::NamedImage;
use crate::oci::Reference;

/// Maximum length of a reference (distribution project: `NameTotalLengthMax` plus a digest).
const LONGEST: usize = 400;

/// Parses a list with one image per line and `#` comments. Returns `None` if any line is something else.
pub fn in_list(text: &str) -> Option<BTreeSet<NamedImage>> {
    let mut found = BTreeSet::new();
    for (index, line) in text.lines().enumerate() {
        let line = line.split('#').next().unwrap_or_default().trim();
        let word = line.strip_prefix("- ").unwrap_or(line).trim_matches([' ', '"', '\'', ',']);
        if word.is_empty() {
            continue;
        }
        let image = plausible(word)?;
        found.insert(NamedImage { image, place: format!("line {}", index + 1), certain: true });
    }
    (!found.is_empty()).then_some(found)
}

fn text(fields: &Map<String, Value>, key: &str) -> String {
    match fields.get(key) {
        Some(Value::String(text)) => text.trim().to_owned(),
        Some(Value::Number(number)) => number.to_string(),
        _ => String::new(),
    }
}

/// Reads an image written as `repository` with `tag` or `digest`, as in charts and custom resources. `registry` may be a separate field.
pub(super) fn in_parts(fields: &Map<String, Value>) -> Option<Reference> {
    let (tag, digest) = (text(fields, "tag"), text(fields, "digest"));
    if tag.is_empty() && digest.is_empty() {
        return None;
    }
    whole(&text(fields, "registry"), &text(fields, "repository"), &tag, &digest)
}

/// Reads an image written as `image` with `version` or `tag`, with `repository` or `registry` as its prefix.
pub(super) fn with_name(fields: &Map<String, Value>) -> Option<Reference> {
    let either =
        |one: &str, other: &str| [text(fields, one), text(fields, other)].into_iter().find(|text| !text.is_empty());
    let (name, version) = (text(fields, "image"), either("tag", "version")?);
    let (tag, digest) = if version.starts_with("sha256:") { ("", &*version) } else { (&*version, "") };
    let place = either("repository", "registry").or_else(|| name.contains('/').then(String::new))?;
    whole(&place, &name, tag, digest).filter(|_| !name.contains([':', '@']))
}

/// Finds Istio-style images, where `hub` and `tag`, often under `global`, complete each plain `image`.
pub(super) fn below_hub(values: &Value) -> Vec<Reference> {
    fn search(value: &Value, outer: &[String; 3], found: &mut Vec<Reference>) {
        let Some(fields) = value.as_object() else { return };
        let mut own = outer.clone();
        for fields in fields.get("global").and_then(Value::as_object).into_iter().chain([fields]) {
            for (part, key) in own.iter_mut().zip(["hub", "tag", "variant"]) {
                *part = Some(text(fields, key)).filter(|text| !text.is_empty()).unwrap_or(part.clone());
            }
        }
        let ([hub, tag, variant], name) = (&own, text(fields, "image"));
        if !hub.is_empty() && !tag.is_empty() && !name.contains('/') {
            found.extend(whole(hub, &name, format!("{tag}-{variant}").trim_end_matches('-'), ""));
        }
        fields.values().for_each(|value| search(value, &own, found));
    }
    let mut found = Vec::new();
    search(values, &Default::default(), &mut found);
    found
}

/// A reference from its parts.
pub(super) fn whole(registry: &str, repository: &str, tag: &str, digest: &str) -> Option<Reference> {
    let mut image = String::new();
    if !registry.is_empty() {
        image += &format!("{}/", registry.trim_end_matches('/'));
    }
    image += repository;
    if !tag.is_empty() {
        image += &format!(":{tag}");
    }
    if !digest.is_empty() {
        image += &format!("@{digest}");
    }
    (!repository.is_empty() && image.len() <= LONGEST).then(|| image.parse().ok()).flatten()
}

/// Whether a field name suggests an image, as opposed to a related setting such as `imagePullPolicy`.
pub(super) fn is_about_images(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains("image") && !name.contains("pullpolicy") && !name.contains("pull-policy") && !name.contains("secret")
}

/// Parses a reference only if a slash, tag or digest distinguishes it from a plain word.
pub(super) fn plausible(text: &str) -> Option<Reference> {
    let text = text.trim();
    let telling = text.contains(['/', ':', '@']) && text.len() <= LONGEST && !text.starts_with(['/', '.', '-']);
    telling.then(|| text.parse().ok()).flatten()
}

/// Whether `text` is almost certainly a reference: it has a registry host, a path, and a tag or digest.
pub(super) fn is_strong(text: &str) -> bool {
    let Some((host, path)) = text.split_once('/') else { return false };
    let named = host.contains('.') && host.contains(|letter: char| letter.is_ascii_alphabetic()) || host == "localhost";
    let pinned = path.rsplit('/').next().is_some_and(|last| last.contains([':', '@']));
    // host:port/path:tag with a port as the tag is some other kind of address.
    named && pinned && plausible(text).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plain_list_has_an_image_in_each_line() {
        let list = |text: &str| {
            let found = in_list(text)?.into_iter().map(|one| format!("{} {}", one.image, one.place));
            Some(found.collect::<Vec<_>>().join(", "))
        };
        let text = "# of release 2\n\nquay.io/x/web:1\r\n- 'example/worker:2' # queue\n";
        assert_eq!(list(text).as_deref(), Some("docker.io/example/worker:2 line 4, quay.io/x/web:1 line 3"));
        for other in ["", "# none\n", "kind: Pod\n", "quay.io/x/web:1\nsome words\n", "notes\n"] {
            assert_eq!(list(other), None, "{other}");
        }
    }
}
