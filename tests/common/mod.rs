//! What tests of several modules need: `kk` as a command, real servers, and registries that misbehave.

pub mod command;
pub mod double;
pub mod images;
pub mod server;
pub mod small_disk;
pub mod sshd;
