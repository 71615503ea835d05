//! The Helm releases of an application. Helm's records are read with kubectl, to distinguish a missing release from no response.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Read, Write};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

use super::objects::items;
use super::{Kubectl, Snapshot};
use crate::host::{Script, quote};
use crate::install::release::{Release, install_part, run_helm};
use crate::ledger::{Failure, Ledger};
use crate::printable;

/// Maximum uncompressed size of a record.
const LARGEST_RECORD: u64 = 64 << 20;
/// Number of revisions kept for `helm history`, besides those that a rollback needs.
const RECENT: usize = 10;
/// Kinds that contain data or give access to it. No removal or rollback deletes them.
const KEPT_KINDS: [&str; 4] = ["PersistentVolumeClaim", "Secret", "Namespace", "CustomResourceDefinition"];

/// Release → revision → status.
pub type Revisions = BTreeMap<String, BTreeMap<u32, String>>;

pub async fn revisions(kubectl: &Kubectl) -> Result<Revisions, Failure> {
    let rows = r#"jsonpath={range .items[*]}{.metadata.labels.name} {.metadata.labels.version} {.metadata.labels.status}{"\n"}{end}"#;
    let mut all = Revisions::new();
    for line in kubectl.call(&["get", "secrets", "--selector", "owner=helm", "--output", rows]).await?.lines() {
        if let [name, revision, status] = line.split(' ').collect::<Vec<_>>()[..]
            && let Ok(revision) = revision.parse()
        {
            all.entry(name.to_owned()).or_default().insert(revision, printable::value(status));
        }
    }
    Ok(all)
}

async fn newest(kubectl: &Kubectl, release: &str) -> Result<Option<(u32, String)>, Failure> {
    Ok(revisions(kubectl).await?.remove(release).and_then(|mut all| all.pop_last()))
}

fn record_name(release: &str, revision: u32) -> String {
    format!("secret/sh.helm.release.v1.{release}.v{revision}")
}

/// Helm's record of a revision.
pub struct Record(pub Value);

impl Record {
    pub async fn read(kubectl: &Kubectl, release: &str, revision: u32) -> Result<Self, Failure> {
        let secret: Option<Value> = kubectl.get(&[&record_name(release, revision)]).await?;
        let record = secret.and_then(|secret| Self::decode(secret["data"]["release"].as_str()?));
        record
            .ok_or_else(|| Failure::new(format!("revision {revision} of the release {release} is missing or damaged")))
    }

    /// Decodes a record from its Secret: base64 of base64 of gzip of JSON.
    pub fn decode(data: &str) -> Option<Self> {
        let (packed, mut json) = (BASE64.decode(BASE64.decode(data).ok()?).ok()?, Vec::new());
        GzDecoder::new(packed.as_slice()).take(LARGEST_RECORD).read_to_end(&mut json).ok()?;
        serde_json::from_slice(&json).ok().filter(|record: &Value| record["info"].is_object()).map(Self)
    }

    /// The digest of the chart and values, if `kk` installed this revision.
    pub fn digest(&self) -> Option<&str> {
        self.0["info"]["description"].as_str()?.strip_prefix("kk ")
    }

    async fn write(&self, kubectl: &Kubectl, release: &str, revision: u32) -> Result<(), Failure> {
        let mut gzip = GzEncoder::new(Vec::new(), Compression::default());
        let packed = gzip.write_all(self.0.to_string().as_bytes()).and_then(|()| gzip.finish());
        let data = BASE64.encode(BASE64.encode(packed.map_err(|error| Failure::new(error.to_string()))?));
        let patch =
            json!({ "metadata": { "labels": { "status": self.0["info"]["status"] } }, "data": { "release": data } });
        kubectl.patch(&record_name(release, revision), &patch).await
    }

    /// The documents of its manifest, each with its kind and name.
    fn documents(&self) -> Result<Vec<(&str, String, String)>, Failure> {
        let mut documents = Vec::new();
        for text in self.0["manifest"].as_str().unwrap_or_default().split("\n---\n") {
            let object: Value =
                serde_yaml::from_str(text).map_err(|_| Failure::new("the manifest of the release cannot be read"))?;
            if items(&object["items"]).iter().any(|item| item["kind"] == "PersistentVolumeClaim") {
                return Err(Failure::new("the chart has a PersistentVolumeClaim in a List, and Helm would delete it"));
            }
            let field = |value: &Value| value.as_str().unwrap_or_default().to_owned();
            documents.push((text, field(&object["kind"]), field(&object["metadata"]["name"])));
        }
        Ok(documents)
    }

