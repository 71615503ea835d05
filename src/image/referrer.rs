//! Referrers: manifests, such as signatures, that name an image as their subject.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::digest::Digest;

/// The descriptor of a manifest that names another as its subject (distribution specification, "Listing Referrers").
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Referrer {
    pub media_type: String,
    pub digest: Digest,
    pub size: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub artifact_type: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub annotations: BTreeMap<String, String>,
}

/// The fields of a manifest that its descriptor repeats.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ReferringManifest {
    subject: Option<ReferredSubject>,
    artifact_type: Option<String>,
    config: Option<Config>,
    annotations: Option<BTreeMap<String, String>>,
}

#[derive(Deserialize)]
struct ReferredSubject {
    digest: Digest,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Config {
    media_type: String,
}

impl Referrer {
    /// Returns a manifest's subject and its own referrer descriptor; `None` if it has no subject.
    pub fn read(digest: Digest, media_type: &str, bytes: &[u8]) -> Option<(Digest, Self)> {
        let manifest: ReferringManifest = serde_json::from_slice(bytes).ok()?;
        let own = manifest.artifact_type.filter(|own| !own.is_empty());
        let referrer = Self {
            media_type: media_type.to_owned(),
            digest,
            size: bytes.len() as u64,
            artifact_type: own.or(manifest.config.map(|config| config.media_type)),
            annotations: manifest.annotations.unwrap_or_default(),
        };
        Some((manifest.subject?.digest, referrer))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(fields: &str) -> Option<(Digest, Referrer)> {
        Referrer::read(Digest::of(b"x"), "m", format!(r#"{{"schemaVersion":2{fields}}}"#).as_bytes())
    }

    #[test]
    fn a_manifest_is_listed_by_its_type_and_with_its_annotations() {
        let image = Digest::of(b"image");
        let subject = format!(r#","subject":{{"mediaType":"m","digest":"{image}","size":3}}"#);
        let config = r#","config":{"mediaType":"application/vnd.example+json","digest":"x","size":1}"#;
        let kind = |fields: &str| read(&format!("{subject}{fields}")).unwrap().1.artifact_type;

        let (found, referrer) = read(&format!(r#"{subject}{config},"annotations":{{"a":"b"}}"#)).unwrap();
        assert_eq!((found, referrer.annotations), (image, BTreeMap::from([("a".to_owned(), "b".to_owned())])));
        assert_eq!(referrer.artifact_type.as_deref(), Some("application/vnd.example+json"));
        assert_eq!(kind(&format!(r#"{config},"artifactType":"own""#)).as_deref(), Some("own"));
        assert_eq!(kind(&format!(r#"{config},"artifactType":"""#)).as_deref(), Some("application/vnd.example+json"));
        // An index has no configuration.
        assert_eq!(kind(r#","annotations":null"#), None);
    }

    #[test]
    fn what_names_no_subject_refers_to_nothing() {
        assert_eq!(read(""), None);
        assert_eq!(Referrer::read(Digest::of(b"x"), "m", b"no JSON"), None);
    }
}
