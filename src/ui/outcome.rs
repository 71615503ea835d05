//! The closing messages of commands that change a cluster: the resulting state, and what to do next.

use std::path::Path;

use crate::change::ShownPlan;
use crate::install::monitoring::CONSOLE_IN_CHINESE;
use crate::jobs::etcd::restore::RestoredEtcd;
use crate::jobs::init::InstalledRegistry;
use crate::jobs::installation::InstallationOptions;
use crate::language::{Language, message};
use crate::say;
use crate::site::summary::{ClusterSummary, WebPages};

pub fn plan(ShownPlan { changes, saved_in, .. }: &ShownPlan) -> String {
    let Some(file) = saved_in.as_deref().map(Path::display) else { return changes.clone() };
    changes.clone() + &say!("\nThis plan is saved in {file}; --plan {file} runs it.", file)
}

pub fn cluster(summary: &ClusterSummary) -> String {
    let (kubeconfig, file) = (summary.kubeconfig.display(), summary.cluster_file.display());
    let mut text = summary.tables.clone().unwrap_or_else(|error| say!("nodes cannot be listed: {error}\n", error));
    text +=
        &say!("\nkubeconfig   {kubeconfig}\nshow nodes   kubectl --kubeconfig {kubeconfig} get nodes\n", kubeconfig);
    text.extend(summary.pages.as_ref().map(web_pages));
    text + &say!("show state   kk status -f {file}\n", file)
}

pub fn web_pages(WebPages { monitoring, console, password, ca }: &WebPages) -> String {
    let (password, ca) = (password.display(), ca.display());
    let mut text = say!("monitoring   {monitoring}, as admin with the password in {password}\n", monitoring, password);
    if let Some(console) = console {
        let query = if Language::spoken() == Language::Chinese { CONSOLE_IN_CHINESE } else { "" };
        text += &say!("web console  {console}{query}, with the same login\n", console, query);
    }
    text + &say!(
        "read only    as viewer, with the password in monitoring-viewer.password beside it\n\
         certificate  browsers warn of it until they trust {ca}\n",
        ca
    )
}

/// `addons` still have the former addresses.
pub fn moved(summary: &ClusterSummary, addons: &[&str]) -> String {
    let mut text = cluster(summary);
    if !addons.is_empty() {
        text += &say!("\nThese addons still have the former addresses. An update needs the bundle:\n");
        text.extend(
            addons.iter().map(|addon| format!("kk addon apply {addon} -f {}\n", summary.cluster_file.display())),
        );
    }
    text
}

/// The flags that name the files of an installation.
fn file_flags(options: &InstallationOptions) -> String {
    let bundle: String = options.bundle.iter().map(|path| format!(" -a {}", path.display())).collect();
    format!("-f {}{bundle}", options.cluster_file.display())
}

pub fn hosts_prepared(options: &InstallationOptions) -> String {
    say!("continue     kk create cluster {files}\n", files = file_flags(options))
}

pub fn registry(registry: &InstalledRegistry, options: &InstallationOptions) -> String {
    let mut text = String::new();
    for access in &registry.instances {
        let mut name = access.host.clone();
        name.extend(access.address.map(|address| say!(" at {address}", address)));
        name.extend(access.username.as_ref().map(|account| say!(", account {account}", account)));
        text += &say!("registry     {name}\n", name);
    }
    if !text.is_empty() {
        text += &say!("CA           {ca}\n", ca = registry.ca.display());
        if !options.push_images {
            text += &say!("push images  kk artifact images push {files}\n", files = file_flags(options));
        }
        text +=
            &say!("nodes        pull on port {port}, with an account that cannot push\n", port = registry.node_port);
    }
    text + &hosts_prepared(options)
}

pub fn adopted(options: &InstallationOptions) -> String {
    say!(
        "The cluster is adopted. Show the differences to {file}, then apply them:\n\nkk apply {files} --dry-run\nkk apply {files}",
        file = options.cluster_file.display(),
        files = file_flags(options)
    )
}

/// `lines` are those of the cluster file that name the host.
pub fn node_deleted(name: &str, file: &Path, lines: &[String], gone: bool) -> String {
    let mut text =
        say!("{name} is no longer in the cluster. Remove it from {file} now:\n", name, file = file.display());
    text.extend(lines.iter().map(|line| format!("  {}\n", message(line))));
    text += &say!("Until then, kk create cluster and kk add nodes would add it again.");
    if gone {
        text += &say!(
            "\nIf {name} ever starts again, it does not know that it was removed: run kk delete node {name} again, without \
             --gone, before you remove its lines.",
            name
        );
    }
    text
}

pub fn etcd_restored(RestoredEtcd { data, time }: &RestoredEtcd) -> String {
    say!(
        "etcd is restored, and the cluster is ready.\nThe old data is on the members' hosts as {data}.before-restore-{time}, or as \
         before-restore-{time} in {data} where that is a mount point. Remove it when you no longer need it.",
        data,
        time
    )
}
