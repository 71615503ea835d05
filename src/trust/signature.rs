//! One detached signature (openssh PROTOCOL.sshsig).

use russh::keys::ssh_key::{self, Algorithm, HashAlg, LineEnding, SshSig};

use super::public_key::{PublicKey, PublicKeyError};
use crate::printable;

/// The purpose of a signature. One made for another purpose never verifies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Namespace {
    /// The bytes of `bundle.json`.
    Bundle,
    /// The line of a new public key, with its newline.
    Key,
    /// A site's receipt for a delivery.
    Receipt,
    /// The bytes of an acceptance report.
    Report,
    /// The bytes of a saved plan.
    Plan,
    /// The list of files in a support bundle, with their digests.
    Support,
}

impl Namespace {
    /// Returns the name for `ssh-keygen -Y verify -n`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Bundle => "kk-bundle",
            Self::Key => "kk-key",
            Self::Receipt => "kk-receipt",
            Self::Report => "kk-report",
            Self::Plan => "kk-plan",
            Self::Support => "kk-support",
        }
    }
}

/// A well-formed signature: ed25519 over SHA-512, for one namespace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signature {
    inner: SshSig,
    signer: PublicKey,
    namespace: Namespace,
}

/// Why a signature is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SignatureError {
    #[error("it is not a signature as ssh-keygen writes it")]
    Malformed,
    #[error("it is made with a key of type {found}; only ssh-ed25519 is accepted")]
    Algorithm { found: String },
    #[error("it signs a digest by {found}; only sha512 is accepted")]
    Hash { found: String },
    #[error("it is made for {found:?}, not for {}", expected.name())]
    Namespace { expected: Namespace, found: String },
    #[error("it does not match: it was made for other content, or not with the key {signer}")]
    Wrong { signer: PublicKey },
}

impl Signature {
    /// Parses one armoured block. Verifies neither the signer nor the message.
    pub fn parse(block: &str, namespace: Namespace) -> Result<Self, SignatureError> {
        let inner = SshSig::from_pem(block).map_err(|_| SignatureError::Malformed)?;
        if inner.version() != SshSig::VERSION || !inner.reserved().is_empty() {
            return Err(SignatureError::Malformed);
        }
        let signer = PublicKey::of(inner.public_key()).map_err(|error| match error {
            PublicKeyError::Algorithm { found } => SignatureError::Algorithm { found },
            _ => SignatureError::Malformed,
        })?;
        if inner.algorithm() != Algorithm::Ed25519 {
            return Err(SignatureError::Algorithm { found: inner.algorithm().to_string() });
        }
        if inner.hash_alg() != HashAlg::Sha512 {
            return Err(SignatureError::Hash { found: inner.hash_alg().to_string() });
        }
        if inner.namespace() != namespace.name() {
            return Err(SignatureError::Namespace { expected: namespace, found: printable::value(inner.namespace()) });
        }
        Ok(Self { inner, signer, namespace })
    }

    pub(super) fn of(inner: SshSig, signer: PublicKey, namespace: Namespace) -> Self {
        Self { inner, signer, namespace }
    }

    /// Rebuilds a signature from its raw 64 bytes.
    pub(super) fn of_bytes(bytes: &[u8], signer: &PublicKey, namespace: Namespace) -> Result<Self, SignatureError> {
        let malformed = |_| SignatureError::Malformed;
        let bytes = ssh_key::Signature::new(Algorithm::Ed25519, bytes.to_vec()).map_err(malformed)?;
        let inner = SshSig::new(signer.data(), namespace.name(), HashAlg::Sha512, bytes).map_err(malformed)?;
        Ok(Self { inner, signer: signer.clone(), namespace })
    }

    /// The claimed signer. Unverified until [`Signature::check`] succeeds.
    pub fn signer(&self) -> &PublicKey {
        &self.signer
    }

    /// Verifies that the signer signed this message, for the signature's namespace.
    pub fn check(&self, message: &[u8]) -> Result<(), SignatureError> {
        let key = ssh_key::PublicKey::new(self.signer.data(), "");
        key.verify(self.namespace.name(), message, &self.inner)
            .map_err(|_| SignatureError::Wrong { signer: self.signer.clone() })
    }

    /// The armoured block, with a newline at its end.
    pub fn armored(&self) -> String {
        // Encoding a few hundred bytes into memory cannot fail.
        let mut text = self.inner.to_pem(LineEnding::LF).unwrap_or_default();
        if !text.ends_with('\n') {
            text.push('\n');
        }
        text
    }

    /// The raw 64 bytes.
    pub(super) fn bytes(&self) -> &[u8] {
        self.inner.signature_bytes()
    }
}
