//! Opens and verifies the bundle that a job uses.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;

use super::acceptance::{AcceptedBundle, Demand};
use super::delta_content;
use crate::bundle::parts::{self, BundleLocation, Incomplete};
use crate::bundle::{
    Bundle, ContentHolder, OpenError, SignatureCheck, TruncatedBundle, Unverified, Verified, VerifyDepth, VerifyError,
};
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{self, Event, Events};
use crate::quantity;
use crate::site::Site;
use crate::trust::Accepted;

/// The bundles given to a command.
pub struct GatheredBundles {
    /// The first bundle, which is the one in use.
    pub bundle: Bundle<Unverified>,
    /// The signer, if a signature was required.
    pub accepted: Option<Accepted>,
    /// The locations of the bundles given after it.
    behind: Vec<BundleLocation>,
}

/// Opens the bundle that is in these files or directories: one file, or the parts of one bundle.
pub fn open_bundle(paths: &[PathBuf]) -> Result<Bundle<Unverified>, JobError> {
    Ok(open(paths, &Demand::default(), &event::silent())?.bundle)
}

/// Like [`open_bundle`], but checks the required signature before reading anything else. Reports files next to it that were skipped.
pub fn open(paths: &[PathBuf], demand: &Demand, events: &Events) -> Result<GatheredBundles, JobError> {
    let mut sources = sources(paths, events)?.into_iter();
    let first = sources.next().ok_or_else(|| JobError::new(Kind::Usage, "name a bundle with -a"))?;
    let (bundle, accepted) = open_source(&first, demand)?;
    let behind = Vec::from_iter(sources);
    if !behind.is_empty() && bundle.inventory().base.is_none() {
        let message = format!("{} is a full bundle and needs no other bundle", bundle.path().display());
        return Err(JobError::new(Kind::Usage, message).hint("name one bundle with -a, or the delta first"));
    }
    Ok(GatheredBundles { bundle, accepted, behind })
}

impl GatheredBundles {
    /// Opens the bundles given after the first, which it builds on.
    pub fn others(&self) -> Result<Vec<Bundle<Unverified>>, JobError> {
        let opened = self.behind.iter().map(|source| Ok(open_source(source, &Demand::default())?.0));
        let others = opened.collect::<Result<Vec<Bundle<Unverified>>, JobError>>()?;
        let digest = self.bundle.inventory().whole_digest();
        let newer = others.iter().find(|other| other.inventory().base.as_ref().map(|base| base.digest) == digest);
        if let Some(newer) = newer {
            let (newer, older) = (newer.path().display(), self.bundle.path().display());
            return Err(JobError::new(
                Kind::Usage,
                format!("{newer} is a delta to {older}, which was named before it"),
            )
            .hint("name the delta bundle first, then the bundles that it needs"));
        }
        Ok(others)
    }
}

/// Finds the bundles in these files and directories. Parts of other bundles next to them are reported and skipped.
pub fn sources(paths: &[PathBuf], events: &Events) -> Result<Vec<BundleLocation>, JobError> {
    let found =
        parts::find(paths).map_err(|error| JobError::new(Kind::Bundle, error.to_string()).hint(error.hint()))?;
    for stray in &found.strays {
        let message = format!("{} belongs to another bundle and is skipped.", stray.display());
        events.emit(Event::Note { message });
    }
    Ok(found.sources)
}

/// Opens a bundle that was found.
pub fn open_source(
    source: &BundleLocation,
    demand: &Demand,
) -> Result<(Bundle<Unverified>, Option<Accepted>), JobError> {
    let open = |check: &SignatureCheck<'_>| match source {
        BundleLocation::File(path) => Bundle::open_checked(path, check),
        BundleLocation::Parts(parts) => Bundle::open_parts(parts.clone(), check),
    };
    let opened = demand.opening(open).map_err(|error| match error {
        OpenError::Signature { .. } => demand.refusal(&error),
        OpenError::Parts(error) => incomplete(&error),
        OpenError::Foreign { foreign, .. } => JobError::new(Kind::Bundle, error.to_string()).hint(foreign.hint()),
        error => {
            JobError::new(Kind::Bundle, error.to_string()).hint("name the bundle from kk artifact export with -a FILE")
        }
    })?;
    // Parts record their own length.
    match opened.0.cut_off().filter(|_| matches!(source, BundleLocation::File(_))) {
        Some(cut) => Err(cut_off(opened.0.path(), cut)),
        None => Ok(opened),
    }
}

/// Builds the error for a truncated file, which reports only the truncation.
fn cut_off(path: &Path, cut: TruncatedBundle) -> JobError {
    let (least, missing) = (if cut.exactly { "" } else { "at least " }, quantity::bytes(cut.missing));
    let message = format!("the bundle {} is truncated: {least}{missing} are missing at its end", path.display());
    JobError::new(Kind::Bundle, message).hint("Copy it again, and check that the medium has enough space.")
}

/// Builds the error that lists missing or damaged parts by number.
pub fn incomplete(error: &Incomplete) -> JobError {
    let mut report = JobError::new(Kind::Bundle, error.to_string());
    if !error.missing.is_empty() {
        report = report.hint("name the directories of all media with -a, once each");
    }
    report.hint(format!("write lost parts again on the connected side: {}", error.remedy()))
}

