//! The bundle that a job works from, proven.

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

/// Bundles that were named.
pub struct GatheredBundles {
    /// The first of them, which is the one that is used.
    pub bundle: Bundle<Unverified>,
    /// By whom it is signed, where that was demanded.
    pub accepted: Option<Accepted>,
    /// Where those lie that were named behind it.
    behind: Vec<BundleLocation>,
}

/// Opens the bundle that is in these files or directories: one file, or the parts of one bundle.
pub fn open_bundle(paths: &[PathBuf]) -> Result<Bundle<Unverified>, JobError> {
    Ok(open(paths, &Demand::default(), &event::silent())?.bundle)
}

/// As [`open_bundle`], if it is signed as demanded: that is looked at before anything else of it is read. Tells of what lies
/// beside it and was passed over.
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
    /// The bundles that were named behind the first, upon which that one builds.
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

/// The bundles that are in these files and directories. Parts of others that are beside them are told of and left alone.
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
    // Parts say themselves how long they are.
    match opened.0.cut_off().filter(|_| matches!(source, BundleLocation::File(_))) {
        Some(cut) => Err(cut_off(opened.0.path(), cut)),
        None => Ok(opened),
    }
}

/// The one thing that matters of a file that ends too early.
fn cut_off(path: &Path, cut: TruncatedBundle) -> JobError {
    let (least, missing) = (if cut.exactly { "" } else { "at least " }, quantity::bytes(cut.missing));
    let message = format!("the bundle {} is truncated: {least}{missing} are missing at its end", path.display());
    JobError::new(Kind::Bundle, message).hint("Copy it again, and check that the medium has enough space.")
}

/// Parts that are missing or damaged, each by its number.
pub fn incomplete(error: &Incomplete) -> JobError {
    let mut report = JobError::new(Kind::Bundle, error.to_string());
    if !error.missing.is_empty() {
        report = report.hint("name the directories of all media with -a, once each");
    }
    report.hint(format!("write lost parts again on the connected side: {}", error.remedy()))
}

/// Every bad entry of a bundle, one a line.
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

/// When a bundle is proven.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proof {
    /// Every byte, before any is used.
    Before,
    /// Each entry while it is read; see [`Bundle::prove_while_reading`].
    WhileRead,
}

/// Opens a bundle and proves it; of a delta bundle also that those named behind it hold what it leaves out.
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

/// Opens a bundle for a site and proves it, and says what was found of its signature. The site's store may hold what a delta bundle leaves
/// out. Blobs of images may be in its registry too, which is not asked here.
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

/// Opens a bundle and checks every byte of it, if it is signed as demanded and not older than what the site has: that
/// comes first. [`AcceptedBundle::record`] keeps what was accepted, once the bundle is put to use.
///
/// What a delta leaves out is read from the site's store, and checked while it is read. [`delta_content::at_site`] finds what is missing.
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
