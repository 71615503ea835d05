//! Files and setting values are stored as text for templating. A binary file, such as a keystore, is base64 with a marker prefix.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;

use crate::disk;

/// The prefix before the base64. A file that contains NUL counts as binary, so no text file starts with it.
const MARK: &str = "\0base64:";

/// Returns the text of a file, or marked base64 for a binary file.
pub fn text_of(bytes: Vec<u8>) -> String {
    let text = disk::decode(bytes.clone()).ok().filter(|text| !text.contains('\0'));
    text.unwrap_or_else(|| mark(&BASE64.encode(bytes)))
}

/// Adds the marker prefix to base64 data.
pub fn mark(base64: &str) -> String {
    format!("{MARK}{base64}")
}

/// The base64 of a binary file; `None` for text.
pub fn base64_of(text: &str) -> Option<&str> {
    text.strip_prefix(MARK)
}
