//! Computes the route to a host from the cluster file, `~/.ssh/config` and jump hosts. Pure.

use std::path::{Path, PathBuf};
use std::time::Duration;

use super::config::{HostNames, SshConfig, SshHostSettings, Tokens, expand};
use super::target::SshTarget;
use crate::cluster::proxy_jump::{self, JumpHost, MOST_HOPS};
use crate::cluster::{Cluster, Host};
use crate::host::MachineError;

/// The inputs for computing the routes to the hosts of a site.
#[derive(Clone, Copy)]
pub struct Routes<'a> {
    /// The hosts of the cluster file; a jump host may be one of them.
    pub hosts: &'a [Host],
    pub config: &'a SshConfig,
    /// Home of the user who runs kk, for `~`.
    pub home: Option<&'a Path>,
    /// The local user. As in ssh(1), the default user for jump hosts.
    pub user: Option<&'a str>,
}

/// A machine on a route, and the text that lists the jump hosts before it.
struct RouteHop {
    target: SshTarget,
    jump: Option<String>,
}

impl<'a> Routes<'a> {
    /// Creates the routes for the hosts of a cluster.
    pub fn of(cluster: &'a Cluster, config: &'a SshConfig, home: Option<&'a Path>, user: Option<&'a str>) -> Self {
        Self { hosts: &cluster.spec.hosts, config, home, user }
    }

    /// Returns the SSH target for a host, including its jump hosts.
    pub fn target(&self, host: &Host) -> Result<SshTarget, MachineError> {
        let stop = self.host(host);
        let way = self.way(&stop, 0).map_err(|message| MachineError::Jump {
            host: host.name.clone(),
            message,
            hint: Some("See proxyJump of the host in the cluster file, and ProxyJump in ~/.ssh/config.".into()),
        })?;
        Ok(SshTarget { via: way, ..stop.target })
    }

    /// Returns the jump hosts before `stop`, starting from this machine.
    fn way(&self, stop: &RouteHop, depth: usize) -> Result<Vec<SshTarget>, String> {
        let text = stop.jump.as_deref().unwrap_or("none");
        if depth > MOST_HOPS {
            return Err(format!("the jump hosts of {text} form a circle"));
        }
        let mut hops = proxy_jump::parse(text).map_err(|error| format!("invalid jump hosts {text:?}: {error}"))?;
        // Skip the local machine: the route starts there.
        hops.retain(|hop| !self.own_host(hop).is_some_and(Host::is_local));
        let stops: Vec<RouteHop> = hops.iter().map(|hop| self.hop(hop, stop.target.timeout)).collect();
        // A wildcard entry also matches the jump host, which must not be routed through itself.
        let own =
            |other: &RouteHop| (&other.target.address, other.target.port) == (&stop.target.address, stop.target.port);
        let Some(first) = stops.first().filter(|_| !stops.iter().any(own)) else { return Ok(Vec::new()) };
        let mut way = self.way(first, depth + 1)?;
        way.extend(stops.into_iter().map(|stop| stop.target));
        match way.len() > MOST_HOPS {
            true => Err(format!("there are more than {MOST_HOPS} jump hosts on the way through {text}")),
            false => Ok(way),
        }
    }

    fn host(&self, host: &Host) -> RouteHop {
        let written = SshTarget::of(host, self.home);
        let settings = self.config.settings(HostNames {
            address: &written.address,
            name: Some(&host.name),
            address_open: host.address_left_out || host.address.is_empty(),
        });
        let address = settings.host_name.as_deref().and_then(|name| self.host_name(name, &written.address));
        let called = written.address.clone();
        let mut target = SshTarget {
            address: address.unwrap_or(written.address),
            port: host.port.or(settings.port).unwrap_or(written.port),
            user: host.user.clone().or_else(|| settings.user.clone()).unwrap_or(written.user),
            ..written
        };
        if target.private_key.is_none() && target.private_key_path.is_none() {
            target.identity_files = self.identity_files(&settings, &target, &called);
        }
        RouteHop { target, jump: host.proxy_jump.clone().or(settings.proxy_jump) }
    }

    fn hop(&self, hop: &JumpHost, timeout: Duration) -> RouteHop {
        if let Some(host) = self.own_host(hop) {
            let mut stop = self.host(host);
            stop.target.port = hop.port.unwrap_or(stop.target.port);
            if let Some(user) = hop.user.as_ref().filter(|user| **user != stop.target.user) {
                stop.target.user = user.clone();
                // The password belongs to another user.
                stop.target.password = None;
            }
            return stop;
        }
        let settings = self.config.settings(HostNames { address: &hop.host, name: None, address_open: false });
        let address = settings.host_name.as_deref().and_then(|name| self.host_name(name, &hop.host));
        let user = hop.user.as_deref().or(settings.user.as_deref()).or(self.user).unwrap_or("root");
        let mut target = SshTarget {
            name: hop.host.clone(),
            address: address.unwrap_or_else(|| hop.host.clone()),
            port: hop.port.or(settings.port).unwrap_or(22),
            user: user.to_owned(),
            timeout,
            ..SshTarget::default()
        };
        target.identity_files = self.identity_files(&settings, &target, &hop.host);
        RouteHop { target, jump: settings.proxy_jump }
    }

    /// Finds the cluster host that a hop refers to, by name or address.
    fn own_host(&self, hop: &JumpHost) -> Option<&'a Host> {
        let at = |host: &&Host| {
            let same = |address: &str| !address.is_empty() && address.eq_ignore_ascii_case(&hop.host);
            (same(&host.address) || host.internal_address.split(',').any(|address| same(address.trim())))
                && hop.port.is_none_or(|port| port == host.port.unwrap_or(22))
        };
        let named = self.hosts.iter().find(|host| host.name == hop.host);
        named.or_else(|| self.hosts.iter().find(at))
    }

    fn host_name(&self, text: &str, called: &str) -> Option<String> {
        let tokens = Tokens { host: Some(called), name: Some(called), ..Tokens::default() };
        expand(text, tokens).filter(|name| !name.is_empty())
    }

    fn identity_files(&self, settings: &SshHostSettings, target: &SshTarget, called: &str) -> Vec<PathBuf> {
        let tokens = Tokens {
            home: self.home.and_then(Path::to_str),
            host: Some(&target.address),
            name: Some(called),
            remote_user: Some(&target.user),
            local_user: self.user,
        };
        let paths = settings.identity_files.iter().filter(|path| !path.eq_ignore_ascii_case("none"));
        paths.filter_map(|path| expand(path, tokens)).map(PathBuf::from).collect()
    }
}

#[cfg(test)]
mod tests;
