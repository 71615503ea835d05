//! Generates a short, editable cluster file for the single machine that `kk` runs on.

use std::net::IpAddr;

use super::{ContainerManager, NetworkPlugin};
use crate::printable;

/// The template. A line that starts with switch names is included only if all those switches are on.
const FILE: &str = include_str!("one_machine.yaml");

/// The settings of a single-machine cluster. That machine has all roles.
#[derive(Clone, Debug)]
pub struct OneMachine {
    /// Name of the cluster and of its host.
    pub name: String,
    pub address: IpAddr,
    pub machine_id: String,
    /// `v1.34.3`
    pub version: String,
    pub container_manager: ContainerManager,
    pub plugin: NetworkPlugin,
    pub monitoring: bool,
    pub logging: bool,
    pub local_storage: bool,
    /// The machine uses cgroup v1, which kubelets since v1.35 accept only if configured to.
    pub cgroup_1: bool,
    /// The machine is a system container, and shares its kernel with others.
    pub container: bool,
}

impl OneMachine {
    /// Renders the file, including settings that the user may want to change or add. `path` is its name.
    pub fn text(&self, path: &str) -> String {
        let values = [
            ("path", path.to_owned()),
            ("name", quoted(&self.name)),
            ("address", quoted(&self.address.to_string())),
            ("machine_id", quoted(&self.machine_id)),
            ("version", quoted(&self.version)),
            ("container_manager", self.container_manager.to_string()),
            ("plugin", self.plugin.to_string()),
            ("monitoring", self.monitoring.to_string()),
            ("logging", self.logging.to_string()),
        ];
        let switches = [
            ("${cgroup_1}", self.cgroup_1),
            ("${container}", self.container),
            ("${containerd}", self.container_manager == ContainerManager::Containerd),
            ("${local_storage}", self.local_storage),
        ];
        let text: String = FILE.split_inclusive('\n').filter_map(|line| switched(line, &switches)).collect();
        values.iter().fold(text, |text, (name, value)| text.replace(&format!("${{{name}}}"), value))
    }
}

/// Strips the leading switches from a line. Returns `None` if one of them is off.
fn switched<'a>(line: &'a str, switches: &[(&str, bool)]) -> Option<&'a str> {
    match switches.iter().find_map(|(name, on)| Some((line.strip_prefix(name)?, on))) {
        Some((rest, true)) => switched(rest, switches),
        Some((_, false)) => None,
        None => Some(line),
    }
}

/// In quotes, because some names look like numbers.
fn quoted(text: &str) -> String {
    format!("\"{}\"", printable::yaml_quoted(text))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::cluster::{Cluster, ConnectorKind, Role, read, resolve};
    use crate::yaml;

    fn machine() -> OneMachine {
        OneMachine {
            name: "node1".into(),
            address: IpAddr::from([192, 0, 2, 11]),
            machine_id: "0123456789abcdef0123456789abcdef".into(),
            version: "v1.35.4".into(),
            container_manager: ContainerManager::Containerd,
            plugin: NetworkPlugin::Flannel,
            monitoring: true,
            logging: false,
            local_storage: false,
            cgroup_1: false,
            container: false,
        }
    }

    fn loaded(machine: &OneMachine) -> Cluster {
        let text = machine.text("cluster.yaml");
        let source = yaml::parse("cluster.yaml", text.as_bytes()).unwrap();
        resolve(read(&source).unwrap_or_else(|errors| panic!("{errors:?}\n{text}")), Path::new("cluster.yaml"))
    }

    #[test]
    fn the_file_loads_and_says_what_was_chosen() {
        let cluster = loaded(&machine());
        assert!(Role::ALL.iter().all(|role| cluster.has_role("node1", *role)));
        let host = &cluster.spec.hosts[0];
        assert_eq!((host.connector.kind, host.internal_ipv4()), (ConnectorKind::Local, "192.0.2.11"));
        assert_eq!(host.connector.machine_id, machine().machine_id);
        assert_eq!(cluster.spec.kubernetes.version, "v1.35.4");
        assert_eq!(cluster.spec.network.plugin, NetworkPlugin::Flannel);
        assert!(cluster.spec.monitoring.enabled && !cluster.spec.logging.enabled && cluster.spec.addons.is_empty());
        assert!(cluster.spec.kubernetes.kubelet_configuration.is_empty());
    }

    #[test]
    fn only_a_container_gets_the_settings_of_containers() {
        for (container, cgroup_1) in [(false, false), (false, true), (true, false), (true, true)] {
            let machine = OneMachine { container, cgroup_1, ..machine() };
            let kubernetes = loaded(&machine).spec.kubernetes;
            assert_eq!(kubernetes.ignore_preflight_errors == ["SystemVerification"], container);
            assert_eq!(kubernetes.kubelet_configuration.contains_key("cgroupDriver"), container && cgroup_1);
            assert_eq!(machine.text("cluster.yaml").contains("restrict_oom_score_adj"), container);
        }
        let docker = OneMachine { container: true, container_manager: ContainerManager::Docker, ..machine() };
        assert!(!docker.text("cluster.yaml").contains("containerd"));
    }

    #[test]
    fn names_of_digits_stay_names() {
        let odd = OneMachine { name: "1e3".into(), cgroup_1: true, local_storage: true, ..machine() };
        let cluster = loaded(&odd);
        assert_eq!((cluster.name.as_str(), cluster.spec.hosts[0].name.as_str()), ("1e3", "1e3"));
        assert_eq!(cluster.spec.kubernetes.kubelet_configuration["failCgroupV1"], false);
        assert_eq!(cluster.spec.addons[0].name, "local-path");
    }
}
