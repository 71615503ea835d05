//! Addons are installed as ordinary Helm releases, which work with `helm list`, `helm history` and `helm rollback`.
//!
//! Plain manifests are wrapped in a chart, so that they have a history too, and objects that are later dropped from them are deleted.

mod helm_release;
mod packed;
mod tools;

use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};

use super::scripts::PreparedScript;
use super::{Inputs, InstallError, shell};
use crate::chart::schema;
use crate::cluster::Host;
use crate::digest::Digest;
use crate::host::part::{Archive, Content, Directory, File, Part};
use crate::host::{Step, quote};

pub use helm_release::{HelmRelease, differences, install_part, list, listed, rendered, run_helm};
pub use packed::{PackedObjectsError, packed, packed_objects};
pub use tools::Tools;

/// The directory for Helm and the release sources on control planes. Any other Helm in the standard location is left alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HelmHome {
    /// For the platform's addons, from the bundle that the cluster was installed from.
    Platform,
    /// For applications, whose bundles may contain another Helm version.
    Applications,
}

impl HelmHome {
    pub const ALL: [Self; 2] = [Self::Platform, Self::Applications];

    /// The directory on control planes.
    pub const fn folder(self) -> &'static str {
        match self {
            Self::Platform => "/etc/kubernetes/kk",
            Self::Applications => "/etc/kubernetes/kk/applications",
        }
    }

    /// Returns the path of the Helm binary.
    pub fn helm(self) -> String {
        format!("{}/helm", self.folder())
    }
}

/// The timeout for an uninstall or a rollback.
const PATIENCE: Duration = Duration::from_secs(600);

/// A chart with values, on a cluster.
#[derive(Clone, Debug)]
pub struct Release {
    pub name: String,
    pub namespace: String,
    /// Distinguishes releases with the same name in different namespaces. For the first of them, it equals the name.
    pub key: String,
    pub tools: Tools,
    /// The chart archive, as produced by `helm package`.
    pub chart: Vec<u8>,
    /// YAML documents; later ones override earlier ones.
    pub values: Vec<SecretString>,
    /// Wait until every object is ready. An addon that does not become ready is rolled back.
    pub wait: bool,
    /// The number of attempts.
    pub tries: u32,
    /// The delay between attempts.
    pub pause: Duration,
    /// The timeout for one attempt.
    pub timeout: Duration,
    /// Scripts that run before and after the installation.
    pub before: Vec<PreparedScript>,
    pub after: Vec<PreparedScript>,
}

impl Release {
    /// Returns the digest of the release's inputs. It is stored in the description of the Helm revision.
    pub fn digest(&self) -> String {
        let mut made_from = format!("{} {} {}", BASE64.encode(&self.chart), self.namespace, self.wait);
        made_from.extend(self.values.iter().map(ExposeSecret::expose_secret));
        Digest::of(made_from.as_bytes()).hex()
    }

    /// Returns the extra flags that Helm needs.
    fn flags(&self) -> &'static str {
        if schema::remote_reference(&self.chart).is_some() { schema::SKIP } else { "" }
    }
}

/// Shell functions that run Helm while keeping objects that it would delete and `kk` preserves.
const HOLDERS: &str = include_str!("holders.sh");
/// Shell functions that report which pods are not ready, and why.
const WAITING: &str = include_str!("waiting.sh");

/// Returns the shell functions shared by release scripts.
fn functions(tools: &Tools) -> String {
    format!("{}{HOLDERS}{WAITING}", tools.functions())
}

/// Installs Helm on a control plane.
pub fn helm(inputs: &Inputs, lead: &Host, home: HelmHome) -> Result<Part, InstallError> {
    Ok(Part::Archive(Archive {
        name: match home {
            HelmHome::Platform => "helm".into(),
            HelmHome::Applications => "helm-applications".into(),
        },
        source: inputs.source("helm", lead)?,
        directory: home.folder().into(),
        strip: 1,
        members: vec![format!("linux-{}/helm", inputs.component("helm", lead)?.arch)],
    }))
}

