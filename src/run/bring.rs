//! Transfers missing files to a host, from the operator's machine or from a peer.

use std::sync::Arc;

use super::error::StepFailure;
use super::executor::Executor;
use super::peers::{Peers, TransferStep};
use super::progress::RunProgress;
use super::trouble::{StepTrouble, broken};
use crate::host::part::script::{PartVerdict, RecordPaths, staging_script};
use crate::host::part::{BundleFile, Part};
use crate::host::{Machine, Script, Step};

/// A run's peer sources, and its progress counter.
#[derive(Clone, Copy)]
pub(super) struct PeerSources<'a> {
    pub progress: &'a Arc<RunProgress>,
    pub peers: Option<&'a Peers>,
    /// The paths of the records on the host, and the hosts that the run skips.
    pub places: &'a RecordPaths,
}

/// Timeout for the disk space check.
const STAGING_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(120);

impl Executor {
    /// Transfers the files that the host lacks, each distinct entry once. `counted` is their share of the run's total bytes.
    pub(super) async fn bring(
        &self,
        machine: &dyn Machine,
        step: &Step,
        verdicts: &[PartVerdict],
        ways: PeerSources<'_>,
        counted: &mut u64,
    ) -> Result<(), StepTrouble> {
        let sources = lacking(step, verdicts);
        ways.progress.settle(std::mem::take(counted), size(&sources));
        if sources.is_empty() {
            return Ok(());
        }
        let output = machine.run(&Script::new(staging_script(&sources, ways.places), STAGING_TIMEOUT)).await?;
        if output.status != 0 {
            return Err(broken(machine, step, &output, "the files that the host needs cannot be copied to it"));
        }
        let Some(peers) = ways.peers else {
            for source in sources {
                self.upload(machine, step, source, ways.progress).await?;
            }
            return Ok(());
        };
        let (mut shared, own): (Vec<&BundleFile>, Vec<&BundleFile>) =
            sources.into_iter().partition(|source| peers.serve(&source.sha256));
        for source in own {
            self.upload(machine, step, source, ways.progress).await?;
        }
        while !shared.is_empty() {
            let way = peers.next(machine.name(), &shared, &self.uploads).await;
            let digest = match &way {
                TransferStep::Fetched(digest) => *digest,
                TransferStep::Upload(turn) => turn.digest,
            };
            let Some(index) = shared.iter().position(|source| source.sha256 == digest) else { continue };
            let source = shared.remove(index);
            match way {
                TransferStep::Fetched(_) => ways.progress.moved(source.size),
                TransferStep::Upload(turn) => {
                    self.upload(machine, step, source, ways.progress).await?;
                    peers.uploaded(turn, source, &self.uploads).await;
                }
            }
        }
        Ok(())
    }

    /// Uploads from the operator's machine.
    async fn upload(
        &self,
        machine: &dyn Machine,
        step: &Step,
        source: &BundleFile,
        progress: &Arc<RunProgress>,
    ) -> Result<(), StepTrouble> {
        // Fails only if the semaphore is closed, which never happens.
        let _permit = self.uploads.acquire().await;
        let reader = self.store.open(&source.path).map_err(|error| {
            let reason = format!("cannot read {} from the bundle", source.path);
            let mut failure = StepFailure::new(Some(machine.name()), &step.id, &step.title, reason);
            failure.source = Some(Box::new(error));
            StepTrouble::from(failure)
        })?;
        machine.upload(progress.watch(reader), source.size, &self.places.upload_path(source)).await?;
        Ok(())
    }
}

/// Returns the bytes that a step transfers to a host that has none of its files.
pub(super) fn most(step: &Step) -> u64 {
    size(&distinct(step.parts.iter().filter_map(Part::source)))
}

/// Returns the distinct entries that must be transferred.
fn lacking<'a>(step: &'a Step, verdicts: &[PartVerdict]) -> Vec<&'a BundleFile> {
    let lacks = |(_, verdict): &(&Part, &PartVerdict)| matches!(verdict, PartVerdict::Differs { upload: true });
    distinct(step.parts.iter().zip(verdicts).filter(lacks).filter_map(|(part, _)| part.source()))
}

fn distinct<'a>(all: impl Iterator<Item = &'a BundleFile>) -> Vec<&'a BundleFile> {
    let mut sources: Vec<&BundleFile> = Vec::new();
    for source in all {
        if !sources.iter().any(|known| known.sha256 == source.sha256) {
            sources.push(source);
        }
    }
    sources
}

fn size(sources: &[&BundleFile]) -> u64 {
    sources.iter().fold(0, |sum, source| sum.saturating_add(source.size))
}
