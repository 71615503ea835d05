//! `kk delete node`: one host leaves its cluster.

use std::path::PathBuf;
use std::time::Duration;

use super::leaving;
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::install::kubernetes;
use crate::install::os::firewall::HostFirewall;
use crate::language::{Language, message};
use crate::plan::{self, leave, leave::Leaving};
use crate::run::{Command, RunSummary};
use crate::say;
use crate::site::{ChangeOptions, Claim, Connected, Site, live};

/// What the command was asked to do.
pub struct DeleteNodeOptions {
    pub name: String,
    pub cluster_file: PathBuf,
    /// How long emptying the node may take.
    pub drain: Duration,
    /// Delete pods too that nothing starts again elsewhere.
    pub force: bool,
    /// The host cannot be reached and never will be.
    pub gone: bool,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct DeleteNodeOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run, or what is left for the user to do.
    pub text: String,
}

/// Refuses what must not be, asks, takes the host out, lets the others follow.
pub async fn run(options: DeleteNodeOptions, events: Events) -> Result<DeleteNodeOutcome, JobError> {
    let (cluster, lines) = files::cluster_with_lines(&options.cluster_file, &options.name)?;
    files::refuse_unsupported(&cluster)?;
    leave::may_leave(&cluster, &options.name).map_err(|refusal| leaving::refused(&refusal))?;
    for message in leave::warnings(&cluster, &options.name) {
        events.emit(Event::Warning { message });
    }
    let after = cluster.without(&options.name);

    let site = Site::of_cluster(&cluster)?;
    let lock = site.lock(Command::DeleteNode)?;
    let reached = if options.gone { &after } else { &cluster };
    let hosts =
        site.connect(reached, &options.change.connect, &events).await.map_err(|error| unreached(error, &options))?;
    let connected = Claim::of(&cluster, &options.change).take(site, lock, hosts, &events).await?;
    let Connected { site, hosts, facts, .. } = &connected;
    let lead = leaving::lead(&after, facts)?;
    let etcd = leaving::etcd(&after, hosts).await;
    // Pods on a host that is gone are lost already, and the API may not answer before the others are led elsewhere.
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
        super::volumes::warn_about_volumes(&after, hosts, &options.name, &events).await;
    }
    let command = Command::DeleteNode.about(&options.name);
    let changes = connected.would_change(&plan);
    if let Some(text) = options.change.shown(command.clone(), &cluster, &[&plan], None, changes).await? {
        return Ok(DeleteNodeOutcome { run: None, text });
    }
    options.change.agree(&question(&cluster, &options))?;
    let run = connected.run(command).execute(&plan).await?;
    if let Some(host) = cluster.host(&options.name).filter(|_| !options.gone) {
        leaving::tell_remains(&cluster, &[host], false, hosts, &events).await;
    }
    Ok(DeleteNodeOutcome { run: Some(run), text: what_is_left(&options, &lines) })
}

/// A host that cannot be reached may be the one that is to leave.
fn unreached(error: JobError, options: &DeleteNodeOptions) -> JobError {
    let named = format!("{}: ", options.name);
    if options.gone || !error.details.iter().any(|line| line.starts_with(&named)) {
        return error;
    }
    error.hint(format!("if {} is lost permanently, remove it from the cluster with --gone", options.name))
}

/// What will be lost, by name.
fn question(cluster: &Cluster, options: &DeleteNodeOptions) -> String {
    let name = &options.name;
    if Language::spoken() == Language::Chinese {
        let (from, roles) = (&cluster.name, cluster.roles_of(name).join("、"));
        let what = match options.gone {
            true => "  主机已经无法使用，不在它上面执行任何操作",
            false => {
                "  它的 Pod 会迁移到其他节点，保存在本机的数据会丢失\n  删除它上面的 Kubernetes、containerd 和 etcd，以及它们的数据"
            }
        };
        return format!("将从集群 {from} 移除 {name}（{roles}）：\n{what}\n确定移除吗？");
    }
    let roles = cluster.roles_of(name).join(", ");
    let mut text = format!("This removes {name} ({roles}) from cluster {}:\n", cluster.name);
    if options.gone {
        text.push_str("  nothing is changed on the host itself, because it is lost\n");
    } else {
        text.push_str("  its pods move to other nodes; their data on this node is lost\n");
        text.push_str("  Kubernetes, containerd and etcd are removed from it with their data\n");
    }
    text.push_str("Delete it?");
    text
}

fn what_is_left(options: &DeleteNodeOptions, lines: &[String]) -> String {
    let (file, name) = (options.cluster_file.display(), &options.name);
    let mut text = say!("{name} is no longer in the cluster. Remove it from {file} now:\n", name, file);
    for line in lines {
        text.push_str(&format!("  {}\n", message(line)));
    }
    text.push_str(&say!("Until then, kk create cluster and kk add nodes would add it again."));
    if options.gone {
        text.push_str(&say!( "\nIf {name} ever starts again, it does not know that it was removed: run kk delete node {name} again, without \
             --gone, before you remove its lines.", name
        ));
    }
    text
}
