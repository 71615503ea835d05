use std::path::PathBuf;

use serde_json::{Value, json};

use crate::cluster::{Cluster, ClusterFile, ClusterSpec};
use crate::install::concerns::unsupported;

fn cluster(spec: &Value) -> Cluster {
    let spec: ClusterSpec = serde_json::from_value(spec.clone()).unwrap();
    Cluster { name: "x".into(), spec, path: PathBuf::new() }
}

/// Collects every field of a schema below a path, including structs and the elements of lists of structs.
fn fields(root: &Value, schema: &Value, at: &str, found: &mut Vec<(String, Value)>) {
    let mut schema = schema;
    while let Some(name) = schema["$ref"].as_str().or_else(|| schema["anyOf"][0]["$ref"].as_str()) {
        schema = &root["$defs"][name.trim_start_matches("#/$defs/")];
    }
    match schema["properties"].as_object() {
        Some(properties) => {
            for (key, property) in properties {
                fields(root, property, &format!("{at}/{key}"), found);
            }
        }
        None => found.push((at.to_owned(), schema.clone())),
    }
}

/// Returns the other values of an enum field, or else some value that differs from the current one.
fn others(schema: &Value, now: &Value) -> Vec<Value> {
    let listed = |value: &Value| match value["enum"].as_array() {
        Some(values) => values.clone(),
        None => value.get("const").cloned().into_iter().collect(),
    };
    let described = schema["oneOf"].as_array().into_iter().flatten().flat_map(listed);
    let choices: Vec<Value> = listed(schema).into_iter().chain(described).filter(|choice| choice != now).collect();
    if choices.is_empty() { vec![other(schema, now)] } else { choices }
}

fn other(schema: &Value, now: &Value) -> Value {
    let kind = schema["type"].as_str().or_else(|| schema["type"][0].as_str());
    match kind {
        Some("string") => json!("other"),
        Some("boolean") => json!(!now.as_bool().unwrap_or_default()),
        Some("integer") => json!(now.as_u64().unwrap_or_default() + 1),
        Some("array") => match schema["items"]["$ref"].as_str() {
            Some(_) => json!([{}]),
            None => json!(["other"]),
        },
        Some("object") => match schema["additionalProperties"]["type"].as_str() {
            Some("boolean") => json!({"other": true}),
            Some("array") => json!({"other": []}),
            Some("string") => json!({"other": "other"}),
            _ => json!({"other": {}}),
        },
        _ => json!({"other": {}}),
    }
}

