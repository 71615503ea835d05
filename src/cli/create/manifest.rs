//! `kk create manifest`

use std::path::PathBuf;

use crate::cli::{Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::create::{config, manifest};
use crate::ui;

/// Write a manifest for a highly available cluster, or for a running one
///
/// Lists the images that kubeadm needs for each version, and matching components. With --kubeconfig, it describes the
/// cluster's nodes and lists the images of all its pods. Versions in --with-kubernetes are added, for example for an
/// upgrade.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Name of the manifest
    #[arg(long, default_value = "sample")]
    name: String,
    /// File to write; - for standard output
    #[arg(short = 'f', long = "filename", value_name = "FILE", default_value = "manifest-sample.yaml")]
    filename: PathBuf,
    /// Kubernetes versions, separated by commas
    #[arg(long, value_name = "VERSION", value_delimiter = ',', required_unless_present = "kubeconfig")]
    with_kubernetes: Vec<String>,
    #[command(flatten)]
    pack: PackFlags,
    /// Read versions and images from the cluster of this kubeconfig
    #[arg(long, value_name = "FILE")]
    kubeconfig: Option<PathBuf>,
    /// Replace an existing file
    #[arg(long)]
    overwrite: bool,
}

/// What a manifest has beside Kubernetes.
#[derive(clap::Args, Debug)]
pub struct PackFlags {
    /// Also pack a registry: registry or harbor
    #[arg(long, value_name = "TYPE", num_args = 0..=1, default_missing_value = "registry")]
    with_registry: Option<String>,
    /// Network plugins to pack, separated by commas: calico, flannel or none
    #[arg(long, value_name = "PLUGIN", default_value = "calico,flannel")]
    network: String,
    /// Load balancer of the API servers to pack: haproxy, keepalived, kube-vip or none
    #[arg(long, value_name = "NAME", default_value = "haproxy")]
    load_balancer: String,
    /// Container runtime of the nodes to pack: containerd or docker
    #[arg(long, value_name = "NAME", default_value = "containerd")]
    runtime: String,
    /// Addons to pack with all that they need, separated by commas; kk addon catalogue lists them
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    with_addons: Vec<String>,
    /// Architectures of the hosts
    #[arg(long, value_name = "ARCH", value_delimiter = ',', default_value = "amd64")]
    arch: Vec<String>,
}

impl PackFlags {
    /// A manifest of this name, for these releases of Kubernetes and for what the cluster of the kubeconfig has.
    pub fn into_options(
        self,
        name: String,
        kubernetes: Vec<String>,
        kubeconfig: Option<PathBuf>,
    ) -> manifest::CreateManifestOptions {
        manifest::CreateManifestOptions {
            name,
            kubernetes,
            from: None,
            arches: self.arch,
            registry: self.with_registry,
            network: self.network,
            load_balancer: self.load_balancer,
            runtime: self.runtime,
            addons: self.with_addons,
            kubeconfig,
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(OutputFormat::Text)?;
    let options = args.pack.into_options(args.name, args.with_kubernetes, args.kubeconfig);
    let text = context.runtime.block_on(manifest::text(&options, &context.events))?;
    match args.filename.as_os_str() == "-" {
        true => ui::print_line(text.trim_end()),
        false => config::write(&args.filename, &text, args.overwrite),
    }
}
