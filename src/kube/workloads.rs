//! Stops, starts and observes the workloads of an application.

use std::time::Duration;

use serde::Serialize;
use serde_json::{Value, json};

use super::kubectl::{Deadline, SHUTDOWN};
use super::objects::Object;
use super::{Application, Snapshot, helm, jobs, start_limit, volumes};
use crate::application::{VersionRecord, duration};
use crate::host::Script;
use crate::install::application::stores;
use crate::ledger::{
    Failure, HelmRevision, HelmStatus, Ledger, Observed, Outcome, ReleaseState, Role, Target, Version,
};
use crate::printable;

/// Annotation with a stopped workload's former replica count, because a different run may restart it.
const REPLICAS: &str = "kk.dev/replicas";
/// Marks a CronJob that `kk` suspended.
const SUSPENDED: &str = "kk.dev/suspended";
/// A node selector that no node matches stops a DaemonSet.
const STOPPED: &str = "kk.dev/stopped";

/// A workload, and how many of its pods are ready.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WorkloadPods {
    pub name: String,
    pub wanted: u64,
    pub ready: u64,
}

fn stop_patch(workload: &Object) -> Option<Value> {
    let annotated =
        |key: &str, value: String, spec: Value| json!({ "metadata": { "annotations": { key: value } }, "spec": spec });
    match (workload.kind.as_str(), workload.pods().0) {
        ("CronJob", _) => {
            (workload.spec["suspend"] != true).then(|| annotated(SUSPENDED, "yes".into(), json!({ "suspend": true })))
        }
        ("DaemonSet", _) => Some(json!({ "spec": { "template": { "spec": { "nodeSelector": { STOPPED: "yes" } } } } })),
        (_, 0) => None,
        (kind, replicas) => {
            let mut spec = json!({ "replicas": 0 });
            // Otherwise Kubernetes deletes the claims of the pods that it stops.
            if kind == "StatefulSet" && volumes::deletes_claims(workload) {
                spec[volumes::RETENTION] = volumes::retain();
            }
            Some(annotated(REPLICAS, replicas.to_string(), spec))
        }
    }
}

fn start_patch(workload: &Object) -> Option<Value> {
    let spec = if workload.pod_spec()["nodeSelector"].get(STOPPED).is_some() {
        json!({ "template": { "spec": { "nodeSelector": { STOPPED: null } } } })
    } else if workload.annotation(SUSPENDED).is_some() {
        json!({ "suspend": false })
    } else {
        let replicas = workload.annotation(REPLICAS)?.parse::<u64>().unwrap_or(1);
        // For a new version, Helm has already set the replicas.
        if workload.pods().0 == 0 { json!({ "replicas": replicas }) } else { json!({}) }
    };
    Some(json!({ "metadata": { "annotations": { REPLICAS: null, SUSPENDED: null } }, "spec": spec }))
}

/// The services and stores that a version generates, with their release and their number of pods.
fn expected(name: &str, record: &VersionRecord) -> Vec<(String, String, u64)> {
    let (spec, known) = (&record.application, record.known(name));
    let wanted = spec.parts().filter(|(_, one)| one.schedule.is_empty() && known.is_wanted(&one.when));
    let release = |part: &str| if spec.stores.contains_key(part) { stores(name) } else { name.to_owned() };
    wanted.map(|(part, one)| (part.clone(), release(part), u64::from(one.replicas(&known)))).collect()
}

impl Snapshot {
    /// The pods of an application. A workload that was deleted or stopped counts as one whose pods are not ready.
    pub fn workload_pods(&self, name: &str, ledger: &Ledger) -> Vec<WorkloadPods> {
        let live = self.owned(ledger).into_iter().filter(|(workload, _)| workload.kind != "CronJob");
        let live = live.map(|(workload, _)| {
            let (wanted, ready) = workload.pods();
            let stopped =
                workload.annotation(REPLICAS).and_then(|replicas| replicas.parse().ok()).filter(|_| wanted == 0);
            WorkloadPods { name: printable::value(workload.name()), wanted: stopped.unwrap_or(wanted), ready }
        });
        let mut all: Vec<WorkloadPods> = live.collect();
        let running = ledger.running().filter(|_| ledger.candidate.is_none());
        for (part, _, wanted) in running.map(|one| expected(name, &one.version.record)).unwrap_or_default() {
            match all.iter_mut().find(|one| one.name == part) {
                Some(one) if one.wanted == 0 => one.wanted = wanted,
                Some(_) => {}
                None => all.push(WorkloadPods { name: part, wanted, ready: 0 }),
            }
        }
        all
    }

