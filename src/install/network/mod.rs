//! The network plugin. Each plugin that `kk` installs has a file in this directory and a line in [`of`].

pub mod calico;
pub mod cilium;
pub mod flannel;
pub mod none;

use super::concern::{Concern, ConcernHosts, Leftovers, NOTHING};
use super::fields::{AGAIN, ClusterField, MadeWith, fixed, followed};
use super::kubernetes::KUBECTL;
use super::kubernetes::running_settings::LiveCluster;
use super::unsupported::Refusals;
use super::{Inputs, InstallError, shell};
use crate::bundle::Inventory;
use crate::cluster::{Addon, Cluster, FlannelBackend, Host, Implied, NetworkPlugin};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Content, NO_ANSWER, Part};
use crate::probe::{self, ClusterProbe};
use crate::yaml::YamlPath;

/// Returns the concern of a plugin; `None` if `kk` does not install it.
pub fn of(plugin: NetworkPlugin) -> Option<&'static Concern> {
    match plugin {
        NetworkPlugin::Flannel => Some(&flannel::FLANNEL),
        NetworkPlugin::None => Some(&none::NONE),
        NetworkPlugin::Calico => Some(&calico::CALICO),
        NetworkPlugin::Cilium => Some(&cilium::CILIUM),
        NetworkPlugin::KubeOvn | NetworkPlugin::Hybridnet => None,
    }
}

/// What all plugins have in common.
pub const NETWORK: Concern = Concern {
    name: "network",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: FIELDS,
    support: |_, _| {
        vec![("cni.txt", "tail -n +1 /etc/cni/net.d/*; ls -l /opt/cni/bin; cat /run/flannel/subnet.env".into())]
    },
    leaves: Leftovers {
        paths: &["/etc/cni/net.d", "/opt/cni/bin", "/var/lib/cni"],
        // The bridge created by the `bridge` plugin, which other plugins call.
        links: &["cni0"],
        // The chains for host ports of pods.
        chains: &["CNI-"],
        ..Leftovers::NOTHING
    },
    ..NOTHING
};

const FIELDS: &[ClusterField] = &[
    followed("spec.network.multusCNI.enabled", "Multus is installed; kk addon remove multus removes it"),
    fixed(
        "spec.network.plugin",
        ("pods could not reach each other during the change", AGAIN),
        MadeWith::Cluster(LiveCluster::plugin),
        |cluster, _| wanted(cluster).to_string(),
    ),
    fixed(
        "spec.network.kubePodsCIDR",
        ("nodes and pods have addresses in this range", AGAIN),
        MadeWith::Record("/networking/podSubnet"),
        |cluster, _| cluster.spec.network.kube_pods_cidr.clone(),
    ),
    fixed(
        "spec.network.kubeServiceCIDR",
        ("Services have addresses in this range", AGAIN),
        MadeWith::Record("/networking/serviceSubnet"),
        |cluster, _| cluster.spec.network.kube_service_cidr.clone(),
    ),
];

/// Returns the plugin that the cluster file selects, directly or through an addon.
fn wanted(cluster: &Cluster) -> NetworkPlugin {
    let is_cilium = |addon: &Addon| addon.name == Implied::Cilium.name();
    match cluster.spec.network.plugin {
        NetworkPlugin::None if cluster.spec.addons.iter().any(is_cilium) => NetworkPlugin::Cilium,
        plugin => plugin,
    }
}

/// Applies the plugin from the first control plane; `None` if the cluster file selects none that kk installs.
pub fn apply(inputs: &Inputs) -> Result<Option<Step>, InstallError> {
    let lead = inputs.first_control_plane()?;
    of(inputs.cluster.spec.network.plugin).map_or(Ok(None), |plugin| (plugin.install)(inputs, lead))
}

/// Returns the probe for a cluster's nodes. `arch` returns a host's architecture, if known.
pub fn probe(cluster: &Cluster, inventory: Option<&Inventory>, arch: impl Fn(&Host) -> Option<String>) -> ClusterProbe {
    let platforms =
        inventory.and_then(|inventory| inventory.image(probe::IMAGE)).map_or(&[][..], |image| &image.platforms);
    let has_image = |host: &&Host| {
        platforms.iter().any(|one| arch(host).is_none_or(|arch| one.platform == format!("linux/{arch}")))
    };
    let (nodes, without_image): (Vec<&Host>, Vec<&Host>) = cluster.nodes().into_iter().partition(has_image);
    let names = |hosts: Vec<&Host>| hosts.into_iter().map(|host| host.name.clone()).collect();
    let network = &cluster.spec.network;
    let transport = match (network.plugin, network.flannel.backend_mode) {
        (NetworkPlugin::Flannel, FlannelBackend::Vxlan) | (NetworkPlugin::Cilium, _) => Some("UDP 8472 (VXLAN)"),
        (NetworkPlugin::Flannel, FlannelBackend::Wireguard) => Some("UDP 51820 (WireGuard)"),
        (NetworkPlugin::Flannel, FlannelBackend::Udp) => Some("UDP 8285"),
        (NetworkPlugin::Flannel, FlannelBackend::Ipip) => Some("IPIP"),
        (NetworkPlugin::Calico, _) if network.calico.ipip_mode != "Never" => Some("IPIP, TCP 179 (BGP)"),
        (NetworkPlugin::Calico, _) if network.calico.vxlan_mode != "Never" => Some("UDP 4789 (VXLAN)"),
        _ => None,
    };
    ClusterProbe {
        nodes: names(nodes),
        without_image: names(without_image),
        control_planes: names(cluster.control_planes()),
        dns_domain: super::kubernetes::dns_domain(cluster).to_owned(),
        transport: transport.map(str::to_owned),
        ignored: cluster.spec.preflight.ignore.iter().any(|name| name == "network"),
    }
}

