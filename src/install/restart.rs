//! Whether what runs began after the files that it has read were written, and starting it again where it did not.

use std::time::Duration;

use crate::host::part::Part;

/// Shell text that succeeds if `kk_began` (seconds since 1970) is not before any of the files was written.
fn not_before(files: &[&str]) -> String {
    let mut text = String::new();
    for file in files {
        text.push_str(&format!("[ ! -e {file} ] || [ \"$kk_began\" -ge \"$(stat -L -c %Y {file})\" ] || exit 1\n"));
    }
    text
}

/// Shell text that takes back the time of files which a clock that was ahead has written: whatever begins now would never
/// seem to have read them.
fn written_by_now(files: &[&str]) -> String {
    let late = |file: &&str| {
        format!("[ ! -e {file} ] || [ \"$(stat -L -c %Y {file})\" -le \"$(date +%s)\" ] || touch {file}\n")
    };
    files.iter().map(late).collect()
}

/// Shell text that puts into `kk_began` when the main process of an active unit began, or fails.
pub(super) fn unit_began(unit: &str) -> String {
    format!(
        "systemctl is-active --quiet {unit} || exit 1\n\
         kk_began=$(TZ=UTC0 systemctl show -p ExecMainStartTimestamp --value {unit})\n\
         [ -n \"$kk_began\" ] && kk_began=$(date -d \"$kk_began\" +%s) || exit 1\n"
    )
}

/// Shell text that prints when the running container of a static pod began.
fn container_began(name: &str) -> String {
    format!(
        "kk_id=$(crictl ps -q --state running --name '^{name}$' | head -n 1)\n\
         [ -n \"$kk_id\" ] || exit 1\n\
         kk_began=$(crictl inspect -o go-template --template '{{{{.status.startedAt}}}}' \"$kk_id\")\n\
         [ -n \"$kk_began\" ] && kk_began=$(date -d \"$kk_began\" +%s) || exit 1\n"
    )
}

/// A unit that has read these files as they are now.
pub(super) fn restart_unit(unit: &str, files: &[&str]) -> Part {
    Part::command(
        format!("Restart {} if it started before its certificate was written", unit.trim_end_matches(".service")),
        format!("{}{}", unit_began(unit), not_before(files)),
        // A service that does not come up at once, because others do not yet either, may do so within the time for it.
        format!(
            "{}systemctl reset-failed {unit} 2>/dev/null || :\n\
                 timeout 180 systemctl restart {unit} || echo \"systemctl restart {unit} ended with status $?\" >&2",
            written_by_now(files)
        ),
    )
    .settling(Duration::from_secs(60))
}

/// A static pod whose container has read these files as they are now.
///
/// The kubelet starts what was stopped. It waits before it starts a container that has ended lately, 10 s at first and up to
/// five minutes, and it forgets that when it begins again.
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

    /// What is done to a static pod whose containers run since these dates.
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
