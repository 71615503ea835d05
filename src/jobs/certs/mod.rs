//! `kk certs …`: certificate expiry and renewal.

pub mod check;
pub mod renew;
pub mod rotate;
pub(super) mod site_certificates;