/// Uninstalls a release and its objects. Its volumes remain, because Kubernetes keeps those of StatefulSets.
pub fn removed(release: &HelmRelease) -> Step {
    gone(&release.name, &release.namespace, "")
}

/// Uninstalls the release with this name from any namespace, but only if `kk` installed it: others may use the same name.
pub fn removed_if_ours(name: &str) -> Step {
    gone(name, "", "ours")
}

fn gone(name: &str, namespace: &str, whose: &str) -> Step {
    let tools = Tools::on_control_plane(HelmHome::Platform);
    let script = |call: &str| {
        let own = [("name", name), ("only", namespace), ("whose", whose), ("folder", tools.folder())];
        let values = shell::values(&[own.as_slice(), &tools.values()].concat());
        format!("{values}{}{}{call}", functions(&tools), include_str!("remove.sh"))
    };
    let title = format!("Remove release {name}");
    let gone = Part::command(title.clone(), script("kk_is_gone"), script("kk_remove")).within(PATIENCE);
    Step::new(format!("release/{name}"), title, vec![gone])
}

/// Rolls a release back to an earlier revision.
pub fn rolled_back(release: &HelmRelease, revision: u32) -> Step {
    let (to, from) = (revision.to_string(), release.revision.to_string());
    let tools = Tools::on_control_plane(HelmHome::Platform);
    let script = |call: &str| {
        let own: [(&str, &str); 5] = [
            ("name", &release.name),
            ("namespace", &release.namespace),
            ("revision", &to),
            ("from", &from),
            ("folder", tools.folder()),
        ];
        let values = shell::values(&[own.as_slice(), &tools.values()].concat());
        format!("{values}{}{}{call}", functions(&tools), include_str!("rollback.sh"))
    };
    let title = format!("Roll release {} back to revision {revision}", release.name);
    let back = Part::command(title.clone(), script("kk_is_rolled_back"), script("kk_roll_back")).within(PATIENCE);
    Step::new(format!("release/{}", release.name), title, vec![back])
}

/// Returns a script that prints the source files of a release, one per line: name and base64 content.
pub fn made_from_script(name: &str) -> String {
    let folder = quote(&format!("{}/releases/{name}", HelmHome::Platform.folder()));
    format!(
        "cd {folder} 2>/dev/null || exit 0\n\
         for kk_file in chart.base64 values-*.yaml; do\n\
         [ ! -f \"$kk_file\" ] || printf '%s %s\\n' \"$kk_file\" \"$(base64 <\"$kk_file\" | tr -d '\\n')\"\ndone"
    )
}

/// Installs or upgrades a platform release from a control plane.
pub fn install(inputs: &Inputs, lead: &Host, release: &Release) -> Result<Step, InstallError> {
    let mut step = released(release);
    step.parts.insert(0, helm(inputs, lead, HelmHome::Platform)?);
    Ok(step)
}

