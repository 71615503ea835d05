//! Name resolution in the cluster.

use std::net::IpAddr;

use serde_json::json;

use super::concern::{Concern, ConcernHosts, NOTHING};
use super::fields::{ClusterField, elsewhere, followed};
use super::kubernetes::{KUBECTL, dns_domain, everywhere};
use super::needed::Needed;
use super::templates::embedded;
use super::unsupported::Refusals;
use super::{Inputs, InstallError, RESOLV_CONF, shell};
use crate::cluster::{Cluster, Coredns, Dns};
use crate::host::Step;
use crate::host::part::file_changes::FileChange;
use crate::host::part::{Content, Part};

/// The Corefile's forward target for the hosts' own name servers.
const HOSTS_OWN: &str = RESOLV_CONF;

/// CoreDNS, which kubeadm installs.
pub const DNS: Concern = Concern {
    name: "dns",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: FIELDS,
    templates: embedded!["Corefile"],
    images: |cluster, _| {
        let version = &cluster.spec.kubernetes.version;
        let image = Needed::of_release("registry.k8s.io/coredns/coredns", version, "DNS in the cluster");
        vec![Needed { at_start: false, ..image }]
    },
    // CoreDNS pods cannot start without a pod network.
    ready: |cluster| match cluster.spec.network.plugin.is_addon() {
        true => Vec::new(),
        false => vec![everywhere::coredns_runs()],
    },
    ..NOTHING
};

const FIELDS: &[ClusterField] = &[
    followed("spec.dns.dnsEtcHosts", COREDNS),
    followed("spec.dns.coredns.additionalConfigs", COREDNS),
    followed("spec.dns.coredns.externalZones", COREDNS),
    followed("spec.dns.nodelocaldns.externalZones", COREDNS),
    elsewhere("spec.kubernetes.nodelocaldns", "for a DNS cache on nodes, which kk does not run"),
    followed("spec.dns.coredns.rewriteBlock", COREDNS),
    followed("spec.dns.coredns.upstreamDNSServers", COREDNS),
];

const COREDNS: &str = "the Corefile is updated, and CoreDNS pods are replaced one by one";

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    found.note(
        cluster.spec.kubernetes.nodelocaldns == Some(true),
        "spec.kubernetes.nodelocaldns",
        "kk runs no DNS cache on nodes. Pods use CoreDNS, which has the cache and the zones.",
    );
}

/// Replaces kubeadm's Corefile with the site's. Returns `None` if the Corefile was edited by hand and the cluster file has no DNS settings.
pub fn configured(inputs: &Inputs) -> Result<Option<Step>, InstallError> {
    let dns = &inputs.cluster.spec.dns;
    let upstream = match dns.coredns.upstream_dns_servers.as_slice() {
        [] => vec![HOSTS_OWN.to_owned()],
        some => some.to_vec(),
    };
    let corefile = inputs.templates.render(
        "Corefile",
        json!({
            "domain": dns_domain(inputs.cluster),
            // There is no node-local DNS cache, so CoreDNS serves its zones too.
            "external_zones": dns.coredns.external_zones.iter().chain(&dns.nodelocaldns.external_zones).collect::<Vec<_>>(),
            "additional": dns.coredns.additional_configs.trim_end(),
            "rewrite": dns.coredns.rewrite_block.trim_end(),
            "hosts": dns.dns_etc_hosts.trim_end(),
            "upstream": upstream,
        }),
    )?;
    let now = inputs.live.and_then(|live| live.maps.get("coredns")?.data.get("Corefile"));
    if now.is_some_and(|now| says_nothing(inputs) && is_hand_made(now, &corefile, dns_domain(inputs.cluster))) {
        return Ok(None);
    }
    let corefile = forwarded(&corefile, &Upstream::of(inputs));
    let change =
        now.filter(|now| **now != corefile).map(|now| FileChange { now: Some(now.clone()), then: corefile.clone() });
    let script = |call: &str| format!("{}{}{call}", shell::function("kubectl", KUBECTL), include_str!("corefile.sh"));
    let part =
        Part::command("Write the site's Corefile for CoreDNS", script("kk_is_configured"), script("kk_configure"))
            .reading(Content::Plain(corefile))
            .showing(change);
    Ok(Some(Step::new("network/dns", "Configure CoreDNS for the site", vec![part])))
}

