//! The certificates that a cluster file or a manifest names for a registry.

use std::fs;
use std::path::{Path, PathBuf};

use crate::cluster::RegistryAuth;
use crate::disk::{self, DocumentKind};
use crate::image::tls::{Identity, RegistryTls};

/// Reads `caFile`, `certFile`, `keyFile` and the files in `certsPath`, relative to `folder`. Fails with a message that names the file.
pub fn read(auth: &RegistryAuth, folder: &Path) -> Result<RegistryTls, String> {
    let mut ca_pem = String::new();
    if !auth.ca_file.is_empty() {
        ca_pem += &certificates(&folder.join(&auth.ca_file))?;
    }
    let mut identity = match auth.cert_file.as_str() {
        "" => None,
        file => Some((folder.join(file), folder.join(&auth.key_file))),
    };
    if !auth.certs_path.is_empty() {
        // As in Docker's certs.d: every .crt is a CA, and a .cert with a .key of the same name is the client certificate.
        let path = folder.join(&auth.certs_path);
        let entries = fs::read_dir(&path).map_err(|error| format!("{} cannot be read: {error}", path.display()))?;
        let mut files: Vec<PathBuf> = entries.filter_map(Result::ok).map(|entry| entry.path()).collect();
        files.sort();
        let ending = |wanted: &'static str| {
            files.iter().filter(move |path| path.extension().is_some_and(|extension| extension == wanted))
        };
        for file in ending("crt") {
            ca_pem += &certificates(file)?;
            ca_pem.push('\n');
        }
        let own = ending("cert").next().map(|certificate| (certificate.clone(), certificate.with_extension("key")));
        identity = identity.or(own);
    }
    let identity = identity.map(|(certificate, key)| {
        let certificate = certificates(&certificate)?;
        let key = disk::read_secret(&key, DocumentKind::PrivateKey).map_err(unreadable(&key))?;
        Ok::<_, String>(Identity { certificate, key })
    });
    Ok(RegistryTls { ca_pem: Some(ca_pem).filter(|pem| !pem.is_empty()), identity: identity.transpose()? })
}

fn certificates(path: &Path) -> Result<String, String> {
    disk::read_text(path, DocumentKind::Certificates).map_err(unreadable(path))
}

fn unreadable(path: &Path) -> impl Fn(std::io::Error) -> String {
    move |error| format!("{} cannot be read: {error}", path.display())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use secrecy::ExposeSecret;

    use super::*;

    #[test]
    fn certificates_come_from_files_and_folders() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        fs::create_dir(folder.path().join("certs")).unwrap();
        write("ca.pem", "one\n");
        write("certs/ca.crt", "two");
        let auth = RegistryAuth { ca_file: "ca.pem".into(), certs_path: "certs".into(), ..RegistryAuth::default() };
        let found = read(&auth, folder.path()).unwrap();
        assert_eq!((found.ca_pem.as_deref(), found.identity.is_none()), (Some("one\ntwo\n"), true));

        write("certs/client.cert", "three");
        assert!(read(&auth, folder.path()).unwrap_err().contains("client.key cannot be read"));
        write("certs/client.key", "hush");
        let key = folder.path().join("certs/client.key");
        fs::set_permissions(&key, fs::Permissions::from_mode(0o644)).unwrap();
        assert!(read(&auth, folder.path()).is_ok(), "others may read the key, and that is told at the end");
        fs::set_permissions(&key, fs::Permissions::from_mode(0o600)).unwrap();
        let identity = read(&auth, folder.path()).unwrap().identity.unwrap();
        assert_eq!((identity.certificate.as_str(), identity.key.expose_secret()), ("three", "hush"));

        let named = RegistryAuth { cert_file: "own.pem".into(), key_file: "certs/client.key".into(), ..auth };
        write("own.pem", "four");
        assert_eq!(read(&named, folder.path()).unwrap().identity.unwrap().certificate, "four");
        let lost = RegistryAuth { ca_file: "none.pem".into(), ..RegistryAuth::default() };
        assert!(read(&lost, folder.path()).unwrap_err().contains("none.pem cannot be read"));
    }
}
