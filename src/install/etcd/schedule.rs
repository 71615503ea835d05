//! Scheduled snapshots: a script, a oneshot service that runs it, and a timer that starts the service.

use minijinja::context;
use minijinja::value::Value;
use serde_json::json;

use super::backup::pattern;
use super::etcdctl;
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Absent, Directory, Part, Unit};
use crate::install::{Inputs, InstallError, kubekey};

const SERVICE: &str = "/etc/systemd/system/etcd-backup.service";
const TIMER: &str = "/etc/systemd/system/etcd-backup.timer";
/// KubeKey's default period, which means nightly rather than every 24 hours.
const DAILY: u32 = 1440;

/// Returns the path of the backup script.
pub(crate) fn script_path(folder: &str) -> String {
    format!("{}/etcd-backup.sh", folder.trim_end_matches('/'))
}

/// Installs the timer with the period from the cluster file; a period of 0 means no timer.
pub fn schedule(inputs: &Inputs) -> Result<Step, InstallError> {
    let etcd = &inputs.cluster.spec.etcd;
    let script = script_path(&etcd.backup_script);
    let timer = |on: bool, version: String| {
        Part::Unit(Unit {
            name: "etcd-backup.timer".into(),
            enabled: on,
            running: on,
            version,
            timeout: std::time::Duration::from_secs(60),
        })
    };
    if etcd.backup_period == 0 {
        let gone = [SERVICE, TIMER, script.as_str()].map(|path| Part::Absent(Absent { path: path.into() }));
        let parts = [kubekey::no_snapshots(), timer(false, String::new())].into_iter().chain(gone).collect();
        return Ok(Step::new("etcd/backup", "Remove the timer for etcd snapshots", parts));
    }
    let folder = etcd.backup_dir.trim_end_matches('/');
    let text = inputs.templates.render(
        "etcd-backup.sh",
        context! {
            folder => folder,
            cluster => inputs.cluster.name.clone(),
            keep => etcd.keep_backup_number,
            // Already valid shell code.
            pattern => Value::from_safe_string(pattern(inputs.cluster)),
            etcdctl => Value::from_safe_string(etcdctl(inputs.cluster)),
        },
    )?;
    let service = inputs.templates.render("etcd-backup.service", json!({ "script": script }))?;
    let units = inputs.templates.render(
        "etcd-backup.timer",
        json!({
            "period": etcd.backup_period,
            "daily": etcd.backup_period == DAILY,
            // Stagger the members' snapshots.
            "spread": (u64::from(etcd.backup_period) * 6).min(600),
        }),
    )?;
    let version = Digest::of(format!("{text}{service}{units}").as_bytes()).hex();
    let parts = vec![
        // KubeKey's backup script has the same name as kk's.
        kubekey::no_snapshots(),
        Part::Directory(Directory { path: folder.to_owned(), mode: 0o700, owner: "root".into() }),
        Part::script(&script, text),
        Part::file(SERVICE, service),
        Part::file(TIMER, units),
        timer(true, version),
    ];
    Ok(Step::new("etcd/backup", "Install the timer for etcd snapshots", parts))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn other_periods_than_a_day_count_from_the_last_one() {
        let templates = crate::install::concerns::templates(&BTreeMap::new()).unwrap();
        let timer =
            templates.render("etcd-backup.timer", json!({ "period": 30, "daily": false, "spread": 180 })).unwrap();
        insta::assert_snapshot!(timer, @"
        [Unit]
        Description=Snapshots of etcd

        [Timer]
        OnActiveSec=30min
        OnUnitActiveSec=30min
        RandomizedDelaySec=180
        AccuracySec=30s

        [Install]
        WantedBy=timers.target
        ");
    }
}
