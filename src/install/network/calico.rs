//! Calico: Linux routing and network policies, with IPIP or VXLAN between hosts on different networks.

use serde_json::{Value, json};

use super::applied;
use crate::cluster::{Calico, Cluster};
use crate::host::Step;
use crate::install::concern::{Concern, ConcernHosts, KernelFeature, Leftovers, NOTHING, Port};
use crate::install::fields::{ClusterField, MadeWith, elsewhere, fixed, followed};
use crate::install::kubernetes::everywhere;
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::needed::Needed;
use crate::install::templates::embedded;
use crate::install::unsupported::Refusals;
use crate::install::{Inputs, InstallError};

pub const NODE: &str = "quay.io/calico/node";
const CNI: &str = "quay.io/calico/cni";
const CONTROLLERS: &str = "quay.io/calico/kube-controllers";
const TYPHA: &str = "quay.io/calico/typha";

/// The loopback port on which calico-node serves health checks to the kubelet (Felix, "HealthPort").
const HEALTH_PORT: u16 = 9099;

/// Above this many nodes, calico-node would put too much load on the API server, so Typha is placed in between.
const NODES_WITHOUT_TYPHA: usize = 50;

pub const CALICO: Concern = Concern {
    name: "network/calico",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: FIELDS,
    images: |cluster, _| {
        let typha = has_typha(cluster).then_some(TYPHA);
        let images = [NODE, CNI, CONTROLLERS].into_iter().chain(typha);
        images.map(|image| Needed::any(image, "network.plugin: calico")).collect()
    },
    ports: |cluster, _| {
        let bgp = (backend(cluster, None) == BIRD).then(|| Port::new(179, "Calico's BGP", "bird"));
        let typha = has_typha(cluster).then(|| Port::new(5473, "Calico's Typha", "calico-typha"));
        [Port::new(HEALTH_PORT, "Calico's health", "calico-node")].into_iter().chain(bgp).chain(typha).collect()
    },
    kernel: |cluster| {
        let settings = &cluster.spec.network.calico;
        let ipip = KernelFeature {
            name: "ipip",
            module: "ipip",
            because: "Calico uses it unless network.calico.ipipMode is Never",
            instead: Some("set network.calico.ipipMode to Never and network.calico.vxlanMode to Always"),
        };
        let vxlan = KernelFeature {
            name: "vxlan",
            module: "vxlan",
            because: "Calico uses it unless network.calico.vxlanMode is Never",
            instead: Some("set network.calico.vxlanMode to Never if all hosts are on one network"),
        };
        let wanted = [(&settings.ipip_mode, ipip), (&settings.vxlan_mode, vxlan)];
        wanted.into_iter().filter(|(mode, _)| *mode != NEVER).map(|(_, feature)| feature).collect()
    },
    install: |inputs, _| apply(inputs).map(Some),
    ready: |cluster| {
        vec![everywhere::daemon_runs("Calico", cluster, "kube-system", "calico-node", "-l k8s-app=calico-node")]
    },
    support: |_, _| {
        vec![
            ("logs/calico.log", "tail -n 300 /var/log/pods/kube-system_calico-*/*/*.log".into()),
            ("logs/calico-cni.log", "tail -n 300 /var/log/calico/cni/cni.log".into()),
        ]
    },
    leaves: Leftovers {
        paths: &["/run/calico", "/var/lib/calico", "/var/log/calico"],
        links: &["vxlan.calico", "vxlan-v6.calico"],
        // Chain names, and the comments of rules that jump to no chain.
        chains: &["cali-", "cali:"],
        // Felix, ipsets/ipset_defs.go: cali40…, cali60….
        sets: &["cali"],
        // Felix, nftables/table.go: one table for each family.
        tables: &["ip calico", "ip6 calico"],
        // Felix's and BIRD's (linux/rtnetlink.h, RTPROT_BIRD).
        routes: &["80", "12"],
    },
    templates: embedded!["calico.yaml"],
    ..NOTHING
};

/// The prefix length of the largest block that Calico accepts. A node gets as many blocks as its pods need.
const LARGEST_BLOCK: u8 = 20;

const NEVER: &str = "Never";
const BIRD: &str = "bird";

/// Why the IP pool's settings are immutable, and how to change them anyway.
const POOL: (&str, &str) = (
    "Calico keeps it in the IPPool default-ipv4-ippool, and pods use it",
    "change that object with kubectl, and then write the same value here",
);

