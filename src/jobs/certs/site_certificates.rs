//! Inspects all certificates of a site: files on the operator's machine and on hosts, and those presented on ports.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use futures::StreamExt;

use crate::apiserver::{ApiAccess, ApiLogin};
use crate::cluster::{Cluster, Host, Role};
use crate::host::{Machine, MachineError, Script, shown};
use crate::install::certs::{
    Certificate, CertificateName, SeenCertificates, look_script, parse_look, read_der, read_pem,
};
use crate::install::kubernetes::bind_port;
use crate::install::{concerns, registry};
use crate::plan::expiry::{self, OwnCertificate};
use crate::site::{ConnectOptions, Hosts, Site, reason};

/// The timeout for a host to print its certificates.
const LIMIT: Duration = Duration::from_secs(60);
/// The timeout for a port to present its certificate. If a firewall drops the connection, only the files are checked.
const SHOWN: Duration = Duration::from_secs(3);
/// Port of kubelets (Kubernetes, "Ports and Protocols").
const KUBELET: u16 = 10250;

/// Returns the site's CAs and the certificate in the operator's kubeconfig.
pub fn own(cluster: &Cluster, site: &Site) -> Vec<OwnCertificate> {
    let mut authorities = vec!["kubernetes-ca", "front-proxy-ca", "etcd-ca"];
    if !cluster.registry_hosts().is_empty() {
        authorities.push("registry-ca");
    }
    let mut all: Vec<OwnCertificate> = authorities
        .into_iter()
        .map(|name| {
            let (path, text) = site.kept_certificate(name);
            let certificate = match text {
                Ok(text) => read_pem(&text).map_err(|error| error.to_string()),
                Err(error) => Err(error.to_string()),
            };
            OwnCertificate { name: name.into(), file: path.display().to_string(), certificate }
        })
        .collect();
    all.push(OwnCertificate {
        name: CertificateName::Operator.to_string(),
        file: site.kubeconfig().display().to_string(),
        certificate: embedded(&site.kubeconfig()),
    });
    all
}

/// The certificate in a kubeconfig that kk wrote.
fn embedded(path: &Path) -> Result<Certificate, String> {
    match ApiAccess::read(path).map_err(|error| error.to_string())?.login {
        ApiLogin::Certificate { chain_pem, .. } => read_pem(&chain_pem).map_err(|error| error.to_string()),
        ApiLogin::Token(_) => Err("it contains no certificate".into()),
    }
}

/// Returns the certificates on the hosts, in cluster file order.
pub async fn hosts(
    cluster: &Cluster,
    sessions: &Hosts,
    unreachable: &BTreeMap<String, MachineError>,
    options: &ConnectOptions,
) -> Vec<expiry::HostCertificates> {
    let script = Script::calling(&look_script(&concerns::certificates()), LIMIT);
    let looks = cluster.spec.hosts.iter().map(|host| {
        let (script, session) = (&script, sessions.get(&host.name));
        async move {
            let seen = match (session, unreachable.get(&host.name)) {
                (Some(machine), _) => seen(machine.as_ref(), script).await,
                (None, Some(error)) => Err(reason(&host.name, error)),
                (None, None) => Err("it is not connected".into()),
            };
            let shown = match (session, &seen) {
                (Some(machine), Ok(_)) => ports(cluster, host, machine.as_ref()).await,
                _ => BTreeMap::new(),
            };
            expiry::HostCertificates { name: host.name.clone(), seen, shown }
        }
    });
    futures::stream::iter(looks).buffered(options.concurrency).collect().await
}

async fn seen(machine: &dyn Machine, script: &Script) -> Result<SeenCertificates, String> {
    let output = machine.run(script).await.map_err(|error| reason(machine.name(), &error))?;
    parse_look(&concerns::certificates(), &output.stdout).map_err(|error| error.to_string())
}

/// Returns the certificates presented on the host's ports. The operator's machine may not reach all of them.
async fn ports(cluster: &Cluster, host: &Host, machine: &dyn Machine) -> BTreeMap<CertificateName, Vec<Certificate>> {
    let is = |role| cluster.has_role(&host.name, role);
    let mut asked = Vec::new();
    if is(Role::ControlPlane) {
        asked.push((CertificateName::Apiserver, bind_port(cluster)));
    }
    if is(Role::ControlPlane) || is(Role::Worker) {
        asked.push((CertificateName::KubeletServing, KUBELET));
    }
    if is(Role::Etcd) {
        asked.push((CertificateName::Etcd, cluster.spec.etcd.port));
    }
    if is(Role::Registry) {
        asked.extend(registry::RegistryAddress::of(cluster).map(|address| (CertificateName::Registry, address.port)));
        asked.push((CertificateName::Registry, cluster.spec.registry.pull.port));
    }
    let answers = asked.into_iter().map(|(name, port)| async move {
        let bytes = shown::shown(Some(machine), &host.address, port, SHOWN).await?;
        Some((name, read_der(&bytes).ok()?))
    });
    let mut shown: BTreeMap<CertificateName, Vec<Certificate>> = BTreeMap::new();
    for (name, certificate) in futures::future::join_all(answers).await.into_iter().flatten() {
        shown.entry(name).or_default().push(certificate);
    }
    shown
}
