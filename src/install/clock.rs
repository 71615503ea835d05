//! Time zone and NTP configuration of hosts.

use super::shell;
use crate::cluster::{Cluster, Host};
use crate::host::part::Part;

/// Returns the parts that apply the cluster file's time settings; empty if it has none.
pub fn parts(cluster: &Cluster, host: &Host) -> Vec<Part> {
    let system = &cluster.spec.system;
    let mut parts = Vec::new();
    let script = |values: &[(&str, &str)], call: &str| {
        format!("{}kk_root=\n{}{call}", shell::values(values), include_str!("clock.sh"))
    };
    if !system.timezone.is_empty() {
        let values = [("zone", system.timezone.as_str())];
        let title = format!("Set the time zone {}", system.timezone);
        parts.push(Part::command(title, script(&values, "kk_has_zone"), script(&values, "kk_set_zone")));
    }
    if !system.ntp_servers.is_empty() {
        let (servers, is_source) = servers(cluster, host);
        let values = [("servers", servers.as_str()), ("is_source", if is_source { "yes" } else { "" })];
        let title = "Use the site's NTP servers";
        parts.push(Part::command(title, script(&values, "kk_has_servers"), script(&values, "kk_set_servers")));
    }
    parts
}

/// Returns a host's NTP servers, and whether it serves time to the other hosts. Cluster hosts are given by address.
fn servers(cluster: &Cluster, host: &Host) -> (String, bool) {
    let named = &cluster.spec.system.ntp_servers;
    let is = |server: &String, host: &Host| {
        *server == host.name || *server == host.address || server == host.internal_ipv4()
    };
    let is_source = named.iter().any(|server| is(server, host));
    let others = named.iter().filter(|server| !is(server, host)).map(|server| {
        let known = cluster.spec.hosts.iter().find(|host| is(server, host));
        known.map_or(server.as_str(), |host| host.internal_ipv4())
    });
    (others.collect::<Vec<_>>().join(" "), is_source)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::process::Command;

    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn a_host_of_the_cluster_serves_the_others() {
        let mut cluster = cluster();
        cluster.spec.system.ntp_servers = vec!["ntp.example.org".into(), "node1".into()];
        let [first, second] = [0, 1].map(|index| servers(&cluster, &cluster.spec.hosts[index]));
        assert_eq!(first, ("ntp.example.org".to_owned(), true));
        assert_eq!(second, (format!("ntp.example.org {}", cluster.spec.hosts[0].internal_ipv4()), false));
    }

    #[test]
    fn the_file_of_chrony_keeps_what_is_not_about_servers() {
        let root = tempfile::tempdir().unwrap();
        let file = root.path().join("etc/chrony.conf");
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, "pool 2.example.org iburst\ndriftfile /var/lib/chrony/drift\n").unwrap();
        let script = format!(
            "kk_root={}\nkk_servers='192.0.2.1 192.0.2.2' kk_is_source=yes\n{}systemctl() {{ :; }}\nkk_set_servers; kk_set_servers; kk_has_servers",
            root.path().display(),
            include_str!("clock.sh")
        );
        assert!(Command::new("sh").args(["-ec", &script]).status().unwrap().success());
        let made = fs::read_to_string(&file).unwrap();
        let wanted = "#kk pool 2.example.org iburst\ndriftfile /var/lib/chrony/drift\n# BEGIN kk servers\nserver 192.0.2.1 iburst\n\
                      server 192.0.2.2 iburst\nallow\nlocal stratum 10\n# END kk servers\n";
        assert_eq!(made, wanted);
    }
}
