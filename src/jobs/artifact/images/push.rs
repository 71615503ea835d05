//! `kk artifact images push`: pushes a bundle's images to any registry, skipping what is already there.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Instant;

use serde::Serialize;

use super::choose::choose;
pub use super::destination::{Destination, NamedRegistry};
use crate::bundle::{Bundle, Verified};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::image::RegistryError;
use crate::image::error::{CertificateProblem, few};
use crate::image::harbor::HarborClient;
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::open_bundle;
pub use crate::jobs::registry::push::{PartialImage, WHOLE};
use crate::jobs::registry::push::{Push, partial};
use crate::jobs::registry::reach::TunnelFailure;
use crate::plan::PushImages;
use crate::printable;

/// The options of `kk artifact images push`.
pub struct ImagesPushOptions {
    /// The bundle, or the parts of one; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    pub destination: Destination,
    /// Reference patterns; empty selects all images.
    pub images: Vec<String>,
    /// Omit the source registry from the image names.
    pub flat: bool,
    /// The number of blobs pushed in parallel.
    pub concurrency: usize,
    /// Only report what is missing.
    pub dry_run: bool,
}

/// The result of `kk artifact images push`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImagesPushOutcome {
    pub registry: String,
    /// The number of selected images.
    pub images: usize,
    /// The paths of the images that were missing: now pushed, or still to push after a dry run.
    pub missing: Vec<String>,
    /// After a dry run: the missing images that a registry which validates indexes will reject.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub partial: Vec<PartialImage>,
    /// Bytes of blobs that were sent.
    pub sent: u64,
    pub dry_run: bool,
    pub seconds: f64,
}

/// Pushes what the registry lacks. Each blob is verified while it is sent, and a registry never commits an upload that ends with an error,
/// so the rest of the bundle need not be read.
pub async fn run(options: ImagesPushOptions, events: Events) -> Result<ImagesPushOutcome, JobError> {
    let started = Instant::now();
    let bundle = bundle(&options, &events).await?;
    let chosen = choose(bundle.inventory(), &options.images)?;
    let (registries, naming) = options.destination.resolve(options.flat, &events)?;
    let images = naming.places(&chosen)?;
    let own = options.destination.harbor(images.iter().map(|one| &one.place))?;
    let is_own = !own.is_empty();
    for (access, wanted) in own.into_iter().filter(|_| !options.dry_run) {
        let prepared = async { HarborClient::new(&access)?.prepare(&wanted).await }.await;
        prepared.map_err(|error| failed(&access.host, error.into()))?;
    }
    let mut outcome = ImagesPushOutcome {
        registry: registries.first().map(|access| access.host.clone()).unwrap_or_default(),
        images: images.len(),
        missing: Vec::new(),
        partial: Vec::new(),
        sent: 0,
        dry_run: options.dry_run,
        seconds: 0.0,
    };
    let mut refused = BTreeMap::new();
    for registry in registries {
        let work = PushImages { registry, runs_on: None, images: images.clone(), every_blob: false };
        let failed = |error| failed(&work.registry.host, error);
        let push = Push::new(&bundle, &work, options.concurrency, events.clone()).await.map_err(failed)?;
        if !options.dry_run && !is_own {
            push.make_projects(&work.registry).await.map_err(failed)?;
        }
        let missing = push.missing().await.map_err(failed)?;
        let lacking = || missing.iter().filter_map(|position| work.images.get(*position));
        for place in lacking().map(|one| one.place.to_string()) {
            if !outcome.missing.contains(&place) {
                outcome.missing.push(place);
            }
        }
        if !options.dry_run && !missing.is_empty() {
            let title = "Push images".to_owned();
            events.emit(Event::PhaseStarted { name: "push-images".into(), title: title.clone() });
            let begun = Instant::now();
            let sent = push.push(&missing).await.map_err(failed)?;
            outcome.sent += sent.bytes;
            refused.extend(sent.refused);
            events.emit(Event::PhaseDone { name: "push-images".into(), title, seconds: begun.elapsed().as_secs_f64() });
        }
        if options.dry_run {
            let pinned: BTreeSet<&String> =
                lacking().map(|one| &one.image).filter(|image| image.contains('@')).collect();
            let pinned = pinned.into_iter().filter_map(|image| bundle.inventory().image(image));
            outcome.partial = partial(&bundle, pinned).map_err(|error| failed(error.into()))?;
        }
    }
    if !refused.is_empty() {
        return Err(not_taken(&outcome, refused));
    }
    outcome.seconds = started.elapsed().as_secs_f64();
    Ok(outcome)
}

