//! Gathers host facts and leases in one round trip, and handles leases held by another run.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::Hosts;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::facts::Facts;
use crate::host::lease::{HeldLease, Lease};
use crate::host::{self, MachineError};
use crate::run::{LeaseConflicts, Leases};

/// How long a run that started at the same moment may take to release its leases.
const GIVES_WAY: Duration = Duration::from_secs(15);

/// Returns the facts by host, and the errors of the hosts that did not respond. `lease` is a script for the hosts' leases, or empty.
pub async fn ask(hosts: &Hosts, lease: &str) -> (BTreeMap<String, Facts>, BTreeMap<String, MachineError>) {
    let asked = hosts
        .iter()
        .map(|(host, machine)| async move { (host, host::facts::gather_behind(lease, machine.as_ref()).await) });
    let (mut found, mut failures) = (BTreeMap::new(), BTreeMap::new());
    for (host, facts) in futures::future::join_all(asked).await {
        match facts {
            Ok(facts) => drop(found.insert(host.clone(), facts)),
            Err(error) => drop(failures.insert(host.clone(), error)),
        }
    }
    (found, failures)
}

/// Fails unless the run holds the leases of all hosts that ran [`Leases::script`]. Retries hosts whose lease is about to be released.
pub async fn settle(
    leases: &mut Leases,
    hosts: &Hosts,
    found: &mut BTreeMap<String, Facts>,
    events: &Events,
) -> Result<(), JobError> {
    let deadline = Instant::now() + GIVES_WAY;
    let mut waits = false;
    loop {
        let held = others(found);
        match leases.meet(&held.iter().map(|(_, held)| *held).collect::<Vec<_>>()) {
            LeaseConflicts::Alone => break,
            _ if !leases.wanted() => {
                let message =
                    format!("The result may change, because another run is active: {}.", told(&held).join("; "));
                events.emit(Event::Warning { message });
                return Ok(());
            }
            LeaseConflicts::Wait if Instant::now() < deadline => {
                if !std::mem::replace(&mut waits, true) {
                    let message = format!("Waiting for another run to finish: {}.", told(&held).join("; "));
                    events.emit(Event::Warning { message });
                }
            }
            LeaseConflicts::Wait | LeaseConflicts::Refused => return Err(at_work(&held)),
        }
        let again: Hosts = held
            .iter()
            .filter_map(|(host, _)| hosts.get_key_value(*host))
            .map(|(host, machine)| (host.clone(), machine.clone()))
            .collect();
        tokio::time::sleep(Duration::from_millis(500)).await;
        found.extend(ask(&again, &leases.script()).await.0);
    }
    let without: Vec<String> =
        found.iter().filter(|(_, facts)| facts.lease.is_none()).map(|(host, _)| host.clone()).collect();
    if leases.wanted() && !without.is_empty() {
        return Err(JobError::new(Kind::Host, "the lease cannot be written on some hosts; nothing was changed")
            .details(without)
            .hint("check whether /run on these hosts is full or mounted read-only"));
    }
    leases.keep(|host| found.contains_key(host));
    leases.renew(events);
    Ok(())
}

fn others(found: &BTreeMap<String, Facts>) -> Vec<(&String, &HeldLease)> {
    let held = found.iter().filter_map(|(host, facts)| match &facts.lease {
        Some(Lease::Held(held)) => Some((host, held)),
        _ => None,
    });
    held.collect()
}

/// Describes the leases, one line per holder: "node1, node2: ann@laptop runs …".
pub fn told(held: &[(&String, &HeldLease)]) -> Vec<String> {
    let mut by_holder: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for (host, held) in held {
        by_holder.entry(held.to_string()).or_default().push(host);
    }
    by_holder.into_iter().map(|(holder, hosts)| format!("{}: {holder}", hosts.join(", "))).collect()
}

