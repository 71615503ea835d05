//! Detects downloads in container commands, which fail inside an air gap.

use std::net::IpAddr;

use crate::printable;

/// Package managers, each with the subcommand that downloads.
const INSTALLERS: [(&str, &str); 12] = [
    ("apt", "install"),
    ("apt-get", "install"),
    ("apk", "add"),
    ("yum", "install"),
    ("dnf", "install"),
    ("pip", "install"),
    ("pip3", "install"),
    ("npm", "install"),
    ("gem", "install"),
    ("go", "install"),
    ("helm", "repo"),
    ("kubectl", "krew"),
];

/// Commands that download a URL.
const FETCHERS: [&str; 4] = ["curl", "wget", "git", "aria2c"];

/// Returns the downloads in a command: URLs outside the cluster, and calls such as `apt-get install`.
pub fn of(words: &[&str]) -> Vec<String> {
    let bare = |word: &str| word.trim_matches(|letter: char| "\"'`;,(){}&|$".contains(letter)).to_owned();
    let words: Vec<String> = words.iter().map(|word| bare(word)).collect();
    let mut found = Vec::new();
    let mut fetches = false;
    for (at, word) in words.iter().enumerate() {
        let program = word.rsplit('/').next().unwrap_or_default();
        fetches |= FETCHERS.contains(&program);
        // Options may come between the command and its subcommand.
        let next = words.iter().skip(at + 1).find(|next| !next.starts_with('-'));
        if let Some((program, verb)) =
            INSTALLERS.iter().find(|(name, verb)| *name == program && next.is_some_and(|next| next == verb))
        {
            found.push(format!("{program} {verb}"));
        }
        if fetches && is_outside(word) {
            found.push(printable::address(word));
        }
    }
    found.sort();
    found.dedup();
    found
}

/// Whether a URL has a public host name.
fn is_outside(word: &str) -> bool {
    let Some(rest) = word.strip_prefix("https://").or_else(|| word.strip_prefix("http://")) else { return false };
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let host = authority.rsplit('@').next().unwrap_or_default();
    let host = if host.starts_with('[') { host } else { host.split(':').next().unwrap_or_default() };
    // Exclude Service names, the pod itself, and hosts taken from variables.
    let inside = ["svc", "local", "internal", "localhost"].iter().any(|end| host.rsplit('.').next() == Some(end));
    host.contains('.') && !inside && !host.contains(['$', '{', '[']) && host.parse::<IpAddr>().is_err()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(command: &str) -> Vec<String> {
        of(&command.split_whitespace().collect::<Vec<_>>())
    }

    #[test]
    fn what_comes_from_outside_is_named() {
        for (command, downloads) in [
            (
                "sh -c curl -fsSL https://downloads.example.com/tool.tar.gz | tar xz",
                "https://downloads.example.com/tool.tar.gz",
            ),
            ("/usr/bin/wget \"https://me:hush@files.example.com/a?token=hush\";", "https://files.example.com/a?…"),
            ("git clone --depth 1 https://git.example.com/rules.git /rules", "https://git.example.com/rules.git"),
            ("apt-get -y install jq && jq .", "apt-get install"),
            ("apk add --no-cache curl", "apk add"),
        ] {
            assert_eq!(found(command), [downloads], "{command}");
        }
        for command in [
            "curl http://localhost:8080/healthz",
            "curl -k https://kubernetes.default.svc/api",
            "wget -qO- http://web.shop.svc.cluster.local/ready",
            "curl http://169.254.169.254/ https://[fd00::1]/x http://$HOST.example.com/",
            "server --docs=https://example.com/help https://example.com",
            "apt list install-log",
        ] {
            assert!(found(command).is_empty(), "{command}");
        }
    }
}
