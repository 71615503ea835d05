//! The scripts that set up a host as a peer, and parsers for their output.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use super::{PeerToken, longest};
use crate::host::part::BundleFile;
use crate::host::part::script::RecordPaths;
use crate::host::{Script, quote};

/// Timeout for ordinary peer scripts.
const SHORT: Duration = Duration::from_secs(60);
/// Timeout for a server to get a port. One that fails to start says so immediately, but a host that allows only one session at a time never
/// responds.
const START: Duration = Duration::from_secs(15);
/// Longer than any run. The server exits with its connection, or by itself when idle.
const RUN: Duration = Duration::from_secs(7 * 24 * 3600);

/// A run's directory for peer files on each host.
#[derive(Clone, Debug)]
pub struct PeerFolder {
    places: RecordPaths,
    /// Distinguishes this run's directory from those left by killed runs.
    run: String,
}

impl PeerFolder {
    /// `run` is an alphanumeric ID of the run.
    pub fn new(places: &RecordPaths, run: &str) -> Self {
        Self { places: places.clone(), run: run.chars().filter(char::is_ascii_alphanumeric).collect() }
    }

    fn folder(&self) -> String {
        format!("{}/peers/{}", self.places.state, self.run)
    }

    /// Returns the upload path of the binary.
    pub fn program(&self) -> String {
        format!("{}/kk", self.folder())
    }

    /// Creates the directory, removes those of earlier runs, and prints the host's system.
    pub fn pitch(&self) -> Script {
        let text = format!("{}\nuname -sm", self.prelude());
        Script::new(text, SHORT)
    }

    fn prelude(&self) -> String {
        format!(
            "kk_state={state} kk_camp={folder}\n\
             mkdir -p -m 0700 -- \"$kk_state\" \"$kk_state/staging\" \"$kk_state/peers\" \"$kk_camp\" \"$kk_camp/files\" || exit 1\n\
             for kk_each in \"$kk_state\"/peers/*; do [ \"$kk_each\" = \"$kk_camp\" ] || rm -rf -- \"$kk_each\"; done",
            state = quote(&self.places.state),
            folder = quote(&self.folder()),
        )
    }

    /// Serves until the session ends, then removes the directory. The token is in the script, which is sent on standard input, and never in
    /// an argument.
    pub fn serve(&self, listen: IpAddr, token: &PeerToken) -> Script {
        let text = format!(
            "kk_camp={folder}\n\
             trap 'rm -rf -- \"$kk_camp\"' TERM\n\
             chmod 0700 \"$kk_camp/kk\" && \"$kk_camp/kk\" host serve --folder \"$kk_camp/files\" --listen {listen} --tell \"$kk_camp/port\" <<'KK_TOKEN'\n\
             {token}\n\
             KK_TOKEN\n\
             kk_status=$?\n\
             rm -rf -- \"$kk_camp\"\n\
             exit $kk_status",
            folder = quote(&self.folder()),
            token = token.expose(),
        );
        Script::new(text, RUN)
    }

    /// Prints the port of the server, once it has one.
    pub fn port(&self) -> Script {
        let text = format!(
            "kk_camp={folder} kk_tries=50\n\
             until [ -s \"$kk_camp/port\" ]; do\n\
             kk_tries=$((kk_tries - 1))\n\
             [ -d \"$kk_camp\" ] && [ $kk_tries -gt 0 ] || {{ echo 'the server did not start' >&2; exit 1; }}\n\
             sleep 0.1\n\
             done\n\
             cat -- \"$kk_camp/port\"",
            folder = quote(&self.folder()),
        );
        Script::new(text, START)
    }

    /// Links an uploaded file for serving. A link takes no disk space, and lets the upload be moved to its destination meanwhile.
    pub fn keep(&self, source: &BundleFile) -> Script {
        let text = format!(
            "{}\nln -f -- {} \"$kk_camp/files/{}\"",
            self.prelude(),
            quote(&self.places.upload_path(source)),
            source.sha256.hex()
        );
        Script::new(text, SHORT)
    }

    /// Fetches a file into the directory of verified uploads, since the fetching binary has verified it, and keeps it for serving. [`kept`]
    /// parses the output.
    pub fn fetch(&self, source: &BundleFile, from: SocketAddr, token: &PeerToken) -> Script {
        let hex = source.sha256.hex();
        let text = format!(
            "kk_camp={folder} kk_to={to}\n\
             \"$kk_camp/kk\" host fetch --from {from} --sha256 {hex} --size {size} --to \"$kk_to\" <<'KK_TOKEN' || exit 1\n\
             {token}\n\
             KK_TOKEN\n\
             ln -f -- \"$kk_to\" \"$kk_camp/files/{hex}\" && echo kept || :",
            folder = quote(&self.folder()),
            to = quote(&self.places.checked_path(&source.sha256)),
            size = source.size,
            token = token.expose(),
        );
        Script::new(text, longest(source.size) + SHORT)
    }

    /// Removes the directory.
    pub fn strike(&self) -> Script {
        let state = quote(&self.places.state);
        Script::new(
            format!("rm -rf -- {}\nrmdir -- {state}/peers 2>/dev/null || :", quote(&self.folder())),
            Duration::from_secs(20),
        )
    }
}

/// Whether a host that fetched a file can serve it to others.
pub fn kept(stdout: &str) -> bool {
    stdout.lines().any(|line| line == "kept")
}

/// Parses the port that a server printed.
pub fn port(stdout: &str) -> Option<u16> {
    stdout.trim().parse().ok().filter(|port| *port != 0)
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::digest::Digest;

    #[test]
    fn the_token_is_in_no_argument() {
        let camp = PeerFolder::new(&RecordPaths::default(), "ab12/../");
        assert_eq!(camp.program(), "/var/lib/kk/peers/ab12/kk");
        let token = PeerToken::random().unwrap();
        let source = BundleFile { path: "files/x".into(), sha256: Digest::of(b"x"), size: 1 };
        let address: SocketAddr = "10.0.0.1:4000".parse().unwrap();
        for script in [camp.serve(address.ip(), &token), camp.fetch(&source, address, &token)] {
            let text = script.expose();
            let lines: Vec<&str> = text.lines().filter(|line| line.contains(token.expose())).collect();
            assert_eq!(lines, [token.expose()]);
        }
    }

    #[test]
    fn what_hosts_answer() {
        assert_eq!((port("4000\n"), port("0\n"), port("70000"), port("")), (Some(4000), None, None, None));
        assert!(kept("kept\n") && !kept("") && !kept("not kept\n"));
    }
}
