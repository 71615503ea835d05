//! Selects images of a bundle by pattern.

use crate::bundle::Inventory;
use crate::error::{JobError, Kind};
use crate::oci::{Image, Reference, reference};

/// Returns the images that match any pattern, in inventory order; all images if there is no pattern.
///
/// A pattern is a full reference or its trailing path components (`pause:3.10` matches `registry.k8s.io/pause:3.10`); without a tag, it
/// matches all tags. A pattern may also use `*` as a wildcard.
pub fn choose<'a>(inventory: &'a Inventory, patterns: &[String]) -> Result<Vec<&'a Image>, JobError> {
    let unknown: Vec<String> = patterns
        .iter()
        .filter(|pattern| !inventory.images.iter().any(|image| names(pattern, &image.reference)))
        .map(|pattern| format!("no image of the bundle is named {pattern}"))
        .collect();
    if !unknown.is_empty() {
        return Err(JobError::new(Kind::Usage, "the bundle does not have all the named images")
            .details(unknown)
            .hint("kk artifact images list shows the images of the bundle"));
    }
    let chosen = |image: &&Image| patterns.is_empty() || patterns.iter().any(|one| names(one, &image.reference));
    Ok(inventory.images.iter().filter(chosen).collect())
}

/// Whether a pattern matches this image.
fn names(pattern: &str, reference: &str) -> bool {
    if pattern.contains('*') {
        return matches(pattern, reference);
    }
    let Ok(image) = reference.parse::<Reference>() else { return pattern == reference };
    if pattern == reference || pattern.parse() == Ok(image.clone()) {
        return true;
    }
    let (name, tag, digest) = reference::split(pattern);
    let ends = image.name().strip_suffix(name).is_some_and(|before| before.is_empty() || before.ends_with('/'));
    let is_it = |digest: &str| image.digest().is_some_and(|own| own.to_string() == digest);
    !name.is_empty() && ends && tag.is_none_or(|tag| image.tag() == Some(tag)) && digest.is_none_or(is_it)
}

/// Whether a text matches a pattern with `*` wildcards.
fn matches(pattern: &str, text: &str) -> bool {
    let mut pieces = pattern.split('*');
    let Some(mut rest) = text.strip_prefix(pieces.next().unwrap_or_default()) else { return false };
    let mut last = None;
    for piece in pieces {
        if let Some(piece) = last.replace(piece) {
            match rest.split_once(piece) {
                Some((_, after)) => rest = after,
                None => return false,
            }
        }
    }
    rest.ends_with(last.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn images_are_named_by_their_last_folders() {
        let nginx = "docker.io/library/nginx:1.29";
        for pattern in ["nginx", "nginx:1.29", "library/nginx", nginx, "docker.io/*", "*nginx*", "*", "*:1.29", "d*x*9"]
        {
            assert!(names(pattern, nginx), "{pattern}");
        }
        for pattern in
            ["nginx:1.28", "quay.io/library/nginx", "inx", ":1.29", "quay.io/*", "*:1.2", "*nginx", "No Name", ""]
        {
            assert!(!names(pattern, nginx), "{pattern}");
        }
        assert!(!matches("ab*ba", "aba"), "nothing counts twice");
        let digest = format!("sha256:{}", "0".repeat(64));
        let pinned = format!("quay.io/x/web@{digest}");
        assert!(names("web", &pinned) && names(&format!("web@{digest}"), &pinned));
        assert!(!names(&format!("nginx@{digest}"), nginx) && !names("web:1", &pinned));
    }
}
