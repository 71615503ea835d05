//! The data for the bill of materials page, extracted from its CycloneDX document. No I/O.

use std::collections::{BTreeMap, HashMap};

use serde::{Deserialize, Serialize};

use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::quantity;

/// The contents of the page.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct BillPage {
    pub name: String,
    pub release: Option<u64>,
    /// The digest of the whole bundle.
    pub digest: String,
    pub arches: Vec<String>,
    /// When the page was generated.
    pub made: String,
    /// Version of kk.
    pub kk: String,
    pub components: Vec<BillEntry>,
    pub charts: Vec<BillEntry>,
    pub files: Vec<BillEntry>,
    pub images: Vec<BillImage>,
    /// Whether the images were scanned for packages.
    pub read: bool,
    /// The contents of the images, once per manifest.
    pub contents: Vec<ImageContents>,
    /// The number of distinct packages in the images.
    pub packages: usize,
    /// Licenses with their counts, most frequent first. An empty name stands for items without a license.
    pub licenses: Vec<(String, usize)>,
}

/// An entry of the bundle.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct BillEntry {
    pub name: String,
    pub version: String,
    pub arch: String,
    pub license: String,
    /// Hex digits.
    pub sha256: String,
}

/// An image for one platform, or an artifact without a platform.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct BillImage {
    pub name: String,
    /// `linux/amd64`, or the type of an artifact.
    pub platform: String,
    pub sha256: String,
    /// The 1-based position in [`BillPage::contents`]; `None` if the image was not scanned.
    pub contents: Option<usize>,
}

/// What is inside an image for one platform.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(super) struct ImageContents {
    /// Every name that the image has.
    pub images: Vec<String>,
    pub platform: String,
    pub system: String,
    pub packages: Vec<BillPackage>,
    /// What was not read, and why.
    pub unread: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct BillPackage {
    pub name: String,
    pub version: String,
    pub license: String,
}

/// The displayed parts of a CycloneDX document. All of it is untrusted.
#[derive(Deserialize)]
struct BillDocument {
    #[serde(default)]
    metadata: BillMetadata,
    #[serde(default)]
    components: Vec<BillComponent>,
    #[serde(default)]
    dependencies: Vec<BillDependency>,
}

#[derive(Default, Deserialize)]
struct BillMetadata {
    #[serde(default)]
    properties: Vec<Property>,
}

#[derive(Deserialize)]
struct BillComponent {
    #[serde(rename = "bom-ref", default)]
    reference: String,
    #[serde(rename = "type")]
    kind: String,
    name: String,
    #[serde(default)]
    version: String,
    #[serde(default)]
    description: String,
    #[serde(default)]
    licenses: Vec<LicenseChoice>,
    #[serde(default)]
    hashes: Vec<Hash>,
    #[serde(default)]
    properties: Vec<Property>,
}

/// A licence by name or identifier, or an expression of several.
#[derive(Deserialize)]
struct LicenseChoice {
    license: Option<License>,
    expression: Option<String>,
}

#[derive(Deserialize)]
struct License {
    id: Option<String>,
    name: Option<String>,
}

#[derive(Deserialize)]
struct Hash {
    alg: String,
    content: String,
}

#[derive(Deserialize)]
struct Property {
    name: String,
    value: String,
}

#[derive(Deserialize)]
struct BillDependency {
    #[serde(rename = "ref")]
    reference: String,
    #[serde(rename = "dependsOn", default)]
    held: Vec<String>,
}

impl BillComponent {
    fn property(&self, name: &str) -> Option<&str> {
        self.properties.iter().find(|one| one.name == name).map(|one| one.value.as_str())
    }

    fn license(&self) -> String {
        let named = self.licenses.iter().filter_map(|one| {
            let license = one.license.as_ref().and_then(|license| license.id.as_ref().or(license.name.as_ref()));
            license.or(one.expression.as_ref()).map(String::as_str)
        });
        named.collect::<Vec<_>>().join(", ")
    }

    fn sha256(&self) -> String {
        self.hashes.iter().find(|hash| hash.alg == "SHA-256").map(|hash| hash.content.clone()).unwrap_or_default()
    }

    fn thing(&self) -> BillEntry {
        let arch = self.property("kk:arch").unwrap_or_default().to_owned();
        let (name, version) = (self.name.clone(), self.version.clone());
        BillEntry { name, version, arch, license: self.license(), sha256: self.sha256() }
    }
}

