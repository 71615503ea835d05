//! `kk artifact sign`

use std::path::PathBuf;

use crate::cli::{ArtifactFlag, Context, OutputFormat, PassphraseFlag};
use crate::error::JobError;
use crate::jobs::artifact::sign;
use crate::{say, ui};

/// Sign a bundle
///
/// The signature covers the inventory, which names everything in the bundle by digest. It is stored in the bundle and
/// replaces an existing signature; nothing else changes. kk verifies every byte first, and does not sign a damaged
/// bundle. Sign a bundle before you split it.
///
/// Stock ssh-keygen can check it too: tar xf BUNDLE bundle.json bundle.sig, then ssh-keygen -Y verify -f
/// ALLOWED_SIGNERS -I NAME -n kk-bundle -s bundle.sig < bundle.json
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    /// Signing key, made by kk key generate or by ssh-keygen -t ed25519; its endorsement is stored too
    #[arg(long, value_name = "FILE")]
    pub key: PathBuf,
    #[command(flatten)]
    pub passphrase: PassphraseFlag,
    /// Write the signed bundle here, and leave the original unchanged
    #[arg(short = 'o', long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Answer yes to every question: replace the output if it exists
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[arg(long = "result-format", env = "KK_OUTPUT", hide = true, value_enum, default_value_t = OutputFormat::Text)]
    pub format: OutputFormat,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.format)?;
    let asked = |output: &PathBuf| ui::can_ask() && ui::confirm(&format!("{} exists. Replace it?", output.display()));
    let overwrite = args.yes || args.output.as_ref().is_some_and(|output| output.is_file() && asked(output));
    let options = sign::SignOptions {
        bundle: args.bundle.artifact,
        signing: sign::Signing { key: args.key, passphrase: args.passphrase.source() },
        output: args.output,
        overwrite,
    };
    let signed = sign::run(&options, &context.events)?;
    if context.json() {
        return ui::print_json(&signed);
    }
    let (path, signer) = (signed.path.display(), &signed.signer);
    let mut text = say!("{path} is signed by {signer}", path, signer);
    signed.endorsed_by.iter().for_each(|by| text += &say!("\n  endorsed by {by}", by));
    ui::print_line(&format!("{text}\ndigest {}", signed.digest))
}
