//! Checks whether clients will accept a service certificate supplied in the cluster file. No I/O.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier;
use rustls::crypto::ring;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::sign::CertifiedKey;
use rustls::{CertificateError, InconsistentKeys, RootCertStore};
use secrecy::ExposeSecret;

use super::Pair;
use super::issue::alternative_names;
use crate::image::tls::{TlsError, certificates};
use crate::{printable, quantity};

/// An operator-supplied certificate and the CAs that clients verify it with.
#[derive(Clone, Debug)]
pub struct Supplied {
    /// The service's certificate first, then the intermediate CAs up to `ca`.
    pub pair: Pair,
    /// PEM of the CAs that clients trust.
    pub ca: String,
}

/// Why a certificate cannot be used by a service.
#[derive(Debug, thiserror::Error)]
pub enum UnfitCertificate {
    #[error("the certificate is not readable PEM")]
    Certificate(#[source] TlsError),
    #[error("{0}")]
    Ca(TlsError),
    #[error("the key has a passphrase; openssl pkey -in KEY -out NEW writes one without")]
    Passphrase,
    #[error("the key cannot be read; kk reads RSA with 2048 bits or more, ECDSA P-256 and P-384, and Ed25519, as PEM")]
    Key,
    #[error("the key does not belong to the first certificate of the file; in a chain, that of the server comes first")]
    OtherKey,
    #[error("the certificate expired on {0}")]
    Expired(String),
    #[error("the certificate is not valid before {0}; check the clock of this machine too")]
    NotYet(String),
    #[error("the certificate is not for {missing}, only for {names}")]
    Names { missing: String, names: String },
    #[error(
        "the certificate is not for {missing}: it has no subject alternative names, and clients ignore its common name"
    )]
    NoNames { missing: String },
    #[error("the certificate does not chain to a CA in the CA file; append the intermediate certificates to it")]
    UnknownIssuer,
    #[error("the certificate is that of a CA, which clients do not accept from a server; create one with CA:FALSE")]
    IsCa,
    #[error("clients refuse the certificate: {0}")]
    Refused(String),
}

impl Supplied {
    /// Verifies the certificate for each of these names, as clients will. `now` is in seconds since 1970.
    pub fn check(&self, names: &[String], now: u64) -> Result<(), UnfitCertificate> {
        let chain = certificates(&self.pair.certificate).map_err(UnfitCertificate::Certificate)?;
        let Some((own, between)) = chain.split_first() else {
            return Err(UnfitCertificate::Certificate(TlsError::NoCertificate));
        };
        check_key(&self.pair, own)?;
        let mut roots = RootCertStore::empty();
        for (index, ca) in certificates(&self.ca).map_err(UnfitCertificate::Ca)?.into_iter().enumerate() {
            let damaged =
                |error: rustls::Error| TlsError::Certificate { position: index + 1, reason: error.to_string() };
            roots.add(ca).map_err(|error| UnfitCertificate::Ca(damaged(error)))?;
        }
        let provider = Arc::new(ring::default_provider());
        let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider)
            .build()
            .map_err(|error| UnfitCertificate::Refused(error.to_string()))?;
        let now = UnixTime::since_unix_epoch(Duration::from_secs(now));
        let mut missing = Vec::new();
        for name in names {
            let asked =
                ServerName::try_from(name.as_str()).map_err(|error| UnfitCertificate::Refused(error.to_string()))?;
            match verifier.verify_server_cert(own, between, &asked, &[], now) {
                Ok(_) => {}
                // Without an extensions file, openssl x509 creates version 1 certificates, which have no alternative names.
                Err(_) if names_of(own).is_empty() => return Err(UnfitCertificate::NoNames { missing: name.clone() }),
                Err(rustls::Error::InvalidCertificate(
                    CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
                )) => missing.push(name.as_str()),
                Err(error) => return Err(refusal(&error, own)),
            }
        }
        if missing.is_empty() {
            return Ok(());
        }
        let names = printable::value(&names_of(own).join(", "));
        Err(UnfitCertificate::Names { missing: missing.join(", "), names })
    }
}

/// Checks the key, validity period and names of a certificate whose CA only its clients know. `now` is in seconds since 1970.
pub fn check_without_ca(pair: &Pair, names: &BTreeSet<String>, now: i64) -> Result<(), UnfitCertificate> {
    let chain = certificates(&pair.certificate).map_err(UnfitCertificate::Certificate)?;
    let own = chain.first().ok_or(UnfitCertificate::Certificate(TlsError::NoCertificate))?;
    check_key(pair, own)?;
    let read = super::read_der(own).map_err(|error| UnfitCertificate::Refused(error.to_string()))?;
    if read.not_after < now {
        return Err(UnfitCertificate::Expired(quantity::moment(read.not_after)));
    } else if read.not_before > now {
        return Err(UnfitCertificate::NotYet(quantity::moment(read.not_before)));
    }
    let own = names_of(own);
    let covers = |name: &str| {
        let wildcard = name.split_once('.').map(|(_, domain)| format!("*.{domain}")).unwrap_or_default();
        own.iter().any(|own| own.eq_ignore_ascii_case(name) || own.eq_ignore_ascii_case(&wildcard))
    };
    let missing = names.iter().map(String::as_str).filter(|name| !covers(name)).collect::<Vec<_>>().join(", ");
    match (missing.is_empty(), own.is_empty()) {
        (true, _) => Ok(()),
        (false, true) => Err(UnfitCertificate::NoNames { missing }),
        (false, false) => Err(UnfitCertificate::Names { missing, names: printable::value(&own.join(", ")) }),
    }
}

