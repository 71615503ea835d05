use time::UtcOffset;

use super::model::{ClusterPages, SitePage, SiteState, SiteView, WaitingPlan, alerts, page, page_of_nothing};
use crate::cluster::Language;
use crate::jobs::app::list::{AppRow, AppState};
use crate::jobs::report::model::AcceptanceReport;
use crate::jobs::report::tests::{HOSTILE, check_markup, healthy, hostile};
use crate::kube::WorkloadPods;
use crate::plan::tests::cluster;
use crate::run::history::RunEnd;

fn application(name: &str, state: AppState) -> AppRow {
    AppRow {
        last_backup: None,
        backup_problem: None,
        certificate_problem: None,
        name: name.into(),
        version: Some("2026.12.0".into()),
        since: Some("2026-12-24T03:00:00Z".into()),
        state,
        addresses: vec!["shop.example.com".into()],
        services: vec![WorkloadPods { name: "gateway".into(), wanted: 2, ready: 2 }],
    }
}

/// Only the alert that always fires.
const QUIET: &str = r#"[{"labels":{"alertname":"Watchdog","severity":"none"},"startsAt":"2026-12-01T00:00:00.000Z"}]"#;
const FULL: &str = r#"[{"labels":{"alertname":"Watchdog","severity":"none"},"startsAt":"2026-12-01T00:00:00.000Z"},
    {"labels":{"alertname":"DiskFull","severity":"critical"},"annotations":{"summary":"<b>node1</b>","action":"On the host: df -h"},"startsAt":"2026-12-24T03:00:00.000Z"}]"#;

fn view(report: AcceptanceReport, applications: Vec<AppRow>, waiting: Vec<WaitingPlan>, alerting: &str) -> SiteView {
    let pages = ClusterPages {
        address: "https://192.0.2.11:30900".into(),
        logs: true,
        console: true,
        password: "/srv/.kk/sample/pki/monitoring.password".into(),
    };
    let (file, alerts) = ("cluster.yaml".into(), alerts(alerting));
    SiteView { file, report, pages: Some(pages), applications: Some(applications), alerts, waiting }
}

fn made(report: AcceptanceReport, applications: Vec<AppRow>, waiting: Vec<WaitingPlan>) -> SitePage {
    page(view(report, applications, waiting, QUIET))
}

/// Adds a failing line to a check.
fn failing(report: &mut AcceptanceReport, check: &str, host: &str, detail: &str) {
    report.passed = false;
    let check = report.checks.iter_mut().find(|one| one.name == check).unwrap();
    check.failed += 1;
    let mut line = check.lines[0].clone();
    (line.hosts, line.passed, line.detail) = (vec![host.into()], false, detail.into());
    check.lines.push(line);
}

fn steps(page: &SitePage) -> Vec<(&str, &str)> {
    page.next.iter().map(|one| (one.topic.as_str(), one.command.as_str())).collect()
}

#[test]
fn a_page_says_first_what_needs_somebody() {
    let page = made(healthy(), vec![application("shop", AppState::Healthy)], Vec::new());
    assert_eq!((page.state, steps(&page)), (SiteState::Healthy, Vec::new()));
    assert_eq!(page.hosts.len(), 5);
    assert_eq!(page.hosts[0].detail, "ready, v1.35.4");

    let mut broken = healthy();
    failing(&mut broken, "nodes", "node4", "not ready, v1.35.4");
    let plan = WaitingPlan { file: "december.json".into(), command: "app deploy shop 2026.12.0".into() };
    let page = made(broken, vec![application("shop", AppState::Changing)], vec![plan]);
    assert_eq!(page.state, SiteState::Trouble);
    assert_eq!(
        steps(&page),
        [
            ("nodes", "kk status -f cluster.yaml --all"),
            ("application-change", "kk app rollback -f cluster.yaml shop"),
            ("approval", "ssh-keygen -Y sign -n kk-plan -f KEY december.json"),
        ]
    );
    assert_eq!(page.next[0].about, ["node4"]);
}

#[test]
fn a_site_with_nothing_says_how_to_begin() {
    let mut bare = healthy();
    (bare.delivery, bare.runs.installed, bare.passed) = (None, None, false);
    bare.checks.clear();
    let page = made(bare, Vec::new(), Vec::new());
    assert_eq!(page.state, SiteState::Empty);
    let again = "kk create cluster -f cluster.yaml -a kubekey-artifact.tar.gz";
    assert_eq!(steps(&page), [("precheck", "kk precheck -f cluster.yaml"), ("create", again), ("elsewhere", "")]);

    // Hosts cannot be inspected without a key, but the page must still render.
    let page = page_of_nothing(&cluster(), "2026-12-24 03:00:00 UTC".into(), "cluster.yaml");
    assert_eq!((page.state, page.hosts.len(), page.hosts[0].well), (SiteState::Empty, 5, None));
    for language in Language::ALL {
        check_markup(&super::page(&page, *language, UtcOffset::UTC, None).unwrap());
    }
}

