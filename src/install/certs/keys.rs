//! All keys of a site: generated once, stored on the operator's machine, and reused in every run.

use std::collections::{BTreeMap, BTreeSet};

use rcgen::{KeyPair, PublicKeyData};
use secrecy::SecretString;

use super::CertificateName;
use super::issue::{self, CertError, CertificateRequest, Pair, Usage};
use super::read::read_pem;
use super::supplied::Supplied;
use crate::cluster::{Cluster, Role};
use crate::digest::Digest;
use crate::image::tls::RegistryTls;
use crate::install::InstallError;

/// The maximum number of nodes in the certificate for the monitoring pages. Browsers reject certificates with thousands of names.
const MOST_NAMED: usize = 200;

/// Stores keys between runs. Jobs back it with the site directory.
pub trait KeyStore {
    /// Returns the text stored under this file name, if any.
    fn load(&self, name: &str) -> Result<Option<String>, std::io::Error>;
    /// Stores a text, readable only by the operator.
    fn save(&self, name: &str, text: &SecretString) -> Result<(), std::io::Error>;
    /// Removes a file; does nothing if it does not exist.
    fn remove(&self, name: &str) -> Result<(), std::io::Error>;
}

/// Selects stored certificates to reissue even though they are still valid.
#[derive(Clone, Debug, Default)]
pub struct Renew {
    pub names: BTreeSet<CertificateName>,
    /// Reissue certificates that expire before this time, in seconds since 1970.
    pub before: i64,
}

impl Renew {
    fn wants(&self, name: CertificateName, certificate: &str) -> bool {
        self.names.contains(&name) && read_pem(certificate).map_or(true, |read| read.not_after < self.before)
    }
}

/// The key pair that signs service accounts' tokens.
#[derive(Clone, Debug)]
pub struct ServiceAccount {
    pub private: SecretString,
    pub public: String,
}

impl ServiceAccount {
    /// Returns the site's ID, derived from this public key, the only key that no renewal or rotation replaces. Copies of the site directory
    /// share the ID.
    pub fn id(&self) -> String {
        let body: String = self.public.lines().filter(|line| !line.starts_with("-----")).map(str::trim).collect();
        Digest::of(body.as_bytes()).hex().chars().take(32).collect()
    }

    /// Returns the ID of the site whose keys are in `store`; `None` if it has no key yet.
    pub fn kept_id(store: &dyn KeyStore) -> Result<Option<String>, CertError> {
        load(store, "sa.key")?.map(|_| service_account(store).map(|account| account.id())).transpose()
    }
}

/// All keys of a site.
#[derive(Clone, Debug)]
pub struct Keys {
    pub kubernetes_ca: Pair,
    pub front_proxy_ca: Pair,
    pub service_account: ServiceAccount,
    /// The operator's client certificate, in group `system:masters`.
    pub operator: Pair,
    pub etcd_ca: Pair,
    /// The API servers' certificate for etcd.
    pub etcd_client: Pair,
    etcd_members: BTreeMap<String, Pair>,
    pub registry_ca: Pair,
    registry: Option<Pair>,
    /// PEM of the CA that the cluster file specifies for the certificate of the registry installed by `kk`.
    supplied_ca: Option<String>,
    /// The certificates that the cluster file specifies, by registry host.
    pub registries: BTreeMap<String, RegistryTls>,
    /// The CA of the S3 service where Harbor stores images, from the cluster file.
    pub storage_ca: Option<String>,
}

const YEARS_10: i64 = 3650;
const YEAR: i64 = 365;

impl Keys {
    /// Loads the stored keys, and generates those that are missing or no longer match the cluster file.
    pub fn prepare(cluster: &Cluster, store: &dyn KeyStore) -> Result<Self, CertError> {
        Self::renewed(cluster, store, &Renew::default())
    }

