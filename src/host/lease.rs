//! The lease of a host: whose run may change it. Operators with copies of one site's directory have nothing else in common.

use std::fmt::{self, Write as _};
use std::time::Duration;

use serde::Serialize;

use super::QuotedWord;

/// Looks at the lease, and takes, renews or gives it back. A script may follow that is to see the host as nobody else changes it.
pub const SCRIPT: &str = include_str!("lease.sh");

/// How often a run renews its leases.
pub const RENEWAL: Duration = Duration::from_secs(15);

/// A lease that has not been renewed for so long is one of a run that was killed.
pub const KILLED: Duration = Duration::from_secs(60);

/// Who holds a lease.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaseHolder {
    /// The directory of a site on one machine; a copy of it has another one.
    pub id: String,
    /// `ann@laptop`
    pub name: String,
    /// The command, without the name of the program.
    pub command: String,
    /// By the clock of the operator's machine.
    pub since: String,
}

/// What is to be done with a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseAction {
    /// Nothing.
    Look,
    /// It becomes the holder's, if it is free or was the holder's before.
    Take,
    /// The holder's run goes on; `changes`: it has begun to change hosts.
    Renew { changes: bool },
    /// The holder's run was killed, and somebody gives its lease back.
    Break,
    /// The holder's run has ended.
    End,
}

/// How the lease of a host is afterwards.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Lease {
    /// It is the holder's that the script named.
    Own,
    Free,
    Held(HeldLease),
    /// The host has no `flock`, so nothing of kk's can be at work there.
    None,
}

/// A lease of somebody else.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HeldLease {
    #[serde(skip)]
    pub id: String,
    pub holder: String,
    pub command: String,
    pub since: String,
    /// Seconds since it was taken, by the host's clock.
    pub age: u64,
    /// Seconds since it was renewed, by the host's clock.
    pub quiet: u64,
}

impl HeldLease {
    /// Whether the run that holds it was killed, or is cut off from the host.
    pub fn is_killed(&self) -> bool {
        self.quiet >= KILLED.as_secs()
    }
}

impl fmt::Display for HeldLease {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let holder = if self.holder.is_empty() { "somebody" } else { &self.holder };
        write!(out, "{holder} runs \"kk {}\" since {}", self.command, self.since)
    }
}

/// The script for this action; `run` is kk's directory below `/run`.
pub fn script(action: LeaseAction, holder: &LeaseHolder, run: &str) -> String {
    let (word, changes) = match action {
        LeaseAction::Look => ("look", ""),
        LeaseAction::Take => ("take", ""),
        LeaseAction::Renew { changes } => ("renew", if changes { "yes" } else { "" }),
        LeaseAction::Break => ("break", ""),
        LeaseAction::End => ("end", ""),
    };
    let mut text =
        format!("kk_run={} kk_do={word} kk_changes='{changes}' kk_limit={}\n", QuotedWord(run), KILLED.as_secs());
    let words = [("own", &holder.id), ("holder", &holder.name), ("command", &holder.command), ("since", &holder.since)];
    for (name, value) in words {
        // One line each in the file.
        let value: String = value.chars().filter(|letter| !letter.is_control()).take(200).collect();
        let _ = writeln!(text, "kk_{name}={}", QuotedWord(&value));
    }
    text + SCRIPT
}

/// Reads what the script printed, among other lines; `None` where it could not do anything.
pub fn parse(text: &str) -> Option<Lease> {
    let (mut lease, mut held) = (None, HeldLease::default());
    for line in text.lines() {
        let Some((key, value)) = line.split_once('=') else { continue };
        let value: String = value.chars().filter(|letter| !letter.is_control()).take(200).collect();
        match key {
            "lease" => lease = Some(value),
            "lease.id" => held.id = value,
            "lease.holder" => held.holder = value,
            "lease.command" => held.command = value,
            "lease.since" => held.since = value,
            "lease.age" => held.age = value.parse().unwrap_or(0),
            "lease.quiet" => held.quiet = value.parse().unwrap_or(0),
            _ => {}
        }
    }
    match lease?.as_str() {
        "own" => Some(Lease::Own),
        "free" => Some(Lease::Free),
        "held" => Some(Lease::Held(held)),
        "none" => Some(Lease::None),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
