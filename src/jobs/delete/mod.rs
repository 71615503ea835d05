//! `kk delete`

pub mod cluster;
mod leaving;
pub mod node;
pub mod registry;
mod volumes;
