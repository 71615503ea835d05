//! Login errors and their hints.

use std::fmt::Display;
use std::time::Duration;

use russh::{MethodKind, MethodSet};

use super::target::{LocalKeys, SshTarget};
use crate::host::MachineError;

/// The error for a login that timed out.
pub(super) fn slow(target: &SshTarget, limit: Duration) -> MachineError {
    MachineError::Login {
        host: target.name.clone(),
        message: format!("the login at {} did not finish within {} s", target.endpoint(), limit.as_secs()),
        hint: Some(
            "Slow logins are often caused by DNS or LDAP lookups of sshd or PAM; increase `timeout` of the host in the \
             cluster file."
                .into(),
        ),
    }
}

/// The error for a closed connection or a protocol error.
pub(super) fn broken(target: &SshTarget, tried: &[String], error: &dyn Display) -> MachineError {
    MachineError::Login {
        host: target.name.clone(),
        message: format!(
            "the login as {} at {} was interrupted: {error}. {}",
            target.user,
            target.endpoint(),
            tried_text(tried)
        ),
        hint: Some(
            "sshd's log on the host says why; after many failures it closes connections or bans addresses.".into(),
        ),
    }
}

/// The error for a server that rejected every method.
pub(super) fn refused(target: &SshTarget, lent: LocalKeys<'_>, tried: &[String], offers: &MethodSet) -> MachineError {
    let names: Vec<String> = offers.iter().map(String::from).collect();
    let takes = |kind: MethodKind| offers.contains(&kind);
    let hint = if takes(MethodKind::Password) || takes(MethodKind::KeyboardInteractive) {
        match &target.password {
            Some(_) if target.user == "root" => {
                "Check the password; many hosts refuse root's password over SSH (PermitRootLogin), so log in as another \
                 user who may use sudo, or with a key."
            }
            Some(_) => "Check the user and the password of the host in the cluster file.",
            None => "Set `password` or an authorized key for the host in the cluster file.",
        }
    } else if takes(MethodKind::PublicKey) {
        match lent.agent {
            Some(_) => {
                "The host accepts only keys: set `privateKeyPath` to one whose public half is in its authorized_keys."
            }
            None => {
                "The host accepts only keys: set `privateKeyPath` to one whose public half is in its authorized_keys, \
                 or run an SSH agent that holds it."
            }
        }
    } else {
        "The host accepts none of the methods that kk supports: publickey, password, keyboard-interactive."
    };
    MachineError::Login {
        host: target.name.clone(),
        message: format!(
            "{} refused the login as {}. {}; the server accepts: {}",
            target.endpoint(),
            target.user,
            tried_text(tried),
            match names.is_empty() {
                true => "no method that kk supports".to_string(),
                false => names.join(", "),
            }
        ),
        hint: Some(hint.to_string()),
    }
}

fn tried_text(tried: &[String]) -> String {
    match tried.is_empty() {
        true => "Nothing could be tried".to_string(),
        false => format!("Tried: {}", tried.join("; ")),
    }
}