    /// Returns the pods and Jobs that must be gone once these workloads are stopped. `all_jobs` includes Jobs that are not migrations.
    fn writers<'a>(&'a self, stopped: &[&Object], all_jobs: bool) -> Vec<&'a Object> {
        let writes = |pod: &&Object| {
            stopped.iter().any(|workload| workload.controls(pod))
                || jobs::is_migration_pod(pod)
                || (all_jobs && (pod.owner("Job").is_some() || pod.label(super::data::HELPER).is_some()))
        };
        // Until a workload's controller has observed the change, it may still create a pod.
        let unseen = self.workloads().filter(|one| one.kind != "CronJob" && !one.is_observed());
        let unseen = unseen.filter(|one| stopped.iter().any(|workload| workload.reference() == one.reference()));
        let migrations = self.of_kind("Job").filter(|job| job.label(jobs::MIGRATION).is_some());
        self.live_pods().filter(writes).chain(migrations).chain(unseen).collect()
    }
}

impl Application {
    /// Returns the observed state for the planners, and the snapshot that it was read from.
    pub async fn observed(&self, ledger: &Ledger) -> Result<(Observed, Snapshot), Failure> {
        let kubectl = &self.kubectl;
        let (snapshot, revisions) = tokio::try_join!(Snapshot::take(kubectl), helm::revisions(kubectl))?;
        let running = ledger.running().filter(|_| ledger.pending.is_none());
        let expected = running.map(|one| expected(self.name(), &one.version.record)).unwrap_or_default();
        let is_missing = |(part, _, pods): &(String, String, u64)| {
            *pods > 0 && snapshot.workloads().all(|one| one.name() != part || one.pods().0 == 0)
        };
        let mut observed = Observed::default();
        for (name, (revision, status)) in revisions.iter().filter_map(|(name, all)| Some((name, all.last_key_value()?)))
        {
            // A deployment repairs a workload that was deleted or scaled to zero.
            let incomplete = expected.iter().any(|part| part.1 == *name && is_missing(part));
            let status = match status.as_str() {
                "deployed" if !incomplete => HelmStatus::Deployed,
                "uninstalled" => HelmStatus::Uninstalled,
                _ => HelmStatus::Other,
            };
            let unknown = ledger
                .releases
                .get(name)
                .is_some_and(|one| one.role == Role::Store && one.state == ReleaseState::Unknown);
            let digest = match unknown {
                true => helm::Record::read(kubectl, name, *revision).await?.digest().map(str::to_owned),
                false => None,
            };
            observed.releases.insert(name.clone(), HelmRevision { revision: *revision, status, digest });
        }
        let stores = snapshot.of_role(ledger, Role::Store);
        observed.stores_ready =
            !stores.is_empty() && stores.iter().all(|one| one.is_rolled_out() && start_patch(one).is_none());
        let job = ledger.job.as_ref().and_then(|job| snapshot.find("Job", &job.name));
        observed.job_alive = job.is_some_and(|job| !jobs::has_failed(job) && job.metadata.deletion_timestamp.is_none());
        observed.volumes = volumes::owned(self.name(), &snapshot, ledger);
        Ok((observed, snapshot))
    }

    /// Ends migration Jobs. With `claims`, also stops all services and the stores that mount one of them. Waits until no pod is left.
    pub(super) async fn stop(&self, ledger: &Ledger, claims: Option<&[String]>) -> Result<bool, Failure> {
        let (kubectl, mut deadline, mut changed) = (&self.kubectl, Deadline::after(SHUTDOWN), false);
        let first = Snapshot::take(kubectl).await?;
        let stops = |(workload, role): &(&Object, Role)| {
            claims.is_some_and(|claims| *role == Role::Service || claims.iter().any(|claim| workload.mounts(claim)))
        };
        let stopped: Vec<&Object> =
            first.owned(ledger).into_iter().filter(stops).map(|(workload, _)| workload).collect();
        changed |= self.patch_all(&stopped, stop_patch).await?;
        if first.of_kind("Job").any(|job| job.label(jobs::MIGRATION).is_some()) {
            kubectl.delete(&["jobs", "--selector", jobs::MIGRATION, "--cascade=foreground"]).await?;
            changed = true;
        }
        if claims.is_some() && first.live_pods().any(|pod| pod.label(super::data::HELPER).is_some()) {
            kubectl.delete(&["pods", "--selector", super::data::HELPER]).await?;
        }
        if !changed && first.writers(&stopped, claims.is_some()).is_empty() {
            return Ok(false);
        }
        loop {
            let waited = deadline.wait().await;
            let snapshot = Snapshot::take(kubectl).await?;
            let writers = snapshot.writers(&stopped, claims.is_some());
            if writers.is_empty() {
                return Ok(true);
            } else if !waited {
                let node =
                    |one: &Object| one.spec["nodeName"].as_str().map(|node| format!(" ({node})")).unwrap_or_default();
                let names = writers.iter().map(|one| printable::value(&format!("{}{}", one.reference(), node(one))));
                let message = format!("these have not stopped within {} s, and may still write", SHUTDOWN.as_secs());
                return Err(Failure::new(message).details(names));
            }
        }
    }

