//! Files and answers are text, so that settings can be filled in. A binary file, such as a keystore, travels as a marked text.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;

use crate::disk;

/// Base64 follows it. A file that has a NUL is binary, so no text begins like this.
const MARK: &str = "\0base64:";

/// The text of a file, or the marked form of a binary one.
pub fn text_of(bytes: Vec<u8>) -> String {
    let text = disk::decode(bytes.clone()).ok().filter(|text| !text.contains('\0'));
    text.unwrap_or_else(|| mark(&BASE64.encode(bytes)))
}

/// The marked form of bytes that are base64 already.
pub fn mark(base64: &str) -> String {
    format!("{MARK}{base64}")
}

/// The base64 of a binary file; `None` for text.
pub fn base64_of(text: &str) -> Option<&str> {
    text.strip_prefix(MARK)
}