    /// Loads all keys of a site, generates and stores missing ones, and reissues those selected by `renew`.
    pub fn renewed(cluster: &Cluster, store: &dyn KeyStore, renew: &Renew) -> Result<Self, CertError> {
        let leaf = |name: CertificateName, file: &str, authority: &Pair, request: &CertificateRequest| {
            leaf(store, file, authority, request, |certificate| renew.wants(name, certificate))
        };
        let kubernetes_ca = authority(store, "kubernetes-ca", "kubernetes-ca")?;
        let etcd_ca = authority(store, "etcd-ca", "etcd-ca")?;
        let registry_ca = authority(store, "registry-ca", "kk-registry-ca")?;
        let mut etcd_members = BTreeMap::new();
        for host in cluster.hosts_of(Role::Etcd) {
            let names =
                vec![host.name.clone(), "localhost".into(), "127.0.0.1".into(), host.internal_ipv4().to_owned()];
            let request = request(&host.name, names, Usage::Both, YEARS_10);
            etcd_members.insert(
                host.name.clone(),
                leaf(CertificateName::Etcd, &format!("etcd-{}", host.name), &etcd_ca, &request)?,
            );
        }
        let registry_hosts = cluster.hosts_of(Role::Registry);
        let registry = match cluster.registry_name() {
            Some(name) if !registry_hosts.is_empty() => {
                let name = name.split(':').next().unwrap_or_default().to_owned();
                let mut names = vec![name.clone()];
                for host in registry_hosts {
                    names.extend([host.name.clone(), host.internal_ipv4().to_owned()]);
                    if host.address != host.internal_ipv4() {
                        names.push(host.address.clone());
                    }
                }
                names.extend(Some(cluster.spec.registry.virtual_address.clone()).filter(|address| !address.is_empty()));
                names.dedup();
                Some(leaf(
                    CertificateName::Registry,
                    "registry",
                    &registry_ca,
                    &request(&name, names, Usage::Server, YEARS_10),
                )?)
            }
            _ => None,
        };
        Ok(Self {
            front_proxy_ca: authority(store, "front-proxy-ca", "front-proxy-ca")?,
            service_account: service_account(store)?,
            operator: leaf(CertificateName::Operator, "operator", &kubernetes_ca, &operator_request())?,
            etcd_client: leaf(
                CertificateName::ApiserverEtcdClient,
                "apiserver-etcd-client",
                &etcd_ca,
                &request("kube-apiserver-etcd-client", Vec::new(), Usage::Client, YEARS_10),
            )?,
            kubernetes_ca,
            etcd_ca,
            etcd_members,
            registry_ca,
            registry,
            supplied_ca: None,
            registries: BTreeMap::new(),
            storage_ca: None,
        })
    }

    /// Returns the server certificate for the monitoring pages, signed by the registry CA, whose key never leaves the operator's machine.
    /// Every node serves the pages; control planes are listed first.
    pub fn pages(cluster: &Cluster, store: &dyn KeyStore) -> Result<Pair, CertError> {
        let registry_ca = authority(store, "registry-ca", "kk-registry-ca")?;
        let nodes = cluster.nodes().into_iter().take(MOST_NAMED);
        let mut names: Vec<String> =
            nodes.flat_map(|host| [host.name.clone(), host.internal_ipv4().to_owned(), host.address.clone()]).collect();
        names.push(cluster.spec.control_plane_endpoint.domain.clone());
        names.sort();
        names.dedup();
        leaf(store, "monitoring", &registry_ca, &request("monitoring", names, Usage::Server, YEARS_10), |_| false)
    }

    /// Returns the certificate for an application's addresses, also signed by the registry CA. It is renewed in its last six months.
    pub fn application(store: &dyn KeyStore, application: &str, names: Vec<String>) -> Result<Pair, CertError> {
        // Apple's systems refuse a server certificate that is valid for more than 825 days.
        let (ca, request) =
            (authority(store, "registry-ca", "kk-registry-ca")?, request(application, names, Usage::Server, 820));
        let soon = time::OffsetDateTime::now_utc().unix_timestamp() + YEAR / 2 * 86_400;
        let expires = |certificate: &str| read_pem(certificate).map_or(true, |read| read.not_after < soon);
        leaf(store, &format!("application-{application}"), &ca, &request, expires)
    }

    /// Returns only the Kubernetes CA and the operator's pair, which is reissued as in [`Keys::prepare`].
    pub fn operators(store: &dyn KeyStore) -> Result<(Pair, Pair), CertError> {
        let kubernetes_ca = authority(store, "kubernetes-ca", "kubernetes-ca")?;
        let operator = leaf(store, "operator", &kubernetes_ca, &operator_request(), |_| false)?;
        Ok((kubernetes_ca, operator))
    }

    /// Issues a kubelet's client certificate for the API servers (Kubernetes, "Using Node Authorization"). It is not stored, because the
    /// kubelet rotates it from then on.
    pub fn kubelet(&self, node: &str) -> Result<Pair, CertError> {
        let request = CertificateRequest {
            organization: Some("system:nodes".into()),
            ..request(&format!("system:node:{node}"), Vec::new(), Usage::Client, YEAR)
        };
        issue::leaf(&self.kubernetes_ca, &request)
    }

