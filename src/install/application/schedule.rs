//! Scheduled backups of an application: a systemd timer on one host runs `kk app backup` from a copy of the binary, with permissions for
//! one namespace.

use std::time::Duration;

use secrecy::SecretString;

use crate::application::duration;
use crate::cluster::Backups;
use crate::digest::Digest;
use crate::host::part::{Absent, BundleFile, Directory, Part, Unit};
use crate::host::{Step, quote};

/// The directory for the copy of `kk`, and for kubectl on a host that is not a node.
pub const BINARIES: &str = "/usr/local/lib/kk-app-backup";
const STATE: &str = "/var/lib/kk/app-backups";
const DAY: u64 = 24 * 3600;

/// What the host needs to back up one application.
pub struct Schedule<'a> {
    pub name: &'a str,
    pub backups: &'a Backups,
    pub binary: BundleFile,
    pub kubeconfig: SecretString,
    /// The file for `--backups`.
    pub settings: SecretString,
    /// The CA of the S3 server.
    pub ca: Option<String>,
}

pub fn service(name: &str) -> String {
    format!("kk-app-backup-{name}.service")
}

/// Returns the seconds between backups; `None` if there is no schedule.
pub fn period(backups: &Backups) -> Option<u64> {
    duration::parse(&backups.every).map(|every| every.as_secs())
}

/// Installs the service, and its timer if there is a schedule.
pub fn install(schedule: Schedule<'_>) -> Step {
    let Schedule { name, backups, binary, kubeconfig, settings, ca } = schedule;
    let (state, period) = (format!("{STATE}/{name}"), period(backups));
    let service_file = format!(
        "[Unit]\nDescription=Backup of the application {name}\n\n[Service]\nType=oneshot\nUMask=0077\nKillMode=mixed\n\
         Environment=HOME={state} KK_LANG=en PATH={BINARIES}:/usr/local/bin:/usr/bin:/bin\n\
         ExecStart={BINARIES}/kk app backup {name} --kubeconfig {state}/kubeconfig --backups {state}/backups.yaml\n\
         ExecStopPost=/bin/sh {BINARIES}/metrics.sh {name} {}\n",
        period.unwrap_or(0)
    );
    let when = match period.unwrap_or(DAY) {
        DAY => format!("OnCalendar=*-*-* {}:00\nPersistent=true", backups.at),
        seconds => format!("OnActiveSec={seconds}\nOnUnitActiveSec={seconds}"),
    };
    let timer_file = format!(
        "[Unit]\nDescription=Backups of the application {name}\n\n[Timer]\n{when}\nAccuracySec=10s\n\n[Install]\nWantedBy=timers.target\n"
    );
    let timer = format!("kk-app-backup-{name}.timer");
    let version = Digest::of(format!("{service_file}{timer_file}").as_bytes()).hex();
    let mut parts = vec![
        Part::Directory(Directory { path: state.clone(), mode: 0o700, owner: "root".into() }),
        Part::binary(format!("{BINARIES}/kk"), binary),
        Part::file(format!("{BINARIES}/metrics.sh"), include_str!("schedule.sh")),
        Part::secret_file(format!("{state}/kubeconfig"), kubeconfig),
        Part::secret_file(format!("{state}/backups.yaml"), settings),
    ];
    parts.extend(ca.map(|ca| Part::file(format!("{state}/ca.crt"), ca)));
    let scheduled = period.is_some();
    parts.extend([
        Part::file(format!("/etc/systemd/system/{}", service(name)), service_file),
        Part::file(format!("/etc/systemd/system/{timer}"), timer_file),
        Part::Unit(Unit {
            name: timer,
            enabled: scheduled,
            running: scheduled,
            version,
            timeout: Duration::from_secs(60),
        }),
    ]);
    Step::new("application/schedule", "Install the backup schedule", parts)
}

/// Removes the schedule of one application, or of all. The backups stay.
pub fn remove(name: Option<&str>) -> Vec<Part> {
    let name = name.map(quote);
    let pattern = name.as_deref().unwrap_or("*");
    let units = format!(
        "/etc/systemd/system/kk-app-backup-{pattern}.timer /etc/systemd/system/kk-app-backup-{pattern}.service"
    );
    let others = format!(
        "{STATE}/{pattern} /var/lib/kk/metrics/app-backup-{pattern}.prom /var/lib/systemd/timers/stamp-kk-app-backup-{pattern}.timer"
    );
    let mut parts = vec![Part::command(
        "Remove the backup schedule",
        format!("for file in {units} {others}; do [ ! -e \"$file\" ] || exit 1; done"),
        format!(
            "for file in {units}; do [ ! -e \"$file\" ] || {{ systemctl disable --now \"${{file##*/}}\"; \
             systemctl reset-failed \"${{file##*/}}\" 2>/dev/null || :; }}; done\nrm -rf -- {units} {others}\nsystemctl daemon-reload"
        ),
    )];
    parts.extend(name.is_none().then(|| Part::Absent(Absent { path: BINARIES.into() })));
    parts
}
