//! A site's certificates: when they expire, and whether running services use them. Pure.

use std::collections::BTreeMap;
use std::path::Path;

use serde::Serialize;

use crate::install::certs::on_hosts::{CertificatePath, CertificateUser, KUBELET_SERVING, KUBELET_SIGNED};
use crate::install::certs::{Authority, Certificate, CertificateName, SeenCertificates};
use crate::install::concerns;
use crate::quantity;

const DAY: i64 = 86_400;

/// Everything that is known of a site's certificates.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Expiry {
    pub cluster: String,
    /// Time of the check, in seconds since 1970.
    pub checked: i64,
    /// Certificates that expire within this many seconds are reported.
    pub within: i64,
    /// By host, those of the operator's machine first.
    pub certificates: Vec<CertificateRow>,
    /// Hosts that could not be inspected.
    pub unseen: Vec<UnseenHost>,
}

/// One certificate at one location.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CertificateRow {
    pub name: String,
    /// `None`: the operator's machine.
    pub host: Option<String>,
    pub file: String,
    /// `2027-11-25 21:56:18 UTC`; `None` if the file is unreadable.
    pub expires: Option<String>,
    /// Expiry time, in seconds since 1970.
    pub not_after: Option<i64>,
    pub days_left: Option<i64>,
    /// The common name of the CA.
    pub authority: Option<String>,
    pub state: CertificateValidity,
    pub used: CertificateUse,
    /// Why the file is unreadable.
    pub problem: Option<String>,
    #[serde(skip)]
    pub renewable: Option<CertificateName>,
}

/// How long a certificate is still valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CertificateValidity {
    Valid,
    /// Expires within the limit.
    Expiring,
    Expired,
    Unreadable,
}

/// Whether the running service uses the certificate on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CertificateUse {
    Yes,
    /// The service started before the file was written.
    BeganBefore,
    /// The port serves a different certificate.
    OtherShown,
    NotRunning,
    /// No process keeps it loaded, or its use cannot be determined.
    Unknown,
}

/// A host that could not be inspected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct UnseenHost {
    pub host: String,
    pub reason: String,
}

/// A certificate of the operator's machine.
#[derive(Debug)]
pub struct OwnCertificate {
    pub name: String,
    pub file: String,
    pub certificate: Result<Certificate, String>,
}

/// The certificates found on one host.
#[derive(Debug)]
pub struct HostCertificates {
    pub name: String,
    pub seen: Result<SeenCertificates, String>,
    /// Name → the certificates served on its port, if the port could be queried.
    pub shown: BTreeMap<CertificateName, Vec<Certificate>>,
}

/// Builds the expiry report. `now` is the operator's clock, in seconds since 1970.
pub fn expiry(cluster: &str, own: Vec<OwnCertificate>, hosts: &[HostCertificates], now: i64, within: i64) -> Expiry {
    let state = |not_after: i64| match not_after - now {
        left if left <= 0 => CertificateValidity::Expired,
        left if left < within => CertificateValidity::Expiring,
        _ => CertificateValidity::Valid,
    };
    let row = |name: &str, host: Option<&str>, file: &str, certificate: &Result<Certificate, String>| {
        let read = certificate.as_ref().ok();
        CertificateRow {
            name: name.to_owned(),
            host: host.map(str::to_owned),
            file: file.to_owned(),
            expires: read.map(|read| quantity::moment(read.not_after)),
            not_after: read.map(|read| read.not_after),
            days_left: read.map(|read| (read.not_after - now).div_euclid(DAY)),
            authority: read.map(|read| read.issuer.clone()),
            state: read.map_or(CertificateValidity::Unreadable, |read| state(read.not_after)),
            used: CertificateUse::Unknown,
            problem: certificate.as_ref().err().cloned(),
            renewable: None,
        }
    };
    let mut certificates: Vec<CertificateRow> =
        own.iter().map(|own| row(&own.name, None, &own.file, &own.certificate)).collect();
    let mut unseen = Vec::new();
    for host in hosts {
        match &host.seen {
            Err(reason) => unseen.push(UnseenHost { host: host.name.clone(), reason: reason.clone() }),
            Ok(seen) => {
                for place in concerns::certificates() {
                    let Some(file) = seen.files.get(place.path) else { continue };
                    let mut row = row(place.name, Some(&host.name), place.path, &file.certificate);
                    row.used = used(place, seen, &host.shown);
                    row.renewable = place.renewable;
                    certificates.push(row);
                }
            }
        }
    }
    Expiry { cluster: cluster.to_owned(), checked: now, within, certificates, unseen }
}