    /// Removes objects from the manifest, so that Helm ignores them. Returns their kinds and names.
    fn forget(&mut self, forgotten: impl Fn(&str, &str) -> bool) -> Result<Vec<(String, String)>, Failure> {
        let (gone, stay): (Vec<_>, Vec<_>) =
            self.documents()?.into_iter().partition(|(_, kind, name)| forgotten(kind, name));
        let manifest = stay.iter().map(|(text, ..)| *text).collect::<Vec<_>>().join("\n---\n");
        let gone = gone.into_iter().map(|(_, kind, name)| (kind, name)).collect();
        self.0["manifest"] = json!(manifest);
        Ok(gone)
    }
}

/// Marks an interrupted change as failed, because Helm refuses to change the release until then. Returns the newest revision.
async fn settle(kubectl: &Kubectl, release: &str) -> Result<Option<(u32, String)>, Failure> {
    let newest = newest(kubectl, release).await?;
    if let Some((revision, status)) = &newest
        && (status.starts_with("pending-") || status == "uninstalling")
    {
        let mut record = Record::read(kubectl, release, *revision).await?;
        record.0["info"]["status"] = json!("failed");
        record.write(kubectl, release, *revision).await?;
    }
    Ok(newest)
}

/// Removes objects from a revision, and makes Helm keep the Secrets among them in later upgrades too.
async fn forget(
    kubectl: &Kubectl,
    release: &str,
    revision: u32,
    forgotten: impl Fn(&str, &str) -> bool,
) -> Result<(), Failure> {
    let mut record = Record::read(kubectl, release, revision).await?;
    let gone = record.forget(forgotten)?;
    for (_, name) in gone.iter().filter(|(kind, _)| kind == "Secret") {
        match kubectl.patch(&format!("secret/{name}"), &super::volumes::keep()).await {
            Err(failure) if super::kubectl::is_status(&failure, "NotFound") => {}
            patched => patched?,
        }
    }
    if gone.is_empty() { Ok(()) } else { record.write(kubectl, release, revision).await }
}

/// Runs a script that calls Helm, and returns the newest revision afterwards.
async fn run(kubectl: &Kubectl, release: &str, script: &str, limit: Duration) -> Result<u32, Failure> {
    // Helm's own timeout applies separately to each hook and to the wait.
    let ended = kubectl.machine.run(&Script::calling(script, 3 * limit + Duration::from_secs(60))).await?;
    if ended.status != 0 {
        let said = ended.complaint();
        let lines = said
            .lines()
            .filter(|line| !line.starts_with("level="))
            .map(|line| format!("  | {}", printable::message(line)));
        return Err(kubectl.confirm(Failure::new("Helm failed").details(lines)).await);
    }
    let newest = newest(kubectl, release).await?.map(|(revision, _)| revision);
    newest.ok_or_else(|| Failure::new(format!("Helm has no record of the release {release}")))
}

pub async fn install(kubectl: &Kubectl, release: &Release, wait: bool) -> Result<u32, Failure> {
    let exists = settle(kubectl, &release.name).await?.is_some_and(|(_, status)| status != "uninstalled");
    run(kubectl, &release.name, &install_part(release, exists, wait), release.timeout).await
}

pub async fn roll_back(
    kubectl: &Kubectl,
    snapshot: &Snapshot,
    release: &str,
    revision: u32,
    limit: Duration,
) -> Result<u32, Failure> {
    let newest = settle(kubectl, release).await?.map_or(revision, |(newest, _)| newest);
    let current = Record::read(kubectl, release, newest).await?;
    let current: BTreeSet<(String, String)> =
        current.documents()?.into_iter().map(|(_, kind, name)| (kind, name)).collect();
    let secrets = kubectl.call(&["get", "secrets", "--selector", "owner!=helm", "--output", "name"]).await?;
    // Helm refuses to roll back to an object that exists and that the newest revision lacks, and a claim cannot shrink.
    let forgotten = |kind: &str, name: &str| match kind {
        "PersistentVolumeClaim" => snapshot.find(kind, name).is_some(),
        "Secret" if !secrets.lines().any(|line| line.strip_prefix("secret/") == Some(name)) => false,
        _ => KEPT_KINDS.contains(&kind) && !current.contains(&(kind.to_owned(), name.to_owned())),
    };
    forget(kubectl, release, revision, forgotten).await?;
    let command = format!(
        "kk_change rollback {} {revision} --history-max 0 --timeout {}s >/dev/null",
        quote(release),
        limit.as_secs()
    );
    run(kubectl, release, &run_helm(&kubectl.tools, &kubectl.namespace, release, &command), limit).await
}

