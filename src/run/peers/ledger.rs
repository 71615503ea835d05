//! Tracks which host has, needs and serves which file. Pure.

use std::collections::{BTreeMap, BTreeSet};

use crate::digest::Digest;

/// Clients that one host serves at a time. With one, the network would idle while that client hashes and writes. With more, all finish
/// late, and none can serve meanwhile.
const READERS: usize = 2;
/// After failures with this many different hosts, a host is no longer tried: a firewall blocks it, or it is faulty.
const STRIKES: usize = 2;

/// What a host does next to get one of the files that it wants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextTransfer {
    /// Fetch this file from that host.
    Fetch { digest: Digest, from: String },
    /// Upload this file from the operator's machine.
    Upload { digest: Digest },
    /// Ask again when something has changed.
    Wait,
}

/// What is known of the hosts of a run.
#[derive(Debug, Default)]
pub struct PeerLedger {
    /// Hosts that have a file and may serve it.
    sources: BTreeMap<Digest, BTreeSet<String>>,
    /// Hosts that are receiving a file.
    coming: BTreeMap<Digest, BTreeSet<String>>,
    /// Number of clients that each host is serving now.
    serving: BTreeMap<String, usize>,
    /// Number of transfers that each host has served or attempted.
    served: BTreeMap<String, usize>,
    /// Pairs of client and source whose transfer failed.
    broken: BTreeSet<(String, String)>,
    /// Hosts that cannot be peers.
    apart: BTreeSet<String>,
}

impl PeerLedger {
    /// Chooses and records the next transfer for a host that wants these files. Prefers a peer to the operator's machine, even one that is
    /// still receiving the file. Among peers, picks the one that has had the fewest clients.
    pub fn next(&mut self, host: &str, wanted: &[Digest]) -> NextTransfer {
        for digest in wanted {
            let free = self.sources.get(digest).into_iter().flatten().filter(|source| {
                self.usable(host, source) && self.serving.get(*source).copied().unwrap_or(0) < READERS
            });
            let least = free.min_by_key(|source| {
                (self.serving.get(*source).copied().unwrap_or(0), self.served.get(*source).copied().unwrap_or(0))
            });
            if let Some(from) = least.cloned() {
                *self.serving.entry(from.clone()).or_default() += 1;
                *self.served.entry(from.clone()).or_default() += 1;
                self.coming.entry(*digest).or_default().insert(host.to_owned());
                return NextTransfer::Fetch { digest: *digest, from };
            }
        }
        for digest in wanted {
            if !self.will_have(host, digest) {
                self.coming.entry(*digest).or_default().insert(host.to_owned());
                return NextTransfer::Upload { digest: *digest };
            }
        }
        NextTransfer::Wait
    }

    /// Records that a host has received a file, or given up. `kept`: it can serve the file to others.
    pub fn done(&mut self, host: &str, digest: &Digest, from: Option<&str>, kept: bool) {
        if let Some(coming) = self.coming.get_mut(digest) {
            coming.remove(host);
        }
        if let Some(count) = from.and_then(|from| self.serving.get_mut(from)) {
            *count = count.saturating_sub(1);
        }
        if kept {
            self.sources.entry(*digest).or_default().insert(host.to_owned());
        }
    }

    /// Records a failed transfer between two hosts. The client still needs the file.
    pub fn failed(&mut self, reader: &str, source: &str) {
        self.broken.insert((reader.to_owned(), source.to_owned()));
        let strikes = |host: &str| self.broken.iter().filter(|(a, b)| a == host || b == host).count();
        for host in [reader, source] {
            if strikes(host) >= STRIKES {
                self.apart.insert(host.to_owned());
            }
        }
    }

    /// Excludes a host as a peer, because the binary does not run there or its connection has ended.
    pub fn set_apart(&mut self, host: &str) {
        self.apart.insert(host.to_owned());
    }

    /// Whether this host can fetch the file from another one, now or soon.
    fn will_have(&self, host: &str, digest: &Digest) -> bool {
        let mut hosts = [&self.sources, &self.coming].into_iter().filter_map(|hosts| hosts.get(digest)).flatten();
        hosts.any(|source| self.usable(host, source))
    }

