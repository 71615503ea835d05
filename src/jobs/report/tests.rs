use std::collections::BTreeMap;
use std::process::Command;

use time::UtcOffset;

use super::model::{AcceptanceReport, ReportSources, ReportedReceipt, report};
use super::page;
use super::write;
use crate::cluster::{Cluster, Language};
use crate::digest::Digest;
use crate::host::Facts;
use crate::host::facts::Os;
use crate::install::node_info::NodeVersions;
use crate::plan::expiry::{CertificateRow, CertificateUse, CertificateValidity, Expiry};
use crate::plan::status::{ClusterStatus, ConcernStatus, StatusLine};
use crate::plan::tests::{cluster, inventory};
use crate::quantity;
use crate::run::history::{PastRun, RunEnd};
use crate::site::Delivery;
use crate::trust::SigningKey;
use crate::trust::receipt::DeliveryState;

const TEMPLATE: &str = include_str!("../../../templates/report.html");
const NOW: i64 = 1_795_000_000;
const DAY: i64 = 86_400;

fn line(host: &str, subject: &str, well: bool, detail: &str) -> StatusLine {
    StatusLine { host: host.into(), subject: subject.into(), well, detail: detail.into() }
}

/// Returns the output of `kk status` for the sample hosts.
fn status(cluster: &Cluster) -> ClusterStatus {
    let hosts: Vec<&str> = cluster.spec.hosts.iter().map(|host| host.name.as_str()).collect();
    let of = |name: &'static str, hosts: &[&str], subject: &str, detail: &str| ConcernStatus {
        name,
        lines: hosts.iter().map(|host| line(host, subject, true, detail)).collect(),
    };
    let mut services = of("services", &hosts[..4], "kubelet", "active");
    services.lines.extend(of("services", &hosts[..4], "containerd", "active").lines);
    let free = [("/", "62 % free, 24.8 GiB"), ("/var/lib/containerd", "71 % free, 142.0 GiB")];
    let disks = hosts.iter().flat_map(|host| free.map(|(folder, free)| line(host, folder, true, free)));
    ClusterStatus {
        unknown: Vec::new(),
        cluster: cluster.name.clone(),
        well: true,
        concerns: vec![
            of("hosts", &hosts, "", "answers"),
            of("nodes", &hosts[..4], "", "ready, v1.35.4"),
            of("control-plane", &hosts[..3], "", "ok"),
            of("endpoint", &hosts[..4], "https://lb.kubesphere.local:6443", "ok"),
            of("etcd", &hosts[..3], "", "https://127.0.0.1:2379 is healthy"),
            of("registry", &hosts[4..], "registry.example.com", "answers on port 443"),
            of("addons", &["*"], "monitoring", "deployed, revision 1"),
            of("certificates", &["*"], "", "26 of them; the first to end is apiserver on node1, in 364 days"),
            services,
            ConcernStatus { name: "disk", lines: disks.collect() },
            of("drift", &hosts, "", "123 files, directories, links and units are as kk left them"),
        ],
    }
}

fn certificate(name: &str, host: Option<&str>, days: i64) -> CertificateRow {
    let not_after = NOW + days * DAY;
    CertificateRow {
        name: name.into(),
        host: host.map(str::to_owned),
        file: format!("/etc/{name}.crt"),
        expires: Some(quantity::moment(not_after)),
        not_after: Some(not_after),
        days_left: Some(days),
        authority: None,
        state: if days < 30 { CertificateValidity::Expiring } else { CertificateValidity::Valid },
        used: CertificateUse::Yes,
        problem: None,
        renewable: None,
    }
}

fn run(number: u32, command: &str, outcome: RunEnd, seconds: Option<f64>) -> PastRun {
    PastRun {
        number,
        started: format!("2026-11-{:02}T20:00:00.5Z", 10 + number),
        command: command.into(),
        kk: "0.1.0".into(),
        bundle: None,
        outcome,
        changed: 0,
        held: 0,
        seconds,
        hosts: BTreeMap::new(),
    }
}

