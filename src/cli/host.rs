//! `kk host …`: what a run calls on the hosts themselves. Hidden: nobody else calls it.

use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;

use clap::Subcommand;

use super::{Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::{host, registry_proxy};
use crate::ui;

/// What kk runs on hosts itself: copies of files between them, and the proxy for Docker
#[derive(Subcommand, Debug)]
pub enum HostCommand {
    Fetch(HostFetchArgs),
    Probe(HostProbeArgs),
    RegistryProxy(HostRegistryProxyArgs),
    Serve(HostServeArgs),
}

pub fn run(command: HostCommand) -> Result<(), JobError> {
    match command {
        HostCommand::Fetch(args) => fetch(args),
        HostCommand::Probe(args) => probe(args),
        HostCommand::RegistryProxy(args) => registry_proxy(args),
        HostCommand::Serve(args) => serve(args),
    }
}

/// Fetch one file from another host and check it while it arrives; the token comes on standard input
#[derive(clap::Args, Debug)]
pub struct HostFetchArgs {
    /// Where the other host serves
    #[arg(long, value_name = "ADDRESS:PORT")]
    from: SocketAddr,
    /// SHA-256 of the file, 64 hex digits
    #[arg(long, value_name = "HEX")]
    sha256: String,
    /// Size of the file in bytes
    #[arg(long, value_name = "BYTES")]
    size: u64,
    /// Where it goes
    #[arg(long, value_name = "FILE")]
    to: PathBuf,
}

fn fetch(args: HostFetchArgs) -> Result<(), JobError> {
    host::fetch(host::FetchOptions { from: args.from, sha256: args.sha256, size: args.size, to: args.to })
}

/// Answer the checks of the pod network, or run them; runs in probe pods
#[derive(clap::Args, Debug)]
pub struct HostProbeArgs {
    /// What to check, as JSON; without it, answer the checks of other pods
    request: Option<String>,
}

fn probe(args: HostProbeArgs) -> Result<(), JobError> {
    host::probe(args.request.as_deref())?.map_or(Ok(()), |answer| ui::print_json(&answer))
}

/// Answer Docker's pulls from the registries that containerd would ask; runs on nodes with Docker
#[derive(clap::Args, Debug)]
pub struct HostRegistryProxyArgs {
    /// Address and port to listen on
    #[arg(long, value_name = "ADDRESS")]
    listen: SocketAddr,
    /// containerd's directory with a hosts.toml for each registry
    #[arg(long, value_name = "DIR")]
    hosts: PathBuf,
    /// Directory for the proxy's CA, and for the file with Docker's environment
    #[arg(long, value_name = "DIR")]
    state: PathBuf,
    /// Host that a registry may lead to, such as its blob store; can be repeated
    #[arg(long, value_name = "HOST")]
    allow_host: Vec<String>,
}

fn registry_proxy(args: HostRegistryProxyArgs) -> Result<(), JobError> {
    let context = Context::new(OutputFormat::Text)?;
    let HostRegistryProxyArgs { listen, hosts, state, allow_host: allowed } = args;
    let options = registry_proxy::RegistryProxyOptions { listen, hosts, state, allowed };
    context.runtime.block_on(registry_proxy::run(&options, context.events.clone()))
}

/// Serve the files of a directory, by their digests, to other hosts; the token comes on standard input
#[derive(clap::Args, Debug)]
pub struct HostServeArgs {
    /// Directory with the files
    #[arg(long, value_name = "DIR")]
    folder: PathBuf,
    /// Address to listen on; the system chooses the port
    #[arg(long, value_name = "ADDRESS")]
    listen: IpAddr,
    /// File that the port is written to
    #[arg(long, value_name = "FILE")]
    tell: PathBuf,
}

fn serve(args: HostServeArgs) -> Result<(), JobError> {
    host::serve(host::ServeOptions { folder: args.folder, listen: args.listen, tell: args.tell })
}
