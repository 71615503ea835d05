//! Derives a ledger for an application that `kk` deployed before it kept one (4f0cbc98). That release stored a record in each revision of
//! the application's Helm release, and an unfinished change in a ConfigMap. The first change saves the derived ledger.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use serde::Deserialize;
use serde_json::Value;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::helm::{self, Record, Revisions};
use super::objects::Object;
use super::{Kubectl, Secrets, Snapshot, jobs, volumes};
use crate::application::{Back, VersionRecord};
use crate::host::Script;
use crate::install::application::{self, of_chart, stores};
use crate::ledger::{
    Attempt, AttemptState, Backup, BackupFile, BackupPart, Credential, Data, Deployment, Dump, Failure, Goal,
    Installed, Job, KEPT, Ledger, Migration, OwnedRelease, Pending, Purpose, ReleaseDigest, ReleaseState, Role, Stores,
    Version,
};

#[derive(Clone, Debug, Deserialize)]
struct OldRecord {
    #[serde(flatten)]
    record: VersionRecord,
    before: Option<Before>,
}

#[derive(Clone, Debug, Deserialize)]
struct Before {
    version: String,
    revision: u32,
    #[serde(default)]
    charts: BTreeMap<String, u32>,
    backup: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct OldChange {
    way: String,
    record: OldRecord,
    #[serde(default)]
    with_data: bool,
}

#[derive(Debug)]
struct OldRevision {
    status: String,
    made: i64,
    record: OldRecord,
}

/// The state that the older release left in the namespace.
#[derive(Debug, Default)]
struct Remains {
    history: BTreeMap<u32, OldRevision>,
    revisions: Revisions,
    stores_digest: Option<String>,
    /// The ConfigMap of an unfinished change.
    change: Value,
    snapshot: Snapshot,
    /// Store → file name → time; only for backup volumes that could be read.
    files: BTreeMap<String, BTreeMap<String, i64>>,
}

pub async fn take_over(kubectl: &Kubectl, secrets: &Secrets) -> Result<Ledger, Failure> {
    let name = &kubectl.namespace;
    let (selector, change) = (format!("owner=helm,name={name}"), format!("configmap/{name}-change"));
    let (own, change) = (["secrets", "--selector", &selector], [change.as_str()]);
    let (own, change, revisions, snapshot) = tokio::try_join!(
        kubectl.list::<Value>(&own),
        kubectl.get(&change),
        helm::revisions(kubectl),
        Snapshot::take(kubectl)
    )?;
    let history = own.iter().filter_map(old_revision).collect();
    let mut remains =
        Remains { history, revisions, change: change.unwrap_or_default(), snapshot, ..Remains::default() };
    if let Some((revision, _)) = remains.revisions.get(&stores(name)).and_then(BTreeMap::last_key_value) {
        remains.stores_digest = Record::read(kubectl, &stores(name), *revision).await?.digest().map(str::to_owned);
    }
    for pod in remains.snapshot.live_pods() {
        let Some(store) = pod.owner("StatefulSet").filter(|store| pod.mounts(&format!("{store}-backups"))) else {
            continue;
        };
        let list = [
            "sh",
            "-c",
            "cd /kk-backups && for file in *; do [ ! -s \"$file\" ] || stat -c '%Y %n' -- \"$file\" || exit; done",
        ];
        let command = kubectl.command(super::data::exec(pod.name(), store, false, list.map(str::to_owned)));
        let ended = kubectl.machine.run(&Script::calling(&command, Duration::from_secs(60))).await?;
        let file =
            |line: &str| line.split_once(' ').and_then(|(time, file)| Some((file.to_owned(), time.parse().ok()?)));
        remains
            .files
            .extend((ended.status == 0).then(|| (store.to_owned(), ended.stdout.lines().filter_map(file).collect())));
    }
    Deriver { name, secrets, remains: &remains }.ledger()
}

fn old_revision(secret: &Value) -> Option<(u32, OldRevision)> {
    let metadata = &secret["metadata"];
    let record =
        OldRecord::deserialize(&Record::decode(secret["data"]["release"].as_str()?)?.0["config"]["kk"]).ok()?;
    let made = OffsetDateTime::parse(metadata["creationTimestamp"].as_str()?, &Rfc3339).ok()?.unix_timestamp();
    let status = metadata["labels"]["status"].as_str()?.to_owned();
    Some((metadata["labels"]["version"].as_str()?.parse().ok()?, OldRevision { status, made, record }))
}

/// The older release recorded no digests. The revision distinguishes two states of a Helm release just as well.
fn installed(revision: u32) -> Installed {
    Installed { digest: format!("revision-{revision}"), revision }
}

fn data_of(version: &Version) -> Data {
    Data {
        exists: true,
        version: Some(version.data_version()),
        readers: [version.schema.clone()].into(),
        ..Data::default()
    }
}

struct Deriver<'a> {
    name: &'a str,
    secrets: &'a Secrets,
    remains: &'a Remains,
}

