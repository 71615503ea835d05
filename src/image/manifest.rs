//! Parses image indexes and manifests, keeping the original bytes.
//!
//! An image is identified by the digest of those bytes, so nothing is ever serialized again. Formats: image specification, image-index.md
//! and manifest.md, and Docker's manifest list and schema 2, which have the same structure.

use bytes::Bytes;
use oci_distribution::manifest as oci;

use crate::digest::Digest;
use crate::oci::Platform;

use crate::printable;

/// The largest index, manifest or configuration that is read. Registries cap manifests at 4 MiB.
pub const LARGEST_DOCUMENT: u64 = 8 << 20;

/// The limit on entries or layers, above that of any real image.
const MOST_ENTRIES: usize = 4096;

/// The limit on the total size of an image's blobs, above that of any real image.
const LARGEST_IMAGE: u64 = 1 << 40;

/// The longest media type (RFC 6838, section 4.2: twice 127 characters and a slash).
const LONGEST_MEDIA_TYPE: usize = 255;

/// Media types of configurations that specify a platform. Images older than 2016 use the last one.
const CONFIGURATIONS: [&str; 3] =
    [oci::IMAGE_CONFIG_MEDIA_TYPE, oci::IMAGE_DOCKER_CONFIG_MEDIA_TYPE, "application/octet-stream"];

/// The media type of an empty artifact configuration (image specification, manifest.md, "Guidance for an Empty Descriptor").
const EMPTY: &str = "application/vnd.oci.empty.v1+json";

/// The media types to request, indexes first.
pub const ACCEPTED: [&str; 4] = [
    oci::OCI_IMAGE_INDEX_MEDIA_TYPE,
    oci::IMAGE_MANIFEST_LIST_MEDIA_TYPE,
    oci::OCI_IMAGE_MEDIA_TYPE,
    oci::IMAGE_MANIFEST_MEDIA_TYPE,
];

/// Why a document could not be read.
#[derive(Debug, thiserror::Error)]
pub enum DocumentError {
    #[error("it is larger than {LARGEST_DOCUMENT} bytes")]
    TooLarge,
    #[error("it is not a manifest of a known shape: {0}")]
    Shape(String),
    #[error("its media type \"{media_type}\" is not supported")]
    MediaType { media_type: String },
    #[error("its announced type is \"{announced}\", but its own type is \"{own}\"")]
    Contradiction { announced: String, own: String },
    #[error(
        "its schema version is {version}; only 2 is supported. Such images are older than 2017: build or pull the \
         image again"
    )]
    SchemaVersion { version: u64 },
    #[error("it has {count} entries; at most {MOST_ENTRIES} are read")]
    TooMany { count: usize },
    #[error("entry {position} has the digest \"{digest}\"; only sha256 is supported")]
    Digest { position: usize, digest: String },
    #[error("entry {position} has the size {size}")]
    Size { position: usize, size: i64 },
    #[error("it declares more than {} GiB of blobs", LARGEST_IMAGE >> 30)]
    Huge,
    #[error("entry {position} has the media type \"{media_type}\", which can be none")]
    EntryType { position: usize, media_type: String },
    #[error("entry {position} is for the platform \"{platform}\", which can be none")]
    Platform { position: usize, platform: String },
    #[error("the index says that {digest} has {told} bytes, and it has {found}")]
    Length { digest: Digest, told: u64, found: u64 },
    #[error("its indexes name indexes, more than {depth} deep")]
    Depth { depth: usize },
}

impl From<serde_json::Error> for DocumentError {
    /// Parser errors quote their input, which can be of any length.
    fn from(error: serde_json::Error) -> Self {
        Self::Shape(printable::value(&error.to_string()))
    }
}

/// A pointer to a blob or a manifest (image specification, descriptor.md).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Descriptor {
    pub digest: Digest,
    /// Bytes.
    pub size: u64,
    pub media_type: String,
}

/// A document with its original bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RawDocument {
    pub digest: Digest,
    pub media_type: String,
    pub bytes: Bytes,
}

