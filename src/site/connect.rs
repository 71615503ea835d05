//! Opens sessions to all hosts of a site in parallel, and names every unreachable host. [`Connected`] is a site with those sessions.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures::StreamExt;

use super::Site;
use super::skipped_hosts::FailedHosts;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::facts::Facts;
use crate::host::here::ThisMachine;
use crate::host::part::script::RecordPaths;
use crate::host::ssh::{AskHostKey, HostKeyPolicy, KnownHosts, Routes, Session, SshConfig, SshOptions};
use crate::host::{Machine, MachineError};
use crate::plan::{InstallExtent, PartFinding, Plan, Preview, Survey};
use crate::run::{Command, ConcurrencyLimits, Leases, RunError, SiteLock, StopSignal, survey};

/// How hosts are reached.
#[derive(Clone)]
pub struct ConnectOptions {
    /// Trust unknown hosts on first use.
    pub accept_new_host_keys: bool,
    /// A known-hosts file besides the site's own.
    pub known_hosts: Option<PathBuf>,
    /// The SSH configuration that supplies host settings missing from the cluster file.
    pub ssh_config: ConfigFile,
    /// Prompts about an unknown host; `None` if prompting is not possible.
    pub ask: Option<Arc<dyn AskHostKey>>,
    /// Number of hosts handled in parallel.
    pub concurrency: usize,
    /// Hosts may have addresses other than their recorded ones.
    pub moved: bool,
    /// Hosts that have a file of the bundle serve it to the others.
    pub peers: bool,
    /// Shared by all runs of the command.
    pub stop: StopSignal,
}

/// Which OpenSSH client configuration is read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ConfigFile {
    /// `~/.ssh/config`, if it exists.
    #[default]
    Home,
    Named(PathBuf),
    None,
}

/// Host name → session.
pub type Hosts = BTreeMap<String, Arc<dyn Machine>>;

impl Site {
    /// Connects to these hosts of the cluster file, omitting unreachable ones that may be skipped.
    pub async fn connect_without(
        &self,
        cluster: &Cluster,
        hosts: &[&Host],
        options: &ConnectOptions,
        left_out: &mut FailedHosts,
        events: &Events,
    ) -> Result<Hosts, JobError> {
        let (reached, mut failures) = self.reach_telling(cluster, hosts, options, events).await?;
        for (host, error) in &failures {
            if left_out.may_skip(host) {
                left_out.skip(host, &reason(host, error), events);
            }
        }
        failures.retain(|host, _| !left_out.may_skip(host));
        if failures.is_empty() {
            return Ok(reached);
        }
        Err(unreachable(failures.into_values().collect(), hosts.len()))
    }

    /// Connects to every host of the cluster file, and reports progress; see [`Site::reach`].
    pub async fn reach_all(
        &self,
        cluster: &Cluster,
        options: &ConnectOptions,
        events: &Events,
    ) -> Result<(Hosts, BTreeMap<String, MachineError>), JobError> {
        self.reach_telling(cluster, &cluster.spec.hosts.iter().collect::<Vec<_>>(), options, events).await
    }

    async fn reach_telling(
        &self,
        cluster: &Cluster,
        hosts: &[&Host],
        options: &ConnectOptions,
        events: &Events,
    ) -> Result<(Hosts, BTreeMap<String, MachineError>), JobError> {
        let title =
            if hosts.len() == 1 { "Connect to 1 host".to_owned() } else { format!("Connect to {} hosts", hosts.len()) };
        let started = std::time::Instant::now();
        events.emit(Event::PhaseStarted { name: "connect".into(), title: title.clone() });
        let (reached, failures) = self.reach(cluster, hosts, options).await?;
        if failures.is_empty() {
            events.emit(Event::PhaseDone { name: "connect".into(), title, seconds: started.elapsed().as_secs_f64() });
        }
        Ok((reached, failures))
    }

    /// Connects to these hosts. Returns the sessions by name, and the errors of the unreachable hosts.
    ///
    /// Fails before contacting any host if the OpenSSH client configuration is unreadable.
    pub async fn reach(
        &self,
        cluster: &Cluster,
        hosts: &[&Host],
        options: &ConnectOptions,
    ) -> Result<(Hosts, BTreeMap<String, MachineError>), JobError> {
        let policy = match (options.accept_new_host_keys, &options.ask) {
            (true, _) => HostKeyPolicy::AcceptNew,
            (false, Some(ask)) => HostKeyPolicy::Ask(ask.clone()),
            (false, None) => HostKeyPolicy::Refuse,
        };
        let home = std::env::home_dir();
        let config = ssh_config(&options.ssh_config, home.as_deref())?;
        let own = Vec::from_iter(home.as_ref().map(|home| home.join(".ssh/known_hosts")));
        // With an explicit file, the user's own may have outdated keys of hosts that were reinstalled since.
        let (read, vouching) = match &options.known_hosts {
            Some(path) => (vec![path.clone()], own),
            None => (own, Vec::new()),
        };
        let known_hosts = KnownHosts::new(read, self.known_hosts(), policy).vouched_by(vouching);
        let known_hosts = if options.known_hosts.is_some() { known_hosts.keeping_named() } else { known_hosts };
        let known_hosts = Arc::new(match options.moved {
            true => known_hosts.of_moved_hosts(options.known_hosts.clone()),
            false => known_hosts,
        });
        let login = SshOptions::from_env();
        let user =
            ["LOGNAME", "USER"].into_iter().find_map(|name| std::env::var(name).ok().filter(|user| !user.is_empty()));
        let routes = Routes::of(cluster, &config, home.as_deref(), user.as_deref());
        let (own, others): (Vec<&Host>, Vec<&Host>) = hosts.iter().partition(|host| host.is_local());
        let targets: Vec<_> = others.iter().map(|host| (host.name.clone(), routes.target(host))).collect();
        let sessions: Vec<(String, Result<Session, MachineError>)> = futures::stream::iter(targets)
            .map(|(name, target)| {
                let (known_hosts, login) = (known_hosts.clone(), login.clone());
                async move {
                    let session = match target {
                        Ok(target) => Session::connect(&target, &known_hosts, &login).await,
                        Err(error) => Err(error),
                    };
                    (name, session)
                }
            })
            .buffer_unordered(options.concurrency)
            .collect()
            .await;
        let mut reached = Hosts::new();
        let mut failures = BTreeMap::new();
        for host in own {
            match ThisMachine::look().shell(host) {
                Ok(shell) => drop(reached.insert(host.name.clone(), Arc::new(shell))),
                Err(error) => drop(failures.insert(host.name.clone(), error)),
            }
        }
        for (name, session) in sessions {
            match session {
                Ok(session) => {
                    reached.insert(name, Arc::new(session));
                }
                Err(error) => {
                    failures.insert(name, error);
                }
            }
        }
        Ok((reached, failures))
    }
}

