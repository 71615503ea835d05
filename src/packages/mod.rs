//! OS packages in a bundle: an apt or dnf repository in one tar.
//!
//! The tar starts with a list of its packages, so a site knows them before it touches a host. The other files are the unmodified
//! repository. Hosts unpack it and install from the directory.

mod iso;
mod set;

pub use iso::{from_iso, is_iso};
pub use set::{Manager, PackageSet, RepositoryFile, RepositoryFiles, bringing, write};

/// Why a set of packages cannot be made or read.
#[derive(Debug, thiserror::Error)]
pub enum PackagesError {
    #[error("the ISO image is damaged")]
    Iso,
    #[error("there is no package in it: no file whose name ends with .deb or .rpm")]
    Empty,
    #[error("there are packages for apt and for dnf in it")]
    Mixed,
    #[error(
        "there is no package index at its root; run {0} in the directory that it was made from, then make it again"
    )]
    NoIndex(&'static str),
    #[error(
        "its indexes are in {0}, as on an installation medium, and not at its root; add these directories as package sources to a machine with \
         that system, and run kk artifact packages build there"
    )]
    IndexElsewhere(String),
    #[error("it does not begin with a list of packages")]
    NoList,
    #[error("{0:?} cannot be the name of a file in it")]
    Name(String),
    #[error("it cannot be read or written")]
    Io(#[from] std::io::Error),
}