fn check_key(pair: &Pair, own: &CertificateDer<'static>) -> Result<(), UnfitCertificate> {
    let text = pair.key.expose_secret();
    if text.contains("ENCRYPTED") {
        return Err(UnfitCertificate::Passphrase);
    }
    let key = PrivateKeyDer::from_pem_slice(text.as_bytes()).map_err(|_| UnfitCertificate::Key)?;
    let key = ring::default_provider().key_provider.load_private_key(key).map_err(|_| UnfitCertificate::Key)?;
    // Any other defect of the certificate is left for its clients to report.
    match CertifiedKey::new(vec![own.clone()], key).keys_match() {
        Err(rustls::Error::InconsistentKeys(InconsistentKeys::KeyMismatch)) => Err(UnfitCertificate::OtherKey),
        _ => Ok(()),
    }
}

/// Whether the first certificate of a PEM text lists all these names explicitly, without wildcards.
pub fn names_all(certificate: &str, wanted: &[&str]) -> bool {
    let chain = certificates(certificate).unwrap_or_default();
    let names = chain.first().map(names_of).unwrap_or_default();
    wanted.iter().all(|wanted| names.iter().any(|name| name == wanted))
}

fn names_of(certificate: &CertificateDer<'_>) -> Vec<String> {
    x509_parser::parse_x509_certificate(certificate).map(|(_, read)| alternative_names(&read)).unwrap_or_default()
}

fn refusal(error: &rustls::Error, own: &CertificateDer<'_>) -> UnfitCertificate {
    let moment = |time: &UnixTime| quantity::moment(i64::try_from(time.as_secs()).unwrap_or(i64::MAX));
    let rustls::Error::InvalidCertificate(problem) = error else { return UnfitCertificate::Refused(error.to_string()) };
    match problem {
        CertificateError::ExpiredContext { not_after, .. } => UnfitCertificate::Expired(moment(not_after)),
        CertificateError::NotValidYetContext { not_before, .. } => UnfitCertificate::NotYet(moment(not_before)),
        CertificateError::UnknownIssuer => UnfitCertificate::UnknownIssuer,
        _ if is_ca(own) => UnfitCertificate::IsCa,
        _ => UnfitCertificate::Refused(error.to_string()),
    }
}

