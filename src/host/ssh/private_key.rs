//! Reading the private keys that a cluster file names.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use russh::keys::{Error, PrivateKey, decode_secret_key};
use secrecy::{ExposeSecret, SecretString};

use crate::disk::{self, DocumentKind};

/// A key and its label for messages.
#[derive(Clone)]
pub(super) struct LoginKey {
    pub key: Arc<PrivateKey>,
    /// "the key /home/ann/.ssh/id_ed25519".
    pub label: String,
}

/// Why a private key cannot be used. Never contains key material.
#[derive(Debug, thiserror::Error)]
pub(super) enum PrivateKeyError {
    #[error("the private key {} cannot be read: {source}", path.display())]
    Read { path: PathBuf, source: std::io::Error },
    #[error("{label} is encrypted and there is no passphrase for it")]
    Encrypted { label: String },
    #[error("{label} is encrypted and the passphrase does not open it")]
    Passphrase { label: String },
    #[error("{label} is encrypted in an old form that kk does not read")]
    OldForm { label: String },
    #[error("{label} is not a private key of a format that kk reads (OpenSSH, PKCS#1, PKCS#8, SEC1, PuTTY)")]
    Format { label: String },
}

impl PrivateKeyError {
    /// Returns a hint for the user.
    pub fn hint(&self) -> &'static str {
        match self {
            Self::Read { .. } => "Check privateKeyPath in the cluster file; ~/ is the home of the user who runs kk.",
            Self::Encrypted { .. } => "Set privateKeyPassphrase for the host, or add the key to an SSH agent.",
            Self::Passphrase { .. } => "Check privateKeyPassphrase of the host.",
            Self::OldForm { .. } => {
                "`ssh-keygen -p -f FILE` asks for the passphrase, and writes the key in a format that kk reads. You \
                 can keep the passphrase."
            }
            Self::Format { .. } => {
                "Public keys and damaged files do not work; check the file with `ssh-keygen -y -f FILE`."
            }
        }
    }
}

/// Reads a key file.
pub(super) fn load(path: &Path, passphrase: Option<&SecretString>) -> Result<LoginKey, PrivateKeyError> {
    let failed = |source| PrivateKeyError::Read { path: path.to_path_buf(), source };
    let text = disk::read_secret(path, DocumentKind::PrivateKey).map_err(failed)?;
    decode(&text, passphrase, format!("the key {}", path.display()))
}

/// Parses the text of a key.
pub(super) fn decode(
    text: &SecretString,
    passphrase: Option<&SecretString>,
    label: String,
) -> Result<LoginKey, PrivateKeyError> {
    if is_old_form(text.expose_secret()) {
        return Err(PrivateKeyError::OldForm { label });
    }
    let passphrase = passphrase.map(ExposeSecret::expose_secret).filter(|passphrase| !passphrase.is_empty());
    match decode_secret_key(text.expose_secret(), passphrase) {
        Ok(key) if key.is_encrypted() => Err(PrivateKeyError::Encrypted { label }),
        Ok(key) => Ok(LoginKey { key: Arc::new(key), label }),
        Err(Error::KeyIsEncrypted) if passphrase.is_none() => Err(PrivateKeyError::Encrypted { label }),
        Err(_) if passphrase.is_some() && is_encrypted(text, &label) => Err(PrivateKeyError::Passphrase { label }),
        Err(_) => Err(PrivateKeyError::Format { label }),
    }
}

/// Whether a key uses PEM header encryption (RFC 1421) that russh cannot read. russh supports only RSA with AES-128, as OpenSSH wrote it
/// before release 7.8.
fn is_old_form(text: &str) -> bool {
    let is_read = text.contains("BEGIN RSA PRIVATE KEY") && text.contains("DEK-Info: AES-128-CBC,");
    text.contains("Proc-Type: 4,ENCRYPTED") && !is_read
}

/// Whether the key needs a passphrase.
fn is_encrypted(text: &SecretString, label: &str) -> bool {
    matches!(decode(text, None, label.to_string()), Err(PrivateKeyError::Encrypted { .. }))
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::process::Command;

    use super::*;

    fn run(program: &str, arguments: &[&str]) {
        let output = Command::new(program).args(arguments).output().expect("the program is there");
        assert!(output.status.success(), "{program} {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    }

    #[test]
    fn encrypted_pem_keys_are_read_or_told_how_to_become_readable() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
        let (rsa, ecdsa, triple) = (path("rsa"), path("ecdsa"), path("triple"));
        let make = ["-q", "-m", "PEM", "-N", "seven words", "-t"];
        run("ssh-keygen", &[&make[..], &["rsa", "-b", "2048", "-f", &rsa]].concat());
        run("ssh-keygen", &[&make[..], &["ecdsa", "-f", &ecdsa]].concat());
        let des = ["rsa", "-traditional", "-des3", "-passin", "pass:seven words", "-passout", "pass:seven words"];
        run("openssl", &[&des[..], &["-in", &rsa, "-out", &triple]].concat());
        fs::set_permissions(&triple, fs::metadata(&rsa).unwrap().permissions()).unwrap();

        let passphrase = |text: &str| Some(SecretString::from(text.to_owned()));
        let loaded =
            |path: &str, passphrase: Option<SecretString>| load(Path::new(path), passphrase.as_ref()).map(drop);
        assert!(fs::read_to_string(&rsa).unwrap().contains("Proc-Type: 4,ENCRYPTED"));
        loaded(&rsa, passphrase("seven words")).unwrap();
        assert!(matches!(loaded(&rsa, None), Err(PrivateKeyError::Encrypted { .. })));
        assert!(matches!(loaded(&rsa, passphrase("other")), Err(PrivateKeyError::Passphrase { .. })));
        for old in [&ecdsa, &triple] {
            for passphrase in [None, passphrase("seven words")] {
                assert!(matches!(loaded(old, passphrase), Err(PrivateKeyError::OldForm { .. })), "{old}");
            }
            // Convert the key as the hint says.
            run("ssh-keygen", &["-q", "-p", "-P", "seven words", "-N", "seven words", "-f", old]);
            loaded(old, passphrase("seven words")).unwrap();
        }
    }
}
