//! The images that were found, and whether a manifest lists each. No I/O.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::super::manifest_source::ManifestSource;
use super::published::MissingChart;
use crate::catalog::Catalog;
use crate::chart::NamedImage;
use crate::error::{JobError, Kind};
use crate::jobs::addon::named_images::NamedImages;
use crate::manifest::insert::EntryGroup;
use crate::oci::Reference;
use crate::preset;

/// The images that charts and objects use.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FindImagesOutcome {
    /// Images that are certainly used.
    pub images: Vec<FoundImage>,
    /// Values that only look like images.
    pub guesses: Vec<FoundImage>,
    /// Repository charts that the cluster file's addons use and the manifest lacks.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub charts: Vec<MissingChart>,
    /// Inputs that could not be read, one line each. Their images may be missing from the result.
    pub unread: Vec<String>,
    /// A chart of the cluster file was not found.
    #[serde(skip)]
    pub lacks_charts: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FoundImage {
    pub image: Reference,
    /// The image has no digest, and no tag or the tag `latest`, so its content may change at any time.
    pub unpinned: bool,
    /// `None` if no manifest was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manifest: Option<ImageListing>,
    pub named_by: Vec<Namer>,
}

/// Whether a manifest lists an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ImageListing {
    /// A bundle built from the manifest will contain the image.
    Listed,
    Missing,
    /// The image was missing and has been added.
    Added,
}

/// A place that references an image.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Namer {
    /// `addon web`, `chart web 1.2.3`, or the path of a file.
    pub source: String,
    /// The object, plus the field unless it is a container's image: `Deployment shop/web, --helper-image`.
    pub place: String,
}

impl FindImagesOutcome {
    /// Groups the findings by image, and compares them with the manifest.
    pub(super) fn of(found: NamedImages, manifest: Option<&ManifestSource>, catalog: &Catalog) -> Self {
        let (mut certain, mut possible) = (ByImage::new(), ByImage::new());
        for (source, images) in found.named {
            for NamedImage { image, place, certain: is_certain } in images {
                let list = if is_certain { &mut certain } else { &mut possible };
                list.entry(image).or_default().insert(Namer { source: source.clone(), place });
            }
        }
        possible.retain(|image, _| !certain.contains_key(image));
        let listed = manifest.map(|source| listed(source, catalog));
        let images =
            |list: ByImage| list.into_iter().map(|(image, by)| FoundImage::of(image, by, listed.as_deref())).collect();
        let unread = found.faults.iter().chain(&found.lacking).map(|(what, because)| format!("{what} ({because})"));
        Self {
            unread: unread.collect(),
            lacks_charts: !found.lacking.is_empty(),
            images: images(certain),
            guesses: images(possible),
            charts: Vec::new(),
        }
    }

    /// Fails if any input could not be read.
    pub fn verdict(&self) -> Result<(), JobError> {
        let things = match self.unread.len() {
            0 => return Ok(()),
            1 => "1 thing".to_owned(),
            several => format!("{several} things"),
        };
        let error = JobError::new(Kind::File, format!("images may be missing in the list: {things} could not be read"))
            .details(self.unread.clone());
        let hint = "charts that a cluster file names must be in charts of the manifest, or beside the cluster file";
        Err(if self.lacks_charts { error.hint(hint) } else { error })
    }

    /// Returns the images that the manifest lacks, grouped by the first source that uses them.
    pub(super) fn missing(&self) -> Vec<EntryGroup> {
        let mut groups: Vec<EntryGroup> = Vec::new();
        for one in self.images.iter().filter(|one| one.manifest == Some(ImageListing::Missing)) {
            let about = one.named_by.first().map(|by| by.source.clone()).unwrap_or_default();
            let image = one.image.to_string();
            match groups.iter_mut().find(|group| group.about == about) {
                Some(group) => group.entries.push(image),
                None => groups.push(EntryGroup { about, entries: vec![image] }),
            }
        }
        groups
    }

    /// Marks the missing entries as added to the manifest.
    pub(super) fn added(&mut self) {
        for one in self.images.iter_mut().filter(|one| one.manifest == Some(ImageListing::Missing)) {
            one.manifest = Some(ImageListing::Added);
        }
        self.charts.iter_mut().for_each(|chart| chart.added = true);
    }
}

type ByImage = BTreeMap<Reference, BTreeSet<Namer>>;

impl FoundImage {
    fn of(image: Reference, named_by: BTreeSet<Namer>, listed: Option<&[Reference]>) -> Self {
        let unpinned = image.digest().is_none() && image.tag().is_none_or(|tag| tag == "latest");
        let state = |listed: &[Reference]| match listed.iter().any(|known| answers(known, &image)) {
            // kk builds this image itself.
            false if !preset::is_own_image(&image.to_string()) => ImageListing::Missing,
            _ => ImageListing::Listed,
        };
        Self { unpinned, manifest: listed.map(state), named_by: named_by.into_iter().collect(), image }
    }
}

