//! Pushing a bundle's images into the private registry.

use std::collections::{BTreeMap, HashSet};
use std::io::{self, Read};
use std::sync::Arc;

use futures::future::BoxFuture;
use futures::{StreamExt, TryStreamExt};
use serde::Serialize;

use super::reach::{TunnelFailure, open_tunnel};
use super::tasks::manage;
use crate::bundle::{Bundle, EntryError, ExpectedContent, Inventory, Verified};
use crate::digest::Digest;
use crate::event::{self, Event, Events};
use crate::image::RegistryError;
use crate::image::client::RegistryClient;
use crate::image::harbor::HarborClient;
use crate::image::push::{ImagePush, ImageSource, Pusher, not_carried};
use crate::image::registry::RegistryAccess;
use crate::install::registry::PlacedImage;
use crate::jobs::bundle::delta_content;
use crate::oci::Image;
use crate::plan::{OperatorFinding, OperatorWork, Plan, PushImages, Task, TaskPlace};
use crate::quantity;
use crate::run::{RegistryFunction, RegistryWork};
use crate::site::Hosts;

/// Number of parallel registry lookups.
const SEARCHES_AT_ONCE: usize = 16;

/// Number of images pushed together. The parallelism is in their blobs.
const IMAGES_AT_ONCE: usize = 4;

/// Hint for a registry that rejects an incomplete index.
pub const WHOLE: &str =
    "Name the image in the manifest as {name: IMAGE, arches: [all]}, or by its tag alone, and export again.";

/// Returns the executor's callback for a plan's registry tasks.
pub fn function(bundle: Arc<Bundle<Verified>>, hosts: Hosts, concurrency: usize) -> RegistryFunction {
    Box::new(move |work, events| {
        let (bundle, hosts) = (bundle.clone(), hosts.clone());
        let done: BoxFuture<'static, Result<usize, TunnelFailure>> = Box::pin(async move {
            match work {
                RegistryWork::Push(mut work) => {
                    let _relay = open_tunnel(&mut work.registry, work.runs_on.as_ref(), &hosts).await?;
                    let push = Push::new(&bundle, &work, concurrency, events).await?;
                    // A Harbor that kk installed already has its projects.
                    if work.runs_on.is_none() {
                        push.make_projects(&work.registry).await?;
                    }
                    let missing = push.missing().await?;
                    let sent = push.push(&missing).await?;
                    let refused = sent.refused.len();
                    push.tell_refused(sent.refused)?;
                    Ok(missing.len() - refused)
                }
                RegistryWork::Manage(work) => manage(work, &hosts).await,
            }
        });
        done
    })
}

#[derive(Debug, Default)]
pub struct PushSummary {
    /// Total size of the blobs.
    pub bytes: u64,
    /// Images that the registry rejected, and why. All others were pushed.
    pub refused: Vec<(String, RegistryError)>,
}

/// An image pinned to the digest of an index that the bundle contains only in part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PartialImage {
    pub image: String,
    /// Index entries missing from the bundle: platforms, attestations.
    pub lacking: Vec<String>,
}

/// Returns the images whose index references content missing from the bundle. A registry that validates indexes rejects them if they are
/// pinned to the index digest.
pub fn partial<'a>(
    bundle: &Bundle<Verified>,
    images: impl Iterator<Item = &'a Image>,
) -> Result<Vec<PartialImage>, RegistryError> {
    let mut partial = Vec::new();
    for image in images {
        let lacking = not_carried(&BundleImages(bundle), image)?;
        if !lacking.is_empty() {
            partial.push(PartialImage { image: image.reference.clone(), lacking });
        }
    }
    Ok(partial)
}

/// A push of a bundle's images to one registry, after login.
pub struct Push<'a> {
    bundle: &'a Bundle<Verified>,
    wanted: Vec<ImagePush<'a>>,
    pusher: Pusher,
    events: Events,
}

impl<'a> Push<'a> {
    /// Logs in. `concurrency` blobs are sent at a time.
    pub async fn new(
        bundle: &'a Bundle<Verified>,
        work: &PushImages,
        concurrency: usize,
        events: Events,
    ) -> Result<Self, TunnelFailure> {
        let client = RegistryClient::new(&work.registry)?;
        client.login().await?;
        let wanted = wanted(bundle, work)?;
        let pusher = Pusher::new(client, concurrency, events.clone()).asking_for(work.every_blob);
        let absent: HashSet<Digest> = bundle.inventory().absent().into_iter().map(|content| content.sha256).collect();
        if !absent.is_empty() {
            pusher.find_blobs(&repositories(&wanted, &absent)).await?;
        }
        Ok(Self { bundle, wanted, pusher, events })
    }

