//! Values for the charts `monitoring` and `logging`, derived from the cluster file.

use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use super::{MonitoringPages, address, alerts};
use crate::cluster::{Cluster, Host};
use crate::install::config::merge;
use crate::install::etcd::METRICS_PORT;
use crate::install::kubernetes::dns_domain;
use crate::install::registry::RegistryAddress;
use crate::quantity::parse_quantity;

/// The maximum fill level of volumes, in percent. Some free space is needed while old data is removed.
const FILLED: u64 = 80;

/// Returns the values for the chart `monitoring`. Without `pages`, no login works, but the values suffice to find its images.
pub fn monitoring(cluster: &Cluster, pages: Option<&MonitoringPages>) -> SecretString {
    let monitoring = &cluster.spec.monitoring;
    let replicas = cluster.nodes().len().min(2);
    let hosts = cluster.spec.hosts.iter().map(|host| json!({ "name": host.name, "address": host.internal_ipv4() }));
    let etcd = cluster
        .etcd_hosts()
        .into_iter()
        .map(|host| json!({ "name": host.name, "address": format!("{}:{METRICS_PORT}", host.internal_ipv4()) }));
    let mut clients: Vec<String> = cluster.nodes().iter().map(|host| host.internal_ipv4().to_owned()).collect();
    clients.extend(cluster.spec.network.kube_pods_cidr.split(',').map(|range| range.trim().to_owned()));
    let mut values = json!({
        "cluster": cluster.name,
        "clusterDomain": dns_domain(cluster),
        "engine": monitoring.engine,
        "prometheus": {
            "replicas": replicas,
            "retention": monitoring.retention,
            "size": monitoring.size,
            "retentionSize": part(&monitoring.size, FILLED),
            "minFreeSpace": part(&monitoring.size, 100 - FILLED),
            "storageClass": monitoring.storage_class,
        },
        "alertmanager": { "replicas": replicas, "config": alerts::alertmanager(&monitoring.receivers, &monitoring.silences) },
        "relay": alerts::relay(&monitoring.receivers, pages.map_or("", |pages| &pages.message)),
        "hosts": hosts.collect::<Vec<_>>(),
        "etcd": etcd.collect::<Vec<_>>(),
        "components": components(cluster),
        "loopback": loopback(cluster),
        "clients": clients,
        "probes": probe(cluster).into_iter().collect::<Vec<_>>(),
        "pages": { "address": address(cluster), "replicas": replicas, "nodePort": monitoring.port },
    });
    if let Some(MonitoringPages { admin, viewer, pair, .. }) = pages {
        let user = |login: &crate::install::Account, admin: bool| {
            let hash = login.htpasswd.expose_secret().trim_end().split_once(':').map(|(_, hash)| hash.to_owned());
            json!({ "name": login.username, "password": hash, "admin": admin })
        };
        values["pages"]["users"] = json!([user(admin, true), user(viewer, false)]);
        values["pages"]["certificate"] = pair.certificate.clone().into();
        values["pages"]["key"] = pair.key.expose_secret().into();
    }
    if let (Some(values), Value::Object(over)) = (values.as_object_mut(), &monitoring.values) {
        merge(values, over);
    }
    // JSON is YAML.
    SecretString::from(values.to_string())
}

/// Returns the values for the chart `logging`.
pub fn logging(cluster: &Cluster) -> SecretString {
    let logging = &cluster.spec.logging;
    let values = json!({
        "retention": logging.retention,
        "size": logging.size,
        "maxSize": part(&logging.size, FILLED),
        "storageClass": logging.storage_class,
    });
    SecretString::from(values.to_string())
}

/// Returns the components that run on every node or on every control plane.
fn components(cluster: &Cluster) -> Vec<&'static str> {
    let proxy = (!cluster.spec.kubernetes.disable_kube_proxy).then_some("kube-proxy");
    ["kube-controller-manager", "kube-scheduler"].into_iter().chain(proxy).collect()
}

/// Returns the components that still listen on their default address, 127.0.0.1.
pub fn loopback(cluster: &Cluster) -> Vec<&'static str> {
    let kubernetes = &cluster.spec.kubernetes;
    let told = |args: &[String]| args.iter().any(|arg| arg.starts_with("bind-address="));
    let proxy = kubernetes.kube_proxy_configuration.get("metricsBindAddress").is_some_and(|address| address != "");
    [
        ("kube-controller-manager", told(&kubernetes.controller_manager_args)),
        ("kube-scheduler", told(&kubernetes.scheduler_args)),
        ("kube-proxy", proxy || kubernetes.disable_kube_proxy),
    ]
    .into_iter()
    .filter_map(|(name, told)| (!told).then_some(name))
    .collect()
}

/// Returns the probe that checks the registry on each of its hosts.
fn probe(cluster: &Cluster) -> Option<Value> {
    let address = RegistryAddress::of(cluster)?;
    let server = |name: &str, at: &str| json!({ "name": name, "address": format!("{at}:{}", address.port) });
    let hosts: Vec<&&Host> = address.hosts.iter().collect();
    let servers = match hosts.is_empty() {
        true => vec![server(&address.name, &address.name)],
        false => hosts.into_iter().map(|host| server(&host.name, host.internal_ipv4())).collect(),
    };
    Some(json!({
        "name": "registry", "path": "/v2/", "host": address.name, "expect": "200,401", "servers": servers,
        "tls": !cluster.spec.registry.plain_http,
    }))
}

/// Returns a percentage of a volume size in Prometheus units: `16383MB` for 80% of `20Gi`.
fn part(size: &str, percent: u64) -> String {
    format!("{}MB", (parse_quantity(size).unwrap_or_default() / 100 * percent) >> 20)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    fn read(values: &SecretString) -> Value {
        serde_json::from_str(values.expose_secret()).unwrap()
    }

    #[test]
    fn buckets_are_left_out_as_each_engine_writes_them() {
        let rules = include_str!("../../../manifests/charts/monitoring/prometheus.yaml");
        let start = "regex: \"apiserver_request_duration_seconds_bucket;";
        let bounds = rules.lines().find_map(|line| line.split_once(start)?.1.split_once('"')).unwrap().0;
        // Prometheus anchors regular expressions.
        let bounds = regex::Regex::new(&format!("^(?:{})$", bounds.replace("\\\\", "\\"))).unwrap();
        for bound in ["0.005", "1.5", "3", "3.0", "45", "45.0"] {
            assert!(bounds.is_match(bound), "{bound}");
        }
        for bound in ["1", "1.0", "30.01", "60.0", "+Inf"] {
            assert!(!bounds.is_match(bound), "{bound}");
        }
    }

    #[test]
    fn every_host_is_a_target_and_loopback_is_led_to() {
        let mut cluster = cluster();
        cluster.spec.kubernetes.scheduler_args = vec!["bind-address=0.0.0.0".into()];
        cluster.spec.monitoring.values = json!({ "prometheus": { "memory": "2Gi" } });
        let values = read(&monitoring(&cluster, None));
        assert_eq!(values["hosts"].as_array().unwrap().len(), cluster.spec.hosts.len());
        assert_eq!(values["loopback"], json!(["kube-controller-manager", "kube-proxy"]));
        assert_eq!(values["prometheus"]["retentionSize"], json!("16383MB"));
        assert_eq!(values["prometheus"]["memory"], json!("2Gi"));
        assert_eq!(values["probes"][0]["servers"][0]["name"], json!("node5"));
        assert_eq!(values["pages"].get("users"), None);
    }
}
