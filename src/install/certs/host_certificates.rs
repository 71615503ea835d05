//! Inspects a host's certificates in one round trip: the script and the parser for its output.

use std::collections::BTreeMap;

use super::on_hosts::{CertificatePath, CertificateUser};
use super::read::{Certificate, UnreadableCertificate, read_pem};
use crate::digest::Digest;

/// The certificates reported by a host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SeenCertificates {
    /// The host's clock, in seconds since 1970.
    pub now: i64,
    /// Files by path. Missing files are omitted.
    pub files: BTreeMap<&'static str, CertificateFile>,
    /// The start time of each running unit or container, in seconds since 1970.
    pub began: BTreeMap<&'static str, i64>,
}

/// A file with a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CertificateFile {
    /// When it was last written, in seconds since 1970.
    pub written: i64,
    /// The digest of the whole file, including any keys.
    pub digest: Digest,
    pub certificate: Result<Certificate, String>,
}

/// Why a host's output is rejected.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum LookError {
    #[error("its answer about certificates was cut off")]
    Cut,
    #[error("line {0} of its answer about certificates cannot be read")]
    Line(usize),
}

/// Returns a read-only script that prints the input of [`parse`] for these paths. It prints no keys.
pub fn script(places: &[&'static CertificatePath]) -> String {
    let mut script = include_str!("host_certificates.sh").to_owned();
    let mut readers = Vec::new();
    for CertificatePath { path, reader, .. } in places {
        let function = if path.ends_with(".conf") { "kk_conf" } else { "kk_pem" };
        script.push_str(&format!("{function} {path}\n"));
        if !readers.contains(reader) {
            readers.push(*reader);
        }
    }
    for reader in readers {
        match reader {
            CertificateUser::Nobody => {}
            CertificateUser::Unit(name) => script.push_str(&format!("kk_unit {name}\n")),
            CertificateUser::Container(name) => script.push_str(&format!("kk_container {name}\n")),
        }
    }
    script.push_str("echo end\nexit 0\n");
    script
}

/// Parses the script's output, which is untrusted: only known files and readers are accepted, each once.
pub fn parse(places: &[&'static CertificatePath], answer: &str) -> Result<SeenCertificates, LookError> {
    let place = |path: &str| places.iter().find(|place| place.path == path);
    let mut seen = SeenCertificates::default();
    let mut open: Option<(&'static str, CertificateFile, String)> = None;
    let mut ended = false;
    for (index, line) in answer.lines().enumerate() {
        let strange = || LookError::Line(index + 1);
        if ended {
            return Err(strange());
        }
        // Certificate lines contain no spaces and are never three letters long.
        let (word, rest) = line.split_once(' ').unwrap_or((if line == "end" { line } else { "" }, ""));
        if !["now", "file", "large", "began", "end"].contains(&word) {
            let (_, _, text) = open.as_mut().ok_or_else(strange)?;
            text.push_str(line);
            text.push('\n');
            continue;
        }
        close(&mut seen, open.take());
        match word {
            "now" => seen.now = rest.parse().map_err(|_| strange())?,
            "file" => {
                let mut words = rest.splitn(3, ' ');
                let mut next = || words.next().ok_or_else(strange);
                let (written, digest, path) = (next()?, next()?, next()?);
                let place = place(path).ok_or_else(strange)?;
                let file = CertificateFile {
                    written: written.parse().map_err(|_| strange())?,
                    digest: format!("sha256:{digest}").parse().map_err(|_| strange())?,
                    certificate: Err(UnreadableCertificate::None.to_string()),
                };
                open = Some((place.path, file, String::new()));
            }
            "large" => {
                let place = place(rest).ok_or_else(strange)?;
                let file = CertificateFile {
                    written: 0,
                    digest: Digest::of(b""),
                    certificate: Err(UnreadableCertificate::Long.to_string()),
                };
                close(&mut seen, Some((place.path, file, String::new())));
            }
            "began" => {
                let (began, name) = rest.split_once(' ').ok_or_else(strange)?;
                let known = places.iter().find_map(|place| match place.reader {
                    CertificateUser::Unit(known) | CertificateUser::Container(known) if known == name => Some(known),
                    _ => None,
                });
                seen.began.insert(known.ok_or_else(strange)?, began.parse().map_err(|_| strange())?);
            }
            _ => ended = true,
        }
    }
    if ended { Ok(seen) } else { Err(LookError::Cut) }
}

fn close(seen: &mut SeenCertificates, open: Option<(&'static str, CertificateFile, String)>) {
    if let Some((path, mut file, text)) = open {
        if !text.is_empty() {
            file.certificate = read_pem(&text).map_err(|error| error.to_string());
        }
        seen.files.entry(path).or_insert(file);
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::process::Command;

    use super::super::issue::authority;
    use super::*;
    use crate::install::concerns;

    fn parse(answer: &str) -> Result<SeenCertificates, LookError> {
        super::parse(&concerns::certificates(), answer)
    }

    fn said(body: &str) -> String {
        format!("now 1795000000\n{body}end\n")
    }

    #[test]
    fn an_answer_is_read() {
        let ca = authority("kubernetes-ca").unwrap();
        let digest = "ab".repeat(32);
        let seen = parse(&said(&format!(
            "file 1794000000 {digest} /etc/kubernetes/pki/ca.crt\n{}file 7 {digest} /etc/kubernetes/admin.conf\n\
             large /etc/ssl/etcd/ssl/ca.pem\nbegan 1794000001 kube-apiserver\n",
            ca.certificate
        )))
        .unwrap();
        let file = &seen.files["/etc/kubernetes/pki/ca.crt"];
        assert_eq!((seen.now, file.written), (1_795_000_000, 1_794_000_000));
        assert_eq!(file.certificate.as_ref().unwrap().issuer, "kubernetes-ca");
        assert_eq!(seen.files["/etc/kubernetes/admin.conf"].certificate, Err("it contains no certificate".into()));
        assert_eq!(seen.files["/etc/ssl/etcd/ssl/ca.pem"].certificate, Err("it is larger than 64 KiB".into()));
        assert_eq!(seen.began["kube-apiserver"], 1_794_000_001);
    }

    #[test]
    fn hosts_cannot_say_what_was_not_asked() {
        assert_eq!(parse("now 1\n"), Err(LookError::Cut));
        let digest = "ab".repeat(32);
        for body in [
            "-----BEGIN CERTIFICATE-----\n".to_owned(),
            format!("file 1 {digest} /etc/shadow\n"),
            format!("file x {digest} /etc/kubernetes/admin.conf\n"),
            "file 1 ab /etc/kubernetes/admin.conf\n".to_owned(),
            "began 1 sshd.service\n".to_owned(),
            "now soon\n".to_owned(),
            "end\nend\n".to_owned(),
        ] {
            assert!(matches!(parse(&said(&body)), Err(LookError::Line(_))), "{body}");
        }
        // The first entry wins.
        let twice =
            said(&format!("file 1 {digest} /etc/kubernetes/admin.conf\nfile 2 {digest} /etc/kubernetes/admin.conf\n"));
        assert_eq!(parse(&twice).unwrap().files["/etc/kubernetes/admin.conf"].written, 1);
    }

    /// Runs a function of the script on a local file.
    fn cut(folder: &std::path::Path, function: &str, name: &str) -> String {
        let path = folder.join(name);
        let script = format!("{}\n{function} {}\n", include_str!("host_certificates.sh"), path.display());
        let output = Command::new("sh").arg("-c").arg(script).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    }

    #[test]
    fn no_key_leaves_a_host() {
        use base64::Engine as _;
        use secrecy::ExposeSecret as _;
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        let pair = authority("kubernetes-ca").unwrap();
        let (certificate, key) = (pair.certificate.as_str(), pair.key.expose_secret());
        let secret = key.lines().nth(1).unwrap();
        let encoded = base64::engine::general_purpose::STANDARD.encode(format!("{certificate}{key}"));

        write("both.pem", &format!("{key}{certificate}{key}"));
        write("open.pem", &format!("-----BEGIN CERTIFICATE-----\nAAAA\n{key}"));
        write("swapped.pem", &key.replace("PRIVATE KEY", "X"));
        write(
            "admin.conf",
            &format!("users:\n- user:\n    client-certificate-data: {encoded}\n    client-key-data: {encoded}\n"),
        );
        write("plain.conf", &format!("users:\n- user:\n    client-key-data: {encoded}\n"));

        for (function, name) in [("kk_pem", "both.pem"), ("kk_conf", "admin.conf")] {
            let told = cut(folder.path(), function, name);
            assert!(told.contains(certificate) && !told.contains(secret), "{name}: {told}");
            assert!(!told.contains("PRIVATE"), "{name}: {told}");
        }
        for (function, name) in [("kk_pem", "open.pem"), ("kk_pem", "swapped.pem"), ("kk_conf", "plain.conf")] {
            let told = cut(folder.path(), function, name);
            assert!(!told.contains("-----") && !told.contains(secret), "{name}: {told}");
        }
    }
}
