//! Shells in pods: in a store's own pod, or in a temporary pod that mounts a volume.

use std::time::Duration;

use serde_json::{Value, json};

use super::super::kubectl::Deadline;
use super::super::objects::{Object, items};
use super::super::{Application, Kubectl, Snapshot, random, volumes};
use crate::application::objects::{BACKUPS, COMPONENT, INSTANCE};
use crate::digest::Digest;
use crate::host::quote_all;
use crate::install::application::stores;
use crate::ledger::{BackupPart, Dump, Failure, Ledger, Volume};

/// The label of temporary pods.
pub const HELPER: &str = "kk.dev/volume-access";
const FUNCTIONS: &str = include_str!("pod.sh");
/// How long a temporary pod may take to start, including the provisioning of its volume.
const START: Duration = Duration::from_secs(300);

/// The arguments of `kubectl exec`.
pub fn exec(pod: &str, container: &str, input: bool, command: impl IntoIterator<Item = String>) -> Vec<String> {
    let mut arguments =
        vec!["exec".to_owned(), "--request-timeout=0".into(), "--quiet".into(), format!("--stdin={input}")];
    arguments.extend((!container.is_empty()).then(|| format!("--container={container}")));
    arguments.extend([pod.to_owned(), "--".into()].into_iter().chain(command));
    arguments
}

/// A container in which the functions of `pod.sh` can run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shell {
    pod: String,
    container: String,
    temporary: bool,
}

impl Shell {
    fn of_store(dump: &Dump) -> Self {
        Self { pod: dump.pod.clone(), container: dump.container.clone(), temporary: false }
    }

    fn script(&self, kubectl: &Kubectl, script: &str, input: bool) -> String {
        let shell = ["sh".to_owned(), "-c".into(), format!("{FUNCTIONS}{script}")];
        kubectl.command(exec(&self.pod, &self.container, input, shell))
    }

    /// A command line for the host that runs one command here.
    pub fn command(&self, kubectl: &Kubectl, command: Vec<String>, input: bool) -> String {
        self.script(kubectl, &quote_all(command), input)
    }

    /// Like `command`, for a command whose output must arrive completely.
    pub fn download(&self, kubectl: &Kubectl, command: Vec<String>) -> String {
        let exec = self.script(kubectl, &format!("{}; kk_linger", quote_all(command)), true);
        format!("{}kk_download {exec}", include_str!("download.sh"))
    }

    /// Like `command`, for a pipeline to another shell. Within one pod, the data does not pass through the API server.
    pub fn pipe(&self, kubectl: &Kubectl, sender: Vec<String>, other: &Self, receiver: Vec<String>) -> String {
        match self == other {
            true => self.script(kubectl, &format!("{} | {}", quote_all(sender), quote_all(receiver)), false),
            false => format!("{} | {}", self.download(kubectl, sender), other.command(kubectl, receiver, true)),
        }
    }
}

/// What the functions of `pod.sh` and their commands printed on standard error.
pub struct Report {
    pub text: String,
}

impl Report {
    fn value(&self, name: &str) -> Option<&str> {
        self.text
            .lines()
            .rev()
            .find_map(|line| line.strip_prefix("kk-")?.strip_prefix(name)?.strip_prefix(' '))
            .map(str::trim)
    }

    pub fn number(&self, name: &str) -> Option<u64> {
        self.value(name)?.parse().ok().filter(|number| *number < 1 << 50)
    }

    pub fn digest(&self) -> Option<Digest> {
        Digest::from_hex(self.value("sha256")?).ok()
    }

    pub fn has_sent(&self, size: u64) -> bool {
        self.number("sender") == Some(0) && self.number("sent") == Some(size)
    }

    pub fn has_received(&self, size: u64) -> bool {
        self.number("receiver") == Some(0) && self.number("received") == Some(size)
    }

    pub fn is_complete(&self, size: u64) -> bool {
        self.has_sent(size) && self.has_received(size)
    }

