//! Charts and objects that the user specifies by path.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::chart::archive::ChartContents;
use crate::chart::{ChartError, NamedImage, documents, folder, images};
use crate::cluster::validate::API_VERSION;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};

/// The maximum directory depth.
const DEEPEST: usize = 32;
/// The maximum number of files in a directory tree. Anything larger, such as a home directory, is probably a mistake.
const MOST: usize = 10_000;

/// A chart on this machine.
pub(super) struct LocalChart {
    /// The path as the user gave it.
    pub path: String,
    /// As in its Chart.yaml.
    pub name: String,
    /// The chart archive, as produced by `helm package`.
    pub bytes: Vec<u8>,
}

/// A file of objects.
pub(super) struct ObjectsFile {
    pub path: String,
    pub text: String,
}

/// A list of images, as vendors publish alongside their manifests.
pub(super) struct ImageListFile {
    pub path: String,
    pub images: BTreeSet<NamedImage>,
}

/// The contents found at the given paths.
#[derive(Default)]
pub(super) struct GivenPaths {
    pub charts: Vec<LocalChart>,
    pub objects: Vec<ObjectsFile>,
    pub lists: Vec<ImageListFile>,
    /// Paths that are not searched, and why.
    pub unread: Vec<(String, String)>,
}

impl GivenPaths {
    /// Reads these paths: each a chart, a file of objects, a directory with either, or `-` for standard input. Fails if a path does not
    /// exist or is something else.
    pub fn read(paths: &[PathBuf]) -> Result<Self, JobError> {
        let mut given = Self::default();
        for path in paths {
            let before = given.count();
            if path.as_os_str() == "-" {
                given.text("standard input".into(), read(Path::new("/dev/stdin"), DocumentKind::Rendered)?);
            } else if !path.is_dir() {
                given.file(path)?;
            } else {
                given.folder(path, 0)?;
            }
            if given.count() == before {
                let message = format!("{} has no chart and no YAML file in it", path.display());
                return Err(JobError::new(Kind::File, message));
            }
        }
        Ok(given)
    }

    fn count(&self) -> usize {
        self.charts.len() + self.objects.len() + self.lists.len() + self.unread.len()
    }

    fn text(&mut self, path: String, text: String) {
        match images::in_list(&text) {
            Some(images) => self.lists.push(ImageListFile { path, images }),
            None => self.objects.push(ObjectsFile { path, text }),
        }
    }

    fn file(&mut self, path: &Path) -> Result<(), JobError> {
        if path.extension().is_some_and(|end| end == "tgz" || end == "gz") {
            let bytes = disk::read(path, DocumentKind::Chart).map_err(|error| unreadable(path).because(error))?;
            return self.chart(path, bytes);
        }
        let text = read(path, DocumentKind::Rendered)?;
        let own = text.lines().any(|line| line.strip_prefix("apiVersion:").is_some_and(|of| of.trim() == API_VERSION));
        if own {
            let message = format!("{} is a file of kk, and not of Kubernetes objects", path.display());
            return Err(JobError::new(Kind::Usage, message).hint("name a manifest with -m and a cluster file with -f"));
        }
        self.text(path.display().to_string(), text);
        Ok(())
    }

    fn chart(&mut self, path: &Path, bytes: Vec<u8>) -> Result<(), JobError> {
        let archive = ChartContents::read(bytes.as_slice()).map_err(|error| {
            let lacks_others = matches!(error, ChartError::Dependencies { .. });
            let error =
                JobError::new(Kind::File, format!("{} cannot be used as a chart", path.display())).because(error);
            match lacks_others {
                true => error.hint(format!("helm dependency update {} fetches them", path.display())),
                false => error,
            }
        })?;
        self.charts.push(LocalChart { path: path.display().to_string(), name: archive.metadata.name, bytes });
        Ok(())
    }