fn is_ca(certificate: &CertificateDer<'_>) -> bool {
    x509_parser::parse_x509_certificate(certificate).is_ok_and(|(_, read)| read.is_ca())
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use secrecy::SecretString;

    use super::super::issue::{CertificateRequest, Usage, authority, leaf};
    use super::*;

    #[test]
    fn a_wildcard_covers_one_label_and_the_key_must_match() {
        use super::super::{CertificateRequest, Usage, authority, leaf};
        let names = vec!["*.example.com".to_owned()];
        let request =
            CertificateRequest { common_name: "shop".into(), organization: None, names, usage: Usage::Server, days: 1 };
        let ca = authority("site").unwrap();
        let (pair, now) = (leaf(&ca, &request).unwrap(), time::OffsetDateTime::now_utc().unix_timestamp());
        let check = |pair: &Pair, name: &str, now| check_without_ca(pair, &[name.to_owned()].into(), now);
        check(&pair, "api.example.com", now).unwrap();
        assert!(matches!(check(&pair, "a.api.example.com", now), Err(UnfitCertificate::Names { .. })));
        assert!(matches!(check(&pair, "api.example.com", now + 2 * 86_400), Err(UnfitCertificate::Expired(_))));
        assert!(matches!(
            check(&Pair { key: ca.key, ..pair }, "api.example.com", now),
            Err(UnfitCertificate::OtherKey)
        ));
    }

    const DAY: u64 = 86_400;

    fn now() -> u64 {
        std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap().as_secs()
    }

    fn signed_by(ca: &Pair, names: &[&str]) -> Pair {
        let request = CertificateRequest {
            common_name: "registry.example".into(),
            organization: None,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            usage: Usage::Server,
            days: 30,
        };
        leaf(ca, &request).unwrap()
    }

    fn said(supplied: &Supplied, names: &[&str], now: u64) -> String {
        let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
        supplied.check(&names, now).map_or_else(|unfit| unfit.to_string(), |()| "fits".into())
    }

    #[test]
    fn a_certificate_is_held_against_what_clients_ask_of_it() {
        let (ca, other) = (authority("company-ca").unwrap(), authority("other-ca").unwrap());
        let pair = signed_by(&ca, &["registry.example", "192.0.2.12"]);
        let fits = Supplied { pair: pair.clone(), ca: ca.certificate.clone() };
        let asked = ["registry.example"];
        assert_eq!(said(&fits, &asked, now()), "fits");
        assert_eq!(said(&fits, &["registry.example", "192.0.2.12"], now()), "fits");
        assert!(names_all(&pair.certificate, &["192.0.2.12"]) && !names_all(&pair.certificate, &["192.0.2.13"]));
        assert_eq!(
            said(&fits, &["registry.example", "192.0.2.13", "hub.example"], now()),
            "the certificate is not for 192.0.2.13, hub.example, only for registry.example, 192.0.2.12"
        );
        assert!(said(&fits, &asked, now() + 31 * DAY).starts_with("the certificate expired on 20"));
        assert!(said(&fits, &asked, now() - DAY).starts_with("the certificate is not valid before 20"));
        assert_eq!(
            said(&Supplied { ca: other.certificate, ..fits.clone() }, &asked, now()),
            UnfitCertificate::UnknownIssuer.to_string()
        );
        let stranger = Pair { key: signed_by(&ca, &asked).key, ..pair.clone() };
        assert_eq!(
            said(&Supplied { pair: stranger, ..fits.clone() }, &asked, now()),
            UnfitCertificate::OtherKey.to_string()
        );
        let swapped = Pair { certificate: format!("{}{}", ca.certificate, pair.certificate), ..pair.clone() };
        assert_eq!(
            said(&Supplied { pair: swapped, ..fits.clone() }, &asked, now()),
            UnfitCertificate::OtherKey.to_string()
        );
        let locked = "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n";
        for (key, why) in [(locked, UnfitCertificate::Passphrase), ("none", UnfitCertificate::Key)] {
            let pair = Pair { key: SecretString::from(key.to_owned()), ..pair.clone() };
            assert_eq!(said(&Supplied { pair, ..fits.clone() }, &asked, now()), why.to_string());
        }
    }

    /// Typical hand-made certificates: RSA keys and an intermediate CA.
    #[test]
    fn certificates_of_openssl_are_read() {
        let folder = tempfile::tempdir().unwrap();
        let script = r#"set -e
            new() { openssl req -newkey rsa:2048 -nodes -keyout "$1.key" -subj "/CN=$1" "${@:2}" 2>/dev/null; }
            ca='basicConstraints=critical,CA:TRUE' names='subjectAltName=DNS:registry.example'
            new root -x509 -days 30 -addext "$ca" -out root.crt
            new middle -out middle.csr
            openssl x509 -req -in middle.csr -CA root.crt -CAkey root.key -set_serial 2 -days 20 -extfile <(echo "$ca") \
              -out middle.crt 2>/dev/null
            new server -out server.csr
            openssl x509 -req -in server.csr -CA middle.crt -CAkey middle.key -set_serial 3 -days 10 \
              -extfile <(echo "$names") -out server.crt 2>/dev/null
            openssl rsa -in server.key -traditional -out server.key 2>/dev/null
            new alone -x509 -days 10 -addext "$names" -out alone.crt
            new plain -x509 -days 10 -addext "$names" -addext 'basicConstraints=CA:FALSE' -out plain.crt
            new nameless -out nameless.csr
            openssl x509 -req -in nameless.csr -CA root.crt -CAkey root.key -set_serial 4 -days 10 -out nameless.crt 2>/dev/null"#;
        assert!(Command::new("bash").args(["-c", script]).current_dir(&folder).status().unwrap().success());
        let read = |name: &str| std::fs::read_to_string(folder.path().join(name)).unwrap();
        let supplied = |chain: &[&str], key: &str, ca: &str| Supplied {
            pair: Pair { certificate: chain.iter().map(|name| read(name)).collect(), key: read(key).into() },
            ca: read(ca),
        };
        assert!(read("server.key").contains("BEGIN RSA PRIVATE KEY"));
        for (chain, key, ca, why) in [
            (&["server.crt", "middle.crt"][..], "server.key", "root.crt", "fits".to_owned()),
            (&["server.crt"], "server.key", "middle.crt", "fits".to_owned()),
            (&["server.crt"], "server.key", "root.crt", UnfitCertificate::UnknownIssuer.to_string()),
            (&["plain.crt"], "plain.key", "plain.crt", "fits".to_owned()),
            (&["alone.crt"], "alone.key", "alone.crt", UnfitCertificate::IsCa.to_string()),
            (
                &["nameless.crt"],
                "nameless.key",
                "root.crt",
                UnfitCertificate::NoNames { missing: "registry.example".into() }.to_string(),
            ),
        ] {
            assert_eq!(said(&supplied(chain, key, ca), &["registry.example"], now()), why, "{chain:?}");
        }
    }
}
