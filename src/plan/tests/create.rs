//! Tests the plans for hosts in different states.

use super::{cluster, nothing_holds, planned, planned_for, render};
use crate::host::Part;
use crate::install::{EtcdState, HostFindings, NodeState};
use crate::language::Language;
use crate::plan::{Plan, Preview, Task};

/// Lists the stages with their hosts and dependencies, one per line.
pub fn outline(plan: &Plan) -> String {
    let mut text = String::new();
    for stage in &plan.stages {
        let hosts: Vec<&str> = stage
            .tasks
            .iter()
            .map(|task| match task {
                Task::Host { host, .. } => host.as_str(),
                Task::Operator(_) => "operator",
            })
            .collect();
        let after = if stage.after.is_empty() { String::new() } else { format!(" after {}", stage.after.join(", ")) };
        text.push_str(&format!("{}: {}{after}\n", stage.name, hosts.join(" ")));
    }
    text
}

#[test]
fn bare_hosts_get_everything() {
    insta::assert_snapshot!(outline(&planned(|_| NodeState::Absent)), @r"
    os: node1 node2 node3 node4 node5
    registry: node5
    push: operator after registry
    runtime: node1 node2 node3 node4
    etcd-install: node1 node2 node3
    etcd: node1 node2 node3 after etcd-install
    binaries: node1 node2 node3 node4
    mirrors: node1 node2 node3 node4 after registry
    images: node1 node2 node3 node4 after registry, push
    init: node1 after etcd
    network: node1 after init
    dns: node1 after init
    token: node1 after init
    join: node2 node3 node4 after init, token
    auto-renew: node1 node2 node3 after init, join
    endpoint: node1 node2 node3 node4 after init, join
    etcd-backup: node1 node2 node3 after etcd
    labels: node1 after join
    ready: node1 after endpoint, network
    probe: operator after ready, dns
    ");
}

#[test]
fn nobody_gets_a_token_once_all_have_joined() {
    let plan = planned(|_| NodeState::Joined);
    assert!(plan.stages.iter().all(|stage| stage.name != "token" && stage.name != "forget"));
}

#[test]
fn a_host_that_joined_halfway_is_forgotten_before_it_joins_again() {
    let plan = planned(|host| if host == "node3" { NodeState::Partial } else { NodeState::Joined });
    let outline = outline(&plan);
    assert!(outline.contains("forget: node1 after init\n"), "{outline}");
    assert!(outline.contains("join: node2 node3 node4 after init, control-planes, forget, token\n"), "{outline}");
}

#[test]
fn the_kubelet_of_a_worker_finds_the_folder_of_static_pods_when_it_starts() {
    let plan = planned(|_| NodeState::Absent);
    let tasks = plan.stages.iter().filter(|stage| stage.name == "join").flat_map(|stage| &stage.tasks);
    let scripts: Vec<&str> = tasks
        .filter_map(|task| match task {
            Task::Host { host, steps } if host == "node4" => Some(steps),
            _ => None,
        })
        .flatten()
        .flat_map(|step| &step.parts)
        .filter_map(|part| if let Part::Command(command) = part { Some(command.apply.as_str()) } else { None })
        .collect();
    let [script] = scripts[..] else { panic!("one command: {scripts:?}") };
    let folder = " /etc/kubernetes/manifests";
    let line = |begins: &str| script.lines().position(|line| line.starts_with(begins)).unwrap();
    assert!(script.lines().any(|line| line.starts_with("mkdir ") && line.ends_with(folder)), "{script}");
    assert!(line("rm -rf --one-file-system /etc/kubernetes/manifests") < line("mkdir -p -m 755"));
    assert!(line("mkdir -p -m 755") < line("kubeadm join"));
}

/// What a part would write into `/etc/hosts` under this marker.
fn lines(plan: &Plan, stage: &str, host: &str, marker: &str) -> Option<String> {
    let stage = plan.stages.iter().find(|candidate| candidate.name == stage)?;
    let steps = stage.tasks.iter().find_map(|task| match task {
        Task::Host { host: name, steps } if name == host => Some(steps),
        _ => None,
    })?;
    steps.iter().flat_map(|step| &step.parts).find_map(|part| match part {
        Part::Block(block) if block.marker == marker => Some(block.content.to_string()),
        _ => None,
    })
}

#[test]
fn the_endpoint_leads_to_the_first_control_plane_until_a_host_has_joined() {
    let bare = planned(|_| NodeState::Absent);
    let joined = planned(|_| NodeState::Joined);
    let endpoint = |plan: &Plan, stage: &str, host: &str| lines(plan, stage, host, "endpoint").unwrap_or_default();
    assert_eq!(endpoint(&bare, "os", "node4"), "192.0.2.11 lb.kubesphere.local\n");
    assert_eq!(endpoint(&bare, "endpoint", "node4"), "127.0.0.1 lb.kubesphere.local\n");
    assert_eq!(endpoint(&bare, "endpoint", "node2"), "192.0.2.12 lb.kubesphere.local\n");
    for host in ["node1", "node2", "node3", "node4"] {
        assert_eq!(
            endpoint(&joined, "os", host),
            endpoint(&joined, "endpoint", host),
            "{host}: a rerun changes nothing"
        );
    }
}

#[test]
fn an_operating_system_that_is_left_alone_gets_the_names_that_nodes_need() {
    let mut cluster = cluster();
    cluster.spec.dns.node_etc_hosts = "192.0.2.80 ntp.example.com".into();
    let titles = |plan: &Plan| render(plan).matches("Set the host's name").count();
    assert_eq!(titles(&super::bare(&cluster)), 5);
    cluster.spec.system.skip_configure_os = true;
    let plan = super::bare(&cluster);
    assert_eq!(titles(&plan), 0);
    let hosts = lines(&plan, "os", "node4", "hosts").unwrap();
    assert_eq!(hosts, "192.0.2.15 dockerhub.kubekey.local\n192.0.2.80 ntp.example.com\n");
    assert_eq!(lines(&plan, "os", "node4", "endpoint").unwrap(), "192.0.2.11 lb.kubesphere.local\n");
}

#[test]
fn a_plan_shows_no_secret() {
    let text = render(&planned(|_| NodeState::Absent));
    for secret in ["hush", "0123456789abcdef", "PRIVATE KEY"] {
        assert!(!text.contains(secret), "{secret}");
    }
}

/// Plans for a running cluster in which only these hosts are bare.
fn standing_but_for(bare: &[&str]) -> Plan {
    planned(|host| if bare.contains(&host) { NodeState::Absent } else { NodeState::Joined })
}

#[test]
fn a_control_plane_with_etcd_joins_those_that_stand() {
    insta::assert_snapshot!(outline(&standing_but_for(&["node3"])), @r"
    os: node1 node2 node3 node4 node5
    registry: node5
    push: operator after registry
    runtime: node1 node2 node3 node4
    etcd-install: node1 node2 node3
    etcd: node1 node2 after etcd-install
    etcd-join: node1 node3 node1 after etcd-install, etcd
    etcd-follow: node3 after etcd-join
    binaries: node1 node2 node3 node4
    mirrors: node1 node2 node3 node4 after registry
    images: node1 node2 node3 node4 after registry, push
    init: node1 after etcd, etcd-join, etcd-follow
    control-planes: node1 node2 after init
    network: node1 after init
    dns: node1 after init
    token: node1 after init
    join: node2 node3 node4 after init, control-planes, token
    auto-renew: node1 node2 node3 after init, join
    endpoint: node1 node2 node3 node4 after init, join
    etcd-backup: node1 node2 node3 after etcd, etcd-follow
    labels: node1 after join
    ready: node1 after endpoint, network
    probe: operator after ready, dns
    ");
}

#[test]
fn a_first_control_plane_that_is_new_is_not_where_the_cluster_is_made() {
    let plan = standing_but_for(&["node1"]);
    let outline = outline(&plan);
    assert!(outline.contains("init: node2 after etcd, etcd-join, etcd-follow\n"), "{outline}");
    assert!(outline.contains("join: node1 node3 node4 after "), "{outline}");
    // The registry host is not a node. It is pointed to the file's first control plane once that has joined.
    assert!(outline.contains("endpoint: node1 node2 node3 node4 node5 after init, join\n"), "{outline}");
    assert_eq!(lines(&plan, "os", "node5", "endpoint").unwrap(), "192.0.2.12 lb.kubesphere.local\n");
    assert_eq!(lines(&plan, "endpoint", "node5", "endpoint").unwrap(), "192.0.2.11 lb.kubesphere.local\n");
}

/// Returns the content that this stage would write to a member's `etcd.yaml` on this host.
fn beginning(plan: &Plan, stage: &str, host: &str) -> Vec<String> {
    let stage = plan.stages.iter().find(|candidate| candidate.name == stage);
    let tasks = stage.iter().flat_map(|stage| &stage.tasks);
    let steps = tasks.filter_map(|task| match task {
        Task::Host { host: name, steps } if name == host => Some(steps),
        _ => None,
    });
    let config = steps.flatten().flat_map(|step| &step.parts).find_map(|part| match part {
        Part::File(file) if file.path == "/etc/etcd/etcd.yaml" => Some(file.content.expose().to_owned()),
        _ => None,
    });
    let lines = config.iter().flat_map(|text| text.lines()).filter(|line| line.starts_with("initial-cluster"));
    lines.filter(|line| !line.contains("token")).map(str::to_owned).collect()
}

#[test]
fn members_that_join_one_after_the_other_each_know_those_before_them() {
    let plan = standing_but_for(&["node2", "node3"]);
    assert_eq!(
        beginning(&plan, "etcd-join", "node2"),
        [
            "initial-cluster: node1=https://192.0.2.11:2380,node2=https://192.0.2.12:2380",
            "initial-cluster-state: existing"
        ]
    );
    let all =
        "initial-cluster: node1=https://192.0.2.11:2380,node2=https://192.0.2.12:2380,node3=https://192.0.2.13:2380";
    for (stage, host) in [("etcd-join", "node3"), ("etcd-follow", "node2"), ("etcd-install", "node1")] {
        assert_eq!(beginning(&plan, stage, host), [all, "initial-cluster-state: existing"], "{stage} {host}");
    }
    assert!(beginning(&plan, "etcd-install", "node2").is_empty(), "it is told nothing before the others are");
    let new = planned(|_| NodeState::Absent);
    assert_eq!(beginning(&new, "etcd-install", "node2"), [all, "initial-cluster-state: new"]);
}

#[test]
fn a_host_that_has_begun_to_join_etcd_ends_before_another_begins() {
    let plan = planned_for(&cluster(), |host| HostFindings {
        arch: "amd64".into(),
        node: if host == "node1" { NodeState::Joined } else { NodeState::Absent },
        etcd: match host {
            "node1" => EtcdState::Member,
            "node3" => EtcdState::Started,
            _ => EtcdState::Absent,
        },
        etcd_runs: host == "node1",
        interface: Some("eth0".into()),
        ..HostFindings::default()
    });
    let outline = outline(&plan);
    assert!(outline.contains("etcd-join: node1 node3 node1 node1 node2 node1 after"), "{outline}");
}

#[test]
fn a_dry_run_speaks_chinese() {
    let plan = planned(|_| NodeState::Absent);
    let text = Preview::in_language(Language::Chinese, &plan, &nothing_holds(&plan)).spoken;
    let is_chinese = |line: &str| line.contains(|letter| letter >= '\u{4e00}');
    // Hosts and images.
    let is_names = |line: &str| line.trim().trim_start_matches("- ").split(", ").all(|word| !word.contains(' '));
    let english: Vec<&str> = text.lines().filter(|line| !is_chinese(line) && !is_names(line)).collect();
    assert!(english.is_empty(), "{english:#?}");
}
