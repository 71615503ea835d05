//! The PersistentVolumeClaims of an application: which ones it owns, which a backup covers, and how they are kept, resized and replaced.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::kubectl::SHUTDOWN;
use super::objects::{Object, RELEASE, items};
use super::{Kubectl, Snapshot, storage};
use crate::application::VersionRecord;
use crate::application::objects::{INSTANCE, governing_service};
use crate::install::application::stores;
use crate::ledger::{BackupPart, Dump, Failure, Ledger, Observed, Role, Version, Volume};
use crate::printable;
use crate::quantity::{canonical_quantity, parse_quantity};

pub(super) const RETENTION: &str = "persistentVolumeClaimRetentionPolicy";
const POLICY: &str = "helm.sh/resource-policy";
const CLAIM: &str = "PersistentVolumeClaim";

pub(super) fn retain() -> Value {
    json!({ "whenScaled": "Retain", "whenDeleted": "Retain" })
}

pub(super) fn deletes_claims(set: &Object) -> bool {
    ["whenScaled", "whenDeleted"].iter().any(|when| set.spec[RETENTION][when] == "Delete")
}

/// The patch that makes Helm keep an object when an upgrade or a rollback drops it.
pub(super) fn keep() -> Value {
    json!({ "metadata": { "annotations": { POLICY: "keep" } } })
}

fn is_backup_claim(name: &str, claim: &Object) -> bool {
    claim.name().ends_with("-backups") && claim.label(INSTANCE) == Some(name)
}

/// The claims of an application's releases and of their workloads, and those that the ledger knows.
pub(super) fn owned(name: &str, snapshot: &Snapshot, ledger: &Ledger) -> BTreeMap<String, Volume> {
    let workloads = snapshot.owned(ledger);
    let volume = |claim: &Object| {
        let known = ledger.volumes.get(claim.name());
        let mounted = workloads
            .iter()
            .find(|(workload, _)| workload.mounts(claim.name()))
            .and_then(|(workload, _)| workload.release());
        let release = mounted.or(claim.release().filter(|release| ledger.releases.contains_key(*release)));
        if release.is_none() && known.is_none() && claim.label(INSTANCE) != Some(name) {
            return None;
        }
        let text = |value: &Value| value.as_str().map(str::to_owned);
        let volume = Volume {
            size: text(&claim.spec["resources"]["requests"]["storage"]).unwrap_or_default(),
            storage_class: text(&claim.spec["storageClassName"]),
            access_modes: items(&claim.spec["accessModes"]).iter().filter_map(text).collect(),
            labels: claim.metadata.labels.clone(),
            release: release.map(str::to_owned).or_else(|| known?.release.clone()),
        };
        Some((claim.name().to_owned(), volume))
    };
    // A claim that a pod owns is an ephemeral volume.
    snapshot.claims().filter(|claim| claim.owner("Pod").is_none()).filter_map(volume).collect()
}

/// Whether a claim has data of the store that a dump covers.
pub(super) fn is_dumped(name: &str, dump: &Dump, claim: &str, volume: &Volume) -> bool {
    match dump.release == stores(name) {
        true => claim == format!("data-{}", dump.pod),
        false => volume.release.as_ref() == Some(&dump.release) && claim != format!("{}-backups", dump.store),
    }
}

/// What a backup contains, and what it does not.
#[derive(Debug, Default)]
pub struct Coverage {
    pub parts: Vec<BackupPart>,
    /// Omitted volumes, each with the reason.
    pub left_out: Vec<String>,
}

/// Assigns every volume in the namespace to a part of a backup, or says why it is left out. `stopped`: stores can be copied as files.
pub fn coverage(name: &str, snapshot: &Snapshot, ledger: &Ledger, version: &Version, stopped: bool) -> Coverage {
    let dumps = || version.dumps.iter().filter(|dump| !dump.restore.is_empty());
    let mut coverage = Coverage { parts: dumps().cloned().map(BackupPart::Dump).collect(), left_out: Vec::new() };
    let own = owned(name, snapshot, ledger);
    for claim in snapshot.claims().filter(|claim| !is_backup_claim(name, claim) && claim.owner("Pod").is_none()) {
        let shown = printable::value(claim.name());
        let Some(volume) = own.get(claim.name()) else {
            coverage.left_out.push(format!("the volume {shown} does not belong to the application"));
            continue;
        };
        let release = volume.release.as_ref().and_then(|release| ledger.releases.get(release));
        let store = release.is_some_and(|release| release.role == Role::Store);
        if dumps().any(|dump| is_dumped(name, dump, claim.name(), volume)) {
        } else if claim.status["phase"] != "Bound" {
            coverage.left_out.push(format!("the volume {shown} is not bound"));
        } else if claim.spec["volumeMode"] == "Block" {
            coverage.left_out.push(format!("the volume {shown} is a block device"));
        } else if store && !stopped {
            coverage.left_out.push(format!(
                "the volume {shown} belongs to a store without backup and restore commands; --stop copies its files"
            ));
        } else {
            coverage.parts.push(BackupPart::Files { claim: claim.name().to_owned(), store });
        }
    }
    for (workload, _) in snapshot.owned(ledger) {
        let paths =
            items(&workload.pod_spec()["volumes"]).iter().filter_map(|volume| volume["hostPath"]["path"].as_str());
        let workload = printable::value(workload.name());
        coverage
            .left_out
            .extend(paths.map(|path| format!("{} of {workload} is a directory of the host", printable::value(path))));
    }
    coverage
}

