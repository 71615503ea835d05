//! A receipt: a site's signed confirmation that it has a bundle, short enough to be typed or scanned.
//!
//! Binary format, big-endian: version (1), result (1), seconds since 1970 (4), digest (32), length of the site's name (1), the name; then a
//! 64-byte ed25519 signature over all of that, following openssh PROTOCOL.sshsig with the namespace `kk-receipt` and SHA-512. Version 2
//! inserts between the digest and the name: the signing time (4), and the first bytes of the journal's head (16, zero without a journal).
//! After the name it adds the length (1) and name of the application, empty for the platform. Version 3 appends the number (1) of the
//! site's other products and their IDs (4 each). For the text format, see [`note`].

mod note;
mod symbols;
#[cfg(test)]
mod tests;

use std::fmt;

use serde::Serialize;

pub use note::{LineProblem, NoteError};

use super::public_key::PublicKey;
use super::signature::{Namespace, Signature, SignatureError};
use super::signing_key::{SigningKey, SigningKeyError};
use crate::digest::{Digest, to_hex};

/// The newest version of receipts, which this `kk` writes.
const VERSION: u8 = 3;

/// The version without a list of products.
const SECOND: u8 = 2;

/// Maximum number of other products in a receipt.
pub const MOST_OTHERS: usize = 32;

/// The first version, which lacks the [`ReceiptContext`].
const FIRST: u8 = 1;

/// Bytes of a signature (RFC 8032, section 5.1.6).
const SIGNATURE: usize = 64;

/// Bytes before the length of the site's name, in the first version.
const FIXED: usize = 1 + 1 + 4 + 32;

/// Bytes that the second version adds there.
const ADDED: usize = 4 + HEAD;

/// Number of digest bytes in a receipt. Short, because receipts are typed.
const HEAD: usize = 16;

/// Maximum length of a site's name, which comes from the cluster file.
pub const LONGEST_NAME: usize = 63;

/// The state of a bundle at a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeliveryState {
    /// Its content is in the site's store.
    Imported,
    /// A cluster was installed from it.
    Installed,
    /// A cluster was upgraded with it.
    Upgraded,
}

impl DeliveryState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Imported => "imported",
            Self::Installed => "installed",
            Self::Upgraded => "upgraded",
        }
    }
}

impl fmt::Display for DeliveryState {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

/// Which bundle a site has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// The name in the cluster file.
    pub site: String,
    /// Digest of the bundle's full inventory: see `Inventory::whole`.
    pub digest: Digest,
    /// When it was delivered, in seconds since 1970.
    pub seconds: u32,
    pub result: DeliveryState,
    /// `None` in receipts of the first version.
    pub context: Option<ReceiptContext>,
}

/// The fields added in receipt version 2.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReceiptContext {
    /// The signing time, in seconds since 1970. Until then the site had nothing newer.
    pub signed: u32,
    /// The head of the site's journal at that time.
    pub journal: Option<JournalHead>,
    /// The application that the bundle belongs to, by its name at the site; `None` for the platform.
    pub application: Option<String>,
    /// All other products of the site. `None` before version 3, and if there are more than [`MOST_OTHERS`].
    pub others: Option<Vec<ProductId>>,
}

/// Identifies the platform or an application together with its bundle. It is short because receipts are typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ProductId([u8; 4]);

impl ProductId {
    pub fn of(application: Option<&str>, bundle: &Digest) -> Self {
        let mut id = [0; 4];
        id.copy_from_slice(
            &Digest::of(format!("{}@{bundle}", application.unwrap_or_default()).as_bytes()).bytes()[..4],
        );
        Self(id)
    }
}

/// The first bytes of the digest of a journal's last line. The lines form a hash chain, so any later edit changes these bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JournalHead([u8; HEAD]);

impl JournalHead {
    pub fn of(digest: &Digest) -> Self {
        let mut head = [0; HEAD];
        head.copy_from_slice(&digest.bytes()[..HEAD]);
        Self(head)
    }
}

impl fmt::Display for JournalHead {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&to_hex(&self.0))
    }
}

impl Serialize for JournalHead {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// A receipt with a signature that is not verified yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignedReceipt {
    pub receipt: Receipt,
    signature: [u8; SIGNATURE],
}

/// Why bytes are not a receipt.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReceiptError {
    #[error(transparent)]
    Note(#[from] NoteError),
    #[error("it is a receipt of version {found}; this kk reads up to version {VERSION}")]
    Version { found: u8 },
    #[error("it is not a receipt")]
    Malformed,
}

impl Receipt {
    /// Signs it with the site's key.
    pub fn sign(self, key: &SigningKey) -> Result<SignedReceipt, SigningKeyError> {
        let made = key.sign(Namespace::Receipt, &self.to_bytes())?;
        let signature = made.bytes().try_into().map_err(|_| SigningKeyError::Failed)?;
        Ok(SignedReceipt { receipt: self, signature })
    }

    /// Returns the product that the receipt covers.
    pub fn product(&self) -> ProductId {
        ProductId::of(self.context.as_ref().and_then(|context| context.application.as_deref()), &self.digest)
    }