    /// Reads a chart directory, or else all entries recursively in name order, skipping hidden ones.
    fn folder(&mut self, path: &Path, depth: usize) -> Result<(), JobError> {
        if path.join("Chart.yaml").exists() {
            let packed = folder::pack(path).map_err(|error| unreadable(path).because(error))?;
            return self.chart(path, packed);
        }
        if documents::is_for_kustomize(path) {
            let path = path.display().to_string();
            let reason = format!("it is for kustomize; run kubectl kustomize {path} | kk manifest find-images -");
            self.unread.push((path, reason));
            return Ok(());
        }
        let entries = fs::read_dir(path).map_err(|error| unreadable(path).because(error))?;
        let mut paths: Vec<PathBuf> = entries.filter_map(Result::ok).map(|entry| entry.path()).collect();
        paths.sort();
        for path in paths {
            if path.file_name().is_none_or(|name| name.as_encoded_bytes().starts_with(b".")) {
                continue;
            }
            // A symlink to a directory may form a loop.
            if path.is_dir() && !path.is_symlink() && depth < DEEPEST {
                self.folder(&path, depth + 1)?;
            } else if path.extension().is_some_and(|end| ["yaml", "yml", "json", "tgz"].iter().any(|one| end == *one)) {
                self.file(&path)?;
            } else if path.extension().is_some_and(|end| end == "txt")
                && let Ok(text) = disk::read_text(&path, DocumentKind::Objects)
                && let Some(images) = images::in_list(&text)
            {
                self.lists.push(ImageListFile { path: path.display().to_string(), images });
            }
            if self.count() > MOST {
                let message = format!("{} has more than {MOST} files below it", path.display());
                return Err(JobError::new(Kind::File, message));
            }
        }
        Ok(())
    }
}

fn unreadable(path: &Path) -> JobError {
    JobError::new(Kind::File, format!("{} cannot be read", path.display()))
}

fn read(path: &Path, what: DocumentKind) -> Result<String, JobError> {
    disk::read_text(path, what).map_err(|error| unreadable(path).because(error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_a_chart_or_holds_some() {
        let folder = tempfile::tempdir().unwrap();
        let write = |path: &str, text: &str| {
            let path = folder.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        };
        write("deploy/shop/Chart.yaml", "name: shop\nversion: 1.0.0\n");
        write("deploy/shop/templates/a.yaml", "{{ not yaml }}");
        write("deploy/.git/x.yaml", "kind: Pod");
        write("deploy/b/web.yml", "kind: Pod");
        write("deploy/notes.txt", "none");
        std::os::unix::fs::symlink(".", folder.path().join("deploy/round")).unwrap();
        let read = |path: &str| GivenPaths::read(&[folder.path().join(path)]);
        let given = read("deploy").unwrap();
        assert_eq!((given.charts.len(), given.objects.len(), given.lists.len()), (1, 1, 0));
        assert!(given.charts[0].name == "shop" && given.objects[0].path.ends_with("deploy/b/web.yml"));

        write("vendor/images.txt", "quay.io/example/web:1\nexample/worker:2\n");
        write("vendor/overlay/kustomization.yaml", "images: [{name: nginx, newTag: '1.27'}]");
        write("vendor/overlay/web.yaml", "kind: Pod");
        let given = read("vendor").unwrap();
        assert_eq!((given.objects.len(), given.lists[0].images.len()), (0, 2));
        let [(path, reason)] = given.unread.as_slice() else { panic!("{:?}", given.unread) };
        assert!(path.ends_with("vendor/overlay") && reason.contains("kubectl kustomize"), "{reason}");

        let told = |path: &str| read(path).err().map(|error| error.to_string()).unwrap_or_default();
        assert!(told("deploy/.git/none.yaml").ends_with("none.yaml cannot be read"));
        write("empty/notes.txt", "none");
        assert!(told("empty").ends_with("empty has no chart and no YAML file in it"));
        write("manifest.yaml", "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\n");
        assert!(told("manifest.yaml").ends_with("manifest.yaml is a file of kk, and not of Kubernetes objects"));
        write("needy/Chart.yaml", "name: needy\nversion: 1.0.0\ndependencies: [{name: redis}]\n");
        let error = read("needy").err().unwrap();
        assert!(error.hints[0].starts_with("helm dependency update "), "{error:?}");
    }
}
