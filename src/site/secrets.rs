//! Passwords and tokens: from the cluster file, or random and stored. None has a default value.

use ring::rand::{SecureRandom, SystemRandom};
use secrecy::{ExposeSecret, SecretString};

use super::store::SecretFolder;
use crate::cluster::Cluster;
use crate::error::JobError;
use crate::install::certs::KeyStore;
use crate::install::registry::harbor;
use crate::install::{Account, HarborSecrets, RegistryAccounts};

/// The bcrypt cost for passwords that users may have chosen: about 50 ms per login.
const COST: u32 = 10;

/// The bcrypt cost for random passwords, which cannot be guessed. It is low because the registry checks the password on every request of
/// every node.
const COST_OF_RANDOM: u32 = 5;

/// Lower-case letters and digits, as bootstrap tokens require (Kubernetes, "Bootstrap Tokens": `[a-z0-9]`).
const ALPHABET: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789";

/// For passwords that must have capital letters too.
const WITH_CAPITALS: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/// The accounts of the registry that kk installs.
pub fn registry_accounts(cluster: &Cluster, store: &SecretFolder) -> Result<RegistryAccounts, JobError> {
    let registry = &cluster.spec.registry;
    let auth = cluster.registry_name().and_then(|name| registry.auths.get(&name).cloned());
    let auth = auth.unwrap_or_default();
    let ours = !cluster.registry_hosts().is_empty();
    if ours && registry.kind.is_harbor() {
        return harbor_accounts(store, auth.password, registry.pull.password.clone());
    }
    Ok(RegistryAccounts {
        operator: account(store, "registry", or(&auth.username, "admin"), auth.password)?,
        nodes: account(store, "registry-pull", or(&registry.pull.username, "nodes"), registry.pull.password.clone())?,
        harbor: None,
    })
}

/// Returns the monitoring UI's accounts: one that can view everything and silence alerts, and one that can only view.
pub fn pages(store: &SecretFolder) -> Result<[Account; 2], JobError> {
    Ok([account(store, "monitoring", "admin", None)?, account(store, "monitoring-viewer", "viewer", None)?])
}

/// Harbor manages its own accounts. Its administrator is the cluster file's account; `kk` and nodes have robot accounts.
fn harbor_accounts(
    store: &SecretFolder,
    admin: Option<SecretString>,
    nodes: Option<SecretString>,
) -> Result<RegistryAccounts, JobError> {
    let password = |file: &str, given: Option<SecretString>| match given {
        Some(given) => Ok(given),
        None => kept(store, &format!("harbor-{file}.password"), || {
            loop {
                let text = random_text(24, WITH_CAPITALS)?;
                if harbor::password_fits(&text) {
                    return Ok(text);
                }
            }
        }),
    };
    let robot = |username: &str, password| Account {
        username: username.to_owned(),
        password,
        htpasswd: SecretString::default(),
    };
    // Harbor keeps its initial password until it is explicitly changed.
    let admin_file = format!("{}.password", harbor::ADMIN_FILE);
    let before = load(store, &admin_file)?.map(|text| text.trim_end().to_owned());
    let admin = password("admin", admin)?;
    let admin_before = before.filter(|before| before != admin.expose_secret()).map(SecretString::from);
    let secrets = HarborSecrets {
        admin,
        admin_before,
        admin_file: store.0.join(admin_file),
        database: password("database", None)?,
    };
    Ok(RegistryAccounts {
        operator: robot(harbor::OPERATOR, password("operator", None)?),
        nodes: robot(harbor::NODES, password("nodes", nodes)?),
        harbor: Some(secrets),
    })
}

fn or<'a>(name: &'a str, default: &'a str) -> &'a str {
    if name.is_empty() { default } else { name }
}

/// Returns one account, with its files in the store. The bcrypt hash has a random salt, so it is stored to keep the file on the host
/// unchanged.
fn account(
    store: &SecretFolder,
    file: &str,
    username: &str,
    password: Option<SecretString>,
) -> Result<Account, JobError> {
    let cost = if password.is_none() { COST_OF_RANDOM } else { COST };
    let password = match password {
        Some(password) => password,
        None => kept(store, &format!("{file}.password"), || random_text(24, ALPHABET))?,
    };
    let kept = format!("{file}.htpasswd");
    let htpasswd = match load(store, &kept)? {
        Some(line) if fits(&line, username, &password) => SecretString::from(line),
        _ => {
            let hash = bcrypt::hash(password.expose_secret(), cost)
                .map_err(|source| JobError::internal("cannot hash the registry's password", source))?;
            let line = SecretString::from(format!("{username}:{hash}\n"));
            save(store, &kept, &line)?;
            line
        }
    };
    Ok(Account { username: username.to_owned(), password, htpasswd })
}

fn fits(line: &str, username: &str, password: &SecretString) -> bool {
    line.trim_end()
        .split_once(':')
        .is_some_and(|(name, hash)| name == username && bcrypt::verify(password.expose_secret(), hash).unwrap_or(false))
}

/// Returns the file's content, generating it if the file does not exist.
fn kept(
    store: &SecretFolder,
    file: &str,
    make: impl Fn() -> Result<String, JobError>,
) -> Result<SecretString, JobError> {
    if let Some(text) = load(store, file)? {
        return Ok(SecretString::from(text.trim_end().to_owned()));
    }
    let password = SecretString::from(make()?);
    save(store, file, &password)?;
    Ok(password)
}

