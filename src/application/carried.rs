//! Converts an Application to bundle content: a manifest that `kk artifact export` packs like any other, plus the Application file for the
//! site.

use std::collections::BTreeSet;

use super::objects::patch;
use super::{AppChart, ApplicationFile, ApplicationSpec, Service};
use crate::manifest::{
    Components, FileSource, ManifestChart, ManifestComponent, ManifestFile, ManifestImage, ManifestSpec,
};

/// The directory of Applications and their files in a bundle, below `files/`.
pub const PLACE: &str = "applications";

/// Maximum size of a vendor's file in bytes. It must fit in a Kubernetes object.
pub const LARGEST_FILE: u64 = 1 << 20;

/// Returns the path of an application's file among the files of a bundle.
pub fn place(application: &str, file: &str) -> String {
    format!("{PLACE}/{application}/{file}")
}

/// Returns the bundle manifest for this application. The Helm version may still be unset.
pub fn carried(file: &ApplicationFile) -> ManifestFile {
    let (spec, name) = (&file.spec, &file.metadata.name);
    let texts = spec.texts().into_iter().map(|path| FileSource {
        name: place(name, path),
        local_path: path.to_owned(),
        ..FileSource::default()
    });
    let chart = |chart: &AppChart| ManifestChart {
        name: chart.name.clone(),
        version: chart.version.clone(),
        repo: chart.repo.clone(),
        path: chart.path.clone(),
        checksum: String::new(),
    };
    let components = Components { helm: ManifestComponent { version: spec.helm.clone() }, ..Components::default() };
    ManifestFile {
        api_version: file.api_version.clone(),
        kind: "Manifest".into(),
        metadata: file.metadata.clone(),
        spec: ManifestSpec {
            arches: spec.arches.clone(),
            components,
            images: spec.all_images(),
            signatures: spec.signatures.clone(),
            registry: spec.registry.clone(),
            charts: spec.charts.iter().map(chart).collect(),
            release: spec.release,
            files: texts.collect(),
            ..ManifestSpec::default()
        },
    }
}

/// The images of the containers that a service's patches add.
fn patched_images(service: &Service) -> Vec<String> {
    let mut patches = service.patch.clone();
    patches.values_mut().flat_map(patch::images).map(|image| image.clone()).collect()
}

impl ApplicationSpec {
    /// Returns all services and stores, including optional ones.
    pub fn parts(&self) -> impl Iterator<Item = (&String, &Service)> {
        self.stores.iter().chain(&self.services)
    }

    /// The image of each service, store and migration.
    pub fn own_images(&self) -> Vec<String> {
        self.parts()
            .map(|(_, one)| &one.image)
            .chain(self.migrate.iter().map(|migrate| &migrate.image))
            .cloned()
            .collect()
    }

    /// Returns all images without duplicates.
    fn all_images(&self) -> Vec<ManifestImage> {
        let own =
            self.own_images().into_iter().chain(Some(self.backup_image.clone()).filter(|image| !image.is_empty()));
        let own = own.chain(self.parts().flat_map(|(_, one)| patched_images(one))).map(ManifestImage::Reference);
        let mut images: Vec<ManifestImage> = Vec::new();
        for image in self.images.iter().cloned().chain(own) {
            if images.iter().all(|known| known.reference() != image.reference()) {
                images.push(image);
            }
        }
        images
    }

    /// Returns the paths of the local files that the Application refers to.
    pub fn texts(&self) -> BTreeSet<&str> {
        let files = self.parts().flat_map(|(_, one)| one.files.values());
        let values = self.charts.iter().map(|chart| &chart.values);
        let texts = files.chain(values).chain([&self.notes]).map(String::as_str);
        texts.filter(|source| !source.is_empty() && super::fill::named(source).is_empty()).collect()
    }

    /// Returns the copy to put in a bundle. The vendor's registry credentials stay on the connected side.
    pub fn for_sites(&self) -> Self {
        Self { registry: Default::default(), signatures: None, ..self.clone() }
    }
}

impl ApplicationSpec {
    /// Renames the images with `named`, for clusters whose nodes have no mirror for the site's registry.
    ///
    /// Fails with the first image for which `named` returns `None`.
    pub fn with_images(mut self, named: impl Fn(&str) -> Option<String>) -> Result<Self, String> {
        let services = self.stores.values_mut().chain(self.services.values_mut());
        let services = services.flat_map(|one| one.patch.values_mut().flat_map(patch::images).chain([&mut one.image]));
        let services = services.chain(Some(&mut self.backup_image).filter(|image| !image.is_empty()));
        for image in services.chain(self.migrate.as_mut().map(|migrate| &mut migrate.image)) {
            *image = named(image).ok_or_else(|| image.clone())?;
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use crate::application::sample;

    #[test]
    fn every_pod_asks_the_sites_registry() {
        let mut sample = sample::sample();
        sample.spec = sample.spec.with_images(|image| Some(format!("hub.example/{image}"))).unwrap();
        let record = sample.record();
        let objects = sample.objects(&record);
        let mut all = [objects.stores(), objects.services()].concat();
        all.push(objects.migration(sample.spec.migrate.as_ref().unwrap(), "job", false));
        let text = serde_json::Value::Array(all).to_string();
        let images: Vec<&str> = text.split("\"image\":\"").skip(1).collect();
        assert_eq!(images.len(), 5, "{text}");
        assert!(images.iter().all(|image| image.starts_with("hub.example/")), "{text}");
        let known = |image: &str| (!image.contains("postgres")).then(|| image.to_owned());
        assert_eq!(sample::sample().spec.with_images(known).unwrap_err(), "docker.io/library/postgres:17.6");
    }
}
