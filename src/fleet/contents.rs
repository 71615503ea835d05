//! The contents of a release and how completely they are known, from the CycloneDX SBOMs of `kk` and other tools. Pure.

use std::borrow::Cow;
use std::collections::{BTreeSet, HashMap};

use serde::Deserialize;

use super::claim::{is_major_suffix, key};
use super::system::{self, System};
use super::verdict::{Doubt, Reason};
use super::version::ANY_EPOCH;
use crate::oci::reference;
use crate::sbom::purl::{self, PackageUrl};
use crate::sbom::{Family, coverage, modules};

/// Maximum dependency depth, enough for a package in a platform of an image.
const DEEPEST: usize = 8;

/// Package types that Syft and Trivy find in every image that has them, in addition to the types that `kk` finds.
const SCANNER_TYPES: [&str; 3] = ["composer", "gem", "nuget"];

/// A package, an image, a file or the release itself, in normal form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Item {
    /// The package URL type; empty if it has none.
    pub kind: String,
    pub namespace: String,
    pub name: String,
    /// Includes the epoch. For an image, the tag.
    pub version: String,
    /// Name and version of the source package.
    pub source: Option<(String, String)>,
    /// `None` unless it is a system package.
    pub system: Option<System>,
    /// Name and version as the SBOM shows them.
    pub label: String,
    pub shown_version: String,
    pub hashes: Vec<String>,
    pub places: Vec<Place>,
}

/// The location of an item.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    Bundle,
    Image(String),
    File(String),
}

impl Item {
    pub fn named(name: &str, version: &str) -> Self {
        let (name, version) = (name.to_owned(), version.to_owned());
        Self {
            label: name.clone(),
            shown_version: version.clone(),
            name,
            version,
            places: vec![Place::Bundle],
            ..Self::default()
        }
    }

    pub fn of_purl(purl: &PackageUrl) -> Self {
        let version = match purl.qualifier("epoch") {
            Some(epoch) if !purl.version.contains(':') => format!("{epoch}:{}", purl.version),
            _ => purl.version.clone(),
        };
        let source = purl.qualifier("upstream").and_then(|source| match source.strip_suffix(".src.rpm") {
            Some(file) => {
                let name = file.rsplitn(3, '-').nth(2)?;
                // The file name has no epoch, and a subpackage with its own version may have its own epoch too.
                let own = &file[name.len() + 1..];
                Some((name.to_owned(), if own == purl.version { version.clone() } else { format!("{ANY_EPOCH}{own}") }))
            }
            None => {
                let (name, own) = source.split_once('@').unwrap_or((source, &version));
                Some((name.to_owned(), own.to_owned()))
            }
        });
        let system = system::TYPES.contains(&purl.kind.as_str()).then(|| System::of_purl(purl));
        let (kind, namespace) = (purl.kind.clone(), purl.namespace.clone());
        Self { kind, namespace, version, source, system, ..Self::named(&purl.name, &purl.version) }
    }

    pub fn is_image(&self) -> bool {
        self.kind == "oci"
    }

    /// Returns the index keys of all its names.
    pub fn keys(&self) -> BTreeSet<String> {
        // Syft lists the files of an image by absolute path. They are found by digest only.
        if self.label.starts_with('/') {
            return BTreeSet::new();
        }
        let module = is_major_suffix(&self.name).then_some(&self.namespace);
        let source = self.source.as_ref().map(|(name, _)| name);
        [Some(&self.name), Some(&self.label), module, source].into_iter().flatten().map(|name| key(name)).collect()
    }
}

/// An image for one platform, or a file of the bundle, with what is known about its packages.
#[derive(Clone, Debug, Default)]
pub struct Container {
    /// The references of an image, or the path of a file.
    names: Vec<String>,
    /// For an image, the digests of its manifest and index.
    digests: Vec<String>,
    is_image: bool,
    is_component: bool,
    /// The values of the properties in [`coverage`]; `None` if the SBOM does not record it.
    cataloged: Option<String>,
    unread: Vec<String>,
    unidentified: Vec<String>,
    other_types: Vec<String>,
}

