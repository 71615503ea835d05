//! Restarts services that started before their files were last written.

use std::time::Duration;

use crate::host::part::Part;

/// Returns shell code that succeeds if none of the files is newer than `kk_began` (seconds since 1970).
fn not_before(files: &[&str]) -> String {
    let mut text = String::new();
    for file in files {
        text.push_str(&format!("[ ! -e {file} ] || [ \"$kk_began\" -ge \"$(stat -L -c %Y {file})\" ] || exit 1\n"));
    }
    text
}

/// Returns shell code that resets future modification times, left by a clock that was ahead. Otherwise no restart would ever count as newer
/// than the files.
fn written_by_now(files: &[&str]) -> String {
    let late = |file: &&str| {
        format!("[ ! -e {file} ] || [ \"$(stat -L -c %Y {file})\" -le \"$(date +%s)\" ] || touch {file}\n")
    };
    files.iter().map(late).collect()
}

/// Returns shell code that sets `kk_began` to the start time of an active unit's main process, or fails.
pub(super) fn unit_began(unit: &str) -> String {
    format!(
        "systemctl is-active --quiet {unit} || exit 1\n\
         kk_began=$(TZ=UTC0 systemctl show -p ExecMainStartTimestamp --value {unit})\n\
         [ -n \"$kk_began\" ] && kk_began=$(date -d \"$kk_began\" +%s) || exit 1\n"
    )
}

/// Returns shell code that prints the start time of a static pod's running container.
fn container_began(name: &str) -> String {
    format!(
        "kk_id=$(crictl ps -q --state running --name '^{name}$' | head -n 1)\n\
         [ -n \"$kk_id\" ] || exit 1\n\
         kk_began=$(crictl inspect -o go-template --template '{{{{.status.startedAt}}}}' \"$kk_id\")\n\
         [ -n \"$kk_began\" ] && kk_began=$(date -d \"$kk_began\" +%s) || exit 1\n"
    )
}

/// Restarts a unit unless it started after these files were last written.
pub(super) fn restart_unit(unit: &str, files: &[&str]) -> Part {
    Part::command(
        format!("Restart {} if it started before its certificate was written", unit.trim_end_matches(".service")),
        format!("{}{}", unit_began(unit), not_before(files)),
        // A service that fails at first because others are not up yet may still start within the timeout.
        format!(
            "{}systemctl reset-failed {unit} 2>/dev/null || :\n\
                 timeout 180 systemctl restart {unit} || echo \"systemctl restart {unit} ended with status $?\" >&2",
            written_by_now(files)
        ),
    )
    .settling(Duration::from_secs(60))
}

/// Restarts a static pod's container unless it started after these files were last written.
///
/// The kubelet restarts stopped containers, with a back-off of 10 s to five minutes for those that exited recently. Restarting the kubelet
/// resets the back-off.
pub(super) fn restart_container(name: &str, files: &[&str]) -> Part {
    Part::command(
        format!("Restart {name} if it started before its certificates were written"),
        format!("{}{}", container_began(name), not_before(files)),
        format!("{}kk_name={name}\n{}", written_by_now(files), include_str!("restart_container.sh")),
    )
    .settling(Duration::from_secs(300))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    /// Returns the actions taken on a static pod whose containers started at these times.
    fn done_to(began: &[&str]) -> String {
        let ids: Vec<String> = (0..began.len()).map(|id| id.to_string()).collect();
        let dates: String =
            began.iter().enumerate().map(|(id, date)| format!("{id}) date -d '{date}' +%FT%TZ -u;; ")).collect();
        let script = format!(
            "crictl() {{ case $1 in ps) echo {};; stop) echo \"stop $4\" >&2;; *) for last; do :; done; case $last in {dates}esac;; esac; }}\n\
             systemctl() {{ echo \"$*\" >&2; }}\nkk_name=kube-scheduler\n{}",
            ids.join(" "),
            include_str!("restart_container.sh")
        );
        let output = Command::new("sh").args(["-ec", &script]).output().unwrap();
        let said = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.success(), "{said}");
        said.trim_end().replace('\n', ", ")
    }

    #[test]
    fn a_kubelet_that_would_wait_begins_anew() {
        assert_eq!(done_to(&["2 hours ago"]), "stop 0");
        assert_eq!(done_to(&["2 minutes ago"]), "stop 0, restart kubelet.service");
        assert_eq!(done_to(&[]), "restart kubelet.service");
    }
}
