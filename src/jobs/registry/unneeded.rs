//! Finds unused registry images: those from an older delivery that neither the bundles in use nor the cluster's workloads reference. Never
//! includes images that others pushed.

use std::collections::{BTreeMap, BTreeSet};

use crate::bundle::Inventory;
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::image::holdings::HeldTag;
use crate::image::remove::UnneededImages;
use crate::install::registry;
use crate::oci::Reference;

/// A delivered image at one location in the registry.
#[derive(Clone, Debug)]
pub struct DeliveredImage {
    /// The image's name in bundles.
    pub name: String,
    pub tag: Option<String>,
    /// Digests of the index or manifest, and of the manifests in the bundle.
    pub digest: Digest,
    pub manifests: Vec<Digest>,
    pub needed: bool,
}

/// Repository → images delivered to it. Only repositories with an unused image.
pub type Candidates = BTreeMap<String, Vec<DeliveredImage>>;

/// `brought`: each inventory, and whether its bundle is in use. `named`: images that workloads reference.
pub fn candidates(cluster: &Cluster, brought: &[(&Inventory, bool)], named: &[String]) -> Candidates {
    // An image without a valid registry location cannot be in the registry.
    let places = |reference: &str| registry::places(cluster, reference).into_iter().flatten();
    let named: BTreeSet<(String, String)> = named
        .iter()
        // A pod may leave out the registry and the tag.
        .filter_map(|image| image.parse::<Reference>().ok())
        .flat_map(|reference| places(&reference.to_string()).collect::<Vec<_>>())
        .map(|place| (place.repository().to_owned(), place.target()))
        .collect();
    let mut candidates = Candidates::new();
    for (inventory, in_use) in brought {
        for image in &inventory.images {
            for place in places(&image.reference) {
                let (repository, tag) = (place.repository().to_owned(), place.tag().map(str::to_owned));
                let is_named = |target: &str| named.contains(&(repository.clone(), target.to_owned()));
                let needed = *in_use || tag.as_deref().is_some_and(is_named) || is_named(&image.digest.to_string());
                candidates.entry(repository).or_default().push(DeliveredImage {
                    name: image.reference.clone(),
                    tag,
                    digest: image.digest,
                    manifests: image.documents().skip(1).copied().collect(),
                    needed,
                });
            }
        }
    }
    candidates.retain(|_, delivered| delivered.iter().any(|one| !one.needed));
    candidates
}

/// Returns the removable images of a repository whose current tags are `held`, or `None` if there are none.
pub fn unneeded(repository: &str, delivered: &[DeliveredImage], held: &[HeldTag]) -> Option<UnneededImages> {
    let is_needed = |tag: &str| delivered.iter().any(|one| one.needed && one.tag.as_deref() == Some(tag));
    // The tag still points to the delivered image, or to an index of the delivered platforms.
    let is_still = |one: &DeliveredImage, held: &HeldTag| {
        held.digest == one.digest
            || one.manifests == [held.digest]
            || !held.manifests.is_empty() && held.manifests.iter().all(|digest| one.manifests.contains(digest))
    };
    let going: Vec<(&DeliveredImage, &HeldTag)> = held
        .iter()
        .filter(|held| !is_needed(&held.tag))
        .filter_map(|held| {
            let mut of_tag = delivered.iter().filter(|one| one.tag.as_deref() == Some(held.tag.as_str()));
            of_tag.find(|one| is_still(one, held)).map(|one| (one, held))
        })
        .collect();
    let stays = held.iter().filter(|held| going.iter().all(|(_, gone)| gone.tag != held.tag));
    let kept: BTreeSet<Digest> = stays
        .flat_map(|held| std::iter::once(held.digest).chain(held.manifests.iter().copied()))
        .chain(delivered.iter().filter(|one| one.needed).flat_map(all))
        .collect();
    let old = delivered.iter().filter(|one| !one.needed).flat_map(all);
    let now = going.iter().map(|(_, held)| held.digest);
    let mut manifests: Vec<Digest> = Vec::new();
    for digest in now.chain(old) {
        if !kept.contains(&digest) && !manifests.contains(&digest) {
            manifests.push(digest);
        }
    }
    let mut names: Vec<String> =
        going.iter().filter(|(_, held)| !kept.contains(&held.digest)).map(|(one, _)| one.name.clone()).collect();
    names.sort_unstable();
    names.dedup();
    (!manifests.is_empty()).then(|| UnneededImages { repository: repository.to_owned(), names, manifests })
}

fn all(one: &DeliveredImage) -> impl Iterator<Item = Digest> {
    std::iter::once(one.digest).chain(one.manifests.iter().copied())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::{cluster, inventory};

    fn digest(name: &str) -> Digest {
        Digest::of(name.as_bytes())
    }

    fn delivered(tag: &str, name: &str, needed: bool) -> DeliveredImage {
        let manifests = vec![digest(&format!("{name}/amd64"))];
        DeliveredImage { name: format!("r/x:{tag}"), tag: Some(tag.into()), digest: digest(name), manifests, needed }
    }

    fn held(tag: &str, name: &str) -> HeldTag {
        HeldTag { tag: tag.into(), digest: digest(name), manifests: vec![digest(&format!("{name}/amd64"))] }
    }

    #[test]
    fn only_what_an_older_delivery_brought_goes() {
        let all = [delivered("v1", "one", false), delivered("v2", "two", true)];
        let found = unneeded("x", &all, &[held("v1", "one"), held("v2", "two"), held("theirs", "other")]).unwrap();
        assert_eq!((found.names, found.manifests), (vec!["r/x:v1".into()], vec![digest("one"), digest("one/amd64")]));
        // A user pushed another image under the old tag, or added a tag to the old image.
        assert_eq!(unneeded("x", &all[..1], &[held("v1", "mine")]).unwrap().names, Vec::<String>::new());
        assert_eq!(unneeded("x", &all[..1], &[held("v1", "one"), held("mine", "one")]), None);
        // The same image is needed under another tag.
        assert_eq!(
            unneeded("x", &[delivered("v1", "one", false), delivered("v2", "one", true)], &[held("v1", "one")]),
            None
        );
    }

    #[test]
    fn an_index_of_the_carried_platforms_stands_for_the_image() {
        let reduced = HeldTag { tag: "v1".into(), digest: digest("reduced"), manifests: vec![digest("one/amd64")] };
        let found = unneeded("x", &[delivered("v1", "one", false)], &[reduced]).unwrap();
        assert_eq!(found.manifests, [digest("reduced"), digest("one"), digest("one/amd64")]);
        assert_eq!(found.names, ["r/x:v1"]);
    }

    #[test]
    fn what_workloads_name_is_needed() {
        let (cluster, old) = (cluster(), inventory());
        let all = candidates(&cluster, &[(&old, false)], &[]);
        let pause = |all: &Candidates| all.get("registry.k8s.io/pause").map(|found| found[0].needed);
        assert_eq!(pause(&all), Some(false));
        let named = old.images.iter().find(|image| image.reference.contains("/pause:")).unwrap().reference.clone();
        assert_eq!(pause(&candidates(&cluster, &[(&old, false)], &[named])), None);
        assert!(candidates(&cluster, &[(&old, true), (&old, false)], &[]).values().flatten().any(|one| !one.needed));
        assert!(candidates(&cluster, &[(&old, true)], &[]).is_empty());
    }
}