/// An SBOM that Syft or Trivy made of one image.
#[derive(Clone, Debug)]
struct ImageScan {
    /// Its references and digests.
    names: Vec<String>,
    listed_types: BTreeSet<String>,
}

/// The contents of a release.
#[derive(Clone, Debug, Default)]
pub struct Contents {
    pub items: Vec<Item>,
    /// Files of the release that cannot be used.
    pub invalid: Vec<Doubt>,
    containers: Vec<Container>,
    scans: Vec<ImageScan>,
}

/// The producer of an SBOM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// `kk`, from the bundle content. Lists the containers if the SBOM is intact.
    Scan,
    /// `kk`, from the inventory. Lists the containers.
    Inventory,
    Other,
}

impl Contents {
    /// Adds an SBOM, and returns whether it lists all images and files of the release. Components for which `is_relevant` rejects
    /// every name may be left out.
    pub fn add(
        &mut self,
        sbom: &[u8],
        origin: Origin,
        is_relevant: &dyn Fn(&str) -> bool,
    ) -> Result<bool, serde_json::Error> {
        let document: Document<'_> = serde_json::from_slice(sbom.strip_prefix(b"\xef\xbb\xbf").unwrap_or(sbom))?;
        let mut components = Vec::new();
        flatten(&document.components, &mut components);
        let graph = Graph::of(&document, &components);
        for component in &components {
            self.add_component(component, &graph, is_relevant);
        }
        let is_whole = origin == Origin::Inventory || origin == Origin::Scan && document.is_intact(&components);
        if is_whole {
            self.containers.extend(components.iter().filter_map(|component| component.container(&graph)));
        }
        self.scans.extend(document.image_scan(&components));
        Ok(is_whole)
    }

    fn add_component(&mut self, component: &Component<'_>, graph: &Graph<'_>, is_relevant: &dyn Fn(&str) -> bool) {
        if component.property("kk:platform").is_some() || text(&component.kind) == "operating-system" {
            return;
        }
        let is_own = component.image().is_some() || component.is_component();
        let names = [&*component.name.0, text(&component.purl), component.property(TRIVY_SOURCE).unwrap_or_default()];
        if !is_own && !names.into_iter().any(is_relevant) {
            return;
        }
        let item = Item { places: graph.places(component), ..component.item() };
        let place = component.image().map(|image| Place::Image(image.to_owned())).or_else(|| component.file());
        for module in modules::of(&item.name, &item.version).iter().filter(|_| is_own) {
            let purl = PackageUrl::parse(&purl::of_package(module, None)).unwrap_or_default();
            self.items.push(Item {
                label: module.name.clone(),
                places: place.iter().cloned().collect(),
                ..Item::of_purl(&purl)
            });
        }
        self.items.push(item);
    }

    /// Returns why packages of this type may be missing from the items.
    pub fn gap(&self, kind: &str) -> Option<Doubt> {
        self.containers.iter().find_map(|container| self.gap_in(container, kind))
    }

    /// Returns the types that `kk` catalogs, and the others that are known to be present.
    pub fn types(&self) -> BTreeSet<&str> {
        let others = self.containers.iter().flat_map(|container| &container.other_types).map(String::as_str);
        others.chain(Family::ALL.map(Family::purl_type)).collect()
    }

    /// Returns the namespaces of unidentified Java classes, each with one archive that has them.
    pub fn unidentified(&self) -> impl Iterator<Item = (&str, String)> {
        let archives = self
            .containers
            .iter()
            .flat_map(|container| container.unidentified.iter().map(move |value| (container, value)));
        archives.flat_map(|(container, value)| {
            let (namespaces, path) = value.split_once(": ").unwrap_or((value, ""));
            namespaces.split(' ').map(move |namespace| (namespace, format!("{}: {path}", container.name())))
        })
    }

