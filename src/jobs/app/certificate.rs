//! The certificate for the addresses of an application: the site's own, or one from kk's CA.

use std::collections::BTreeSet;
use std::path::PathBuf;

use time::OffsetDateTime;

use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::install::certs::{Pair, check_without_ca, read_pem};
use crate::plan::summary::Certificate;
use crate::quantity;
use crate::site::{NewKeys, Site};

/// `kk status` reports certificates that expire within this many seconds.
const SOON: i64 = 30 * 86_400;

/// The certificate files specified in the site's settings.
#[derive(Clone, Debug)]
pub struct CertificateFiles {
    pub certificate: PathBuf,
    pub key: PathBuf,
}

/// Reads the site's certificate for these host names.
pub fn read(files: &CertificateFiles, names: &BTreeSet<String>) -> Result<Certificate, JobError> {
    let unreadable = |path: &PathBuf| JobError::new(Kind::File, format!("{} cannot be read", path.display()));
    let certificate = disk::read_text(&files.certificate, DocumentKind::Certificates);
    let key = disk::read_secret(&files.key, DocumentKind::PrivateKey);
    let pair = Pair {
        certificate: certificate.map_err(|error| unreadable(&files.certificate).because(error))?,
        key: key.map_err(|error| unreadable(&files.key).because(error))?,
    };
    check_without_ca(&pair, names, OffsetDateTime::now_utc().unix_timestamp()).map_err(|error| {
        JobError::new(
            Kind::File,
            format!("the certificate {} cannot be used; nothing was changed", files.certificate.display()),
        )
        .because(error)
    })?;
    Ok(Certificate { pair, ca: None })
}

/// Issues a certificate from kk's CA.
pub fn issue(site: &Site, application: &str, names: BTreeSet<String>, new: NewKeys) -> Result<Certificate, JobError> {
    let pair = site.application_certificate(application, names.into_iter().collect(), new)?;
    Ok(Certificate { pair, ca: Some(site.kept_certificate("registry-ca").0) })
}

/// Returns the problem with the certificate in the cluster, if any.
pub fn problem(name: &str, certificate: Option<&str>, now: i64) -> Option<String> {
    let Some(certificate) = certificate.and_then(|text| read_pem(text).ok()) else {
        return Some(format!("it has no certificate: run kk app set {name}"));
    };
    let end = quantity::moment(certificate.not_after);
    (certificate.not_after < now + SOON)
        .then(|| format!("its certificate is valid until {end}: renew it with kk app set {name}"))
}
