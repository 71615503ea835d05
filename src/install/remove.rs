//! Uninstallation: removes what kk put on hosts, and nothing else.

use super::concern::ConcernHosts;
use super::concerns::{self, data_folders, leaves};
use super::etcd::{self, members};
use super::{docker, endpoint, folders, kubekey, os, runtime, service_route};
use crate::cluster::{Cluster, Host, Role};
use crate::host::part::{Absent, FileBlock, Part};
use crate::host::{Clearing, Step, quote, quote_all};

const END_CONTAINERS: &str = include_str!("end_containers.sh");

/// Stops the kubelet and every pod, then the runtime, and removes them with their data.
pub fn kubernetes(cluster: &Cluster) -> Step {
    // Delete kk's record of the node first, so that a partly cleaned host does not count as joined.
    let mut parts = vec![Part::Absent(Absent { path: "/var/lib/kk/kubernetes".into() })];
    parts.extend(super::kubernetes::no_timer());
    parts.extend([
        Part::stopped("kubelet.service"),
        virtual_servers(),
        tables(),
        // A plugin such as Calico queries the API before it releases a pod's network, and the API may be gone. The pod's sandbox then
        // remains, and is stopped with the containers below.
        Part::command(
            "Stop all pods",
            "! systemctl is-active --quiet containerd.service || [ -z \"$(crictl ps -q 2>/dev/null)\" ]",
            "for pod in $(crictl pods -q); do crictl stopp \"$pod\" >/dev/null 2>&1 || :; crictl rmp -f \"$pod\" >/dev/null 2>&1 || :; done",
        ),
    ]);
    // Stop in reverse order. Services that do not exist are skipped.
    parts.extend(runtime::docker::SERVICES.iter().rev().map(|name| Part::stopped(format!("{name}.service"))));
    let end_containers = |call: &str| {
        let data = quote((runtime::docker::DATA.path)(cluster).trim_end_matches('/'));
        format!("kk_docker={data}\n{END_CONTAINERS}{call}")
    };
    parts.extend([
        runtime::docker::no_earlier_docker(),
        Part::stopped("containerd.service"),
        Part::command(
            "Stop remaining containers and unmount their file systems",
            end_containers("kk_containers_are_gone"),
            end_containers("kk_end_containers"),
        ),
        runtime::docker::no_client(),
        network(cluster),
    ]);
    parts.extend(endpoint::address_gone(cluster));
    // If an earlier kk left no mark, the runtime's configuration shows whose data it is.
    parts.extend(emptied(cluster, ConcernHosts::Nodes));
    parts.extend(absent(&leaves(ConcernHosts::Nodes, |concern| concern.leaves.paths)));
    parts.push(Part::command(
        "Remove empty directories",
        "[ -z \"$(find /etc/cni /opt/cni -maxdepth 0 -type d -empty 2>/dev/null)\" ]",
        "find /etc/cni /opt/cni -maxdepth 0 -type d -empty -delete",
    ));
    Step::new("remove/kubernetes", "Remove Kubernetes and containerd", parts)
}

/// Stops the kubelet, which would otherwise register its node again after a restart.
pub fn kubelet() -> Step {
    // If this is interrupted, a later create treats the host as partly joined and joins it again.
    let forgotten = Part::Absent(Absent { path: super::kubernetes::JOINED.into() });
    Step::new("remove/kubelet", "Stop the kubelet", vec![forgotten, Part::stopped("kubelet.service")])
}

/// Stops etcd and its timer, and removes it with its data. Snapshots are kept unless `all` is set.
pub fn etcd(cluster: &Cluster, all: bool) -> Step {
    let settings = &cluster.spec.etcd;
    let mut parts =
        vec![Part::stopped("etcd-backup.timer"), Part::stopped("etcd-backup.service"), Part::stopped("etcd.service")];
    parts.extend(emptied(cluster, ConcernHosts::Etcd));
    parts.extend(absent(&leaves(ConcernHosts::Etcd, |concern| concern.leaves.paths)));
    parts.push(members::forgotten());
    parts.extend(absent(&[&etcd::script_path(&settings.backup_script)]));
    parts.extend(emptied_of_kk(&settings.backup_script, "/kube-scripts"));
    if all {
        parts.push(snapshots(cluster));
        parts.extend(emptied_of_kk(&settings.backup_dir, "/kube_etcd"));
    }
    Step::new("remove/etcd", "Remove etcd", parts)
}

