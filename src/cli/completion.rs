//! `kk completion`

use clap::{CommandFactory, ValueEnum};
use clap_complete::{Generator, Shell, generate};

use super::Cli;
use crate::error::JobError;
use crate::ui;

/// Print the script that completes commands and flags in a shell
///
/// For bash, add `source <(kk completion bash)` to ~/.bashrc. For zsh, write the script to a file _kk in a directory of
/// $fpath. For fish, write it to ~/.config/fish/completions/kk.fish.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Shell
    #[arg(value_enum, required_unless_present = "kind")]
    shell: Option<ShellName>,
    /// The same, as KubeKey spells it
    #[arg(short = 't', long = "type", value_enum, ignore_case = true, hide = true, conflicts_with = "shell")]
    kind: Option<ShellName>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum ShellName {
    Bash,
    Zsh,
    Fish,
    #[value(name = "powershell")]
    PowerShell,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let shell = match args.shell.or(args.kind) {
        Some(ShellName::Bash) | None => Shell::Bash,
        Some(ShellName::Zsh) => Shell::Zsh,
        Some(ShellName::Fish) => Shell::Fish,
        Some(ShellName::PowerShell) => Shell::PowerShell,
    };
    ui::print_bytes(&script(shell))
}

fn script(shell: impl Generator) -> Vec<u8> {
    let mut script = Vec::new();
    generate(shell, &mut Cli::command(), "kk", &mut script);
    script
}
