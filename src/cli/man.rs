//! `kk man`

use std::path::{Path, PathBuf};

use clap::{Command, CommandFactory};

use super::{Cli, examples};
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::{say, ui};

/// Write the manual pages of all commands into a directory
///
/// `kk man /usr/local/share/man/man1` makes `man kk-create-cluster` work for all users of the machine.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Directory for the pages; created if it does not exist
    #[arg(value_name = "DIR")]
    folder: PathBuf,
}

pub fn run(args: Args) -> Result<(), JobError> {
    disk::make_folders(&args.folder, FileAccess::Readable)
        .map_err(|source| refused(&args.folder, "cannot make the directory", source))?;
    let mut root = examples::add(Cli::command()).disable_help_subcommand(true);
    root.build();
    let count = write(&root, &args.folder)?;
    let folder = args.folder.display();
    ui::print_line(&say!("{count} pages written to {folder}", count, folder))
}

/// Writes the pages of a command and of those below it; gives their number.
fn write(command: &Command, folder: &Path) -> Result<usize, JobError> {
    let page = clap_mangen::Man::new(command.clone());
    let path = folder.join(page.get_filename());
    let mut text = Vec::new();
    page.render(&mut text).map_err(|source| JobError::internal("a manual page cannot be made", source))?;
    disk::replace(&path, &text, FileAccess::Readable).map_err(|source| refused(&path, "cannot write", source))?;
    let children = command.get_subcommands().filter(|child| !child.is_hide_set());
    children.map(|child| write(child, folder)).sum::<Result<usize, JobError>>().map(|below| below + 1)
}

fn refused(path: &Path, what: &str, source: std::io::Error) -> JobError {
    let error = JobError::new(Kind::Internal, format!("{what} {}", path.display()));
    match source.kind() {
        std::io::ErrorKind::PermissionDenied => {
            error.because(source).hint("choose a directory that you can write to, or use sudo")
        }
        _ => error.because(source),
    }
}