    /// Returns the exit code of the failed command. A sender also fails when its receiver does.
    pub fn exit_code(&self) -> Option<u64> {
        ["receiver", "sender"].iter().filter_map(|end| self.number(end)).find(|code| *code != 0)
    }
}

/// Returns a pod that mounts claims and sleeps. It runs with the identity of the workload `like`, to have the same permissions.
fn helper_pod(name: &str, like: &Object, image: Option<&str>, claims: &[(&str, &str)], node: Option<&str>) -> Value {
    let template = like.pod_spec();
    let own = &template["containers"][0];
    let contexts = [&template["securityContext"], &own["securityContext"]];
    // With runAsNonRoot alone, the user comes from the workload's own image.
    let needs_own =
        contexts.iter().any(|one| one["runAsNonRoot"] == true) && contexts.iter().all(|one| one["runAsUser"].is_null());
    let volume = |(index, (claim, _)): (usize, &(&str, &str))| json!({ "name": format!("v{index}"), "persistentVolumeClaim": { "claimName": claim } });
    let mount = |(index, (_, path)): (usize, &(&str, &str))| json!({ "name": format!("v{index}"), "mountPath": path });
    let mut spec = json!({
        "restartPolicy": "Never",
        "terminationGracePeriodSeconds": 1,
        "automountServiceAccountToken": false,
        "enableServiceLinks": false,
        "volumes": claims.iter().enumerate().map(volume).collect::<Vec<_>>(),
        "containers": [{
            "name": "shell",
            "image": image.filter(|_| !needs_own).map_or(own["image"].clone(), Value::from),
            // The pod exits by itself if kk is killed.
            "command": ["sh", "-c", "trap exit TERM INT; sleep 25000 & wait"],
            "securityContext": own["securityContext"],
            "resources": { "requests": { "cpu": "10m", "memory": "32Mi" }, "limits": { "cpu": "1", "memory": "256Mi" } },
            "volumeMounts": claims.iter().enumerate().map(mount).collect::<Vec<_>>(),
        }],
    });
    for key in ["securityContext", "serviceAccountName", "imagePullSecrets", "tolerations"] {
        spec[key] = template[key].clone();
    }
    if let Some(node) = node {
        let terms = json!([{ "matchFields": [{ "key": "metadata.name", "operator": "In", "values": [node] }] }]);
        spec["affinity"] = json!({ "nodeAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": { "nodeSelectorTerms": terms } } });
    }
    json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": name, "labels": { HELPER: "yes" } }, "spec": spec })
}

impl Application {
    /// Returns a shell for the data of a part and, with `backups`, one for its backup volume. They may be the same.
    pub(super) async fn shells(
        &self,
        part: &BackupPart,
        ledger: &Ledger,
        backups: bool,
    ) -> Result<(Shell, Shell), Failure> {
        if let (BackupPart::Dump(dump), false) = (part, backups) {
            return Ok((Shell::of_store(dump), Shell::of_store(dump)));
        }
        let snapshot = Snapshot::take(&self.kubectl).await?;
        if backups {
            self.create_backup_claim(part, ledger, &snapshot).await?;
        }
        match part {
            BackupPart::Dump(dump) => Ok((Shell::of_store(dump), self.backup_shell(part, ledger, &snapshot).await?)),
            BackupPart::Files { claim, .. } => {
                let backup_claim = part.backup_claim();
                let claims = [(claim.as_str(), "/kk-volume"), (backup_claim.as_str(), BACKUPS)];
                let shell = self.start_helper(part, &claims[..1 + usize::from(backups)], ledger, &snapshot).await?;
                Ok((shell.clone(), Shell { temporary: true, ..shell }))
            }
        }
    }

