//! Restores a snapshot by recreating every member from it.
//!
//! Each host records its progress under the name of the restore. So the next run resumes a killed restore, and a later restore of the same
//! snapshot starts afresh. Nothing is deleted: the old data is moved aside.
//!
//! etcd is disabled while it must not run, so that a rebooted host does not start a new, empty member. Its unit is not started through a
//! [`crate::host::part::Unit`], because service and configuration are unchanged: the start recorded by `kk create cluster` stays valid.

use std::time::Duration;

use super::{SSL, healthy, initial_cluster, peer_url};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{BundleFile, Directory, Part, PlacedFile};
use crate::host::quote_all;
use crate::install::kubernetes::KUBECTL;
use crate::install::shell;

/// The directory for restore progress on a host, and for the snapshot while it is needed.
pub(crate) const STATE: &str = "/var/lib/kk/etcd-restore";
/// Where static pod manifests are moved while the pods must not run; on the same file system as the originals.
const ASIDE: &str = "/etc/kubernetes/kk/aside";
const MANIFESTS: &str = "/etc/kubernetes/manifests";
/// Lists the running control plane containers.
const RUNNING: &str = "crictl ps --quiet --name '^kube-(apiserver|controller-manager|scheduler)$'";
/// The revision bump that etcd's documentation recommends, so that no client has seen any of the new revisions.
const BUMP: u64 = 1_000_000_000;

/// One restore operation.
#[derive(Clone, Debug)]
pub struct Restore {
    /// A unique name of letters, digits and dashes.
    pub name: String,
    /// The UTC start time in file name format; used to name the old data.
    pub begun: String,
    pub snapshot: BundleFile,
    /// etcdutl's hash of the snapshot as 8 hex digits, if a file next to the snapshot provides it.
    pub hash: Option<String>,
}

impl Restore {
    /// Whether the host has come this far.
    fn reached(&self, mark: &str) -> String {
        format!("[ \"$(cat {STATE}/{mark} 2>/dev/null)\" = {} ]", self.name)
    }

    fn reach(&self, mark: &str) -> String {
        format!("printf '%s\\n' {} >{STATE}/.{mark}.new\nmv -fT {STATE}/.{mark}.new {STATE}/{mark}", self.name)
    }

    fn file(&self) -> String {
        format!("{STATE}/{}.db", self.snapshot.sha256.hex())
    }
}

/// Uploads the snapshot to the host and verifies it with etcdutl. Changes nothing else.
pub fn upload(restore: &Restore) -> Step {
    let file = restore.file();
    // etcdutl prints the hash in decimal.
    let hash = restore.hash.as_deref().and_then(|hash| u32::from_str_radix(hash, 16).ok());
    let expected = hash.map_or(String::new(), |hash| format!(" | grep -q '\"hash\":{hash},'"));
    let parts = vec![
        Part::command(
            "etcd is installed here",
            format!(
                "for each in etcd etcdctl etcdutl; do command -v $each >/dev/null || exit 1; done\n\
                 for each in /etc/etcd/etcd.yaml {SSL}/member.pem /etc/systemd/system/etcd.service; do [ -s $each ] || exit 1; done"
            ),
            "echo 'etcd is not installed on this host; run kk create cluster first, and restore then' >&2\nexit 1",
        ),
        Part::Directory(Directory { path: STATE.into(), mode: 0o700, owner: "root".into() }),
        Part::Artifact(PlacedFile {
            path: file.clone(),
            source: restore.snapshot.clone(),
            mode: 0o600,
            owner: "root".into(),
        }),
        Part::command(
            "etcdutl reads the snapshot, and finds in it what was taken",
            format!("etcdutl snapshot status {file} -w json 2>/dev/null{expected}"),
            format!(
                "etcdutl snapshot status {file} -w json >&2\necho 'this is not the snapshot that was taken' >&2\nexit 1"
            ),
        ),
    ];
    Step::new("etcd/restore-upload", "Upload the snapshot and verify it", parts)
}

/// Stops the control plane by moving its manifests aside. This survives restarts of the kubelet and the host, is visible on the host, and
/// is idempotent.
pub fn stop_api(restore: &Restore) -> Step {
    // A stopped kubelet terminates nothing, so containers that remain after a minute are stopped directly.
    let stop = Part::command(
        "Stop the API server, the controller manager and the scheduler",
        format!(
            "{} || {{ for each in apiserver controller-manager scheduler; do [ ! -e {MANIFESTS}/kube-$each.yaml ] || exit 1; done\n\
             running=$({RUNNING}) && [ -z \"$running\" ]; }}",
            restore.reached("started")
        ),
        format!(
            "mkdir -p -m 0700 /etc/kubernetes/kk {ASIDE}\n\
             for each in apiserver controller-manager scheduler; do\n\
             [ ! -f {MANIFESTS}/kube-$each.yaml ] || mv -fT {MANIFESTS}/kube-$each.yaml {ASIDE}/kube-$each.yaml\n\
             done\n\
             for second in $(seq 60); do [ -n \"$({RUNNING})\" ] || exit 0; sleep 1; done\n\
             for each in $({RUNNING}); do crictl stop --timeout 20 \"$each\" >/dev/null; done"
        ),
    )
    .settling(Duration::from_secs(30));
    Step::new("etcd/restore-stop-api", "Stop the control plane", vec![private(STATE), stop])
}

