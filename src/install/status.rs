//! Checks a host's health in one read-only round trip: services, disks and endpoints.

use super::concerns;
use crate::cluster::{Cluster, Host};
use crate::printable;

/// The result of one health check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Symptom {
    /// `services`, `disk`, `control-plane`, `endpoint`, `etcd`, `nodes`, `addons`.
    pub concern: String,
    pub well: bool,
    pub subject: String,
    pub detail: String,
}

/// The concerns that a host may report on.
pub const CONCERNS: [&str; 7] = ["nodes", "control-plane", "endpoint", "etcd", "addons", "services", "disk"];

/// The line limit, above the number of nodes, directories and services in any cluster.
const MOST_LINES: usize = 20_000;

/// Returns the script whose output [`parse`] reads.
pub fn script(cluster: &Cluster, host: &Host) -> String {
    let mut script = include_str!("status.sh").to_owned();
    let mut folders = vec!["/".to_owned(), "/var/log".to_owned()];
    for concern in concerns::on(cluster, host) {
        script.push_str(&(concern.status)(cluster, host));
        concern.services.iter().for_each(|service| script.push_str(&format!("kk_unit {service}\n")));
        folders.extend((concern.room)(cluster).into_iter().map(|room| room.folder));
    }
    for folder in folders {
        script.push_str(&format!("kk_disk {}\n", crate::host::quote(&folder)));
    }
    script.push_str("echo end\nexit 0\n");
    script
}

/// Parses the script's output; `None` if the script did not finish. The output is untrusted, so invalid lines are skipped.
pub fn parse(answer: &str) -> Option<Vec<Symptom>> {
    let lines = || answer.lines().take(MOST_LINES);
    lines().any(|line| line == "end").then(|| {
        let signs = lines().filter_map(|line| {
            let mut words = line.splitn(4, '\t');
            let (concern, state, subject, detail) = (words.next()?, words.next()?, words.next()?, words.next()?);
            let well = match state {
                "well" => true,
                "unwell" => false,
                _ => return None,
            };
            let cut = |text: &str| printable::value(text.trim());
            CONCERNS.contains(&concern).then(|| Symptom {
                concern: concern.into(),
                well,
                subject: cut(subject),
                detail: cut(detail),
            })
        });
        signs.collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_are_read_and_strange_lines_are_not() {
        let answer = "etcd\twell\t\thttps://127.0.0.1:2379 is healthy\nshadow\twell\tx\ty\netcd\tmaybe\tx\ty\n\
                      disk\tunwell\t/\t3 % free, 1.0 GiB\nnoise\nend\n";
        let signs = parse(answer).unwrap();
        assert_eq!(signs.len(), 2);
        assert_eq!((signs[1].subject.as_str(), signs[1].well), ("/", false));
        assert_eq!(parse("etcd\twell\t\tx\n"), None);
    }
}
