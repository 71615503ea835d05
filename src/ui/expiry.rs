//! Certificates and how long they are valid, as a table.

use super::table;
use crate::language::{message, word};
use crate::plan::expiry::{CertificateUse, CertificateValidity, Expiry};

/// A line for each certificate, then the hosts that could not be inspected.
pub fn expiry(found: &Expiry) -> String {
    let rows = found.certificates.iter().map(|row| {
        let or_dash = |text: Option<String>| text.unwrap_or_else(|| "-".into());
        [
            row.name.clone(),
            message(row.place()).into_owned(),
            or_dash(row.expires.clone()),
            or_dash(row.days_left.map(|days| days.to_string())),
            word(state(row.state)).into_owned(),
            or_dash(row.authority.clone()),
            word(used(row.used)).into_owned(),
            row.problem
                .as_ref()
                .map_or_else(|| row.file.clone(), |problem| format!("{}: {}", row.file, message(problem))),
        ]
    });
    let unseen = found.unseen.iter().map(|unseen| {
        let mut cells = ["-"; 8].map(str::to_owned);
        (cells[1], cells[4], cells[7]) =
            (unseen.host.clone(), word("not read").into_owned(), message(&unseen.reason).into_owned());
        cells
    });
    let headers = ["name", "host", "expires", "days left", "state", "CA", "in use", "file"];
    table(&headers, rows.chain(unseen))
}

fn state(state: CertificateValidity) -> &'static str {
    match state {
        CertificateValidity::Valid => "valid",
        CertificateValidity::Expiring => "expires soon",
        CertificateValidity::Expired => "EXPIRED",
        CertificateValidity::Unreadable => "unreadable",
    }
}

fn used(used: CertificateUse) -> &'static str {
    match used {
        CertificateUse::Yes => "yes",
        CertificateUse::BeganBefore => "no, started before",
        CertificateUse::OtherShown => "no, uses another",
        CertificateUse::NotRunning => "not running",
        CertificateUse::Unknown => "-",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::expiry::{OwnCertificate, UnseenHost, expiry as put_together};

    #[test]
    fn a_host_that_is_not_seen_is_a_line_too() {
        let own = vec![OwnCertificate {
            name: "etcd-ca".into(),
            file: "etcd-ca.crt".into(),
            certificate: Err("gone".into()),
        }];
        let mut found = put_together("sample", own, &[], 0, 0);
        found.unseen.push(UnseenHost { host: "node2".into(), reason: "no route".into() });
        insta::assert_snapshot!(expiry(&found), @"
        NAME     HOST            EXPIRES  DAYS LEFT  STATE       CA  IN USE  FILE
        etcd-ca  (this machine)  -        -          unreadable  -   -       etcd-ca.crt: gone
        -        node2           -        -          not read    -   -       no route
        ");
    }
}
