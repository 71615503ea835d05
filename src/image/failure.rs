//! Extracts details from HTTP failures: the registry's own message, and the cause of a broken connection.

use std::error::Error;

use super::error::{CertificateProblem, RegistryReason};
use crate::printable;

/// Parses the error body of the distribution specification. Any other text is kept as the message.
pub(super) fn said(body: &[u8]) -> RegistryReason {
    let clip = |text: &str| printable::value(&text.split_whitespace().collect::<Vec<_>>().join(" "));
    if let Ok(envelope) = serde_json::from_slice::<oci_distribution::errors::OciEnvelope>(body) {
        let Some(first) = envelope.errors.into_iter().next() else { return RegistryReason::default() };
        let code = serde_json::to_value(&first.code).ok().and_then(|code| code.as_str().map(str::to_string));
        return RegistryReason { code: clip(&code.unwrap_or_default()), message: clip(&first.message) };
    }
    let text = String::from_utf8_lossy(body);
    // Drop a proxy's HTML error page: it has no useful information.
    let message = if text.trim_start().starts_with('<') { String::new() } else { clip(&text) };
    RegistryReason { code: String::new(), message }
}

pub(super) fn certificate_problem(error: &reqwest::Error) -> Option<CertificateProblem> {
    let mut cause: Option<&(dyn Error + 'static)> = Some(error);
    while let Some(error) = cause {
        if let Some(found) = error.downcast_ref::<rustls::Error>() {
            return Some(classify(found));
        }
        // `io::Error::source` returns the source of the wrapped error, and so skips that error itself.
        let inner = error.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref);
        cause = match inner {
            Some(inner) => Some(inner),
            None => error.source(),
        };
    }
    None
}

fn classify(error: &rustls::Error) -> CertificateProblem {
    use rustls::{AlertDescription as Alert, CertificateError as Bad};
    match error {
        rustls::Error::InvalidCertificate(bad) => match bad {
            Bad::UnknownIssuer | Bad::BadSignature => CertificateProblem::UnknownIssuer,
            Bad::NotValidForName | Bad::NotValidForNameContext { .. } => CertificateProblem::OtherName,
            Bad::Expired | Bad::ExpiredContext { .. } | Bad::NotValidYet | Bad::NotValidYetContext { .. } => {
                CertificateProblem::Expired
            }
            _ => CertificateProblem::Other,
        },
        rustls::Error::InvalidMessage(_) => CertificateProblem::NotTls,
        // TLS 1.2 has no alert for a missing certificate, so servers send the one for a bad certificate (RFC 5246, 7.4.6).
        rustls::Error::AlertReceived(
            Alert::CertificateRequired
            | Alert::BadCertificate
            | Alert::UnsupportedCertificate
            | Alert::CertificateRevoked
            | Alert::CertificateExpired
            | Alert::CertificateUnknown
            | Alert::UnknownCA,
        ) => CertificateProblem::Client,
        _ => CertificateProblem::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_that_wants_a_client_certificate_says_so() {
        use rustls::{AlertDescription, Error};
        let of = |alert| classify(&Error::AlertReceived(alert));
        assert_eq!(of(AlertDescription::CertificateRequired), CertificateProblem::Client);
        assert_eq!(of(AlertDescription::BadCertificate), CertificateProblem::Client);
        assert_eq!(of(AlertDescription::ProtocolVersion), CertificateProblem::Other);
    }

    #[test]
    fn a_registrys_words_are_kept_short_and_on_one_line() {
        let body = br#"{"errors":[{"code":"MANIFEST_UNKNOWN","message":"manifest\nunknown","detail":{"Tag":"x"}}]}"#;
        assert_eq!(said(body), RegistryReason { code: "MANIFEST_UNKNOWN".into(), message: "manifest unknown".into() });
        assert_eq!(said(br#"{"errors":[]}"#), RegistryReason::default());
        assert_eq!(said(b"<html>Bad Gateway</html>"), RegistryReason::default());
        assert_eq!(said(b"  plain \x1b[31m words  ").message, r"plain \u{1b}[31m words");
        assert!(said("x".repeat(4000).as_bytes()).message.ends_with("xx… (4000 characters)"));
    }
}
