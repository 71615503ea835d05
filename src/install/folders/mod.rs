//! The data directories of services that `kk` installs. They are marked when created or first used, and only marked ones are ever emptied.

mod foreign_files;
#[cfg(test)]
mod tests;

use crate::cluster::Cluster;
use crate::host::part::{Part, REMOVE};
use crate::host::quote;

pub use foreign_files::{foreign_script, left_script, read};

const MARKS: &str = include_str!("marks.sh");

/// The data directory of a service that `kk` installs.
#[derive(Debug)]
pub struct ProgramFolder {
    /// The service, such as `etcd`. Its archive has the same name.
    pub name: &'static str,
    /// The cluster file field for the directory: `spec.etcd.dataDir`.
    pub field: &'static str,
    /// Returns the directory from the cluster file.
    pub path: fn(&Cluster) -> &str,
    /// The service's configuration file, written by kk.
    pub settings: &'static str,
    /// Shell patterns for the entries that the service, or kk on its behalf, creates in the directory.
    pub names: &'static str,
}

impl ProgramFolder {
    /// Returns a script that sets the directory's variables and calls a function of `marks.sh`.
    fn script(&self, cluster: &Cluster, call: &str) -> String {
        let (name, folder) = (self.name, quote((self.path)(cluster)));
        format!(
            "{REMOVE}\nkk_kind={name} kk_archive={name} kk_config={} kk_folder={folder}\n\
             kk_data() {{ \"$@\" {}; }}\n{MARKS}\n{call}",
            self.settings, self.names,
        )
    }
}

/// Creates the directory and marks it as kk's. A directory with foreign data is used, but not marked and never emptied.
pub fn marked(cluster: &Cluster, data: &ProgramFolder) -> Part {
    Part::command(
        format!("Mark {} as the data directory of {}", (data.path)(cluster), data.name),
        data.script(cluster, "kk_claimed"),
        data.script(cluster, "kk_claim"),
    )
}

/// Marks the directory and all its contents as kk's, for an adopted cluster.
pub fn adopted(cluster: &Cluster, data: &ProgramFolder) -> Part {
    Part::command(
        format!("Mark {} as the data directory of {}", (data.path)(cluster), data.name),
        data.script(cluster, "kk_adopted"),
        data.script(cluster, "kk_adopt"),
    )
}

/// Like [`adopted`], but only if another installer's configuration refers to the directory.
pub fn adopted_of(cluster: &Cluster, data: &ProgramFolder, settings: &str) -> Part {
    let named = format!("grep -qE {} {settings} 2>/dev/null", quote(&format!("^[^#]*[ :]{}/*$", (data.path)(cluster))));
    Part::command(
        format!("Mark {} as the data directory of {}", (data.path)(cluster), data.name),
        data.script(cluster, &format!("! {named} || kk_adopted")),
        data.script(cluster, "kk_adopt"),
    )
}

/// Deletes the service's data from marked directories. The directories remain, since they are often mount points, and so do foreign files
/// and mounts.
pub fn emptied(cluster: &Cluster, data: &ProgramFolder) -> Part {
    Part::command(
        format!("Remove the data of {} from {}", data.name, (data.path)(cluster)),
        data.script(cluster, "kk_cleared"),
        data.script(cluster, "kk_clear"),
    )
    .within(std::time::Duration::from_secs(1800))
}
