//! The wrapper around every script.

use crate::host::machine::PROXIES;

const FRAME: &str = include_str!("frame.sh");

/// Frames a script for the standard input of `sh -s`.
///
/// - All is one compound command, so a shell that loses its connection halfway through the text has run nothing.
/// - `marker` goes to stdout and stderr first: what stands before it is noise of the login shell or of sudo.
/// - The script's own standard input is empty. The shell's stays open: when it ends before the script does, `kk` is
///   gone or has given up, and the script is ended with all that it started, so that it cannot work against the next
///   run. Services that it had systemd start are no children of it and stay.
/// - sudo and sshd set differing paths, umasks and locales; they are made equal.
/// - Proxies of the login are unset: what the script starts talks to hosts of the site alone.
pub(super) fn frame(script: &str, marker: &str) -> String {
    // Insert the script last, so that placeholders in its text are not replaced.
    FRAME.replace("kk_proxies", PROXIES).replace("kk_marker", marker).replacen("kk_script", script, 1)
}

/// Returns the output after the `marker` line, or `None` if there is no such line.
pub(super) fn after_marker<'a>(output: &'a [u8], marker: &str) -> Option<&'a [u8]> {
    let mut rest = output;
    while !rest.is_empty() {
        let end = rest.iter().position(|byte| *byte == b'\n').unwrap_or(rest.len());
        let (line, tail) = rest.split_at(end);
        let tail = tail.get(1..).unwrap_or_default();
        // Earlier output may lack a trailing newline before the marker.
        if line.ends_with(marker.as_bytes()) {
            return Some(tail);
        }
        rest = tail;
    }
    None
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::process::{Command, Output, Stdio};

    use super::*;

    fn feed(text: &str) -> Output {
        let mut child = Command::new("sh")
            .arg("-s")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut stdin = child.stdin.take().unwrap();
        stdin.write_all(text.as_bytes()).unwrap();
        stdin.flush().unwrap();
        let output = child.wait_with_output().unwrap();
        drop(stdin);
        output
    }

    #[test]
    fn a_script_keeps_its_status_and_output() {
        let output = feed(&frame("cat; echo out; echo err >&2; exit 7; echo no", "mark-1"));
        assert_eq!(output.status.code(), Some(7));
        assert_eq!(after_marker(&output.stdout, "mark-1"), Some(&b"out\n"[..]));
        assert_eq!(after_marker(&output.stderr, "mark-1"), Some(&b"err\n"[..]));
    }

    #[test]
    fn a_script_sees_no_proxy() {
        let login = "export http_proxy=http://192.0.2.9:3128 HTTPS_PROXY=http://192.0.2.9:3128 NO_PROXY=localhost\n";
        let output = feed(&format!("{login}{}", frame("env | grep -i proxy; kk_all=1", "m")));
        assert_eq!(after_marker(&output.stdout, "m"), Some(&b""[..]));
    }

    #[test]
    fn errexit_holds_inside() {
        let output = feed(&frame("set -e\nfalse\necho reached", "m"));
        assert_eq!(output.status.code(), Some(1));
        assert_eq!(after_marker(&output.stdout, "m"), Some(&b""[..]));
    }

    #[test]
    fn half_a_script_does_nothing() {
        let whole = frame("echo ran", "m");
        for share in [3, 2] {
            let mut child =
                Command::new("sh").arg("-s").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
            let child = child.as_mut().unwrap();
            child.stdin.take().unwrap().write_all(&whole.as_bytes()[..whole.len() * (share - 1) / share]).unwrap();
            let mut printed = String::new();
            std::io::Read::read_to_string(&mut child.stdout.take().unwrap(), &mut printed).unwrap();
            assert!(!child.wait().unwrap().success());
            assert_eq!(printed, "");
        }
    }

    #[test]
    fn a_script_ends_with_its_connection() {
        let mut child = Command::new("sh")
            .arg("-s")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let mut stdin = child.stdin.take().unwrap();
        stdin.write_all(frame("(sleep 60; echo child)\necho after", "m").as_bytes()).unwrap();
        std::thread::sleep(std::time::Duration::from_millis(300));
        drop(stdin);
        let output = child.wait_with_output().unwrap();
        assert!(!output.status.success());
        assert_eq!(after_marker(&output.stdout, "m"), Some(&b""[..]));
    }

    #[test]
    fn noise_before_the_marker_is_dropped() {
        assert_eq!(after_marker(b"hello\nno newlinem1\nx\n", "m1"), Some(&b"x\n"[..]));
        assert_eq!(after_marker(b"m1", "m1"), Some(&b""[..]));
        assert_eq!(after_marker(b"nothing\n", "m1"), None);
        assert_eq!(after_marker(b"", "m1"), None);
    }
}
