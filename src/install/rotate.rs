//! CA rotation on hosts: what each pass writes to them. Certificates signed by the CAs are reissued as in [`super::renew`].

use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;

use super::certs::rotation::first;
use super::certs::{Authority, Keys, Pass, Rotation};
use super::kubernetes::{KUBECTL, everywhere};
use super::{etcd, registry, restart};
use crate::cluster::{Cluster, Host, Role};
use crate::digest::Digest;
use crate::host::part::{Absent, Part};
use crate::host::{Step, quote};

const PKI: &str = "/etc/kubernetes/pki";
const KUBELET_CONF: &str = "/etc/kubernetes/kubelet.conf";
/// The control plane kubeconfigs that kubeadm generates.
const CONFS: &str = "/etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf \
                     /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf";
/// The controller manager's signing certificate. It rejects a file with two certificates
/// (pkg/controller/certificates/signer/ca_provider.go), which `ca.crt` has while two CAs are trusted.
const SIGNING: &str = "/etc/kubernetes/pki/kk-signing-ca.crt";
/// The signing certificate that kubeadm configures by default.
const USUAL_SIGNING: &str = "/etc/kubernetes/pki/ca.crt";
/// The pod template annotation with a digest of the CAs that the pods trusted at startup.
const TRUSTED: &str = "kk.dev/trusted-authorities";
/// Matches the cluster's system namespaces.
const SYSTEM: &str = "^(kube-.*|calico-.*|tigera-.*|cilium.*)$";

/// One pass of a rotation.
pub struct RotationPass<'a> {
    pub cluster: &'a Cluster,
    pub rotation: &'a Rotation,
    /// The keys for this pass.
    pub keys: &'a Keys,
    /// Do not restart pods outside the system namespaces.
    pub leave_workloads: bool,
}

impl RotationPass<'_> {
    /// Whether this CA is being rotated.
    pub fn has(&self, authority: Authority) -> bool {
        self.rotation.authorities.contains(&authority)
    }

    fn is(&self, host: &Host, role: Role) -> bool {
        self.cluster.has_role(&host.name, role)
    }

    fn is_node(&self, host: &Host) -> bool {
        self.is(host, Role::ControlPlane) || self.is(host, Role::Worker)
    }

    /// Returns the Kubernetes CA in the encoding used in kubeconfigs.
    fn kubernetes_ca(&self) -> String {
        BASE64.encode(&self.keys.kubernetes_ca.certificate)
    }
}

/// Makes the controller manager sign with a single-certificate file. Runs before `ca.crt` gets a second certificate.
///
/// The file gets the new certificate only in the second pass, together with the new key, because a controller manager does not start with a
/// mismatched certificate and key.
pub fn sign_with_one(turn: &RotationPass) -> Step {
    let mut parts = vec![signing_with(SIGNING)];
    if turn.rotation.pass == Pass::Trust {
        parts.insert(0, signing_file(turn));
    }
    Step::new("rotate/signing", "Set the signing CA of the controller manager", parts)
}

/// Makes the controller manager sign with `ca.crt` again, as kubeadm configures it. Runs once that file has a single certificate.
pub fn sign_as_usual() -> Step {
    let parts = vec![signing_with(USUAL_SIGNING), Part::Absent(Absent { path: SIGNING.into() })];
    Step::new("rotate/signing", "Reset the signing CA of the controller manager", parts)
}

fn signing_file(turn: &RotationPass) -> Part {
    Part::file(SIGNING, first(&turn.keys.kubernetes_ca.certificate))
}

/// Sets the signing certificate, unless the user has configured a custom file.
fn signing_with(file: &str) -> Part {
    let (manifest, flag) = ("/etc/kubernetes/manifests/kube-controller-manager.yaml", "--cluster-signing-cert-file");
    let part = Part::command(
        format!("Let the controller manager sign with {file}"),
        format!(
            "grep -qxE ' *- {flag}=({USUAL_SIGNING}|{SIGNING})' {manifest} || exit 0\n\
             grep -qx ' *- {flag}={file}' {manifest} && pgrep -f '^kube-controller-manager .*{flag}={file}( |$)' >/dev/null"
        ),
        // Write outside the manifest directory, then rename: the kubelet may read the directory at any time.
        format!(
            "umask 077\nsed 's|^\\( *- {flag}=\\).*|\\1{file}|' {manifest} >/etc/kubernetes/kk-controller-manager.yaml\n\
             mv -f /etc/kubernetes/kk-controller-manager.yaml {manifest}"
        ),
    );
    part.settling(Duration::from_secs(180))
}