/// Builds the error that lists every bad entry of a bundle, one per line.
pub fn damaged(error: &VerifyError) -> JobError {
    let report = JobError::new(Kind::Bundle, format!("the bundle {} is damaged", error.path.display()))
        .details(error.parts.iter().map(ToString::to_string))
        .details(error.lines());
    if error.parts.is_empty() {
        return report.hint("Copy the bundle again. If it is still damaged, export it again.");
    }
    report.hint(
        "Copy these parts again and no others. If they are still damaged, write them again with kk artifact split \
         --only.",
    )
}

/// When a bundle is verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proof {
    /// Every byte, before any is used.
    Before,
    /// Each entry while it is read; see [`Bundle::prove_while_reading`].
    WhileRead,
}

/// Opens and verifies a bundle. For a delta, also checks that the bundles given after it contain what it omits.
pub async fn proven_bundle(
    paths: &[PathBuf],
    proof: Proof,
    events: &Events,
) -> Result<Arc<Bundle<Verified>>, JobError> {
    let (bundle, _) = opened_bundle(paths, Demand::default(), proof, events).await?;
    let (bundle, lacking) = delta_content::at_site(bundle, None, events).await?;
    delta_content::refuse_lacking(bundle.inventory(), &lacking)?;
    Ok(bundle)
}

/// Opens and verifies a bundle for a site, and reports the result of the signature check. The site's store may contain what a delta omits.
/// Image blobs may also be in its registry, which is not queried here.
pub async fn bundle_for(
    cluster: &Cluster,
    paths: &[PathBuf],
    demand: Demand,
    proof: Proof,
    events: &Events,
) -> Result<(Arc<Bundle<Verified>>, AcceptedBundle), JobError> {
    let (bundle, approval) = opened_bundle(paths, demand, proof, events).await?;
    let store = delta_content::store(&Site::bundle_store_of(cluster)?)?;
    let (bundle, mut lacking) = delta_content::at_site(bundle, store, events).await?;
    let blobs = delta_content::blobs(bundle.inventory(), &lacking);
    lacking.retain(|content| !blobs.contains(&content.sha256));
    delta_content::refuse_lacking(bundle.inventory(), &lacking)?;
    Ok((bundle, approval))
}

/// Opens a bundle and verifies every byte, after checking the required signature and that it is not older than the site's.
/// [`AcceptedBundle::record`] records the acceptance once the bundle is used.
///
/// Content that a delta omits is read from the site's store and verified while it is read. [`delta_content::at_site`] finds what is
/// missing.
pub async fn demanded_bundle(
    cluster: &Cluster,
    paths: &[PathBuf],
    demand: Demand,
    events: &Events,
) -> Result<(Arc<Bundle<Verified>>, AcceptedBundle), JobError> {
    let (bundle, approval) = opened_bundle(paths, demand, Proof::Before, events).await?;
    if bundle.inventory().base.is_none() {
        return Ok((bundle, approval));
    }
    let store = delta_content::store(&Site::bundle_store_of(cluster)?)?;
    Ok((delta_content::backed(&bundle, store), approval))
}

async fn opened_bundle(
    paths: &[PathBuf],
    demand: Demand,
    proof: Proof,
    events: &Events,
) -> Result<(Arc<Bundle<Verified>>, AcceptedBundle), JobError> {
    let (paths, events) = (paths.to_owned(), events.clone());
    let verified = tokio::task::spawn_blocking(move || prove(&paths, &demand, proof, &events)).await;
    verified.map_err(|source| JobError::internal("the check of the bundle was cut off", source))?
}

fn prove(
    paths: &[PathBuf],
    demand: &Demand,
    proof: Proof,
    events: &Events,
) -> Result<(Arc<Bundle<Verified>>, AcceptedBundle), JobError> {
    let opened = open(paths, demand, events)?;
    let approval = demand.approve(opened.bundle.inventory(), opened.accepted.clone())?;
    approval.tell(events);
    let others = opened.others()?;
    let prove = |bundle: Bundle<Unverified>| {
        let proven = match proof {
            Proof::Before => bundle.verify(VerifyDepth::Blake3, events),
            Proof::WhileRead => bundle.prove_while_reading(events),
        };
        proven.map_err(|error| damaged(&error))
    };
    let title = "Verify the bundle".to_owned();
    let started = Instant::now();
    if proof == Proof::Before {
        events.emit(Event::PhaseStarted { name: "verify-bundle".into(), title: title.clone() });
    }
    let mut proven = prove(opened.bundle)?;
    let digests: Vec<Digest> = others.iter().filter_map(|other| other.inventory().whole_digest()).collect();
    delta_content::tell_other_base(&proven, &digests, events);
    for other in others {
        proven = proven.backed_by([Arc::new(prove(other)?) as Arc<dyn ContentHolder>]);
    }
    if proof == Proof::Before {
        events.emit(Event::PhaseDone { name: "verify-bundle".into(), title, seconds: started.elapsed().as_secs_f64() });
    }
    Ok((Arc::new(proven), approval))
}
