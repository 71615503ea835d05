//! Cluster status: the unhealthy items first, then either one line per component or all lines of each.

use super::table;
use crate::language::{message, word};
use crate::plan::status::{ClusterStatus, ConcernStatus, StatusLine};
use crate::say;

/// An item that does not respond is down. One that responds but has a problem is degraded.
fn state(concern: &str, healthy: bool) -> &'static str {
    match (healthy, concern) {
        (true, _) => "healthy",
        (false, "nodes" | "applications" | "addons" | "certificates" | "disk" | "drift") => "DEGRADED",
        (false, _) => "DOWN",
    }
}

/// Shows the unhealthy items, and a line for each concern.
pub fn status_in_short(found: &ClusterStatus) -> String {
    let mut text = String::new();
    let problems: Vec<_> = found
        .concerns
        .iter()
        .flat_map(|concern| concern.lines.iter().filter(|line| !line.well).map(|line| (concern.name, line)))
        .map(|(concern, line)| {
            let [host, subject, state, detail] = cells(concern, line);
            [word(concern).into_owned(), host, subject, state, detail]
        })
        .collect();
    if !problems.is_empty() {
        text.push_str(&format!("{}\n\n", table(&["concern", "host", "what", "state", "detail"], problems)));
    }
    let concerns = found.concerns.iter().map(|concern| {
        let healthy = concern.lines.iter().all(|line| line.well);
        [word(concern.name).into_owned(), word(state(concern.name, healthy)).into_owned(), summary(concern)]
    });
    text + &format!("{}\n\n{}", table(&["concern", "state", "detail"], concerns), verdict(found))
}

/// Shows all checks, with a table for each concern under its name.
pub fn status_in_full(found: &ClusterStatus) -> String {
    let mut text = String::new();
    for concern in &found.concerns {
        let rows = concern.lines.iter().map(|line| cells(concern.name, line));
        let what = match concern.name {
            "hosts" | "nodes" => "roles",
            "registry" => "name",
            "disk" => "folder",
            "services" => "service",
            _ => "what",
        };
        text.push_str(&format!("{}\n{}\n\n", word(concern.name), table(&["host", what, "state", "detail"], rows)));
    }
    text + &verdict(found)
}

/// Host, subject, state and detail.
fn cells(concern: &str, line: &StatusLine) -> [String; 4] {
    let subject = if line.subject.is_empty() { "-".into() } else { message(&line.subject) };
    let state = word(state(concern, line.well)).into_owned();
    [line.host.clone(), subject.into_owned(), state, word(&line.detail).into_owned()]
}

/// Returns the detail of a concern's only line, or else the number of healthy lines.
fn summary(concern: &ConcernStatus) -> String {
    let (all, healthy) = (concern.lines.len(), concern.lines.iter().filter(|line| line.well).count());
    match concern.lines.as_slice() {
        [line] => word(&line.detail).into_owned(),
        _ => format!("{healthy}/{all}"),
    }
}

/// Lists the checks without a result, then the overall verdict.
fn verdict(found: &ClusterStatus) -> String {
    let unknown = found.unknown.iter().map(|one| {
        let (concern, hosts, reason) = (word(one.concern), one.hosts.join(", "), message(&one.reason));
        say!("not checked: {concern} on {hosts}: {reason}\n", concern, hosts, reason)
    });
    unknown.collect::<String>()
        + &match found.well {
            true if !found.unknown.is_empty() => say!("all that could be checked is healthy"),
            true => say!("the cluster is healthy"),
            false => say!("the cluster is not healthy"),
        }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(host: &str, subject: &str, well: bool, detail: &str) -> StatusLine {
        StatusLine { host: host.into(), subject: subject.into(), well, detail: detail.into() }
    }

    fn found(node2: bool) -> ClusterStatus {
        let concerns = vec![
            ConcernStatus {
                name: "hosts",
                lines: vec![
                    line("node1", "control-plane", true, "answers"),
                    line("node2", "worker", node2, if node2 { "answers" } else { "no route to host" }),
                ],
            },
            ConcernStatus { name: "certificates", lines: vec![line("*", "", true, "42 certificates")] },
        ];
        ClusterStatus { cluster: "sample".into(), well: node2, concerns, unknown: Vec::new() }
    }

    #[test]
    fn what_is_not_healthy_comes_first() {
        insta::assert_snapshot!(status_in_short(&found(false)), @r"
        CONCERN  HOST   WHAT    STATE  DETAIL
        hosts    node2  worker  DOWN   no route to host

        CONCERN       STATE    DETAIL
        hosts         DOWN     1/2
        certificates  healthy  42 certificates

        the cluster is not healthy
        ");
    }

    #[test]
    fn a_healthy_cluster_is_a_line_for_each_concern() {
        insta::assert_snapshot!(status_in_short(&found(true)), @r"
        CONCERN       STATE    DETAIL
        hosts         healthy  2/2
        certificates  healthy  42 certificates

        the cluster is healthy
        ");
    }

    #[test]
    fn all_lines_are_there_in_full() {
        let text = status_in_full(&found(true));
        assert!(text.contains("node1") && text.contains("node2") && text.ends_with("the cluster is healthy"), "{text}");
    }
}