    /// A shell with the backup volume of a part: the store's own pod if that mounts it.
    pub(super) async fn backup_shell(
        &self,
        part: &BackupPart,
        ledger: &Ledger,
        snapshot: &Snapshot,
    ) -> Result<Shell, Failure> {
        let claim = part.backup_claim();
        if let BackupPart::Dump(dump) = part
            && dump.release == stores(self.name())
            && snapshot.find("Pod", &dump.pod).is_some_and(|pod| {
                pod.has_condition("Ready") && pod.metadata.deletion_timestamp.is_none() && pod.mounts(&claim)
            })
        {
            return Ok(Shell::of_store(dump));
        }
        self.start_helper(part, &[(&claim, BACKUPS)], ledger, snapshot).await
    }

    /// Deletes the temporary pods of these shells. A leftover pod exits by itself.
    pub(super) async fn close<const N: usize>(&self, shells: [Shell; N]) {
        if let Some(shell) = shells.into_iter().find(|shell| shell.temporary) {
            let _ = self.kubectl.delete(&["pod", &shell.pod]).await;
        }
    }

    async fn create_backup_claim(
        &self,
        part: &BackupPart,
        ledger: &Ledger,
        snapshot: &Snapshot,
    ) -> Result<(), Failure> {
        let (name, claim) = (self.name(), part.backup_claim());
        if snapshot.find("PersistentVolumeClaim", &claim).is_some() {
            return Ok(());
        }
        let data = volumes::owned(name, snapshot, ledger).into_iter().find(|(claim, volume)| match part {
            BackupPart::Dump(dump) => volumes::is_dumped(name, dump, claim, volume),
            BackupPart::Files { claim: own, .. } => claim == own,
        });
        let data = data.map(|(_, volume)| volume).unwrap_or_else(|| Volume { size: "1Gi".into(), ..Volume::default() });
        let labels = [(INSTANCE.to_owned(), name.to_owned())].into();
        let mut volume = Volume { access_modes: vec!["ReadWriteOnce".into()], labels, release: None, ..data };
        if let BackupPart::Dump(dump) = part {
            volume.size = if dump.size.is_empty() { volume.size } else { dump.size.clone() };
            // The release of the stores may contain this claim from the next version on.
            if dump.release == stores(name) {
                volume.labels.extend([
                    (COMPONENT.into(), dump.store.clone()),
                    ("app.kubernetes.io/managed-by".into(), "Helm".into()),
                ]);
                volume.release = Some(dump.release.clone());
            }
        }
        self.kubectl.create(&volumes::claim_object(name, &claim, &volume)).await.map(drop)
    }

