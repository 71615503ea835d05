//! `kk lease …`

use clap::Subcommand;

use super::Context;
use super::hosts::LookFlags;
use crate::error::JobError;
use crate::jobs::lease;
use crate::{say, ui};

/// Manage the leases that runs hold on hosts
#[derive(Subcommand, Debug)]
pub enum LeaseCommand {
    Break(LeaseBreakArgs),
}

pub fn run(command: LeaseCommand) -> Result<(), JobError> {
    match command {
        LeaseCommand::Break(args) => break_lease(args),
    }
}

/// Release the hosts of a cluster from another operator's killed run
///
/// A run that changes hosts holds a lease on them, which blocks other runs. A killed run cannot release its lease. This
/// command shows who holds it and what may be half done, and asks before it breaks it. It never breaks the lease of an
/// active run.
#[derive(clap::Args, Debug)]
pub struct LeaseBreakArgs {
    #[command(flatten)]
    pub look: LookFlags,
    /// Answer yes to every question
    #[arg(short = 'y', long)]
    pub yes: bool,
}

fn break_lease(args: LeaseBreakArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = lease::LeaseOptions {
        cluster_file: args.look.filename,
        confirm: ui::confirmation(args.yes),
        connect: args.look.hosts.into_options(),
    };
    let broken = context.runtime.block_on(lease::run(options, context.events.clone()))?;
    if context.json() {
        return ui::print_json(&broken);
    }
    let hosts: Vec<&str> = broken.hosts.keys().map(String::as_str).collect();
    match hosts.as_slice() {
        [] => ui::print_line(&say!("no run holds a host of this cluster")),
        hosts => {
            let hosts = hosts.join(", ");
            ui::print_line(&say!("released: {hosts}", hosts))
        }
    }
}
