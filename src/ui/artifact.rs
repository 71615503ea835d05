//! The output of the `kk artifact` commands: a bundle's content and images, what an export would fetch, what a push did, whether a bundle
//! suffices for a cluster file, and where a bundle is served.

use super::table;
use crate::image::error::few;
use crate::jobs::artifact::check::CheckedClusterFile;
use crate::jobs::artifact::convert::Converted;
use crate::jobs::artifact::export::{FetchNeed, Forecast};
use crate::jobs::artifact::images::list::ListedImage;
use crate::jobs::artifact::images::push::{ImagesPushOutcome, PartialImage, WHOLE};
use crate::jobs::artifact::inspect::BundleSummary;
use crate::jobs::artifact::serve::Serving;
use crate::language::{message, word};
use crate::oci::Artifact;
use crate::quantity::{bytes, seconds};
use crate::say;

/// One line for each image.
pub fn images(images: &[ListedImage]) -> String {
    let rows = images.iter().map(|image| {
        let platforms = image.platforms.iter().map(|one| one.platform.as_str());
        [image.reference.clone(), kind(platforms, &image.artifacts), image.digest.to_string(), bytes(image.size)]
    });
    table(&["image", "platforms", "digest", "size"], rows).trim_end().to_owned()
}

/// Returns an image's platforms, or its artifact type if it has none.
pub(super) fn kind<'a>(platforms: impl Iterator<Item = &'a str>, artifacts: &[Artifact]) -> String {
    let platforms: Vec<&str> = platforms.collect();
    if !platforms.is_empty() {
        return platforms.join(", ");
    }
    let mut types: Vec<&str> = artifacts.iter().map(|one| one.artifact_type.as_str()).collect();
    types.sort_unstable();
    types.dedup();
    types.join(", ")
}

/// Lists the missing images after a dry run, one per line. Otherwise reports what was pushed.
pub fn pushed(outcome: &ImagesPushOutcome) -> String {
    let (registry, missing, images) = (&outcome.registry, outcome.missing.len(), outcome.images);
    let mut out = match (outcome.dry_run, missing) {
        (_, 0) => format!("{registry} has all {images} images"),
        (true, _) => format!("{}\n{missing} of {images} images are not in {registry}", outcome.missing.join("\n")),
        (false, _) => format!(
            "{missing} of {images} images pushed to {registry}, {} sent, in {}",
            bytes(outcome.sent),
            seconds(outcome.seconds)
        ),
    };
    if !outcome.partial.is_empty() {
        out += &format!("\n{}", partial(&outcome.partial));
    }
    message(&out).into_owned()
}

/// Lists the images that some registries reject, with a hint.
pub(super) fn partial(images: &[PartialImage]) -> String {
    let mut out =
        "A registry that checks indexes, such as Harbor, rejects these images, which are named by digest:\n".to_owned();
    for one in images {
        out += &format!("{}: its index also names {}, which the bundle lacks\n", one.image, few(&one.lacking));
    }
    out + WHOLE
}

/// Components, images and files with their sizes, and the totals.
pub fn contents(contents: &BundleSummary) -> String {
    let inventory = &contents.inventory;
    let release = inventory.release.map_or(String::new(), |release| format!(", release {release},"));
    let mut out =
        format!("{}{release} for {}\ndigest {}\n", inventory.name, inventory.arches.join(", "), contents.digest);
    if let Some(key) = &contents.signed_by {
        out += &message(&format!("signed by {key}, not verified: check it with kk artifact verify --key\n"));
    }
    let components = inventory.components.iter();
    let components =
        components.map(|one| [one.name.clone(), one.version.clone(), one.arch.clone(), bytes(one.entry.size)]);
    let images = inventory.images.iter().zip(&contents.image_sizes).map(|(image, size)| {
        let platforms = kind(image.platforms.iter().map(|one| one.platform.as_str()), &image.artifacts);
        let digest = format!("sha256:{}", image.digest.hex().get(..12).unwrap_or_default());
        [image.reference.clone(), platforms, digest, bytes(*size)]
    });
    let files = inventory.files.iter().map(|file| [file.entry.path.clone(), bytes(file.entry.size)]);
    let charts = inventory.charts.iter().map(|one| [one.name.clone(), one.version.clone(), bytes(one.entry.size)]);
    let packages = inventory.packages.iter();
    let packages = packages.map(|one| [one.id.clone(), one.version.clone(), one.arch.clone(), bytes(one.entry.size)]);
    for (count, section) in [
        (inventory.components.len(), table(&["component", "version", "arch", "size"], components)),
        (inventory.images.len(), table(&["image", "platforms", "digest", "size"], images)),
        (inventory.charts.len(), table(&["chart", "version", "size"], charts)),
        (inventory.packages.len(), table(&["packages of", "version", "arch", "size"], packages)),
        (inventory.files.len(), table(&["file", "size"], files)),
    ] {
        if count > 0 {
            out += &format!("\n{}\n", section.trim_end());
        }
    }
    let totals = contents.totals;
    let all = [totals.components, totals.blobs, totals.charts, totals.packages, totals.files];
    let all = all.into_iter().fold(0u64, u64::saturating_add);
    let totals = format!(
        "\n{} components {}, {} images in {} blobs {}, in all {}",
        inventory.components.len(),
        bytes(totals.components),
        inventory.images.len(),
        inventory.blobs.len(),
        bytes(totals.blobs),
        bytes(all),
    );
    out + &message(&totals)
}

