//! `kk key`, and loading of signing keys, trusted keys and endorsements.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;

use super::password::Passphrase;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::files;
use crate::site::TrustRecord;
use crate::trust::{
    self, Endorsement, LONGEST_CHAIN, Namespace, PublicKey, SignatureFile, SigningKey, SigningKeyError,
};

/// Reads a signing key. Prompts for its passphrase if it has one.
pub fn signing_key(path: &Path, passphrase: &Passphrase) -> Result<SigningKey, JobError> {
    let text = disk::read_secret(path, DocumentKind::PrivateKey).map_err(unreadable(path))?;
    let wrong = |source| JobError::new(Kind::File, format!("{} cannot sign", path.display())).because(source);
    match SigningKey::read(&text, None) {
        Err(SigningKeyError::Encrypted) => {}
        done => return done.map_err(wrong),
    }
    let Some(passphrase) = passphrase.get(&format!("Passphrase of {}: ", path.display()))? else {
        return Err(wrong(SigningKeyError::Encrypted)
            .hint("run the command on a terminal, or give a file or descriptor with --passphrase-file"));
    };
    SigningKey::read(&text, Some(&passphrase)).map_err(wrong)
}

/// Reads the keys in these files: `.pub` files, one key per line, or allowed signers files.
pub fn trusted(paths: &[PathBuf], namespace: Namespace) -> Result<Vec<PublicKey>, JobError> {
    let mut keys = Vec::new();
    for path in paths {
        let found = trust::key_list(&read(path)?, namespace).map_err(|source| {
            JobError::new(Kind::File, format!("{} contains no key that can be trusted", path.display())).because(source)
        })?;
        keys.extend(found);
    }
    Ok(keys)
}

/// Reads the single key in a `.pub` file.
pub fn public_key(path: &Path) -> Result<PublicKey, JobError> {
    let text = read(path)?;
    PublicKey::parse(&text)
        .map_err(|source| JobError::new(Kind::File, format!("{} is not a public key", path.display())).because(source))
}

/// Reads the endorsements that `kk key endorse` wrote next to this key's `.pub` file, if any.
pub fn endorsements(key: &Path) -> Result<Vec<Endorsement>, JobError> {
    let path = beside(key, ".endorsed");
    if !path.exists() {
        return Ok(Vec::new());
    }
    SignatureFile::parse_endorsements(read(&path)?.as_bytes()).map_err(|source| {
        JobError::new(Kind::File, format!("{} is not a file from kk key endorse", path.display())).because(source)
    })
}

/// Appends a suffix to a path: `release-key` becomes `release-key.pub`.
pub fn beside(path: &Path, ending: &str) -> PathBuf {
    let mut name = OsString::from(path);
    name.push(ending);
    PathBuf::from(name)
}

fn read(path: &Path) -> Result<String, JobError> {
    disk::read_text(path, DocumentKind::PublicKeys).map_err(unreadable(path))
}

fn unreadable(path: &Path) -> impl Fn(io::Error) -> JobError {
    move |source| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(source)
}

