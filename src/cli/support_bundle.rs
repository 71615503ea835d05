//! `kk support-bundle`

use std::path::PathBuf;

use crate::cli::Context;
use crate::cli::hosts::LookFlags;
use crate::error::JobError;
use crate::jobs::support_bundle;
use crate::language::message;
use crate::quantity::bytes;
use crate::{say, ui};

/// Pack logs, states and configurations of all hosts into one archive, without secrets
///
/// For support staff who are not on site. Changes nothing. The archive names hosts that cannot be reached. Passwords,
/// keys and tokens are removed. Names, addresses and logs stay: review the archive before you share it.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub look: LookFlags,
    /// Archive to write [default: support-<cluster>-<time>.tar.gz in the current directory]
    #[arg(short = 'o', long = "archive", value_name = "FILE")]
    pub archive: Option<PathBuf>,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = support_bundle::SupportBundleOptions {
        cluster_file: args.look.filename,
        output: args.archive,
        connect: args.look.hosts.into_options(),
    };
    let packed = context.runtime.block_on(support_bundle::run(&options, &context.events))?;
    if context.json() {
        return ui::print_json(&serde_json::json!({
            "archive": packed.path, "files": packed.files, "bytes": packed.bytes, "missing": packed.missing,
        }));
    }
    for missing in &packed.missing {
        let missing = message(missing);
        ui::print_line(&say!("not reached: {missing}", missing))?;
    }
    let (path, files, size) = (packed.path.display(), packed.files, bytes(packed.bytes));
    ui::print_line(&say!("{path}: {files} files, {size}", path, files, size))
}
