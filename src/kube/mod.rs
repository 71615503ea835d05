//! One application in its namespace. Executes the individual actions of a [`crate::ledger::Plan`] with kubectl and Helm, on a control plane
//! or on this machine. Does not decide their order.
//!
//! Every query has three results: yes, no, and no response. No response is a [`Failure`] that is not `certain`, and stops the run.

mod data;
mod diagnose;
mod dry_run;
mod helm;
mod jobs;
mod kubectl;
mod legacy;
mod monitoring;
mod objects;
mod observe;
pub mod probe;
mod secrets;
mod site_secrets;
mod storage;
pub mod volumes;
mod workloads;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use ring::rand::{SecureRandom, SystemRandom};
use secrecy::SecretString;
use serde_json::Value;
use time::OffsetDateTime;

pub use data::{ArchiveSource, Export, Exported, Opener};
pub use kubectl::Kubectl;
pub use monitoring::{AlertState, AlertStatus};
pub use objects::Snapshot;
pub use observe::{LineSink, LogOptions, MOST_FOLLOWED, PodStatus};
pub use secrets::Secrets;
pub use site_secrets::PULL as PULL_SECRET;
pub use storage::{ArchiveEntry, ArchiveLog, FailedBackup, Stored};
pub use workloads::WorkloadPods;

use crate::application::objects::{ClusterFacts, node_service};
use crate::application::{VersionRecord, duration};
use crate::event::{Event, Events};
use crate::install::certs::Pair;
use crate::install::release::Release;
use crate::ledger::{Action, Failure, Goal, Ledger, Observed, Outcome, Plan, Role, Target, Version};

/// The inputs that a deployment takes from its bundle.
#[derive(Default)]
pub struct Delivery {
    pub releases: BTreeMap<String, Release>,
    /// The objects of the stores and services that `kk` generates.
    pub objects: Vec<Value>,
    /// Secrets to create, as JSON.
    pub secrets: Vec<SecretString>,
    /// All settings Secrets in the cluster, once `secrets` are created.
    pub values: Secrets,
    /// The image pull credentials, in Docker's format.
    pub pull: Option<SecretString>,
    /// Whether pods need pull credentials, including ones stored by an earlier deployment.
    pub has_pull_secret: bool,
    /// For the addresses that are served over HTTPS.
    pub certificate: Option<Pair>,
    /// Whether the cluster is known to have no ingress controller.
    pub lacks_ingress: bool,
    /// `v1.34.3`
    pub kubernetes: String,
    pub cluster: ClusterFacts,
}

/// An application on a cluster.
pub struct Application {
    pub kubectl: Kubectl,
    pub stored: Stored,
    pub secrets: Secrets,
    pub delivery: Delivery,
    /// Whether the dry run has passed already.
    pub validated: bool,
    /// The backup that is restored, if it is outside the cluster.
    pub source: Option<ArchiveSource>,
    /// The destination of a backup outside the cluster.
    pub export: Option<Export>,
    pub exported: Option<Exported>,
    events: Events,
}

impl Application {
    /// Reads the application's ledger, or derives one from what an earlier release of `kk` left. `None`: there is no such application.
    pub async fn load(kubectl: Kubectl, events: Events) -> Result<(Self, Option<Ledger>), Failure> {
        let ((stored, ledger), secrets) = tokio::try_join!(Stored::read(&kubectl), Secrets::read(&kubectl))?;
        let ledger = match ledger {
            None if !secrets.is_empty() => Some(legacy::take_over(&kubectl, &secrets).await?),
            ledger => ledger,
        };
        let (delivery, validated) = (Delivery::default(), false);
        let application =
            Self { kubectl, stored, secrets, delivery, validated, source: None, export: None, exported: None, events };
        Ok((application, ledger))
    }

    /// The application's name at the site, which is also that of its namespace.
    pub fn name(&self) -> &str {
        &self.kubectl.namespace
    }

