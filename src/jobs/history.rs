//! `kk history`: the runs on a site, from its journals. Takes no lock and creates nothing.

use std::path::{Path, PathBuf};

use serde::Serialize;

use super::other_cluster::WhichCluster;
use super::receipt;
use crate::error::{JobError, Kind};
use crate::run::chain::{self, VerifiedJournals};
use crate::run::history::{self, PastRun};
use crate::run::timeline::Timeline;
use crate::site::Site;

/// Returns all runs, oldest first.
pub fn list(cluster: &WhichCluster) -> Result<Vec<PastRun>, JobError> {
    let folder = Site::journal_of(&cluster.read()?)?;
    history::list(&folder).map_err(unread(&folder))
}

/// Returns the run with this number.
pub fn show(cluster: &WhichCluster, number: u32) -> Result<PastRun, JobError> {
    let runs = list(cluster)?;
    let last = runs.last().map(|run| run.number);
    runs.into_iter().find(|run| run.number == number).ok_or_else(|| {
        let error = JobError::new(Kind::Usage, format!("this site has no run {number}"));
        match last {
            Some(last) => error.hint(format!("the last run is {last}; kk history lists all runs")),
            None => error.hint("there are no runs for this site yet"),
        }
    })
}

/// Returns the start and end times of the last run's steps. Runs that did nothing on hosts are skipped.
pub fn timeline(cluster: &WhichCluster) -> Result<Timeline, JobError> {
    let runs = list(cluster)?;
    let last = runs.iter().rev().find_map(|run| Timeline::of(run).filter(|timeline| !timeline.steps.is_empty()));
    last.ok_or_else(|| JobError::new(Kind::Usage, "no run of this site has changed a host yet"))
}

/// What a check of the journals found.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct JournalCheck {
    #[serde(flatten)]
    pub journals: VerifiedJournals,
    pub receipts: Vec<KnownReceipt>,
}

/// A receipt issued by the site, and whether the journals still contain the state that it recorded.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct KnownReceipt {
    /// The path as given.
    pub receipt: String,
    /// `None` if the receipt is from an earlier `kk`, which did not record the journals.
    pub fits: Option<bool>,
}

impl JournalCheck {
    /// Fails if the journals were modified.
    pub fn verdict(&self) -> Result<(), JobError> {
        let receipts = self.receipts.iter().filter(|one| one.fits == Some(false)).count();
        if self.journals.faults.is_empty() && receipts == 0 {
            return Ok(());
        }
        Err(JobError::new(Kind::Different, "the journals of this site have been modified")
            .hint("compare them with a copy, such as the one in a support bundle"))
    }
}

/// Checks that the journals are unmodified and contain everything that these receipts recorded.
pub fn verify(cluster: &WhichCluster, receipts: &[PathBuf]) -> Result<JournalCheck, JobError> {
    let folder = Site::journal_of(&cluster.read()?)?;
    let journals = chain::verify(&folder).map_err(unread(&folder))?;
    let known = |path: &PathBuf| {
        let name = path.display().to_string();
        let signed = receipt::read(&name)?;
        let head = signed.receipt.context.and_then(|context| context.journal);
        Ok(KnownReceipt { fits: head.map(|head| journals.had(&head)), receipt: name })
    };
    let receipts = receipts.iter().map(known).collect::<Result<Vec<KnownReceipt>, JobError>>()?;
    Ok(JournalCheck { journals, receipts })
}

fn unread(folder: &Path) -> impl Fn(std::io::Error) -> JobError {
    move |source| JobError::internal(format!("cannot read the journals in {}", folder.display()), source)
}
