//! `kk artifact packages …`

use std::path::PathBuf;

use clap::Subcommand;

use crate::cli::{Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::artifact::packages;
use crate::{quantity, say, ui};

/// Make package sets for the operating systems of hosts
#[derive(Subcommand, Debug)]
pub enum PackagesCommand {
    Build(Args),
}

/// Make a package set for hosts with the same operating system as this machine
///
/// Run it on a connected machine, or in a container, with the same distribution, release and architecture as the hosts.
/// It downloads conntrack, socat and other tools that Kubernetes needs, the packages that you name, and all
/// dependencies, with apt or dnf. Name the file in spec.operatingSystems of the manifest. kk create cluster
/// --with-packages installs from it.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Additional packages
    #[arg(value_name = "PACKAGE")]
    pub packages: Vec<String>,
    /// File to write
    #[arg(short = 'o', long, value_name = "FILE")]
    pub output: PathBuf,
    #[arg(long = "result-format", env = "KK_OUTPUT", hide = true, value_enum, default_value_t = OutputFormat::Text)]
    pub format: OutputFormat,
}

pub fn run(command: PackagesCommand) -> Result<(), JobError> {
    let PackagesCommand::Build(args) = command;
    let context = Context::new(args.format)?;
    let options = packages::PackagesOptions { packages: args.packages, output: args.output };
    let made = packages::build(&options, &context.events)?;
    if context.json() {
        return ui::print_json(&made);
    }
    let (path, packages, size) = (made.path.display(), made.packages, quantity::bytes(made.size));
    let told = say!("{path}: {packages} packages, {size}\n\nName it in the manifest:", path, packages, size);
    ui::print_line(&format!(
        "{told}\n\n  operatingSystems:\n    - arch: {}\n      type: linux\n      id: {}\n      version: \"{}\"\n      \
         repository: {{iso: {{localPath: {path}}}}}",
        made.arch, made.id, made.version,
    ))
}
