//! Converts certificates to PEM. Windows exports them as binary DER, but `kk` reads only PEM.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;

/// Converts a DER certificate to PEM. Returns `None` for any other data.
pub(super) fn pem(bytes: &[u8]) -> Option<String> {
    // A certificate is a long SEQUENCE that starts with another (RFC 5280, section 4.1). Keys, PKCS #7 and PKCS #12 start differently.
    let [0x30, 0x82, high, low, rest @ ..] = bytes else { return None };
    let whole = rest.len() == usize::from(u16::from_be_bytes([*high, *low]));
    if !whole || !rest.starts_with(&[0x30, 0x82]) {
        return None;
    }
    let encoded = BASE64.encode(bytes);
    let lines: Vec<&str> = (0..encoded.len()).step_by(64).map(|at| &encoded[at..encoded.len().min(at + 64)]).collect();
    Some(format!("-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n", lines.join("\n")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_certificate_of_windows_is_read_as_pem() {
        let made = rcgen::generate_simple_self_signed(["registry.example".to_owned()]).unwrap();
        let written = pem(made.cert.der()).unwrap();
        assert_eq!(written, made.cert.pem().replace("\r\n", "\n"));
        let mut cut = made.cert.der().to_vec();
        cut.pop();
        for other in [cut.as_slice(), written.as_bytes(), &made.signing_key.serialize_der(), b""] {
            assert_eq!(pem(other), None);
        }
    }
}
