//! `kk artifact`: bundles, on both sides of the air gap.

pub mod audit;
pub mod check;
pub mod convert;
mod credential_helper;
pub mod diff;
pub mod export;
pub mod images;
pub mod import;
pub mod inspect;
pub mod join;
mod logins;
pub mod packages;
pub mod sbom;
pub mod serve;
pub mod sign;
pub mod split;
pub mod store;
pub mod verify;