/// The parsed content of a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DocumentContent {
    Index(Index),
    Image(ImageManifest),
}

/// An image index or Docker manifest list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Index {
    pub media_type: String,
    /// In the index's order.
    pub entries: Vec<IndexEntry>,
}

/// One manifest of an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexEntry {
    pub descriptor: Descriptor,
    /// `None` if the index specifies none, or if the entry is not an image manifest.
    pub platform: Option<Platform>,
}

impl IndexEntry {
    /// Whether the entry is a manifest or index of a supported media type.
    pub fn is_known(&self) -> bool {
        is_index(&self.descriptor.media_type) || is_image(&self.descriptor.media_type)
    }
}

/// The manifest of one platform, or of a non-image artifact.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageManifest {
    pub media_type: String,
    /// The declared artifact type; empty if the configuration's media type defines it.
    pub artifact_type: String,
    pub config: Descriptor,
    /// Base layer first.
    pub layers: Vec<Descriptor>,
    /// Layers that need not be in the registry, each with its download URL.
    pub foreign: Vec<(Digest, String)>,
}

impl ImageManifest {
    /// Config and layers, in the manifest's order.
    pub fn blobs(&self) -> impl Iterator<Item = &Descriptor> {
        std::iter::once(&self.config).chain(&self.layers)
    }

    /// Whether the configuration may specify a platform.
    pub fn has_platform(&self) -> bool {
        CONFIGURATIONS.contains(&self.config.media_type.as_str())
    }

    /// Returns the artifact's type: the declared type, else the media type of its configuration, else that of its content.
    pub fn kind(&self) -> &str {
        let config = Some(self.config.media_type.as_str()).filter(|one| *one != EMPTY && !self.has_platform());
        let content = self.layers.first().map(|layer| layer.media_type.as_str());
        let own = Some(self.artifact_type.as_str()).filter(|own| !own.is_empty());
        own.or(config).or(content).unwrap_or(&self.config.media_type)
    }
}

/// Whether this media type is that of an index or manifest list.
pub fn is_index(media_type: &str) -> bool {
    matches!(media_type, oci::OCI_IMAGE_INDEX_MEDIA_TYPE | oci::IMAGE_MANIFEST_LIST_MEDIA_TYPE)
}

fn is_image(media_type: &str) -> bool {
    matches!(media_type, oci::OCI_IMAGE_MEDIA_TYPE | oci::IMAGE_MANIFEST_MEDIA_TYPE)
}

/// The fields that identify the kind of a document.
#[derive(serde::Deserialize)]
#[serde(rename_all = "camelCase")]
struct DocumentHead {
    schema_version: u64,
    media_type: Option<String>,
    manifests: Option<serde::de::IgnoredAny>,
}

/// Parses a document. `announced` is the media type it was served with, without parameters; empty if there was none.
///
/// The JSON parser limits nesting (128 levels); this function limits size and counts.
pub fn read(bytes: &[u8], announced: &str) -> Result<DocumentContent, DocumentError> {
    if bytes.len() as u64 > LARGEST_DOCUMENT {
        return Err(DocumentError::TooLarge);
    }
    let head: DocumentHead = serde_json::from_slice(bytes)?;
    if head.schema_version != 2 {
        return Err(DocumentError::SchemaVersion { version: head.schema_version });
    }
    let known = |media_type: &&str| is_index(media_type) || is_image(media_type);
    let own = head.media_type.as_deref().unwrap_or_default();
    // A document that parses as either kind would let one digest refer to two images.
    if !own.is_empty() && known(&announced) && own != announced {
        return Err(DocumentError::Contradiction { announced: announced.into(), own: printable::value(own) });
    }
    let media_type = match (own, announced) {
        ("", announced) if known(&announced) => announced,
        ("", _) if head.manifests.is_some() => oci::OCI_IMAGE_INDEX_MEDIA_TYPE,
        ("", _) => oci::OCI_IMAGE_MEDIA_TYPE,
        (own, _) => own,
    };
    if is_index(media_type) {
        let index: oci::OciImageIndex = serde_json::from_slice(bytes)?;
        read_index(index, media_type).map(DocumentContent::Index)
    } else if is_image(media_type) {
        let image: oci::OciImageManifest = serde_json::from_slice(bytes)?;
        read_image(image, media_type).map(DocumentContent::Image)
    } else {
        Err(DocumentError::MediaType { media_type: printable::value(media_type) })
    }
}

