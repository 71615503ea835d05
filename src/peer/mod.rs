//! Peer-to-peer file transfer: a host that has a file serves it to the others, so that it crosses the operator's link only once.
//!
//! Both ends are `kk` itself, uploaded over SSH for the duration of a run. Plain HTTP is enough between them: they transfer only bundle
//! content, which is not secret, and each client verifies the whole file against a digest that it received over SSH. A token in the path
//! keeps other clients out.

mod fetch;
mod message;
pub mod script;
mod serve;
#[cfg(test)]
mod tests;
mod token;

pub use fetch::{Fetch, PeerFetchError, fetch, longest};
pub use serve::{Serve, serve};
pub use token::{PeerToken, TokenError};

/// Returns the `uname -sm` output of hosts that can run this binary.
pub fn own_system() -> String {
    // `kk` is built only for Linux, and Rust names both of its architectures as the kernel does.
    format!("Linux {}", std::env::consts::ARCH)
}
