//! Verifies cosign image signatures with a public key. Fulcio certificates and the Rekor log are not checked, because both are Internet
//! services.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use ring::signature::{ECDSA_P256_SHA256_ASN1, UnparsedPublicKey};
use rustls::pki_types::SubjectPublicKeyInfoDer;
use rustls::pki_types::pem::PemObject;
use serde::Deserialize;
use x509_parser::prelude::FromDer;
use x509_parser::x509::SubjectPublicKeyInfo;

use crate::digest::Digest;

/// The layer media type of a tag-based signature: a payload that names the image (cosign, specs/SIGNATURE_SPEC.md).
pub const SIMPLE: &str = "application/vnd.dev.cosign.simplesigning.v1+json";

/// The layer annotation that contains the signature.
pub const ANNOTATION: &str = "dev.cosignproject.cosign/signature";

/// The layer media type of a referrer signature: a Sigstore bundle of any version.
pub const BUNDLE: &str = "application/vnd.dev.sigstore.bundle";

/// Whether a blob of this media type contains a signature.
pub fn is_signature(media_type: &str) -> bool {
    media_type == SIMPLE || media_type.starts_with(BUNDLE)
}

/// id-ecPublicKey (RFC 5480, section 2.1.1).
const ELLIPTIC_CURVE: &str = "1.2.840.10045.2.1";

/// Size in bytes of an uncompressed P-256 point.
const POINT: usize = 65;

/// A public key as `cosign generate-key-pair` writes it: ECDSA on the curve P-256.
#[derive(Clone, Debug)]
pub struct CosignKey(Vec<u8>);

/// An invalid cosign public key.
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
pub enum KeyError {
    #[error("it has no block \"PUBLIC KEY\"")]
    Pem,
    #[error("it is not an ECDSA P-256 key, which cosign uses")]
    Kind,
}

impl CosignKey {
    /// Parses a PEM key.
    pub fn read(pem: &str) -> Result<Self, KeyError> {
        let der = SubjectPublicKeyInfoDer::from_pem_slice(pem.as_bytes()).map_err(|_| KeyError::Pem)?;
        let (_, info) = SubjectPublicKeyInfo::from_der(&der).map_err(|_| KeyError::Pem)?;
        let point = info.subject_public_key.data.to_vec();
        match info.algorithm.algorithm.to_id_string() == ELLIPTIC_CURVE && point.len() == POINT {
            true => Ok(Self(point)),
            false => Err(KeyError::Kind),
        }
    }

    /// Whether this payload names the image and was signed with this key. `signature` comes from the layer annotation.
    pub fn signed_text(&self, text: &[u8], signature: &str, image: &Digest) -> bool {
        #[derive(Deserialize)]
        struct Text {
            critical: Critical,
        }
        #[derive(Deserialize)]
        struct Critical {
            image: Image,
        }
        #[derive(Deserialize)]
        struct Image {
            #[serde(rename = "docker-manifest-digest")]
            digest: String,
        }
        let named = serde_json::from_slice::<Text>(text).map(|text| text.critical.image.digest);
        named.is_ok_and(|digest| digest == image.to_string()) && self.signed(text, signature)
    }

    /// Whether this Sigstore bundle refers to the image and was signed with this key.
    pub fn signed_bundle(&self, bundle: &[u8], image: &Digest) -> bool {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Bundle {
            dsse_envelope: Envelope,
        }
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Envelope {
            payload: String,
            payload_type: String,
            signatures: Vec<Signature>,
        }
        #[derive(Deserialize)]
        struct Signature {
            sig: String,
        }
        let Ok(Bundle { dsse_envelope: envelope }) = serde_json::from_slice(bundle) else { return false };
        let Ok(payload) = BASE64.decode(&envelope.payload) else { return false };
        // The signed data is the payload with its type and both lengths (DSSE, protocol.md, "Signature Definition").
        let (kind, length) = (&envelope.payload_type, payload.len());
        let signed = [format!("DSSEv1 {} {kind} {length} ", kind.len()).as_bytes(), &payload].concat();
        is_about(&payload, image) && envelope.signatures.iter().any(|one| self.signed(&signed, &one.sig))
    }

    fn signed(&self, message: &[u8], signature: &str) -> bool {
        let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, &self.0);
        BASE64.decode(signature).is_ok_and(|signature| key.verify(message, &signature).is_ok())
    }
}

