//! Keeps kk's services from using the host's proxy.
//!
//! Some companies set a proxy for all systemd services (`DefaultEnvironment`). It cannot reach the site's registry or API.

use super::{KUBELET_STALE, shell};
use crate::cluster::{Host, Role};
use crate::host::part::Part;
use crate::install::kubernetes::RENEWAL;
use crate::install::{Inputs, concerns, service_route};

const SCRIPT: &str = include_str!("no_proxy.sh");

/// Writes a drop-in for each unit that kk installs on the host. A unit whose site template sets a proxy keeps it.
pub fn part(inputs: &Inputs, host: &Host) -> Part {
    let leaves = concerns::on(inputs.cluster, host).flat_map(|concern| concern.leaves.paths.iter().copied());
    let renewal = inputs.cluster.has_role(&host.name, Role::ControlPlane).then_some(RENEWAL);
    let units = leaves
        .chain(renewal)
        .filter_map(|path| path.strip_prefix("/etc/systemd/system/"))
        // The service that maintains the route makes no network requests.
        .filter(|name| name.ends_with(".service") && *name != service_route::UNIT && !sets_proxy(inputs, name));
    let units: Vec<&str> = units.collect();
    let values = shell::values(&[("units", &units.join(" ")), ("stale", KUBELET_STALE)]);
    let script = |call: &str| format!("{values}{SCRIPT}{call}");
    Part::command("Configure kk's services to use no proxy", script("kk_without_proxies"), script("kk_remove_proxies"))
}

/// Removes the drop-ins of units that no longer exist.
pub fn forgotten() -> Part {
    let script = |call: &str| format!("kk_units='' kk_stale=''\n{SCRIPT}{call}");
    Part::command("Remove the proxy settings of removed services", script("kk_forgotten"), script("kk_forget"))
}

fn sets_proxy(inputs: &Inputs, unit: &str) -> bool {
    let template = unit.strip_prefix("kk-").unwrap_or(unit);
    let source = inputs.templates.source(template).unwrap_or_default().to_lowercase();
    source.contains("_proxy=")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::process::Command;

    use super::*;
    use crate::plan::tests::{cluster, with_inputs};

    #[test]
    fn a_proxy_that_the_site_has_set_for_a_service_stays() {
        let cluster = cluster();
        let units = |overrides: BTreeMap<String, String>| {
            let templates = concerns::templates(&overrides).unwrap();
            let part = with_inputs(&cluster, |inputs| {
                part(&Inputs { templates: &templates, ..*inputs }, &cluster.spec.hosts[0])
            });
            let Part::Command(command) = part else { panic!("a command") };
            command.check.lines().next().unwrap().to_owned()
        };
        let all = units(BTreeMap::new());
        assert!(all.contains("containerd.service") && all.contains("etcd-backup.service"), "{all}");
        assert!(all.contains("kubelet.service") && all.contains("kk-renew-certs.service"), "{all}");
        assert!(!all.contains(service_route::UNIT), "{all}");
        let own = "[Service]\nEnvironment=HTTPS_PROXY=http://192.0.2.9:3128\n".to_owned();
        let some = units(BTreeMap::from([("containerd.service".to_owned(), own)]));
        assert!(!some.contains("containerd.service") && some.contains("kubelet.service"), "{some}");
    }

    #[test]
    fn files_beside_units_come_and_go_with_them() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("b.service"), "").unwrap();
        let run = |call: &str| {
            let values =
                format!("kk_folder={} kk_units='a.service b.service' kk_stale=/dev/null\n", folder.path().display());
            let script = format!("systemctl() {{ :; }}\n{values}{SCRIPT}{call}");
            Command::new("sh").args(["-ec", &script]).status().unwrap().success()
        };
        assert!(!run("kk_without_proxies"));
        assert!(run("kk_remove_proxies") && run("kk_without_proxies"));
        assert!(!run("kk_forgotten"));
        assert!(run("kk_forget") && run("kk_forgotten"));
        assert!(!folder.path().join("a.service.d").exists());
        assert!(folder.path().join("b.service.d/00-kk-no-proxy.conf").exists());
    }
}
