//! Data directories that are somebody else's, or lead to one.

use super::{Finding, HostUnderCheck};
use crate::cluster::folders::{FolderOwner, lies_in, owner};
use crate::install::runtime::docker::DATA as DOCKER;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let apart = "Name a directory that is used for nothing else and has no link in its path.";
    let folders = &look.facts.data_folders;
    for (index, folder) in folders.iter().enumerate() {
        let (field, real) = (folder.field, &folder.real);
        // The directory that Docker usually has is good for the one that kk brings; what is in it is looked at below.
        // Guards are for new data: a cluster that stands was made before them.
        let found = |message| match folder.in_use {
            true => look.warning(
                "folders",
                message,
                "The running cluster is not affected. A new one needs a dedicated directory.",
            ),
            false => look.error("folders", message, apart),
        };
        let is_dockers = |owner: &FolderOwner| field == DOCKER.field && *owner == FolderOwner::Program("Docker");
        if let Some(owner) = owner(real).filter(|owner| !is_dockers(owner)) {
            findings.push(found(format!("{field} resolves to {real}: {owner}")));
        } else if let Some(other) =
            folders[..index].iter().find(|other| lies_in(real, &other.real) || lies_in(&other.real, real))
        {
            let message = format!("{field} resolves to {real}, and {} to {}", other.field, other.real);
            findings.push(found(message));
        } else if !folder.holds.is_empty() && !is_told(look, real) {
            findings.push(look.error(
                "folders",
                format!("{real} contains files that are not kk's: {}", folder.holds.join(", ")),
                format!("Move it away if you no longer need it, or set {field} to an empty directory."),
            ));
        }
    }
}

/// The data of an etcd that is not kk's is a finding of its own.
fn is_told(look: &HostUnderCheck, real: &str) -> bool {
    real == "/var/lib/etcd" && look.facts.etcd_data && !look.facts.kk
}
