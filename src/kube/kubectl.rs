//! kubectl in one namespace, with errors that distinguish a rejection from no response.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::sync::Arc;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::time::{Instant, sleep};

use crate::host::{Machine, MachineError, Script, Shared, quote, quote_all};
use crate::install::release::Tools;
use crate::ledger::Failure;
use crate::printable;

/// Timeout for one call.
const CALL: Duration = Duration::from_secs(360);
/// How long a change waits for an unreachable API server.
const PATIENCE: Duration = Duration::from_secs(90);
/// Timeout for pods to terminate and other objects to be deleted.
pub(super) const SHUTDOWN: Duration = Duration::from_secs(300);
/// Maximum size of kubectl output that is read.
const LARGEST: usize = 64 << 20;

/// API server statuses that mean a request had no effect.
const REFUSALS: [&str; 8] = [
    "(NotFound)",
    "(Forbidden)",
    "(AlreadyExists)",
    "(Conflict)",
    "(Invalid)",
    "(BadRequest)",
    " is invalid",
    "(RequestEntityTooLarge)",
];

#[derive(Clone)]
pub struct Kubectl {
    pub machine: Arc<dyn Machine>,
    pub tools: Tools,
    pub namespace: String,
    /// How long a call that gets no response is retried.
    patience: Duration,
}

#[derive(Default)]
struct Bounded(Vec<u8>);

impl Write for Bounded {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.0.len() + bytes.len() > LARGEST {
            return Err(io::Error::other(format!("kubectl printed more than {} MiB", LARGEST >> 20)));
        }
        self.0.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl From<MachineError> for Failure {
    fn from(error: MachineError) -> Self {
        match error {
            MachineError::Stream { source, .. } => Self::new(printable::chain(&source)),
            error => Self::unknown(error.chain()),
        }
    }
}

impl Kubectl {
    /// Creates a client that does not retry.
    pub fn new(machine: Arc<dyn Machine>, tools: Tools, namespace: &str) -> Self {
        Self { machine, tools, namespace: namespace.to_owned(), patience: Duration::ZERO }
    }

    /// Enables retries while the API server is unreachable.
    pub fn be_patient(&mut self) {
        self.patience = PATIENCE;
    }

    /// Returns a copy that does not retry.
    pub(super) fn impatient(&self) -> Self {
        Self { patience: Duration::ZERO, ..self.clone() }
    }

    pub(super) fn in_namespace(&self, namespace: &str) -> Self {
        Self { namespace: namespace.to_owned(), ..self.clone() }
    }

    /// A command line for the shell.
    pub(super) fn command<T: AsRef<str>>(&self, arguments: impl IntoIterator<Item = T>) -> String {
        format!("{} --namespace {} {}", self.tools.kubectl(), quote(&self.namespace), quote_all(arguments))
    }

    /// Like `command`, with a document on standard input, which keeps it out of the process list.
    pub(super) fn command_with<T: AsRef<str>>(&self, arguments: impl IntoIterator<Item = T>, input: &str) -> String {
        format!("printf %s {} | base64 -d | {}", BASE64.encode(input), self.command(arguments))
    }

    /// Runs a command that is safe to repeat, and returns its output.
    pub async fn run(&self, command: &str) -> Result<String, Failure> {
        let (script, deadline) = (Script::calling(command, CALL), Instant::now() + self.patience);
        loop {
            let output = Shared::new(Bounded::default());
            let reason = match self.machine.stream(&script, None, Box::new(output.clone())).await {
                Ok(ended) if ended.status == 0 => return Ok(String::from_utf8_lossy(&output.lock().0).into_owned()),
                Ok(ended) if REFUSALS.iter().any(|status| ended.stderr.contains(status)) => {
                    return Err(Failure::new(printable::message(&ended.complaint())));
                }
                Ok(ended) => printable::message(ended.complaint().lines().last().unwrap_or_default()),
                Err(error) => error.chain(),
            };
            if Instant::now() >= deadline {
                return Err(Failure::unknown(format!("no answer from the API server: {reason}")));
            }
            sleep(Duration::from_secs(2)).await;
        }
    }

    pub async fn call(&self, arguments: &[&str]) -> Result<String, Failure> {
        self.run(&self.command(arguments)).await
    }

    /// `None` if the object does not exist.
    pub(super) async fn get<T: DeserializeOwned>(&self, arguments: &[&str]) -> Result<Option<T>, Failure> {
        let text = self.call(&[&["get"], arguments, &["--ignore-not-found", "--output", "json"]].concat()).await?;
        if text.trim().is_empty() {
            return Ok(None);
        }
        // The error would quote values, and these may be secret.
        serde_json::from_str(&text)
            .map_err(|_| Failure::unknown(format!("kubectl get {} printed invalid output", arguments.join(" "))))
    }

    /// Lists objects.
    pub(super) async fn list<T: DeserializeOwned>(&self, arguments: &[&str]) -> Result<Vec<T>, Failure> {
        #[derive(serde::Deserialize)]
        struct List<T> {
            items: Vec<T>,
        }
        Ok(self.get::<List<T>>(arguments).await?.map(|list| list.items).unwrap_or_default())
    }

    /// Lists objects outside the namespace. `None` if the account lacks permission.
    pub(super) async fn list_if_allowed<T: DeserializeOwned>(
        &self,
        arguments: &[&str],
    ) -> Result<Option<Vec<T>>, Failure> {
        match self.list(arguments).await {
            Err(failure) if is_status(&failure, "Forbidden") => Ok(None),
            listed => listed.map(Some),
        }
    }

