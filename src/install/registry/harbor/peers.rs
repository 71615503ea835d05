//! Harbor on two hosts: either two independent instances that replicate pushes to each other, or two that share all data, if the site
//! provides a database, Redis and a bucket.
//!
//! With independent instances, `kk` pushes to both, and each has its own accounts, quotas and settings. With shared data, a change in one
//! applies to both. Nodes pull from whichever responds.

use secrecy::{ExposeSecret, SecretString};

use super::ADMIN;
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::image::harbor::Peer;
use crate::install::certs::Keys;
use crate::install::registry::{Instance, administered, port_for_nodes};
use crate::install::{InstallError, RegistryAccounts};

/// The first release that can verify another Harbor's certificate against a given CA.
const WITH_CA: (u64, u64) = (2, 15);

/// Whether the Harbor instances of this cluster share their data.
pub fn share_data(cluster: &Cluster) -> bool {
    let registry = &cluster.spec.registry;
    registry.kind.is_harbor() && cluster.registry_hosts().len() > 1 && registry.harbor.keeps_nothing()
}

/// Harbor encrypts secrets in its database with a 16-character key (`prepare`, `get_secret_key`), so instances that share a database need
/// the same key. It is derived from the site's password for Harbor's built-in database, which is otherwise unused in this setup.
pub(super) fn shared_key(accounts: &RegistryAccounts) -> Option<SecretString> {
    let secrets = accounts.harbor.as_ref()?;
    let hex = Digest::of(format!("harbor secretkey\n{}", secrets.database.expose_secret()).as_bytes()).hex();
    Some(SecretString::from(hex.chars().take(16).collect::<String>()))
}

/// Returns each Harbor with the peer it replicates to; empty for a single host or shared data.
pub fn peers(cluster: &Cluster, accounts: &RegistryAccounts, keys: &Keys) -> Vec<(Instance, Peer)> {
    if share_data(cluster) {
        return Vec::new();
    }
    let Some(secrets) = &accounts.harbor else { return Vec::new() };
    let instances = administered(cluster, accounts, keys);
    let others = |instance: &Instance| {
        let others = cluster.registry_hosts().into_iter().filter(|host| Some(host.name.as_str()) != instance.host());
        let peer = |host: &crate::cluster::Host| Peer {
            host: host.name.clone(),
            url: format!("https://{}:{}", host.internal_ipv4(), port_for_nodes(cluster)),
            ca_pem: keys.registry_trust(),
            username: ADMIN.into(),
            password: secrets.admin.clone(),
        };
        others.map(peer).collect::<Vec<_>>()
    };
    let pairs = instances.iter().flat_map(|one| others(one).into_iter().map(|peer| (one.clone(), peer)));
    pairs.collect()
}

/// Rejects an older Harbor on two hosts: it could not replicate, or would have to trust any certificate.
pub(super) fn check_release(cluster: &Cluster, version: &str) -> Result<(), InstallError> {
    let mut numbers = version.trim_start_matches('v').split('.').map_while(|part| part.parse::<u64>().ok());
    let release = (numbers.next().unwrap_or_default(), numbers.next().unwrap_or_default());
    match cluster.registry_hosts().len() > 1 && !share_data(cluster) && release < WITH_CA {
        true => Err(InstallError::HarborOnTwoHosts { version: version.to_owned() }),
        false => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn an_old_harbor_stays_on_one_host() {
        let mut cluster = cluster();
        assert!(check_release(&cluster, "v2.14.4").is_ok());
        cluster.spec.role_groups.0.get_mut("registry").unwrap().push("node4".into());
        for (version, is_fine) in [("v2.14.4", false), ("v2.15.0", true), ("v2.16.0", true), ("v3.0.0", true)] {
            assert_eq!(check_release(&cluster, version).is_ok(), is_fine, "{version}");
        }
    }
}
