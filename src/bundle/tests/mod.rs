//! Tests of whole bundles: writing, reading back, damage, and compatibility with standard tools.

mod delta;
mod flipped;
mod foreign;
mod hostile;
mod parts;
mod round_trip;
mod signed;
mod stock_tools;

use std::path::{Path, PathBuf};

use tempfile::TempDir;

use super::sample::SampleBundle;
use super::{ArchiveFormat, Bundle, OpenError, Verified, VerifyDepth, VerifyError, WrittenBundle, write};
use crate::event::silent;

/// Why a bundle was refused.
#[derive(Debug, thiserror::Error)]
enum Refused {
    #[error(transparent)]
    Open(#[from] OpenError),
    #[error(transparent)]
    Verify(#[from] VerifyError),
}

fn write_sample(sample: &SampleBundle, folder: &TempDir, format: ArchiveFormat) -> (PathBuf, WrittenBundle) {
    let path = folder.path().join(format!("sample{}", format.ending()));
    let written = write(&path, format, &sample.inventory, &|member| sample.open(member), &silent()).unwrap();
    (path, written)
}

fn prove(path: &Path, depth: VerifyDepth) -> Result<Bundle<Verified>, Refused> {
    Ok(Bundle::open(path)?.verify(depth, &silent())?)
}