    /// The certificate of an etcd member.
    pub fn etcd_member(&self, host: &str) -> Result<&Pair, InstallError> {
        self.etcd_members
            .get(host)
            .ok_or_else(|| InstallError::MissingCertificate { name: format!("for etcd on {host}") })
    }

    /// The registry's certificate.
    pub fn registry(&self) -> Result<&Pair, InstallError> {
        self.registry.as_ref().ok_or_else(|| InstallError::MissingCertificate { name: "for the registry".into() })
    }

    /// Makes the registry use this certificate instead of the one issued by the site.
    pub fn supply_registry(&mut self, supplied: Supplied) {
        (self.registry, self.supplied_ca) = (Some(supplied.pair), Some(supplied.ca));
    }

    /// Returns the PEM of the CAs that clients use to verify the registry installed by `kk`. The site's CA is always included: the registry
    /// uses a certificate from it until it gets the cluster file's, and again if that one is removed.
    pub fn registry_trust(&self) -> String {
        let supplied = self.supplied_ca.as_ref().map(|pem| format!("{}\n", pem.trim_end())).unwrap_or_default();
        supplied + &self.registry_ca.certificate
    }

    /// Returns kubeadm's `caCertHashes` entry: the SHA-256 of the CA's public key info (kubeadm join, "token-based discovery with CA
    /// pinning").
    pub fn discovery_hash(&self) -> Option<String> {
        let (_, pem) = x509_parser::pem::parse_x509_pem(self.kubernetes_ca.certificate.as_bytes()).ok()?;
        let certificate = pem.parse_x509().ok()?;
        Some(crate::digest::Digest::of(certificate.public_key().raw).to_string())
    }
}

fn operator_request() -> CertificateRequest {
    CertificateRequest {
        organization: Some("system:masters".into()),
        ..request("kubernetes-admin", Vec::new(), Usage::Client, YEAR)
    }
}

fn request(common_name: &str, names: Vec<String>, usage: Usage, days: i64) -> CertificateRequest {
    CertificateRequest { common_name: common_name.to_owned(), organization: None, names, usage, days }
}

fn authority(store: &dyn KeyStore, name: &str, common_name: &str) -> Result<Pair, CertError> {
    match kept(store, name)? {
        Some(pair) => Ok(pair),
        // An existing site must not get a new CA by accident.
        None if load(store, &format!("{name}.key"))?.is_some() => Err(CertError::Store {
            name: name.to_owned(),
            source: std::io::Error::other("the key and the certificate there do not match"),
        }),
        None => keep(store, name, issue::authority(common_name)?),
    }
}

fn leaf(
    store: &dyn KeyStore,
    name: &str,
    authority: &Pair,
    request: &CertificateRequest,
    renew: impl Fn(&str) -> bool,
) -> Result<Pair, CertError> {
    match kept(store, name)? {
        Some(pair)
            if issue::covers(&pair.certificate, request)
                && is_of(&pair.certificate, authority)
                && !renew(&pair.certificate) =>
        {
            Ok(pair)
        }
        _ => keep(store, name, issue::leaf(authority, request)?),
    }
}

/// Whether this CA signed a stored certificate; false after a CA rotation.
fn is_of(certificate: &str, authority: &Pair) -> bool {
    match (read_pem(certificate), read_pem(&authority.certificate)) {
        (Ok(certificate), Ok(authority)) => certificate.is_of(&authority),
        _ => false,
    }
}

fn service_account(store: &dyn KeyStore) -> Result<ServiceAccount, CertError> {
    let fail = |source| CertError::Issue { name: "service accounts".into(), source };
    let key = match load(store, "sa.key")? {
        Some(text) => KeyPair::from_pem(&text).map_err(fail)?,
        None => {
            let key = KeyPair::generate().map_err(fail)?;
            save(store, "sa.key", &SecretString::from(key.serialize_pem()))?;
            key
        }
    };
    Ok(ServiceAccount { private: SecretString::from(key.serialize_pem()), public: key.public_key_pem() })
}

/// Stores a pair atomically: writing the key is the commit point. The new certificate is staged next to it first, and a reader that finds a
/// mismatched key uses the staged one.
pub(super) fn keep(store: &dyn KeyStore, name: &str, pair: Pair) -> Result<Pair, CertError> {
    let certificate = SecretString::from(pair.certificate.clone());
    save(store, &format!("{name}.next.crt"), &certificate)?;
    save(store, &format!("{name}.key"), &pair.key)?;
    save(store, &format!("{name}.crt"), &certificate)?;
    Ok(pair)
}

