//! `kk create cluster` without a cluster file: a complete cluster on the machine where `kk` runs. This module only writes the file; the
//! rest is a normal installation.

use std::net::IpAddr;
use std::path::{Path, PathBuf};

use crate::bundle::Inventory;
use crate::cluster::{Cluster, ContainerManager, Host, NetworkPlugin, OneMachine, names};
use crate::disk::DocumentKind;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::facts::{self, Facts};
use crate::host::here::{self, ThisMachine};
use crate::host::local::LocalShell;
use crate::jobs::bundle::open_bundle;
use crate::plan::{InstallExtent, suffice};
use crate::{files, say, yaml};

/// The cluster file that is written, and reused by the next run.
pub const FILE: &str = "cluster.yaml";
/// The default bundle name of `kk artifact export`.
const BUNDLE: &str = "kubekey-artifact.tar.gz";
/// The name for a machine that has no usable hostname.
const UNNAMED: &str = "node1";
/// The maximum number of files in the directory that are checked for a cluster file.
const LOOKED_AT: usize = 200;

/// The cluster options from the command line, used in place of a file.
#[derive(Clone, Debug, Default)]
pub struct NewClusterChoices {
    pub address: Option<IpAddr>,
    /// As given by the user: `v1.34.3`, `1.34.3`.
    pub version: Option<String>,
    pub container_manager: Option<ContainerManager>,
    pub local_storage: bool,
    /// Install neither monitoring nor logging.
    pub skip_addons: bool,
}

/// The inputs for the installation.
#[derive(Debug)]
pub struct PreparedMachine {
    pub cluster_file: PathBuf,
    /// The text of the cluster file, if it is not written to disk.
    pub draft: Option<String>,
    pub bundle: Vec<PathBuf>,
}

/// Finds the file of an earlier run, or writes one for this machine. With `keep` false, nothing is written.
pub async fn prepare(
    wishes: &NewClusterChoices,
    bundle: Vec<PathBuf>,
    keep: bool,
    events: &Events,
) -> Result<PreparedMachine, JobError> {
    let (cluster_file, beside) = (PathBuf::from(FILE), PathBuf::from(BUNDLE));
    let written = written_before(&cluster_file)?;
    let bundle = if bundle.is_empty() && beside.is_file() { vec![beside] } else { bundle };
    if let Some(cluster) = written {
        refuse_other_wishes(wishes, &cluster)?;
        return Ok(PreparedMachine { cluster_file, draft: None, bundle });
    }
    if bundle.is_empty() {
        return Err(no_bundle());
    }
    let here = ThisMachine::look();
    if !here.root {
        return Err(JobError::new(
            Kind::Preflight,
            "without a cluster file, kk installs a cluster on this machine, and must run as root",
        )
        .hint("run the same command with sudo, or name a cluster file for other hosts with -f"));
    }
    let inventory = open_bundle::open_bundle(&bundle)?.inventory().clone();
    let facts = facts::gather(&LocalShell::new("this machine")).await.map_err(|source| {
        JobError::new(Kind::Host, "this machine cannot be inspected; nothing was changed").because(source)
    })?;
    let machine = choose(wishes, &facts, here::is_container(), &inventory)?;
    let text = machine.text(FILE);
    files::refuse_unsupported(&parsed(&text)?)?;
    if keep {
        super::config::write(&cluster_file, &text, false)?;
    }
    events.emit(Event::Note { message: describe(&machine, keep) });
    if let Some(message) = lacks_monitoring(wishes, &machine) {
        events.emit(Event::Note { message });
    }
    Ok(PreparedMachine { cluster_file, draft: (!keep).then_some(text), bundle })
}

/// Returns the cluster from the file that an earlier run wrote here. Fails if there is a cluster file for other hosts: the user probably
/// means that one, and must specify it.
fn written_before(file: &Path) -> Result<Option<Cluster>, JobError> {
    if file.symlink_metadata().is_ok() {
        let cluster = files::cluster(file)?;
        return match cluster.spec.hosts.iter().any(Host::is_local) {
            true => Ok(Some(cluster)),
            false => Err(name_it(file)),
        };
    }
    let entries =
        std::fs::read_dir(".").map_err(|source| JobError::internal("this directory cannot be read", source))?;
    let mut yaml: Vec<PathBuf> = entries
        .filter_map(|entry| Some(PathBuf::from(entry.ok()?.file_name())))
        .filter(|path| path.extension().is_some_and(|extension| extension == "yaml" || extension == "yml"))
        .collect();
    yaml.sort();
    let is_cluster = |path: &PathBuf| {
        yaml::read(path, DocumentKind::ClusterFile).is_ok_and(|source| source.kind() == Some("Cluster"))
    };
    match yaml.into_iter().take(LOOKED_AT).find(is_cluster) {
        Some(other) => Err(name_it(&other)),
        None => Ok(None),
    }
}

