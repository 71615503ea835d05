//! Plans that affect only the private registry.

use std::collections::BTreeSet;

use super::create::manage;
use super::stages::Stages;
use super::{OperatorWork, Order, Plan, PushImages, RegistryTask};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::image::remove::UnneededImages;
use crate::install::registry::{self, Instance};

/// The repair of one registry host. An external registry has just one.
pub struct Repair {
    /// Blobs whose content has changed.
    pub damaged: BTreeSet<Digest>,
    /// Blobs that are gone.
    pub lost: BTreeSet<Digest>,
    pub images: PushImages,
}

/// Restores what the registry has lost. Damaged blobs are removed from its storage first, because a registry keeps any file that has the
/// right name.
pub fn repair(cluster: &Cluster, repairs: Vec<Repair>) -> Plan {
    let on = |repair: &Repair, host: &Host| repair.images.runs_on.as_ref().is_some_and(|(name, _)| *name == host.name);
    let mut stages = Stages::in_sequence();
    stages.stage("damaged", "Remove damaged blobs").each(cluster.registry_hosts(), |host| {
        let repairs = repairs.iter().filter(|repair| on(repair, host));
        repairs.map(|repair| registry::without(cluster, &repair.damaged, &repair.lost)).collect::<Vec<_>>()
    });
    stages
        .stage("push", "Push images to the registry")
        .operator(repairs.into_iter().map(|repair| OperatorWork::PushImages(Box::new(repair.images))));
    stages.plan(cluster)
}

/// Copies one host's registry into a directory on that host. `name` identifies this run, here and in [`restore`].
pub fn back_up(cluster: &Cluster, host: &Host, folder: &str, name: &str) -> Plan {
    let mut stages = Stages::in_sequence();
    stages.stage("backup", "Back up the registry").each([host], |_| [registry::backup::back_up(cluster, folder, name)]);
    stages.plan(cluster)
}

/// Replaces the content of one host's registry with a backup.
pub fn restore(cluster: &Cluster, host: &Host, folder: &str, name: &str) -> Plan {
    let mut stages = Stages::in_sequence();
    stages
        .stage("restore", "Restore the registry")
        .each([host], |_| [registry::backup::restore(cluster, folder, name)]);
    stages.plan(cluster)
}

/// The images to remove from one registry host.
pub struct Cleaning {
    /// With an account that may remove images.
    pub instance: Instance,
    pub unneeded: Vec<UnneededImages>,
}

/// Removes images and frees their space, one host at a time, so that nodes can pull from the others.
pub fn collect(cluster: &Cluster, cleanings: Vec<Cleaning>) -> Plan {
    let mut stages = Stages::in_sequence();
    let removals = cleanings.iter().filter(|cleaning| !cleaning.unneeded.is_empty());
    stages
        .stage("images", "Remove unused images")
        .operator(removals.map(|one| manage(one.instance.clone(), RegistryTask::RemoveImages(one.unneeded.clone()))));
    let free = stages.stage("garbage", "Free their space").order(Order::OneByOne);
    match registry::collected(cluster) {
        Some(step) => free.each(cluster.registry_hosts(), |_| [step.clone()]),
        None => {
            free.operator(cleanings.into_iter().map(|one| manage(one.instance, RegistryTask::CollectHarborGarbage)))
        }
    };
    stages.plan(cluster)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn only_damaged_blobs_are_removed_and_only_where_there_are_some() {
        let stages = |damaged: &[Digest]| -> Vec<String> {
            let runs_on = Some(("node5".to_owned(), 443));
            let images = PushImages { registry: Default::default(), runs_on, images: vec![], every_blob: false };
            let repairs = vec![Repair { damaged: damaged.iter().copied().collect(), lost: BTreeSet::new(), images }];
            repair(&cluster(), repairs).stages.into_iter().map(|stage| stage.name).collect()
        };
        assert_eq!(stages(&[]), ["push"]);
        assert_eq!(stages(&[Digest::of(b"x")]), ["damaged", "push"]);
    }
}