/// Installs a release with the Helm that is on the host already.
fn released(release: &Release) -> Step {
    let Release { tools, .. } = release;
    let folder = format!("{}/releases/{}", tools.folder(), release.key);
    let file = |name: &str, content: Content, mode: u32| {
        Part::File(File { path: format!("{folder}/{name}"), content, mode, owner: tools.owner().to_owned() })
    };
    let chart = BASE64.encode(&release.chart);
    let mut parts = vec![
        Part::Directory(Directory { path: folder.clone(), mode: 0o700, owner: tools.owner().to_owned() }),
        file("chart.base64", Content::Plain(chart), 0o644),
    ];
    for (index, text) in release.values.iter().enumerate() {
        parts.push(file(&format!("values-{index}.yaml"), Content::Secret(text.clone()), 0o600));
    }
    let (digest, flags) = (release.digest(), release.flags());
    let [timeout, pause] = [release.timeout, release.pause].map(|time| time.as_secs().to_string());
    let tries = release.tries.max(1).to_string();
    let script = |call: &str| {
        let own: [(&str, &str); 9] = [
            ("flags", flags),
            ("name", &release.name),
            ("namespace", &release.namespace),
            ("folder", &folder),
            ("digest", &digest),
            ("wait", if release.wait { "yes" } else { "" }),
            ("timeout", &timeout),
            ("tries", &tries),
            ("pause", &pause),
        ];
        let values = shell::values(&[own.as_slice(), &tools.values()].concat());
        format!("{values}{}{}{}{call}", functions(tools), include_str!("take_over.sh"), include_str!("release.sh"))
    };
    let limit = (release.timeout + release.pause) * release.tries.max(1) + Duration::from_secs(60);
    let title = format!("Install release {}", release.name);
    parts.push(Part::command(title.clone(), script("kk_is_released"), script("kk_release")).within(limit));
    Step::new(format!("release/{}", release.key), title, parts)
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::path::Path;
    use std::process::{Command, Output, Stdio};

    use serde_json::{Value, json};

    use super::*;

    fn tools() -> Tools {
        Tools::on_control_plane(HelmHome::Platform)
    }

    #[test]
    fn releases_are_listed_by_options_that_helm_4_has_too() {
        for script in [include_str!("list.sh"), include_str!("remove.sh"), HOLDERS] {
            let code = script.lines().filter(|line| !line.trim_start().starts_with('#'));
            assert!(!code.flat_map(str::split_whitespace).any(|word| word == "--all"), "{script}");
        }
    }

    /// A fake Helm that rejects an existing object until the release owns it.
    const HELM: &str = r#"#!/bin/sh
shift 4
case $1 in
  version) echo v3.19.0 ;;
  show) [ "$2" = crds ] || echo 'name: shop' ;;
  history) [ "$2" = other ] || [ -e "$STATE/stands" ] || { echo 'Error: release: not found' >&2; exit 1; } ;;
  upgrade)
    if [ -e "$STATE/owned" ]; then : >"$STATE/stands"; exit; fi
    echo 'Error: Unable to continue with install: StorageClass "fast" in namespace "" exists and cannot be imported into the current release: invalid ownership metadata' >&2
    exit 1 ;;
esac
"#;

    /// Installs the release `shop` with this script as Helm. `preamble` defines kubectl.
    fn install(state: &Path, helm: &str, preamble: &str) -> Output {
        std::fs::write(state.join("helm"), helm).unwrap();
        std::fs::write(state.join("chart.base64"), "").unwrap();
        let script = format!(
            "chmod +x $STATE/helm\n{preamble}\n\
             kk_name=shop kk_namespace=shop kk_folder=$STATE kk_program=$STATE/helm kk_kubeconfig=x kk_digest=d kk_wait=yes kk_timeout=9 kk_tries=1 kk_pause=0\n\
             {}{}{}kk_release",
            functions(&tools()),
            include_str!("take_over.sh"),
            include_str!("release.sh")
        );
        Command::new("sh").args(["-e", "-c", &script]).env("STATE", state).output().unwrap()
    }

    /// Installs a release over a StorageClass `fast` that names `owner` as its release.
    fn installed_over(owner: &str) -> Result<(), String> {
        let kubectl = format!(
            "kubectl() {{ case $* in *' get namespace '*) echo namespace/shop ;; *' get StorageClass fast '*) echo '{owner} default' ;; \
             *' annotate '*'release-name=shop '*) : >$STATE/owned ;; esac; }}"
        );
        let output = install(tempfile::tempdir().unwrap().path(), HELM, &kubectl);
        if output.status.success() { Ok(()) } else { Err(String::from_utf8(output.stderr).unwrap()) }
    }

    #[test]
    fn objects_that_were_there_become_the_releases_own() {
        assert_eq!(installed_over(""), Ok(()));
        assert_eq!(installed_over("gone"), Ok(()), "its release is no more");
        let refused = installed_over("other").unwrap_err();
        assert!(refused.contains("StorageClass fast belongs to release other in namespace default"), "{refused}");
    }

    /// The first query gets no response, the upgrade fails, and then the API server is back.
    #[test]
    fn an_unanswered_question_does_not_uninstall_a_release() {
        let helm = r#"#!/bin/sh
shift 4
case $1 in
  version) echo v3.19.0 ;;
  show) [ "$2" = crds ] || echo 'name: shop' ;;
  history)
    echo x >>"$STATE/asked"
    if [ "$(wc -l <"$STATE/asked")" -ge "$AWAY" ] && [ ! -e "$STATE/upgraded" ]; then echo 'Error: cluster unreachable' >&2; exit 1; fi
    echo '[{"revision":7,"status":"deployed","description":"kk old"}]' ;;
  upgrade) : >"$STATE/upgraded"; exit 1 ;;
  uninstall) : >"$STATE/uninstalled" ;;
