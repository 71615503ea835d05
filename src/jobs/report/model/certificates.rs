//! Certificates and their expiry dates. Those with the same name and expiry day share a line.

use serde::Serialize;

use crate::plan::expiry::{CertificateRow, CertificateValidity, Expiry};

/// A certificate, on one host or on several.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReportedCertificate {
    pub name: String,
    /// Empty for a certificate on the machine that runs kk.
    pub hosts: Vec<String>,
    /// `2027-11-25`; `None` if the certificate is unreadable.
    pub ends: Option<String>,
    pub days_left: Option<i64>,
    pub state: CertificateValidity,
    /// Why the certificate is unreadable.
    pub problem: Option<String>,
}

pub(super) fn certificates(expiry: &Expiry) -> Vec<ReportedCertificate> {
    let mut rows: Vec<&CertificateRow> = expiry.certificates.iter().collect();
    // Unreadable certificates have no expiry date and sort first.
    rows.sort_by_key(|row| row.not_after);
    let mut all: Vec<ReportedCertificate> = Vec::new();
    for row in rows {
        let one = certificate(row);
        let same = |known: &&mut ReportedCertificate| {
            let alike = known.name == one.name && known.ends == one.ends && known.state == one.state;
            alike && known.problem == one.problem && known.hosts.is_empty() == one.hosts.is_empty()
        };
        match all.iter_mut().find(same) {
            Some(known) => {
                let others: Vec<String> = one.hosts.into_iter().filter(|host| !known.hosts.contains(host)).collect();
                known.hosts.extend(others);
            }
            None => all.push(one),
        }
    }
    all
}

fn certificate(row: &CertificateRow) -> ReportedCertificate {
    let day = |moment: &String| moment.split(' ').next().unwrap_or_default().to_owned();
    ReportedCertificate {
        name: row.name.clone(),
        hosts: row.host.iter().cloned().collect(),
        ends: row.expires.as_ref().map(day),
        days_left: row.days_left,
        state: row.state,
        problem: row.problem.clone(),
    }
}
