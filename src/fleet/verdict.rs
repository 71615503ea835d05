//! The three results of a search, and the reasons for "unknown".

use serde::Serialize;

/// Ordered so that the result of a whole is the maximum of its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Verdict {
    NotAffected,
    Unknown,
    Affected,
}

/// Why a result is unknown. Each variant documents the content of [`Doubt::detail`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Reason {
    NoReceipt,
    /// The site may have another release by now.
    OldReceipt,
    /// The newest receipt does not list the site's products.
    UnlistedProducts,
    /// The newest receipt lists a product that has no current receipt. Detail: its release, if recorded.
    MissingReceipt,
    /// A file of the site or the release is invalid. Detail: the file.
    InvalidRecord,
    /// The release is not in the records.
    UnknownRelease,
    /// The package list is incomplete. Detail: the unread file, or nothing if the SBOM does not record its coverage.
    UnknownPackages,
    /// No SBOM covers a package type. Detail: the type and the image.
    TypeNotCataloged,
    /// Java classes may belong to the package. Detail: the archive.
    UnidentifiedClasses,
    /// The version or tag is inconclusive. Detail: the package.
    UnknownVersion,
    /// The advisory covers the package only in other distributions or releases. Detail: the package.
    OtherDistribution,
    /// The advisory names the package, but gives no final status for this version. Detail: the package.
    NoStatement,
    /// No release contains this name, so it may be misspelled or of a type that is not cataloged. Detail: the name.
    UnknownName,
    /// An advisory, or a part of it, cannot be used. Detail: that part.
    UnusableAdvisory,
}

/// One reason for an unknown result.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Doubt {
    pub reason: Reason,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub detail: String,
}

impl Reason {
    pub fn about(self, detail: impl Into<String>) -> Doubt {
        Doubt { reason: self, detail: detail.into() }
    }
}

/// How many sites have each result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Tally {
    pub sites: usize,
    pub affected: usize,
    pub not_affected: usize,
    pub unknown: usize,
}

impl Tally {
    pub fn add(&mut self, verdict: Verdict, sites: usize) {
        self.sites += sites;
        match verdict {
            Verdict::Affected => self.affected += sites,
            Verdict::NotAffected => self.not_affected += sites,
            Verdict::Unknown => self.unknown += sites,
        }
    }

    pub fn of(verdicts: impl Iterator<Item = Verdict>) -> Self {
        let mut tally = Self::default();
        verdicts.for_each(|verdict| tally.add(verdict, 1));
        tally
    }
}