fn read_index(index: oci::OciImageIndex, media_type: &str) -> Result<Index, DocumentError> {
    bounded(index.manifests.len())?;
    let mut entries = Vec::with_capacity(index.manifests.len());
    for (position, entry) in index.manifests.into_iter().enumerate() {
        let platform = entry.platform.filter(|_| is_image(&entry.media_type)).map(|platform| Platform {
            os: platform.os.to_string(),
            arch: platform.architecture.to_string(),
            variant: platform.variant.unwrap_or_default(),
        });
        // Some tools write an empty platform instead of omitting it.
        let platform = platform.filter(|platform| !platform.is_empty());
        if let Some(platform) = platform.as_ref().filter(|platform| !platform.is_plain()) {
            return Err(DocumentError::Platform { position, platform: printable::value(&platform.to_string()) });
        }
        let descriptor = descriptor(position, &entry.digest, entry.size, entry.media_type)?;
        entries.push(IndexEntry { descriptor, platform });
    }
    Ok(Index { media_type: media_type.into(), entries })
}

fn read_image(image: oci::OciImageManifest, media_type: &str) -> Result<ImageManifest, DocumentError> {
    bounded(image.layers.len())?;
    let config = descriptor(0, &image.config.digest, image.config.size, image.config.media_type)?;
    let url = |layer: &oci::OciDescriptor| {
        Some((layer.digest.parse().ok()?, printable::address(layer.urls.as_ref()?.first()?)))
    };
    let foreign = image.layers.iter().filter_map(url).collect();
    let layers = image
        .layers
        .into_iter()
        .enumerate()
        .map(|(position, layer)| descriptor(position + 1, &layer.digest, layer.size, layer.media_type))
        .collect::<Result<_, _>>()?;
    let artifact_type = image.artifact_type.unwrap_or_default();
    if !artifact_type.is_empty() && !is_media_type(&artifact_type) {
        return Err(DocumentError::MediaType { media_type: printable::value(&artifact_type) });
    }
    let image = ImageManifest { media_type: media_type.into(), artifact_type, config, layers, foreign };
    let size = image.blobs().try_fold(0u64, |sum, blob| sum.checked_add(blob.size));
    size.filter(|size| *size < LARGEST_IMAGE).ok_or(DocumentError::Huge)?;
    Ok(image)
}

fn bounded(count: usize) -> Result<(), DocumentError> {
    if count > MOST_ENTRIES { Err(DocumentError::TooMany { count }) } else { Ok(()) }
}

fn descriptor(position: usize, digest: &str, size: i64, media_type: String) -> Result<Descriptor, DocumentError> {
    let digest = digest.parse().map_err(|_| DocumentError::Digest { position, digest: printable::value(digest) })?;
    let size = u64::try_from(size).map_err(|_| DocumentError::Size { position, size })?;
    if !is_media_type(&media_type) {
        return Err(DocumentError::EntryType { position, media_type: printable::value(&media_type) });
    }
    Ok(Descriptor { digest, size, media_type })
}

/// Whether a string is plausible as a media type.
fn is_media_type(text: &str) -> bool {
    (1..=LONGEST_MEDIA_TYPE).contains(&text.len()) && text.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}