    async fn install(&self, release: &str, role: Role, version: &Version, ledger: &Ledger) -> Result<Outcome, Failure> {
        let wanted = self.delivery.releases.get(release);
        let wanted = wanted.ok_or_else(|| Failure::new(format!("the bundle has no release {release}")))?;
        self.prepare_release(release, version, ledger, true).await?;
        // Chart hooks expect Helm to wait. For its own objects kk does the waiting, to report failures in more detail.
        let is_chart = release != self.name() && release != crate::install::application::stores(self.name());
        if is_chart {
            self.let_chart_pull(wanted).await?;
        }
        let installed = tokio::select! {
            installed = helm::install(&self.kubectl, wanted, is_chart) => installed,
            failure = self.keep_unsticking(release), if is_chart => Err(failure),
        };
        match installed {
            Err(failure) if failure.certain && is_chart => Err(self.explain(failure, ledger, role).await),
            installed => installed.map(Outcome::Revision),
        }
    }

    /// Protects the release's claims, and gives its StatefulSets the volume sizes of a version.
    async fn prepare_release(
        &self,
        release: &str,
        version: &Version,
        ledger: &Ledger,
        grow: bool,
    ) -> Result<Snapshot, Failure> {
        self.free_node_ports(release, version, ledger).await?;
        let snapshot = Snapshot::take(&self.kubectl).await?;
        volumes::protect(&self.kubectl, &snapshot, release).await?;
        volumes::fit(&self.kubectl, &snapshot, release, &version.record, grow).await?;
        Ok(snapshot)
    }

    /// Helm deletes a Service only after it has changed the others, which may need its node ports.
    async fn free_node_ports(&self, release: &str, version: &Version, ledger: &Ledger) -> Result<(), Failure> {
        let (name, stores) = (self.name(), crate::install::application::stores(self.name()));
        let of = |version: &Version| -> Vec<String> {
            let (spec, known) = (&version.record.application, version.record.known(name));
            let own = [(name, &spec.services), (&stores, &spec.stores)].into_iter().filter(|(own, _)| *own == release);
            own.flat_map(|(_, all)| all).filter_map(|(name, service)| node_service(name, service, &known)).collect()
        };
        let wanted = of(version);
        let gone: Vec<String> = ledger.versions().flat_map(|one| of(one)).filter(|one| !wanted.contains(one)).collect();
        match gone.is_empty() {
            true => Ok(()),
            false => {
                self.kubectl
                    .delete(&["services"].into_iter().chain(gone.iter().map(String::as_str)).collect::<Vec<_>>())
                    .await
            }
        }
    }

    async fn roll_back(
        &self,
        release: &str,
        revision: u32,
        version: &Version,
        ledger: &Ledger,
    ) -> Result<Outcome, Failure> {
        let snapshot = self.prepare_release(release, version, ledger, false).await?;
        helm::roll_back(&self.kubectl, &snapshot, release, revision, start_limit(&version.record))
            .await
            .map(Outcome::Revision)
    }
}

/// Returns the timeout for services and stores to become ready.
fn start_limit(record: &VersionRecord) -> Duration {
    duration::or(&record.application.within, duration::START)
}

/// Returns the timeout for a migration, a backup or a restore.
fn data_limit(version: Option<&Arc<Version>>) -> Duration {
    let migrate = version.and_then(|version| version.record.application.migrate.as_ref());
    migrate.map_or(duration::MIGRATION, |migrate| duration::or(&migrate.within, duration::MIGRATION))
}

fn changed(changed: bool) -> Outcome {
    if changed { Outcome::Changed } else { Outcome::Unchanged }
}

fn random() -> u16 {
    let mut bytes = [0; 2];
    // Without randomness, the time in an ID still distinguishes attempts.
    let _ = SystemRandom::new().fill(&mut bytes);
    u16::from_be_bytes(bytes)
}

impl Target for Application {
    async fn save(&mut self, ledger: &Ledger) -> Result<(), Failure> {
        self.stored.save_ledger(&self.kubectl, ledger).await
    }

    async fn observe(&mut self, ledger: &Ledger) -> Result<Observed, Failure> {
        self.observed(ledger).await.map(|(observed, _)| observed)
    }

