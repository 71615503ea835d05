//! Audit logs of API servers.

use serde_json::{Value, json};

use crate::digest::Digest;
use crate::host::part::Part;
use crate::install::{Inputs, InstallError};

/// Where policies are on control planes, and where the logs go.
const POLICIES: &str = "/etc/kubernetes/audit";
const LOGS: &str = "/var/log/kubernetes/audit";

/// The policy and its path; `None` where nothing is logged. Another policy lies at another path, as API servers read it once.
fn policy(inputs: &Inputs) -> Result<Option<(String, String)>, InstallError> {
    if inputs.cluster.spec.kubernetes.audit.enabled != Some(true) {
        return Ok(None);
    }
    let text = inputs.templates.render("audit-policy.yaml", json!({}))?;
    let digest = Digest::of(text.as_bytes()).hex();
    Ok(Some((format!("{POLICIES}/policy-{}.yaml", digest.get(..12).unwrap_or_default()), text)))
}

/// Flags of API servers: a log of 100 MB, ten former ones, nothing older than 30 days.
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

/// Directories of the host that API servers see, as kubeadm takes them.
pub(super) fn volumes(inputs: &Inputs) -> Option<Value> {
    let volume = |name: &str, path: &str| json!({ "name": name, "hostPath": path, "mountPath": path, "pathType": "DirectoryOrCreate" });
    let mut policies = volume("audit-policy", POLICIES);
    // kubeadm's record leaves out what is false.
    policies["readOnly"] = true.into();
    let wanted = inputs.cluster.spec.kubernetes.audit.enabled == Some(true);
    wanted.then(|| json!([policies, volume("audit-log", LOGS)]))
}

/// The policy, on a control plane.
pub(super) fn parts(inputs: &Inputs) -> Result<Option<Part>, InstallError> {
    Ok(policy(inputs)?.map(|(path, text)| Part::file(path, text)))
}