/// Applies a manifest from a control plane. Its checksum is stored on `object` in the cluster, because a later run may use another control
/// plane.
fn applied(title: &str, manifest: &str, object: &str) -> Part {
    let checksum = Digest::of(manifest.as_bytes()).hex();
    // Deletion waits for the object's dependents, so it takes longer than other requests.
    let deletion = [KUBECTL.trim_end_matches(" --request-timeout 20s"), "delete", object].join(" ");
    let annotation = "-o 'jsonpath={.metadata.annotations.kk\\.dev/sha256}'";
    Part::command(
        title,
        format!("found=$({KUBECTL} get {object} --ignore-not-found {annotation}) || exit {NO_ANSWER}\n[ \"$found\" = {checksum} ]"),
        format!(
            "{}{}{}{KUBECTL} annotate --overwrite {object} kk.dev/sha256={checksum}",
            shell::function("kubectl", KUBECTL),
            shell::function("delete", &deletion),
            include_str!("apply.sh"),
        ),
    )
    .reading(Content::Plain(manifest.to_owned()))
}

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let network = &cluster.spec.network;
    if of(network.plugin).is_none() {
        let plugin = network.plugin;
        let sentence = format!(
            "kk does not install {plugin} itself. Set plugin: none, and name the chart of {plugin} in spec.addons."
        );
        found.add(YamlPath::of("spec.network.plugin"), sentence);
    }
    for (key, range) in [("kubePodsCIDR", &network.kube_pods_cidr), ("kubeServiceCIDR", &network.kube_service_cidr)] {
        let path = YamlPath::of("spec.network").key(key);
        if range.split(',').next().is_some_and(|first| first.contains(':')) {
            found.add(
                path,
                "kk does not support IPv6-only clusters. Write an IPv4 range first: 10.233.64.0/18,fd85::/56.",
            );
        } else if range.contains(',') != network.is_dual_stack() {
            found.add(path, "a dual-stack cluster needs an IPv4 and an IPv6 range for both pods and services.");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::install::kubernetes::running_settings::OnHost;

    #[test]
    fn a_daemon_set_with_another_selector_is_made_again() {
        let folder = tempfile::tempdir().unwrap();
        let run = |trouble: &str| {
            let _ = std::fs::remove_file(folder.path().join("said"));
            let kubectl = format!(
                "cd {}\necho \"$*\" >>said\ncase $1 in\ndelete) : >gone ;;\napply) cat >/dev/null; [ -e gone ] || {{ echo '{trouble}'; exit 1; }} ;;\nesac\n",
                folder.path().display()
            );
            std::fs::write(folder.path().join("kubectl"), kubectl).unwrap();
            let before = format!(
                "kk_kubectl() {{ sh {}/kubectl \"$@\"; }}\nkk_delete() {{ kk_kubectl delete -n a daemonset/b \"$@\"; }}\nkk_input() {{ echo x; }}\n",
                folder.path().display()
            );
            let script = format!("{before}{}", include_str!("apply.sh"));
            let output = std::process::Command::new("sh").args(["-ec", &script]).output().unwrap();
            (output.status.success(), std::fs::read_to_string(folder.path().join("said")).unwrap())
        };
        let apply = "apply --server-side --force-conflicts -f -\n";
        assert_eq!(run("no such host"), (false, apply.to_owned()));
        let again = format!("{apply}delete -n a daemonset/b --timeout 120s\n{apply}");
        assert_eq!(run("spec.selector: Invalid value: x: field is immutable"), (true, again));
    }

    #[test]
    fn cilium_is_the_plugin_whoever_names_its_chart() {
        let on_host = OnHost { network: true, ..OnHost::default() };
        let mut live = LiveCluster { hosts: [("node1".to_owned(), on_host)].into(), ..LiveCluster::default() };
        assert_eq!(live.plugin().as_deref(), Some("none"));
        live.releases.insert("cilium".into());

        let mut cluster = crate::plan::tests::cluster();
        cluster.spec.network.plugin = NetworkPlugin::None;
        assert_ne!(live.plugin(), Some(wanted(&cluster).to_string()));
        cluster.spec.addons = vec![Addon { name: "cilium".into(), ..Addon::default() }];
        assert_eq!(live.plugin(), Some(wanted(&cluster).to_string()));
        (cluster.spec.network.plugin, cluster.spec.addons) = (NetworkPlugin::Cilium, Vec::new());
        assert_eq!(live.plugin(), Some(wanted(&cluster).to_string()));
    }
}