/// Opens the bundle, verifying entries as they are read. For a cluster, applies the site's requirements and uses the site's store.
async fn bundle(options: &ImagesPushOptions, events: &Events) -> Result<Arc<Bundle<Verified>>, JobError> {
    let Destination::Cluster(path) = &options.destination else {
        return open_bundle::proven_bundle(&options.bundle, open_bundle::Proof::WhileRead, events).await;
    };
    let cluster = files::cluster(path)?;
    let demand = Demand::of_site(&cluster, false, events)?;
    let bundle =
        open_bundle::bundle_for(&cluster, &options.bundle, demand, open_bundle::Proof::WhileRead, events).await;
    bundle.map(|(bundle, _)| bundle)
}

/// Builds the error for the images that the registry rejected, each with its reason. All others have been pushed.
fn not_taken(outcome: &ImagesPushOutcome, refused: BTreeMap<String, RegistryError>) -> JobError {
    let (count, registry) = (refused.len(), &outcome.registry);
    let mut hints = BTreeSet::new();
    let details: Vec<String> = refused
        .into_iter()
        .map(|(image, error)| {
            hints.extend(hint(&error));
            match error {
                RegistryError::SparseIndex { lacking, .. } => {
                    format!("{image}: the index of this digest names {} too, which the bundle lacks", few(&lacking))
                }
                error => format!("{image}: {}", printable::chain(&error)),
            }
        })
        .collect();
    let message = format!("{registry} rejected {count} of {} images; it has all others", outcome.images);
    let error = JobError::new(Kind::Network, message).details(details);
    hints.into_iter().fold(error, JobError::hint)
}

/// Returns the hint for an error. Running the command again helps only if the error is transient.
pub(in crate::jobs) fn hint(error: &RegistryError) -> Option<&'static str> {
    match error {
        RegistryError::Certificate { problem: CertificateProblem::Client, .. } => Some(
            "Name the registry in a cluster file, with certFile and keyFile in spec.registry.auths, and push with -f.",
        ),
        RegistryError::Certificate { .. } => {
            Some("--ca-cert names the CA of the registry's certificate; --plain-http uses HTTP")
        }
        RegistryError::NoProject { .. } => {
            Some("Create the project in Harbor, or log in with an account that may create it. It can be private.")
        }
        RegistryError::Barred { .. } => {
            Some("A registry that sends kk to a foreign host may be after your password. Ask its administrator.")
        }
        RegistryError::Unauthorized { .. } | RegistryError::Forbidden { .. } => {
            Some("--username and --password-file log in; so does docker login")
        }
        RegistryError::SparseIndex { .. } => Some(WHOLE),
        error if error.is_transient() => Some("Run the same command again: it continues, and sends nothing twice."),
        _ => None,
    }
}

fn failed(registry: &str, error: TunnelFailure) -> JobError {
    if let Some(RegistryError::Source { source, .. }) = error.downcast_ref::<RegistryError>()
        && source.kind() == std::io::ErrorKind::InvalidData
    {
        let mut failed = JobError::new(Kind::Bundle, "the bundle is damaged; no damaged image is in the registry")
            .hint(
                "kk artifact verify lists all damage. Copy the bundle again; if it is still damaged, export it again.",
            );
        failed.source = Some(error);
        return failed;
    }
    let hint = error.downcast_ref::<RegistryError>().and_then(hint);
    let mut failed = JobError::new(Kind::Network, format!("the images could not be pushed to {registry}"));
    failed.hints.extend(hint.map(str::to_owned));
    failed.source = Some(error);
    failed
}
