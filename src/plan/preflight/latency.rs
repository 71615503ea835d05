//! Checks the latency of etcd's disk, because every cluster change waits for a synchronous write.

use super::{Finding, HostUnderCheck};
use crate::install::etcd::DATA;

/// The maximum latency that etcd's documentation allows, in seconds.
const MOST: f64 = 0.010;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let Some(seconds) = look.facts.sync_seconds.filter(|seconds| *seconds > MOST && look.runs_etcd()) else { return };
    findings.push(look.warning(
        "etcd-disk",
        format!(
            "the disk of {} needs {:.1} ms for a small synchronous write, and etcd needs {:.0} ms at most",
            (DATA.path)(look.cluster),
            seconds * 1000.0,
            MOST * 1000.0
        ),
        "Give etcd a dedicated SSD, and set spec.etcd.dataDir to it. On a slow disk, etcd loses its \
         leader under load.",
    ));
}
