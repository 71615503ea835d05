//! The flags for the registry of a cluster that `kk` did not install.

use std::path::PathBuf;

use crate::jobs::app::registry::AppRegistryOptions;
use crate::jobs::artifact::images::push::NamedRegistry;

/// Where images are pushed to, and how nodes pull them.
#[derive(clap::Args, Clone, Debug)]
pub struct RegistryFlags {
    /// With --kubeconfig: registry that the nodes pull from, and a directory in it
    #[arg(long, value_name = "HOST[:PORT][/PATH]", requires = "kubeconfig")]
    pub registry: Option<String>,
    /// User name in the registry; without it, the credentials of docker login
    #[arg(long, value_name = "NAME", requires_all = ["registry", "password_file"])]
    pub username: Option<String>,
    /// File that contains only the password
    #[arg(long, value_name = "FILE", requires = "username")]
    pub password_file: Option<PathBuf>,
    /// User name with which pods pull images, if the nodes have no account for the registry
    #[arg(long, value_name = "NAME", requires_all = ["registry", "pull_password_file"])]
    pub pull_username: Option<String>,
    /// File that contains only the password for pulling
    #[arg(long, value_name = "FILE", requires = "pull_username")]
    pub pull_password_file: Option<PathBuf>,
    /// Use HTTP without TLS for the registry
    #[arg(long, requires = "registry", conflicts_with_all = ["ca_cert", "insecure"])]
    pub plain_http: bool,
    /// CA certificate of the registry, PEM
    #[arg(long, value_name = "FILE", requires = "registry", conflicts_with = "insecure")]
    pub ca_cert: Option<PathBuf>,
    /// Accept any certificate of the registry
    #[arg(long, requires = "registry")]
    pub insecure: bool,
    /// Another host that belongs to the registry, such as its token server; may be repeated
    #[arg(long, value_name = "HOST", requires = "registry")]
    pub allow_host: Vec<String>,
    /// Do not write the registry into the names of images: the nodes have mirrors that lead to it
    #[arg(long, requires = "kubeconfig")]
    pub keep_image_names: bool,
}

impl RegistryFlags {
    pub fn into_options(self) -> AppRegistryOptions {
        let registry = self.registry.map(|to| NamedRegistry {
            to,
            username: self.username,
            password_file: self.password_file,
            plain_http: self.plain_http,
            ca_cert: self.ca_cert,
            insecure: self.insecure,
            allowed_hosts: self.allow_host,
        });
        AppRegistryOptions {
            registry,
            keep_names: self.keep_image_names,
            pull: self.pull_username.zip(self.pull_password_file),
        }
    }
}
