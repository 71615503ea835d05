//! The private registry of a cluster: the verbs of `kk registry`, each in its file, and what other jobs do there: [`reach`] it,
//! [`push`] images of a bundle, and [`tasks`] that need no bundle.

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