/// Writes all trusted CA files on the host, and the CA keys on control planes.
pub fn trust(turn: &RotationPass, host: &Host) -> Step {
    let (keys, control_plane, mut parts) = (turn.keys, turn.is(host, Role::ControlPlane), Vec::new());
    if turn.has(Authority::KubernetesCa) && turn.is_node(host) {
        parts.push(Part::file(format!("{PKI}/ca.crt"), keys.kubernetes_ca.certificate.clone()));
        if control_plane {
            if has_own_signing(turn) {
                parts.push(signing_file(turn));
            }
            parts.push(Part::secret_file(format!("{PKI}/ca.key"), keys.kubernetes_ca.key.clone()));
        }
        parts.push(kubeconfigs(turn, KUBELET_CONF));
    }
    if turn.has(Authority::FrontProxyCa) && control_plane {
        parts.push(Part::file(format!("{PKI}/front-proxy-ca.crt"), keys.front_proxy_ca.certificate.clone()));
        parts.push(Part::secret_file(format!("{PKI}/front-proxy-ca.key"), keys.front_proxy_ca.key.clone()));
    }
    if turn.has(Authority::EtcdCa) {
        let certificate = &keys.etcd_ca.certificate;
        if control_plane {
            parts.push(Part::file(format!("{PKI}/etcd/ca.crt"), certificate.clone()));
        }
        if turn.is(host, Role::Etcd) {
            parts.push(Part::file(format!("{}/ca.pem", etcd::SSL), certificate.clone()));
        }
    }
    if turn.has(Authority::RegistryCa) && turn.is_node(host) {
        parts.push(Part::file(registry::CA_ON_HOSTS, keys.registry_trust()));
    }
    Step::new("rotate/trust", "Install the trusted CAs", parts)
}

/// Updates the CAs in these kubeconfigs, skipping files that do not exist.
fn kubeconfigs(turn: &RotationPass, files: &str) -> Part {
    let key = "certificate-authority-data:";
    let ca = turn.kubernetes_ca();
    Part::command(
        format!("Trust the CAs in {}", files.split_whitespace().collect::<Vec<_>>().join(", ")),
        format!("for file in {files}; do [ ! -e $file ] || grep -qx ' *{key} {ca}' $file || exit 1; done"),
        format!("for file in {files}; do [ ! -e $file ] || sed -i 's|^\\( *{key}\\).*|\\1 {ca}|' $file; done"),
    )
}

/// Runs after kubeadm's renewal, which detects what is due by comparing with the inspected file. kubeadm also writes only one CA into
/// kubeconfigs, while API servers may present a certificate from the other.
pub fn trust_in_kubeconfigs(turn: &RotationPass) -> Step {
    Step::new("rotate/kubeconfigs", "Write the CAs into kubeconfigs", vec![kubeconfigs(turn, CONFS)])
}

/// Restarts the kubelet so that it loads the trusted CAs.
pub fn restart_kubelet() -> Step {
    let files = [KUBELET_CONF, "/etc/kubernetes/pki/ca.crt"];
    Step::new("rotate/kubelet", "Restart the kubelet", vec![restart::restart_unit("kubelet.service", &files)])
}

/// Updates the CAs that the cluster publishes, and restarts pods that started earlier. Empty for CAs that the cluster does not publish.
pub fn tell(turn: &RotationPass) -> Step {
    let mut parts = Vec::new();
    if turn.rotation.pass == Pass::Forget {
        let told = [
            (Authority::KubernetesCa, "client-ca-file", &turn.keys.kubernetes_ca),
            (Authority::FrontProxyCa, "requestheader-client-ca-file", &turn.keys.front_proxy_ca),
        ];
        let told = told.into_iter().filter(|(authority, ..)| turn.has(*authority));
        parts.extend(told.map(|(_, key, pair)| forgotten_by_extensions(key, &pair.certificate)));
    }
    if turn.has(Authority::KubernetesCa) {
        parts.extend([cluster_info(turn), published(turn)]);
        // The trusted CAs do not change between the first and the second pass.
        if turn.rotation.pass != Pass::Sign {
            parts.extend(workloads(turn));
        }
    }
    Step::new("rotate/cluster", "Publish the CAs to pods", parts)
}

/// Removes the old CA from those that aggregated API servers trust. API servers only append their CAs, and remove only expired ones
/// (pkg/controlplane/controller/clusterauthenticationtrust).
fn forgotten_by_extensions(key: &str, certificate: &str) -> Part {
    let map = "-n kube-system configmap/extension-apiserver-authentication";
    let wanted: String = certificate.lines().collect();
    let patch = serde_json::json!({ "data": { key: certificate } }).to_string();
    let part = Part::command(
        format!("Remove the old {key} from aggregated API servers"),
        format!(
            "found=$({KUBECTL} get {map} -o 'jsonpath={{.data.{key}}}') || exit 1\n\
             [ \"$(printf %s \"$found\" | tr -d '\\r\\n')\" = '{wanted}' ]"
        ),
        format!("{KUBECTL} patch {map} --type merge -p {} >/dev/null", quote(&patch)),
    );
    part.settling(Duration::from_secs(60))
}

