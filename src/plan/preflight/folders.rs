//! Checks for data directories that belong to other software, or resolve to one that does.

use super::{Finding, HostUnderCheck};
use crate::cluster::folders::{FolderOwner, lies_in, owner};
use crate::install::runtime::docker::DATA as DOCKER;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let apart = "Name a directory that is used for nothing else and has no link in its path.";
    let folders = &look.facts.data_folders;
    for (index, folder) in folders.iter().enumerate() {
        let (field, real) = (folder.field, &folder.real);
        // Docker's default directory is fine for the Docker that kk installs; its content is checked below. The guards apply to new data
        // only, because an existing cluster predates them.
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

/// Whether another finding already covers this directory: data of an etcd that kk did not install.
fn is_told(look: &HostUnderCheck, real: &str) -> bool {
    real == "/var/lib/etcd" && look.facts.etcd_data && !look.facts.kk
}
