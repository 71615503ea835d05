//! TLS client configuration for registries: which certificates are trusted.
//!
//! The configuration is built from scratch because the HTTP library's default loads the platform's certificates and fails on a host without
//! any, even for plain HTTP.

use std::sync::Arc;

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::{ClientConfig, RootCertStore};
use secrecy::{ExposeSecret, SecretString};

use crate::handshake::AcceptAnyCertificate;

/// Why a TLS configuration could not be built.
#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    #[error("the CA certificate is not readable PEM: {reason}")]
    Pem { reason: String },
    #[error("the CA file contains no certificate: a PEM block \"BEGIN CERTIFICATE\" is needed")]
    NoCertificate,
    #[error("certificate {position} of the CA file is damaged: {reason}")]
    Certificate { position: usize, reason: String },
    #[error("the client certificate and its key cannot be used: {reason}")]
    Identity { reason: String },
    #[error("TLS cannot be set up: {reason}")]
    Setup { reason: String },
}

/// A client certificate, for servers that require one.
#[derive(Clone, Debug)]
pub struct Identity {
    /// PEM: the certificate, then those of its issuers.
    pub certificate: String,
    /// PEM, without a passphrase.
    pub key: SecretString,
}

/// The certificates configured in a file for one registry.
#[derive(Clone, Debug, Default)]
pub struct RegistryTls {
    /// PEM of CAs to trust in addition to the public ones.
    pub ca_pem: Option<String>,
    pub identity: Option<Identity>,
}

/// Which servers are trusted.
#[derive(Clone, Copy, Debug)]
pub enum ServerTrust<'a> {
    /// Trust public CAs: Mozilla's list, which is compiled in, and the system store.
    Public,
    /// Also trust the CAs in this PEM text.
    Also(&'a str),
    /// Trust any certificate. Used only on the user's explicit request.
    Anyone,
}

/// Builds a configuration for HTTP/1.1 over TLS 1.2 or 1.3, using *ring*.
pub fn client_config(trust: ServerTrust<'_>) -> Result<ClientConfig, TlsError> {
    client_config_as(None, trust)
}

/// Builds a TLS client configuration with an optional client certificate.
pub fn client_config_as(identity: Option<&Identity>, trust: ServerTrust<'_>) -> Result<ClientConfig, TlsError> {
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let builder = ClientConfig::builder_with_provider(provider.clone())
        .with_safe_default_protocol_versions()
        .map_err(|error| TlsError::Setup { reason: error.to_string() })?;
    let builder = match trust {
        ServerTrust::Anyone => {
            builder.dangerous().with_custom_certificate_verifier(Arc::new(AcceptAnyCertificate::new(provider)))
        }
        ServerTrust::Public => builder.with_root_certificates(public_roots()),
        ServerTrust::Also(pem) => {
            let mut roots = public_roots();
            for (index, certificate) in certificates(pem)?.into_iter().enumerate() {
                roots
                    .add(certificate)
                    .map_err(|error| TlsError::Certificate { position: index + 1, reason: error.to_string() })?;
            }
            builder.with_root_certificates(roots)
        }
    };
    let mut config = match identity {
        None => builder.with_no_client_auth(),
        Some(identity) => {
            let unfit = |reason: String| TlsError::Identity { reason };
            let chain = certificates(&identity.certificate).map_err(|error| unfit(error.to_string()))?;
            let key = PrivateKeyDer::from_pem_slice(identity.key.expose_secret().as_bytes());
            let key = key.map_err(|error| unfit(error.to_string()))?;
            builder.with_client_auth_cert(chain, key).map_err(|error| unfit(error.to_string()))?
        }
    };
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(config)
}

/// Parses the certificates in a PEM text; fails if there are none.
pub fn certificates(pem: &str) -> Result<Vec<CertificateDer<'static>>, TlsError> {
    let certificates = CertificateDer::pem_slice_iter(pem.as_bytes())
        .collect::<Result<Vec<_>, _>>()
        .map_err(|error| TlsError::Pem { reason: error.to_string() })?;
    if certificates.is_empty() {
        return Err(TlsError::NoCertificate);
    }
    Ok(certificates)
}

/// Returns Mozilla's roots plus the system store. Invalid certificates in the store are skipped, as other tools do.
fn public_roots() -> RootCertStore {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(webpki_root_certs::TLS_SERVER_ROOT_CERTS.iter().cloned());
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    roots
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ca_file_without_a_certificate_is_refused() {
        for pem in ["", "just text", "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----\n"] {
            assert!(matches!(client_config(ServerTrust::Also(pem)), Err(TlsError::NoCertificate)), "{pem}");
        }
        let cut = "-----BEGIN CERTIFICATE-----\nAAAA\n";
        assert!(matches!(client_config(ServerTrust::Also(cut)), Err(TlsError::Pem { .. })));
        let damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        assert!(matches!(client_config(ServerTrust::Also(damaged)), Err(TlsError::Certificate { position: 1, .. })));
    }

    #[test]
    fn a_client_certificate_needs_its_own_key() {
        let pair = |name: &str| {
            let made = rcgen::generate_simple_self_signed([name.to_owned()]).unwrap();
            (made.cert.pem(), SecretString::from(made.signing_key.serialize_pem()))
        };
        let ((certificate, key), (_, other)) = (pair("one"), pair("other"));
        let config = |certificate: &str, key: &SecretString| {
            let identity = Identity { certificate: certificate.to_owned(), key: key.clone() };
            client_config_as(Some(&identity), ServerTrust::Public).map(|_| ())
        };
        assert!(config(&certificate, &key).is_ok());
        for (certificate, key) in
            [(certificate.as_str(), &other), ("text", &key), (&certificate, &"text".to_owned().into())]
        {
            assert!(matches!(config(certificate, key), Err(TlsError::Identity { .. })));
        }
    }

    #[test]
    fn public_trust_never_depends_on_the_machine() {
        assert!(client_config(ServerTrust::Public).is_ok());
        assert!(public_roots().len() > 50);
    }
}
