//! Helpers for host scripts that are kept in separate files, with their inputs prepended.

use std::fmt::Write as _;

use crate::host::QuotedWord;

/// Returns shell variable assignments: `("node", "node4")` becomes `kk_node='node4'`.
pub fn values(values: &[(&str, &str)]) -> String {
    let mut lines = String::new();
    for (name, value) in values {
        let _ = writeln!(lines, "kk_{name}={}", QuotedWord(value));
    }
    lines
}

/// Defines a shell function: `("etcdctl", "etcdctl --cacert …")` becomes `kk_etcdctl`, which takes further arguments. `command` is shell
/// code.
pub fn function(name: &str, command: &str) -> String {
    format!("kk_{name}() {{ {command} \"$@\"; }}\n")
}

/// Wraps shell code so that it is retried for 30 seconds if it fails immediately.
pub fn patiently(text: &str) -> String {
    format!("kk_task() {{\n{text}\n}}\n{}", include_str!("patiently.sh"))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn scripts_find_what_they_are_given() {
        let before = format!("{}{}", values(&[("a", "it's $x"), ("b", "")]), function("say", "printf '%s|'"));
        let output =
            Command::new("sh").args(["-c", &format!("{before}kk_say \"$kk_a\" \"$kk_b\" c")]).output().unwrap();
        assert_eq!(String::from_utf8_lossy(&output.stdout), "it's $x||c|");
    }

    #[test]
    fn what_fails_is_tried_again_and_stops_at_its_first_failing_line() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("tries");
        let text = format!("echo x >> {0}\n[ $(wc -l < {0}) -ge 2 ]\necho done >> {0}", file.display());
        // Skip the delay, which is not under test.
        let script = patiently(&text).replace("sleep 5", ":");
        let status = Command::new("sh").args(["-e", "-c", &script]).status().unwrap();
        assert!(status.success());
        assert_eq!(std::fs::read_to_string(&file).unwrap(), "x\nx\ndone\n");
        let script = patiently("exit 3").replace("sleep 5", ":");
        assert_eq!(Command::new("sh").args(["-e", "-c", &script]).status().unwrap().code(), Some(3));
    }
}
