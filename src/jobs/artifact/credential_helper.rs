//! Programs that keep passwords for Docker (its documentation, "Credential helper protocol"): the registry's name goes to their
//! input, and the login comes back as JSON.

use std::io::{self, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::channel;
use std::time::Duration;

use secrecy::SecretString;
use serde::Deserialize;

/// A user name and a password.
pub(super) type HelperLogin = (String, SecretString);

/// A person may have to unlock a keyring.
const PATIENCE: Duration = Duration::from_secs(60);

/// No answer has more bytes.
const LONGEST: u64 = 64 << 10;

/// What a helper says.
pub(super) enum HelperAnswer {
    Login(HelperLogin),
    /// It keeps nothing for this registry.
    Unknown,
    /// Why it cannot be asked: "is not installed". Never what it wrote.
    Failed(String),
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct StoredLogin {
    username: String,
    secret: SecretString,
}

/// Asks `docker-credential-<helper>`.
pub(super) fn ask(helper: &str, registry: &str) -> HelperAnswer {
    // A name and no path: the configuration says which of the installed helpers it is.
    if !helper.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)) {
        return HelperAnswer::Failed("is not the name of a binary".into());
    }
    let command = Command::new(format!("docker-credential-{helper}"))
        .arg("get")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn();
    match command {
        Ok(child) => answer(child, registry),
        Err(error) if error.kind() == io::ErrorKind::NotFound => HelperAnswer::Failed("is not installed".into()),
        Err(error) => HelperAnswer::Failed(format!("cannot be started: {error}")),
    }
}

fn answer(mut child: Child, registry: &str) -> HelperAnswer {
    if let Some(mut input) = child.stdin.take() {
        // One that does not read its input says so by its end.
        let _ = input.write_all(registry.as_bytes());
    }
    let (sender, receiver) = channel();
    if let Some(output) = child.stdout.take() {
        std::thread::spawn(move || {
            let mut text = Vec::new();
            let read = output.take(LONGEST).read_to_end(&mut text);
            // Nobody waits any more.
            let _ = sender.send(read.map(|_| text));
        });
    }
    let Ok(Ok(text)) = receiver.recv_timeout(PATIENCE) else {
        // It may have ended by itself.
        let _ = child.kill();
        let _ = child.wait();
        return HelperAnswer::Failed(format!("did not answer within {} seconds", PATIENCE.as_secs()));
    };
    // What still writes more than an answer is not waited for.
    if text.len() as u64 == LONGEST {
        let _ = child.kill();
    }
    let ended = child.wait().is_ok_and(|status| status.success());
    match serde_json::from_slice::<StoredLogin>(&text) {
        Ok(kept) if ended && !kept.username.is_empty() => HelperAnswer::Login((kept.username, kept.secret)),
        Ok(_) if ended => HelperAnswer::Unknown,
        // The protocol's own sentence for that.
        _ if String::from_utf8_lossy(&text).contains("credentials not found") => HelperAnswer::Unknown,
        _ => HelperAnswer::Failed("failed".into()),
    }
}
