//! Audit logs of API servers.

use serde_json::{Value, json};

use crate::digest::Digest;
use crate::host::part::Part;
use crate::install::{Inputs, InstallError};

/// The directories for audit policies and audit logs on control planes.
const POLICIES: &str = "/etc/kubernetes/audit";
const LOGS: &str = "/var/log/kubernetes/audit";

/// Returns the policy and its path; `None` if auditing is off. A changed policy gets a new path, because API servers read it only once.
fn policy(inputs: &Inputs) -> Result<Option<(String, String)>, InstallError> {
    if inputs.cluster.spec.kubernetes.audit.enabled != Some(true) {
        return Ok(None);
    }
    let text = inputs.templates.render("audit-policy.yaml", json!({}))?;
    let digest = Digest::of(text.as_bytes()).hex();
    Ok(Some((format!("{POLICIES}/policy-{}.yaml", digest.get(..12).unwrap_or_default()), text)))
}

/// Returns the API server flags: logs of 100 MB, ten rotated files, nothing older than 30 days.
pub(super) fn args(inputs: &Inputs) -> Result<Vec<(&'static str, String)>, InstallError> {
    let Some((path, _)) = policy(inputs)? else { return Ok(Vec::new()) };
    Ok(vec![
        ("audit-policy-file", path),
        ("audit-log-path", format!("{LOGS}/audit.log")),
        ("audit-log-maxsize", "100".into()),
        ("audit-log-maxbackup", "10".into()),
        ("audit-log-maxage", "30".into()),
    ])
}

/// Returns the host directories mounted into API servers, in kubeadm's format.
pub(super) fn volumes(inputs: &Inputs) -> Option<Value> {
    let volume = |name: &str, path: &str| json!({ "name": name, "hostPath": path, "mountPath": path, "pathType": "DirectoryOrCreate" });
    let mut policies = volume("audit-policy", POLICIES);
    // kubeadm's stored configuration omits false values.
    policies["readOnly"] = true.into();
    let wanted = inputs.cluster.spec.kubernetes.audit.enabled == Some(true);
    wanted.then(|| json!([policies, volume("audit-log", LOGS)]))
}

/// Returns the policy file for a control plane.
pub(super) fn parts(inputs: &Inputs) -> Result<Option<Part>, InstallError> {
    Ok(policy(inputs)?.map(|(path, text)| Part::file(path, text)))
}
