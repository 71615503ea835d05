//! The input of an export: a manifest, or an Application, which is converted to one.

use std::path::{Path, PathBuf};

use crate::application::{self, ApplicationFile};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::files;
use crate::manifest::{self, ManifestFile};
use crate::preset::{self, Preset};
use crate::yaml::{self, LoadError};

/// A manifest and where it was read.
pub(super) struct ManifestSource {
    pub manifest: ManifestFile,
    /// The original text.
    pub text: String,
    /// Paths in the manifest are relative to this.
    pub folder: PathBuf,
    /// The addons that the manifest lists, and their dependencies.
    pub addons: Vec<(String, Preset)>,
    /// The application that the manifest was made from.
    pub application: Option<ApplicationFile>,
}

impl ManifestSource {
    /// Reads a manifest file and reports all its errors together.
    pub fn read(path: &Path) -> Result<Self, JobError> {
        let text = disk::read_text(path, DocumentKind::Manifest).map_err(|error| {
            JobError::new(Kind::File, format!("the manifest {} cannot be read", path.display())).because(error)
        })?;
        let faulty = |diagnostics| files::faulty(LoadError::Faulty { path: path.to_owned(), diagnostics });
        let document = yaml::parse(&path.display().to_string(), text.as_bytes()).map_err(faulty)?;
        if document.kind().is_none() && yaml::open(&text).is_some_and(|value| application::compose::is_compose(&value))
        {
            let path = path.display();
            return Err(JobError::new(Kind::File, format!("{path} is a Compose file, not a manifest"))
                .hint(format!("kk create application --from {path} converts it into an Application")));
        }
        let application = match document.kind() {
            // Also match a misspelled kind, so that the error gives the correct spelling.
            Some(kind) if kind.to_ascii_lowercase().starts_with("ap") => {
                Some(application::read_for_export(&document).map_err(faulty)?)
            }
            _ => None,
        };
        let manifest = match &application {
            Some(application) => application::carried(application),
            None => manifest::read(&document).map_err(faulty)?,
        };
        let folder = path.parent().unwrap_or(Path::new("")).to_owned();
        let mut addons = preset::with_needs(manifest.spec.addons.iter().map(String::as_str)).map_err(|error| {
            JobError::new(Kind::File, format!("the manifest {} names an unknown addon", path.display())).because(error)
        })?;
        for (name, addon) in &mut addons {
            for (old, new) in preset::replaced_images(name, &manifest.spec.addon_images) {
                addon.images.iter_mut().filter(|image| **image == old).for_each(|image| image.clone_from(&new));
            }
        }
        Ok(Self { manifest, text, folder, addons, application })
    }
}