impl Deriver<'_> {
    fn ledger(&self) -> Result<Ledger, Failure> {
        let Remains { history, change, snapshot, .. } = self.remains;
        let unreadable = |_| Failure::new(format!("the ConfigMap {}-change is damaged", self.name));
        let pending: Option<OldChange> =
            change["data"]["change"].as_str().map(serde_json::from_str).transpose().map_err(unreadable)?;
        let mut ledger = Ledger { attempts: self.attempts(), ..Ledger::default() };
        self.add_releases(&mut ledger, pending.as_ref());
        let newest_charts =
            ledger.releases.iter().filter(|(name, release)| release.role == Role::Service && *name != self.name);
        let newest_charts = newest_charts
            .filter_map(|(name, _)| Some((name.clone(), *self.remains.revisions.get(name)?.keys().last()?)));
        let top = match &pending {
            Some(change) => change.record.before.as_ref().map(|before| (before.revision, before.charts.clone())),
            None => history
                .iter()
                .rev()
                .find(|(_, one)| one.status == "deployed")
                .map(|(number, _)| (*number, newest_charts.collect())),
        };
        for (number, charts) in self.chain(top).into_iter().rev() {
            let Some(old) = history.get(&number) else { continue };
            let own = |release: &String| {
                old.record.record.application.charts.iter().any(|chart| of_chart(self.name, &chart.name) == *release)
            };
            let services =
                charts.into_iter().filter(|(release, _)| own(release)).chain([(self.name.to_owned(), number)]);
            let mut deployment = self.deploy(&mut ledger, &old.record, true, true);
            (deployment.since, deployment.services) =
                (Some(old.made), services.map(|(name, number)| (name, installed(number))).collect());
            ledger.deployments.push(deployment);
        }
        if let Some(pending) = &pending {
            self.add_candidate(&mut ledger, pending);
        }
        ledger.removed = ledger.deployments.is_empty() && ledger.candidate.is_none();
        ledger.data.exists |= ledger.removed && snapshot.claims().next().is_some();
        self.add_stores(&mut ledger);
        self.add_backups(&mut ledger, pending.as_ref());
        ledger.volumes = volumes::owned(self.name, snapshot, &ledger);
        Ok(ledger)
    }

    /// Returns the revisions that rollbacks would have restored, newest first, each with the revisions of its charts.
    fn chain(&self, top: Option<(u32, BTreeMap<String, u32>)>) -> Vec<(u32, BTreeMap<String, u32>)> {
        let before = |(number, _): &(u32, _)| {
            let before =
                self.remains.history.get(number)?.record.before.as_ref().filter(|before| before.revision < *number)?;
            Some((before.revision, before.charts.clone()))
        };
        std::iter::successors(top, before).take(KEPT + 1).collect()
    }

    fn version(&self, old: &OldRecord) -> Arc<Version> {
        let mut record = old.record.clone();
        let settings = record.application.secrets_of_stores(&record.known(self.name));
        let oldest =
            |setting: &str| Some((setting.to_owned(), self.secrets.oldest_like(self.name, &record.secret, setting)?));
        record.store_secrets = settings.into_iter().filter_map(oldest).collect();
        let order = record
            .application
            .charts
            .iter()
            .map(|chart| of_chart(self.name, &chart.name))
            .chain([self.name.to_owned()]);
        let services = order.map(|name| ReleaseDigest { name, digest: String::new() }).collect();
        Arc::new(Version { services, ..application::version(self.name, record) })
    }

    /// A deployment of a record, with its effect on the data.
    fn deploy(&self, ledger: &mut Ledger, old: &OldRecord, started: bool, finished: bool) -> Deployment {
        let (version, previous) = (self.version(old), ledger.current().map(|current| current.version.schema.clone()));
        let is_upgrade = old.before.as_ref().is_none_or(|before| before.version != version.name());
        let migration = version.back().filter(|_| started && is_upgrade).map(|back| {
            let before = ledger.data.clone();
            ledger.data.readers.retain(|reader| back == Back::Compatible && Some(reader) == previous.as_ref());
            ledger.data.migrating_to = Some(version.data_version());
            Migration { schema: version.schema.clone(), back, before, finished }
        });
        if finished {
            let data = &mut ledger.data;
            data.version = data.migrating_to.take().or(data.version.take()).or(Some(version.data_version()));
            data.readers.insert(version.schema.clone());
            data.exists = true;
        }
        let backup = old.before.as_ref().and_then(|before| before.backup.clone());
        Deployment { version, since: None, services: BTreeMap::new(), stores: None, backup, migration }
    }

    fn add_candidate(&self, ledger: &mut Ledger, pending: &OldChange) {
        let Remains { history, change, snapshot, .. } = self.remains;
        let (marks, forward) = (&change["metadata"]["annotations"], pending.way == "forward");
        let restored = marks["kk.dev/restored"].is_string();
        let started = if forward { marks["kk.dev/migrated"] == "yes" } else { pending.with_data && !restored };
        // A version's services were installed after its migration had finished.
        let newest = history
            .last_key_value()
            .filter(|(number, _)| pending.record.before.as_ref().is_none_or(|before| **number > before.revision));
        let finished = forward
            && newest.is_some_and(|(_, one)| {
                one.record.record.application.version == pending.record.record.application.version
            });
        ledger.candidate = Some(self.deploy(ledger, &pending.record, started, finished));
        ledger.pending = Some(if forward { Pending::Deploy } else { Pending::Rollback });
        let job = snapshot
            .of_kind("Job")
            .filter(|job| job.label(jobs::MIGRATION).is_some())
            .max_by_key(|job| &job.metadata.creation_timestamp);
        ledger.job = job.map(|job| Job {
            name: job.name().to_owned(),
            reverts: job.name().starts_with(&format!("{}-back-", self.name)),
        });
    }

    fn add_releases(&self, ledger: &mut Ledger, pending: Option<&OldChange>) {
        let records = self.remains.history.values().map(|one| &one.record).chain(pending.map(|change| &change.record));
        let charts =
            records.flat_map(|old| &old.record.application.charts).map(|chart| of_chart(self.name, &chart.name));
        for name in charts.chain([self.name.to_owned(), stores(self.name)]).collect::<BTreeSet<_>>() {
            let Some((revision, status)) = self.remains.revisions.get(&name).and_then(BTreeMap::last_key_value) else {
                continue;
            };
            let role = if name == stores(self.name) { Role::Store } else { Role::Service };
            let digest = self.remains.stores_digest.clone().filter(|_| role == Role::Store && status == "deployed");
            let state = digest.map_or_else(|| installed(*revision), |digest| Installed { digest, revision: *revision });
            ledger.releases.insert(name, OwnedRelease { role, state: ReleaseState::Installed(state) });
        }
    }

    /// The older release never rolled stores back, so they may be newer than every record. Their pods show what runs.
    fn add_stores(&self, ledger: &mut Ledger) {
        let version = ledger.versions().next().cloned();
        // After a removal, the newest Secret is the one that the stores last had.
        let newest = self.secrets.numbered(&format!("{}-settings-", self.name)).pop().filter(|_| version.is_none());
        let kept = newest.iter().flat_map(|(_, secret, values)| values.keys().map(move |setting| (setting, *secret)));
        let kept = kept.filter_map(|(setting, secret)| {
            Some((setting.clone(), self.secrets.oldest_like(self.name, secret, setting)?))
        });
        let credentials =
            ledger.current().map(|one| &one.version).or(version.as_ref()).map(|one| one.credentials.clone());
        let credential = |(setting, secret)| (setting, Credential { secret, changing_to: None });
        ledger.credentials = credentials.unwrap_or_default().into_iter().chain(kept).map(credential).collect();
        let Some(version) = version else { return };
        let image =
            |set: &Object| Some((set.name().to_owned(), set.pod_spec()["containers"][0]["image"].as_str()?.to_owned()));
        let running = self
            .remains
            .snapshot
            .of_role(ledger, Role::Store)
            .into_iter()
            .filter(|set| set.is_rolled_out())
            .filter_map(image);
        ledger.engines = version.engines.clone().into_iter().chain(running).collect();
        let releases = ledger.releases.iter().filter_map(|(name, release)| match (release.role, &release.state) {
            (Role::Store, ReleaseState::Installed(installed)) => Some((name.clone(), installed.clone())),
            _ => None,
        });
        ledger.stores = Some(Stores { version, releases: releases.collect() });
    }

    fn add_backups(&self, ledger: &mut Ledger, pending: Option<&OldChange>) {
        let Remains { history, files, .. } = self.remains;
        let backup = |id: &str, purpose, taken, dump: &Dump, data: Data, version: &str| {
            let files = vec![BackupFile { part: BackupPart::Dump(dump.clone()), size: None, sha256: None }];
            Backup { id: id.to_owned(), purpose, taken, complete: true, version: Some(version.to_owned()), data, files }
        };
        let mut backups: Vec<Backup> = Vec::new();
        for deployment in ledger.deployments.iter().chain(&ledger.candidate) {
            let Some(((id, migration), dump)) =
                deployment.backup.as_ref().zip(deployment.migration.as_ref()).zip(deployment.version.dumps.first())
            else {
                continue;
            };
            // If the volume is unreadable now, trust the record. A restore verifies the file first.
            let taken = files
                .get(&dump.store)
                .map_or(Some(deployment.since.unwrap_or_default()), |files| files.get(id).copied());
            let version = migration.before.version.as_ref().map_or("", |version| &version.application);
            backups.extend(
                taken.map(|taken| backup(id, Purpose::PreUpgrade, taken, dump, migration.before.clone(), version)),
            );
        }
        let records =
            pending.map(|change| &change.record).into_iter().chain(history.values().rev().map(|one| &one.record));
        let dumps: Vec<Dump> = records.flat_map(|old| self.version(old).dumps.clone()).collect();
        for (store, (file, taken)) in
            files.iter().flat_map(|(store, files)| files.iter().map(move |file| (store, file)))
        {
            // Both `before-the-way-back-N` and `before-VERSION-from-N` have the data of revision N.
            let revision = file
                .rsplit_once('-')
                .filter(|_| file.starts_with("before-"))
                .and_then(|(_, number)| history.get(&number.parse().ok()?));
            if let Some((old, dump)) = revision.zip(dumps.iter().find(|dump| dump.store == *store))
                && backups.iter().all(|known| known.id != *file)
                && crate::printable::is_plain(file)
            {
                let version = self.version(&old.record);
                backups.push(backup(file, Purpose::SafetyCopy, *taken, dump, data_of(&version), version.name()));
            }
        }
        backups.sort_by_key(|backup| backup.taken);
        ledger.backups = backups.into_iter().map(Arc::new).collect();
    }

    fn attempts(&self) -> Vec<Attempt> {
        let attempt = |(number, old): (&u32, &OldRevision)| Attempt {
            number: *number,
            id: format!("revision-{number}"),
            goal: Goal::Deploy,
            version: old.record.record.application.version.clone(),
            started: old.made,
            step: String::new(),
            state: match old.status.as_str() {
                "deployed" | "superseded" => AttemptState::Done,
                "failed" => AttemptState::Failed,
                _ => AttemptState::Interrupted,
            },
        };
        self.remains.history.iter().map(attempt).collect()
    }
}

