//! What means something else here than with KubeKey 3: the rows of the code, held against the defaults of both.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use kk::cluster::{self, ClusterFile, DIFFERENCES, Replacement};
use kk::install::concerns::built_in_templates;
use kk::install::kubernetes::KEPT;
use kk::yaml::{self, YamlField};
use serde_json::Value;

use super::{agree, cell, refused};
use crate::docs::pages::checkout;

/// Fields that KubeKey had before release 3.1, and that kk still reads.
const OLDER: [&str; 2] = ["spec.registry.dataRoot", "spec.registry.plainHTTP"];

/// A file that leaves out what it can.
const LEAST: &str = "{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Cluster, metadata: {name: x}, spec: {hosts: \
                     [{name: a, address: 192.0.2.11}], roleGroups: {etcd: [a], control-plane: [a]}}}";

/// Kernel settings that KubeKey makes, its values, and why kk makes them otherwise or not at all. Those of kk are read from
/// its template.
const KERNEL: &[(&str, &str, &str)] = &[
    ("net.ipv4.ip_forward", "1", ""),
    ("net.bridge.bridge-nf-call-iptables", "1", ""),
    ("net.bridge.bridge-nf-call-ip6tables", "1", ""),
    // Of dual-stack clusters alone, in both.
    ("net.ipv6.conf.all.disable_ipv6", "0", ""),
    ("net.ipv6.conf.default.disable_ipv6", "0", ""),
    ("net.ipv6.conf.all.forwarding", "1", ""),
    ("net.bridge.bridge-nf-call-arptables", "1", "no network plugin filters ARP"),
    ("fs.inotify.max_user_instances", "524288", "one for each program that watches files suffices"),
    ("fs.inotify.max_user_watches", "524288", ""),
    ("vm.max_map_count", "262144", "the default of newer distributions, which a lower value would take back"),
    ("fs.aio-max-nr", "262144", "several databases on a host need more"),
    ("net.core.somaxconn", "32768", ""),
    ("net.ipv4.neigh.default.gc_thresh1", "512", "room for more nodes"),
    ("net.ipv4.neigh.default.gc_thresh2", "2048", "room for more nodes"),
    ("net.ipv4.neigh.default.gc_thresh3", "4096", "room for more nodes"),
    ("net.ipv4.ip_local_reserved_ports", "30000-32767", "the kernel gives none of these ports to clients by itself"),
    (
        "net.ipv4.conf.all.rp_filter, net.ipv4.conf.default.rp_filter",
        "0",
        "network plugins set it for their interfaces",
    ),
    ("net.ipv4.conf.all.arp_ignore, net.ipv4.conf.default.arp_ignore", "1", "kube-proxy sets it where ipvs needs it"),
    (
        "net.ipv4.conf.all.arp_accept, net.ipv4.conf.default.arp_accept",
        "1",
        "hosts would accept unrequested ARP answers",
    ),
    ("vm.overcommit_memory", "0", "the kubelet sets it"),
    ("vm.swappiness", "0", "swap is off"),
    ("kernel.pid_max", "65535", "lower than the default of 64-bit systems"),
    ("kernel.watchdog_thresh, kernel.hung_task_timeout_secs", "5", "slow disks would fill the log"),
    (
        "net.core.netdev_max_backlog, net.core.rmem_max, net.core.wmem_max, net.ipv4.udp_rmem_min, net.ipv4.udp_wmem_min, fs.pipe-max-size",
        "larger buffers",
        "they depend on the network cards and the memory of a host",
    ),
    (
        "net.ipv4.tcp_max_syn_backlog, net.ipv4.tcp_max_tw_buckets, net.ipv4.tcp_max_orphans, net.ipv4.tcp_retries2, \
         net.ipv4.tcp_keepalive_time, net.ipv4.tcp_keepalive_intvl, net.ipv4.tcp_keepalive_probes",
        "fixed values",
        "the kernel chooses them by the memory of the host, or has the same",
    ),
];

