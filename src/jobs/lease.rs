//! `kk lease break`: releases the host leases of a run that was killed.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::Serialize;

use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::host::lease::{HeldLease, Lease, LeaseAction, LeaseHolder};
use crate::host::part::script::RecordPaths;
use crate::run::{Command, lease};
use crate::site::{ConnectOptions, Hosts, Site, leases};

pub struct LeaseOptions {
    pub cluster_file: PathBuf,
    /// Asks the user a question; always yes with `--yes`.
    pub confirm: Box<dyn Fn(&str) -> bool>,
    pub connect: ConnectOptions,
}

/// The leases that were broken, by host.
#[derive(Clone, Debug, Serialize)]
pub struct BrokenLeases {
    pub hosts: BTreeMap<String, HeldLease>,
}

/// Reads the leases, warns about the risk, asks for confirmation, then breaks them.
///
/// Fails without breaking any lease if one of the runs is still active: that run must be stopped on its own machine.
pub async fn run(options: LeaseOptions, events: Events) -> Result<BrokenLeases, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::open(&cluster)?;
    let lock = site.lock(Command::LeaseBreak)?;
    let (hosts, unreached) = site.reach_all(&cluster, &options.connect, &events).await?;
    for error in unreached.values() {
        events.emit(Event::Warning {
            message: format!("It is not known which run holds these hosts: {}", error.chain()),
        });
    }
    let places = RecordPaths::default();
    let leases = lease::ask(&hosts, LeaseAction::Look, &LeaseHolder::default(), &places).await;
    let held: BTreeMap<String, HeldLease> = leases
        .into_iter()
        .filter_map(|(host, lease)| if let Lease::Held(held) = lease { Some((host, held)) } else { None })
        .collect();
    // A run from this site directory has ended, because this process holds the directory's lock.
    let at_work = |held: &&HeldLease| !held.is_killed() && held.id != lock.holder().id;
    let (named, working): (Vec<_>, Vec<_>) = (held.iter().collect(), held.values().filter(at_work).collect());
    if !working.is_empty() {
        return Err(JobError::new(Kind::Host, "a run is active on the hosts; no lease was broken")
            .details(leases::told(&named))
            .hint("stop it with Ctrl-C where it runs; a killed run is recognised after one minute"));
    }
    if held.is_empty() {
        return Ok(BrokenLeases { hosts: held });
    }
    // Warn even if there is no prompt.
    events.emit(Event::Warning { message: risk(&named) });
    if !(options.confirm)("Break the lease?") {
        return Err(JobError::new(Kind::Declined, "no lease was broken"));
    }
    let mut failed = Vec::new();
    for (host, held) in &held {
        let action = if held.id == lock.holder().id { LeaseAction::End } else { LeaseAction::Break };
        let holder = LeaseHolder { id: held.id.clone(), ..LeaseHolder::default() };
        let one: Hosts =
            hosts.get_key_value(host).map(|(host, machine)| (host.clone(), machine.clone())).into_iter().collect();
        if !matches!(lease::ask(&one, action, &holder, &places).await.as_slice(), [(_, Lease::Free)]) {
            failed.push(host.clone());
        }
    }
    if !failed.is_empty() {
        return Err(JobError::new(Kind::Host, "some leases were renewed meanwhile, or their hosts do not answer")
            .details(failed)
            .hint("run the same command again: it shows which run holds the hosts now"));
    }
    Ok(BrokenLeases { hosts: held })
}

/// Describes the risk of breaking these leases.
fn risk(held: &[(&String, &HeldLease)]) -> String {
    let quiet = held.iter().map(|(_, held)| held.quiet).min().unwrap_or(0) / 60;
    format!(
        "This breaks the lease of a run that has not renewed it for {quiet} minutes:\n  {}\nIts work may be half done: \
         run the same command again, or the one that undoes it.\nIf that run is only cut off from the hosts, a step \
         that it started there may continue beside yours. It starts no further step. Ask its operator if you can.",
        leases::told(held).join("\n  ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_warning_names_the_holder_and_the_risk() {
        let held = HeldLease {
            holder: "ann@laptop".into(),
            command: "upgrade".into(),
            since: "noon".into(),
            quiet: 130,
            ..HeldLease::default()
        };
        let text = risk(&[(&"node1".to_owned(), &held)]);
        assert!(text.contains("for 2 minutes:\n  node1: ann@laptop runs \"kk upgrade\" since noon\n"), "{text}");
        assert!(text.contains("half done") && text.contains("may continue beside yours"), "{text}");
    }
}