    fn gap_in(&self, container: &Container, kind: &str) -> Option<Doubt> {
        let name = container.name();
        let is_native = Family::ALL.iter().any(|family| family.purl_type() == kind);
        if container.cataloged.as_ref().is_some_and(|types| types.split(' ').any(|own| own == kind)) {
            return None;
        }
        let scans = || self.scans.iter().filter(|scan| container.is_image && scan.is_of(container));
        let is_listed = scans().any(|scan| scan.listed_types.contains(kind));
        // Scanners can read older RPM database formats, but silently skip the other files that `kk` cannot read.
        let prefix = format!("[{kind}] ");
        let mut unread = container.unread.iter().filter(|_| !(kind == "rpm" && is_listed));
        if let Some(file) = unread.find_map(|one| one.strip_prefix(&prefix).or((!one.starts_with('[')).then_some(one)))
        {
            return Some(Reason::UnknownPackages.about(format!("{name}: {}", file.trim_start_matches(".: "))));
        }
        if is_listed || scans().next().is_some() && (is_native || SCANNER_TYPES.contains(&kind)) {
            return None;
        }
        if is_native || container.cataloged.is_none() && !container.is_image {
            return Some(Reason::UnknownPackages.about(""));
        }
        // Files of the bundle are binaries and archives of them. Of the other types, only crates are linked into binaries.
        let may_have = container.is_image
            || container.other_types.iter().any(|own| own == kind)
            || container.is_component && kind == "cargo";
        may_have.then(|| Reason::TypeNotCataloged.about(format!("{kind}, {name}")))
    }
}

impl Container {
    fn name(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }
}

impl ImageScan {
    fn is_of(&self, container: &Container) -> bool {
        let short = |name: &'_ str| name.trim_start_matches("docker.io/").trim_start_matches("library/").to_owned();
        let is_named = |name: &String| container.names.iter().any(|own| short(own) == short(name));
        self.names.iter().any(|name| is_named(name) || container.digests.iter().any(|digest| name.ends_with(digest)))
    }
}

const TRIVY_SOURCE: &str = "aquasecurity:trivy:SrcName";

#[derive(Deserialize)]
#[serde(transparent)]
struct Text<'a>(#[serde(borrow)] Cow<'a, str>);

fn text<'t>(text: &'t Option<Text<'_>>) -> &'t str {
    text.as_ref().map_or("", |text| &text.0)
}

#[derive(Deserialize)]
struct Document<'a> {
    /// Required, so that an SBOM in another format is an error and not an empty list.
    #[serde(rename = "bomFormat")]
    _format: serde::de::IgnoredAny,
    #[serde(borrow, default)]
    metadata: Metadata<'a>,
    #[serde(borrow, default)]
    components: Vec<Component<'a>>,
    #[serde(borrow, default)]
    dependencies: Vec<Dependency<'a>>,
}

#[derive(Default, Deserialize)]
struct Metadata<'a> {
    #[serde(borrow, default)]
    component: Option<Component<'a>>,
    #[serde(borrow, default)]
    properties: Vec<Property<'a>>,
    /// A list before CycloneDX 1.5, an object in later versions.
    #[serde(default)]
    tools: serde_json::Value,
}

#[derive(Deserialize)]
struct Component<'a> {
    #[serde(borrow, rename = "bom-ref")]
    reference: Option<Text<'a>>,
    #[serde(borrow, rename = "type")]
    kind: Option<Text<'a>>,
    #[serde(borrow)]
    name: Text<'a>,
    #[serde(borrow)]
    group: Option<Text<'a>>,
    #[serde(borrow)]
    version: Option<Text<'a>>,
    #[serde(borrow)]
    purl: Option<Text<'a>>,
    #[serde(borrow, default)]
    hashes: Vec<Hash<'a>>,
    #[serde(borrow, default)]
    properties: Vec<Property<'a>>,
    #[serde(borrow, default)]
    components: Vec<Component<'a>>,
}

#[derive(Deserialize)]
struct Hash<'a> {
    #[serde(borrow)]
    content: Text<'a>,
}

#[derive(Deserialize)]
struct Property<'a> {
    #[serde(borrow)]
    name: Text<'a>,
    #[serde(borrow)]
    value: Option<Text<'a>>,
}

