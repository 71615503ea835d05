//! Tests the registry configuration of nodes, and when it is applied.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};

use super::{bare, cluster, with_inputs};
use crate::cluster::Cluster;
use crate::host::Part;
use crate::install::registry;
use crate::plan::{OperatorWork, Plan, Task};

/// All files that a plan writes, with their hosts.
fn files(plan: &Plan) -> Vec<(String, String, String)> {
    let mut files = Vec::new();
    for task in plan.tasks() {
        let host = task.host().unwrap_or_default();
        for part in task.steps().iter().flat_map(|step| &step.parts) {
            if let Part::File(file) = part {
                files.push((host.to_owned(), file.path.clone(), file.content.expose().to_owned()));
            }
        }
    }
    files
}

/// Returns a node's `hosts.toml` for the registry's own name.
fn mirror(plan: &Plan, registry: &str) -> String {
    let path = format!("/etc/containerd/certs.d/{registry}/hosts.toml");
    let found = files(plan).into_iter().find(|(host, file, _)| host == "node4" && *file == path);
    let text = found.expect("nodes are led to the registry").2;
    text.lines()
        .filter(|line| line.starts_with("server") || line.contains("authorization"))
        .collect::<Vec<_>>()
        .join("\n")
}

fn basic(account: &str) -> String {
    format!("  authorization = \"Basic {}\"", BASE64.encode(account))
}

/// Returns the sample with an external registry and the operator's account.
fn foreign() -> Cluster {
    let mut cluster = cluster();
    cluster.spec.role_groups.0.remove("registry");
    cluster.spec.registry.private_registry = "harbor.example:8443".into();
    let auth = crate::cluster::RegistryAuth {
        username: "robot-push".into(),
        password: Some(SecretString::from("hush-hush".to_owned())),
        ..Default::default()
    };
    cluster.spec.registry.auths.insert("harbor.example:8443".into(), auth);
    cluster
}

#[test]
fn no_host_gets_the_account_that_pushes() {
    let plan = bare(&cluster());
    let files = files(&plan);
    assert!(files.iter().any(|(_, _, text)| text.contains(&BASE64.encode("nodes:hush-nodes"))));
    for (host, path, text) in &files {
        for secret in ["hush-hush", &BASE64.encode("admin:hush-hush")] {
            assert!(!text.contains(secret), "{host} has the operator's password in {path}");
        }
    }
    assert_eq!(
        mirror(&plan, "dockerhub.kubekey.local"),
        format!("server = \"https://dockerhub.kubekey.local:5002/v2\"\n{}", basic("nodes:hush-nodes"))
    );
}

#[test]
fn the_port_for_nodes_takes_the_place_of_the_registrys_own() {
    let mut cluster = cluster();
    cluster.spec.registry.private_registry = "reg.example:5000".into();
    cluster.spec.registry.pull.port = 5443;
    let plan = bare(&cluster);
    assert!(mirror(&plan, "reg.example:5000").starts_with("server = \"https://reg.example:5443/v2\"\n"));
    let settings = files(&plan).into_iter().find(|(_, path, _)| path == "/etc/registry/pull.yml").unwrap().2;
    assert!(settings.contains("addr: :5443\n"), "{settings}");
}

#[test]
fn a_registry_of_the_site_has_an_account_for_nodes_where_one_is_named() {
    let mut cluster = foreign();
    let server = "server = \"https://harbor.example:8443/v2\"\n";
    assert_eq!(mirror(&bare(&cluster), "harbor.example:8443"), format!("{server}{}", basic("robot-push:hush-hush")));
    cluster.spec.registry.pull.username = "robot-pull".into();
    cluster.spec.registry.pull.password = Some(SecretString::from("hush-pull".to_owned()));
    let plan = bare(&cluster);
    assert_eq!(mirror(&plan, "harbor.example:8443"), format!("{server}{}", basic("robot-pull:hush-pull")));
    assert!(files(&plan).iter().all(|(_, _, text)| !text.contains(&BASE64.encode("robot-push:hush-hush"))));
}

/// Nodes of a running cluster pull at any time, so the port must respond before they are pointed to it.
#[test]
fn nodes_are_led_to_the_registry_when_it_serves_them() {
    for (cluster, waits) in [(cluster(), true), (foreign(), false)] {
        let plan = bare(&cluster);
        let stage = plan.stages.iter().find(|stage| stage.name == "mirrors").unwrap();
        assert_eq!(stage.after.contains(&"registry".to_owned()), waits);
        for task in &stage.tasks {
            let Task::Host { steps, .. } = task else { panic!("hosts do it") };
            let parts: Vec<String> = steps[0].parts.iter().map(Part::describe).collect();
            assert_eq!(parts[0] == "Wait until port 5002 of the registry answers", waits, "{parts:?}");
        }
    }
}

