//! The images referenced by charts and manifests, and what references them.

use std::collections::BTreeSet;

use crate::chart::NamedImage;
use crate::chart::images::{FoundImages, in_yaml};
use crate::event::{Event, Events};
use crate::plan::suffice::ClusterNeeds;

/// The images found in charts and manifests, and the problems in reading them.
#[derive(Clone, Debug, Default)]
pub struct NamedImages {
    /// Each source, such as `addon web` or `chart web 1.2.3`, with its images.
    pub named: Vec<(String, BTreeSet<NamedImage>)>,
    /// What is missing or wrong, and what needs it.
    pub faults: Vec<(String, String)>,
    /// Charts that were not found, and what needs them.
    pub lacking: Vec<(String, String)>,
    /// Warnings about things that will not work as their author expects, one sentence each.
    pub warnings: BTreeSet<String>,
}

impl NamedImages {
    /// Adds images that `because` needs.
    pub fn add(&mut self, because: &str, images: BTreeSet<NamedImage>) {
        self.named.push((because.to_owned(), images));
    }

    /// Adds something that is missing or wrong.
    pub fn fault(&mut self, what: String, because: &str) {
        self.faults.push((what, because.to_owned()));
    }

    /// Adds the images of objects in YAML. `place` is the prefix for errors: `web.yaml: `.
    pub fn objects(&mut self, because: &str, place: &str, text: &str) {
        let FoundImages { images, faults, warnings } = in_yaml(text);
        self.add(because, images);
        self.warnings.extend(warnings);
        faults.into_iter().for_each(|fault| self.fault(format!("{place}{fault}"), because));
    }

    /// Emits the warnings.
    pub fn warn(&mut self, events: &Events) {
        for message in std::mem::take(&mut self.warnings) {
            events.emit(Event::Warning { message });
        }
    }

    /// Adds everything to the cluster's needs, except missing charts, which the needs already list.
    pub fn into_needs(self, needs: &mut ClusterNeeds) {
        self.named.iter().for_each(|(because, images)| needs.add(because, images));
        self.faults.into_iter().for_each(|(what, because)| needs.fault(what, &because));
    }
}