fn at_work(held: &[(&String, &HeldLease)]) -> JobError {
    let error = JobError::new(Kind::Host, "another run holds the hosts; nothing was changed").details(told(held));
    match held.iter().all(|(_, held)| held.is_killed()) {
        true => error.hint(
            "that run was killed or has lost its connection: it has not renewed its lease for a minute. The same \
             operator can continue it with the same command. To release the hosts, run kk lease break -f CLUSTER.yaml",
        ),
        false => {
            error.hint("wait until it has finished, or ask its operator to stop it; then run the same command again")
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::sync::Arc;

    use futures::future::BoxFuture;

    use super::*;
    use crate::digest::Digest;
    use crate::event::silent;
    use crate::host::lease::{LeaseAction, LeaseHolder};
    use crate::host::local::LocalShell;
    use crate::host::part::script::RecordPaths;
    use crate::host::{Machine, MachineError, Script, ScriptOutput};
    use crate::run::lease;

    #[test]
    fn each_holder_is_named_once_with_its_hosts() {
        let held = |holder: &str, quiet| HeldLease {
            holder: holder.into(),
            command: "upgrade".into(),
            since: "2026-02-03T04:05:06Z".into(),
            quiet,
            ..HeldLease::default()
        };
        let (ann, bob) = (held("ann@laptop", 90), held("bob@desk", 3));
        let hosts = ["node1", "node2", "node3"].map(str::to_owned);
        let error = at_work(&[(&hosts[0], &ann), (&hosts[1], &bob), (&hosts[2], &ann)]);
        assert_eq!(
            error.details,
            [
                "node1, node3: ann@laptop runs \"kk upgrade\" since 2026-02-03T04:05:06Z",
                "node2: bob@desk runs \"kk upgrade\" since 2026-02-03T04:05:06Z",
            ]
        );
        assert!(error.hints[0].starts_with("wait"), "{:?}", error.hints);
        assert!(at_work(&[(&hosts[0], &ann)]).hints[0].contains("kk lease break"));
    }

    /// A host whose `/kk-run` is mapped to a test directory.
    struct Moved {
        shell: LocalShell,
        run: String,
    }

    impl Machine for Moved {
        fn name(&self) -> &str {
            self.shell.name()
        }

        fn run<'a>(&'a self, script: &'a Script) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
            let script = Script::new(script.expose().replace("/kk-run", &self.run), script.timeout);
            Box::pin(async move { self.shell.run(&script).await })
        }

        fn upload<'a>(
            &'a self,
            source: Box<dyn Read + Send>,
            size: u64,
            path: &'a str,
        ) -> BoxFuture<'a, Result<(), MachineError>> {
            self.shell.upload(source, size, path)
        }

        fn download<'a>(
            &'a self,
            path: &'a str,
            size: u64,
            sink: Box<dyn Write + Send>,
        ) -> BoxFuture<'a, Result<Digest, MachineError>> {
            self.shell.download(path, size, sink)
        }
    }

    fn hosts(folder: &std::path::Path) -> Hosts {
        let one = |name: &str| {
            let run = folder.join(name).display().to_string();
            (name.to_owned(), Arc::new(Moved { shell: LocalShell::new(name), run }) as Arc<dyn Machine>)
        };
        Hosts::from(["node1", "node2"].map(one))
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn of_two_that_have_half_of_the_hosts_each_one_gets_all() {
        let folder = tempfile::tempdir().unwrap();
        let hosts = hosts(folder.path());
        let places = RecordPaths { run: "/kk-run".into(), ..RecordPaths::default() };
        let holder = |name: &str| LeaseHolder { id: name.into(), name: name.into(), ..LeaseHolder::default() };
        let mut found = Vec::new();
        for (name, first) in [("ann", "node1"), ("bob", "node2")] {
            let one = Hosts::from([(first.to_owned(), hosts[first].clone())]);
            assert_eq!(
                lease::ask(&one, LeaseAction::Take, &holder(name), &places).await,
                [(first.to_owned(), Lease::Own)]
            );
        }
        for name in ["ann", "bob"] {
            let leases = Leases::on(&hosts, &holder(name)).places(places.clone());
            let facts = ask(&hosts, &leases.script()).await.0;
            assert_eq!(facts.values().filter(|facts| facts.lease == Some(Lease::Own)).count(), 1);
            found.push((leases, facts));
        }
        let (mut bob, mut ann) = (found.pop().unwrap(), found.pop().unwrap());
        let events = silent();
        let refused = async {
            let refused = settle(&mut bob.0, &hosts, &mut bob.1, &events).await.unwrap_err();
            drop(bob);
            refused
        };
        let (taken, refused) = tokio::join!(settle(&mut ann.0, &hosts, &mut ann.1, &events), refused);
        taken.unwrap();
        assert!(ann.1.values().all(|facts| facts.lease == Some(Lease::Own)));
        assert_eq!(refused.kind, Kind::Host);
        assert!(refused.details[0].starts_with("node1: ann runs "), "{:?}", refused.details);
    }
}
