//! Parses external certificates without verifying them.

use x509_parser::extensions::{KeyIdentifier, ParsedExtension};
use x509_parser::pem::{Pem, parse_x509_pem};
use x509_parser::prelude::{FromDer, X509Certificate};
use x509_parser::x509::X509Name;

use crate::digest::Digest;
use crate::printable;

/// The largest certificate file that is read, in bytes.
const LARGEST: usize = 64 << 10;
/// The maximum number of bytes used from a key identifier. In practice they are 20 bytes long.
const LONGEST_IDENTIFIER: usize = 64;

/// The unverified fields of a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// The common name.
    pub subject: String,
    /// The common name of the issuing CA.
    pub issuer: String,
    /// In seconds since 1970.
    pub not_before: i64,
    /// In seconds since 1970.
    pub not_after: i64,
    /// The digest of the certificate's bytes.
    pub digest: Digest,
    /// The subject key identifier in hex; CAs have one (RFC 5280, section 4.2.1.2).
    pub key: Option<String>,
    /// The key identifier of the issuing CA (RFC 5280, section 4.2.1.1).
    pub authority_key: Option<String>,
}

impl Certificate {
    /// Whether the certificate names this CA as its issuer, and not another with the same name. A CA without a key identifier is matched by
    /// name only.
    pub fn is_of(&self, authority: &Certificate) -> bool {
        self.issuer == authority.subject && (authority.key.is_none() || self.authority_key == authority.key)
    }
}

/// Why a text cannot be parsed as a certificate.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnreadableCertificate {
    #[error("it contains no certificate")]
    None,
    #[error("it is larger than {} KiB", LARGEST >> 10)]
    Long,
    #[error("its certificate cannot be read")]
    Damaged,
}

/// Digests of all certificates of a PEM text.
pub fn fingerprints(text: &str) -> Vec<String> {
    let text = text.get(..LARGEST).unwrap_or(text);
    Pem::iter_from_buffer(text.as_bytes()).map_while(Result::ok).map(|pem| Digest::of(&pem.contents).hex()).collect()
}

/// Parses the first certificate of a PEM text, which in a chain is the leaf.
pub fn read_pem(text: &str) -> Result<Certificate, UnreadableCertificate> {
    if text.len() > LARGEST {
        return Err(UnreadableCertificate::Long);
    }
    if !text.contains("-----BEGIN CERTIFICATE-----") {
        return Err(UnreadableCertificate::None);
    }
    let (_, pem) = parse_x509_pem(text.as_bytes()).map_err(|_| UnreadableCertificate::Damaged)?;
    if pem.label != "CERTIFICATE" {
        return Err(UnreadableCertificate::Damaged);
    }
    read_der(&pem.contents)
}

/// Parses a DER certificate, as sent in TLS.
pub fn read_der(bytes: &[u8]) -> Result<Certificate, UnreadableCertificate> {
    if bytes.len() > LARGEST {
        return Err(UnreadableCertificate::Long);
    }
    let (rest, parsed) = X509Certificate::from_der(bytes).map_err(|_| UnreadableCertificate::Damaged)?;
    if !rest.is_empty() {
        return Err(UnreadableCertificate::Damaged);
    }
    Ok(Certificate {
        subject: common_name(parsed.subject()),
        issuer: common_name(parsed.issuer()),
        not_before: parsed.validity().not_before.timestamp(),
        not_after: parsed.validity().not_after.timestamp(),
        digest: Digest::of(bytes),
        key: identifier(&parsed, |extension| match extension {
            ParsedExtension::SubjectKeyIdentifier(key) => Some(key),
            _ => None,
        }),
        authority_key: identifier(&parsed, |extension| match extension {
            ParsedExtension::AuthorityKeyIdentifier(authority) => authority.key_identifier.as_ref(),
            _ => None,
        }),
    })
}

fn identifier<'a>(
    certificate: &'a X509Certificate<'a>,
    of: impl Fn(&'a ParsedExtension<'a>) -> Option<&'a KeyIdentifier<'a>>,
) -> Option<String> {
    let key = certificate.extensions().iter().find_map(|extension| of(extension.parsed_extension()))?;
    Some(key.0.iter().take(LONGEST_IDENTIFIER).map(|byte| format!("{byte:02x}")).collect())
}

fn common_name(name: &X509Name<'_>) -> String {
    let text = name.iter_common_name().next().and_then(|name| name.as_str().ok()).unwrap_or_default();
    printable::value(text)
}

#[cfg(test)]
mod tests {
    use super::super::issue::{CertificateRequest, Usage, authority, leaf};
    use super::*;

    #[test]
    fn a_certificate_says_who_signed_it_and_until_when_it_is_valid() {
        let ca = authority("test-ca").unwrap();
        let request = CertificateRequest {
            common_name: "node1".into(),
            organization: None,
            names: vec!["node1".into()],
            usage: Usage::Both,
            days: 30,
        };
        let pair = leaf(&ca, &request).unwrap();
        let read = read_pem(&pair.certificate).unwrap();
        assert_eq!((read.subject.as_str(), read.issuer.as_str()), ("node1", "test-ca"));
        assert_eq!(read.not_after - read.not_before, 30 * 86_400 + 3600);
        // A different CA with the same name does not match.
        assert!(read.is_of(&read_pem(&ca.certificate).unwrap()));
        assert!(!read.is_of(&read_pem(&authority("test-ca").unwrap().certificate).unwrap()));
        // Text before and after the certificate is ignored.
        assert_eq!(read_pem(&format!("# x\n{}{}", pair.certificate, ca.certificate)), Ok(read));
    }

    #[test]
    fn what_is_no_certificate_says_why() {
        assert_eq!(read_pem(""), Err(UnreadableCertificate::None));
        assert_eq!(
            read_pem("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"),
            Err(UnreadableCertificate::None)
        );
        assert_eq!(read_pem("-----BEGIN CERTIFICATE-----\nAAAA\n"), Err(UnreadableCertificate::Damaged));
        assert_eq!(
            read_pem("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"),
            Err(UnreadableCertificate::Damaged)
        );
        assert_eq!(read_pem(&"-".repeat(LARGEST + 1)), Err(UnreadableCertificate::Long));
    }

    /// Returns what the CA section of the facts script prints for a file.
    fn told_by_a_host(shell: &str, text: &str) -> Vec<String> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), text).unwrap();
        let script = crate::host::facts::SCRIPT;
        let begin = script.find("for kk_file in /etc/kubernetes").unwrap();
        let end = begin + script[begin..].find("\ndone\n").unwrap() + "\ndone\n".len();
        let lines = script[begin..end].replace("/etc/kubernetes/pki/ca.crt", &file.path().display().to_string());
        let output = std::process::Command::new(shell).args(["-c", &lines]).output().unwrap();
        let told = String::from_utf8(output.stdout).unwrap();
        told.lines().map(|line| line.strip_prefix("authority=").unwrap().to_owned()).collect()
    }

    #[test]
    fn hosts_and_the_site_name_authorities_alike() {
        let [one, other] = ["one", "other"].map(|name| authority(name).unwrap().certificate);
        let both = format!("# amid a rotation\r\n{one}{other}").replace('\n', "\r\n");
        let expected: Vec<String> = [&one, &other].map(|text| read_pem(text).unwrap().digest.hex()).into();
        assert_eq!(fingerprints(&both), expected);
        assert_eq!(fingerprints("nothing"), Vec::<String>::new());
        for shell in ["dash", "bash"] {
            assert_eq!(told_by_a_host(shell, &both), expected);
            assert_eq!(told_by_a_host(shell, "nothing"), Vec::<String>::new());
        }
    }
}
