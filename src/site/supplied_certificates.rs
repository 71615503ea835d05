//! Certificates supplied in the cluster file: for registries, for Harbor's storage, and for an external etcd.

use std::collections::BTreeMap;
use std::path::Path;

use secrecy::SecretString;
use time::OffsetDateTime;

use crate::cluster::{Cluster, EtcdKind, RegistryAuth};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::files::registry_tls;
use crate::image::tls::RegistryTls;
use crate::install::certs::{Keys, Pair, Supplied};
use crate::install::registry::{is_generated, names_of_clients, supplied_certificate};

/// Adds the supplied certificates to a site's keys, replacing its own. Does not validate them, so that a cluster with an expired
/// certificate can still be inspected.
pub(super) fn add(keys: &mut Keys, cluster: &Cluster) -> Result<(), JobError> {
    keys.registries = registries(cluster)?;
    keys.storage_ca = storage_ca(cluster)?;
    external_etcd(keys, cluster)?;
    if let Some((name, auth)) = supplied_certificate(cluster) {
        keys.supply_registry(read(cluster, &name, auth)?);
    }
    Ok(())
}

/// The certificates that the cluster file names for registries.
fn registries(cluster: &Cluster) -> Result<BTreeMap<String, RegistryTls>, JobError> {
    let folder = cluster.path.parent().unwrap_or(Path::new(""));
    // The certificate of the registry that kk installs is a server certificate, not a client's: see [`supplied_certificate`].
    let own = cluster.registry_name().filter(|_| !cluster.registry_hosts().is_empty());
    let others = cluster.spec.registry.auths.iter().filter(|(name, _)| own.as_ref() != Some(name));
    let named = others.map(|(name, auth)| {
        let mut auth = auth.clone();
        if is_generated(name, &auth) && !Path::new(&auth.certs_path).exists() {
            auth.certs_path.clear();
        }
        let tls = registry_tls::read(&auth, folder).map_err(|mistake| {
            JobError::new(Kind::File, format!("spec.registry.auths.\"{name}\" cannot be used: {mistake}"))
        })?;
        Ok((name.clone(), tls))
    });
    named.collect()
}

/// Returns the CA of Harbor's image storage service.
fn storage_ca(cluster: &Cluster) -> Result<Option<String>, JobError> {
    let named = cluster.spec.registry.harbor.bucket().map(|s3| s3.ca_file.as_str());
    let Some(file) = named.filter(|file| !file.is_empty()) else { return Ok(None) };
    let path = cluster.path.parent().unwrap_or(Path::new("")).join(file);
    disk::read_text(&path, DocumentKind::Certificates).map(Some).map_err(|source| {
        JobError::new(Kind::File, format!("spec.registry.harbor.s3.caFile {} cannot be read", path.display()))
            .because(source)
    })
}

/// Loads the CA of an external etcd, and the API servers' client certificate for it.
fn external_etcd(keys: &mut Keys, cluster: &Cluster) -> Result<(), JobError> {
    let external = &cluster.spec.etcd.external;
    if cluster.spec.etcd.kind != EtcdKind::External || external.ca_file.is_empty() {
        return Ok(());
    }
    let read = |field: &str, file: &str| {
        disk::read_text(Path::new(file), DocumentKind::Certificates).map_err(|source| {
            JobError::new(Kind::File, format!("spec.etcd.external.{field} {file} cannot be read")).because(source)
        })
    };
    keys.etcd_ca.certificate = read("caFile", &external.ca_file)?;
    keys.etcd_client = Pair {
        certificate: read("certFile", &external.cert_file)?,
        key: SecretString::from(read("keyFile", &external.key_file)?),
    };
    Ok(())
}

/// Rejects a certificate that the registry's clients would not accept. Commands that install it call this before they connect to a host.
pub fn refuse_unfit(cluster: &Cluster) -> Result<(), JobError> {
    let Some((name, auth)) = supplied_certificate(cluster) else { return Ok(()) };
    let now = u64::try_from(OffsetDateTime::now_utc().unix_timestamp()).unwrap_or_default();
    read(cluster, &name, auth)?.check(&names_of_clients(cluster), now).map_err(|unfit| {
        let message =
            format!("the registry's certificate in spec.registry.auths.\"{name}\" cannot be used; no host was touched");
        JobError::new(Kind::File, message).because(unfit)
    })
}

/// Returns a note that `kk` does not manage the supplied certificate, if there is one.
pub fn left_alone(cluster: &Cluster) -> Option<String> {
    let (name, _) = supplied_certificate(cluster)?;
    Some(format!(
        "kk does not renew the registry's certificate, which spec.registry.auths.\"{name}\" names: replace its files, then run \
         kk apply -f {}",
        cluster.path.display()
    ))
}

