//! Texts that name images: one reference, its parts, and plain lists, such as people keep beside a release.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::images::NamedImage;
use crate::oci::Reference;

/// Longer texts are no references (distribution project, `NameTotalLengthMax` and a digest).
const LONGEST: usize = 400;

/// The images of a plain list: one in each line, with comments after `#`. `None` where a line says something else.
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

/// `repository` with `tag` or `digest`, as charts and custom resources write an image; `registry` may stand apart.
pub(super) fn in_parts(fields: &Map<String, Value>) -> Option<Reference> {
    let (tag, digest) = (text(fields, "tag"), text(fields, "digest"));
    if tag.is_empty() && digest.is_empty() {
        return None;
    }
    whole(&text(fields, "registry"), &text(fields, "repository"), &tag, &digest)
}

/// `image` with `version` or `tag`, where `repository` or `registry` is what comes before its name.
pub(super) fn with_name(fields: &Map<String, Value>) -> Option<Reference> {
    let either =
        |one: &str, other: &str| [text(fields, one), text(fields, other)].into_iter().find(|text| !text.is_empty());
    let (name, version) = (text(fields, "image"), either("tag", "version")?);
    let (tag, digest) = if version.starts_with("sha256:") { ("", &*version) } else { (&*version, "") };
    let place = either("repository", "registry").or_else(|| name.contains('/').then(String::new))?;
    whole(&place, &name, tag, digest).filter(|_| !name.contains([':', '@']))
}

/// The images of values in which `hub` and `tag`, often those of `global`, complete each plain `image`. Istio writes them so.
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

/// Whether a name says that it names an image; not what merely goes with one (`imagePullPolicy`).
pub(super) fn is_about_images(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains("image") && !name.contains("pullpolicy") && !name.contains("pull-policy") && !name.contains("secret")
}

/// A reference with something that tells it from a plain word: a slash, a tag or a digest.
pub(super) fn plausible(text: &str) -> Option<Reference> {
    let text = text.trim();
    let telling = text.contains(['/', ':', '@']) && text.len() <= LONGEST && !text.starts_with(['/', '.', '-']);
    telling.then(|| text.parse().ok()).flatten()
}

/// A reference that can hardly be anything else: with a registry's host name, a path, and a tag or a digest.
pub(super) fn is_strong(text: &str) -> bool {
    let Some((host, path)) = text.split_once('/') else { return false };
    let named = host.contains('.') && host.contains(|letter: char| letter.is_ascii_alphabetic()) || host == "localhost";
    let pinned = path.rsplit('/').next().is_some_and(|last| last.contains([':', '@']));
    // host:port/path:tag, where the tag is a port, is an address of something else.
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
