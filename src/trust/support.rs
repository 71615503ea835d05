//! The signed list in a support bundle: it names every other file, as `sha256sum` does.

use crate::digest::Digest;

/// Lists the other files.
pub const LIST: &str = "files.sha256";
/// The signature of [`LIST`].
pub const SIGNATURE: &str = "files.sha256.sig";
/// The site's receipts, one per line.
pub const RECEIPTS: &str = "site/receipts.txt";

/// A line of the list.
pub fn line(path: &str, digest: &Digest) -> String {
    format!("{}  {path}\n", digest.hex())
}
