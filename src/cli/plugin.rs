//! `kk plugin …`: commands that others add.

use std::ffi::OsString;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use clap::{CommandFactory, Subcommand};

use super::{Cli, OutputFlag, OutputFormat};
use crate::error::{JobError, Kind};
use crate::jobs::plugin;
use crate::ui;

/// Show the commands added by executables named kk-*
///
/// `kk NAME` runs the executable kk-NAME from the PATH, with all arguments that follow.
#[derive(Subcommand, Debug)]
pub enum PluginCommand {
    List(PluginListArgs),
}

pub fn run(command: PluginCommand) -> Result<(), JobError> {
    match command {
        PluginCommand::List(args) => list(args),
    }
}

/// List the executables named kk-* in PATH
#[derive(clap::Args, Debug)]
pub struct PluginListArgs {
    /// Show names without directories
    #[arg(long)]
    name_only: bool,
    #[command(flatten)]
    output: OutputFlag,
}

fn list(args: PluginListArgs) -> Result<(), JobError> {
    let plugins = plugin::list(&plugin::search_path(), is_own);
    if args.output.output == OutputFormat::Json {
        return ui::print_json(&plugins);
    }
    if plugins.is_empty() {
        ui::note("No executable named kk-* was found in PATH.".into());
        return Ok(());
    }
    for plugin in plugins {
        let name = plugin.path.file_name().map(Path::new).filter(|_| args.name_only);
        ui::print_line(&name.unwrap_or(&plugin.path).display().to_string())?;
        if let Some(hidden_by) = plugin.hidden_by {
            ui::note(format!("{} is never run: {hidden_by} has the same name.", plugin.path.display()));
        }
    }
    Ok(())
}

/// Whether `kk` has a command of this name itself.
pub fn is_own(name: &str) -> bool {
    name == "help" || Cli::command().find_subcommand(name).is_some()
}

/// Replaces this process with the plugin that the command line names. Returns if it names none.
///
/// # Errors
/// The plugin exists but cannot be started.
pub fn run_in_place(arguments: &[OsString]) -> Result<(), JobError> {
    let words = arguments.get(1..).unwrap_or_default();
    let Some((program, taken)) = plugin::find(words, &plugin::search_path(), is_own) else { return Ok(()) };
    let source = Command::new(&program).args(&words[taken..]).exec();
    Err(JobError::new(Kind::Internal, format!("cannot start {}", program.display())).because(source))
}
