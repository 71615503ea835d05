//! The operator's kubeconfig.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use crate::cluster::{Cluster, Host, LoadBalancer, Role};
use crate::install::certs::Pair;
use crate::install::{InstallError, config};

/// Returns a kubeconfig with a current context for the endpoint and one context per control plane.
///
/// It uses the addresses by which the operator's machine reaches the hosts. Certificates are verified against the endpoint's name, which is
/// in every API server's certificate.
pub fn kubeconfig(cluster: &Cluster, authority: &Pair, operator: &Pair) -> Result<SecretString, InstallError> {
    let name = cluster.name.as_str();
    let endpoint = &cluster.spec.control_plane_endpoint;
    let mut entries = vec![(name.to_owned(), server(cluster))];
    for host in cluster.hosts_of(Role::ControlPlane) {
        entries.push((format!("{name}-{}", host.name), format!("https://{}:{}", host.address, endpoint.port)));
    }
    let encode = |text: &str| BASE64.encode(text.as_bytes());
    let clusters: Vec<Value> = entries
        .iter()
        .map(|(name, server)| {
            json!({ "name": name, "cluster": {
                "server": server,
                "tls-server-name": endpoint.domain,
                "certificate-authority-data": encode(&authority.certificate),
            }})
        })
        .collect();
    let user = format!("kubernetes-admin@{name}");
    let contexts: Vec<Value> =
        entries.iter().map(|(name, _)| json!({ "name": name, "context": { "cluster": name, "user": user } })).collect();
    let document = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": name,
        "clusters": clusters,
        "contexts": contexts,
        "users": [{ "name": user, "user": {
            "client-certificate-data": encode(&operator.certificate),
            "client-key-data": encode(operator.key.expose_secret()),
        }}],
    });
    Ok(SecretString::from(config::yaml_stream("kubeconfig", &[document])?))
}

/// The endpoint as the operator reaches it: the site's own load balancer, or HAProxy on the first worker that runs it,
/// or the first control plane.
fn server(cluster: &Cluster) -> String {
    let endpoint = &cluster.spec.control_plane_endpoint;
    let balanced = (endpoint.internal_loadbalancer == LoadBalancer::Haproxy)
        .then(|| {
            cluster.hosts_of(Role::Worker).into_iter().find(|host| !cluster.has_role(&host.name, Role::ControlPlane))
        })
        .flatten();
    let first = cluster.hosts_of(Role::ControlPlane).first().copied();
    let address = match (endpoint.external_dns, endpoint.address.as_str()) {
        (true, _) => endpoint.domain.as_str(),
        (false, "") => balanced.or(first).map(|host: &Host| host.address.as_str()).unwrap_or_default(),
        (false, address) => address,
    };
    format!("https://{address}:{}", endpoint.port)
}
