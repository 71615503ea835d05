//! `kk certs check-expiration`: lists all certificates and their expiry. Read-only.

use std::path::PathBuf;
use std::time::Duration;

use time::OffsetDateTime;

use super::site_certificates;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::plan::expiry::{self, Expiry};
use crate::site::{ConnectOptions, Site};

/// The options of `kk certs check-expiration`.
pub struct CheckCertsOptions {
    pub cluster_file: PathBuf,
    /// Report certificates that expire within this time.
    pub within: Duration,
    pub connect: ConnectOptions,
}

/// Checks the reachable hosts, and reports the unreachable ones.
pub async fn run(options: &CheckCertsOptions, events: &Events) -> Result<Expiry, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let (sessions, unreachable) = site.reach_all(&cluster, &options.connect, events).await?;
    let hosts = site_certificates::hosts(&cluster, &sessions, &unreachable, &options.connect).await;
    let within = i64::try_from(options.within.as_secs()).unwrap_or(i64::MAX);
    let now = OffsetDateTime::now_utc().unix_timestamp();
    Ok(expiry::expiry(&cluster.name, site_certificates::own(&cluster, &site), &hosts, now, within))
}

/// Fails if a certificate is expiring or could not be checked, so that a monitoring system can alert.
pub fn verdict(found: &Expiry, cluster_file: &std::path::Path) -> Result<(), JobError> {
    let (expired, expiring) = found.count();
    let days = found.within / 86_400;
    if expired + expiring > 0 {
        let message = match (expired, expiring) {
            (0, _) => format!("{expiring} certificates expire within {days} days"),
            (_, 0) => format!("{expired} certificates have expired"),
            _ => format!("{expired} certificates have expired, and {expiring} expire within {days} days"),
        };
        let error = JobError::new(Kind::Expiring, message);
        return Err(found.remedies(cluster_file).into_iter().fold(error, JobError::hint));
    }
    let mut unseen: Vec<String> =
        found.unseen.iter().map(|unseen| format!("{}: {}", unseen.host, unseen.reason)).collect();
    unseen.extend(found.unreadable());
    if unseen.is_empty() {
        return Ok(());
    }
    Err(JobError::new(Kind::Host, "some certificates could not be read").details(unseen))
}