/// The same for settings of kubelets.
const KUBELET: &[(&str, &str, &str)] = &[
    (
        "systemReserved",
        "cpu: 200m, memory: 250Mi",
        "a reserved share of a CPU protects no program, and pods cannot use it",
    ),
    ("kubeReserved", "cpu: 200m, memory: 250Mi", "`systemReserved` is for the kubelet and containerd too"),
    (
        "evictionHard",
        "memory.available: 5%, pid.available: 10%",
        "setting some limits disables the others: a full disk would stop the node",
    ),
    ("evictionSoft", "memory.available: 10%", "a small, busy host would lose pods"),
    ("evictionMaxPodGracePeriod", "120", "it is for `evictionSoft`"),
    ("evictionPressureTransitionPeriod", "30s", "the kubelet's 5 minutes keep pods from coming back too early"),
    ("containerLogMaxSize", "5Mi", "the kubelet's 10Mi keep more history"),
    ("containerLogMaxFiles", "3", "the kubelet's 5 keep more history"),
];

/// The fields below a value with theirs, by path.
fn leaves(value: &Value, path: String, found: &mut BTreeMap<String, Value>) {
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            fields.iter().for_each(|(key, field)| leaves(field, format!("{path}.{key}"), found));
        }
        Value::Array(items) if items.first().is_some_and(Value::is_object) => {
            leaves(&items[0], format!("{path}[]"), found);
        }
        _ => drop(found.insert(path, value.clone())),
    }
}

/// The defaults of KubeKey.
fn theirs() -> BTreeMap<String, Value> {
    let text = fs::read_to_string(checkout().join("tests/docs/reference/kubekey.yaml")).unwrap();
    let file: Value = serde_saphyr::from_str(&text).unwrap();
    let mut found = BTreeMap::new();
    leaves(&file["spec"], "spec".into(), &mut found);
    found
}

/// The defaults of kk for all fields that are not its own: the schema's, or what stands in a file that is filled in.
fn ours() -> BTreeMap<String, Value> {
    let source = yaml::parse("x", LEAST.as_bytes()).unwrap();
    let filled = serde_json::to_value(cluster::filled(cluster::read(&source).unwrap())).unwrap();
    let mut found = BTreeMap::new();
    let root = yaml::field(&schemars::schema_for!(ClusterFile).into(), "spec").unwrap();
    defaults(&root, &filled, &mut found);
    OLDER.iter().for_each(|path| drop(found.remove(*path).unwrap()));
    found
}

fn defaults(field: &YamlField, filled: &Value, found: &mut BTreeMap<String, Value>) {
    if field.meaning.contains("(kk)") {
        return;
    }
    if field.fields.is_empty() {
        let filled = filled.pointer(&format!("/{}", field.path.replace('.', "/"))).cloned();
        let own = field.path == "spec.roleGroups";
        found.insert(field.path.clone(), field.default.clone().or(filled.filter(|_| !own)).unwrap_or_default());
    }
    field.fields.iter().for_each(|field| defaults(field, filled, found));
}

