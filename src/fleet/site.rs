//! A site: its directory below `sites/`.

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

/// What people write of it; may be missing.
pub const FILE: &str = "site.yaml";
/// Its keys, one a line: a site that was recreated has another one.
pub const KEY: &str = "receipt-key.pub";
/// Its receipts, one a file.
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

/// A site and all that it has signed.
#[derive(Clone, Debug)]
pub struct SiteRecord {
    /// The name of the directory.
    pub name: String,
    pub file: SiteFile,
    pub keys: Vec<PublicKey>,
    /// As they are there, whoever signed them: see [`SiteRecord::signed`].
    pub receipts: Vec<Filed>,
    /// Its files that cannot be used.
    pub invalid: Vec<Doubt>,
    pub folder: PathBuf,
}

/// A receipt among the records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filed {
    pub signed: SignedReceipt,
    /// Until when it holds, in seconds since 1970: when it was signed. Older receipts do not say that, and have the day on which they
    /// were filed.
    pub as_of: i64,
    /// Whether the site signed it, once that was asked.
    proven: OnceLock<bool>,
}

impl Filed {
    /// The name of its file, `2026-12-24-3f0a91c2.txt`, for one that is filed now.
    pub fn name(signed: &SignedReceipt, now: i64) -> String {
        let text = signed.compact();
        let day = day(signed.receipt.context.as_ref().map_or(now, |context| context.signed.into()));
        format!("{day}-{}.txt", &Digest::of(text.as_bytes()).hex()[..8])
    }

    /// Of a file with this name.
    pub fn of(signed: SignedReceipt, name: &str) -> Self {
        let delivered = i64::from(signed.receipt.seconds);
        let as_of = match &signed.receipt.context {
            Some(context) => context.signed.into(),
            // A day has no time; what was delivered on it was so before the receipt.
            None => name.get(..10).and_then(seconds).map_or(delivered, |filed| filed.max(delivered)),
        };
        Self { signed, as_of, proven: OnceLock::new() }
    }
}

/// The beginning of a day such as `2026-12-24`.
fn seconds(day: &str) -> Option<i64> {
    let format = time::macros::format_description!("[year]-[month]-[day]");
    Some(time::Date::parse(day, &format).ok()?.midnight().assume_utc().unix_timestamp())
}

impl SiteRecord {
    /// Whether the site signed a receipt among its records. Each is checked once: that takes longer than all else.
    pub fn has_signed(&self, filed: &Filed) -> bool {
        *filed.proven.get_or_init(|| self.signed(&filed.signed))
    }

    /// Whether one of the site's keys signed a receipt.
    pub fn signed(&self, receipt: &SignedReceipt) -> bool {
        self.keys.iter().any(|key| receipt.check(key).is_ok())
    }
}

/// Whether a name can be that of a site's directory.
pub fn is_name(name: &str) -> bool {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    (1..=100).contains(&name.len()) && name.bytes().all(plain) && !name.starts_with(['.', '-'])
}
