//! Converts private keys written by kubeadm and openssl to PKCS #8 (RFC 5958), the only format used here.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use secrecy::SecretString;

/// `rsaEncryption` with its absent parameters (RFC 8017, A.1), as an AlgorithmIdentifier.
const RSA: &[u8] = &[0x30, 0x0d, 0x06, 0x09, 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00];
/// `id-ecPublicKey` on P-256 and on P-384 (RFC 5480, 2.1).
const P256: &[u8] = &[
    0x30, 0x13, 0x06, 0x07, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x02, 0x01, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03,
    0x01, 0x07,
];
const P384: &[u8] =
    &[0x30, 0x10, 0x06, 0x07, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x02, 0x01, 0x06, 0x05, 0x2b, 0x81, 0x04, 0x00, 0x22];

/// Converts a private key to PKCS #8 PEM; `None` if the text contains no RSA, P-256 or P-384 key.
pub fn pkcs8(pem: &str) -> Option<SecretString> {
    let (_, read) = x509_parser::pem::parse_x509_pem(pem.as_bytes()).ok()?;
    let algorithm = match read.label.as_str() {
        "PRIVATE KEY" => return Some(SecretString::from(pem.to_owned())),
        "RSA PRIVATE KEY" => RSA,
        // The key identifies its curve by the last part of the identifier above.
        "EC PRIVATE KEY" if contains(&read.contents, P384.get(11..)?) => P384,
        "EC PRIVATE KEY" => P256,
        _ => return None,
    };
    let version: &[u8] = &[0x02, 0x01, 0x00];
    let key = element(0x04, &read.contents);
    let der = element(0x30, &[version, algorithm, &key].concat());
    let mut out = String::from("-----BEGIN PRIVATE KEY-----\n");
    for line in STANDARD.encode(der).as_bytes().chunks(64) {
        out.push_str(std::str::from_utf8(line).ok()?);
        out.push('\n');
    }
    out.push_str("-----END PRIVATE KEY-----\n");
    Some(SecretString::from(out))
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

/// Encodes a DER element: tag, length, content (X.690, 8.1).
fn element(tag: u8, content: &[u8]) -> Vec<u8> {
    let length = content.len();
    let mut out = vec![tag];
    if length < 0x80 {
        out.push(length as u8);
    } else {
        let bytes: Vec<u8> = length.to_be_bytes().into_iter().skip_while(|byte| *byte == 0).collect();
        out.push(0x80 | bytes.len() as u8);
        out.extend(bytes);
    }
    out.extend(content);
    out
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use rcgen::KeyPair;
    use secrecy::ExposeSecret;

    use super::*;

    /// Runs openssl to generate a key in a legacy format.
    fn openssl(arguments: &[&str]) -> String {
        let output = Command::new("openssl").args(arguments).output().expect("openssl is there");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    #[test]
    fn keys_of_all_forms_are_read() {
        for arguments in [
            &["genrsa", "-traditional", "2048"][..],
            &["ecparam", "-genkey", "-noout", "-name", "prime256v1"],
            &["ecparam", "-genkey", "-noout", "-name", "secp384r1"],
            &["genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"],
        ] {
            let pem = openssl(arguments);
            let read = KeyPair::from_pem(pkcs8(&pem).unwrap().expose_secret());
            assert!(read.is_ok(), "{arguments:?}: {read:?}");
        }
        assert!(pkcs8("no key").is_none());
    }
}
