//! `kk` as a command, in a directory and with a cache of the test's own.

use std::process::{Command, Output};

use tempfile::TempDir;

pub fn kk(folder: &TempDir, arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_kk"))
        .args(arguments)
        .current_dir(folder.path())
        .env("KK_CACHE", folder.path().join("cache"))
        .output()
        .unwrap()
}

/// What it says on both streams.
pub fn succeeds(folder: &TempDir, arguments: &[&str]) -> String {
    let output = kk(folder, arguments);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{arguments:?}: {errors}");
    String::from_utf8_lossy(&output.stdout).into_owned() + &errors
}

/// Why it fails.
pub fn fails(folder: &TempDir, arguments: &[&str]) -> String {
    let output = kk(folder, arguments);
    assert!(!output.status.success(), "{arguments:?} should fail");
    String::from_utf8_lossy(&output.stderr).into_owned()
}
