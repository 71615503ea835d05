//! Creates directories.

use std::fs::{self, DirBuilder, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, MetadataExt, PermissionsExt};
use std::path::Path;

use rustix::fs::StatVfsMountFlags;

use super::FileAccess;
use super::leftover::check_folder;

fn mode(access: FileAccess) -> u32 {
    match access {
        FileAccess::Readable => 0o755,
        FileAccess::Private | FileAccess::Program => 0o700,
    }
}

/// Creates a directory and its parents. Leaves an existing directory, or a symlink to one, unchanged.
pub fn make_folders(path: &Path, access: FileAccess) -> io::Result<()> {
    if path.as_os_str().is_empty() || path.is_dir() {
        return Ok(());
    }
    if let Some(parent) = path.parent() {
        make_folders(parent, access)?;
    }
    match DirBuilder::new().mode(mode(access)).create(path) {
        // Another process created it in the meantime.
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists && path.is_dir() => return Ok(()),
        made => made?,
    }
    // The umask may remove permissions from others, but not from the owner.
    let made = path.symlink_metadata()?.mode() & 0o7777;
    match made & 0o700 {
        0o700 => Ok(()),
        _ => fs::set_permissions(path, Permissions::from_mode(made | 0o700)),
    }
}

/// Creates a directory that only `kk` writes to, and its parents. An existing directory or symlink must belong to the current user or to
/// the owner of its parent.
pub fn own_folder(path: &Path, access: FileAccess) -> io::Result<()> {
    make_folders(path, access)?;
    let found = path.symlink_metadata()?;
    check_folder(path, &found)?;
    let (has, most) = (found.mode() & 0o7777, mode(access));
    // Leave the mode of a symlink's target unchanged.
    if found.is_symlink() || has & !most == 0 {
        return Ok(());
    }
    fs::set_permissions(path, Permissions::from_mode(has & most))
}

/// Whether binaries in a directory can be executed. A `noexec` mount forbids it.
pub fn may_run_programs(folder: &Path) -> bool {
    // If `statvfs` fails, the code that uses the directory reports the reason.
    rustix::fs::statvfs(folder).map_or(true, |found| !found.f_flag.contains(StatVfsMountFlags::NOEXEC))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn a_folder_is_made_with_its_parents_and_made_private_again() {
        let folder = tempfile::tempdir().unwrap();
        let inner = folder.path().join(".kk/east-1");
        own_folder(&inner, FileAccess::Private).unwrap();
        let mode = |path: &Path| path.metadata().unwrap().mode() & 0o7777;
        assert_eq!((mode(&inner), mode(inner.parent().unwrap())), (0o700, 0o700));
        fs::set_permissions(&inner, Permissions::from_mode(0o777)).unwrap();
        own_folder(&inner, FileAccess::Private).unwrap();
        assert_eq!(mode(&inner), 0o700);
    }

    #[test]
    fn what_a_link_leads_to_keeps_its_mode() {
        let folder = tempfile::tempdir().unwrap();
        let (large, link) = (folder.path().join("large"), folder.path().join("link"));
        make_folders(&large, FileAccess::Readable).unwrap();
        let before = large.metadata().unwrap().mode();
        symlink(&large, &link).unwrap();
        own_folder(&link, FileAccess::Private).unwrap();
        assert_eq!(large.metadata().unwrap().mode(), before);
        symlink(folder.path().join("nowhere"), folder.path().join("lost")).unwrap();
        assert!(own_folder(&folder.path().join("lost"), FileAccess::Private).is_err());
    }
}
