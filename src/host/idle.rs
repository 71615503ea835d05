//! Waits for scripts that an earlier run left on a host. A script ends with its connection, but the host does not notice if the operator's
//! machine lost power or the network went down.

use std::time::Duration;

use super::part::script::RecordPaths;
use super::{Machine, MachineError, QuotedWord, Script};

/// Longer than a kubeadm upgrade may take, which is the longest command that changes a host.
pub const LIMIT: Duration = Duration::from_secs(1500);

/// Waits until no kk script is changing the host. Fails if the host is unreachable or a script is still running after `limit`.
pub async fn wait(machine: &dyn Machine, places: &RecordPaths, limit: Duration) -> Result<(), MachineError> {
    let seconds = limit.as_secs();
    let lock = format!("{}/lock", places.run);
    // A shared lock, because nothing is changed: two waiters do not block each other.
    let script = format!("flock -s -w {seconds} {} true", QuotedWord(&lock));
    let output = machine.run(&Script::calling(&script, limit + Duration::from_secs(30))).await?;
    if output.status == 0 {
        return Ok(());
    }
    Err(MachineError::Output {
        host: machine.name().to_string(),
        message: format!("commands of an earlier run there did not finish within {seconds} s"),
    })
}

#[cfg(test)]
mod tests {
    use std::io::Read;
    use std::process::{Command, Stdio};

    use super::*;
    use crate::host::local::LocalShell;

    #[tokio::test]
    async fn what_is_at_work_is_waited_for() {
        let folder = tempfile::tempdir().unwrap();
        let places = RecordPaths { run: folder.path().to_str().unwrap().to_owned(), ..RecordPaths::default() };
        let host = LocalShell::new("node1");
        wait(&host, &places, Duration::from_secs(5)).await.unwrap();

        let at_work = "echo begun; read -r end";
        let mut other = Command::new("flock")
            .args([&format!("{}/lock", places.run), "sh", "-c", at_work])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        other.stdout.as_mut().unwrap().read_exact(&mut [0; 6]).unwrap();
        let error = wait(&host, &places, Duration::from_secs(1)).await.unwrap_err();
        assert_eq!(error.to_string(), "node1: commands of an earlier run there did not finish within 1 s");

        drop(other.stdin.take());
        other.wait().unwrap();
        wait(&host, &places, Duration::from_secs(5)).await.unwrap();
    }
}