/// Deletes only the cluster's snapshots, because the directory may be shared.
fn snapshots(cluster: &Cluster) -> Part {
    let folder = quote(cluster.spec.etcd.backup_dir.trim_end_matches('/'));
    let files = format!("{folder}/{}", etcd::snapshots_pattern(cluster));
    Part::command(
        "Remove the snapshots of etcd",
        format!("for file in {files}; do [ ! -e \"$file\" ] || exit 1; done\n[ ! -e {folder}/.lock ]"),
        format!("rm -f -- {files} {folder}/.lock {folder}/.scheduled.part"),
    )
}

/// Removes the directory if it is empty and has KubeKey's default name. Any other directory belongs to the user.
fn emptied_of_kk(folder: &str, name: &str) -> Option<Part> {
    let folder = folder.trim_end_matches('/');
    folder.ends_with(name).then(|| {
        Part::command(
            format!("Remove {folder} if it is empty"),
            format!(
                "[ -z \"$(find {0} -maxdepth 0 -type d -empty 2>/dev/null)\" ] || mountpoint -q {0}",
                quote(folder)
            ),
            format!("rmdir -- {}", quote(folder)),
        )
    })
}

/// Stops and removes the registry; with `data`, also its images, accounts and settings.
pub fn registry(cluster: &Cluster, data: bool) -> Step {
    // Stop in reverse order, because Harbor's containers run in Docker.
    let services = concerns::services(ConcernHosts::Registry);
    let mut parts: Vec<Part> = services.iter().rev().map(|name| Part::stopped(format!("{name}.service"))).collect();
    parts.push(docker::no_network());
    // Docker's directory contains only the registry's software, not its data.
    let folders =
        data_folders(ConcernHosts::Registry).into_iter().filter(|folder| data || folder.name == docker::DATA.name);
    parts.extend(folders.map(|folder| folders::emptied(cluster, folder)));
    parts.extend(absent(&leaves(ConcernHosts::Registry, |concern| concern.leaves.paths)));
    let title = if data { "Remove the registry and its images" } else { "Remove the registry" };
    Step::new("remove/registry", title, parts)
}

/// Removes kk's lines from system files, and kk's state from the host.
pub fn system(cluster: &Cluster, host: &Host, all: bool) -> Step {
    let keeps_registry = !all && cluster.has_role(&host.name, Role::Registry);
    let block =
        |marker: &str| Part::Block(FileBlock { path: "/etc/hosts".into(), marker: marker.into(), content: "".into() });
    let mut parts = vec![block("endpoint"), block("hosts"), kubekey::forgotten()];
    parts.extend(service_route::gone(cluster));
    parts.extend(super::application::schedule::remove(None));
    parts.extend(absent(&leaves(ConcernHosts::Every, |concern| concern.leaves.paths)));
    parts.extend((!keeps_registry).then(os::firewall::remove));
    parts.push(name_before());
    parts.extend([os::forgotten(), units_forgotten()]);
    // kk's state for the registry is kept as long as the registry is.
    parts.push(unmark_clearing());
    if !keeps_registry {
        parts.push(Part::Absent(Absent { path: crate::install::os::STATE.into() }));
    }
    Step::new("remove/system", "Restore the settings of the operating system", parts)
}

/// Makes systemd forget removed units. Otherwise a failed one would stay in `systemctl --failed` forever.
fn units_forgotten() -> Part {
    let scopes = [ConcernHosts::Every, ConcernHosts::Nodes, ConcernHosts::Etcd, ConcernHosts::Registry];
    let paths = scopes.into_iter().flat_map(|scope| leaves(scope, |concern| concern.leaves.paths));
    let units = paths
        .chain([super::kubernetes::RENEWAL])
        .filter_map(|path| path.strip_prefix("/etc/systemd/system/"))
        .filter(|name| !name.ends_with(".d"));
    let units = quote_all(units);
    Part::command(
        "Remove the units from systemd",
        format!(
            "for unit in {units}; do\n\
             [ \"$(systemctl show --property NeedDaemonReload --value \"$unit\")\" != yes ] || exit 1\n\
             [ -e \"/etc/systemd/system/$unit\" ] || ! systemctl is-failed --quiet \"$unit\" || exit 1\ndone"
        ),
        format!(
            "systemctl daemon-reload\nfor unit in {units}; do\n\
             [ -e \"/etc/systemd/system/$unit\" ] || systemctl reset-failed \"$unit\" 2>/dev/null || :\ndone"
        ),
    )
}

