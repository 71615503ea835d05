//! Moves etcd members whose hosts have changed address.
//!
//! If etcd still has a quorum, it is given the new addresses. Otherwise the member with the highest revision continues alone with all data,
//! and the others rejoin as new members. Their old data is kept next to the new data.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Deserialize;

use super::membership::{self, EtcdMember};
use super::{etcdctl, members, peer_url};
use crate::cluster::{Cluster, Host};
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::install::shell;

/// The state of the member on a host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SeenMember {
    /// All members, if etcd has a quorum.
    pub members: Option<Vec<EtcdMember>>,
    /// The latest revision in the member's data, if there is no quorum.
    pub revision: Option<u64>,
}

/// The plan for moving etcd to the addresses in the cluster file.
#[derive(Clone, Debug)]
pub struct EtcdMove<'a> {
    /// The member through which the others are updated.
    pub lead: &'a Host,
    /// How the lead is brought up.
    pub begin: FirstMember,
    /// Members that etcd knows at another address.
    pub moved: Vec<&'a Host>,
    /// Hosts with data of a member that is no longer in etcd, or soon will not be. They rejoin.
    pub again: Vec<&'a Host>,
}

/// How the lead member is brought up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstMember {
    /// It already responds.
    Answers,
    /// It is the only member.
    Single,
    /// It continues without the other members.
    Alone,
}

/// Why etcd cannot be moved to the new addresses.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum EtcdMoveRefusal {
    #[error("the data of etcd can be read on {readable} of {all} members only")]
    Unreadable { readable: usize, all: usize },
}

/// Returns a script that inspects the member on a host; [`read`] parses its output.
pub fn look_script(cluster: &Cluster) -> String {
    format!(
        "{}{}{}",
        shell::values(&[("data", cluster.spec.etcd.data_dir.trim_end_matches('/'))]),
        shell::function("etcdctl", &etcdctl(cluster)),
        include_str!("moved_look.sh")
    )
}

/// Parses the script's output.
pub fn read(text: &str) -> SeenMember {
    /// etcdutl's JSON (etcdutl/snapshot, `Status`).
    #[derive(Deserialize)]
    struct Status {
        revision: u64,
    }
    let value = |key: &str| text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(' '));
    SeenMember {
        members: value("members").and_then(membership::parse).filter(|members| !members.is_empty()),
        revision: value("data").and_then(|data| Some(serde_json::from_str::<Status>(data).ok()?.revision)),
    }
}

/// Plans the move from the hosts' reports. `is_member` tells whether kk has made a host a member; false for one that has yet to join.
///
/// Fails if no member responds and less than a majority has readable data, because the latest changes could be lost.
pub fn way<'a>(
    cluster: &'a Cluster,
    is_member: impl Fn(&Host) -> bool,
    seen: &BTreeMap<String, SeenMember>,
) -> Result<Option<EtcdMove<'a>>, EtcdMoveRefusal> {
    let members: Vec<&Host> = cluster.etcd_hosts().into_iter().filter(|host| is_member(host)).collect();
    let of = |host: &Host| seen.get(&host.name);
    let answering = members.iter().find_map(|host| Some((*host, of(host)?.members.as_ref()?)));
    if let Some((lead, known)) = answering {
        let named = |host: &Host| known.iter().find(|member| member.name == host.name);
        let is_moved = |host: &&Host| named(host).is_some_and(|one| !one.peer_urls.contains(&peer_url(cluster, host)));
        let moved = members.iter().copied().filter(is_moved).collect();
        let again = members.iter().copied().filter(|host| named(host).is_none()).collect();
        return Ok(Some(EtcdMove { lead, begin: FirstMember::Answers, moved, again }));
    }
    let readable = members.iter().filter_map(|host| Some((*host, of(host)?.revision?)));
    let readable: Vec<(&Host, u64)> = readable.collect();
    if readable.len() * 2 <= members.len() && !members.is_empty() {
        return Err(EtcdMoveRefusal::Unreadable { readable: readable.len(), all: members.len() });
    }
    // On equal revisions, take the first host in the cluster file.
    let Some((lead, _)) = readable.into_iter().rev().max_by_key(|(_, revision)| *revision) else { return Ok(None) };
    let again: Vec<&Host> = members.into_iter().filter(|host| host.name != lead.name).collect();
    let begin = if again.is_empty() { FirstMember::Single } else { FirstMember::Alone };
    Ok(Some(EtcdMove { lead, begin, moved: Vec::new(), again }))
}

/// A member may have to replay a large log before it responds.
const SLOWEST: Duration = Duration::from_secs(600);

