//! Tests changes to the cluster file after installation. Each field is changed in turn, on a new cluster and on a running one, and its row
//! states the expected effect.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io;

use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use super::live::made_from;
use super::{NodeState, cluster, found, with_keys};
use crate::cluster::{Cluster, ClusterFile, ClusterSpec, CustomScript, Implied, RegistryKind};
use crate::host::Part;
use crate::host::facts;
use crate::install::HostFindings;
use crate::install::addons;
use crate::install::certs::{KeyStore, Keys};
use crate::install::concerns::{self, unsupported};
use crate::install::fields::{ClusterField, FieldChange};
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::os::firewall::HostFirewall;
use crate::install::refused::refused;
use crate::install::release::{HelmHome, Release, Tools};
use crate::install::scripts::PreparedScript;
use crate::plan::{Plan, Task, create, release, scripts_after, scripts_before};

/// Stores one site's keys, so that two plans differ only in their clusters.
#[derive(Clone, Default)]
struct Kept(RefCell<BTreeMap<String, String>>);

impl KeyStore for Kept {
    fn load(&self, name: &str) -> io::Result<Option<String>> {
        Ok(self.0.borrow().get(name).cloned())
    }

    fn save(&self, name: &str, text: &SecretString) -> io::Result<()> {
        self.0.borrow_mut().insert(name.into(), text.expose_secret().into());
        Ok(())
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        self.0.borrow_mut().remove(name);
        Ok(())
    }
}

/// Returns everything that would be sent to hosts, including secrets.
fn told(plan: &Plan) -> String {
    let mut text = String::new();
    for stage in &plan.stages {
        for task in &stage.tasks {
            let Task::Host { host, steps } = task else {
                text.push_str(&format!("{task:?}\n"));
                continue;
            };
            for part in steps.iter().flat_map(|step| &step.parts) {
                let content = match part {
                    Part::File(file) => file.content.expose(),
                    Part::Command(command) => command.input.as_ref().map_or("", |input| input.expose()),
                    _ => "",
                };
                text.push_str(&format!("{} {host} {part:?} {content}\n", stage.name));
            }
        }
    }
    text
}

fn planned(cluster: &Cluster, keys: &Kept, live: Option<&LiveCluster>) -> Result<String, String> {
    let node = if live.is_some() { NodeState::Joined } else { NodeState::Absent };
    let keys = Keys::prepare(cluster, keys).unwrap();
    with_keys(
        cluster,
        |_| HostFindings { firewall: HostFirewall::of(cluster, &facts::parse("ufw=enabled")), ..found(node) },
        live,
        &keys,
        |inputs| {
            let plan = create(inputs, true).and_then(|mut plan| {
                let system = &cluster.spec.system;
                scripts_before(&mut plan, cluster, &scripts("pre", &system.pre_install));
                scripts_after(&mut plan, cluster, &scripts("cluster", &system.post_cluster_install));
                release(&mut plan, inputs, &releases(cluster))?;
                scripts_after(&mut plan, cluster, &scripts("post", &system.post_install));
                Ok(plan)
            });
            plan.map(|plan| told(&plan)).map_err(|error| error.to_string())
        },
    )
}

/// Prepares scripts as a job does, without files.
fn scripts(phase: &str, scripts: &[CustomScript]) -> Vec<PreparedScript> {
    let prepared =
        |script: &CustomScript| PreparedScript { id: phase.into(), script: script.clone(), materials: Vec::new() };
    scripts.iter().map(prepared).collect()
}

/// Builds the releases of addons as a job does, without their charts.
fn releases(cluster: &Cluster) -> Vec<Release> {
    let release = |name: &str, values: Vec<SecretString>| Release {
        name: name.to_owned(),
        key: name.to_owned(),
        tools: Tools::on_control_plane(HelmHome::Platform),
        namespace: "default".into(),
        chart: Vec::new(),
        values,
        wait: false,
        tries: 1,
        pause: std::time::Duration::ZERO,
        timeout: std::time::Duration::ZERO,
        before: Vec::new(),
        after: Vec::new(),
    };
    let implied = Implied::of(&cluster.spec)
        .into_iter()
        .map(|one| release(one.name(), addons::values(cluster, one, None).into_iter().collect()));
    implied.chain(cluster.spec.addons.iter().map(|addon| release(&addon.name, Vec::new()))).collect()
}