/// Restores the original hostname. kk's `/etc/hosts` entry is removed, and sudo hangs on a hostname that does not resolve.
fn name_before() -> Part {
    let file = crate::install::os::NAME_BEFORE;
    Part::command(
        "Restore the host's old name",
        format!("[ ! -s {file} ] || [ \"$(cat /proc/sys/kernel/hostname)\" = \"$(cat {file})\" ]"),
        format!("cat {file} > /etc/hostname && hostname \"$(cat {file})\""),
    )
}

fn tables_of_nodes() -> String {
    let tables = leaves(ConcernHosts::Nodes, |concern| concern.leaves.tables);
    tables.iter().map(|table| format!("table {table}")).collect::<Vec<_>>().join("\n")
}

/// Removes the IPVS virtual servers. Hosts rarely have ipvsadm, so kube-proxy does it while its container still runs.
fn virtual_servers() -> Part {
    let script = |call: &str| format!("{}{call}", include_str!("remove_tables.sh"));
    Part::command("Remove the virtual servers of IPVS", script("kk_servers_are_gone"), script("kk_remove_servers"))
}

/// Removes the nftables tables while the pods that can do so still run.
fn tables() -> Part {
    let script =
        |call: &str| format!("kk_tables={}\n{}{call}", quote(&tables_of_nodes()), include_str!("remove_tables.sh"));
    Part::command("Remove tables of nftables", script("kk_tables_are_gone"), script("kk_remove_tables"))
}

/// Removes the interfaces, chains and tables left by a network plugin or kube-proxy.
fn network(cluster: &Cluster) -> Part {
    let script = |call: &str| {
        format!(
            "kk_links={} kk_chains={} kk_sets={} kk_tables={} kk_routes={} kk_pods={}\n{}{call}",
            quote(&leaves(ConcernHosts::Nodes, |concern| concern.leaves.links).join(" ")),
            quote(&leaves(ConcernHosts::Nodes, |concern| concern.leaves.chains).join("|")),
            quote(&leaves(ConcernHosts::Nodes, |concern| concern.leaves.sets).join("|")),
            quote(&tables_of_nodes()),
            quote(&leaves(ConcernHosts::Nodes, |concern| concern.leaves.routes).join(" ")),
            quote(&cluster.spec.network.kube_pods_cidr.replace(',', " ")),
            include_str!("remove_network.sh"),
        )
    };
    Part::command("Remove the pods' network", script("kk_network_is_gone"), script("kk_remove_network"))
}

/// Empties the data directories of everything that hosts of this scope may have run.
fn emptied(cluster: &Cluster, scope: ConcernHosts) -> impl Iterator<Item = Part> {
    data_folders(scope).into_iter().map(|data| folders::emptied(cluster, data))
}

fn absent(paths: &[&str]) -> Vec<Part> {
    paths.iter().map(|path| Part::Absent(Absent { path: (*path).into() })).collect()
}

/// The marker file on a host that is being cleaned.
const MARK: &str = "/var/lib/kk/clearing";

/// Paths that exist as long as there is something to remove from a host.
const SOMETHING: &str = "/etc/kubernetes /etc/etcd /etc/systemd/system/kubelet.service /etc/systemd/system/etcd.service \
                         /var/lib/kk/etcd /var/lib/kk/kubernetes";

/// Marks the host as being cleaned by this command, before anything is removed. A host with nothing to clean is not marked.
///
/// Once the removal of etcd has begun, the host is unusable until the removal completes. An installation over the remains would find
/// members that etcd does not know, and wait for them.
pub fn mark_clearing(by: Clearing) -> Step {
    let word = by.word();
    let marked = Part::command(
        "Record that the host is being cleared",
        format!("[ \"$(cat {MARK} 2>/dev/null)\" = {word} ] || [ -z \"$(ls -d {SOMETHING} 2>/dev/null)\" ]"),
        format!("mkdir -p /var/lib/kk\necho {word} > {MARK}\nsync -- {MARK} || sync"),
    );
    Step::new("remove/begun", "Record that the host is being cleared", vec![marked])
}

/// Removes the marker of [`mark_clearing`] once the host is clean.
pub fn unmark_clearing() -> Part {
    Part::Absent(Absent { path: MARK.into() })
}
