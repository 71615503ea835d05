//! Tests that kk and stock ssh-keygen read each other's signatures and keys, and that attacks fail.

mod attacks;
mod chains;
mod keys;
mod stock;

use super::{PublicKey, SignatureFile, SigningKey, TrustedSigners};

const MESSAGE: &[u8] = b"{\n  \"format\": 1\n}\n";

fn key(name: &str) -> SigningKey {
    SigningKey::generate(name).unwrap()
}

/// A signature file by this key over [`MESSAGE`].
fn signed(key: &SigningKey) -> SignatureFile {
    let signature = key.sign(super::Namespace::Bundle, MESSAGE).unwrap();
    SignatureFile { signature, endorsements: Vec::new() }
}

/// Returns the trust policy of a site with these keys and endorsements.
fn trust(trusted: &[PublicKey], known: &[super::Endorsement]) -> TrustedSigners {
    TrustedSigners { trusted: trusted.to_vec(), known: known.to_vec(), revoked: Vec::new() }
}

/// Returns the verdict on this `bundle.sig`, given these trusted keys.
fn verdict(bytes: &[u8], trusted: &[PublicKey]) -> String {
    let file = match SignatureFile::parse(bytes) {
        Ok(file) => file,
        Err(error) => return format!("unread: {error}"),
    };
    match super::accept(&file, MESSAGE, &trust(trusted, &[])) {
        Ok(accepted) => format!("accepted: {}", accepted.signer.comment()),
        Err(error) => format!("refused: {error}"),
    }
}
