//! Docker credential helpers (Docker documentation, "Credential helper protocol"): they read a registry name on stdin and print the
//! credentials as JSON.

use std::io::{self, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::channel;
use std::time::Duration;

use secrecy::SecretString;
use serde::Deserialize;

/// A user name and a password.
pub(super) type HelperLogin = (String, SecretString);

/// The timeout; the user may have to unlock a keyring.
const PATIENCE: Duration = Duration::from_secs(60);

/// The maximum size of a response in bytes.
const LONGEST: u64 = 64 << 10;

/// A helper's response.
pub(super) enum HelperAnswer {
    Login(HelperLogin),
    /// The helper has no credentials for this registry.
    Unknown,
    /// Why the helper failed: "is not installed". Never contains its output.
    Failed(String),
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct StoredLogin {
    username: String,
    secret: SecretString,
}

/// Runs `docker-credential-<helper>`.
pub(super) fn ask(helper: &str, registry: &str) -> HelperAnswer {
    // Accept only a name, not a path: the configuration selects one of the installed helpers.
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
        // If the helper does not read its input, its exit status shows the failure.
        let _ = input.write_all(registry.as_bytes());
    }
    let (sender, receiver) = channel();
    if let Some(output) = child.stdout.take() {
        std::thread::spawn(move || {
            let mut text = Vec::new();
            let read = output.take(LONGEST).read_to_end(&mut text);
            // The receiver may have stopped waiting.
            let _ = sender.send(read.map(|_| text));
        });
    }
    let Ok(Ok(text)) = receiver.recv_timeout(PATIENCE) else {
        // The helper may have exited already.
        let _ = child.kill();
        let _ = child.wait();
        return HelperAnswer::Failed(format!("did not answer within {} seconds", PATIENCE.as_secs()));
    };
    // Do not wait for a helper that exceeds the size limit.
    if text.len() as u64 == LONGEST {
        let _ = child.kill();
    }
    let ended = child.wait().is_ok_and(|status| status.success());
    match serde_json::from_slice::<StoredLogin>(&text) {
        Ok(kept) if ended && !kept.username.is_empty() => HelperAnswer::Login((kept.username, kept.secret)),
        Ok(_) if ended => HelperAnswer::Unknown,
        // The message that the protocol defines for this case.
        _ if String::from_utf8_lossy(&text).contains("credentials not found") => HelperAnswer::Unknown,
        _ => HelperAnswer::Failed("failed".into()),
    }
}