pub(super) fn kept(store: &dyn KeyStore, name: &str) -> Result<Option<Pair>, CertError> {
    let Some(key) = load(store, &format!("{name}.key"))? else { return Ok(None) };
    for file in [format!("{name}.crt"), format!("{name}.next.crt")] {
        match load(store, &file)? {
            Some(certificate) if matches(&key, &certificate) => {
                return Ok(Some(Pair { certificate, key: SecretString::from(key) }));
            }
            _ => {}
        }
    }
    Ok(None)
}

/// Whether a key matches a certificate. They differ after a run that was killed between the two writes.
pub(super) fn matches(key: &str, certificate: &str) -> bool {
    let Ok(key) = KeyPair::from_pem(key) else { return false };
    let Ok((_, pem)) = x509_parser::pem::parse_x509_pem(certificate.as_bytes()) else { return false };
    pem.parse_x509().is_ok_and(|certificate| certificate.public_key().raw == key.subject_public_key_info())
}

pub(super) fn load(store: &dyn KeyStore, name: &str) -> Result<Option<String>, CertError> {
    store.load(name).map_err(|source| CertError::Store { name: name.to_owned(), source })
}

pub(super) fn save(store: &dyn KeyStore, name: &str, text: &SecretString) -> Result<(), CertError> {
    store.save(name, text).map_err(|source| CertError::Store { name: name.to_owned(), source })
}

#[cfg(test)]
pub(super) mod tests {
    use std::cell::RefCell;

    use secrecy::ExposeSecret;

    use super::*;

    /// An in-memory store that can fail after a number of writes, to simulate a kill.
    #[derive(Default)]
    pub struct Memory {
        files: RefCell<BTreeMap<String, String>>,
        writes_left: RefCell<Option<usize>>,
    }

    impl KeyStore for Memory {
        fn load(&self, name: &str) -> Result<Option<String>, std::io::Error> {
            Ok(self.files.borrow().get(name).cloned())
        }

        fn save(&self, name: &str, text: &SecretString) -> Result<(), std::io::Error> {
            if let Some(left) = self.writes_left.borrow_mut().as_mut() {
                *left = left.checked_sub(1).ok_or_else(|| std::io::Error::other("killed"))?;
            }
            self.files.borrow_mut().insert(name.to_owned(), text.expose_secret().to_owned());
            Ok(())
        }

        fn remove(&self, name: &str) -> Result<(), std::io::Error> {
            if let Some(left) = self.writes_left.borrow_mut().as_mut() {
                *left = left.checked_sub(1).ok_or_else(|| std::io::Error::other("killed"))?;
            }
            self.files.borrow_mut().remove(name);
            Ok(())
        }
    }

    impl Memory {
        /// Makes the store fail after this many writes; `None` means never.
        pub fn stop_after(&self, writes: Option<usize>) {
            self.writes_left.replace(writes);
        }

        pub fn names(&self) -> Vec<String> {
            self.files.borrow().keys().cloned().collect()
        }
    }

    fn always(_: &str) -> bool {
        true
    }

    #[test]
    fn a_pair_is_the_old_or_the_new_one_wherever_a_run_is_killed() {
        let ca = issue::authority("test-ca").unwrap();
        let request = request("node1", vec!["node1".into()], Usage::Both, 30);
        for writes in 0..4 {
            let store = Memory::default();
            let old = leaf(&store, "x", &ca, &request, always).unwrap();
            store.writes_left.replace(Some(writes));
            let new = leaf(&store, "x", &ca, &request, always);
            assert_eq!(new.is_ok(), writes == 3);
            let found = kept(&store, "x").unwrap().expect("there is a pair");
            assert_eq!(found.certificate == old.certificate, writes < 2, "{writes}");
        }
    }

    #[test]
    fn only_what_is_named_and_near_its_end_is_renewed() {
        let store = Memory::default();
        let ca = issue::authority("test-ca").unwrap();
        let request = request("x", Vec::new(), Usage::Client, 100);
        let pair = leaf(&store, "x", &ca, &request, always).unwrap();
        let end = read_pem(&pair.certificate).unwrap().not_after;
        let renew = |name, before| Renew { names: BTreeSet::from([name]), before };
        assert!(renew(CertificateName::Etcd, end + 1).wants(CertificateName::Etcd, &pair.certificate));
        assert!(!renew(CertificateName::Etcd, end).wants(CertificateName::Etcd, &pair.certificate));
        assert!(!renew(CertificateName::Etcd, end + 1).wants(CertificateName::Registry, &pair.certificate));
    }
}
