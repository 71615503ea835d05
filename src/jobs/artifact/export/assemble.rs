//! Builds, from the lock and the cache, an inventory in which every entry has a source.

use std::collections::HashMap;
use std::fs::File;
use std::io::{self, Read, Seek};
use std::sync::Arc;

use super::delta_base::DeltaBase;
use super::files::CarriedKind;
use super::network;
use super::wanted::WantedContent;
use crate::bundle::inventory::{self, Blob, Chart, Component, Entry, Inventory, OsPackages};
use crate::digest::{Digest, Measured};
use crate::disk;
use crate::error::{JobError, Kind};
use crate::fetch::{Cache, Cached};
use crate::manifest::{Lock, ManifestFile};
use crate::packages::{self, PackageSet, PackagesError};

/// Everything that goes into a bundle: its inventory, and the location of each entry's bytes.
pub(super) struct Assembled {
    /// Complete, but unsorted until [`Assembled::sort`].
    pub inventory: Inventory,
    pub cache: Arc<Cache>,
    by_digest: HashMap<Digest, Cached>,
    /// The contents of the base: their metadata is known, but their bytes may not be available locally.
    held: HashMap<Digest, Cached>,
    /// Nothing is stored; only the resulting inventory matters.
    is_forecast: bool,
}

impl Assembled {
    /// Assembles everything in the lock from the cache, or by metadata only if the base has it.
    pub fn of(
        manifest: &ManifestFile,
        wanted: &WantedContent,
        lock: &Lock,
        cache: Arc<Cache>,
        base: Option<&DeltaBase>,
    ) -> Result<Self, JobError> {
        let held = base.map(DeltaBase::contents).unwrap_or_default();
        Self::with(manifest, wanted, lock, cache, held, false)
    }

    /// Assembles the lock as it will be after the download. The `expected` contents need not be present.
    pub fn expected(
        manifest: &ManifestFile,
        wanted: &WantedContent,
        lock: &Lock,
        cache: Arc<Cache>,
        expected: HashMap<Digest, Cached>,
    ) -> Result<Self, JobError> {
        Self::with(manifest, wanted, lock, cache, expected, true)
    }

    fn with(
        manifest: &ManifestFile,
        wanted: &WantedContent,
        lock: &Lock,
        cache: Arc<Cache>,
        held: HashMap<Digest, Cached>,
        is_forecast: bool,
    ) -> Result<Self, JobError> {
        let inventory = Inventory {
            release: manifest.spec.release,
            images: lock.images.iter().map(|one| one.image.clone()).collect(),
            kubernetes: wanted.kubernetes.clone(),
            ..Inventory::empty(&manifest.metadata.name, wanted.arches.clone())
        };
        let by_digest = HashMap::new();
        let mut assembled = Self { inventory, cache, by_digest, held, is_forecast };
        assembled.components(wanted, lock)?;
        assembled.files(lock)?;
        assembled.charts(lock)?;
        assembled.packages(lock)?;
        assembled.blobs(lock)?;
        assembled.originals(wanted);
        Ok(assembled)
    }

    /// Stores locally generated content. The same name must always mean the same content.
    pub fn keep(&self, name: &str, content: &mut dyn Read) -> Result<io::Result<Cached>, JobError> {
        if !self.is_forecast {
            return self.cache.keep(name, |part| io::copy(content, part).map(drop)).map_err(network);
        }
        Ok(Measured::of_reader(content).map(Cached::elsewhere))
    }

    fn take_in(&self, bytes: &[u8]) -> Result<Cached, JobError> {
        if !self.is_forecast {
            return self.cache.insert(bytes).map_err(network);
        }
        Ok(Cached::elsewhere(Measured::of(bytes)))
    }

    /// Makes two names of an image refer to the same image.
    fn originals(&mut self, wanted: &WantedContent) {
        for (copy, original) in &wanted.originals {
            if let Some(image) = self.inventory.images.iter().find(|image| image.reference == *copy).cloned() {
                self.inventory.images.push(inventory::Image { reference: original.clone(), ..image });
            }
        }
    }

    /// Adds a file whose bytes are in memory.
    pub fn add_file(&mut self, path: &str, bytes: &[u8]) -> Result<(), JobError> {
        let cached = self.take_in(bytes)?;
        let entry = self.entry(path.to_owned(), cached);
        self.inventory.files.push(inventory::PlainFile { entry });
        Ok(())
    }

    /// Adds a blob from memory and returns its descriptor (OCI image specification, "Content Descriptors").
    pub fn add_blob(&mut self, bytes: &[u8], media_type: &str) -> Result<serde_json::Value, JobError> {
        let cached = self.take_in(bytes)?;
        Ok(self.add_cached(cached, media_type))
    }

    /// Adds a cached blob and returns its descriptor.
    pub fn add_cached(&mut self, cached: Cached, media_type: &str) -> serde_json::Value {
        let measured = cached.measured.clone();
        let (digest, size, blake3) = (measured.sha256, measured.size, measured.blake3);
        self.by_digest.insert(digest, cached);
        if self.inventory.blob(&digest).is_none() {
            self.inventory.blobs.push(Blob { digest, size, blake3, media_type: media_type.to_owned(), absent: false });
        }
        serde_json::json!({ "mediaType": media_type, "digest": digest, "size": size })
    }

    /// Whether there is a base, whose contents may not be available locally.
    pub fn has_base(&self) -> bool {
        !self.held.is_empty()
    }

    /// Puts the lists into the inventory's order.
    pub fn sort(&mut self) {
        self.inventory.sort();
    }

    /// Returns the location of the bytes with this digest.
    pub fn source(&self, digest: &Digest) -> Option<&Cached> {
        self.by_digest.get(digest)
    }

