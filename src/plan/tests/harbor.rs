//! Harbor on the registry's host.

use secrecy::SecretString;

use super::{bare, cluster};
use crate::cluster::{Cluster, RegistryKind};
use crate::host::Part;
use crate::install::concerns::unsupported;
use crate::install::registry::harbor;
use crate::plan::{OperatorWork, Plan, RegistryTask, Task};

fn with_harbor() -> Cluster {
    let mut cluster = cluster();
    cluster.spec.registry.kind = RegistryKind::Harbor;
    cluster
}

/// Returns the registry tasks, each with its registry's host.
fn managed(plan: &Plan) -> Vec<(String, RegistryTask)> {
    let managed = plan.tasks().filter_map(|task| match task {
        Task::Operator(OperatorWork::ManageRegistry(work)) => {
            Some((work.runs_on.clone().map(|(host, _)| host).unwrap_or_default(), work.task.clone()))
        }
        _ => None,
    });
    managed.collect()
}

#[test]
fn two_harbors_have_the_same_and_send_each_other_what_is_pushed() {
    let mut cluster = with_harbor();
    cluster.spec.registry.kind = RegistryKind::HarborHa;
    assert!(unsupported(&cluster)[0].to_string().contains("two hosts"));
    let mut host = cluster.spec.hosts[4].clone();
    (host.name, host.address, host.internal_address) = ("node6".into(), "192.0.2.16".into(), "192.0.2.16".into());
    cluster.spec.hosts.push(host);
    cluster.spec.role_groups.0.get_mut("registry").unwrap().push("node6".into());
    assert_eq!(unsupported(&cluster).len(), 0);
    let managed = managed(&bare(&cluster));
    let told: Vec<String> = managed
        .iter()
        .map(|(host, task)| match task {
            RegistryTask::ReplicateHarbor(peer) => format!("{host} to {} at {}", peer.host, peer.url),
            task => format!("{host} {}", task.names().0),
        })
        .collect();
    insta::assert_snapshot!(told.join("\n"), @"
    node5 prepare-harbor
    node6 prepare-harbor
    node5 to node6 at https://192.0.2.16:443
    node6 to node5 at https://192.0.2.15:443
    ");
}

#[test]
fn two_harbors_share_all_data_or_none() {
    let mut cluster = with_harbor();
    cluster.spec.role_groups.0.get_mut("registry").unwrap().push("node4".into());
    let mut services = serde_json::json!({
        "database": {"host": "192.0.2.40", "username": "harbor", "password": "hush-db"},
        "redis": {"address": "192.0.2.40:6379"},
        "s3": {"endpoint": "https://s3.example:9000/", "bucket": "images", "accessKey": "key", "secretKey": "hush-s3"},
    });
    cluster.spec.registry.harbor = serde_json::from_value(services.clone()).unwrap();
    assert_eq!(unsupported(&cluster), []);
    let plan = bare(&cluster);
    let told: Vec<String> = managed(&plan).iter().map(|(host, task)| format!("{host} {}", task.names().0)).collect();
    assert_eq!(told, ["node5 prepare-harbor"]);
    let pushes = plan.tasks().filter(|task| matches!(task, Task::Operator(OperatorWork::PushImages(_)))).count();
    assert_eq!((pushes, file(&plan, "/opt/harbor/secretkey").len()), (1, 16));
    services.as_object_mut().unwrap().remove("redis");
    cluster.spec.registry.harbor = serde_json::from_value(services).unwrap();
    let refused: Vec<String> = unsupported(&cluster).iter().map(|one| one.path.to_string()).collect();
    assert_eq!(refused, ["spec.registry.harbor.database", "spec.registry.harbor.s3"]);
}

#[test]
fn docker_then_harbor_then_accounts_then_images() {
    let plan = bare(&with_harbor());
    let steps: Vec<&str> = plan
        .tasks()
        .filter(|task| task.host() == Some("node5"))
        .flat_map(Task::steps)
        .map(|step| step.id.as_str())
        .collect();
    assert_eq!(steps, ["os/configure", "docker/install", "registry/install"]);
    let works: Vec<_> = plan
        .tasks()
        .filter_map(|task| match task {
            Task::Operator(OperatorWork::ManageRegistry(work)) => Some(work.clone()),
            _ => None,
        })
        .collect();
    let [work] = works.as_slice() else { panic!("{works:?}") };
    assert_eq!(work.registry.username.as_deref(), Some("admin"));
    let RegistryTask::PrepareHarbor(wanted) = &work.task else { panic!("{work:?}") };
    assert_eq!(
        wanted.projects.keys().map(String::as_str).collect::<Vec<_>>(),
        ["docker.io", "ghcr.io", "registry.k8s.io"]
    );
    assert_eq!(wanted.robots.iter().map(|robot| robot.may_push).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn only_the_registrys_host_gets_its_passwords() {
    let plan = bare(&with_harbor());
    for task in plan.tasks() {
        let files = task.steps().iter().flat_map(|step| &step.parts).filter_map(|part| match part {
            Part::File(file) => Some(file),
            _ => None,
        });
        for file in files {
            let (host, text) = (task.host().unwrap_or_default(), file.content.expose());
            assert!(host == "node5" || !text.contains("HushAdmin1"), "{host}: {}", file.path);
            assert!(!text.contains("HushAdmin1") || file.mode == 0o600, "{}", file.path);
        }
    }
}

#[test]
fn what_harbor_cannot_take_is_refused() {
    let told = |change: fn(&mut Cluster)| {
        let mut cluster = with_harbor();
        change(&mut cluster);
        unsupported(&cluster).iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
    };
    assert_eq!(told(|_| {}), "");
    let auth = |cluster: &mut Cluster, password: &str| {
        let auth = crate::cluster::RegistryAuth {
            password: Some(SecretString::from(password.to_owned())),
            ..Default::default()
        };
        cluster.spec.registry.auths.insert("dockerhub.kubekey.local".into(), auth);
    };
    assert!(told(|cluster| cluster.spec.registry.registry_data_dir = "/a b".into()).contains("registryDataDir"));
    assert!(told(|cluster| cluster.spec.registry.pull.port = 5003).contains("spec.registry.pull"));
    let mut cluster = with_harbor();
    auth(&mut cluster, "Harbor12345");
    assert!(unsupported(&cluster).is_empty());
    auth(&mut cluster, "Pa$s7wordX");
    assert!(unsupported(&cluster)[0].to_string().contains("letters, digits and signs"));
    assert!(bare(&super::cluster()).stages.iter().all(|stage| stage.name != "accounts"));
}

#[test]
fn images_lie_where_kubekeys_files_look_for_them_too() {
    let mut cluster = with_harbor();
    cluster.spec.registry.namespace_override = "kubesphereio".into();
    let plan = bare(&cluster);
    let places: Vec<String> = plan
        .tasks()
        .filter_map(|task| match task {
            Task::Operator(OperatorWork::PushImages(work)) => Some(work.images.clone()),
            _ => None,
        })
        .flatten()
        .map(|one| one.place.to_string())
        .collect();
    for place in ["registry.k8s.io/pause:3.10.1", "kubesphereio/pause:3.10.1", "kubesphereio/coredns:v1.13.1"] {
        assert!(places.iter().any(|one| one == place), "{place}: {places:?}");
    }
    let projects = managed(&plan).into_iter().find_map(|(_, task)| match task {
        RegistryTask::PrepareHarbor(wanted) => Some(wanted.projects),
        _ => None,
    });
    assert!(projects.unwrap().contains_key("kubesphereio"));
}

/// The text of a file that a plan writes on the registry's host.
fn file(plan: &Plan, path: &str) -> String {
    let parts =
        plan.tasks().filter(|task| task.host() == Some("node5")).flat_map(Task::steps).flat_map(|step| &step.parts);
    let found = parts.into_iter().find_map(|part| match part {
        Part::File(file) if file.path == path => Some(file.content.expose().to_owned()),
        _ => None,
    });
    found.expect("the file is written")
}

#[test]
fn services_of_the_site_take_the_place_of_harbors_own() {
    let mut cluster = with_harbor();
    let own = file(&bare(&cluster), "/opt/harbor/harbor.yml");
    cluster.spec.registry.harbor = serde_json::from_value(serde_json::json!({
        "database": {"host": "192.0.2.40", "username": "harbor", "password": "hush-db"},
        "redis": {"address": "192.0.2.40:6379", "password": "hush-redis"},
        "s3": {"endpoint": "https://s3.example:9000/", "bucket": "images", "accessKey": "key", "secretKey": "hush-s3"},
    }))
    .unwrap();
    let plan = bare(&cluster);
    let text = file(&plan, "/opt/harbor/harbor.yml");
    let diff = similar::TextDiff::from_lines(own.as_str(), text.as_str());
    let changed: String = diff
        .iter_all_changes()
        .filter(|change| change.tag() != similar::ChangeTag::Equal)
        .map(|change| format!("{}{}", change.tag(), change.value()))
        .collect();
    insta::assert_snapshot!(changed, @r#"
    -database:
    -  password: HushDatabase1
    -  max_idle_conns: 100
    -  max_open_conns: 900
    -  conn_max_lifetime: 5m
    -  conn_max_idle_time: 0
    +external_database:
    +  harbor:
    +    host: "192.0.2.40"
    +    port: 5432
    +    db_name: registry
    +    username: harbor
    +    password: hush-db
    +    ssl_mode: require
    +    max_idle_conns: 10
    +    max_open_conns: 100
    +external_redis:
    +  host: "192.0.2.40:6379"
    +  username: ""
    +  password: hush-redis
    +  registry_db_index: 1
    +  jobservice_db_index: 2
    +  trivy_db_index: 5
    +  idle_timeout_seconds: 30
    +storage_service:
    +  s3:
    +    regionendpoint: https://s3.example:9000
    +    region: us-east-1
    +    bucket: images
    +    accesskey: key
    +    secretkey: hush-s3
    +  # Nodes need not reach the storage.
    +  redirect:
    +    disable: true
    "#);
    // Neither commands nor titles contain a password, and each has the data directory.
    for part in plan.tasks().flat_map(Task::steps).flat_map(|step| &step.parts) {
        let Part::Command(command) = part else { continue };
        for text in [&command.title, &command.check, &command.apply] {
            assert!(!text.contains("hush-"), "{text}");
        }
    }
}

#[test]
fn a_login_that_changes_restarts_harbor_and_is_not_shown() {
    let stamp = |password: &str| {
        let mut cluster = with_harbor();
        let database =
            serde_json::json!({"database": {"host": "192.0.2.40", "username": "harbor", "password": password}});
        cluster.spec.registry.harbor = serde_json::from_value(database).unwrap();
        let plan = bare(&cluster);
        let steps = plan.tasks().flat_map(Task::steps).flat_map(|step| step.parts.clone());
        steps.into_iter().find_map(|part| match part {
            Part::Unit(unit) if unit.name == "harbor.service" => Some(unit.version),
            _ => None,
        })
    };
    assert_eq!(stamp("one"), stamp("one"));
    assert_ne!(stamp("one"), stamp("two"));
}

#[test]
fn projects_of_the_cluster_file_are_made_and_tags_that_it_needs_stay() {
    let mut cluster = with_harbor();
    let projects =
        serde_json::json!({"projects": {"shop": {"quota": "50Gi", "keepTags": 20}, "docker.io": {"public": true}}});
    cluster.spec.registry.harbor = serde_json::from_value(projects).unwrap();
    let wanted = managed(&bare(&cluster)).into_iter().find_map(|(_, task)| match task {
        RegistryTask::PrepareHarbor(wanted) => Some(wanted.projects),
        _ => None,
    });
    let wanted = wanted.unwrap();
    assert_eq!((wanted["shop"].quota, wanted["shop"].keep_tags), (Some(50 << 30), Some(20)));
    assert_eq!((wanted["docker.io"].public, wanted["ghcr.io"].public), (Some(true), None));
    cluster.spec.registry.harbor.projects.get_mut("docker.io").unwrap().keep_tags = Some(5);
    let refused = super::with_found(&cluster, super::nothing, |inputs| {
        crate::plan::create(inputs, true).unwrap_err().to_string()
    });
    assert!(refused.contains("docker.io.keepTags"), "{refused}");
}

#[test]
fn trivy_without_the_names_of_java_libraries_is_told_of() {
    let (mut cluster, mut inventory) = (with_harbor(), super::inventory());
    assert!(!harbor::lacks_java(&cluster, &inventory));
    cluster.spec.registry.harbor.trivy = true;
    assert!(harbor::lacks_java(&cluster, &inventory));
    inventory.images[0].reference = format!("{}:1", harbor::JAVA);
    assert!(!harbor::lacks_java(&cluster, &inventory));
}

#[test]
fn trivy_needs_its_database_from_the_bundle() {
    let mut cluster = with_harbor();
    cluster.spec.registry.harbor.trivy = true;
    let refused = super::with_found(&cluster, super::nothing, |inputs| {
        crate::plan::create(inputs, true).unwrap_err().to_string()
    });
    assert_eq!(refused, "the bundle does not contain the image ghcr.io/aquasecurity/trivy-db:2");
}
