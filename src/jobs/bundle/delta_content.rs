//! Checks, before anything is changed, that the site has the content that a delta bundle omits.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;
use std::time::Instant;

use crate::bundle::store::{Store, StoreError};
use crate::bundle::{Bundle, ContentHolder, ExpectedContent, Inventory, Verified};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::quantity;

/// Opens the site's store, if it has one.
pub fn store(root: &std::path::Path) -> Result<Option<Store>, JobError> {
    match Store::open(root) {
        Ok(store) => Ok(Some(store)),
        Err(StoreError::NotAStore { .. }) => Ok(None),
        Err(error) => Err(JobError::new(Kind::Internal, error.to_string())),
    }
}

/// Backs the bundle with a store, without checking the store's contents.
pub fn backed(bundle: &Bundle<Verified>, store: Option<Store>) -> Arc<Bundle<Verified>> {
    Arc::new(bundle.clone().backed_by(store.map(|store| Arc::new(store) as Arc<dyn ContentHolder>)))
}

/// Returns the bundle backed by the store, and the contents found neither there nor in another given bundle.
pub async fn at_site(
    bundle: Arc<Bundle<Verified>>,
    store: Option<Store>,
    events: &Events,
) -> Result<(Arc<Bundle<Verified>>, Vec<ExpectedContent>), JobError> {
    if bundle.inventory().base.is_none() {
        return Ok((bundle, Vec::new()));
    }
    let backed = backed(&bundle, store);
    let (looked_into, events) = (backed.clone(), events.clone());
    let looking = tokio::task::spawn_blocking(move || {
        let title = "Find the content that the delta leaves out".to_owned();
        let started = Instant::now();
        events.emit(Event::PhaseStarted { name: "find-left-out".into(), title: title.clone() });
        let lacking = looked_into.not_held(&events);
        events.emit(Event::PhaseDone { name: "find-left-out".into(), title, seconds: started.elapsed().as_secs_f64() });
        lacking
    });
    let lacking = looking.await.map_err(|source| JobError::internal("the search was cut off", source))?;
    Ok((backed, lacking))
}

/// Rejects a delta bundle with unavailable content, listing everything missing by what needs it.
pub fn refuse_lacking(inventory: &Inventory, lacking: &[ExpectedContent]) -> Result<(), JobError> {
    if lacking.is_empty() {
        return Ok(());
    }
    let base = inventory.base.as_ref().map(|base| format!("{} ({})", base.name, base.digest)).unwrap_or_default();
    let bytes = lacking.iter().fold(0u64, |sum, content| sum.saturating_add(content.size));
    let message = format!(
        "this delta bundle needs {base}, and this site lacks {} entries of it ({}); nothing was changed",
        lacking.len(),
        quantity::bytes(bytes),
    );
    Err(JobError::new(Kind::Bundle, message)
        .details(owners(inventory, lacking))
        .hint(format!("import the base first with kk artifact import, or name it with a further -a: {base}"))
        .hint("or export a full bundle on the connected side, without --base"))
}

/// Returns one line for each image, component, chart, package set and file that needs these contents.
fn owners(inventory: &Inventory, lacking: &[ExpectedContent]) -> Vec<String> {
    let sizes: HashMap<Digest, u64> = lacking.iter().map(|content| (content.sha256, content.size)).collect();
    let mut lines = Vec::new();
    for image in &inventory.images {
        let own: BTreeMap<&Digest, u64> =
            image.digests().filter_map(|digest| sizes.get(digest).map(|size| (digest, *size))).collect();
        if !own.is_empty() {
            let bytes = quantity::bytes(own.values().fold(0, |sum, size| sum.saturating_add(*size)));
            lines.push(format!("image {}: {} blobs, {bytes}", image.reference, own.len()));
        }
    }
    let mut line = |what: String, sha256: &Digest| {
        lines.extend(sizes.get(sha256).map(|size| format!("{what}: {}", quantity::bytes(*size))));
    };
    for one in &inventory.components {
        line(format!("component {} {} {}", one.name, one.version, one.arch), &one.entry.sha256);
    }
    for one in &inventory.charts {
        line(format!("chart {} {}", one.name, one.version), &one.entry.sha256);
    }
    for one in &inventory.packages {
        line(format!("packages of {} {} {}", one.id, one.version, one.arch), &one.entry.sha256);
    }
    for one in &inventory.files {
        line(format!("file {}", one.entry.path), &one.entry.sha256);
    }
    lines
}

/// Returns those of the contents that are used only as image blobs.
pub fn blobs(inventory: &Inventory, contents: &[ExpectedContent]) -> HashSet<Digest> {
    let entries: HashSet<Digest> = inventory.entries().map(|entry| entry.sha256).collect();
    contents.iter().map(|content| content.sha256).filter(|digest| !entries.contains(digest)).collect()
}

/// Reports a given base that differs from the one the delta was made for. This is not an error as long as all content is available.
pub fn tell_other_base<State>(bundle: &Bundle<State>, others: &[Digest], events: &Events) {
    if let Some(base) = &bundle.inventory().base
        && !others.is_empty()
        && !others.contains(&base.digest)
    {
        let message = format!(
            "{} was made for another base, {} ({}). kk looks for the missing content in the bundles that were named.",
            bundle.path().display(),
            base.name,
            base.digest
        );
        events.emit(Event::Note { message });
    }
}
