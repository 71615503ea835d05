//! Local images, from archives written by `docker save` and `podman save` (Docker's image specification v1.2, "Combined Image JSON +
//! Filesystem Changeset Format").

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::{Component, Path, PathBuf};

use serde::Deserialize;
use serde_json::{Value, json};

use crate::digest::Digest;
use crate::fetch::{Cache, Cached, FetchError};
use crate::image::manifest::{self, DocumentContent, DocumentError, LARGEST_DOCUMENT, read_platform};
use crate::jobs::artifact::convert::unpacked;
use crate::manifest::lock::LockedBlob;
use crate::oci::{Image, ImagePlatform, Platform, Reference};
use crate::printable;

/// Media types of the image specification ("Media Types").
const MANIFEST: &str = "application/vnd.oci.image.manifest.v1+json";
const INDEX: &str = "application/vnd.oci.image.index.v1+json";
const CONFIG: &str = "application/vnd.oci.image.config.v1+json";
const LAYER: &str = "application/vnd.oci.image.layer.v1.tar";

/// The maximum number of index entries that are examined.
const MOST_PLATFORMS: usize = 64;

type Files = BTreeMap<PathBuf, SavedFile>;

/// Why no image can be read from an archive.
#[derive(Debug, thiserror::Error)]
pub enum SavedError {
    #[error("it cannot be read")]
    Read(#[from] io::Error),
    #[error(transparent)]
    Cache(#[from] FetchError),
    #[error("it has no manifest.json: write it with docker save, or podman save --format docker-archive")]
    Form,
    #[error("its manifest.json cannot be read")]
    Faulty(#[from] serde_json::Error),
    #[error("it does not have this image, but {}", if .known.is_empty() { "one without a name".to_owned() } else { .known.join(", ") })]
    Another { known: Vec<String> },
    #[error("its {path} is missing")]
    Missing { path: String },
    #[error("its configuration cannot be read")]
    Config(#[from] DocumentError),
}

/// An image of `manifest.json`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Saved {
    config: String,
    #[serde(default)]
    repo_tags: Option<Vec<String>>,
    layers: Vec<String>,
}

/// A file in the archive: its cached content, or the target of a link.
enum SavedFile {
    Kept { cached: Cached, is_gzip: bool },
    Link(PathBuf),
}

/// One platform of a saved image.
#[derive(Debug)]
pub(super) struct SavedImage {
    pub platform: Platform,
    /// Its manifest, its configuration and its layers.
    blobs: Vec<LockedBlob>,
}

/// Stores an image in the cache in registry form: the platform in `manifest.json` first, then the archive's other platforms.
pub(super) fn read(archive: &Path, reference: &Reference, cache: &Cache) -> Result<Vec<SavedImage>, SavedError> {
    let (index, files) = unpack(archive, cache)?;
    let saved = choose(serde_json::from_slice(&index)?, reference)?;
    let others = other_platforms(&files, &saved);
    let others = others.iter().filter_map(|other| one_platform(&files, other, cache).ok());
    let first = one_platform(&files, &saved, cache)?;
    // Attestations are for the platform `unknown`.
    Ok([first].into_iter().chain(others.filter(|other| other.platform.os != "unknown")).collect())
}

/// Combines these platforms into one image, and returns it with its blobs.
pub(super) fn join(
    reference: &Reference,
    platforms: &[&SavedImage],
    cache: &Cache,
) -> Result<(Image, Vec<LockedBlob>), SavedError> {
    let of_platform = |one: &&SavedImage| ImagePlatform {
        platform: one.platform.to_string(),
        manifest: one.blobs[0].digest,
        blobs: one.blobs[1..].iter().map(|blob| blob.digest).collect(),
    };
    let mut blobs: Vec<LockedBlob> = platforms.iter().flat_map(|one| one.blobs.clone()).collect();
    if platforms.len() > 1 {
        let with_platform = |one: &&SavedImage| {
            let (mut entry, Platform { os, arch, variant }) = (entry(&one.blobs[0]), &one.platform);
            entry["platform"] = json!({ "architecture": arch, "os": os });
            if !variant.is_empty() {
                entry["platform"]["variant"] = json!(variant);
            }
            entry
        };
        let index = json!({ "schemaVersion": 2, "mediaType": INDEX, "manifests": platforms.iter().map(with_platform).collect::<Vec<_>>() });
        blobs.insert(0, blob(&cache.insert(index.to_string().as_bytes())?, INDEX.into()));
    }
    let top = blobs.first().ok_or(SavedError::Form)?;
    let mut image =
        Image::new(reference.to_string(), top.digest, &top.media_type, platforms.iter().map(of_platform).collect());
    image.sort();
    Ok((image, blobs))
}

fn blob(cached: &Cached, media_type: String) -> LockedBlob {
    LockedBlob { digest: cached.measured.sha256, size: cached.measured.size, media_type }
}

fn entry(blob: &LockedBlob) -> Value {
    json!({ "mediaType": blob.media_type, "digest": blob.digest, "size": blob.size })
}

fn document(files: &Files, path: &str) -> Result<Vec<u8>, SavedError> {
    let mut bytes = Vec::new();
    find(files, path)?.0.open()?.take(LARGEST_DOCUMENT).read_to_end(&mut bytes)?;
    Ok(bytes)
}

fn one_platform(files: &Files, saved: &Saved, cache: &Cache) -> Result<SavedImage, SavedError> {
    let platform = read_platform(&document(files, &saved.config)?)?.unwrap_or_else(|| Platform {
        os: "linux".into(),
        arch: crate::host::local::own_arch().into(),
        variant: String::new(),
    });
    let mut blobs = vec![blob(find(files, &saved.config)?.0, CONFIG.into())];
    for path in &saved.layers {
        let (layer, is_gzip) = find(files, path)?;
        blobs.push(blob(layer, if is_gzip { format!("{LAYER}+gzip") } else { LAYER.into() }));
    }
    let layers: Vec<_> = blobs.iter().skip(1).map(entry).collect();
    let manifest =
        json!({ "schemaVersion": 2, "mediaType": MANIFEST, "config": blobs.first().map(entry), "layers": layers });
    blobs.insert(0, blob(&cache.insert(manifest.to_string().as_bytes())?, MANIFEST.into()));
    Ok(SavedImage { platform, blobs })
}

/// With the containerd image store, Docker lists one platform in `manifest.json`, and `index.json` points to an index of all platforms.
fn other_platforms(files: &Files, saved: &Saved) -> Vec<Saved> {
    let path = |digest: &Digest| format!("blobs/sha256/{}", digest.hex());
    let content = |path: &str| manifest::read(&document(files, path).ok()?, "").ok();
    let entries = |path_of_index: &str| match content(path_of_index) {
        Some(DocumentContent::Index(index)) => {
            index.entries.iter().take(MOST_PLATFORMS).map(|one| path(&one.descriptor.digest)).collect()
        }
        _ => Vec::new(),
    };
    let image = |manifest: &String| match content(manifest)? {
        DocumentContent::Image(image) => {
            let layers = image.layers.iter().map(|layer| path(&layer.digest)).collect();
            Some(Saved { config: path(&image.config.digest), repo_tags: None, layers })
        }
        DocumentContent::Index(_) => None,
    };
    let mut indexes =
        entries("index.json").into_iter().map(|index| entries(&index).iter().filter_map(image).collect::<Vec<_>>());
    let own = indexes.find(|images| images.iter().any(|one| one.config == saved.config));
    own.into_iter().flatten().filter(|one| one.config != saved.config).collect()
}

/// Caches all files of the archive. Returns `manifest.json` and the files by path.
fn unpack(archive: &Path, cache: &Cache) -> Result<(Vec<u8>, Files), SavedError> {
    let (mut index, mut files) = (None, BTreeMap::new());
    let mut entries = tar::Archive::new(unpacked(archive)?);
    for entry in entries.entries()? {
        let mut entry = entry?;
        let path = entry.path()?.into_owned();
        let kind = entry.header().entry_type();
        if kind.is_symlink() || kind.is_hard_link() {
            // Docker before version 25 writes a layer once, and links to it. Only a symbolic link is relative to its own directory.
            let target = entry.link_name()?.unwrap_or_default().into_owned();
            let from = if kind.is_symlink() { path.parent().unwrap_or(Path::new("")) } else { Path::new("") };
            files.insert(path.clone(), SavedFile::Link(plain(&from.join(target))));
        } else if path.as_os_str() == "manifest.json" {
            let mut bytes = Vec::new();
            entry.take(LARGEST_DOCUMENT).read_to_end(&mut bytes)?;
            index = Some(bytes);
        } else if kind.is_file() {
            let mut start = Vec::new();
            (&mut entry).take(2).read_to_end(&mut start)?;
            let is_gzip = start == [0x1f, 0x8b];
            let name = format!("{} {}", archive.display(), path.display());
            let mut content = start.as_slice().chain(entry);
            let cached = cache.keep(&name, |part| io::copy(&mut content, part).map(drop))??;
            files.insert(path, SavedFile::Kept { cached, is_gzip });
        }
    }
    Ok((index.ok_or(SavedError::Form)?, files))
}

/// Selects the image with this name, or the only image in the archive regardless of its name.
fn choose(mut all: Vec<Saved>, reference: &Reference) -> Result<Saved, SavedError> {
    let is_it = |name: &String| name.parse::<Reference>().is_ok_and(|name| name == *reference);
    if let Some(at) = all.iter().position(|one| one.repo_tags.iter().flatten().any(is_it)) {
        return Ok(all.swap_remove(at));
    }
    if all.len() == 1 {
        return Ok(all.swap_remove(0));
    }
    let known = all.iter().flat_map(|one| one.repo_tags.iter().flatten()).map(|name| printable::value(name)).collect();
    Err(SavedError::Another { known })
}

fn find<'f>(files: &'f Files, path: &str) -> Result<(&'f Cached, bool), SavedError> {
    let missing = || SavedError::Missing { path: printable::value(path) };
    let mut at = PathBuf::from(path);
    // Follow at most one link.
    for _ in 0..2 {
        match files.get(&at).ok_or_else(missing)? {
            SavedFile::Kept { cached, is_gzip } => return Ok((cached, *is_gzip)),
            SavedFile::Link(target) => at = target.clone(),
        }
    }
    Err(missing())
}

/// Resolves the `..` components of a path.
fn plain(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for part in path.components() {
        match part {
            Component::ParentDir => drop(plain.pop()),
            Component::CurDir => {}
            part => plain.push(part),
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;
    use crate::event::silent;

    fn archive(folder: &Path, images: &str, with_link: bool) -> PathBuf {
        let path = folder.join("shop.tar");
        let mut tar = tar::Builder::new(std::fs::File::create(&path).unwrap());
        let config = r#"{"architecture":"amd64","os":"linux","rootfs":{"type":"layers","diff_ids":[]}}"#;
        for (path, content) in [("c.json", config), ("one/layer.tar", "layer"), ("manifest.json", images)] {
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            header.set_mode(0o644);
            tar.append_data(&mut header, path, content.as_bytes()).unwrap();
        }
        if with_link {
            let mut header = tar::Header::new_gnu();
            header.set_entry_type(tar::EntryType::Symlink);
            header.set_size(0);
            tar.append_link(&mut header, "two/layer.tar", "../one/layer.tar").unwrap();
        }
        tar.finish().unwrap();
        path
    }

    fn read_all(archive: &Path, reference: &Reference, cache: &Cache) -> (Image, Vec<LockedBlob>) {
        let saved = read(archive, reference, cache).unwrap();
        join(reference, &saved.iter().collect::<Vec<_>>(), cache).unwrap()
    }

    fn platforms(image: &Image) -> Vec<&str> {
        image.platforms.iter().map(|one| one.platform.as_str()).collect()
    }

    #[tokio::test]
    async fn platforms_that_only_the_oci_index_names_are_read() {
        let directory = tempfile::tempdir().unwrap();
        let cache = Cache::open(directory.path().join("cache"), &silent()).await.unwrap();
        let path = directory.path().join("two.tar");
        let mut tar = tar::Builder::new(std::fs::File::create(&path).unwrap());
        let mut add = |path: &str, content: &str| {
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            tar.append_data(&mut header, path, content.as_bytes()).unwrap();
        };
        let path_of = |content: &str| format!("blobs/sha256/{}", Digest::of(content.as_bytes()).hex());
        let mut blob = |media_type: &str, content: &str| {
            add(&path_of(content), content);
            json!({ "mediaType": media_type, "digest": Digest::of(content.as_bytes()), "size": content.len() })
        };
        let config = |os: &str, arch: &str| json!({ "os": os, "architecture": arch }).to_string();
        let manifests = [("linux", "amd64"), ("linux", "arm64"), ("unknown", "unknown")].map(|(os, arch)| {
            let (config, layer) = (blob(CONFIG, &config(os, arch)), blob(LAYER, arch));
            let manifest = json!({ "schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": [layer] });
            blob(MANIFEST, &manifest.to_string())
        });
        let index = |manifests: &[Value]| json!({ "schemaVersion": 2, "mediaType": INDEX, "manifests": manifests });
        let top = blob(INDEX, &index(&manifests).to_string());
        add("index.json", &index(&[top]).to_string());
        let first = json!([{ "Config": path_of(&config("linux", "amd64")), "Layers": [path_of("amd64")] }]);
        add("manifest.json", &first.to_string());
        tar.finish().unwrap();

        let (image, blobs) = read_all(&path, &"example/shop:dev".parse().unwrap(), &cache);
        assert_eq!(platforms(&image), ["linux/amd64", "linux/arm64"]);
        assert_eq!((blobs[0].media_type.as_str(), blobs.len()), (INDEX, 7));
    }

    #[tokio::test]
    async fn an_image_of_docker_save_becomes_one_of_a_registry() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::open(folder.path().join("cache"), &silent()).await.unwrap();
        let reference: Reference = "example/shop:dev".parse().unwrap();
        let shop = r#"{"Config":"c.json","RepoTags":["example/shop:dev"],"Layers":["one/layer.tar","two/layer.tar"]}"#;
        let other = r#"{"Config":"c.json","RepoTags":["example/other:1"],"Layers":[]}"#;
        let path = archive(folder.path(), &format!("[{other},{shop}]"), true);
        let (image, blobs) = read_all(&path, &reference, &cache);
        assert_eq!((platforms(&image), blobs.len()), (vec!["linux/amd64"], 4));
        assert_eq!((blobs[2].digest, blobs[3].digest), (Digest::of(b"layer"), Digest::of(b"layer")));
        assert!(blobs.iter().all(|blob| cache.find(&blob.digest).unwrap().is_some()));
        assert_eq!(blobs[0].digest, image.digest);
        // The same archive yields the same image.
        assert_eq!(read_all(&path, &reference, &cache).0, image);

        let said =
            |images: &str| read(&archive(folder.path(), images, false), &reference, &cache).unwrap_err().to_string();
        assert_eq!(
            said(&format!("[{other},{other}]")),
            "it does not have this image, but example/other:1, example/other:1"
        );
        assert_eq!(said(&format!("[{shop}]")), "its two/layer.tar is missing");
        assert!(read(&archive(folder.path(), &format!("[{other}]"), false), &reference, &cache).is_ok());
        std::fs::write(folder.path().join("no.tar"), [0; 1024]).unwrap();
        assert!(matches!(read(&folder.path().join("no.tar"), &reference, &cache), Err(SavedError::Form)));
    }
}