/// Lists what is present, what is missing, and the next command.
pub fn converted(converted: &Converted) -> String {
    let Converted { manifest, images, components, missing, packages } = converted;
    let file = manifest.display();
    let mut out =
        say!("{images} images and {components} binaries of the artifact are in the cache.", images, components);
    if !missing.is_empty() {
        out += &say!("\nThe export downloads: {missing}", missing = missing.join(", "));
    }
    if !packages.is_empty() {
        out += &say!("\nOS packages are not converted: {packages}", packages = packages.join(", "));
    }
    out + &say!("\n\nmake a bundle  kk artifact export -m {file}", file)
}

/// A line for each entry and image, and the sums.
pub fn forecast(forecast: &Forecast) -> String {
    let mut out = String::new();
    let entries = forecast.entries.iter().map(|one| {
        let size = one.size.map_or("unknown".to_owned(), bytes);
        let state = match one.state {
            FetchNeed::Cached => "cached",
            FetchNeed::ToFetch => "to fetch",
            FetchNeed::ToCopy => "to copy",
            FetchNeed::LeftOut => "in the base",
        };
        [one.path.clone(), size, word(state).into_owned()]
    });
    if !forecast.entries.is_empty() {
        out += &format!("{}\n\n", table(&["entry", "size", ""], entries).trim_end());
    }
    let images = forecast.images.iter().map(|one| {
        let digest = format!("sha256:{}", one.digest.hex().get(..12).unwrap_or_default());
        [one.reference.clone(), one.platforms.join(", "), digest, bytes(one.size), bytes(one.to_fetch)]
    });
    if !forecast.images.is_empty() {
        let headers = ["image", "platforms", "digest", "size", "to fetch"];
        out += &format!("{}\n\n", table(&headers, images).trim_end());
    }
    let mut sums = format!(
        "{} entries and {} images in {} blobs: {}, of which {} are cached and {} to be fetched\n",
        forecast.entries.len(),
        forecast.images.len(),
        forecast.blobs,
        bytes(forecast.size),
        bytes(forecast.cached),
        bytes(forecast.to_fetch),
    );
    if forecast.to_copy > 0 {
        sums += &format!("{} more are files of this machine\n", bytes(forecast.to_copy));
    }
    if forecast.left_out > 0 {
        sums += &format!("{} more are omitted: the base has them\n", bytes(forecast.left_out));
    }
    if forecast.unknown > 0 {
        sums += &format!("the size of {} is not known before the download\n", forecast.unknown);
    }
    sums += &format!("the bundle will be about {}\n", bytes(forecast.bundle_estimate));
    for room in &forecast.disk {
        let free = room.free.map_or(String::new(), |free| format!(", and {} are free", bytes(free)));
        sums += &format!("{} {}: {} needed{free}\n", room.what, room.path.display(), bytes(room.needed));
    }
    (out + &message(&sums)).trim_end().to_owned()
}

/// Shows the address, with a command and a setting to copy.
pub fn serving(serving: &Serving) -> String {
    let images = match serving.images {
        1 => say!("1 image"),
        count => say!("{count} images", count),
    };
    let repositories = match serving.repositories.len() {
        1 => say!("1 repository"),
        count => say!("{count} repositories", count),
    };
    let (path, url) = (serving.path.display(), &serving.url);
    let mut out = say!(
        "Serving {images} in {repositories} of {path} on {url}; Ctrl-C stops it.",
        images,
        repositories,
        path,
        url
    );
    if let Some(name) = serving.repositories.first() {
        let verify = if serving.tls { "" } else { " --tls-verify=false" };
        out += &format!("\n\n  skopeo list-tags{verify} docker://{}/{name}\n", serving.address);
        out += "\nto use it for images of all registries, write this into \
                /etc/containerd/certs.d/_default/hosts.toml:\n";
        out += &format!("\n  [host.\"{}\"]\n    capabilities = [\"pull\", \"resolve\"]\n", serving.url);
    }
    message(&out).into_owned()
}

/// Lists what is present, what is unused, and what may be needed.
pub fn sufficiency(checked: &CheckedClusterFile) -> String {
    let report = &checked.report;
    let told = |text: &str| word(text).into_owned();
    let file = checked.cluster.display();
    let mut out = format!("{} for {file}, Kubernetes {}\n", checked.bundle.display(), checked.kubernetes);
    let found = report.found.iter().map(|one| {
        let digest = one.digest.hex();
        [told(&one.what), one.arch.clone(), digest.get(..12).unwrap_or_default().to_owned(), told(&one.because)]
    });
    if !report.found.is_empty() {
        out += &format!("\n{}\n", table(&["there", "arch", "sha256", "for"], found).trim_end());
    }
    if !report.maybe.is_empty() {
        let rows = report
            .maybe
            .iter()
            .map(|one| [told(&one.what), told(if one.there { "yes" } else { "no" }), told(&one.because)]);
        out += &format!("\n{}\n", table(&["may be needed", "there", "by"], rows).trim_end());
    }
    if !report.unused.is_empty() {
        let rows = report.unused.iter().map(|one| [told(&one.what), bytes(one.bytes)]);
        out += &format!("\n{}\n", table(&["not needed", "own bytes"], rows).trim_end());
    }
    if !checked.partial.is_empty() {
        out += &format!("\n{}\n", message(&partial(&checked.partial)));
    }
    let verdict = match report.missing.len() {
        _ if !checked.unsupported.is_empty() => {
            say!("{file} has settings that kk does not support, with any bundle.", file)
        }
        0 => say!("The bundle has everything."),
        count => say!("The bundle is not complete: {count} missing.", count),
    };
    format!("{out}\n{verdict}")
}