#[cfg(test)]
mod tests {
    use base64::Engine;
    use base64::engine::general_purpose::STANDARD as BASE64;

    use super::*;
    use crate::ledger::{Observed, plan};

    /// The ledger of a namespace that the case `application_released` has saved.
    fn taken_over(sample: &str) -> Ledger {
        let file =
            std::fs::File::open(format!("{}/tests/released/4f0cbc98-{sample}.json.gz", env!("CARGO_MANIFEST_DIR")));
        let objects: Vec<Value> = serde_json::from_reader(flate2::read::GzDecoder::new(file.unwrap())).unwrap();
        let (mut remains, mut secrets) = (Remains::default(), Secrets::default());
        for value in objects {
            let object = Object::deserialize(&value).unwrap();
            if let (Some("helm"), Some(release)) = (object.label("owner"), object.label("name")) {
                let (revision, status) =
                    (object.label("version").unwrap().parse().unwrap(), object.label("status").unwrap());
                remains.revisions.entry(release.to_owned()).or_default().insert(revision, status.to_owned());
                remains.history.extend(old_revision(&value).filter(|_| release == "notes"));
            } else if object.kind == "Secret" {
                let text =
                    |data: &Value| String::from_utf8(BASE64.decode(data.as_str().unwrap()).unwrap()).unwrap().into();
                let values = value["data"].as_object().unwrap().iter().map(|(key, data)| (key.clone(), text(data)));
                secrets.0.insert(object.name().to_owned(), values.collect());
            } else if object.name() == "notes-change" {
                remains.change = value;
            } else {
                remains.snapshot.0.push(object);
            }
        }
        Deriver { name: "notes", secrets: &secrets, remains: &remains }.ledger().unwrap()
    }

    #[test]
    fn an_application_of_4f0cbc98_is_rolled_back_with_a_safety_copy() {
        for (sample, running, pending) in
            [("upgraded", "2.0.0", None), ("half-deployed", "1.0.0", Some(Pending::Deploy))]
        {
            let ledger = taken_over(sample);
            assert_eq!((ledger.running().unwrap().version.name(), &ledger.pending), (running, &pending));
            let plan = plan::rollback(&ledger, &Observed { stores_ready: true, ..Observed::default() }).unwrap();
            let steps = plan.actions.iter().map(|action| action.name()).collect::<Vec<_>>().join(" ");
            assert!(steps.contains("stop backup") && steps.find("backup") < steps.find("restore"), "{sample}: {steps}");
            assert_eq!(plan.version.unwrap().name(), "1.0.0");
        }
    }

    #[test]
    fn data_that_4f0cbc98_has_left_is_known_with_its_password() {
        let ledger = taken_over("removed");
        assert!(ledger.removed && ledger.data.exists);
        assert_eq!(ledger.credentials["password"].secret, "notes-settings-1");
    }
}
