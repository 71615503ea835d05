//! `kk create`

pub mod application;
pub mod cluster;
pub mod config;
pub mod manifest;
mod newcomers;
pub mod this_machine;