fn name_it(file: &Path) -> JobError {
    let file = file.display();
    JobError::new(Kind::Usage, format!("name the cluster file with -f: this directory has {file}"))
        .hint("to install a cluster on this machine alone, run the command without -f in an empty directory")
}

fn no_bundle() -> JobError {
    JobError::new(Kind::Usage, "there is no bundle to install from: name one with -a FILE")
        .hint(
            "a machine with Internet access makes one: kk create manifest --with-kubernetes v1.35.4 --with-registry, then \
             kk artifact export -m manifest-sample.yaml",
        )
        .hint("to install other hosts than this machine, name a cluster file with -f; kk create config writes one")
}

/// From the second run on, the file is authoritative. Conflicting command line options are rejected rather than ignored.
fn refuse_other_wishes(wishes: &NewClusterChoices, cluster: &Cluster) -> Result<(), JobError> {
    let kubernetes = &cluster.spec.kubernetes;
    let other = |field: &str, has: &str, wanted: String| {
        (has != wanted).then(|| format!("{field} is {has}, and the command line says {wanted}"))
    };
    let address = cluster.spec.hosts.iter().find(|host| host.is_local()).map_or("", |host| host.internal_ipv4());
    let has_storage = cluster.spec.addons.iter().any(|addon| addon.name == "local-path");
    let differences: Vec<String> = [
        wishes
            .version
            .as_deref()
            .and_then(|wanted| other("spec.kubernetes.version", &kubernetes.version, with_v(wanted))),
        wishes.container_manager.and_then(|wanted| {
            other("spec.kubernetes.containerManager", kubernetes.container_manager.name(), wanted.to_string())
        }),
        wishes.address.and_then(|wanted| other("the host's address", address, wanted.to_string())),
        (wishes.local_storage && !has_storage).then(|| "spec.addons does not name local-path".to_owned()),
    ]
    .into_iter()
    .flatten()
    .collect();
    if differences.is_empty() {
        return Ok(());
    }
    let message = format!("{} of an earlier run conflicts with the command line", cluster.path.display());
    Err(JobError::new(Kind::Usage, message)
        .details(differences)
        .hint("change the file instead, and run the command without these flags"))
}

fn with_v(version: &str) -> String {
    if version.starts_with('v') { version.to_owned() } else { format!("v{version}") }
}

/// Chooses the cluster settings for this machine and bundle.
fn choose(
    wishes: &NewClusterChoices,
    facts: &Facts,
    container: bool,
    inventory: &Inventory,
) -> Result<OneMachine, JobError> {
    let mut machine = OneMachine {
        name: name_of(&facts.hostname),
        address: address(wishes, facts)?,
        machine_id: facts.machine_id.clone(),
        version: version(wishes, inventory)?,
        container_manager: wishes.container_manager.unwrap_or_default(),
        plugin: NetworkPlugin::default(),
        monitoring: !wishes.skip_addons && has_addon(inventory, "monitoring"),
        logging: !wishes.skip_addons && has_addon(inventory, "logging"),
        local_storage: wishes.local_storage,
        cgroup_1: facts.cgroup == 1,
        container,
    };
    machine.plugin = plugin(&machine, inventory)?;
    Ok(machine)
}

fn name_of(hostname: &str) -> String {
    let name = hostname.to_lowercase();
    let usable = names::is_dns_name(&name) && names::is_object_name(&name) && !names::is_loopback(&name);
    if usable { name } else { UNNAMED.into() }
}