pub struct GenerateKeyOptions {
    /// The private key file. The public key file has the suffix `.pub`.
    pub output: PathBuf,
    /// The name under which others see the key.
    pub comment: String,
    /// `None` leaves the file unprotected.
    pub passphrase: Option<Passphrase>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GeneratedKey {
    pub key: PathBuf,
    pub public_key: PathBuf,
    /// The content of the public key file.
    pub line: String,
    pub fingerprint: String,
}

/// Generates a key pair and writes both files. Never overwrites either.
pub fn generate(options: &GenerateKeyOptions) -> Result<GeneratedKey, JobError> {
    let public = beside(&options.output, ".pub");
    for path in [&options.output, &public] {
        if path.symlink_metadata().is_ok() {
            return Err(JobError::new(Kind::Declined, format!("{} exists already", path.display()))
                .hint("kk replaces no key, because sites may trust it. Give another name with -o."));
        }
    }
    if options.comment.chars().any(char::is_control) || options.comment.len() > 200 {
        return Err(JobError::new(Kind::Usage, "a comment is one short line"));
    }
    let passphrase = options.passphrase.as_ref().map(|from| new_passphrase(from, &options.output)).transpose()?;
    let failed = |source| JobError::internal("no key can be made", source);
    let key = SigningKey::generate(&options.comment).map_err(failed)?;
    let text = key.to_text(passphrase.as_ref()).map_err(failed)?;
    let line = key.public().line();
    write_new(&options.output, text.expose_secret(), FileAccess::Private)?;
    write_new(&public, &format!("{line}\n"), FileAccess::Readable)?;
    Ok(GeneratedKey { key: options.output.clone(), public_key: public, line, fingerprint: key.public().fingerprint() })
}

/// Gets a new passphrase: prompts twice, or reads a file once.
fn new_passphrase(from: &Passphrase, output: &Path) -> Result<SecretString, JobError> {
    let Some(first) = from.get(&format!("New passphrase for {}: ", output.display()))? else {
        return Err(JobError::new(Kind::Usage, "there is no terminal to ask for a passphrase").hint(
            "give a file or descriptor with --passphrase-file, or leave the key unprotected with --no-passphrase",
        ));
    };
    if first.expose_secret().is_empty() {
        return Err(JobError::new(Kind::Usage, "an empty passphrase protects nothing")
            .hint("--no-passphrase leaves the key unprotected"));
    }
    if from.file.is_none() {
        let second = from.get("Repeat the passphrase: ")?;
        if second.is_none_or(|second| second.expose_secret() != first.expose_secret()) {
            return Err(JobError::new(Kind::Usage, "the two passphrases differ; no key was made"));
        }
    }
    Ok(first)
}

fn write_new(path: &Path, text: &str, access: FileAccess) -> Result<(), JobError> {
    let write = || -> io::Result<()> {
        let mut file = disk::create_new(path, access)?;
        file.write_all(text.as_bytes())?;
        file.sync_all()
    };
    write().map_err(|source| JobError::internal(format!("{} cannot be written", path.display()), source))
}

pub struct EndorseOptions {
    /// The key that sites trust.
    pub key: PathBuf,
    pub passphrase: Passphrase,
    /// The `.pub` file of the new key.
    pub new: PathBuf,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Endorsed {
    pub path: PathBuf,
    /// Fingerprint of the new key.
    pub key: String,
    /// Fingerprint of the key that endorses it.
    pub by: String,
}

/// Writes the endorsement next to the new key, where `kk artifact sign` finds it. Includes the old key's own endorsements, so a site that
/// trusts any key in the chain accepts the new one.
pub fn endorse(options: &EndorseOptions) -> Result<Endorsed, JobError> {
    let new = public_key(&options.new)?;
    let path = endorsed_path(&options.new)?;
    let old = signing_key(&options.key, &options.passphrase)?;
    if old.public().is(&new) {
        return Err(JobError::new(Kind::Usage, "a key cannot endorse itself"));
    }
    let word = Endorsement::sign(&old, &new).map_err(|source| JobError::internal("the key cannot sign", source))?;
    let mut text: String = endorsements(&options.key)?.iter().map(Endorsement::text).collect();
    text.insert_str(0, &word.text());
    files::write_whole(&path, text.as_bytes(), FileAccess::Readable)?;
    Ok(Endorsed { path, key: new.to_string(), by: old.public().to_string() })
}

/// `release-key.endorsed` for `release-key.pub`.
fn endorsed_path(public: &Path) -> Result<PathBuf, JobError> {
    match public.extension() {
        Some(ending) if ending == "pub" => Ok(beside(&public.with_extension(""), ".endorsed")),
        _ => Err(JobError::new(Kind::Usage, format!("{} should end with .pub", public.display()))
            .hint("the endorsement is written beside the key: release-key.endorsed for release-key.pub")),
    }
}

/// A site's trusted keys and highest accepted releases.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TrustedKeys {
    pub keys: Vec<ListedKey>,
    /// Highest accepted release, by bundle name.
    pub releases: BTreeMap<String, u64>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedKey {
    pub fingerprint: String,
    pub name: String,
    /// `trusted`, `revoked`, or the key that endorsed it.
    pub standing: String,
}

/// Lists the keys of the cluster file, and the keys that they endorsed in bundles that the site accepted.
pub fn list(cluster_file: &Path) -> Result<TrustedKeys, JobError> {
    let cluster = files::cluster(cluster_file)?;
    let record = TrustRecord::of(&cluster)?;
    let parsed =
        |lines: &[String]| -> Vec<PublicKey> { lines.iter().filter_map(|line| PublicKey::parse(line).ok()).collect() };
    let revoked = parsed(&cluster.spec.artifact.revoked_keys);
    let mut reached = parsed(&cluster.spec.artifact.trusted_keys);
    let entry = |key: &PublicKey, standing: String| ListedKey {
        fingerprint: key.fingerprint(),
        name: key.comment().to_owned(),
        standing,
    };
    let mut keys: Vec<ListedKey> = reached.iter().map(|key| entry(key, "trusted".into())).collect();
    let words = record.endorsements();
    for _ in 0..LONGEST_CHAIN {
        for word in &words {
            let by = reached.iter().find(|key| key.is(word.by())).cloned();
            let known = reached.iter().chain(&revoked).any(|key| key.is(word.key()));
            if let Some(by) = by.filter(|_| !known && word.check().is_ok()) {
                keys.push(entry(word.key(), format!("endorsed by {by}")));
                reached.push(word.key().clone());
            }
        }
    }
    keys.extend(revoked.iter().map(|key| entry(key, "revoked".into())));
    Ok(TrustedKeys { keys, releases: record.releases })
}