fn read(cluster: &Cluster, name: &str, auth: &RegistryAuth) -> Result<Supplied, JobError> {
    let fail = |mistake: String| {
        JobError::new(Kind::File, format!("spec.registry.auths.\"{name}\" cannot be used: {mistake}"))
    };
    let mut auth = auth.clone();
    if is_generated(name, &auth) {
        // KubeKey may have left its own certificates there.
        auth.certs_path.clear();
    }
    let tls = registry_tls::read(&auth, cluster.path.parent().unwrap_or(Path::new(""))).map_err(fail)?;
    match (tls.identity, tls.ca_pem) {
        (Some(identity), Some(ca)) => {
            Ok(Supplied { pair: Pair { certificate: identity.certificate, key: identity.key }, ca })
        }
        (None, _) => Err(fail(format!("{} contains no .cert file with its .key", auth.certs_path))),
        (_, None) => Err(fail(format!("{} contains no .crt file of a CA", auth.certs_path))),
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use secrecy::ExposeSecret;

    use super::*;
    use crate::install::certs::{CertificateRequest, Usage, authority, leaf};
    use crate::site::Site;

    /// Creates a cluster file next to a company certificate.
    fn site(names: &[&str], auth: &str) -> (tempfile::TempDir, Cluster, Pair, Pair) {
        let folder = tempfile::tempdir().unwrap();
        let ca = authority("company-ca").unwrap();
        let request = CertificateRequest {
            common_name: "hub".into(),
            organization: None,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            usage: Usage::Server,
            days: 30,
        };
        let pair = leaf(&ca, &request).unwrap();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        fs::create_dir(folder.path().join("certs")).unwrap();
        for (certificate, key, authority) in
            [("hub.crt", "hub.key", "company.crt"), ("certs/hub.cert", "certs/hub.key", "certs/ca.crt")]
        {
            write(certificate, &pair.certificate);
            write(key, pair.key.expose_secret());
            write(authority, &ca.certificate);
        }
        let text = format!(
            "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {{name: sample}}\nspec:\n  hosts:\n  \
             - {{name: node1, address: 192.0.2.11, user: root, password: x}}\n  \
             - {{name: node2, address: 192.0.2.12, user: root, password: x}}\n  \
             roleGroups: {{etcd: [node1], control-plane: [node1], worker: [node1], registry: [node2]}}\n  \
             registry: {{privateRegistry: hub.example, auths: {{hub.example: {{{auth}}}}}}}\n"
        );
        write("cluster.yaml", &text);
        let cluster = crate::cluster::load(&folder.path().join("cluster.yaml")).unwrap();
        (folder, cluster, pair, ca)
    }

    #[test]
    fn the_registry_shows_the_certificate_of_the_cluster_file() {
        for auth in ["certFile: hub.crt, keyFile: hub.key, caFile: company.crt", "certsPath: certs"] {
            let (_folder, cluster, pair, ca) = site(&["hub.example"], auth);
            assert_eq!(crate::files::unsupported(&cluster), Vec::<String>::new());
            refuse_unfit(&cluster).unwrap();
            let keys = Site::open(&cluster).unwrap().keys(&cluster).unwrap();
            assert_eq!(keys.registry().unwrap().certificate, pair.certificate);
            let trusted = keys.registry_trust();
            assert!(trusted.starts_with(&ca.certificate) && trusted.ends_with(&keys.registry_ca.certificate));
            assert!(left_alone(&cluster).unwrap().contains("hub.example"));
        }
    }

    #[test]
    fn without_one_it_shows_that_of_the_site() {
        // As KubeKey writes it, with no certificates at that path.
        let (_folder, cluster, ..) = site(&["hub.example"], "certsPath: /etc/docker/certs.d/hub.example");
        refuse_unfit(&cluster).unwrap();
        let keys = Site::open(&cluster).unwrap().keys(&cluster).unwrap();
        assert_eq!(keys.registry_trust(), keys.registry_ca.certificate);
        assert_eq!(left_alone(&cluster), None);
    }

    #[test]
    fn a_certificate_that_clients_refuse_is_told_of_before_anything_else() {
        let (folder, cluster, ..) =
            site(&["other.example"], "certFile: hub.crt, keyFile: hub.key, caFile: company.crt");
        let error = refuse_unfit(&cluster).unwrap_err();
        let why = std::error::Error::source(&error).unwrap().to_string();
        assert_eq!(why, "the certificate is not for hub.example, only for other.example");
        fs::remove_file(folder.path().join("hub.key")).unwrap();
        assert!(refuse_unfit(&cluster).unwrap_err().to_string().contains("hub.key cannot be read"));
    }
}