/// The planner must implement every field that is not rejected when changed.
///
/// A new field shows up here, and must then be either implemented in the planner or rejected.
#[test]
fn every_field_is_acted_upon_or_refused() {
    let base = json!({
        "roleGroups": {"control-plane": ["a"], "etcd": ["a"], "worker": [], "registry": ["a"]},
        "hosts": [{"name": "a", "address": "10.0.0.1", "internalAddress": "10.0.0.1"}],
        "registry": {"type": "registry", "privateRegistry": "r.local"},
        "network": {"plugin": "flannel"},
    });
    let base = serde_json::to_value(cluster(&base).spec).unwrap();
    assert_eq!(unsupported(&cluster(&base)), []);

    let root = Value::from(schemars::schema_for!(ClusterFile));
    let mut all = Vec::new();
    fields(&root, &root["$defs"]["ClusterSpec"], "", &mut all);
    assert!(all.len() > 120, "{}", all.len());
    // Skip the settings of network plugins that are not selected.
    all.retain(|(at, _)| {
        !["/network/calico", "/network/kubeovn", "/network/hybridnet"].iter().any(|not| at.starts_with(not))
    });
    let mut free = Vec::new();
    for (at, schema) in all {
        let mut changed = base.clone();
        let (parent, key) = at.rsplit_once('/').unwrap();
        if changed.pointer(parent).is_none_or(Value::is_null) {
            // For example the namespace rewrite, which is absent by default.
            *changed.pointer_mut(parent.rsplit_once('/').unwrap().0).unwrap() = json!({});
            changed.pointer_mut(parent.rsplit_once('/').unwrap().0).unwrap()[parent.rsplit('/').next().unwrap()] =
                json!({});
        }
        let choices = others(&schema, &changed.pointer(parent).unwrap()[key]);
        let mut accepted = |value| {
            changed.pointer_mut(parent).unwrap()[key] = value;
            unsupported(&cluster(&changed)).is_empty()
        };
        if choices.into_iter().any(&mut accepted) {
            free.push(at);
        }
    }
    insta::assert_snapshot!(free.join("\n"), @r"
    /hosts
    /roleGroups
    /controlPlaneEndpoint/internalLoadbalancer
    /controlPlaneEndpoint/domain
    /controlPlaneEndpoint/externalDNS
    /controlPlaneEndpoint/address
    /controlPlaneEndpoint/port
    /controlPlaneEndpoint/kubevip/mode
    /system/ntpServers
    /system/timezone
    /system/rpms
    /system/debs
    /system/preInstall
    /system/postClusterInstall
    /system/postInstall
    /system/skipConfigureOS
    /system/firewall
    /system/selinux
    /kubernetes/version
    /kubernetes/clusterName
    /kubernetes/dnsDomain
    /kubernetes/disableKubeProxy
    /kubernetes/masqueradeAll
    /kubernetes/maxPods
    /kubernetes/podPidsLimit
    /kubernetes/nodeCidrMaskSize
    /kubernetes/nodeCidrMaskSizeIPv6
    /kubernetes/apiserverCertExtraSans
    /kubernetes/proxyMode
    /kubernetes/autoRenewCerts
    /kubernetes/nodelocaldns
    /kubernetes/containerManager
    /kubernetes/nodeFeatureDiscovery/enabled
    /kubernetes/apiserverArgs
    /kubernetes/controllerManagerArgs
    /kubernetes/schedulerArgs
    /kubernetes/kubeletArgs
    /kubernetes/featureGates
    /kubernetes/kubeletConfiguration
    /kubernetes/kubeProxyConfiguration
    /kubernetes/audit/enabled
    /kubernetes/nvidiaRuntime
    /kubernetes/ignorePreflightErrors
    /kubernetes/containerd/config
    /etcd/type
    /etcd/external/endpoints
    /etcd/external/caFile
    /etcd/external/certFile
    /etcd/external/keyFile
    /etcd/port
    /etcd/peerPort
    /etcd/extraArgs
    /etcd/backupDir
    /etcd/backupPeriod
    /etcd/keepBackupNumber
    /etcd/backupScript
    /etcd/dataDir
    /etcd/heartbeatInterval
    /etcd/electionTimeout
    /etcd/snapshotCount
    /etcd/autoCompactionRetention
    /etcd/metrics
    /etcd/quotaBackendBytes
    /etcd/maxRequestBytes
    /etcd/maxSnapshots
    /etcd/maxWals
    /etcd/logLevel
    /dns/dnsEtcHosts
    /dns/nodeEtcHosts
    /dns/coredns/additionalConfigs
    /dns/coredns/externalZones
    /dns/coredns/rewriteBlock
    /dns/coredns/upstreamDNSServers
    /dns/nodelocaldns/externalZones
    /network/plugin
    /network/kubePodsCIDR
    /network/kubeServiceCIDR
    /network/multusCNI/enabled
    /network/flannel/backendMode
    /network/flannel/directRouting
    /registry/type
    /registry/privateRegistry
    /registry/namespaceOverride
    /registry/namespaceRewrite/policy
    /registry/namespaceRewrite/src
    /registry/namespaceRewrite/dest
    /registry/registryMirrors
    /registry/insecureRegistries
    /registry/remoteMirrors
    /registry/containerdDataDir
    /registry/registryDataDir
    /registry/auths
    /registry/pull/port
    /registry/pull/username
    /registry/pull/password
    /registry/virtualAddress
    /registry/harbor/trivy
    /registry/harbor/projects
    /registry/harbor/database/host
    /registry/harbor/database/port
    /registry/harbor/database/name
    /registry/harbor/database/username
    /registry/harbor/database/password
    /registry/harbor/database/sslMode
    /registry/harbor/redis/address
    /registry/harbor/redis/username
    /registry/harbor/redis/password
    /registry/harbor/redis/sentinelMaster
    /registry/harbor/s3/endpoint
    /registry/harbor/s3/bucket
    /registry/harbor/s3/region
    /registry/harbor/s3/accessKey
    /registry/harbor/s3/secretKey
    /registry/harbor/s3/folder
    /registry/harbor/s3/caFile
    /monitoring/enabled
    /monitoring/engine
    /monitoring/retention
    /monitoring/size
    /monitoring/storageClass
    /monitoring/port
    /monitoring/receivers
    /monitoring/silences
    /monitoring/values
    /logging/enabled
    /logging/retention
    /logging/size
    /logging/storageClass
    /kubesphere/enabled
    /kubesphere/version
    /kubesphere/configurations
    /preflight/ignore
    /artifact/trustedKeys
    /artifact/revokedKeys
    /approval/keys
    /backups/host
    /backups/directory
    /backups/s3/endpoint
    /backups/s3/bucket
    /backups/s3/prefix
    /backups/s3/region
    /backups/s3/accessKeyId
    /backups/s3/secretAccessKey
    /backups/s3/caFile
    /backups/every
    /backups/at
    /backups/keep
    /backups/stop
    /backups/recipient
    ");
}

#[test]
fn elements_of_lists_are_looked_at_too() {
    let spec = json!({
        "hosts": [
            {"name": "a", "internalAddress": "10.0.0.1,fd00::1"},
            {"name": "b", "internalAddress": "fd00::2"},
        ],
        "roleGroups": {"registry": ["a", "b"], "storage": ["a"]},
        "kubernetes": {"type": "k3s", "version": "v1.21.6-k3s"},
        "network": {"plugin": "kubeovn", "kubePodsCIDR": "fd01::/64"},
        "registry": {
            "type": "registry", "privateRegistry": "r.local/team",
            "auths": {"r.local": {"plainHTTP": true, "keyFile": "k", "certsPath": "/etc/docker/certs.d/r.local"}, "other": {}},
        },
    });
    let found: Vec<String> = unsupported(&cluster(&spec)).iter().map(ToString::to_string).collect();
    insta::assert_snapshot!(found.join("\n"), @r#"
    spec.hosts[1].internalAddress: kk does not support IPv6-only clusters. Write the IPv4 address too, before the IPv6 one.
    spec.kubernetes.type: kk does not install k3s yet; kubernetes is what it installs.
    spec.network.plugin: kk does not install kubeovn itself. Set plugin: none, and name the chart of kubeovn in spec.addons.
    spec.network.kubePodsCIDR: kk does not support IPv6-only clusters. Write an IPv4 range first: 10.233.64.0/18,fd85::/56.
    spec.registry.auths["r.local"].plainHTTP: the registry that kk installs has TLS, and its certificate is checked.
    "#);
}
