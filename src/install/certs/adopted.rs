//! Imports the CAs of a cluster that `kk` did not install as the site's CAs.

use rcgen::KeyPair;
use secrecy::{ExposeSecret, SecretString};

use super::issue::{CertError, Pair};
use super::keys::{KeyStore, keep, kept, load, matches, save};
use super::pkcs8::pkcs8;

/// The CAs and keys found on the control planes of an adopted cluster.
pub struct Adopted {
    pub kubernetes_ca: Pair,
    pub front_proxy_ca: Pair,
    pub etcd_ca: Pair,
    /// Signs the tokens of service accounts.
    pub service_account: SecretString,
}

/// Why the CAs cannot be adopted.
#[derive(Debug, thiserror::Error)]
pub enum AdoptError {
    #[error("the key of {0} is of a kind that kk cannot use")]
    Kind(&'static str),
    #[error("the key and the certificate of {0} do not match")]
    Apart(&'static str),
    #[error("the site has keys already, and its {0} is different")]
    Other(&'static str),
    #[error(transparent)]
    Store(#[from] CertError),
}

impl Adopted {
    /// Stores them as the site's keys; never overwrites existing ones.
    pub fn keep(self, store: &dyn KeyStore) -> Result<(), AdoptError> {
        let pairs =
            [("kubernetes-ca", self.kubernetes_ca), ("front-proxy-ca", self.front_proxy_ca), ("etcd-ca", self.etcd_ca)];
        let mut new = Vec::new();
        for (name, pair) in pairs {
            let key = pkcs8(pair.key.expose_secret()).ok_or(AdoptError::Kind(name))?;
            if !matches(key.expose_secret(), &pair.certificate) {
                return Err(AdoptError::Apart(name));
            }
            match kept(store, name)? {
                Some(own) if own.certificate.trim() != pair.certificate.trim() => return Err(AdoptError::Other(name)),
                Some(_) => {}
                None => new.push((name, Pair { certificate: pair.certificate, key })),
            }
        }
        let name = "key of service accounts";
        let account = pkcs8(self.service_account.expose_secret()).ok_or(AdoptError::Kind(name))?;
        let public = |text: &str| KeyPair::from_pem(text).map(|key| key.public_key_pem()).ok();
        match load(store, "sa.key")? {
            Some(own) if public(&own) != public(account.expose_secret()) => return Err(AdoptError::Other(name)),
            Some(_) => {}
            None => save(store, "sa.key", &account)?,
        }
        for (name, pair) in new {
            keep(store, name, pair)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::issue::authority;
    use super::super::keys::tests::Memory;
    use super::*;

    fn adopted(names: [&str; 3]) -> Adopted {
        let [kubernetes_ca, front_proxy_ca, etcd_ca] = names.map(|name| authority(name).unwrap());
        let service_account = SecretString::from(KeyPair::generate().unwrap().serialize_pem());
        Adopted { kubernetes_ca, front_proxy_ca, etcd_ca, service_account }
    }

    #[test]
    fn a_site_takes_over_one_cluster_and_no_second() {
        let store = Memory::default();
        let first = adopted(["a", "b", "c"]);
        let again = Adopted {
            kubernetes_ca: first.kubernetes_ca.clone(),
            front_proxy_ca: first.front_proxy_ca.clone(),
            etcd_ca: first.etcd_ca.clone(),
            service_account: first.service_account.clone(),
        };
        first.keep(&store).unwrap();
        again.keep(&store).unwrap();
        let error = adopted(["a", "b", "c"]).keep(&store).unwrap_err();
        assert_eq!(error.to_string(), "the site has keys already, and its kubernetes-ca is different");
    }

    #[test]
    fn a_key_without_its_certificate_is_refused() {
        let mut mixed = adopted(["a", "b", "c"]);
        std::mem::swap(&mut mixed.etcd_ca.key, &mut mixed.kubernetes_ca.key);
        let error = mixed.keep(&Memory::default()).unwrap_err();
        assert_eq!(error.to_string(), "the key and the certificate of kubernetes-ca do not match");
    }
}