    /// Starts the stopped workloads of a role, and waits until all are ready.
    pub(super) async fn start(&self, ledger: &Ledger, role: Role, version: &Version) -> Result<Outcome, Failure> {
        let limit = start_limit(&version.record);
        let (mut deadline, mut changed) = (Deadline::after(limit), false);
        loop {
            let snapshot = Snapshot::take(&self.kubectl).await?;
            let workloads = snapshot.of_role(ledger, role);
            let acted = self.patch_all(&workloads, start_patch).await? | self.unstick(&snapshot, &workloads).await?;
            changed |= acted;
            if !acted && workloads.iter().all(|workload| workload.is_rolled_out()) {
                return Ok(Outcome::Started { changed, volumes: volumes::owned(self.name(), &snapshot, ledger) });
            }
            if !deadline.wait().await {
                let waiting: Vec<&Object> = workloads.into_iter().filter(|one| !one.is_rolled_out()).collect();
                return Err(self.not_ready(&snapshot, &waiting, limit).await);
            }
        }
    }

    /// Replaces the pods of these workloads, as `kubectl rollout restart` does, and waits until they are ready.
    pub(super) async fn restart(&self, names: &[String], ledger: &Ledger, version: &Version) -> Result<(), Failure> {
        let chosen = |snapshot: &Snapshot| -> Vec<Object> {
            let owned = snapshot.owned(ledger).into_iter().map(|(workload, _)| workload);
            owned.filter(|one| one.kind != "CronJob" && names.iter().any(|name| name == one.name())).cloned().collect()
        };
        let annotations = json!({ "kubectl.kubernetes.io/restartedAt": crate::quantity::moment(Target::now(self)) });
        let patch = json!({ "spec": { "template": { "metadata": { "annotations": annotations } } } });
        for workload in chosen(&Snapshot::take(&self.kubectl).await?) {
            if workload.partition().is_none() {
                return Err(Failure::new(format!(
                    "{} has the update strategy OnDelete: delete its pods yourself",
                    workload.name()
                )));
            }
            self.kubectl.patch(&workload.reference(), &patch).await?;
        }
        let limit = start_limit(&version.record);
        let mut deadline = Deadline::after(limit);
        loop {
            let snapshot = Snapshot::take(&self.kubectl).await?;
            let workloads = chosen(&snapshot);
            let waiting: Vec<&Object> = workloads.iter().filter(|one| !one.is_rolled_out()).collect();
            if !self.unstick(&snapshot, &waiting).await? && waiting.is_empty() {
                return Ok(());
            } else if !deadline.wait().await {
                return Err(self.not_ready(&snapshot, &waiting, limit).await);
            }
        }
    }

    async fn not_ready(&self, snapshot: &Snapshot, waiting: &[&Object], limit: Duration) -> Failure {
        let names: Vec<String> = waiting.iter().map(|one| printable::value(one.name())).collect();
        let failure = Failure::new(format!("not ready within {} s: {}", limit.as_secs(), names.join(", ")));
        failure.details(self.diagnose(snapshot, waiting, false).await)
    }

    pub(super) async fn restart_stores(&self, ledger: &Ledger) -> Result<(), Failure> {
        let snapshot = Snapshot::take(&self.kubectl).await?;
        let stores = snapshot.of_role(ledger, Role::Store);
        let pods = snapshot.live_pods().filter(|pod| stores.iter().any(|store| store.controls(pod)));
        let names: Vec<String> = pods.map(Object::reference).collect();
        if names.is_empty() {
            return Ok(());
        }
        self.kubectl.delete_and_wait(&names, SHUTDOWN).await?;
        // A workload's status lags behind its pods.
        tokio::time::sleep(Duration::from_secs(1)).await;
        Ok(())
    }

    /// Replaces stuck pods of a release while Helm waits for it. Returns only on failure.
    pub(super) async fn keep_unsticking(&self, release: &str) -> Failure {
        loop {
            tokio::time::sleep(Duration::from_secs(5)).await;
            let unstuck = async {
                let snapshot = Snapshot::take(&self.kubectl).await?;
                let workloads: Vec<&Object> =
                    snapshot.workloads().filter(|one| one.release() == Some(release)).collect();
                self.unstick(&snapshot, &workloads).await
            };
            if let Err(failure) = unstuck.await {
                return failure;
            }
        }
    }