    /// Creates an object, and returns false if it existed.
    pub(super) async fn create(&self, object: &str) -> Result<bool, Failure> {
        match self.run(&self.command_with(["create", "--filename", "-"], object)).await {
            Err(failure) if is_status(&failure, "AlreadyExists") => Ok(false),
            created => created.map(|_| true),
        }
    }

    /// Applies a JSON merge patch to `kind/name`.
    pub(super) async fn patch(&self, object: &str, patch: &Value) -> Result<(), Failure> {
        let arguments = ["patch", object, "--type", "merge", "--patch-file", "/dev/stdin"];
        self.run(&self.command_with(arguments, &patch.to_string())).await.map(drop)
    }

    /// Deletes objects without waiting for them to be gone.
    pub(super) async fn delete(&self, arguments: &[&str]) -> Result<(), Failure> {
        self.call(&[&["delete", "--ignore-not-found", "--wait=false"], arguments].concat()).await.map(drop)
    }

    /// Deletes objects, given as `kind/name`, and waits until they are gone.
    ///
    /// A controller may immediately recreate an object with the same name. Before 1.36, `kubectl delete` can then wait for the new one, so
    /// this compares UIDs itself.
    pub(super) async fn delete_and_wait(&self, objects: &[String], limit: Duration) -> Result<(), Failure> {
        let objects: Vec<&str> = objects.iter().map(String::as_str).collect();
        let mut left = self.names_by_uid(&objects).await?;
        if left.is_empty() {
            return Ok(());
        }
        self.delete(&objects).await?;
        let mut deadline = Deadline::after(limit);
        loop {
            let present = match self.names_by_uid(&objects).await {
                // An account that deletes its own namespace loses its roles with it.
                Err(failure) if is_status(&failure, "Forbidden") => return Ok(()),
                present => present?,
            };
            left.retain(|uid, _| present.contains_key(uid));
            if left.is_empty() {
                return Ok(());
            }
            if !deadline.wait().await {
                let names = left.into_values().collect::<Vec<_>>().join(", ");
                return Err(Failure::new(format!("not deleted within {} s: {names}", limit.as_secs())));
            }
        }
    }

    async fn names_by_uid(&self, objects: &[&str]) -> Result<BTreeMap<String, String>, Failure> {
        if objects.is_empty() {
            return Ok(BTreeMap::new());
        }
        let columns = "--output=custom-columns=UID:.metadata.uid,KIND:.kind,NAME:.metadata.name";
        let table = self.call(&[&["get", "--ignore-not-found", "--no-headers", columns], objects].concat()).await?;
        let row = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
            [uid, kind, name] => Ok((uid.to_owned(), printable::value(&format!("{}/{name}", kind.to_lowercase())))),
            _ => Err(Failure::unknown(format!("kubectl get {} printed invalid output", objects.join(" ")))),
        };
        table.lines().map(row).collect()
    }

    /// For a command that cannot report why it failed: the failure stays certain only if the API server responds now.
    pub(super) async fn confirm(&self, failure: Failure) -> Failure {
        let certain = failure.certain && self.call(&["get", "--raw", "/version"]).await.is_ok();
        Failure { certain, ..failure }
    }
}

pub(super) fn is_status(failure: &Failure, status: &str) -> bool {
    failure.certain && failure.message.contains(&format!("({status})"))
}

/// Paces a polling loop.
pub(super) struct Deadline {
    end: Instant,
    pause: Duration,
}

impl Deadline {
    pub fn after(limit: Duration) -> Self {
        Self { end: Instant::now() + limit, pause: Duration::from_millis(400) }
    }

    /// Sleeps, or returns false if the deadline has passed.
    pub async fn wait(&mut self) -> bool {
        if Instant::now() >= self.end {
            return false;
        }
        sleep(self.pause).await;
        self.pause = (self.pause + Duration::from_millis(100)).min(Duration::from_secs(3));
        true
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;
    use crate::host::local::LocalShell;

    /// Deletes a claim whose UID is `old`. Afterwards, the claim of that name has the UID `then`.
    async fn delete_claim(then: &str) -> Result<(), Failure> {
        let directory = tempfile::tempdir().unwrap();
        let (path, program) = (directory.path().to_str().unwrap(), directory.path().join("kubectl"));
        let script = format!(
            "#!/bin/sh\ncase \"$*\" in *' delete '*--wait=false*) echo {then} >{path}/uid ;;\n\
             *) echo \"$(cat {path}/uid)   PersistentVolumeClaim   data-db-0\" ;; esac\n"
        );
        std::fs::write(directory.path().join("uid"), "old").unwrap();
        std::fs::write(&program, script).unwrap();
        std::fs::set_permissions(&program, PermissionsExt::from_mode(0o700)).unwrap();
        let tools = Tools::with_kubeconfig("config", program.to_str().unwrap(), "helm", path, 0);
        let kubectl = Kubectl::new(Arc::new(LocalShell::new("node1")), tools, "notes");
        kubectl.delete_and_wait(&["pvc/data-db-0".to_owned()], Duration::ZERO).await
    }

    #[tokio::test]
    async fn deletion_does_not_wait_for_a_successor_of_the_same_name() {
        delete_claim("new").await.unwrap();
    }

    #[tokio::test]
    async fn an_object_that_stays_is_named() {
        let failure = delete_claim("old").await.unwrap_err();
        assert_eq!(failure.message, "not deleted within 0 s: persistentvolumeclaim/data-db-0");
    }
}
