//! The private registry: its status, images, problems and repairs.

use super::table;
use crate::image::image_flaws::FlawKind;
use crate::jobs::registry::list::{ImageOrigin, RegistryImage};
use crate::jobs::registry::{RegistryFlaws, repair::RegistryRepairOutcome, status};
use crate::language::{message, word};
use crate::{quantity, say};

/// One line for each host.
pub fn registry_status(report: &status::RegistryStatus) -> String {
    let rows = report.instances.iter().map(|one| {
        let state = match (&one.trouble, one.whole == one.images) {
            (Some(trouble), _) => message(trouble).into_owned(),
            (None, true) => word("healthy").into_owned(),
            (None, false) => word("images are missing").into_owned(),
        };
        let of = |part: String, whole: String| say!("{part} of {whole}", part, whole);
        let free = one.disk.map(|disk| of(quantity::bytes(disk.free), quantity::bytes(disk.size)));
        let images = of(one.whole.to_string(), one.images.to_string());
        [one.host.clone().unwrap_or_default(), images, free.unwrap_or_default(), state]
    });
    let (registry, bundle) = (&report.registry, &report.bundle);
    let head = say!("{registry}, bundle {bundle}", registry, bundle);
    format!("{head}\n{}", table(&["host", "images", "free", "state"], rows)).trim_end().to_owned()
}

/// One line for each image.
pub fn registry_list(images: &[RegistryImage]) -> String {
    let rows = images.iter().map(|one| {
        let from = match one.from {
            ImageOrigin::Installed => "installed bundle",
            ImageOrigin::Before => "previous bundle",
            ImageOrigin::Older => "older bundle",
            ImageOrigin::Others => "",
        };
        [one.image.clone(), word(from).into_owned()]
    });
    table(&["image", "from"], rows).trim_end().to_owned()
}

/// One line for each missing or damaged part.
pub fn registry_report(report: &RegistryFlaws) -> String {
    if report.faulty.is_empty() {
        return complete(report.images, &report.registry);
    }
    let rows = report.faulty.iter().flat_map(|one| {
        one.flaws.iter().map(|flaw| {
            let what = match flaw.kind {
                FlawKind::Missing => "missing",
                FlawKind::Damaged => "damaged",
                FlawKind::Replaced => "the tag points to another image",
            };
            let host = one.host.clone().unwrap_or_default();
            [host, one.image.clone(), flaw.digest.to_string(), word(what).into_owned()]
        })
    });
    table(&["host", "image", "part", "state"], rows).trim_end().to_owned()
}

/// Lists the repaired images.
pub fn registry_repaired(outcome: &RegistryRepairOutcome) -> String {
    let (all, repaired) = (complete(outcome.images, &outcome.registry), outcome.repaired.join("\n  "));
    match outcome.repaired.len() {
        0 => say!("{all}; nothing to repair", all),
        count => say!("{all}; repaired: {count}\n  {repaired}", all, count, repaired),
    }
}

fn complete(images: usize, registry: &str) -> String {
    say!("all {images} images are complete in {registry}", images, registry)
}