/// Whether neither the cluster file nor a site template configures CoreDNS.
fn says_nothing(inputs: &Inputs) -> bool {
    let Dns { dns_etc_hosts, node_etc_hosts: _, coredns, nodelocaldns } = &inputs.cluster.spec.dns;
    let Coredns { additional_configs, external_zones, rewrite_block, upstream_dns_servers } = coredns;
    let built_in = DNS.templates.iter().find(|(name, _)| *name == "Corefile").map(|(_, text)| *text);
    inputs.templates.source("Corefile").as_deref() == built_in
        && [dns_etc_hosts, additional_configs, rewrite_block].into_iter().all(|text| text.trim().is_empty())
        && external_zones.is_empty()
        && upstream_dns_servers.is_empty()
        && nodelocaldns.external_zones.is_empty()
}

/// Whether a Corefile is neither kubeadm's nor kk's. Sites installed by an earlier kk, which left the Corefile alone, may have edited it.
/// kk's differs from kubeadm's only in indentation.
fn is_hand_made(now: &str, usual: &str, domain: &str) -> bool {
    // The second line varies between kubeadm releases; kk removes the first if there is no name server.
    let optional = [
        format!(" forward . {HOSTS_OWN} {{ max_concurrent 1000 }}"),
        format!(" {{ disable success {domain} disable denial {domain} }}"),
    ];
    let words = |text: &str| {
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        optional.iter().fold(text, |text, piece| text.replace(piece, ""))
    };
    words(now) != words(usual) && !now.contains("\n        lameduck 5s\n")
}

/// Where CoreDNS forwards queries for external names that the hosts' name servers should answer.
///
/// CoreDNS can run on any node, and reads the resolver file that the kubelet gives its pod. It exits immediately if that file lists no
/// server, or a loopback address, which would be the pod itself.
#[derive(Debug, PartialEq, Eq)]
enum Upstream {
    /// The file is usable on every node.
    HostsOwn,
    /// The file is unusable on some nodes; these servers are listed on others.
    Named(Vec<String>),
    Nobody,
}

/// The CoreDNS forward plugin rejects more servers than this.
const MOST_SERVERS: usize = 15;

impl Upstream {
    fn of(inputs: &Inputs) -> Self {
        let nodes = inputs.cluster.nodes();
        let files = nodes.iter().filter_map(|host| inputs.hosts.get(&host.name)?.name_servers.as_deref());
        let files: Vec<&[String]> = files.collect();
        if files.iter().all(|servers| !servers.is_empty() && servers.iter().all(|server| is_usable(server))) {
            return Self::HostsOwn;
        }
        let mut named: Vec<String> = Vec::new();
        for server in files.into_iter().flatten().filter(|server| is_usable(server) && !server.contains('%')) {
            if !named.contains(server) && named.len() < MOST_SERVERS {
                named.push(server.clone());
            }
        }
        if named.is_empty() { Self::Nobody } else { Self::Named(named) }
    }
}

fn is_usable(server: &str) -> bool {
    let address = server.split('%').next().unwrap_or_default().parse::<IpAddr>();
    address.is_ok_and(|address| !address.is_loopback() && !address.is_unspecified())
}

