//! SSH authentication: keys, password, keyboard-interactive, agent.

use std::path::PathBuf;
use std::time::Duration;

use russh::client::{Handle, KeyboardInteractiveAuthResponse};
use russh::keys::agent::AgentIdentity;
use russh::keys::agent::client::AgentClient;
use russh::keys::{HashAlg, PrivateKeyWithHashAlg};
use russh::{MethodKind, MethodSet, client::AuthResult};
use secrecy::{ExposeSecret, SecretString};

use super::agent::{Agent, AgentKey};
use super::connection::SshHandler;
use super::known_hosts::fingerprint;
use super::login_failure::{broken, refused, slow};
use super::private_key::{self, LoginKey};
use super::target::{LocalKeys, SshTarget};
use crate::host::MachineError;

/// OpenSSH's server disconnects after this many failures. Agent keys are tried last and get the remaining attempts.
const MOST_FAILURES: usize = 6;
/// Maximum number of keyboard-interactive rounds.
const MOST_ROUNDS: usize = 8;
/// Minimum timeout for a login.
const SHORTEST: Duration = Duration::from_secs(10);

/// An authentication method.
#[derive(Clone)]
enum Method {
    Key(LoginKey),
    Password(SecretString),
    KeyboardInteractive(SecretString),
    AgentKey(AgentKey),
}

impl Method {
    fn kind(&self) -> MethodKind {
        match self {
            Method::Key(_) | Method::AgentKey(_) => MethodKind::PublicKey,
            Method::Password(_) => MethodKind::Password,
            Method::KeyboardInteractive(_) => MethodKind::KeyboardInteractive,
        }
    }

    fn label(&self) -> String {
        match self {
            Method::Key(key) => {
                format!("{} ({} {})", key.label, key.key.algorithm(), fingerprint(key.key.public_key()))
            }
            Method::Password(_) => "the password".into(),
            Method::KeyboardInteractive(_) => "the password (keyboard-interactive)".into(),
            Method::AgentKey(key) => match key.identity.as_ref() {
                AgentIdentity::PublicKey { key, comment } => {
                    format!("the agent's key {comment} ({} {})", key.algorithm(), fingerprint(key))
                }
                AgentIdentity::Certificate { certificate, comment } => {
                    format!("the agent's certificate {comment} ({})", certificate.algorithm())
                }
            },
        }
    }
}

/// The result of one method.
enum LoginOutcome {
    In,
    /// Rejected, or accepted as one of several required methods (`partial`). `offers` lists the methods that the server accepts next.
    Out {
        offers: MethodSet,
        partial: bool,
    },
}

impl From<AuthResult> for LoginOutcome {
    fn from(result: AuthResult) -> Self {
        match result {
            AuthResult::Success => LoginOutcome::In,
            AuthResult::Failure { remaining_methods, partial_success } => {
                LoginOutcome::Out { offers: remaining_methods, partial: partial_success }
            }
        }
    }
}

/// Logs in within the target's timeout.
pub(super) async fn login(
    handle: &mut Handle<SshHandler>,
    target: &SshTarget,
    lent: LocalKeys<'_>,
) -> Result<(), MachineError> {
    let limit = target.timeout.max(SHORTEST);
    tokio::time::timeout(limit, log_in(handle, target, lent)).await.unwrap_or_else(|_| Err(slow(target, limit)))
}

/// Tries the credentials from the cluster file first, then the keys from `~/.ssh/config`, then the agent.
///
/// A rejected password is not sent again as keyboard-interactive: both check the same account, and a second failure may lock it.
async fn log_in(handle: &mut Handle<SshHandler>, target: &SshTarget, lent: LocalKeys<'_>) -> Result<(), MachineError> {
    let (mut methods, mut tried) = methods(target, lent).await?;
    let mut offers = match handle.authenticate_none(target.user.as_str()).await {
        Ok(AuthResult::Success) => return Ok(()),
        Ok(AuthResult::Failure { remaining_methods, .. }) => remaining_methods,
        Err(error) => return Err(broken(target, &tried, &error)),
    };
    while let Some(next) = methods.iter().position(|method| offers.contains(&method.kind())) {
        let method = methods.remove(next);
        tried.push(method.label());
        let outcome = attempt(handle, target, &method).await.map_err(|error| broken(target, &tried, &error))?;
        match outcome {
            LoginOutcome::In => return Ok(()),
            LoginOutcome::Out { .. } if handle.is_closed() => {
                return Err(broken(target, &tried, &"the server closed the connection"));
            }
            LoginOutcome::Out { offers: now, partial } => {
                if let (Method::Password(_), false) = (&method, partial) {
                    methods.retain(|method| !matches!(method, Method::KeyboardInteractive(_)));
                }
                offers = now;
            }
        }
    }
    Err(refused(target, lent, &tried, &offers))
}

async fn attempt(
    handle: &mut Handle<SshHandler>,
    target: &SshTarget,
    method: &Method,
) -> Result<LoginOutcome, russh::Error> {
    let user = target.user.as_str();
    match method {
        Method::Key(login) => {
            let hash = match login.key.algorithm().is_rsa() {
                true => rsa_hash(handle).await?,
                false => None,
            };
            let key = PrivateKeyWithHashAlg::new(login.key.clone(), hash);
            handle.authenticate_publickey(user, key).await.map(LoginOutcome::from)
        }
        Method::Password(password) => {
            handle.authenticate_password(user, password.expose_secret()).await.map(LoginOutcome::from)
        }
        Method::KeyboardInteractive(password) => keyboard_interactive(handle, user, password).await,
        Method::AgentKey(key) => Ok(agent_key(handle, user, key).await),
    }
}

