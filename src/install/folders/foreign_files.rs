//! Finds files in data directories that do not belong to kk. Checked before installation and reported after removal.

use super::ProgramFolder;
use crate::cluster::Cluster;
use crate::host::facts::DataFolder as Found;

/// The maximum number of names reported per directory.
const MOST_NAMES: usize = 5;

/// Returns a script that prints the resolved path of each data directory and the foreign files in it.
pub fn foreign_script(cluster: &Cluster, data: &[&ProgramFolder]) -> String {
    told(cluster, data, "kk_foreign")
}

/// Returns a script that prints what remains in these data directories.
pub fn left_script(cluster: &Cluster, data: &[&ProgramFolder]) -> String {
    format!("{FIXED}{}", told(cluster, data, ":"))
}

/// Directories with fixed paths, which remain if a foreign file system is mounted inside them.
const FIXED: &str = "\
for kk_at in /etc/kubernetes /var/lib/kubelet /var/lib/cni /opt/cni/bin; do
  [ ! -d \"$kk_at\" ] || { echo \"folder - $kk_at\"; find \"$kk_at\" -mindepth 1 -maxdepth 1 ! -name lost+found -printf 'holds %f\\n' | head -n 6; }
done
";

/// Prints one line per directory and, if the condition is true, one for each of its first entries.
fn told(cluster: &Cluster, data: &[&ProgramFolder], condition: &str) -> String {
    let look = |data: &&ProgramFolder| {
        let call = format!(
            "kk_at=$(readlink -m -- \"$kk_folder\")\nprintf 'folder %s %s\\n' {} \"$kk_at\"\n\
             if [ ! -d \"$kk_at\" ]; then :; elif {condition}; then\n\
             find \"$kk_at\" -mindepth 1 -maxdepth 1 ! -name lost+found -printf 'holds %f\\n' | head -n {}\n\
             elif ! kk_empty \"$kk_at\"; then echo in-use; fi",
            data.field,
            MOST_NAMES + 1
        );
        format!("(\n{}\n)\n", data.script(cluster, &call))
    };
    let looks: String = data.iter().map(look).collect();
    format!("{looks}exit 0\n")
}

/// Parses the output of these scripts. The names come from the host and are untrusted.
pub fn read(data: &[&ProgramFolder], stdout: &str) -> Vec<Found> {
    let mut folders: Vec<Found> = Vec::new();
    for line in stdout.lines().take(64) {
        if let Some((field, real)) = line.strip_prefix("folder ").and_then(|rest| rest.split_once(' ')) {
            let known = data.iter().map(|data| data.field).chain(["-"]).find(|known| *known == field);
            folders.extend(known.map(|field| Found { field, real: real.to_owned(), holds: Vec::new(), in_use: false }));
        } else if let ("in-use", Some(folder)) = (line, folders.last_mut()) {
            folder.in_use = true;
        } else if let (Some(name), Some(folder)) = (line.strip_prefix("holds "), folders.last_mut()) {
            match folder.holds.len() {
                MOST_NAMES => folder.holds.push("more".into()),
                0..MOST_NAMES => {
                    folder.holds.push(name.chars().filter(|letter| !letter.is_control()).take(200).collect());
                }
                _ => {}
            }
        }
    }
    folders
}