/// Returns the platform from an image configuration (image specification, config.md), for images without an index and for index entries
/// without a platform. `None` if the configuration has none either, as with signatures.
pub fn read_platform(config: &[u8]) -> Result<Option<Platform>, DocumentError> {
    #[derive(Default, serde::Deserialize)]
    #[serde(default)]
    struct Configuration {
        os: String,
        architecture: String,
        variant: String,
    }
    if config.len() as u64 > LARGEST_DOCUMENT {
        return Err(DocumentError::TooLarge);
    }
    let Configuration { os, architecture: arch, variant } = serde_json::from_slice(config)?;
    let platform = Some(Platform { os, arch, variant }).filter(|platform| !platform.is_empty());
    match platform {
        Some(platform) if !platform.is_plain() => {
            Err(DocumentError::Platform { position: 0, platform: printable::value(&platform.to_string()) })
        }
        platform => Ok(platform),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DIGEST: &str = "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    fn image(extra: &str) -> String {
        let blob = |kind: &str| format!(r#"{{"mediaType":"{kind}","digest":"{DIGEST}","size":3}}"#);
        let (config, layer) = (blob(oci::IMAGE_CONFIG_MEDIA_TYPE), blob(oci::IMAGE_LAYER_GZIP_MEDIA_TYPE));
        format!(r#"{{"schemaVersion":2,{extra}"config":{config},"layers":[{layer}]}}"#)
    }

    #[test]
    fn both_families_are_read() {
        for media_type in [oci::OCI_IMAGE_MEDIA_TYPE, oci::IMAGE_MANIFEST_MEDIA_TYPE] {
            let text = image(&format!(r#""mediaType":"{media_type}","#));
            let DocumentContent::Image(found) = read(text.as_bytes(), media_type).unwrap() else { panic!("an image") };
            assert_eq!((found.media_type.as_str(), found.blobs().count()), (media_type, 2));
        }
        for media_type in [oci::OCI_IMAGE_INDEX_MEDIA_TYPE, oci::IMAGE_MANIFEST_LIST_MEDIA_TYPE] {
            let text = format!(
                r#"{{"schemaVersion":2,"mediaType":"{media_type}","manifests":[
                {{"mediaType":"{}","digest":"{DIGEST}","size":3,"platform":{{"os":"linux","architecture":"arm64","variant":"v8"}}}},
                {{"mediaType":"{}","digest":"{DIGEST}","size":3}}]}}"#,
                oci::OCI_IMAGE_MEDIA_TYPE,
                oci::OCI_IMAGE_MEDIA_TYPE
            );
            let DocumentContent::Index(found) = read(text.as_bytes(), "").unwrap() else { panic!("an index") };
            assert_eq!(found.entries[0].platform.as_ref().unwrap().to_string(), "linux/arm64/v8");
            assert_eq!(found.entries[1].platform, None);
        }
    }

    proptest::proptest! {
        #[test]
        fn a_damaged_document_is_read_or_refused(position in 0usize..400, byte: u8, cut in 0usize..400) {
            let mut bytes = image("").into_bytes();
            let last = bytes.len() - 1;
            bytes[position.min(last)] = byte;
            let _ = (read(&bytes, ""), read(&bytes[..cut.min(last)], oci::OCI_IMAGE_MEDIA_TYPE), read_platform(&bytes));
        }
    }

    #[test]
    fn the_kind_is_told_without_a_media_type() {
        assert!(matches!(read(image("").as_bytes(), "text/plain"), Ok(DocumentContent::Image(_))));
        let empty_index = br#"{"schemaVersion":2,"manifests":[]}"#;
        assert!(matches!(read(empty_index, ""), Ok(DocumentContent::Index(_))));
    }

    #[test]
    fn what_cannot_be_trusted_is_refused() {
        let old = br#"{"schemaVersion":1,"name":"x","fsLayers":[]}"#;
        assert!(matches!(read(old, ""), Err(DocumentError::SchemaVersion { version: 1 })));
        let two_faced = image(&format!(r#""mediaType":"{}","#, oci::OCI_IMAGE_MEDIA_TYPE));
        let read_as_index = read(two_faced.as_bytes(), oci::OCI_IMAGE_INDEX_MEDIA_TYPE);
        assert!(matches!(read_as_index, Err(DocumentError::Contradiction { .. })));
        let other = image(r#""mediaType":"application/x","#);
        assert!(matches!(read(other.as_bytes(), ""), Err(DocumentError::MediaType { .. })));
        let negative = image("").replace(r#""size":3"#, r#""size":-3"#);
        assert!(matches!(read(negative.as_bytes(), ""), Err(DocumentError::Size { .. })));
        let sha512 = image("").replace("sha256:", "sha512:");
        assert!(matches!(read(sha512.as_bytes(), ""), Err(DocumentError::Digest { .. })));
        let deep = format!(r#"{{"schemaVersion":2,"manifests":{}{}}}"#, "[".repeat(5000), "]".repeat(5000));
        assert!(matches!(read(deep.as_bytes(), ""), Err(DocumentError::Shape(_))));
        let large = vec![b' '; LARGEST_DOCUMENT as usize + 1];
        assert!(matches!(read(&large, ""), Err(DocumentError::TooLarge)));
    }

    #[test]
    fn a_configuration_names_its_platform() {
        let config = br#"{"architecture":"amd64","os":"linux","config":{},"rootfs":{"type":"layers","diff_ids":[]}}"#;
        assert_eq!(read_platform(config).unwrap().unwrap().to_string(), "linux/amd64");
        assert_eq!(read_platform(br#"{"architecture":"","os":"","config":{}}"#).unwrap(), None);
        assert!(read_platform(b"[]x").is_err());
        assert!(read_platform(br#"{"architecture":"a\u001b[2J","os":"linux"}"#).is_err());
    }

    #[test]
    fn artifacts_say_what_they_are() {
        let kind = |config: &str, layer: &str, own: &str| {
            let own = if own.is_empty() { String::new() } else { format!(r#""artifactType":"{own}","#) };
            let text = image(&own).replacen(oci::IMAGE_CONFIG_MEDIA_TYPE, config, 1);
            let text = text.replacen(oci::IMAGE_LAYER_GZIP_MEDIA_TYPE, layer, 1);
            let DocumentContent::Image(found) = read(text.as_bytes(), "").unwrap() else { panic!("a manifest") };
            found.kind().to_owned()
        };
        assert_eq!(
            kind("application/vnd.cncf.helm.config.v1+json", "x/chart", ""),
            "application/vnd.cncf.helm.config.v1+json"
        );
        assert_eq!(
            kind(EMPTY, "application/spdx+json", "application/vnd.example.sbom"),
            "application/vnd.example.sbom"
        );
        assert_eq!(kind(EMPTY, "application/spdx+json", ""), "application/spdx+json");
        let signature = "application/vnd.dev.cosign.simplesigning.v1+json";
        assert_eq!(kind(oci::IMAGE_CONFIG_MEDIA_TYPE, signature, ""), signature);
    }

    #[test]
    fn what_no_image_can_say_is_refused_in_few_words() {
        let long = "x".repeat(100_000);
        let escape = r"a\u001b[2Jb";
        let entry = |platform: &str| {
            let manifest = format!(r#""mediaType":"{}","digest":"{DIGEST}","size":3"#, oci::OCI_IMAGE_MEDIA_TYPE);
            format!(r#"{{"schemaVersion":2,"manifests":[{{{manifest},"platform":{platform}}}]}}"#)
        };
        let layer = oci::IMAGE_LAYER_GZIP_MEDIA_TYPE;
        for text in [
            image("").replace(layer, &long),
            image("").replace(layer, escape),
            image(&format!(r#""mediaType":"{long}","#)),
            image(&format!(r#""artifactType":"{escape}","#)),
            image("").replace(r#""layers":"#, &format!(r#""layers":"{long}","x":"#)),
            image("").replace(r#""size":3"#, r#""size":1099511627776"#),
            image("").replace(r#""size":3"#, r#""size":9223372036854775807"#),
            image("").replace("sha256:", &long),
            entry(&format!(r#"{{"os":"linux","architecture":"{long}"}}"#)),
            entry(&format!(r#"{{"os":"linux","architecture":"{escape}"}}"#)),
        ] {
            let error = read(text.as_bytes(), "").unwrap_err().to_string();
            assert!(error.len() < 1000 && !error.contains('\u{1b}'), "{error}");
        }
    }
}
