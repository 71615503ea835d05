//! The images to bundle, and which platforms of each.

use std::collections::BTreeMap;
use std::path::PathBuf;

use super::manifest_source::ManifestSource;
use crate::image::PlatformSelection;
use crate::manifest::{ALL, ManifestImage};
use crate::oci::{Platform, Reference};
use crate::preset;

/// An image to bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct WantedImage {
    pub reference: Reference,
    pub selection: PlatformSelection,
    /// The image's own architectures in their shortest form: `amd64`, or `all`. Empty if it uses the bundle's.
    pub arches: Vec<String>,
    /// A local archive to read the image from, relative to the manifest.
    pub archive: Option<PathBuf>,
}

/// Returns every image of a manifest and its addons, deduplicated and sorted by name. For an addon's image, architectures set in the
/// manifest take precedence.
pub(super) fn of(source: &ManifestSource, platforms: &[Platform], mistakes: &mut Vec<String>) -> Vec<WantedImage> {
    let mut images: BTreeMap<Reference, WantedImage> = BTreeMap::new();
    for image in &source.manifest.spec.images {
        let Some(one) = wanted(image, platforms, mistakes) else { continue };
        match images.get(&one.reference) {
            Some(known) if *known != one => {
                mistakes.push(format!("{} is listed twice, with different architectures", one.reference));
            }
            _ => drop(images.insert(one.reference.clone(), one)),
        }
    }
    for text in of_addons(source).filter(|image| !preset::is_own_image(image)) {
        if let Some(one) = wanted(&ManifestImage::Reference(text.clone()), platforms, mistakes) {
            images.entry(one.reference.clone()).or_insert(one);
        }
    }
    images.into_values().collect()
}

/// Returns the image references of the addons, as written.
pub(super) fn of_addons(source: &ManifestSource) -> impl Iterator<Item = &String> {
    source.addons.iter().flat_map(|(_, addon)| &addon.images)
}

fn wanted(image: &ManifestImage, platforms: &[Platform], mistakes: &mut Vec<String>) -> Option<WantedImage> {
    let reference = match image.reference().parse::<Reference>() {
        Ok(reference) => reference,
        Err(error) => {
            mistakes.push(error.to_string());
            return None;
        }
    };
    let (selection, arches) = match image.arches() {
        [] => (PlatformSelection::Platforms(platforms.to_vec()), Vec::new()),
        [all] if all == ALL => (PlatformSelection::All, vec![ALL.to_owned()]),
        own => {
            let mut asked: Vec<Platform> = Vec::new();
            for arch in own {
                match arch.parse() {
                    Ok(platform) => asked.push(platform),
                    Err(error) => mistakes.push(format!("{reference}: {error}")),
                }
            }
            asked.sort();
            asked.dedup();
            let arches = asked.iter().map(Platform::short).collect();
            (PlatformSelection::Platforms(asked), arches)
        }
    };
    let archive = Some(image.local_path()).filter(|path| !path.is_empty()).map(PathBuf::from);
    Some(WantedImage { reference, selection, arches, archive })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn images(list: &str) -> Result<Vec<String>, Vec<String>> {
        let text = format!(
            "{{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Manifest, metadata: {{name: x}}, spec: {{images: {list}}}}}"
        );
        let manifest = serde_saphyr::from_str(&text).unwrap();
        let addon = serde_json::from_value(serde_json::json!({
            "about": "", "namespace": "x", "chart": {"name": "x", "version": "1.0.0"}, "images": ["quay.io/x/addon:1"],
        }));
        let addon = addon.unwrap();
        let source = ManifestSource {
            manifest,
            text,
            folder: PathBuf::new(),
            addons: vec![("x".into(), addon)],
            application: None,
        };
        let mut mistakes = Vec::new();
        let platforms = ["amd64", "arm64"].map(|arch| arch.parse().unwrap());
        let images = of(&source, &platforms, &mut mistakes);
        let line = |one: &WantedImage| format!("{} {:?}", one.reference, one.arches);
        if mistakes.is_empty() { Ok(images.iter().map(line).collect()) } else { Err(mistakes) }
    }

    #[test]
    fn an_image_has_its_own_architectures_or_those_of_the_bundle() {
        let found = images(
            "[nginx, {name: quay.io/x/y:1, arches: [x86_64]}, {name: quay.io/x/addon:1, arches: [all]}, {name: quay.io/x/z:1}]",
        );
        let expected = [
            "docker.io/library/nginx:latest []",
            "quay.io/x/addon:1 [\"all\"]",
            "quay.io/x/y:1 [\"amd64\"]",
            "quay.io/x/z:1 []",
        ];
        assert_eq!(found.unwrap(), expected);
        let found = images("[quay.io/x/y:1, {name: quay.io/x/y:1, arches: [amd64]}, {name: quay.io/x/y:1}]");
        assert_eq!(found.unwrap_err(), ["quay.io/x/y:1 is listed twice, with different architectures"]);
    }
}
