//! Flags that many commands have; those of commands that reach hosts are in [`super::hosts`].

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use clap::ValueEnum;

use crate::jobs::password::Passphrase;
use crate::ui;

/// The flag for the form of results and events; `artifact export`, whose `--output` is a file as KubeKey's is, takes
/// the environment variable alone.
#[derive(clap::Args, Clone, Debug)]
pub struct OutputFlag {
    /// Output format: text, or one JSON object per line
    #[arg(long, value_enum, default_value_t = OutputFormat::Text, env = "KK_OUTPUT")]
    pub output: OutputFormat,
}

/// How results and events are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum OutputFormat {
    Text,
    Json,
}

/// The path of the bundle.
#[derive(clap::Args, Clone, Debug)]
pub struct ArtifactFlag {
    /// Bundle from kk artifact export; for a split bundle, any of its parts or their directories
    #[arg(short = 'a', long, value_name = "PATH", required = true)]
    pub artifact: Vec<PathBuf>,
}

/// The same for a site, which may have a bundle already.
#[derive(clap::Args, Clone, Debug)]
pub struct SiteArtifactFlag {
    /// Bundle from kk artifact export, or any of its parts; without it, the last bundle of this site that has the
    /// release of the cluster file
    #[arg(short = 'a', long, value_name = "PATH")]
    pub artifact: Vec<PathBuf>,
}

/// Files that are packed as `kk` instead of the running binary.
#[derive(clap::Args, Clone, Debug)]
pub struct ExecutablesFlag {
    /// Pack this file as kk for an architecture, if the manifest names kk; may be repeated
    #[arg(long = "kk", value_name = "ARCH=PATH", value_parser = executable)]
    executables: Vec<(String, PathBuf)>,
}

impl ExecutablesFlag {
    pub fn by_arch(self) -> BTreeMap<String, PathBuf> {
        self.executables.into_iter().collect()
    }
}

fn executable(text: &str) -> Result<(String, PathBuf), String> {
    match text.split_once('=') {
        Some((arch @ ("amd64" | "arm64"), path)) if !path.is_empty() => Ok((arch.to_owned(), path.into())),
        _ => Err("write amd64=PATH or arm64=PATH".to_owned()),
    }
}

/// Where the passphrase of a key comes from.
#[derive(clap::Args, Clone, Debug)]
pub struct PassphraseFlag {
    /// File with the key's passphrase in its first line, such as /dev/fd/3; without it, kk asks on the terminal
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

impl PassphraseFlag {
    pub fn source(self) -> Passphrase {
        Passphrase { file: self.passphrase_file, ask: Arc::new(ui::passphrase) }
    }
}