const FIELDS: &[ClusterField] = &[
    fixed("spec.network.calico.ipipMode", POOL, MadeWith::Cluster(|live| pool(live, "ipipMode")), |cluster, _| {
        cluster.spec.network.calico.ipip_mode.clone()
    }),
    fixed("spec.network.calico.vxlanMode", POOL, MadeWith::Cluster(|live| pool(live, "vxlanMode")), |cluster, _| {
        cluster.spec.network.calico.vxlan_mode.clone()
    }),
    fixed(
        "spec.network.calico.ipv4NatOutgoing",
        POOL,
        MadeWith::Cluster(|live| Some(made(live)?["natOutgoing"].as_bool().unwrap_or_default().to_string())),
        |cluster, _| cluster.spec.network.calico.ipv4_nat_outgoing.to_string(),
    ),
    elsewhere("spec.network.calico.ipv6NatOutgoing", "for the IPv6 pool, when Calico creates it"),
    followed("spec.network.calico.defaultIPPOOL", "applies only if there is no pool; an existing pool stays"),
    followed("spec.network.calico.vethMTU", REPLACED),
    followed("spec.network.calico.ipAutoDetectionMethod", REPLACED),
    followed("spec.network.calico.typha.enabled", REPLACED),
    followed("spec.network.calico.typha.replicas", REPLACED),
    followed("spec.network.calico.typha.nodeSelector", REPLACED),
    followed("spec.network.calico.controller.replicas", REPLACED),
    followed("spec.network.calico.controller.nodeSelector", REPLACED),
];

const REPLACED: &str = "Calico pods are replaced one by one";

/// Returns the pool that Calico created at its first start, if any.
fn made(live: &LiveCluster) -> Option<&Value> {
    live.calico.as_ref().filter(|pool| pool.get("cidr").is_some())
}

/// Returns an encapsulation mode of the pool.
fn pool(live: &LiveCluster, key: &str) -> Option<String> {
    Some(made(live)?[key].as_str().unwrap_or(NEVER).to_owned())
}

/// BGP distributes routes wherever VXLAN does not: for IPIP, and between hosts on one network. It stays enabled if the site's routers peer
/// with Calico.
fn backend(cluster: &Cluster, live: Option<&LiveCluster>) -> &'static str {
    let settings = &cluster.spec.network.calico;
    let has_peers = live.is_some_and(|live| live.bgp_peers);
    match settings.ipip_mode == NEVER && settings.vxlan_mode != NEVER && !has_peers {
        true => "vxlan",
        false => BIRD,
    }
}

fn has_typha(cluster: &Cluster) -> bool {
    cluster.spec.network.calico.typha.enabled || cluster.nodes().len() > NODES_WITHOUT_TYPHA
}

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let settings = &cluster.spec.network.calico;
    let modes = ["Always", "CrossSubnet", NEVER];
    for (path, mode) in
        [("spec.network.calico.ipipMode", &settings.ipip_mode), ("spec.network.calico.vxlanMode", &settings.vxlan_mode)]
    {
        found.when(!modes.contains(&mode.as_str()), path, "Calico supports Always, CrossSubnet and Never.");
    }
    found.when(
        settings.ipip_mode != NEVER && settings.vxlan_mode != NEVER,
        "spec.network.calico.vxlanMode",
        "a pool has IPIP or VXLAN; set ipipMode to Never for VXLAN.",
    );
}

/// Returns Calico's custom resource kinds, across all supported releases. Kinds that a release does not know are harmless.
fn kinds() -> Vec<Value> {
    const CLUSTER: &[&str] = &[
        "BGPConfiguration bgpconfigurations",
        "BGPFilter bgpfilters",
        "BGPPeer bgppeers",
        "BlockAffinity blockaffinities",
        "CalicoNodeStatus caliconodestatuses",
        "ClusterInformation clusterinformations",
        "FelixConfiguration felixconfigurations",
        "GlobalNetworkPolicy globalnetworkpolicies",
        "GlobalNetworkSet globalnetworksets",
        "HostEndpoint hostendpoints",
        "IPAMBlock ipamblocks",
        "IPAMConfig ipamconfigs",
        "IPAMHandle ipamhandles",
        "IPPool ippools",
        "IPReservation ipreservations",
        "KubeControllersConfiguration kubecontrollersconfigurations",
        "StagedGlobalNetworkPolicy stagedglobalnetworkpolicies",
        "Tier tiers",
    ];
    const NAMESPACED: &[&str] = &[
        "NetworkPolicy networkpolicies",
        "NetworkSet networksets",
        "StagedKubernetesNetworkPolicy stagedkubernetesnetworkpolicies",
        "StagedNetworkPolicy stagednetworkpolicies",
    ];
    // From the Kubernetes network-policy-api. A group under k8s.io must state where it was approved.
    const POLICIES: &[(&str, &str, &str)] = &[
        ("AdminNetworkPolicy adminnetworkpolicies", "v1alpha1", "30"),
        ("BaselineAdminNetworkPolicy baselineadminnetworkpolicies", "v1alpha1", "30"),
        ("ClusterNetworkPolicy clusternetworkpolicies", "v1alpha2", "300"),
    ];
    let kind = |names: &str, scope: &str| {
        let (name, plural) = names.split_once(' ').unwrap_or((names, names));
        json!({ "name": name, "plural": plural, "scope": scope, "group": "crd.projectcalico.org", "version": "v1", "approved": null })
    };
    let own = CLUSTER.iter().map(|names| kind(names, "Cluster"));
    let own = own.chain(NAMESPACED.iter().map(|names| kind(names, "Namespaced")));
    let policies = POLICIES.iter().map(|(names, version, approved)| {
        let mut kind = kind(names, "Cluster");
        kind["group"] = "policy.networking.k8s.io".into();
        kind["version"] = (*version).into();
        kind["approved"] = format!("https://github.com/kubernetes-sigs/network-policy-api/pull/{approved}").into();
        kind
    });
    own.chain(policies).collect()
}