    async fn perform(&mut self, action: &Action, plan: &Plan, ledger: &Ledger) -> Result<Outcome, Failure> {
        let unknown = Arc::new(Version::default());
        let version = plan.version.as_ref().or(ledger.versions().next()).unwrap_or(&unknown);
        let done = |()| Outcome::Changed;
        match action {
            Action::Validate => self.validate_once(version, plan, ledger).await.map(|()| Outcome::Unchanged),
            Action::Verify(backup) => self.verify(backup, ledger).await.map(|()| Outcome::Unchanged),
            Action::CreateSecrets => {
                self.secrets.0.extend(self.delivery.values.0.clone());
                self.create_secrets().await.map(changed)
            }
            Action::StopJobs => self.stop(ledger, None).await.map(changed),
            Action::Stop { claims } => self.stop(ledger, Some(claims)).await.map(changed),
            Action::StartStores { .. } => self.start(ledger, Role::Store, version).await,
            Action::RestartStores => self.restart_stores(ledger).await.map(done),
            Action::ReplaceVolumes { claims, .. } => volumes::replace(&self.kubectl, ledger, claims).await.map(done),
            Action::BackUp { parts, .. } => self.back_up(parts, plan, ledger).await.map(Outcome::Written),
            Action::Export(parts) => self.export(parts, ledger).await.map(done),
            Action::Restore(backup) => self.restore(backup, ledger).await.map(done),
            Action::ChangeSecret { setting, from, to, by: Some(by) } => {
                self.change_secret(setting, from, to, by).await.map(done)
            }
            Action::Install(release, role) => self.install(&release.name, *role, version, ledger).await,
            Action::RollBack(release, to, role) => {
                let stores = ledger.deployments.iter().flat_map(|one| &one.stores).chain(&ledger.stores);
                let owner = stores.filter(|_| *role == Role::Store).find(|one| one.releases.get(release) == Some(to));
                self.roll_back(release, to.revision, owner.map_or(version, |stores| &stores.version), ledger).await
            }
            Action::Uninstall(release) => {
                // Remove the alerts first, so that stopping the pods fires none.
                if release == self.name() {
                    self.publish(None, ledger).await;
                }
                volumes::protect(&self.kubectl, &Snapshot::take(&self.kubectl).await?, release).await?;
                helm::uninstall(&self.kubectl, release).await.map(changed)
            }
            Action::Migrate { adopt, .. } => self.run_job(version, ledger, *adopt).await.map(done),
            Action::Revert { adopt } => {
                self.run_job(ledger.versions().next().unwrap_or(version), ledger, *adopt).await.map(done)
            }
            Action::Start => {
                let started = self.start(ledger, Role::Service, version).await?;
                let published = plan.goal != Goal::Backup && self.publish(Some(&version.record), ledger).await;
                Ok(match started {
                    Outcome::Started { changed, volumes } => {
                        Outcome::Started { changed: changed || published, volumes }
                    }
                    other => other,
                })
            }
            Action::Restart(services) => self.restart(services, ledger, version).await.map(done),
            Action::StoreSiteSecrets => self.store_site_secrets().await.map(changed),
            Action::Check => self.check(&version.record, ledger).await.map(|()| Outcome::Unchanged),
            Action::DeleteBackup(backup) => self.delete_backup(backup, ledger).await.map(done),
            Action::Prune => self.prune(ledger).await.map(done),
            Action::DeleteData => volumes::delete_all(&self.kubectl, ledger).await.map(done),
            Action::Begin | Action::Reopen | Action::Commit | Action::ChangeSecret { by: None, .. } => {
                Ok(Outcome::Unchanged)
            }
        }
    }

    fn warn(&mut self, action: &Action, failure: Failure) {
        let message = format!("The step {} failed, and the run continues: {failure}", action.name());
        self.events.emit(Event::Warning { message });
    }

    fn new_id(&mut self) -> String {
        crate::backup::new_id(OffsetDateTime::now_utc(), random())
    }

    fn now(&self) -> i64 {
        OffsetDateTime::now_utc().unix_timestamp()
    }
}
