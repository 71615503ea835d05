//! The catalog of served content: repositories with their tags and digests, limited to what is readable.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::page::order;
use super::route::{RepositoryName, RequestTarget};
use crate::bundle::inventory::Inventory;
use crate::digest::Digest;
use crate::image::referrer::Referrer;
use crate::oci::{Image, Reference};

/// All repositories, under the names of their source registries: `registry.k8s.io/pause`, `docker.io/library/nginx`.
#[derive(Debug, Default)]
pub struct Shelf {
    repositories: BTreeMap<String, ServedRepository>,
    /// Maps a name without its registry to the full name, if only one registry has that name.
    short: HashMap<String, Option<String>>,
    objects: HashMap<Digest, Object>,
}

/// One repository.
#[derive(Debug, Default)]
pub struct ServedRepository {
    /// Sorted in list order.
    tags: Vec<(String, Digest)>,
    manifests: HashSet<Digest>,
    blobs: HashSet<Digest>,
    /// Referrers, keyed by their subject.
    referrers: HashMap<Digest, Vec<Referrer>>,
}

/// An object addressed by digest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Object {
    /// Bytes.
    pub size: u64,
    pub media_type: String,
}

impl Shelf {
    /// Builds the catalog from the readable parts of an inventory. `is_here` tells whether a blob is readable.
    pub fn of(inventory: &Inventory, is_here: impl Fn(&Digest) -> bool) -> Self {
        let mut shelf = Self::default();
        for blob in inventory.blobs.iter().filter(|blob| is_here(&blob.digest)) {
            let object = Object { size: blob.size, media_type: blob.media_type.clone() };
            shelf.objects.insert(blob.digest, object);
        }
        for image in &inventory.images {
            // References were validated with the inventory, and no client could request an unparsable one.
            if let Ok(reference) = image.reference.parse::<Reference>() {
                shelf.add(&reference, image);
            }
        }
        for repository in shelf.repositories.values_mut() {
            repository.tags.sort_by(|one, other| order(&one.0, &other.0));
        }
        shelf
    }

    fn add(&mut self, reference: &Reference, image: &Image) {
        let here = |digest: &Digest| self.objects.contains_key(digest);
        if !here(&image.digest) {
            return;
        }
        let name = reference.name();
        let short = self.short.entry(reference.repository().to_owned()).or_insert_with(|| Some(name.clone()));
        if short.as_ref().is_some_and(|known| *known != name) {
            *short = None;
        }
        let repository = self.repositories.entry(name).or_default();
        if let Some(tag) = reference.tag()
            && repository.tag(tag).is_none()
        {
            repository.tags.push((tag.to_owned(), image.digest));
        }
        repository.manifests.extend(image.documents().filter(|one| here(one)));
        repository.blobs.extend(image.blobs().filter(|one| here(one)));
    }

    /// Records a referrer of `subject` in every repository that contains the referrer.
    pub fn refer(&mut self, subject: Digest, referrer: &Referrer) {
        for repository in self.repositories.values_mut().filter(|one| one.manifests.contains(&referrer.digest)) {
            let known = repository.referrers.entry(subject).or_default();
            if known.iter().all(|one| one.digest != referrer.digest) {
                known.push(referrer.clone());
            }
        }
    }

    /// Every manifest, with its media type.
    pub fn manifests(&self) -> impl Iterator<Item = (Digest, &Object)> {
        let all: HashSet<Digest> = self.repositories.values().flat_map(|one| &one.manifests).copied().collect();
        all.into_iter().filter_map(|digest| Some((digest, self.objects.get(&digest)?)))
    }

    /// Looks up a repository by its full name, by namespace and path, or by path alone if only one registry has that path.
    pub fn repository(&self, name: &RepositoryName) -> Option<&ServedRepository> {
        let whole = match &name.namespace {
            Some(namespace) => self.repositories.get(&format!("{namespace}/{}", name.path)),
            None => None,
        };
        let short = || {
            let short = self.short.get(&name.path).filter(|_| name.namespace.is_none())?;
            self.repositories.get(short.as_ref()?)
        };
        whole.or_else(|| self.repositories.get(&name.path)).or_else(short)
    }

    /// Returns the full repository names in list order.
    pub fn names(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self.repositories.keys().map(String::as_str).collect();
        names.sort_by(|one, other| order(one, other));
        names
    }

    /// Returns the size and media type of an object.
    pub fn object(&self, digest: &Digest) -> Option<&Object> {
        self.objects.get(digest)
    }
}

impl ServedRepository {
    fn tag(&self, tag: &str) -> Option<Digest> {
        self.tags.iter().find(|(known, _)| known == tag).map(|(_, digest)| *digest)
    }