/// Applies Calico from a control plane.
fn apply(inputs: &Inputs) -> Result<Step, InstallError> {
    let part = applied("Apply Calico", &manifest(inputs)?, "-n kube-system daemonset/calico-node");
    Ok(Step::new("network/calico", "Apply the network plugin Calico", vec![part]))
}

/// Returns the manifest with all Calico objects.
fn manifest(inputs: &Inputs) -> Result<String, InstallError> {
    let cluster = inputs.cluster;
    let Calico { ipip_mode, vxlan_mode, typha, controller, .. } = &cluster.spec.network.calico;
    let settings = &cluster.spec.network.calico;
    let has_typha = has_typha(cluster);
    let nodes = |selector: &std::collections::BTreeMap<String, String>| {
        let linux = [("kubernetes.io/os".to_owned(), "linux".to_owned())];
        json!(linux.into_iter().chain(selector.clone()).collect::<std::collections::BTreeMap<_, _>>())
    };
    let pool = settings.default_ip_pool.then(|| {
        json!({
            "range": cluster.spec.network.pods().0, "ipv6": cluster.spec.network.pods().1, "nat_v6": settings.ipv6_nat_outgoing,
            "block": cluster.spec.kubernetes.node_cidr_mask_size.max(LARGEST_BLOCK),
            "ipip": ipip_mode, "vxlan": vxlan_mode, "nat": settings.ipv4_nat_outgoing,
        })
    });
    let detection = match settings.ip_auto_detection_method.as_str() {
        // Use the kubelet's node IP, because a host in an air gap may have no default route.
        "" => "kubernetes-internal-ip",
        method => method,
    };
    // One replica per 200 nodes, and at least three (Calico, "Typha"), so that one may be down.
    let replicas = cluster.nodes().len().div_ceil(200).max(3).min(cluster.nodes().len());
    let typha = has_typha.then(|| {
        let replicas = typha.replicas.map_or(replicas, |count| count as usize);
        json!({ "replicas": replicas, "nodes": nodes(&typha.node_selector) })
    });
    inputs.templates.render(
        "calico.yaml",
        json!({
            "kinds": kinds(), "backend": backend(cluster, inputs.live), "mtu": settings.veth_mtu, "ipv6": cluster.spec.network.is_dual_stack(), "detection": detection, "pool": pool,
            "health_port": HEALTH_PORT, "typha": typha,
            "controllers": { "replicas": controller.replicas.unwrap_or(1), "nodes": nodes(&controller.node_selector) },
            "images": {
                "node": inputs.image_in(NODE)?, "cni": inputs.image_in(CNI)?, "controllers": inputs.image_in(CONTROLLERS)?,
                "typha": if has_typha { Some(inputs.image_in(TYPHA)?) } else { None },
            },
        }),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::NetworkPlugin;
    use crate::plan::tests::cluster;

    fn with_calico() -> Cluster {
        let mut cluster = cluster();
        cluster.spec.network.plugin = NetworkPlugin::Calico;
        cluster
    }

    #[test]
    fn bgp_is_left_out_where_vxlan_carries_everything() {
        let mut cluster = with_calico();
        assert_eq!(backend(&cluster, None), "bird");
        cluster.spec.network.calico.vxlan_mode = "Always".into();
        assert_eq!(backend(&cluster, None), "bird");
        cluster.spec.network.calico.ipip_mode = "Never".into();
        assert_eq!(backend(&cluster, None), "vxlan");
        let live = LiveCluster { bgp_peers: true, ..LiveCluster::default() };
        assert_eq!(backend(&cluster, Some(&live)), "bird");
        cluster.spec.network.calico.vxlan_mode = "Never".into();
        assert_eq!(backend(&cluster, None), "bird");
    }

    #[test]
    fn blocks_are_of_a_size_that_calico_takes() {
        let mut cluster = with_calico();
        for (mask, block) in [(16, 20), (24, 24), (28, 28)] {
            cluster.spec.kubernetes.node_cidr_mask_size = mask;
            let text = crate::plan::tests::with_inputs(&cluster, |inputs| manifest(inputs).unwrap());
            assert!(text.contains(&format!("{{name: CALICO_IPV4POOL_BLOCK_SIZE, value: \"{block}\"}}")), "{mask}");
        }
    }

    #[test]
    fn typha_comes_by_itself_in_a_large_cluster() {
        let mut cluster = with_calico();
        assert!(!has_typha(&cluster));
        for number in 10..70 {
            let mut host = cluster.spec.hosts[3].clone();
            host.name = format!("node{number}");
            cluster.spec.role_groups.0.get_mut("worker").unwrap().push(host.name.clone());
            cluster.spec.hosts.push(host);
        }
        assert!(has_typha(&cluster));
    }

    #[test]
    fn every_object_is_read_as_it_was_meant() {
        for (ipip, vxlan, probe) in [("Always", "Never", "-bird-live"), ("Never", "Always", "-felix-live")] {
            let mut cluster = with_calico();
            let settings = &mut cluster.spec.network.calico;
            (settings.ipip_mode, settings.vxlan_mode, settings.typha.enabled) = (ipip.into(), vxlan.into(), true);
            settings.controller.node_selector.insert("role".into(), "infra, \"net\"".into());
            let text = crate::plan::tests::with_inputs(&cluster, |inputs| manifest(inputs).unwrap());
            let objects: Vec<Value> = serde_saphyr::from_multiple(&text).unwrap();
            let find = |kind: &str, name: &str| {
                let is = |object: &&Value| object["kind"] == kind && object["metadata"]["name"] == name;
                objects.iter().find(is).unwrap_or_else(|| panic!("{kind} {name}"))
            };
            let container = &find("DaemonSet", "calico-node")["spec"]["template"]["spec"]["containers"][0];
            let command = container["livenessProbe"]["exec"]["command"].as_array().unwrap();
            assert_eq!(command.last().unwrap(), probe);
            let value = |name: &str| {
                let all = container["env"].as_array().unwrap();
                all.iter().find(|one| one["name"] == name).map(|one| one["value"].clone())
            };
            assert_eq!(value("CALICO_IPV4POOL_CIDR"), Some(cluster.spec.network.kube_pods_cidr.clone().into()));
            assert_eq!(value("CALICO_IPV4POOL_IPIP"), Some(ipip.into()));
            assert_eq!(value("CALICO_IPV4POOL_NAT_OUTGOING"), Some("true".into()));
            let controllers = &find("Deployment", "calico-kube-controllers")["spec"]["template"]["spec"];
            assert_eq!(controllers["nodeSelector"]["role"], "infra, \"net\"");
            let typha = find("Deployment", "calico-typha");
            // If every eligible node runs a replica, a new one finds its port taken until an old one stops.
            assert_eq!(typha["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"], 1);
            find("CustomResourceDefinition", "ippools.crd.projectcalico.org");
            let config = &find("ConfigMap", "calico-config")["data"]["cni_network_config"];
            let config = config.as_str().unwrap().replace("__CNI_MTU__", "0");
            assert_eq!(serde_json::from_str::<Value>(&config).unwrap()["plugins"][0]["type"], "calico");
        }
    }

    #[test]
    fn wrong_modes_are_named() {
        let told = |change: fn(&mut Calico)| {
            let mut cluster = with_calico();
            change(&mut cluster.spec.network.calico);
            crate::install::concerns::unsupported(&cluster)
                .iter()
                .map(ToString::to_string)
                .collect::<Vec<_>>()
                .join("\n")
        };
        assert_eq!(told(|_| {}), "");
        assert!(told(|calico| calico.ipip_mode = "always".into()).contains("CrossSubnet"));
        assert!(told(|calico| calico.vxlan_mode = "Always".into()).contains("ipipMode"));
    }
}