/// Collects every schema field below a path, including those of the elements of non-empty lists.
fn fields(root: &Value, schema: &Value, now: &Value, at: &str, all: &mut Vec<(String, Value)>) {
    let mut schema = schema;
    while let Some(name) = schema["$ref"].as_str().or_else(|| schema["anyOf"][0]["$ref"].as_str()) {
        schema = &root["$defs"][name.trim_start_matches("#/$defs/")];
    }
    if let (Some(_), Some(element)) = (schema["items"].get("$ref"), now.get(0)) {
        return fields(root, &schema["items"], element, &format!("{at}/0"), all);
    }
    match schema["properties"].as_object() {
        Some(properties) => {
            for (key, property) in properties {
                fields(root, property, &now[key], &format!("{at}/{key}"), all);
            }
        }
        None => all.push((at.to_owned(), schema.clone())),
    }
}

/// Returns alternative values for the field.
fn others(at: &str, schema: &Value, now: &Value) -> Vec<Value> {
    let own = match at {
        "/roleGroups" => Some(json!({
            "etcd": ["node1", "node2", "node3"], "control-plane": ["node1", "node2", "node3"],
            "worker": ["node3", "node4"], "registry": ["node5"],
        })),
        "/etcd/type" => Some(json!("external")),
        "/registry/type" => Some(json!(if *now == "harbor" { "registry" } else { "harbor" })),
        "/registry/auths" => Some(json!({ "dockerhub.kubekey.local": { "username": "pusher" } })),
        "/network/kubePodsCIDR" | "/network/kubeServiceCIDR" => Some(json!("10.99.0.0/16")),
        "/hosts/0/internalAddress" | "/hosts/0/address" => Some(json!("192.0.2.99")),
        "/kubernetes/disableKubeProxy" => Some(json!(true)),
        "/dns/nodeEtcHosts" => Some(json!("192.0.2.80 ntp.example.com")),
        "/kubernetes/version" => Some(json!("v1.35.3")),
        "/addons" => Some(json!([{ "name": "other" }])),
        _ => None,
    };
    let listed = |value: &Value| match value["enum"].as_array() {
        Some(values) => values.clone(),
        None => value.get("const").cloned().into_iter().collect(),
    };
    let described = schema["oneOf"].as_array().into_iter().flatten().flat_map(listed);
    let choices: Vec<Value> = listed(schema).into_iter().chain(described).filter(|choice| choice != now).collect();
    let generic = || match schema["type"].as_str().or_else(|| schema["type"][0].as_str()) {
        Some("string") => json!("other"),
        Some("boolean") => json!(!now.as_bool().unwrap_or_default()),
        Some("integer") => json!(now.as_i64().unwrap_or_default() + 1),
        Some("array") if schema["items"]["$ref"].is_string() => json!([{}]),
        Some("array") => json!(["other=1"]),
        _ => match schema["additionalProperties"]["type"].as_str() {
            Some("boolean") => json!({ "other": true }),
            Some("array") => json!({ "other": [] }),
            Some("string") => json!({ "other": "other" }),
            _ if schema["additionalProperties"]["$ref"].is_string() => json!({ "other": {} }),
            _ => json!({ "other": 1 }),
        },
    };
    own.map(|own| vec![own]).or_else(|| (!choices.is_empty()).then_some(choices)).unwrap_or_else(|| vec![generic()])
}

fn with(base: &Value, at: &str, value: Value) -> Cluster {
    let mut spec = base.clone();
    let mut place = &mut spec;
    for key in at.trim_start_matches('/').split('/') {
        place = match key.parse::<usize>() {
            Ok(index) => &mut place[index],
            Err(_) => {
                if place.is_null() {
                    *place = json!({});
                }
                &mut place[key]
            }
        };
    }
    *place = value;
    // Renaming a host changes its name everywhere.
    if at == "/hosts/0/name" {
        spec = serde_json::from_str(&spec.to_string().replace("\"node1\"", "\"other\"")).unwrap();
    }
    Cluster { spec: serde_json::from_value::<ClusterSpec>(spec).unwrap(), ..cluster() }
}

#[test]
fn each_field_has_a_row_that_says_what_becomes_of_a_change() {
    hold_rows(cluster(), "");
    let mut with_harbor = cluster();
    with_harbor.spec.registry.kind = RegistryKind::Harbor;
    let harbor = &mut with_harbor.spec.registry.harbor;
    harbor.database.host = "192.0.2.40".into();
    harbor.redis.address = "192.0.2.40:6379".into();
    harbor.s3.endpoint = "https://s3.example:9000".into();
    hold_rows(with_harbor, "/registry");
    for part in ["/monitoring", "/logging"] {
        let mut observed = cluster();
        (observed.spec.monitoring.enabled, observed.spec.logging.enabled) = (true, true);
        hold_rows(observed, part);
    }
}

