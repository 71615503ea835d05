//! `bundle.sig`: a signature, and after it the endorsements that lead to its key.

use super::endorsement::{Endorsement, EndorsementError};
use super::signature::{Namespace, Signature, SignatureError};

/// Maximum number of endorsements in a file.
pub const MOST_ENDORSEMENTS: usize = 16;

/// Maximum length of a line, in bytes.
const LONGEST_LINE: usize = 4096;

const BEGIN: &str = "-----BEGIN SSH SIGNATURE-----";
const END: &str = "-----END SSH SIGNATURE-----";

/// The content of `bundle.sig`. Well-formed, but not verified: [`super::accept`] does that.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignatureFile {
    pub signature: Signature,
    pub endorsements: Vec<Endorsement>,
}

/// Why a signature file cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SignatureFileError {
    #[error("it is not a text")]
    NotText,
    #[error("it is not a signature followed by endorsements")]
    Layout,
    #[error("the signature is refused: {0}")]
    Signature(#[from] SignatureError),
    #[error(transparent)]
    Endorsement(#[from] EndorsementError),
    #[error("it carries more than {MOST_ENDORSEMENTS} endorsements")]
    TooMany,
}

impl SignatureFile {
    /// Parses the content of `bundle.sig`. Accepts untrusted bytes; callers need not pass more than fits in a bundle's front.
    pub fn parse(bytes: &[u8]) -> Result<Self, SignatureFileError> {
        let text = std::str::from_utf8(bytes).map_err(|_| SignatureFileError::NotText)?;
        let (block, rest) = take_block(text).ok_or(SignatureFileError::Layout)?;
        let signature = Signature::parse(block, Namespace::Bundle)?;
        Ok(Self { signature, endorsements: parse_endorsements(rest)? })
    }

    /// Parses a file with only endorsements, as `kk key endorse` writes it.
    pub fn parse_endorsements(bytes: &[u8]) -> Result<Vec<Endorsement>, SignatureFileError> {
        parse_endorsements(std::str::from_utf8(bytes).map_err(|_| SignatureFileError::NotText)?)
    }

    /// The content of the file.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut text = self.signature.armored();
        self.endorsements.iter().for_each(|one| text += &one.text());
        text.into_bytes()
    }
}

fn parse_endorsements(mut text: &str) -> Result<Vec<Endorsement>, SignatureFileError> {
    let mut found = Vec::new();
    while !text.is_empty() {
        if found.len() == MOST_ENDORSEMENTS {
            return Err(SignatureFileError::TooMany);
        }
        let (block, rest) = take_block(text).ok_or(SignatureFileError::Layout)?;
        let (line, rest) = rest.split_once('\n').ok_or(SignatureFileError::Layout)?;
        if line.len() > LONGEST_LINE {
            return Err(SignatureFileError::Layout);
        }
        found.push(Endorsement::parse(block, line)?);
        text = rest;
    }
    Ok(found)
}

/// Splits a text into its leading armoured block and the rest after the newline.
fn take_block(text: &str) -> Option<(&str, &str)> {
    if !text.starts_with(BEGIN) {
        return None;
    }
    let end = text.find(END)? + END.len();
    let (block, rest) = text.split_at_checked(end)?;
    Some((block, rest.strip_prefix('\n')?))
}