/// A new bootstrap token: six characters, a dot, sixteen characters.
pub fn bootstrap_token() -> Result<SecretString, JobError> {
    Ok(SecretString::from(format!("{}.{}", random_text(6, ALPHABET)?, random_text(16, ALPHABET)?)))
}

/// A new password for an application.
pub fn password() -> Result<SecretString, JobError> {
    random_text(24, WITH_CAPITALS).map(SecretString::from)
}

/// Returns random letters from an alphabet. Bytes that would bias the result are redrawn.
fn random_text(length: usize, alphabet: &[u8]) -> Result<String, JobError> {
    let random = SystemRandom::new();
    let mut text = String::with_capacity(length);
    let mut byte = [0u8; 1];
    while text.len() < length {
        random
            .fill(&mut byte)
            .map_err(|_| JobError::new(crate::error::Kind::Internal, "this machine provides no random numbers"))?;
        let (drawn, count) = (usize::from(byte[0]), alphabet.len());
        if let Some(letter) = (drawn < 256 / count * count).then(|| alphabet.get(drawn % count)).flatten() {
            text.push(char::from(*letter));
        }
    }
    Ok(text)
}

fn load(store: &SecretFolder, name: &str) -> Result<Option<String>, JobError> {
    store.load(name).map_err(|source| JobError::internal(format!("cannot read the site's {name}"), source))
}

fn save(store: &SecretFolder, name: &str, text: &SecretString) -> Result<(), JobError> {
    store.save(name, text).map_err(|source| JobError::internal(format!("cannot save the site's {name}"), source))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use x509_parser::extensions::GeneralName;

    use super::*;
    use crate::cluster::RegistryKind;
    use crate::install::certs::Keys;
    use crate::plan::tests::cluster;

    #[test]
    fn a_site_that_has_one_account_gets_another_one_for_nodes() {
        let folder = tempfile::tempdir().unwrap();
        let store = SecretFolder(folder.path().to_owned());
        save(&store, "registry.password", &SecretString::from("as it was\n".to_owned())).unwrap();
        let accounts = registry_accounts(&cluster(), &store).unwrap();
        assert_eq!((accounts.operator.username.as_str(), accounts.nodes.username.as_str()), ("admin", "nodes"));
        assert_eq!(accounts.operator.password.expose_secret(), "as it was");
        assert_eq!(accounts.nodes.password.expose_secret().len(), 24);
        for name in ["registry.htpasswd", "registry-pull.password", "registry-pull.htpasswd"] {
            let mode = std::fs::metadata(folder.path().join(name)).unwrap().permissions().mode();
            assert_eq!(mode & 0o777, 0o600, "{name}");
        }
        let again = registry_accounts(&cluster(), &store).unwrap();
        for (one, other) in [(&accounts.operator, &again.operator), (&accounts.nodes, &again.nodes)] {
            assert_eq!(one.htpasswd.expose_secret(), other.htpasswd.expose_secret());
            assert!(fits(one.htpasswd.expose_secret(), &one.username, &one.password));
        }
    }

    #[test]
    fn browsers_trust_the_pages_of_monitoring_at_every_node() {
        let (folder, cluster) = (tempfile::tempdir().unwrap(), cluster());
        let pages = Keys::pages(&cluster, &SecretFolder(folder.path().to_owned())).unwrap();
        let (_, pem) = x509_parser::pem::parse_x509_pem(pages.certificate.as_bytes()).unwrap();
        let certificate = pem.parse_x509().unwrap();
        let names = &certificate.subject_alternative_name().unwrap().unwrap().value.general_names;
        assert!(cluster.nodes().len() > cluster.control_planes().len());
        for node in cluster.nodes() {
            assert!(names.contains(&GeneralName::DNSName(&node.name)), "{}: {names:?}", node.name);
        }
    }

    #[test]
    fn harbor_has_an_administrator_and_two_robots() {
        let folder = tempfile::tempdir().unwrap();
        let store = SecretFolder(folder.path().to_owned());
        let mut cluster = cluster();
        cluster.spec.registry.kind = RegistryKind::Harbor;
        let accounts = registry_accounts(&cluster, &store).unwrap();
        let secrets = accounts.harbor.unwrap();
        let passwords = [&accounts.operator.password, &accounts.nodes.password, &secrets.admin, &secrets.database];
        let passwords: std::collections::BTreeSet<&str> =
            passwords.into_iter().map(|one| one.expose_secret()).collect();
        assert_eq!(passwords.len(), 4);
        assert!(passwords.iter().all(|password| harbor::password_fits(password)));
        let again = registry_accounts(&cluster, &store).unwrap();
        assert_eq!(accounts.nodes.password.expose_secret(), again.nodes.password.expose_secret());
    }

    #[test]
    fn accounts_of_the_cluster_file_are_taken() {
        let folder = tempfile::tempdir().unwrap();
        let store = SecretFolder(folder.path().to_owned());
        let mut cluster = cluster();
        cluster.spec.registry.pull.username = "pullers".into();
        cluster.spec.registry.pull.password = Some(SecretString::from("chosen".to_owned()));
        let nodes = registry_accounts(&cluster, &store).unwrap().nodes;
        assert_eq!((nodes.username.as_str(), nodes.password.expose_secret()), ("pullers", "chosen"));
        assert!(!folder.path().join("registry-pull.password").exists());
    }
}
