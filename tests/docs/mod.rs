//! The documentation agrees with the code.
//!
//! - [`reference`]: the pages of `docs/reference/` are made from the code; `KK_WRITE_DOCS=1 cargo test --test all docs::`
//!   writes them again.
//! - [`commands`]: every command that a page shows is one that exists, and is run somewhere.
//! - [`support`]: the support page claims what [`results`] of end-to-end cases show, and no more.
//! - [`samples`]: every file that a page shows loads.
//! - [`chinese`]: samples of output on Chinese pages are what `kk` prints in Chinese.
//! - [`layers`]: modules import as the architecture says.
//! - [`writers`]: files of the operator's machine are opened by one module.
//! - [`links`]: every file and heading that a page leads to is there.

mod chinese;
mod commands;
mod layers;
mod links;
pub mod pages;
mod reference;
mod results;
mod samples;
mod support;
mod writers;
