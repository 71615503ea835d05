//! Removes KubeKey's leftovers from the hosts of an adopted cluster, including those that duplicate the work of `kk`.

use crate::host::part::Part;

const SCRIPTS: &str = "/usr/local/bin/kube-scripts";

/// Removes KubeKey's etcd snapshot timer, which duplicates that of `kk`. Existing snapshots are kept.
pub fn no_snapshots() -> Part {
    no_timer("Remove KubeKey's timer for etcd snapshots", "backup-etcd", None)
}

/// Removes KubeKey's certificate renewal timer, which duplicates that of `kk`.
pub fn no_renewal() -> Part {
    let script = format!("{SCRIPTS}/k8s-certs-renew.sh");
    no_timer("Remove KubeKey's timer for certificate renewal", "k8s-certs-renew", Some(&script))
}

fn no_timer(title: &str, unit: &str, script: Option<&str>) -> Part {
    let folder = "/etc/systemd/system";
    let files = format!("{folder}/{unit}.timer {folder}/{unit}.service");
    let files = script.map_or(files.clone(), |script| format!("{files} {script}"));
    Part::command(
        title,
        format!("for file in {files}; do [ ! -e \"$file\" ] || exit 1; done"),
        format!(
            "systemctl disable --quiet --now {unit}.timer 2>/dev/null || :\nrm -f {files}\nsystemctl daemon-reload\n\
             systemctl reset-failed {unit}.timer {unit}.service 2>/dev/null || :"
        ),
    )
}

/// Removes the names that `kk` manages from KubeKey's lines in `/etc/hosts`, because the first match wins even if its address is outdated.
/// KubeKey's other lines are kept.
pub fn no_names() -> Part {
    let script = |call: &str| format!("{}{call}", include_str!("kubekey_names.sh"));
    Part::command(
        "Remove kk's names from KubeKey's lines in /etc/hosts",
        script("kk_are_gone"),
        script("kk_remove_names"),
    )
}

/// Removes KubeKey's `/etc/hosts` entries and its script together with the cluster. Its other files, such as helm and limits, may still be
/// in use.
pub fn forgotten() -> Part {
    let script = |call: &str| format!("{}{call}", include_str!("kubekey_names.sh"));
    Part::command("Remove KubeKey's lines from /etc/hosts", script("kk_is_forgotten"), script("kk_forget"))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    #[test]
    fn only_lines_of_kubekey_with_names_of_kk_go() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("hosts");
        let run = |call: &str| {
            let script = format!("kk_hosts={}\n{}{call}", file.display(), include_str!("kubekey_names.sh"));
            Command::new("sh").args(["-ec", &script]).status().unwrap().success()
        };
        let ours = "# BEGIN kk hosts\n192.0.2.11 node1.cluster.local node1\n# END kk hosts\n";
        let theirs = "127.0.0.1 localhost\n198.51.100.9  node1\n# kubekey hosts BEGIN\n192.0.2.11  node1.cluster.local node1\n\
                      192.0.2.11  lb.kubesphere.local\n# kubekey hosts END\n";
        std::fs::write(&file, format!("{theirs}{ours}")).unwrap();
        assert!(!run("kk_are_gone"));
        assert!(run("kk_remove_names") && run("kk_are_gone"));
        insta::assert_snapshot!(std::fs::read_to_string(&file).unwrap(), @r"
        127.0.0.1 localhost
        198.51.100.9  node1
        # kubekey hosts BEGIN
        192.0.2.11  lb.kubesphere.local
        # kubekey hosts END
        # BEGIN kk hosts
        192.0.2.11 node1.cluster.local node1
        # END kk hosts
        ");
        // The markers are removed too if no line remains between them.
        let endpoint = "# BEGIN kk endpoint\n127.0.0.1 lb.kubesphere.local\n# END kk endpoint\n";
        std::fs::write(&file, format!("{theirs}{ours}{endpoint}")).unwrap();
        assert!(run("kk_remove_names"));
        assert!(!std::fs::read_to_string(&file).unwrap().contains("kubekey"));
        std::fs::write(&file, "127.0.0.1 localhost\n").unwrap();
        assert!(run("kk_are_gone"));
    }

    #[test]
    fn all_lines_of_kubekey_go_with_the_cluster() {
        let folder = tempfile::tempdir().unwrap();
        let (file, script) = (folder.path().join("hosts"), folder.path().join("kube-scripts/initOS.sh"));
        let run = |call: &str| {
            let values = format!("kk_hosts={}\nkk_script={}\n", file.display(), script.display());
            let text = format!("{values}{}{call}", include_str!("kubekey_names.sh"));
            Command::new("sh").args(["-ec", &text]).status().unwrap().success()
        };
        std::fs::create_dir(script.parent().unwrap()).unwrap();
        std::fs::write(&script, "swapoff -a\n").unwrap();
        let lines = "# kubekey hosts BEGIN\n192.0.2.11  lb.kubesphere.local\n";
        std::fs::write(&file, format!("127.0.0.1 localhost\n{lines}# kubekey hosts END\n192.0.2.20 git\n")).unwrap();
        assert!(!run("kk_is_forgotten"));
        assert!(run("kk_forget") && run("kk_is_forgotten"));
        assert_eq!(std::fs::read_to_string(&file).unwrap(), "127.0.0.1 localhost\n192.0.2.20 git\n");
        assert!(!script.parent().unwrap().exists());
        // Without the end marker, KubeKey's lines cannot be identified.
        std::fs::write(&file, lines).unwrap();
        assert!(run("kk_is_forgotten"));
    }
}