/// Rewrites the `forward … /etc/resolv.conf` lines of a Corefile for this upstream.
fn forwarded(corefile: &str, upstream: &Upstream) -> String {
    let mut out = String::with_capacity(corefile.len());
    let mut dropped = false;
    for line in corefile.split_inclusive('\n') {
        let words: Vec<&str> = line.split_whitespace().collect();
        if dropped {
            dropped = !words.contains(&"}");
        } else if words.first() != Some(&"forward") || !words.contains(&HOSTS_OWN) {
            out.push_str(line);
        } else {
            match upstream {
                Upstream::HostsOwn => out.push_str(line),
                Upstream::Named(servers) => out.push_str(&line.replace(HOSTS_OWN, &servers.join(" "))),
                Upstream::Nobody => dropped = words.last() == Some(&"{"),
            }
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::ExternalZone;
    use crate::host::part::GuardedCommand;
    use crate::install::HostFindings;
    use crate::install::kubernetes::running_settings::{LiveCluster, LiveConfigMap};
    use crate::plan::tests::{cluster, with_inputs};

    /// Returns the new Corefile for a cluster whose current one is `now`; `None` if it is kept.
    fn corefile(cluster: &Cluster, now: Option<&str>) -> Option<String> {
        let data = now.map(|text| ("Corefile".to_owned(), text.to_owned())).into_iter().collect();
        let map = LiveConfigMap { data, ..LiveConfigMap::default() };
        let live = LiveCluster { maps: [("coredns".to_owned(), map)].into(), ..LiveCluster::default() };
        let step = with_inputs(cluster, |inputs| configured(&Inputs { live: Some(&live), ..*inputs })).unwrap()?;
        let [Part::Command(GuardedCommand { input: Some(Content::Plain(corefile)), .. })] = step.parts.as_slice()
        else {
            panic!("there is no Corefile")
        };
        Some(corefile.clone())
    }

    #[test]
    fn names_of_the_site_hold_in_external_zones_too() {
        let mut cluster = cluster();
        cluster.spec.dns.dns_etc_hosts = "192.0.2.20 nexus.example.com".into();
        let (zones, nameservers) = (vec!["example.com".into()], vec!["192.0.2.53".into()]);
        cluster.spec.dns.coredns.external_zones = vec![ExternalZone { zones, nameservers, ..ExternalZone::default() }];
        let corefile = corefile(&cluster, None).unwrap();
        let (zone, others) = corefile.split_once(".:53 {").unwrap();
        assert!([zone, others].iter().all(|block| block.contains("192.0.2.20 nexus.example.com")), "{corefile}");
    }

    /// As kubeadm v1.34 writes it.
    const KUBEADMS: &str = include_str!("../../tests/fixtures/kubeadm-corefile-v1.34.3");

    #[test]
    fn what_a_site_has_written_by_hand_stays() {
        let mut cluster = cluster();
        let usual = corefile(&cluster, None).unwrap();
        let without_forward = forwarded(KUBEADMS, &Upstream::Nobody);
        for managed in [KUBEADMS, &without_forward, &usual, &usual.replace("ttl 30", "ttl 60")] {
            assert_eq!(corefile(&cluster, Some(managed)).as_ref(), Some(&usual), "{managed}");
        }
        let own = KUBEADMS
            .replace("    ready\n", "    ready\n    hosts {\n       192.0.2.9 git.corp\n       fallthrough\n    }\n");
        assert_eq!(corefile(&cluster, Some(&own)), None);
        assert_eq!(
            corefile(&cluster, Some(&format!("{KUBEADMS}corp.example:53 {{\n    forward . 192.0.2.53\n}}\n"))),
            None
        );
        // Once the cluster file has any DNS setting, the whole Corefile is generated from it.
        cluster.spec.dns.dns_etc_hosts = "192.0.2.9 git.corp".into();
        assert!(corefile(&cluster, Some(&own)).unwrap().contains("192.0.2.9 git.corp"));
    }

    #[test]
    fn coredns_asks_servers_that_its_pod_can_reach() {
        let upstream = |files: &[&[&str]]| {
            let cluster = cluster();
            with_inputs(&cluster, |inputs| {
                let mut hosts = inputs.hosts.clone();
                for (host, servers) in cluster.nodes().iter().zip(files) {
                    let name_servers = Some(servers.iter().map(|server| (*server).to_owned()).collect());
                    hosts.insert(host.name.clone(), HostFindings { name_servers, ..hosts[&host.name].clone() });
                }
                Upstream::of(&Inputs { hosts: &hosts, ..*inputs })
            })
        };
        let named = |servers: &[&str]| Upstream::Named(servers.iter().map(|server| (*server).to_owned()).collect());
        assert_eq!(upstream(&[&["192.0.2.53"], &["192.0.2.54", "fe80::1%eth0"]]), Upstream::HostsOwn);
        assert_eq!(upstream(&[&[], &[]]), Upstream::Nobody);
        assert_eq!(upstream(&[&["127.0.0.1"], &["::1", "127.0.0.53"]]), Upstream::Nobody);
        assert_eq!(
            upstream(&[&["192.0.2.53"], &[], &["192.0.2.53", "2001:db8::53"]]),
            named(&["192.0.2.53", "2001:db8::53"])
        );
        assert_eq!(upstream(&[&["127.0.0.1", "192.0.2.53"]]), named(&["192.0.2.53"]));
    }

    #[test]
    fn only_questions_for_the_hosts_servers_are_led_elsewhere() {
        let text = ".:53 {\n    errors\n    forward . /etc/resolv.conf {\n        max_concurrent 1000\n    }\n    loop\n}\n\
                    a {\n    forward . /etc/resolv.conf\n    reload\n}\nb {\n    forward . 192.0.2.9\n}\n";
        assert_eq!(forwarded(text, &Upstream::HostsOwn), text);
        insta::assert_snapshot!(forwarded(text, &Upstream::Nobody), @r"
        .:53 {
            errors
            loop
        }
        a {
            reload
        }
        b {
            forward . 192.0.2.9
        }
        ");
        let named = forwarded(text, &Upstream::Named(vec!["192.0.2.53".into(), "192.0.2.54".into()]));
        assert_eq!(named, text.replace("/etc/resolv.conf", "192.0.2.53 192.0.2.54"));
    }
}