/// A PersistentVolume that only certain nodes can mount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalVolume {
    pub namespace: String,
    pub claim: String,
    pub nodes: Vec<String>,
}

/// All bound local volumes of the cluster; `None` if the account may not see them.
pub async fn local_volumes(kubectl: &Kubectl) -> Result<Option<Vec<LocalVolume>>, Failure> {
    let volumes: Option<Vec<Object>> = kubectl.list_if_allowed(&["persistentvolumes"]).await?;
    Ok(volumes.map(|volumes| volumes.iter().filter_map(local_volume).collect()))
}

fn local_volume(volume: &Object) -> Option<LocalVolume> {
    let terms = items(&volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"]).iter();
    let rules = terms.flat_map(|term| items(&term["matchExpressions"]).iter().chain(items(&term["matchFields"])));
    // Zones and regions have many nodes. Local provisioners use the host name, or a key of their own for it.
    let names_node =
        |key: &str| ["/hostname", "/node", "/nodename", "metadata.name"].iter().any(|end| key.ends_with(end));
    let rules = rules.filter(|rule| rule["operator"] == "In" && rule["key"].as_str().is_some_and(names_node));
    let text = |value: &Value| value.as_str().map(printable::value);
    let nodes: Vec<String> = rules.flat_map(|rule| items(&rule["values"])).filter_map(text).collect();
    let claim = Some(&volume.spec["claimRef"]).filter(|_| volume.status["phase"] == "Bound" && !nodes.is_empty())?;
    Some(LocalVolume { namespace: text(&claim["namespace"])?, claim: text(&claim["name"])?, nodes })
}

/// Finds the claims whose node has left the cluster, and those that a workload mounts and that no longer exist.
pub async fn find_lost(
    kubectl: &Kubectl,
    snapshot: &Snapshot,
    ledger: &Ledger,
    observed: &mut Observed,
) -> Result<(), Failure> {
    let (name, workloads) = (&kubectl.namespace, snapshot.owned(ledger));
    let (local, nodes) = tokio::try_join!(local_volumes(kubectl), kubectl.list_if_allowed::<Object>(&["nodes"]))?;
    let mut lost: BTreeSet<String> = BTreeSet::new();
    if let Some((local, nodes)) = local.zip(nodes).filter(|(_, nodes)| !nodes.is_empty()) {
        let exists = |node: &String| {
            nodes.iter().any(|one| one.name() == node || one.metadata.labels.values().any(|value| value == node))
        };
        lost.extend(
            local
                .into_iter()
                .filter(|one| one.namespace == *name && !one.nodes.iter().any(exists))
                .map(|one| one.claim),
        );
    }
    let is_missing =
        |claim: &&String| snapshot.find(CLAIM, claim).is_none() && snapshot.live_pods().any(|pod| pod.mounts(claim));
    lost.extend(
        ledger
            .volumes
            .keys()
            .filter(is_missing)
            .filter(|claim| workloads.iter().any(|(one, _)| one.mounts(claim)))
            .cloned(),
    );
    for (claim, volume) in ledger.volumes.iter().filter(|(claim, _)| lost.contains(*claim)) {
        let dumps =
            ledger.versions().flat_map(|version| &version.dumps).filter(|dump| is_dumped(name, dump, claim, volume));
        observed.lost_parts.extend(dumps.map(|dump| BackupPart::Dump(dump.clone()).key()));
        observed.lost_parts.insert(BackupPart::Files { claim: claim.clone(), store: false }.key());
        observed.lost_claims.insert(claim.clone());
    }
    Ok(())
}

/// Returns the manifest of an empty claim. Helm's label makes it part of its release.
pub(super) fn claim_object(namespace: &str, name: &str, volume: &Volume) -> String {
    let mut annotations = json!({ POLICY: "keep" });
    if volume.labels.get("app.kubernetes.io/managed-by").is_some_and(|by| by == "Helm") {
        annotations[RELEASE] = json!(volume.release);
        annotations["meta.helm.sh/release-namespace"] = json!(namespace);
    }
    let resources = json!({ "requests": { "storage": volume.size } });
    let spec =
        json!({ "accessModes": volume.access_modes, "storageClassName": volume.storage_class, "resources": resources });
    let metadata = json!({ "name": name, "labels": volume.labels, "annotations": annotations });
    json!({ "apiVersion": "v1", "kind": CLAIM, "metadata": metadata, "spec": spec }).to_string()
}

/// Replaces lost claims by empty ones. Their PersistentVolumes are retained, in case the disk comes back.
pub(super) async fn replace(kubectl: &Kubectl, ledger: &Ledger, claims: &[String]) -> Result<(), Failure> {
    let snapshot = Snapshot::take(kubectl).await?;
    let pods = snapshot.of_kind("Pod").filter(|pod| claims.iter().any(|claim| pod.mounts(claim)));
    let mut objects: Vec<String> = pods.map(Object::reference).collect();
    for claim in claims.iter().filter_map(|claim| snapshot.find(CLAIM, claim)) {
        if let Some(volume) = claim.spec["volumeName"].as_str() {
            let patch = json!({ "spec": { "persistentVolumeReclaimPolicy": "Retain" } });
            kubectl.patch(&format!("persistentvolume/{volume}"), &patch).await?;
        }
        objects.insert(0, claim.reference());
    }
    kubectl.delete_and_wait(&objects, SHUTDOWN).await?;
    for (name, volume) in ledger.volumes.iter().filter(|(name, _)| claims.contains(name)) {
        kubectl.create(&claim_object(&kubectl.namespace, name, volume)).await?;
    }
    Ok(())
}

/// Makes sure that neither Helm nor Kubernetes deletes a claim when a release changes.
pub(super) async fn protect(kubectl: &Kubectl, snapshot: &Snapshot, release: &str) -> Result<(), Failure> {
    let sets = snapshot.of_kind("StatefulSet").filter(|set| set.release() == Some(release));
    let sets: Vec<&Object> = sets.collect();
    for set in sets.iter().filter(|set| deletes_claims(set)) {
        kubectl.patch(&set.reference(), &json!({ "spec": { RETENTION: retain() } })).await?;
    }
    for claim in snapshot.claims() {
        if claim.release() == Some(release) && claim.annotation(POLICY) != Some("keep") {
            kubectl.patch(&claim.reference(), &keep()).await?;
        }
        if sets.iter().any(|set| claim.owner("StatefulSet") == Some(set.name())) {
            kubectl.patch(&claim.reference(), &json!({ "metadata": { "ownerReferences": null } })).await?;
        }
    }
    Ok(())
}

/// Gives the StatefulSets of a release the volume sizes and the pod names of a version. `grow`: their claims too.
pub(super) async fn fit(
    kubectl: &Kubectl,
    snapshot: &Snapshot,
    release: &str,
    record: &VersionRecord,
    grow: bool,
) -> Result<(), Failure> {
    let known = record.known(&kubectl.namespace);
    let generated = release == kubectl.namespace || release == stores(&kubectl.namespace);
    for (name, service) in record.application.parts().filter(|(_, one)| generated && one.data.is_some()) {
        let Some(set) = snapshot.find("StatefulSet", name).filter(|set| set.release() == Some(release)) else {
            continue;
        };
        let mut spec = set.spec.clone();
        let size = service.data.as_ref().and_then(|data| canonical_quantity(&known.plainly(&data.size)));
        let size_of = |claim: &Value| claim["resources"]["requests"]["storage"].as_str().and_then(parse_quantity);
        if let Some(size) =
            size.filter(|size| size_of(&set.spec["volumeClaimTemplates"][0]["spec"]) != parse_quantity(size))
        {
            let of_set = |claim: &&Object| set.mounts(claim.name()) && !is_backup_claim(&kubectl.namespace, claim);
            let patch = json!({ "spec": { "resources": { "requests": { "storage": size } } } });
            for claim in
                snapshot.claims().filter(of_set).filter(|claim| grow && size_of(&claim.spec) < parse_quantity(&size))
            {
                kubectl.patch(&claim.reference(), &patch).await?;
            }
            if let Some(storage) = spec.pointer_mut("/volumeClaimTemplates/0/spec/resources/requests/storage") {
                *storage = json!(size);
            }
        }
        let governing = governing_service(name, service);
        if spec["serviceName"].as_str().is_some_and(|own| own != governing) {
            spec["serviceName"] = json!(governing);
            spec["podManagementPolicy"] = json!(if service.stable_names { "Parallel" } else { "OrderedReady" });
        }
        if spec == set.spec {
            continue;
        }
        // These fields of a StatefulSet cannot be changed, so a new one takes over its pods.
        let metadata = json!({ "name": name, "labels": set.metadata.labels, "annotations": set.metadata.annotations });
        let object = json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata, "spec": spec });
        kubectl
            .run(
                &kubectl
                    .command_with(["replace", "--force", "--cascade=orphan", "--filename", "-"], &object.to_string()),
            )
            .await?;
    }
    Ok(())
}