#[test]
fn a_registry_that_has_no_service_for_nodes_yet_is_renewed_without() {
    with_inputs(&cluster(), |inputs| {
        // The first four parts are the key pair's files and those for the registry's main port.
        let parts = registry::renewed(inputs.cluster, inputs.keys).unwrap();
        assert_eq!(parts.len(), 6);
        for part in parts.into_iter().skip(4) {
            let Part::Command(command) = part else { panic!("commands") };
            let checked = std::process::Command::new("sh").args(["-c", &command.check]).status().unwrap();
            assert!(checked.success(), "{}", command.check);
        }
    });
}

#[test]
fn each_of_several_hosts_gets_the_images_and_nodes_ask_them_in_turn() {
    let mut cluster = cluster();
    cluster.spec.role_groups.0.insert("registry".into(), vec!["node5".into(), "node3".into()]);
    let plan = bare(&cluster);
    let pushed: Vec<(String, u16)> = plan
        .tasks()
        .filter_map(|task| match task {
            Task::Operator(OperatorWork::PushImages(work)) => work.runs_on.clone(),
            _ => None,
        })
        .collect();
    assert_eq!(pushed, [("node5".into(), 443), ("node3".into(), 443)]);

    let path = "/etc/containerd/certs.d/registry.k8s.io/hosts.toml";
    let all = files(&plan);
    let text = &all.iter().find(|(host, file, _)| host == "node4" && file == path).unwrap().2;
    let hosts: Vec<&str> = text.lines().filter(|line| line.starts_with("[host.") && !line.contains("header")).collect();
    let host = |address: &str| format!("[host.\"https://{address}:5002/v2/registry.k8s.io\"]");
    assert_eq!(hosts, [host("192.0.2.15"), host("192.0.2.13")]);
    assert_eq!(text.matches(&BASE64.encode("nodes:hush-nodes")).count(), 3, "every host asks for the account");

    let written = all.iter().filter(|(_, file, _)| file == "/etc/registry/ssl/registry.crt");
    let written: Vec<&str> = written.map(|(host, ..)| host.as_str()).collect();
    assert_eq!(written, ["node5", "node3"]);
}

/// Returns the registries that a node tries for images of `source`, in order, and the whole file.
fn asked(plan: &Plan, source: &str) -> (Vec<String>, toml::Value) {
    let path = format!("/etc/containerd/certs.d/{source}/hosts.toml");
    let text = files(plan).into_iter().find(|(host, file, _)| host == "node4" && *file == path).unwrap().2;
    let hosts = text.lines().filter(|line| line.starts_with("[host.") && !line.contains("header"));
    (hosts.map(|line| line.split('"').nth(1).unwrap().to_owned()).collect(), toml::from_str(&text).unwrap())
}

#[test]
fn mirrors_are_asked_for_what_the_private_registry_does_not_have() {
    let mut cluster = cluster();
    let registry = &mut cluster.spec.registry;
    registry.registry_mirrors = vec!["https://hub.mirror.example".into()];
    registry.remote_mirrors.insert(
        "quay.io".into(),
        crate::cluster::RemoteMirror { endpoint: vec!["http://quay.mirror.example:8080/all".into()] },
    );
    let auth = crate::cluster::RegistryAuth {
        username: "reader".into(),
        password: Some(SecretString::from("hush-reader".to_owned())),
        ..Default::default()
    };
    registry.auths.insert("hub.mirror.example".into(), auth);
    let plan = bare(&cluster);
    let private = "https://dockerhub.kubekey.local:5002/v2";
    let (hosts, settings) = asked(&plan, "docker.io");
    assert_eq!(hosts, [format!("{private}/docker.io"), "https://hub.mirror.example".into()]);
    assert_eq!(settings["server"].as_str(), Some(format!("{private}/docker.io").as_str()));
    let mirror = &settings["host"]["https://hub.mirror.example"];
    assert_eq!(mirror.get("override_path"), None, "containerd adds /v2 itself");
    let account = BASE64.encode("reader:hush-reader");
    assert_eq!(mirror["header"]["authorization"].as_str(), Some(format!("Basic {account}").as_str()));
    assert_eq!(asked(&plan, "quay.io").0, [format!("{private}/quay.io"), "http://quay.mirror.example:8080/all".into()]);
    assert!(asked(&plan, "registry.k8s.io").0.is_empty(), "nobody mirrors it");
}

#[test]
fn images_lie_in_a_folder_of_a_registry_that_has_many() {
    let mut cluster = foreign();
    cluster.spec.registry.private_registry = "harbor.example:8443/platform".into();
    let plan = bare(&cluster);
    let server = |source: &str| asked(&plan, source).1["server"].as_str().unwrap().to_owned();
    assert_eq!(server("registry.k8s.io"), "https://harbor.example:8443/v2/platform/registry.k8s.io");
    assert_eq!(server("_default"), "https://harbor.example:8443/v2/platform");
    assert_eq!(server("harbor.example:8443"), "https://harbor.example:8443/v2");
    let pushed = plan.tasks().find_map(|task| match task {
        Task::Operator(OperatorWork::PushImages(work)) => Some(work.images.clone()),
        _ => None,
    });
    assert!(pushed.unwrap().iter().all(|one| one.place.project() == Some("platform")));
}