esac
"#;
        for away in 1..6 {
            let state = tempfile::tempdir().unwrap();
            let output =
                install(state.path(), helm, &format!("export AWAY={away}\nkubectl() {{ echo namespace/shop; }}"));
            assert!(!output.status.success() && state.path().join("asked").exists(), "{away}");
            assert!(!state.path().join("uninstalled").exists(), "uninstalled when question {away} got no answer");
        }
    }

    /// Returns what remains of the record of a release with these documents before Helm uninstalls it.
    fn record_without_holders(documents: &[&str]) -> Value {
        let manifest: String =
            documents.iter().map(|text| format!("---\n# Source: shop/objects.yaml\n{text}\n")).collect();
        let record = json!({"chart": {"values": {"manifest": "x", "a": "\\"}}, "manifest": manifest, "hooks": [{"manifest": "kind: Job\n"}]});
        let mut child = Command::new("sh")
            .args(["-c", &format!("{}kk_without_holders", functions(&tools()))])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        child.stdin.take().unwrap().write_all(record.to_string().as_bytes()).unwrap();
        serde_json::from_slice(&child.wait_with_output().unwrap().stdout).unwrap()
    }

    #[test]
    fn helm_removes_neither_namespaces_nor_kinds() {
        let stay = [
            "apiVersion: v1\nkind: ConfigMap\ndata: {a: \"x\\\\\", b: \"---\\nkind: Namespace\\n\"}",
            "kind: NamespaceClass\nspec:\n  of:\n    kind: Namespace",
            "{apiVersion: v1, spec: {kind: Namespace}, kind: ConfigMap}",
        ];
        let go = [
            "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}",
            "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}",
            "{\n  \"apiVersion\": \"v1\",\n  \"kind\": \"CustomResourceDefinition\",\n  \"metadata\": {}}",
            "metadata: {name: shop}\nkind: \"Namespace\" # ours",
            "metadata: {name: shop}\r\nkind: Namespace\r",
        ];
        let all: Vec<&str> = go.iter().zip(stay.iter().chain(&stay)).flat_map(|(one, other)| [*one, *other]).collect();
        let left: Vec<&str> = all.iter().copied().filter(|one| stay.contains(one)).collect();
        // The document separators are preserved; Helm ignores line breaks between documents.
        let of = |record: &Value| {
            record["manifest"].as_str().unwrap().split("---\n#").map(str::trim).collect::<Vec<_>>().join("|")
        };
        assert_eq!(of(&record_without_holders(&all)), of(&record_without_holders(&left)));
        assert_eq!(record_without_holders(&go)["manifest"], "");
        assert_eq!(record_without_holders(&all)["hooks"][0]["manifest"], "kind: Job\n");
        assert_eq!(record_without_holders(&all)["chart"]["values"], json!({"manifest": "x", "a": "\\"}));
    }
}
