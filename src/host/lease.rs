//! The lease on a host, which decides which run may change it. Operators with copies of one site directory share nothing else.

use std::fmt::{self, Write as _};
use std::time::Duration;

use serde::Serialize;

use super::QuotedWord;

/// Reads, takes, renews or releases the lease. Another script may follow it, to see the host while nobody else changes it.
pub const SCRIPT: &str = include_str!("lease.sh");

/// How often a run renews its leases.
pub const RENEWAL: Duration = Duration::from_secs(15);

/// A lease that has not been renewed for this long belongs to a killed run.
pub const KILLED: Duration = Duration::from_secs(60);

/// The holder of a lease.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaseHolder {
    /// Identifies a site directory on one machine. A copy of the directory has a different ID.
    pub id: String,
    /// `ann@laptop`
    pub name: String,
    /// The command, without the binary name.
    pub command: String,
    /// The start time, by the clock of the operator's machine.
    pub since: String,
}

/// An operation on a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseAction {
    /// Only read the lease.
    Look,
    /// Take the lease if it is free or already belongs to this holder.
    Take,
    /// Renew the lease. `changes` means that the run has started to change hosts.
    Renew { changes: bool },
    /// Release the lease of a holder whose run was killed.
    Break,
    /// Release the lease at the end of the run.
    End,
}

/// The state of a host's lease after an operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Lease {
    /// Held by the holder given to the script.
    Own,
    Free,
    Held(HeldLease),
    /// The host has no `flock`, so no kk script can be running there.
    None,
}

/// A lease of another holder.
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
    /// Whether the holding run was killed or has lost its connection to the host.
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
        // Each value must fit on one line of the file.
        let value: String = value.chars().filter(|letter| !letter.is_control()).take(200).collect();
        let _ = writeln!(text, "kk_{name}={}", QuotedWord(&value));
    }
    text + SCRIPT
}

/// Parses the script's output, ignoring other lines. Returns `None` if the script could do nothing.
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
