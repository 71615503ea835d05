//! etcd membership changes: adding and removing members.
//!
//! A member joins as a non-voting learner, so the quorum is unchanged until it has caught up, even if it never starts. Adding a voting
//! member directly would turn one member into two, and one alone is no quorum.

use std::fmt;
use std::time::Duration;

use serde::Deserialize;

use super::{members, peer_url};
use crate::cluster::{Cluster, Host};
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::install::templates::Templates;
use crate::install::{InstallError, etcd, shell};

/// Adds a joining host to the member list; runs on an existing member. Does nothing unless all members are healthy.
pub fn announce(cluster: &Cluster, host: &Host) -> Step {
    let (ctl, url) = (etcd::etcdctl(cluster), quote(&peer_url(cluster, host)));
    let known: Vec<String> = cluster.etcd_hosts().into_iter().map(|host| peer_url(cluster, host)).collect();
    let add = Part::command(
        format!("Add {} to etcd as a learner", host.name),
        listed(&ctl, &url, "$4 == url"),
        format!(
            "{}{}kk_healthy() {{ {}; }}\n{}",
            shell::values(&[
                ("name", &host.name),
                ("url", &peer_url(cluster, host)),
                ("known", &format!(" {} ", known.join(" "))),
            ]),
            shell::function("etcdctl", &ctl),
            etcd::health(cluster),
            include_str!("announce.sh")
        ),
    );
    Step::new("etcd/announce", format!("Add {} to etcd", host.name), vec![add])
}

/// Promotes a learner once it has caught up; runs on an existing member.
pub fn promote(cluster: &Cluster, host: &Host) -> Step {
    let (ctl, url) = (etcd::etcdctl(cluster), quote(&peer_url(cluster, host)));
    let promoted = Part::command(
        format!("Promote {} to a voting member", host.name),
        listed(&ctl, &url, "$4 == url && $2 == \"started\" && $6 == \"false\""),
        format!(
            "id=$({})\n[ -n \"$id\" ] || {{ echo 'etcd does not know the member' >&2; exit 1; }}\n\
             tries=0\n\
             until said=$({ctl} member promote \"$id\" 2>&1); do\n\
             tries=$((tries + 1))\n\
             [ \"$tries\" -lt 100 ] || {{ printf '%s\\n' \"$said\" >&2; exit 1; }}\nsleep 2\ndone",
            id_of(&ctl, &url, &host.name),
        ),
    );
    Step::new(
        "etcd/promote",
        format!("Promote {} to a voting member of etcd", host.name),
        vec![promoted, etcd::healthy(cluster)],
    )
}

/// Removes a member; runs on another member. `cluster` still contains the host.
pub fn remove(cluster: &Cluster, host: &Host) -> Step {
    let (ctl, url) = (etcd::etcdctl(cluster), quote(&peer_url(cluster, host)));
    let removed = Part::command(
        format!("Remove {} from etcd", host.name),
        format!(
            "members=$({ctl} member list) && [ -z \"$(printf '%s\\n' \"$members\" | {})\" ]",
            id_filter(&url, &host.name)
        ),
        format!("{ctl} member remove \"$({})\" >/dev/null", id_of(&ctl, &url, &host.name)),
    )
    .settling(Duration::from_secs(30));
    Step::new("etcd/remove-member", format!("Remove {} from etcd", host.name), vec![removed, etcd::decides(cluster)])
}

