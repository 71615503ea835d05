//! Certificates: the site's CAs and the certificates they sign. The CAs are stored on the operator's machine.

mod adopted;
mod host_certificates;
mod issue;
mod keys;
mod name;
pub(crate) mod on_hosts;
mod pkcs8;
mod read;
pub(crate) mod rotation;
mod supplied;

pub use adopted::{AdoptError, Adopted};
pub use host_certificates::{CertificateFile, LookError, SeenCertificates, parse as parse_look, script as look_script};
pub use issue::{CertError, CertificateRequest, Pair, Usage, authority, covers, leaf};
pub use keys::{KeyStore, Keys, Renew, ServiceAccount};
pub use name::CertificateName;
pub use read::{Certificate, UnreadableCertificate, fingerprints, read_der, read_pem};
pub use rotation::{Authority, Pass, Rotation};
pub use supplied::{Supplied, UnfitCertificate, check_without_ca, names_all};