#[derive(Deserialize)]
struct Dependency<'a> {
    #[serde(borrow, rename = "ref")]
    parent: Text<'a>,
    #[serde(borrow, rename = "dependsOn", default)]
    children: Vec<Text<'a>>,
}

fn flatten<'d, 'a>(components: &'d [Component<'a>], all: &mut Vec<&'d Component<'a>>) {
    for component in components {
        all.push(component);
        flatten(&component.components, all);
    }
}

fn values<'d>(properties: &'d [Property<'_>], name: &str) -> impl Iterator<Item = &'d str> {
    properties.iter().filter(move |one| one.name.0 == name && one.value.is_some()).map(|one| text(&one.value))
}

impl Document<'_> {
    /// Whether an SBOM from `kk` still contains everything that `kk` wrote.
    fn is_intact(&self, components: &[&Component<'_>]) -> bool {
        let records =
            |one: &&Component<'_>| 1 + one.properties.iter().filter(|property| property.value.is_some()).count();
        let expected = values(&self.metadata.properties, coverage::RECORDS).next().and_then(|count| count.parse().ok());
        let is_identified =
            |one: &&Component<'_>| one.purl.is_some() || ["file", "operating-system"].contains(&text(&one.kind));
        expected == Some(components.iter().map(records).sum::<usize>()) && components.iter().all(is_identified)
    }

    /// The image that another tool's SBOM describes.
    fn image(&self) -> Option<String> {
        let image = self.metadata.component.as_ref().filter(|one| text(&one.kind) == "container")?;
        let name = &image.name.0;
        let has_tag = name.rsplit('/').next().unwrap_or_default().contains([':', '@']);
        Some(match text(&image.version) {
            version if version.is_empty() || has_tag => name.to_string(),
            digest if digest.starts_with("sha256:") => format!("{name}@{digest}"),
            tag => format!("{name}:{tag}"),
        })
    }

    fn image_scan(&self, components: &[&Component<'_>]) -> Option<ImageScan> {
        let tools = self.metadata.tools.get("components").unwrap_or(&self.metadata.tools).as_array()?;
        tools.iter().find(|tool| matches!(tool["name"].as_str(), Some("syft" | "trivy")))?;
        let image = self.metadata.component.as_ref()?;
        let others = ["aquasecurity:trivy:RepoTag", "aquasecurity:trivy:RepoDigest"];
        let others = others.into_iter().flat_map(|name| values(&image.properties, name)).chain([text(&image.version)]);
        let types = components.iter().filter_map(|one| text(&one.purl).strip_prefix("pkg:")?.split('/').next());
        Some(ImageScan {
            names: others.map(str::to_owned).chain([self.image()?]).collect(),
            listed_types: types.map(str::to_owned).collect(),
        })
    }
}

impl Component<'_> {
    fn property(&self, name: &str) -> Option<&str> {
        values(&self.properties, name).next()
    }

    /// The reference of an image in an SBOM of `kk`.
    fn image(&self) -> Option<&str> {
        self.property("kk:reference")
    }

    fn file(&self) -> Option<Place> {
        text(&self.reference).strip_prefix("entry:").map(|path| Place::File(path.to_owned()))
    }

    /// Whether it is a component of the platform, such as kubeadm.
    fn is_component(&self) -> bool {
        self.property("kk:path").is_some() && self.property("kk:kind").is_none()
    }

    fn item(&self) -> Item {
        let (label, shown_version) = (self.name.0.to_string(), text(&self.version).to_owned());
        let mut item = match (self.image(), PackageUrl::parse(text(&self.purl))) {
            (Some(image), _) => {
                Item { kind: "oci".into(), ..Item::named(&label, reference::split(image).1.unwrap_or_default()) }
            }
            (None, Some(purl)) if purl.version.is_empty() => {
                Item::of_purl(&PackageUrl { version: shown_version.clone(), ..purl })
            }
            (None, Some(purl)) => Item::of_purl(&purl),
            (None, None) => Item { namespace: text(&self.group).to_owned(), ..Item::named(&label, &shown_version) },
        };
        // Without a pom, scanners guess the group and fall back on the name.
        if item.kind == "maven" && self.group.is_none() && self.property("syft:package:foundBy").is_some() {
            item.namespace.clear();
        }
        if let Some(source) = self.property(TRIVY_SOURCE) {
            let part = |name: &str| self.property(&format!("aquasecurity:trivy:Src{name}"));
            let epoch = part("Epoch").map(|epoch| format!("{epoch}:")).unwrap_or_default();
            let release = part("Release").map(|release| format!("-{release}")).unwrap_or_default();
            let version = part("Version").map_or(item.version.clone(), |version| format!("{epoch}{version}{release}"));
            item.source = Some((source.to_owned(), version));
        }
        let hashes = self.hashes.iter().map(|hash| hash.content.0.to_ascii_lowercase()).collect();
        Item { label, shown_version, hashes, ..item }
    }

    fn container(&self, graph: &Graph<'_>) -> Option<Container> {
        let all = |name| values(&self.properties, name).map(str::to_owned).collect::<Vec<_>>();
        let mut container = Container {
            is_image: self.property("kk:platform").is_some(),
            is_component: self.is_component(),
            cataloged: all(coverage::CATALOGED).pop(),
            unread: all(coverage::UNREAD),
            unidentified: all(coverage::UNIDENTIFIED),
            other_types: all(coverage::OTHER),
            ..Container::default()
        };
        if container.is_image {
            let images = graph.parents(text(&self.reference)).filter_map(|parent| graph.components.get(parent));
            container.names = images.clone().filter_map(|image| image.image()).map(str::to_owned).collect();
            let hashes = images.flat_map(|image| &image.hashes).chain(&self.hashes);
            container.digests = hashes.map(|hash| format!("sha256:{}", hash.content.0)).collect();
            return Some(container);
        }
        let path = self.property("kk:path").unwrap_or(&self.name.0);
        container.names.push(path.to_owned());
        let is_file =
            self.file().is_some() && self.property("kk:kind") != Some("chart") && coverage::may_have_packages(path);
        (is_file || container.cataloged.is_some()).then_some(container)
    }
}

/// The containment relation between components.
struct Graph<'d> {
    parents: HashMap<&'d str, Vec<&'d str>>,
    /// The images and files, by reference.
    components: HashMap<&'d str, &'d Component<'d>>,
    /// The location of all items in another tool's SBOM.
    whole: Place,
}

