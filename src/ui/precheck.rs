//! The result of `kk precheck`, as tables and findings.

use super::table;
use crate::jobs::precheck::{HostCheck, PROGRAMS, Precheck};
use crate::language::{message, word};
use crate::plan::preflight::{Severity, shared};
use crate::quantity::bytes;
use crate::say;

/// Shows the hosts, which binaries of KubeKey's list they have, and the findings.
pub fn precheck(found: &Precheck) -> String {
    let headers = ["host", "roles", "system", "kernel", "arch", "cpus", "memory", "/var free", "write", "state"];
    let mut text = table(&headers, found.hosts.iter().map(|host| row(host, found))) + "\n\n";
    let headers: Vec<&str> = std::iter::once("host").chain(PROGRAMS).collect();
    let programs = found.hosts.iter().filter(|host| host.facts.is_some()).map(|host| {
        let there = PROGRAMS.iter().map(|name| if host.programs.contains(*name) { "y" } else { "-" }.to_owned());
        std::iter::once(host.name.clone()).chain(there).collect::<Vec<_>>()
    });
    text += &table(&headers, programs);
    text += &say!("\n\n-  not installed; what the cluster needs of it is named below as missing");
    for (host, trouble) in found.hosts.iter().filter_map(|host| Some((&host.name, host.trouble.as_ref()?))) {
        text += &format!("\n\n{} {host}: {}", say!("error:"), message(trouble));
    }
    let kinds = [(Severity::Error, say!("error:")), (Severity::Warning, say!("warning:"))];
    for (severity, kind) in kinds {
        let own: Vec<_> = found.findings.iter().filter(|finding| finding.severity == severity).cloned().collect();
        if !own.is_empty() {
            text.push('\n');
        }
        let own = shared(&own);
        for (at, finding) in own.iter().enumerate() {
            text += &format!("\n{kind} {}", message(&finding.line()));
            // Adjacent findings with the same hints show them once, below the last.
            let is_last = own.get(at + 1).is_none_or(|next| next.hints != finding.hints);
            for hint in finding.hints.iter().filter(|_| is_last) {
                text += &format!("\n  {} {}", say!("hint:"), message(hint));
            }
        }
    }
    text
}

fn row(host: &HostCheck, found: &Precheck) -> Vec<String> {
    let mut row = vec![host.name.clone(), host.roles.join(",")];
    let Some(facts) = &host.facts else {
        row.extend(vec!["-".to_owned(); 7]);
        row.push(word("unreachable").into_owned());
        return row;
    };
    let of = |severity| {
        let own = |finding: &&_| is_of(finding, host, severity);
        found.findings.iter().filter(own).count()
    };
    let state = match (&host.trouble, of(Severity::Error), of(Severity::Warning)) {
        (Some(_), ..) => word("unreachable").into_owned(),
        (None, 0, 0) => word("ready").into_owned(),
        (None, 0, 1) => say!("ready, 1 warning"),
        (None, 0, warnings) => say!("ready, {warnings} warnings", warnings),
        (None, errors, _) => say!("{errors} errors", errors),
    };
    row.extend([
        format!("{} {}", facts.os.id, facts.os.version),
        facts.kernel.clone(),
        facts.arch.clone(),
        facts.cpus.to_string(),
        bytes(facts.memory),
        facts.mount_of("/var/lib").map_or_else(|| "-".into(), |mount| bytes(mount.free)),
        facts.sync_seconds.map_or_else(|| "-".into(), |seconds| format!("{:.1} ms", seconds * 1000.0)),
        state,
    ]);
    row
}

fn is_of(finding: &crate::plan::preflight::Finding, host: &HostCheck, severity: Severity) -> bool {
    finding.severity == severity && finding.host.as_ref() == Some(&host.name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::preflight::Finding;

    #[test]
    fn a_hint_stands_below_its_warning() {
        let finding = |host: &str, check, message: &str, hint: &str| Finding {
            host: Some(host.into()),
            check,
            severity: Severity::Warning,
            message: message.into(),
            hint: Some(hint.into()),
        };
        let findings = vec![
            finding("node1", "memory", "it has little memory", "Add some."),
            finding("node1", "commands", "it lacks the command socat", "Install it."),
            finding("node2", "memory", "it has little memory", "Add some."),
            finding("node2", "commands", "it lacks the command tar", "Install it."),
        ];
        let text = precheck(&Precheck { cluster: "sample".into(), hosts: Vec::new(), findings });
        insta::assert_snapshot!(text.split_once("as missing\n\n").unwrap().1, @"
        warning: node1, node2: it has little memory [memory]
          hint: Add some.
        warning: node1: it lacks the command socat [commands]
        warning: node2: it lacks the command tar [commands]
          hint: Install it.
        ");
    }
}
