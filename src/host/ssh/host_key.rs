//! Handles the result of a host key check: prompt, record or reject.

use std::sync::Arc;

use russh::keys::PublicKey;

use super::known_hosts::{HostKeyPolicy, HostKeyQuestion, HostKeyVerdict, KeyRecordLocation, KnownHosts, fingerprint};
use super::target::SshTarget;
use crate::host::MachineError;

/// Asks the user about an unknown key, one prompt at a time.
pub(super) async fn ask(target: &SshTarget, known_hosts: &Arc<KnownHosts>, key: PublicKey) -> Result<(), MachineError> {
    let HostKeyPolicy::Ask(asker) = known_hosts.policy() else {
        return Err(refused(
            target,
            format!("the host key of {} is not known: {} {}", target.endpoint(), key.algorithm(), fingerprint(&key)),
            Some(format!(
                "Compare it with `ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub` on the host's console. Then run again \
                 with --accept-new-host-keys, or add the key to {}.",
                known_hosts.site().display()
            )),
        ));
    };
    let turn = known_hosts.asking.lock().await;
    // The same key may have been recorded for this address while waiting for the prompt lock.
    if let Ok(HostKeyVerdict::Known | HostKeyVerdict::Named) = known_hosts.judge(&target.address, target.port, &key) {
        return Ok(());
    }
    let question = HostKeyQuestion {
        host: target.name.clone(),
        endpoint: target.endpoint_and_way(),
        algorithm: key.algorithm().to_string(),
        fingerprint: fingerprint(&key),
    };
    let asker = asker.clone();
    let trusted = tokio::task::spawn_blocking(move || asker.trust(&question)).await.unwrap_or(false);
    let result = match trusted {
        true => learn(target, known_hosts, key).await,
        false => Err(refused(target, format!("the host key of {} was not accepted", target.endpoint()), None)),
    };
    drop(turn);
    result
}

/// Records a key.
pub(super) async fn learn(
    target: &SshTarget,
    known_hosts: &Arc<KnownHosts>,
    key: PublicKey,
) -> Result<(), MachineError> {
    let (files, address, port) = (known_hosts.clone(), target.address.clone(), target.port);
    match tokio::task::spawn_blocking(move || files.learn(&address, port, &key)).await {
        Ok(Ok(())) => Ok(()),
        Ok(Err(error)) => Err(refused(target, error.to_string(), None)),
        Err(error) => Err(refused(target, format!("the host key could not be recorded: {error}"), None)),
    }
}

/// Returns the error for a known host that presents a different key.
pub(super) fn changed(target: &SshTarget, key: &PublicKey, place: &KeyRecordLocation) -> MachineError {
    let name = super::known_hosts_line::name(&target.address, target.port);
    refused(
        target,
        format!(
            "the host key of {} is not the recorded one: {} {}, where {} line {} records another. Someone may be \
             answering in the host's place (a man in the middle)",
            target.endpoint(),
            key.algorithm(),
            fingerprint(key),
            place.path.display(),
            place.line
        ),
        Some(format!(
            "If the host was reinstalled, compare the fingerprint on its console, remove the old key with `ssh-keygen \
             -R {} -f {}`, and run again.",
            crate::host::quote(&name),
            place.path.display()
        )),
    )
}

/// The error for a host whose key is not trusted.
pub(super) fn refused(target: &SshTarget, message: String, hint: Option<String>) -> MachineError {
    MachineError::HostKey { host: target.name.clone(), message, hint }
}

/// Returns the error for a host that presents a revoked key.
pub(super) fn revoked(target: &SshTarget, key: &PublicKey, place: &KeyRecordLocation) -> MachineError {
    refused(
        target,
        format!(
            "{} has the host key {}, which {} line {} marks as revoked",
            target.endpoint(),
            fingerprint(key),
            place.path.display(),
            place.line
        ),
        Some("Give the host a new key, or find out which machine answers in its place.".into()),
    )
}
