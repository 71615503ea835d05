//! Data directories of programs that `kk` installs: marked on their hosts when they are made or first used, and emptied only by
//! that mark.

mod foreign_files;
#[cfg(test)]
mod tests;

use crate::cluster::Cluster;
use crate::host::part::{Part, REMOVE};
use crate::host::quote;

pub use foreign_files::{foreign_script, left_script, read};

const MARKS: &str = include_str!("marks.sh");

/// The data directory of a program that `kk` installs.
#[derive(Debug)]
pub struct ProgramFolder {
    /// The program: `etcd`. The archive that it came in has the same name.
    pub name: &'static str,
    /// Where the cluster file names the directory: `spec.etcd.dataDir`.
    pub field: &'static str,
    /// The directory, as the cluster file has it.
    pub path: fn(&Cluster) -> &str,
    /// The program's settings, as kk writes them.
    pub settings: &'static str,
    /// Names that the program, and kk for it, give to what is in the directory: patterns, as words of a shell.
    pub names: &'static str,
}

impl ProgramFolder {
    /// A script that begins with everything that is known of the directory, and calls a function of `marks.sh`.
    fn script(&self, cluster: &Cluster, call: &str) -> String {
        let (name, folder) = (self.name, quote((self.path)(cluster)));
        format!(
            "{REMOVE}\nkk_kind={name} kk_archive={name} kk_config={} kk_folder={folder}\n\
             kk_data() {{ \"$@\" {}; }}\n{MARKS}\n{call}",
            self.settings, self.names,
        )
    }
}

/// The directory is there and marked as kk's, unless it holds somebody else's data: then it is used, and never emptied.
pub fn marked(cluster: &Cluster, data: &ProgramFolder) -> Part {
    Part::command(
        format!("Mark {} as the data directory of {}", (data.path)(cluster), data.name),
        data.script(cluster, "kk_claimed"),
        data.script(cluster, "kk_claim"),
    )
}

/// The directory is marked as kk's with all that is in it: the cluster that it is for was taken over.
pub fn adopted(cluster: &Cluster, data: &ProgramFolder) -> Part {
    Part::command(
        format!("Mark {} as the data directory of {}", (data.path)(cluster), data.name),
        data.script(cluster, "kk_adopted"),
        data.script(cluster, "kk_adopt"),
    )
}

/// The same where settings of another installer name the directory; any other directory stays unmarked.
pub fn adopted_of(cluster: &Cluster, data: &ProgramFolder, settings: &str) -> Part {
    let named = format!("grep -qE {} {settings} 2>/dev/null", quote(&format!("^[^#]*[ :]{}/*$", (data.path)(cluster))));
    Part::command(
        format!("Mark {} as the data directory of {}", (data.path)(cluster), data.name),
        data.script(cluster, &format!("! {named} || kk_adopted")),
        data.script(cluster, "kk_adopt"),
    )
}

/// The program's data is gone from the directories that are marked. The directories stay, as they are often mount points, and so does what
/// others have put or mounted there.
pub fn emptied(cluster: &Cluster, data: &ProgramFolder) -> Part {
    Part::command(
        format!("Remove the data of {} from {}", data.name, (data.path)(cluster)),
        data.script(cluster, "kk_cleared"),
        data.script(cluster, "kk_clear"),
    )
    .within(std::time::Duration::from_secs(1800))
}
