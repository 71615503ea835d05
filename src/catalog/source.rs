//! Builds the download URLs of a component from its name, version and architecture.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::{CatalogError, Location};
use crate::digest::Digest;
use crate::version;

/// A component's published files.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PublishedComponent {
    /// Go architecture name → the project's name for it. Only these architectures are published.
    #[serde(default = "go_names")]
    pub arches: BTreeMap<String, String>,
    /// Version aliases.
    #[serde(default)]
    pub aliases: BTreeMap<String, String>,
    /// SPDX identifier of its licence.
    #[serde(default)]
    pub license: Option<String>,
    pub sources: Vec<DownloadSource>,
    /// Version without its `v` → architecture → the SHA-256 of the published file.
    #[serde(default)]
    pub digests: BTreeMap<String, BTreeMap<String, Digest>>,
}

/// The download location for versions up to a limit.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct DownloadSource {
    /// Only for versions below this one.
    pub before: Option<String>,
    /// Only these of the component's architectures, as Go names them.
    #[serde(default)]
    pub arches: Option<Vec<String>>,
    /// URL template of the file.
    pub url: String,
    /// URL template of its SHA-256 checksum file.
    pub checksum: Option<String>,
}

fn go_names() -> BTreeMap<String, String> {
    ["amd64", "arm64"].into_iter().map(|arch| (arch.to_owned(), arch.to_owned())).collect()
}

impl PublishedComponent {
    pub(super) fn locate(&self, name: &str, asked: &str, arch: &str) -> Result<Location, CatalogError> {
        let resolved = self.aliases.get(asked).map_or(asked, String::as_str);
        let bad_version = || CatalogError::Version { name: name.to_owned(), version: asked.to_owned() };
        let number = version::number(resolved).ok_or_else(bad_version)?;
        let applies =
            |source: &&DownloadSource| source.before.as_ref().is_none_or(|limit| version::is_before(number, limit));
        let source = self.sources.iter().find(applies).ok_or_else(bad_version)?;
        let has = |arch: &str| source.arches.as_ref().is_none_or(|arches| arches.iter().any(|one| one == arch));
        let theirs = self.arches.get(arch).filter(|_| has(arch)).ok_or_else(|| CatalogError::UnknownArch {
            name: name.to_owned(),
            arch: arch.to_owned(),
            published: self.arches.keys().map(String::as_str).filter(|one| has(one)).collect::<Vec<_>>().join(", "),
        })?;
        let digest = self.digests.get(number).and_then(|digests| digests.get(arch)).copied();
        // `+` is the only character in a version that needs URL escaping.
        let number = number.replace('+', "%2B");
        let fill = |template: &str| {
            template
                .replace("{version}", &format!("v{number}"))
                .replace("{number}", &number)
                .replace("{arch}", theirs)
                .replace("{goarch}", arch)
        };
        let url = fill(&source.url);
        let (dir, file_name) = url.rsplit_once('/').unwrap_or(("", &url));
        let checksum_url =
            source.checksum.as_ref().map(|template| fill(&template.replace("{url}", &url).replace("{dir}", dir)));
        let file_name = file_name.replace("%2B", "+");
        Ok(Location { version: resolved.to_owned(), file_name, checksum_url, digest, url })
    }
}
