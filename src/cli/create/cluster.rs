//! `kk create cluster`

use std::net::IpAddr;
use std::path::PathBuf;

use crate::change::Driver;
use crate::cli::SiteArtifactFlag;
use crate::cli::change::{ChangeFlags, PeersFlag, SkipFlag};
use crate::cluster::ContainerManager;
use crate::error::{JobError, Kind};
use crate::jobs::create::cluster::{self, InstallVerb};
use crate::jobs::create::this_machine::{self, NewClusterChoices, PreparedMachine};
use crate::jobs::installation::InstallationOptions;
use crate::ui;

/// Install a cluster from a bundle onto bare hosts
///
/// Safe to run again: it changes only what differs, and continues an interrupted run. Without -f, it installs a cluster on
/// the machine where it runs, without SSH, and writes the cluster file cluster.yaml for it.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Cluster file; without it, kk installs a cluster on this machine
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: Option<PathBuf>,
    #[command(flatten)]
    pub how: HowFlags,
    #[command(flatten)]
    pub machine: MachineFlags,
    #[command(flatten)]
    pub peers: PeersFlag,
    #[command(flatten)]
    pub change: ChangeFlags,
}

/// What a cluster file would say of a cluster on this machine.
#[derive(clap::Args, Debug)]
pub struct MachineFlags {
    /// Without -f: address of this machine for other hosts, if it has several
    #[arg(long, value_name = "ADDRESS")]
    pub address: Option<IpAddr>,
    /// Without -f: Kubernetes version, if the bundle has several
    #[arg(long, value_name = "VERSION")]
    pub with_kubernetes: Option<String>,
    /// Without -f: container runtime, containerd or docker
    #[arg(long, value_name = "NAME", value_parser = container_manager)]
    pub container_manager: Option<ContainerManager>,
    /// Without -f: install the addon local-path, a default storage class
    #[arg(long)]
    pub with_local_storage: bool,
    /// Without -f: leave out monitoring and logging, which are installed if the bundle has them
    #[arg(long)]
    pub skip_install_addons: bool,
}

fn container_manager(name: &str) -> Result<ContainerManager, String> {
    let known = ContainerManager::ALL;
    let names = || known.iter().map(|one| one.name()).collect::<Vec<_>>().join(", ");
    known.iter().find(|one| one.name() == name).copied().ok_or_else(|| format!("supported: {}", names()))
}

impl MachineFlags {
    /// The flag that was given although a cluster file is there to say the same, with the place where it says so.
    fn beside_a_file(&self) -> Option<(&'static str, &'static str)> {
        let given = [
            (self.address.is_some(), "--address", "write it into the cluster file: spec.hosts"),
            (
                self.with_kubernetes.is_some(),
                "--with-kubernetes",
                "write the version into the cluster file: spec.kubernetes.version",
            ),
            (
                self.container_manager.is_some(),
                "--container-manager",
                "write it into the cluster file: spec.kubernetes.containerManager",
            ),
            (
                self.with_local_storage,
                "--with-local-storage",
                "name the addon local-path in the manifest and in spec.addons of the cluster file",
            ),
            (
                self.skip_install_addons,
                "--skip-install-addons",
                "remove spec.addons from the cluster file, and install the addons later with kk addon apply",
            ),
        ];
        given.into_iter().find(|(given, ..)| *given).map(|(_, flag, instead)| (flag, instead))
    }

    fn into_wishes(self) -> Result<NewClusterChoices, JobError> {
        let variable = std::env::var("KKLOCALIP").ok().filter(|text| !text.is_empty());
        let given = variable.map(|text| text.parse()).transpose().map_err(|source| {
            JobError::new(Kind::Usage, "KKLOCALIP must be an address of this machine").because(source)
        })?;
        Ok(NewClusterChoices {
            address: self.address.or(given),
            version: self.with_kubernetes,
            container_manager: self.container_manager,
            local_storage: self.with_local_storage,
            skip_addons: self.skip_install_addons,
        })
    }
}

/// What is installed, and from what.
#[derive(clap::Args, Debug)]
pub struct InstallFlags {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub how: HowFlags,
}

/// From what an installation is made, and how far it goes.
#[derive(clap::Args, Debug)]
pub struct HowFlags {
    #[command(flatten)]
    pub bundle: SiteArtifactFlag,
    /// Do not push images to the registry: it has them already
    #[arg(long)]
    pub skip_push_images: bool,
    /// Accept a bundle with a lower delivery number than this site has accepted before
    #[arg(long)]
    pub allow_downgrade: bool,
    /// Install missing packages, such as conntrack and socat, from the bundle
    #[arg(long)]
    pub with_packages: bool,
    #[command(flatten)]
    pub skip: SkipFlag,
}

impl InstallFlags {
    pub fn into_options(self) -> InstallationOptions {
        let bundle = self.how.bundle.artifact.clone();
        self.how.into_options(PreparedMachine { cluster_file: self.filename, draft: None, bundle })
    }
}

impl HowFlags {
    fn into_options(self, PreparedMachine { cluster_file, draft, bundle }: PreparedMachine) -> InstallationOptions {
        let Self { skip_push_images, allow_downgrade, with_packages, .. } = self;
        InstallationOptions {
            cluster_file,
            draft,
            bundle,
            push_images: !skip_push_images,
            allow_downgrade,
            with_packages,
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    let Args { filename, machine, how, peers, change } = args;
    if let Some(filename) = filename {
        return match machine.beside_a_file() {
            Some((flag, instead)) => {
                Err(JobError::new(Kind::Usage, format!("{flag} is for a cluster without a cluster file: {instead}")))
            }
            None => install(InstallVerb::CreateCluster, InstallFlags { filename, how }, peers, change),
        };
    }
    let (change, wishes) = (change.start()?.peers(peers).skipping(how.skip), machine.into_wishes()?);
    let job = async |driver: &Driver| {
        let prepared =
            this_machine::prepare(&wishes, how.bundle.artifact.clone(), driver.may_change(), &driver.events).await?;
        cluster::install(driver, InstallVerb::CreateCluster, &how.into_options(prepared)).await
    };
    change.run_and_print(job, |summary| ui::outcome::cluster(&summary))
}

/// What `kk create cluster`, `kk apply`, `kk add nodes` and `kk plan` share.
pub fn install(verb: InstallVerb, what: InstallFlags, peers: PeersFlag, change: ChangeFlags) -> Result<(), JobError> {
    let (change, options) = (change.start()?.peers(peers).skipping(what.how.skip), what.into_options());
    change.run_and_print(
        async |driver| cluster::install(driver, verb, &options).await,
        |summary| ui::outcome::cluster(&summary),
    )
}
