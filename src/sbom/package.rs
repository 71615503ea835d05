//! An installed package, with the values of the database that it was found in.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

/// The package manager that a package belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Family {
    Apk,
    Deb,
    Rpm,
    Maven,
    Npm,
    Pypi,
    Golang,
}

impl Family {
    /// The package types that `kk` catalogs.
    pub const ALL: [Self; 7] = [Self::Apk, Self::Deb, Self::Golang, Self::Maven, Self::Npm, Self::Pypi, Self::Rpm];

    /// The type of its package URLs.
    pub const fn purl_type(self) -> &'static str {
        match self {
            Self::Apk => "apk",
            Self::Deb => "deb",
            Self::Rpm => "rpm",
            Self::Maven => "maven",
            Self::Npm => "npm",
            Self::Pypi => "pypi",
            Self::Golang => "golang",
        }
    }
}

/// The packages of one file, and what is missing from the list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Findings {
    pub family: Family,
    pub packages: Vec<Package>,
    /// Why the list may be incomplete.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unread: Option<String>,
    /// Namespaces of Java classes that belong to none of the packages.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub unidentified: BTreeSet<String>,
}

impl Findings {
    pub(super) fn new(family: Family) -> Self {
        Self { family, packages: Vec::new(), unread: None, unidentified: BTreeSet::new() }
    }

    pub(super) fn failed(family: Family, reason: &dyn std::fmt::Display) -> Self {
        Self { unread: Some(reason.to_string()), ..Self::new(family) }
    }
}

/// An installed package. Fields that its database lacks are empty.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Package {
    pub family: Family,
    pub name: String,
    /// The full version, as the package manager compares it. For rpm, without the epoch.
    pub version: String,
    /// As the database names it: `amd64`, `x86_64`, `all`, `noarch`.
    pub arch: String,
    /// The rpm epoch, if it is not zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u32>,
    /// The source package: `name`, `name@version` if the versions differ, or the file name of a source RPM.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub source: String,
    /// As written in the database.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub license: String,
    /// The group of a Java package, or the scope of a Node.js package.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub group: String,
}

/// Maximum number of packages in one database.
pub const MOST_PACKAGES: usize = 50_000;

/// Maximum length of a package field, in characters.
const LONGEST_TEXT: usize = 512;

impl Package {
    /// Returns a package with all fields empty.
    pub(super) fn unknown(family: Family) -> Self {
        let empty = String::new;
        let (name, version, arch, source, license, group) = (empty(), empty(), empty(), empty(), empty(), empty());
        Self { family, name, version, arch, epoch: None, source, license, group }
    }

    /// Whether it can be listed. A package without a version is listed, so that a search reports it as unknown.
    pub(super) fn is_known(&self) -> bool {
        !self.name.is_empty()
    }
}

/// Converts a database field to text: truncated, and without control characters, which no name has.
pub(super) fn text(bytes: &[u8]) -> String {
    let bytes = bytes.get(..4 * LONGEST_TEXT).unwrap_or(bytes);
    let text = String::from_utf8_lossy(bytes);
    text.trim().chars().filter(|letter| !letter.is_control()).take(LONGEST_TEXT).collect()
}

/// Why a database was not read to its end.
#[derive(Debug, thiserror::Error)]
pub enum DatabaseError {
    #[error("it cannot be read: {0}")]
    Io(#[from] std::io::Error),
    #[error("it lists more than {MOST_PACKAGES} packages")]
    TooMany,
    #[error("it is not a database of packages: {what}")]
    Shape { what: &'static str },
}

/// A list of at most [`MOST_PACKAGES`] packages.
#[derive(Default)]
pub(super) struct PackageList(Vec<Package>);

impl PackageList {
    /// Adds a package, unless it has no name.
    pub(super) fn add(&mut self, package: Package) -> Result<(), DatabaseError> {
        if !package.is_known() {
            return Ok(());
        }
        if self.0.len() == MOST_PACKAGES {
            return Err(DatabaseError::TooMany);
        }
        self.0.push(package);
        Ok(())
    }

    /// Returns the packages, sorted and deduplicated.
    pub(super) fn finish(mut self) -> Vec<Package> {
        self.0.sort();
        self.0.dedup();
        self.0
    }
}