/// Stops and disables the member, so that it does not start on reboot.
pub fn stop_members(restore: &Restore) -> Step {
    let parts = vec![Part::command(
        "Stop etcd and its snapshot timer",
        format!(
            "{} || {{ ! systemctl is-enabled --quiet etcd.service || exit 1\n\
             case $(systemctl show --property ActiveState --value etcd.service) in inactive | failed) ;; *) exit 1 ;; esac; }}",
            restore.reached("restored")
        ),
        "systemctl stop etcd-backup.service 2>/dev/null || :\nsystemctl disable --quiet etcd.service\nsystemctl stop etcd.service",
    )];
    Step::new("etcd/restore-stop", "Stop etcd", parts)
}

/// Restores the member's data from the snapshot, keeping the old data next to it.
pub fn put_back(cluster: &Cluster, host: &Host, restore: &Restore) -> Step {
    let name = format!("before-restore-{}", restore.begun);
    let script = |call: &str, mark: &str| {
        let values = shell::values(&[
            ("data", cluster.spec.etcd.data_dir.trim_end_matches('/')),
            ("old", &name),
            ("snapshot", &restore.file()),
            ("member", &host.name),
            ("members", &initial_cluster(cluster, &cluster.etcd_hosts())),
            ("token", &format!("{}-{}", cluster.name, restore.name)),
            ("url", &peer_url(cluster, host)),
            ("bump", &BUMP.to_string()),
        ]);
        format!("{values}{}{call}\n{}", include_str!("restore_data.sh"), restore.reach(mark))
    };
    let aside = Part::command(
        format!("Move the old data aside, as {name}"),
        format!("{} || {}", restore.reached("aside"), restore.reached("restored")),
        script("kk_move_aside", "aside"),
    );
    let restored = Part::command(
        "Restore the member from the snapshot",
        restore.reached("restored"),
        script("kk_restore", "restored"),
    )
    .within(Duration::from_secs(1800));
    Step::new("etcd/restore-data", "Restore the snapshot", vec![aside, restored])
}

/// Starts the members, waits until they are healthy, and deletes the snapshot from the host.
pub fn start_members(cluster: &Cluster, restore: &Restore) -> Step {
    let file = restore.file();
    let stamp = Digest::of(file.as_bytes()).hex();
    let parts = vec![
        Part::command(
            "Start etcd",
            "systemctl is-enabled --quiet etcd.service && systemctl is-active --quiet etcd.service",
            "systemctl reset-failed etcd.service 2>/dev/null || :\nsystemctl enable --quiet etcd.service\n\
             timeout 120 systemctl start etcd.service",
        ),
        healthy(cluster),
        Part::command(
            "Remove the snapshot from the host",
            format!("[ ! -e {file} ]"),
            format!("rm -f {file} /var/lib/kk/files/{stamp}"),
        ),
    ];
    Step::new("etcd/restore-start", "Start etcd", parts)
}

/// Starts the control plane and waits until it responds. Also restarts the kubelet, so that it does not use stale pod state.
pub fn start_api(restore: &Restore) -> Step {
    let start = Part::command(
        "Start the API server, the controller manager and the scheduler",
        restore.reached("started"),
        format!(
            "for each in apiserver controller-manager scheduler; do\n\
             [ ! -f {ASIDE}/kube-$each.yaml ] || mv -fT {ASIDE}/kube-$each.yaml {MANIFESTS}/kube-$each.yaml\n\
             done\nrmdir {ASIDE} 2>/dev/null || :\nsystemctl restart kubelet.service\n{}",
            restore.reach("started")
        ),
    );
    let ready = Part::wait(
        "Wait until the API server is ready",
        format!("[ \"$({KUBECTL} get --raw /readyz 2>/dev/null)\" = ok ]"),
        Duration::from_secs(300),
    );
    Step::new("etcd/restore-start-api", "Start the control plane", vec![start, ready])
}

/// Makes the kubelet on a host without a control plane query the API server again.
pub fn wake_kubelet(restore: &Restore) -> Step {
    let parts = vec![
        private(STATE),
        Part::command(
            "Restart the kubelet",
            restore.reached("kubelet"),
            format!("systemctl restart kubelet.service\n{}", restore.reach("kubelet")),
        ),
    ];
    Step::new("etcd/restore-kubelet", "Restart the kubelet", parts)
}

/// Waits until all kubelets have reported to the restored cluster. Until then, node status is as old as the snapshot.
pub fn reported(cluster: &Cluster) -> Step {
    let names: Vec<&str> = cluster.nodes().into_iter().map(|host| host.name.as_str()).collect();
    let part = Part::wait(
        format!("Wait until {} kubelets have reported", names.len()),
        format!(
            "since=$(date -u -r {STATE}/started +%FT%TZ)\n\
             {KUBECTL} -n kube-node-lease get lease {} --no-headers -o custom-columns=TIME:.spec.renewTime 2>/dev/null |\n\
             awk -v since=\"$since\" '$1 > since {{ count++ }} END {{ exit (count < {}) }}'",
            quote_all(&names),
            names.len()
        ),
        Duration::from_secs(300),
    );
    Step::new("etcd/restore-reported", "Wait for the kubelets", vec![part])
}

fn private(path: &str) -> Part {
    Part::Directory(Directory { path: path.into(), mode: 0o700, owner: "root".into() })
}
