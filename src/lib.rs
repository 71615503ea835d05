//! `kk` delivers Kubernetes platforms across an air gap. `docs/architecture.md` describes the modules and their layers.
//!
//! This is not a public API. A module is `pub` only if integration tests or fuzz targets use it, so the compiler finds dead code in
//! all others.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]

mod apiserver;
pub mod application;
mod backup;
pub mod bundle;
pub mod catalog;
pub mod change;
pub mod chart;
pub mod cli;
pub mod cluster;
mod debug_log;
pub mod digest;
mod disk;
pub mod error;
pub mod event;
pub mod fetch;
mod files;
pub mod fleet;
mod handshake;
pub mod host;
mod html;
mod http_server;
pub mod image;
pub mod install;
pub mod jobs;
mod kube;
pub mod language;
mod ledger;
pub mod manifest;
mod manual;
pub mod oci;
pub mod pace;
pub mod packages;
pub mod peer;
pub mod plan;
pub mod preset;
pub mod printable;
mod probe;
mod quantity;
mod redact;
mod relay;
mod retry;
pub mod run;
pub mod sbom;
pub mod site;
pub mod trust;
mod ui;
mod version;
pub mod yaml;

// Only the binary uses it.
#[cfg(all(target_env = "musl", feature = "jemalloc"))]
use tikv_jemallocator as _;
