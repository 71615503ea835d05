//! Becoming root: the sudo command line, and the meaning of sudo's errors.

use secrecy::{ExposeSecret, SecretString};

use crate::redact;

/// How to get a root shell. Detected once, at the start of a session.
#[derive(Clone, Debug)]
pub(super) enum Root {
    /// The login user is root.
    Already,
    /// sudo without a password.
    Sudo,
    /// sudo with a password.
    SudoWithPassword(SecretString),
}

impl Root {
    /// Returns the command line that runs `program` as root. With `-k`, sudo neither uses nor stores a cached ticket, so it asks for the
    /// password always or never.
    pub fn command(&self, program: &str) -> String {
        match self {
            Root::Already => program.to_string(),
            Root::Sudo => format!("env LC_ALL=C sudo -k -n -H {program}"),
            Root::SudoWithPassword(_) => format!("env LC_ALL=C sudo -k -S -p '' -H {program}"),
        }
    }

    /// Describes the method for messages.
    pub fn way(&self) -> &'static str {
        match self {
            Root::Already => "already",
            Root::Sudo => "by sudo",
            Root::SudoWithPassword(_) => "by sudo with a password",
        }
    }

    /// Returns the bytes that sudo reads from standard input before the command does.
    pub fn preamble(&self) -> Vec<u8> {
        match self {
            // Send only the first line of the password: anything after it would be executed.
            Root::SudoWithPassword(password) => {
                format!("{}\n", password.expose_secret().lines().next().unwrap_or_default()).into_bytes()
            }
            Root::Already | Root::Sudo => Vec::new(),
        }
    }
}

/// A sudo error message with a hint.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct SudoRefusal {
    pub message: String,
    pub hint: Option<String>,
}

/// Explains the error output of sudo or sudo-rs (in the C locale) if it did not run the command.
///
/// Status 127 from `env` means "command not found", whatever the host's language.
pub(super) fn explain(status: u32, stderr: &str, user: &str, password_given: bool) -> SudoRefusal {
    let has = |needles: &[&str]| needles.iter().any(|needle| stderr.contains(needle));
    let refusal = |message: String, hint: &str| SudoRefusal { message, hint: Some(hint.to_string()) };
    if status == 127 {
        return refusal(
            format!("the user {user} is not root, and sudo is not installed there"),
            "Install the package sudo on the host, or log in as root.",
        );
    }
    if has(&["must have a tty"]) {
        return refusal(
            format!("sudo runs only on a terminal for {user} (requiretty)"),
            &format!("Put the line `Defaults:{user} !requiretty` into /etc/sudoers.d/kk on the host."),
        );
    }
    if has(&["not in the sudoers", "may not run sudo", "is not allowed to", "not allowed to execute"]) {
        return refusal(
            format!("sudo does not let {user} become root"),
            &format!("Put the line `{user} ALL=(ALL) ALL` into /etc/sudoers.d/kk on the host."),
        );
    }
    if has(&[
        "incorrect password",
        "Sorry, try again",
        "no password was provided",
        "uthentication failed",
        "incorrect authentication",
    ]) {
        return refusal(
            format!("sudo did not accept the password of {user}"),
            "sudo uses the host's `password` in the cluster file; check it.",
        );
    }
    if !password_given && has(&["password is required", "terminal is required", "authentication is required"]) {
        return refusal(
            format!("sudo needs a password for {user}, but none is set"),
            &format!(
                "Set `password` for the host in the cluster file, or put the line `{user} ALL=(ALL) NOPASSWD: ALL` \
                 into /etc/sudoers.d/kk on the host."
            ),
        );
    }
    let said = redact::clean(stderr.trim());
    SudoRefusal {
        message: match said.is_empty() {
            true => format!("sudo did not run a shell for {user}, and printed nothing"),
            false => format!("sudo did not run a shell for {user}: {said}"),
        },
        hint: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_lines() {
        insta::assert_snapshot!(Root::Already.command("/bin/sh -s"), @"/bin/sh -s");
        insta::assert_snapshot!(Root::Sudo.command("/bin/sh -s"), @"env LC_ALL=C sudo -k -n -H /bin/sh -s");
        let password = Root::SudoWithPassword("secret".into());
        insta::assert_snapshot!(password.command("/bin/sh -s"), @"env LC_ALL=C sudo -k -S -p '' -H /bin/sh -s");
        assert_eq!(password.preamble(), b"secret\n");
        assert!(!format!("{password:?}").contains("secret"));
    }

    #[test]
    fn refusals() {
        let explained = [
            "sudo: sorry, you must have a tty to run sudo",
            "ann is not in the sudoers file.",
            "Sorry, try again.\nsudo: no password was provided\nsudo: 1 incorrect password attempt",
            "sudo: a password is required",
            "sudo: interactive authentication is required",
            "",
            "sudo: account validation failure, is your account locked?",
        ]
        .map(|stderr| explain(1, stderr, "ann", false).message)
        .join("\n");
        let missing = explain(127, "env: ‘sudo’: Datei oder Verzeichnis nicht gefunden", "ann", true).message;
        insta::assert_snapshot!(missing, @"the user ann is not root, and sudo is not installed there");
        insta::assert_snapshot!(explained, @r"
        sudo runs only on a terminal for ann (requiretty)
        sudo does not let ann become root
        sudo did not accept the password of ann
        sudo needs a password for ann, but none is set
        sudo needs a password for ann, but none is set
        sudo did not run a shell for ann, and printed nothing
        sudo did not run a shell for ann: sudo: account validation failure, is your account locked?
        ");
    }
}
