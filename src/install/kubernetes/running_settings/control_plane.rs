//! API servers, controller managers and schedulers of a running cluster.

use std::net::IpAddr;
use std::time::Duration;

use serde_json::{Value, json};

use super::document;
use crate::cluster::{Cluster, Host};
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::install::kubernetes::{KUBECTL, api_server_url, kubeadm};
use crate::install::{InstallError, config};

/// The timeout for new pods to become healthy.
const PATIENCE: Duration = Duration::from_secs(180);

/// Updates this host's static pods to the ClusterConfiguration, with a certificate that names all hosts. If the new pods are unhealthy,
/// rolls back and fails.
pub fn run(cluster: &Cluster, host: &Host, configuration: &Value) -> Result<Step, InstallError> {
    let own = format!("{KUBECTL} --server {}", api_server_url(cluster, host));
    let script = |call: &str| {
        let (own, patience) = (quote(&own), PATIENCE.as_secs());
        format!("kk_kubectl={own} kk_patience={patience}\n{}\n{call}", include_str!("control_plane.sh"))
    };
    let pods =
        Part::command("Apply the cluster's settings to the control plane", script("kk_check"), script("kk_apply"))
            .reading(document::content(of_host(cluster, host, configuration)?, &[configuration]))
            // Allow time for the new pods and for a rollback.
            .within(2 * PATIENCE + Duration::from_secs(60));
    let parts = vec![names(cluster, host, configuration)?, pods];
    Ok(Step::new("kubernetes/control-plane", "Update the settings of the control plane", parts))
}

/// Returns the kubeadm configuration that generates the files for this control plane.
fn of_host(cluster: &Cluster, host: &Host, configuration: &Value) -> Result<String, InstallError> {
    let init = json!({
        "apiVersion": kubeadm::API,
        "kind": "InitConfiguration",
        "localAPIEndpoint": { "advertiseAddress": host.internal_ipv4(), "bindPort": kubeadm::bind_port(cluster) },
        "nodeRegistration": { "name": host.name, "criSocket": cluster.spec.kubernetes.container_manager.socket() },
    });
    config::yaml_stream("kubeadm.yaml", &[init, configuration.clone()])
}

/// Ensures that the certificate names all hosts; it may also name removed ones. kubeadm signs the new one next to the old one, and the API
/// server reloads it automatically.
pub fn names(cluster: &Cluster, host: &Host, configuration: &Value) -> Result<Part, InstallError> {
    let patterns: Vec<String> = kubeadm::names(cluster).iter().filter_map(|name| in_certificate(name)).collect();
    let pki = "/etc/kubernetes/pki";
    let folder = "/etc/kubernetes/kk/renewed";
    let check = format!(
        "hex=$(sed '/^-/d' {pki}/apiserver.crt | base64 -d | od -An -v -tx1 | tr -d ' \\n')\n\
         for name in {}; do\ncase $hex in *$name*) ;; *) exit 1 ;; esac\ndone",
        patterns.join(" ")
    );
    let apply = format!(
        "umask 077\nrm -rf {folder}\nmkdir -p {folder}\ncp {pki}/ca.crt {pki}/ca.key {folder}/\n\
         kk_input | kubeadm init phase certs apiserver --config /dev/stdin >/dev/null\n\
         chmod 644 {folder}/apiserver.crt\n\
         sync -- {folder}/apiserver.key {folder}/apiserver.crt 2>/dev/null || sync\n\
         mv -f {folder}/apiserver.key {folder}/apiserver.crt {pki}/\nrm -rf {folder}"
    );
    let beside = document::with(configuration, &json!({ "certificatesDir": folder }));
    let part = Part::command("Name all hosts in the API server's certificate", check, apply);
    Ok(part.reading(document::content(of_host(cluster, host, &beside)?, &[configuration])))
}

/// Encodes a name as it appears in a certificate's alternative names, in hex (RFC 5280, GeneralName): `dNSName` is [2], `iPAddress` is [7].
/// `None` if its length does not fit in one byte.
fn in_certificate(name: &str) -> Option<String> {
    let (tag, bytes) = match name.parse::<IpAddr>() {
        Ok(IpAddr::V4(address)) => (0x87, address.octets().to_vec()),
        Ok(IpAddr::V6(address)) => (0x87, address.octets().to_vec()),
        Err(_) => (0x82, name.as_bytes().to_vec()),
    };
    let length = u8::try_from(bytes.len()).ok().filter(|length| *length < 0x80)?;
    let digits: String = [tag, length].iter().chain(&bytes).map(|byte| format!("{byte:02x}")).collect();
    Some(digits)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_in_a_certificate() {
        let names = ["192.0.2.11", "2001:db8::1", "lb.kubesphere.local"];
        let params = rcgen::CertificateParams::new(names.map(String::from)).unwrap();
        let certificate = params.self_signed(&rcgen::KeyPair::generate().unwrap()).unwrap();
        let hex: String = certificate.der().iter().map(|byte| format!("{byte:02x}")).collect();
        for name in names {
            assert!(hex.contains(&in_certificate(name).unwrap()), "{name}");
        }
        assert!(!hex.contains(&in_certificate("192.0.2.12").unwrap()));
        assert!(in_certificate(&"x".repeat(200)).is_none());
    }
}
