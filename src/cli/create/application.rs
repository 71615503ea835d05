//! `kk create application`

use std::path::PathBuf;

use crate::cli::{Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::create::{application, config};
use crate::ui;

/// Write an Application: an annotated sample, or one converted from a Compose file
///
/// Variables of the Compose file become settings, and its volumes become data. Every key that is not converted is listed, also at the
/// top of the new file.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Compose file to convert; .env beside it gives the defaults
    #[arg(long, value_name = "FILE")]
    from: Option<PathBuf>,
    /// Name of the application [default: that of the Compose project]
    #[arg(long)]
    name: Option<String>,
    /// File to write; - for standard output
    #[arg(short = 'f', long = "filename", value_name = "FILE", default_value = "application.yaml")]
    filename: PathBuf,
    /// Replace an existing file
    #[arg(long)]
    overwrite: bool,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let (context, name) = (Context::new(OutputFormat::Text)?, args.name.as_deref());
    let text = match &args.from {
        Some(path) => application::from_compose(path, name, &args.filename, &context.events)?,
        None => application::sample(name),
    };
    match args.filename.as_os_str() == "-" {
        true => ui::print_line(text.trim_end()),
        false => config::write(&args.filename, &text, args.overwrite),
    }
}
