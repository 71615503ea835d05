//! All tests of the program and of whole modules, as one binary: it is linked once. `cargo test --test all ssh::` runs those
//! of a module.
//!
//! They share a process, so none changes its environment, its directory, its umask or what it does upon signals: that is done in
//! processes that a test starts.

mod change;
mod cli;
mod common;
mod config;
mod corpus;
mod delta;
mod disk;
mod docs;
mod export;
mod hostile;
mod parts;
mod registry;
mod released;
mod run;
mod serve;
mod sites;
mod ssh;
mod trust;

/// As in the program itself: what is measured here should be what it does.
#[cfg(all(target_env = "musl", feature = "jemalloc"))]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;
