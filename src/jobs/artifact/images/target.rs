//! The name of an image in the destination registry.

use crate::cluster::Registry;
use crate::error::{JobError, Kind};
use crate::install::registry::{self, NameClash, PlacedImage};
use crate::oci::{Image, Reference, RegistryPath};

/// The naming scheme.
#[derive(Clone, Debug, Default)]
pub struct Naming {
    /// The registry; its own images keep their names.
    pub registry: String,
    /// A path prefix for every name; may be empty.
    pub prefix: String,
    /// Omit the source registry.
    pub flat: bool,
    /// The registry settings of a cluster file, which may give images additional names.
    pub settings: Option<Registry>,
}

impl Naming {
    /// Returns the repository with tag or digest: `mirror/docker.io/library/nginx:1.29`.
    ///
    /// The source registry becomes a path component, so that images with the same name from two registries stay separate. Its port follows
    /// a dash, because repository names cannot contain colons.
    fn target(&self, reference: &Reference) -> String {
        let mut name = String::new();
        if !self.prefix.is_empty() {
            name += &format!("{}/", self.prefix);
        }
        if !self.flat && reference.host() != self.registry {
            name += &format!("{}/", registry::folder(reference.host()));
        }
        name += reference.repository();
        match (reference.tag(), reference.digest()) {
            (Some(tag), _) => format!("{name}:{tag}"),
            (None, Some(digest)) => format!("{name}@{digest}"),
            (None, None) => name,
        }
    }

    /// Returns all names of an image in the registry, including those from a cluster file.
    fn targets(&self, reference: &Reference) -> Vec<String> {
        let further = self.settings.as_ref().map(|settings| {
            let bare = Naming { registry: reference.host().to_owned(), ..Naming::default() };
            settings.further_names(&bare.target(reference))
        });
        std::iter::once(self.target(reference)).chain(further.unwrap_or_default()).collect()
    }

    /// Returns the images with their paths in the registry. Fails if two images have the same path.
    pub fn places(&self, images: &[&Image]) -> Result<Vec<PlacedImage>, JobError> {
        let mut placed = Vec::new();
        for image in images {
            let reference: Reference = image
                .reference
                .parse()
                .map_err(|error| JobError::new(Kind::Bundle, "an image cannot be named").because(error))?;
            for target in self.targets(&reference) {
                let place = target.parse::<RegistryPath>().map_err(|error| {
                    let message = format!("{reference} cannot have the name {target} in the registry");
                    JobError::new(Kind::Usage, message).because(error)
                })?;
                placed.push((*image, place));
            }
        }
        registry::each_once(placed).map_err(|clashes| {
            let clashes = clashes
                .into_iter()
                .map(|NameClash { place, one, other }| format!("{one} and {other} would both be {place}"));
            JobError::new(Kind::Usage, "different images would have one name; nothing was pushed")
                .details(clashes)
                .hint("without --flat, their names contain the source registry and differ")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;

    fn target(naming: &Naming, reference: &str) -> String {
        naming.target(&reference.parse().unwrap())
    }

    #[test]
    fn the_source_registry_is_a_folder() {
        let naming = Naming { registry: "reg.example:5000".into(), ..Naming::default() };
        assert_eq!(target(&naming, "nginx:1.29"), "docker.io/library/nginx:1.29");
        assert_eq!(target(&naming, "reg.example:5000/a/b:v1"), "a/b:v1");
        assert_eq!(target(&naming, "localhost:5001/a:v1"), "localhost-5001/a:v1");
        let digest = Digest::of(b"x");
        assert_eq!(target(&naming, &format!("quay.io/a@{digest}")), format!("quay.io/a@{digest}"));
        let flat = Naming { prefix: "mirror/k8s".into(), flat: true, ..naming };
        assert_eq!(target(&flat, &format!("quay.io/a:v1@{digest}")), "mirror/k8s/a:v1");
    }

    #[test]
    fn two_images_do_not_share_a_name() {
        let image = |reference: &str, content: &[u8]| Image::new(reference, Digest::of(content), "", Vec::new());
        let (one, other, same) =
            (image("quay.io/a:v1", b"1"), image("ghcr.io/a:v1", b"2"), image("ghcr.io/a:v1", b"1"));
        let flat = Naming { flat: true, ..Naming::default() };
        assert!(Naming::default().places(&[&one, &other]).is_ok());
        assert_eq!(flat.places(&[&one, &same]).unwrap().len(), 1);
        let error = flat.places(&[&one, &other]).unwrap_err();
        assert_eq!(error.details, ["quay.io/a:v1 and ghcr.io/a:v1 would both be a:v1"]);
    }
}
