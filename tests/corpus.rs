//! Replays the fuzz corpus. `scripts/fuzz` searches for new inputs.

#[path = "../fuzz/targets/mod.rs"]
mod targets;

use std::path::{Path, PathBuf};
use std::{fs, panic};

fn entries(directory: &Path) -> Vec<PathBuf> {
    let entries: Vec<_> = fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(!entries.is_empty(), "{} is empty", directory.display());
    entries
}

#[test]
fn no_input_of_the_fuzz_corpus_panics() {
    let mut failed = Vec::new();
    for directory in entries(&Path::new(env!("CARGO_MANIFEST_DIR")).join("fuzz/corpus")) {
        let name = directory.file_name().unwrap().to_string_lossy();
        let target = targets::by_name(&name).unwrap_or_else(|| panic!("fuzz/corpus/{name} has no target"));
        for input in entries(&directory) {
            let bytes = fs::read(&input).unwrap();
            if panic::catch_unwind(|| target(&bytes)).is_err() {
                failed.push(input);
            }
        }
    }
    assert!(failed.is_empty(), "these inputs panic: {failed:#?}");
}
