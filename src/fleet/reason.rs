//! Why a result is unknown, as a sentence for the terminal, the page and advisories.

use super::verdict::{Doubt, Reason};
use crate::language::{Language, message_in};
use crate::{printable, say};

impl Doubt {
    /// `more` is the number of further details with the same reason.
    pub fn describe(&self, more: usize, language: Language) -> String {
        let reason = match self.reason {
            Reason::NoReceipt => say!(in language, "there is no valid receipt"),
            Reason::OldReceipt => {
                say!(in language, "the receipt is overdue, so the release may have changed")
            }
            Reason::UnlistedProducts => {
                say!(in language, "the newest receipt does not list the site's products")
            }
            Reason::MissingReceipt => say!(in language, "a product of the site has no current receipt"),
            Reason::InvalidRecord => say!(in language, "a record is invalid"),
            Reason::UnknownRelease => say!(in language, "the release is not on record"),
            Reason::UnknownPackages if self.detail.is_empty() => {
                say!(in language, "the SBOM does not record its coverage")
            }
            Reason::UnknownPackages => say!(in language, "the package list is incomplete"),
            Reason::TypeNotCataloged => say!(in language, "no SBOM covers this package type"),
            Reason::UnidentifiedClasses => {
                say!(in language, "unidentified Java classes may belong to the package")
            }
            Reason::UnknownVersion => say!(in language, "the version or tag does not decide it"),
            Reason::OtherDistribution => {
                say!(in language, "the advisory covers only other distributions or releases")
            }
            Reason::NoStatement => say!(in language, "the advisory gives no final status for this version"),
            Reason::UnknownName => say!(in language, "no release contains anything of this name"),
            Reason::UnusableAdvisory => say!(in language, "an advisory cannot be evaluated"),
        };
        let detail = printable::message(&message_in(language, &self.detail)).replace('\n', " ");
        match (detail.is_empty(), more) {
            (true, _) => reason,
            (false, 0) => say!(in language, "{reason} ({detail})", reason, detail),
            (false, _) => say!(in language, "{reason} ({detail}; {more} more)", reason, detail, more),
        }
    }
}

impl Reason {
    /// Whether new receipts from the site would remove the doubt.
    pub fn needs_receipts(self) -> bool {
        matches!(self, Self::NoReceipt | Self::OldReceipt | Self::UnlistedProducts | Self::MissingReceipt)
    }
}
