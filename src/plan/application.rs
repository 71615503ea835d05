//! The plan of an application change, as it is shown, approved and run: its images and Helm first, then one stage for each action of the
//! ledger's state machine. Pure.

use super::create::{prepare_harbor, push_images, replicate_harbor};
use super::stages::{Stages, task};
use super::{ApplicationAction, OperatorWork, Order, Plan, PushImages, Task};
use crate::cluster::Cluster;
use crate::host::Step;
use crate::install::{Inputs, InstallError, application, runtime};
use crate::ledger::{self, Action, BackupPart, Purpose};

/// An application's prerequisites: its images in the registry, and Helm.
#[derive(Debug, Default)]
pub struct Supply {
    accounts: Vec<OperatorWork>,
    images: Vec<OperatorWork>,
    replication: Vec<OperatorWork>,
    /// On hosts.
    helm: Vec<Task>,
    mirrors: Vec<Task>,
}

impl Supply {
    /// For a cluster that `kk` has installed. Its nodes get a mirror for each registry in `unmirrored`.
    pub fn of(inputs: &Inputs, push: bool, unmirrored: &[String]) -> Result<Self, InstallError> {
        let helm = inputs.cluster.control_planes().into_iter();
        let helm = helm.map(|host| Ok(task(host, Some(application::helm(inputs, host)?))));
        let mut supply = Self { helm: helm.collect::<Result<_, InstallError>>()?, ..Self::default() };
        let mirrors = runtime::mirrors_for(inputs, unmirrored)?;
        supply.mirrors = inputs.cluster.nodes().into_iter().map(|host| task(host, Some(mirrors.clone()))).collect();
        if push {
            supply.accounts = prepare_harbor(inputs)?;
            supply.images = push_images(inputs)?;
            supply.replication = replicate_harbor(inputs);
        }
        Ok(supply)
    }

    /// For any other cluster, whose nodes pull from this registry. Helm is already available.
    pub fn from_registry(images: Option<PushImages>) -> Self {
        let images = images.map(|images| OperatorWork::PushImages(Box::new(images)));
        Self { images: images.into_iter().collect(), ..Self::default() }
    }
}

/// The stages of a change of the application `name`.
pub fn change(cluster: &Cluster, name: &str, supply: Supply, plan: &ledger::Plan) -> Plan {
    let mut stages = Stages::in_sequence();
    stages.stage("accounts", "Create projects and accounts in the registry").operator(supply.accounts);
    stages.stage("push", "Push images to the registry").operator(supply.images);
    stages.stage("replication", "Set up replication between both Harbors").operator(supply.replication);
    stages.stage("mirrors", "Configure nodes to pull from the registry").order(Order::Parallel).tasks(supply.mirrors);
    stages.stage("helm", "Install Helm for applications").order(Order::Parallel).tasks(supply.helm);
    let changes =
        plan.goal != ledger::Goal::Deploy || plan.actions.iter().any(|action| matches!(action, Action::Begin));
    for (index, action) in plan.actions.iter().enumerate() {
        let (own, title) = (action.name(), title(action, plan));
        let stage = match plan.actions[..index].iter().filter(|earlier| earlier.name() == own).count() {
            0 => own,
            earlier => format!("{own}-{}", earlier + 1),
        };
        let (id, subject) = (format!("application/{name}/{stage}"), subject(action));
        let changes = changes || matches!(action, Action::StoreSiteSecrets);
        let work = OperatorWork::Application(ApplicationAction { index, id, title: title.clone(), subject, changes });
        stages.stage(stage, title).operator([work]);
    }
    stages.plan(cluster)
}

/// Adds a stage with one step on one host to the front of a plan.
pub fn with_step(mut plan: Plan, name: &str, host: &str, step: Step) -> Plan {
    if let Some(first) = plan.stages.first_mut() {
        first.after.push(name.to_owned());
    }
    let (title, tasks) = (step.title.clone(), vec![Task::Host { host: host.to_owned(), steps: vec![step] }]);
    plan.stages
        .insert(0, super::Stage { name: name.to_owned(), title, after: Vec::new(), order: Order::Parallel, tasks });
    plan
}

/// Joins the keys of the parts: `store/db, volume/uploads`.
pub fn keys<'a>(parts: impl IntoIterator<Item = &'a BackupPart>) -> String {
    parts.into_iter().map(BackupPart::key).collect::<Vec<_>>().join(", ")
}

/// Returns the human-readable title of an action.
pub fn title(action: &Action, plan: &ledger::Plan) -> String {
    let version = plan.version.as_ref().map_or("", |version| version.name());
    match action {
        Action::Validate => "Check the pods with a server-side dry run".to_owned(),
        Action::Verify(backup) => format!("Verify the backup {}", backup.id),
        Action::Begin => "Record the attempt in the ledger".to_owned(),
        Action::CreateSecrets => "Create the Secrets for the settings".to_owned(),
        Action::StopJobs => "Stop migration Jobs".to_owned(),
        Action::Stop { .. } => "Stop the services and Jobs".to_owned(),
        Action::StartStores { .. } => "Wait for the stores".to_owned(),
        Action::RestartStores => "Restart the stores".to_owned(),
        Action::ReplaceVolumes { claims, .. } => format!("Replace the lost volumes {}", claims.join(", ")),
        Action::BackUp { purpose: Purpose::SafetyCopy, parts, .. } => format!("Take a safety copy of {}", keys(parts)),
        Action::BackUp { parts, .. } | Action::Export(parts) => format!("Back up the data of {}", keys(parts)),
        Action::Reopen => "Record the rollback in the ledger".to_owned(),
        Action::Restore(backup) => format!("Restore {} from the backup {}", keys(backup.parts()), backup.id),
        Action::ChangeSecret { setting, by: Some(_), .. } => format!("Change {setting} in the store"),
        Action::ChangeSecret { setting, by: None, .. } => format!("Record that the store has the new {setting}"),
        Action::Install(release, _) => format!("Install the release {}", release.name),
        Action::RollBack(release, to, _) => format!("Roll the release {release} back to revision {}", to.revision),
        Action::Uninstall(release) => format!("Uninstall the release {release} and keep its volumes"),
        Action::Migrate { adopt: true, .. } | Action::Revert { adopt: true } => {
            "Wait for the Job of the last attempt".to_owned()
        }
        Action::Migrate { .. } => format!("Migrate the data to {version}"),
        Action::Revert { .. } => "Undo the migration with backRun".to_owned(),
        Action::Start => "Start the services and wait for them".to_owned(),
        Action::Restart(services) => format!("Restart the pods of {}", services.join(", ")),
        Action::StoreSiteSecrets => "Store the certificate and the registry's credentials".to_owned(),
        Action::Check => "Run the vendor's check".to_owned(),
        Action::Commit => "Record the result in the ledger".to_owned(),
        Action::DeleteBackup(backup) if backup.complete => format!("Delete the backup {}", backup.id),
        Action::DeleteBackup(backup) => format!("Delete the files of the interrupted backup {}", backup.id),
        Action::Prune => "Delete finished Jobs and old Helm revisions".to_owned(),
        Action::DeleteData => "Delete the namespace with all volumes".to_owned(),
    }
}

/// What an approval of the action covers besides its title.
fn subject(action: &Action) -> String {
    match action {
        Action::Install(release, _) => release.digest.clone(),
        Action::BackUp { parts, .. } => format!("{parts:?}"),
        Action::Restore(backup) => format!("{backup:?}"),
        Action::ChangeSecret { from, to, .. } => format!("{from}/{to}"),
        Action::Migrate { back, .. } => format!("{back:?}"),
        _ => String::new(),
    }
}