/// Returns the address at which other hosts reach this machine.
fn address(wishes: &NewClusterChoices, facts: &Facts) -> Result<IpAddr, JobError> {
    let usable = usable(facts);
    if let Some(wanted) = wishes.address {
        let is_here = facts.addresses.iter().any(|found| found.address.parse() == Ok(wanted));
        let all = || facts.outer_addresses().map(|found| format!("{} ({})", found.address, found.interface));
        return match is_here {
            true => Ok(wanted),
            false => {
                Err(JobError::new(Kind::Usage, format!("this machine does not have the address {wanted}"))
                    .details(all()))
            }
        };
    }
    match usable.as_slice() {
        [(_, only)] => Ok(*only),
        [] => Err(JobError::new(
            Kind::Preflight,
            "this machine has no IPv4 address that other hosts could reach; nothing was changed",
        )
        .hint("give a network interface an address, or name one with --address")),
        several => Err(JobError::new(
            Kind::Preflight,
            "this machine has several addresses and no default route; nothing was changed",
        )
        .details(several.iter().map(|(interface, address)| format!("{address} ({interface})")))
        .hint("choose the one that other hosts reach, with --address")),
    }
}

/// Returns the first address of the default route's interface or, without a default route, all candidate addresses.
fn usable(facts: &Facts) -> Vec<(&str, IpAddr)> {
    let outer = facts.outer_addresses().filter_map(|found| {
        let address: IpAddr = found.address.parse().ok()?;
        let is_link_local = matches!(address, IpAddr::V4(address) if address.is_link_local());
        (address.is_ipv4() && !is_link_local).then_some((found.interface.as_str(), address))
    });
    let all: Vec<(&str, IpAddr)> = outer.collect();
    let default = facts.default_interface.as_deref();
    match all.iter().find(|(interface, _)| Some(*interface) == default) {
        Some(first) => vec![*first],
        None => all,
    }
}

fn version(wishes: &NewClusterChoices, inventory: &Inventory) -> Result<String, JobError> {
    if let Some(wanted) = &wishes.version {
        let wanted = with_v(wanted);
        super::config::check_version(&wanted)?;
        return Ok(wanted);
    }
    match inventory.versions("kubeadm").as_slice() {
        [only] => Ok((*only).to_owned()),
        [] => Err(JobError::new(Kind::Bundle, "the bundle does not contain Kubernetes")),
        several => Err(JobError::new(
            Kind::Usage,
            format!("the bundle contains several Kubernetes versions: {}", several.join(", ")),
        )
        .hint("choose one with --with-kubernetes")),
    }
}

fn has_addon(inventory: &Inventory, name: &str) -> bool {
    let path = format!("files/addons/{name}.yaml");
    inventory.files.iter().any(|file| file.entry.path == path)
}

/// Returns the network plugin in the bundle. If there is none, returns the default, and the bundle check then reports what is missing.
fn plugin(machine: &OneMachine, inventory: &Inventory) -> Result<NetworkPlugin, JobError> {
    let lacks = |plugin: NetworkPlugin| -> Result<usize, JobError> {
        let machine = OneMachine { plugin, monitoring: false, logging: false, local_storage: false, ..machine.clone() };
        let arch = inventory.arches.first().cloned().unwrap_or_default();
        Ok(suffice::missing(InstallExtent::Cluster, &parsed(&machine.text(FILE))?, inventory, |_| arch.clone()).len())
    };
    let default = NetworkPlugin::default();
    if lacks(NetworkPlugin::Flannel)? < lacks(default)? {
        return Ok(NetworkPlugin::Flannel);
    }
    // Cilium is an addon, so the cluster's own images do not reveal it.
    let cilium = lacks(default)? > 0 && has_addon(inventory, "cilium");
    Ok(if cilium { NetworkPlugin::Cilium } else { default })
}

/// Parses a generated cluster file.
fn parsed(text: &str) -> Result<Cluster, JobError> {
    files::drafted(Path::new(FILE), text)
}

fn describe(machine: &OneMachine, written: bool) -> String {
    let (name, address, version) = (&machine.name, machine.address, &machine.version);
    match written {
        true => say!(
            "Wrote {file}: Kubernetes {version} on this machine, {name} at {address}. To install with other settings, edit \
             it and run the command again.",
            file = FILE,
            version,
            name,
            address
        ),
        false => say!(
            "Kubernetes {version} on this machine, {name} at {address}. Without --dry-run, kk writes {file} for it.",
            version,
            name,
            address,
            file = FILE
        ),
    }
}

fn lacks_monitoring(wishes: &NewClusterChoices, machine: &OneMachine) -> Option<String> {
    let lacks = !machine.monitoring && !wishes.skip_addons;
    lacks.then(|| say!("The bundle has no monitoring. kk create manifest --with-addons monitoring packs it."))
}
