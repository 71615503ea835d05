//! Stacks layers as a container runtime does (image specification, layer.md, "Applying Changesets").

use std::collections::{BTreeMap, BTreeSet};

use super::layer::{LayerFile, LayerScan, REVISION};
use super::package::{Family, Package};
use super::release::OsRelease;

/// What is installed in an image of one platform.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImagePackages {
    pub release: Option<OsRelease>,
    /// Sorted, without duplicates.
    pub packages: Vec<Package>,
    /// What was not read, and why.
    pub unread: BTreeSet<Unread>,
    /// Namespaces of Java classes that belong to no listed package, by path of their archive.
    pub unidentified: BTreeMap<String, BTreeSet<String>>,
    /// Package types that are present but not cataloged.
    pub other_types: BTreeSet<String>,
}

/// A file or a layer whose packages may be missing.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unread {
    /// `None`: packages of any type.
    pub family: Option<Family>,
    /// `path: reason`
    pub reason: String,
}

impl ImagePackages {
    /// Returns the types whose packages are all listed.
    pub fn cataloged(&self) -> impl Iterator<Item = Family> {
        Family::ALL
            .into_iter()
            .filter(|family| self.unread.iter().all(|one| one.family.is_some_and(|own| own != *family)))
    }

    pub(super) fn add_unread(&mut self, family: Option<Family>, place: &str, reason: &str) {
        self.unread.insert(Unread { family, reason: format!("{place}: {reason}") });
    }
}

/// Stacks named layers, the lowest first.
pub fn stack<'a>(layers: impl Iterator<Item = (String, &'a LayerScan)>) -> ImagePackages {
    let mut found: BTreeMap<&str, &LayerFile> = BTreeMap::new();
    let mut out = ImagePackages::default();
    for (name, layer) in layers {
        found.retain(|path, _| !covers(layer, path));
        found.extend(layer.found.iter().map(|(path, found)| (path.as_str(), found)));
        let outdated = (layer.revision != REVISION).then_some("another version of kk scanned it");
        if let Some(reason) = layer.unread.as_deref().or(outdated) {
            out.add_unread(None, &name, reason);
        }
    }
    let mut packages = BTreeSet::new();
    for (path, found) in found {
        match found {
            // etc/os-release sorts first, and takes precedence.
            LayerFile::Release(release) => {
                out.release.get_or_insert_with(|| release.clone());
            }
            LayerFile::Packages(list) => packages.extend(list.iter().cloned()),
            LayerFile::Findings(findings) => {
                packages.extend(findings.packages.iter().cloned());
                if let Some(reason) = &findings.unread {
                    out.add_unread(Some(findings.family), path, reason);
                }
                if !findings.unidentified.is_empty() {
                    out.unidentified.insert(path.to_owned(), findings.unidentified.clone());
                }
            }
            LayerFile::Other(kind) => drop(out.other_types.insert(kind.clone())),
            LayerFile::Unread(reason) => out.add_unread(None, path, reason),
            LayerFile::Nothing => {}
        }
    }
    // Slimmed images keep the files of their distribution and drop its database.
    let family = out.release.as_ref().and_then(|release| super::release::family_of(&release.id));
    if family.is_some_and(|family| {
        packages.iter().all(|one| one.family != family) && out.cataloged().any(|own| own == family)
    }) {
        out.add_unread(family, "os-release", "the image has no package database");
    }
    out.packages = packages.into_iter().collect();
    out
}

/// Whether a layer hides everything of lower layers at this path.
fn covers(layer: &LayerScan, path: &str) -> bool {
    let mut folders = path.match_indices('/').map(|(at, _)| &path[..at]);
    layer.hidden.contains(path)
        || layer.emptied.contains("")
        || folders.any(|folder| layer.hidden.contains(folder) || layer.emptied.contains(folder))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layer(found: &[(&str, &str)]) -> LayerScan {
        let found = found.iter().map(|(path, name)| {
            let package = Package { name: (*name).into(), version: "1".into(), ..Package::unknown(Family::Deb) };
            ((*path).to_owned(), LayerFile::Packages(vec![package]))
        });
        LayerScan { found: found.collect(), ..LayerScan::default() }
    }

    fn stacked(layers: &[LayerScan]) -> Vec<String> {
        let packages = stack(layers.iter().map(|layer| (String::new(), layer))).packages;
        packages.into_iter().map(|package| package.name).collect()
    }

    const STATUS: &str = "var/lib/dpkg/status";
    const NOTE: &str = "var/lib/dpkg/status.d/base";

    #[test]
    fn the_last_layer_wins_and_whiteouts_remove_what_lies_below() {
        let below = layer(&[(STATUS, "old"), (NOTE, "base")]);
        assert_eq!(stacked(&[below.clone(), layer(&[(STATUS, "new")])]), ["base", "new"]);
        let hiding = |path: &str| LayerScan { hidden: [path.to_owned()].into(), ..layer(&[]) };
        assert_eq!(stacked(&[below.clone(), hiding(STATUS)]), ["base"]);
        assert_eq!(stacked(&[below.clone(), hiding("var/lib")]), [""; 0]);
        assert_eq!(stacked(&[hiding("var"), below.clone()]), ["base", "old"]);
        let emptying = |path: &str| LayerScan { emptied: [path.to_owned()].into(), ..layer(&[(STATUS, "own")]) };
        assert_eq!(stacked(&[below.clone(), emptying("var/lib/dpkg/status.d")]), ["base", "own"][1..]);
        assert_eq!(stacked(&[below, emptying("")]), ["own"]);
    }
}
