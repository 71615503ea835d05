//! The cluster's private registry: one file per `kk registry` subcommand, plus what other jobs use: [`reach`] to connect, [`push`] for a
//! bundle's images, and [`tasks`] that need no bundle.

pub mod backup;
pub mod check;
pub mod gc;
pub mod list;
pub(super) mod push;
pub(super) mod reach;
pub mod repair;
pub mod status;
pub(super) mod tasks;
mod unneeded;

pub use check::RegistryFlaws;