    /// Returns the bytes that are signed.
    fn to_bytes(&self) -> Vec<u8> {
        let result = match self.result {
            DeliveryState::Imported => 1,
            DeliveryState::Installed => 2,
            DeliveryState::Upgraded => 3,
        };
        let others = self.context.as_ref().and_then(|context| context.others.as_ref());
        let version = if others.is_some() { VERSION } else { self.context.as_ref().map_or(FIRST, |_| SECOND) };
        let mut bytes = vec![version, result];
        bytes.extend(self.seconds.to_be_bytes());
        bytes.extend(self.digest.bytes());
        if let Some(context) = &self.context {
            bytes.extend(context.signed.to_be_bytes());
            bytes.extend(context.journal.map_or([0; HEAD], |head| head.0));
        }
        put_name(&mut bytes, &self.site);
        if let Some(context) = &self.context {
            put_name(&mut bytes, context.application.as_deref().unwrap_or_default());
        }
        if let Some(others) = others {
            bytes.push(others.len() as u8);
            bytes.extend(others.iter().flat_map(|id| id.0));
        }
        bytes
    }

    fn parse(bytes: &[u8]) -> Option<Self> {
        let (fixed, mut rest) = bytes.split_at_checked(FIXED)?;
        let result = match fixed.get(1)? {
            1 => DeliveryState::Imported,
            2 => DeliveryState::Installed,
            3 => DeliveryState::Upgraded,
            _ => return None,
        };
        let seconds = u32::from_be_bytes(fixed.get(2..6)?.try_into().ok()?);
        let digest = Digest::from_bytes(fixed.get(6..38)?.try_into().ok()?);
        let context = match fixed.first()? {
            &FIRST => None,
            _ => {
                let (added, after) = rest.split_at_checked(ADDED)?;
                rest = after;
                let (signed, head) = added.split_at_checked(4)?;
                let head: [u8; HEAD] = head.try_into().ok()?;
                let journal = (head != [0; HEAD]).then_some(JournalHead(head));
                Some(ReceiptContext {
                    signed: u32::from_be_bytes(signed.try_into().ok()?),
                    journal,
                    ..ReceiptContext::default()
                })
            }
        };
        let site = take_name(&mut rest).filter(|name| !name.is_empty())?;
        let context = match context {
            Some(context) => {
                let application = Some(take_name(&mut rest)?).filter(|name| !name.is_empty());
                let others = if fixed.first() == Some(&VERSION) { Some(take_products(&mut rest)?) } else { None };
                Some(ReceiptContext { application, others, ..context })
            }
            None => None,
        };
        rest.is_empty().then_some(Self { site, digest, seconds, result, context })
    }
}

fn put_name(bytes: &mut Vec<u8>, name: &str) {
    let name = name.as_bytes();
    let name = name.get(..LONGEST_NAME).unwrap_or(name);
    bytes.push(name.len() as u8);
    bytes.extend(name);
}

fn take_products(rest: &mut &[u8]) -> Option<Vec<ProductId>> {
    let (count, after) = rest.split_first().filter(|(count, _)| usize::from(**count) <= MOST_OTHERS)?;
    let (ids, after) = after.split_at_checked(4 * usize::from(*count))?;
    *rest = after;
    Some(ids.as_chunks().0.iter().copied().map(ProductId).collect())
}

/// Reads a length-prefixed name. `None` if it contains invalid characters.
fn take_name(rest: &mut &[u8]) -> Option<String> {
    let (length, after) = rest.split_first()?;
    let (name, after) = after.split_at_checked(usize::from(*length))?;
    *rest = after;
    let ordinary = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    name.iter().all(ordinary).then(|| String::from_utf8(name.to_vec()).ok())?
}

impl SignedReceipt {
    /// Verifies the signature with the site's key.
    pub fn check(&self, key: &PublicKey) -> Result<(), SignatureError> {
        Signature::of_bytes(&self.signature, key, Namespace::Receipt)?.check(&self.receipt.to_bytes())
    }

    fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = self.receipt.to_bytes();
        bytes.extend(self.signature);
        bytes
    }

    fn parse(bytes: &[u8]) -> Result<Self, ReceiptError> {
        match bytes.first() {
            Some(&(FIRST..=VERSION)) => {}
            Some(&found) => return Err(ReceiptError::Version { found }),
            None => return Err(ReceiptError::Malformed),
        }
        let parts = bytes.split_last_chunk::<SIGNATURE>();
        let parsed = parts
            .and_then(|(receipt, signature)| Some(Self { receipt: Receipt::parse(receipt)?, signature: *signature }));
        parsed.ok_or(ReceiptError::Malformed)
    }

    /// Numbered lines for people to type.
    pub fn lines(&self) -> String {
        note::lines(&self.to_bytes())
    }

    /// Returns one string of capital letters, digits and dots, which a QR code encodes most compactly.
    pub fn compact(&self) -> String {
        note::compact(&self.to_bytes())
    }
}

/// Parses a receipt in either text form, ignoring surrounding text. [`SignedReceipt::check`] verifies the signer.
pub fn read(text: &str) -> Result<SignedReceipt, ReceiptError> {
    SignedReceipt::parse(&note::read(text)?)
}