fn found(cluster: &Cluster) -> ReportSources {
    let os = Os { id: "debian".into(), version: "12".into(), name: "Debian GNU/Linux 12 (bookworm)".into() };
    let facts = Facts { arch: "amd64".into(), kernel: "6.1.0-32-amd64".into(), os, ..Facts::default() };
    let node = NodeVersions { kubelet: "v1.35.4".into(), runtime: "containerd 2.2.9".into() };
    let names = || cluster.spec.hosts.iter().map(|host| host.name.clone());
    let hosts = &cluster.spec.hosts;
    let mut certificates = vec![certificate("kubernetes-ca", None, 3650), certificate("operator", None, 365)];
    for host in &hosts[..3] {
        certificates
            .extend([("apiserver", 364), ("etcd", 3649)].map(|(name, days)| certificate(name, Some(&host.name), days)));
    }
    ReportSources {
        made: NOW,
        made_by: "ann@laptop".into(),
        status: status(cluster),
        expiry: Expiry { cluster: cluster.name.clone(), checked: NOW, within: 0, certificates, unseen: Vec::new() },
        facts: names().map(|name| (name, facts.clone())).collect(),
        nodes: names().take(4).map(|name| (name, node.clone())).collect(),
        delivery: Some(Delivery {
            name: "sample".into(),
            digest: Digest::of(b"bundle"),
            release: Some(7),
            signer: Some("SHA256:uJ8xK3 release-key".into()),
            paths: Vec::new(),
            seconds: 1_794_990_000,
            result: DeliveryState::Installed,
        }),
        receipt: Some(ReportedReceipt {
            lines: vec![" 1  0416N ZC6R3 6SHJA GTRMW  XQ".into(), " 2  CSA8A DXMXK B8VAS YHKTS  PY".into()],
            key: "SHA256:9fQ2 sample".into(),
        }),
        inventory: Some(inventory()),
        runs: vec![
            run(1, "create cluster", RunEnd::Failed, Some(61.0)),
            run(2, "create cluster", RunEnd::Done, Some(412.0)),
            run(3, "apply", RunEnd::Unfinished, None),
        ],
        journal: Some(Digest::of(b"journal")),
    }
}

/// The report of a healthy cluster.
pub fn healthy() -> AcceptanceReport {
    let cluster = cluster();
    undated(report(&cluster, &found(&cluster)))
}

/// Makes the report independent of the kk version.
fn undated(report: AcceptanceReport) -> AcceptanceReport {
    AcceptanceReport { kk: "0.1.0".into(), ..report }
}

/// Input from hosts or users that could break the page. It must never appear unescaped.
pub const HOSTILE: &str = "</td><script>alert('x')</script>\"&\u{202e}";

pub fn hostile() -> AcceptanceReport {
    let mut cluster = cluster();
    cluster.spec.hosts[3].name = HOSTILE.into();
    cluster.spec.role_groups.0.insert("worker".into(), vec![HOSTILE.into()]);
    cluster.spec.role_groups.0.insert("<i>".into(), vec![HOSTILE.into()]);
    let mut found = found(&cluster);
    found.status.well = false;
    for concern in &mut found.status.concerns {
        concern.lines.push(line(HOSTILE, HOSTILE, false, HOSTILE));
    }
    let facts = found.facts.get_mut("node1").unwrap();
    (facts.os.name, facts.kernel) = (HOSTILE.into(), HOSTILE.into());
    let mut row = certificate(HOSTILE, Some(HOSTILE), 3);
    (row.state, row.not_after, row.expires, row.days_left) = (CertificateValidity::Unreadable, None, None, None);
    row.problem = Some(HOSTILE.into());
    found.expiry.certificates.push(row);
    found.runs.push(run(4, HOSTILE, RunEnd::Interrupted, Some(1.0)));
    found.delivery.as_mut().unwrap().name = HOSTILE.into();
    found.made_by = HOSTILE.into();
    undated(report(&cluster, &found))
}

#[test]
fn what_hosts_share_is_one_line() {
    let cluster = cluster();
    let report = report(&cluster, &found(&cluster));
    assert!(report.passed);
    assert_eq!((report.checked, report.failed), (45, 0));
    let roles: Vec<(String, usize)> =
        report.hosts.iter().map(|group| (group.roles.join(","), group.hosts.len())).collect();
    assert_eq!(roles, [("control-plane,etcd".into(), 3), ("worker".into(), 1), ("registry".into(), 1)]);
    let services = report.checks.iter().find(|check| check.name == "services").unwrap();
    assert_eq!((services.checked, services.lines.len()), (8, 1));
    assert_eq!(services.lines[0].hosts, ["node1", "node2", "node3", "node4"]);
    assert_eq!(services.lines[0].subjects, ["kubelet", "containerd"]);
    assert!(report.checks.iter().all(|check| check.name != "drift") && report.differences.is_some());
    let ends: Vec<(&str, usize, i64)> =
        report.certificates.iter().map(|one| (one.name.as_str(), one.hosts.len(), one.days_left.unwrap())).collect();
    assert_eq!(ends, [("apiserver", 3, 364), ("operator", 0, 365), ("etcd", 3, 3649), ("kubernetes-ca", 0, 3650)]);
    assert_eq!(report.runs.installed.as_deref(), Some("2026-11-12 20:00:00 UTC"));
}

