//! Files of the operator's machine are opened by `src/disk` alone: what opens one by itself follows the links and waits for the
//! FIFOs that others have put in its place.

use std::fs;

use super::layers::sources;
use super::pages::checkout;

/// Calls that open, make or replace a file.
const CALLS: [&str; 9] = [
    "File::create",
    "File::open",
    "File::options",
    "OpenOptions",
    "fs::write",
    "fs::read(",
    "fs::read_to_string",
    "fs::create_dir",
    "DirBuilder",
];

/// Files that may, and why.
const ALLOWED: [(&str, &str); 2] = [
    ("probe/agent.rs", "reads its pod's MTU from sysfs"),
    ("run/scale.rs", "measures the tests' own process, and is no part of the program"),
];

#[test]
fn files_are_opened_in_one_module() {
    let src = checkout().join("src");
    let mut faults = Vec::new();
    for path in sources(&src) {
        let name = path.strip_prefix(&src).unwrap().to_str().unwrap().to_owned();
        if name.starts_with("disk/") {
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        let code = text.split("#[cfg(test)]\nmod ").next().unwrap_or_default();
        // `PartialFile::open` is none of them.
        let is_call = |(at, _): (usize, &str)| !code[..at].ends_with(|letter: char| letter.is_alphanumeric());
        let found: Vec<&str> = CALLS.into_iter().filter(|call| code.match_indices(call).any(is_call)).collect();
        let allowed = ALLOWED.iter().any(|(file, _)| *file == name);
        if !found.is_empty() && !allowed {
            faults.push(format!("{name} calls {}", found.join(", ")));
        }
    }
    assert!(faults.is_empty(), "use crate::disk, or name the file and the reason in ALLOWED:\n{}", faults.join("\n"));
}
