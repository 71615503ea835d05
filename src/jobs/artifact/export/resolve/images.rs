//! Resolves images from the lock, or else from their registries.

use std::collections::BTreeSet;
use std::path::Path;

use super::{ExportFinding, LocatedFile, ResolvedBlob, Resolver, one_line, saved, sift};
use crate::fetch::BlobError;
use crate::image::attached::attached;
use crate::image::{PlatformSelection, RegistryError, ResolvedImage, pull, resolve};
use crate::jobs::artifact::export::images::WantedImage;
use crate::manifest::lock::{LockedBlob, LockedImage};
use crate::manifest::{ALL, Signatures};
use crate::oci::platform::choose;
use crate::oci::{Image, Platform, Reference};

impl Resolver<'_> {
    pub(super) async fn image(&self, wanted: &WantedImage) -> LocatedFile<(LockedImage, Vec<ResolvedBlob>)> {
        let reference = &wanted.reference;
        let name = reference.to_string();
        if let Some(archive) = &wanted.archive {
            return self.saved(wanted, &self.folder.join(archive)).await;
        }
        let locked = self.previous.and_then(|lock| lock.image(&name).map(|locked| (lock, locked)));
        if let Some((lock, LockedImage { image, attached })) =
            locked.filter(|(_, locked)| covers(&locked.image, &wanted.selection))
        {
            let blobs = image.digests().filter_map(|digest| lock.blob(digest)).map(|blob| ResolvedBlob {
                blob: blob.clone(),
                document: image.is_document(&blob.digest),
                reference: reference.clone(),
                locked: true,
            });
            let blobs: Vec<ResolvedBlob> = blobs.collect();
            self.documents(&name, &blobs).await?;
            let image = Image { arches: wanted.arches.clone(), ..image.clone() };
            return Ok((LockedImage { image, attached: attached.clone() }, blobs));
        }
        // Take further platforms from the same locked image, unless the lock is being recreated.
        let pinned = locked.map(|(_, locked)| reference.pinned(locked.image.digest));
        let asked_for = pinned.as_ref().unwrap_or(reference);
        match self.ask(asked_for, &wanted.selection).await {
            Ok(resolved) => {
                self.refuse_foreign(reference, &resolved).await?;
                Ok(self.keep(wanted, resolved).map_err(|error| format!("{name}: {}", one_line(&error)))?)
            }
            Err(error) if pinned.is_some() && error.is_not_found() => Err(self.gone(&name, &asked_for.target())),
            Err(RegistryError::MissingPlatform { missing, available, .. }) => {
                Err(ExportFinding::told(missing_platform(&name, &missing, available, &wanted.selection)))
            }
            Err(_) if reference.host() == "localhost" => Err(ExportFinding::told(format!(
                "{name} is an image of this machine: podman save {name} -o FILE.tar, and write {{name: {name}, localPath: \
                 FILE.tar}}"
            ))),
            Err(error) => Err(match self.of_addons.contains(&name) && error.is_not_found() {
                true => ExportFinding::of_registry(&name, &error).overridden_by(&format!(
                    "spec.addonImages: [{}/{}:TAG]",
                    reference.host(),
                    reference.repository()
                )),
                false => ExportFinding::of_registry(&name, &error),
            }),
        }
    }

    /// Nodes would download a foreign layer from its URL, so it cannot be delivered unless the registry has a copy.
    async fn refuse_foreign(&self, reference: &Reference, resolved: &ResolvedImage) -> LocatedFile<()> {
        for (digest, url) in &resolved.foreign {
            let asking = async {
                let (client, repository) = self.registries.client(reference)?;
                pull::has_blob(&client, &repository, digest).await
            };
            if !asking.await.map_err(|error| ExportFinding::of_registry(&reference.to_string(), &error))? {
                return Err(ExportFinding::told(format!(
                    "{reference} has a foreign layer, which is at {url} and not in the registry: docker pull and docker save it, and name the archive in localPath"
                )));
            }
        }
        Ok(())
    }

    /// Resolves an image from a local archive. The archive is read every time, because the user may have rebuilt the image.
    async fn saved(&self, wanted: &WantedImage, archive: &Path) -> LocatedFile<(LockedImage, Vec<ResolvedBlob>)> {
        let (reference, path, cache) = (wanted.reference.clone(), archive.to_owned(), self.cache.clone());
        let reading = tokio::task::spawn_blocking(move || saved::read(&path, &reference, &cache)).await;
        let told =
            |reason: String| ExportFinding::told(format!("{}, {}: {reason}", wanted.reference, archive.display()));
        let read = reading.map_err(|error| told(error.to_string()))?.map_err(|error| told(one_line(&error)))?;
        let offers: Vec<Option<Platform>> = read.iter().map(|one| Some(one.platform.clone())).collect();
        let chosen: BTreeSet<usize> = match &wanted.selection {
            PlatformSelection::Platforms(asked) => {
                let chosen = choose(asked, &offers).map_err(|missing| {
                    let missing: Vec<String> = missing.iter().map(Platform::to_string).collect();
                    let available = read.iter().map(|one| one.platform.to_string()).collect();
                    ExportFinding::told(missing_platform(
                        &wanted.reference.to_string(),
                        &missing,
                        available,
                        &wanted.selection,
                    ))
                });
                chosen?.into_iter().collect()
            }
            _ => (0..read.len()).collect(),
        };
        let chosen: Vec<_> = chosen.into_iter().filter_map(|index| read.get(index)).collect();
        let (image, blobs) =
            saved::join(&wanted.reference, &chosen, self.cache).map_err(|error| told(one_line(&error)))?;
        let blobs = blobs.into_iter().map(|blob| ResolvedBlob {
            document: image.is_document(&blob.digest),
            reference: wanted.reference.clone(),
            locked: false,
            blob,
        });
        let blobs = blobs.collect();
        let image = Image { arches: wanted.arches.clone(), ..image };
        // The image does not come from a registry, so it has no attachments.
        Ok((LockedImage { image, attached: Some(Vec::new()) }, blobs))
    }

    /// Fetches the uncached indexes and manifests of a locked image. They are small, and fetching them now reports an image that its
    /// registry has dropped together with all other errors.
    async fn documents(&self, name: &str, blobs: &[ResolvedBlob]) -> LocatedFile<()> {
        for ResolvedBlob { blob, reference, .. } in blobs.iter().filter(|blob| blob.document) {
            let fetching = async {
                let (client, repository) = self.registries.client(reference)?;
                self.cache.document(&client, &repository, &blob.digest).await
            };
            match fetching.await {
                Ok(_) => {}
                Err(BlobError::Registry(error)) if error.is_not_found() => {
                    return Err(self.gone(name, &blob.digest.to_string()));
                }
                Err(BlobError::Registry(error)) => return Err(ExportFinding::of_registry(name, &error)),
                Err(error) => return Err(format!("{name}: {}", one_line(&error)).into()),
            }
        }
        Ok(())
    }

    /// Builds the finding for a locked item that the registry no longer has.
    fn gone(&self, name: &str, target: &str) -> ExportFinding {
        let lock = self.lock_path.display();
        ExportFinding::gone(format!("{name}: the registry no longer has {target} of {lock}"))
    }

    /// Returns the images plus, if requested, their attachments as separate images.
    pub(super) async fn with_attached(
        &self,
        mut images: Vec<(LockedImage, Vec<ResolvedBlob>)>,
        carried: Option<&Signatures>,
        findings: &mut Vec<ExportFinding>,
    ) -> Vec<(LockedImage, Vec<ResolvedBlob>)> {
        let Some(signatures) = carried else {
            images.iter_mut().for_each(|(image, _)| image.attached = None);
            return images;
        };
        for (LockedImage { image, attached }, _) in &mut images {
            // An image that must be signed, and was unsigned when the lock was written, may be signed by now.
            let must_be_signed = signatures.required.iter().any(|one| image.reference.starts_with(&one.prefix));
            *attached = attached.take().filter(|known| !known.is_empty() || !must_be_signed);
        }
        let found = sift(self.all(images.iter().map(|(image, _)| self.attached(image))).await, findings);
        // The manifest may already list some of them.
        let listed: BTreeSet<String> = images.iter().map(|(one, _)| one.image.reference.clone()).collect();
        let further = found.iter().flatten().filter(|reference| !listed.contains(&reference.to_string()));
        let references: BTreeSet<Reference> = further.cloned().collect();
        for ((image, _), attached) in images.iter_mut().zip(found) {
            image.attached = Some(attached.iter().map(Reference::to_string).collect());
        }
        let whole = |reference| WantedImage {
            reference,
            selection: PlatformSelection::All,
            arches: vec![ALL.to_owned()],
            archive: None,
        };
        let wanted: Vec<WantedImage> = references.into_iter().map(whole).collect();
        images.extend(sift(self.all(wanted.iter().map(|one| self.image(one))).await, findings));
        images
    }

    /// Returns an image's attachments from the lock, or else from the registry.
    async fn attached(&self, locked: &LockedImage) -> LocatedFile<Vec<Reference>> {
        let named = |text: &str| text.parse::<Reference>().map_err(|error| ExportFinding::told(error.to_string()));
        let LockedImage { image, attached: known } = locked;
        if let Some(known) = known {
            return known.iter().map(|text| named(text)).collect();
        }
        let reference = named(&image.reference)?;
        let asking = async {
            let (client, repository) = self.registries.client(&reference)?;
            attached(&client, &repository, &image.digest).await
        };
        let found = asking.await.map_err(|error| ExportFinding::of_registry(&image.reference, &error))?;
        let beside = |target: &String| reference.with_target(target);
        found.iter().map(|target| beside(target).map_err(|error| ExportFinding::told(error.to_string()))).collect()
    }

    async fn ask(&self, reference: &Reference, wanted: &PlatformSelection) -> Result<ResolvedImage, RegistryError> {
        let (client, repository) = self.registries.client(reference)?;
        resolve(&client, &repository, reference, wanted).await
    }

    /// The documents are already downloaded, so they go into the cache immediately.
    fn keep(
        &self,
        wanted: &WantedImage,
        resolved: ResolvedImage,
    ) -> Result<(LockedImage, Vec<ResolvedBlob>), crate::fetch::FetchError> {
        let named =
            |blob, document| ResolvedBlob { blob, document, reference: wanted.reference.clone(), locked: false };
        let mut blobs = Vec::new();
        for document in resolved.documents {
            let size = document.bytes.len() as u64;
            self.cache.insert(&document.bytes)?;
            blobs.push(named(LockedBlob { digest: document.digest, size, media_type: document.media_type }, true));
        }
        for blob in resolved.blobs {
            let blob = LockedBlob { digest: blob.digest, size: blob.size, media_type: blob.media_type };
            blobs.push(named(blob, false));
        }
        let (reference, arches) = (wanted.reference.to_string(), wanted.arches.clone());
        let image = Image { reference, arches, ..resolved.image };
        Ok((LockedImage { image, attached: None }, blobs))
    }
}