fn used(
    place: &CertificatePath,
    seen: &SeenCertificates,
    shown: &BTreeMap<CertificateName, Vec<Certificate>>,
) -> CertificateUse {
    let Some(file) = seen.files.get(place.path) else { return CertificateUse::Unknown };
    let shown = place.renewable.and_then(|name| shown.get(&name));
    let passed_over = place.path == KUBELET_SERVING && seen.files.contains_key(KUBELET_SIGNED);
    if let (Some(shown), Ok(lies), false) = (shown, &file.certificate, passed_over) {
        return if shown.iter().all(|shown| shown.digest == lies.digest) {
            CertificateUse::Yes
        } else {
            CertificateUse::OtherShown
        };
    }
    let began = match place.reader {
        CertificateUser::Nobody => return CertificateUse::Unknown,
        CertificateUser::Unit(name) | CertificateUser::Container(name) => seen.began.get(name),
    };
    match began {
        None => CertificateUse::NotRunning,
        Some(began) if *began >= file.written => CertificateUse::Yes,
        Some(_) => CertificateUse::BeganBefore,
    }
}

impl Expiry {
    /// Returns how many certificates have expired, and how many will within the limit.
    pub fn count(&self) -> (usize, usize) {
        let of = |state| self.certificates.iter().filter(|row| row.state == state).count();
        (of(CertificateValidity::Expired), of(CertificateValidity::Expiring))
    }

    /// Returns hints for certificates that have expired or will within the limit.
    pub fn remedies(&self, cluster_file: &Path) -> Vec<String> {
        let (supplied, own): (Vec<&CertificateRow>, Vec<&CertificateRow>) =
            self.certificates.iter().filter(|row| row.is_ending()).partition(|row| row.is_supplied());
        let file = cluster_file.display();
        let renew = (!own.is_empty()).then(|| format!("kk certs renew -f {file}"));
        let replace = (!supplied.is_empty()).then(|| {
            format!("replace the registry's certificate, which spec.registry.auths names, then run kk apply -f {file}")
        });
        renew.into_iter().chain(replace).collect()
    }

    /// Returns the unreadable certificates, with host and file.
    pub fn unreadable(&self) -> Vec<String> {
        let rows = self.certificates.iter().filter_map(|row| row.problem.as_ref().map(|problem| (row, problem)));
        rows.map(|(row, problem)| format!("{}: {}: {problem}", row.place(), row.file)).collect()
    }

    /// Returns the certificates that their services do not use.
    pub fn unused(&self) -> Vec<&CertificateRow> {
        let not = [CertificateUse::BeganBefore, CertificateUse::OtherShown, CertificateUse::NotRunning];
        self.certificates.iter().filter(|row| not.contains(&row.used)).collect()
    }
}

impl CertificateRow {
    /// Whether it must be replaced manually: a registry certificate signed by a CA other than the site's.
    pub fn is_supplied(&self) -> bool {
        self.name == CertificateName::Registry.as_str()
            && self.authority.as_deref().is_some_and(|issuer| issuer != Authority::RegistryCa.common_name())
    }

    fn is_ending(&self) -> bool {
        matches!(self.state, CertificateValidity::Expired | CertificateValidity::Expiring)
    }