/// Returns false if the release was not installed.
pub async fn uninstall(kubectl: &Kubectl, release: &str) -> Result<bool, Failure> {
    let Some((revision, _)) = settle(kubectl, release).await?.filter(|(_, status)| status != "uninstalled") else {
        return Ok(false);
    };
    // On uninstall, Helm reads the `keep` policy only from its record.
    forget(kubectl, release, revision, |kind, _| KEPT_KINDS.contains(&kind)).await?;
    let command = format!("kk_helm uninstall {} --keep-history --wait --timeout 5m >/dev/null", quote(release));
    let script = run_helm(&kubectl.tools, &kubectl.namespace, release, &command);
    run(kubectl, release, &script, Duration::from_secs(300)).await.map(|_| true)
}

/// Deletes old revisions. Helm's own limit would delete those that a rollback needs.
pub async fn prune(kubectl: &Kubectl, ledger: &Ledger) -> Result<(), Failure> {
    let (needed, mut old) = (ledger.needed_revisions(), Vec::new());
    for (release, all) in revisions(kubectl).await?.iter().filter(|(release, _)| ledger.releases.contains_key(*release))
    {
        let unneeded =
            all.keys().rev().skip(RECENT).filter(|revision| !needed.contains(&(release.as_str(), **revision)));
        old.extend(unneeded.map(|revision| record_name(release, *revision)));
    }
    if old.is_empty() { Ok(()) } else { kubectl.delete(&old.iter().map(String::as_str).collect::<Vec<_>>()).await }
}

/// Fails if a release with this name exists that `kk` does not own and that comes from another chart.
pub async fn refuse_foreign(kubectl: &Kubectl, revisions: &Revisions, release: &str) -> Result<(), Failure> {
    let Some((revision, _)) = revisions.get(release).and_then(BTreeMap::last_key_value) else { return Ok(()) };
    let record = Record::read(kubectl, release, *revision).await?;
    let chart = record.0["chart"]["metadata"]["name"].as_str().unwrap_or_default();
    if record.digest().is_some() || release == chart || release == format!("{}-{chart}", kubectl.namespace) {
        return Ok(());
    }
    Err(Failure::new(format!("the namespace has a Helm release {release} of another chart, which kk did not install")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(documents: &[&str]) -> Record {
        Record(
            json!({ "manifest": documents.iter().map(|text| format!("---\n# Source: x\n{text}\n")).collect::<String>() }),
        )
    }

    #[test]
    fn claims_and_secrets_leave_the_manifest_however_they_are_written() {
        let stays = "kind: ConfigMap\nmetadata: {name: notes}\ndata:\n  text: |\n    ---\n    kind: Secret";
        let mut record = record(&[
            "metadata:\n  name: db\nkind: \"PersistentVolumeClaim\" # data",
            stays,
            r#"{"kind":"Secret","metadata":{"name":"password"}}"#,
            "",
        ]);
        let gone = record.forget(|kind, _| KEPT_KINDS.contains(&kind)).unwrap();
        assert_eq!(gone.iter().map(|(_, name)| name).collect::<Vec<_>>(), ["db", "password"]);
        let manifest = record.0["manifest"].as_str().unwrap();
        assert!(manifest.contains(stays) && !manifest.contains("PersistentVolumeClaim"), "{manifest}");
    }

    #[test]
    fn a_claim_that_cannot_be_taken_out_stops_the_removal() {
        for manifest in ["kind: List\nitems: [{kind: PersistentVolumeClaim}]", "kind: ["] {
            assert!(record(&[manifest]).forget(|_, _| true).is_err(), "{manifest}");
        }
    }
}