/// Whether a statement (in-toto, "Statement") is a signature of this image, as opposed to an attestation about it.
fn is_about(statement: &[u8], image: &Digest) -> bool {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Statement {
        predicate_type: String,
        subject: Vec<Subject>,
    }
    #[derive(Deserialize)]
    struct Subject {
        digest: std::collections::BTreeMap<String, String>,
    }
    let Ok(statement) = serde_json::from_slice::<Statement>(statement) else { return false };
    let names = |subject: &Subject| subject.digest.get("sha256").is_some_and(|hex| *hex == image.hex());
    statement.predicate_type == "https://sigstore.dev/cosign/sign/v1" && statement.subject.iter().any(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Generated by cosign 3.1.1, like the two signatures.
    const KEY: &str = "-----BEGIN PUBLIC KEY-----\n\
        MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEC8bH/xzdQ8hXwUsbAR9o2i487dcN\n\
        r5EnloQe1Qf05Cv30HW3DuTwSfRmMYaWyckqRBHUuKI/oslb6mNSqEl9NQ==\n\
        -----END PUBLIC KEY-----\n";
    const TEXT: &str = r#"{"critical":{"identity":{"docker-reference":"127.0.0.1:8481/docker.io/library/nginx"},"image":{"docker-manifest-digest":"sha256:fc1ecae883b00535cf1fa6195445c525e9d809647ea807dacf0ef4115505d7dd"},"type":"cosign container image signature"},"optional":null}"#;
    const SIGNATURE: &str =
        "MEYCIQDFrSr3XaEsLAPPCj77dvkMTZIonDLmprdSoyOpCqDszAIhAMzXE2BuNVDpHHuwL29X0DuIyt2eyZGWfFj++bVT4X5+";
    const SIGSTORE: &str = r#"{"mediaType":"application/vnd.dev.sigstore.bundle.v0.3+json","verificationMaterial":{"publicKey":{"hint":"DvR+/Pz69rkKrxkb1/3TuflLBzTABSpmyJwOwOLgHus="}},"dsseEnvelope":{"payload":"eyJfdHlwZSI6Imh0dHBzOi8vaW4tdG90by5pby9TdGF0ZW1lbnQvdjEiLCJzdWJqZWN0IjpbeyJkaWdlc3QiOnsic2hhMjU2IjoiYTdlZDVhYjFmMzdkNDQyODIxZDQ0NzY3Y2Q3OTg5NzA4MTE3NWZjY2I0NGYzMmE0MzZjNDllMjAwY2NlZTQwZiJ9LCJhbm5vdGF0aW9ucyI6e319XSwicHJlZGljYXRlVHlwZSI6Imh0dHBzOi8vc2lnc3RvcmUuZGV2L2Nvc2lnbi9zaWduL3YxIiwicHJlZGljYXRlIjp7fX0=","payloadType":"application/vnd.in-toto+json","signatures":[{"sig":"MEQCIDmco4mOII5PIx/L2ybA3AcuYr7py2VJkmGor6d/tOrTAiB3JTzQRrBvi725RB5l9vUJVG7Jc8Wrr2g15aBxW25gsQ=="}]}}"#;

    fn digest(hex: &str) -> Digest {
        format!("sha256:{hex}").parse().unwrap()
    }

    #[test]
    fn signatures_of_cosign_hold_for_their_image_alone() {
        let key = CosignKey::read(KEY).unwrap();
        let nginx = digest("fc1ecae883b00535cf1fa6195445c525e9d809647ea807dacf0ef4115505d7dd");
        let pause = digest("a7ed5ab1f37d442821d44767cd79897081175fccb44f32a436c49e200ccee40f");
        assert!(key.signed_text(TEXT.as_bytes(), SIGNATURE, &nginx));
        assert!(!key.signed_text(TEXT.as_bytes(), SIGNATURE, &pause));
        let forged = TEXT.replace(&nginx.hex(), &pause.hex());
        assert!(!key.signed_text(forged.as_bytes(), SIGNATURE, &pause));
        assert!(key.signed_bundle(SIGSTORE.as_bytes(), &pause));
        assert!(!key.signed_bundle(SIGSTORE.as_bytes(), &nginx));
        assert!(!key.signed_bundle(TEXT.as_bytes(), &pause));

        let other = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
        let other = CosignKey::read(&other.public_key_pem()).unwrap();
        assert!(
            !other.signed_text(TEXT.as_bytes(), SIGNATURE, &nginx) && !other.signed_bundle(SIGSTORE.as_bytes(), &pause)
        );
    }

    #[test]
    fn other_keys_are_refused() {
        let edwards = rcgen::KeyPair::generate_for(&rcgen::PKCS_ED25519).unwrap();
        assert_eq!(CosignKey::read(&edwards.public_key_pem()).unwrap_err(), KeyError::Kind);
        assert_eq!(CosignKey::read("hello").unwrap_err(), KeyError::Pem);
    }
}