#[test]
fn an_installation_that_was_cut_off_goes_on() {
    let mut begun = healthy();
    (begun.delivery, begun.runs.installed, begun.passed) = (None, None, false);
    begun.checks.clear();
    begun.runs.runs.truncate(1);
    assert_eq!((begun.runs.runs[0].command.as_str(), begun.runs.runs[0].outcome), ("create cluster", RunEnd::Failed));
    let page = made(begun, Vec::new(), Vec::new());
    let again = "kk create cluster -f cluster.yaml -a kubekey-artifact.tar.gz";
    assert_eq!((page.state, steps(&page)), (SiteState::Empty, vec![("create-again", again)]));
}

#[test]
fn what_follows_from_a_lost_host_is_no_step_of_its_own() {
    let mut broken = healthy();
    failing(&mut broken, "hosts", "node4", "no answer within 10 s");
    failing(&mut broken, "nodes", "node4", "not ready, v1.35.4");
    failing(&mut broken, "services", "node2", "failed");
    let page = made(broken, Vec::new(), Vec::new());
    assert_eq!(steps(&page), [("hosts", "kk status -f cluster.yaml"), ("services", "kk apply -f cluster.yaml")]);
}

#[test]
fn a_page_is_not_green_while_a_critical_alert_fires() {
    let page = page(view(healthy(), Vec::new(), Vec::new(), FULL));
    assert_eq!((page.state, steps(&page)), (SiteState::Trouble, vec![("alerts", "")]));
    let text = super::page(&page, Language::English, UtcOffset::UTC, None).unwrap();
    assert!(text.contains("On the host: df -h"), "{text}");
}

#[test]
fn whatever_hosts_say_is_chinese_on_a_chinese_page() {
    let mut broken = healthy();
    failing(&mut broken, "hosts", "node4", "cannot connect to 192.0.2.14:22: Host is unreachable (os error 113)");
    let mut page = made(broken, Vec::new(), Vec::new());
    page.alerts = None;
    let text = super::page(&page, Language::Chinese, UtcOffset::UTC, None).unwrap();
    for told in [
        "就绪，v1.35.4",
        "有响应",
        "剩余 62 %，24.8 GiB",
        "无法连接 192.0.2.14:22",
        "没有到主机的路由",
        "无法得知当前告警",
    ] {
        assert!(text.contains(told), "{told}: {text}");
    }
    assert!(!text.contains("answers") && !text.contains(" free, "), "{text}");
}

#[test]
fn certificates_that_end_together_are_one_line() {
    let mut report = healthy();
    let mut other = report.certificates.iter().find(|one| one.name == "apiserver").unwrap().clone();
    other.name = "scheduler.conf".into();
    other.hosts.reverse();
    report.certificates.push(other);
    let page = made(report, Vec::new(), Vec::new());
    let rows: Vec<_> = page.certificates.iter().map(|row| (row.names.join(" "), row.hosts.len())).collect();
    assert!(rows.contains(&("apiserver scheduler.conf".into(), 3)), "{rows:?}");
}

#[test]
fn alerts_are_those_that_need_somebody() {
    let page = page(view(healthy(), Vec::new(), Vec::new(), FULL));
    let alerts: Vec<_> = page.alerts.iter().flatten().map(|one| (one.name.as_str(), one.since.as_str())).collect();
    assert_eq!(alerts, [("DiskFull", "2026-12-24 03:00:00 UTC")]);
    assert_eq!(alerts_of("<html>"), None);
}

fn alerts_of(answer: &str) -> Option<usize> {
    alerts(answer).map(|all| all.len())
}

#[test]
fn nothing_that_a_cluster_says_becomes_markup() {
    let page = page(view(hostile(), vec![application(HOSTILE, AppState::NotReady)], Vec::new(), FULL));
    for language in Language::ALL {
        for refresh in [None, Some(60)] {
            let text = super::page(&page, *language, UtcOffset::UTC, refresh).unwrap();
            check_markup(&text);
            assert!(
                !text.contains("<script") && !text.contains('\u{202e}') && !text.contains("<b>node1</b>"),
                "{text}"
            );
            assert_eq!(text.contains("http-equiv=\"refresh\""), refresh.is_some());
        }
    }
}
