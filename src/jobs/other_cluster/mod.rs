//! Clusters that `kk` did not install, identified by a kubeconfig. kubectl and Helm run on this machine instead of a control plane, with
//! the permissions of the kubeconfig and the user. The site directory is next to the kubeconfig.

mod programs;

use std::path::{Path, PathBuf};

use crate::apiserver::{ApiAccess, KubeconfigError};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::files;
use crate::install::release::Tools;
use crate::site::Site;
pub use programs::ClientPrograms;

/// The cluster that a command targets.
#[derive(Clone, Debug)]
pub enum WhichCluster {
    /// A cluster that `kk` installed, given by its cluster file.
    File(PathBuf),
    /// Any other cluster, given by its kubeconfig.
    Kubeconfig(PathBuf),
}

impl WhichCluster {
    /// Reads the cluster definition from its file.
    pub fn read(&self) -> Result<Cluster, JobError> {
        match self {
            Self::File(path) => files::cluster(path),
            Self::Kubeconfig(path) => of_kubeconfig(path),
        }
    }

    /// Returns the path of the cluster file or kubeconfig.
    pub fn path(&self) -> &Path {
        match self {
            Self::File(path) | Self::Kubeconfig(path) => path,
        }
    }
}

fn of_kubeconfig(path: &Path) -> Result<Cluster, JobError> {
    let refused = |reason: KubeconfigError| {
        let message = format!("the kubeconfig {} cannot be used", path.display());
        JobError::new(Kind::File, message).because(reason).hint(
            "kk connects to the API server and to nothing else. A kubeconfig with the token of a ServiceAccount always works",
        )
    };
    let access = ApiAccess::read(path).map_err(refused)?;
    if access.proxy.is_some() {
        return Err(refused(KubeconfigError::Unsupported("it names a proxy-url, and kk uses no proxy")));
    }
    // Scripts run in other directories.
    let path = std::path::absolute(path)
        .map_err(|source| JobError::internal(format!("cannot find the directory of {}", path.display()), source))?;
    Ok(Cluster::of_kubeconfig(name_of(&access.server), path))
}

/// Derives a cluster name from the API server address, because names in kubeconfigs are often not unique.
fn name_of(server: &str) -> String {
    let place = server.trim_start_matches("https://").to_ascii_lowercase();
    let letter = |letter: char| if letter.is_ascii_alphanumeric() || letter == '.' { letter } else { '-' };
    let name: String = place.chars().map(letter).take(200).collect();
    name.trim_matches(['-', '.']).to_owned()
}

/// Returns the tools with which local scripts access the cluster.
pub fn tools(cluster: &Cluster, site: &Site, programs: &ClientPrograms) -> Result<Tools, JobError> {
    let folder = site.helm_folder()?;
    let text = |path: &Path| path.display().to_string();
    let user = rustix::process::geteuid().as_raw();
    Ok(Tools::with_kubeconfig(
        &text(&cluster.path),
        &text(&programs.kubectl),
        &text(&programs.helm),
        &text(&folder),
        user,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clusters_are_named_by_their_api_servers() {
        let names =
            ["https://API.example.com:6443", "https://[2001:db8::1]:6443", "https://hub.example/k8s/clusters/c-1"];
        let names = names.map(name_of);
        assert_eq!(names, ["api.example.com-6443", "2001-db8--1--6443", "hub.example-k8s-clusters-c-1"]);
    }

    #[test]
    fn a_kubeconfig_that_leads_elsewhere_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("config");
        let read = |cluster: &str, user: &str| {
            let text = format!(
                "clusters: [{{name: a, cluster: {{server: 'https://192.0.2.11:6443', certificate-authority-data: Y2E={cluster}}}}}]\n\
                 users: [{{name: a, user: {{{user}}}}}]\ncontexts: [{{name: a, context: {{cluster: a, user: a}}}}]\n"
            );
            std::fs::write(&path, text).unwrap();
            WhichCluster::Kubeconfig(path.clone()).read().map_err(|error| {
                std::error::Error::source(&*error.source.unwrap()).map_or_else(String::new, ToString::to_string)
            })
        };
        let cluster = read("", "token: hush").unwrap();
        assert!(cluster.is_of_kubeconfig());
        assert_eq!((cluster.name.as_str(), cluster.path), ("192.0.2.11-6443", path.clone()));
        assert_eq!(cluster.spec.hosts.len(), 1);
        assert!(read(", proxy-url: 'http://192.0.2.9:3128'", "token: hush").is_err());
        assert!(read("", "exec: {command: login}").is_err());
    }
}