/// Brings up the member on this host at its new address, even if the others are unavailable.
pub fn go_on(cluster: &Cluster, lead: &Host, begin: FirstMember) -> Step {
    let title = match begin {
        FirstMember::Alone => format!("Continue etcd with the data of {}", lead.name),
        FirstMember::Answers | FirstMember::Single => "Start etcd at its new address".to_owned(),
    };
    let call = if begin == FirstMember::Answers { "kk_start_service" } else { "kk_go_on" };
    let script = |call: &str| script(cluster, lead, begin == FirstMember::Alone, call);
    // If the member already responds, only clean up after an interrupted run.
    let check = if begin == FirstMember::Answers { "kk_is_service" } else { "kk_goes_on" };
    let part = Part::command(title.clone(), script(check), script(call)).within(SLOWEST);
    Step::new("etcd/moved", title, vec![part])
}

/// Updates this member's address in etcd; runs on another member.
pub fn tell(cluster: &Cluster, host: &Host) -> Step {
    let title = format!("Tell etcd the new address of {}", host.name);
    let script = |call: &str| script(cluster, host, false, call);
    Step::new("etcd/tell", title.clone(), vec![Part::command(title, script("kk_goes_on"), script("kk_tell"))])
}

fn script(cluster: &Cluster, host: &Host, alone: bool, call: &str) -> String {
    let (url, alone) = (peer_url(cluster, host), if alone { "yes" } else { "" });
    let values = shell::values(&[("name", &host.name), ("url", &url), ("alone", alone)]);
    format!("{values}{}{}{call}", shell::function("etcdctl", &etcdctl(cluster)), include_str!("moved.sh"))
}

/// Removes the member from the host so that it can rejoin. Its data is moved aside under this name.
pub fn leave_behind(cluster: &Cluster, name: &str) -> Step {
    let data = cluster.spec.etcd.data_dir.trim_end_matches('/');
    let values = shell::values(&[("data", data), ("old", name)]);
    let aside = Part::command(
        format!("Move the former data of etcd aside, as {name}"),
        format!("[ ! -e {} ]", quote(&format!("{data}/member"))),
        format!("systemctl stop etcd.service\n{values}{}kk_move_aside", include_str!("restore_data.sh")),
    );
    Step::new("etcd/again", "Prepare the host to join etcd again", vec![aside, members::forgotten()])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    fn told(way: Result<Option<EtcdMove>, EtcdMoveRefusal>) -> String {
        let names = |hosts: &[&Host]| hosts.iter().map(|host| host.name.as_str()).collect::<Vec<_>>().join(" ");
        match way {
            Ok(Some(way)) => {
                format!("{} {:?}, moved: {}, again: {}", way.lead.name, way.begin, names(&way.moved), names(&way.again))
            }
            Ok(None) => "none".into(),
            Err(error) => error.to_string(),
        }
    }

    #[test]
    fn the_member_that_has_seen_most_goes_on() {
        let cluster = cluster();
        let data = |revisions: [Option<u64>; 3]| {
            let hosts = ["node1", "node2", "node3"].map(str::to_owned);
            let seen = revisions.map(|revision| SeenMember { members: None, revision });
            hosts.into_iter().zip(seen).collect::<BTreeMap<_, _>>()
        };
        let found = |revisions| told(way(&cluster, |_| true, &data(revisions)));
        assert_eq!(found([Some(7), Some(9), Some(8)]), "node2 Alone, moved: , again: node1 node3");
        assert_eq!(found([Some(9), Some(9), None]), "node1 Alone, moved: , again: node2 node3");
        // A quorum of the other two members may have committed later changes.
        assert_eq!(found([Some(9), None, None]), "the data of etcd can be read on 1 of 3 members only");
        let one = |host: &Host| host.name == "node2";
        assert_eq!(told(way(&cluster, one, &data([None, Some(1), None]))), "node2 Single, moved: , again: ");
        assert_eq!(told(way(&cluster, |_| false, &data([None; 3]))), "none");
    }

    #[test]
    fn an_etcd_that_answers_is_told() {
        let cluster = cluster();
        let list = r#"{"members":[{"ID":1,"name":"node1","peerURLs":["https://192.0.2.11:2380"]},{"ID":2,"name":"node2","peerURLs":["https://198.51.100.12:2380"]}]}"#;
        let seen = read(&format!("members {list}\n"));
        let seen = BTreeMap::from([("node1".to_owned(), seen)]);
        // An interrupted run left the third member behind.
        assert_eq!(told(way(&cluster, |_| true, &seen)), "node1 Answers, moved: node2, again: node3");
        let joins = |host: &Host| host.name != "node3";
        assert_eq!(told(way(&cluster, joins, &seen)), "node1 Answers, moved: node2, again: ");
    }

    #[test]
    fn what_a_host_says_is_read() {
        let status = r#"data {"hash":3,"revision":42,"totalKey":57,"totalSize":20480,"version":"3.6.0"}"#;
        assert_eq!(read(status), SeenMember { members: None, revision: Some(42) });
        for nothing in ["", "data \n", "members {}\n", "members {\"members\":[]}\n", "data {\"revision\":-1}\n"] {
            assert_eq!(read(nothing), SeenMember::default(), "{nothing}");
        }
    }
}