impl<'d> Graph<'d> {
    fn of(document: &'d Document<'d>, components: &[&'d Component<'d>]) -> Self {
        let components = components.iter().filter(|one| one.image().is_some() || one.file().is_some());
        let components: HashMap<_, _> = components.map(|one| (text(&one.reference), *one)).collect();
        let mut parents: HashMap<&str, Vec<&str>> = HashMap::new();
        for dependency in document.dependencies.iter().filter(|_| !components.is_empty()) {
            for child in &dependency.children {
                parents.entry(&child.0).or_default().push(&dependency.parent.0);
            }
        }
        Self { parents, components, whole: document.image().map_or(Place::Bundle, Place::Image) }
    }

    fn parents(&self, reference: &str) -> std::iter::Copied<std::slice::Iter<'_, &'d str>> {
        self.parents.get(reference).map_or(&[][..], Vec::as_slice).iter().copied()
    }

    fn places(&self, component: &Component<'_>) -> Vec<Place> {
        let place = |one: &Component<'_>| one.image().map(|image| Place::Image(image.to_owned()));
        let mut found: BTreeSet<Place> = place(component).into_iter().collect();
        let mut level = BTreeSet::from([text(&component.reference)]);
        for _ in 0..DEEPEST {
            level = level.into_iter().flat_map(|one| self.parents(one)).collect();
            let containers = level.iter().filter_map(|one| self.components.get(one));
            found.extend(containers.filter_map(|one| place(one).or_else(|| one.file())));
        }
        if found.is_empty() { vec![self.whole.clone()] } else { found.into_iter().collect() }
    }
}