    /// Opens an entry by its path.
    pub fn open(&self, path: &str) -> io::Result<Box<dyn Read + Send>> {
        let entry = self.inventory.entries().find(|entry| entry.path == path);
        let cached = entry.and_then(|entry| self.source(&entry.sha256));
        let cached = cached.ok_or_else(|| io::Error::from(io::ErrorKind::NotFound))?;
        cached.open()
    }

    /// Returns the number of entries with this digest.
    pub fn uses(&self, digest: &Digest) -> usize {
        let entries = self.inventory.entries().filter(|entry| entry.sha256 == *digest).count();
        entries + usize::from(self.inventory.blob(digest).is_some())
    }

    /// Evicts cache files that were corrupted, for example by bit rot or a power loss. Returns their number.
    pub fn forget_what_changed(&self) -> usize {
        let changed = self.by_digest.values().filter(|cached| cached.is_here() && !is_intact(cached));
        // A file that cannot be removed stays corrupt, and fails the next attempt too.
        changed.map(|cached| self.cache.evict(&cached.measured.sha256)).filter(Result::is_ok).count()
    }

    fn entry(&mut self, path: String, cached: Cached) -> Entry {
        let measured = cached.measured.clone();
        self.by_digest.insert(measured.sha256, cached);
        Entry { path, size: measured.size, sha256: measured.sha256, blake3: measured.blake3, absent: false }
    }

    fn cached(&self, digest: &Digest) -> Result<Cached, JobError> {
        let found = self.cache.find(digest).map_err(network)?.or_else(|| self.held.get(digest).cloned());
        let cached = found.ok_or_else(|| {
            JobError::new(Kind::Internal, format!("{digest} vanished from the cache while the bundle was made"))
                .hint("Run the same command again.")
        })?;
        self.cache.touch(digest);
        Ok(cached)
    }

    fn components(&mut self, wanted: &WantedContent, lock: &Lock) -> Result<(), JobError> {
        for one in &wanted.components {
            let Some(locked) = lock.component(&one.name, &one.version, &one.arch) else { continue };
            let cached = self.cached(&locked.sha256)?;
            let component = Component {
                name: one.name.clone(),
                version: one.version.clone(),
                arch: one.arch.clone(),
                source: locked.url.clone(),
                entry: self.entry(one.path(), cached),
            };
            self.inventory.components.push(component);
        }
        Ok(())
    }

    fn files(&mut self, lock: &Lock) -> Result<(), JobError> {
        for locked in &lock.files {
            let cached = self.cached(&locked.sha256)?;
            let entry = self.entry(format!("files/{}", locked.name), cached);
            self.inventory.files.push(inventory::PlainFile { entry });
        }
        Ok(())
    }

    fn charts(&mut self, lock: &Lock) -> Result<(), JobError> {
        for locked in &lock.charts {
            let (name, version) = (locked.name.clone(), locked.version.clone());
            let what = CarriedKind::Chart { name: name.clone(), version: version.clone() };
            let cached = self.cached(&locked.sha256)?;
            let entry = self.entry(what.path(), cached);
            self.inventory.charts.push(Chart { name, version, source: locked.source.clone(), entry });
        }
        Ok(())
    }

    fn packages(&mut self, lock: &Lock) -> Result<(), JobError> {
        for locked in &lock.packages {
            let (id, version, arch) = (locked.id.clone(), locked.version.clone(), locked.arch.clone());
            let what = CarriedKind::Packages { id: id.clone(), version: version.clone(), arch: arch.clone() };
            let cached = package_set(&self.cache, &what, self.cached(&locked.sha256)?)?;
            let entry = self.entry(what.path(), cached);
            self.inventory.packages.push(OsPackages { id, version, arch, source: locked.source.clone(), entry });
        }
        Ok(())
    }

    fn blobs(&mut self, lock: &Lock) -> Result<(), JobError> {
        for locked in &lock.blobs {
            let cached = self.cached(&locked.digest)?;
            let (size, blake3) = (cached.measured.size, cached.measured.blake3.clone());
            self.by_digest.insert(locked.digest, cached);
            let media_type = locked.media_type.clone();
            self.inventory.blobs.push(Blob { digest: locked.digest, size, blake3, media_type, absent: false });
        }
        Ok(())
    }
}

fn is_intact(cached: &Cached) -> bool {
    let mut hasher = blake3::Hasher::new();
    let hashed = cached.open().and_then(|content| hasher.update_reader(content).map(|_| ()));
    hashed.is_ok() && hasher.finalize().to_hex().as_str() == cached.measured.blake3.0
}

/// Returns the package set for a download. An ISO image is converted, so that hosts need not mount anything.
fn package_set(cache: &Cache, what: &CarriedKind, cached: Cached) -> Result<Cached, JobError> {
    let failed = |error: PackagesError| {
        JobError::new(Kind::File, format!("{} cannot be packed", what.title()))
            .because(error)
            .hint("name an ISO image with a package repository, or a set that kk artifact packages build has made")
    };
    let mut file = seekable(cache, &cached).map_err(|error| failed(error.into()))?;
    if !packages::is_iso(&mut file).map_err(|error| failed(error.into()))? {
        return PackageSet::read(&mut file).map(|_| cached).map_err(failed);
    }
    let name = format!("set of {}", cached.measured.sha256);
    cache.keep(&name, |part| packages::from_iso(&mut file, part).map(drop)).map_err(network)?.map_err(failed)
}

/// Returns a seekable file, decompressing the cached content if needed.
fn seekable(cache: &Cache, cached: &Cached) -> io::Result<File> {
    if cached.is_plain() {
        return disk::open(&cached.path);
    }
    let mut file = tempfile::tempfile_in(cache.root())?;
    io::copy(&mut cached.open()?, &mut file)?;
    file.rewind()?;
    Ok(file)
}
