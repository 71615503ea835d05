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

/// Why a result is unknown. The comments say what [`Doubt::detail`] names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Reason {
    NoReceipt,
    /// The site may have another release by now.
    OldReceipt,
    /// The newest receipt does not list the site's products.
    UnlistedProducts,
    /// The newest receipt lists a product that has no current receipt. Its release, if that is on record.
    MissingReceipt,
    /// A file of the site or the release is invalid. The file.
    InvalidRecord,
    /// The release is not on record.
    UnknownRelease,
    /// The package list is incomplete. The file that was not read; nothing if the SBOM does not record its coverage.
    UnknownPackages,
    /// No SBOM covers a package type. The type and the image.
    TypeNotCataloged,
    /// Java classes may belong to the package. The archive.
    UnidentifiedClasses,
    /// The version or the tag does not decide the question. The package.
    UnknownVersion,
    /// The advisory is about the package in other distributions or releases only. The package.
    OtherDistribution,
    /// The advisory names the package, but gives no final status for this version. The package.
    NoStatement,
    /// No release contains anything of this name, so it may be misspelled or of a type that is not cataloged. The name.
    UnknownName,
    /// An advisory, or a part of it, cannot be used. That part.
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
