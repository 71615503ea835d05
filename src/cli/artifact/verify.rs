//! `kk artifact verify`

use std::path::PathBuf;

use crate::bundle::VerifyDepth;
use crate::bundle::parts::cut::numbers;
use crate::cli::{ArtifactFlag, Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::verify;
use crate::{say, ui};

/// Check every byte of a bundle
///
/// Reads the whole file once, and names every damaged entry with its images or component. With --key, it checks the
/// signature first. It refuses a bundle that is not signed by one of the keys, or by a key that they endorsed.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    /// Also check SHA-256 digests, not only BLAKE3; slower on CPUs without SHA instructions
    #[arg(long)]
    pub sha256: bool,
    /// Refuse the bundle unless this key signed it: a .pub file, several such lines, or allowed signers; may be repeated
    #[arg(long = "key", value_name = "FILE")]
    pub keys: Vec<PathBuf>,
    /// Check each available part of a split bundle by its own checksums; other parts may be missing
    #[arg(long, conflicts_with = "keys")]
    pub parts: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let depth = if args.sha256 { VerifyDepth::Sha256 } else { VerifyDepth::Blake3 };
    if args.parts {
        return parts(&args, depth, &context);
    }
    let checked = verify::run(&args.bundle.artifact, &args.keys, depth, &context.events)?;
    if context.json() {
        return ui::print_json(&checked);
    }
    let (path, components, images) = (checked.path.display(), checked.components, checked.images);
    let (blobs, digest) = (checked.blobs, &checked.digest);
    let mut text = say!(
        "{path} is undamaged: {components} components, {images} images ({blobs} blobs)\ndigest {digest}",
        path,
        components,
        images,
        blobs,
        digest
    );
    if let Some(signer) = &checked.signer {
        text += &say!("\nsigned by {signer}", signer);
        checked.endorsed_by.iter().rev().for_each(|by| text += &say!("\n  endorsed by {by}", by));
    } else if checked.signed {
        text += &say!("\nsigned; --key checks by whom");
    }
    ui::print_line(&text)
}

fn parts(args: &Args, depth: VerifyDepth, context: &Context) -> Result<(), JobError> {
    let checked = verify::parts_on_medium(&args.bundle.artifact, depth, &context.events)?;
    if context.json() {
        return ui::print_json(&checked);
    }
    let listed = |parts: &[u32]| numbers(parts).replace(" to ", &say!(" to ")).replace(" and ", &say!(" and "));
    let (whole, missing) = (listed(&checked.whole), listed(&checked.missing));
    let elsewhere = match missing.is_empty() {
        true => String::new(),
        false => say!("; not here: {missing}", missing),
    };
    let (count, name) = (checked.count, &checked.name);
    ui::print_line(&say!("undamaged: {whole} of {count} parts of {name}{elsewhere}", whole, count, name, elsewhere))
}