/// Chooses the hash for RSA signatures. Assumes SHA-256 if the server does not list its algorithms. Uses SHA-1 only if the server supports
/// nothing better.
async fn rsa_hash(handle: &Handle<SshHandler>) -> Result<Option<HashAlg>, russh::Error> {
    Ok(handle.best_supported_rsa_hash().await?.unwrap_or(Some(HashAlg::Sha256)))
}

async fn keyboard_interactive(
    handle: &mut Handle<SshHandler>,
    user: &str,
    password: &SecretString,
) -> Result<LoginOutcome, russh::Error> {
    let mut response = handle.authenticate_keyboard_interactive_start(user, None).await?;
    let mut answered = false;
    for _ in 0..MOST_ROUNDS {
        match response {
            KeyboardInteractiveAuthResponse::Success => return Ok(LoginOutcome::In),
            KeyboardInteractiveAuthResponse::Failure { remaining_methods, partial_success } => {
                return Ok(LoginOutcome::Out { offers: remaining_methods, partial: partial_success });
            }
            KeyboardInteractiveAuthResponse::InfoRequest { prompts, .. } => {
                // A prompt with echo does not ask for a password, and a second round asks for a different secret.
                let mut answers = Vec::new();
                for prompt in &prompts {
                    match !prompt.echo && !answered {
                        true => answers.push(password.expose_secret().to_string()),
                        false => answers.push(String::new()),
                    }
                }
                answered |= !prompts.is_empty();
                response = handle.authenticate_keyboard_interactive_respond(answers).await?;
            }
        }
    }
    Ok(LoginOutcome::Out { offers: MethodSet::empty(), partial: false })
}

/// Tries one identity of the agent. An agent that declines to sign counts as a refusal.
async fn agent_key(handle: &mut Handle<SshHandler>, user: &str, key: &AgentKey) -> LoginOutcome {
    let AgentKey { identity, socket } = key;
    let none = LoginOutcome::Out { offers: MethodSet::from(&[MethodKind::PublicKey][..]), partial: false };
    let Ok(mut agent) = AgentClient::connect_uds(socket).await else { return none };
    let rsa = match identity.as_ref() {
        AgentIdentity::PublicKey { key, .. } => key.algorithm().is_rsa(),
        AgentIdentity::Certificate { certificate, .. } => certificate.algorithm().is_rsa(),
    };
    let hash = match rsa {
        true => rsa_hash(handle).await.unwrap_or(Some(HashAlg::Sha256)),
        false => None,
    };
    let result = match identity.as_ref() {
        AgentIdentity::PublicKey { key, .. } => {
            handle.authenticate_publickey_with(user, key.clone(), hash, &mut agent).await
        }
        AgentIdentity::Certificate { certificate, .. } => {
            handle.authenticate_certificate_with(user, certificate.clone(), hash, &mut agent).await
        }
    };
    result.map_or(none, LoginOutcome::from)
}

/// Returns the methods that have credentials, in the order to try them, and notes on those that are unusable.
async fn methods(target: &SshTarget, lent: LocalKeys<'_>) -> Result<(Vec<Method>, Vec<String>), MachineError> {
    let passphrase = target.private_key_passphrase.as_ref();
    let unusable = |error: private_key::PrivateKeyError| MachineError::Login {
        host: target.name.clone(),
        message: error.to_string(),
        hint: Some(error.hint().to_string()),
    };
    let mut agent = Agent::of(lent.agent).await;
    let (mut methods, mut notes) = (Vec::new(), Vec::new());
    if let Some(text) = &target.private_key {
        let label = "the privateKey of the cluster file".to_string();
        methods.push(Method::Key(private_key::decode(text, passphrase, label).map_err(unusable)?));
    }
    if let Some(path) = &target.private_key_path {
        match private_key::load(path, passphrase) {
            Ok(key) => methods.push(Method::Key(key)),
            // The agent may have the decrypted key.
            Err(error) => match agent.keys_of(path) {
                keys if keys.is_empty() => return Err(unusable(error)),
                keys => methods.extend(keys.into_iter().map(Method::AgentKey)),
            },
        }
    }
    // The cluster file does not name these keys, so one that cannot be used is only a note.
    let mut found = |paths: &[PathBuf], methods: &mut Vec<Method>| {
        for path in paths {
            // For a key in a hardware token or password manager, only the public key file may exist.
            if !path.exists() {
                methods.extend(agent.keys_of(path).into_iter().map(Method::AgentKey));
                continue;
            }
            match private_key::load(path, passphrase) {
                Ok(key) => methods.push(Method::Key(key)),
                Err(error) => match agent.keys_of(path) {
                    keys if keys.is_empty() => notes.push(format!("{} (not usable: {error})", path.display())),
                    keys => methods.extend(keys.into_iter().map(Method::AgentKey)),
                },
            }
        }
    };
    found(&target.identity_files, &mut methods);
    if let Some(password) = &target.password {
        methods.push(Method::Password(password.clone()));
        methods.push(Method::KeyboardInteractive(password.clone()));
    }
    if methods.is_empty() {
        found(lent.default_keys, &mut methods);
    }
    notes.extend(agent.trouble.take());
    // A rejected password is not sent again as keyboard-interactive, so it counts only once.
    let failures = methods.iter().filter(|method| !matches!(method, Method::KeyboardInteractive(_))).count();
    methods.extend(agent.others(MOST_FAILURES.saturating_sub(failures)).into_iter().map(Method::AgentKey));
    Ok((methods, notes))
}
