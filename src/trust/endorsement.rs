//! An old key's endorsement of a new one, so that sites need not be given each new key.
//!
//! Text format: an armoured signature for [`Namespace::Key`] over the new key's line and its newline, followed by that line. `ssh-keygen -Y
//! verify -n kk-key` verifies it against the new `.pub` file, because it ignores what follows a signature.

use super::public_key::{PublicKey, PublicKeyError};
use super::signature::{Namespace, Signature, SignatureError};
use super::signing_key::{SigningKey, SigningKeyError};

/// One key's endorsement of another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endorsement {
    key: PublicKey,
    signature: Signature,
}

/// Why an endorsement cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EndorsementError {
    #[error("the signature of an endorsement is refused: {0}")]
    Signature(#[from] SignatureError),
    #[error("the key of an endorsement is refused: {0}")]
    Key(#[from] PublicKeyError),
    #[error("the key of an endorsement is not written as kk writes it")]
    Line,
}

impl Endorsement {
    /// Endorses `new` with `old`.
    pub fn sign(old: &SigningKey, new: &PublicKey) -> Result<Self, SigningKeyError> {
        let signature = old.sign(Namespace::Key, message(new).as_bytes())?;
        Ok(Self { key: new.clone(), signature })
    }

    /// Reads an armoured signature and the line of the key that follows it.
    pub(super) fn parse(block: &str, line: &str) -> Result<Self, EndorsementError> {
        let signature = Signature::parse(block, Namespace::Key)?;
        let key = PublicKey::parse(line)?;
        // The exact line is signed, so reject any other encoding of the same key.
        if key.line() != line {
            return Err(EndorsementError::Line);
        }
        Ok(Self { key, signature })
    }

    /// The endorsed key. Unverified until [`Endorsement::check`] succeeds.
    pub fn key(&self) -> &PublicKey {
        &self.key
    }

    /// The key that endorses.
    pub fn by(&self) -> &PublicKey {
        self.signature.signer()
    }

    /// Verifies that the old key signed exactly this line.
    pub fn check(&self) -> Result<(), SignatureError> {
        self.signature.check(message(&self.key).as_bytes())
    }

    /// Returns the text for a file.
    pub fn text(&self) -> String {
        format!("{}{}", self.signature.armored(), message(&self.key))
    }
}

/// Returns the signed message: the content of the new key's `.pub` file.
fn message(key: &PublicKey) -> String {
    format!("{}\n", key.line())
}