/// Deletes the namespace. An account that may not do that deletes what the application has in it, the ledger last.
pub(super) async fn delete_all(kubectl: &Kubectl, ledger: &Ledger) -> Result<(), Failure> {
    let name = kubectl.namespace.as_str();
    match kubectl.delete_and_wait(&[format!("namespace/{name}")], SHUTDOWN).await {
        Err(failure) if super::kubectl::is_status(&failure, "Forbidden") => {}
        deleted => return deleted,
    }
    let mut objects: Vec<String> =
        owned(name, &Snapshot::take(kubectl).await?, ledger).keys().map(|claim| format!("pvc/{claim}")).collect();
    for secret in kubectl.list::<Object>(&["secrets"]).await? {
        let release = secret.release().or(secret.label("name").filter(|_| secret.label("owner") == Some("helm")));
        let own = secret.label(INSTANCE) == Some(name)
            || release.is_some_and(|release| ledger.releases.contains_key(release));
        objects.extend((own && secret.name() != storage::SECRET).then(|| secret.reference()));
    }
    objects.extend([format!("configmap/{name}-change"), format!("secret/{}", storage::SECRET)]);
    kubectl.delete(&["pods", "--selector", super::data::HELPER]).await?;
    kubectl.delete_and_wait(&objects, SHUTDOWN).await
}