/// Updates `cluster-info`, which joining hosts read (kubeadm join). It does not exist in a cluster that accepts no joins.
fn cluster_info(turn: &RotationPass) -> Part {
    let (map, key, ca) = ("-n kube-public configmap/cluster-info", "certificate-authority-data:", turn.kubernetes_ca());
    let file = "/run/kk/cluster-info.yaml";
    Part::command(
        "Publish the CAs to joining hosts",
        format!(
            "found=$({KUBECTL} get {map} --ignore-not-found -o 'jsonpath={{.data.kubeconfig}}') || exit 1\n\
             [ -z \"$found\" ] || printf '%s\\n' \"$found\" | grep -qx ' *{key} {ca}'"
        ),
        format!(
            "{KUBECTL} get {map} -o yaml | sed 's|^\\( *{key}\\).*|\\1 {ca}|' >{file}\n\
             {KUBECTL} replace -f {file} >/dev/null\nrm -f {file}"
        ),
    )
}

/// Checks the ConfigMap in each namespace from which pods read the CAs; the controller manager maintains it.
fn published(turn: &RotationPass) -> Part {
    let wanted: String = turn.keys.kubernetes_ca.certificate.lines().collect();
    Part::wait(
        "Wait until every namespace has the CAs",
        format!(
            "found=$({KUBECTL} get configmaps --all-namespaces --field-selector metadata.name=kube-root-ca.crt \
             -o 'jsonpath={{range .items[*]}}{{.data.ca\\.crt}}{{\"#\"}}{{end}}') || exit 1\n\
             [ -n \"$found\" ] && [ -z \"$(printf %s \"$found\" | tr -d '\\n' | tr '#' '\\n' | grep -vxF -e '{wanted}')\" ]"
        ),
        Duration::from_secs(180),
    )
}

/// Restarts workloads and waits for them, because pods load the CAs at startup and few reload them. Workloads that do not replace their
/// pods automatically are skipped.
fn workloads(turn: &RotationPass) -> Vec<Part> {
    let ca = &turn.keys.kubernetes_ca.certificate;
    let digest = Digest::of(ca.as_bytes()).hex();
    let word = &digest[..16];
    let (which, ours) = match turn.leave_workloads {
        true => ("of the cluster's own", format!("$2 ~ /{SYSTEM}/")),
        false => ("of all", "1".to_owned()),
    };
    let columns = format!(
        "KIND:.kind,NS:.metadata.namespace,NAME:.metadata.name,BY:.spec.updateStrategy.type,PAUSED:.spec.paused,\
         WORD:.spec.template.metadata.annotations.{}",
        TRUSTED.replace('.', "\\.")
    );
    let kinds = "daemonsets,deployments,statefulsets";
    let list = format!("{KUBECTL} get {kinds} --all-namespaces --no-headers -o 'custom-columns={columns}'");
    let of = |also: &str| {
        format!(
            "printf '%s\\n' \"$all\" | awk 'NF > 5 && {ours} && $4 != \"OnDelete\" && $5 != \"true\"{also} {{ print $1, $2, $3 }}'"
        )
    };
    let (every, old) = (of(""), of(&format!(" && $6 != \"{word}\"")));
    let patch =
        format!("{{\"spec\":{{\"template\":{{\"metadata\":{{\"annotations\":{{\"{TRUSTED}\":\"{word}\"}}}}}}}}}}");
    let restart = Part::command(
        format!("Restart pods {which} workloads, a few at a time"),
        format!("all=$({list}) || exit 1\n[ -z \"$({old})\" ]"),
        format!(
            "all=$({list})\n{old} | while read -r kind namespace name; do\n\
             {KUBECTL} -n \"$namespace\" patch \"$kind\" \"$name\" -p '{patch}' >/dev/null\ndone"
        ),
    );
    // A DaemonSet rolls out one node at a time.
    let nodes = u64::try_from(turn.cluster.nodes().len()).unwrap_or(u64::MAX);
    let limit = Duration::from_secs(nodes.saturating_mul(20).saturating_add(600));
    let complaint = "is not healthy; kubectl shows why, and --leave-workloads skips it";
    let runs = Part::wait(
        format!("Wait until pods {which} workloads run"),
        format!(
            "all=$({list}) || exit 1\n{every} | while read -r kind namespace name; do\n\
             {} || {{ echo \"$kind $namespace/$name {complaint}\"; exit 1; }}\ndone",
            everywhere::rolled_out("-n \"$namespace\" \"$kind/$name\""),
        ),
        limit,
    );
    vec![restart.within(Duration::from_secs(600)), runs]
}

/// Whether this pass has the controller manager sign with a file of its own.
pub fn has_own_signing(turn: &RotationPass) -> bool {
    turn.has(Authority::KubernetesCa) && turn.rotation.pass != Pass::Forget
}
