//! One hop of an upgrade: from one release to the next.

use std::collections::{BTreeMap, BTreeSet};

use super::{findings, texts};
use crate::cluster::{Cluster, EtcdKind};
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::install::upgrade_facts::UpgradeFacts;
use crate::jobs::bundle::supplies::supplies;
use crate::jobs::etcd::backup;
use crate::jobs::installation::Installation;
use crate::plan::{Plan, upgrade};
use crate::run::{Command, SkipPolicy};
use crate::site::{Connected, PendingRun};

/// The two plans of a hop.
pub(super) struct HopPlans {
    /// What disturbs nobody: the registry and all nodes get the images of the release.
    pub images: Plan,
    /// The hop itself, once a snapshot of etcd is there.
    pub upgrade: Plan,
}

/// A hop that is under way.
pub(super) struct RunningHop<'a> {
    /// As it is once it has come to the release.
    pub cluster: &'a Cluster,
    pub installation: &'a mut Installation,
    /// Each worker that fails takes no pods until it is fixed, so there are no more of them than may be empty at a time.
    pub most: usize,
}

impl RunningHop<'_> {
    /// Images first, then a snapshot, then the hop. Returns how many parts were changed.
    pub async fn go(self, plans: &HopPlans) -> Result<usize, JobError> {
        let (cluster, version) = (self.cluster, &self.cluster.spec.kubernetes.version);
        let Installation { connected, bundle, .. } = &mut *self.installation;
        let policy = connected.left_out.skip_policy(Some(self.most));
        let command = Command::Upgrade.about(format!("to {version}: images"));
        let placed =
            connected.run(command).with(supplies(bundle, connected)).skipping(policy).execute(&plans.images).await?;
        connected.left_out.add_failed(&placed.left_out);
        if cluster.spec.etcd.kind == EtcdKind::External {
            let message = format!("kk takes no snapshot before {version}: etcd is external");
            connected.events.emit(Event::Warning { message });
        } else {
            let snapshot = backup::take(cluster, connected, &BTreeMap::new(), None).await?;
            connected.events.emit(Event::Note {
                message: format!("The etcd snapshot from before {version} is in {}.", snapshot.file.display()),
            });
        }
        let left_out = connected.left_out.names();
        if !left_out.is_empty() {
            self.set_aside(&left_out).await?;
        }
        let Installation { connected, bundle, .. } = &mut *self.installation;
        let mut plan = plans.upgrade.clone();
        plan.without(&left_out);
        let policy = connected.left_out.skip_policy(Some(self.most.saturating_sub(placed.left_out.len())));
        let command = Command::Upgrade.about(format!("to {version}"));
        match connected.run(command).with(supplies(bundle, connected)).skipping(policy).execute(&plan).await {
            Ok(done) => {
                connected.left_out.add_failed(&done.left_out);
                if !connected.left_out.names().is_empty() {
                    self.put_back(&findings::facts(cluster, &self.installation.connected.hosts).await).await;
                }
                Ok(placed.changed + done.changed)
            }
            Err(error) => Err(self.stopped(error).await),
        }
    }

    /// Hosts that are left out take no pods until the hop is done.
    async fn set_aside(&self, left_out: &BTreeSet<String>) -> Result<(), JobError> {
        let Some(lead) = self.cluster.control_planes().first().map(|host| host.name.as_str()) else { return Ok(()) };
        let plan = upgrade::set_aside(self.cluster, lead, left_out);
        match self.run("set aside").execute(&plan).await {
            Ok(_) => Ok(()),
            Err(error) => Err(self.stopped(error).await),
        }
    }

    /// A run about nodes that may be left out: what is done to them is done elsewhere.
    fn run(&self, about: &str) -> PendingRun<'_> {
        let command = Command::Upgrade.about(format!("to {}: {about}", self.cluster.spec.kubernetes.version));
        self.installation.connected.run(command).skipping(SkipPolicy::default())
    }

    /// Nodes that were emptied for nothing take pods again; not through the host that has just failed, where another one
    /// answers. Whether somebody could be asked to.
    async fn put_back(&self, facts: &BTreeMap<String, UpgradeFacts>) -> bool {
        let (cluster, found) = (self.cluster, self.installation.found());
        let Some(lead) = findings::answering(cluster, &found, facts) else { return false };
        let plan = upgrade::put_back(cluster, lead);
        let Connected { connect, events, .. } = &self.installation.connected;
        // A run that was asked to stop has a stop of its own: what it has taken away is given back all the same.
        let run = self.run("put back").stop(connect.stop.anew());
        if let Err(trouble) = run.execute(&plan).await {
            events.emit(Event::Warning { message: format!("nodes cannot be uncordoned: {trouble}") });
        }
        true
    }

    /// Gives pods back to nodes that were emptied for nothing, and says which release each host runs now.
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