    async fn start_helper(
        &self,
        part: &BackupPart,
        claims: &[(&str, &str)],
        ledger: &Ledger,
        snapshot: &Snapshot,
    ) -> Result<Shell, Failure> {
        let workloads = snapshot.owned(ledger);
        let is_owner = |workload: &&Object| match part {
            BackupPart::Dump(dump) if dump.release == stores(self.name()) => workload.name() == dump.store,
            BackupPart::Dump(dump) => workload.release() == Some(&dump.release),
            BackupPart::Files { claim, .. } => workload.mounts(claim),
        };
        let spec = ledger.stores.as_ref().map(|stores| &stores.version.record.application);
        let store = spec.and_then(|spec| match part {
            BackupPart::Dump(dump) => spec.stores.get(&dump.store),
            BackupPart::Files { .. } => spec.stores.values().next(),
        });
        let named =
            ledger.versions().map(|version| &version.record.application.backup_image).find(|image| !image.is_empty());
        // The store's pod may have an image that does not start. The ledger has the last one that did.
        let image = named.filter(|_| matches!(part, BackupPart::Files { .. })).or(store.map(|store| &store.image));
        // After a removal there is no workload.
        let user = store.and_then(|store| store.user).map(|user| json!({ "runAsUser": user, "runAsGroup": user }));
        let bare = Object { kind: "Pod".into(), spec: json!({ "securityContext": user }), ..Object::default() };
        let owner = workloads.iter().map(|(workload, _)| *workload).find(is_owner);
        let like =
            owner.or(workloads.first().map(|(workload, _)| *workload).filter(|_| image.is_none())).unwrap_or(&bare);
        if image.is_none() && items(&like.pod_spec()["containers"]).is_empty() {
            return Err(Failure::new(format!("no image is known that can open the volume of {}", part.key())));
        }
        // A volume that is in use can be mounted only on the same node. A store's backup volume must be on the store's node.
        let shares = |pod: &&Object| claims.iter().any(|(claim, _)| pod.mounts(claim));
        let of_store = |pod: &&Object| matches!(part, BackupPart::Dump(dump) if dump.release == stores(self.name()) && pod.name() == dump.pod);
        let neighbor = snapshot.live_pods().find(shares).or_else(|| snapshot.live_pods().find(of_store));
        let shell = Shell { pod: format!("kk-volume-{:04x}", random()), container: String::new(), temporary: true };
        let pod = helper_pod(
            &shell.pod,
            like,
            image.map(String::as_str),
            claims,
            neighbor.and_then(|pod| pod.spec["nodeName"].as_str()),
        );
        self.kubectl.create(&pod.to_string()).await?;
        let mut deadline = Deadline::after(START);
        loop {
            let waited = deadline.wait().await;
            let pod: Object = self.kubectl.get(&["pod", &shell.pod]).await?.unwrap_or_default();
            if pod.status["phase"] == "Running" {
                return Ok(shell);
            } else if !waited || !pod.is_live() || pod.kind.is_empty() {
                let event = crate::kube::diagnose::warnings(&self.kubectl)
                    .await
                    .unwrap_or_default()
                    .remove(&pod.reference())
                    .unwrap_or_default();
                self.close([shell]).await;
                return Err(Failure::new(format!("the pod that opens the volume of {} does not start", part.key()))
                    .details(self.quoted(&event))
                    .hint("its image needs sh and tar: the vendor can name another one in backupImage"));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    fn run(directory: &std::path::Path, script: &str) -> Report {
        let functions = FUNCTIONS.replace("/kk-", &format!("{}/kk-", directory.display())).replace("/dev/shm", "");
        let output = Command::new("sh").args(["-c", &format!("{functions}{script}")]).output().unwrap();
        Report { text: String::from_utf8(output.stderr).unwrap() }
    }

    #[test]
    fn a_transfer_is_complete_only_if_both_ends_succeed_with_the_same_size() {
        let directory = tempfile::tempdir().unwrap();
        std::fs::create_dir(directory.path().join("kk-backups")).unwrap();
        let run = |script| run(directory.path(), script);
        let written = run("kk_send printf rows | kk_receive kk_write b 0");
        assert!(written.is_complete(4) && written.digest() == Some(Digest::of(b"rows")), "{}", written.text);
        assert_eq!(run("kk_send sh -c 'printf ro; exit 3' | kk_receive kk_write c 0").exit_code(), Some(3));
        assert!(!run("kk_send printf rows | head -c 2 | kk_receive cat").is_complete(4));
        assert!(run("kk_send kk_read b | kk_receive head -c 1").is_complete(4), "a restore need not read to the end");
        assert!(run("kk_send printf rows | kk_receive kk_write d 999999999999").text.contains("No space left"));
    }

    #[test]
    fn restoring_files_replaces_all_of_them() {
        let directory = tempfile::tempdir().unwrap();
        let volume = directory.path().join("kk-volume");
        std::fs::create_dir_all(volume.join("a b/-c")).unwrap();
        std::fs::create_dir(directory.path().join("kk-backups")).unwrap();
        std::fs::write(volume.join(".hidden"), "kept").unwrap();
        assert_eq!(run(directory.path(), "kk_send kk_pack | kk_receive kk_write b 0").exit_code(), None);
        std::fs::write(volume.join(".hidden"), "changed").unwrap();
        std::fs::write(volume.join("later"), "").unwrap();
        assert_eq!(run(directory.path(), "kk_send kk_read b | kk_receive kk_unpack").exit_code(), None);
        assert_eq!(std::fs::read_to_string(volume.join(".hidden")).unwrap(), "kept");
        assert!(volume.join("a b/-c").is_dir() && !volume.join("later").exists());
    }
}