/// Changes every field below `within`, on a new cluster and on a running one.
fn hold_rows(made: Cluster, within: &str) {
    let base = serde_json::to_value(&made.spec).unwrap();
    let (keys, live) = (Kept::default(), made_from(&made, |_| true));
    assert_eq!(refused(&made, &live), []);
    let [new, running] = [None, Some(&live)].map(|live| planned(&made, &keys, live).unwrap());
    let again = planned(&made, &keys, None).unwrap();
    let line = new.lines().zip(again.lines()).find(|(one, other)| one != other);
    assert_eq!(line, None, "the same inputs make the same plan");

    let root = Value::from(schemars::schema_for!(ClusterFile));
    let mut all = Vec::new();
    fields(&root, &root["$defs"]["ClusterSpec"], &base, "", &mut all);
    all.retain(|(at, _)| at.starts_with(within));
    let known: Vec<&ClusterField> = concerns::chosen(&made).flat_map(|concern| concern.fields).collect();
    let mut rows: Vec<&str> = known.iter().map(|field| field.path).collect();
    rows.retain(|row| row.replace('.', "/").starts_with(&format!("spec{within}")));
    let mut wrong = Vec::new();
    // Settings of unselected network plugins, and of components that are not installed.
    let mut off = vec!["/network/calico", "/network/kubeovn", "/network/hybridnet"];
    let parts = [("/monitoring/", made.spec.monitoring.enabled), ("/logging/", made.spec.logging.enabled)];
    if !made.spec.registry.kind.is_harbor() {
        off.push("/registry/harbor");
    }
    off.extend(parts.iter().filter(|(_, enabled)| !enabled).map(|(part, _)| *part));
    let is_off = |at: &str| {
        !["/monitoring/enabled", "/logging/enabled"].contains(&at) && off.iter().any(|part| at.starts_with(part))
    };
    rows.retain(|row| !is_off(&row.trim_start_matches("spec").replace('.', "/")));
    for (at, schema) in all {
        if is_off(&at) {
            continue;
        }
        let path = format!("spec{}", at.replace("/0/", "[]/").replace('/', "."));
        let now = base.pointer(&at).cloned().unwrap_or_default();
        let changed = others(&at, &schema, &now).into_iter().map(|value| with(&base, &at, value));
        let changed: Vec<Cluster> = changed.filter(|changed| unsupported(changed).is_empty()).collect();
        let row = known.iter().find(|field| field.path == path);
        rows.retain(|row| *row != path);
        let (Some(row), Some(changed)) = (row, changed.first()) else {
            // Harbor rejects some of the common registry settings.
            if (row.is_some() && within.is_empty()) || !changed.is_empty() {
                wrong.push(format!(
                    "{path}: {} row, {} changes",
                    if row.is_some() { "a" } else { "no" },
                    changed.len()
                ));
            }
            continue;
        };
        let mut live = live.clone();
        if path == "spec.hosts[].name" {
            // Host findings are keyed by the host's name in the file.
            live.hosts = live.hosts.into_iter().map(|(name, host)| (name.replace("node1", "other"), host)).collect();
        }
        let refused: Vec<&str> = refused(changed, &live).iter().map(|refused| refused.path).collect();
        let acts = || planned(changed, &keys.clone(), None).as_ref() != Ok(&new);
        let follows = refused.is_empty() && planned(changed, &keys.clone(), Some(&live)).as_ref() != Ok(&running);
        let right = match row.change {
            FieldChange::Followed(_) => acts() && follows,
            FieldChange::Fixed(_) => acts() && refused.contains(&path.as_str()),
            FieldChange::Elsewhere(_) => refused.is_empty() && !follows,
        };
        if !right {
            wrong.push(format!(
                "{path}: acts on a new cluster: {}, on a running one: {follows}, refused: {refused:?}",
                acts()
            ));
        }
    }
    wrong.extend(rows.iter().map(|row| format!("{row}: no such field")));
    assert!(wrong.is_empty(), "rows of concerns that are not so:\n{}", wrong.join("\n"));
}

#[test]
fn the_order_of_a_kubelets_flags_says_nothing() {
    let (cluster, keys) = (cluster(), Kept::default());
    let mut live = made_from(&cluster, |_| true);
    for on_host in live.hosts.values_mut() {
        // As kubeadm writes them until 1.34.
        let flags = on_host.kubelet.flags.trim_end().trim_end_matches('"').to_owned();
        on_host.kubelet.flags = format!("{flags} --pod-infra-container-image=registry.k8s.io/pause:3.10.1\"\n");
    }
    let plan = planned(&cluster, &keys, Some(&live)).unwrap();
    assert!(!plan.contains("Apply the cluster's settings to the kubelet"));
}
