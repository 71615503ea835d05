//! A vendor's records of sites, as tables.

use super::table;
use crate::fleet::release::day;
use crate::jobs::fleet::export::SiteGroup;
use crate::jobs::fleet::list::Row;
use crate::jobs::fleet::take::{Kept, TakenFile};
use crate::language::word;
use crate::quantity::bytes;
use crate::trust::receipt::DeliveryState;
use crate::{printable, say};

/// One line for each release of each site.
pub fn sites(rows: &[Row]) -> String {
    if rows.is_empty() {
        return say!("There are no sites on record yet. kk sites add registers one.");
    }
    let lines = rows.iter().map(|row| {
        let release =
            row.release.clone().or_else(|| row.digest.map(|digest| format!("sha256:{}", &digest.hex()[..12])));
        let imported = row.result == Some(DeliveryState::Imported);
        [
            row.site.clone(),
            row.product.clone().unwrap_or_else(|| "-".into()),
            release.map_or_else(
                || "-".into(),
                |release| if imported { format!("{release} ({})", word("imported")) } else { release },
            ),
            row.since.map_or_else(|| "-".into(), |since| day(since.into())),
            or_dash(row.age),
            or_dash(row.behind),
            match (row.receipt, row.overdue) {
                (None, _) => word("none").into_owned(),
                (Some(days), false) => days.to_string(),
                (Some(days), true) => format!("{days} ({})", word("overdue")),
            },
        ]
    });
    table(&["site", "product", "release", "since", "age in days", "newer releases", "days since receipt"], lines)
        .trim_end()
        .to_owned()
}

fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".into(), |value| value.to_string())
}

/// Shows where a file was stored.
pub fn taken(taken: &TakenFile) -> String {
    let (file, path) = (printable::value(&taken.file.display().to_string()), taken.path.display());
    let site = taken.site.as_deref().map(printable::value).unwrap_or_default();
    match (taken.kind, taken.new) {
        (Kept::Receipt, true) => {
            say!("{file}: a receipt of {site}, now {path}", file, site, path)
        }
        (Kept::Receipt, false) => {
            say!("{file}: a receipt of {site} that is on record already", file, site)
        }
        (Kept::SupportBundle, true) => {
            say!("{file}: a support bundle of {site}, now {path}", file, site, path)
        }
        (Kept::SupportBundle, false) => {
            say!("{file}: a support bundle of {site} that is on record already", file, site)
        }
        (Kept::Release, true) => say!("{file}: a release, now {path}", file, path),
        (Kept::Release, false) => {
            say!("{file}: a release that is on record already, {path}", file, path)
        }
    }
}

/// Lists bundles and their target sites.
pub fn site_groups(groups: &[SiteGroup]) -> String {
    let lines = groups.iter().map(|group| {
        [
            group.path.as_ref().map_or_else(|| word("nothing new").into_owned(), |path| path.display().to_string()),
            if group.path.is_some() { bytes(group.size) } else { "-".into() },
            group.base.clone().unwrap_or_else(|| "-".into()),
            group.sites.join(", "),
        ]
    });
    table(&["bundle", "size", "delta to", "sites"], lines).trim_end().to_owned()
}
