//! `kk create`

pub(crate) mod application;
pub(crate) mod cluster;
pub mod config;
pub mod manifest;
mod newcomers;
pub(crate) mod this_machine;