/// A site with open sessions. No other run can work on it until this is dropped.
pub struct Connected {
    pub command: Command,
    /// The name of the cluster.
    pub cluster: String,
    pub site: Site,
    /// The hosts with a session.
    pub hosts: Hosts,
    /// Unreachable hosts, for a command that takes no leases.
    pub unreached: BTreeMap<String, MachineError>,
    /// The facts of each host.
    pub facts: BTreeMap<String, Facts>,
    /// Hosts that the command skips.
    pub left_out: FailedHosts,
    pub connect: ConnectOptions,
    pub events: Events,
    /// The paths of kk's records on the hosts.
    pub places: RecordPaths,
    // Dropped before the site lock.
    pub leases: Leases,
    pub _lock: SiteLock,
}

impl Connected {
    /// Returns the facts of the hosts that an installation of this extent affects.
    pub fn facts_within(&self, extent: InstallExtent, cluster: &Cluster) -> BTreeMap<String, Facts> {
        let hosts = extent.hosts(cluster).into_iter();
        let known = hosts.filter_map(|host| self.facts.get_key_value(&host.name));
        known.map(|(host, facts)| (host.clone(), facts.clone())).collect()
    }

    /// What a plan would change on the hosts as they are now.
    pub async fn would_change(&self, plan: &Plan) -> Result<Preview, JobError> {
        Ok(Preview::new(plan, &self.survey(plan).await?))
    }

    /// The same without the contents of files, for a plan with new certificates: they differ in every run.
    pub async fn would_replace(&self, plan: &Plan) -> Result<Preview, JobError> {
        let mut survey = self.survey(plan).await?;
        for finding in survey.steps.values_mut().flatten() {
            if let PartFinding::Differs(change) = finding {
                *change = None;
            }
        }
        Ok(Preview::new(plan, &survey))
    }

    /// Asks the hosts which parts of a plan are already in place. Does not ask a registry.
    pub async fn survey(&self, plan: &Plan) -> Result<Survey, JobError> {
        Ok(survey(plan, &self.hosts, &self.places, self.limits()).await?)
    }

    pub fn limits(&self) -> ConcurrencyLimits {
        ConcurrencyLimits { hosts: self.connect.concurrency, ..ConcurrencyLimits::default() }
    }
}

impl From<RunError> for JobError {
    fn from(error: RunError) -> Self {
        let kind = match &error {
            RunError::Failed { .. } => Kind::Host,
            RunError::Interrupted { .. } => Kind::Interrupted,
            RunError::Plan { .. } | RunError::Journal { .. } => Kind::Internal,
        };
        let mut report = JobError::new(kind, error.to_string()).details(error.details());
        report.hints = error.hints();
        report.source = match error {
            RunError::Journal { source, .. } => Some(Box::new(source)),
            _ => None,
        };
        report
    }
}

fn ssh_config(file: &ConfigFile, home: Option<&Path>) -> Result<SshConfig, JobError> {
    let read = match (file, home) {
        (ConfigFile::Named(path), home) => SshConfig::read(path, home),
        (ConfigFile::Home, Some(home)) => SshConfig::of_home(home),
        (ConfigFile::Home, None) | (ConfigFile::None, _) => Ok(SshConfig::default()),
    };
    read.map_err(|error| {
        JobError::new(Kind::File, error.to_string())
            .hint("name another file with --ssh-config, or use `--ssh-config none`")
    })
}

/// Builds one error for all unreachable hosts. No host has been changed at that point.
fn unreachable(failures: Vec<MachineError>, all: usize) -> JobError {
    let mut error =
        JobError::new(Kind::Host, format!("{} of {all} hosts cannot be reached; nothing was changed", failures.len()));
    let mut lines: Vec<String> = failures.iter().map(MachineError::chain).collect();
    lines.sort();
    let mut hints: Vec<String> = failures.iter().filter_map(|failure| failure.hint().map(str::to_owned)).collect();
    hints.sort();
    hints.dedup();
    error.details = lines;
    error.hints = hints;
    error
}

/// Formats an error and its causes on one line, for a text that already names the host.
pub fn reason(host: &str, error: &MachineError) -> String {
    let text = error.chain();
    text.strip_prefix(&format!("{host}: ")).unwrap_or(&text).to_owned()
}