/// Updates a member's configuration to the current member list, without a restart.
pub fn follow(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Step, InstallError> {
    let config = etcd::config(cluster, templates, host, &etcd::EtcdStart::Existing(&cluster.etcd_hosts()))?;
    Ok(Step::new(
        "etcd/follow",
        "Save the list of etcd members",
        vec![etcd::config_file(cluster, config), members::recorded()],
    ))
}

/// Returns a command that succeeds if a line of `etcdctl member list` meets the condition. Columns: ID, status, name, peer URLs, client
/// URLs, is learner.
fn listed(ctl: &str, url: &str, condition: &str) -> String {
    format!(
        "{ctl} member list 2>/dev/null | awk -F', ' -v url={url} '{condition} {{ found = 1 }} END {{ exit !found }}'"
    )
}

/// Returns a command that prints the member's ID. A member that was added but never started has no name yet.
fn id_of(ctl: &str, url: &str, name: &str) -> String {
    format!("{ctl} member list | {}", id_filter(url, name))
}

/// `url` is already shell-quoted.
fn id_filter(url: &str, name: &str) -> String {
    let name = quote(name);
    format!("awk -F', ' -v url={url} -v name={name} '$3 == name || $4 == url {{ print $1; exit }}'")
}

/// A member as reported by etcd.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EtcdMember {
    /// Empty if the member was added but never started.
    pub name: String,
    pub peer_urls: Vec<String>,
    pub learner: bool,
    /// Whether the member responds.
    pub healthy: bool,
}

impl EtcdMember {
    /// Whether it is the member on this host.
    pub fn is(&self, cluster: &Cluster, host: &str) -> bool {
        self.name == host || cluster.host(host).is_some_and(|host| self.peer_urls.contains(&peer_url(cluster, host)))
    }
}

impl fmt::Display for EtcdMember {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.name.as_str() {
            "" => out.write_str(&self.peer_urls.join(",")),
            name => out.write_str(name),
        }
    }
}

/// Returns a script that queries one member about all members; [`parse`] reads its output.
pub fn look(cluster: &Cluster) -> String {
    let ctl = etcd::etcdctl(cluster);
    format!("{ctl} member list -w json || exit 1\necho\n{ctl} endpoint health --cluster -w json 2>/dev/null\nexit 0")
}

/// Parses etcdctl's output: one line with the members, one with their health. `None` if there is no member list.
pub fn parse(text: &str) -> Option<Vec<EtcdMember>> {
    #[derive(Deserialize)]
    struct List {
        members: Vec<Listed>,
    }
    #[derive(Deserialize)]
    struct Listed {
        #[serde(default)]
        name: String,
        #[serde(default, rename = "peerURLs")]
        peer_urls: Vec<String>,
        #[serde(default, rename = "clientURLs")]
        client_urls: Vec<String>,
        #[serde(default, rename = "isLearner")]
        learner: bool,
    }
    #[derive(Deserialize)]
    struct Health {
        endpoint: String,
        #[serde(default)]
        health: bool,
    }
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let list: List = serde_json::from_str(lines.next()?).ok()?;
    let health: Vec<Health> = lines.next().and_then(|line| serde_json::from_str(line).ok()).unwrap_or_default();
    let answers = |urls: &[String]| health.iter().any(|one| one.health && urls.contains(&one.endpoint));
    let member = |listed: Listed| EtcdMember {
        healthy: answers(&listed.client_urls),
        name: listed.name,
        peer_urls: listed.peer_urls,
        learner: listed.learner,
    };
    Some(list.members.into_iter().map(member).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_etcdctl_prints_is_read() {
        let text = r#"{"header":{"cluster_id":14841639068965178418},"members":[{"ID":10276657743932975437,"name":"node1","peerURLs":["https://192.0.2.11:2380"],"clientURLs":["https://192.0.2.11:2379"]},{"ID":3,"peerURLs":["https://192.0.2.12:2380"],"isLearner":true}]}

[{"endpoint":"https://192.0.2.11:2379","health":true,"took":"5.1ms"}]
"#;
        let members = parse(text).unwrap();
        assert_eq!(members.iter().map(ToString::to_string).collect::<Vec<_>>(), ["node1", "https://192.0.2.12:2380"]);
        assert_eq!(
            members.iter().map(|one| (one.learner, one.healthy)).collect::<Vec<_>>(),
            [(false, true), (true, false)]
        );
        assert_eq!(parse(""), None);
        assert_eq!(parse("{}"), None);
        assert!(!parse(text.lines().next().unwrap()).unwrap()[0].healthy, "who is not known to answer is down");
    }
}