    /// Creates the Harbor projects for these images. Other registries need none.
    pub async fn make_projects(&self, registry: &RegistryAccess) -> Result<(), TunnelFailure> {
        let Some(harbor) = HarborClient::find(registry).await? else { return Ok(()) };
        let projects = self.wanted.iter().filter_map(|one| Some(one.repository.split_once('/')?.0.to_owned()));
        Ok(harbor.make_projects(&projects.collect()).await?)
    }

    /// Returns the indices of the images that the registry lacks, in task order.
    pub async fn missing(&self) -> Result<Vec<usize>, TunnelFailure> {
        Ok(self.pusher.missing(&BundleImages(self.bundle), &self.wanted).await?)
    }

    /// Pushes these images. One rejected image does not stop the others.
    pub async fn push(&self, missing: &[usize]) -> Result<PushSummary, TunnelFailure> {
        let wanted: Vec<&ImagePush<'_>> = missing.iter().filter_map(|position| self.wanted.get(*position)).collect();
        let images = wanted.iter().map(|wanted| wanted.image);
        self.events.emit(Event::BytesTotal { total: size_of(self.bundle.inventory(), images) });
        let source = BundleImages(self.bundle);
        let source = &source;
        type Outcome = Result<u64, (String, RegistryError)>;
        let pushes: Vec<BoxFuture<'_, Result<Outcome, TunnelFailure>>> = wanted
            .into_iter()
            .map(|wanted| {
                let one: BoxFuture<'_, Result<Outcome, TunnelFailure>> = Box::pin(async move {
                    let pushed = match self.pusher.push_image(source, wanted).await {
                        Ok(pushed) => pushed,
                        Err(error) if error.is_of_image() => return Ok(Err((wanted.image.reference.clone(), error))),
                        Err(error) => return Err(error.into()),
                    };
                    let detail = format!("{} sent", quantity::bytes(pushed.bytes));
                    self.events.emit(Event::ItemDone { title: wanted.image.reference.clone(), detail });
                    Ok(Ok(pushed.bytes))
                });
                one
            })
            .collect();
        let outcomes: Vec<Outcome> =
            futures::stream::iter(pushes).buffer_unordered(IMAGES_AT_ONCE).try_collect().await?;
        let mut sent = PushSummary::default();
        for outcome in outcomes {
            match outcome {
                Ok(bytes) => sent.bytes += bytes,
                Err(refused) => sent.refused.push(refused),
            }
        }
        sent.refused.sort_by(|(one, _), (other, _)| one.cmp(other));
        Ok(sent)
    }

    /// During an installation, only warns about an image that this registry can never accept as it is. Any other rejection is an error.
    fn tell_refused(&self, refused: Vec<(String, RegistryError)>) -> Result<(), TunnelFailure> {
        for (image, error) in refused {
            match error {
                RegistryError::SparseIndex { .. } => {
                    let message = format!("Pods do not get {image}: {error}. {WHOLE}");
                    self.events.emit(Event::Warning { message });
                }
                error => return Err(error.into()),
            }
        }
        Ok(())
    }
}

/// Of the blobs that a delta omits and that are not available locally, returns those that the registry lacks too. Only image blobs can be
/// found there, in repositories to which the plan pushes an image that needs them. An unreachable registry is reported and treated as
/// empty.
pub async fn not_in_registry(
    plan: &Plan,
    bundle: &Bundle<Verified>,
    mut lacking: Vec<ExpectedContent>,
    hosts: &Hosts,
    events: &Events,
) -> Vec<ExpectedContent> {
    let works = plan.stages.iter().flat_map(|stage| &stage.tasks).filter_map(|task| match task {
        Task::Operator(OperatorWork::PushImages(work)) => Some(work),
        _ => None,
    });
    // With several registries, each one needs the blob.
    let mut everywhere: Option<HashSet<Digest>> = None;
    for work in works {
        if lacking.is_empty() {
            break;
        }
        let found = in_registry(work, bundle, &lacking, hosts).await.unwrap_or_else(|error| {
            let message = format!("The registry cannot be searched for the content that the delta leaves out: {error}");
            events.emit(Event::Warning { message });
            HashSet::new()
        });
        everywhere = Some(match everywhere {
            Some(others) => &others & &found,
            None => found,
        });
    }
    lacking.retain(|content| !everywhere.as_ref().is_some_and(|found| found.contains(&content.sha256)));
    lacking
}