/// Builds the message: the image, its available platforms and, if some requested ones exist, how to accept only those in the manifest.
fn missing_platform(image: &str, missing: &[String], available: Vec<String>, wanted: &PlatformSelection) -> String {
    let asked = match wanted {
        PlatformSelection::Platforms(asked) => asked.as_slice(),
        PlatformSelection::All => &[],
    };
    let there = asked.iter().filter(|one| !missing.contains(&one.to_string())).map(Platform::short);
    let there: Vec<String> = there.collect();
    let (image, missing) = (image.to_owned(), missing.to_vec());
    let error = RegistryError::MissingPlatform { image: image.clone(), missing, available };
    match there.is_empty() {
        true => error.to_string(),
        false => format!("{error}. If that is enough, write {{name: {image}, arches: [{}]}}", there.join(", ")),
    }
}

/// Whether the lock has exactly the requested platforms of an image.
fn covers(image: &Image, wanted: &PlatformSelection) -> bool {
    let has_all = image.arches == [ALL];
    let asked = match wanted {
        PlatformSelection::Platforms(asked) if !has_all => asked,
        // An artifact is always bundled whole, whatever was requested.
        PlatformSelection::Platforms(_) => return image.platforms.is_empty(),
        PlatformSelection::All => return has_all,
    };
    if image.platforms.is_empty() && !image.artifacts.is_empty() {
        return true;
    }
    let offers: Vec<Option<Platform>> = image.platforms.iter().map(|one| one.platform.parse().ok()).collect();
    choose(asked, &offers).is_ok_and(|chosen| chosen.len() == image.platforms.len())
}