    fn usable(&self, reader: &str, source: &str) -> bool {
        reader != source
            && !self.apart.contains(reader)
            && !self.apart.contains(source)
            && !self.broken.contains(&(reader.to_owned(), source.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn digests() -> (Digest, Digest) {
        (Digest::of(b"x"), Digest::of(b"y"))
    }

    fn fetch(digest: Digest, from: &str) -> NextTransfer {
        NextTransfer::Fetch { digest, from: from.into() }
    }

    #[test]
    fn the_first_uploads_the_others_wait_and_then_fetch_two_at_a_time() {
        let (x, _) = digests();
        let mut ledger = PeerLedger::default();
        assert_eq!(ledger.next("a", &[x]), NextTransfer::Upload { digest: x });
        assert_eq!(ledger.next("b", &[x]), NextTransfer::Wait);
        ledger.done("a", &x, None, true);
        assert_eq!(ledger.next("b", &[x]), fetch(x, "a"));
        assert_eq!(ledger.next("c", &[x]), fetch(x, "a"));
        assert_eq!(ledger.next("d", &[x]), NextTransfer::Wait);
        ledger.done("b", &x, Some("a"), true);
        assert_eq!(ledger.next("d", &[x]), fetch(x, "b"));
        assert_eq!(ledger.next("e", &[x]), fetch(x, "b"));
        assert_eq!(ledger.next("f", &[x]), fetch(x, "a"));
    }

    #[test]
    fn while_one_file_comes_another_is_taken() {
        let (x, y) = digests();
        let mut ledger = PeerLedger::default();
        assert_eq!(ledger.next("a", &[x, y]), NextTransfer::Upload { digest: x });
        assert_eq!(ledger.next("b", &[x, y]), NextTransfer::Upload { digest: y });
        assert_eq!(ledger.next("c", &[x, y]), NextTransfer::Wait);
        ledger.done("b", &y, None, true);
        assert_eq!(ledger.next("c", &[x, y]), fetch(y, "b"));
    }

    #[test]
    fn who_fails_is_followed_by_the_next() {
        let (x, _) = digests();
        let mut ledger = PeerLedger::default();
        ledger.next("a", &[x]);
        ledger.done("a", &x, None, false);
        assert_eq!(ledger.next("b", &[x]), NextTransfer::Upload { digest: x });
        ledger.done("b", &x, None, true);
        // After a failed pair, the client immediately falls back to an upload, and others are still served.
        assert_eq!(ledger.next("c", &[x]), fetch(x, "b"));
        ledger.failed("c", "b");
        ledger.done("c", &x, Some("b"), false);
        assert_eq!(ledger.next("c", &[x]), NextTransfer::Upload { digest: x });
        assert_eq!(ledger.next("d", &[x]), fetch(x, "b"));
        ledger.failed("d", "b");
        ledger.done("d", &x, Some("b"), false);
        // Two hosts could not read from this source, so it is no longer tried.
        assert_eq!(ledger.next("e", &[x]), NextTransfer::Wait);
        ledger.done("c", &x, None, true);
        assert_eq!(ledger.next("e", &[x]), fetch(x, "c"));
        ledger.done("e", &x, Some("c"), true);
        assert_eq!(ledger.next("f", &[x]), fetch(x, "e"));
    }

    #[test]
    fn a_host_that_can_be_no_peer_neither_reads_nor_serves() {
        let (x, _) = digests();
        let mut ledger = PeerLedger::default();
        ledger.next("a", &[x]);
        ledger.set_apart("a");
        assert_eq!(ledger.next("b", &[x]), NextTransfer::Upload { digest: x });
        ledger.done("b", &x, None, true);
        ledger.set_apart("c");
        assert_eq!(ledger.next("c", &[x]), NextTransfer::Upload { digest: x });
        assert_eq!(ledger.next("d", &[x]), fetch(x, "b"));
    }
}
