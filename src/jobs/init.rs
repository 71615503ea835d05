//! `kk init os` and `kk init registry`: an installation that ends early. A later one finds done what was done here.

use super::installation::Installation;
pub use super::installation::{InstallationOptions, InstallationOutcome};
use super::registry::reach::open_tunnel;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::image::RegistryClient;
use crate::install::registry::{self, Instance};
use crate::language::Language;
use crate::plan::{self, InstallExtent};
use crate::run::Command;

/// Prepares the operating systems of all hosts, and brings nothing else there.
pub async fn os(options: InstallationOptions, events: Events) -> Result<InstallationOutcome, JobError> {
    let mut installation = Installation::begin(Command::InitOs, InstallExtent::Os, &options, &events).await?;
    installation.preflight()?;
    let mut plan = installation.with_inputs(plan::init_os)?;
    plan::scripts_before(&mut plan, &installation.cluster, &installation.scripts()?.pre_install);
    let (name, hosts) = (&installation.cluster.name, count(installation.cluster.spec.hosts.len()));
    let question = match Language::spoken() {
        Language::English => format!("Prepare the operating systems of the {hosts} of cluster {name}?"),
        Language::Chinese => format!("配置集群 {name} 所有主机的操作系统吗？"),
    };
    let mut outcome = installation.carry_out(plan, &question, &options.change).await?;
    if outcome.run.is_some() {
        outcome.text = go_on(&options);
    }
    Ok(outcome)
}

/// Installs the registry that the cluster file gives a host to, and pushes images if that was asked for.
pub async fn registry(options: InstallationOptions, events: Events) -> Result<InstallationOutcome, JobError> {
    let mut installation =
        Installation::begin(Command::InitRegistry, InstallExtent::Registry, &options, &events).await?;
    installation.preflight()?;
    let (plan, instances) = installation.with_inputs(|inputs| {
        let plan = plan::init_registry(inputs, options.push_images)?;
        Ok((plan, registry::instances(inputs.cluster, inputs.registry, inputs.keys)))
    })?;
    let question = question(&installation, options.push_images);
    let mut outcome = installation.carry_out(plan, &question, &options.change).await?;
    if outcome.run.is_some() {
        for instance in &instances {
            refuse_silence(instance.clone(), &installation).await?;
        }
        if !instances.is_empty() {
            outcome.text = stands(&installation, &instances, &options);
            let port = registry::port_for_nodes(&installation.cluster);
            outcome.text.push_str(&format!("nodes        pull on port {port}, with an account that cannot push\n"));
        }
        outcome.text += &go_on(&options);
    }
    Ok(outcome)
}

fn question(installation: &Installation, push_images: bool) -> String {
    let hosts: Vec<&str> = installation.cluster.registry_hosts().iter().map(|host| host.name.as_str()).collect();
    if Language::spoken() == Language::Chinese {
        let images = if push_images { "，并推送制品包里的镜像" } else { "" };
        return format!("在 {} 上安装集群 {} 的镜像仓库{images}吗？", hosts.join(", "), installation.cluster.name);
    }
    let images = if push_images { ", and push the bundle's images into it" } else { "" };
    format!("Install the registry of cluster {} on {}{images}?", installation.cluster.name, hosts.join(", "))
}

/// On its host the registry listens by now. What counts is that it takes the site's account from here, as for a push.
async fn refuse_silence(instance: Instance, installation: &Installation) -> Result<(), JobError> {
    let Instance { mut access, runs_on } = instance;
    let message = format!("the registry {} runs, but cannot be used from this machine", access.host);
    let failed = || {
        JobError::new(Kind::Host, message.clone())
            .hint("check the firewalls between this machine and the registry's port, then run the same command again")
    };
    let relay = open_tunnel(&mut access, runs_on.as_ref(), &installation.connected.hosts).await;
    let _relay = relay.map_err(|source| failed().because(source))?;
    let client = RegistryClient::new(&access).map_err(|source| failed().because(source))?;
    client.login().await.map_err(|source| failed().because(source))
}

fn stands(installation: &Installation, instances: &[Instance], options: &InstallationOptions) -> String {
    let mut text = String::new();
    for Instance { access, .. } in instances {
        let place = access.address.map(|address| format!(" at {address}")).unwrap_or_default();
        let account = access.username.as_ref().map(|name| format!(", account {name}")).unwrap_or_default();
        text.push_str(&format!("registry     {}{place}{account}\n", access.host));
    }
    text.push_str(&format!(
        "CA           {}\n",
        installation.connected.site.kept_certificate("registry-ca").0.display()
    ));
    if !options.push_images {
        text.push_str(&format!("push images  kk artifact images push {}\n", files_of(options)));
    }
    text
}

fn go_on(options: &InstallationOptions) -> String {
    format!("continue     kk create cluster {}\n", files_of(options))
}

/// The files as they were named.
fn files_of(options: &InstallationOptions) -> String {
    let bundle: String = options.bundle.iter().map(|path| format!(" -a {}", path.display())).collect();
    format!("-f {}{bundle}", options.cluster_file.display())
}

fn count(hosts: usize) -> String {
    if hosts == 1 { "1 host".to_owned() } else { format!("{hosts} hosts") }
}