/// Returns, by task, the images of a plan that the target registry lacks. Read-only and without retries, because a registry that the plan
/// has yet to install does not respond.
pub async fn lacking_images(
    plan: &Plan,
    bundle: &Bundle<Verified>,
    hosts: &Hosts,
) -> BTreeMap<TaskPlace, OperatorFinding> {
    let mut found = BTreeMap::new();
    for (stage, body) in plan.stages.iter().enumerate() {
        for (task, content) in body.tasks.iter().enumerate() {
            let Task::Operator(OperatorWork::PushImages(work)) = content else { continue };
            let lacking = lacks(work, bundle, hosts).await;
            let finding = lacking.map_or(OperatorFinding::NotAskedYet, OperatorFinding::LacksImages);
            found.insert(TaskPlace { stage, task }, finding);
        }
    }
    found
}

/// Returns the indices of the images that a registry lacks.
async fn lacks(work: &PushImages, bundle: &Bundle<Verified>, hosts: &Hosts) -> Result<Vec<usize>, TunnelFailure> {
    let mut work = work.clone();
    work.registry.patience.attempts = 1;
    let _relay = open_tunnel(&mut work.registry, work.runs_on.as_ref(), hosts).await?;
    let client = RegistryClient::new(&work.registry)?;
    client.login().await?;
    let pusher = Pusher::new(client, SEARCHES_AT_ONCE, event::silent()).asking_for(work.every_blob);
    Ok(pusher.missing(&BundleImages(bundle), &wanted(bundle, &work)?).await?)
}

async fn in_registry(
    work: &PushImages,
    bundle: &Bundle<Verified>,
    lacking: &[ExpectedContent],
    hosts: &Hosts,
) -> Result<HashSet<Digest>, TunnelFailure> {
    let mut work = work.clone();
    let _relay = open_tunnel(&mut work.registry, work.runs_on.as_ref(), hosts).await?;
    let client = RegistryClient::new(&work.registry)?;
    client.login().await?;
    let wanted = wanted(bundle, &work)?;
    let blobs = delta_content::blobs(bundle.inventory(), lacking);
    let pusher = Pusher::new(client, SEARCHES_AT_ONCE, event::silent());
    Ok(pusher.find_blobs(&repositories(&wanted, &blobs)).await?)
}

/// Returns the target repositories of each blob, which may already contain it.
fn repositories(wanted: &[ImagePush<'_>], blobs: &HashSet<Digest>) -> Vec<(Digest, Vec<String>)> {
    let mut repositories: BTreeMap<Digest, Vec<String>> = BTreeMap::new();
    for one in wanted {
        for digest in one.image.blobs() {
            if blobs.contains(digest) {
                let of_blob = repositories.entry(*digest).or_default();
                if of_blob.last() != Some(&one.repository) {
                    of_blob.push(one.repository.clone());
                }
            }
        }
    }
    repositories.into_iter().collect()
}

fn wanted<'a>(bundle: &'a Bundle<Verified>, work: &PushImages) -> Result<Vec<ImagePush<'a>>, TunnelFailure> {
    let one = |PlacedImage { image: reference, place }: &PlacedImage| {
        let image =
            bundle.inventory().image(reference).ok_or_else(|| format!("the bundle does not contain {reference}"))?;
        Ok(ImagePush::to(image, place))
    };
    work.images.iter().map(one).collect()
}

/// Bytes of these images, each blob counted once.
pub fn size_of<'a>(inventory: &Inventory, images: impl Iterator<Item = &'a Image>) -> u64 {
    let mut seen = std::collections::BTreeSet::new();
    let blobs = images.flat_map(Image::blobs).filter(|digest| seen.insert(**digest));
    blobs.filter_map(|digest| inventory.blob(digest)).fold(0, |sum, blob| sum.saturating_add(blob.size))
}

/// A bundle as the source of blobs.
struct BundleImages<'a>(&'a Bundle<Verified>);

impl ImageSource for BundleImages<'_> {
    fn open(&self, digest: &Digest) -> io::Result<Box<dyn Read + Send>> {
        let reader = self.0.open_blob(digest).map_err(|error| match error {
            EntryError::Bad { .. } => io::Error::new(io::ErrorKind::InvalidData, error),
            error => io::Error::other(error),
        })?;
        Ok(Box::new(reader))
    }
}
