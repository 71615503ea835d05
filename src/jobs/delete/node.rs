//! `kk delete node`: removes one host from its cluster.

use std::path::PathBuf;
use std::time::Duration;

use super::leaving;
use crate::change::{Driver, Halt, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::install::kubernetes;
use crate::install::os::firewall::HostFirewall;
use crate::plan;
use crate::plan::leave::{self, Leaving};
use crate::run::Command;
use crate::site::{Connected, Site, live};
use crate::{files, say};

/// The options of `kk delete node`.
pub struct DeleteNodeOptions {
    pub name: String,
    pub cluster_file: PathBuf,
    /// The drain timeout.
    pub drain: Duration,
    /// Also delete pods that have no controller.
    pub force: bool,
    /// The host is permanently unreachable.
    pub gone: bool,
}

/// Removes the host and updates the others. Returns the lines of the cluster file that mention it.
pub async fn run(driver: &Driver, options: &DeleteNodeOptions) -> Result<Vec<String>, Halt> {
    let events = &driver.events;
    let (cluster, lines) = files::cluster_with_lines(&options.cluster_file, &options.name)?;
    files::refuse_unsupported(&cluster)?;
    leave::may_leave(&cluster, &options.name).map_err(|refusal| leaving::refused(&refusal))?;
    for message in leave::warnings(&cluster, &options.name) {
        events.emit(Event::Warning { message });
    }
    let after = cluster.without(&options.name);

    let reach = if options.gone { Reach::Only(after.spec.hosts.iter().collect()) } else { Reach::All };
    let connected = driver.connect(Command::DeleteNode, &cluster, Site::of_cluster(&cluster)?, reach).await;
    let connected = connected.map_err(|error| unreached(error, options))?;
    let Connected { site, hosts, facts, .. } = &connected;
    let lead = leaving::lead(&after, facts)?;
    let etcd = leaving::etcd(&after, hosts).await;
    // The pods on a lost host are already gone, and the API may not respond until the other hosts are pointed elsewhere.
    let pods = if options.gone { Vec::new() } else { leaving::pods(lead, &options.name, hosts).await? };
    let live = live::look(&after, &connected, live::SETTLING).await;
    if live.is_none() {
        let message = "The API does not answer, so kubeadm's configuration keeps the host until the next kk apply.";
        events.emit(Event::Warning { message: message.into() });
    }

    let fail = |source| JobError::new(Kind::File, "no plan can be made").because(source);
    let (authority, operator) = site.operators_keys()?;
    let kubeconfig = kubernetes::kubeconfig(&after, &authority, &operator).map_err(fail)?;
    let leaving = Leaving {
        cluster: &cluster,
        name: &options.name,
        gone: options.gone,
        force: options.force,
        drain: options.drain,
        lead,
        etcd: etcd.as_ref(),
        live: live.as_ref(),
        pods: &pods,
        firewalls: facts.iter().map(|(host, facts)| (host.clone(), HostFirewall::of(&after, facts))).collect(),
        templates: &site.templates()?,
        kubeconfig: Some((site.kubeconfig(), kubeconfig)),
    };
    leave::may_leave_now(&leaving).map_err(|refusal| leaving::refused(&refusal))?;
    let plan = plan::leave(&leaving).map_err(fail)?;
    if cluster.has_node(&options.name) {
        super::volumes::warn_about_volumes(&after, hosts, &options.name, events).await;
    }
    driver.run(&connected, Proposal::new([&plan], question(&cluster, options)).about(&options.name)).await?;
    if let Some(host) = cluster.host(&options.name).filter(|_| !options.gone) {
        leaving::tell_remains(&cluster, &[host], false, hosts, events).await;
    }
    Ok(lines)
}

/// Handles a connection error, which may concern the host that is being removed.
fn unreached(error: JobError, options: &DeleteNodeOptions) -> JobError {
    let named = format!("{}: ", options.name);
    if options.gone || !error.details.iter().any(|line| line.starts_with(&named)) {
        return error;
    }
    error.hint(format!("if {} is lost permanently, remove it from the cluster with --gone", options.name))
}

fn question(cluster: &Cluster, options: &DeleteNodeOptions) -> Question {
    let effects = match options.gone {
        true => say!("  nothing is changed on the host itself, because it is lost"),
        false => say!(
            "  its pods move to other nodes; their data on this node is lost\n  Kubernetes, containerd and etcd are removed from it \
             with their data"
        ),
    };
    let (host, name, roles) = (&options.name, &cluster.name, cluster.roles_of(&options.name).join(", "));
    Question::Required(say!(
        "This removes {host} ({roles}) from cluster {name}:\n{effects}\nDelete it?",
        host,
        roles,
        name,
        effects
    ))
}