#[test]
fn nodes_show_the_certificate_that_a_registry_asks_for() {
    use crate::image::tls::{Identity, RegistryTls};
    let tls = |name: &str| RegistryTls {
        ca_pem: Some(format!("ca of {name}")),
        identity: Some(Identity {
            certificate: format!("certificate for {name}"),
            key: SecretString::from(format!("key for {name}")),
        }),
    };
    let mut cluster = foreign();
    cluster.spec.registry.auths.insert("other.example".into(), Default::default());
    with_inputs(&cluster, |inputs| {
        let mut keys = inputs.keys.clone();
        for name in ["harbor.example:8443", "other.example"] {
            keys.registries.insert(name.into(), tls(name));
        }
        let plan = crate::plan::create(&crate::install::Inputs { keys: &keys, ..*inputs }, true).unwrap();
        for (source, folder, name) in [
            ("docker.io", "/etc/containerd/registry-client", "harbor.example:8443"),
            ("other.example", "/etc/containerd/certs.d/other.example/client", "other.example"),
        ] {
            let client = &asked(&plan, source).1["client"][0];
            assert_eq!(client[0].as_str(), Some(format!("{folder}.cert").as_str()));
            let key =
                files(&plan).into_iter().find(|(_, path, _)| Some(path.as_str()) == client[1].as_str()).unwrap().2;
            assert_eq!(key, format!("key for {name}"));
        }
    });
}

/// The company's CA determines the names for which the registry's certificate is valid.
#[test]
fn the_registry_presents_the_certificate_of_the_cluster_file() {
    use crate::install::certs::{CertificateRequest, Supplied, Usage, authority, leaf};
    let mut cluster = cluster();
    cluster.spec.role_groups.0.insert("registry".into(), vec!["node5".into(), "node3".into()]);
    let name = "dockerhub.kubekey.local";
    for (names, by_address) in [(vec![name], false), (vec![name, "192.0.2.15", "192.0.2.13"], true)] {
        let ca = authority("company-ca").unwrap();
        let names = names.into_iter().map(str::to_owned).collect();
        let request =
            CertificateRequest { common_name: "hub".into(), organization: None, names, usage: Usage::Server, days: 30 };
        let pair = leaf(&ca, &request).unwrap();
        let plan = with_inputs(&cluster, |inputs| {
            let mut keys = inputs.keys.clone();
            keys.supply_registry(Supplied { pair: pair.clone(), ca: ca.certificate.clone() });
            crate::plan::create(&crate::install::Inputs { keys: &keys, ..*inputs }, true).unwrap()
        });
        let on = |host: &str, path: &str| {
            files(&plan).into_iter().find(|(on, file, _)| on == host && file == path).map(|(_, _, text)| text).unwrap()
        };
        for host in ["node5", "node3"] {
            assert_eq!(on(host, "/etc/registry/ssl/registry.crt"), pair.certificate);
            assert_eq!(on(host, "/etc/registry/ssl/registry.key"), *pair.key.expose_secret());
        }
        assert!(on("node4", registry::CA_ON_HOSTS).starts_with(&ca.certificate));
        let asked = on("node4", &format!("/etc/containerd/certs.d/{name}/hosts.toml"));
        assert_eq!(asked.contains("https://192.0.2.13:5002"), by_address, "{asked}");
        // No other host gets the key.
        let with_key = files(&plan).into_iter().filter(|(_, _, text)| text.contains(pair.key.expose_secret()));
        assert_eq!(with_key.count(), 2);
    }
}

#[test]
fn the_registrys_name_leads_to_its_virtual_address() {
    let mut cluster = cluster();
    cluster.spec.role_groups.0.insert("registry".into(), vec!["node5".into(), "node3".into()]);
    let units =
        |plan: &Plan| files(plan).iter().filter(|(_, path, _)| path.ends_with("/registry-address.service")).count();
    assert_eq!(units(&bare(&cluster)), 0);
    cluster.spec.registry.virtual_address = "192.0.2.30".into();
    let plan = bare(&cluster);
    assert_eq!(units(&plan), 2);
    let hosts = plan.tasks().flat_map(Task::steps).flat_map(|step| &step.parts).find_map(|part| match part {
        Part::Block(block) if block.path == "/etc/hosts" && block.marker == "hosts" => Some(block.content.to_string()),
        _ => None,
    });
    assert!(hosts.unwrap().contains("192.0.2.30 dockerhub.kubekey.local\n"));
    let path = "/etc/registry-address/keepalived.conf";
    let settings = files(&plan).into_iter().find(|(host, file, _)| host == "node3" && file == path).unwrap().2;
    for line in ["unicast_src_ip 192.0.2.13", "192.0.2.15", "virtual_router_id 30", "192.0.2.30/32 dev $INTERFACE"] {
        assert!(settings.contains(line), "{line}: {settings}");
    }
}
