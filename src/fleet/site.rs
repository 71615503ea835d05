//! A site and its directory under `sites/`.

use std::path::PathBuf;
use std::sync::OnceLock;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::release::day;
use super::verdict::Doubt;
use crate::cluster::Language;
use crate::digest::Digest;
use crate::trust::PublicKey;
use crate::trust::receipt::SignedReceipt;

/// The optional, hand-written description of the site.
pub const FILE: &str = "site.yaml";
/// The site's keys, one per line. A recreated site has a new key.
pub const KEY: &str = "receipt-key.pub";
/// The directory of receipts, one per file.
pub const RECEIPTS: &str = "receipts";
/// Support bundles.
pub const SUPPORT: &str = "support";

/// `site.yaml`
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct SiteFile {
    /// Whom advisories go to: a name, an address, a telephone number.
    pub contact: String,
    /// Language of advisories: `en` or `zh`.
    pub language: Language,
    /// After so many days without a receipt, what is known of the site is uncertain.
    pub receipt_days: u32,
    /// The day on which its support ends, such as `2028-06-30`.
    pub support_until: String,
}

impl Default for SiteFile {
    fn default() -> Self {
        Self { contact: String::new(), language: Language::default(), receipt_days: 90, support_until: String::new() }
    }
}

/// A site with its receipts.
#[derive(Clone, Debug)]
pub struct SiteRecord {
    /// The name of the directory.
    pub name: String,
    pub file: SiteFile,
    pub keys: Vec<PublicKey>,
    /// All receipts, with unchecked signatures; see [`SiteRecord::signed`].
    pub receipts: Vec<Filed>,
    /// The site's unusable files.
    pub invalid: Vec<Doubt>,
    pub folder: PathBuf,
}

/// A receipt in the records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filed {
    pub signed: SignedReceipt,
    /// The signing time in Unix seconds, up to which the receipt is accurate. Older receipts lack it and use the day they were filed.
    pub as_of: i64,
    /// The cached result of the signature check.
    proven: OnceLock<bool>,
}

impl Filed {
    /// Returns the file name, such as `2026-12-24-3f0a91c2.txt`, for a receipt that is filed now.
    pub fn name(signed: &SignedReceipt, now: i64) -> String {
        let text = signed.compact();
        let day = day(signed.receipt.context.as_ref().map_or(now, |context| context.signed.into()));
        format!("{day}-{}.txt", &Digest::of(text.as_bytes()).hex()[..8])
    }

    /// Wraps a receipt that was read from the file `name`.
    pub fn of(signed: SignedReceipt, name: &str) -> Self {
        let delivered = i64::from(signed.receipt.seconds);
        let as_of = match &signed.receipt.context {
            Some(context) => context.signed.into(),
            // The file name has only a date, and the receipt cannot be older than its delivery.
            None => name.get(..10).and_then(seconds).map_or(delivered, |filed| filed.max(delivered)),
        };
        Self { signed, as_of, proven: OnceLock::new() }
    }
}

/// Returns the start of a day such as `2026-12-24` in Unix seconds.
fn seconds(day: &str) -> Option<i64> {
    let format = time::macros::format_description!("[year]-[month]-[day]");
    Some(time::Date::parse(day, &format).ok()?.midnight().assume_utc().unix_timestamp())
}

impl SiteRecord {
    /// Whether the site signed this receipt. The result is cached, because signature checks are the slowest step.
    pub fn has_signed(&self, filed: &Filed) -> bool {
        *filed.proven.get_or_init(|| self.signed(&filed.signed))
    }

    /// Whether one of the site's keys signed a receipt.
    pub fn signed(&self, receipt: &SignedReceipt) -> bool {
        self.keys.iter().any(|key| receipt.check(key).is_ok())
    }
}

/// Whether a name is valid for a site directory.
pub fn is_name(name: &str) -> bool {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    (1..=100).contains(&name.len()) && name.bytes().all(plain) && !name.starts_with(['.', '-'])
}
