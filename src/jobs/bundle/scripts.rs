//! The user's scripts and the files they need, from next to the cluster file or from the bundle.

use std::path::Path;

use crate::bundle::Inventory;
use crate::cluster::{Cluster, CustomScript};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::host::part::BundleFile;
use crate::install::scripts::{Material, MaterialContent, PreparedScript};
use crate::plan::Scripts;

/// Returns all scripts of a cluster file except those of addons.
pub fn scripts(cluster: &Cluster, inventory: &Inventory) -> Result<Scripts, JobError> {
    let system = &cluster.spec.system;
    Ok(Scripts {
        pre_install: prepared(cluster, inventory, "preInstall", &system.pre_install)?,
        post_cluster_install: prepared(cluster, inventory, "postClusterInstall", &system.post_cluster_install)?,
        post_install: prepared(cluster, inventory, "postInstall", &system.post_install)?,
    })
}

/// Prepares these scripts. `whose` distinguishes them from others: `postInstall`, `shop-preInstall`. Fails if a file is neither next to the
/// cluster file nor in the bundle, or is too large to upload from this machine.
pub fn prepared(
    cluster: &Cluster,
    inventory: &Inventory,
    whose: &str,
    scripts: &[CustomScript],
) -> Result<Vec<PreparedScript>, JobError> {
    let all = scripts.iter().enumerate().map(|(index, script)| {
        let materials = script.materials.iter().map(|path| material(cluster, inventory, path));
        Ok(PreparedScript {
            id: format!("{whose}-{index}"),
            script: script.clone(),
            materials: materials.collect::<Result<_, JobError>>()?,
        })
    });
    all.collect()
}

fn material(cluster: &Cluster, inventory: &Inventory, path: &str) -> Result<Material, JobError> {
    let unusable = |reason: &str| {
        JobError::new(Kind::File, format!("{path}, which a script of {} needs, {reason}", cluster.path.display()))
            .hint("put it beside the cluster file, or name it in files of the manifest and export the bundle again")
    };
    let name = Path::new(path).file_name().and_then(|name| name.to_str()).ok_or_else(|| unusable("is not a file"))?;
    let inside = format!("files/{path}");
    let carried = inventory.files.iter().find(|file| file.entry.path == path || file.entry.path == inside);
    let here = cluster.path.parent().unwrap_or(Path::new("")).join(path);
    let content = match carried {
        Some(file) if !here.exists() => {
            let (path, sha256, size) = (file.entry.path.clone(), file.entry.sha256, file.entry.size);
            MaterialContent::Entry(BundleFile { path, sha256, size })
        }
        _ => {
            let read = disk::read(&here, DocumentKind::Material);
            MaterialContent::Bytes(read.map_err(|error| unusable("cannot be read").because(error))?)
        }
    };
    Ok(Material { name: name.to_owned(), content })
}
