//! Issues ECDSA P-256 certificates with the names and constraints that Kubernetes, etcd and registry clients require.

use std::net::IpAddr;

use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose, SanType,
};
use secrecy::{ExposeSecret, SecretString};
use time::{Duration, OffsetDateTime};
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::GeneralName;

/// A certificate with its key, both PEM.
#[derive(Clone, Debug)]
pub struct Pair {
    pub certificate: String,
    pub key: SecretString,
}

/// What a leaf certificate is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Usage {
    Client,
    Server,
    Both,
}

/// The required contents of a leaf certificate.
#[derive(Clone, Debug)]
pub struct CertificateRequest {
    pub common_name: String,
    /// Kubernetes reads groups from here.
    pub organization: Option<String>,
    /// DNS names and addresses.
    pub names: Vec<String>,
    pub usage: Usage,
    /// Lifetime in days.
    pub days: i64,
}

/// Why a certificate cannot be issued or read.
#[derive(Debug, thiserror::Error)]
pub enum CertError {
    #[error("cannot issue a certificate for {name}")]
    Issue {
        name: String,
        #[source]
        source: rcgen::Error,
    },
    #[error("the key or certificate kept as {name} cannot be read or written")]
    Store {
        name: String,
        #[source]
        source: std::io::Error,
    },
}

/// Clocks inside an air gap are rarely exact, so certificates are backdated by one hour.
const BACKDATED: Duration = Duration::hours(1);
const AUTHORITY_DAYS: i64 = 3650;

/// Creates a new CA.
pub fn authority(common_name: &str) -> Result<Pair, CertError> {
    let fail = |source| CertError::Issue { name: common_name.to_owned(), source };
    let key = KeyPair::generate().map_err(fail)?;
    let mut params = CertificateParams::new(Vec::new()).map_err(fail)?;
    params.distinguished_name = subject(common_name, None);
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature, KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    validity(&mut params, AUTHORITY_DAYS);
    let certificate = params.self_signed(&key).map_err(fail)?;
    Ok(Pair { certificate: certificate.pem(), key: SecretString::from(key.serialize_pem()) })
}

/// Signs a new leaf certificate.
pub fn leaf(authority: &Pair, request: &CertificateRequest) -> Result<Pair, CertError> {
    let fail = |source| CertError::Issue { name: request.common_name.clone(), source };
    let signer = KeyPair::from_pem(authority.key.expose_secret()).map_err(fail)?;
    let issuer = Issuer::from_ca_cert_pem(&authority.certificate, signer).map_err(fail)?;
    let key = KeyPair::generate().map_err(fail)?;
    let mut params = CertificateParams::new(Vec::new()).map_err(fail)?;
    params.distinguished_name = subject(&request.common_name, request.organization.as_deref());
    for name in &request.names {
        params.subject_alt_names.push(match name.parse::<IpAddr>() {
            Ok(address) => SanType::IpAddress(address),
            Err(_) => SanType::DnsName(name.as_str().try_into().map_err(fail)?),
        });
    }
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature, KeyUsagePurpose::KeyEncipherment];
    params.extended_key_usages = match request.usage {
        Usage::Client => vec![ExtendedKeyUsagePurpose::ClientAuth],
        Usage::Server => vec![ExtendedKeyUsagePurpose::ServerAuth],
        Usage::Both => vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth],
    };
    params.use_authority_key_identifier_extension = true;
    validity(&mut params, request.days);
    let certificate = params.signed_by(&key, &issuer).map_err(fail)?;
    Ok(Pair { certificate: certificate.pem(), key: SecretString::from(key.serialize_pem()) })
}

fn subject(common_name: &str, organization: Option<&str>) -> DistinguishedName {
    let mut name = DistinguishedName::new();
    if let Some(organization) = organization {
        name.push(DnType::OrganizationName, organization);
    }
    name.push(DnType::CommonName, common_name);
    name
}

fn validity(params: &mut CertificateParams, days: i64) {
    let now = OffsetDateTime::now_utc();
    params.not_before = now - BACKDATED;
    params.not_after = now + Duration::days(days);
}

/// Whether a stored certificate still satisfies a request: it has the same names and is valid for another week.
pub fn covers(certificate: &str, request: &CertificateRequest) -> bool {
    let Ok((_, pem)) = x509_parser::pem::parse_x509_pem(certificate.as_bytes()) else { return false };
    let Ok(parsed) = pem.parse_x509() else { return false };
    let week = OffsetDateTime::now_utc() + Duration::days(7);
    if parsed.validity().not_after.timestamp() < week.unix_timestamp() {
        return false;
    }
    let mut kept = alternative_names(&parsed);
    let mut wanted = request.names.clone();
    kept.sort();
    wanted.sort();
    kept == wanted
}

/// The DNS names and addresses that a certificate is for.
pub(super) fn alternative_names(certificate: &X509Certificate<'_>) -> Vec<String> {
    let Ok(Some(names)) = certificate.subject_alternative_name() else { return Vec::new() };
    let names = names.value.general_names.iter().filter_map(|name| match name {
        GeneralName::DNSName(name) => Some((*name).to_owned()),
        GeneralName::IPAddress(bytes) => address(bytes),
        _ => None,
    });
    names.collect()
}

fn address(bytes: &[u8]) -> Option<String> {
    let address = match bytes.len() {
        4 => IpAddr::from(<[u8; 4]>::try_from(bytes).ok()?),
        16 => IpAddr::from(<[u8; 16]>::try_from(bytes).ok()?),
        _ => return None,
    };
    Some(address.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request(names: &[&str]) -> CertificateRequest {
        CertificateRequest {
            common_name: "node1".into(),
            organization: None,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            usage: Usage::Both,
            days: 30,
        }
    }

    #[test]
    fn a_leaf_covers_its_names_and_no_others() {
        let ca = authority("test-ca").unwrap();
        let pair = leaf(&ca, &request(&["node1", "192.0.2.11"])).unwrap();
        assert!(covers(&pair.certificate, &request(&["192.0.2.11", "node1"])));
        assert!(!covers(&pair.certificate, &request(&["192.0.2.12", "node1"])));
    }

    #[test]
    fn a_leaf_near_its_end_is_not_kept() {
        let ca = authority("test-ca").unwrap();
        let short = CertificateRequest { days: 3, ..request(&["node1"]) };
        let pair = leaf(&ca, &short).unwrap();
        assert!(!covers(&pair.certificate, &short));
    }
}
