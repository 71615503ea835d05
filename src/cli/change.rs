//! What all commands that change a cluster share: their flags, and how their plan or their result is printed.

use std::path::PathBuf;

use serde::Serialize;

use super::hosts::HostFlags;
use super::{Context, OutputFlag};
use crate::change::{Driver, Halt, Intent, PlanFile};
use crate::error::JobError;
use crate::event::Event;
use crate::site::skipped_hosts;
use crate::ui;

/// The flags of every command that changes hosts and can say beforehand what it would do.
#[derive(clap::Args, Clone, Debug)]
pub struct ChangeFlags {
    /// Show the plan, and change nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Show the plan, save it in a file for approval, and change nothing
    #[arg(long, value_name = "FILE")]
    pub save_plan: Option<PathBuf>,
    /// Run only if the plan is the same as this saved plan
    #[arg(long, value_name = "FILE", conflicts_with_all = ["dry_run", "save_plan"])]
    pub plan: Option<PathBuf>,
    /// Answer yes to every question; failed checks still stop the command
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[command(flatten)]
    pub hosts: HostFlags,
    #[command(flatten)]
    pub output: OutputFlag,
}

/// The flags of a command that changes a cluster and needs nothing else to be said.
#[derive(clap::Args, Clone, Debug)]
pub struct ClusterChangeFlags {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub change: ChangeFlags,
}

/// The flag of every command that brings files of a bundle to hosts.
#[derive(clap::Args, Clone, Copy, Debug)]
pub struct PeersFlag {
    /// Upload every file to every host from this machine; do not copy files between hosts
    #[arg(long)]
    pub no_peers: bool,
}

/// The flag of every command that can do without some of its hosts.
#[derive(clap::Args, Clone, Copy, Debug)]
pub struct SkipFlag {
    /// Continue without workers that fail or cannot be reached, and list them at the end
    #[arg(long)]
    pub skip_failed_hosts: bool,
}

/// A changing command that is ready to run its job.
pub struct Change {
    pub context: Context,
    pub driver: Driver,
}

impl ChangeFlags {
    pub fn start(self) -> Result<Change, JobError> {
        let context = Context::new(self.output.output)?;
        let intent = match (self.plan, self.save_plan, self.dry_run) {
            (Some(approved), _, _) => Intent::RunSaved(PlanFile::new(approved)),
            (None, Some(path), _) => Intent::Save(path),
            (None, None, true) => Intent::Show,
            (None, None, false) => Intent::Run,
        };
        let driver = Driver::new(intent, ui::answers(self.yes), self.hosts.into_options(), context.events.clone());
        Ok(Change { context, driver })
    }
}

impl Change {
    pub fn peers(mut self, flag: PeersFlag) -> Self {
        self.driver.connect.peers = !flag.no_peers;
        self
    }

    pub fn skipping(mut self, flag: SkipFlag) -> Self {
        self.driver.skip_failed_hosts = flag.skip_failed_hosts;
        self
    }

    /// Runs a job that has no result.
    pub fn run(self, job: impl AsyncFnOnce(&Driver) -> Result<(), Halt>) -> Result<(), JobError> {
        self.run_then(job, |(), _| Ok(()))
    }

    /// Runs a job, and prints its result as text.
    pub fn run_and_print<T>(
        self,
        job: impl AsyncFnOnce(&Driver) -> Result<T, Halt>,
        text: impl FnOnce(T) -> String,
    ) -> Result<(), JobError> {
        self.run_then(job, |result, _| ui::print_line(text(result).trim_end()))
    }

    /// Runs a job, and prints its result as text or as JSON.
    pub fn run_and_report<T: Serialize>(
        self,
        job: impl AsyncFnOnce(&Driver) -> Result<T, Halt>,
        text: impl FnOnce(&T) -> String,
    ) -> Result<(), JobError> {
        self.run_then(job, |result, context| context.print(&result, text))
    }

    pub fn run_then<T>(
        self,
        job: impl AsyncFnOnce(&Driver) -> Result<T, Halt>,
        print: impl FnOnce(T, &Context) -> Result<(), JobError>,
    ) -> Result<(), JobError> {
        let Self { context, driver } = self;
        let result = context.runtime.block_on(job(&driver));
        let progress = driver.finish();
        match result {
            Err(Halt::Failed(error)) => return Err(error),
            Err(Halt::Shown(shown)) => {
                context.print(&shown.plan, |_| ui::outcome::plan(&shown).trim_end().to_owned())?
            }
            Ok(result) => {
                if let Some((command, run)) = progress.runs {
                    // The actions of an application run through one host, and name none.
                    let message = ui::summary(command, run.hosts.len().max(1), run.changed, run.seconds);
                    context.events.emit(Event::Note { message });
                }
                print(result, &context)?;
            }
        }
        skipped_hosts::verdict(&progress.left_out)
    }
}
