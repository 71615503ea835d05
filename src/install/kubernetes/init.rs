//! The first control plane.

use std::time::Duration;

use serde_json::Value;

use super::{CLEAN, JOINED, KUBECTL, binaries, kubeadm};
use crate::cluster::Host;
use crate::host::part::{Content, Directory, Part};
use crate::host::{Step, Watch};
use crate::install::certs::Keys;
use crate::install::shell::patiently;
use crate::install::{Inputs, InstallError, config, shell};

/// The kubeadm configuration file, on the control plane from which the cluster is managed.
pub(super) const CONFIG: &str = "/etc/kubernetes/kk/kubeadm.yaml";

/// Runs `kubeadm init` with the CAs stored by the operator, so that an interrupted run is repeated with the same keys and etcd. The kubeadm
/// configuration stays on the host until kubeadm finishes; after that, the cluster stores it.
pub fn initialise(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let mut parts = keys(inputs);
    if !inputs.is_node(host) {
        parts.push(private("/etc/kubernetes/kk"));
        let documents = documents(inputs, host)?;
        parts.push(config::file(CONFIG, config::yaml_stream("kubeadm.yaml", &documents)?, &documents));
    }
    let skip = if inputs.cluster.spec.kubernetes.disable_kube_proxy { " --skip-phases=addon/kube-proxy" } else { "" };
    parts.push(kubeadm_command(
        inputs,
        host,
        "Initialise the first control plane",
        &format!("kubeadm init --config {CONFIG} --skip-token-print --skip-certificate-key-print{skip}"),
    )?);
    if !inputs.is_node(host) {
        parts.extend(own_name_servers(inputs));
    }
    Ok(Step::new("kubernetes/init", "Initialise Kubernetes", parts).watching(Watch::Node))
}

/// If systemd-resolved runs on the control plane, kubeadm puts its resolver file into the configuration of all kubelets, but other nodes
/// may lack that file. Without the setting, kubeadm detects the file on each node. `None` if the cluster file sets one.
pub(super) fn own_name_servers(inputs: &Inputs) -> Option<Part> {
    let named = inputs.cluster.spec.kubernetes.kubelet_configuration.contains_key("resolvConf");
    let map = format!("{KUBECTL} -n kube-system get configmap kubelet-config -o yaml");
    (!named).then(|| {
        Part::command(
            "Let each kubelet have its own name servers",
            format!("map=$({map}) && ! printf '%s\\n' \"$map\" | grep -q '^    resolvConf: '"),
            patiently(&format!("{map} | sed '/^    resolvConf: /d' | {KUBECTL} replace -f - >/dev/null")),
        )
        .settling(Duration::from_secs(60))
    })
}

/// Returns all kubeadm documents for a cluster, in the order in which they are written.
pub(super) fn documents(inputs: &Inputs, host: &Host) -> Result<[Value; 4], InstallError> {
    let cluster = kubeadm::cluster(inputs)?;
    Ok([kubeadm::init(inputs, host), cluster, kubeadm::kubelet(inputs), kubeadm::kube_proxy(inputs.cluster, None)])
}

/// The keys that every control plane shares.
pub(super) fn keys(inputs: &Inputs) -> Vec<Part> {
    let pki = "/etc/kubernetes/pki";
    let keys = inputs.keys;
    let mut parts = vec![
        Part::directory("/etc/kubernetes"),
        Part::directory(pki),
        Part::directory(format!("{pki}/etcd")),
        Part::file(format!("{pki}/ca.crt"), keys.kubernetes_ca.certificate.clone()),
        Part::secret_file(format!("{pki}/ca.key"), keys.kubernetes_ca.key.clone()),
        Part::file(format!("{pki}/front-proxy-ca.crt"), keys.front_proxy_ca.certificate.clone()),
        Part::secret_file(format!("{pki}/front-proxy-ca.key"), keys.front_proxy_ca.key.clone()),
        Part::file(format!("{pki}/sa.pub"), keys.service_account.public.clone()),
        Part::secret_file(format!("{pki}/sa.key"), keys.service_account.private.clone()),
        Part::file(format!("{pki}/etcd/ca.crt"), keys.etcd_ca.certificate.clone()),
    ];
    parts.extend(etcd_client(keys));
    parts
}

/// Returns the files of the API servers' client certificate for etcd.
pub fn etcd_client(keys: &Keys) -> Vec<Part> {
    let file = "/etc/kubernetes/pki/apiserver-etcd-client";
    vec![
        Part::file(format!("{file}.crt"), keys.etcd_client.certificate.clone()),
        Part::secret_file(format!("{file}.key"), keys.etcd_client.key.clone()),
    ]
}

fn private(path: &str) -> Part {
    Part::Directory(Directory { path: path.into(), mode: 0o700, owner: "root".into() })
}

/// Runs a kubeadm command once: cleans up after an interrupted attempt first, and records success last.
pub(super) fn kubeadm_command(inputs: &Inputs, host: &Host, title: &str, command: &str) -> Result<Part, InstallError> {
    let version = binaries::kubelet_version(inputs, host)?;
    let part = Part::command(
        title,
        format!("[ -s {JOINED} ] && [ -s /etc/kubernetes/kubelet.conf ]"),
        format!(
            "{CLEAN}{command}\nmkdir -p /var/lib/kk/kubernetes /var/lib/kk/units\n\
             printf %s {version} > /var/lib/kk/units/kubelet.service\n\
             sync\ndate -u +%FT%TZ > {JOINED}"
        ),
    )
    .within(Duration::from_secs(600));
    Ok(part)
}

const TOKEN: &str = include_str!("token.sh");

/// Creates a join token that is valid for an hour. Planned only if a host has yet to join.
pub fn token(inputs: &Inputs) -> Step {
    // Each run has a new token. It stays out of the commands, or a saved plan could never match.
    let script = |call: &str| format!("{}{TOKEN}{call}", shell::function("kubectl", KUBECTL));
    let part = Part::command("Create a bootstrap token for one hour", script("kk_exists"), script("kk_create"))
        .reading(Content::Secret(inputs.bootstrap_token.clone()));
    Step::new("kubernetes/token", "Create the bootstrap token", vec![part])
}