#[cfg(test)]
mod tests {
    use super::super::objects::tests::object;
    use super::*;
    use crate::ledger::{OwnedRelease, ReleaseState};

    #[test]
    fn every_volume_is_covered_or_named() {
        let set = |name: &str, release: &str| {
            let templates = json!({ "volumeClaimTemplates": [{ "metadata": { "name": "data" } }] });
            object("StatefulSet", json!({ "name": name, "annotations": { RELEASE: release } }), templates, json!({}))
        };
        let claim = |name: &str, instance: &str| {
            object(
                CLAIM,
                json!({ "name": name, "labels": { INSTANCE: instance } }),
                json!({}),
                json!({ "phase": "Bound" }),
            )
        };
        let mut objects =
            vec![set("db", "shop-stores"), set("cache", "shop-stores"), set("web", "shop"), claim("theirs", "other")];
        objects.extend(["data-db-0", "data-cache-0", "data-web-0", "db-backups"].map(|name| claim(name, "shop")));
        let release = |role| OwnedRelease { role, state: ReleaseState::Unknown };
        let releases =
            [("shop".to_owned(), release(Role::Service)), ("shop-stores".to_owned(), release(Role::Store))].into();
        let dump = Dump {
            store: "db".into(),
            release: "shop-stores".into(),
            pod: "db-0".into(),
            restore: vec!["x".into()],
            ..Dump::default()
        };
        let (snapshot, ledger) = (Snapshot(objects), Ledger { releases, ..Ledger::default() });
        let covered = |stopped| {
            let found = coverage(
                "shop",
                &snapshot,
                &ledger,
                &Version { dumps: vec![dump.clone()], ..Version::default() },
                stopped,
            );
            let left_out = found.left_out.iter().map(|line| line.split(' ').nth(2).unwrap().to_owned());
            (
                found.parts.iter().map(BackupPart::key).collect::<Vec<_>>().join(" "),
                left_out.collect::<Vec<_>>().join(" "),
            )
        };
        assert_eq!(covered(false), ("store/db volume/data-web-0".into(), "theirs data-cache-0".into()));
        assert_eq!(covered(true), ("store/db volume/data-cache-0 volume/data-web-0".into(), "theirs".into()));
    }

    #[test]
    fn a_volume_of_a_zone_is_not_lost_with_a_node() {
        let nodes = |key: &str| {
            let terms = json!([{ "matchExpressions": [{ "key": key, "operator": "In", "values": ["node1"] }] }]);
            let spec = json!({ "claimRef": { "namespace": "shop", "name": "db" }, "nodeAffinity": { "required": { "nodeSelectorTerms": terms } } });
            local_volume(&object("PersistentVolume", json!({}), spec, json!({ "phase": "Bound" })))
                .map(|volume| volume.nodes)
        };
        assert_eq!(nodes("kubernetes.io/hostname"), Some(vec!["node1".to_owned()]));
        assert_eq!(nodes("topology.kubernetes.io/zone"), None);
    }
}
