//! `kk config`

pub(crate) mod explain;
pub(crate) mod template;
pub mod view;