    /// Requests the page of the vendor's check through the API server, because hosts may have no HTTP client.
    pub(super) async fn check(&self, record: &VersionRecord, ledger: &Ledger) -> Result<(), Failure> {
        let spec = &record.application;
        let Some((check, port)) = spec.check.as_ref().zip(spec.check_port()) else { return Ok(()) };
        let path = format!("/api/v1/namespaces/{}/services/{}:{port}/proxy{}", self.name(), check.service, check.path);
        let script =
            Script::calling(&format!("{} >/dev/null", self.kubectl.command(["get", "--raw", &path])), SHUTDOWN);
        let limit = duration::or(&check.within, duration::CHECK);
        let mut deadline = Deadline::after(limit);
        let said = loop {
            match self.kubectl.machine.run(&script).await? {
                ended if ended.status == 0 => return Ok(()),
                ended if !deadline.wait().await => break ended.stderr,
                _ => {}
            }
        };
        let message = format!("{} of {} has not answered within {} s", check.path, check.service, limit.as_secs());
        let failure = self.kubectl.confirm(Failure::new(message).details(self.quoted(&said))).await;
        let Ok(snapshot) = Snapshot::take(&self.kubectl).await else { return Err(failure) };
        let mut services = snapshot.of_role(ledger, Role::Service);
        // A chart's Service may be named differently from its workload.
        services.retain(|service| service.name() == check.service || !spec.services.contains_key(&check.service));
        Err(failure.details(self.diagnose(&snapshot, &services, true).await))
    }

    pub(super) async fn prune(&self, ledger: &Ledger) -> Result<(), Failure> {
        let (kubectl, legacy) = (&self.kubectl, format!("configmap/{}-change", self.name()));
        let (jobs, legacy) = (["jobs", "--selector", jobs::MIGRATION], [legacy.as_str()]);
        tokio::try_join!(kubectl.delete(&jobs), kubectl.delete(&legacy), helm::prune(kubectl, ledger)).map(drop)
    }

    async fn unstick(&self, snapshot: &Snapshot, workloads: &[&Object]) -> Result<bool, Failure> {
        let stuck: Vec<String> =
            workloads.iter().flat_map(|set| snapshot.stuck_pods(set)).map(Object::reference).collect();
        if !stuck.is_empty() {
            self.kubectl.delete(&stuck.iter().map(String::as_str).collect::<Vec<_>>()).await?;
        }
        Ok(!stuck.is_empty())
    }

    /// Returns whether any workload had a patch.
    async fn patch_all(&self, workloads: &[&Object], patch: fn(&Object) -> Option<Value>) -> Result<bool, Failure> {
        let patches: Vec<(String, Value)> =
            workloads.iter().filter_map(|one| Some((one.reference(), patch(one)?))).collect();
        for batch in patches.chunks(4) {
            let calls: Vec<_> = batch.iter().map(|(object, patch)| self.kubectl.patch(object, patch)).collect();
            futures::future::try_join_all(calls).await?;
        }
        Ok(!patches.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::super::objects::tests::{object, pod};
    use super::*;

    #[test]
    fn an_evicted_pod_is_no_writer_and_a_terminating_migration_is_one() {
        let web = object("Deployment", json!({ "name": "web" }), json!({ "replicas": 0 }), json!({}));
        let migration = json!({ "app.kubernetes.io/name": "migrate", "job-name": "migrate-1" });
        let snapshot = Snapshot(vec![
            pod("evicted", ("ReplicaSet", "web-1"), json!({}), json!({ "phase": "Failed" })),
            pod("web", ("ReplicaSet", "web-1"), json!({}), json!({ "phase": "Running" })),
            pod("orphan", ("None", ""), migration, json!({ "phase": "Running" })),
            pod("nightly", ("Job", "nightly-1"), json!({}), json!({ "phase": "Pending" })),
            pod("db-0", ("StatefulSet", "db"), json!({}), json!({ "phase": "Running" })),
        ]);
        let names = |stopped: &[&Object], jobs| {
            snapshot.writers(stopped, jobs).into_iter().map(Object::name).collect::<Vec<_>>()
        };
        assert_eq!(names(&[&web], true), ["web", "orphan", "nightly"]);
        assert_eq!(names(&[], false), ["orphan"]);
    }

    #[test]
    fn stopping_a_statefulset_never_deletes_its_claims() {
        let spec = json!({ "replicas": 2, volumes::RETENTION: { "whenScaled": "Delete", "whenDeleted": "Retain" } });
        let patch = stop_patch(&object("StatefulSet", json!({}), spec, json!({}))).unwrap();
        assert_eq!(patch["spec"], json!({ "replicas": 0, volumes::RETENTION: volumes::retain() }));
        let stopped = object("StatefulSet", patch["metadata"].clone(), patch["spec"].clone(), json!({}));
        assert_eq!(
            (stop_patch(&stopped), start_patch(&stopped).unwrap()["spec"].clone()),
            (None, json!({ "replicas": 2 }))
        );
    }
}