#[test]
fn a_site_that_has_recorded_nothing_has_a_report() {
    let cluster = cluster();
    let mut found = found(&cluster);
    (found.delivery, found.receipt, found.inventory, found.runs) = (None, None, None, Vec::new());
    (found.facts, found.nodes) = (BTreeMap::new(), BTreeMap::new());
    found.status.concerns.clear();
    found.expiry.certificates.clear();
    let report = report(&cluster, &found);
    assert_eq!((&report.delivery, &report.differences), (&None, &None));
    for language in Language::ALL {
        check_markup(&page(TEMPLATE, &report, *language, UtcOffset::UTC).unwrap());
    }
}

#[test]
fn a_cluster_that_was_installed_again_has_its_own_date() {
    let cluster = cluster();
    let mut found = found(&cluster);
    found.runs.push(run(4, "delete cluster", RunEnd::Done, Some(9.0)));
    assert_eq!(report(&cluster, &found).runs.installed, None);
    found.runs.push(run(5, "create cluster", RunEnd::Done, Some(9.0)));
    found.runs.extend((6..60).map(|number| run(number, "apply", RunEnd::Done, Some(1.0))));
    let runs = report(&cluster, &found).runs;
    assert_eq!((runs.installed.as_deref(), runs.older), (Some("2026-11-15 20:00:00 UTC"), 9));
}

#[test]
fn nothing_that_a_host_says_becomes_markup() {
    let report = hostile();
    for language in Language::ALL {
        let page = page(TEMPLATE, &report, *language, UtcOffset::UTC).unwrap();
        check_markup(&page);
        assert!(!page.contains("<script") && !page.contains('\u{202e}') && !page.contains("<i>"), "{page}");
        assert!(!page.contains("http://") && !page.contains("src=") && !page.contains("url("), "it loads nothing");
    }
    let page = page(TEMPLATE, &report, Language::English, UtcOffset::UTC).unwrap();
    insta::assert_snapshot!(page.split_once("<body>").unwrap().1);
}

#[test]
fn ssh_keygen_accepts_the_signature_beside_the_page() {
    let folder = tempfile::tempdir().unwrap();
    let (key, path) = (SigningKey::generate("ann").unwrap(), folder.path().join("report.html"));
    let written = write(&path, b"<p>a page</p>", Some(&key)).unwrap();
    assert_eq!(written, [path.clone(), folder.path().join("report.html.sig")]);
    std::fs::write(folder.path().join("allowed"), format!("ann {}\n", key.public().line())).unwrap();
    let stock = Command::new("ssh-keygen")
        .args(["-Y", "verify", "-f", "allowed", "-I", "ann", "-n", "kk-report", "-s", "report.html.sig"])
        .current_dir(&folder)
        .stdin(std::fs::File::open(&path).unwrap())
        .output()
        .unwrap();
    assert!(stock.status.success(), "{}", String::from_utf8_lossy(&stock.stderr));
}

/// Asserts that every tag comes from the template and is properly closed.
pub fn check_markup(page: &str) {
    const KNOWN: &str = " html head meta title style body h1 h2 p br div pre table colgroup col thead tbody tr th td header span a main section ol ul li b code ";
    let mut open = Vec::new();
    let rest = page.strip_prefix("<!DOCTYPE html>\n").expect("it begins with its type");
    for piece in rest.split('<').skip(1) {
        let (tag, text) = piece.split_once('>').expect("a tag ends");
        assert!(!text.contains('>') || open.last() == Some(&"style"), "{piece}");
        let name = tag.trim_matches('/').split(' ').next().unwrap();
        assert!(KNOWN.contains(&format!(" {name} ")), "{tag}");
        match (tag.starts_with('/'), tag.ends_with('/')) {
            (true, _) => assert_eq!(open.pop(), Some(name), "{piece}"),
            (false, true) => {}
            (false, false) => open.push(name),
        }
    }
    assert!(open.is_empty(), "{open:?}");
}