/// A value as pages show it; nothing for one that says nothing.
fn shown(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Array(items) if items.is_empty() => String::new(),
        Value::Object(fields) if fields.is_empty() => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

#[test]
fn what_differs_from_kubekey() {
    let (theirs, ours) = (theirs(), ours());
    let names = |fields: &BTreeMap<String, Value>| fields.keys().cloned().collect::<BTreeSet<_>>();
    assert_eq!(names(&theirs), names(&ours), "kubekey.yaml has every field of KubeKey's, and so has kk");

    let refusals = refused::section();
    let mut rows = String::new();
    let (mut differ, mut missing) = (BTreeSet::new(), 0);
    for difference in DIFFERENCES {
        for path in difference.paths {
            let below = |field: &&String| {
                field.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
            };
            let fields: Vec<&String> = theirs.keys().filter(below).collect();
            assert!(!fields.is_empty(), "{path} is no field of KubeKey's");
            for field in fields {
                assert!(differ.insert(field.clone()), "{field} has two rows");
                missing += usize::from(matches!(difference.here, Replacement::Refused));
            }
            if matches!(difference.here, Replacement::Refused) {
                assert!(is_refused(&refusals, path), "{path} is not among the refusals of kk");
            }
        }
        let path = difference.paths[0];
        let here = match difference.here {
            Replacement::Default => {
                assert_ne!(
                    shown(&theirs[path]),
                    shown(&ours[path]),
                    "{path} has the same default now: take its row out"
                );
                format!("`{}`", shown(&ours[path]))
            }
            Replacement::LeftOut(does) => {
                assert_eq!(shown(&ours[path]), "", "{path} has a default now");
                format!("no default: {does}")
            }
            Replacement::Does(does) => does.to_owned(),
            Replacement::Refused => "refused".into(),
        };
        let kubekey = match difference.here {
            Replacement::Default | Replacement::LeftOut(_) => {
                assert_eq!(shown(&theirs[path]), difference.kubekey, "{path}");
                format!("`{}`", difference.kubekey)
            }
            Replacement::Does(_) | Replacement::Refused => difference.kubekey.to_owned(),
        };
        let paths: Vec<String> = difference.paths.iter().map(|path| format!("`{path}`")).collect();
        rows.push_str(&format!(
            "| {} | {} | {} | {} |\n",
            paths.join(", "),
            cell(&kubekey),
            cell(&here),
            cell(difference.why)
        ));
    }
    for (path, default) in theirs.iter().filter(|(path, _)| !differ.contains(*path)) {
        assert_eq!(shown(default), shown(&ours[path]), "{path} has another default than KubeKey's, and no row");
    }

    let page = format!(
        "# Differences from KubeKey 3\n\nFiles for KubeKey 3 load as they are. Of the {} fields of its `kind: Cluster`, {} have \
         the same default and the same effect, and {} differ. The other {} are refused where a file uses them. `kk config view -f FILE` \
         names the fields that a file leaves out and whose default differs.\n\nTo keep KubeKey's default, write it into the file. What is \
         refused stops the command before a host is touched.\n\n| field | KubeKey 3 | kk | why |\n|---|---|---|---|\n{rows}\n\
         ## Kernel settings\n\n`kk` makes them on every host unless `spec.system.skipConfigureOS` is set. A limit that is higher already \
         stays. [A template of your own](templates.md) replaces `sysctl.conf`.\n\n| setting | KubeKey 3 | kk | why |\n|---|---|---|---|\n{}\n\
         KubeKey raises limits of logins in `/etc/security/limits.conf` and loads the modules of ipvs too. Services have limits of \
         their own, and kube-proxy loads what it needs.\n\n## Settings of kubelets\n\n`spec.kubernetes.kubeletConfiguration` sets each of them. \
         Whoever names one limit of a group names all of the group.\n\n| setting | KubeKey 3 | kk | why |\n|---|---|---|---|\n{}",
        theirs.len(),
        theirs.len() - differ.len(),
        differ.len() - missing,
        missing,
        table(KERNEL, &kernel()),
        table(KUBELET, &kubelet()),
    );
    agree("kubekey.md", page);
}

/// Whether kk refuses a file that uses the field, by the table of its refusals; the settings of a plugin go with the plugin.
fn is_refused(refusals: &str, path: &str) -> bool {
    let name = path.rsplit('.').next().unwrap_or_default();
    refusals.contains(&format!("does not install {name} "))
        || refusals.lines().filter_map(|line| line.split('`').nth(1)).any(|row| {
            let row = row.replace("[0]", "[]");
            path.starts_with(&row) || row.starts_with(path)
        })
}

/// Rows of settings; every setting of kk's must be among them.
fn table(rows: &[(&str, &str, &str)], ours: &BTreeMap<String, String>) -> String {
    let known: BTreeSet<&str> = rows.iter().flat_map(|(names, ..)| names.split(", ")).collect();
    let unknown: Vec<&String> = ours.keys().filter(|name| !known.contains(name.as_str())).collect();
    assert!(unknown.is_empty(), "no row for {unknown:?}");
    let row = |(names, theirs, why): &(&str, &str, &str)| {
        let here = ours.get(*names).map_or("not set", String::as_str);
        assert_eq!(why.is_empty(), here == *theirs, "{names}: {theirs} there, {here} here");
        let names: Vec<String> = names.split(", ").map(|name| format!("`{name}`")).collect();
        format!("| {} | {theirs} | {here} | {} |\n", names.join(", "), if why.is_empty() { "the same" } else { why })
    };
    rows.iter().map(row).collect()
}

/// The kernel settings of the template.
fn kernel() -> BTreeMap<String, String> {
    let templates = built_in_templates();
    let (_, text) = templates.into_iter().find(|(name, _)| *name == "sysctl.conf").unwrap();
    let settings = text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('='));
    settings.map(|(name, value)| (name.trim().trim_start_matches('-').to_owned(), value.trim().to_owned())).collect()
}

/// What kubelets are told to keep for their host.
fn kubelet() -> BTreeMap<String, String> {
    let amounts = |kept: &[(&str, &str)]| {
        kept.iter().map(|(name, amount)| format!("{name}: {amount}")).collect::<Vec<_>>().join(", ")
    };
    KEPT.iter().map(|(key, kept)| ((*key).to_owned(), amounts(kept))).collect()
}
