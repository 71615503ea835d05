//! Suggested actions for site staff, the most urgent first. Pure.

use super::model::{NextStep, SiteState, SiteView};
use crate::host::{is_simple, quote};
use crate::jobs::app::list::{AppRow, AppState};
use crate::jobs::report::model::{AcceptanceReport, ConcernChecks};
use crate::run::history::RunEnd;

/// The remedy for each failing check of `kk status`, the most urgent first. `FILE` is the cluster file.
const REMEDIES: [(&str, &str); 13] = [
    (HOSTS, "kk status -f FILE"),
    ("etcd", "kk etcd status -f FILE"),
    ("control-plane", "kk support-bundle -f FILE"),
    ("endpoint", "kk support-bundle -f FILE"),
    ("nodes", "kk status -f FILE --all"),
    ("disk", "du -xsh /var/* | sort -h"),
    ("certificates", "kk certs renew -f FILE"),
    ("registry", "kk registry status -f FILE"),
    ("services", "kk apply -f FILE"),
    ("applications", "kk app list -f FILE"),
    ("addons", "kk addon list -f FILE"),
    ("monitoring", "kk apply -f FILE"),
    ("drift", "kk apply -f FILE --dry-run"),
];

/// The host reachability check.
const HOSTS: &str = "hosts";

/// The steps for a site with nothing installed yet.
const FIRST: [(&str, &str); 3] = [
    ("precheck", "kk precheck -f FILE"),
    ("create", "kk create cluster -f FILE -a kubekey-artifact.tar.gz"),
    ("elsewhere", ""),
];

/// Returns every command that a page can show, with `FILE` for the cluster file.
#[cfg(test)]
pub fn commands() -> impl Iterator<Item = &'static str> {
    REMEDIES.iter().chain(&FIRST).map(|(_, command)| *command)
}

/// Returns the site's state and the suggested actions.
pub fn steps(view: &SiteView) -> (SiteState, Vec<NextStep>) {
    let SiteView { file, report, applications, alerts, waiting, .. } = view;
    let answers = report.checks.iter().filter(|check| check.name == "control-plane");
    // An adopted cluster was not installed from here.
    let answers = answers.flat_map(|check| &check.lines).any(|line| line.passed);
    if report.runs.installed.is_none() && report.delivery.is_none() && !answers {
        return (SiteState::Empty, begin(report, file));
    }
    let applications = applications.as_deref().unwrap_or_default();
    let is_critical = alerts.iter().flatten().any(|alert| alert.severity == "critical");
    let of_checks = of_checks(report, file);
    let of_applications = applications.iter().filter(|one| is_in_trouble(one)).map(|one| match one.state {
        AppState::NotReady => step("application", &[&one.name], format!("kk app list -f {file}")),
        _ => step("application-change", &[&one.name], format!("kk app rollback -f {file} {}", word(&one.name))),
    });
    let of_alerts = is_critical.then(|| step("alerts", &[], String::new()));
    let of_plans = waiting.iter().map(|plan| {
        step("approval", &[&plan.file], format!("ssh-keygen -Y sign -n kk-plan -f KEY {}", word(&plan.file)))
    });
    let trouble = !report.passed || is_critical || applications.iter().any(is_in_trouble);
    let state = if trouble { SiteState::Trouble } else { SiteState::Healthy };
    let mut steps: Vec<NextStep> = of_checks.into_iter().chain(of_applications).chain(of_alerts).collect();
    steps.extend(of_plans);
    if trouble && steps.is_empty() {
        steps.push(step("status", &[], format!("kk status -f {file}")));
    }
    (state, steps)
}

/// Returns the steps for a cluster file from whose directory nothing was installed.
pub fn first_steps(file: &str) -> Vec<NextStep> {
    FIRST.iter().map(|(topic, command)| step(topic, &[], command.replace("FILE", file))).collect()
}

/// Like [`first_steps`], for a site where an installation was started.
fn begin(report: &AcceptanceReport, file: &str) -> Vec<NextStep> {
    let failed =
        report.runs.runs.last().is_some_and(|run| run.command == "create cluster" && run.outcome != RunEnd::Done);
    match failed {
        true => vec![step("create-again", &[], FIRST[1].1.replace("FILE", file))],
        false => first_steps(file),
    }
}

fn step(topic: &str, about: &[&String], command: String) -> NextStep {
    NextStep { topic: topic.into(), about: about.iter().map(|one| (*one).clone()).collect(), command }
}

/// Quotes a name for the shell if needed.
pub fn word(text: &str) -> String {
    if is_simple(text) { text.to_owned() } else { quote(text) }
}

/// Omits other failures of an unreachable host, because they are only consequences.
fn of_checks(report: &AcceptanceReport, file: &str) -> Vec<NextStep> {
    let checks = || report.checks.iter().chain(&report.differences).filter(|check| check.failed > 0);
    let silent = checks().find(|check| check.name == HOSTS).map(failed_hosts).unwrap_or_default();
    let of_check = |(name, command): &(&str, &str)| {
        let mut about = failed_hosts(checks().find(|check| check.name == *name)?);
        if *name != HOSTS && !about.is_empty() {
            about.retain(|host| !silent.contains(host));
            if about.is_empty() {
                return None;
            }
        }
        Some(step(name, &about, command.replace("FILE", file)))
    };
    REMEDIES.iter().filter_map(of_check).collect()
}

fn failed_hosts(check: &ConcernChecks) -> Vec<&String> {
    let mut hosts: Vec<&String> = Vec::new();
    for host in check.lines.iter().filter(|line| !line.passed).flat_map(|line| &line.hosts) {
        if !hosts.contains(&host) {
            hosts.push(host);
        }
    }
    hosts
}

fn is_in_trouble(application: &AppRow) -> bool {
    !matches!(application.state, AppState::Healthy | AppState::Removed)
}
