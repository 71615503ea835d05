//! `kk key …`: who signs bundles, and whom sites trust.

use std::path::PathBuf;

use clap::Subcommand;

use super::{OutputFlag, OutputFormat, PassphraseFlag};
use crate::error::JobError;
use crate::jobs::key;
use crate::{say, ui};

/// Make and endorse keys that sign bundles
#[derive(Subcommand, Debug)]
pub enum KeyCommand {
    Generate(KeyGenerateArgs),
    Endorse(KeyEndorseArgs),
    List(KeyListArgs),
}

pub fn run(command: KeyCommand) -> Result<(), JobError> {
    match command {
        KeyCommand::Generate(args) => generate(args),
        KeyCommand::Endorse(args) => endorse(args),
        KeyCommand::List(args) => list(args),
    }
}

/// Generate a key that signs bundles
///
/// Writes a private key that only you can read, and beside it the public key for sites. Both are OpenSSH files of type
/// ed25519. Keys made by ssh-keygen work too. kk never replaces an existing key.
#[derive(clap::Args, Debug)]
pub struct KeyGenerateArgs {
    /// File for the private key; the public key is written to FILE.pub
    #[arg(short = 'o', long, value_name = "FILE", default_value = "release-key")]
    pub output: PathBuf,
    /// Name of the key in lists and messages; without it, the file's name
    #[arg(long, value_name = "TEXT")]
    pub comment: Option<String>,
    /// Do not protect the key with a passphrase: anyone who can read the file can sign
    #[arg(long, conflicts_with = "passphrase_file")]
    pub no_passphrase: bool,
    #[command(flatten)]
    pub passphrase: PassphraseFlag,
    #[arg(long = "result-format", env = "KK_OUTPUT", hide = true, value_enum, default_value_t = OutputFormat::Text)]
    pub format: OutputFormat,
}

fn generate(args: KeyGenerateArgs) -> Result<(), JobError> {
    let name = args.output.file_name().map(|name| name.to_string_lossy().into_owned());
    let made = key::generate(&key::GenerateKeyOptions {
        comment: args.comment.or(name).unwrap_or_default(),
        output: args.output,
        passphrase: (!args.no_passphrase).then(|| args.passphrase.source()),
    })?;
    if args.format == OutputFormat::Json {
        return ui::print_json(&made);
    }
    let (private, public, line) = (made.key.display(), made.public_key.display(), &made.line);
    ui::print_line(&say!(
        "{private} is the private key: keep it secret, and keep a backup\n{public} is the public key for sites:\n{line}",
        private,
        public,
        line
    ))
}

/// Endorse a new signing key with a key that sites trust
///
/// Writes the endorsement beside the new key: NEW.endorsed for NEW.pub. Bundles signed with the new key carry it, so
/// sites that trust the old key accept them.
#[derive(clap::Args, Debug)]
pub struct KeyEndorseArgs {
    /// Key that sites trust
    #[arg(long, value_name = "OLD")]
    pub key: PathBuf,
    #[command(flatten)]
    pub passphrase: PassphraseFlag,
    /// Public key to endorse
    #[arg(value_name = "NEW.pub")]
    pub new: PathBuf,
    #[arg(long = "result-format", env = "KK_OUTPUT", hide = true, value_enum, default_value_t = OutputFormat::Text)]
    pub format: OutputFormat,
}

fn endorse(args: KeyEndorseArgs) -> Result<(), JobError> {
    let options = key::EndorseOptions { key: args.key, passphrase: args.passphrase.source(), new: args.new };
    let endorsed = key::endorse(&options)?;
    if args.format == OutputFormat::Json {
        return ui::print_json(&endorsed);
    }
    let (path, by, key) = (endorsed.path.display(), &endorsed.by, &endorsed.key);
    ui::print_line(&say!("{path}: {by} endorses {key}", path, by, key))
}

/// List the keys that a site trusts
///
/// Lists the keys of the cluster file, the keys that they endorsed in accepted bundles, and revoked keys. Also shows
/// the highest accepted release of each bundle.
#[derive(clap::Args, Debug)]
pub struct KeyListArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn list(args: KeyListArgs) -> Result<(), JobError> {
    let listed = key::list(&args.filename)?;
    if args.output.output == OutputFormat::Json {
        return ui::print_json(&listed);
    }
    if listed.keys.is_empty() {
        return ui::print_line(&say!("no keys: bundles need no signature"));
    }
    let rows = listed.keys.iter().map(|key| [key.fingerprint.clone(), key.name.clone(), key.standing.clone()]);
    let mut text = ui::table(&["key", "name", "status"], rows);
    for (name, release) in &listed.releases {
        text += &say!("\nbundle {name}: release {release} was accepted", name, release);
    }
    ui::print_line(&text)
}
