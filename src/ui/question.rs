//! Prompts, shown only if a user can answer them.

use std::io::{BufRead, IsTerminal, Read, Write};
use std::sync::Arc;

use secrecy::SecretString;

use super::terminal;
use crate::change::Answers;
use crate::host::ssh::{AskHostKey, HostKeyQuestion};
use crate::{language, printable, say};

/// Whether prompting is possible: stdin and stderr are terminals.
pub fn can_ask() -> bool {
    std::io::stdin().is_terminal() && std::io::stderr().is_terminal()
}

/// Returns a job's confirmation callback. With `yes`, it confirms without prompting.
pub fn confirmation(yes: bool) -> Box<dyn Fn(&str) -> bool> {
    Box::new(move |question| yes || confirm(question))
}

/// Returns the prompt for hosts that are in no known-hosts file; `None` if prompting is not possible.
pub fn host_keys() -> Option<Arc<dyn AskHostKey>> {
    can_ask().then(|| Arc::new(AskPerson) as Arc<dyn AskHostKey>)
}

struct AskPerson;

impl AskHostKey for AskPerson {
    fn trust(&self, question: &HostKeyQuestion) -> bool {
        confirm(&host_key_question(question))
    }
}

pub fn answers(yes: bool) -> Answers {
    match (yes, can_ask()) {
        (true, _) => Answers::Yes,
        (false, true) => Answers::Person(confirm),
        (false, false) => Answers::Nobody(print_unanswered),
    }
}

fn print_unanswered(question: &str) {
    let _aside = terminal::aside();
    let remark = say!("There is no terminal to ask on; --yes answers yes.");
    let _ = writeln!(std::io::stderr(), "{}\n{remark}", printable::message(&language::message(question)));
}

/// Asks for confirmation. Any answer but yes counts as no, and so does the lack of a terminal.
pub fn confirm(question: &str) -> bool {
    if !can_ask() {
        print_unanswered(question);
        return false;
    }
    let (_aside, question) = (terminal::aside(), &language::message(question));
    let _ = write!(std::io::stderr(), "{} [y/N] ", printable::message(question));
    read_yes(&mut std::io::stdin().lock())
}

/// Prompts for a line of text. An empty line means `default`. `None` if prompting is not possible.
pub fn ask(question: &str, default: Option<&str>) -> Option<String> {
    if !can_ask() {
        return default.map(str::to_owned);
    }
    let _aside = terminal::aside();
    let default = default.map(|text| format!(" [{}]", printable::value(text))).unwrap_or_default();
    let _ = write!(std::io::stderr(), "{}{default}: ", printable::message(question));
    let mut answer = String::new();
    std::io::stdin().lock().take(64 << 10).read_line(&mut answer).ok()?;
    Some(answer.trim().to_owned())
}

/// Prompts for a passphrase without echo. `None` if prompting is not possible.
pub fn passphrase(question: &str) -> Option<SecretString> {
    if !can_ask() {
        return None;
    }
    let _aside = terminal::aside();
    rpassword::prompt_password(printable::message(&language::message(question))).ok().map(SecretString::from)
}

/// Returns the path of OpenSSH's public host key for this algorithm.
fn file_of(algorithm: &str) -> &'static str {
    match algorithm {
        "ssh-ed25519" => "/etc/ssh/ssh_host_ed25519_key.pub",
        _ if algorithm.starts_with("ecdsa-") => "/etc/ssh/ssh_host_ecdsa_key.pub",
        _ => "/etc/ssh/ssh_host_rsa_key.pub",
    }
}

fn host_key_question(HostKeyQuestion { host, endpoint, algorithm, fingerprint }: &HostKeyQuestion) -> String {
    say!(
        "The host {host} at {endpoint} is not known yet. The fingerprint of its {algorithm} key is\n  {fingerprint}\nCompare it with \
         the output of `ssh-keygen -lf {file}` on the host. Trust this key?",
        host,
        endpoint,
        algorithm,
        fingerprint,
        file = file_of(algorithm)
    )
}

fn read_yes(input: &mut impl BufRead) -> bool {
    let mut answer = String::new();
    match input.take(1024).read_line(&mut answer) {
        Ok(_) => matches!(answer.trim().to_ascii_lowercase().as_str(), "y" | "yes"),
        Err(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_question_names_host_and_fingerprint() {
        let question = HostKeyQuestion {
            host: "node1".into(),
            endpoint: "10.0.0.1:22".into(),
            algorithm: "ssh-ed25519".into(),
            fingerprint: "SHA256:abc".into(),
        };
        insta::assert_snapshot!(host_key_question(&question), @r"
        The host node1 at 10.0.0.1:22 is not known yet. The fingerprint of its ssh-ed25519 key is
          SHA256:abc
        Compare it with the output of `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the host. Trust this key?
        ");
    }

    #[test]
    fn only_yes_is_yes() {
        let answers =
            ["y\n", "YES\n", "yes", "n\n", "\n", "", "yesterday\n"].map(|text| read_yes(&mut text.as_bytes()));
        assert_eq!(answers, [true, true, true, false, false, false, false]);
    }
}