/// Whether a listed image satisfies a requested one: by digest if the request has one, otherwise by tag.
fn answers(listed: &Reference, asked: &Reference) -> bool {
    let same_name = (listed.host(), listed.repository()) == (asked.host(), asked.repository());
    let same = match asked.digest() {
        Some(digest) => listed.digest() == Some(digest),
        None => listed.tag() == asked.tag(),
    };
    same_name && same
}

/// Returns the images in a bundle built from this manifest: its own, under all their names, and those of its addons.
fn listed(source: &ManifestSource, catalog: &Catalog) -> Vec<Reference> {
    let own = source.manifest.spec.images.iter().map(|image| image.reference());
    let all = own.chain(source.addons.iter().flat_map(|(_, addon)| &addon.images).map(String::as_str));
    let mut listed: Vec<Reference> = all.filter_map(|image| image.parse().ok()).collect();
    let originals: Vec<Reference> =
        listed.iter().filter_map(|image| catalog.original(&image.to_string())?.parse().ok()).collect();
    listed.extend(originals);
    listed
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::*;

    fn source(images: &str) -> ManifestSource {
        let text = format!(
            "{{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Manifest, metadata: {{name: x}}, spec: {{images: {images}}}}}"
        );
        let addons = preset::with_needs(["metrics-server"]).unwrap();
        ManifestSource {
            manifest: serde_saphyr::from_str(&text).unwrap(),
            text,
            folder: PathBuf::new(),
            addons,
            application: None,
        }
    }

    #[test]
    fn what_a_bundle_will_have_is_not_missing() {
        let digest = "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        let mut found = NamedImages::default();
        let pods = |images: &[&str]| {
            let containers: Vec<_> = images.iter().map(|image| format!("{{image: '{image}'}}")).collect();
            format!("kind: Pod\nmetadata: {{name: web}}\nspec: {{containers: [{}]}}\n", containers.join(", "))
        };
        let pinned = format!("quay.io/x/pinned:1@{digest}");
        found.objects("addon a", "", &pods(&["registry.k8s.io/pause:3.10", "nginx", "quay.io/x/tagged:1", &pinned]));
        found.objects(
            "b.yaml",
            "",
            &pods(&["kk.local/kk:v0.1.0", "nginx", "registry.k8s.io/metrics-server/metrics-server:v0.8.1"]),
        );
        found.objects("b.yaml", "", "kind: ConfigMap\ndata: {a: 'quay.io/x/maybe:1 docker.io/library/nginx:latest'}\n");
        found.objects("b.yaml", "", "{{ broken");
        let manifest = source(&format!(
            "['docker.io/kubesphere/pause:3.10', 'quay.io/x/tagged:1@{digest}', 'quay.io/x/pinned:1']"
        ));
        let catalog = Catalog::built_in().unwrap();
        let mut outcome = FindImagesOutcome::of(found, Some(&manifest), &catalog);
        let lines = |outcome: &FindImagesOutcome| {
            let line = |one: &FoundImage| {
                let by: Vec<_> = one.named_by.iter().map(|by| by.source.as_str()).collect();
                format!("{} {:?} {} {}", one.image, one.manifest.unwrap(), one.unpinned, by.join("+"))
            };
            outcome.images.iter().map(line).collect::<Vec<_>>().join("\n")
        };
        insta::assert_snapshot!(lines(&outcome), @"
        docker.io/library/nginx:latest Missing true addon a+b.yaml
        kk.local/kk:v0.1.0 Listed false b.yaml
        quay.io/x/pinned:1@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855 Missing false addon a
        quay.io/x/tagged:1 Listed false addon a
        registry.k8s.io/metrics-server/metrics-server:v0.8.1 Listed false b.yaml
        registry.k8s.io/pause:3.10 Listed false addon a
        ");
        let guesses: Vec<String> = outcome.guesses.iter().map(|one| one.image.to_string()).collect();
        assert_eq!(guesses, ["quay.io/x/maybe:1"]);
        let groups = outcome.missing();
        assert_eq!((groups.len(), groups[0].about.as_str(), groups[0].entries.len()), (1, "addon a", 2));
        outcome.added();
        assert!(outcome.missing().is_empty() && outcome.images[0].manifest == Some(ImageListing::Added));
        assert!(outcome.verdict().unwrap_err().details[0].starts_with("document 1 cannot be read: "));
        assert!(FindImagesOutcome::of(NamedImages::default(), None, &catalog).verdict().is_ok());
    }
}