    /// Returns the tags in list order.
    pub fn tags(&self) -> Vec<&str> {
        self.tags.iter().map(|(tag, _)| tag.as_str()).collect()
    }

    /// Resolves a tag or digest to an index or manifest.
    pub fn manifest(&self, target: &RequestTarget) -> Option<Digest> {
        match target {
            RequestTarget::Tag(tag) => self.tag(tag),
            RequestTarget::Digest(digest) => self.manifests.get(digest).copied(),
        }
    }

    /// Whether a config or layer belongs to an image of this repository.
    pub fn has_blob(&self, digest: &Digest) -> bool {
        self.blobs.contains(digest)
    }

    /// Returns the referrers of this manifest.
    pub fn referrers(&self, subject: &Digest) -> &[Referrer] {
        self.referrers.get(subject).map(Vec::as_slice).unwrap_or_default()
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::bundle::inventory::{Blob, FORMAT};
    use crate::digest::Hasher;
    use crate::oci::ImagePlatform;

    pub const MANIFEST: &str = "application/vnd.oci.image.manifest.v1+json";

    /// Builds an inventory of single-platform images that share one config and one layer.
    pub fn inventory(references: &[&str]) -> Inventory {
        let mut blobs = Vec::new();
        let mut blob = |media_type: &str, content: &str| {
            let mut hasher = Hasher::new();
            hasher.update(content.as_bytes());
            let measured = hasher.finish();
            let (digest, media_type) = (measured.sha256, media_type.to_owned());
            blobs.push(Blob { digest, size: measured.size, blake3: measured.blake3, media_type, absent: false });
            digest
        };
        let shared = vec![blob("config", "{}"), blob("layer+gzip", "layer")];
        let images = references.iter().map(|reference| {
            let manifest = blob(MANIFEST, reference);
            let platform = ImagePlatform { platform: "linux/amd64".into(), manifest, blobs: shared.clone() };
            Image::new(*reference, manifest, MANIFEST, vec![platform])
        });
        let images = images.collect();
        Inventory {
            format: FORMAT,
            name: "sample".into(),
            release: None,
            base: None,
            arches: vec!["amd64".into()],
            components: Vec::new(),
            images,
            blobs,
            charts: Vec::new(),
            packages: Vec::new(),
            kubernetes: Vec::new(),
            files: Vec::new(),
        }
    }

    fn tags(shelf: &Shelf, path: &str, namespace: Option<&str>) -> Option<Vec<String>> {
        let name = RepositoryName { path: path.into(), namespace: namespace.map(str::to_owned) };
        Some(shelf.repository(&name)?.tags().iter().map(|tag| (*tag).to_owned()).collect())
    }

    #[test]
    fn repositories_are_found_by_three_names() {
        let references = [
            "docker.io/library/nginx:1.29",
            "docker.io/library/nginx:1.28",
            "quay.io/calico/cni:v3",
            "docker.io/calico/cni:v2",
        ];
        let shelf = Shelf::of(&inventory(&references), |_| true);
        assert_eq!(shelf.names(), ["docker.io/calico/cni", "docker.io/library/nginx", "quay.io/calico/cni"]);
        let nginx = Some(vec!["1.28".to_owned(), "1.29".to_owned()]);
        assert_eq!(tags(&shelf, "docker.io/library/nginx", None), nginx);
        assert_eq!(tags(&shelf, "library/nginx", Some("docker.io")), nginx);
        assert_eq!(tags(&shelf, "library/nginx", None), nginx);
        assert_eq!(tags(&shelf, "library/nginx", Some("quay.io")), None, "another registry's image is not its own");
        assert_eq!(tags(&shelf, "calico/cni", None), None, "two registries have it");
        assert_eq!(tags(&shelf, "calico/cni", Some("quay.io")), Some(vec!["v3".to_owned()]));
        assert_eq!(tags(&shelf, "nginx", None), None);
    }

    #[test]
    fn what_is_absent_is_not_on_offer() {
        let inventory = inventory(&["quay.io/calico/cni:v3", "quay.io/calico/node:v3"]);
        let (gone, layer) = (inventory.images[0].digest, inventory.blobs[1].digest);
        let shelf = Shelf::of(&inventory, |digest| *digest != gone && *digest != layer);
        assert_eq!(shelf.names(), ["quay.io/calico/node"]);
        let name = RepositoryName { path: "quay.io/calico/node".into(), namespace: None };
        let repository = shelf.repository(&name).unwrap();
        assert!(!repository.has_blob(&layer) && repository.has_blob(&inventory.blobs[0].digest));
        assert_eq!(repository.manifest(&RequestTarget::Tag("v3".into())), Some(inventory.images[1].digest));
        assert_eq!(repository.manifest(&RequestTarget::Digest(gone)), None);
    }
}
