//! A draft manifest and its YAML text, with headings that group the images for readability.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::validate::API_VERSION;
use crate::host::local::own_arch;
use crate::manifest::ManifestSpec;
use crate::version;

/// The contents of a draft manifest.
#[derive(Debug, Default)]
pub(in crate::jobs) struct ManifestDraft {
    pub name: String,
    pub arches: Vec<String>,
    pub systems: BTreeSet<DraftSystem>,
    /// Type and version.
    pub distributions: Vec<(String, String)>,
    pub components: Vec<(String, String)>,
    pub runtimes: Vec<(String, String)>,
    /// The intermediate etcd versions for an upgrade.
    pub etcd_via: Vec<String>,
    /// Headings with their images. Each image is under the first heading that added it.
    pub images: Vec<(String, Vec<String>)>,
    /// The architectures of images that are not needed for all of them.
    pub own_arches: BTreeMap<String, Vec<String>>,
    /// Addons by name.
    pub addons: Vec<String>,
}

/// An operating system of the hosts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::jobs) struct DraftSystem {
    pub arch: String,
    pub id: String,
    pub version: String,
    pub os_image: String,
}

impl ManifestDraft {
    pub fn new(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }

    pub fn distribution(&mut self, kind: &str, version: &str) {
        let one = (kind.to_owned(), version.to_owned());
        if !self.distributions.contains(&one) {
            self.distributions.push(one);
        }
    }

    /// The versions of one distribution, lowest first.
    pub fn versions_of(&self, kind: &str) -> Vec<String> {
        let of_kind = self.distributions.iter().filter(|(one, _)| one == kind);
        let mut versions: Vec<String> = of_kind.map(|(_, version)| version.clone()).collect();
        sort(&mut versions);
        versions
    }

    /// The highest version of Kubernetes.
    pub fn newest(&self) -> Option<String> {
        let mut versions: Vec<String> = self.distributions.iter().map(|(_, version)| version.clone()).collect();
        sort(&mut versions);
        versions.pop()
    }

    /// Adds a component unless it is already listed.
    pub fn component(&mut self, name: &str, version: &str) {
        if !self.components.iter().any(|(known, _)| known == name) {
            self.components.push((name.to_owned(), version.to_owned()));
        }
    }

    /// Adds an image unless it is already listed.
    pub fn image(&mut self, heading: &str, image: &str) {
        if self.images.iter().any(|(_, images)| images.iter().any(|known| known == image)) {
            return;
        }
        match self.images.iter_mut().find(|(known, _)| known == heading) {
            Some((_, images)) => images.push(image.to_owned()),
            None => self.images.push((heading.to_owned(), vec![image.to_owned()])),
        }
    }

    /// Returns the manifest as YAML. Values are either validated or quoted.
    pub fn to_yaml(&self) -> String {
        let arches = if self.arches.is_empty() { ManifestSpec::default().arches } else { self.arches.clone() };
        let versions: Vec<String> = self.distributions.iter().map(|(_, version)| version.clone()).collect();
        let mut out = format!(
            "# The contents of a bundle for Kubernetes {}.\n# `kk artifact export -m FILE` packs them into one \
             file.\n# Add your own images at the end of the list; charts and files have their own lists.\n\
             apiVersion: {API_VERSION}\nkind: Manifest\nmetadata:\n  name: {}\nspec:\n  arches: [{}]\n",
            versions.join(", "),
            self.name,
            arches.join(", "),
        );
        match self.systems.is_empty() {
            true => out += "  operatingSystems: []\n",
            false => out += "  operatingSystems:\n",
        }
        for system in &self.systems {
            let DraftSystem { arch, id, version, os_image } = system;
            out += &format!(
                "    - arch: {arch}\n      type: linux\n      id: {}\n      version: {}\n      osImage: {}\n      repository: {{}}\n",
                quoted(id),
                quoted(version),
                quoted(os_image)
            );
        }
        out += "  kubernetesDistributions:\n";
        for (kind, version) in &self.distributions {
            out += &format!("    - {{type: {kind}, version: {version}}}\n");
        }
        out += "  components:\n";
        for (name, version) in &self.components {
            if name == "kk" && arches.iter().any(|arch| arch != own_arch()) {
                out += &format!(
                    "    # This program itself; for other architectures than {}, export names its file: --kk arm64=PATH\n    \
                     # kk: {{version: {version}}}\n",
                    own_arch()
                );
                continue;
            }
            match name == "etcd" && !self.etcd_via.is_empty() {
                true => {
                    out += "    # An older etcd is upgraded to these releases first.\n";
                    out += &format!("    {name}: {{version: {version}, via: [{}]}}\n", self.etcd_via.join(", "));
                }
                false => out += &format!("    {name}: {{version: {version}}}\n"),
            }
        }
        out += "    containerRuntimes:\n";
        for (kind, version) in &self.runtimes {
            out += &format!("      - {{type: {kind}, version: {version}}}\n");
        }
        out += "  images:\n";
        for (heading, images) in &self.images {
            out += &format!("    # {heading}\n");
            for image in images {
                out += &match self.own_arches.get(image) {
                    Some(arches) => format!("    - {{name: {image}, arches: [{}]}}\n", arches.join(", ")),
                    None => format!("    - {image}\n"),
                };
            }
        }
        if !self.addons.is_empty() {
            out += &format!("  addons: [{}]\n", self.addons.join(", "));
        }
        out
    }
}

/// Sorts versions numerically, lowest first; ties are ordered by text.
pub(super) fn sort(versions: &mut [String]) {
    versions.sort_by(|one, other| match (version::is_before(one, other), version::is_before(other, one)) {
        (true, _) => std::cmp::Ordering::Less,
        (_, true) => std::cmp::Ordering::Greater,
        _ => one.cmp(other),
    });
}

/// Quotes a string as JSON, which is valid YAML.
fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
