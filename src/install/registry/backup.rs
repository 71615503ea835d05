//! Backs up the registry to a directory on its host, and restores it from there.
//!
//! The backup contains what the site's bundles do not: images pushed by others, and Harbor's projects and accounts.

use std::time::Duration;

use super::harbor;
use crate::cluster::Cluster;
use crate::host::Step;
use crate::host::part::Part;
use crate::install::shell;

const SHELL: &str = include_str!("backup.sh");
const DISTRIBUTION: &str = include_str!("backup_distribution.sh");

/// Enough for a terabyte over a slow network share.
const PATIENCE: Duration = Duration::from_secs(24 * 3600);

/// Copies the registry's images and settings into the directory `to` on its host, skipping images that are already there. Pulls and pushes
/// continue meanwhile. `name` identifies this run.
pub fn back_up(cluster: &Cluster, to: &str, name: &str) -> Step {
    let script = |call: &str| script(cluster, to, name, call);
    let part = Part::command("Copy images and settings", script("kk_backed_up"), script("kk_back_up"));
    Step::new("registry/back-up", "Back up the registry", vec![part.within(PATIENCE)])
}

/// Replaces the registry's images and settings with those of a backup. The registry is stopped meanwhile.
pub fn restore(cluster: &Cluster, from: &str, name: &str) -> Step {
    let script = |call: &str| script(cluster, from, name, call);
    let part = Part::command("Copy images and settings back", script("kk_restored"), script("kk_restore"));
    Step::new("registry/restore", "Restore the registry", vec![part.within(PATIENCE)])
}

fn script(cluster: &Cluster, folder: &str, name: &str, call: &str) -> String {
    let is_harbor = cluster.spec.registry.kind.is_harbor();
    let data = cluster.spec.registry.registry_data_dir.trim_end_matches('/');
    let (tree, owner) = match is_harbor {
        // Images in a bucket are backed up separately.
        true if cluster.spec.registry.harbor.bucket().is_some() => (String::new(), ""),
        true => (format!("{data}/registry"), "10000:10000"),
        false => (data.to_owned(), "root:root"),
    };
    let values = shell::values(&[("data", data), ("tree", &tree), ("owner", owner), ("to", folder), ("name", name)]);
    let own = if is_harbor { harbor::backup(cluster) } else { DISTRIBUTION.to_owned() };
    format!("{own}\n{values}{SHELL}{call}")
}
