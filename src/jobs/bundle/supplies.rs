//! Makes a bundle the source of the content that a run delivers to hosts and their registry.

use std::io::{self, Read};
use std::sync::Arc;

use crate::bundle::{Bundle, Verified};
use crate::change::Supplies;
use crate::jobs::registry::{push, tasks};
use crate::run::ContentSource;
use crate::site::Connected;

/// Returns the supplies for a run on a connected site.
pub fn supplies(bundle: &Arc<Bundle<Verified>>, connected: &Connected) -> Supplies {
    Supplies {
        store: Arc::new(BundleStore(bundle.clone())),
        registry: push::function(bundle.clone(), connected.hosts.clone(), connected.connect.concurrency),
        bundle: Some(bundle.digest()),
    }
}

/// Returns the supplies for a run that uses the registry but delivers no content.
pub fn without_bundle(connected: &Connected) -> Supplies {
    Supplies { registry: tasks::function(connected.hosts.clone()), ..Supplies::none() }
}

/// The entries of a bundle, by path.
pub struct BundleStore(pub Arc<Bundle<Verified>>);

impl ContentSource for BundleStore {
    fn open(&self, path: &str) -> io::Result<Box<dyn Read + Send>> {
        Ok(Box::new(self.0.open_entry(path).map_err(io::Error::other)?))
    }

    fn size_of_images(&self, references: &[&str]) -> u64 {
        let inventory = self.0.inventory();
        push::size_of(inventory, references.iter().filter_map(|reference| inventory.image(reference)))
    }
}
