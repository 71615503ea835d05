//! The images that charts and objects reference, as tables.

use super::table;
use crate::jobs::artifact::export::find_images::{FindImagesOutcome, FoundImage, ImageListing, Namer};
use crate::language::word;
use crate::say;

/// One line for each image. Guesses are listed separately, and images without a fixed tag are repeated at the end.
pub fn found_images(outcome: &FindImagesOutcome) -> String {
    let mut parts = Vec::new();
    for (title, images) in [("image", &outcome.images), ("may be needed", &outcome.guesses)] {
        if images.is_empty() {
            continue;
        }
        let with_manifest = images.iter().any(|one| one.manifest.is_some());
        let headers: &[&str] = if with_manifest { &[title, "in manifest", "named by"] } else { &[title, "named by"] };
        let rows = images.iter().map(|one| {
            let state = one.manifest.map(|state| match state {
                ImageListing::Listed => word("yes").into_owned(),
                ImageListing::Missing => word("no").into_owned(),
                ImageListing::Added => word("added").into_owned(),
            });
            [Some(one.image.to_string()), state, Some(named_by(one))].into_iter().flatten().collect::<Vec<_>>()
        });
        parts.push(table(headers, rows).trim_end().to_owned());
    }
    if parts.is_empty() {
        parts.push(say!("No images are named."));
    }
    let unpinned: Vec<String> =
        outcome.images.iter().filter(|one| one.unpinned).map(|one| one.image.to_string()).collect();
    if !unpinned.is_empty() {
        let unpinned = unpinned.join("\n");
        parts.push(say!(
            "Without a tag, or with the tag latest, an image may change at any time:\n{unpinned}",
            unpinned
        ));
    }
    let lines = |added: bool| {
        let charts = outcome.charts.iter().filter(move |chart| chart.added == added);
        charts.map(|chart| format!("- {}", chart.entry())).collect::<Vec<_>>().join("\n")
    };
    let titles = [
        (say!("Charts that the manifest lacks:"), lines(false)),
        (say!("Added to charts of the manifest:"), lines(true)),
    ];
    parts.extend(
        titles.into_iter().filter(|(_, lines)| !lines.is_empty()).map(|(title, lines)| format!("{title}\n{lines}")),
    );
    parts.join("\n\n")
}

/// Returns the first source that references the image, and the number of others.
fn named_by(image: &FoundImage) -> String {
    let shown = |by: &Namer| match by.place.is_empty() {
        true => by.source.clone(),
        false => format!("{}: {}", by.source, by.place),
    };
    match image.named_by.as_slice() {
        [] => String::new(),
        [only] => shown(only),
        [first, others @ ..] => {
            let (first, more) = (shown(first), others.len());
            say!("{first} and {more} more", first, more)
        }
    }
}
