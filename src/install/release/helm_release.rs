//! Lists Helm releases and previews their changes. Read-only.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::ExposeSecret;
use serde::{Deserialize, Serialize};

use super::{HelmHome, Release, Tools};
use crate::host::quote;
use crate::install::kubernetes::ADMIN_CONF;
use crate::install::shell;
use crate::printable;

/// A release as reported by `helm list --output json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HelmRelease {
    pub name: String,
    pub namespace: String,
    /// Name and version of its chart: `monitoring-1.0.0`.
    pub chart: String,
    #[serde(deserialize_with = "number")]
    pub revision: u32,
    /// `deployed`, `failed`, `pending-upgrade` and so on.
    pub status: String,
    /// The time of the last change.
    pub updated: String,
}

/// Helm writes the number as a string.
fn number<'a, D: serde::Deserializer<'a>>(deserializer: D) -> Result<u32, D::Error> {
    String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
}

/// Returns a script for a control plane; [`listed`] parses its output. A control plane without Helm prints nothing, and another one may
/// have Helm.
pub fn list() -> String {
    let programs = HelmHome::ALL.map(HelmHome::helm).join(" ");
    let values =
        shell::values(&[("programs", &programs), ("folder", HelmHome::Platform.folder()), ("kubeconfig", ADMIN_CONF)]);
    format!("{values}{}", include_str!("list.sh"))
}

/// Returns the releases of a cluster by name; `None` if the text is not output of [`list`].
pub fn listed(answer: &str) -> Option<Vec<HelmRelease>> {
    let mut all: Vec<HelmRelease> = serde_json::from_str(answer).ok()?;
    for one in &mut all {
        let texts = [&mut one.name, &mut one.namespace, &mut one.chart, &mut one.status, &mut one.updated];
        texts.into_iter().for_each(|text| *text = printable::value(text));
    }
    all.sort_by(|one, other| one.name.cmp(&other.name));
    Some(all)
}

/// Returns a script that prints what a release would change, if anything.
pub fn differences(release: &Release) -> String {
    looking(release, include_str!("diff.sh"))
}

/// Returns a script that prints the objects of a release for this Kubernetes version.
pub fn rendered(release: &Release, kubernetes: &str) -> String {
    let version = quote(kubernetes);
    let command = "kk_helm template \"$kk_name\" \"$kk_folder/chart.tgz\" --include-crds --skip-tests";
    looking(release, &format!("{command} --kube-version {version} \"$@\"\n"))
}

/// Returns a script that installs or upgrades one release of an application. With `wait`, Helm waits for its objects and then runs its
/// hooks.
pub fn install_part(release: &Release, exists: bool, wait: bool) -> String {
    let (digest, timeout) = (release.digest(), release.timeout.as_secs().to_string());
    // Not `upgrade --install`: it sorts revisions as text, so from the tenth on it mistakes which one is the newest.
    let verb = if exists { "upgrade --history-max 0" } else { "install --replace" };
    let wait = if wait { "yes" } else { "" };
    let values = shell::values(&[("digest", &digest), ("timeout", &timeout), ("verb", verb), ("wait", wait)]);
    looking(release, &[&values, super::HOLDERS, include_str!("take_over.sh"), include_str!("part.sh")].concat())
}

/// Returns a script that runs `command`, which is shell code, for a release, after marking its Namespaces and CRDs to be kept.
pub fn run_helm(tools: &Tools, namespace: &str, name: &str, command: &str) -> String {
    let own = [("name", name), ("namespace", namespace), ("chart", ""), ("values", ""), ("flags", "")];
    let values = shell::values(&[own.as_slice(), &tools.values()].concat());
    let keep = "kk_keep \"$kk_namespace\" \"$kk_name\" || exit 1\n";
    [&values, &tools.functions(), include_str!("unpack.sh"), super::HOLDERS, keep, command].concat()
}

/// Wraps a script so that the chart and values of a release are available to it.
fn looking(release: &Release, script: &str) -> String {
    let encoded: Vec<String> = release.values.iter().map(|text| BASE64.encode(text.expose_secret())).collect();
    let (chart, encoded) = (BASE64.encode(&release.chart), encoded.join(" "));
    let own: [(&str, &str); 5] = [
        ("flags", release.flags()),
        ("name", &release.name),
        ("namespace", &release.namespace),
        ("chart", &chart),
        ("values", &encoded),
    ];
    let values = shell::values(&[own.as_slice(), &release.tools.values()].concat());
    format!("{values}{}{}{script}", release.tools.functions(), include_str!("unpack.sh"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_helm_lists_is_read() {
        let answer = r#"[{"name":"b","namespace":"x","revision":"4","updated":"2026","status":"deployed","chart":"b-1.0.0","app_version":""},
            {"name":"a\u001b[2J","namespace":"x","revision":"1","updated":"","status":"failed","chart":"a-1","app_version":""}]"#;
        let all = listed(answer).unwrap();
        assert_eq!((all[0].revision, all[1].revision, all[1].name.as_str()), (1, 4, "b"));
        assert!(!all[0].name.contains('\u{1b}'));
        assert_eq!((listed("[]"), listed("{}")), (Some(Vec::new()), None));
    }
}
