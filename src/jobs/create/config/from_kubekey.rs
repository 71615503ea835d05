//! Reads the endpoint and DNS settings of a cluster installed by KubeKey, which configures them with its own files and manifests.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use crate::apiserver::objects::ObjectMetadata;

/// Whether an object has the annotation that KubeKey sets on some of its objects.
pub fn is_of_kubekey(object: &ObjectMetadata) -> bool {
    object.annotations.get("createdby").is_some_and(|by| by == "kubekey")
}

/// The load balancers that KubeKey runs as pods. Each is both the cluster file name and the pod name prefix.
const BALANCERS: [&str; 2] = ["haproxy", "kube-vip"];

/// Returns the load balancer that a pod belongs to. Static pod names end with the node name.
pub(super) fn balancer(pod: &ObjectMetadata) -> Option<&'static str> {
    BALANCERS.into_iter().find(|name| pod.name.strip_prefix(name).is_some_and(|node| node.starts_with('-')))
}

/// Returns the endpoint. Its name is in `/etc/hosts` on each host and not in DNS, so `kk` maintains that entry from now on. KubeKey lists
/// the endpoint's address right after its name in the certificate names.
///
/// `own` is the control plane addresses, which the name resolves to if there is no load balancer.
pub(super) fn endpoint(record: &Value, (name, port): (&str, u16), balancer: Option<&str>, own: &[&str]) -> Value {
    let names: Vec<&str> =
        record["apiServer"]["certSANs"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let behind = names.iter().position(|one| *one == name).and_then(|at| names.get(at + 1)).copied();
    let address = behind.filter(|address| address.parse::<std::net::IpAddr>().is_ok());
    let external = address.is_none() && balancer.is_none();
    let address = address.filter(|address| !own.contains(address) && balancer != Some("haproxy")).unwrap_or_default();
    let mut endpoint = json!({ "domain": name, "port": port, "externalDNS": external, "address": address });
    if let Some(balancer) = balancer {
        endpoint["internalLoadbalancer"] = balancer.into();
    }
    endpoint
}

/// Extracts the `spec.dns` settings from the Corefiles of CoreDNS and the node-local cache, as written by KubeKey's templates; `None` if
/// there are none.
pub(super) fn dns(coredns: &BTreeMap<String, String>, cache: Option<&BTreeMap<String, String>>) -> Option<Value> {
    let text = |map: &BTreeMap<String, String>, key: &str| map.get(key).cloned().unwrap_or_default();
    let (blocks, hosts) = (blocks(&text(coredns, "Corefile")), text(coredns, "hosts"));
    let mut settings = Map::new();
    if let Some(main) = blocks.iter().find(|block| block.names == [".:53"]) {
        let lines = &main.lines;
        let at = |word: &str| lines.iter().position(|line| line.split_whitespace().next() == Some(word));
        let between = |from: Option<usize>, to: Option<usize>| -> String {
            let lines = from.zip(to).and_then(|(from, to)| lines.get(from..to)).unwrap_or_default();
            lines.iter().map(|line| format!("{}\n", line.trim())).collect()
        };
        // Skip `health {`, its single line and its closing brace.
        let after_health = at("health").map(|at| at + 3);
        for (key, found) in [
            ("additionalConfigs", between(Some(0), at("errors"))),
            ("rewriteBlock", between(after_health, at("ready"))),
        ] {
            if !found.trim().is_empty() {
                settings.insert(key.into(), found.into());
            }
        }
        let upstream = main.nameservers();
        if !upstream.is_empty() && upstream != ["/etc/resolv.conf"] {
            settings.insert("upstreamDNSServers".into(), json!(upstream));
        }
    }
    let cached = cache.map(|map| self::blocks(&text(map, "Corefile"))).unwrap_or_default();
    let zones: Vec<Value> =
        blocks.iter().chain(&cached).filter(|block| block.is_of_site()).map(ServerBlock::zone).collect();
    if !zones.is_empty() {
        let mut once: Vec<Value> = Vec::new();
        for zone in zones {
            if !once.iter().any(|known| known["zones"] == zone["zones"]) {
                once.push(zone);
            }
        }
        settings.insert("externalZones".into(), once.into());
    }
    if settings.is_empty() && hosts.trim().is_empty() {
        return None;
    }
    Some(json!({ "dnsEtcHosts": hosts.trim_end(), "coredns": settings }))
}

/// A block of a Corefile, `NAME… { … }`.
struct ServerBlock {
    names: Vec<String>,
    lines: Vec<String>,
}

fn blocks(corefile: &str) -> Vec<ServerBlock> {
    let (mut blocks, mut depth) = (Vec::<ServerBlock>::new(), 0_usize);
    for line in corefile.lines().filter(|line| !line.trim().is_empty()) {
        let (opens, closes) = (line.trim_end().ends_with('{'), line.trim() == "}");
        if depth == 0 && opens {
            let names = line.trim_end().trim_end_matches('{').split_whitespace().map(str::to_owned).collect();
            blocks.push(ServerBlock { names, lines: Vec::new() });
        } else if let (Some(block), false) = (blocks.last_mut(), depth == 1 && closes) {
            block.lines.push(line.to_owned());
        }
        depth = if opens { depth + 1 } else { depth.saturating_sub(usize::from(closes)) };
    }
    blocks
}

impl ServerBlock {
    /// Returns the servers that the block forwards to.
    fn nameservers(&self) -> Vec<&str> {
        let words =
            self.lines.iter().map(|line| line.split_whitespace().filter(|word| *word != "{").collect::<Vec<_>>());
        words.into_iter().find_map(|words| Some(words.strip_prefix(&["forward", "."])?.to_vec())).unwrap_or_default()
    }

    /// KubeKey's own blocks have a port, which it never adds to a site's zones.
    fn is_of_site(&self) -> bool {
        !self.names.is_empty() && !self.names.iter().any(|name| name.ends_with(":53"))
    }

    fn zone(&self) -> Value {
        let rest = |word: &str| {
            let lines = self.lines.iter().filter_map(move |line| line.trim().strip_prefix(word)?.strip_prefix(' '));
            lines.map(|rest| rest.trim().to_owned()).collect::<Vec<_>>()
        };
        let cache = rest("cache").first().and_then(|cache| cache.parse::<u32>().ok()).unwrap_or_default();
        json!({ "zones": self.names, "nameservers": self.nameservers(), "cache": cache, "rewrite": rest("rewrite") })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Dns;

    /// The Corefile that KubeKey 3.1 writes for a site with its own zone and host names.
    const COREDNS: &str = include_str!("../../../../tests/fixtures/kubekey-corefile-v3.1.12");

    /// The same Corefile without the site's zone and host names.
    fn usual() -> String {
        let (_, main) = COREDNS.split_once("\n}\n").unwrap();
        main.replace("    hosts /etc/coredns/hosts {\n      fallthrough\n    }\n", "")
    }

    fn map(corefile: &str, hosts: &str) -> BTreeMap<String, String> {
        [("Corefile", corefile), ("hosts", hosts)].map(|(key, text)| (key.to_owned(), text.to_owned())).into()
    }

    #[test]
    fn settings_of_a_site_are_read_from_kubekeys_corefile() {
        let found = dns(&map(COREDNS, "192.0.2.20 git.example.com\n"), None).unwrap();
        let zone = json!({ "zones": ["corp.example"], "nameservers": ["192.0.2.53"], "cache": 60, "rewrite": [] });
        assert_eq!(
            found,
            json!({ "dnsEtcHosts": "192.0.2.20 git.example.com", "coredns": { "externalZones": [zone] } })
        );
        serde_json::from_value::<Dns>(found).unwrap();
        assert_eq!(dns(&map(&usual(), ""), None), None);
        let more = usual()
            .replace("    errors\n", "    log\n    errors\n")
            .replace("    ready\n", "    rewrite name a.example b.example\n    ready\n");
        let more = more.replace("/etc/resolv.conf", "192.0.2.54 192.0.2.55");
        let found = &dns(&map(&more, ""), None).unwrap()["coredns"];
        assert_eq!(
            (&found["additionalConfigs"], &found["rewriteBlock"]),
            (&json!("log\n"), &json!("rewrite name a.example b.example\n"))
        );
        assert_eq!(found["upstreamDNSServers"], json!(["192.0.2.54", "192.0.2.55"]));
        // Zones of the node-local cache become zones of the cluster.
        let cache =
            map("corp.example {\n    forward . 192.0.2.53\n    cache 60\n}\ncluster.local:53 {\n    errors\n}\n", "");
        let found = dns(&map(&usual(), ""), Some(&cache)).unwrap();
        assert_eq!(found["coredns"]["externalZones"][0]["nameservers"], json!(["192.0.2.53"]));
    }

    #[test]
    fn the_endpoint_is_where_kubekey_has_led_its_name() {
        let of = |behind: &str, balancer: Option<&str>| {
            let record = json!({ "apiServer": { "certSANs": ["localhost", "127.0.0.1", "lb.kubesphere.local", behind, "node1"] } });
            let found = endpoint(&record, ("lb.kubesphere.local", 6443), balancer, &["192.0.2.11"]);
            let text = |key: &str| found[key].as_str().unwrap_or_default().to_owned();
            (text("address"), text("internalLoadbalancer"), found["externalDNS"] == true)
        };
        let all = |address: &str, balancer: &str, dns| (address.to_owned(), balancer.to_owned(), dns);
        assert_eq!(of("192.0.2.11", Some("haproxy")), all("", "haproxy", false));
        assert_eq!(of("192.0.2.11", None), all("", "", false));
        assert_eq!(of("192.0.2.100", None), all("192.0.2.100", "", false));
        assert_eq!(of("192.0.2.100", Some("kube-vip")), all("192.0.2.100", "kube-vip", false));
        assert_eq!(of("node1", None), all("", "", true));
    }
}
