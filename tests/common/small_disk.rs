//! A file system that runs full.

use std::path::Path;
use std::process::Command;

/// A tmpfs, unmounted when the test ends.
pub struct SmallDisk(tempfile::TempDir);

impl SmallDisk {
    /// `None` where this user may mount nothing.
    pub fn mount(mebibytes: u32) -> Option<Self> {
        let folder = tempfile::tempdir().unwrap();
        if !mount(folder.path(), &format!("size={mebibytes}m")) {
            println!("skipped: mounting a small disk is not allowed here");
            return None;
        }
        Some(Self(folder))
    }

    pub fn path(&self) -> &Path {
        self.0.path()
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg(self.path()).status();
    }
}

fn mount(folder: &Path, options: &str) -> bool {
    let output = Command::new("mount").args(["-t", "tmpfs", "-o", options, "none"]).arg(folder).output();
    output.is_ok_and(|output| output.status.success())
}
