//! The certificate of the registry that `kk` installs: issued by the site's CA, or supplied in the cluster file.

use super::{RegistryAddress, harbor, is_generated};
use crate::cluster::{Cluster, RegistryAuth};
use crate::install::unsupported::Refusals;
use crate::yaml::YamlPath;

/// Returns the registry's name and its `spec.registry.auths` entry, if `kk` installs the registry and the entry supplies a certificate.
pub fn supplied(cluster: &Cluster) -> Option<(String, &RegistryAuth)> {
    let name = cluster.registry_name().filter(|_| !cluster.registry_hosts().is_empty())?;
    let auth = cluster.spec.registry.auths.get(&name)?;
    let brings = !auth.cert_file.is_empty() || !is_generated(&name, auth);
    brings.then_some((name, auth))
}

/// Returns the names that the certificate must cover: the registry's name and, for two Harbors that replicate to each other, their
/// addresses.
pub fn names_of_clients(cluster: &Cluster) -> Vec<String> {
    let name = RegistryAddress::of(cluster).map(|address| address.name.trim_matches(['[', ']']).to_owned());
    let hosts = cluster.registry_hosts();
    let copy = cluster.spec.registry.kind.is_harbor() && hosts.len() > 1 && !harbor::share_data(cluster);
    let addresses = hosts.into_iter().filter(|_| copy).map(|host| host.internal_ipv4().to_owned());
    name.into_iter().chain(addresses).collect()
}

/// The registry that `kk` installs always uses TLS with certificate verification.
pub(super) fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let tls = "the registry that kk installs has TLS, and its certificate is checked.";
    found.when(cluster.spec.registry.plain_http, "spec.registry.plainHTTP", tls);
    let Some(name) = cluster.registry_name() else { return };
    let Some(auth) = cluster.spec.registry.auths.get(&name) else { return };
    let path = YamlPath::of("spec.registry.auths").key(&name);
    let from_files = is_generated(&name, auth);
    let (no_ca, no_certificate) = (auth.ca_file.is_empty(), auth.cert_file.is_empty());
    let ca = "hosts check the registry's certificate with its CA: name that in caFile too.";
    let certificate =
        "kk creates the certificate of the registry that it installs, unless certFile and keyFile name one too.";
    for (set, key, sentence) in [
        (auth.plain_http, "plainHTTP", tls),
        (auth.skip_tls_verify, "skipTLSVerify", tls),
        (from_files && no_ca && !no_certificate, "certFile", ca),
        (from_files && !no_ca && no_certificate, "caFile", certificate),
    ] {
        if set {
            found.add(path.key(key), sentence);
        }
    }
}
