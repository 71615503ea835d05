//! One hop of an upgrade: from one release to the next.

use std::collections::{BTreeMap, BTreeSet};

use super::{findings, texts};
use crate::change::{Approval, ApprovedPlan};
use crate::cluster::{Cluster, EtcdKind};
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::install::upgrade_facts::UpgradeFacts;
use crate::jobs::etcd::backup;
use crate::jobs::installation::Installation;
use crate::plan::{Plan, upgrade};
use crate::run::{Command, SkipPolicy};

/// The two plans of a hop.
pub(super) struct HopPlans {
    /// The non-disruptive part: copies the release's images to the registry and all nodes.
    pub images: Plan,
    /// The upgrade itself, which runs after an etcd snapshot.
    pub upgrade: Plan,
}

/// A hop in progress.
pub(super) struct RunningHop<'a> {
    /// The cluster definition at the target release.
    pub cluster: &'a Cluster,
    pub installation: &'a mut Installation,
    pub approval: &'a Approval<'a>,
    /// Maximum number of failed workers. They stay cordoned until fixed, so the limit is the number that may be drained at a time.
    pub most: usize,
}

impl RunningHop<'_> {
    /// Distributes the images, takes a snapshot, and upgrades.
    pub async fn run(self, images: ApprovedPlan<'_>, upgrade: ApprovedPlan<'_>) -> Result<(), JobError> {
        let (cluster, version) = (self.cluster, &self.cluster.spec.kubernetes.version);
        let policy = self.installation.connected.left_out.skip_policy(Some(self.most));
        let images = images.named(Command::Upgrade.about(format!("to {version}: images"))).skipping(policy);
        let failed = self.installation.execute(images).await?.left_out.len();
        let connected = &self.installation.connected;
        if cluster.spec.etcd.kind == EtcdKind::External {
            let message = format!("kk takes no snapshot before {version}: etcd is external");
            connected.events.emit(Event::Warning { message });
        } else {
            let snapshot = backup::take(cluster, connected, self.approval, None).await?;
            connected.events.emit(Event::Note {
                message: format!("The etcd snapshot from before {version} is in {}.", snapshot.file.display()),
            });
        }
        let left_out = connected.left_out.names();
        if !left_out.is_empty() {
            self.set_aside(&left_out).await?;
        }
        let policy = connected.left_out.skip_policy(Some(self.most.saturating_sub(failed)));
        let upgrade =
            upgrade.without(&left_out).named(Command::Upgrade.about(format!("to {version}"))).skipping(policy);
        if let Err(error) = self.installation.execute(upgrade).await {
            return Err(self.stopped(error).await);
        }
        if !self.installation.connected.left_out.names().is_empty() {
            self.put_back(&findings::facts(cluster, &self.installation.connected.hosts).await).await;
        }
        Ok(())
    }

    /// Cordons the skipped hosts until the hop is done.
    async fn set_aside(&self, left_out: &BTreeSet<String>) -> Result<(), JobError> {
        let Some(lead) = self.cluster.control_planes().first().map(|host| host.name.as_str()) else { return Ok(()) };
        let plan = upgrade::set_aside(self.cluster, lead, left_out);
        match self.recover(&plan, "set aside").await {
            Ok(()) => Ok(()),
            Err(error) => Err(self.stopped(error).await),
        }
    }

    /// Cordons or uncordons nodes, including skipped ones, even after Ctrl-C.
    async fn recover(&self, plan: &Plan, about: &str) -> Result<(), JobError> {
        let name = Command::Upgrade.about(format!("to {}: {about}", self.cluster.spec.kubernetes.version));
        let plan = self.approval.later(plan)?.named(name).skipping(SkipPolicy::default()).despite_stop();
        plan.execute(&self.installation.connected).await.map(drop)
    }

    /// Uncordons nodes that were drained but not upgraded, preferably not through the failed host. Returns false if no control plane
    /// responds.
    async fn put_back(&self, facts: &BTreeMap<String, UpgradeFacts>) -> bool {
        let (cluster, found) = (self.cluster, self.installation.found());
        let Some(lead) = findings::answering(cluster, &found, facts) else { return false };
        let plan = upgrade::put_back(cluster, lead);
        if let Err(trouble) = self.recover(&plan, "put back").await {
            self.installation
                .connected
                .events
                .emit(Event::Warning { message: format!("nodes cannot be uncordoned: {trouble}") });
        }
        true
    }

    /// Uncordons nodes that were drained but not upgraded, and reports the version that each host now runs.
    async fn stopped(&self, error: JobError) -> JobError {
        let (cluster, hosts) = (self.cluster, &self.installation.connected.hosts);
        let mut facts = findings::facts(cluster, hosts).await;
        if matches!(error.kind, Kind::Host | Kind::Interrupted) && self.put_back(&facts).await {
            facts = findings::facts(cluster, hosts).await;
        }
        let standing = texts::state_of_hosts(cluster, &facts);
        error
            .details(standing)
            .hint("remove the cause, then run the same kk upgrade again: it continues from there")
            .hint(
                "the etcd snapshot from before this release is in .kk/<cluster>/etcd-backups/; kk etcd restore \
                 restores it, and all later changes are lost",
            )
    }
}
