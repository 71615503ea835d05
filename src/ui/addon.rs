//! Addons: those of a cluster, and those that `kk` knows.

use super::table;
use crate::jobs::addon::list::AddonRow;
use crate::language::{message, word};
use crate::preset::Preset;
use crate::say;

/// The output of `kk addon diff`, from each addon's name and differences.
pub fn addon_differences(addons: &[(String, String)]) -> String {
    match addons {
        [] => say!("nothing would change"),
        _ => addons.iter().map(|(name, differences)| format!("addon {name}\n{}\n", differences.trim_end())).collect(),
    }
}

/// One line for each addon.
pub fn addons(rows: &[AddonRow]) -> String {
    let lines = rows.iter().map(|row| {
        let release = row.release.as_ref();
        let text = |pick: fn(&crate::install::release::HelmRelease) -> String| release.map(pick).unwrap_or_default();
        [
            row.name.clone(),
            text(|one| one.namespace.clone()),
            text(|one| one.chart.clone()),
            text(|one| one.revision.to_string()),
            release.map_or_else(|| word("not installed").into_owned(), |one| one.status.clone()),
            word(if row.named { "yes" } else { "no" }).into_owned(),
        ]
    });
    table(&["addon", "namespace", "chart", "revision", "state", "in the cluster file"], lines).trim_end().to_owned()
}

/// One line for each preset.
pub fn catalogue(presets: &[(String, Preset)]) -> String {
    let mut rows: Vec<_> = presets
        .iter()
        .map(|(name, preset)| {
            let end = say!(". ");
            let texts = [preset.about.as_str(), preset.note.trim()].into_iter().filter(|text| !text.is_empty());
            [name.clone(), preset.chart.version.clone(), texts.map(message).collect::<Vec<_>>().join(&end)]
        })
        .collect();
    rows.sort();
    table(&["addon", "chart", "purpose"], rows).trim_end().to_owned()
}
