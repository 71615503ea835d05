//! Reads an Application and checks it.

use super::ApplicationFile;
use super::validate::{validate, validate_new};
use crate::yaml::{Diagnostics, ParsedFile, Problem};

/// Checks the Application of a bundle. All errors are reported together.
pub fn read(source: &ParsedFile) -> Result<ApplicationFile, Diagnostics> {
    checked(source, validate)
}

/// Checks a vendor's file, also for mistakes that bundles of earlier releases may contain.
pub fn read_for_export(source: &ParsedFile) -> Result<ApplicationFile, Diagnostics> {
    checked(source, validate_new)
}

fn checked(
    source: &ParsedFile,
    validate: fn(&ApplicationFile) -> Vec<Problem>,
) -> Result<ApplicationFile, Diagnostics> {
    let others = |kind: &str| Some(format!("a second document of kind {kind:?}; a file contains one Application"));
    let mut file: ApplicationFile = source.check("Application", validate, others)?;
    if file.spec.arches.is_empty() {
        file.spec.arches.push("amd64".into());
    }
    Ok(file)
}