impl BillPage {
    /// Builds the page from this inventory's document; `made` is in seconds since 1970. Fails if the document is not CycloneDX.
    pub fn of(document: &[u8], inventory: &Inventory, digest: &Digest, made: i64) -> Result<Self, serde_json::Error> {
        let document: BillDocument = serde_json::from_slice(document)?;
        let read = document.metadata.properties.iter().any(|one| one.name == "kk:packages" && one.value == "read");
        let mut bill = Self {
            name: inventory.name.clone(),
            release: inventory.release,
            digest: digest.to_string(),
            arches: inventory.arches.clone(),
            made: quantity::moment(made),
            kk: env!("CARGO_PKG_VERSION").into(),
            components: Vec::new(),
            charts: Vec::new(),
            files: Vec::new(),
            images: Vec::new(),
            read,
            contents: Vec::new(),
            packages: 0,
            licenses: Vec::new(),
        };
        bill.fill(&document);
        Ok(bill)
    }

    fn fill(&mut self, document: &BillDocument) {
        let known: HashMap<&str, &BillComponent> =
            document.components.iter().map(|one| (one.reference.as_str(), one)).collect();
        let held: HashMap<&str, &[String]> =
            document.dependencies.iter().map(|one| (one.reference.as_str(), one.held.as_slice())).collect();
        let inside = |holder: &str| {
            let held = held.get(holder).copied().unwrap_or_default();
            held.iter().filter_map(|reference| known.get(reference.as_str()).copied())
        };
        // Positions in the contents by manifest reference, because an image may have several names.
        let mut seen: HashMap<&str, usize> = HashMap::new();
        for image in document.components.iter().filter(|one| one.property("kk:reference").is_some()) {
            let name = image.property("kk:reference").unwrap_or_default().to_owned();
            let mut platforms = inside(&image.reference).peekable();
            if platforms.peek().is_none() {
                let platform = image.property("kk:artifactType").unwrap_or_default().to_owned();
                self.images.push(BillImage { name: name.clone(), platform, sha256: image.sha256(), contents: None });
            }
            for one in platforms {
                let platform = one.property("kk:platform").unwrap_or_default().to_owned();
                let place = self.read.then(|| {
                    *seen.entry(&one.reference).or_insert_with(|| {
                        self.contents.push(contents(one, &platform, inside(&one.reference)));
                        self.contents.len()
                    })
                });
                if let Some(contents) = place.and_then(|place| self.contents.get_mut(place - 1)) {
                    contents.images.push(name.clone());
                }
                self.images.push(BillImage { name: name.clone(), platform, sha256: one.sha256(), contents: place });
            }
        }
        for file in document.components.iter().filter(|one| one.reference.starts_with("entry:")) {
            let found = contents(file, file.property("kk:arch").unwrap_or_default(), inside(&file.reference));
            if !found.packages.is_empty() || !found.unread.is_empty() {
                self.contents.push(ImageContents { images: vec![file.name.clone()], ..found });
            }
        }
        let mut licenses: BTreeMap<String, usize> = BTreeMap::new();
        for one in &document.components {
            let list = match one.kind.as_str() {
                "library" => {
                    self.packages += 1;
                    None
                }
                "application" if one.property("kk:kind") == Some("chart") => Some(&mut self.charts),
                "application" => Some(&mut self.components),
                "file" => Some(&mut self.files),
                _ => continue,
            };
            if matches!(one.kind.as_str(), "library" | "application") {
                *licenses.entry(one.license()).or_default() += 1;
            }
            if let Some(list) = list {
                list.push(one.thing());
            }
        }
        self.licenses = licenses.into_iter().collect();
        self.licenses.sort_by_key(|(name, count)| (name.is_empty(), std::cmp::Reverse(*count)));
    }
}

fn contents<'a>(
    manifest: &BillComponent,
    platform: &str,
    inside: impl Iterator<Item = &'a BillComponent>,
) -> ImageContents {
    let unread = manifest.properties.iter().filter(|one| one.name == "kk:packages:unread").map(|one| one.value.clone());
    let mut contents =
        ImageContents { platform: platform.to_owned(), unread: unread.collect(), ..ImageContents::default() };
    for one in inside {
        match one.kind.as_str() {
            "operating-system" if one.description.is_empty() => {
                contents.system = format!("{} {}", one.name, one.version).trim_end().to_owned();
            }
            "operating-system" => contents.system.clone_from(&one.description),
            _ => contents.packages.push(BillPackage {
                name: one.name.clone(),
                version: one.version.clone(),
                license: one.license(),
            }),
        }
    }
    contents.packages.sort_by(|one, other| one.name.cmp(&other.name));
    contents
}