    /// The host, or the operator's machine.
    pub fn place(&self) -> &str {
        self.host.as_deref().unwrap_or("(this machine)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;
    use crate::install::certs::CertificateFile;

    const NOW: i64 = 1_795_000_000;

    fn certificate(issuer: &str, days: i64) -> Certificate {
        Certificate {
            subject: "x".into(),
            issuer: issuer.into(),
            not_before: NOW - DAY,
            not_after: NOW + days * DAY,
            digest: Digest::of(format!("{issuer}{days}").as_bytes()),
            key: None,
            authority_key: None,
        }
    }

    fn file(written: i64, certificate: Result<Certificate, String>) -> CertificateFile {
        CertificateFile { written, digest: Digest::of(b"file"), certificate }
    }

    fn shown(expiry: &Expiry) -> String {
        let rows = expiry.certificates.iter().map(|row| {
            let days = row.days_left.map_or("-".into(), |days| days.to_string());
            format!("{} {} {days} {:?} {:?}", row.place(), row.name, row.state, row.used)
        });
        rows.collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn each_certificate_has_a_row_and_each_silent_host_a_word() {
        let seen = SeenCertificates {
            now: NOW,
            files: BTreeMap::from([
                ("/etc/kubernetes/pki/apiserver.crt", file(NOW - 100, Ok(certificate("kubernetes-ca", 365)))),
                ("/etc/kubernetes/pki/front-proxy-client.crt", file(NOW - 10, Ok(certificate("front-proxy-ca", 20)))),
                ("/etc/kubernetes/admin.conf", file(NOW, Ok(certificate("kubernetes-ca", 0)))),
                ("/etc/kubernetes/scheduler.conf", file(NOW, Ok(certificate("kubernetes-ca", 100)))),
                ("/etc/ssl/etcd/ssl/member.pem", file(NOW, Err("it contains no certificate".into()))),
                ("/etc/registry/ssl/registry.crt", file(NOW, Ok(certificate("kk-registry-ca", 3650)))),
            ]),
            began: BTreeMap::from([("kube-apiserver", NOW - 50), ("etcd.service", NOW), ("registry.service", NOW)]),
        };
        let hosts = [
            HostCertificates {
                name: "node1".into(),
                seen: Ok(seen),
                shown: BTreeMap::from([
                    (CertificateName::Apiserver, vec![certificate("kubernetes-ca", 365)]),
                    // One of its two services still serves an old certificate.
                    (
                        CertificateName::Registry,
                        vec![certificate("kk-registry-ca", 3650), certificate("kk-registry-ca", 3)],
                    ),
                ]),
            },
            HostCertificates { name: "node2".into(), seen: Err("no route to host".into()), shown: BTreeMap::new() },
        ];
        let own = vec![OwnCertificate {
            name: "operator".into(),
            file: "kubeconfig".into(),
            certificate: Ok(certificate("kubernetes-ca", -2)),
        }];
        let expiry = expiry("sample", own, &hosts, NOW, 30 * DAY);
        insta::assert_snapshot!(shown(&expiry), @"
        (this machine) operator -2 Expired Unknown
        node1 apiserver 365 Valid Yes
        node1 front-proxy-client 20 Expiring BeganBefore
        node1 admin.conf 0 Expired Unknown
        node1 scheduler.conf 100 Valid NotRunning
        node1 registry 3650 Valid OtherShown
        node1 etcd - Unreadable Yes
        ");
        assert_eq!(expiry.count(), (2, 1));
        assert_eq!(expiry.remedies(Path::new("c.yaml")), ["kk certs renew -f c.yaml"]);
        assert_eq!(expiry.unreadable(), ["node1: /etc/ssl/etcd/ssl/member.pem: it contains no certificate"]);
        assert_eq!(expiry.unused().len(), 3);
        assert_eq!(expiry.unseen, [UnseenHost { host: "node2".into(), reason: "no route to host".into() }]);
    }

    #[test]
    fn a_certificate_of_the_company_is_not_to_be_renewed_by_kk() {
        let lies = file(NOW, Ok(certificate("company-ca", 20)));
        let files = BTreeMap::from([("/opt/harbor/ssl/harbor.crt", lies)]);
        let seen = Ok(SeenCertificates { now: NOW, files, began: BTreeMap::new() });
        let host = HostCertificates { name: "node2".into(), seen, shown: BTreeMap::new() };
        let expiry = expiry("sample", Vec::new(), &[host], NOW, 30 * DAY);
        assert_eq!(expiry.count(), (0, 1));
        assert_eq!(
            expiry.remedies(Path::new("c.yaml")),
            ["replace the registry's certificate, which spec.registry.auths names, then run kk apply -f c.yaml"]
        );
    }
}
