//! `kk registry repair`: restores missing and damaged images from the bundle.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde::Serialize;

use super::check::{FaultyImage, FlawCheck, RegistryFlaws, address};
use crate::bundle::inventory::Inventory;
use crate::change::{AllowedHosts, Driver, Halt, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::image::image_flaws::FlawKind;
use crate::install::registry::{self, Instance, PlacedImage};
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::open_bundle::{self, Proof};
use crate::jobs::bundle::supplies::supplies;
use crate::plan::registry::Repair;
use crate::plan::{self, PushImages};
use crate::run::Command;
use crate::site::Site;
use crate::{files, say};

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RegistryRepairOutcome {
    pub registry: String,
    /// Number of images checked.
    pub images: usize,
    /// Images that are intact again.
    pub repaired: Vec<String>,
}

/// Pushes missing and damaged images again, and checks the result. `read`: compare every byte.
pub async fn run(
    driver: &Driver,
    cluster_file: &Path,
    bundle: &[PathBuf],
    read: bool,
) -> Result<RegistryRepairOutcome, Halt> {
    let (cluster, events, concurrency) = (files::cluster(cluster_file)?, &driver.events, driver.connect.concurrency);
    let (site, hosts) = (Site::of_cluster(&cluster)?, address(&cluster)?.hosts);
    let locked = driver.lock(Command::RegistryRepair, &cluster, site)?;
    let demand = Demand::of_site(&cluster, false, events)?;
    let (bundle, _) = open_bundle::bundle_for(&cluster, bundle, demand, Proof::WhileRead, events).await?;
    let connected = locked.connect(&cluster, Reach::Only(hosts), AllowedHosts::Own).await?;
    let site = &connected.site;
    // Repair to the installed inventory, even if the given bundle differs.
    let installed = site.installed()?;
    let inventory = installed.as_ref().unwrap_or_else(|| bundle.inventory());
    let looking = FlawCheck { cluster: &cluster, site, hosts: &connected.hosts, inventory, read, concurrency };
    let before = looking.everywhere().await?;
    let mut repaired: Vec<String> = before.faulty.iter().map(|one| one.image.clone()).collect();
    repaired.sort_unstable();
    repaired.dedup();
    let outcome = RegistryRepairOutcome { registry: before.registry.clone(), images: before.images, repaired };
    refuse_absent(&before, inventory, bundle.inventory())?;
    let instances = registry::instances(&cluster, &site.registry_accounts(&cluster)?, &site.keys(&cluster)?);
    let repairs = instances.into_iter().filter_map(|instance| repair(&cluster, &before, instance)).collect();
    let plan = plan::registry::repair(&cluster, repairs);
    let question = match outcome.repaired.join("\n  ") {
        images if images.is_empty() => Question::None,
        images => Question::AtTerminal(say!(
            "These images are incomplete in the registry:\n  {images}\nPush them again?",
            images
        )),
    };
    let mut approval = driver.approve(&connected, Proposal::new([&plan], question).bundle(bundle.digest())).await?;
    if outcome.repaired.is_empty() {
        return Ok(outcome);
    }
    approval.next_plan()?.with(supplies(&bundle, &connected)).execute(&connected).await?;
    events.emit(Event::Note { message: "Checking all images again.".into() });
    let after = looking.everywhere().await?;
    if after.faulty.is_empty() {
        return Ok(outcome);
    }
    let message =
        format!("{} of {} images are still incomplete in {}", after.faulty.len(), after.images, after.registry);
    Err(JobError::new(Kind::Network, message)
        .details(after.faulty.into_iter().map(|one| one.image))
        .hint("check the registry's disk and log; its storage may lose data again")
        .into())
}

/// Returns the images to restore on this instance, or `None` if it is intact.
fn repair(cluster: &Cluster, found: &RegistryFlaws, instance: Instance) -> Option<Repair> {
    let faulty: Vec<&FaultyImage> = found.faulty.iter().filter(|one| one.host.as_deref() == instance.host()).collect();
    let of_kind = |kind: FlawKind| -> BTreeSet<Digest> {
        faulty.iter().flat_map(|one| &one.flaws).filter(|flaw| flaw.kind == kind).map(|flaw| flaw.digest).collect()
    };
    let (damaged, lost) = (of_kind(FlawKind::Damaged), of_kind(FlawKind::Missing));
    let Instance { access, runs_on } = instance;
    let mut images: Vec<PlacedImage> = Vec::new();
    for FaultyImage { image, .. } in &faulty {
        // The check already resolved their registry names, so this cannot fail.
        let places = registry::places(cluster, image).into_iter().flatten();
        images.extend(places.map(|place| PlacedImage { image: image.clone(), place }));
    }
    images.sort();
    images.dedup();
    let any = !images.is_empty();
    any.then(|| Repair { damaged, lost, images: PushImages { images, registry: access, runs_on, every_blob: true } })
}

/// Fails if the bundle lacks the expected version of a faulty image.
fn refuse_absent(found: &RegistryFlaws, wanted: &Inventory, bundle: &Inventory) -> Result<(), JobError> {
    let digest = |inventory: &Inventory, image: &str| inventory.image(image).map(|image| image.digest);
    let absent = found.faulty.iter().filter(|one| digest(wanted, &one.image) != digest(bundle, &one.image));
    let absent: Vec<String> = absent.map(|one| one.image.clone()).collect();
    if absent.is_empty() {
        return Ok(());
    }
    Err(JobError::new(Kind::Bundle, "the bundle does not contain all images that need repair; nothing was changed")
        .details(absent)
        .hint("use the bundle that the cluster was last installed from or upgraded with; kk receipt names it"))
}
